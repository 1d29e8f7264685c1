/// `outlet`: clinics and pharmacies that settle through a clearing centre.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_outlet_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
