/// Settings that a run draws from its seed. Each run has its own mix of faults, load and machines
/// (swarm testing), so that rare combinations occur and frequent faults do not hide others.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/prng.h"
#include "sim/faults/byzantine.h"
#include "sim/network.h"
#include "sim/sim_node.h"
#include "sim/workload.h"

namespace baolian::sim {

/// One family of faults per field group. Periods are mean values; 0 means never.
struct FaultOptions {
  NetworkFaults network;
  std::uint64_t crash_every_ms = 0;
  std::uint64_t crash_primary_percent = 0;  ///< share of crashes that hit the primary of the view
  std::uint64_t down_ms_max = 2'000;
  std::uint64_t long_down_percent = 0;  ///< share of crashes after which the node stays down long
  std::uint64_t long_down_ms_max = 20'000;
  std::uint64_t partition_every_ms = 0;
  std::uint64_t partition_ms_max = 2'000;
  std::uint64_t freeze_every_ms = 0;
  std::uint64_t freeze_ms_max = 5'000;
  std::uint64_t clock_every_ms = 0;
  std::int64_t clock_jump_ms_max = 0;
  std::uint64_t transfer_every_ms = 0;    ///< Raft: asks the leader to hand over
  std::uint64_t lose_store_every_ms = 0;  ///< a node loses its chain but not its consensus log
  std::uint64_t power_cuts = 0;           ///< of all nodes together, in the safety phase
  std::uint64_t link_delay_ms_max = 0;    ///< some links have this delay for the whole safety phase
};

/// Conditions of a whole run.
enum class Conditions : std::uint8_t {
  stormy,  ///< a mix of faults, all of which end
  calm,    ///< only faults by Byzantine nodes: a primary stays until it is suspected
  /// Like stormy, but with initial timers shorter than a disk write; under Raft, shorter than a
  /// message's delay.
  impatient,
};
constexpr std::array<std::string_view, 3> enum_names(Conditions) {
  return {"stormy", "calm", "impatient"};
}

/// A Byzantine node.
struct ByzantineRole {
  EndpointId endpoint = 0;
  ByzantineKind kind{};
};

struct Swarm {
  Conditions conditions{};
  FaultOptions faults;
  std::vector<ByzantineRole> byzantine;  ///< at most F
  std::vector<EndpointId> away;  ///< lost in the liveness phase; with the Byzantine nodes at most F
  bool away_is_cut_off = false;  ///< true: they run, but are cut off from the network
  Workload::Options work;
  std::vector<NodeOptions> nodes;
  std::vector<PlannedChange> changes;  ///< of validators
};

struct SwarmLimits {
  std::size_t validators = 4;
  std::size_t observers = 1;
  DiskHonesty disk = DiskHonesty::honest;
  bool draws_byzantine = true;
  std::optional<ByzantineKind> byzantine;  ///< F nodes of this kind
  std::optional<std::size_t> epochs;       ///< number of validator changes, instead of a drawn one
  std::optional<Conditions> conditions;    ///< instead of drawn ones
  crypto::ConsensusKind consensus = crypto::ConsensusKind::pbft;
};

Swarm draw_swarm(Prng& prng, const SwarmLimits& limits);
/// Describes the settings in one line.
std::string describe(const Swarm& swarm);

}  // namespace baolian::sim
