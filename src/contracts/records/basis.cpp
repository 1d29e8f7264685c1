/// Checks the legal basis of a reading, and its originator.
#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "contracts/membership/membership.h"
#include "contracts/records/records.h"

namespace baolian::contracts {
namespace {

using ledger::LogKind;
using ledger::Role;

BasisAnswer judge_claim_basis(const OperationContext& context, const Reading& reading) {
  const auto claim = find_claim(context.state, id_cast<ClaimId>(reading.basis.id));
  if (!claim) return {Code::claim_unknown, {}};
  if (claim->insurer() != reading.reader) return {Code::not_the_claims_insurer, {}};
  if (!names_record(*claim, reading.ref)) return {Code::record_not_in_claim, {}};
  if (!is_readable(*claim)) return {Code::claim_state, {}};
  if (reading.purpose != Purpose::hpaymt) return {Code::purpose_not_allowed, {}};
  // The consent's period is checked at the time of filing, so a consent that expired later still
  // allows the reading. A revoked one does not.
  std::optional<TimeMs> judged_at;
  if (context.rules().judges_consent_at_filing) judged_at = claim->filed_at;
  auto consent = find_consent(context.state, claim->consent);
  // Otherwise a person could revoke the consent to keep money that is due back.
  if (consent && reading.ref == claim->payload &&
      find_payout(context.state, id_cast<ClaimId>(reading.basis.id))) {
    consent->revoked_at = {};
  }
  const Code code = check_consent(context, consent,
                                  ConsentUse{.grantee = reading.reader,
                                             .subject = claim->subject,
                                             .custodian = reading.found.record.custodian,
                                             .purpose = Purpose::hpaymt,
                                             .record_class = reading.found.record.record_class,
                                             .level = reading.found.version.level,
                                             .mode = reading.mode,
                                             .encounter = claim->encounter,
                                             .at = judged_at});
  return {code, std::move(consent)};
}

/// A legal order is a basis only for a regulator or a medical-insurance bureau.
Code judge_order(const OperationContext& context, const Reading& reading) {
  if (!context.rules().has_legal_orders) return Code::basis_not_allowed;
  const auto reader = find_institution(context.state, reading.reader);
  const bool may_order = reader && (reader->is(ledger::InstitutionKind::regulator) ||
                                    reader->is(ledger::InstitutionKind::medical_insurance));
  if (!may_order) return Code::institution_kind_not_allowed;
  return reading.purpose == Purpose::hlegal ? Code::applied : Code::purpose_not_allowed;
}

/// Whether a role allows reading for a purpose.
bool role_serves(Role role, Purpose purpose) {
  switch (role) {
    case Role::clinician:
      return purpose == Purpose::treat || purpose == Purpose::etreat || purpose == Purpose::patrqt;
    case Role::claims_adjuster:
      return purpose == Purpose::hpaymt;
    case Role::compliance:
      return purpose == Purpose::hoperat || purpose == Purpose::patrqt;
    case Role::data_officer:
      return purpose == Purpose::hoperat || purpose == Purpose::patrqt ||
             purpose == Purpose::hresch || purpose == Purpose::pubhlth;
    case Role::gateway:
    case Role::agent:
      return purpose == Purpose::treat || purpose == Purpose::hpaymt ||
             purpose == Purpose::hoperat || purpose == Purpose::patrqt;
    case Role::system_admin:
    case Role::security_admin:
    case Role::audit_admin:
    case Role::auditor:
    case Role::lawful_access:
    case Role::attestor:
    case Role::vault:
    case Role::escrow_reader:
      return false;
  }
  return false;
}

/// Whether the originator signed the operation, as sender or cosigner.
bool signed_by_originator(const OperationContext& context, const Originator& originator) {
  const auto is_it = [&](const MemberState& member) {
    return member.institution == originator.institution && member.member.id == originator.member;
  };
  if (is_it(context.sender)) return true;
  return std::ranges::any_of(context.cosigners, [&](const Cosigner& c) {
    return c.capacity == ledger::Capacity::originator && is_it(c.member);
  });
}

BasisAnswer judge_consent_basis(const OperationContext& context, const Reading& reading) {
  auto consent = find_consent(context.state, id_cast<ConsentId>(reading.basis.id));
  // The record of a bill has no subject until a claim is filed, so no consent can cover it.
  if (!reading.found.record.subject) return {Code::consent_of_other_subject, std::move(consent)};
  // Each visit has its own pseudonym, so only the custodian can compare the persons.
  const bool is_stated =
      context.rules().has_evaluators && consent && consent->terms.subject.is_care();
  const SubjectId subject = is_stated ? consent->terms.subject : *reading.found.record.subject;
  const Code code = check_consent(context, consent,
                                  ConsentUse{.grantee = reading.reader,
                                             .subject = subject,
                                             .custodian = reading.found.record.custodian,
                                             .purpose = reading.purpose,
                                             .record_class = reading.found.record.record_class,
                                             .level = reading.found.version.level,
                                             .mode = reading.mode,
                                             .encounter = std::nullopt});
  return {code, std::move(consent)};
}

/// Nobody can check an emergency, so the rule limits who may state one and what it opens.
Code judge_emergency(const OperationContext& context, const Reading& reading) {
  using Kind = ledger::InstitutionKind;
  if (!context.rules().has_emergency_access) return Code::basis_reserved;
  const auto reader = find_institution(context.state, reading.reader);
  if (!reader || !reader->is(Kind::hospital) || reader->is(Kind::insurer)) {
    return Code::institution_kind_not_allowed;
  }
  if (reading.mode != ReadMode::human || !reading.originator.has(Role::clinician)) {
    return Code::originator_role;
  }
  if (reading.purpose != Purpose::etreat) return Code::purpose_not_allowed;
  if (reading.basis.id.is_zero()) return Code::emergency_reason_missing;
  const RecordState& record = reading.found.record;
  if (record.custodian == reading.reader) return Code::basis_not_allowed;
  const auto custodian = find_institution(context.state, record.custodian);
  const bool treats = custodian && (custodian->is(Kind::hospital) || custodian->is(Kind::pharmacy));
  if (!treats || reading.found.version.level > kEmergencyLevelMax) return Code::not_for_emergencies;
  return record.subject ? Code::applied : Code::record_without_person;
}

}  // namespace

BasisAnswer judge_basis(const OperationContext& context, const Reading& reading) {
  // No erasure keeps a bill from its insurer or from a court.
  if (reading.found.record.is_erased() && reading.basis.kind != BasisKind::claim &&
      reading.basis.kind != BasisKind::legal) {
    return {Code::record_erased, {}};
  }
  switch (reading.basis.kind) {
    case BasisKind::consent:
      return judge_consent_basis(context, reading);
    case BasisKind::claim:
      return judge_claim_basis(context, reading);
    case BasisKind::legal:
      return {judge_order(context, reading), {}};
    case BasisKind::break_glass:
      return {judge_emergency(context, reading), {}};
    case BasisKind::care:
      break;
  }
  return {};
}

Code require_reader_role(const OperationContext& context) {
  return require_role(context, {Role::gateway, Role::agent, Role::clinician, Role::claims_adjuster,
                                Role::compliance, Role::data_officer});
}

bool may_read_for(const OperationContext& context, const MemberState& member, Purpose purpose) {
  if (purpose == Purpose::hlegal && context.rules().has_legal_orders)
    return member.has(Role::lawful_access);
  return std::ranges::any_of(member.member.roles,
                             [&](Role role) { return role_serves(role, purpose); });
}

Code check_originator(const OperationContext& context, const Originator& originator, ReadMode mode,
                      const std::vector<InstitutionId>& via, const MemberState*& found) {
  found = context.roster.find(context.state, originator.institution, originator.member);
  if (found == nullptr || !found->is_valid_at(context.now())) return Code::originator_unknown;
  const bool has_signed = signed_by_originator(context, originator);
  const bool claims_to = originator.signed_by == SignedBy::member;
  if (has_signed != claims_to) return Code::originator_not_bound;
  // A cosignature of another originator has no meaning, so it is refused.
  const bool is_other = std::ranges::any_of(context.cosigners, [&](const Cosigner& cosigner) {
    return cosigner.capacity == ledger::Capacity::originator &&
           cosigner.member.member.id != originator.member;
  });
  if (is_other) return Code::originator_not_bound;
  if (originator.institution != context.sender.institution) {
    // An institution can request for another one only with the signature of the originator.
    if (!has_signed) return Code::originator_not_bound;
    if (!std::ranges::contains(via, context.sender.institution)) {
      return Code::sender_not_among_via;
    }
  }
  const bool is_program = found->member.kind == ledger::MemberKind::system;
  if (is_program != (mode == ReadMode::automatic)) return Code::mode_contradicts_originator;
  return Code::applied;
}

Code check_own_originator(const OperationContext& context, const Originator& originator,
                          const MemberState*& found) {
  if (originator.institution != context.sender.institution) return Code::not_your_institution;
  found = context.roster.find(context.state, originator.institution, originator.member);
  const bool is_program = found != nullptr && found->member.kind == ledger::MemberKind::system;
  return check_originator(context, originator, is_program ? ReadMode::automatic : ReadMode::human,
                          {}, found);
}

Code check_employee(const OperationContext& context, const std::optional<Originator>& employee) {
  if (!context.rules().employees_sign) return Code::applied;
  const MemberState* found = nullptr;
  if (employee) return check_own_originator(context, *employee, found);
  if (std::ranges::count(context.cosigners, ledger::Capacity::originator, &Cosigner::capacity) >
      0) {
    return Code::originator_not_bound;
  }
  const bool is_program = context.sender.member.kind == ledger::MemberKind::system;
  return is_program && context.person_keys.empty() ? Code::employee_missing : Code::applied;
}

void deny_reading(OperationContext& context, const RefusedReading& refused, Code code) {
  if (refused.subject) context.log(LogKind::denials_of_subject, *refused.subject);
  context.log(LogKind::denials_by_institution, refused.reader);
  if (refused.basis.kind == BasisKind::claim) {
    const auto claim = find_claim(context.state, id_cast<ClaimId>(refused.basis.id));
    if (claim && claim->insurer() == refused.reader) {
      context.log(LogKind::claim, refused.basis.id);
    }
  }
  context.emit(Denied{.version = {},
                      .code = static_cast<std::uint16_t>(code),
                      .record = refused.record,
                      .reader = refused.reader,
                      .subject = refused.subject});
}

void log_reading(OperationContext& context, const RecordRef& ref, const RecordState& record,
                 const InstitutionId& reader, const InstitutionId& at) {
  context.log(LogKind::reads_of_record, ref.record);
  if (record.subject) context.log(LogKind::reads_of_subject, *record.subject);
  context.log(LogKind::reads_by_institution, reader);
  context.log(LogKind::reads_at_institution, at);
}

}  // namespace baolian::contracts
