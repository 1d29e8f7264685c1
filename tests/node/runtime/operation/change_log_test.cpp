#include "node/runtime/monitoring/change_log.h"

#include "node/runtime/operation/facts.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using test::healthy;
using Lines = std::vector<std::string>;

constexpr std::uint64_t kStart = 1'000'000;
const Lines kReady = {"ready: this node follows the chain and enough validators vote"};

TEST_CASE("log: a healthy node is reported once and then silent", "[operation]") {
  ChangeLog log(kStart);
  CHECK(log.look(healthy(), kStart) == kReady);
  for (std::uint64_t s = 1; s < 100; ++s) CHECK(log.look(healthy(), kStart + s * 1'000).empty());
}

TEST_CASE("log: what is missing while a node starts is reported after ten seconds", "[operation]") {
  ChangeLog log(kStart);
  NodeFacts facts = healthy();
  for (PeerFacts& peer : facts.peers) peer.is_connected = false;
  facts.peers[0].problem = "cannot connect: Connection refused";
  CHECK(log.look(facts, kStart).empty());
  const Lines lines = log.look(facts, kStart + ChangeLog::kStartMs);
  REQUIRE(lines.size() == 3);
  CHECK(lines[0] ==
        "not connected to Hospital A (10.0.0.1:7100): cannot connect: Connection refused");
  CHECK(lines[2] == "not connected to Insurer B (10.0.0.3:7100)");
}

TEST_CASE("log: a peer that is lost and back", "[operation]") {
  ChangeLog log(kStart);
  NodeFacts facts = healthy();
  log.look(facts, kStart);
  facts.peers[2].is_silent = true;
  CHECK(log.look(facts, kStart + 20'000) ==
        Lines{"lost Insurer B (10.0.0.3:7100): connected, but it does not answer"});
  CHECK(log.look(facts, kStart + 21'000).empty());
  facts.peers[2].is_silent = false;
  CHECK(log.look(facts, kStart + 65'000) == Lines{"Insurer B is back after 45 s"});
}

TEST_CASE("log: a node that is listed with its old and new key is not lost", "[operation]") {
  NodeFacts facts = healthy();
  ChangeLog log(kStart);
  log.look(facts, kStart + 20'000);
  facts.peers.push_back(facts.peers.front());
  facts.peers.back().is_connected = false;  // its new key does not answer yet
  CHECK(log.look(facts, kStart + 21'000).empty());
  CHECK(log.look(facts, kStart + 22'000).empty());
}

TEST_CASE("log: a node that falls behind and catches up", "[operation]") {
  ChangeLog log(kStart);
  NodeFacts facts = healthy();
  log.look(facts, kStart);
  facts.highest_seen = Height{1'100};
  CHECK(log.look(facts, kStart + 20'000) ==
        Lines{"not ready: this node is 1000 blocks behind the others"});
  CHECK(log.look(healthy(), kStart + 30'000) == kReady);
}

TEST_CASE("log: a change of the leader", "[operation]") {
  ChangeLog log(kStart);
  NodeFacts facts = healthy();
  log.look(facts, kStart);
  facts.is_active = false;
  facts.leader.clear();
  CHECK(log.look(facts, kStart + 20'000).empty());  // most changes end within a second
  CHECK(log.look(facts, kStart + 22'000) ==
        Lines{"view 0 has ended: the validators choose another leader"});
  CHECK(log.look(facts, kStart + 23'000).empty());
  facts.is_active = true;
  facts.view = 2;
  facts.leader = "Insurer A";
  CHECK(log.look(facts, kStart + 24'000) ==
        Lines{"view 2: Insurer A leads now; before: Hospital A"});
  CHECK(log.view_changes() == 2);
  CHECK(log.look(facts, kStart + 25'000).empty());
}

TEST_CASE("log: a warning is over when it has gone, not when its details change", "[operation]") {
  WarningLog log;
  const std::string one = "refused by others: the nodes of A know this one";
  const std::string two = "refused by others: the nodes of A, B know this one";
  using Told = std::vector<WarningLog::Line>;
  CHECK(log.look({one}, 0) == Told{{one}});
  CHECK(log.look({one}, 1'000).empty());
  CHECK(log.look({two}, 2'000) == Told{{two}});
  CHECK(log.look({two}, 2'000 + WarningLog::kAgainMs) == Told{{two}});
  CHECK(log.look({}, 4'000'000) == Told{{"over: " + two, true}});
  CHECK(log.look({"the disk of /a has 30 MiB left"}, 0).size() == 1);
  CHECK(log.look({"the disk of /a has 29 MiB left"}, 1).empty());
}

TEST_CASE("log: terms without a leader count as changes", "[operation]") {
  ChangeLog log(kStart);
  NodeFacts facts = healthy();
  facts.is_raft = true;
  log.look(facts, kStart);
  facts.leader.clear();
  for (facts.view = 1; facts.view < 9; ++facts.view) log.look(facts, kStart + facts.view * 1'000);
  CHECK(log.view_changes() == 8);
}

}  // namespace
}  // namespace baolian::node
