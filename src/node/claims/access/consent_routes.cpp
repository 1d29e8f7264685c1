#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "contracts/consent/consent.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "crypto/random.h"
#include "formats/fhir/text_encoding.h"
#include "node/claims/access/consents_api.h"
#include "node/claims/access/revoked_forms.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/invoices/submissions.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/attestation/chosen_pseudonyms.h"
#include "node/persons/attestation/code_uses.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/consents/write_request.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

using contracts::ConsentGive;
using contracts::ConsentRevoke;

namespace {

/// A consent to be given. Its id is derived from the request id, so that a request repeated after a
/// crash finds the one-time code that it has already used.
struct ConsentRequest {
  contracts::ConsentTerms terms;
  KeptForms kept;    ///< exactly one
  ShownForms forms;  ///< the same with the code
};

/// The encounter to which a consent is limited, from the hospital's own number. Only that hospital
/// can derive its id.
Result<std::optional<EncounterId>> read_encounter(const Services& services,
                                                  const v1::GiveConsent::In& in,
                                                  const std::string& person) {
  if (in.per_claim.has_value()) {
    return api::bad_body("name the stay in 'encounter' in place of 'per_claim'");
  }
  if (!in.encounter) return std::optional<EncounterId>{};
  const std::string& number = *in.encounter;
  if (number.empty()) return api::bad_body("'encounter' is the number of a stay");
  TRY(fhir::check_visible(number, "'encounter'"));
  if (const auto handed_in = invoices::stay_at_office(services, number)) return handed_in;
  if (!services.pseudonyms.can_tag()) {
    return fail(Errc::not_authorized,
                "a consent for one stay is taken down by the hospital of the stay");
  }
  TagScope tags(services);
  tags.add_stay(services.self, number);
  TRY(tags.ask());
  const EncounterId stay =
      contracts::encounter_id(services.self, newest_stay(services, number, person));
  if (!services.pseudonyms.are_evaluated()) services.store.put(kStaysOfConsents, stay, {});
  return std::optional(stay);
}

std::uint32_t default_last_day(const Services& services, const contracts::SubjectId& subject) {
  if (subject.is_care()) return api::civil_today(services) + 365;
  return api::last_day_of_consent(services, api::last_day_of_cover(services, subject).value_or(0));
}

/// `taken_by`: signing key of the member at the counter.
Result<ConsentRequest> read_consent(const Services& services, const v1::GiveConsent::In& in,
                                    const RequestId& request, const PublicKey& taken_by) {
  ConsentRequest out;
  contracts::ConsentTerms& terms = out.terms;
  if (!in.person) return api::bad_body("'person' must be an object with 'value'");
  TRY(const std::string person, v1::number_of(services, *in.person));
  TRY(std::string reference, api::form_reference(in.form));
  terms.id = ConsentId::from(services.keys.salt_of("consent", request).view());
  if (!in.grantee) return api::bad_body("'grantee' must be a text");
  terms.grantee = *in.grantee;
  TRY(terms.encounter, read_encounter(services, in, person));
  TRY(terms.subject,
      subject_of_consent(services, person, api::audience_of(services.state(), terms.grantee),
                         terms.encounter));
  TRY(api::read_limits(in.scope, terms.purposes, terms.classes, terms.level_ceiling));
  TRY(const std::uint32_t from, v1::day_of(in.from, "from", 0));
  TRY(const std::uint32_t to, v1::day_of(in.to, "to", default_last_day(services, terms.subject)));
  terms.from = from == 0 ? TimeMs{0} : api::day_start(services, from);
  terms.to = api::day_start(services, to + 1);
  terms.automatic = in.automatic.value_or(true) ? contracts::AutomaticReading::allowed
                                                : contracts::AutomaticReading::refused;
  terms.text_version = 1;
  TRY(const auto guardian, api::read_guardian(services, in.guardian, person));
  if (guardian) {
    terms.giver = contracts::Giver::guardian;
    reference = guardian_reference(*guardian, reference);
    if (reference.size() > ConsentForm::kReferenceBytesMax) {
      return api::bad_body("'form' is too long beside the number of a guardian");
    }
  }
  out.kept = taken_form(terms.id, person, std::move(reference), taken_by);
  out.forms = shown(out.kept);
  TRY(out.forms.forms.front().code, api::read_one_time_code(in.code));
  terms.evidence = commitment_of(out.kept.forms.front());
  return out;
}

const char* consent_state(const contracts::ConsentState& consent, TimeMs now) {
  if (consent.revoked_at.value != 0) return "revoked";
  if (consent.terms.to <= now) return "expired";
  if (consent.attested_at == TimeMs{}) return "not_confirmed";
  return now < consent.terms.from ? "not_yet_valid" : "effective";
}

/// The cosignature of this institution's attestor, or else of the one that has the evidence.
/// `ask`: the bureau may have the person on a list.
Result<ledger::Cosignature> attest_consent(AttestationClient& client, const ConsentRequest& request,
                                           bool ask, const ledger::Operation& operation) {
  const ShownForm& form = request.forms.forms.front();
  const bool is_own = form.code.empty() && client.attestor().may_attest_for(request.terms.grantee);
  if (form.code.empty() && read_reference(form.kept.form).paper.empty() && (is_own || !ask)) {
    return api::bad_body(
        "nothing was recorded: no signed form is named. Give its number (--form) or the person's "
        "one-time code (--code-file), or let the person sign with an own key (--person-key)");
  }
  return is_own ? client.attestor().sign_own(operation, request.forms)
                : client.ask(operation, request.forms);
}

/// Whether the chain accepts the revocation from this hospital or pharmacy without an attestor: it
/// recorded the consent, and another institution is the grantee.
bool may_revoke_alone(const Services& services, const ConsentId& id) {
  const auto consent = contracts::find_consent(services.state(), id);
  return consent &&
         (api::is_own_kind(services, ledger::InstitutionKind::hospital) ||
          api::is_own_kind(services, ledger::InstitutionKind::pharmacy)) &&
         consent->submitted_by == services.self && consent->terms.grantee != services.self;
}

/// A form as evidence for a court, with the member who took it down.
v1::FormAsEvidence form_as_evidence(const Services& services, const KeptForms& operation,
                                    const Commitment& commitment) {
  const auto kept =
      std::find_if(operation.forms.begin(), operation.forms.end(),
                   [&](const KeptForm& one) { return commitment_of(one) == commitment; });
  v1::FormAsEvidence out{.person = kept->form.person,
                         .form = kept->form.reference,
                         .salt = kept->salt,
                         .canonical = to_hex(encode(kept->form)),
                         .commitment = commitment};
  if (operation.taken_by.is_zero()) return out;
  const auto member = member_of_key(services.state(), operation.taken_by);
  out.taken_by = member ? member->member.id.hex() : "";
  out.taken_by_key = operation.taken_by;
  if (!operation.taker_salt.is_zero()) out.taker_salt = operation.taker_salt;
  return out;
}

Result<v1::GiveConsent::Out> give_consent(const ApiCall& call, const v1::GiveConsent::In& in) {
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(auto written, api::written_before<ConsentGive>(call.services, id));
  if (!written) {
    TRY(const ConsentRequest request,
        read_consent(call.services, in, id, call.member.member.signing_key));
    const ConsentGive content{{}, request.terms};
    call.services.forms.keep(request.kept);
    ledger::Operation operation = contracts::make_operation(content, id);
    const api::StaffAction action{call, "consent give", request.terms.id.hex()};
    TRY(action.log_form(request.forms.forms.front(), in.person_signs));
    if (const ShownForm& form = request.forms.forms.front(); form.code.empty()) {
      TRY(action.step(check_form_is_new(call.services, form.kept.form.person, request.terms.grantee,
                                        read_reference(form.kept.form).paper,
                                        in.after_revocation || in.person_signs)));
    }
    if (in.person_signs) {
      return v1::GiveConsent::Out{.request_id = id,
                                  .to_sign = api::to_sign(call, operation).to_sign};
    }
    TRY(const ledger::Cosignature attested,
        action.step(attest_consent(call.node.attestation, request, in.attest, operation)));
    operation.cosignatures.push_back(attested);
    TRY(auto outcome, action.step(api::send(call.services, std::move(operation))));
    written = {std::move(outcome), content, /*repeated=*/false};
  }
  const auto given = contracts::find_event<contracts::ConsentGiven>(written->outcome.receipt);
  const bool is_attested = given && given->attestation != contracts::Attestation::grantee_attested;
  const v1::ConsentEffects effects = api::consent_effects(call.services, written->outcome.receipt);
  return v1::GiveConsent::Out{.written = api::receipt_of(*written, watch.ms()),
                              .request_id = id,
                              .consent = written->content.terms.id,
                              .attestation = is_attested ? "attested" : "grantee_attested",
                              .to = effects.to,
                              .serves_policy = effects.serves_policy};
}

Result<v1::WrittenOrToSign> write_revocation(const ApiCall& call, const ConsentId& id,
                                             const v1::EvidenceInput& evidence,
                                             const std::optional<RequestId>& own_id) {
  const auto consent = contracts::find_consent(call.services.state(), id);
  // A form is only the employee's word, and a lost consent costs the person a payout.
  if (consent && consent->terms.grantee != call.services.self &&
      !evidence.form.value_or("").empty())
    TRY((Roles{Role::claims_adjuster, Role::data_officer}.require(call.member)));
  ConsentRevoke content;
  content.consent = id;
  return api::write_request(
      call, evidence, content, contracts::id_cast<Hash>(id), "consent revoke",
      {call.node.attestation.attestor().can_attest() || !may_revoke_alone(call.services, id),
       own_id});
}

Result<v1::WrittenOrToSign> revoke_consent(const ApiCall& call, const v1::RevokeConsent::In& in) {
  return write_revocation(call, in.consent, in.evidence, std::nullopt);
}

/// A clerk sees the insurers in the cover of a new patient too.
bool may_see_insurers(const ApiCall& call) {
  return Roles{Role::claims_adjuster, Role::data_officer}.allow(call.member);
}

/// Under the pseudonyms of all years, also those without effect: one that waits could still be
/// confirmed, and the revocation of an expired one tells the attestors of the withdrawal.
Result<std::vector<contracts::ConsentState>> consents_named(const Services& services,
                                                            const std::string& number,
                                                            const v1::RevokeConsents::In& in) {
  TRY(const Person person, services.pseudonyms.find(number));
  std::vector<contracts::ConsentState> out;
  for (const contracts::SubjectId& subject : services.pseudonyms.with_consents(person)) {
    for_each_consent(services.state(), subject, [&](contracts::ConsentState one) {
      if (one.terms.grantee == in.grantee &&
          (!in.purpose || std::ranges::count(one.terms.purposes, *in.purpose) > 0)) {
        out.push_back(std::move(one));
      }
    });
  }
  // Anybody can add consents without effect. They must not delay the others.
  std::ranges::stable_sort(out, {}, [](const auto& one) { return one.attested_at == TimeMs{}; });
  return out;
}

Result<v1::RevokeConsents::Out> revoke_consents(const ApiCall& call,
                                                const v1::RevokeConsents::In& in) {
  const Services& services = call.services;
  TRY(const std::string number, v1::number_of(services, in.person));
  TRY(services.access.record_question(call.member, "consent list", number));
  TRY(const auto consents, consents_named(services, number, in));
  const auto is_shown = [&](const contracts::ConsentState& one) {
    return shows_consent(services, one, may_see_insurers(call) && is_to_insurer(services, one));
  };
  if (std::ranges::none_of(consents, is_shown)) {
    return fail(Errc::not_found,
                "nothing was revoked: this counter sees no consent of this person to this "
                "institution. Check the number; the bureau's counter sees all consents");
  }
  v1::RevokeConsents::Out out;
  out.grantee_name = institution_name(services.state(), in.grantee);
  out.only_own_part =
      in.evidence.person_signs && hides_other_hospitals(services) && in.grantee != services.self;
  // The caller cannot sign for a consent that it may not see, so the institution does.
  v1::EvidenceInput evidence = in.evidence;
  evidence.employee_signs = false;
  const RequestId request = call.request_id.value_or(crypto::random_id<RequestId>());
  for (const contracts::ConsentState& one : consents) {
    if (one.revoked_at != TimeMs{}) continue;
    if (in.evidence.person_signs || (in.evidence.employee_signs && is_shown(one))) {
      if (is_shown(one)) out.unsigned_consents.push_back(one.terms.id);
      continue;
    }
    Bytes both = to_bytes(request.view());
    append(both, one.terms.id.view());
    const Salt own_id = services.keys.keyed_hash("revocation", both);
    TRY(write_revocation(call, one.terms.id, evidence, RequestId::from_prefix(own_id)));
    if (is_shown(one)) out.revoked.push_back(one.terms.id);
  }
  return out;
}

/// Who brought the lists on which the bureau confirmed a consent. There is no form then.
Result<v1::ShowConsentForm::Out> agreed_lists_of(const ApiCall& call,
                                                 const contracts::ConsentState& consent) {
  std::vector<v1::ListOfConsent> lists;
  const contracts::ConsentTerms& terms = consent.terms;
  TRY(const auto noted, call.services.store.get(kListsOfPseudonyms, terms.subject.value));
  for (const AgreedListHead& head :
       noted ? noted->heads
             : call.node.attestation.attestor().lists().heads(terms.subject, terms.grantee)) {
    if (head.taken_at > consent.attested_at) continue;
    lists.push_back({head.agreed_at, head.taken_at, head.officer});
  }
  TRY(const CodeUses codes, CodeUses::load(call.services.store));
  if (lists.empty() || codes.may_have_confirmed(consent)) {
    return fail(
        Errc::not_found,
        "this institution confirmed the consent with a one-time code, or a restore has lost "
        "how: `baolian audit staff` names who gave codes");
  }
  return v1::ShowConsentForm::Out{.consent = terms.id, .agreed_lists = std::move(lists)};
}

Result<v1::ShowConsentForm::Out> consent_form(const ApiCall& call,
                                              const v1::ShowConsentForm::In& in) {
  const ConsentId& id = in.consent;
  const auto consent = contracts::find_consent(call.services.state(), id);
  // Evidence of a revocation, a withdrawal or a review is named by its commitment.
  const Commitment evidence =
      consent ? consent->terms.evidence : contracts::id_cast<Commitment>(id);
  const auto operation = call.services.forms.find_operation(evidence);
  TRY(const auto signed_by,
      call.services.store.scan_of(kPersonSignatures, evidence, api::kPageMax));
  v1::ShowConsentForm::Out out{.consent = id};
  std::vector<std::string> signatures;
  for (const auto& row : signed_by) signatures.push_back(to_hex(encode(row.value.cosignature)));
  if (!signatures.empty()) out.person_signatures = std::move(signatures);
  if (!operation && out.person_signatures) return out;
  if (!operation && !consent) {
    return fail(Errc::not_found, "the chain knows no such consent, and no such form is kept here");
  }
  if (!operation && consent->attested_by == call.services.self &&
      call.node.attestation.attestor().can_attest()) {
    return agreed_lists_of(call, *consent);
  }
  if (!operation && operation.error().code == Errc::not_found && !consent->attested_by.is_zero() &&
      consent->attested_by != call.services.self) {
    const std::string keeper = institution_name(call.services.state(), consent->attested_by);
    const bool has_part =
        consent->terms.grantee == call.services.self || consent->submitted_by == call.services.self;
    return fail(Errc::not_found,
                "the form of this consent is not kept here. Ask " +
                    (has_part || counter_name(call.services, consent->attested_by) == keeper
                         ? keeper + ", which confirmed it"
                         : "the bureau"));
  }
  if (!operation) return operation.error();
  const v1::FormAsEvidence& form =
      out.form.emplace(form_as_evidence(call.services, *operation, evidence));
  // Some forms are about a consent or claim that exists, and have no number.
  if (!form.person.empty()) {
    TRY(const Height recorded,
        call.services.access.record_question(call.member, "consent form", form.person));
    if (recorded.value > 0) out.access_height = recorded;
  }
  if (!consent) out.consent = operation->forms.front().form.consent;
  return out;
}

/// Tells the consents of two enrolments at one insurer apart.
void add_served_policy(const ApiCall& call, v1::ListedConsent& out) {
  const ledger::StateReader& state = call.services.state();
  const PolicyId id = contracts::enrolled_policy(out.consent);
  const auto policy = contracts::find_policy(state, id);
  if (!policy) return;
  out.policy = id;
  const auto terms = contracts::find_product(state, policy->product, policy->product_version);
  if (!terms) return;
  if (const auto product = call.node.contents.product(terms->content)) {
    out.product_name = product->name.zh;
    out.product_name_en = product->name.en;
  }
}

Result<v1::QueryConsents::Out> query_consents(const ApiCall& call,
                                              const v1::QueryConsents::In& in) {
  TRY(const std::string person, v1::number_of(call.services, in.person));
  const bool is_for_all = in.grantee.empty();
  TRY(const InstitutionId grantee, v1::id_or_zeros<InstitutionId>(in.grantee, "grantee"));
  TRY(const Height recorded,
      call.services.access.record_question(call.member, "consent list", person));
  const bool sees_insurers = may_see_insurers(call);
  v1::QueryConsents::Out out;
  TRY(out.list, list_consents(call, person, is_for_all ? std::nullopt : std::optional(grantee),
                              sees_insurers));
  // The day follows from the cover, so it is only for those who may know the insurers.
  const InstitutionId audience = api::audience_of(call.services.state(), grantee);
  if (sees_insurers && audience != kCare) {
    if (const auto subject = subject_of_consent(call.services, person, audience, std::nullopt))
      out.default_to = contracts::civil_date_text(default_last_day(call.services, *subject));
  }
  if (recorded.value > 0) out.access_height = recorded;
  return out;
}

}  // namespace

