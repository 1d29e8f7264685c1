#include "node/consortium/governance/governance_routes.h"

#include <algorithm>
#include <map>

#include "contracts/calendar.h"
#include "contracts/claims/state.h"
#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/membership/network.h"
#include "contracts/membership/proposal_rows.h"
#include "contracts/membership/pseudonym_state.h"
#include "contracts/parameters.h"
#include "contracts/policies/state.h"
#include "ledger/json.h"
#include "node/consortium/governance/governance_api.h"
#include "node/consortium/governance/network_card.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

using contracts::NodeState;
using contracts::ProposalState;
namespace keys = contracts::keys;

using Connected = std::function<std::set<InstitutionId>()>;

std::vector<std::string> named(const Services& services, const std::vector<InstitutionId>& ids) {
  std::vector<std::string> out;
  for (const InstitutionId& id : ids) out.push_back(institution_name(services.state(), id));
  return out;
}

std::vector<std::string> kind_names(const std::vector<ledger::InstitutionKind>& kinds) {
  return api::enum_list(kinds).get<std::vector<std::string>>();
}

/// Why an open proposal gets no more votes; empty: it still does. The state has no row of it,
/// because the contract compares with each vote.
std::string expired_because(const Services& services, const ProposalState& proposal) {
  if (proposal.outcome != contracts::ProposalOutcome::open) return "";
  if (services.clock() > proposal.expires_at) return "its time is over";
  const bool has_other_voters =
      contracts::has_other_voters(services.state(), services.members().epoch(), proposal);
  return has_other_voters ? "the validators have changed since" : "";
}

v1::ListedProposal shown_proposal(const Services& services, const ProposalId& id,
                                  const ProposalState& proposal) {
  const std::string expired = expired_because(services, proposal);
  return {.proposal = id,
          .by = proposal.by,
          .by_name = institution_name(services.state(), proposal.by),
          .reason = proposal.reason,
          .outcome = expired.empty() ? std::string(enum_name(proposal.outcome)) : "expired",
          .expired_because = expired,
          .proposed_ms = proposal.proposed_at,
          .expires_ms = proposal.expires_at,
          .approvals = named(services, proposal.approvals),
          .rejections = named(services, proposal.rejections),
          .changes = ledger::to_json_form(proposal.changes),
          .pseudonyms = proposal.pseudonyms};
}

std::vector<v1::GovernedNode> shown_nodes(const Services& services,
                                          const std::set<InstitutionId>& connected) {
  std::vector<v1::GovernedNode> out;
  const PublicKey own = services.keys.consensus().public_key();
  for (const NodeState& one : contracts::read_nodes(services.genesis, services.state())) {
    const bool is_own = one.node.consensus_key == own;
    out.push_back(
        {.node = one.node.consensus_key,
         .institution = one.institution,
         .institution_name = institution_name(services.state(), one.institution),
         .address = one.node.address,
         .duty = std::string(enum_name(one.duty)),
         .replaces = one.replaces ? one.replaces->hex() : "",
         .connected = is_own || connected.contains(one.institution),
         .protocol_version_max = services.readiness.protocol_version_max(one.institution)});
  }
  return out;
}

/// What an insurer still has to do here.
struct OpenWork {
  std::uint64_t claims = 0;  ///< to decide, pay or explain
  std::uint64_t letters = 0;
  std::uint64_t policies = 0;  ///< with cover today or later
};

std::uint64_t waiting_letters(const ledger::StateReader& state, const ClaimId& id,
                              const contracts::ClaimState& claim) {
  std::uint64_t out = 0;
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto decision = contracts::find_decision(state, id, number);
    if (decision && decision->owes_explanation()) ++out;
  }
  return out;
}

