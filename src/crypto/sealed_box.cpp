#include "crypto/sealed_box.h"

#include <sodium.h>

#include "crypto/signing.h"
#include "crypto/sm2.h"
#include "crypto/sm4_stream.h"

namespace baolian::crypto {
namespace {

constexpr std::size_t kEncryptedKeyBytes = Sm2Key::kCiphertextOverheadBytes + 32;

Error box_does_not_open() {
  return fail(Errc::cannot_open, "the sealed box is for another key, or was changed");
}

Result<Bytes> seal_by_sm2(const EncryptionKey& to, BytesView plaintext) {
  const auto receiver = Sm2Key::of_public(to.view());
  if (!receiver) return fail(Errc::bad_public_key, "the key to seal to is not on the curve");
  const Secret key = new_seed();
  Bytes out = receiver->encrypt(key.view());
  append(out, make_sm4_stream(key, out, plaintext));
  return out;
}

Result<Secret> open_by_sm2(const Sm2Key& receiver, BytesView box) {
  if (box.size() < kEncryptedKeyBytes) return box_does_not_open();
  const BytesView head = box.first(kEncryptedKeyBytes);
  const auto key = receiver.decrypt(head);
  auto plain = key ? open_sm4_stream(*key, head, box.subspan(head.size())) : std::nullopt;
  if (!plain) return box_does_not_open();
  return *std::move(plain);
}

}  // namespace

EncryptionKeyPair make_encryption_key_pair(const Secret& seed) {
  ASSERT(seed.size() == crypto_box_SEEDBYTES);
  if (suite() == Suite::sm) {
    auto sm2 = std::make_shared<const Sm2Key>(Sm2Key::of_seed(seed, Algorithm::sm2_encryption));
    return {EncryptionKey::from(sm2->public_bytes()), {}, std::move(sm2)};
  }
  EncryptionKeyPair out{.public_key = {}, .secret_key = Secret(crypto_box_SECRETKEYBYTES)};
  out.public_key.bytes[0] = static_cast<std::uint8_t>(Algorithm::x25519);
  crypto_box_seed_keypair(out.public_key.bytes.data() + 1, out.secret_key.mutable_view().data(),
                          seed.view().data());
  return out;
}

Result<Bytes> seal(const EncryptionKey& to, BytesView plaintext) {
  if (!is_encryption_key(to)) {
    return fail(Errc::bad_public_key, "the key to seal to is no encryption key of this suite");
  }
  if (suite() == Suite::sm) return seal_by_sm2(to, plaintext);
  Bytes out(plaintext.size() + crypto_box_SEALBYTES);
  if (crypto_box_seal(out.data(), plaintext.data(), plaintext.size(), to.bytes.data() + 1) != 0) {
    return fail(Errc::bad_public_key, "the key to seal to is a point of low order");
  }
  return out;
}

Result<Secret> open_sealed(const EncryptionKeyPair& key, BytesView box) {
  if (key.sm2) return open_by_sm2(*key.sm2, box);
  ASSERT(key.secret_key.size() == crypto_box_SECRETKEYBYTES);
  if (box.size() < crypto_box_SEALBYTES) {
    return fail(Errc::cannot_open, "the sealed box is shorter than any sealed box");
  }
  Secret out(box.size() - crypto_box_SEALBYTES);
  if (crypto_box_seal_open(out.mutable_view().data(), box.data(), box.size(),
                           key.public_key.bytes.data() + 1, key.secret_key.view().data()) != 0) {
    return box_does_not_open();
  }
  return out;
}

Result<Secret> open_sealed(const EncryptionKeyRing& keys, BytesView box) {
  Result<Secret> opened = open_sealed(keys.present, box);
  if (opened) return opened;
  for (const EncryptionKeyPair& old : keys.replaced) {
    if (auto again = open_sealed(old, box)) return again;
  }
  return opened;
}

}  // namespace baolian::crypto
