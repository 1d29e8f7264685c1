/// docs/spec/contracts.md, "Membership": votes on members, nodes and rules, and the members of an
/// institution.
#include "contracts/membership/governance.h"

#include <algorithm>

#include "contracts/fixture.h"
#include "contracts/membership/membership.h"
#include "contracts/membership/network.h"
#include "contracts/membership/proposal_rows.h"

using namespace baolian;
using namespace baolian::contracts;
using namespace baolian::contracts::test;
using ledger::Role;

namespace {

PublicKey key_of(std::uint64_t n) {
  PublicKey out = make_id<PublicKey>(n);
  out.bytes[0] = static_cast<std::uint8_t>(crypto::Algorithm::ed25519);
  return out;
}

ledger::Node node_of(std::uint64_t n, bool votes) {
  return {key_of(n), make_id<Hash>(n), "node" + std::to_string(n) + ":7100", votes};
}

/// A, B, X and Y have a validator each; "A.second" and so on are security administrators. The
/// bureau has a security administrator and no validator.
void give_validators(ledger::Genesis& genesis) {
  for (std::size_t i = 0; i < genesis.institutions.size(); ++i) {
    ledger::Institution& one = genesis.institutions[i];
    one.members.back().roles = {Role::security_admin};
    if (i == 0 || i > 3) continue;
    one.nodes = {node_of(10 + i, true)};
    genesis.epoch.validators.push_back(one.nodes[0].consensus_key);
  }
  std::sort(genesis.epoch.validators.begin(), genesis.epoch.validators.end());
}

struct Consortium {
  World world;

  explicit Consortium(std::uint16_t version = 2)
      : world([version](ledger::Genesis& genesis) {
          genesis.epoch.protocol_version = version;
          genesis.epoch.parameters = default_parameters(version);
          give_validators(genesis);
        }) {}

  RunOutcome propose(const GovernanceChanges& changes, const std::string& by = "A") {
    return world.run(by + ".second", MembershipPropose{{}, "a test", changes});
  }
  ProposalId proposed(const GovernanceChanges& changes, const std::string& by = "A") {
    const auto event = propose(changes, by).event<Proposed>();
    REQUIRE(event.has_value());
    return event->proposal;
  }
  RunOutcome approve(const ProposalId& id, const std::string& by) {
    return world.run(by + ".second", MembershipApprove{{}, id});
  }
  /// Three of four institutions agree.
  RunOutcome decide(const GovernanceChanges& changes) {
    const ProposalId id = proposed(changes);
    REQUIRE(approve(id, "B").applied());
    return approve(id, "X");
  }
  ProposalOutcome outcome(const ProposalId& id) const {
    return world.read<ProposalState>(keys::proposal(id))->outcome;
  }
  /// Blocks until the pending epoch has begun.
  void begin_epoch() {
    const Epoch next = world.epoch().epoch.next();
    while (world.epoch().epoch < next) world.idle_block(1);
  }
  PublicKey validator(std::uint64_t i) const { return key_of(10 + i); }
};

GovernanceChanges with_parameter(ParameterId id, std::uint64_t value) {
  GovernanceChanges out;
  out.parameters = {{static_cast<std::uint16_t>(id), value}};
  return out;
}

/// A hospital with a security administrator and a node.
ledger::Institution newcomer(std::uint64_t n, bool votes) {
  ledger::Institution out;
  out.id = make_id<InstitutionId>(n);
  out.name = "Newcomer";
  out.kinds = {ledger::InstitutionKind::hospital};
  ledger::Member admin;
  admin.id = make_id<MemberId>(n);
  admin.signing_key = key_of(n + 1);
  admin.encryption_key = make_id<EncryptionKey>(n);
  admin.encryption_key.bytes[0] = static_cast<std::uint8_t>(crypto::Algorithm::x25519);
  admin.roles = {Role::security_admin};
  admin.valid_to = kStart + 400 * kDay;
  out.members = {admin};
  out.nodes = {node_of(n + 2, votes)};
  return out;
}

ledger::Member doctor(std::uint64_t n) {
  ledger::Member out = newcomer(n, false).members[0];
  out.roles = {Role::clinician};
  return out;
}

GovernanceChanges admission(std::uint64_t institutions, std::uint64_t members = 1) {
  GovernanceChanges out;
  for (std::uint64_t n = 1'000'000; out.added.size() < institutions; n += 100) {
    ledger::Institution& one = out.added.emplace_back(newcomer(n, false));
    for (std::uint64_t i = 1; i < members; ++i) one.members.push_back(doctor(n + 2 + i));
  }
  return out;
}

}  // namespace

