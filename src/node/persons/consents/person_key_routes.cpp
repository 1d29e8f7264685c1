#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "core/clock.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node {

using api::json;
using contracts::ConsentRegisterKey;

namespace {

/// Reads the audience: "care" or the id of an insurer.
Result<InstitutionId> read_audience(const json& body) {
  const std::string audience = api::text_or(body, "audience", "care");
  if (audience == "care") return InstitutionId{};
  return api::id_from<InstitutionId>(audience, "'audience'");
}

/// True for kinds that a person may cosign. All others have their own endpoints with their own
/// checks.
bool may_be_cosigned(std::uint64_t kind) {
  using Kind = contracts::OperationKind;
  const auto known = static_cast<Kind>(kind);
  return known == Kind::consent_give || known == Kind::consent_confirm ||
         known == Kind::consent_revoke || known == Kind::consent_register_key ||
         known == Kind::claims_withdraw || known == Kind::claims_request_review ||
         known == Kind::accounts_settle || known == Kind::policies_end;
}

/// Whether this is a request in the name of an employee. The node sends it only for that employee,
/// with the own signature, and if it has taken down the evidence.
template <typename Content>
Result<bool> is_by_employee(const ApiCall& call, const ledger::Operation& operation) {
  const auto content = contracts::content_of<Content>(operation);
  if (!content || !content->employee) return false;
  contracts::Originator caller{call.services.self, call.member.member.id,
                               contracts::SignedBy::institution};
  if (content->employee == caller) return false;  // the person signs at the caller's counter
  caller.signed_by = contracts::SignedBy::member;
  const auto form = call.services.forms.find(content->evidence);
  const auto request = request_in(operation, call.services.state());
  const bool is_attested = std::ranges::count(operation.cosignatures, ledger::Capacity::attestor,
                                              &ledger::Cosignature::capacity) > 0;
  if (content->employee != caller || !form || !request ||
      form->form.consent.bytes != request->about.bytes ||
      !(is_attested || has_paper_number(form->form))) {
    return api::bad_body("'content' was not prepared for you; prepare it again");
  }
  return true;
}

Result<ledger::Operation> read_operation(const ApiCall& call, const RequestId& id) {
  const json& body = call.body;
  TRY(const std::uint64_t kind, api::number_or(body, "kind", 0, 1, UINT16_MAX));
  if (!may_be_cosigned(kind)) return api::bad_body("'kind' is none that a person cosigns");
  if (kind != static_cast<std::uint16_t>(contracts::AccountsSettle::kKind)) {
    TRY(Roles({Role::clinician, Role::claims_adjuster, Role::data_officer}).require(call.member));
  }
  if (kind == static_cast<std::uint16_t>(contracts::PoliciesEnd::kKind) ||
      kind == static_cast<std::uint16_t>(ConsentRegisterKey::kKind)) {
    TRY(Roles({Role::data_officer}).require(call.member));
  }
  ledger::Operation out;
  out.kind = static_cast<std::uint16_t>(kind);
  out.request_id = id;
  TRY(out.content, api::hex_member(body, "content"));
  const json& list = api::list_member(body, "cosignatures");
  if (list.empty() || list.size() > 4) {
    return api::bad_body("'cosignatures' must be a list of 1 to 4");
  }
  TRY(out.cosignatures, api::read_cosignatures(list));
  // The payer's countersignature covers the employee, and this node asks for it only after its
  // checks of that employee's request.
  if (const auto settle = contracts::content_of<contracts::AccountsSettle>(out)) {
    const contracts::Originator caller{call.services.self, call.member.member.id,
                                       contracts::SignedBy::member};
    if (settle->employee == caller) return out;
    return api::bad_body("'content' was not prepared for you with 'employee_signs'");
  }
  for (const auto check :
       {&is_by_employee<contracts::ConsentRevoke>, &is_by_employee<contracts::ClaimsWithdraw>,
        &is_by_employee<contracts::ClaimsRequestReview>}) {
    TRY(const bool by_employee, check(call, out));
    if (by_employee) return out;
  }
  const bool by_person =
      std::any_of(out.cosignatures.begin(), out.cosignatures.end(),
                  [](const auto& one) { return one.capacity == ledger::Capacity::person; });
  if (!by_person) return api::bad_body("'cosignatures' must hold the person's own");
  return out;
}

/// The action and its object as the staff log got them when the operation was prepared.
api::StaffAction action_of(const ApiCall& call, const ledger::Operation& operation) {
  using contracts::content_of;
  if (const auto one = content_of<contracts::ConsentGive>(operation)) {
    return {call, "consent give", one->terms.id.hex()};
  }
  if (const auto one = content_of<contracts::ConsentRevoke>(operation)) {
    return {call, "consent revoke", one->consent.hex()};
  }
  if (const auto one = content_of<ConsentRegisterKey>(operation)) {
    return {call, "consent register-key", one->key ? one->key->hex() : ""};
  }
  if (const auto one = content_of<contracts::ClaimsWithdraw>(operation)) {
    return {call, "claim withdraw", one->claim.hex()};
  }
  if (const auto one = content_of<contracts::ClaimsRequestReview>(operation)) {
    return {call, "claim request-review", one->claim.hex()};
  }
  if (const auto one = content_of<contracts::AccountsSettle>(operation)) {
    return {call, "account confirm", contracts::civil_month_text(one->account.month)};
  }
  if (const auto one = content_of<contracts::PoliciesEnd>(operation)) {
    return {call, "policy end", one->lines.front().policy.hex()};
  }
  return {call, "consent confirm", ""};
}

Result<std::string> register_person_key(const ApiCall& call) {
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const auto before, api::written_before<ConsentRegisterKey>(call.services, id));
  if (before) return api::write_fields(*before, watch.ms()).dump();
  TRY(const std::string person, api::person_number(call.services, call.body));
  TRY(const InstitutionId audience, read_audience(call.body));
  TRY(const std::string reference, api::form_reference(call.body));
  ConsentRegisterKey content;
  TRY(const Person holder, call.services.pseudonyms.find(person, {.audience = audience}));
  TRY(content.subject, subject_of_key(call.services, holder, audience));
  TRY(content.key, api::id_member<PublicKey>(call.body, "key"));
  const KeptForms forms =
      taken_form(ConsentId{}, person, reference, call.member.member.signing_key);
  content.evidence = commitment_of(forms.forms.front());
  call.services.forms.keep(forms);
  ledger::Operation operation = contracts::make_operation(content, id);
  ShownForms asked = shown(forms);
  TRY(asked.forms.front().code, api::read_one_time_code(call.body));
  AttestationClient& client = call.node.attestation;
  const bool is_own_counter =
      asked.forms.front().code.empty() && client.attestor().may_attest_for(audience);
  if (is_own_counter && reference.empty()) {
    return api::bad_body(
        "'form' is missing: the number of the paper, scan or recording on which the person asked "
        "for the key (--form)");
  }
  const api::StaffAction action{call, "consent register-key", content.key->hex()};
  TRY(action.log_form(asked.forms.front()));
  TRY(const auto cosignature,
      action.step(is_own_counter ? client.attestor().sign_own(operation, asked)
                                 : client.ask(operation, asked)));
  operation.cosignatures.push_back(cosignature);
  return api::to_sign(call, operation).dump();
}

