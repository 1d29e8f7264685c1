#include "crypto/sm4_stream.h"

#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/codec.h"
#include "crypto/hash.h"
#include "crypto/openssl.h"
#include "crypto/random.h"

namespace baolian::crypto {
namespace {

constexpr std::size_t kSm4NonceBytes = 24;

/// Encrypts or decrypts. Each nonce gives another key, so the counter can begin at zero.
void apply_sm4(const Secret& key, BytesView nonce, BytesView in, std::uint8_t* out) {
  static const EVP_CIPHER* const cipher = made(EVP_CIPHER_fetch(nullptr, SN_sm4_ctr, nullptr));
  ASSERT(std::in_range<int>(in.size()));
  if (in.empty()) return;
  const Owned<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> context(made(EVP_CIPHER_CTX_new()));
  Hash derived = hmac(key.view(), {as_bytes("enc"), nonce});
  const std::array<std::uint8_t, 16> counter{};
  ASSERT(EVP_EncryptInit_ex2(context.get(), cipher, derived.bytes.data(), counter.data(),
                             nullptr) == 1);
  wipe(derived.bytes);
  int size = static_cast<int>(in.size());
  ASSERT(EVP_EncryptUpdate(context.get(), out, &size, in.data(), size) == 1);
}

Hash sm4_tag(const Secret& key, BytesView nonce, BytesView associated_data, BytesView body) {
  Hash derived = hmac(key.view(), {as_bytes("mac"), nonce});
  const Hash out =
      hmac(derived.view(), {encode(std::uint64_t{associated_data.size()}), associated_data, body});
  wipe(derived.bytes);
  return out;
}

}  // namespace

Bytes make_sm4_stream(const Secret& key, BytesView associated_data, BytesView plaintext) {
  Bytes out(kSm4NonceBytes + plaintext.size() + Hash::kSize);
  const auto nonce = std::span(out).first(kSm4NonceBytes);
  const auto body = std::span(out).subspan(kSm4NonceBytes, plaintext.size());
  fill_random(nonce);
  apply_sm4(key, nonce, plaintext, body.data());
  std::ranges::copy(sm4_tag(key, nonce, associated_data, body).bytes,
                    std::span(out).last(Hash::kSize).begin());
  return out;
}

std::optional<Secret> open_sm4_stream(const Secret& key, BytesView associated_data,
                                      BytesView stream) {
  if (stream.size() < kSm4NonceBytes + Hash::kSize) return std::nullopt;
  const BytesView nonce = stream.first(kSm4NonceBytes);
  const BytesView body = stream.first(stream.size() - Hash::kSize).subspan(kSm4NonceBytes);
  const Hash tag = sm4_tag(key, nonce, associated_data, body);
  if (!equal_constant_time(tag.view(), stream.last(Hash::kSize))) return std::nullopt;
  Secret out(body.size());
  apply_sm4(key, nonce, body, out.mutable_view().data());
  return out;
}

}  // namespace baolian::crypto
