/// One simulated run of a network, drawn from a seed: a phase with faults, then healing
/// (docs/dev/testing.md). Up to F nodes may be Byzantine for the whole run. In the second phase at
/// most F nodes in total are Byzantine or lost, and the others must make progress.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "consensus/coverage_counters.h"
#include "core/ids.h"
#include "sim/costs.h"
#include "sim/disk.h"
#include "sim/faults/byzantine.h"
#include "sim/faults/swarm.h"
#include "sim/trace.h"

namespace baolian::sim {

struct SimulationConfig {
  std::uint64_t seed = 1;
  std::size_t validators = 4;
  std::size_t observers = 1;
  crypto::ConsensusKind consensus = crypto::ConsensusKind::pbft;  ///< raft: no Byzantine nodes
  std::uint64_t safety_ms = 60'000;                               ///< virtual time with faults
  DiskHonesty disk = DiskHonesty::honest;    ///< lying: a seeded bug, to test the checker
  std::uint64_t liveness_ms_max = 60'000;    ///< virtual time in which all transactions must end
  bool draws_byzantine = true;               ///< false: all nodes are correct
  std::optional<ByzantineKind> byzantine{};  ///< F nodes of this kind instead of drawn ones
  std::optional<std::size_t> epochs{};       ///< changes of validators, instead of a drawn number
  std::optional<Conditions> conditions{};    ///< instead of drawn ones
  /// Cuts the power of this node at this step of its writes; 0: never.
  struct CutPoint {
    std::size_t node = 0;
    std::uint64_t step = 0;
  };
  CutPoint cut{};
  /// Institutions change the validators by votes, under protocol version 2.
  bool is_governed = false;
  /// With is_governed: after the faults, more validators are lost than the network tolerates.
  bool has_emergency = false;
  bool has_changing_signatures = false;
  bool counts_costs = false;  ///< in the phase with faults, which should then be calm
  TraceOptions trace{};
};

struct SimulationReport {
  std::optional<std::string> violation;
  Hash trace_hash;  ///< hash of every message, execution, crash and restart
  std::uint64_t steps = 0;
  std::uint64_t virtual_ms = 0;
  std::uint64_t height = 0;
  std::uint64_t highest_view = 0;
  std::uint64_t epoch = 0;  ///< newest fixed epoch
  std::uint64_t crashes = 0;
  std::uint64_t submitted = 0;
  std::uint64_t settled = 0;
  std::uint64_t applied_operations = 0;
  std::uint64_t bans = 0;                    ///< of Byzantine nodes by correct ones
  std::uint64_t healed_after_ms = 0;         ///< liveness phase until all transactions had ended
  consensus::ProbeCounts coverage_counters;  ///< of correct nodes
  Costs costs;                               ///< if they were counted
  std::uint64_t write_steps = 0;             ///< by the node that `cut` names
  std::string options;                       ///< the drawn settings as text
};

/// Runs one seed. The same config gives the same report, byte for byte.
SimulationReport simulate(const SimulationConfig& config);

/// The command that repeats a run.
std::string repeating_command(const SimulationConfig& config);

}  // namespace baolian::sim
