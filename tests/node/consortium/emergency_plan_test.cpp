#include <algorithm>

#include "node/consortium/maintenance/emergency.h"
#include "node/fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

struct Survivors {
  std::vector<std::shared_ptr<crypto::Signer>> keys;
  crypto::EpochRecord epoch;

  Survivors() {
    for (std::uint8_t n = 1; n <= 4; ++n) {
      std::array<std::uint8_t, 32> seed{n};
      keys.emplace_back(crypto::make_signer(crypto::Secret::copy_of(seed)));
    }
    const auto by_key = [](const auto& a, const auto& b) {
      return a->public_key() < b->public_key();
    };
    std::sort(keys.begin(), keys.end(), by_key);
    for (const auto& key : keys) epoch.validators.push_back(key->public_key());
  }

  SignedReport report(std::size_t i, std::uint64_t height, std::uint8_t block = 1) const {
    SurvivorReport out;
    out.epoch = epoch;
    out.node = keys[i]->public_key();
    out.name = "institution " + std::to_string(i);
    out.height = Height{height};
    out.header_hash.bytes[0] = block;
    return sign_report(std::move(out), *keys[i]);
  }
};

std::string refusal(const Result<PlanFile>& made) {
  REQUIRE_FALSE(made.has_value());
  return made.error().context;
}

TEST_CASE("emergency: the highest executed block is the base of the plan", "[emergency]") {
  const Survivors four;
  const auto made = make_plan({four.report(2, 41, 7), four.report(0, 40)});
  REQUIRE(made.has_value());
  CHECK(made->content.plan.height == Height{42});
  CHECK(made->content.plan.parent_hash.bytes[0] == 7);
  CHECK(made->content.plan.validators ==
        std::vector{four.epoch.validators[0], four.epoch.validators[2]});
  CHECK(check_plan(*made).has_value());
  PlanFile changed = *made;
  changed.content.plan.height = Height{41};
  CHECK_FALSE(check_plan(changed).has_value());
}

TEST_CASE("emergency: reports that do not suffice or do not fit are refused", "[emergency]") {
  const Survivors four;
  CHECK(refusal(make_plan({})).find("none") != std::string::npos);
  CHECK(refusal(make_plan({four.report(0, 40)})).find("too few") != std::string::npos);
  CHECK(refusal(make_plan({four.report(0, 40), four.report(0, 40)})).find("two of") !=
        std::string::npos);
  CHECK(
      refusal(make_plan({four.report(0, 40, 1), four.report(1, 40, 2)})).find("different blocks") !=
      std::string::npos);
  SignedReport changed = four.report(1, 40);
  changed.report.height = Height{50};
  CHECK(refusal(make_plan({four.report(0, 40), changed})).find("changed") != std::string::npos);
  SignedReport other = four.report(1, 40);
  other.report.epoch.epoch = Epoch{1};
  CHECK(refusal(make_plan({four.report(0, 40), other})).find("another network or epoch") !=
        std::string::npos);
}

TEST_CASE("emergency: no validator gives up its vote for a plan that cannot exist", "[emergency]") {
  crypto::EpochRecord epoch = Survivors().epoch;
  CHECK(check_plan_possible(epoch, std::nullopt).has_value());
  crypto::EpochRecord next = epoch;
  next.first_height = Height{57};
  crypto::EpochRecord third = epoch;
  third.protocol_version = 3;
  CHECK(check_plan_possible(third, next).has_value());
  const auto pending = check_plan_possible(epoch, next);
  REQUIRE_FALSE(pending.has_value());
  CHECK_THAT(pending.error().context, Catch::Contains("begins with block 57"));
  epoch.validators.pop_back();
  epoch.consensus_kind = crypto::ConsensusKind::raft;
  const auto raft = check_plan_possible(epoch, std::nullopt);
  REQUIRE_FALSE(raft.has_value());
  CHECK_THAT(raft.error().context, Catch::Contains("needs 2 of 3 validators"));
}

TEST_CASE("emergency: a key signs one plan an epoch", "[emergency]") {
  const test::TemporaryDirectory directory;
  const std::string keystore = (directory.path / "node.keystore").string();
  contracts::EmergencyPlan plan;
  plan.height = Height{42};
  REQUIRE(bind_to_plan(keystore, plan).has_value());
  CHECK(bind_to_plan(keystore, plan).has_value());
  plan.height = Height{43};
  const auto second = bind_to_plan(keystore, plan);
  REQUIRE_FALSE(second.has_value());
  CHECK(second.error().code == Errc::already_exists);
  plan.epoch = Epoch{1};
  CHECK(bind_to_plan(keystore, plan).has_value());
  plan.epoch = Epoch{0};
  CHECK_FALSE(bind_to_plan(keystore, plan).has_value());
}

}  // namespace
}  // namespace baolian::node
