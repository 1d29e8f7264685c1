/// How a command learns its suite if no file of a network names it.
#pragma once

#include "cli/runtime/client.h"

namespace CLI {
class App;
}

namespace baolian::cli {

/// Adds `--suite` for all commands. Without it, ids are those of the profile's network.
void add_suite_option(CLI::App& app, const Context& context);

/// For the commands that begin a network: a profile in the environment must not choose for them.
void forget_suite_of_profile();

}  // namespace baolian::cli
