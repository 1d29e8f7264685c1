/// Gets back what opens an insurer's own decisions, after its disk was lost and the newest backup
/// is older than they are. Without them no further claim of those policies could be decided.
///
/// The regulator's node can open the escrow of each decision, and the hospital keeps a copy of it.
/// A reporter gets the amounts of a decision that the regulator signed in its place the same way.
/// All that arrives is checked against the commitments on the chain.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "node/claims/common/claim_messages.h"
#include "node/claims/years/recompute.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/base/services.h"
#include "node/runtime/tasks/recovery_part.h"

namespace baolian::node {

class ClaimWork;

/// Threads: any.
class OpeningsRecovery {
 public:
  /// Gets a warning for the operator, or nothing once all openings are here.
  using Report = std::function<void(std::optional<std::string>)>;
  /// Tells the hospital's counter that the amounts of a decision on this stay have arrived.
  using OnOwnStay = std::function<void(const EncounterId&)>;

  /// The references outlive this object. A regulator's node answers with `fetch_escrow`.
  OpeningsRecovery(const Services& services, const PublicContents& contents,
                   const ClaimantIndex& claimants, Report report, FetchEscrow fetch_escrow,
                   OnOwnStay on_own_stay);

  /// Fetches what the steps after this payable decision need: its openings, and the person until it
  /// is paid and explained. Waits for the regulator's node.
  Result<void> fetch(const ClaimId& id, std::uint16_t number);
  /// Tells the operator for how many decisions that is still to be done.
  void report_missing(std::size_t count) const;
  /// Names the node that still owes amounts.
  RecoveryPart recovery_part(const ClaimWork& work) const;

 private:
  Result<void> fetch_openings(const ClaimId& id, const contracts::ClaimState& claim,
                              const contracts::ClaimsDecide& content);
  Result<void> find_person(const ClaimId& id, const contracts::ClaimState& claim,
                           const contracts::ClaimsDecide& content);
  Result<void> write_explanation(const CaseFile& file, const contracts::ClaimsDecide& content);

  const Services& services_;
  const PublicContents& contents_;
  const ClaimantIndex& claimants_;
  const Report report_;
  const OnOwnStay on_own_stay_;
};

}  // namespace baolian::node