TEST_CASE("governance: three of four institutions decide, each with one vote", "[governance]") {
  Consortium chain;
  const auto id = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
  CHECK(chain.approve(id, "A").code() == Code::already_voted);
  const auto second = chain.approve(id, "B").event<Voted>();
  REQUIRE(second.has_value());
  CHECK(second->approvals == 2);
  CHECK(second->voters == 4);
  CHECK(chain.outcome(id) == ProposalOutcome::open);
  CHECK(chain.approve(id, "bureau").code() == Code::no_vote);
  CHECK(chain.world.run("X.doctor", MembershipApprove{{}, id}).code() == Code::role_not_allowed);
  const RunOutcome third = chain.approve(id, "X");
  const auto fixed = third.event<EpochFixed>();
  REQUIRE(fixed.has_value());
  CHECK(fixed->first_height == chain.world.height() + chain.world.epoch().log_window + 1);
  CHECK(third.event<ProposalClosed>()->outcome == ProposalOutcome::applied);
  CHECK(chain.approve(id, "Y").code() == Code::proposal_closed);
  CHECK(parameter(chain.world.epoch(), ParameterId::insurer_pay_ms) == 10 * kDay);
  chain.begin_epoch();
  CHECK(parameter(chain.world.epoch(), ParameterId::insurer_pay_ms) == kDay);
  CHECK(chain.approve(make_id<ProposalId>(1), "B").code() == Code::proposal_unknown);
}

TEST_CASE("governance: two institutions against it end a proposal", "[governance]") {
  Consortium chain;
  const auto id = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
  REQUIRE(chain.world.run("B.second", MembershipReject{{}, id}).applied());
  CHECK(chain.approve(id, "B").code() == Code::already_voted);
  CHECK(chain.outcome(id) == ProposalOutcome::open);
  REQUIRE(chain.world.run("X.second", MembershipReject{{}, id}).applied());
  CHECK(chain.outcome(id) == ProposalOutcome::rejected);
  const auto other = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
  CHECK(chain.world.run("B.second", MembershipWithdraw{{}, other}).code() ==
        Code::proposal_not_yours);
  REQUIRE(chain.world.run("A.second", MembershipWithdraw{{}, other}).applied());
  CHECK(chain.outcome(other) == ProposalOutcome::withdrawn);
  CHECK(chain.world.run("A.second", MembershipWithdraw{{}, make_id<ProposalId>(1)}).code() ==
        Code::proposal_unknown);
}

TEST_CASE("governance: the chain can require more than two thirds", "[governance]") {
  Consortium chain;
  REQUIRE(chain.decide(with_parameter(ParameterId::approval_percent, 100)).applied());
  chain.begin_epoch();
  const auto id = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
  REQUIRE(chain.approve(id, "B").applied());
  REQUIRE(chain.approve(id, "X").applied());
  CHECK(chain.outcome(id) == ProposalOutcome::open);
  REQUIRE(chain.approve(id, "Y").applied());
  CHECK(chain.outcome(id) == ProposalOutcome::applied);
}

TEST_CASE("governance: a proposal ends after 14 days and with a change of validators",
          "[governance]") {
  Consortium chain;
  const auto old = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
  chain.world.advance(15 * kDay);
  CHECK(chain.approve(old, "B").code() == Code::proposal_expired);
  const auto other = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
  GovernanceChanges removal;
  removal.nodes_removed = {chain.validator(3)};
  REQUIRE(chain.decide(removal).applied());
  REQUIRE(chain.approve(other, "B").applied());  // the old validators still decide
  chain.begin_epoch();
  CHECK(chain.world.epoch().validators.size() == 3);
  CHECK(chain.approve(other, "X").code() == Code::proposal_expired);
  CHECK_FALSE(chain.world.state().read(keys::node(chain.validator(3))).has_value());
}

TEST_CASE("governance: since version 3 an expired proposal stays so while validators change again",
          "[governance]") {
  for (const auto& [version, code] : {std::pair{std::uint16_t{2}, Code::applied},
                                      std::pair{std::uint16_t{3}, Code::proposal_expired}}) {
    Consortium chain(version);
    const auto expired = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
    GovernanceChanges removal;
    removal.nodes_removed = {chain.validator(3)};
    REQUIRE(chain.decide(removal).applied());
    chain.begin_epoch();
    const auto open = chain.proposed(with_parameter(ParameterId::challenge_ms, kDay));
    removal.nodes_removed = {chain.validator(2)};
    REQUIRE(chain.decide(removal).applied());
    CHECK(chain.approve(expired, "B").code() == code);
    CHECK(chain.approve(open, "B").applied());
  }
}

