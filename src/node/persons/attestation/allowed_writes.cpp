#include "node/persons/attestation/allowed_writes.h"

#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/operations.h"
#include "node/persons/attestation/attestor.h"
#include "node/persons/attestation/shown_persons.h"

namespace baolian::node {
namespace {

bool is_bureau_of_chain(const ledger::StateReader& state, const InstitutionId& id) {
  const auto found = contracts::find_institution(state, id);
  return found && found->is(ledger::InstitutionKind::medical_insurance);
}

/// Whether an attestor whose counter serves the request has signed it, or the person.
bool is_vouched_for(const ledger::StateReader& state, const contracts::MemberState& sender,
                    const ledger::Operation& operation) {
  const auto request = request_in(operation, state);
  if (!request) return false;
  for (const ledger::Cosignature& one : operation.cosignatures) {
    if (one.capacity == ledger::Capacity::person) return true;
  }
  return is_served_at(*request, sender.institution, state) ||
         std::ranges::any_of(operation.cosignatures, [&](const ledger::Cosignature& one) {
           const auto signer = member_of_key(state, one.key);
           return one.capacity == ledger::Capacity::attestor && signer &&
                  is_served_at(*request, signer->institution, state);
         });
}

}  // namespace

Result<void> check_counter_serves(const ledger::StateReader& state, const PersonRequest& request,
                                  const InstitutionId& counter) {
  // Each counter takes what concerns consents.
  const bool is_of_consent =
      request.act == AttestedAct::consent || request.act == AttestedAct::revoke;
  if (is_of_consent || is_served_at(request, counter, state)) return ok();
  return fail(Errc::not_authorized,
              request.act == AttestedAct::end
                  ? "a key or code of a hospital ends no policy; ask at the counter of the bureau"
                  : "a key or code of a hospital counts only for the claims of that hospital; ask "
                    "at the counter of the bureau or of the hospital that reported the claim");
}

Result<void> check_person_signature(const ledger::StateReader& state,
                                    const ledger::Operation& operation) {
  const auto request = request_in(operation, state);
  if (!request) return ok();
  const auto registered = ledger::read_as<contracts::PersonKeyState>(
      state, contracts::keys::person_key(request->subject));
  const bool has_signed = registered && std::ranges::count(operation.cosignatures, registered->key,
                                                           &ledger::Cosignature::key) > 0;
  return has_signed ? check_counter_serves(state, *request, registered->attested_by) : ok();
}

bool is_other_hospital(const Services& services, const InstitutionId& id) {
  using ledger::InstitutionKind;
  const auto found = contracts::find_institution(services.state(), id);
  return id != services.self && found &&
         (found->is(InstitutionKind::hospital) || found->is(InstitutionKind::pharmacy));
}

std::string counter_name(const Services& services, const InstitutionId& counter) {
  const bool is_hidden = is_other_hospital(services, counter) && !is_authority(services);
  return is_hidden ? "another institution" : institution_name(services.state(), counter);
}

bool shows_consent(const Services& services, const contracts::ConsentState& consent,
                   bool knows_grantee) {
  const std::array parties = {consent.terms.grantee, consent.submitted_by, consent.attested_by};
  if (!hides_other_hospitals(services) || std::ranges::count(parties, services.self) > 0)
    return true;
  // The id of a stay leads to its hospital, and without it the consent would seem to cover all.
  if (consent.terms.encounter) {
    const auto stay = contracts::find_encounter(services.state(), *consent.terms.encounter);
    if (!stay || stay->reporter != services.self) return false;
  }
  return knows_grantee;
}

bool is_to_insurer(const Services& services, const contracts::ConsentState& consent) {
  const auto grantee = contracts::find_institution(services.state(), consent.terms.grantee);
  return grantee && grantee->is(ledger::InstitutionKind::insurer);
}

Result<void> check_may_replace_key(const Services& services, const contracts::SubjectId& subject) {
  const auto present = key_of_subject(services, subject);
  if (!present || present->attested_by == services.self ||
      is_bureau_of_chain(services.state(), services.self)) {
    return ok();
  }
  return fail(Errc::already_exists,
              "this person has a key that " + counter_name(services, present->attested_by) +
                  " registered, and it stays valid. If the person no longer wants it, remove it "
                  "first: baolian phone remove");
}

bool serves_claim(const ledger::StateReader& state, const InstitutionId& institution,
                  const contracts::ClaimState& claim) {
  return institution == claim.insurer() || institution == claim.reporter ||
         is_bureau_of_chain(state, institution);
}

bool may_send(const Services& services, const Attestor& attestor,
              const contracts::MemberState& sender, const ledger::Operation& operation) {
  using Kind = contracts::OperationKind;
  const ledger::StateReader& state = services.state();
  const auto kind = static_cast<Kind>(operation.kind);
  // The other operations state what only the node knows: its bills, policies and bank orders.
  const bool is_of_members = kind < Kind::product_register || kind == Kind::claims_supplement ||
                             kind == Kind::claims_withdraw || kind == Kind::claims_request_review;
  if (!is_of_members) return false;
  if (kind == Kind::consent_register_key) {
    const auto change = contracts::content_of<contracts::ConsentRegisterKey>(operation);
    return sender.has(ledger::Role::data_officer) || (change && !change->key);
  }
  // Only the node knows the form, the time to cancel, and what its vault still holds.
  if (kind == Kind::records_erase || kind == Kind::records_erase_receipt) return false;
  const auto exported = contracts::content_of<contracts::RecordsExport>(operation);
  const bool ends_claims =
      kind == Kind::consent_revoke || kind == Kind::claims_withdraw || (exported && exported->stay);
  if (ends_claims && sender.member.kind == ledger::MemberKind::system &&
      !sender.has(ledger::Role::data_officer) &&
      std::ranges::count(operation.cosignatures, ledger::Capacity::person,
                         &ledger::Cosignature::capacity) == 0) {
    return false;
  }
  for (const ledger::Cosignature& one : operation.cosignatures) {
    if (one.capacity != ledger::Capacity::person) continue;
    if (!attestor.has_evidence_of(one.key) || !attestor.check_not_stopped(one.key)) return false;
    if (!check_person_signature(state, operation)) return false;
  }
  if (kind == Kind::claims_supplement) {
    const auto paper = contracts::content_of<contracts::ClaimsSupplement>(operation);
    const auto claim = paper ? contracts::find_claim(state, paper->claim) : std::nullopt;
    return claim && serves_claim(state, sender.institution, *claim);
  }
  const bool is_request = kind == Kind::claims_withdraw || kind == Kind::claims_request_review;
  return !is_request || is_vouched_for(state, sender, operation);
}

}  // namespace baolian::node
