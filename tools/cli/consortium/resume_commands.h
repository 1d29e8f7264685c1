/// `node resume`, and the same command as `payment resume`.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

/// Requires: the groups `node` and `payment` exist.
void add_resume_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
