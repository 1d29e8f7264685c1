/// Commands for what the console's counter and phone show.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

/// `stay`, `phone` and `my`.
void add_counter_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
