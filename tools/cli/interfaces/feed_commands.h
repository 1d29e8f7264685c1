/// `feed`, `overview` and `whoami`: what the console's live page and its frame show.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_feed_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
