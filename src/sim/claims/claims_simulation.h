/// Simulates settlements on complete nodes with faults: bills that change, patients at the counter,
/// three insurers of which some are silent or lie, and monthly accounts (docs/dev/simulator.md).
/// Wall-clock time leaps by days between the rounds.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "sim/claims/claim_wire.h"

namespace baolian::sim {

struct ClaimsConfig {
  std::uint64_t seed = 1;
  std::size_t persons = 4;
  std::uint64_t safety_ms = 5'000;         ///< virtual time with faults, in each round
  std::uint64_t liveness_ms_max = 60'000;  ///< limit for ending a round without faults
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
/// "bill_up 2, reversal 1; refused: stale_balance 1".
std::string tally_text(const ClaimTally& tally);

}  // namespace baolian::sim