Result<std::string> send_cosigned(const ApiCall& call) {
  const Stopwatch watch;
  call.is_signed_by_person = true;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(ledger::Operation operation, read_operation(call, id));
  TRY(std::optional<api::Earlier> earlier, api::find_earlier(call.services, id));
  const bool repeated = earlier.has_value();
  if (repeated && (earlier->operation.kind != operation.kind ||
                   earlier->operation.content != operation.content)) {
    return fail(Errc::request_conflict,
                "this request id was used for another operation, which remains valid");
  }
  if (!repeated) {
    const api::StaffAction action = action_of(call, operation);
    if (operation.kind != static_cast<std::uint16_t>(contracts::AccountsSettle::kKind)) {
      TRY(action.step(call.node.attestation.attest_signature(operation, "")));
    }
    TRY(auto outcome, action.step(api::send(call.services, std::move(operation))));
    earlier = {std::move(outcome), ledger::Operation{}};
  }
  const OperationOutcome& outcome = earlier->outcome;
  json out = api::write_fields(outcome, watch.ms());
  if (repeated) out["repeated"] = true;
  if (const auto asked = contracts::find_event<contracts::ReviewRequested>(outcome.receipt)) {
    out["due_ms"] = asked->due.value;
  }
  if (const auto given = contracts::find_event<contracts::ConsentGiven>(outcome.receipt)) {
    out["consent"] = given->consent.hex();
    out["attestation"] = std::string(enum_name(given->attestation));
  }
  api::add_consent_effects(call.services, outcome.receipt, out);
  return out.dump();
}

}  // namespace

std::vector<ApiRoute> person_key_routes() {
  return {
      {.method = "POST",
       .path = "/v1/person-keys",
       /// `audience` is `care` or an insurer's id.
       .summary = "Prepares the registration of the key of a person.",
       .roles = {Role::data_officer},
       .retry = Retry::by_operation,
       .members = {required(api::person_field()),
                   {"audience"},
                   {"key"},
                   {"form"},
                   {"code"},
                   {"person_signs", Field::flag}},
       .answer = "...Written? request_id to_sign?:ToSign",
       .handler = register_person_key},
      {.method = "POST",
       .path = "/v1/operations",
       /// A compliance officer may send only the confirmation of a monthly account.
       .summary = "Sends an operation that a person or an employee has signed.",
       .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer, Role::compliance},
       .retry = Retry::by_operation,
       .members = {{"kind", Field::number}, required({"content"}), {"cosignatures", Field::texts}},
       .answer = "...Written consent? attestation? due_ms?:int to? serves_policy?:bool "
                 "other_consents?:int",
       .handler = send_cosigned},
  };
}

}  // namespace baolian::node
