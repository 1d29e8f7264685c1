/// Commands with which a hospital's counter settles bills (docs/settlement.md).
#pragma once

#include "cli/commands.h"

namespace baolian::cli {

/// `counter`.
void add_settlement_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
