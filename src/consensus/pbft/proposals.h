/// Computes O, the proposals with which a new view begins, from Q VIEW-CHANGEs (V6). The result
/// depends on the arguments only, so that all replicas get the same one.
#pragma once

#include <memory>
#include <optional>
#include <span>

#include "consensus/pbft/messages.h"

namespace baolian::consensus::pbft {

/// A valid VIEW-CHANGE (V4), with the bytes that prove it to others.
struct HeldViewChange {
  ValidatorIndex sender = 0;
  ViewChange message;
  Hash message_hash;  ///< hash of its body
  SharedBytes bytes;  ///< the envelope as received
};
using SharedViewChange = std::shared_ptr<const HeldViewChange>;

struct ProposalsOutcome {
  NewViewProposals proposals;
  /// ExecCert(mins); none if mins is the height at which the epoch begins.
  std::optional<crypto::ExecCertificate> checkpoint;
  /// Two valid certificates for the same height and view have different digests, so more than F
  /// validators are faulty.
  bool contradiction = false;
};

/// Requires: all VIEW-CHANGEs are valid and for `view`. Their order does not matter.
/// Source: Castro & Liskov, OSDI'99 section 4.4. The highest view wins, and a gap gets the null
/// batch.
ProposalsOutcome compute_proposals(const ChainId& chain, Epoch epoch, View view,
                                   std::span<const SharedViewChange> view_changes);

/// H(O).
Hash proposals_hash(const NewViewProposals& proposals);

}  // namespace baolian::consensus::pbft