TEST_CASE("governance: one change of epoch waits for the other", "[governance]") {
  Consortium chain;
  REQUIRE(chain.decide(with_parameter(ParameterId::insurer_pay_ms, kDay)).applied());
  const auto id = chain.proposed(with_parameter(ParameterId::challenge_ms, kDay));
  CHECK(chain.world.run("A", MembershipApply{{}, id}).code() == Code::proposal_not_approved);
  REQUIRE(chain.approve(id, "B").applied());
  REQUIRE(chain.approve(id, "X").applied());
  CHECK(chain.outcome(id) == ProposalOutcome::approved);
  CHECK(chain.world.run("A", MembershipApply{{}, id}).code() == Code::change_pending);
  CHECK(chain.world.run("A", MembershipApply{{}, make_id<ProposalId>(1)}).code() ==
        Code::proposal_unknown);
  // What needs no new epoch does not wait.
  GovernanceChanges name;
  name.changed = {
      {chain.world.institution("P"), "New name", {ledger::InstitutionKind::pharmacy}, ""}};
  REQUIRE(chain.decide(name).event<ProposalClosed>()->outcome == ProposalOutcome::applied);
  chain.begin_epoch();
  REQUIRE(chain.world.run("A", MembershipApply{{}, id}).applied());
  CHECK(chain.outcome(id) == ProposalOutcome::applied);
  chain.begin_epoch();
  CHECK(parameter(chain.world.epoch(), ParameterId::insurer_pay_ms) == kDay);
  CHECK(parameter(chain.world.epoch(), ParameterId::challenge_ms) == kDay);
}

TEST_CASE("governance: an institution joins, and its node votes once it is synced",
          "[governance]") {
  Consortium chain;
  GovernanceChanges join;
  join.added = {newcomer(900, true)};
  REQUIRE(chain.decide(join).applied());
  const PublicKey node = join.added[0].nodes[0].consensus_key;
  CHECK(chain.world.read<NodeState>(keys::node(node))->duty == NodeDuty::syncs);
  CHECK(chain.world.epoch().validators.size() == 4);
  const MembershipNodeSynced synced{{}, node, chain.world.height()};
  CHECK(chain.world.run("A", synced).code() == Code::not_your_institution);
  CHECK(chain.propose(join).code() == Code::institution_exists);
  GovernanceChanges again;
  again.added = {newcomer(950, false)};
  again.added[0].nodes = join.added[0].nodes;
  CHECK(chain.propose(again).code() == Code::key_taken);

  // A second node of hospital A takes over from the first.
  GovernanceChanges renewal;
  renewal.nodes_added = {
      {chain.world.institution("A"), node_of(800, true), chain.world.validator().public_key()}};
  REQUIRE(chain.decide(renewal).applied());
  CHECK(chain.world.run("A", MembershipNodeSynced{{}, key_of(800), Height{}}).code() ==
        Code::applied);
  chain.begin_epoch();
  const auto& validators = chain.world.epoch().validators;
  CHECK(validators.size() == 4);
  CHECK(std::binary_search(validators.begin(), validators.end(), key_of(800)));
  CHECK(chain.world.run("A", MembershipNodeSynced{{}, key_of(800), chain.world.height()}).code() ==
        Code::node_votes_already);
  CHECK(chain.world.run("A", MembershipNodeSynced{{}, key_of(7), Height{}}).code() ==
        Code::node_unknown);
}

TEST_CASE("governance: a node far behind does not vote", "[governance]") {
  Consortium chain;
  GovernanceChanges change;
  change.nodes_added = {{chain.world.institution("A"), node_of(800, true), std::nullopt}};
  REQUIRE(chain.decide(change).applied());
  for (std::uint64_t i = 0; i <= kSyncedLagMax; ++i) chain.world.idle_block(1);
  CHECK(chain.world.run("A", MembershipNodeSynced{{}, key_of(800), Height{1}}).code() ==
        Code::node_behind);
}

TEST_CASE("governance: an institution leaves before it is removed", "[governance]") {
  Consortium chain;
  World& world = chain.world;
  const InstitutionId id = world.institution("Y");
  GovernanceChanges change;
  change.standings = {{id, Standing::removed}};
  CHECK(chain.propose(change).code() == Code::not_leaving);
  change.standings = {{id, Standing::leaving}};
  REQUIRE(chain.decide(change).applied());
  CHECK(world.run("Y", enrolment(world, product_of(world, "Y"), "Y", {1})).code() ==
        Code::institution_leaving);
  const auto open = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
  change.standings = {{id, Standing::removed}};
  REQUIRE(chain.decide(change).applied());
  // Its validator still belongs to this epoch, but it has no vote and no voice any more.
  CHECK(chain.approve(open, "Y").code() == Code::sender_institution_suspended);
  chain.begin_epoch();
  CHECK(world.epoch().validators.size() == 3);
  change.standings = {{id, Standing::active}};
  CHECK(chain.propose(change).code() == Code::change_invalid);
  change.standings = {{make_id<InstitutionId>(1), Standing::leaving}};
  CHECK(chain.propose(change).code() == Code::institution_unknown);
  const auto present = read_institutions(world.genesis(), world.state(), world.now);
  CHECK(
      std::none_of(present.begin(), present.end(), [&](const auto& one) { return one.id == id; }));
}

