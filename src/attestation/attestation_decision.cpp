#include "attestation/attestation_decision.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/claims/state.h"
#include "contracts/consent/consent.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/state.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

/// The person's consents to the grantee, under all pseudonyms of the question. One that had no
/// effect counts only if the grantee brought it: any other institution could bring one for a
/// stranger and revoke it.
std::vector<contracts::ConsentState> earlier_consents(const AttestationQuestion& question,
                                                      const ledger::StateReader& state) {
  const InstitutionId& grantee = question.scope.grantee;
  std::vector<contracts::ConsentState> out;
  const auto add_row = [&](const ledger::KeyValue& row) {
    auto consent = contracts::find_consent(state, keys::last_id<ConsentId>(row.key));
    if (consent && consent->terms.grantee == grantee &&
        (consent->attested_at != TimeMs{} || consent->submitted_by == grantee)) {
      out.push_back(*std::move(consent));
    }
  };
  const auto add = [&](const contracts::SubjectId& subject) {
    ledger::for_each_row(state, keys::subject_consents(subject), add_row);
    ledger::for_each_row(state, keys::subject_policies(subject), add_row);
  };
  add(question.subject);
  std::ranges::for_each(question.other_subjects, add);
  return out;
}

/// A revocation ends all older evidence. A list's date says when it was drawn up, and not when the
/// person agreed. So a newer list counts only if the person has kept or given a consent that
/// outlasts the revocation.
bool is_ended_by_revocation(const AttestationQuestion& question, const PersonEvidence& evidence,
                            const ledger::StateReader& state) {
  const auto consents = earlier_consents(question, state);
  TimeMs last_revoked{};
  for (const auto& one : consents) last_revoked = std::max(last_revoked, one.revoked_at);
  if (last_revoked > evidence.agreed_at) return true;
  if (last_revoked == TimeMs{} || evidence.kind != EvidenceKind::agreed_list) return false;
  return std::ranges::none_of(consents, [&](const contracts::ConsentState& one) {
    return one.revoked_at == TimeMs{} && one.attested_at != TimeMs{} && !one.terms.encounter &&
           one.terms.to > last_revoked &&
           std::ranges::includes(one.terms.purposes, question.scope.purposes);
  });
}

bool is_within(const AgreedScope& asked, const AgreedScope& agreed) {
  return std::ranges::includes(agreed.purposes, asked.purposes) &&
         std::ranges::includes(agreed.classes, asked.classes) && asked.level <= agreed.level &&
         asked.to <= agreed.to;
}

AttestationState weigh(const AttestationQuestion& question, const PersonEvidence& evidence,
                       const ledger::StateReader& state) {
  const InstitutionId& grantee = question.scope.grantee;
  const bool is_of_this = evidence.act == question.act && evidence.subject == question.subject &&
                          evidence.giver == question.giver && evidence.scope.grantee == grantee;
  // Evidence from the institution that benefits is never accepted.
  if (!is_of_this || evidence.taken_by == grantee) return AttestationState::no_evidence;
  if (question.act == AttestedAct::consent && !is_within(question.scope, evidence.scope)) {
    return AttestationState::beyond_evidence;
  }
  return is_ended_by_revocation(question, evidence, state) ? AttestationState::revoked_since
                                                           : AttestationState::confirmed;
}

Result<PersonRequest> about_claim(AttestedAct act, const ClaimId& id, const Commitment& evidence,
                                  const ledger::StateReader& state) {
  const auto claim = contracts::find_claim(state, id);
  if (!claim) return fail(Errc::not_found, "the chain knows no such claim");
  PersonRequest out{
      act,     contracts::id_cast<Hash>(id), claim->subject, claim->insurer(), claim->reporter,
      evidence};
  if (act == AttestedAct::review) out.earlier = claim->reviews;
  return out;
}

}  // namespace

AgreedScope scope_of(const contracts::ConsentTerms& terms) {
  return {terms.grantee, terms.purposes, terms.classes, terms.level_ceiling, terms.to};
}

