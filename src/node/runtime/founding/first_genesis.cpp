#include "node/runtime/founding/first_genesis.h"

#include <algorithm>
#include <set>

#include "contracts/membership/pseudonym_state.h"
#include "contracts/parameters.h"
#include "crypto/hash.h"
#include "formats/fhir/fhir.h"
#include "ledger/members.h"
#include "node/runtime/base/parameter_limits.h"
#include "node/runtime/founding/admission.h"

namespace baolian::node {
namespace {

using ledger::InstitutionKind;

constexpr std::size_t kValidatorsWanted = 4;  // the fewest of which one may be dishonest

/// Gives votes to the named institutions only. Without names, the cards decide.
Result<void> set_votes(std::vector<InstitutionCard>& cards,
                       const std::vector<std::string>& voters) {
  if (voters.empty()) return ok();
  for (const std::string& name : voters) {
    const auto count = std::ranges::count(cards, name, &InstitutionCard::short_name);
    if (count == 1) continue;
    return fail(Errc::bad_argument,
                (count == 0 ? "no card has" : "several cards have") + (" the short name " + name));
  }
  for (InstitutionCard& card : cards) {
    const bool votes = std::ranges::contains(voters, card.short_name);
    for (ledger::Node& node : card.institution.nodes) node.votes = votes;
  }
  return ok();
}

bool has_institution_of(const ledger::Members& members, InstitutionKind kind) {
  const auto& all = members.institutions();
  return std::any_of(all.begin(), all.end(), [&](const auto& one) { return has_kind(one, kind); });
}

}  // namespace

Result<void> check_parameters(const GenesisTerms& terms) {
  const auto known = contracts::default_parameters(crypto::kProtocolVersionReleased);
  for (const crypto::Parameter& own : terms.parameters) {
    if (std::ranges::find(known, own.id, &crypto::Parameter::id) == known.end()) {
      return fail(Errc::bad_argument, "parameter " + std::to_string(own.id) + " is unknown");
    }
  }
  crypto::EpochRecord first;
  first.protocol_version = crypto::kProtocolVersionReleased;
  if (!contracts::set_parameters(first, terms.parameters)) {
    return fail(Errc::bad_argument, std::string(contracts::kParameterRules));
  }
  return check_parameter_limits(terms.parameters, first);
}

Result<std::vector<InstitutionId>> choose_evaluators(const GenesisTerms& terms,
                                                     std::vector<NamedInstitution> all) {
  std::vector<InstitutionId> out;
  for (const std::string& name : terms.evaluators) {
    if (std::ranges::count(all, name, &NamedInstitution::first) != 1) {
      return fail(Errc::bad_argument,
                  "--evaluators: " + name + " is not the short name of one institution");
    }
    out.push_back(std::ranges::find(all, name, &NamedInstitution::first)->second->id);
  }
  if (out.size() == contracts::kEvaluators) return out;
  if (!out.empty()) return fail(Errc::bad_argument, "--evaluators takes three short names: A,B,C");
  std::ranges::sort(all, {}, [](const NamedInstitution& one) {
    const auto is = [&](InstitutionKind kind) { return has_kind(*one.second, kind); };
    return std::tuple(is(InstitutionKind::insurer), !is(InstitutionKind::medical_insurance),
                      !is(InstitutionKind::regulator), one.first, one.second->id);
  });
  for (const auto& [name, institution] : all) {
    out.push_back(institution->id);
    if (has_kind(*institution, InstitutionKind::insurer)) break;
  }
  out.resize(contracts::kEvaluators, InstitutionId(out.front()));
  return out;
}

Result<ledger::Genesis> make_genesis(const GenesisTerms& terms, TimeMs created,
                                     std::vector<ledger::Institution> institutions,
                                     std::vector<InstitutionId> evaluators) {
  ledger::Genesis genesis;
  ledger::set_selected_suite(genesis);
  genesis.name = terms.chain_name;
  genesis.created = created;
  genesis.utc_offset_minutes = terms.utc_offset_minutes;
  genesis.currency = terms.currency;
  genesis.minor_digits = terms.minor_digits;
  genesis.epoch.first_height = Height{1};
  genesis.epoch.consensus_kind = terms.consensus;
  genesis.epoch.protocol_version = crypto::kProtocolVersionReleased;
  genesis.epoch.parameters = contracts::default_parameters(crypto::kProtocolVersionReleased);
  for (const crypto::Parameter& own : terms.parameters) {
    for (crypto::Parameter& one : genesis.epoch.parameters) {
      if (one.id == own.id) one.value = own.value;
    }
  }
  for (const auto& institution : institutions) {
    for (const auto& node : institution.nodes) {
      if (node.votes) genesis.epoch.validators.push_back(node.consensus_key);
    }
  }
  std::sort(genesis.epoch.validators.begin(), genesis.epoch.validators.end());
  genesis.institutions = std::move(institutions);
  genesis.subject_id_scheme = 1;
  genesis.evaluators = std::move(evaluators);
  genesis.person_id_systems = fhir::chain_person_id_systems(terms.person_id_systems);
  genesis.attestor_kinds = {InstitutionKind::hospital, InstitutionKind::medical_insurance};
  genesis.second_generator = std::string(crypto::domain::kPedersenH);
  TRY(ledger::check_genesis(genesis));
  return genesis;
}

Result<ledger::Genesis> build_genesis(std::vector<InstitutionCard> cards,
                                      const GenesisTerms& terms) {
  if (cards.empty()) return fail(Errc::bad_argument, "name the cards of all institutions");
  for (const InstitutionCard& card : cards) TRY(check_card(card));
  TRY(check_parameters(terms));
  contracts::GovernanceChanges founders;
  admit_cards(cards, founders);
  TRY(check_different(founders.added));
  TRY(set_votes(cards, terms.voters));
  std::vector<NamedInstitution> named;
  for (const InstitutionCard& card : cards) named.emplace_back(card.short_name, &card.institution);
  TRY(std::vector<InstitutionId> evaluators, choose_evaluators(terms, named));
  // Every release must make the same genesis from the same cards, so this order is fixed.
  std::sort(cards.begin(), cards.end(), [](const InstitutionCard& a, const InstitutionCard& b) {
    const bool a_is_bureau = has_kind(a.institution, InstitutionKind::medical_insurance);
    const bool b_is_bureau = has_kind(b.institution, InstitutionKind::medical_insurance);
    return a_is_bureau != b_is_bureau ? a_is_bureau : a.institution.id < b.institution.id;
  });
  TimeMs created;
  std::vector<ledger::Institution> institutions;
  for (InstitutionCard& card : cards) {
    created = std::max(created, card.created);
    institutions.push_back(std::move(card.institution));
  }
  return make_genesis(terms, created, std::move(institutions), std::move(evaluators));
}

std::vector<std::string> trial_warnings(const ledger::Genesis& genesis) {
  std::vector<std::string> out;
  if (std::set(genesis.evaluators.begin(), genesis.evaluators.end()).size() <
      genesis.evaluators.size()) {
    out.push_back("one institution has several key holder places and can name all persons");
  }
  const std::uint16_t version = ledger::first_members(genesis).epoch().protocol_version;
  if (version > crypto::kProtocolVersionReleased) {
    out.push_back(
        "protocol version " + std::to_string(version) +
        " is for trials: its rules can change, and a later release may not open this chain");
  }
  return out;
}

std::vector<std::string> genesis_warnings(const ledger::Genesis& genesis) {
  const ledger::Members members = ledger::first_members(genesis);
  std::vector<std::string> out = trial_warnings(genesis);
  if (!has_institution_of(members, InstitutionKind::regulator)) {
    out.push_back(
        "no institution is a regulator: no claim can be paid, because each payable "
        "decision is also encrypted for one");
  }
  if (!has_institution_of(members, InstitutionKind::medical_insurance)) {
    out.push_back(
        "no institution is a medical_insurance bureau: nobody keeps lists of persons who "
        "agreed to an enrolment, and no cover can start in the past");
  }
  const std::size_t voting = members.epoch().validators.size();
  const crypto::Quorum quorum{voting};
  if (voting < kValidatorsWanted) {
    const std::size_t failing = quorum.crashed_max(members.epoch().consensus_kind);
    out.push_back("there are " + std::to_string(voting) + " validators, fewer than four: " +
                  (failing == 0 ? "if one of them stops, the network stops"
                                : "one may stop, but none may be dishonest"));
  }
  return out;
}

}  // namespace baolian::node
