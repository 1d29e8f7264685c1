/// Votes on institutions, nodes and parameters; the members of an institution.
#include "contracts/calendar.h"
#include "contracts/membership/governance.h"
#include "contracts/membership/network.h"
#include "contracts/membership/pseudonym_state.h"
#include "contracts/parameters.h"
#include "crypto/oprf.h"
#include "sim/operations/operation_generator.h"

namespace baolian::sim {

using contracts::GovernanceChanges;
using contracts::NodeState;
using contracts::ParameterId;
using ledger::Role;
namespace keys = contracts::keys;

std::shared_ptr<const crypto::Signer> OperationGenerator::new_signer() {
  std::shared_ptr<const crypto::Signer> signer = crypto::make_toy_signer(prng_.next());
  world_.signers[signer->public_key()] = signer;
  return signer;
}

/// Any parameter, also at its limits. The weights of membership operations are left out in versions
/// 1 and 2, which accept values that make a later vote impossible, so the commands refuse them.
crypto::Parameter OperationGenerator::draw_parameter() {
  const auto known = contracts::default_parameters(is_version_3() ? 3 : 2);
  const auto is_of_membership = [](const crypto::Parameter& one) {
    constexpr auto kLast = static_cast<std::uint16_t>(contracts::OperationKind::consent_give);
    return one.id > 1000 && one.id < 1000 + kLast;
  };
  crypto::Parameter out = one_of(known);
  while (!is_version_3() && is_of_membership(out)) out = one_of(known);
  constexpr auto kWeightMax = static_cast<std::uint16_t>(ParameterId::transaction_weight_max);
  if (prng_.chance_percent(20)) out.id = kWeightMax;
  if (prng_.chance_percent(40)) {
    out.value = one_of(std::vector<std::uint64_t>{0, 1, 999, UINT64_MAX - 1, UINT64_MAX});
  }
  return out;
}

/// Adds one change, most often of this node, so that changes of one proposal concern each other.
void OperationGenerator::change_one(GovernanceChanges& changes,
                                    const std::optional<NodeState>& node) {
  const InstitutionId& institution = one_of(world_.institutions);
  switch (node ? prng_.below(9) : prng_.between(5, 8)) {
    case 0:
    case 1:
      changes.nodes_changed.push_back(
          {node->node.consensus_key, "host:1", prng_.chance_percent(50)});
      return;
    case 2:
      changes.nodes_removed.push_back(node->node.consensus_key);
      return;
    case 3:
    case 4: {
      const ledger::Node added{new_signer()->public_key(), draw_id<Hash>(prng_), "host:2",
                               prng_.chance_percent(50)};
      changes.nodes_added.push_back({node->institution, added, std::nullopt});
      if (prng_.chance_percent(70)) {
        changes.nodes_added.back().replaces = node->node.consensus_key;
      }
      return;
    }
    case 5:
      changes.parameters.push_back(draw_parameter());
      return;
    case 6: {
      const Actor member = actor(institution, Role::security_admin);
      changes.member_keys.push_back({institution, member.member.id, new_signer()->public_key(),
                                     member.member.encryption_key});
      return;
    }
    case 7:
      // Institutions end seldom, or nobody would be left.
      if (prng_.chance_percent(90)) return;
      changes.standings.push_back(
          {institution, static_cast<contracts::Standing>(prng_.between(1, 4))});
      return;
    default:
      changes.attestor_kinds = {ledger::InstitutionKind::medical_insurance,
                                ledger::InstitutionKind::regulator};
  }
}

/// Without the nodes of draw_admission(), whose institutions have no actors.
std::vector<NodeState> OperationGenerator::acting_nodes() const {
  auto out = contracts::read_nodes(chain_.genesis(), chain_.state());
  std::erase_if(out, [&](const NodeState& one) {
    return std::ranges::count(world_.institutions, one.institution) == 0;
  });
  return out;
}

/// Pharmacies that join together and never act. Some of these proposals break a rule.
GovernanceChanges OperationGenerator::draw_admission() {
  GovernanceChanges out;
  for (std::uint64_t i = prng_.between(2, 4); i > 0; --i) {
    ledger::Institution& one = out.added.emplace_back();
    one.id = draw_id<InstitutionId>(prng_);
    one.name = "pharmacy";
    one.kinds = {ledger::InstitutionKind::pharmacy};
    const auto signer = new_signer();
    const auto member = draw_id<MemberId>(prng_);
    one.members = {make_member(prng_, ledger::MemberKind::person, {Role::security_admin}, {},
                               *signer, member)};
    one.nodes = {
        {new_signer()->public_key(), draw_id<Hash>(prng_), "host:3", prng_.chance_percent(5)}};
  }
  if (prng_.chance_percent(10)) out.added.back().id = out.added.front().id;
  if (prng_.chance_percent(10)) out.added.back().nodes = out.added.front().nodes;
  if (prng_.chance_percent(10)) change_one(out, std::nullopt);
  return out;
}

GovernanceChanges OperationGenerator::draw_changes() {
  if (world_.reaches_version_4 && prng_.chance_percent(15)) return draw_admission();
  std::optional<NodeState> node;
  const auto nodes = acting_nodes();
  if (!nodes.empty()) node = one_of(nodes);
  GovernanceChanges out;
  for (std::uint64_t i = prng_.between(1, 3); i > 0; --i) change_one(out, node);
  make_set(out.nodes_removed);
  make_set(out.parameters);
  return out;
}

void OperationGenerator::propose() {
  const Actor sender = actor(one_of(world_.institutions), Role::security_admin);
  add(sender, contracts::MembershipPropose{{}, "drawn", draw_changes()});
}

/// Below the version that the seed reaches, it proposes that version instead.
void OperationGenerator::propose_evaluators() {
  contracts::MembershipPropose content;
  auto& places = content.pseudonyms.evaluators;
  const auto present = contracts::find_evaluators(chain_.state());
  if (!is_version_3()) {
    content.changes.protocol_version = 3;
  } else if (world_.reaches_version_4 && !is_version_4()) {
    content.changes.protocol_version = 4;
  } else if (!present) {
    places = {world_.hospital, world_.bureau, one_of(world_.institutions)};
  } else if (prng_.chance_percent(70)) {
    places = present->places;
    const std::size_t place = prng_.below(places.size());
    places[place] = one_of(world_.institutions);
  } else {
    content.pseudonyms.new_keys = true;
  }
  add(actor(world_.hospital, Role::security_admin), content);
}

void OperationGenerator::confirm_keys() {
  const auto evaluators = contracts::find_evaluators(chain_.state());
  if (!evaluators) return;
  contracts::MembershipPseudonymKeys content;
  content.first_day =
      prng_.chance_percent(20)
          ? contracts::first_day_of_month((contracts::civil_month(today()) / 12 + 1) * 12)
          : one_of(contracts::stored_pseudonym_keys(chain_.state())).first_day;
  content.round = evaluators->round;
  content.place = static_cast<std::uint8_t>(prng_.below(contracts::kEvaluators));
  const auto check_of = [&](unsigned part) {
    return *crypto::oprf::public_key(
        {{static_cast<std::uint8_t>(1 + part % contracts::kEvaluators),
          static_cast<std::uint8_t>(content.first_day), static_cast<std::uint8_t>(content.round)}});
  };
  content.own = check_of(content.place);
  content.next = check_of(content.place + 1U);
  content.is_destroyed = prng_.chance_percent(5);
  add(actor(evaluators->places[content.place], Role::agent), content);
}

/// Most votes are for the newest proposals, so that some succeed.
void OperationGenerator::vote() {
  if (proposals_.empty()) return propose();
  const ProposalId id = one_of(proposals_);
  const bool approves = prng_.chance_percent(90);
  for (const InstitutionId& institution : world_.institutions) {
    if (prng_.chance_percent(30)) continue;
    const Actor voter = actor(institution, Role::security_admin);
    approves ? add(voter, contracts::MembershipApprove{{}, id})
             : add(voter, contracts::MembershipReject{{}, id});
  }
}

void OperationGenerator::withdraw_proposal() {
  if (proposals_.empty()) return propose();
  const ProposalId id = one_of(proposals_);
  const auto proposal = read<contracts::ProposalState>(keys::proposal(id));
  if (!proposal || prng_.chance_percent(70)) return;
  add(actor(proposal->by, Role::security_admin), contracts::MembershipWithdraw{{}, id});
}

void OperationGenerator::apply_proposal() {
  if (proposals_.empty()) return propose();
  const bool is_approved = approved_ && prng_.chance_percent(80);
  const ProposalId id = is_approved ? *approved_ : one_of(proposals_);
  add(actor(one_of(world_.institutions), Role::agent), contracts::MembershipApply{{}, id});
}

void OperationGenerator::report_synced() {
  for (const NodeState& one : acting_nodes()) {
    if (one.duty != contracts::NodeDuty::syncs && prng_.chance_percent(90)) continue;
    add(actor(one.institution, Role::agent),
        contracts::MembershipNodeSynced{{}, one.node.consensus_key, chain_.next_height()});
  }
}

void OperationGenerator::enrol_member() {
  const Actor admin = actor(one_of(world_.institutions), Role::security_admin);
  const auto signer = new_signer();
  contracts::MembershipEnrolMember content;
  content.member = make_member(
      prng_, ledger::MemberKind::person,
      {one_of(std::vector<Role>{Role::security_admin, Role::clinician, Role::claims_adjuster})}, {},
      *signer);
  add(admin, content);
}

void OperationGenerator::suspend_member() {
  const Actor admin = actor(one_of(world_.institutions), Role::security_admin);
  const auto members = members_of(admin.institution);
  // Programs stay, or the institution could do nothing any more.
  const Actor& member = one_of(members);
  if (member.member.kind == ledger::MemberKind::system && prng_.chance_percent(95)) return;
  add(admin, contracts::MembershipSuspendMember{{}, member.member.id});
}

void OperationGenerator::rotate_key() {
  const Actor admin = actor(one_of(world_.institutions), Role::security_admin);
  const Actor member = one_of(members_of(admin.institution));
  add(admin, contracts::MembershipRotateKey{{},
                                            member.member.id,
                                            new_signer()->public_key(),
                                            member.member.encryption_key,
                                            prng_.chance_percent(50)});
}

/// One security administrator of each institution signs.
std::vector<contracts::AdministratorSignature> OperationGenerator::administrators_sign(
    const Hash& body) {
  std::vector<contracts::AdministratorSignature> out;
  for (const InstitutionId& institution : world_.institutions) {
    if (institution == world_.regulator) continue;  // it has no validator at the beginning
    const Actor admin = actor(institution, Role::security_admin);
    out.push_back({admin.member.signing_key,
                   admin.signer->sign_object(crypto::ObjectType::governance, chain_.chain_id(),
                                             chain_.epoch().epoch, body)});
  }
  make_set(out);
  return out;
}

void OperationGenerator::switch_version() {
  if (chain_.epoch().protocol_version >= 2 || prng_.chance_percent(90)) return;
  contracts::VersionSwitch content;
  content.protocol_version = 2;
  content.not_after = chain_.now() + 60'000;
  content.signatures = administrators_sign(contracts::version_switch_hash(content));
  add(actor(world_.hospital, Role::agent), content);
}

std::vector<ledger::TransactionBody> OperationGenerator::draw_emergency() {
  const crypto::EpochRecord& epoch = chain_.epoch();
  contracts::MembershipEmergency content;
  content.plan = {{}, epoch.epoch, chain_.next_height(), {}, epoch.validators};
  if (content.plan.validators.size() > 3) content.plan.validators.pop_back();
  content.signatures = administrators_sign(contracts::emergency_plan_hash(content.plan));
  drafts_.clear();
  add(actor(world_.hospital, Role::agent), content);
  return in_transactions(std::move(drafts_));
}

}  // namespace baolian::sim
