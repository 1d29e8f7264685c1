/// product simulate: what a product would pay for many bills, without any node.
#include "cli/insurance/simulate_command.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include "cli/runtime/progress_line.h"
#include "cli/runtime/table_options.h"
#include "core/decimal.h"
#include "core/file.h"
#include "formats/fhir/money.h"
#include "formats/fhir/strict_object.h"
#include "formats/input/product_file.h"
#include "formats/input/table.h"
#include "node/insurance/pricing/bill_reader.h"
#include "node/insurance/pricing/bill_table.h"
#include "node/insurance/pricing/chart.h"
#include "node/insurance/pricing/simulation.h"
#include "node/runtime/api/api_answer.h"

namespace baolian::cli {
namespace {

namespace pricing = node::pricing;

struct SimulateOptions {
  std::string product;
  std::vector<std::string> bills;
  std::vector<std::string> lists;
  pricing::PlanTexts plan;
  input::TableChoices choices;
  std::string chart;
  std::string language = "en";
  int utc_offset_minutes = 480;
};

std::string counted_text(std::uint64_t count) { return fhir::format_money(count, 0, ""); }

Result<pricing::Report> run_simulation(const SimulateOptions& options,
                                       const pricing::Workers& workers) {
  // A mistyped command must not replace a file of bills.
  if (!options.chart.empty() && std::filesystem::path(options.chart).extension() != ".svg") {
    return fail(Errc::bad_argument, "the name after --chart must end in .svg");
  }
  TRY(input::ProductFile file, input::load_product_file(options.product));
  for (const std::string& path : options.lists) {
    TRY(file.lists.emplace_back(), input::load_list_file(path));
  }
  TRY(auto lists, input::used_lists(file));
  TRY(const pricing::Plan plan,
      pricing::make_plan({{file.product, std::move(lists)}}, options.plan));
  pricing::BillReader reader({.currency = file.product.currency,
                              .minor_digits = file.product.minor_digits,
                              .utc_offset_minutes = options.utc_offset_minutes},
                             workers, options.choices);
  for (const std::string& path : options.bills) TRY(reader.add_path(path));
  TRY(const pricing::Bills bills, std::move(reader).finish());
  TRY(pricing::Report report, pricing::simulate(plan, bills, workers));
  if (options.chart.empty()) return report;
  const auto language =
      options.language == "zh" ? contracts::Language::zh : contracts::Language::en;
  TRY(write_text_file(options.chart, pricing::chart_svg(plan, report, language)));
  return report;
}

/// Tables with a column for each design.
class SimulationText {
 public:
  SimulationText(const pricing::Report& report, bool is_chinese)
      : report_(report), first_(report.designs.front()), is_chinese_(is_chinese) {}

  std::string heading() const {
    std::string out = input::printable(is_chinese_ ? first_.name.zh : first_.name.en) + "\n" +
                      counted_text(report_.bills) + " bills";
    if (report_.weight_ppm != pricing::kMillion) {
      out += ", each for " + decimal_text(report_.weight_ppm, 6, Zeros::trimmed);
    }
    if (report_.growth_ppm != 0) {
      const auto size = static_cast<std::uint64_t>(std::abs(report_.growth_ppm));
      out += fmt::format(", expenses {} % {}", decimal_text(size, 4, Zeros::trimmed),
                         report_.growth_ppm > 0 ? "higher" : "lower");
    }
    out += ": " + money(report_.billed_fen, report_.currency) + "\nPolicy year";
    const std::vector<pricing::PolicyDays>& years = first_.policy_years;
    out += years.size() == 1 ? ": " + years.front().from + " to " + years.front().to
                             : fmt::format("s: {} from {} to {}; a person counts in each",
                                           years.size(), years.front().from, years.back().to);
    return out + (first_.is_moved ? " (moved to the years of the bills)\n" : "\n");
  }

