/// Twins (Bano, Sonnino, Chursin, Perelman, Li, Ching, Malkhi: "Twins: BFT Systems Made Robust",
/// OPODIS'21): a Byzantine validator consists of two instances of the correct engine with the same
/// key. Neither stops when it notices the other. Together they equivocate, forget and contradict
/// themselves in every way that correct code can, which covers most known attacks.
///
/// A scenario is a set of at most F validators with twins and, for each round, a partition of all
/// instances into at most three groups. Scenarios are numbered. A range of numbers gives distinct
/// scenarios, and a number reproduces its scenario.
///
/// With losses, every round also draws which votes do not reach each instance, by kind and by odd
/// and even heights. Only this produces batches that are prepared or committed at some instances,
/// and P with gaps.
///
/// The scenarios run engines only, not complete nodes: the disk syncs immediately, and execution
/// only hashes the batch. This allows thousands of times more scenarios in the same time. They
/// check safety but not liveness.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "consensus/engine.h"

namespace baolian::sim {

/// Messages that do not reach an instance in a round; bits of TwinsScenario::losses.
enum Loss : std::uint8_t {
  kLosesOddPrepares = 1,
  kLosesEvenPrepares = 2,
  kLosesCommits = 4,  ///< and the REPLYs, which may carry a CommitQC
  kIsMute = 8,        ///< none of its own messages reach others
};

struct TwinsConfig {
  std::size_t validators = 4;
  std::size_t rounds = 5;
  std::uint64_t round_ms = 600;  ///< about one view, with the short timers of these runs
  bool draws_losses = false;
};

struct TwinsScenario {
  std::uint64_t number = 0;
  std::vector<ValidatorIndex> twins;  ///< validators with twins; the second instances are numbered
                                      ///< after the first `validators` ones, in this order
  std::vector<std::vector<std::uint8_t>> partitions;  ///< group of each instance, by round
  std::vector<std::vector<std::uint8_t>> losses;      ///< Loss bits of each instance, by round
};

struct TwinsReport {
  std::optional<std::string> violation;
  std::uint64_t height = 0;  ///< highest executed by a correct instance
  std::uint64_t view = 0;    ///< highest entered by a correct instance
  std::uint64_t messages = 0;
  std::uint64_t evidence = 0;  ///< contradictions found by correct instances
};

/// Number of scenarios.
std::uint64_t twins_scenarios(const TwinsConfig& config);
/// The scenario of this number. Neighbouring numbers give very different scenarios.
/// Requires: number < twins_scenarios(config).
TwinsScenario twins_scenario(const TwinsConfig& config, std::uint64_t number);
/// Runs a scenario and checks agreement (I1), certificates (I1, I14), and that no correct instance
/// stops (I16) or is banned.
TwinsReport play_twins(const TwinsConfig& config, const TwinsScenario& scenario);
/// Describes a scenario in one line.
std::string describe(const TwinsScenario& scenario);

}  // namespace baolian::sim
