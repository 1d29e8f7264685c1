#include <algorithm>

#include "attestation/person_number.h"
#include "contracts/membership/membership.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "node/claims/common/claim_index.h"
#include "node/interfaces/phone/own_data.h"
#include "node/interfaces/phone/person_routes.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/attestation/key_history.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/access/record_access.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node {
namespace {

using contracts::ConsentRegisterKey;

Result<v1::AdmitPhone::Out> admit_phone(Phones& phones, const ApiCall& call,
                                        const v1::AdmitPhone::In& in) {
  const Services& services = call.services;
  TRY(call.node.attestation.attestor().require_key());
  PhoneOwner owner;
  TRY(owner.number, v1::number_of(services, in.person));
  TRY(const Person holder, services.pseudonyms.find(owner.number));
  TRY(owner.care, subject_of_key(services, holder, kCare));
  owner.key = in.key;
  TRY(const std::string form, api::form_reference(in.form));
  if (!has_paper_number({{}, {}, {}, form})) {
    return api::bad_body("'form' must be the number of the form that the person signed");
  }
  TRY(const auto person, read_person_number(owner.number, services.genesis.person_id_systems));
  if (is_minor(person, civil_date(api::civil_today(services)))) {
    return api::bad_body("a person under 18 cannot register a phone; the guardian asks here");
  }
  const TimeMs until = services.clock() + Phones::kAdmissionMs;
  const auto present = key_of_subject(services, owner.care);
  const bool is_registered = present && present->key == owner.key;
  if (is_registered) {
    TRY(call.node.attestation.attestor().check_not_stopped(owner.key));
  } else {
    TRY(check_may_replace_key(services, owner.care));
    if (is_key_taken(services, owner.key)) {
      return fail(Errc::already_exists, "this code was used before; let the phone start again");
    }
    owner.admission = {form, call.member.member.signing_key, until};
    const api::StaffAction action{call, "phone register", owner.number};
    TRY(action.log(api::logged_form(form)));
    TRY(action.step(phones.admit(owner)));
  }
  return v1::AdmitPhone::Out{.registered = is_registered, .expires_ms = until};
}

Result<v1::ShowPhone::Out> show_phone(const Phones& phones, const ApiCall&,
                                      const v1::ShowPhone::In& in) {
  const auto owner = phones.owner_of(in.key);
  return v1::ShowPhone::Out{!owner ? "unknown" : owner->admission ? "admitted" : "registered"};
}

Result<v1::FindPhone::Out> find_phone(const ApiCall& call, const v1::FindPhone::In& in) {
  const Services& services = call.services;
  TRY(const std::string person, v1::number_of(services, in.person));
  TRY(const Height recorded, services.access.record_question(call.member, "phone list", person));
  v1::FindPhone::Out out{.access_height = recorded};
  TRY(const Person holder, services.pseudonyms.find(person));
  for (const auto& subject : holder.lasting()) {
    const auto key = key_of_subject(services, subject);
    if (!key) continue;
    out.keys.push_back({.key = key->key,
                        .audience_name = subject.is_care()
                                             ? "care"
                                             : institution_name(services.state(), subject.audience),
                        .registered_ms = key->registered_at,
                        .attested_by_name = counter_name(services, key->attested_by)});
  }
  return out;
}

Result<v1::RemovePhone::Out> remove_phone(Phones& phones, const ApiCall& call,
                                          const v1::RemovePhone::In& in) {
  const Services& services = call.services;
  TRY(call.node.attestation.attestor().require_key());
  TRY(const std::string person, v1::number_of(services, in.person));
  TRY(const std::string form, api::form_reference(in.form));
  if (!has_paper_number({{}, {}, {}, form})) {
    return api::bad_body("'form' must be the number of the form that the person signed");
  }
  TRY(call.node.monitor.expect_blocks());
  const api::StaffAction action{call, "phone remove", person};
  TRY(action.log(api::logged_form(form)));
  std::size_t removed = 0;
  Height height = services.chain.certified_height();
  TRY(const Person holder, services.pseudonyms.find(person));
  for (const auto& subject : holder.lasting()) {
    phones.end_admission(subject);
    if (!key_of_subject(services, subject)) continue;
    // One commitment or transaction for all keys would connect the pseudonyms.
    const KeptForms forms = taken_form({}, person, form, call.member.member.signing_key);
    services.forms.keep(forms);
    const ConsentRegisterKey content{{}, subject, std::nullopt, commitment_of(forms.forms.front())};
    auto operation = contracts::make_operation(content, crypto::random_id<RequestId>());
    operation.cosignatures.push_back(AttestationClient::own(services, operation));
    TRY(const auto outcome, action.step(api::send(services, std::move(operation))));
    height = outcome.height;
    ++removed;
  }
  return v1::RemovePhone::Out{.removed = removed, .height = height};
}

Result<v1::PrepareMyKeys::Out> prepare_keys(const ApiCall& call, const PhoneOwner& owner,
                                            const v1::PrepareMyKeys::In& in) {
  const Services& services = call.services;
  if (!owner.admission) return fail(Errc::already_exists, "this phone is registered already");
  std::map<InstitutionId, PublicKey, std::greater<>> keys;  // care is the last one
  for (const auto& one : in.keys) keys[one.audience] = one.key;
  keys[InstitutionId{}] = owner.key;
  v1::PrepareMyKeys::Out out;
  for (const auto& [audience, key] : keys) {
    TRY(const auto subject, subject_of_key(services, owner.person, audience));
    const auto present = key_of_subject(services, subject);
    if (present && present->key == key) continue;
    if (is_key_taken(services, key)) return fail(Errc::already_exists, "a key was used before");
    const KeptForms forms =
        taken_form({}, owner.number, owner.admission->form, owner.admission->clerk);
    services.forms.keep(forms);
    const ConsentRegisterKey content{{}, subject, key, commitment_of(forms.forms.front())};
    ledger::Operation operation = contracts::make_operation(content, RequestId{});
    TRY(const auto attested, call.node.attestation.attestor().sign_own(operation, shown(forms)));
    operation.cosignatures.push_back(attested);
    out.to_sign.push_back(for_phone(call, operation, audience));
  }
  return out;
}

/// The subject of a revocation, withdrawal or request for a review, if it is the owner's.
Result<contracts::SubjectId> subject_of_request(const Services& services, const PhoneOwner& owner,
                                                const ledger::Operation& operation) {
  const auto is_employee = [&](const auto& named) {
    return named && named != program_for_person(services);
  };
  if (const auto revoke = contracts::content_of<contracts::ConsentRevoke>(operation)) {
    if (is_employee(revoke->employee)) return api::bad_body("'content' names an employee");
    TRY(const auto consent, consent_of_owner(services, owner, revoke->consent));
    return consent.terms.subject;
  }
  const auto withdraw = contracts::content_of<contracts::ClaimsWithdraw>(operation);
  const auto review = contracts::content_of<contracts::ClaimsRequestReview>(operation);
  if (!withdraw && !review) return api::bad_body("'kind' and 'content' are no request of a person");
  if (is_employee(review ? review->employee : withdraw->employee)) {
    return api::bad_body("'content' names an employee");
  }
  TRY(const OwnClaim claim,
      claim_of_owner(services, owner, review ? review->claim : withdraw->claim));
  if (review) TRY(services.access.check_reviewable(claim.state));
  if (review) TRY(check_insurer_stays(services.state(), claim.state.insurer()));
  return claim.state.subject;
}

template <typename Content, typename In>
Result<v1::PreparedForPhone> prepare_request(const ApiCall& call, const PhoneOwner& owner,
                                             const In& in) {
  const auto& about = in.id;
  // The signature is the evidence. The form is the same each time, so requests fill no disk.
  KeptForms forms;
  forms.forms.push_back({{{}, contracts::id_cast<ConsentId>(about), "", ""},
                         call.services.keys.salt_of("own-request", RequestId::from_prefix(about))});
  Content content{{}, about, commitment_of(forms.forms.front())};
  TRY(auto subject,
      subject_of_request(call.services, owner, contracts::make_operation(content, RequestId{})));
  if (!key_of_subject(call.services, subject)) {
    content.employee = program_for_person(call.services);
    subject = owner.care;
  }
  call.services.forms.keep(forms);
  const auto operation = contracts::make_operation(content, RequestId{});
  return v1::PreparedForPhone{for_phone(call, operation, subject.audience)};
}

Result<void> check_owner_may_send(const Services& services, const PhoneOwner& owner,
                                  const ledger::Operation& operation) {
  // Without it the chain would take the operation as this institution's own word.
  const auto& all = operation.cosignatures;
  if (all.size() > 2 ||
      std::ranges::count(all, ledger::Capacity::person, &ledger::Cosignature::capacity) != 1) {
    return api::bad_body("'cosignatures' must hold those that were prepared and the person's own");
  }
  if (!owner.admission) {
    if (const auto give = contracts::content_of<contracts::ConsentGive>(operation)) {
      return accept_own_consent(services, owner, give->terms);
    }
    TRY(subject_of_request(services, owner, operation));
    return ok();
  }
  const auto key = contracts::content_of<ConsentRegisterKey>(operation);
  if (key && owner.person.has(key->subject)) return ok();
  return fail(Errc::not_authorized, "this phone must register its keys first");
}

/// The staff log has the registration of the keys already.
Result<void> log_request(const Phones& phones, const PhoneOwner& owner, const ApiCall& call,
                         const ledger::Operation& operation) {
  if (owner.admission) return ok();
  TRY(const PersonRequest request, act_in(call.services, operation));
  return phones.log_use(owner, "my " + std::string(enum_name(request.act)), request.about.hex());
}

/// An officer may be suspended between the scan of the phone and its registration.
Result<void> check_key_works(const ApiCall& call, const PhoneOwner& owner) {
  if (!owner.admission) return call.node.attestation.attestor().check_not_stopped(owner.key);
  const auto clerk = member_of_key(call.services.state(), owner.admission->clerk);
  TRY(const bool has_officer,
      has_key_officer(call.services, clerk ? clerk->member.id : MemberId{}));
  if (has_officer) return ok();
  return fail(Errc::not_authorized, "let a data officer scan the code of this phone again");
}

Result<v1::SendMyOperation::Out> send_for_owner(const Phones& phones, const ApiCall& call,
                                                const PhoneOwner& owner,
                                                const v1::SendMyOperation::In& in) {
  const Stopwatch watch;
  call.is_signed_by_person = true;
  ledger::Operation operation;
  TRY(const RequestId asked, api::id_or(call.body, "request_id", crypto::random_id<RequestId>()));
  // A person must not use up the request ids of members or of the node's programs.
  const Hash own_id =
      crypto::hash_in_domain("step", {as_bytes("person"), owner.key.view(), asked.view()});
  operation.request_id = RequestId::from_prefix(own_id);
  call.request_id = asked;
  TRY(call.bind(operation.request_id, api::asked_content(call.http, call.body)));
  operation.kind = static_cast<std::uint16_t>(in.kind);
  TRY(operation.content, from_hex(in.content));
  TRY(operation.cosignatures, api::read_cosignatures(in.cosignatures));
  TRY(const auto earlier, api::find_earlier(call.services, operation.request_id));
  if (earlier &&
      (earlier->operation.kind != in.kind || earlier->operation.content != operation.content)) {
    return fail(Errc::request_conflict, "this request id was used for another operation");
  }
  if (!earlier) {
    TRY(check_owner_may_send(call.services, owner, operation));
    TRY(call.node.attestation.attest_signature(operation, owner.number));
    TRY(log_request(phones, owner, call, operation));
  }
  TRY(OperationOutcome outcome, earlier ? Result<OperationOutcome>(earlier->outcome)
                                        : api::send(call.services, std::move(operation)));
  outcome.request_id = asked;
  v1::WriteReceipt out = v1::receipt_of(outcome, watch.ms());
  if (earlier) out.repeated = true;
  return out;
}

}  // namespace

