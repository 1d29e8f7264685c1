#include "node/persons/consents/consent_request.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <set>

#include "attestation/person_number.h"
#include "contracts/calendar.h"
#include "contracts/codes.h"
#include "contracts/consent/consent.h"
#include "contracts/parameters.h"
#include "contracts/policies/policies.h"
#include "node/persons/attestation/authorization_codes.h"
#include "node/persons/attestation/chosen_pseudonyms.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/consents/enrolment_answer.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/base/staff_log.h"
#include "node/runtime/store/tables.h"

namespace baolian::node::api {

InstitutionId audience_of(const ledger::StateReader& state, const InstitutionId& grantee) {
  const auto found = contracts::find_institution(state, grantee);
  return found && found->is(ledger::InstitutionKind::insurer) ? grantee : InstitutionId{};
}

TimeMs day_start(const Services& services, std::uint32_t day) {
  return contracts::start_of_day(day, services.genesis.utc_offset_minutes);
}

std::uint32_t civil_today(const Services& services) {
  return contracts::civil_day(services.clock(), services.genesis.utc_offset_minutes);
}

std::uint32_t last_day_of_consent(const Services& services, std::uint32_t cover_to) {
  return std::max(cover_to, civil_today(services)) + kConsentDaysAfterCover;
}

std::optional<std::uint32_t> last_day_of_cover(const Services& services,
                                               const contracts::SubjectId& subject) {
  const ledger::StateReader& state = services.state();
  std::optional<std::uint32_t> out;
  ledger::for_each_row(state, contracts::keys::subject_policies(subject), [&](const auto& row) {
    const auto policy = contracts::find_policy(state, contracts::keys::last_id<PolicyId>(row.key));
    if (policy && policy->holds_its_days()) out = std::max(out.value_or(0), policy->to_day);
  });
  return out;
}

Result<InstitutionId> read_grantee(const Services& services,
                                   const std::optional<InstitutionId>& grantee) {
  if (!grantee) return bad_body("'grantee' must be a text");
  if (services.state().read(contracts::keys::institution(*grantee))) return *grantee;
  return bad_body("'grantee' is no institution of this chain");
}

Result<void> read_limits(const v1::ScopeInput& in, std::vector<contracts::Purpose>& purposes,
                         std::vector<contracts::RecordClass>& classes, contracts::Level& level) {
  const json lists = answer_json(in);
  TRY(purposes, enum_set<contracts::Purpose>(lists, "purposes"));
  TRY(classes, enum_set<contracts::RecordClass>(lists, "classes"));
  TRY(const std::uint64_t highest, v1::number_or(in.level_max, "level_max", 3, 1, 5));
  level = static_cast<contracts::Level>(highest);
  return ok();
}

Result<AgreedScope> read_scope(const Services& services,
                               const std::optional<InstitutionId>& grantee,
                               const v1::ScopeInput& in,
                               const std::optional<std::string>& last_day) {
  AgreedScope out;
  TRY(out.grantee, read_grantee(services, grantee));
  TRY(read_limits(in, out.purposes, out.classes, out.level));
  TRY(const std::uint32_t to, v1::day_of(last_day, "to"));
  if (to < civil_today(services)) return bad_body("'to' is the last day and lies in the past");
  out.to = day_start(services, to + 1);
  return out;
}

Result<std::optional<std::string>> read_guardian(const Services& services,
                                                 std::string_view guardian,
                                                 const std::string& person) {
  if (guardian.empty()) return std::optional<std::string>{};
  const auto& systems = services.genesis.person_id_systems;
  const auto number = read_person_number(guardian, systems);
  if (!number) return bad_body("'guardian': " + number.error().context);
  if (is_minor(*number, civil_date(civil_today(services)))) {
    return bad_body("'guardian' is the number of a person under 18");
  }
  const auto ward = read_person_number(person, systems);
  if (ward && ward->birth && !is_minor(*ward, civil_date(civil_today(services)))) {
    return bad_body("the person is an adult and consents alone: leave out 'guardian'");
  }
  if (number->number == vault::normalize_person_id(person)) {
    return bad_body("'guardian' is the person's own number");
  }
  return std::optional(number->number);
}

Result<std::string> read_one_time_code(std::string_view typed) {
  if (typed.empty()) return std::string();
  TRY(CodeText code, read_code(typed));
  return std::move(code.symbols);
}

Result<void> StaffAction::log_form(const ShownForm& evidence, bool person_signs) const {
  if (call.services.config.region_office) {
    return fail(Errc::not_authorized,
                "the office of a region sees no persons, so it takes no forms; ask the "
                "medical-insurance bureau's counter");
  }
  const std::string& paper = evidence.kept.form.reference;
  std::string kind = person_signs             ? "the person's own key"
                     : !evidence.code.empty() ? "one-time code"
                                              : "";
  if (!paper.empty()) kind += (kind.empty() ? "form " : ", form ") + paper;
  return call.services.staff_log.add({call.services.clock(), call.member.member.id, name, about,
                                      std::move(kind), commitment_of(evidence.kept)});
}

Result<void> StaffAction::log(std::string evidence) const {
  return log_action(call.services, call.member, name, about, std::move(evidence));
}

Error StaffAction::log_refusal(const Error& error) const {
  constexpr std::array kRefusals = {Errc::rejected,  Errc::not_authorized, Errc::bad_argument,
                                    Errc::not_found, Errc::already_exists, Errc::request_conflict};
  const auto code = refusal_code(error);
  const bool is_refused = code || std::ranges::contains(kRefusals, error.code);
  if (!is_refused) return error;  // it may still be carried out
  const std::string reason(code ? contracts::code_name(static_cast<std::uint16_t>(*code))
                                : errc_name(error.code));
  const auto kept = log(std::string(StaffEntry::kRefused) + reason);
  return kept ? error : kept.error();
}

Result<RequestEvidence> take_evidence(const StaffAction& action, const v1::EvidenceInput& in,
                                      const Hash& about) {
  const ApiCall& call = action.call;
  RequestEvidence out;
  TRY(std::string reference, form_reference(in.form));
  out.person_signs = in.person_signs;
  using contracts::SignedBy;
  out.employee = {
      call.services.self, call.member.member.id,
      in.employee_signs && !out.person_signs ? SignedBy::member : SignedBy::institution};
  TRY(std::string code, read_one_time_code(in.code.value_or("")));
  out.kept = taken_form(contracts::id_cast<ConsentId>(about), "", std::move(reference),
                        call.member.member.signing_key);
  const KeptForm& form = out.kept.forms.front();
  if (!out.person_signs && code.empty() && !has_paper_number(form.form)) {
    return bad_body(
        "nothing shows that the person wants this. Give the number of the form that the person "
        "signed at this counter (with a digit; --form, or --reference for a claim) or the person's "
        "one-time code "
        "(--code-file), or let the person sign with an own key (--person-key)");
  }
  call.services.forms.keep(out.kept);
  out.forms = shown(out.kept);
  out.forms.forms.front().code = std::move(code);
  TRY(action.log_form(out.forms.forms.front(), out.person_signs));
  return out;
}

v1::WrittenOrToSign for_employee(const ApiCall& call, const ledger::Operation& operation) {
  // Several requests of one member can wait for their signature.
  static std::atomic<std::uint64_t> prepared = 0;
  const auto used = ledger::read_as<contracts::NonceWindow>(
      call.services.state(), contracts::keys::nonce(call.member.member.signing_key));
  v1::WrittenOrToSign out = to_sign(call, operation);
  out.nonce = std::to_string((used ? used->highest.value : 0) + 1 + prepared++ % 64);
  return out;
}

v1::ConsentEffects consent_effects(const Services& services, const ledger::Receipt& receipt) {
  v1::ConsentEffects out;
  const auto given = contracts::find_event<contracts::ConsentGiven>(receipt);
  if (const auto consent =
          given ? contracts::find_consent(services.state(), given->consent) : std::nullopt) {
    out.to = contracts::civil_date_text(contracts::civil_day(TimeMs{consent->terms.to.value - 1},
                                                             services.genesis.utc_offset_minutes));
    if (!given->subject.is_care())
      out.serves_policy = last_day_of_cover(services, given->subject).has_value();
  }
  const auto revoked = contracts::find_event<contracts::ConsentRevoked>(receipt);
  if (!revoked) return out;
  const TimeMs now = services.chain.header(services.chain.height())->timestamp;
  std::size_t others = 0;
  services.consents.for_each(revoked->subject, [&](const contracts::ConsentState& consent) {
    if (consent.terms.grantee == revoked->grantee && is_effective(consent, now)) ++others;
  });
  if (others > 0) out.other_consents = others;
  return out;
}

ShownForms shown_enrolment(const contracts::PoliciesEnrol& content, const KeptForms& forms,
                           const std::vector<std::string>& codes) {
  ASSERT(content.lines.size() == forms.forms.size());
  ShownForms out;
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    const PolicyId policy = contracts::policy_id(content.lines[i]);
    out.forms.push_back({contracts::enrolment_consent(policy), forms.forms[i],
                         i < codes.size() ? codes[i] : std::string()});
  }
  return out;
}

bool has_past_cover(const Services& services, const contracts::PoliciesEnrol& content) {
  const std::uint32_t today = civil_today(services);
  return std::ranges::any_of(content.lines,
                             [&](const auto& line) { return line.from_day < today; });
}

v1::EnrolledIds enrolled_ids(const contracts::PoliciesEnrol& content) {
  v1::EnrolledIds out;
  for (const auto& line : content.lines) {
    const PolicyId policy = contracts::policy_id(line);
    out.policies.push_back(policy);
    out.consents.push_back(contracts::enrolment_consent(policy));
  }
  return out;
}

}  // namespace baolian::node::api
