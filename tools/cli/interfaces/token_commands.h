/// `token`: access for systems that do not sign their requests.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_token_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