TEST_CASE("governance: changes of nodes wait for the pending epoch", "[governance]") {
  Consortium chain;
  const InstitutionId id = chain.world.institution("Y");
  GovernanceChanges change;
  change.standings = {{id, Standing::leaving}};
  REQUIRE(chain.decide(change).applied());
  // Y's validator is replaced: both keys are in use until the epoch begins.
  change = {};
  change.nodes_added = {{id, node_of(800, true), chain.validator(3)}};
  REQUIRE(chain.decide(change).applied());
  REQUIRE(chain.world.run("Y", MembershipNodeSynced{{}, key_of(800), Height{}}).applied());

  GovernanceChanges removal;
  removal.standings = {{id, Standing::removed}};
  const ProposalId first = chain.proposed(removal);
  change = {};
  change.nodes_changed = {{key_of(800), "other:7100", false}};
  const ProposalId second = chain.proposed(change);
  for (const ProposalId& one : {first, second}) {
    REQUIRE(chain.approve(one, "B").applied());
    REQUIRE(chain.approve(one, "X").applied());
    CHECK(chain.outcome(one) == ProposalOutcome::approved);
  }
  chain.begin_epoch();
  REQUIRE(chain.world.run("A", MembershipApply{{}, first}).applied());
  chain.begin_epoch();
  CHECK(chain.world.epoch().validators.size() == 3);
  CHECK_FALSE(chain.world.state().read(keys::node(key_of(800))).has_value());

  // The node is gone: its change ends, and does not keep later ones waiting.
  const RunOutcome end = chain.world.run("A", MembershipApply{{}, second});
  REQUIRE(end.applied());
  CHECK(end.event<ProposalClosed>()->outcome == ProposalOutcome::failed);
  CHECK(chain.outcome(second) == ProposalOutcome::failed);
}

TEST_CASE("governance: votes go on if one proposal names a validator twice", "[governance]") {
  Consortium chain;
  GovernanceChanges twice;
  SECTION("to observe and to be removed") {
    twice.nodes_changed = {{chain.validator(3), "node13:7100", false}};
    twice.nodes_removed = {chain.validator(3)};
  }
  SECTION("to be replaced by two observers") {
    const InstitutionId id = chain.world.institution("Y");
    twice.nodes_added = {{id, node_of(800, false), chain.validator(3)},
                         {id, node_of(801, false), chain.validator(3)}};
  }
  REQUIRE(chain.decide(twice).applied());
  // Its epoch lasts for 16 more blocks. In these, members vote and sweep.
  REQUIRE(chain.world.epoch().validators.size() == 4);
  const ProposalId id = chain.proposed(with_parameter(ParameterId::insurer_pay_ms, kDay));
  REQUIRE(chain.approve(id, "B").applied());
  CHECK(chain.approve(id, "Y").code() == Code::no_vote);
  CHECK(chain.approve(id, "X").event<Voted>()->voters == 3);
  CHECK(chain.world.run("A", SystemSweep{{}, chain.world.now, 5}).applied());
  chain.begin_epoch();
  CHECK(chain.world.epoch().validators.size() == 3);
  REQUIRE(chain.world.run("A", MembershipApply{{}, id}).applied());
  chain.begin_epoch();
  CHECK(parameter(chain.world.epoch(), ParameterId::insurer_pay_ms) == kDay);
}

