/// `inbox`: the messages with bills that a hospital's node has got.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_inbox_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
