#include "cli/claims/inbox_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/runtime/output.h"
#include "formats/input/table.h"
#include "node/claims/hospital/inbox/inbox_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct InboxOptions {
  std::string after;
  std::uint64_t limit = v1::ListInbox::In().limit;
};

Result<json> ask_inbox(Context& context, const InboxOptions& options) {
  v1::ListInbox::In in{.limit = options.limit};
  if (!options.after.empty()) {
    TRY(in.after, Hash::from_hex_text(options.after));
  }
  return context.call<v1::ListInbox>(in);
}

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
  if (answer.at("next").is_string())
    fmt::print("more: --after {}\n", exact_text_at(answer, "next"));
}

}  // namespace

void add_inbox_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "inbox", "The bills that this hospital's node has got");
  CLI::App& list = *group.add_subcommand("list", "Each message, and what came of its stays");
  list.footer(
      "A stay is a draft, waits for the network, is reported, is outdated by another version, or\n"
      "is refused. 'baolian task list' has the refused ones.\n\n"
      "Example:\n  baolian inbox list --limit 20");
  auto* options = add_action<InboxOptions>(list, context, ask_inbox, print_inbox);
  list.add_option("--after", options->after, "as the page before names it");
  list.add_option("--limit", options->limit, "messages, the newest first")
      ->capture_default_str()
      ->check(CLI::Range(1, 1000));
}

}  // namespace baolian::cli
