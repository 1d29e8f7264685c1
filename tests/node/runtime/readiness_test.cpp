#include "node/runtime/submit/readiness.h"

#include "ledger/fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::test::numbered;

const auto kSelf = numbered<InstitutionId>(1);
const auto kHospital = numbered<InstitutionId>(2);

/// An insurer's node at height 1,000 and what it sent.
struct Insurer {
  std::set<InstitutionId> connected;
  std::map<InstitutionId, net::Announcement> announcements;
  std::size_t questions = 0;
  Readiness readiness{kSelf,
                      {[this] { return connected; },
                       [this](const InstitutionId& to, const Bytes& message) {
                         REQUIRE(to == kHospital);
                         REQUIRE(message.front() == kReadinessQuestion);
                         ++questions;
                       },
                       [] { return Height{1'000}; }, [](const InstitutionId&) {},
                       [this] { return announcements; }}};

  void answer(std::uint64_t height, TimeMs now) {
    readiness.on_answer(kHospital, encode(ReadinessAnswer{{}, Height{height}}), now);
  }
};

TEST_CASE("a node without a standing link is not asked, and ready by the rosters",
          "[node][readiness]") {
  Insurer insurer;
  insurer.connected = {kHospital};
  const auto since_after = [&](bool is_caught_up, std::uint64_t now) {
    insurer.announcements[kHospital] = {4, is_caught_up};
    insurer.readiness.work(TimeMs{now});
    return insurer.readiness.since(kHospital);
  };
  CHECK(since_after(false, 10'000) == std::nullopt);
  CHECK(since_after(true, 11'000) == TimeMs{11'000});
  CHECK(since_after(true, 12'000) == TimeMs{11'000});
  CHECK(since_after(false, 13'000) == std::nullopt);  // a new process
  CHECK(insurer.readiness.protocol_version_max(kHospital) == 4);
  CHECK(insurer.questions == 0);
}

TEST_CASE("a node has caught up when it is close to the height that it was told",
          "[node][readiness]") {
  const std::uint64_t told = GENERATE(1'064U, 1'065U);
  Insurer insurer;
  insurer.connected = {kHospital};
  insurer.readiness.work(TimeMs{10'000});
  CHECK_FALSE(insurer.readiness.has_caught_up());
  insurer.answer(told, TimeMs{10'100});
  CHECK(insurer.readiness.has_caught_up() == (told == 1'064));
}

TEST_CASE("a node is ready when it is connected and has read the missed blocks",
          "[node][readiness]") {
  Insurer insurer;
  CHECK(insurer.readiness.since(kSelf) == TimeMs{});
  insurer.readiness.work(TimeMs{10'000});
  CHECK_FALSE(insurer.readiness.since(kHospital).has_value());
  CHECK(insurer.questions == 0);

  insurer.connected = {kHospital};
  insurer.readiness.work(TimeMs{20'000});
  CHECK(insurer.questions == 1);
  insurer.answer(17, TimeMs{20'100});  // days behind
  insurer.readiness.work(TimeMs{21'000});
  CHECK(insurer.questions == 2);
  CHECK_FALSE(insurer.readiness.since(kHospital).has_value());
  insurer.answer(990, TimeMs{21'200});
  CHECK(insurer.readiness.since(kHospital) == TimeMs{21'200});
  insurer.readiness.work(TimeMs{22'000});
  CHECK(insurer.questions == 2);
}

TEST_CASE("a node that was away is ready since its return", "[node][readiness]") {
  Insurer insurer;
  insurer.connected = {kHospital};
  insurer.readiness.work(TimeMs{1'000});
  insurer.answer(1'000, TimeMs{1'100});
  insurer.readiness.work(TimeMs{2'000});
  insurer.connected.clear();
  insurer.readiness.work(TimeMs{3'000});
  CHECK_FALSE(insurer.readiness.since(kHospital).has_value());
  insurer.connected = {kHospital};
  insurer.readiness.work(TimeMs{4'000});
  insurer.answer(1'000, TimeMs{4'100});
  insurer.readiness.work(TimeMs{5'000});
  CHECK(insurer.readiness.since(kHospital) == TimeMs{4'100});
}

TEST_CASE("a connected node that does not answer is not ready", "[node][readiness]") {
  Insurer insurer;
  insurer.connected = {kHospital};
  insurer.readiness.work(TimeMs{1'000});
  insurer.readiness.work(TimeMs{600'000});
  CHECK_FALSE(insurer.readiness.since(kHospital).has_value());
}

TEST_CASE("a node whose link is broken is ready while it writes on the chain",
          "[node][readiness]") {
  constexpr std::uint64_t kMinute = 60'000;
  Insurer insurer;
  insurer.readiness.work(TimeMs{2 * kMinute});
  insurer.readiness.on_written(kHospital, TimeMs{3 * kMinute});  // just before it was lost
  insurer.readiness.work(TimeMs{4 * kMinute});
  CHECK_FALSE(insurer.readiness.since(kHospital).has_value());
  insurer.readiness.on_written(kHospital, TimeMs{10 * kMinute});
  insurer.readiness.work(TimeMs{10 * kMinute});
  CHECK(insurer.readiness.since(kHospital) == TimeMs{10 * kMinute});
  insurer.readiness.work(TimeMs{20 * kMinute});  // it writes no more
  CHECK_FALSE(insurer.readiness.since(kHospital).has_value());
}

TEST_CASE("a node that never connected is away since this one started", "[node][readiness]") {
  constexpr std::uint64_t kMinute = 60'000;
  Insurer insurer;
  insurer.readiness.work(TimeMs{kMinute});
  insurer.readiness.on_written(kHospital, TimeMs{11 * kMinute});
  insurer.readiness.work(TimeMs{11 * kMinute});
  CHECK(insurer.readiness.since(kHospital) == TimeMs{11 * kMinute});
}

}  // namespace
}  // namespace baolian::node