std::string_view attestation_sentence(AttestationState state) {
  switch (state) {
    case AttestationState::confirmed:
      return "the consent has effect";
    case AttestationState::no_evidence:
      return "the attestor has no evidence that this person agreed, or only an outdated list (the "
             "bureau renews it: baolian consent agreed --agreed-on DAY); get a one-time code from "
             "the "
             "person, or let the person sign at a counter of the bureau or of a hospital";
    case AttestationState::beyond_evidence:
      return "the person agreed to less (purposes, record classes, level or last day) than this "
             "consent says";
    case AttestationState::revoked_since:
      return "the person revoked a consent for this institution after agreeing; only a new form, "
             "code or signature of the person counts, and no list";
    case AttestationState::needs_guardian:
      return "the person is under 18: a guardian gives the consent (baolian consent give "
             "--guardian)";
    case AttestationState::no_person_number:
      return "the number is no person's; enrol the person again with the right one";
    case AttestationState::form_differs:
      return "the form is not the one that the chain has a commitment to";
    case AttestationState::consent_unknown:
      return "the chain has no such consent for this institution";
    case AttestationState::consent_over:
      return "the consent was revoked or is past its last day";
    case AttestationState::code_wrong:
      return "this code was never given out for this person, institution and purpose";
    case AttestationState::code_used:
      return "this code was used before; the person can get a new one";
    case AttestationState::code_expired:
      return "this code is past its last day, or the employee who issued it has left; the person "
             "can get a new one";
    case AttestationState::codes_blocked:
      return "too many wrong codes: codes are not looked at for now; try again in an hour";
    case AttestationState::not_answered:
      return "the attestor's node did not answer; ask again with baolian policy confirm";
    case AttestationState::not_written:
      return "the confirmation could not be written to the chain; ask again with baolian policy "
             "confirm";
  }
  return "";
}

Result<PersonRequest> request_in(const ledger::Operation& operation,
                                 const ledger::StateReader& state) {
  if (const auto revoke = contracts::content_of<contracts::ConsentRevoke>(operation)) {
    const auto consent = contracts::find_consent(state, revoke->consent);
    if (!consent) return fail(Errc::not_found, "the chain knows no such consent");
    return PersonRequest{AttestedAct::revoke,    contracts::id_cast<Hash>(revoke->consent),
                         consent->terms.subject, consent->terms.grantee,
                         InstitutionId{},        revoke->evidence};
  }
  if (const auto withdraw = contracts::content_of<contracts::ClaimsWithdraw>(operation)) {
    return about_claim(AttestedAct::withdraw, withdraw->claim, withdraw->evidence, state);
  }
  if (const auto review = contracts::content_of<contracts::ClaimsRequestReview>(operation)) {
    return about_claim(AttestedAct::review, review->claim, review->evidence, state);
  }
  if (const auto end = contracts::content_of<contracts::PoliciesEnd>(operation);
      end && end->lines.size() == 1) {
    const contracts::EndLine& line = end->lines.front();
    const auto policy = contracts::find_policy(state, line.policy);
    if (!policy) return fail(Errc::not_found, "the chain knows no such policy");
    return PersonRequest{AttestedAct::end,
                         contracts::id_cast<Hash>(line.policy),
                         policy->subject,
                         policy->insurer(),
                         InstitutionId{},
                         line.evidence,
                         static_cast<std::uint16_t>(policy->to_day)};
  }
  return fail(Errc::bad_argument, "the operation is no request of a person");
}

bool has_patients(const ledger::StateReader& state, const InstitutionId& institution) {
  using Kind = ledger::InstitutionKind;
  const auto found = contracts::find_institution(state, institution);
  return found &&
         (found->is(Kind::hospital) || (found->is(Kind::pharmacy) && !found->is(Kind::insurer)));
}

bool is_served_at(const PersonRequest& request, const InstitutionId& counter,
                  const ledger::StateReader& state) {
  const auto found = contracts::find_institution(state, counter);
  if (!found || counter == request.affected) return false;
  if (found->is(ledger::InstitutionKind::medical_insurance)) return true;
  return has_patients(state, counter) && request.act != AttestedAct::end &&
         (request.reporter.is_zero() || request.reporter == counter);
}

bool key_counts_for(const PersonRequest& request, const InstitutionId& registered_by) {
  return registered_by != request.affected ||
         (request.act == AttestedAct::revoke && request.subject.is_care());
}

AttestationDecision decide_attestation(const AttestationQuestion& question,
                                       std::span<const PersonEvidence> evidence,
                                       const ledger::StateReader& state, TimeMs block_time,
                                       std::int16_t utc_offset_minutes) {
  if (question.person == nullptr) return {AttestationState::no_person_number};
  if (question.attestor == question.scope.grantee) return {AttestationState::no_evidence};
  const auto needs_guardian = [&](TimeMs at) {
    const CivilDate day = civil_date(contracts::civil_day(at, utc_offset_minutes));
    return question.giver == contracts::Giver::self && is_minor(*question.person, day);
  };
  if (needs_guardian(block_time)) return {AttestationState::needs_guardian};
  AttestationDecision out;
  for (std::size_t i = 0; i < evidence.size(); ++i) {
    // Who agreed before the 18th birthday does not consent by it.
    if (needs_guardian(evidence[i].agreed_at)) continue;
    const AttestationState found = weigh(question, evidence[i], state);
    if (found == AttestationState::confirmed) return {found, i};
    // Reports the most advanced reason. The states ascend: no evidence, beyond the evidence,
    // revoked.
    if (found > out.state) out.state = found;
  }
  return out;
}

}  // namespace baolian::node
