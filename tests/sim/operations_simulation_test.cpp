#include "sim/operations/operations_simulation.h"

#include "contracts/operation_kind.h"
#include "contracts/products/figures.h"
#include "sim/claims/policy_audit.h"
#include "sim/empty_state.h"
#include "support/catch.h"
#include "support/sanitized.h"

namespace baolian::sim {
namespace {

/// Under a sanitizer a seed takes ten times as long.
constexpr std::uint64_t kOperationSeeds = kSanitized ? 2 : 12;

TEST_CASE("operations sim: no operation meets a state that its rule does not expect",
          "[sim][operations]") {
  std::map<contracts::OperationKind, std::uint64_t> applied;
  for (std::uint64_t seed = 1; seed <= kOperationSeeds; ++seed) {
    const OperationsConfig config{.seed = seed, .blocks = 1'000};
    const OperationsReport report = simulate_operations(config);
    INFO("repeat with: " << repeating_command(config));
    CHECK(report.violation.value_or("") == "");
    for (const auto& [kind, count] : report.applied) applied[kind] += count;
  }
  if (kSanitized) return;
  for (const contracts::KindEntry& entry : contracts::operation_kinds()) {
    if (entry.availability == contracts::Availability::reserved) continue;
    if (entry.availability == contracts::Availability::since_4) continue;
    INFO(entry.name << ": " << applied[entry.kind] << " applied");
    CHECK(applied[entry.kind] > 0);
  }
}

TEST_CASE("operations sim: version 4, from the genesis and by a vote", "[sim][operations]") {
  std::uint64_t receipts = 0;
  std::uint64_t exports = 0;
  for (const std::uint64_t seed : {15U, 18U}) {
    const OperationsConfig config{.seed = seed, .blocks = 1'000};
    INFO("repeat with: " << repeating_command(config));
    OperationsReport report = simulate_operations(config);
    CHECK(report.violation.value_or("") == "");
    receipts += report.applied[contracts::OperationKind::records_erase_receipt];
    exports += report.applied[contracts::OperationKind::records_export];
  }
  CHECK(receipts > 0);
  CHECK(exports > 0);
}

TEST_CASE("operations sim: the audit of policies finds each broken rule", "[sim][policy_audit]") {
  namespace keys = contracts::keys;
  const EmptyState empty;
  ledger::StateOverlay state{empty};
  PolicyAudit audit;
  ledger::OperationLeaf leaf;
  leaf.receipt = encode(ledger::Receipt{});
  audit.learn(leaf, TimeMs{});
  const auto broken = [&] { return audit.check(state, 0).value_or("no").substr(0, 2); };

  contracts::PolicyState policy;
  policy.consent.purposes = {contracts::Purpose::hpaymt};
  policy.consent.classes = {contracts::RecordClass::bill};
  PolicyId id;
  state.write_as(keys::policy(id), policy);
  CHECK(broken() == "P2");
  state.write_as(keys::product_persons({}, 0, 0),
                 contracts::ProductPersons{{}, 0, 0, {{0, 1, 0}}, {}});
  CHECK(broken() == "no");
  contracts::ClaimState claim;
  claim.consent.bytes[0] = 1;
  claim.filed_at = TimeMs{1};
  state.write_as(keys::claim(ClaimId{}), claim);
  CHECK(broken() == "P5");
  state.write_as(keys::product_payouts({}, 0),
                 contracts::ProductPayouts{{}, 0, crypto::pedersen_h(), 1, 0, 0});
  CHECK(broken() == "P3");
  id.bytes[0] = 1;
  policy.phase = contracts::PolicyPhase::pending;
  state.write_as(keys::policy(id), policy);
  CHECK(broken() == "P1");
}

TEST_CASE("operations sim: a seed gives the same run each time", "[sim][operations]") {
  const OperationsConfig config{.seed = 7, .blocks = 200};
  const OperationsReport first = simulate_operations(config);
  CHECK(first.operations > 200);
  CHECK(simulate_operations(config).trace_hash == first.trace_hash);
  CHECK(simulate_operations({.seed = 8, .blocks = 200}).trace_hash != first.trace_hash);
}

}  // namespace
}  // namespace baolian::sim
