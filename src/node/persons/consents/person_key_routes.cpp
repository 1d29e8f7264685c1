#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "core/clock.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/consents/attestation_api.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node {

using contracts::ConsentRegisterKey;

namespace {

/// Reads the audience: "care" or the id of an insurer.
Result<InstitutionId> read_audience(const std::string& audience) {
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

Result<ledger::Operation> read_operation(const ApiCall& call, const v1::CosignedInput& in,
                                         const RequestId& id) {
  const std::uint64_t kind = in.kind;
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
  TRY(out.content, from_hex(in.content));
  if (in.cosignatures.empty() || in.cosignatures.size() > 4) {
    return api::bad_body("'cosignatures' must be a list of 1 to 4");
  }
  TRY(out.cosignatures, api::read_cosignatures(in.cosignatures));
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

Result<v1::RegisterPersonKey::Out> register_person_key(const ApiCall& call,
                                                       const v1::RegisterPersonKey::In& in) {
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const auto before, api::written_before<ConsentRegisterKey>(call.services, id));
  if (before)
    return v1::RegisterPersonKey::Out{.written = api::receipt_of(*before, watch.ms()),
                                      .request_id = id};
  TRY(const std::string person, v1::number_of(call.services, in.person));
  TRY(const InstitutionId audience, read_audience(in.audience.value_or("care")));
  TRY(const std::string reference, api::form_reference(in.form));
  ConsentRegisterKey content;
  TRY(const Person holder, call.services.pseudonyms.find(person, {.audience = audience}));
  TRY(content.subject, subject_of_key(call.services, holder, audience));
  if (!in.key) return api::bad_body("'key' must be a text");
  content.key = in.key;
  const KeptForms forms =
      taken_form(ConsentId{}, person, reference, call.member.member.signing_key);
  content.evidence = commitment_of(forms.forms.front());
  call.services.forms.keep(forms);
  ledger::Operation operation = contracts::make_operation(content, id);
  ShownForms asked = shown(forms);
  TRY(asked.forms.front().code, api::read_one_time_code(in.code));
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
  return v1::RegisterPersonKey::Out{.request_id = id,
                                    .to_sign = api::to_sign(call, operation).to_sign};
}

Result<v1::SendCosigned::Out> send_cosigned(const ApiCall& call, const v1::SendCosigned::In& in) {
  const Stopwatch watch;
  call.is_signed_by_person = true;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(ledger::Operation operation, read_operation(call, in, id));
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
  v1::SendCosigned::Out out{.written = v1::receipt_of(outcome, watch.ms())};
  if (repeated) out.written.repeated = true;
  if (const auto asked = contracts::find_event<contracts::ReviewRequested>(outcome.receipt)) {
    out.due_ms = asked->due;
  }
  if (const auto given = contracts::find_event<contracts::ConsentGiven>(outcome.receipt)) {
    out.consent = given->consent;
    out.attestation = std::string(enum_name(given->attestation));
  }
  out.effects = api::consent_effects(call.services, outcome.receipt);
  return out;
}

}  // namespace

std::vector<ApiRoute> person_key_routes() {
  return {v1::route<v1::RegisterPersonKey>(register_person_key),
          v1::route<v1::SendCosigned>(send_cosigned)};
}

}  // namespace baolian::node
