/// `dashboard`: figures by month, hospital and insurer.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_dashboard_command(CLI::App& app, Context& context);

}  // namespace baolian::cli
