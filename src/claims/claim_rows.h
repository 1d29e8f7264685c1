/// What the chain's state says about one claim.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "contracts/claims/decision_operations.h"
#include "contracts/claims/payers.h"
#include "crypto/validator_set.h"
#include "ledger/storage/state_view.h"
#include "ledger/transaction.h"

namespace baolian::claims {

inline constexpr std::uint64_t kEarlierPayerMs = 3ULL * 24 * 3'600'000;

struct RecordRow {
  contracts::RecordRef record;
  InstitutionId custodian;
};

struct DecisionRow {
  std::uint16_t number = 0;
  /// None if the decision asked for papers or for a person, or if it is void.
  std::optional<contracts::DecisionState> payable;
  /// While it lacks a countersignature and can be challenged.
  std::optional<contracts::UnopenedDecision> unopened;
};

struct ClaimRows {
  ClaimId id;
  contracts::ClaimState claim;
  std::uint64_t receive_ms = 0;        ///< from the release of a record to the end of its grant
  std::vector<RecordRow> records;      ///< the bill, then the supplements; while they may be read
  std::vector<DecisionRow> decisions;  ///< ascending
  std::optional<contracts::PayoutState> payout;  ///< that stands; since protocol version 3
  bool is_reported_missing = false;              ///< the bill
  bool is_asked = false;  ///< the hospital, on the chain, to sign the next decision

  // Only while the claim can get a decision.
  bool has_product = false;      ///< a claim under a product without content is never decided
  bool may_program_read = true;  ///< the bill, by the person's consent
  /// The claim waits until this time for those before it in payers_of(); 0: all of them are
  /// decided.
  TimeMs earlier_payer_until;

  // Of all claims of the stay.
  std::vector<ClaimId> other_claims;
  std::set<InstitutionId> deciding_insurers;  ///< that could decide one of the others now
  bool is_corrected_too_late = false;         ///< after a payable decision
};

using contracts::ClaimOfStay;
using contracts::claims_of_stay;
using contracts::current_payout;
using contracts::later_payers;
using contracts::payers_of;

/// Those before this claim that have a payable decision on the newest bill.
std::vector<ClaimOfStay> earlier_payers(const ledger::StateReader& state, const ClaimOfStay& own);

/// The balance and the total on which the claim's next decision builds: without its own payout.
/// The balance is also without those of later_payers().
/// nullopt if the reporter has no such invoice.
std::optional<GroupElement> balance_before(const ledger::StateReader& state,
                                           const ClaimOfStay& claim, const InvoiceTag& tag);
GroupElement total_before(const ledger::StateReader& state, const ClaimOfStay& claim);

/// Whether the chain would take this payable decision's bill, balances and place in the stay.
bool builds_on_stay(const ledger::StateReader& state, const contracts::ClaimState& claim,
                    const contracts::ClaimsDecide& content);

/// When the hospital was asked on the chain to sign this decision; nullopt if it was not.
std::optional<TimeMs> question_time(const ledger::StateReader& state, const ClaimId& claim,
                                    std::uint16_t number);
/// What the policy paid so far; the identity before its first decision.
GroupElement total_of(const ledger::StateReader& state, const PolicyId& policy);
/// Whether the accumulator has the value on which the line builds.
bool is_unchanged(const ledger::StateReader& state, const PolicyId& policy,
                  const contracts::AccumulatorLine& line);

/// `epoch`: that of the next block. nullopt if the state has no such claim.
std::optional<ClaimRows> read_claim(const ledger::StateReader& state,
                                    const crypto::EpochRecord& epoch, const ClaimId& id);

/// The claims for which an event may begin or end a step. It may do so for the other claims of
/// their stays too.
std::vector<ClaimId> claims_of(const ledger::StateReader& state, const ledger::Event& event);

}  // namespace baolian::claims
