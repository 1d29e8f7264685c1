#include "cli/claims/inbox_commands.h"

#include <fmt/format.h>

#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "node/claims/hospital/inbox/inbox_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

void print_inbox(const json& answer) {
  if (answer.at("messages").empty()) return fmt::print("no message has come\n");
  input::Table table({{"arrived"}, {"route"}, {"stay"}, {"state"}, {"reason"}});
  for (const json& message : answer.at("messages")) {
    for (const json& stay : message.at("stays")) {
      table.add_row({table_time(number_at(message, "arrived_ms")), text_at(message, "route"),
                     text_at(stay, "number"), text_at(stay, "state"), text_at(stay, "code")});
    }
  }
  fmt::print("{}", table.text());
  print_next_page(answer);
}

}  // namespace

void add_inbox_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "inbox", "The bills that this hospital's node has got");
  add_command<v1::ListInbox>(
      group, context,
      {"list",
       "Each message, and what came of its stays",
       "A stay is a draft, waits for the network, is reported, is outdated by another version, or\n"
       "is refused. 'baolian task list' has the refused ones.\n\n"
       "Example:\n  baolian inbox list --limit 20",
       {{"--after: as the page before names it",
         "--limit: messages, the newest first; default 50"}}},
      print_inbox);
}

}  // namespace baolian::cli
