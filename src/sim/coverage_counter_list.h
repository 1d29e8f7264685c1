/// Rare branches that a long simulation must have taken (`baolian-sim --require-probes`).
#pragma once

#include <array>
#include <vector>

#include "consensus/coverage_counters.h"
#include "crypto/validator_set.h"

namespace baolian::sim {

using consensus::CoverageCounter;

/// For Raft, which has no Byzantine nodes.
inline constexpr std::array kRaftProbes = {
    CoverageCounter::leader_elected,
    CoverageCounter::pre_vote_refused,
    CoverageCounter::entries_truncated,
    CoverageCounter::leader_stepped_down,
    CoverageCounter::leadership_transferred,
    CoverageCounter::entries_refused_by_mismatch,
    CoverageCounter::restart_above_view_0,
    CoverageCounter::block_taken,
    CoverageCounter::certified_above_executed,
    CoverageCounter::timers_shifted,
    CoverageCounter::log_cut,
    CoverageCounter::epoch_ended,
};

/// For PBFT: all counters except those of Raft, which are declared last.
inline std::vector<CoverageCounter> wanted_probes(crypto::ConsensusKind consensus) {
  if (consensus == crypto::ConsensusKind::raft) return {kRaftProbes.begin(), kRaftProbes.end()};
  std::vector<CoverageCounter> out;
  for (std::size_t i = 0; i < static_cast<std::size_t>(CoverageCounter::leader_elected); ++i) {
    out.push_back(static_cast<CoverageCounter>(i));
  }
  return out;
}

}  // namespace baolian::sim
