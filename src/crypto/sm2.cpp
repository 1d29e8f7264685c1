#include "crypto/sm2.h"

#include <openssl/asn1.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>

#include <algorithm>
#include <mutex>
#include <utility>

#include "crypto/hash.h"
#include "crypto/openssl.h"

namespace baolian::crypto {
namespace {

using Number = Owned<BIGNUM, BN_clear_free>;
using KeyContext = Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free>;
using Point = std::array<std::uint8_t, PublicKey::kSize>;  ///< compressed: 2 or 3, then x

constexpr std::size_t kNumberBytes = 32;
/// The signer's identifier of GB/T 35276.
constexpr std::string_view kSignerId = "1234567812345678";

Number number_of(BytesView big_endian) {
  return Number(made(BN_bin2bn(big_endian.data(), static_cast<int>(big_endian.size()), nullptr)));
}

void write_number(const BIGNUM* number, std::uint8_t* out) {
  ASSERT(BN_bn2binpad(number, out, kNumberBytes) > 0);
}

const EC_GROUP* sm2_curve() {
  static const EC_GROUP* const curve = made(EC_GROUP_new_by_curve_name(NID_sm2));
  return curve;
}

/// Whether a call on another party's input succeeded. TLS reads the same queue of errors.
bool succeeded(int outcome) {
  if (outcome != 1) ERR_clear_error();
  return outcome == 1;
}

KeyContext context_of(EVP_PKEY* key) {
  return KeyContext(made(EVP_PKEY_CTX_new_from_pkey(nullptr, key, nullptr)));
}

/// Null if the point is not on the curve. `scalar` may be null.
std::shared_ptr<EVP_PKEY> import_key(const Point& point, const BIGNUM* scalar) {
  const Owned<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free> list(made(OSSL_PARAM_BLD_new()));
  OSSL_PARAM_BLD_push_utf8_string(list.get(), OSSL_PKEY_PARAM_GROUP_NAME, SN_sm2, 0);
  OSSL_PARAM_BLD_push_octet_string(list.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
  if (scalar != nullptr) OSSL_PARAM_BLD_push_BN(list.get(), OSSL_PKEY_PARAM_PRIV_KEY, scalar);
  const Owned<OSSL_PARAM, OSSL_PARAM_free> parameters(made(OSSL_PARAM_BLD_to_param(list.get())));
  const KeyContext context(made(EVP_PKEY_CTX_new_from_name(nullptr, SN_sm2, nullptr)));
  ASSERT(EVP_PKEY_fromdata_init(context.get()) == 1);
  EVP_PKEY* key = nullptr;
  if (!succeeded(EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_KEYPAIR, parameters.get()))) {
    return nullptr;
  }
  return {key, EVP_PKEY_free};
}

/// A hash that begins with the signer's identifier and key. `start` is the function for signing or
/// for verifying.
auto signature_context(EVP_PKEY* key, decltype(EVP_DigestSignInit_ex) start) {
  Owned<EVP_MD_CTX, EVP_MD_CTX_free> out(made(EVP_MD_CTX_new()));
  EVP_PKEY_CTX* inner = nullptr;
  ASSERT(start(out.get(), &inner, SN_sm3, nullptr, nullptr, key, nullptr) == 1);
  ASSERT(EVP_PKEY_CTX_set1_id(inner, kSignerId.data(), kSignerId.size()) == 1);
  EVP_MD_CTX_set_flags(out.get(), EVP_MD_CTX_FLAG_FINALISE);  // it is used once: no copy
  return out;
}

template <typename Object>
Bytes der_of(const Object* object, int (*write)(const Object*, unsigned char**)) {
  Bytes out(static_cast<std::size_t>(write(object, nullptr)));
  unsigned char* at = out.data();
  write(object, &at);
  return out;
}

/// OpenSSL takes and gives a ciphertext as the DER sequence of x, y, C3 and C2.
void free_sequence(ASN1_SEQUENCE_ANY* parts) { sk_ASN1_TYPE_pop_free(parts, ASN1_TYPE_free); }
using Sequence = Owned<ASN1_SEQUENCE_ANY, free_sequence>;

Bytes der_of_ciphertext(BytesView ciphertext) {
  const Sequence parts(made(sk_ASN1_TYPE_new_null()));
  const auto add = [&](int type, ASN1_STRING* value) {
    ASN1_TYPE* const part = made(ASN1_TYPE_new());
    ASN1_TYPE_set(part, type, made(value));
    ASSERT(sk_ASN1_TYPE_push(parts.get(), part) > 0);
  };
  for (const std::size_t at : {std::size_t{1}, 1 + kNumberBytes}) {
    const Number coordinate = number_of(ciphertext.subspan(at, kNumberBytes));
    add(V_ASN1_INTEGER, BN_to_ASN1_INTEGER(coordinate.get(), nullptr));
  }
  const BytesView rest = ciphertext.subspan(1 + 2 * kNumberBytes);
  for (const BytesView bytes : {rest.first(Hash::kSize), rest.subspan(Hash::kSize)}) {
    ASN1_STRING* const value = made(ASN1_OCTET_STRING_new());
    ASSERT(ASN1_STRING_set(value, bytes.data(), static_cast<int>(bytes.size())) == 1);
    add(V_ASN1_OCTET_STRING, value);
  }
  return der_of(parts.get(), i2d_ASN1_SEQUENCE_ANY);
}

Bytes ciphertext_of_der(BytesView der) {
  const unsigned char* at = der.data();
  const Sequence parts(made(d2i_ASN1_SEQUENCE_ANY(nullptr, &at, std::ssize(der))));
  Bytes out = {POINT_CONVERSION_UNCOMPRESSED};
  for (int i = 0; i < sk_ASN1_TYPE_num(parts.get()); ++i) {
    const ASN1_TYPE* const part = sk_ASN1_TYPE_value(parts.get(), i);
    const ASN1_STRING* const value = part->value.asn1_string;
    const auto size = static_cast<std::size_t>(ASN1_STRING_length(value));
    if (part->type == V_ASN1_INTEGER) out.resize(out.size() + kNumberBytes - size);
    append(out, BytesView(ASN1_STRING_get0_data(value), size));
  }
  return out;
}

}  // namespace

Sm2Key Sm2Key::of_seed(const Secret& seed, Algorithm use) {
  ASSERT(seed.size() == kNumberBytes);
  const BytesView label = as_bytes(use == Algorithm::sm2_signing ? "sm2 sign" : "sm2 seal");
  Secret wide(2 * Hash::kSize);
  for (const std::uint8_t half : std::array<std::uint8_t, 2>{1, 2}) {
    Hash part = hmac(seed.view(), {label, {&half, 1}});
    std::ranges::copy(part.bytes, wide.mutable_view().last((3U - half) * Hash::kSize).begin());
    wipe(part.bytes);
  }
  const Number scalar = number_of(wide.view());
  BN_set_flags(scalar.get(), BN_FLG_CONSTTIME);
  const Number modulus(made(BN_dup(EC_GROUP_get0_order(sm2_curve()))));
  const Owned<BN_CTX, BN_CTX_free> space(made(BN_CTX_new()));
  ASSERT(BN_sub_word(modulus.get(), 2) == 1);
  ASSERT(BN_mod(scalar.get(), scalar.get(), modulus.get(), space.get()) == 1);
  ASSERT(BN_add_word(scalar.get(), 1) == 1);
  write_number(scalar.get(), wide.mutable_view().data());
  return of_scalar(wide.view().first(kNumberBytes), use);
}

Sm2Key Sm2Key::of_scalar(BytesView scalar, Algorithm use) {
  // OpenSSL wipes its copies of a number with this flag.
  const Number secret(made(BN_secure_new()));
  made(BN_bin2bn(scalar.data(), static_cast<int>(scalar.size()), secret.get()));
  const Owned<EC_POINT, EC_POINT_free> product(made(EC_POINT_new(sm2_curve())));
  ASSERT(EC_POINT_mul(sm2_curve(), product.get(), secret.get(), nullptr, nullptr, nullptr) == 1);
  Sm2Key out;
  ASSERT(EC_POINT_point2oct(sm2_curve(), product.get(), POINT_CONVERSION_COMPRESSED,
                            out.public_.data(), out.public_.size(), nullptr) > 0);
  out.key_ = import_key(out.public_, secret.get());
  made(out.key_.get());
  out.public_[0] = static_cast<std::uint8_t>(std::to_underlying(use) + out.public_[0] % 2);
  return out;
}

std::optional<Sm2Key> Sm2Key::of_public(BytesView key) {
  // An import costs a fifth of a verification, and the same few keys sign nearly everything.
  // Never destroyed, because OpenSSL may be gone by then.
  static auto* const recent = new std::array<Sm2Key, 1024>;
  static std::mutex mutex;
  ASSERT(key.size() == PublicKey::kSize);
  Sm2Key& place = recent->at(read_big_endian(key.last(2)) % recent->size());
  if (const std::scoped_lock lock(mutex); place.key_ && std::ranges::equal(place.public_, key)) {
    return place;
  }
  Sm2Key out;
  std::ranges::copy(key, out.public_.begin());
  Point point = out.public_;
  point[0] = key[0] % 2 == 1 ? POINT_CONVERSION_COMPRESSED : POINT_CONVERSION_COMPRESSED + 1;
  out.key_ = import_key(point, nullptr);
  if (!out.key_) return std::nullopt;
  const std::scoped_lock lock(mutex);
  return place = out;
}

Signature Sm2Key::sign(BytesView message) const {
  const auto context = signature_context(key_.get(), EVP_DigestSignInit_ex);
  std::array<std::uint8_t, 80> der{};
  std::size_t size = der.size();
  ASSERT(EVP_DigestSign(context.get(), der.data(), &size, message.data(), message.size()) == 1);
  const unsigned char* at = der.data();
  const Owned<ECDSA_SIG, ECDSA_SIG_free> pair(
      made(d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size))));
  Signature out;
  write_number(ECDSA_SIG_get0_r(pair.get()), out.bytes.data());
  write_number(ECDSA_SIG_get0_s(pair.get()), out.bytes.data() + kNumberBytes);
  return out;
}

