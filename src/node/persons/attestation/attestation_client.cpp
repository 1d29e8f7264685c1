#include "node/persons/attestation/attestation_client.h"

#include <algorithm>
#include <chrono>
#include <map>

#include "contracts/consent/consent.h"
#include "contracts/membership/network.h"
#include "contracts/operations.h"
#include "crypto/sealed_box.h"
#include "ledger/members.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/attestation/key_history.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/founding/institution_card.h"
#include "node/runtime/submit/submitter.h"
#include "replica/chain_clock.h"

namespace baolian::node {
namespace {

/// The attestor's institution and its vault key, to which evidence is sealed.
struct AttestorAddress {
  InstitutionId institution;
  EncryptionKey encryption_key;
};

std::optional<AttestorAddress> attestor_at(const Services& services,
                                           const ledger::Institution& institution) {
  const auto kinds = contracts::attestor_kinds(services.genesis, services.state());
  if (std::ranges::none_of(kinds, [&](auto kind) { return has_kind(institution, kind); })) {
    return std::nullopt;
  }
  const ledger::Member* const program = program_of_node(institution, {ledger::Role::attestor});
  if (program == nullptr) return std::nullopt;
  return AttestorAddress{institution.id, program->encryption_key};
}

/// The bureau's attestor, which has the lists; without a bureau, another institution's. Never
/// this institution's own.
std::optional<AttestorAddress> find_bureau(const Services& services) {
  std::optional<AttestorAddress> other;
  for (const auto& institution : services.members().institutions()) {
    if (institution.id == services.self) continue;
    const auto found = attestor_at(services, institution);
    if (found && has_kind(institution, ledger::InstitutionKind::medical_insurance)) return found;
    if (found && !other) other = found;
  }
  return other;
}

/// The attestor that issued a code; nullopt if there is none.
std::optional<AttestorAddress> giver_of(const Services& services, const std::string& code) {
  const auto read = read_code(code);
  if (!read) return std::nullopt;
  const auto places = contracts::institution_places(services.genesis, services.state());
  if (read->attestor >= places.size()) return std::nullopt;
  const auto giver = services.members().institution(places[read->attestor]);
  return giver ? attestor_at(services, *giver) : std::nullopt;
}

Error no_attestor() { return fail(Errc::not_found, "no institution of this chain can attest"); }

Result<Bytes> seal_policies(const Services& services, const EncryptionKey& to,
                            const ShownForms& forms) {
  TRY(const Bytes plain, encode_for_attestor(services, forms, std::nullopt));
  return crypto::seal(to, plain);
}

std::optional<InstitutionId> audience_in(const ledger::Operation& operation) {
  const auto give = contracts::content_of<contracts::ConsentGive>(operation);
  if (give) return give->terms.subject.audience;
  const auto key = contracts::content_of<contracts::ConsentRegisterKey>(operation);
  return key ? std::optional(key->subject.audience) : std::nullopt;
}

/// The person of a consent or claim by this institution's own rows; empty if it has none.
std::string number_in_rows(const Services& services, const PersonRequest& act) {
  const auto claim =
      contracts::find_claim(services.state(), contracts::id_cast<ClaimId>(act.about));
  const auto consent = contracts::find_consent(
      services.state(), claim ? claim->consent : contracts::id_cast<ConsentId>(act.about));
  const auto form = services.forms.find(consent ? consent->terms.evidence : act.evidence);
  if (form) return form->form.person;
  if (const auto noted = services.pseudonyms.remembered(act.subject)) return *noted;
  const auto patient = ClaimantIndex(services.store).find(claim ? claim->encounter : EncounterId());
  return patient ? *patient : "";
}

/// Zeros if no person signs with this key.
InstitutionId registrar_on_chain(const Services& services, const PublicKey& key) {
  const auto found = find_key(services.state(), key);
  return found ? found->state.attested_by : InstitutionId{};
}

}  // namespace

Result<ledger::Cosignature> AttestationClient::ask(const ledger::Operation& operation,
                                                   const ShownForms& forms,
                                                   std::uint64_t timeout_ms) {
  auto attestor = find_bureau(services_);
  bool has_code = false;
  for (const ShownForm& form : forms.forms) has_code = has_code || !form.code.empty();
  if (has_code) {
    const auto giver = giver_of(services_, forms.forms.front().code);
    if (giver && giver->institution != services_.self) attestor = giver;
  }
  if (!attestor) return no_attestor();
  TRY(const Bytes plain, encode_for_attestor(services_, forms, audience_in(operation)));
  TRY(Bytes sealed, crypto::seal(attestor->encryption_key, plain));
  return ask_at(attestor->institution, operation, std::move(sealed), timeout_ms);
}

/// Only the node that has registered a key knows whether it is stopped.
Result<void> AttestationClient::ask_registrar(const InstitutionId& registrar,
                                              const PublicKey& key) {
  const auto institution = services_.members().institution(registrar);
  if (registrar == services_.self || !institution || !attestor_at(services_, *institution)) {
    return ok();
  }
  const auto reply = services_.peers.call(kAttestCall, registrar,
                                          {{}, {}, kAsksAboutKey, to_bytes(key.view()), {}});
  if (!reply) {
    return fail(Errc::timed_out, institution_name(services_.state(), registrar) +
                                     " must confirm this key, and its node did not answer; try "
                                     "again later, or use a signed form");
  }
  if (reply->reason == kKeyIsStopped) return fail(Errc::not_authorized, kKeyIsStopped);
  return ok();
}

Result<void> AttestationClient::attest_signature(ledger::Operation& operation, std::string number) {
  const auto signature = std::ranges::find(operation.cosignatures, ledger::Capacity::person,
                                           &ledger::Cosignature::capacity);
  if (signature == operation.cosignatures.end()) return ok();
  TRY(attestor_.check_not_stopped(signature->key));
  TRY(check_person_signature(services_.state(), operation));
  // Blocks also have rejected operations. In one of these, a key of another pseudonym would link
  // the two.
  if (contracts::content_of<contracts::ConsentRegisterKey>(operation)) {
    if (!services_.state().read(contracts::keys::person_key_used(signature->key))) return ok();
    return refuse(Errc::rejected, contracts::Code::person_key_taken,
                  "this key was registered before; make a new one");
  }
  TRY(const PersonRequest act, act_in(services_, operation));
  const bool is_to_hospital = act.act == AttestedAct::consent && act.subject.is_care();
  const auto registered = key_of_subject(services_, act.subject);
  const bool is_of_subject = registered && registered->key == signature->key;
  TRY(ask_registrar(
      is_of_subject ? registered->attested_by : registrar_on_chain(services_, signature->key),
      signature->key));
  if (is_of_subject && !is_to_hospital) return ok();
  if (number.empty())
    number = attestor_.person_of(signature->key).value_or(number_in_rows(services_, act));
  const SignedByPerson shown{{}, number, *signature};
  if (!number.empty() && attestor_.may_attest_for(act.affected)) {
    TRY(attestor_.check_signed(services_.self, operation, shown));
    *signature = own(services_, operation);
    return ok();
  }
  auto attestor = find_bureau(services_);
  const auto consent =
      contracts::find_consent(services_.state(), contracts::id_cast<ConsentId>(act.about));
  if (number.empty() && consent && consent->attested_by != services_.self) {
    const auto voucher = services_.members().institution(consent->attested_by);
    if (voucher) attestor = attestor_at(services_, *voucher);
  }
  if (!attestor) return no_attestor();
  TRY(Bytes sealed, crypto::seal(attestor->encryption_key, encode(shown)));
  TRY(*signature,
      ask_at(attestor->institution, operation, std::move(sealed), kAttestCall.timeout_ms));
  return ok();
}

Result<ledger::Cosignature> AttestationClient::ask_at(const InstitutionId& attestor,
                                                      const ledger::Operation& operation,
                                                      Bytes sealed, std::uint64_t timeout_ms) {
  const auto reply = services_.peers.call(
      kAttestCall, attestor, {{}, {}, operation.kind, operation.content, std::move(sealed)},
      timeout_ms);
  if (!reply) {
    return fail(Errc::timed_out, "the attestor's node did not answer; try again later");
  }
  if (!reply->cosignature)
    return refusal_from_text(Errc::not_authorized, "the attestor refused: " + reply->reason);
  return *reply->cosignature;
}

Result<ledger::Cosignature> AttestationClient::attest(const ledger::Operation& operation,
                                                      const ShownForms& forms) {
  const auto giver = giver_of(services_, forms.forms.front().code);
  const bool is_own = forms.forms.front().code.empty()
                          ? attestor_.can_attest()
                          : giver && giver->institution == services_.self;
  return is_own ? attestor_.sign_own(operation, forms) : ask(operation, forms);
}

Result<Bytes> AttestationClient::seal_to_bureau(const ShownForms& forms) const {
  const auto bureau = find_bureau(services_);
  if (!bureau) return no_attestor();
  return seal_policies(services_, bureau->encryption_key, forms);
}

Result<std::vector<AttestationState>> AttestationClient::confirm_at(const InstitutionId& attestor,
                                                                    Bytes sealed, Height height) {
  const auto reply =
      services_.peers.call(kConfirmCall, attestor, {{}, {}, height, std::move(sealed)});
  if (!reply) return fail(Errc::timed_out, "the attestor's node did not answer");
  if (reply->lines.empty()) return refusal_from_text(Errc::not_authorized, reply->reason);
  reach(reply->height);
  return reply->lines;
}

Result<std::vector<AttestationState>> AttestationClient::confirm_sealed(Bytes sealed_forms,
                                                                        Height height) {
  const auto bureau = find_bureau(services_);
  if (!bureau) return no_attestor();
  return confirm_at(bureau->institution, std::move(sealed_forms), height);
}

std::vector<AttestationState> AttestationClient::confirm(const ShownForms& forms, Height height) {
  std::vector<AttestationState> states(forms.forms.size(), AttestationState::not_answered);
  const auto bureau = find_bureau(services_);
  if (!bureau) return states;
  ShownForms for_bureau = forms;
  for (ShownForm& form : for_bureau.forms) {
    const auto giver = giver_of(services_, form.code);
    if (giver && giver->institution != bureau->institution) form.code.clear();
  }
  if (auto sealed = seal_policies(services_, bureau->encryption_key, for_bureau)) {
    const auto answered = confirm_at(bureau->institution, *std::move(sealed), height);
    if (answered && answered->size() == states.size()) states = *answered;
  }
  confirm_by_code(forms, bureau->institution, height, states);
  return states;
}

/// Confirms consents whose codes were issued by other attestors than the bureau's, such as
/// hospitals.
void AttestationClient::confirm_by_code(const ShownForms& forms, const InstitutionId& bureau,
                                        Height height, std::vector<AttestationState>& states) {
  struct Part {
    EncryptionKey key;
    ShownForms forms;
    std::vector<std::size_t> places;
  };
  std::map<InstitutionId, Part> parts;
  for (std::size_t i = 0; i < forms.forms.size(); ++i) {
    const ShownForm& form = forms.forms[i];
    if (states[i] == AttestationState::confirmed || form.code.empty()) continue;
    const auto giver = giver_of(services_, form.code);
    if (!giver || giver->institution == bureau || giver->institution == services_.self) continue;
    Part& part = parts[giver->institution];
    part.key = giver->encryption_key;
    part.forms.forms.push_back(form);
    part.places.push_back(i);
  }
  for (auto& [institution, part] : parts) {
    auto sealed = seal_policies(services_, part.key, part.forms);
    if (!sealed) continue;
    const auto answered = confirm_at(institution, *std::move(sealed), height);
    for (std::size_t i = 0; i < part.places.size(); ++i) {
      const bool is_answered = answered && answered->size() == part.places.size();
      states[part.places[i]] = is_answered ? (*answered)[i] : AttestationState::not_answered;
    }
  }
}

/// Waits until this node has the height, so that a client that is told of a consent's effect finds
/// it here. After 5 s it returns anyway.
void AttestationClient::reach(Height height) const {
  services_.submitter.wait_until([&] { return services_.chain.certified_height() >= height; },
                                 std::chrono::steady_clock::now() + std::chrono::seconds(5));
}

Result<AttestationClient::Enrolling> AttestationClient::lock_persons(
    std::set<contracts::SubjectId> persons) {
  return enrolling_.lock(
      std::move(persons), {},
      "another command enrols one of these persons at this moment: repeat yours when it has ended");
}

ledger::Cosignature AttestationClient::own(const Services& services,
                                           const ledger::Operation& operation) {
  const TimeMs not_after = expiry_base(services.chain, services.clock()) + kCosignatureLifeMs;
  return ledger::cosign(operation, ledger::Capacity::attestor, services.self, Nonce{}, not_after,
                        services.chain.chain_id(), services.keys.member(key_name::kAttestor));
}

}  // namespace baolian::node
