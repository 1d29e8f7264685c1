/// A snapshot: the state at one height in 4,096 chunks that are verified separately
/// (state_chunk.h), and a head with the certified header that they belong to (RULES.md J2). The
/// chain does not record snapshots; the genesis is enough to verify one.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "core/codec.h"
#include "core/result.h"
#include "crypto/certificate.h"
#include "crypto/signing.h"
#include "crypto/validator_set.h"
#include "ledger/genesis.h"
#include "ledger/header.h"
#include "ledger/merkle.h"
#include "ledger/storage/state_tree.h"
#include "ledger/storage/state_view.h"
#include "ledger/trail.h"

namespace baolian::ledger {

/// Consensus signs every height of its window, so no certificate is further above its block.
inline constexpr std::uint32_t kSnapshotLaterHeadersMax = 1024;

struct SnapshotHead {
  Version<1> version;
  Header header;  ///< its state_root is what the chunks are checked against
  std::vector<Header> later_headers;
  crypto::ExecCertificate certificate;
  Frontier history;  ///< over header hashes 0..height-1; continues the history
  std::vector<EpochTransition> trail;
  std::optional<crypto::EpochRecord> pending;

  FIELDS(SnapshotHead){
      FIELD(header, "header of the snapshot's height"),
      FIELD(later_headers, at_most(kSnapshotLaterHeadersMax),
            "headers of the following heights up to the certificate's; none if it is of this one"),
      FIELD(certificate, "ExecCert of the header, or of the last of later_headers"),
      FIELD(history, "frontier over the hashes of headers 0..height-1; gives history_root"),
      FIELD(trail, at_most(kTrailLinksMax), "changes of validators since the genesis"),
      FIELD(pending, "EPOCH record of the change that the header announces"),
  };
};

/// Verifies that everything in the head follows from the genesis and the signatures of quorums.
/// Requires: a valid genesis. Returns: Errc::evidence_invalid with the reason; the errors of
/// crypto::check_certificate.
Result<void> check_snapshot_head(const SnapshotHead& head, const Genesis& genesis,
                                 const crypto::Verifier& verifier);

/// What Chain::cut() keeps of one height, so that chunks can be written while the chain continues.
/// The chain must outlive it. Old rows stay on disk as long as `rows` exists.
struct StateSnapshot {
  Header header;
  Frontier history;                   ///< over headers 0..height-1
  std::vector<StateProof> proofs;     ///< of the chunks, by number
  std::unique_ptr<StateReader> rows;  ///< the state of that height
};

}  // namespace baolian::ledger
