#include "cli/lab/lab_commands.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <fstream>

#include "cli/runtime/institutions.h"
#include "cli/runtime/progress_line.h"
#include "cli/runtime/route_command.h"
#include "cli/runtime/table_options.h"
#include "cli/runtime/task_commands.h"
#include "core/normalized_text.h"
#include "formats/input/table.h"
#include "node/lab/control_totals.h"
#include "node/lab/counting.h"
#include "node/lab/lab_api.h"
#include "node/runtime/api/api_json.h"

namespace baolian::cli {
namespace {

namespace lab = node::lab;
using lab::hundredths_text;
using nlohmann::json;

struct LabOptions {
  std::string question;
  lab::Question choices;
  std::vector<std::string> by;
  std::string noise = "medium";
  std::string to;
  bool again = false;
  std::optional<std::string> refuse;
  std::optional<Hash> accept;
  lab::ControlTotals totals;
  std::string bills;
  input::TableChoices table;
  bool csv = false;
  std::string chart_file;
  lab::ChartChoices chart;
  std::string language = "en";
  std::string output;
};

Result<lab::Question> lab_question_of(const LabOptions& options) {
  lab::Question out = options.choices;
  for (const std::string& name : options.by) {
    TRY(out.by.emplace_back(), node::api::one_of<lab::Dimension>(name, "by"));
  }
  TRY(out.noise, node::api::one_of<lab::Noise>(options.noise, "noise"));
  out.only = normalized(out.only);
  TRY(lab::check_question(out));
  return out;
}

std::string lab_choices_text(const lab::Question& question) {
  return fmt::format("{} by {}{}{}, noise {}", question.year, listed_names(question.by, ","),
                     question.only.empty() ? "" : ", only ", question.only,
                     enum_name(question.noise));
}

std::string lab_state_text(const v1::LabQuestion& one) {
  if (one.percent_read) return fmt::format("reading, {} %", *one.percent_read);
  return std::string(enum_name(one.state));
}

void print_lab_error(const v1::LabQuestion& one, std::string_view advice) {
  if (!one.error) return;
  print_printable(
      fmt::format("NOT ANSWERED, {}: {}\n{}\n", short_id(one.question.hex()), *one.error, advice));
}

/// A mistyped name must not replace a file of real bills.
Result<void> write_lab_bills(const std::string& path, const std::string& csv) {
  if (!path.ends_with(".csv"))
    return fail(Errc::bad_argument, "the name after --output must end in .csv");
  std::ifstream present(path);
  if (std::string heading; std::getline(present, heading) && !csv.starts_with(heading + "\n"))
    return fail(Errc::already_exists, path + " has other data; choose another name");
  return write_text_file(path, csv);
}

/// Writes the files that the options name, and notes them in the answer.
Result<void> write_lab_files(const LabOptions& options, const lab::Question& question,
                             const lab::AnswerTable& table, json& answer) {
  if (options.csv) answer["csv"] = table.csv(options.language == "zh");
  if (!options.chart_file.empty()) {
    if (!options.chart_file.ends_with(".svg"))
      return fail(Errc::bad_argument, "the name after --chart must end in .svg");
    TRY(const std::string svg,
        lab::answer_svg(question, table, options.chart, options.language == "zh"));
    TRY(write_text_file(options.chart_file, svg));
    answer["chart"] = options.chart_file;
  }
  if (options.output.empty()) return ok();
  TRY(const lab::AnswerBills bills, lab::bills_of(question, table.counts));
  TRY(write_lab_bills(options.output, bills.csv));
  answer.update({{"output", options.output},
                 {"persons", bills.persons},
                 {"only", question.only},
                 {"sum_fen", bills.sum_fen},
                 {"noise_fen", bills.noise_fen},
                 {"suits_pricing", bills.suits_pricing}});
  return ok();
}

void print_lab_files(const json& answer) {
  if (answer.contains("chart")) print_filled(answer, "Chart: {chart}\n");
  if (!answer.contains("output")) return;
  print_filled(answer,
               "{output}: bills of {persons:d} persons, for 'baolian product simulate'.\n"
               "They suit only a deductible of scope policy_year on the question's amount.\n"
               "They have no diagnoses. Persons without a bill are missing: use --insured.\n");
  fmt::print("Their sum is {}; its noise has a standard deviation of {}.\n",
             money(answer.at("sum_fen").get<std::uint64_t>(), "CNY"),
             money(answer.at("noise_fen").get<std::uint64_t>(), "CNY"));
  if (answer.at("only") != "")
    print_filled(answer, "WARNING: they have only the expenses for the diagnoses {only}.\n");
  if (!answer.value("suits_pricing", true))
    fmt::print(
        "WARNING: the noise is too large for pricing. That needs 50,000 persons, and noise of at "
        "most 1 % of the sum.\n");
}

void print_lab_table(const LabOptions& options, const lab::AnswerTable& table) {
  const auto rows = table.rows(options.language == "zh");
  std::vector<input::Table::Column> columns;
  for (const std::string& title : rows.front()) columns.push_back({title});
  columns.back().align = input::Align::right;
  input::Table text(std::move(columns));
  for (std::size_t i = 1; i < rows.size(); ++i) text.add_row(rows[i]);
  fmt::print("\n{}\nEach count has random noise with a standard deviation of {} persons.\n",
             text.text(), hundredths_text(table.deviation_hundredths));
}

Result<void> run_lab_try(Context& context, const LabOptions& options) {
  TRY(const lab::Question question, lab_question_of(options));
  TRY(lab::check_control_totals(options.totals));
  ProgressLine progress;
  auto exact = lab::count_persons(question, options.bills, options.table,
                                  [&](unsigned percent) -> Result<void> {
                                    progress.show("% read", percent, 0);
                                    return ok();
                                  });
  progress.clear();
  if (!exact) return exact.error();
  const lab::FileSums& file = exact->file;
  TRY(lab::compare_control_totals(options.totals, question, file, exact->doubts));
  const lab::AnswerTable table =
      lab::table_of(question, lab::with_noise(exact->counts, question.noise));
  json answer = {{"choices", node::api::answer_json(question)},
                 {"cost_hundredths", question.cost_hundredths()},
                 {"file", node::api::answer_json(file)},
                 {"table", node::api::answer_json(table)}};
  answer["doubts"] = json::array();
  for (const lab::Label& one : exact->doubts) answer["doubts"].push_back(one.en);
  TRY(write_lab_files(options, question, table, answer));
  show(context, answer, [&](const json& shown) {
    std::string doubts;
    for (const lab::Label& one : exact->doubts) doubts += "WARNING: " + one.en + "\n";
    if (options.csv) {
      fmt::print(stderr, "{}", doubts);
      return fmt::print("{}", exact_text_at(shown, "csv"));
    }
    fmt::print("{}; an answer would cost {}\n", lab_choices_text(question),
               hundredths_text(question.cost_hundredths()));
    print_lab_table(options, table);
    fmt::print("\nThe file, WITHOUT noise: {} lines, {} persons\n", file.lines, file.persons);
    fmt::print("total {}, paid_by_basic {}, class_c {}\n", money(file.total_fen, "CNY"),
               money(file.paid_by_basic_fen, "CNY"), money(file.class_c_fen, "CNY"));
    if (!file.first_left_out.empty()) {
      print_filled(shown.at("file"),
                   "Lines left out: {unreadable:d} unreadable, {of_other_years:d} of other years; "
                   "the first is {first_left_out}\n");
    }
    if (file.repeated > 0) fmt::print("Repeated lines, left out: {}\n", file.repeated);
    print_printable(file.notes + doubts);
    print_lab_files(shown);
  });
  return ok();
}

Result<void> run_lab_ask(Context& context, const LabOptions& options) {
  TRY(lab::Question question, lab_question_of(options));
  if (!options.to.empty()) {
    TRY(question.to, find_institution(context, options.to));
  }
  show(context, context.call<v1::AskLab>({question, options.again}), [&](const json& shown) {
    const auto out = v1::answer_of<v1::AskLab>(shown);
    const std::string id = short_id(shown.at("question"));
    if (!out.is_new) {
      return fmt::print(
          "nothing was sent: question {0} has the same choices and is {1}\nSee 'baolian lab show "
          "{0}', or ask with --again.\n",
          id, lab_state_text(out.question));
    }
    fmt::print("question {} waits for the bureau; it costs {}, and the budget for {} has {} left\n",
               id, hundredths_text(question.cost_hundredths()), question.year,
               hundredths_text(out.left_hundredths));
  });
  return ok();
}

void print_lab_questions(const json& shown) {
  const auto out = v1::answer_of<v1::ListLabQuestions>(shown);
  input::Table table({{"question"}, {"asker"}, {"choices"}, {"cost"}, {"state"}, {"reason"}});
  for (const v1::LabQuestion& one : out.questions) {
    table.add_row({short_id(one.question.hex()), one.asker_name, lab_choices_text(one.choices),
                   hundredths_text(one.cost_hundredths), lab_state_text(one), one.choices.reason});
  }
  fmt::print("{}\n", out.questions.empty() ? "no questions\n" : table.text());
  if (out.left_out > 0) fmt::print("Older questions without an answer: {}\n", out.left_out);
  for (const v1::LabQuestion& one : out.questions) print_lab_error(one, "See 'baolian lab show'.");
  for (const v1::LabBureau& bureau : out.bureaus) {
    for (const v1::LabYear& one : bureau.years) {
      fmt::print("{}, budget for {}: {} of {} spent\n", input::printable(bureau.name), one.year,
                 hundredths_text(one.spent_hundredths), hundredths_text(bureau.budget_hundredths));
    }
    if (bureau.unknown_files > 0)
      fmt::print("Files that have not arrived, each counted as 2: {}\n", bureau.unknown_files);
  }
}

Error lab_has_no_table(const v1::LabQuestion& one) {
  return fail(Errc::not_found, "the question has no table; it is " + lab_state_text(one));
}

Result<void> run_lab_show(Context& context, const LabOptions& options) {
  TRY(json answer, context.call<v1::ShowLabQuestion>({.question = options.question}));
  const auto out = v1::answer_of<v1::ShowLabQuestion>(answer);
  const v1::LabQuestion& one = out.question;
  if (!out.table && (options.csv || !options.chart_file.empty())) return lab_has_no_table(one);
  if (out.table) TRY(write_lab_files(options, one.choices, *out.table, answer));
  show(context, answer, [&](const json& shown) {
    if (options.csv) return fmt::print("{}", exact_text_at(shown, "csv"));
    fmt::print("{}; cost {}; {}\n", lab_choices_text(one.choices),
               hundredths_text(one.cost_hundredths), lab_state_text(one));
    print_filled(shown, "Asked by {asker_name} at {asked_ms:time}\n");
    if (!one.choices.reason.empty()) fmt::print("Reason: {}\n", one.choices.reason);
    if (!one.choices.counties.empty())
      fmt::print("Counties: {}\n", fmt::join(one.choices.counties, ", "));
    if (one.refused) print_filled(shown, "Refused: {refused}\n");
    print_lab_error(one, "Correct that, and approve again.");
    for (const lab::Label& doubt : out.doubts) print_printable(doubt.en + "\n");
    if (out.fingerprint) {
      fmt::print("If you accept that, approve with --accept {}\n", out.fingerprint->hex());
    }
    if (out.table) print_lab_table(options, *out.table);
    print_lab_files(shown);
  });
  return ok();
}

Result<void> run_lab_bills(Context& context, const LabOptions& options) {
  if (options.output.empty()) return fail(Errc::bad_argument, "--output needs a file's name");
  TRY(const json shown, context.call<v1::ShowLabQuestion>({.question = options.question}));
  const auto out = v1::answer_of<v1::ShowLabQuestion>(shown);
  if (!out.table) return lab_has_no_table(out.question);
  json answer = {{"question", shown.at("question")}};
  TRY(write_lab_files(options, out.question.choices, *out.table, answer));
  show(context, answer, print_lab_files);
  return ok();
}

Result<void> run_lab_approve(Context& context, const LabOptions& options) {
  if (options.refuse) TRY(lab::check_public_reason("refuse", *options.refuse));
  show(context,
       context.call<v1::ApproveLabQuestion>({options.question, options.refuse, options.accept,
                                             options.totals.total, options.totals.paid_by_basic,
                                             options.totals.class_c}),
       [&](const json& shown) {
         const lab::Question asked = v1::answer_of<v1::ApproveLabQuestion>(shown).choices;
         fmt::print("{}; cost {}\n", lab_choices_text(asked),
                    hundredths_text(asked.cost_hundredths()));
         if (!asked.counties.empty()) fmt::print("Counties: {}\n", fmt::join(asked.counties, ", "));
         fmt::print("{}; 'baolian lab show {}' shows the progress\n",
                    options.refuse ? "refused" : "approved", short_id(shown.at("question")));
       });
  return ok();
}

void add_lab_choices(CLI::App& command, LabOptions& options) {
  command.add_option("--year", options.choices.year, "of the discharges")->required();
  command
      .add_option(
          "--by", options.by,
          fmt::format("1 to 3, with commas: {}", fmt::join(enum_names(lab::Dimension{}), ", ")))
      ->delimiter(',')
      ->required();
  command.add_option("--only", options.choices.only, "principal diagnoses, such as C00-C97");
  command.add_option("--counties", options.choices.counties, "for --by county: names, with commas")
      ->delimiter(',');
  command.add_option("--noise", options.noise,
                     "fine spends 2 of the budget, medium 1 (default), coarse 0.25");
}

void add_control_totals(CLI::App& command, lab::ControlTotals& totals) {
  const std::string help = "control total: the year's sum in the accounts, in yuan";
  command.add_option("--total", totals.total, help);
  command.add_option("--paid-by-basic", totals.paid_by_basic, help);
  command.add_option("--class-c", totals.class_c, help);
}

void add_lab_outputs(CLI::App& command, LabOptions& options) {
  command.add_flag("--csv", options.csv, "prints only the table, as CSV");
  auto* chart = command.add_option("--chart", options.chart_file, "writes the chart (SVG)");
  command
      .add_option("--select", options.chart.select,
                  "cells of further dimensions, as age=18-44,sex=male; default: their sum")
      ->needs(chart);
  command.add_flag("--logarithmic", options.chart.logarithmic, "the axis of persons")->needs(chart);
  command.add_option("--language", options.language, "of table and chart: zh or en")
      ->check(CLI::IsMember({"zh", "en"}));
}

}  // namespace

void add_lab_commands(CLI::App& app, Context& context) {
  CLI::App* group =
      add_group(app, "lab", "Data laboratory: counts of a city's patients, with noise");
  const auto options = std::make_shared<LabOptions>();
  const auto add = [&](const char* name, const char* what,
                       Result<void> (*run)(Context&, const LabOptions&), const char* footer) {
    CLI::App* command = group->add_subcommand(name, what)->footer(footer);
    on_run(*command, context, [&context, options, run] { return run(context, *options); });
    return command;
  };
  CLI::App* trial =
      add("try", "Answer a question from a file of your own", run_lab_try,
          "Needs no node and spends no budget. Also shows the file's exact sums.\n\nExample:\n"
          "  baolian lab try --year 2026 --by age,sex --bills examples/products/bills.csv");
  add_lab_choices(*trial, *options);
  trial->add_option("--bills", options->bills, "a table as for 'product simulate'")->required();
  add_table_options(*trial, options->table, lab::column_meanings());
  add_control_totals(*trial, options->totals);
  add_lab_outputs(*trial, *options);
  trial->add_option("--output", options->output, "writes bills as 'lab bills' does (CSV)");

  CLI::App* ask =
      add("ask", "Ask a bureau how many persons are in each cell", run_lab_ask,
          "All institutions can read question and answer.\n\nExample:\n"
          "  baolian lab ask --year 2026 --by outside_catalogue --noise fine --reason pricing");
  add_lab_choices(*ask, *options);
  ask->add_option("--reason", options->choices.reason, "public, so name no person");
  ask->add_option("--to", options->to, "a bureau; default: the first");
  ask->add_flag("--again", options->again, "also if the same question is open or answered");

  add_command<v1::ListLabQuestions>(
      *group, context,
      {"list", "Questions, and the budget of each year", "Example:\n  baolian lab list"},
      print_lab_questions);

  CLI::App* shown = add("show", "A question and its answer", run_lab_show,
                        "Example:\n  baolian lab show 7c1e90ab --chart answer.svg");
  CLI::App* approve = add("approve", "Let the bureau's node answer a question", run_lab_approve,
                          "An answer is final.\n\n"
                          "Example:\n"
                          "  baolian lab approve 7c1e90ab --class-c 812,345,678.90");
  CLI::App* bills = add("bills", "Turn an answer into bills for 'product simulate'", run_lab_bills,
                        "The question must be by one amount, with or without age.\n\n"
                        "Example:\n"
                        "  baolian lab bills 7c1e90ab --output city.csv");
  for (CLI::App* command : {shown, approve, bills})
    command->add_option("question", options->question, "its id, or its first digits")->required();
  add_lab_outputs(*shown, *options);
  // With an optional as its target, an empty reason would approve.
  approve->add_option_function<std::string>(
      "--refuse", [options](const std::string& reason) { options->refuse = reason; },
      "refuse it with this public reason");
  add_control_totals(*approve, options->totals);
  add_accept_option(*approve, options->accept);
  bills->add_option("--output", options->output, "the file to write (CSV)")->required();
}

}  // namespace baolian::cli
