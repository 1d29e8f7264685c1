#include "sim/claims/claim_attestor.h"

#include <algorithm>

#include "attestation/attestation_decision.h"
#include "contracts/consent/consent.h"
#include "contracts/operations.h"

namespace baolian::sim {

void Attestor::step() {
  wire_.step();
  for (; read_ < scene_.feed.entries().size(); ++read_) {
    const Certified& entry = scene_.feed.entries()[read_];
    if (!entry.applied() || entry.whole) continue;
    auto enrolment = contracts::content_of<contracts::PoliciesEnrol>(entry.operation);
    if (enrolment) waiting_.push_back(*std::move(enrolment));
  }
  std::erase_if(waiting_, [this](const auto& enrolment) { return confirm(enrolment); });
}

bool Attestor::may_confirm(const contracts::ConsentState& consent,
                           const ledger::StateReader& state) const {
  const InstitutionId& self = scene_.world.bureau.institution;
  const node::PersonNumber person{"simulated", std::nullopt};
  const node::AttestationQuestion question{.act = node::AttestedAct::consent,
                                           .subject = consent.terms.subject,
                                           .giver = consent.terms.giver,
                                           .scope = node::scope_of(consent.terms),
                                           .person = &person,
                                           .attestor = self};
  std::vector<node::PersonEvidence> evidence;
  if (scene_.script.has_consent(consent.terms.id)) {
    evidence.push_back({.kind = node::EvidenceKind::agreed_list,
                        .act = question.act,
                        .subject = question.subject,
                        .giver = question.giver,
                        .taken_by = self,
                        .scope = question.scope,
                        .agreed_at = consent.given_at});
  }
  const auto decision = node::decide_attestation(question, evidence, state, scene_.events.wall(),
                                                 scene_.world.world.genesis.utc_offset_minutes);
  return decision.state == node::AttestationState::confirmed;
}

bool Attestor::confirm(const contracts::PoliciesEnrol& enrolment) {
  const ledger::StateReader* const state = scene_.state(prng_);
  if (state == nullptr) return false;
  contracts::ConsentConfirm content;
  for (const contracts::EnrolLine& line : enrolment.lines) {
    const auto consent =
        contracts::find_consent(*state, contracts::enrolment_consent(contracts::policy_id(line)));
    if (!consent) return false;  // the node is behind
    if (!may_confirm(*consent, *state)) continue;
    content.consents.push_back({consent->terms.id, contracts::consent_hash(consent->terms)});
  }
  if (content.consents.empty()) {
    ++scene_.enrolments;
    return true;
  }
  std::sort(content.consents.begin(), content.consents.end());
  wire_.submit(content, [this](const Certified& entry) {
    if (!entry.applied()) scene_.checker.violation("a confirmation of consents was refused");
    ++scene_.enrolments;
  });
  return true;
}

}  // namespace baolian::sim