  std::string sums() const {
    using Design = pricing::DesignReport;
    input::Table table = new_table("", false);
    const auto add = [&](const char* label, const auto& cell) {
      std::vector<std::string> cells = {label};
      for (const Design& design : report_.designs) cells.push_back(cell(design));
      table.add_row(std::move(cells));
    };
    const bool has_ratio = any([](const Design& one) { return one.payout_ratio_ppm.has_value(); });
    add("persons with a bill", [](const Design& one) { return counted_text(one.persons); });
    add("persons paid", [](const Design& one) { return counted_text(one.persons_paid); });
    add("paid", [&](const Design& one) { return amount(one.paid_fen); });
    if (has_ratio) {
      add("premium", [&](const Design& one) { return amount(one.premium_fen.value_or(0)); });
      add("of the premium", [](const Design& one) { return percent(one.payout_ratio_ppm); });
    }
    if (any([](const Design& one) { return one.adjuster_bills > 0; })) {
      add("bills for adjusters",
          [](const Design& one) { return counted_text(one.adjuster_bills); });
      add("paid, all accepted", [&](const Design& one) { return amount(one.paid_fen); });
      add("paid, all declined",
          [&](const Design& one) { return amount(one.paid_if_declined_fen); });
      if (has_ratio) {
        add("of the premium, all declined",
            [](const Design& one) { return percent(one.payout_ratio_if_declined_ppm); });
      }
    }
    if (any([](const Design& one) { return one.waiting_bills > 0; })) {
      add("bills in the waiting period",
          [](const Design& one) { return counted_text(one.waiting_bills); });
    }
    if (any([](const Design& one) { return one.uninsured_bills > 0; })) {
      add("bills without a fitting class",
          [](const Design& one) { return counted_text(one.uninsured_bills); });
    }
    return table.text();
  }

  std::string groups() const {
    const auto size_label = [&](const pricing::SizeRow& row) {
      return row.up_to_fen ? "up to " + amount(*row.up_to_fen) : "above " + amount(row.above_fen);
    };
    const auto liability_label = [&](const pricing::LiabilityRow& row) {
      return fmt::format("{} {}", row.liability, is_chinese_ ? row.name.zh : row.name.en);
    };
    return rows("by age", &pricing::DesignReport::by_age,
                [](const auto& row) { return row.group; }) +
           rows("by a person's payout", &pricing::DesignReport::by_size, size_label) +
           rows("by coverage", &pricing::DesignReport::by_liability, liability_label);
  }

  std::string notes(const SimulateOptions& options) const {
    std::string out;
    for (const pricing::ReasonRow& row : first_.adjuster_reasons) {
      out += fmt::format("{}{} {}",
                         out.empty() ? "Bills for adjusters count as accepted. Reasons: " : ", ",
                         row.reason, counted_text(row.bills));
    }
    if (!out.empty()) out += report_.designs.size() > 1 ? " (first column).\n" : ".\n";
    if (!options.plan.insured.empty() && !first_.premium_fen) {
      out += "No payout ratio: the product states no premium. Give each of its classes one.\n";
    }
    if (first_.premium_fen && report_.years > 1) {
      out += fmt::format("The premium is that of {} years, as the bills are.\n", report_.years);
    }
    const bool has_unused = std::ranges::count(first_.by_liability, std::uint64_t{0},
                                               &pricing::LiabilityRow::paid_fen) > 0;
    if (report_.table_bills > 0 && has_unused) {
      out += "A table has no item codes, so coverages for certain items pay nothing of it.\n";
    }
    if (report_.repeated_bills > 0) {
      out += "Bills that a later copy replaced: " + counted_text(report_.repeated_bills) + "\n";
    }
    for (const std::string& note : report_.notes) out += input::printable(note) + "\n";
    if (!options.chart.empty()) out += "Chart: " + input::printable(options.chart) + "\n";
    if (report_.unreadable_count == 0) return out;
    out += "Unreadable, and not in these figures: " + counted_text(report_.unreadable_count) + "\n";
    for (const pricing::UnreadableBill& one : report_.unreadable) {
      out += "  " + input::printable(one.place + ": " + one.message) + "\n";
    }
    const std::uint64_t more = report_.unreadable_count - report_.unreadable.size();
    return more == 0 ? out : out + "  and " + counted_text(more) + " more\n";
  }

 private:
  template <typename Test>
  bool any(const Test& test) const {
    return std::ranges::any_of(report_.designs, test);
  }
  std::string amount(std::uint64_t minor) const {
    return fhir::format_money(minor, fhir::currency_minor_digits(report_.currency), "");
  }
  static std::string percent(std::optional<std::uint64_t> ppm) {
    return ppm ? fhir::format_money(pricing::scaled(*ppm, 1, 1000), 1, "%") : "-";
  }

  /// One line of heading for each changed value. With `is_pair` a design has two columns.
  input::Table new_table(const std::string& title, bool is_pair) const {
    std::vector<std::vector<std::string>> lines;
    for (std::size_t change = 0; change < report_.changed.size(); ++change) {
      lines.push_back({report_.changed[change]});
      for (const pricing::DesignReport& design : report_.designs) {
        if (is_pair) lines.back().emplace_back();
        lines.back().push_back(design.values[change]);
      }
    }
    if (is_pair) {
      lines.push_back({title});
      for (std::size_t i = 0; i < report_.designs.size(); ++i) {
        lines.back().insert(lines.back().end(), {"persons paid", "paid"});
      }
    }
    if (lines.empty()) lines.push_back({title, ""});
    std::vector<input::Table::Column> columns;
    for (const std::string& text : lines.front()) {
      columns.push_back({text, columns.empty() ? input::Align::left : input::Align::right});
    }
    input::Table out(std::move(columns));
    for (std::size_t i = 1; i < lines.size(); ++i) out.add_row(lines[i]);
    return out;
  }

