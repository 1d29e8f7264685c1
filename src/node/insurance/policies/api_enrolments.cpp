// Policies after their enrolment: confirming consents, and cover that starts in the past.
#include <map>
#include <set>

#include "contracts/calendar.h"
#include "contracts/policies/policies.h"
#include "contracts/state.h"
#include "core/clock.h"
#include "crypto/base64.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/insurance/policies/enrolment.h"
#include "node/insurance/policies/number_addition.h"
#include "node/insurance/policies/policies_api.h"
#include "node/insurance/policies/policy_consents.h"
#include "node/insurance/policies/policy_index.h"
#include "node/persons/attestation/chosen_pseudonyms.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/consents/api_attestation.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/api_json.h"
#include "vault/subject_keys.h"

namespace baolian::node {

using contracts::PoliciesEnrol;

namespace {

constexpr std::size_t kPoliciesOfCall = 1'000;

/// By normalized person id.
Result<std::map<std::string, std::string>> read_codes_of_persons(
    const Services& services, const v1::ConfirmPolicies::In& in) {
  std::map<std::string, std::string> out;
  if (!in.codes) return out;
  for (const v1::CodeInput& item : *in.codes) {
    TRY(const std::string person, v1::known_number_of(services, item.person));
    auto code = api::read_one_time_code(item.code.value_or(""));
    if (!code) {
      return api::bad_body("code " + std::to_string(out.size() + 1) + ": " + code.error().context);
    }
    out[person] = *std::move(code);
  }
  return out;
}

Result<std::set<PolicyId>> read_policies(const std::vector<std::string>& list) {
  std::set<PolicyId> out;
  if (list.size() > kPoliciesOfCall) {
    return api::bad_body("'policies' must be a list of at most 1,000 ids");
  }
  for (const std::string& item : list) {
    TRY(const PolicyId id, api::id_from<PolicyId>(item, "each policy"));
    out.insert(id);
  }
  return out;
}

Result<ShownForms> forms_of_named(const Services& services, const std::set<PolicyId>& wanted) {
  for (const PolicyId& id : wanted) {
    const auto policy = contracts::find_policy(services.state(), id);
    if (!policy || policy->insurer() != services.self) {
      return fail(Errc::not_found, "this institution has no policy " + id.hex());
    }
  }
  ShownForms out = api::forms_of_policies(services, {wanted.begin(), wanted.end()});
  if (out.forms.size() == wanted.size()) return out;
  return fail(Errc::not_found, "the form of a policy is not kept here");
}

/// The forms of the next policies whose consents have no effect yet.
Result<ShownForms> next_open_forms(const ApiCall& call, const std::string& after,
                                   std::optional<std::string>& next) {
  const Services& services = call.services;
  std::optional<PolicyId> last;
  if (!after.empty()) {
    TRY(last, api::id_from<PolicyId>(after, "'after'"));
  }
  TRY(call.node.index.wait());
  TRY(std::vector<PolicyId> page, call.node.policies.unconfirmed(last, kPoliciesOfCall));
  if (page.size() == kPoliciesOfCall) next = page.back().hex();
  std::erase_if(page, [&](const PolicyId& id) {
    const auto policy = contracts::find_policy(services.state(), id);
    return !policy || policy->consent.attested_at != TimeMs{} ||
           policy->consent.revoked_at != TimeMs{} ||
           has_confirmed_consent(services, id, /*for_all_stays=*/true);
  });
  return api::forms_of_policies(services, page);
}

/// How long an officer's signature is valid: the file must travel to the bureau and back.
constexpr std::uint64_t kOfficerSignatureMs = 7ULL * 24 * 3600 * 1000;

Result<v1::ConfirmPolicies::Out> confirm_policies(const ApiCall& call,
                                                  const v1::ConfirmPolicies::In& in) {
  const Services& services = call.services;
  TRY(const std::set<PolicyId> wanted, read_policies(in.policies));
  TRY(const auto codes, read_codes_of_persons(services, in));
  v1::ConfirmPolicies::Out out;
  TRY(ShownForms open, wanted.empty() ? next_open_forms(call, in.after, out.next)
                                      : forms_of_named(services, wanted));
  if (open.forms.empty()) return out;
  for (ShownForm& one : open.forms) {
    const auto code = codes.find(vault::normalize_person_id(one.kept.form.person));
    if (code != codes.end()) one.code = code->second;
  }
  // A refusal of the evaluators must not look like a silent attestor. Their answers are kept for
  // the next step.
  TRY(encode_for_attestor(services, open, std::nullopt));
  out.lines = api::confirm_consents(call, open).lines;
  for (const v1::AttestedPolicy& line : out.lines) {
    if (line.state == enum_name(AttestationState::confirmed)) ++out.confirmed;
  }
  return out;
}

// Cover that starts in the past -------------------------------------------------------------------

Result<v1::CheckPastCover::Out> check_past_cover(AttestationClient& client, const ApiCall& call,
                                                 const v1::CheckPastCover::In& in) {
  const Services& services = call.services;
  const InstitutionId& insurer = in.institution;
  TRY(const Bytes content_bytes, v1::bytes_of_base64(in.content_base64, "content_base64"));
  TRY(const Bytes forms_bytes, v1::bytes_of_base64(in.forms_base64, "forms_base64"));
  TRY(const Attestor::PastCover cover,
      client.attestor().check_past_cover(insurer, content_bytes, forms_bytes));
  TRY(api::log_action(
      services, call.member, "policy approve", institution_name(services.state(), insurer),
      "cover in the past of " + std::to_string(cover.content.lines.size()) + " persons"));
  std::vector<v1::ShownCover> lines;
  std::set<std::string> persons;
  for (std::size_t i = 0; i < cover.content.lines.size(); ++i) {
    const auto& line = cover.content.lines[i];
    lines.push_back({cover.forms.forms[i].kept.form.person,
                     contracts::civil_date_text(line.from_day),
                     contracts::civil_date_text(line.to_day)});
    TRY(const auto old, repeated_person(services, cover.content, line,
                                        cover.forms.forms[i].kept.form, in.repeated_base64));
    if (old) persons.insert(*(lines.back().old_person = *old));
    persons.insert(cover.forms.forms[i].kept.form.person);
  }
  TRY(api::log_looks(services, call.member, "policy approve", persons));
  return v1::CheckPastCover::Out{institution_name(services.state(), insurer), cover.content.product,
                                 kOfficerSignatureMs, std::move(lines)};
}

Result<v1::SendPastCover::Out> send_past_cover(AttestationClient& client, const ApiCall& call,
                                               const v1::SendPastCover::In& in) {
  const Services& services = call.services;
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const Bytes content_bytes, v1::bytes_of_base64(in.content_base64, "content_base64"));
  TRY(const PoliciesEnrol enrolment, decode<PoliciesEnrol>(content_bytes));
  TRY(Bytes forms_bytes, v1::bytes_of_base64(in.forms_base64, "forms_base64"));
  TRY(auto written, api::written_before<PoliciesEnrol>(services, id));
  const auto kept = services.forms.find_operation(enrolment.lines.front().evidence);
  const KeptForms forms = kept ? *kept : KeptForms();
  const auto as_listed = [&](const PoliciesEnrol& content) {
    return kept ? in_order_of_forms(shown(forms), content) : content;
  };
  if (!written) {
    api::EnrolmentRequest request{as_listed(enrolment), forms};
    TRY(request.is_repetition, repeats_policy(services, contracts::policy_id(enrolment.lines[0])));
    if (request.is_repetition || in.repeated_base64) TRY(check_repetition(services, enrolment));
    TRY(const auto locked, client.lock_persons(api::subjects_of(services, request)));
    if (api::has_enrolled(services, request)) {
      return fail(
          Errc::already_exists,
          "a person of this file got a policy of this product since it was prepared. Nobody "
          "was enrolled: prepare it again with 'policy enrol-past --skip-enrolled'");
    }
    ledger::Operation operation = contracts::make_operation(enrolment, id);
    TRY(const Bytes signature_bytes, v1::bytes_of_hex(in.cosignature, "cosignature"));
    TRY(operation.cosignatures.emplace_back(), decode<ledger::Cosignature>(signature_bytes));
    TRY(OperationOutcome outcome, api::send(services, std::move(operation)));
    written = {std::move(outcome), enrolment, /*repeated=*/false};
  }
  v1::SendPastCover::Out out{.written = v1::receipt_of(written->outcome, watch.ms())};
  if (written->repeated) out.written.repeated = true;
  written->content = as_listed(written->content);
  const auto states = client.confirm_sealed(std::move(forms_bytes), written->outcome.height);
  const std::size_t count = written->content.lines.size();
  out.ids = api::enrolled_ids(written->content);
  out.states =
      api::note_states(call, out.ids.policies,
                       states && states->size() == count
                           ? *states
                           : std::vector<AttestationState>(count, AttestationState::not_answered));
  return out;
}

Result<v1::PreparePastCover::Out> prepare_past_cover(const ApiCall& call,
                                                     const v1::EnrolmentInput& in) {
  const Services& services = call.services;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(api::read_line_codes(in));
  TRY(api::EnrolmentRequest enrolment, api::read_enrolment(call, in, /*is_list=*/false));
  TRY(api::leave_out_enrolled(services, in, /*is_list=*/false, enrolment));
  if (enrolment.content.lines.empty()) {
    return fail(Errc::already_exists, "every person of the list has a policy of this product");
  }
  if (!api::has_past_cover(services, enrolment.content)) {
    return api::bad_body("no cover starts in the past: use baolian policy enrol");
  }
  return api::prepare_for_officer(call, id, enrolment);
}

}  // namespace

std::vector<ApiRoute> AttestationApi::enrolment_routes() {
  return {
      v1::route<v1::ConfirmPolicies>(confirm_policies),
      v1::route<v1::PreparePastCover>(prepare_past_cover),
      v1::route<v1::AddNumber>(add_number),
      v1::route<v1::CheckPastCover>(std::bind_front(check_past_cover, std::ref(client_))),
      v1::route<v1::SendPastCover>(std::bind_front(send_past_cover, std::ref(client_))),
  };
}

}  // namespace baolian::node
