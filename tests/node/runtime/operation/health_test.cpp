#include "node/runtime/monitoring/health.h"

#include "node/runtime/operation/facts.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using test::healthy;

TEST_CASE("health: a node with a quorum in reach is ready and has no warning", "[operation]") {
  const NodeFacts facts = healthy();
  CHECK(judge(facts).is_ready);
  CHECK(judge(facts).reason == "ok");
  CHECK(obstacles(facts).empty());
  CHECK(approaching(facts, TimeMs{}).empty());
}

TEST_CASE("health: without a quorum the node is not ready, though peers are connected",
          "[operation]") {
  NodeFacts facts = healthy();
  facts.peers[0].is_connected = false;
  CHECK(judge(facts).is_ready);  // three of four suffice
  facts.peers[1].is_silent = true;
  const Health health = judge(facts);
  CHECK_FALSE(health.is_ready);
  CHECK(health.reason == "no_quorum");
  CHECK(health.message == "2 of 4 validators vote, 3 are needed");
  const auto warnings = obstacles(facts);
  REQUIRE(warnings.size() == 1);
  CHECK_THAT(warnings[0], Catch::EndsWith("Missing: Hospital A (not connected), Insurer A (does "
                                          "not answer)"));
}

TEST_CASE("health: a connected validator counts only if its vote counts", "[operation]") {
  NodeFacts facts = healthy();
  CHECK(voting_validators(facts) == 4);
  CHECK(reserve(facts) == 1);
  PeerFacts& peer = facts.peers[1];
  std::string why;
  SECTION("it has not answered yet") { peer.is_new = true, why = "has not answered yet"; }
  SECTION("it lost its log") { peer.is_refused = true, why = "needs a new key"; }
  SECTION("it says so") { peer.can_vote = false, why = "says that it cannot vote"; }
  SECTION("its clock is ahead") { peer.clock_ms = 20'000, why = "its clock is 20.0 s ahead"; }
  SECTION("its clock is behind") { peer.clock_ms = -600, why = "its clock is 0.6 s behind"; }
  SECTION("it lacks blocks") { peer.behind = 65, why = "65 blocks behind"; }
  CHECK(no_vote_because(facts, peer) == why);
  CHECK(voting_validators(facts) == 3);
  CHECK(reserve(facts) == 0);
  CHECK(judge(facts).is_ready);
  facts.peers[2].is_connected = false;
  CHECK(reachable_validators(facts) == 3);
  CHECK(judge(facts).reason == "no_quorum");
  CHECK_THAT(obstacles(facts).front(), Catch::Contains("Insurer A (" + why + ")"));
  facts.peers[1].votes = false;  // an observer is not missed
  CHECK(no_vote_because(facts, facts.peers[1]).empty());
}

TEST_CASE("health: a validator counts itself only if its own vote counts", "[operation]") {
  NodeFacts facts = healthy();
  facts.peers[0].is_connected = false;
  SECTION("it lost its log") { facts.vote_problem = "it needs a new key"; }
  SECTION("it has stopped") { facts.is_stopped = true; }
  SECTION("its clock is wrong") {
    for (PeerFacts& peer : facts.peers) peer.clock_ms = -20'000;
    CHECK(no_vote_because(facts) == "its clock is 20.0 s ahead");
  }
  CHECK(voting_validators(facts) == 2);
  CHECK_FALSE(judge(facts).is_ready);
}

TEST_CASE("health: a node catches up on a chain that is always a block ahead", "[operation]") {
  NodeFacts facts = healthy();
  CatchUp catch_up;
  const auto is_done_at = [&](std::uint64_t certified, std::uint64_t network) {
    facts.certified = Height{certified};
    facts.highest_seen = Height{network};
    return catch_up.is_done(facts);
  };
  CHECK_FALSE(is_done_at(1'000, 1'010));
  CHECK_FALSE(is_done_at(1'009, 1'012));
  CHECK(is_done_at(1'010, 1'013));
  CHECK(is_done_at(1'020, 1'021));
  CHECK_FALSE(is_done_at(1'020, 2'000));  // it was cut off
  CHECK_FALSE(is_done_at(1'990, 2'000));
  CHECK(is_done_at(2'000, 2'001));
  catch_up = {};
  CHECK_FALSE(is_done_at(2'000, 2'002));
  CHECK(is_done_at(2'000, 2'000));  // a new leader dropped the two proposals
}

TEST_CASE("health: Raft does not judge the time of its leader", "[operation]") {
  NodeFacts facts = healthy();
  facts.is_raft = true;
  facts.peers[1].clock_ms = 20'000;
  CHECK(voting_validators(facts) == 4);
}

TEST_CASE("health: validators that certify nothing are not ready", "[operation]") {
  NodeFacts facts = healthy();
  facts.uncertified_ms = kUncertifiedMaxMs - 1;
  CHECK(judge(facts).is_ready);
  facts.uncertified_ms = kUncertifiedMaxMs;
  CHECK(judge(facts).reason == "stalled");
}

TEST_CASE("health: a quorum that needs an old release is not ready", "[operation]") {
  NodeFacts facts = healthy();
  facts.peers[0].has_old_release = true;
  CHECK(judge(facts).is_ready);
  facts.peers[1].has_old_release = true;
  CHECK(judge(facts).reason == "old_releases");
}

TEST_CASE("health: an older chain needs an upgrade, unless this node is behind", "[operation]") {
  NodeFacts facts = healthy();
  facts.protocol_version = 3;
  CHECK(judge(facts).reason == "upgrade_required");
  CHECK(follows_chain(judge(facts)));
  facts.highest_seen = Height{facts.certified.value + kHeightsBehindMax + 1};
  CHECK(judge(facts).reason == "behind");
}

TEST_CASE("health: without a leader the node is not ready after some seconds", "[operation]") {
  NodeFacts facts = healthy();
  facts.leader.clear();
  CHECK_FALSE(knows_leader(facts));
  facts.leaderless_ms = kLeaderlessMaxMs - 1;
  CHECK(judge(facts).is_ready);
  facts.leaderless_ms = kLeaderlessMaxMs;
  CHECK(judge(facts).reason == "no_leader");
  CHECK_THAT(obstacles(facts).front(), Catch::StartsWith("no leader"));
  // An observer, or a validator that must not vote, believes more than may lie.
  facts.vote_problem = "it needs a new key";
  CHECK(knows_leader(facts));
  facts.peers[0].has_leader = facts.peers[1].has_leader = false;
  CHECK_FALSE(knows_leader(facts));
}

TEST_CASE("health: a validator that left the view alone knows that the others go on",
          "[operation]") {
  NodeFacts facts = healthy();
  facts.leader.clear();
  facts.is_active = false;
  CHECK(knows_leader(facts));
  facts.peers[0].has_leader = false;
  CHECK_FALSE(knows_leader(facts));
}

TEST_CASE("health: a node whose disk is full takes no claims", "[operation]") {
  NodeFacts facts = healthy();
  facts.disk.level = DiskGuard::Level::low;
  CHECK(judge(facts).is_ready);
  facts.disk.level = DiskGuard::Level::full;
  CHECK_FALSE(judge(facts).is_ready);
  CHECK(judge(facts).reason == "disk_full");
}

TEST_CASE("health: a node with a wrong clock is not ready", "[operation]") {
  NodeFacts facts = healthy();
  for (PeerFacts& peer : facts.peers) peer.clock_ms = 60'000;
  CHECK(judge(facts).is_ready);
  for (const std::int64_t apart : {60'001, -3'600'000}) {
    for (PeerFacts& peer : facts.peers) peer.clock_ms = apart;
    CHECK(judge(facts).reason == "clock");
    CHECK(follows_chain(judge(facts)));
  }
}

TEST_CASE("health: a hospital without pseudonym keys takes no claims", "[operation]") {
  NodeFacts facts = healthy();
  facts.lacks_keys = true;
  CHECK(judge(facts).reason == "no_keys");
}

TEST_CASE("health: a removed node is told so, not to check its network", "[operation]") {
  NodeFacts facts = healthy();
  for (PeerFacts& peer : facts.peers) peer.is_connected = false;
  facts.removed_by = "proposal 1f2e";
  CHECK(judge(facts).reason == "removed");
  CHECK(judge(facts).message == "this node was removed from the network by proposal 1f2e");
  CHECK(obstacles(facts) ==
        std::vector<std::string>{"removed: this node is not in the network since proposal 1f2e"});
}

TEST_CASE("health: an observer does not count itself among the validators", "[operation]") {
  NodeFacts facts = healthy();
  facts.is_validator = false;
  CHECK(judge(facts).is_ready);
  facts.peers[0].is_connected = false;
  CHECK(judge(facts).reason == "no_quorum");
}

TEST_CASE("health: a node that lacks many blocks is not ready", "[operation]") {
  NodeFacts facts = healthy();
  for (PeerFacts& peer : facts.peers) peer.height = Height{100 + kHeightsBehindMax};
  CHECK(judge(facts).is_ready);
  for (PeerFacts& peer : facts.peers) peer.height = Height{101 + kHeightsBehindMax};
  CHECK(judge(facts).reason == "behind");
  CHECK(heights_behind(facts) == kHeightsBehindMax + 1);
}

TEST_CASE("health: one validator that lies about its height changes nothing", "[operation]") {
  NodeFacts facts = healthy();
  facts.peers[0].height = Height{1'000'000'000};
  CHECK(heights_behind(facts) == 0);
  CHECK(judge(facts).is_ready);
}

TEST_CASE("health: a node that stopped or is joining says so first", "[operation]") {
  NodeFacts facts = healthy();
  facts.is_joining = true;
  CHECK(judge(facts).reason == "joining");
  facts.is_stopped = true;
  CHECK(judge(facts).reason == "stopped");
}

TEST_CASE("health: the clock that differs from most others is named", "[operation]") {
  NodeFacts facts = healthy();
  for (PeerFacts& peer : facts.peers) peer.clock_ms = -20'000;
  CHECK(own_clock_error_ms(facts) == 20'000);
  CHECK(obstacles(facts) ==
        std::vector<std::string>{"the clock of this machine is 20.0 s ahead of those of the other "
                                 "nodes; set it (NTP)"});
  for (PeerFacts& peer : facts.peers) peer.clock_ms = 200;
  CHECK(obstacles(facts).empty());
  for (PeerFacts& peer : facts.peers) peer.clock_ms = 0;
  facts.peers[2].clock_ms = -201;
  CHECK(obstacles(facts) ==
        std::vector<std::string>{"the clock of Insurer B is 0.2 s behind those of the other "
                                 "nodes; inform that institution"});
}

TEST_CASE("health: the clock of a peer counts only if this node needs it", "[operation]") {
  NodeFacts facts = healthy();
  facts.peers.push_back({.name = "Clinic", .address = "10.0.0.9:7100", .clock_ms = 5'000});
  CHECK(obstacles(facts).empty());
  facts.peers.back().duty = "partner";
  CHECK(obstacles(facts).size() == 1);
}

TEST_CASE("health: without evaluators a node follows the chain, but is not ready", "[operation]") {
  NodeFacts facts = healthy();
  facts.evaluators = {.places = 3, .answering = 2, .missing = "Bureau"};
  CHECK(judge(facts).is_ready);
  CHECK(evaluator_warning(facts.evaluators).has_value());
  SECTION("one answers") { facts.evaluators.answering = 1; }
  SECTION("they have no keys yet") { facts.evaluators.has_keys = false; }
  CHECK(judge(facts).reason == "no_evaluators");
  CHECK(follows_chain(judge(facts)));
}

TEST_CASE("health: two clocks do not tell which of them is wrong", "[operation]") {
  NodeFacts facts = healthy();
  facts.peers[0].clock_ms = 5'000;
  facts.peers[1].clock_ms.reset();
  facts.peers[2].clock_ms.reset();
  CHECK(obstacles(facts) ==
        std::vector<std::string>{
            "the clocks of this machine and of Hospital A differ by 5.0 s; check both (NTP)"});
}

TEST_CASE("health: a certificate is announced a month before it expires", "[operation]") {
  constexpr std::uint64_t kDay = 86'400'000;
  NodeFacts facts = healthy();
  facts.certificate = {TimeMs{10 * kDay}, TimeMs{100 * kDay}};
  CHECK(approaching(facts, TimeMs{70 * kDay}).empty());
  const auto soon = approaching(facts, TimeMs{71 * kDay});
  REQUIRE(soon.size() == 1);
  CHECK_THAT(soon[0], Catch::Contains("expires in 29 days"));
  const auto late = approaching(facts, TimeMs{100 * kDay});
  REQUIRE(late.size() == 1);
  CHECK_THAT(late[0], Catch::Contains("has expired"));
  const auto early = approaching(facts, TimeMs{9 * kDay});
  REQUIRE(early.size() == 1);
  CHECK_THAT(early[0], Catch::Contains("not valid yet: clients refuse it for another 24 h"));
}

}  // namespace
}  // namespace baolian::node