TEST_CASE("governance: changes that cannot be made are refused at once", "[governance]") {
  Consortium chain;
  CHECK(chain.propose({}).code() == Code::change_empty);
  CHECK(chain.propose(with_parameter(ParameterId::block_weight_max, 1)).code() ==
        Code::change_invalid);
  GovernanceChanges change;
  change.protocol_version = 9;
  CHECK(chain.propose(change).code() == Code::change_invalid);
  change = {};
  change.nodes_removed = {chain.world.validator().public_key(), chain.validator(1),
                          chain.validator(2), chain.validator(3)};
  std::sort(change.nodes_removed.begin(), change.nodes_removed.end());
  CHECK(chain.propose(change).code() == Code::no_validator_left);
  change = {};
  change.nodes_added = {{chain.world.institution("A"), node_of(800, true), std::nullopt},
                        {chain.world.institution("B"), node_of(801, true), std::nullopt}};
  CHECK(chain.propose(change).code() == Code::too_many_validators_added);
  change = {};
  change.nodes_changed = {{chain.validator(1), "no port", true}};
  CHECK(chain.propose(change).code() == Code::change_invalid);
  change = {};
  change.added = {newcomer(900, false)};
  while (change.added[0].members.size() <= kMembersAddedMax) {
    change.added[0].members.push_back(doctor(1000 + 10 * change.added[0].members.size()));
  }
  CHECK(chain.propose(change).code() == Code::proposal_too_large);
  change.added[0].members.resize(1);
  change.added[0].kinds = {ledger::InstitutionKind::insurer};
  CHECK(chain.propose(change).code() == Code::change_invalid);  // without a pseudonym key
  change.key_checks = {{change.added[0].id, make_id<Hash>(5)}};
  CHECK(chain.propose(change).applied());
}

TEST_CASE("governance: an emergency plan ends the epoch with its own block", "[governance]") {
  Consortium chain;
  World& world = chain.world;
  MembershipEmergency content;
  const auto make = [&](std::vector<PublicKey> validators, const std::vector<std::string>& by) {
    std::sort(validators.begin(), validators.end());
    content.plan = {{}, world.epoch().epoch, world.height().next(), {}, std::move(validators)};
    content.signatures.clear();
    for (const std::string& name : by) {
      const Actor& actor = world.actor(name);
      content.signatures.push_back(
          {actor.key,
           actor.signer->sign_object(crypto::ObjectType::governance, world.chain_id(),
                                     world.epoch().epoch, emergency_plan_hash(content.plan))});
    }
    std::sort(content.signatures.begin(), content.signatures.end());
    return content;
  };
  const PublicKey first = world.validator().public_key();
  const std::vector<PublicKey> survivors{first, chain.validator(2)};
  const std::vector<std::string> three{"A.second", "B.second", "X.second"};
  // An ordinary block cannot contain it, however many sign.
  CHECK(world.run("A", make(survivors, three)).code() == Code::plan_invalid);
  world.is_emergency = true;
  CHECK(world.run("A", make({first}, three)).code() == Code::plan_invalid);
  CHECK(world.run("A", make({first, key_of(7)}, three)).code() == Code::plan_invalid);
  CHECK(world.run("A", make(survivors, {"A.second", "B.second"})).code() == Code::plan_invalid);
  CHECK(world.run("A", make(survivors, {"A.second", "B.second", "bureau.second"})).code() ==
        Code::plan_invalid);
  make(survivors, three);
  CHECK(world.run("A", content).code() == Code::applied);
  const auto next = world.read<crypto::EpochRecord>(keys::epoch(Epoch{1}));
  REQUIRE(next.has_value());
  CHECK(next->first_height == world.height().next());
  CHECK(next->validators == content.plan.validators);
  CHECK(world.read<NodeState>(keys::node(chain.validator(1)))->duty == NodeDuty::observes);
  CHECK(world.read<NodeState>(keys::node(chain.validator(2)))->duty == NodeDuty::votes);
  // The epoch has ended: a second plan of it comes too late.
  CHECK(world.run("A", content).code() == Code::plan_invalid);
}

TEST_CASE("members: a security administrator enrols and suspends", "[governance]") {
  Consortium chain;
  World& world = chain.world;
  const ledger::Member person = doctor(700);
  CHECK(world.run("A.doctor", MembershipEnrolMember{{}, person}).code() == Code::role_not_allowed);
  REQUIRE(world.run("A.second", MembershipEnrolMember{{}, person}).applied());
  const auto known = find_member(world.state(), person.signing_key);
  REQUIRE(known.has_value());
  CHECK(known->institution == world.institution("A"));
  CHECK(world.run("A.second", MembershipEnrolMember{{}, person}).code() == Code::member_exists);
  ledger::Member other = doctor(710);
  other.signing_key = person.signing_key;
  CHECK(world.run("B.second", MembershipEnrolMember{{}, other}).code() == Code::key_taken);
  other = doctor(710);
  other.roles = {Role::system_admin, Role::audit_admin};
  CHECK(world.run("A.second", MembershipEnrolMember{{}, other}).code() ==
        Code::administrator_roles);
  other.roles = {Role::clinician};
  other.valid_to = world.now;
  CHECK(world.run("A.second", MembershipEnrolMember{{}, other}).code() == Code::change_invalid);

  REQUIRE(
      world.run("A.second", MembershipSuspendMember{{}, world.actor("A.doctor").member}).applied());
  CHECK(world.run("A.doctor", MembershipApprove{{}, {}}).code() == Code::sender_not_valid);
  CHECK(world.run("A.second", MembershipSuspendMember{{}, world.actor("B.doctor").member}).code() ==
        Code::member_unknown);
  CHECK(world.run("A.second", MembershipSuspendMember{{}, world.actor("A.second").member}).code() ==
        Code::last_security_admin);
}

