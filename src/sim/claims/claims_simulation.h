/// Simulates claims from report to payment on complete simulated nodes with faults; some parties
/// misbehave (docs/dev/testing.md). Wall-clock time leaps by days between the rounds, so that
/// deadlines can pass without simulating events.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "sim/claims/claim_wire.h"

namespace baolian::sim {

struct ClaimsConfig {
  std::uint64_t seed = 1;
  std::optional<ClaimStrategy> only{};  ///< nullopt: each person's strategy is drawn
  std::size_t persons = 4;
  std::uint64_t safety_ms = 5'000;         ///< virtual time with faults, in each round
  std::uint64_t liveness_ms_max = 60'000;  ///< limit for ending a round without faults
  SeededFault fault{SeededFault::none};    ///< to test the audit
  bool settles = false;  ///< a history of settlement_simulation.h; without `only` and `fault`
  std::uint16_t protocol_version = 4;  ///< if it settles
};

struct ClaimsReport {
  std::optional<std::string> violation;
  Hash trace_hash;  ///< hash of messages, executions, crashes and the parties' messages
  std::uint64_t height = 0;
  std::uint64_t virtual_ms = 0;  ///< simulated
  std::uint64_t leapt_ms = 0;    ///< skipped by leaps
  std::uint64_t crashes = 0;
  std::uint64_t claims = 0;
  std::uint64_t decisions = 0;
  std::uint64_t paid_minor = 0;
  std::uint64_t refused = 0;
  ClaimTally tally;
};

/// Runs one seed. The same config gives the same report, byte for byte.
ClaimsReport simulate_claims(const ClaimsConfig& config);

/// The command that repeats a run.
std::string repeating_command(const ClaimsConfig& config);
/// "wrong_accumulator 2, paid_twice 1; refused: stale_balance 1".
std::string tally_text(const ClaimTally& tally);

}  // namespace baolian::sim
