// How many pseudonyms each institution asked this evaluator for, and wrong answers.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "formats/input/table.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

Result<json> ask_pseudonyms(Context& context, const std::string& month) {
  if (month.find_first_not_of("0123456789-") != std::string::npos) {
    return fail(Errc::bad_argument, "--month takes a month such as 2027-03");
  }
  TRY(ApiClient client, context.connect());
  return client.request_json("GET",
                             "/v1/audit/pseudonyms" + (month.empty() ? "" : "?month=" + month));
}

void print_question_counts(const json& answer) {
  constexpr std::array kCounts{"persons", "customers", "enrolled", "accesses", "tags", "refused"};
  std::vector<input::Table::Column> columns = {{"day"}, {"institution"}};
  for (const char* name : kCounts) columns.push_back({name, input::Align::right});
  input::Table table(columns);
  for (const json& row : answer["questions"]) {
    std::vector<std::string> cells = {text_at(row, "day"), text_at(row, "institution_name")};
    for (const char* name : kCounts) cells.push_back(std::to_string(number_at(row, name)));
    table.add_row(std::move(cells));
  }
  fmt::print("{}", table.text());
  print_filled(answer["limits"],
               "limits of a day: persons and accesses {persons:d} each; customers {ahead:d} more "
               "than enrolled; tags {tags:d}\n");
}

void print_pseudonyms(const json& answer) {
  if (answer["evaluators"].empty()) return fmt::print("this network has no evaluators\n");
  for (const json& one : answer["evaluators"]) print_filled(one, "evaluator  {institution_name}\n");
  for (const json& one : answer["keys"]) print_filled(one, "keys from  {from}: {state}\n");
  fmt::print("\n");
  const json uncounted = answer.value("uncounted", json::array());
  if (!answer["questions"].empty()) {
    print_question_counts(answer);
  } else if (answer["is_evaluator"] == true) {
    print_filled(answer,
                 uncounted.empty() ? "no questions in {month}\n" : "no counts of {month}\n");
  } else {
    fmt::print("this institution is no evaluator; an auditor of an evaluator sees the questions\n");
  }
  for (const json& one : uncounted) {
    print_filled(one, one["from_ms"].is_null()
                          ? "INCOMPLETE: counts before {to_ms:time} may be missing: this node "
                            "lost its data, or was no evaluator yet. Ask another evaluator\n"
                          : "INCOMPLETE: counts from {from_ms:time} to {to_ms:time} are missing: "
                            "this node was restored from a backup. Ask another evaluator\n");
  }
  for (const json& one : answer["wrong_answers"]) {
    print_filled(one,
                 "ALARM: {institution_name} gave a wrong answer at {time_ms:time}; --json has the "
                 "signed answers\n");
  }
}

}  // namespace

void add_pseudonyms_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand(
      "pseudonyms", "How many pseudonyms each institution asked this evaluator for");
  command->footer(
      "An evaluator sees counts, never a number or a pseudonym. An institution that asks for far\n"
      "more persons than it serves may be trying numbers.\n\n"
      "Example:\n  baolian audit pseudonyms --month 2027-03");
  auto* month = add_action<std::string>(*command, context, ask_pseudonyms, print_pseudonyms);
  command->add_option("--month", *month, "default: this month");
}

}  // namespace baolian::cli