  template <typename Row, typename Label>
  std::string rows(const char* title, std::vector<Row> pricing::DesignReport::*member,
                   const Label& label) const {
    // Only the last row by age can be missing in a design.
    const std::vector<Row>* longest = &(first_.*member);
    for (const pricing::DesignReport& design : report_.designs) {
      if ((design.*member).size() > longest->size()) longest = &(design.*member);
    }
    input::Table table = new_table(title, true);
    for (std::size_t i = 0; i < longest->size(); ++i) {
      std::vector<std::string> cells = {label((*longest)[i])};
      for (const pricing::DesignReport& design : report_.designs) {
        const Row row = i < (design.*member).size() ? (design.*member)[i] : Row();
        cells.push_back(counted_text(row.persons_paid));
        cells.push_back(amount(row.paid_fen));
      }
      table.add_row(std::move(cells));
    }
    return "\n" + table.text();
  }

  const pricing::Report& report_;
  const pricing::DesignReport& first_;
  bool is_chinese_;
};

Result<void> simulate_product(Context& context, const SimulateOptions& options) {
  ProgressLine progress;
  const auto result =
      run_simulation(options, {std::max(1U, std::thread::hardware_concurrency()),
                               [&](std::string_view what, std::size_t done, std::size_t of) {
                                 progress.show(what, done, of);
                               }});
  progress.clear();
  if (!result) return result.error();
  show(context, node::api::answer_json(*result), [&](const nlohmann::json&) {
    const SimulationText text(*result, options.language == "zh");
    const std::string notes = text.notes(options);
    fmt::print("{}{}{}{}{}{}", text.heading(), result->changed.empty() ? "" : "\n", text.sums(),
               text.groups(), notes.empty() ? "" : "\n", notes);
  });
  if (result->unreadable_count > 0) context.exit = Exit::failed;
  return ok();
}

}  // namespace

void add_simulate_command(CLI::App& product_group, Context& context) {
  auto* command =
      product_group.add_subcommand("simulate", "What a product would pay for many bills");
  command->footer(
      "Needs no node. The engine decides each person's bills in order of discharge, in policy "
      "years\n"
      "that move to the years of the bills. A table has one bill in a line, with the columns "
      "person,\n"
      "admitted, discharged, diagnosis, total, paid_by_basic, class_c, and optionally birth, "
      "class,\n"
      "pre_existing, other_fund, above_price_limit, kind, family, and facts such as "
      "settled.\nChinese headings work too. Exit code 1 if "
      "some bills cannot be "
      "read.\n\n"
      "Examples:\n"
      "  baolian product simulate examples/products/tyynb-2023.json examples/products/bills.csv\n"
      "  baolian product simulate city.json bills/ --insured adult=2601000,minor=461000 \\\n"
      "    --weight 4.6 --change groups/1/amount=6000.00,8000.00,10000.00 --chart curve.svg");
  const auto options = std::make_shared<SimulateOptions>();
  command->add_option("file", options->product, "product (JSON)")->required();
  command
      ->add_option(
          "bills", options->bills,
          "FHIR or national calls (.json, .ndjson), tables (.csv, .xlsx) or folders of them")
      ->required();
  add_table_options(*command, options->choices,
                    pricing::BillColumns::meanings(pricing::BillColumns::For::simulation));
  command->add_option("--insured", options->plan.insured,
                      "CLASS=PERSONS,...: for premium and payout ratio; a class by name or number");
  command->add_option("--weight", options->plan.weight,
                      "each bill stands for so many, such as 4.6");
  command->add_option("--growth", options->plan.growth, "0.08: expenses are 8 % higher");
  command
      ->add_option("--change", options->plan.changes,
                   "PATH=VALUE,...: a column for each value; may be given twice")
      ->allow_extra_args(false);
  command
      ->add_option("--list", options->lists,
                   "file of a list that the product names by its id; may be repeated")
      ->allow_extra_args(false);
  command->add_option("--chart", options->chart, "writes payout curves and payout ratios (SVG)");
  command->add_option("--language", options->language, "of the chart and of names: zh or en")
      ->check(CLI::IsMember({"zh", "en"}));
  command
      ->add_option("--utc-offset", options->utc_offset_minutes,
                   "where the days of FHIR times begin, in minutes east of UTC; default: 480")
      ->check(CLI::Range(-720, 840));
  on_run(*command, context, [&context, options] { return simulate_product(context, *options); });
}

}  // namespace baolian::cli
