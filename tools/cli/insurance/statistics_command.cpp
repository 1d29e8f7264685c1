// product statistics: the public figures of a product.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>

#include "cli/insurance/figures_commands.h"
#include "cli/runtime/table_options.h"
#include "core/normalized_text.h"
#include "formats/input/sheet.h"
#include "formats/input/table.h"
#include "formats/input/table_cells.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr input::Align kFigure = input::Align::right;
constexpr std::uint64_t kInhabitantsMax = 10'000'000'000;

struct StatisticsOptions {
  std::string product;
  std::uint32_t version = 0;
  std::string population;
  std::string encoding;
};

struct CountyPopulation {
  std::string county;
  std::uint64_t inhabitants = 0;
};
/// By normalized name.
using Population = std::map<std::string, CountyPopulation>;

/// The first column has the county, the second its inhabitants. Rows above them are headings.
Result<Population> read_population(const std::string& path, const std::string& encoding) {
  const auto is_first = [](const std::vector<std::string>& cells) {
    return cells.size() >= 2 && !cells[0].empty() && input::read_amount(cells[1], 0).has_value();
  };
  TRY(input::Sheet sheet, input::Sheet::open(path, is_first, {.choices = {.encoding = encoding}}));
  if (!sheet.heading()) {
    return fail(
        Errc::bad_argument,
        path + " must have a county in its first column, and its inhabitants in the second");
  }
  Population out;
  for (std::optional<input::SheetRow> row = sheet.heading(); row;) {
    if (!row->is_blank() && !input::is_about_list(row->cells)) {
      const std::string county(row->cell(0));
      const auto count = input::read_amount(row->cell(1), 0);
      const bool is_county = !county.empty() && count && *count > 0 && *count <= kInhabitantsMax;
      if (!is_county || !out.emplace(normalized(county), CountyPopulation{county, *count}).second) {
        return fail(Errc::bad_argument,
                    fmt::format("{}, line {}: name each county once, with the number of its "
                                "inhabitants",
                                path, row->line));
      }
    }
    TRY(row, sheet.next());
  }
  return out;
}

void add_participation(json& place, std::uint64_t inhabitants) {
  place["population"] = inhabitants;
  place["participation"] = number_at(place, "persons") * 1'000'000 / inhabitants;
}

Result<json> product_statistics(Context& context, const StatisticsOptions& options) {
  Population population;
  if (!options.population.empty()) {
    TRY(population, read_population(options.population, options.encoding));
  }
  TRY(json out, context.get("/v1/products/" + options.product + "/statistics" +
                            (options.version == 0 ? std::string()
                                                  : fmt::format("?version={}", options.version))));
  std::uint64_t inhabitants = 0;
  json& counties = out["counties"];
  for (const auto& entry : population) {
    auto found = std::find_if(counties.begin(), counties.end(), [&](const json& one) {
      return normalized(exact_text_at(one, "county")) == entry.first;
    });
    if (found == counties.end()) {
      found = counties.insert(found, json{{"county", entry.second.county}, {"persons", 0}});
    }
    add_participation(*found, entry.second.inhabitants);
    inhabitants += entry.second.inhabitants;
  }
  if (inhabitants > 0) add_participation(out, inhabitants);
  return out;
}