Result<v1::ConsentsOfPerson> list_consents(const ApiCall& call, const std::string& person,
                                           const std::optional<InstitutionId>& grantee,
                                           bool sees_insurers) {
  const Services& services = call.services;
  // An idle chain makes no blocks.
  const TimeMs now =
      std::max(services.clock(), services.chain.header(services.chain.height())->timestamp);
  v1::ConsentsOfPerson out;
  ConsentsLeftOut left_out;
  TRY(const Person found, services.pseudonyms.find(person));
  for (const contracts::SubjectId& subject : services.pseudonyms.with_consents(found)) {
    for (const auto& consent : consents_of(services.state(), subject, &left_out)) {
      const auto& terms = consent.terms;
      if (!shows_consent(services, consent, sees_insurers && is_to_insurer(services, consent)))
        continue;
      if (grantee && terms.grantee != *grantee) continue;
      v1::ListedConsent row{.consent = terms.id,
                            .grantee = terms.grantee,
                            .grantee_name = institution_name(services.state(), terms.grantee),
                            .purposes = terms.purposes,
                            .classes = terms.classes,
                            .level_max = static_cast<std::uint32_t>(terms.level_ceiling),
                            .giver = std::string(enum_name(terms.giver)),
                            .from_ms = terms.from,
                            .to_ms = terms.to,
                            .attestation = std::string(enum_name(consent.attestation)),
                            .state = consent_state(consent, now),
                            .encounter = terms.encounter};
      if (consent.revoked_at.value != 0) row.revoked_ms = consent.revoked_at;
      add_served_policy(call, row);
      out.consents.push_back(std::move(row));
    }
  }
  // For every person, or it would tell who is treated elsewhere.
  if (hides_other_hospitals(services) && grantee != services.self) out.only_own_part = true;
  if (left_out.unattested > 0) out.not_confirmed_left_out = left_out.unattested;
  if (left_out.attested > 0) out.consents_left_out = left_out.attested;
  return out;
}

std::vector<ApiRoute> consent_routes() {
  return {
      v1::route<v1::GiveConsent>(give_consent),     v1::route<v1::QueryConsents>(query_consents),
      v1::route<v1::RevokeConsent>(revoke_consent), v1::route<v1::RevokeConsents>(revoke_consents),
      v1::route<v1::ShowConsentForm>(consent_form),
  };
}

}  // namespace baolian::node
