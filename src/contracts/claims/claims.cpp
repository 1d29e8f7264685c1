/// The steps of a claim that several operations share.
#include "contracts/claims/claims.h"

#include <algorithm>

#include "contracts/consent/consent.h"

namespace baolian::contracts {
namespace {

/// Whether the claim's time runs, or is over and not recorded as missed yet. Since version 3 a
/// further request or release cannot start it again, which would hide a missed deadline.
bool keeps_deadline(const OperationContext& context, const ClaimId& id, const ClaimState& claim) {
  return context.rules().has_settlement && claim.due_kind != DeadlineKind::insurer_request &&
         context.state.read(keys::deadline(claim.due, id, claim.due_kind)).has_value();
}

}  // namespace

using ledger::LogKind;

bool names_record(const ClaimState& claim, const RecordRef& record) {
  return claim.payload == record ||
         std::binary_search(claim.records.begin(), claim.records.end(), record) ||
         std::ranges::contains(claim.supplements, record);
}

bool is_readable(const ClaimState& claim) {
  return claim.phase == ClaimPhase::filed || claim.phase == ClaimPhase::waiting_paper ||
         is_decidable(claim.phase);
}

Code check_insurer(const OperationContext& context, const std::optional<ClaimState>& claim) {
  if (!claim) return Code::claim_unknown;
  return claim->insurer() == context.sender.institution ? Code::applied
                                                        : Code::not_the_claims_insurer;
}

Code check_claim_count(const OperationContext& context, const EncounterId& encounter,
                       std::size_t added) {
  if (!context.rules().limits_claims) return Code::applied;
  const Bytes prefix = keys::encounter_claims(encounter);
  const std::size_t count = context.state.scan(prefix, prefix, kClaimsPerEncounterMax + 1).size();
  return count + added <= kClaimsPerEncounterMax ? Code::applied : Code::too_many_claims;
}

Code check_listed_record(const OperationContext& context, const RecordRef& listed,
                         const InstitutionId& custodian, const SubjectId& subject) {
  const auto record = find_record(context.state, listed.record);
  const bool is_theirs = record && record->custodian == custodian &&
                         context.state.read(keys::record_version(listed)).has_value();
  if (!is_theirs) return Code::listed_record_unknown;
  if (context.rules().has_evaluators && record->subject) return Code::applied;
  return record->subject == subject ? Code::applied : Code::listed_record_of_other_subject;
}

void write_claim(OperationContext& context, const ClaimId& id, ClaimState claim,
                 DeadlineKind due_kind, TimeMs due) {
  if (claim.due_kind != DeadlineKind::none) {
    context.state.erase(keys::deadline(claim.due, id, claim.due_kind));
  }
  claim.due_kind = due_kind;
  claim.due = due_kind == DeadlineKind::none ? TimeMs{} : due;
  if (due_kind != DeadlineKind::none) {
    context.state.write_as(keys::deadline(due, id, due_kind), Marker{});
  }
  context.state.write_as(keys::claim(id), claim);
}

void move_on(OperationContext& context, const ClaimId& id, ClaimState& claim) {
  if (claim.phase == ClaimPhase::decided && claim.unpaid == 0) claim.phase = ClaimPhase::paid;
  if (claim.phase == ClaimPhase::paid && claim.unexplained == 0) claim.phase = ClaimPhase::closed;
  context.state.write_as(keys::claim(id), claim);
}

bool takes_decision(const ledger::StateReader& state, const ClaimId& id, const ClaimState& claim) {
  return is_decidable(claim.phase) || (is_decided(claim.phase) && state.read(keys::payout(id)));
}

bool takes_review(const ledger::StateReader& state, const ClaimId& id, const ClaimState& claim) {
  if (is_decided(claim.phase)) return true;
  // The insurer can take up a decided claim again. That must not keep the person from a review.
  const auto payout = find_payout(state, id);
  return payout && payout->payload_version == claim.payload.version && claim.reviews == 0;
}

void end_question(OperationContext& context, const ClaimId& id) {
  Bytes key = keys::question(id);
  const auto asked =
      context.rules().has_settlement ? context.state.read_as<QuestionState>(key) : std::nullopt;
  if (asked && asked->due != TimeMs{}) {
    context.state.erase(keys::deadline(asked->due, id, DeadlineKind::hospital_countersign));
  }
  context.state.erase(std::move(key));
}

void end_claim(OperationContext& context, const ClaimId& id, ClaimState claim, ClaimPhase phase) {
  if (claim.phase == ClaimPhase::filed) context.state.erase(keys::consent_claim(claim.consent, id));
  if (context.rules().clears_ended_claims) {
    end_question(context, id);
    context.state.erase(keys::missing_delivery(id));
  }
  claim.phase = phase;
  write_claim(context, id, std::move(claim), DeadlineKind::none, {});
}

void payload_granted(OperationContext& context, const ClaimId& id, const GrantState& grant) {
  auto claim = find_claim(context.state, id);
  ASSERT(claim.has_value());
  // A second request does not extend the reporter's time. A request after a missed
  // deadline starts a new one.
  const bool is_next = claim->due_kind == DeadlineKind::insurer_request ||
                       (context.rules().tracks_deliveries && context.now() > claim->due);
  const bool starts_release =
      claim->phase == ClaimPhase::filed && claim->payload == grant.record && is_next;
  if (!starts_release || keeps_deadline(context, id, *claim)) return;
  const TimeMs due = context.after(ParameterId::hospital_release_ms);
  write_claim(context, id, std::move(*claim), DeadlineKind::hospital_release, due);
  // The grant is erased long before the deadline, and the sweep needs it to name the debtor.
  if (context.rules().has_settlement) {
    context.state.write_as(keys::deadline(due, id, DeadlineKind::hospital_release), grant);
  }
}

void payload_released(OperationContext& context, const ClaimId& id, const RecordRef& record) {
  if (!context.rules().tracks_deliveries) return;
  auto claim = find_claim(context.state, id);
  ASSERT(claim.has_value());
  if (claim->phase != ClaimPhase::filed || claim->payload != record) return;
  const bool is_owed = claim->due_kind == DeadlineKind::hospital_release;
  if (!is_owed && keeps_deadline(context, id, *claim)) return;
  write_claim(context, id, std::move(*claim), DeadlineKind::insurer_receive,
              context.after(ParameterId::release_end_ms));
}

TimeMs begin_review(OperationContext& context, const ClaimId& id, ClaimState claim,
                    TimeMs decide_due) {
  const std::uint64_t review = context.parameter(ParameterId::insurer_review_ms) + decide_due.value;
  const std::uint64_t decide = context.parameter(ParameterId::insurer_decide_ms);
  const TimeMs due{review > decide ? review - decide : 0};
  claim.phase = ClaimPhase::in_review;
  claim.remaining_ms = 0;
  write_claim(context, id, std::move(claim), DeadlineKind::insurer_review, due);
  return due;
}

void payload_received(OperationContext& context, const ClaimId& id, const RecordRef& record) {
  auto claim = find_claim(context.state, id);
  ASSERT(claim.has_value());
  if (claim->phase != ClaimPhase::filed || claim->payload != record) return;
  const TimeMs due = context.after(ParameterId::insurer_decide_ms);
  context.emit(ClaimOpened{.version = {},
                           .claim = id,
                           .insurer = claim->insurer(),
                           .payload_version = record.version,
                           .due = due});
  context.state.erase(keys::consent_claim(claim->consent, id));
  if (context.rules().tracks_deliveries) context.state.erase(keys::missing_delivery(id));
  claim->phase = ClaimPhase::opened;
  claim->opened_at = context.now();
  write_claim(context, id, std::move(*claim), DeadlineKind::insurer_decide, due);
}

void withdraw_filed_claims(OperationContext& context, const ConsentId& consent) {
  const Bytes prefix = keys::consent_claims(consent);
  // In version 1 a consent cannot have more filed claims than this. Since version 2 it can; the
  // next operation on such a claim withdraws it (withdraw_if_revoked).
  const auto filed = context.state.scan(prefix, prefix, kClaimsPerConsentMax);
  if (filed.empty()) return;
  ClaimsWithdrawn event{.version = {}, .consent = consent, .claims = {}};
  for (const ledger::KeyValue& entry : filed) {
    const auto id = keys::last_id<ClaimId>(entry.key);
    auto claim = find_claim(context.state, id);
    ASSERT(claim.has_value() && claim->phase == ClaimPhase::filed);
    context.log(LogKind::claim, id, event.claims.size());
    event.claims.push_back({id, claim->insurer()});
    end_claim(context, id, std::move(*claim), ClaimPhase::withdrawn);
  }
  context.emit(event);
}

void withdraw_if_revoked(OperationContext& context, const ClaimId& id) {
  auto claim = find_claim(context.state, id);
  if (!claim || claim->phase != ClaimPhase::filed || find_payout(context.state, id)) return;
  const auto consent = find_consent(context.state, claim->consent);
  if (!consent || consent->revoked_at == TimeMs{}) return;
  context.emit(ClaimsWithdrawn{
      .version = {}, .consent = claim->consent, .claims = {{id, claim->insurer()}}});
  end_claim(context, id, std::move(*claim), ClaimPhase::withdrawn);
}

}  // namespace baolian::contracts
