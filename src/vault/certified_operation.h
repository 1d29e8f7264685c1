/// An operation with the proof that a certified block contains it. The vault requires one before a
/// data key leaves (release_gate.h) and before a record is decrypted (record_store.h).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/codec.h"
#include "crypto/certificate.h"
#include "ledger/header.h"
#include "ledger/transaction.h"

namespace baolian::vault {

/// Limit for the headers between a block and its certificate. A height without a certificate of its
/// own is certified by that of a later height, to which the headers lead by parent_hash.
inline constexpr std::uint32_t kLaterHeadersMax = 1024;

/// An operation in a certified block with its complete proof. The verifier needs to trust only the
/// validators' keys.
struct CertifiedOperation {
  Version<1> version;
  ledger::Header header;
  std::vector<ledger::Header> later;  ///< empty if the certificate covers `header` directly
  crypto::ExecCertificate certificate;
  ledger::OperationLeaf leaf;
  std::uint32_t leaf_index = 0;
  std::uint32_t leaf_count = 0;
  std::vector<Hash> path;

  FIELDS(CertifiedOperation){
      FIELD(header, "header of the block"),
      FIELD(later, at_most(kLaterHeadersMax),
            "headers of the next heights, up to the certified one; empty if it is that block"),
      FIELD(certificate, "of the last of these headers"),
      FIELD(leaf, "the operation with its receipt"),
      FIELD(leaf_index, "position in operations_root"),
      FIELD(leaf_count, "leaves of the block"),
      FIELD(path, at_most(32), "inclusion path, RFC 9162"),
  };
};

/// Chain and validator keys against which a proof is checked.
struct TrustRoot {
  ChainId chain_id;
  /// The record of an epoch of this chain; none if it is not known.
  std::function<std::optional<crypto::EpochRecord>(Epoch)> epoch;
  const crypto::Verifier& verifier;
};

inline Error not_proved(std::string why) {
  return fail(Errc::no_certified_release, std::move(why));
}

/// Checks the certificate over the header or a later one, the chain of headers between them, and
/// the leaf under the header's operations_root. The headers may lead into the next epoch.
/// Returns: Errc::no_certified_release with the first check that fails.
Result<void> check_certified(const CertifiedOperation& operation, const TrustRoot& trust);

}  // namespace baolian::vault
