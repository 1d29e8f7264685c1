#include "replica/chain_clock.h"

#include "support/catch.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kNowMs = 1'700'000'000'000;
constexpr std::uint64_t kSecond = 1'000;
constexpr std::uint64_t kHour = 3'600'000;

/// The right time, and a clock of this machine that may be wrong.
struct Machine {
  std::uint64_t true_ms = kNowMs;
  std::int64_t wrong_ms = 0;

  TimeMs time() const { return {true_ms}; }
  ChainClock::Reading reading() const {
    return {{true_ms + static_cast<std::uint64_t>(wrong_ms)}, true_ms - kNowMs + 5'000};
  }
};

TEST_CASE("node: a clock that is behind the chain is named, until it is set", "[clock]") {
  Machine machine{.wrong_ms = -90'000};
  ChainClock clock(crypto::ConsensusKind::pbft);
  clock.begin({kNowMs - kHour}, machine.reading());
  CHECK_FALSE(clock.warning(machine.reading()));
  clock.on_block({machine.time(), machine.time()}, machine.reading());
  CHECK(clock.warning(machine.reading()) ==
        "this machine's clock is 90 s behind the chain; set it (NTP)");
  machine.true_ms += 24 * kHour;  // nobody writes
  CHECK(clock.warning(machine.reading()) ==
        "this machine's clock is 90 s behind the chain; set it (NTP)");
  machine.wrong_ms = 0;
  CHECK_FALSE(clock.warning(machine.reading()));
}

TEST_CASE("node: under Raft the leader's clock may be the wrong one", "[clock]") {
  const Machine machine{.wrong_ms = -90'000};
  ChainClock clock(crypto::ConsensusKind::raft);
  clock.on_block({machine.time(), machine.time()}, machine.reading());
  CHECK(clock.warning(machine.reading()) ==
        "this machine's clock is 90 s behind the chain; set it and that of the leader (NTP)");
}

TEST_CASE("node: blocks that are read late say nothing about the clock", "[clock]") {
  Machine machine;
  ChainClock clock(crypto::ConsensusKind::pbft);
  clock.begin({kNowMs - 24 * kHour}, machine.reading());
  const TimeMs old{kNowMs - 2 * kHour};
  clock.on_block({old, old}, machine.reading());
  CHECK_FALSE(clock.warning(machine.reading()));
}

TEST_CASE("node: a clock that is ahead is named by the node's own transactions", "[clock]") {
  Machine machine{.wrong_ms = 900'000};
  ChainClock clock(crypto::ConsensusKind::pbft);
  clock.begin({kNowMs - kHour}, machine.reading());
  const auto signed_at = machine.reading();
  machine.true_ms += kSecond;
  clock.on_block({machine.time(), machine.time()}, machine.reading());
  CHECK_FALSE(clock.warning(machine.reading()));  // the block may be an old one
  clock.on_own_transaction(signed_at);
  CHECK(clock.warning(machine.reading()) ==
        "this machine's clock is 15 min ahead of the chain; set it (NTP)");
  machine.wrong_ms = 0;
  CHECK_FALSE(clock.warning(machine.reading()));
  const auto signed_right = machine.reading();
  clock.on_block({machine.time(), machine.time()}, machine.reading());
  clock.on_own_transaction(signed_right);
  machine.wrong_ms = 900'000;  // set wrong again: the next transaction tells
  CHECK_FALSE(clock.warning(machine.reading()));
}

TEST_CASE("node: a chain whose time is ahead of all clocks is told from a wrong clock", "[clock]") {
  Machine machine{.wrong_ms = static_cast<std::int64_t>(8 * kHour)};
  ChainClock clock(crypto::ConsensusKind::pbft);
  clock.begin({kNowMs - kHour}, machine.reading());
  // All machines have the local time for UTC.
  const TimeMs ahead{machine.true_ms + 8 * kHour};
  clock.on_block({ahead, ahead}, machine.reading());
  CHECK_FALSE(clock.warning(machine.reading()));
  machine.wrong_ms = 0;
  const auto unsure = clock.warning(machine.reading());
  REQUIRE(unsure);
  CHECK(unsure->starts_with("the newest block is 8 h ahead of this machine's clock"));
  // The next block has the time of the one before; its proposer's clock is right by now.
  machine.true_ms += 30 * kSecond;
  clock.on_block({ahead, machine.time()}, machine.reading());
  const auto sure = clock.warning(machine.reading());
  REQUIRE(sure);
  CHECK(sure->starts_with("the chain's time is 8 h ahead"));
  machine.true_ms += 8 * kHour;
  CHECK_FALSE(clock.warning(machine.reading()));
}

TEST_CASE("node: at the start a newest block from the future is no proof of a wrong clock",
          "[clock]") {
  const Machine machine;
  ChainClock clock(crypto::ConsensusKind::pbft);
  clock.begin({kNowMs + 8 * kHour}, machine.reading());
  const auto unsure = clock.warning(machine.reading());
  REQUIRE(unsure);
  CHECK(unsure->starts_with("the newest block is 8 h ahead of this machine's clock"));
}

}  // namespace
}  // namespace baolian::node
