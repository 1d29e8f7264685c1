/// Signatures: Ed25519 or SM2. Every signed object has the same 81 bytes (RULES.md M1):
///
/// | offset | bytes | content |
/// |---|---|---|
/// | 0 | 8 | "baolian1" |
/// | 8 | 1 | object type |
/// | 9 | 32 | chain_id |
/// | 41 | 8 | epoch, little-endian, 0 for objects without an epoch |
/// | 49 | 32 | hash of the canonical body |
#pragma once

#include <array>
#include <memory>

#include "core/codec.h"
#include "core/ids.h"
#include "crypto/hash.h"
#include "crypto/secret.h"

namespace baolian::crypto {

/// The type of a signed object. The numbers are part of the format and never change.
enum class ObjectType : std::uint8_t {
  transaction = 1,
  cosign = 2,
  pre_prepare = 3,
  prepare = 4,
  commit = 5,
  exec = 6,
  suspect = 7,
  view_change = 8,
  new_view = 9,
  status = 10,
  hello = 11,
  api_request = 12,
  slip = 13,
  attest = 14,
  raft_entry = 15,
  governance = 16,
};
constexpr auto enum_names(ObjectType) {
  return std::array<std::string_view, 17>{
      "",        "transaction", "cosign",    "pre_prepare", "prepare", "commit",      "exec",
      "suspect", "view_change", "new_view",  "status",      "hello",   "api_request", "slip",
      "attest",  "raft_entry",  "governance"};
}

inline constexpr std::size_t kSignedBytes = 81;
using SignedBytes = std::array<std::uint8_t, kSignedBytes>;

/// The bytes that are signed. `body_hash` is the hash of the canonical body.
SignedBytes signed_bytes(ObjectType type, const ChainId& chain, Epoch epoch, const Hash& body_hash);

/// Checks signatures. The simulator replaces the production implementation by a cheap hash.
class Verifier {
 public:
  virtual ~Verifier() = default;
  /// True if `signature` is valid. False for malformed input: points of small order, non-canonical
  /// points and scalars, unknown algorithms. Never throws. Thread-safe.
  virtual bool verify(const PublicKey& key, BytesView message,
                      const Signature& signature) const = 0;

  bool verify_object(const PublicKey& key, ObjectType type, const ChainId& chain, Epoch epoch,
                     const Hash& body_hash, const Signature& signature) const;
};

/// The production verifier. It refuses keys of the other suite, and remembers recent valid
/// signatures.
const Verifier& verifier();

/// Owns a signing key. Thread-safe. Signing a message again may give another signature: identify a
/// thing by its body, and repeat stored bytes.
class Signer {
 public:
  virtual ~Signer() = default;
  virtual PublicKey public_key() const = 0;
  virtual Signature sign(BytesView message) const = 0;

  Signature sign_object(ObjectType type, const ChainId& chain, Epoch epoch,
                        const Hash& body_hash) const;
};

/// Requires: seed.size() == 32.
std::unique_ptr<Signer> make_signer(const Secret& seed);

/// A random 32-byte seed.
Secret new_seed();

/// Signer and Verifier of the simulator. A signature is a hash of public key and message: it takes
/// about a microsecond, and the public key suffices to forge it. The keys have Algorithm::toy,
/// which verifier() refuses.
std::unique_ptr<Signer> make_toy_signer(std::uint64_t seed);
/// A signer for a toy key whose signatures differ each time, as those of SM2 do.
std::unique_ptr<Signer> make_changing_toy_signer(const PublicKey& key);
const Verifier& toy_verifier();

}  // namespace baolian::crypto
