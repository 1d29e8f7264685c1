/// The attestor's check of requests that end or question something: the revocation of a consent,
/// the withdrawal of a claim, a review. And whose consent it is.
#include "attestation/attestation_decision.h"
#include "contracts/consent/consent.h"
#include "crypto/hash.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/attestation/attestor.h"
#include "node/persons/attestation/key_history.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

Error refused(AttestationState state) {
  return fail(Errc::not_authorized, std::string(attestation_sentence(state)));
}

/// A code may be shown again for the same request, whose answer may have been lost. A further
/// review of the claim is another request. A person withdraws from a recipient, so one code ends
/// all consents to it.
Hash use_of(const PersonRequest& request) {
  if (request.act == AttestedAct::revoke) return crypto::digest(request.affected.view());
  if (request.earlier == 0) return request.about;
  Bytes both = to_bytes(request.about.view());
  append_big_endian(both, request.earlier, sizeof request.earlier);
  return crypto::digest(both);
}

}  // namespace

Result<std::string> person_of_consent(const Services& services,
                                      const contracts::ConsentState& consent) {
  const auto form = services.forms.find(consent.terms.evidence);
  if (form) return form->form.person;
  return fail(Errc::not_found, "the form of the consent is not here");
}

/// Each signature stays on the disk, whether or not its operation is sent.
Result<void> Attestor::count_signature(const InstitutionId& from) {
  constexpr std::uint32_t kSignaturesADay = 20'000;
  const std::uint32_t today = services_.pseudonyms.today();
  const std::lock_guard lock(mutex_);
  auto& counted = signatures_[from];
  if (counted.first != today) counted = {today, 0};
  if (++counted.second <= kSignaturesADay) return ok();
  return fail(Errc::busy, "this institution has brought too many signatures of persons today");
}

Result<void> Attestor::check_signed(const InstitutionId& from, const ledger::Operation& operation,
                                    const SignedByPerson& shown) {
  TRY(require_key());
  TRY(const PersonRequest act, act_in(services_, operation));
  // One text for all causes: the sender must not learn whose a pseudonym is.
  const Error unknown = refuse(Errc::not_authorized, contracts::Code::person_key_not_registered,
                               "this key does not sign for this person "
                               "here; ask at the counter that registered it");
  const ledger::Cosignature& signature = shown.cosignature;
  const bool is_valid = signature.capacity == ledger::Capacity::person &&
                        services_.clock() <= signature.not_after &&
                        services_.state().read(contracts::keys::person_key_used(signature.key)) &&
                        ledger::check_cosignature(operation, signature, from,
                                                  services_.chain.chain_id(), crypto::verifier());
  std::optional<std::string> number =
      shown.person.empty() ? person_of(signature.key) : shown.person;
  if (!number) number = services_.pseudonyms.remembered(act.subject);
  if (!is_valid || !number) return unknown;
  TRY(const Person person, services_.pseudonyms.find_for(from, *number, {}));
  const bool is_consent = act.act == AttestedAct::consent;
  const auto key_for = [&](const InstitutionId& audience) {
    const auto subject = subject_of_key(services_, person, audience);
    const auto key = subject ? key_of_subject(services_, *subject) : std::nullopt;
    return key && key->key == signature.key ? key : std::nullopt;
  };
  auto key = key_for(act.subject.audience);
  // A phone has no keys for insurers. It consents only at the node that registered it.
  const bool is_own_phone = from == services_.self && has_evidence_of(signature.key);
  if (!key && (!is_consent || is_own_phone)) key = key_for(kCare);
  if (!key || !person.has(act.subject)) return unknown;
  if (!key_counts_for(act, key->attested_by)) {
    return refuse(Errc::not_authorized, contracts::Code::attestor_is_grantee,
                  "the institution that this concerns has registered this key; "
                  "sign at another counter");
  }
  TRY(check_counter_serves(services_.state(), act, key->attested_by));
  TRY(check_not_stopped(key->key));
  TRY(count_signature(from));
  if (is_consent) remember_consent(act.subject, *number);
  services_.store.put(kPersonSignatures, {act.evidence, crypto::digest(encode(signature))},
                      {{}, *number, signature});
  return ok();
}

/// Who issued a code knows it. So it counts only while that member could take a form instead.
AuthorizationCodes::Found Attestor::find_code(const AuthorizationCodes::Shown& shown) const {
  AuthorizationCodes::Found out = codes_->find(shown, services_.clock());
  if (out.state != AttestationState::confirmed) return out;
  const Authorization& given = out.authorization;
  const auto issuer = member_by_id(services_.state(), services_.self, given.officer);
  const bool is_attestor = given.act != AttestedAct::register_key && issuer &&
                           issuer->has(ledger::Role::attestor) &&
                           issuer->is_valid_at(std::max(services_.clock(), newest_block()));
  if (!is_attestor && !or_throw(has_key_officer(services_, given.officer))) {
    out.state = AttestationState::code_expired;
  }
  return out;
}

Result<void> Attestor::check_request(const InstitutionId& from, const PersonRequest& request,
                                     const ShownForms& forms) const {
  if (forms.forms.size() != 1) return refused(AttestationState::form_differs);
  const ShownForm& shown = forms.forms.front();
  if (commitment_of(shown.kept) != request.evidence ||
      shown.kept.form.consent != contracts::id_cast<ConsentId>(request.about)) {
    return refused(AttestationState::form_differs);
  }
  if (!shown.code.empty()) {
    TRY(const CodeText code, read_code(shown.code));
    const Hash use = use_of(request);
    Result<bool> is_same = false;
    const auto is_person = [&](const contracts::SubjectId& named) {
      const auto number = services_.pseudonyms.remembered(named);
      if (number) is_same = services_.pseudonyms.is_of(*number, request.subject);
      return !is_same || *is_same;  // a code is not wrong because evaluators are away
    };
    const auto found = find_code({code, request.subject, request.affected, from, use, is_person});
    if (!is_same) return is_same.error();
    if (found.state != AttestationState::confirmed) return refused(found.state);
    if (found.authorization.act != request.act) return refused(AttestationState::code_wrong);
    if (request.act == AttestedAct::revoke) {
      const auto consent =
          contracts::find_consent(services_.state(), contracts::id_cast<ConsentId>(request.about));
      if (!consent || consent->given_at > found.authorization.agreed_at) {
        return fail(Errc::not_authorized,
                    "this code is older than the consent; the person can get a new one");
      }
    }
    TRY(check_counter_serves(services_.state(), request, services_.self));
    return codes_->use(code, use);
  }
  if (!has_paper_number(shown.kept.form)) return refused(AttestationState::no_evidence);
  if (is_served_at(request, from, services_.state())) return ok();
  return fail(Errc::not_authorized,
              request.reporter.is_zero()
                  ? "a form counts at the counters of the bureau and of hospitals, but not at the "
                    "institution that may read; elsewhere the person needs a one-time code of such "
                    "a counter"
                  : "a form counts at the counters of the bureau and of the hospital that reported "
                    "the claim; elsewhere the person needs a one-time code of such a counter");
}

}  // namespace baolian::node
