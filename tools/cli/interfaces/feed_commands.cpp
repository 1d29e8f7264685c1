#include "cli/interfaces/feed_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstdio>
#include <thread>

#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "net/http_target.h"
#include "node/interfaces/console/console_api.h"

namespace baolian::cli {
namespace {

struct FeedOptions {
  std::string after;
  std::string kinds;
  std::uint32_t limit = 100;
  bool follows = false;
};

void print_feed_event(const nlohmann::json& event) {
  fmt::print("{}  {:<12}  {:<18}", iso_time(number_at(event, "time_ms")), text_at(event, "id"),
             text_at(event, "type"));
  for (const char* name : {"claim", "stay", "record", "consent", "proposal"}) {
    if (!event.contains(name)) continue;
    fmt::print("  {}", short_id(event[name]));
    break;
  }
  for (const char* name : {"reporter_name", "insurer_name", "reader_name", "grantee_name", "month",
                           "purpose", "code"}) {
    if (event.contains(name)) fmt::print("  {}", text_at(event, name));
  }
  fmt::print("\n");
}

void print_feed_page(const nlohmann::json& page) {
  for (const auto& event : page["events"]) print_feed_event(event);
  fmt::print("{}; continue with --after {}\n",
             page.value("more", false) ? "more may follow" : "no later event so far",
             text_at(page, "next"));
}

std::string feed_target(const FeedOptions& options) {
  std::string out = "/v1/feed?limit=" + std::to_string(options.limit);
  if (!options.after.empty()) out += "&after=" + net::percent_encode(options.after);
  if (!options.kinds.empty()) out += "&kinds=" + net::percent_encode(options.kinds);
  return out;
}

/// Ends only with an error. `has_answer` says whether the node answered before that.
Result<void> print_feed(const Context& context, FeedOptions& options, bool& has_answer) {
  TRY(ApiClient client, context.connect());
  const std::string wait = "&wait_ms=" + std::to_string(std::min(25'000U, context.timeout_ms / 2));
  while (true) {
    TRY(const nlohmann::json page,
        client.request_json("GET", feed_target(options) + (has_answer ? wait : "")));
    has_answer = true;
    for (const auto& event : page["events"]) {
      if (context.json) {
        std::puts(event.dump().c_str());
      } else {
        print_feed_event(event);
      }
      if (std::fflush(stdout) != 0) return fail(Errc::io_failed, "cannot write the output");
    }
    options.after = exact_text_at(page, "next");
  }
}

/// Goes on after a restart of the node. A node that never answered is an error.
Result<void> follow_feed(const Context& context, FeedOptions options) {
  constexpr std::array kPassing = {Errc::connect_failed, Errc::tls_failed, Errc::timed_out,
                                   Errc::closed, Errc::busy};
  for (bool was_reached = false;; std::this_thread::sleep_for(std::chrono::seconds(1))) {
    bool has_answer = false;
    const Error error = print_feed(context, options, has_answer).error();
    was_reached = was_reached || has_answer;
    const bool is_passing = std::ranges::count(kPassing, error.code) > 0;
    if (!was_reached || !is_passing) return error;
    if (has_answer) fmt::print(stderr, "baolian: the node does not answer; trying again\n");
  }
}

void add_feed_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("feed", "Events that concern this institution, in order");
  command->footer(
      "Examples:\n"
      "  baolian feed --follow\n"
      "  baolian feed --after 0 --kinds claim.paid,record\n"
      "  baolian --json feed --follow --after 1284.3.0");
  const auto options = std::make_shared<FeedOptions>();
  command->add_option("--after", options->after,
                      "id of the last known event; 0: from the oldest block; default: from now on");
  command->add_option("--kinds", options->kinds, "types, or their first words, with commas");
  command->add_option("--limit", options->limit, "events of one answer; default: 100")
      ->check(CLI::Range(1, 1000));
  command->add_flag("--follow", options->follows,
                    "go on until stopped; with --json one event in each line");
  on_run(*command, context, [&context, options]() -> Result<void> {
    if (options->follows) return follow_feed(context, *options);
    show(context, context.get(feed_target(*options)), print_feed_page);
    return ok();
  });
}

Result<nlohmann::json> ask_overview(const Context& context, const std::string& from) {
  std::string target = "/v1/overview";
  if (!from.empty()) {
    TRY(const std::uint64_t from_ms, parse_time(from));
    target += "?from_ms=" + std::to_string(from_ms);
  }
  TRY(ApiClient client, context.connect());
  while (true) {
    auto answer = client.request_json("GET", target);
    if (!answer || answer->value("complete", true)) return answer;
  }
}

void print_overview(const nlohmann::json& overview) {
  print_filled(overview, "since {from_ms:time}\n\n");
  input::Table table({{"step"}, {"count"}, {"median since the discharge, ms"}});
  for (const char* step : {"stays", "filed", "received", "decided", "paid"}) {
    if (std::string_view(step) == "stays" && !overview.value("knows_stays", true)) continue;
    const auto& one = overview[step];
    table.add_row({step, std::to_string(number_at(one, "count")),
                   one["median_ms"].is_null() ? "-" : one["median_ms"].dump()});
  }
  fmt::print("{}", table.text());
  print_filled(overview, "\naccesses: {accesses:d}; refused: {denied:d}\n");
}

void print_own_member(const nlohmann::json& me) {
  fmt::print("{} {}\nroles: {}\n", text_at(me, "kind"), short_id(me["member"]),
             listed(me["roles"]));
  print_filled(me, "valid to: {valid_to_ms:time}\n");
}

}  // namespace

void add_feed_commands(CLI::App& app, Context& context) {
  add_feed_command(app, context);

  auto* overview = app.add_subcommand("overview", "Count today's stays, claims and accesses");
  overview->footer("Example:\n  baolian overview");
  auto* from = add_action<std::string>(*overview, context, ask_overview, print_overview);
  overview->add_option("--from", *from, "day or time, at most 7 days ago; default: today");

  add_command<v1::ShowCaller>(app, context,
                              {"whoami", "The profile's user and roles, as the chain has them",
                               "Example:\n  baolian whoami"},
                              print_own_member);
}

}  // namespace baolian::cli