std::string rate_at(const json& object, const char* name) {
  if (!object.contains(name) || object[name].is_null()) return "-";
  return fmt::format("{:.1f} %", static_cast<double>(number_at(object, name)) / 10'000);
}

void print_figures(const input::Table& table, const json& rows) {
  if (!rows.empty()) fmt::print("\n{}", table.text());
}

void print_insured_persons(const json& answer) {
  const bool has_population = answer.contains("population");
  std::vector<input::Table::Column> columns = {{"county"}, {"persons", kFigure}};
  if (has_population) columns.insert(columns.end(), {{"inhabitants", kFigure}, {"rate", kFigure}});
  input::Table counties(columns);
  for (const json& one : answer["counties"]) {
    std::vector<std::string> cells = {text_at(one, "county"), text_at(one, "persons"),
                                      text_at(one, "population"), rate_at(one, "participation")};
    cells.resize(columns.size());
    counties.add_row(cells);
  }
  print_figures(counties, answer["counties"]);
  if (!answer["counties"].empty() && number_at(answer, "not_reported") > 0) {
    print_filled(answer, "the counties of {not_reported:d} persons are not reported yet\n");
  }
  input::Table bands({{"age"}, {"persons", kFigure}});
  for (const json& one : answer["age_bands"]) {
    bands.add_row({text_at(one, "age_band"), text_at(one, "persons")});
  }
  print_figures(bands, answer["age_bands"]);
  input::Table days({{"day"}, {"paid", kFigure}, {"cancelled", kFigure}, {""}});
  for (const json& one : answer["days"]) {
    days.add_row({text_at(one, "day"), text_at(one, "paid"), text_at(one, "cancelled"),
                  one.value("reported", false) ? "" : "not reported"});
  }
  print_figures(days, answer["days"]);
}

void print_premium_and_payouts(const json& answer, const std::string& currency) {
  input::Table classes(
      {{"version"}, {"class"}, {"persons", kFigure}, {"each", kFigure}, {"premium", kFigure}});
  for (const json& one : answer["classes"]) {
    classes.add_row({text_at(one, "version"),
                     one["name"].is_null() ? text_at(one, "id") : text_at(one["name"], "en"),
                     text_at(one, "persons"), money_at(one, "premium_each_fen", currency),
                     money_at(one, "premium_fen", currency)});
  }
  print_figures(classes, answer["classes"]);
  input::Table months({{"month"}, {"payouts", kFigure}, {"paid", kFigure}, {""}});
  for (const json& one : answer["months"]) {
    std::string note;
    if (one["amount_fen"].is_null()) {
      note = one["opened_with"].is_null() ? "not opened"
                                          : "in the sum of " + text_at(one, "opened_with");
    }
    months.add_row({text_at(one, "month"), text_at(one, "payouts"),
                    money_at(one, "amount_fen", currency), note});
    for (const json& part : one["parts"]) {
      months.add_row({"", "", money_at(part, "amount_fen", currency),
                      text_at(part, "name") + " " + share_text(number_at(part, "share"))});
    }
  }
  print_figures(months, answer["months"]);
}

void print_statistics(const json& answer) {
  const std::string currency = text_at(answer, "currency");
  fmt::print("{} ({})\npersons       {}\n",
             answer["name"].is_null() ? text_at(answer, "product") : text_at(answer["name"], "en"),
             text_at(answer, "insurer_name"), number_at(answer, "persons"));
  if (answer.contains("population")) {
    fmt::print("participation {} of {} inhabitants\n", rate_at(answer, "participation"),
               number_at(answer, "population"));
  }
  bool is_published = false;
  for (const auto& month : answer["months"]) is_published |= month["amount_fen"].is_number();
  fmt::print("premium       {}\npaid          {}\npayout ratio  {}\n",
             money_at(answer, "premium_fen", currency),
             is_published ? money_at(answer, "paid_fen", currency) + " in the opened months"
                          : "not published yet",
             is_published ? rate_at(answer, "payout_ratio") : "-");
  if (!answer["persons_not_reported_since"].is_null()) {
    print_filled(answer, "counties and ages are not reported since {persons_not_reported_since}\n");
  }
  if (!answer["payouts_not_opened_since"].is_null()) {
    fmt::print("payouts are not reported since {}{}\n", text_at(answer, "payouts_not_opened_since"),
               answer.value("payouts_wait", false) ? ": a sum needs 10 of them" : "");
  }
  print_insured_persons(answer);
  print_premium_and_payouts(answer, currency);
}

}  // namespace

void add_statistics_command(CLI::App& product_group, Context& context) {
  auto* command =
      product_group.add_subcommand("statistics", "Insured persons, premium and payouts");
  command->footer(
      "For any user, at any node. The chain counts the totals. The insurer reports counties and\n"
      "ages after each day, and opens the sum of the payouts after each month.\n\nExamples:\n"
      "  baolian product statistics 9a…\n"
      "  baolian product statistics 9a… --population counties.csv");
  auto* options =
      add_action<StatisticsOptions>(*command, context, product_statistics, print_statistics);
  command->add_option("product", options->product, "name or id of the product")->required();
  command->add_option("--version-number", options->version,
                      "only the persons and the premium of this version");
  command->add_option("--population", options->population,
                      "table (CSV or .xlsx) of counties and their inhabitants");
  add_encoding_option(*command, options->encoding);
}

}  // namespace baolian::cli
