/// finance report and finance reconcile: an insurer's month end.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_finance_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