TEST_CASE("members: a suspended vault takes no record", "[governance]") {
  Consortium chain;
  World& world = chain.world;
  RecordsRegister record;
  record.record = {make_id<RecordId>(1), 1};
  record.subject.value = make_id<Pseudonym>(1);
  record.commitment = make_id<Commitment>(1);
  record.vault = world.vault("A");
  REQUIRE(world.run("A", record).applied());
  REQUIRE(world.run("A.second", MembershipSuspendMember{{}, world.vault("A")}).applied());
  record.record = {make_id<RecordId>(2), 1};
  CHECK(world.run("A", record).code() == Code::vault_unknown);
}

TEST_CASE("members: an old key ends after ten minutes, a stolen one at once", "[governance]") {
  Consortium chain;
  World& world = chain.world;
  const auto rotation = [&](const std::string& name, std::uint64_t n, bool stolen) {
    const ledger::Member keys = doctor(n);
    return MembershipRotateKey{
        {}, world.actor(name).member, keys.signing_key, keys.encryption_key, stolen};
  };
  REQUIRE(world.run("A.second", rotation("A.doctor", 600, false)).applied());
  const RunOutcome soon = world.run("A.doctor", MembershipApprove{{}, {}});
  CHECK(soon.code() == Code::role_not_allowed);  // the key still counts
  world.advance(11 * kMinute);
  CHECK(world.run("A.doctor", MembershipApprove{{}, {}}).code() == Code::sender_not_valid);
  REQUIRE(world.run("A.second", rotation("A.adjuster", 610, true)).applied());
  CHECK(world.run("A.adjuster", MembershipApprove{{}, {}}).code() == Code::sender_not_valid);
  const auto now_known =
      find_member(world.state(), world.institution("A"), world.actor("A.doctor").member);
  REQUIRE(now_known.has_value());
  CHECK(now_known->member.signing_key == key_of(601));
  // The key of the last security administrator is lost: the others give it a new one.
  GovernanceChanges change;
  const ledger::Member keys = doctor(620);
  change.member_keys = {{world.institution("Y"), world.actor("Y.second").member, keys.signing_key,
                         keys.encryption_key}};
  REQUIRE(chain.decide(change).applied());
  CHECK(world.run("Y.second", MembershipApprove{{}, {}}).code() == Code::sender_not_valid);
}

TEST_CASE("members: since protocol version 3 a suspension ends the old key too", "[governance]") {
  for (const auto& [version, code] : {std::pair{std::uint16_t{2}, Code::role_not_allowed},
                                      std::pair{std::uint16_t{3}, Code::sender_not_valid}}) {
    Consortium chain(version);
    World& world = chain.world;
    const MemberId id = world.actor("A.doctor").member;
    const ledger::Member keys = doctor(600);
    const MembershipRotateKey rotation{{}, id, keys.signing_key, keys.encryption_key, false};
    REQUIRE(world.run("A.second", rotation).applied());
    CHECK(world.run("A.doctor", MembershipApprove{{}, {}}).code() == Code::role_not_allowed);
    REQUIRE(world.run("A.second", MembershipSuspendMember{{}, id}).applied());
    CHECK(world.run("A.doctor", MembershipApprove{{}, {}}).code() == code);
  }
}

TEST_CASE("protocol version 1 becomes 2 with enough signatures, and knows no other vote",
          "[governance]") {
  Consortium chain(1);
  World& world = chain.world;
  CHECK(chain.propose(with_parameter(ParameterId::insurer_pay_ms, kDay)).code() ==
        Code::kind_reserved);
  CHECK(world.run("A.second", MembershipWithdraw{{}, {}}).code() == Code::kind_unknown);
  VersionSwitch content{{}, 2, world.now + kDay, {}};
  const Hash body = version_switch_hash(content);
  const auto sign = [&](const std::string& name) {
    const Actor& actor = world.actor(name);
    content.signatures.push_back(
        {actor.key, actor.signer->sign_object(crypto::ObjectType::governance, world.chain_id(),
                                              Epoch{0}, body)});
    std::sort(content.signatures.begin(), content.signatures.end());
  };
  sign("A.second");
  sign("B.second");
  CHECK(world.run("A.second", content).code() == Code::kind_reserved);
  auto wrong = content;
  sign("X.second");
  wrong.signatures.push_back(wrong.signatures.back());
  wrong.signatures.back().key = world.actor("Y.second").key;
  std::sort(wrong.signatures.begin(), wrong.signatures.end());
  CHECK(world.run("A.second", wrong).code() == Code::kind_reserved);
  REQUIRE(world.run("A", content).applied());
  CHECK(world.run("A", content).code() == Code::kind_reserved);  // pending
  CHECK_FALSE(world.state().read(keys::governance()).has_value());
  chain.begin_epoch();
  CHECK(world.epoch().protocol_version == 2);
  CHECK(world.epoch().parameters == default_parameters(2));
  CHECK(read_nodes(world.genesis(), world.state()).size() == 4);
  CHECK(chain.decide(with_parameter(ParameterId::insurer_pay_ms, kDay)).applied());
}

