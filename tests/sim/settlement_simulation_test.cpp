#include <string>

#include "sim/claims/claims_simulation.h"
#include "support/catch.h"
#include "support/sanitized.h"

namespace baolian::sim {
namespace {

ClaimsConfig settlements(std::uint64_t seed, std::size_t persons) {
  return {.seed = seed, .persons = persons, .safety_ms = 2'000};
}

TEST_CASE("settlement sim: no grant depends on the order of events", "[sim][settlement]") {
  ClaimTally seen;
  std::uint64_t crashes = 0;
  for (std::uint64_t seed = 7; seed <= (kSanitized ? 7U : 10U); ++seed) {
    const ClaimsConfig config = settlements(seed, kSanitized ? 1 : 3);
    const ClaimsReport report = simulate_claims(config);
    INFO("repeat with: " << repeating_command(config));
    CHECK(report.violation.value_or("") == "");
    seen.add(report.tally);
    crashes += report.crashes;
  }
  if (kSanitized) return;
  CHECK(crashes > 0);
  for (std::size_t i = 0; i < enum_names(Occurrence{}).size(); ++i) {
    const auto what = static_cast<Occurrence>(i);
    INFO(enum_name(what) << " in: " << tally_text(seen));
    CHECK(seen.occurred.contains(what));
  }
}

TEST_CASE("settlement sim: the same seed twice gives the same trace", "[sim][settlement]") {
  if (kSanitized) return;
  const ClaimsReport first = simulate_claims(settlements(5, 1));
  CHECK(simulate_claims(settlements(5, 1)).trace_hash == first.trace_hash);
  CHECK(simulate_claims(settlements(6, 1)).trace_hash != first.trace_hash);
}

}  // namespace
}  // namespace baolian::sim
