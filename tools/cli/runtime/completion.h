/// Completion scripts for shells, made from the tree of commands.
#pragma once

namespace CLI {
class App;
}

namespace baolian::cli {

void add_completion_commands(CLI::App& app);

}  // namespace baolian::cli
