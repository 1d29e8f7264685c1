/// `notice` and `my notices`: the notices that no adapter has delivered.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

/// Requires: the group `my`.
void add_notice_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
