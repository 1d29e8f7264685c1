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
#include "node/consortium/governance/network_card.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

using api::json;
using contracts::NodeState;
using contracts::ProposalState;
namespace keys = contracts::keys;

using Connected = std::function<std::set<InstitutionId>()>;

json named(const Services& services, const std::vector<InstitutionId>& ids) {
  json out = json::array();
  for (const InstitutionId& id : ids) out.push_back(institution_name(services.state(), id));
  return out;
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

json proposal_json(const Services& services, const ProposalId& id, const ProposalState& proposal) {
  const std::string expired = expired_because(services, proposal);
  return {{"proposal", id.hex()},
          {"by", proposal.by.hex()},
          {"by_name", institution_name(services.state(), proposal.by)},
          {"reason", proposal.reason},
          {"outcome", expired.empty() ? std::string(enum_name(proposal.outcome)) : "expired"},
          {"expired_because", expired},
          {"proposed_ms", proposal.proposed_at.value},
          {"expires_ms", proposal.expires_at.value},
          {"approvals", named(services, proposal.approvals)},
          {"rejections", named(services, proposal.rejections)},
          {"changes", ledger::to_json_form(proposal.changes)},
          {"pseudonyms", ledger::to_json_form(proposal.pseudonyms)}};
}

json nodes_json(const Services& services, const std::set<InstitutionId>& connected) {
  json out = json::array();
  const PublicKey own = services.keys.consensus().public_key();
  for (const NodeState& one : contracts::read_nodes(services.genesis, services.state())) {
    const bool is_own = one.node.consensus_key == own;
    out.push_back(
        {{"node", one.node.consensus_key.hex()},
         {"institution", one.institution.hex()},
         {"institution_name", institution_name(services.state(), one.institution)},
         {"address", one.node.address},
         {"duty", std::string(enum_name(one.duty))},
         {"replaces", one.replaces ? one.replaces->hex() : ""},
         {"connected", is_own || connected.contains(one.institution)},
         {"protocol_version_max", services.readiness.protocol_version_max(one.institution)}});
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

json institutions_json(const Services& services) {
  json out = json::array();
  for (const auto& id : contracts::institution_places(services.genesis, services.state())) {
    const auto known = contracts::find_institution(services.state(), id);
    if (!known) continue;
    const OpenWork work = open_work(services, id);
    out.push_back(
        {{"institution", id.hex()},
         {"name", known->name},
         {"kinds", api::enum_list(known->kinds)},
         {"region", known->region},
         {"standing", std::string(enum_name(contracts::standing_of(services.state(), id)))},
         {"open_claims", work.claims},
         {"waiting_letters", work.letters},
         {"policies_in_force", work.policies}});
  }
  return out;
}

json evaluators_json(const ledger::StateReader& state) {
  json out = json::array();
  const auto evaluators = contracts::find_evaluators(state).value_or(contracts::EvaluatorsState{});
  for (const InstitutionId& id : evaluators.places) {
    out.push_back({{"institution", id.hex()}, {"name", institution_name(state, id)}});
  }
  return out;
}

/// All parameters of the epoch. Weights of operations have no name.
json parameters_json(const crypto::EpochRecord& epoch) {
  json out = json::array();
  for (const crypto::Parameter& usual : contracts::default_parameters(epoch.protocol_version)) {
    const auto id = static_cast<contracts::ParameterId>(usual.id);
    out.push_back({{"id", usual.id},
                   {"name", is_enum_value<contracts::ParameterId>(usual.id) ? enum_name(id) : ""},
                   {"value", contracts::parameter(epoch, id)},
                   {"default", usual.value}});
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
void add_proposals(const Services& services, json& out) {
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
    if (proposal) out["proposals"].push_back(proposal_json(services, id, *proposal));
  }
  out["proposals_left_out"] = count - shown.size();
}

/// Enough for a person to understand a vote: who may vote, what is proposed, who is connected.
Result<std::string> overview(const Services& services, const Connected& connected) {
  const ledger::Members members = services.members();
  const crypto::EpochRecord& epoch = members.epoch();
  json out = {{"protocol_version", epoch.protocol_version},
              {"epoch", epoch.epoch.value},
              {"first_height", epoch.first_height.value},
              {"consensus", std::string(enum_name(epoch.consensus_kind))},
              {"validators", epoch.validators.size()},
              {"nodes", nodes_json(services, connected())},
              {"institutions", institutions_json(services)},
              {"parameters", parameters_json(epoch)},
              {"evaluators", evaluators_json(services.state())},
              {"attestor_kinds",
               api::enum_list(contracts::attestor_kinds(services.genesis, services.state()))},
              {"proposals", json::array()},
              {"voters", json::array()},
              {"approvals_needed", 0}};
  const auto next = services.chain.epoch(epoch.epoch.next());
  if (next) {
    out["next_epoch_height"] = next->first_height.value;
    out["next_parameters"] = parameters_json(*next);
  }
  const std::vector<InstitutionId> voters = voters_of(services, epoch);
  std::size_t needed = 0;
  while (needed < voters.size() && !contracts::is_enough(epoch, needed, voters.size())) ++needed;
  out["voters"] = named(services, voters);
  out["approvals_needed"] = needed;
  add_proposals(services, out);
  return out.dump();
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

Result<std::string> own_members(const Services& services) {
  const std::map<MemberId, std::string_view> programs = own_programs(services);
  json rows = json::array();
  const Bytes prefix = keys::member_ids(services.self);
  ledger::for_each_row(services.state(), prefix, [&](const ledger::KeyValue& row) {
    const auto key = decode<contracts::MemberKey>(row.value);
    ASSERT(key.has_value());
    const auto state = member_of_key(services.state(), key->signing_key);
    ASSERT(state.has_value());
    const ledger::Member& member = state->member;
    const auto program = programs.find(member.id);
    rows.push_back({{"member", member.id.hex()},
                    {"kind", std::string(enum_name(member.kind))},
                    {"key", member.signing_key.hex()},
                    {"roles", api::enum_list(member.roles)},
                    {"software", member.software},
                    {"name", or_throw(services.store.get(kMemberNames, member.id)).value_or("")},
                    {"valid_from_ms", member.valid_from.value},
                    {"valid_to_ms", member.valid_to.value},
                    {"valid", state->is_valid_at(services.clock())},
                    {"program", program == programs.end() ? "" : program->second}});
  });
  return json{{"members", std::move(rows)}}.dump();
}

Result<std::string> show_network_card(const ApiCall& call) {
  TRY(const NetworkCard card, make_network_card(call.services.chain, call.services.submitter));
  return network_card_to_json(card);
}

}  // namespace

std::vector<ApiRoute> governance_routes(const Services& services, Connected connected) {
  return {
      {.method = "GET",
       .path = "/v1/governance",
       .summary = "Proposals, votes and the nodes of the network.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer =
           "protocol_version:int epoch:int first_height:int consensus validators:int nodes:[{node "
           "institution institution_name address duty replaces connected:bool "
           "protocol_version_max:int}] institutions:[{institution name kinds:[text] region "
           "standing open_claims:int waiting_letters:int policies_in_force:int}] "
           "parameters:[Parameter={id:int name value:int default:int}] proposals:[{proposal by "
           "by_name reason outcome expired_because proposed_ms:int expires_ms:int approvals:[text] "
           "rejections:[text] changes:object pseudonyms:{evaluators:[text] new_keys:bool}}] "
           "evaluators:[{institution name}] attestor_kinds:[text] proposals_left_out:int "
           "voters:[text] "
           "approvals_needed:int next_epoch_height?:int next_parameters?:[Parameter]",
       .handler = [&services, connected](const ApiCall&) { return overview(services, connected); }},
      {.method = "GET",
       .path = "/v1/members",
       /// `program` is the member's name in the node's keystore, or empty. `name` is empty if none
       /// was given.
       .summary = "The members of this institution.",
       .roles = {Role::system_admin, Role::security_admin, Role::audit_admin, Role::compliance,
                 Role::auditor},
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer = "members:[Member={member kind key roles:[Role] software name valid_from_ms:int "
                 "valid_to_ms:int valid:bool program}]",
       .handler = [](const ApiCall& call) { return own_members(call.services); }},
      {.method = "GET",
       .path = "/v1/network/card",
       .summary = "The present nodes with proofs, for a node that joins.",
       .roles = kAnyMember,
       .retry = Retry::runs_again,
       .in_upgrade_mode = true,
       .answer = "*:any",
       .handler = show_network_card},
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