/// Only counted before an institution can be removed, because it reads each claim and policy.
OpenWork open_work(const Services& services, const InstitutionId& insurer) {
  using contracts::Standing;
  const ledger::StateReader& state = services.state();
  const Standing standing = contracts::standing_of(state, insurer);
  OpenWork out;
  if (standing != Standing::leaving && standing != Standing::suspended) return out;
  ledger::for_each_row(state, keys::insurer_claims(insurer), [&](const ledger::KeyValue& row) {
    const auto id = keys::last_id<ClaimId>(row.key);
    const auto claim = contracts::find_claim(state, id);
    if (!claim) return;
    if (claim->phase != contracts::ClaimPhase::closed && !contracts::is_over(claim->phase)) {
      ++out.claims;
    }
    out.letters += waiting_letters(state, id, *claim);
  });
  const std::uint32_t today =
      contracts::civil_day(services.clock(), services.genesis.utc_offset_minutes);
  ledger::for_each_row(state, keys::insurer_policies(insurer), [&](const ledger::KeyValue& row) {
    const auto policy = contracts::find_policy(state, keys::last_id<PolicyId>(row.key));
    const bool stands = policy && policy->holds_its_days();
    if (stands && policy->to_day >= today) ++out.policies;
  });
  return out;
}

std::vector<v1::GovernedInstitution> shown_institutions(const Services& services) {
  std::vector<v1::GovernedInstitution> out;
  for (const auto& id : contracts::institution_places(services.genesis, services.state())) {
    const auto known = contracts::find_institution(services.state(), id);
    if (!known) continue;
    const OpenWork work = open_work(services, id);
    out.push_back({.institution = id,
                   .name = known->name,
                   .kinds = kind_names(known->kinds),
                   .region = known->region,
                   .standing = std::string(enum_name(contracts::standing_of(services.state(), id))),
                   .open_claims = work.claims,
                   .waiting_letters = work.letters,
                   .policies_in_force = work.policies});
  }
  return out;
}

std::vector<v1::ListedEvaluator> shown_evaluators(const ledger::StateReader& state) {
  std::vector<v1::ListedEvaluator> out;
  const auto evaluators = contracts::find_evaluators(state).value_or(contracts::EvaluatorsState{});
  for (const InstitutionId& id : evaluators.places) {
    out.push_back({.institution = id, .name = institution_name(state, id)});
  }
  return out;
}

/// All parameters of the epoch. Weights of operations have no name.
std::vector<v1::EpochParameter> shown_parameters(const crypto::EpochRecord& epoch) {
  std::vector<v1::EpochParameter> out;
  for (const crypto::Parameter& usual : contracts::default_parameters(epoch.protocol_version)) {
    const auto id = static_cast<contracts::ParameterId>(usual.id);
    out.push_back(
        {.id = usual.id,
         .name = std::string(is_enum_value<contracts::ParameterId>(usual.id) ? enum_name(id) : ""),
         .value = contracts::parameter(epoch, id),
         .default_ = usual.value});
  }
  return out;
}

/// Before the first block of protocol version 2, the state has no rows of nodes yet.
std::vector<InstitutionId> voters_of(const Services& services, const crypto::EpochRecord& epoch) {
  std::set<InstitutionId> out;
  for (const auto& node : contracts::read_nodes(services.genesis, services.state())) {
    const bool votes = crypto::validator_index(epoch, node.node.consensus_key).has_value();
    const auto standing = contracts::standing_of(services.state(), node.institution);
    if (votes && contracts::may_act(standing)) out.insert(node.institution);
  }
  return {out.begin(), out.end()};
}

/// The newest proposals of each institution, so that one cannot hide those of others or make the
/// answer too large. Also those that can still pass with this institution's vote.
void add_proposals(const Services& services, v1::ShowGovernance::Out& out) {
  constexpr std::size_t kOfInstitutionMax = 50;
  std::map<InstitutionId, std::set<std::pair<TimeMs, ProposalId>>> newest;
  std::set<ProposalId> shown;
  std::size_t count = 0;
  ledger::for_each_row(services.state(), keys::proposals(), [&](const ledger::KeyValue& row) {
    const auto proposal = decode<ProposalState>(row.value);
    ASSERT(proposal.has_value());
    ++count;
    const auto id = keys::last_id<ProposalId>(row.key);
    auto& own = newest[proposal->by];
    own.emplace(proposal->proposed_at, id);
    if (own.size() > kOfInstitutionMax) own.erase(own.begin());
    const bool has_vote = std::ranges::count(proposal->approvals, services.self) > 0;
    const bool is_open = proposal->outcome == contracts::ProposalOutcome::open &&
                         expired_because(services, *proposal).empty();
    if ((is_open && has_vote) || proposal->outcome == contracts::ProposalOutcome::approved)
      shown.insert(id);
  });
  for (const auto& [institution, proposals] : newest) {
    for (const auto& [time, id] : proposals) shown.insert(id);
  }
  for (const ProposalId& id : shown) {
    const auto proposal = contracts::find_proposal(services.state(), id);
    if (proposal) out.proposals.push_back(shown_proposal(services, id, *proposal));
  }
  out.proposals_left_out = count - shown.size();
}

