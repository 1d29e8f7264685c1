#include "node/consortium/governance/proposal_check.h"

#include "contracts/parameters.h"
#include "node/runtime/founding/fixture.h"

namespace baolian::node {
namespace {

using namespace test;
using contracts::GovernanceChanges;
using contracts::NodeChange;

const PublicKey& node_of(std::size_t index) {
  return founders().files[index].card.institution.nodes.front().consensus_key;
}

Result<void> check(const GovernanceChanges& changes) {
  static const ledger::Genesis genesis = build_genesis(founders().cards(), {}).value();
  return check_proposal(changes, genesis.epoch);
}

contracts::NodeAddition replacement_of(const PublicKey& old, std::uint8_t number) {
  contracts::NodeAddition out;
  out.node.consensus_key.bytes[1] = number;
  out.node.address = "192.0.2.1:7100";
  out.replaces = old;
  return out;
}

TEST_CASE("a proposal names each node once", "[governance]") {
  GovernanceChanges changes;
  changes.nodes_changed = {NodeChange{node_of(kHospitalA), "192.0.2.1:7100", false}};
  CHECK(check(changes).has_value());
  changes.nodes_removed = {node_of(kHospitalB)};
  CHECK(check(changes).has_value());
  changes.nodes_removed = {node_of(kHospitalA)};
  REQUIRE_FALSE(check(changes).has_value());
  CHECK_THAT(check(changes).error().context, Catch::Contains("named twice"));

  GovernanceChanges replaced;
  replaced.nodes_added = {replacement_of(node_of(kHospitalA), 1)};
  CHECK(check(replaced).has_value());
  replaced.nodes_added.push_back(replacement_of(node_of(kHospitalA), 2));
  CHECK_FALSE(check(replaced).has_value());
}

TEST_CASE("a proposal asks for no rules that this program lacks", "[governance]") {
  GovernanceChanges changes;
  changes.protocol_version = crypto::kProtocolVersionMax + 1;
  REQUIRE_FALSE(check(changes).has_value());
  CHECK_THAT(check(changes).error().context, Catch::Contains("lacks the rules"));
}

TEST_CASE("two proposals must do no harm together", "[governance]") {
  const auto fit = [](const GovernanceChanges& a, const GovernanceChanges& b) {
    crypto::EpochRecord epoch = build_genesis(founders().cards(), {}).value().epoch;
    REQUIRE(check(a).has_value());
    return check_together(a, b, epoch).has_value();
  };
  GovernanceChanges first, second;
  first.nodes_added = {replacement_of(node_of(kHospitalA), 1)};
  second.nodes_added = {replacement_of(node_of(kHospitalA), 2)};
  CHECK_FALSE(fit(first, second));
  second.nodes_added = {replacement_of(node_of(kHospitalB), 2)};
  CHECK(fit(first, second));

  constexpr std::uint16_t kWeightOfPropose = 1010;
  constexpr auto kWeightMax =
      static_cast<std::uint16_t>(contracts::ParameterId::transaction_weight_max);
  GovernanceChanges limit, weight;
  limit.parameters = {{kWeightMax, 7000}};
  weight.parameters = {{kWeightOfPropose, 8000}};
  CHECK_FALSE(fit(limit, weight));
  CHECK_FALSE(fit(weight, limit));
  limit.parameters = {{kWeightMax, 9000}};
  CHECK(fit(limit, weight));
}

TEST_CASE("a proposal names each institution once", "[governance]") {
  GovernanceChanges changes;
  const InstitutionId& insurer = founders().files[kHospitalB].card.institution.id;
  changes.standings = {{insurer, contracts::Standing::leaving}};
  CHECK(check(changes).has_value());
  changes.standings.push_back({insurer, contracts::Standing::removed});
  REQUIRE_FALSE(check(changes).has_value());
  CHECK_THAT(check(changes).error().context, Catch::Contains("named twice"));
}

TEST_CASE("a proposal has only addresses that nodes can use", "[governance]") {
  const auto moved_to = [](const std::string& address) {
    GovernanceChanges changes;
    changes.nodes_changed = {NodeChange{node_of(kHospitalA), address, true}};
    return check(changes).has_value();
  };
  for (const char* good : {"192.0.2.1:7100", "node.example:443", "[2001:db8::1]:7100"}) {
    CHECK(moved_to(good));
  }
  for (const char* bad : {"::1:7100", "2001:db8::1:7100", "[node.example:7100]:7100", "192.0.2.1",
                          "https://node.example:7100", "node example:7100", "node.example:0", ""}) {
    INFO(bad);
    CHECK_FALSE(moved_to(bad));
  }
}

TEST_CASE("a proposal leaves later proposals possible", "[governance]") {
  const auto with = [](std::uint16_t id, std::uint64_t value) {
    GovernanceChanges changes;
    changes.parameters = {{id, value}};
    // From version 3 on, the chain itself refuses such weights.
    crypto::EpochRecord epoch = build_genesis(founders().cards(), {}).value().epoch;
    epoch.protocol_version = 2;
    epoch.parameters = contracts::default_parameters(2);
    return check_proposal(changes, epoch);
  };
  const auto limit = static_cast<std::uint16_t>(contracts::ParameterId::transaction_weight_max);
  constexpr std::uint16_t kWeightOfPropose = 1010;
  CHECK(with(static_cast<std::uint16_t>(contracts::ParameterId::insurer_decide_ms), 10'000)
            .has_value());
  CHECK_FALSE(with(limit, 1).has_value());
  CHECK(with(kWeightOfPropose, 500).has_value());
  const auto refused = with(kWeightOfPropose, 12'500);
  REQUIRE_FALSE(refused.has_value());
  CHECK_THAT(refused.error().context, Catch::Contains("no proposal"));
  // With less than the operation writes, no vote could change it back.
  const auto too_small = with(kWeightOfPropose, 1);
  REQUIRE_FALSE(too_small.has_value());
  CHECK_THAT(too_small.error().context, Catch::Contains("always refuse"));
  const auto no_sweep = with(limit, 6'000);
  REQUIRE_FALSE(no_sweep.has_value());
  CHECK_THAT(no_sweep.error().context, Catch::Contains("at least 6001"));
  CHECK(with(limit, 6'001).has_value());
}

TEST_CASE("a proposal gives no step of a claim less than ten seconds", "[governance]") {
  const auto sets = [](contracts::ParameterId id, std::uint64_t value) {
    GovernanceChanges changes;
    changes.parameters = {{static_cast<std::uint16_t>(id), value}};
    return check(changes).has_value();
  };
  CHECK_FALSE(sets(contracts::ParameterId::grant_automatic_ms, 0));
  CHECK_FALSE(sets(contracts::ParameterId::insurer_decide_ms, 120));
  CHECK(sets(contracts::ParameterId::grant_automatic_ms, 10'000));
  CHECK(sets(contracts::ParameterId::approval_percent, 60));
  CHECK(sets(contracts::ParameterId::cover_days_min, 366));
  CHECK_FALSE(sets(contracts::ParameterId::cover_days_min, 367));
  // Deadlines would begin again at zero and be over at once.
  CHECK_FALSE(sets(contracts::ParameterId::countersign_silence_ms, UINT64_MAX));
  CHECK(sets(contracts::ParameterId::countersign_silence_ms, 3'000'000'000'000));
}

}  // namespace
}  // namespace baolian::node
