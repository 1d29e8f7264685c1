#include "cli/insurance/death_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/runtime/output.h"
#include "formats/input/table.h"
#include "node/insurance/deaths/deaths_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

/// One request for each part of `all.lines`. Returns their answers.
Result<std::vector<json>> enter_in_parts(ApiClient& client, const v1::EnterDeaths::In& all) {
  std::vector<json> out;
  v1::EnterDeaths::In in{.stops_at_change = all.stops_at_change, .accept = all.accept};
  for (std::size_t first = 0; first < all.lines.size(); first += v1::EnterDeaths::kLinesMax) {
    const std::size_t end = std::min(first + v1::EnterDeaths::kLinesMax, all.lines.size());
    in.lines.assign(all.lines.data() + first, all.lines.data() + end);
    TRY(out.emplace_back(), client.call<v1::EnterDeaths>(in));
  }
  return out;
}

void print_deaths(const json& answer) {
  if (answer.at("deaths").empty()) return fmt::print("no entries\n");
  input::Table table({{"person"}, {"died on"}, {"entered"}, {"by"}});
  for (const json& one : answer.at("deaths")) {
    table.add_row({text_at(one, "person"), text_at(one, "died_on"),
                   table_time(number_at(one, "entered_ms")),
                   one.contains("member") ? short_id(one["member"]) : "the chain"});
  }
  fmt::print("{}", table.text());
  if (answer.at("next").is_string())
    fmt::print("more: --after {}\n", exact_text_at(answer, "next"));
}

}  // namespace

Result<void> enter_approved_deaths(ApiClient& client, const json& lines,
                                   const std::optional<Hash>& accept) {
  v1::EnterDeaths::In in{.stops_at_change = true, .accept = accept};
  for (const json& line : lines) {
    if (!line.contains("died_on")) continue;
    in.lines.push_back({{exact_text_at(line, "person")}, exact_text_at(line, "died_on")});
  }
  TRY(const std::vector<json> answers, enter_in_parts(client, in));
  for (const json& answer : answers) {
    if (!answer.at("refused").empty())
      return fail(Errc::rejected, text_at(answer["refused"][0], "reason") + "; nothing was signed");
  }
  return ok();
}

void add_death_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "death", "The bureau's register of deaths");

  CLI::App& list = *group.add_subcommand("list", "Show the register");
  list.footer("Example: baolian death list");
  auto* page = add_action<v1::ListDeaths::In>(
      list, context, [&context](const auto& in) { return context.call<v1::ListDeaths>(in); },
      print_deaths);
  list.add_option("--after", page->after, "as the page before names it");
  list.add_option("--limit", page->limit, "rows; default 100");
}

}  // namespace baolian::cli
