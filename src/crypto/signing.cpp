#include "crypto/signing.h"

#include <sodium.h>

#include <algorithm>
#include <atomic>
#include <mutex>

#include "crypto/random.h"
#include "crypto/sm2.h"

namespace baolian::crypto {
namespace {

constexpr std::string_view kSignaturePrefix = "baolian1";

bool is_valid_signature(const PublicKey& key, BytesView message, const Signature& signature) {
  if (suite() == Suite::sm) {
    const auto sm2 = Sm2Key::of_public(key.view());
    return sm2 && sm2->verify(message, signature);
  }
  return crypto_sign_ed25519_verify_detached(signature.bytes.data(), message.data(), message.size(),
                                             key.bytes.data() + 1) == 0;
}

class SuiteVerifier final : public Verifier {
 public:
  bool verify(const PublicKey& key, BytesView message, const Signature& signature) const override {
    if (!is_signing_key(key)) return false;
    const Hash all = digest({key.view(), signature.view(), message});
    Hash& place = valid_[read_big_endian(all.view().first(2)) % valid_.size()];
    if (const std::scoped_lock lock(mutex_); place == all) return true;
    if (!is_valid_signature(key, message, signature)) return false;
    const std::scoped_lock lock(mutex_);
    place = all;
    return true;
  }

 private:
  mutable std::mutex mutex_;
  /// Hashes of recent valid signatures with their keys and messages. The vault checks a block's
  /// certificate for each access in it, after the consensus has checked its votes.
  mutable std::array<Hash, 4096> valid_{};
};

class Ed25519Signer final : public Signer {
 public:
  explicit Ed25519Signer(const Secret& seed) : secret_key_(crypto_sign_ed25519_SECRETKEYBYTES) {
    ASSERT(seed.size() == crypto_sign_ed25519_SEEDBYTES);
    public_key_.bytes[0] = static_cast<std::uint8_t>(Algorithm::ed25519);
    crypto_sign_ed25519_seed_keypair(public_key_.bytes.data() + 1,
                                     secret_key_.mutable_view().data(), seed.view().data());
  }

  PublicKey public_key() const override { return public_key_; }

  Signature sign(BytesView message) const override {
    Signature out;
    crypto_sign_ed25519_detached(out.bytes.data(), nullptr, message.data(), message.size(),
                                 secret_key_.view().data());
    return out;
  }

 private:
  Secret secret_key_;
  PublicKey public_key_;
};

class Sm2Signer final : public Signer {
 public:
  explicit Sm2Signer(const Secret& seed) : key_(Sm2Key::of_seed(seed, Algorithm::sm2_signing)) {}

  PublicKey public_key() const override { return PublicKey::from(key_.public_bytes()); }
  Signature sign(BytesView message) const override { return key_.sign(message); }

 private:
  Sm2Key key_;
};

/// The hash of key and message, twice, because a signature has 64 bytes. A changing signature is
/// `first_half`, then the hash of key, `first_half` and message.
Signature toy_signature(const PublicKey& key, BytesView message, BytesView first_half = {}) {
  const Hash half = digest({key.view(), first_half, message});
  Signature out;
  std::ranges::copy(first_half.empty() ? half.view() : first_half, out.bytes.begin());
  std::ranges::copy(half.bytes, out.bytes.begin() + Hash::kSize);
  return out;
}

class ChangingToySigner final : public Signer {
 public:
  explicit ChangingToySigner(const PublicKey& key) : key_(key) {}

  PublicKey public_key() const override { return key_; }
  Signature sign(BytesView message) const override {
    return toy_signature(key_, message, digest(encode(++count_)).view());
  }

 private:
  PublicKey key_;
  mutable std::atomic<std::uint64_t> count_ = 0;
};

class ToySigner final : public Signer {
 public:
  explicit ToySigner(std::uint64_t seed) {
    // The key begins with the seed, so that ascending seeds give ascending keys. A hash fills the
    // rest, because FixedBytesHash uses the last bytes of a key.
    Bytes raw{static_cast<std::uint8_t>(Algorithm::toy)};
    append_big_endian(raw, seed, sizeof seed);
    const Hash tail = digest(raw);
    append(raw, tail.view().first(PublicKey::kSize - raw.size()));
    public_key_ = PublicKey::from(raw);
  }

  PublicKey public_key() const override { return public_key_; }
  Signature sign(BytesView message) const override { return toy_signature(public_key_, message); }

 private:
  PublicKey public_key_;
};

class ToyVerifier final : public Verifier {
 public:
  bool verify(const PublicKey& key, BytesView message, const Signature& signature) const override {
    return algorithm_of(key) == Algorithm::toy &&
           (toy_signature(key, message) == signature ||
            toy_signature(key, message, signature.view().first(Hash::kSize)) == signature);
  }
};

}  // namespace

SignedBytes signed_bytes(ObjectType type, const ChainId& chain, Epoch epoch,
                         const Hash& body_hash) {
  SignedBytes out{};
  ByteWriter writer(out.data());
  writer.raw(as_bytes(kSignaturePrefix));
  writer.value(type);
  writer.value(chain);
  writer.value(epoch);
  writer.value(body_hash);
  ASSERT(writer.at() == out.data() + out.size());
  return out;
}

bool Verifier::verify_object(const PublicKey& key, ObjectType type, const ChainId& chain,
                             Epoch epoch, const Hash& body_hash, const Signature& signature) const {
  return verify(key, signed_bytes(type, chain, epoch, body_hash), signature);
}

const Verifier& verifier() {
  static const SuiteVerifier of_suite;
  return of_suite;
}

Signature Signer::sign_object(ObjectType type, const ChainId& chain, Epoch epoch,
                              const Hash& body_hash) const {
  return sign(signed_bytes(type, chain, epoch, body_hash));
}

std::unique_ptr<Signer> make_signer(const Secret& seed) {
  if (suite() == Suite::sm) return std::make_unique<Sm2Signer>(seed);
  return std::make_unique<Ed25519Signer>(seed);
}

Secret new_seed() {
  Secret seed(crypto_sign_ed25519_SEEDBYTES);
  fill_random(seed.mutable_view());
  return seed;
}

std::unique_ptr<Signer> make_toy_signer(std::uint64_t seed) {
  return std::make_unique<ToySigner>(seed);
}

std::unique_ptr<Signer> make_changing_toy_signer(const PublicKey& key) {
  return std::make_unique<ChangingToySigner>(key);
}

const Verifier& toy_verifier() {
  static const ToyVerifier toy;
  return toy;
}

}  // namespace baolian::crypto
