#include "node/persons/consents/api_attestation.h"

#include "contracts/state.h"
#include "core/clock.h"
#include "crypto/hash.h"
#include "node/persons/attestation/key_history.h"
#include "node/persons/consents/attestation_api.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/key_officers.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

using api::json;

namespace {

constexpr std::size_t kKeysOfPage = 1'000;

/// What a one-time code permits. A code for a request names only the institution that it affects.
Result<AgreedScope> scope_of_code(const Services& services, const v1::IssueOneTimeCode::In& in,
                                  AttestedAct act) {
  if (act < AttestedAct::revoke) return api::read_scope(services, in.grantee, in.scope, in.to);
  TRY(const InstitutionId affected, api::read_grantee(services, in.grantee));
  return AgreedScope{affected,
                     {contracts::Purpose::hpaymt},
                     {contracts::RecordClass::bill},
                     contracts::Level::one,
                     services.clock() + AuthorizationCodes::kLifeMs};
}

/// An item of a list is a number, or {"value", "guardian"}. Schools also name the parents of
/// adults, who agree alone.
Result<std::string> listed_name(const Services& services, const json& item) {
  const std::string typed =
      item.is_string() ? item.get<std::string>() : api::text_or(item, "value", "");
  TRY(const auto person, read_person_number(typed, services.genesis.person_id_systems));
  if (person.birth && !is_minor(person, civil_date(api::civil_today(services)))) {
    return person.number;
  }
  TRY(const auto guardian,
      api::read_guardian(services, api::text_or(item, "guardian", ""), person.number));
  const std::string name = guardian ? name_with_guardian(person.number, *guardian) : person.number;
  if (name.size() > ConsentForm::kReferenceBytesMax) return api::bad_body("the number is too long");
  return name;
}

/// Who registered a key that is stopped; nullopt for any other key.
Result<std::optional<v1::KeyRegistrar>> registrar_if_stopped(const Services& services,
                                                             const Attestor& attestor,
                                                             const PublicKey& key) {
  std::optional<v1::KeyRegistrar> out;
  TRY(const auto registrar, attestor.registrar_of(key));
  if (!registrar) return out;
  TRY(const bool has_officer, has_key_officer(services, *registrar));
  if (has_officer) return out;
  out.emplace().member = *registrar;
  TRY(out->member_name, services.store.get(kMemberNames, *registrar));
  return out;
}

Result<v1::TakeOverPersonKeys::Out> take_over_keys(const ApiCall& call,
                                                   const v1::TakeOverPersonKeys::In& in) {
  const Services& services = call.services;
  const MemberId& member = in.member;
  if (!member_by_id(services.state(), services.self, member)) {
    return fail(Errc::not_found, "this institution has no such member; see `baolian consent keys`");
  }
  if (member == call.member.member.id) return api::bad_body("'member' is yourself");
  TRY(api::log_action(services, call.member, "consent take-over-keys", member.hex(), ""));
  services.store.put(kKeySuccessors, member, call.member.member.id);
  return v1::TakeOverPersonKeys::Out{member};
}

Result<v1::IssueOneTimeCode::Out> issue_code(AttestationClient& client, const ApiCall& call,
                                             const v1::IssueOneTimeCode::In& in) {
  const Services& services = call.services;
  TRY(client.attestor().require_key());
  TRY(const std::string typed, api::person(api::answer_json(in)));
  const auto person = read_person_number(typed, services.genesis.person_id_systems);
  if (!person) return api::bad_body("the person's number: " + person.error().context);
  Authorization authorization;
  authorization.act =
      in.for_.value_or(in.register_key ? AttestedAct::register_key : AttestedAct::consent);
  if (authorization.act == AttestedAct::end &&
      !api::is_own_kind(services, ledger::InstitutionKind::medical_insurance)) {
    return fail(Errc::not_authorized, "only the bureau's counter issues a code that ends a policy");
  }
  TRY(authorization.scope, scope_of_code(services, in, authorization.act));
  const InstitutionId audience = api::audience_of(services.state(), authorization.scope.grantee);
  TRY(authorization.subject, services.pseudonyms.local(audience, typed));
  TRY(const auto guardian, api::read_guardian(services, in.guardian, typed));
  if (guardian) {
    authorization.giver = contracts::Giver::guardian;
    TRY(const contracts::SubjectId of_guardian, services.pseudonyms.local(audience, *guardian));
    authorization.guardian = of_guardian.value;
  } else if (is_minor(*person, civil_date(api::civil_today(services)))) {
    return api::bad_body("the person is under 18: name the guardian who agrees (--guardian)");
  }
  if (authorization.act == AttestedAct::register_key) {
    TRY(Roles({Role::data_officer}).require(call.member));
    if (!in.key) return api::bad_body("'key' must be a text");
    authorization.used_for = crypto::digest(in.key->view());
  }
  authorization.officer = call.member.member.id;
  TRY(api::log_action(services, call.member, "consent authorize", person->number,
                      guardian ? "guardian " + *guardian : ""));
  services.pseudonyms.remember(authorization.subject, typed);
  TRY(const std::string code, client.attestor().give_code(authorization));
  const AgreedScope& scope = authorization.scope;
  return v1::IssueOneTimeCode::Out{
      .code = code,
      .for_ = std::string(enum_name(authorization.act)),
      .expires_ms = services.clock() + AuthorizationCodes::kLifeMs,
      .grantee = scope.grantee,
      .grantee_name = institution_name(services.state(), scope.grantee),
      .purposes = scope.purposes,
      .classes = scope.classes,
      .level_max = static_cast<std::uint64_t>(scope.level),
      .to_ms = scope.to};
}

Result<v1::TakeAgreedList::Out> take_agreed_list(AttestationClient& client, const ApiCall& call,
                                                 const v1::TakeAgreedList::In& in) {
  const Services& services = call.services;
  TRY(client.attestor().require_key());
  if (!api::is_own_kind(services, ledger::InstitutionKind::medical_insurance)) {
    return fail(Errc::not_authorized, "only the medical-insurance bureau's own lists count");
  }
  AgreedListHead head;
  TRY(head.scope, api::read_scope(services, in.grantee, in.scope, in.to));
  if (head.scope.grantee == services.self) {
    return api::bad_body("'grantee' is the bureau itself, which cannot vouch for its own consents");
  }
  TRY(const std::uint32_t agreed_on, v1::day_of(in.agreed_on, "agreed_on", 0));
  if (agreed_on > api::civil_today(services)) return api::bad_body("'agreed_on' is yet to come");
  if (agreed_on != 0) head.agreed_at = api::day_start(services, agreed_on);
  head.taken_at = client.attestor().newest_block();
  head.officer = call.member.member.id;
  const std::vector<json>& persons = in.persons;
  const bool is_list = !persons.empty() && persons.size() <= AgreedLists::kPersonsOfPartMax;
  if (!is_list) return api::bad_body("'persons' must be a list of 1 to 100,000 numbers");
  const InstitutionId audience = api::audience_of(services.state(), head.scope.grantee);
  std::vector<contracts::SubjectId> subjects;
  v1::TakeAgreedList::Out out;
  for (std::size_t i = 0; i < persons.size(); ++i) {
    const auto person = listed_name(services, persons[i]);
    if (!person) {
      out.refused.push_back({.index = i, .reason = person.error().context});
      continue;
    }
    TRY(const contracts::SubjectId subject, services.pseudonyms.local(audience, *person));
    subjects.push_back(subject);
  }
  out.taken = subjects.size();
  if (!subjects.empty()) {
    TRY(api::log_action(services, call.member, "consent agreed",
                        institution_name(services.state(), head.scope.grantee),
                        "list of " + std::to_string(subjects.size()) + " persons"));
    TRY(out.persons, client.attestor().lists().add(std::move(head), subjects));
  }
  return out;
}

Result<v1::ListPersonKeys::Out> list_person_keys(AttestationClient& client, const ApiCall& call,
                                                 const v1::ListPersonKeys::In& in) {
  const Services& services = call.services;
  TRY(client.attestor().require_key());
  Bytes from;
  if (in.after) {
    TRY(from, from_hex(*in.after));
    from.push_back(0);
  }
  const auto rows = services.state().scan(person_keys_prefix(), from, kKeysOfPage);
  v1::ListPersonKeys::Out out;
  for (const auto& row : rows) {
    const auto found = registered_key(row);
    if (!found) continue;
    const contracts::PersonKeyState& key = found->state;
    const bool is_own = key.attested_by == services.self;
    if (!is_own && !in.all) continue;
    TRY(const auto stopped, registrar_if_stopped(services, client.attestor(), key.key));
    if (!stopped && client.attestor().has_evidence_of(key.key)) continue;
    const InstitutionId& audience = found->subject.audience;
    out.keys.push_back({.key = key.key,
                        .audience = audience.is_zero() ? "care" : audience.hex(),
                        .audience_name = audience.is_zero()
                                             ? "care"
                                             : institution_name(services.state(), audience),
                        .registered_ms = key.registered_at,
                        .attested_by = key.attested_by,
                        .attested_by_name = institution_name(services.state(), key.attested_by),
                        .stopped = stopped});
  }
  if (rows.size() == kKeysOfPage) out.next = to_hex(rows.back().key);
  return out;
}

Result<v1::RemovePersonKey::Out> remove_person_key(AttestationClient& client, const ApiCall& call,
                                                   const v1::RemovePersonKey::In& in) {
  const Services& services = call.services;
  TRY(client.attestor().require_key());
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(auto written, api::written_before<contracts::ConsentRegisterKey>(services, id));
  if (!written) {
    TRY(const RegisteredKey registered, find_key(services.state(), in.key));
    TRY(std::string reference, api::form_reference(in.form));
    const KeptForms forms =
        taken_form(ConsentId{}, "", std::move(reference), call.member.member.signing_key);
    // An attestor may correct its own attestation. Otherwise the person must want it.
    if (registered.state.attested_by != services.self &&
        !has_paper_number(forms.forms.front().form)) {
      return api::bad_body(
          "another attestor vouched for this key: 'form' must be the number of the form on which "
          "the person asked to end it (--form)");
    }
    contracts::ConsentRegisterKey content;
    content.subject = registered.subject;
    content.evidence = commitment_of(forms.forms.front());
    services.forms.keep(forms);
    const api::StaffAction action{call, "consent remove-key", in.key.hex()};
    TRY(action.log_form(shown(forms).forms.front()));
    ledger::Operation operation = contracts::make_operation(content, id);
    operation.cosignatures.push_back(AttestationClient::own(services, operation));
    TRY(auto outcome, action.step(api::send(services, std::move(operation))));
    written = {std::move(outcome), content, /*repeated=*/false};
  }
  return api::receipt_of(*written, watch.ms());
}

}  // namespace

std::vector<ApiRoute> AttestationApi::routes() {
  const auto client = std::ref(client_);
  return {v1::route<v1::IssueOneTimeCode>(std::bind_front(issue_code, client)),
          v1::route<v1::TakeAgreedList>(std::bind_front(take_agreed_list, client)),
          v1::route<v1::ListPersonKeys>(std::bind_front(list_person_keys, client)),
          v1::route<v1::TakeOverPersonKeys>(take_over_keys),
          v1::route<v1::RemovePersonKey>(std::bind_front(remove_person_key, client))};
}

}  // namespace baolian::node
