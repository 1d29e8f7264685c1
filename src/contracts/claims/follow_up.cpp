/// The operations that follow a decision or replace it: supplement, payment, explanation, review,
/// withdrawal and late countersignature.
#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/claims/countersigning.h"
#include "contracts/claims/replacement.h"
#include "contracts/consent/consent.h"
#include "contracts/membership/membership.h"
#include "contracts/records/records.h"

namespace baolian::contracts {
namespace {

using ledger::InstitutionKind;
using ledger::LogKind;
using ledger::Role;

constexpr std::size_t kSupplementsMax = 64;

/// The proof that the insured person of a claim agreed to an operation (docs/spec/contracts.md, Who
/// signs for a person).
struct Speaker {
  Code code = Code::person_not_attested;
  InstitutionId attested_by;  ///< zeros: signed with the person's key
};

Speaker speaker_of(const OperationContext& context, const ClaimState& claim) {
  if (!context.person_keys.empty()) {
    const auto registered = context.state.read_as<PersonKeyState>(keys::person_key(claim.subject));
    const bool holds = registered && registered->attested_by != claim.insurer() &&
                       context.person_keys == std::vector<PublicKey>{registered->key};
    return {holds ? Code::applied : Code::person_key_not_registered, {}};
  }
  const AttestedBy attested = attestation_for(context, claim.insurer());
  if (attested.attestation != Attestation::attestor) return {};
  return {Code::applied, attested.institution};
}

/// Whether the sender may submit an operation on behalf of the insured person.
Code require_carrier(const OperationContext& context) {
  return require_role(context, {Role::gateway, Role::agent, Role::attestor});
}

/// Whether a decision can still be paid, explained or countersigned. This is possible during a
/// review or a correction, and also after the claim was closed.
bool may_settle(const OperationContext& context, const ClaimId& id, const ClaimState& claim) {
  return is_decided(claim.phase) || claim.phase == ClaimPhase::in_review ||
         find_payout(context.state, id);
}

/// Call when a decision was opened by a countersignature: it can no longer be voided.
void end_challenge(OperationContext& context, const ClaimId& claim, std::uint16_t number) {
  Bytes key = keys::unopened(claim, number);
  const auto moved = context.state.read_as<UnopenedDecision>(key);
  if (!moved) return;
  if (moved->open_due != TimeMs{}) {
    context.state.erase(keys::deadline(moved->open_due, claim, DeadlineKind::insurer_open));
  }
  context.state.erase(std::move(key));
}

Code check_brought(const OperationContext& context, const ClaimState& claim,
                   const ClaimsSupplement& content) {
  const auto encounter = find_encounter(context.state, claim.encounter);
  // claims.amend_discharge can take back a stay of which claims are left (docs/spec/contracts.md).
  if (!encounter || !encounter->care_subject) return Code::inconsistent_state;
  for (const RecordRef& brought : content.records) {
    TRY_CODE(check_listed_record(context, brought, context.sender.institution,
                                 *encounter->care_subject));
    if (is_erased(context.state, brought.record)) return Code::record_erased;
    if (names_record(claim, brought)) return Code::duplicate_in_operation;
  }
  return claim.supplements.size() + content.records.size() <= kSupplementsMax
             ? Code::applied
             : Code::too_many_records;
}

}  // namespace

Code supplement_claim(OperationContext& context, const ClaimsSupplement& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent, Role::clinician, Role::attestor,
                                  Role::compliance, Role::data_officer}));
  auto claim = find_claim(context.state, content.claim);
  if (!claim) return Code::claim_unknown;
  if (claim->phase != ClaimPhase::waiting_paper) return Code::claim_state;
  TRY_CODE(check_brought(context, *claim, content));
  claim->supplements.insert(claim->supplements.end(), content.records.begin(),
                            content.records.end());
  // A second request for paper does not suspend the insurer's deadline (decide.cpp).
  const bool runs = claim->due_kind == DeadlineKind::insurer_decide;
  const TimeMs due = runs ? claim->due : context.now() + claim->remaining_ms;
  context.log(LogKind::claim, content.claim);
  context.emit(ClaimSupplemented{.version = {},
                                 .claim = content.claim,
                                 .insurer = claim->insurer(),
                                 .brought_by = context.sender.institution,
                                 .due = due});
  claim->phase = ClaimPhase::opened;
  claim->remaining_ms = 0;
  write_claim(context, content.claim, std::move(*claim), DeadlineKind::insurer_decide, due);
  return Code::applied;
}

Code withdraw_claim(OperationContext& context, const ClaimsWithdraw& content) {
  TRY_CODE(require_carrier(context));
  auto claim = find_claim(context.state, content.claim);
  if (!claim) return Code::claim_unknown;
  if (!is_readable(*claim)) return Code::claim_state;
  if (claim->reviews > 0 || find_payout(context.state, content.claim)) {
    return Code::payable_already_decided;
  }
  const Speaker speaker = speaker_of(context, *claim);
  if (speaker.code != Code::applied) return speaker.code;
  TRY_CODE(check_employee(context, content.employee));
  context.log(LogKind::claim, content.claim);
  context.emit(ClaimWithdrawn{.version = {},
                              .claim = content.claim,
                              .insurer = claim->insurer(),
                              .attested_by = speaker.attested_by});
  end_claim(context, content.claim, std::move(*claim), ClaimPhase::withdrawn);
  return Code::applied;
}