bool Sm2Key::verify(BytesView message, const Signature& signature) const {
  const Owned<ECDSA_SIG, ECDSA_SIG_free> pair(made(ECDSA_SIG_new()));
  ECDSA_SIG_set0(pair.get(), number_of(signature.view().first(kNumberBytes)).release(),
                 number_of(signature.view().last(kNumberBytes)).release());
  const Bytes der = der_of(pair.get(), i2d_ECDSA_SIG);
  const auto context = signature_context(key_.get(), EVP_DigestVerifyInit_ex);
  return succeeded(
      EVP_DigestVerify(context.get(), der.data(), der.size(), message.data(), message.size()));
}

Bytes Sm2Key::encrypt(BytesView plaintext) const {
  constexpr std::size_t kDerBytesMax = 32;
  const KeyContext context = context_of(key_.get());
  Bytes der(plaintext.size() + kCiphertextOverheadBytes + kDerBytesMax);
  std::size_t size = der.size();
  ASSERT(EVP_PKEY_encrypt_init(context.get()) == 1);
  ASSERT(EVP_PKEY_encrypt(context.get(), der.data(), &size, plaintext.data(), plaintext.size()) ==
         1);
  return ciphertext_of_der(BytesView(der).first(size));
}

std::optional<Secret> Sm2Key::decrypt(BytesView ciphertext) const {
  if (ciphertext.size() <= kCiphertextOverheadBytes ||
      ciphertext[0] != POINT_CONVERSION_UNCOMPRESSED) {
    return std::nullopt;
  }
  const Bytes der = der_of_ciphertext(ciphertext);
  const KeyContext context = context_of(key_.get());
  ASSERT(EVP_PKEY_decrypt_init(context.get()) == 1);
  Secret out(ciphertext.size() - kCiphertextOverheadBytes);
  std::size_t size = out.size();
  if (!succeeded(EVP_PKEY_decrypt(context.get(), out.mutable_view().data(), &size, der.data(),
                                  der.size()))) {
    return std::nullopt;
  }
  return out;
}

}  // namespace baolian::crypto