TEST_CASE("governance: version 3 refuses the harmful proposals that version 2 takes",
          "[governance]") {
  Consortium old(2);
  Consortium chain(3);
  const auto id = [&](const char* name) { return chain.world.institution(name); };
  const auto refused = [&](const GovernanceChanges& changes) {
    CHECK(old.propose(changes).applied());
    return chain.propose(changes).code();
  };
  GovernanceChanges change;
  for (const char* address : {"::1:7100", "a b:7100", "[]:7100", "[name]:7100"}) {
    change.nodes_changed = {{chain.validator(1), address, true}};
    CHECK(refused(change) == Code::change_invalid);
  }
  change.nodes_changed = {{chain.validator(1), "[::1]:7100", false}};
  CHECK(chain.propose(change).applied());
  change.nodes_removed = {chain.validator(1)};
  CHECK(refused(change) == Code::change_invalid);
  change = {};
  change.nodes_added = {{id("B"), node_of(800, false), chain.validator(1)},
                        {id("B"), node_of(801, false), chain.validator(1)}};
  CHECK(refused(change) == Code::change_invalid);
  change = {};
  change.standings = {{id("Y"), Standing::leaving}, {id("Y"), Standing::removed}};
  CHECK(refused(change) == Code::change_invalid);
  change = {};
  for (const char* name : {"A", "B", "X", "Y"}) {
    change.standings.push_back({id(name), Standing::suspended});
  }
  CHECK(refused(change) == Code::no_validator_left);
  for (const std::uint64_t weight : {std::uint64_t{0}, std::uint64_t{12'500}, UINT64_MAX}) {
    CHECK(refused(with_parameter(ParameterId{1011}, weight)) == Code::change_invalid);
  }
  CHECK(refused(with_parameter(ParameterId::insurer_pay_ms, UINT64_MAX)) == Code::change_invalid);
  CHECK(chain.propose(with_parameter(ParameterId::pseudonym_key_years, 0)).code() ==
        Code::change_invalid);
  change = {};
  change.nodes_added = {{id("B"), node_of(800, true), chain.validator(1)}};
  REQUIRE(old.decide(change).applied());
  REQUIRE(chain.decide(change).applied());
  change.nodes_added[0].node = node_of(801, true);
  CHECK(refused(change) == Code::change_invalid);
  change.nodes_removed = {key_of(800)};
  CHECK(chain.propose(change).applied());
}

TEST_CASE("governance: one institution cannot fill the state with proposals", "[governance]") {
  Consortium chain(3);
  const auto change = with_parameter(ParameterId::insurer_pay_ms, kDay);
  const ProposalId applied = chain.decide(change).event<ProposalClosed>()->proposal;
  const ProposalId open = chain.proposed(change);
  for (int i = 0; i < 40; ++i) {
    REQUIRE(chain.world.run("A.second", MembershipWithdraw{{}, chain.proposed(change)}).applied());
  }
  for (std::uint32_t i = 1; i < kOpenProposalsMax; ++i) chain.proposed(change);
  CHECK(chain.propose(change).code() == Code::too_many_proposals);
  CHECK(chain.world.state().scan(keys::proposals(), {}, 99).size() == kRecentProposalsMax + 1);
  CHECK(chain.outcome(applied) == ProposalOutcome::applied);
  CHECK(chain.outcome(open) == ProposalOutcome::open);
  CHECK(chain.propose(change, "B").applied());
  chain.world.advance(kProposalLifeMs);
  CHECK(chain.propose(change).applied());
}

TEST_CASE("governance: in version 3 an emergency plan replaces a pending epoch", "[governance]") {
  for (const std::uint16_t version : {std::uint16_t{2}, std::uint16_t{3}}) {
    Consortium chain(version);
    World& world = chain.world;
    auto change = with_parameter(ParameterId::insurer_pay_ms, kDay);
    change.nodes_removed = {chain.validator(2), chain.validator(3)};
    REQUIRE(chain.decide(change).applied());
    MembershipEmergency content;
    content.plan = {
        {}, Epoch{}, world.height().next(), {}, {chain.validator(1), chain.validator(2)}};
    for (const char* name : {"A.second", "B.second", "X.second"}) {
      const Actor& actor = world.actor(name);
      content.signatures.push_back(
          {actor.key, actor.signer->sign_object(crypto::ObjectType::governance, world.chain_id(),
                                                Epoch{}, emergency_plan_hash(content.plan))});
    }
    std::sort(content.signatures.begin(), content.signatures.end());
    world.is_emergency = true;
    CHECK(world.run("A", content).code() == (version == 2 ? Code::change_pending : Code::applied));
    if (version == 2) continue;
    world.idle_block(1);
    CHECK(world.epoch().validators == content.plan.validators);
    CHECK(parameter(world.epoch(), ParameterId::insurer_pay_ms) == kDay);
    CHECK(world.read<NodeState>(keys::node(chain.validator(2))).value().duty == NodeDuty::votes);
    CHECK_FALSE(world.state().read(keys::node(chain.validator(3))).has_value());
  }
}

TEST_CASE("governance: one proposal admits 100 institutions", "[governance]") {
  Consortium chain(4);
  const GovernanceChanges city = admission(kInstitutionsAddedMax, 12);
  REQUIRE(encode(city).size() > 2 * ledger::kStateValueBytesMax);
  const ProposalId withdrawn = chain.proposed(city);
  REQUIRE(chain.world.run("A.second", MembershipWithdraw{{}, withdrawn}).applied());
  const ProposalId id = chain.proposed(city);
  CHECK_FALSE(find_proposal(chain.world.state(), withdrawn));
  CHECK_FALSE(chain.world.state().read(keys::proposal_part(withdrawn, 2)));
  REQUIRE(chain.approve(id, "B").applied());
  CHECK_FALSE(find_institution(chain.world.state(), city.added[0].id));
  // It does not wait for the pending epoch.
  REQUIRE(chain.decide(with_parameter(ParameterId::insurer_pay_ms, kDay)).applied());
  REQUIRE(chain.approve(id, "X").applied());
  for (const ledger::Institution& one : city.added) {
    CHECK(find_member(chain.world.state(), one.members.back().signing_key));
  }
  chain.proposed(with_parameter(ParameterId::insurer_pay_ms, 2 * kDay));
  CHECK((find_proposal(chain.world.state(), id).value().changes == city));
}

TEST_CASE("governance: many institutions join together or not at all", "[governance]") {
  Consortium chain(4);
  const GovernanceChanges both = admission(2);
  const auto code_after = [&](const auto& change) {
    GovernanceChanges changed = both;
    change(changed.added[1], changed);
    return chain.propose(changed).code();
  };
  const ledger::Institution& first = both.added[0];
  CHECK(code_after([&](auto& last, auto&) { last.id = first.id; }) == Code::institution_exists);
  CHECK(code_after([&](auto& last, auto&) { last.members = first.members; }) == Code::key_taken);
  CHECK(code_after([&](auto& last, auto&) { last.nodes[0].tls_pin = first.nodes[0].tls_pin; }) ==
        Code::key_taken);
  CHECK(code_after([](auto& last, auto&) { last.nodes[0].votes = true; }) == Code::change_invalid);
  CHECK(code_after([&](auto&, auto& all) { all.attestor_kinds = first.kinds; }) ==
        Code::change_invalid);
  CHECK(chain.propose(admission(kInstitutionsAddedMax, 14)).code() == Code::proposal_too_large);

  const ProposalId id = chain.proposed(both);
  REQUIRE(chain.approve(id, "B").applied());
  GovernanceChanges earlier;
  earlier.added = {both.added[1]};
  REQUIRE(chain.decide(earlier).applied());
  CHECK(chain.approve(id, "X").code() == Code::institution_exists);
  CHECK_FALSE(find_institution(chain.world.state(), first.id));
}

TEST_CASE("governance: many institutions need version 4, which a low weight limit does not stop",
          "[governance]") {
  Consortium chain(3);
  CHECK(chain.propose(admission(2)).code() == Code::content_malformed);
  GovernanceChanges checks;
  checks.key_checks = {{{}, {}}, {make_id<InstitutionId>(1), {}}};
  CHECK(chain.propose(checks).code() == Code::content_malformed);
  GovernanceChanges next = with_parameter(ParameterId::transaction_weight_max, 1'000);
  next.protocol_version = 4;
  REQUIRE(chain.decide(next).applied());
  chain.begin_epoch();
  CHECK(chain.propose(admission(kInstitutionsAddedMax, 10)).code() == Code::proposal_too_large);
  CHECK(chain.decide(admission(2)).applied());
}