Code pay_claim(OperationContext& context, const ClaimsPay& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  auto claim = find_claim(context.state, content.claim);
  TRY_CODE(check_insurer(context, claim));
  if (!may_settle(context, content.claim, *claim)) return Code::claim_state;
  if (content.payee_kind != PayeeKind::person || content.payee) return Code::payee_reserved;
  const Bytes key = keys::decision(content.claim, content.number);
  auto decision = context.state.read_as<DecisionState>(key);
  if (!decision) return Code::decision_unknown;
  if (decision->paid_at != TimeMs{}) return Code::decision_already_paid;
  decision->paid_at = context.now();
  context.state.write_as(key, *decision);
  context.state.erase(keys::deadline(decision->pay_due, content.claim, DeadlineKind::insurer_pay));
  if (claim->unpaid == 0) return Code::inconsistent_state;  // 65,536 decisions: it began again
  --claim->unpaid;
  move_on(context, content.claim, *claim);
  context.log(LogKind::claim, content.claim);
  context.log(LogKind::payouts_of_insurer, claim->insurer());
  context.emit(ClaimPaid{.version = {},
                         .claim = content.claim,
                         .insurer = claim->insurer(),
                         .number = content.number,
                         .closed = claim->phase == ClaimPhase::closed});
  return Code::applied;
}

Code explain_claim(OperationContext& context, const ClaimsExplained& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent, Role::claims_adjuster}));
  auto claim = find_claim(context.state, content.claim);
  TRY_CODE(check_insurer(context, claim));
  if (!may_settle(context, content.claim, *claim)) return Code::claim_state;
  const Bytes key = keys::decision(content.claim, content.number);
  auto decision = context.state.read_as<DecisionState>(key);
  if (!decision) return Code::decision_unknown;
  if (!decision->owes_explanation()) return Code::nothing_to_explain;
  decision->explained_at = context.now();
  context.state.write_as(key, *decision);
  context.state.erase(
      keys::deadline(decision->explain_due, content.claim, DeadlineKind::insurer_explain));
  if (decision->withheld == Withheld::provisional) {
    if (claim->unexplained == 0) return Code::inconsistent_state;  // as in pay_claim()
    --claim->unexplained;
  }
  move_on(context, content.claim, *claim);
  context.log(LogKind::claim, content.claim);
  context.emit(ClaimExplained{.version = {},
                              .claim = content.claim,
                              .insurer = claim->insurer(),
                              .number = content.number,
                              .closed = claim->phase == ClaimPhase::closed});
  return Code::applied;
}

Code request_review(OperationContext& context, const ClaimsRequestReview& content) {
  TRY_CODE(require_carrier(context));
  auto claim = find_claim(context.state, content.claim);
  if (!claim) return Code::claim_unknown;
  if (!takes_review(context.state, content.claim, *claim)) return Code::claim_state;
  const Speaker speaker = speaker_of(context, *claim);
  if (speaker.code != Code::applied) return speaker.code;
  TRY_CODE(check_employee(context, content.employee));
  if (context.rules().limits_claims && claim->next_decision > kDecisionsMax) {
    return Code::too_many_decisions;
  }
  const TimeMs due = context.after(ParameterId::second_review_ms);
  context.log(LogKind::claim, content.claim);
  context.emit(ReviewRequested{.version = {},
                               .claim = content.claim,
                               .insurer = claim->insurer(),
                               .attested_by = speaker.attested_by,
                               .due = due});
  claim->phase = ClaimPhase::in_review;
  if (context.rules().has_settlement) claim->remaining_ms = 0;
  if (claim->reviews < UINT16_MAX) ++claim->reviews;
  write_claim(context, content.claim, std::move(*claim), DeadlineKind::insurer_review, due);
  return Code::applied;
}

Code countersign_late(OperationContext& context, const ClaimsLateCountersign& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  const auto claim = find_claim(context.state, content.claim);
  if (!claim) return Code::claim_unknown;
  const bool is_regulator = context.rules().regulator_countersigns &&
                            is_escrow_agent(context.sender, context.sender_institution);
  if (claim->reporter != context.sender.institution && !is_regulator) return Code::not_the_reporter;
  if (signs_for_own_shared_product(context, *claim, context.sender.institution)) {
    return Code::not_the_reporter;
  }
  if (!may_settle(context, content.claim, *claim)) return Code::claim_state;
  const Bytes key = keys::decision(content.claim, content.number);
  auto decision = context.state.read_as<DecisionState>(key);
  if (!decision) return Code::decision_unknown;
  if (decision->countersigning == Countersigning::countersigned) return Code::not_uncountersigned;
  decision->countersigning = Countersigning::countersigned;
  context.state.write_as(key, *decision);
  for (const InvoiceTag& tag : decision->invoices) {
    auto invoice = find_invoice(context.state, tag, claim->reporter);
    if (!invoice) return Code::inconsistent_state;  // as in check_brought()
    // A later decision of the claim may have blocked the invoice again.
    if (invoice->frozen != DecisionRef{content.claim, content.number}) continue;
    invoice->frozen.reset();
    context.state.write_as(invoice_key(context.state, tag, claim->reporter), *invoice);
  }
  if (decision->settled) count_late_payout(context, content.claim, *claim, *decision);
  if (context.rules().asks_on_chain) end_challenge(context, content.claim, content.number);
  context.log(LogKind::claim, content.claim);
  context.emit(LateCountersigned{.version = {},
                                 .claim = content.claim,
                                 .reporter = context.sender.institution,
                                 .number = content.number});
  return Code::applied;
}

}  // namespace baolian::contracts
