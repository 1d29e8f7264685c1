/// `baolian chain`: the chain explorer.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_chain_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
