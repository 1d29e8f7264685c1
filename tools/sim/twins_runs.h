// Ranges of twins scenarios: figures, and one summary line.
#pragma once

#include "sim/faults/twins.h"
#include "sim/network_runs.h"

namespace baolian::sim_program {

// Plays the scenarios of `options.seeds`. Returns the exit code: 0 if nothing was violated.
int run_twins(const sim::TwinsConfig& config, const RunOptions& options);

}  // namespace baolian::sim_program
