#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

/// `product simulate`.
void add_simulate_command(CLI::App& product_group, Context& context);

}  // namespace baolian::cli