std::vector<ApiRoute> phone_routes(Phones& phones) {
  const std::vector<ApiRoute> routes = {
      v1::route<v1::AdmitPhone>(std::bind_front(admit_phone, std::ref(phones))),
      v1::route<v1::ShowPhone>(std::bind_front(show_phone, std::ref(phones))),
      v1::route<v1::FindPhone>(find_phone),
      v1::route<v1::RemovePhone>(std::bind_front(remove_phone, std::ref(phones))),
      owner_route<v1::PrepareMyKeys>(phones, prepare_keys, PhoneStage::admitted),
      owner_route<v1::PrepareMyRevocation>(
          phones, prepare_request<contracts::ConsentRevoke, v1::PrepareMyRevocation::In>),
      owner_route<v1::PrepareMyReview>(
          phones, prepare_request<contracts::ClaimsRequestReview, v1::PrepareMyReview::In>),
      owner_route<v1::PrepareMyWithdrawal>(
          phones, prepare_request<contracts::ClaimsWithdraw, v1::PrepareMyWithdrawal::In>),
      owner_route<v1::SendMyOperation>(phones, std::bind_front(send_for_owner, std::cref(phones)),
                                       PhoneStage::admitted)};
  return joined({routes, my_policy_routes(phones)});
}

v1::OperationForPhone for_phone(const ApiCall& call, const ledger::Operation& operation,
                                const InstitutionId& audience) {
  return {.operation = *api::to_sign(call, operation).to_sign, .audience = audience};
}

Result<PhoneOwner> calling_owner(Phones& phones, const ApiCall& call, PhoneStage at_least) {
  auto owner = phones.owner_of(call.key);
  if (!owner || (owner->admission && at_least == PhoneStage::registered)) {
    return fail(Errc::not_authorized,
                "this key is not registered at this node for a person and the audience care; a "
                "key for an insurer only signs consents and requests to that insurer");
  }
  TRY(phones.count_request(owner->key));
  TRY(check_key_works(call, *owner));
  if (!contracts::may_act(contracts::standing_of(call.services.state(), call.services.self))) {
    return fail(Errc::not_authorized, "this institution is suspended; ask at another counter");
  }
  // Such a node may not know that the key was removed, or that a stay was corrected.
  if (const Health health = judge(call.node.monitor.facts()); !follows_chain(health)) {
    return fail(Errc::busy, health.message);
  }
  TRY(call.node.index.wait_for_records());
  // Stored, because a phone asks again and again.
  TRY(owner->person, call.services.pseudonyms.find(owner->number, {.is_own = true}));
  TRY(owner->records, shown_records(call.services, owner->person));
  return *std::move(owner);
}

}  // namespace baolian::node
