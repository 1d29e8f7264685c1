/// Obtains the second signature for payable decisions of an insurer. The hospital signs. If it does
/// not answer, a regulator's node may sign instead, and if that does not answer either, the insurer
/// may decide alone (docs/spec/contracts.md, claims.decide and claims.ask). Also requests balances
/// that other insurers' decisions changed, and sends openings to those who sign later.
///
/// The time for an answer begins with the question on the chain. A hospital that doubts its own
/// bill says so, and is then not asked there unless an adjuster chooses that.
#pragma once

#include <optional>

#include "node/claims/common/claim_messages.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// The error while an institution that was asked for a signature still has time to answer.
inline constexpr Errc kNotSignedYet = Errc::connect_failed;

/// Claims whose hospital has answered ApiCode::task_open since their last payable decision.
inline constexpr Table<ClaimId, Mark> kDoubtedBills{124, "doubted_bills", TableClass::work};
/// Of the case `bill_doubted`. Its answer holds for one decision on one version of the bill.
Hash doubted_bill_cause(const ClaimId& id, const contracts::ClaimState& claim);
/// False after that answer.
bool is_bill_doubted(const Services& services, const ClaimId& id,
                     const contracts::ClaimState& claim);

class Countersignatures {
 public:
  /// `services` outlives this object.
  explicit Countersignatures(const Services& services) : services_(services) {}

  /// Requests a signature for a decision that is to be countersigned. Blocks for some seconds;
  /// sends nothing to a node that cannot answer. Requires: the openings of the decision are stored.
  /// Returns: nullopt if the insurer may decide alone; kNotSignedYet while there is still time to
  /// answer, also after a refusal; Errc::not_authorized with the hospital's reason if the decision
  /// does not fit the chain any more.
  Result<std::optional<ledger::Cosignature>> ask(const ClaimId& id, const KeptDecision& decision,
                                                 Height height);
  /// The same in two steps, so that no thread waits. request() sends the question to the reporter.
  /// `done` runs as in Peers::call_async(), and its answer is for conclude().
  void request(const InstitutionId& reporter, const KeptDecision& decision, Height height,
               const std::function<void(Result<ledger::Cosignature>)>& done) const;
  Result<std::optional<ledger::Cosignature>> conclude(const ClaimId& id,
                                                      const KeptDecision& decision, Height height,
                                                      const Result<ledger::Cosignature>& answer);
  /// Requests the openings of the invoices' balances and of earlier payers' payouts, and stores
  /// them. Returns: Errc::timed_out, Errc::not_authorized, Errc::bad_commitment.
  Result<void> ask_balances(const ClaimId& id, const contracts::ClaimState& claim, Height height);

  /// Whether this node has all of these.
  bool has_balances(const ClaimId& id, const contracts::ClaimState& claim) const;

  /// Requests the hospital's terms for the next decision, and stores the openings that come with
  /// them. Returns: as ask_balances().
  Result<claims::PayoutTerms> ask_terms(const ClaimId& id, const contracts::ClaimState& claim,
                                        Height height);

  /// Asks the hospital once, for a person who waits. Its silence has no consequence.
  Result<ledger::Cosignature> ask_once(const InstitutionId& reporter, const KeptDecision& decision,
                                       Height height) {
    return usable(reporter, decision, ask_one(reporter, decision, height));
  }

  /// Call once the decision is on the chain.
  void forget_question(const ClaimId& id, std::uint16_t number) const;

  /// Whether the hospital was asked about the next decision, and its time has passed.
  bool is_silence_over(const ClaimId& id, const contracts::ClaimState& claim) const;

  /// The next time at which a regulator may sign, or at which no signature is needed; nullopt if
  /// both times have passed.
  std::optional<TimeMs> next_step_at(const ClaimId& id) const;

  /// Sends the openings of a decision that the hospital has not signed. Blocks like ask(). Returns:
  /// Errc::timed_out if the hospital has not confirmed them.
  Result<void> send_openings(const ClaimId& id, std::uint16_t number);

 private:
  bool is_current(const contracts::ClaimState& claim, const contracts::ClaimsDecide& content) const;
  Result<ledger::Cosignature> usable(const InstitutionId& signer, const KeptDecision& decision,
                                     const Result<ledger::Cosignature>& answer) const;
  /// Times from which on the hospital's signature can be replaced.
  struct Silence {
    TimeMs regulator_from;  ///< a regulator may sign
    TimeMs alone_from;
  };
  Silence silence_from(TimeMs asked) const;
  std::optional<TimeMs> ask_on_chain(const ClaimId& id, const contracts::ClaimState& claim,
                                     const Commitment& decision);
  Result<ledger::Cosignature> ask_one(const InstitutionId& whom, const KeptDecision& decision,
                                      Height height);
  /// A regulator sends no terms.
  Result<std::optional<claims::PayoutTerms>> ask_balances_of(const InstitutionId& whom,
                                                             const ClaimId& id, Height height);
  Result<CountersignRequest> message_to(const InstitutionId& whom, const KeptDecision& decision,
                                        Height height) const;
  TimeMs now() const;

  const Services& services_;
};

}  // namespace baolian::node