/// Enough for a person to understand a vote: who may vote, what is proposed, who is connected.
Result<v1::ShowGovernance::Out> overview(const Services& services, const Connected& connected) {
  const ledger::Members members = services.members();
  const crypto::EpochRecord& epoch = members.epoch();
  v1::ShowGovernance::Out out{
      .protocol_version = epoch.protocol_version,
      .epoch = epoch.epoch,
      .first_height = epoch.first_height,
      .consensus = std::string(enum_name(epoch.consensus_kind)),
      .validators = epoch.validators.size(),
      .nodes = shown_nodes(services, connected()),
      .institutions = shown_institutions(services),
      .parameters = shown_parameters(epoch),
      .evaluators = shown_evaluators(services.state()),
      .attestor_kinds = kind_names(contracts::attestor_kinds(services.genesis, services.state()))};
  const auto next = services.chain.epoch(epoch.epoch.next());
  if (next) {
    out.next_epoch_height = next->first_height;
    out.next_parameters = shown_parameters(*next);
  }
  const std::vector<InstitutionId> voters = voters_of(services, epoch);
  std::size_t needed = 0;
  while (needed < voters.size() && !contracts::is_enough(epoch, needed, voters.size())) ++needed;
  out.voters = named(services, voters);
  out.approvals_needed = needed;
  add_proposals(services, out);
  return out;
}

/// The node's programs with their names in the keystore, also if that has replaced keys of them.
std::map<MemberId, std::string_view> own_programs(const Services& services) {
  std::map<MemberId, std::string_view> out;
  for (const std::string_view name :
       {key_name::kGateway, key_name::kAgent, key_name::kVault, key_name::kAttestor}) {
    if (!services.keys.has_member(name)) continue;
    const auto member = member_of_key(services.state(), services.keys.member(name).public_key());
    if (member) out.emplace(member->member.id, name);
  }
  return out;
}

Result<v1::ListMembers::Out> own_members(const ApiCall& call, const v1::NoInputs&) {
  const Services& services = call.services;
  const std::map<MemberId, std::string_view> programs = own_programs(services);
  v1::ListMembers::Out out;
  const Bytes prefix = keys::member_ids(services.self);
  ledger::for_each_row(services.state(), prefix, [&](const ledger::KeyValue& row) {
    const auto key = decode<contracts::MemberKey>(row.value);
    ASSERT(key.has_value());
    const auto state = member_of_key(services.state(), key->signing_key);
    ASSERT(state.has_value());
    const ledger::Member& member = state->member;
    const auto program = programs.find(member.id);
    out.members.push_back(
        {.member = member.id,
         .kind = std::string(enum_name(member.kind)),
         .key = member.signing_key,
         .roles = member.roles,
         .software = member.software,
         .name = or_throw(services.store.get(kMemberNames, member.id)).value_or(""),
         .valid_from_ms = member.valid_from,
         .valid_to_ms = member.valid_to,
         .valid = state->is_valid_at(services.clock()),
         .program = std::string(program == programs.end() ? "" : program->second)});
  });
  return out;
}

Result<std::string> show_network_card(const ApiCall& call, const v1::NoInputs&) {
  TRY(const NetworkCard card, make_network_card(call.services.chain, call.services.submitter));
  return network_card_to_json(card);
}

}  // namespace

std::vector<ApiRoute> governance_routes(const Services& services, Connected connected) {
  return {
      v1::route<v1::ShowGovernance>([&services, connected](const ApiCall&, const v1::NoInputs&) {
        return overview(services, connected);
      }),
      v1::route<v1::ListMembers>(own_members),
      v1::route<v1::ShowNetworkCard>(show_network_card),
  };
}

bool is_governance(const ledger::TransactionBody& body) {
  using contracts::OperationKind;
  return std::ranges::all_of(body.operations, [](const auto& operation) {
    const auto kind = static_cast<OperationKind>(operation.kind);
    return kind >= OperationKind::membership_propose &&
           kind <= OperationKind::membership_node_synced;
  });
}

}  // namespace baolian::node
