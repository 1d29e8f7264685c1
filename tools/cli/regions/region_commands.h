/// `region`: the directory of regions, and the accounts between offices and hospitals.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_region_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
