/// `journal`: the money that has moved at a counter or through an insurer's bank.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_journal_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
