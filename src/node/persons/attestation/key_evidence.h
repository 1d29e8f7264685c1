/// What the attestor saw before it signed for a person's own key.
///
/// Persistence: sealed files under `<data>/key-evidence`, named by the key.
/// Bounds: kUnregisteredMax keys of one institution whose signatures can still be used. Evidence of
///         keys that the chain does not have by then is removed.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <mutex>
#include <optional>

#include "node/runtime/base/services.h"
#include "vault/sealed_directory.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class KeyEvidence {
 public:
  static constexpr std::size_t kUnregisteredMax = 10'000;

  /// Does not own the services.
  KeyEvidence(const Services& services, vault::SealedDirectory files)
      : services_(services), files_(std::move(files)) {}

  /// Durable when this returns. `until`: when the signature for the key ends. Returns: Errc::busy
  /// while too many of the signatures that `by` got can still be used; Errc::io_failed.
  Result<void> keep(const InstitutionId& by, const PublicKey& key, const Commitment& evidence,
                    TimeMs until);
  bool has(const PublicKey& key) const { return files_.get(key.hex()).has_value(); }
  std::optional<Commitment> find(const PublicKey& key) const;

 private:
  void forget_unregistered();

  /// A key for which the attestor signed, and which the chain may not have yet.
  struct Signed {
    InstitutionId by;
    PublicKey key;
    TimeMs until;
  };
  const Services& services_;
  const vault::SealedDirectory files_;
  std::mutex mutex_;
  std::deque<Signed> signed_;
  std::map<InstitutionId, std::size_t> counts_;
};

}  // namespace baolian::node
