#include "cli/insurance/death_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/persons/list_input.h"
#include "cli/runtime/output.h"
#include "cli/runtime/route_command.h"
#include "ledger/genesis.h"
#include "node/insurance/deaths/deaths_api.h"
#include "node/insurance/policies/list_confirmation.h"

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

struct DeathListOptions {
  ListInput list;
  bool are_alive = false;
};

/// The lines for the node with their places in the file, and the rows that are not sent.
struct DeathList {
  v1::EnterDeaths::In in;
  std::vector<std::size_t> places;
  json refused = json::array();
};

Result<DeathList> read_death_list(const Context& context, const DeathListOptions& options) {
  TRY(const ledger::Genesis genesis, context.genesis());
  TRY(OpenList open, open_list(context, options.list, input::ListPurpose::deaths));
  input::ListReader& reader = open.reader;
  DeathList out;
  while (true) {
    TRY(std::optional<input::ListRow> row, reader.next());
    if (!row) break;
    const auto day = options.are_alive
                         ? std::optional<std::string>("alive")
                         : node::day_of_death(reader, *row, genesis.utc_offset_minutes);
    if (row->note) {
      out.refused.push_back({{"line", row->row.line}, {"reason", row->note.reason()}});
      continue;
    }
    out.in.lines.push_back({{row->person}, day.value_or("")});
    out.places.push_back(row->row.line);
  }
  TRY(confirm_list(options.list, open,
                   options.are_alive ? "death import --alive" : "death import"));
  return out;
}

Result<json> import_deaths(Context& context, const DeathListOptions& options) {
  TRY(DeathList list, read_death_list(context, options));
  TRY(ApiClient client, context.connect());
  TRY(const std::vector<json> answers, enter_in_parts(client, list.in));
  json out = {{"entered", 0}, {"unchanged", 0}, {"tasks", json::array()}};
  for (std::size_t part = 0; part < answers.size(); ++part) {
    for (const char* count : {"entered", "unchanged"})
      out[count] = number_at(out, count) + number_at(answers[part], count);
    for (const json& task : answers[part].at("tasks")) out["tasks"].push_back(task);
    for (const json& one : answers[part].at("refused")) {
      const std::size_t index = std::min<std::size_t>(
          part * v1::EnterDeaths::kLinesMax + number_at(one, "index"), list.places.size() - 1);
      list.refused.push_back({{"line", list.places[index]}, {"reason", text_at(one, "reason")}});
    }
  }
  if (!list.refused.empty() || !out["tasks"].empty()) context.exit = Exit::failed;
  out["refused"] = std::move(list.refused);
  return out;
}

void print_death_import(const json& answer) {
  constexpr std::size_t kRefusalsShown = 20;
  print_filled(answer, "entered: {entered:d}; in the register already: {unchanged:d}\n");
  if (!answer.at("tasks").empty()) {
    fmt::print(
        "lines that differ from the register: {}. Their entries stay until you answer\n"
        "'baolian task list --kind reported_death'\n",
        answer["tasks"].size());
  }
  const json& refused = answer.at("refused");
  for (std::size_t i = 0; i < std::min(refused.size(), kRefusalsShown); ++i)
    print_filled(refused[i], "  line {line:d} is refused: {reason}\n");
  if (refused.size() > kRefusalsShown) fmt::print("  ... --json shows all\n");
}

void print_deaths(const json& answer) {
  const auto by = [](const json& one) {
    return one.contains("member") ? short_id(one["member"]) : "the chain";
  };
  print_table(answer, "deaths",
              {"person", {"died on", "died_on"}, {"entered", "entered_ms"}, {"by", by}},
              "no entries\n");
  print_next_page(answer);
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

  CLI::App& enter = *group.add_subcommand("import", "Enter a list of deaths");
  enter.footer(
      "The list has each person's number and day of death (死亡日期). Each insurer learns of its\n"
      "own customers; it still ends their policies itself. A line that differs from the register\n"
      "becomes a task. Repeating is safe.\n\nExample: baolian death import deaths.csv");
  auto* options = add_action<DeathListOptions>(enter, context, import_deaths, print_death_import);
  enter.add_option("file", options->list.file, "list of persons; - = stdin")->required();
  enter.add_flag("--alive", options->are_alive, "these persons are alive: take their deaths back");
  add_list_options(enter, options->list, input::ListPurpose::deaths);

  add_command<v1::ListDeaths>(
      group, context, {"list", "Show the register", "Example: baolian death list"}, print_deaths);
}

}  // namespace baolian::cli
