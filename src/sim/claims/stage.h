/// The nodes of one run, with the time, network, checker and trace that they share.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "sim/checks/checker.h"
#include "sim/event_queue.h"
#include "sim/network.h"
#include "sim/sim_node.h"
#include "sim/trace.h"

namespace baolian::sim {

/// Threads: none. Ownership: not the world.
struct Stage {
  /// `prng` draws the faults of the network.
  Stage(const World& its_world, Prng prng, TraceOptions trace_options = {});
  Stage(const Stage&) = delete;
  Stage& operator=(const Stage&) = delete;

  /// One node for each of `options`, not started yet.
  void add_nodes(const std::vector<NodeOptions>& options, Prng& prng,
                 const crypto::Verifier& verifier = crypto::toy_verifier());
  /// Requires: the node runs.
  void crash(std::size_t index);
  /// Does nothing if the node runs, or after a violation.
  void restart(std::size_t index);
  /// Gives a valid transaction to a drawn node. A correct node must not refuse it; `what` names it
  /// in that report. Returns: the node, if it has the transaction now; null if it is unreachable or
  /// busy, so that the sender has to try again.
  const SimNode* submit(const node::SharedBytes& transaction, Prng& prng, const std::string& what);

  const World& world;
  EventQueue events;
  Checker checker;
  Trace trace;
  Network network;
  std::vector<std::unique_ptr<SimNode>> nodes;
  std::uint64_t crashes = 0;  ///< by crash()
};

}  // namespace baolian::sim
