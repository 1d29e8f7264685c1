#include "node/runtime/monitoring/peer_reports.h"

#include <deque>

#include "support/catch.h"

namespace baolian::node {
namespace {

constexpr ReplicaId kHere = 1;
constexpr ReplicaId kThere = 2;

/// Two nodes with clocks of their own, and a line between them that takes time.
class Pair {
 public:
  std::uint64_t now_ms = 1'700'000'000'000;
  std::int64_t here_wrong_ms = 0;
  std::int64_t there_wrong_ms = 0;
  std::uint64_t line_ms = 10;
  bool is_cut = false;
  std::size_t sent = 0;
  PeerReports here = node(kThere, here_wrong_ms, 0);
  PeerReports there = node(kHere, there_wrong_ms, 77'000);

  /// Delivers everything that is on its way.
  void deliver() {
    while (!line_.empty()) {
      const auto [to, message] = line_.front();
      line_.pop_front();
      now_ms += line_ms;
      if (to == kHere) {
        CHECK(here.on_message(kThere, message));
      } else {
        CHECK(there.on_message(kHere, message));
      }
    }
  }
  void ask() {
    now_ms += PeerReports::kAskEveryMs;
    here.ask_if_due(kThere);
    deliver();
  }

 private:
  PeerReports node(ReplicaId other, const std::int64_t& wrong_ms, std::uint64_t steady_from) {
    return PeerReports({[this](ReplicaId to, Bytes message) {
                          ++sent;
                          if (!is_cut) line_.emplace_back(to, std::move(message));
                        },
                        [this, &wrong_ms, steady_from] {
                          return PeerReports::Reading{
                              TimeMs{now_ms + static_cast<std::uint64_t>(wrong_ms)},
                              now_ms - 1'600'000'000'000 + steady_from};
                        },
                        [other] { return Height{other == kThere ? 5U : 9U}; }, "0.1.0 (abc)"});
  }
  std::deque<std::pair<ReplicaId, Bytes>> line_;
};

TEST_CASE("peers: clock, height and version of another node", "[operation]") {
  Pair pair;
  pair.there_wrong_ms = 5'000;
  CHECK_FALSE(pair.here.report(kThere));
  pair.ask();
  const auto report = pair.here.report(kThere);
  REQUIRE(report);
  CHECK(report->height == Height{9});
  CHECK(report->program == "0.1.0 (abc)");
  CHECK_FALSE(report->is_silent);
  REQUIRE(report->clock_ms);
  CHECK(*report->clock_ms == 5'000 - 10);  // less what the exchange leaves open
}

TEST_CASE("peers: a validator says whether it votes, with each answer and when it changes",
          "[operation]") {
  Pair pair;
  pair.there.set_own({{}, true, true});
  CHECK(pair.here.is_new(kThere));
  pair.ask();
  CHECK_FALSE(pair.here.is_new(kThere));
  CHECK(pair.here.report(kThere)->voter == VoterReport{{}, true, true});
  pair.there.ask_if_due(kHere);
  pair.there.set_own({{}, false, true});
  pair.deliver();
  CHECK(pair.here.report(kThere)->voter == VoterReport{{}, false, true});
  const std::size_t sent = pair.sent;
  pair.there.set_own({{}, false, true});
  CHECK(pair.sent == sent);
}

TEST_CASE("peers: a program that never answers is not waited for", "[operation]") {
  Pair pair;
  pair.is_cut = true;
  pair.here.ask_if_due(kThere);
  CHECK(pair.here.is_new(kThere));
  pair.now_ms += PeerReports::kAskEveryMs;
  CHECK_FALSE(pair.here.is_new(kThere));
}

TEST_CASE("peers: a slow line is not taken for a wrong clock", "[operation]") {
  Pair pair;
  pair.line_ms = 900;
  pair.ask();
  CHECK(pair.here.report(kThere)->clock_ms == 0);
}

TEST_CASE("peers: both sides notice at once that a clock was set", "[operation]") {
  Pair pair;
  pair.here_wrong_ms = -90'000;
  pair.ask();
  pair.there.ask_if_due(kHere);
  pair.deliver();
  CHECK(*pair.here.report(kThere)->clock_ms > 89'000);
  CHECK(*pair.there.report(kHere)->clock_ms < -89'000);
  pair.now_ms += 1'500;
  pair.here_wrong_ms = 0;
  CHECK_FALSE(pair.here.report(kThere)->clock_ms);  // both clocks may have been set
  pair.here.ask_if_due(kThere);                     // before it is due
  pair.deliver();
  CHECK(pair.here.report(kThere)->clock_ms == 0);
  CHECK(pair.there.report(kHere)->clock_ms == 0);
}

TEST_CASE("peers: two nodes with a slow line do not ask each other without end", "[operation]") {
  Pair pair;
  pair.line_ms = 400;
  pair.ask();
  pair.there.ask_if_due(kHere);
  pair.deliver();
  pair.ask();
  CHECK(pair.sent < 20);
}

TEST_CASE("peers: who has answered and is cut off becomes silent", "[operation]") {
  Pair pair;
  pair.ask();
  pair.is_cut = true;
  for (int i = 0; i < 3; ++i) pair.ask();
  CHECK_FALSE(pair.here.report(kThere)->is_silent);
  pair.ask();
  CHECK(pair.here.report(kThere)->is_silent);
  pair.is_cut = false;
  pair.ask();
  CHECK_FALSE(pair.here.report(kThere)->is_silent);
  pair.here.forget(kThere);
  CHECK_FALSE(pair.here.report(kThere));
}

TEST_CASE("peers: other messages are left to others, malformed ones are dropped", "[operation]") {
  Pair pair;
  CHECK_FALSE(pair.here.on_message(kThere, Bytes{0xE0}));
  CHECK_FALSE(pair.here.on_message(kThere, Bytes{}));
  CHECK(pair.here.on_message(kThere, Bytes{kReportQuestion, 1}));
  CHECK(pair.here.on_message(kThere, Bytes{kReportAnswer}));
  CHECK(pair.here.on_message(kThere, Bytes{kVoterReport, 2}));
  CHECK(pair.sent == 0);
  CHECK_FALSE(pair.here.report(kThere));
}

}  // namespace
}  // namespace baolian::node
