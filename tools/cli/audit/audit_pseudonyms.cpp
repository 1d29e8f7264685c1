// How many pseudonyms each institution asked this key holder for, and wrong answers.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/runtime/commands.h"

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
  print_table(answer, "questions",
              {"day",
               {"institution", "institution_name"},
               "persons",
               "customers",
               "enrolled",
               "accesses",
               "tags",
               "refused"});
  print_filled(answer["limits"],
               "limits of a day: persons and accesses {persons:d} each; customers {ahead:d} more "
               "than enrolled; tags {tags:d}\n");
}

void print_pseudonyms(const json& answer) {
  if (answer["evaluators"].empty())
    return fmt::print("this network has no pseudonym key holders\n");
  for (const json& one : answer["evaluators"])
    print_filled(one, "key holder  {institution_name}\n");
  for (const json& one : answer["keys"]) print_filled(one, "keys from   {from}: {state}\n");
  fmt::print("\n");
  const json uncounted = answer.value("uncounted", json::array());
  if (!answer["questions"].empty()) {
    print_question_counts(answer);
  } else if (answer["is_evaluator"] == true) {
    print_filled(answer,
                 uncounted.empty() ? "no questions in {month}\n" : "no counts of {month}\n");
  } else {
    fmt::print(
        "this institution is no key holder; an auditor of a key holder sees the questions\n");
  }
  for (const json& one : uncounted) {
    print_filled(one, one["from_ms"].is_null()
                          ? "INCOMPLETE: counts before {to_ms:time} may be missing: this node "
                            "lost its data, or was no key holder yet. Ask another key holder\n"
                          : "INCOMPLETE: counts from {from_ms:time} to {to_ms:time} are missing: "
                            "this node was restored from a backup. Ask another key holder\n");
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
      "pseudonyms", "How many pseudonyms each institution asked this key holder for");
  command->footer(
      "A key holder sees counts, never a number or a pseudonym. An institution that asks for far\n"
      "more persons than it serves may be trying numbers.\n\n"
      "Example:\n  baolian audit pseudonyms --month 2027-03");
  auto* month = add_action<std::string>(*command, context, ask_pseudonyms, print_pseudonyms);
  command->add_option("--month", *month, "default: this month");
}

}  // namespace baolian::cli
