/// Commands of the claims desk: options of a claim, second signatures, and bulk work.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

/// Requires: the groups `claim`, `letter` and `payment` exist.
void add_desk_commands(CLI::App& app, Context& context);
/// Below `claim`: `changes` and `money-back`.
void add_correction_commands(CLI::App& claim_group, Context& context);

}  // namespace baolian::cli
