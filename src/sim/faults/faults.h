/// Executes the drawn faults: crashes, partitions, frozen processes, wrong clocks, power cuts.
/// Afterwards it heals the network, and a quorum must make progress.
#pragma once

#include <optional>
#include <vector>

#include "core/prng.h"
#include "sim/claims/stage.h"
#include "sim/faults/swarm.h"

namespace baolian::sim {

/// Threads: none. Ownership: none of its parameters.
class Faults {
 public:
  Faults(const Swarm& swarm, Stage& stage, Prng prng) : swarm_(swarm), stage_(stage), prng_(prng) {}

  /// Schedules the faults of the safety phase.
  void begin(std::uint64_t safety_ms);
  /// Ends all faults: every node except the lost ones is running, fast and reachable.
  void heal();
  bool is_away(EndpointId endpoint) const;

 private:
  using Way = void (Faults::*)();
  void plan(std::uint64_t every_ms, Way way);
  void crash_one();
  void crash(std::size_t index, std::uint64_t down_ms);
  void restart(std::size_t index);
  void power_cut();
  void lose_store();
  bool is_store_missing() const;
  bool has_last_copy(EndpointId index) const;
  void partition();
  void flap(const std::vector<bool>& side, int times);
  void isolate(EndpointId endpoint, bool both_ways);
  void bridge();
  void freeze_one();
  void move_clock();
  void transfer_leadership();
  /// The primary of the newest view that a correct node has entered.
  EndpointId primary() const;
  EndpointId any() { return static_cast<EndpointId>(prng_.below(stage_.nodes.size())); }

  const Swarm& swarm_;
  Stage& stage_;
  Prng prng_;
  bool healing_ = false;
  std::uint64_t partition_ = 0;  ///< the newest one; the end of an older one has no effect
  struct Missing {
    EndpointId index = 0;
    Height certified;  ///< certified height when the node lost its store
  };
  std::optional<Missing> missing_;  ///< the last node that lost its store
};

}  // namespace baolian::sim
