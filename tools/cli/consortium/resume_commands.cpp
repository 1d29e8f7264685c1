#include "cli/consortium/resume_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/runtime/route_command.h"
#include "node/consortium/maintenance/recovering_api.h"

namespace baolian::cli {
namespace {

template <typename Route>
void add_resume(CLI::App& group, Context& context) {
  const std::string footer =
      "After a restore or a repair the node is recovering. This lists what staff must enter\n"
      "again. Accept once that is done. A terminal asks; a script passes --accept.\n\n"
      "Example:\n  baolian " +
      group.get_name() + " resume";
  add_command<Route>(
      group, context, {"resume", "Let the node go on after a loss of data", footer.c_str()},
      [](const nlohmann::json& answer) {
        const bool was_paused = v1::answer_of<Route>(answer).was_paused;
        fmt::print("{}\n", was_paused ? "the node goes on" : "the node is not recovering");
      });
}

}  // namespace

void add_resume_commands(CLI::App& app, Context& context) {
  add_resume<v1::ResumeNode>(*app.get_subcommand("node"), context);
  add_resume<v1::ResumePayments>(*app.get_subcommand("payment"), context);
}

}  // namespace baolian::cli
