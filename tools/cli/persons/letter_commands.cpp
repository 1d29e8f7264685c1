// Letters to insured persons: which ones wait, and handing one over at a counter.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <iostream>

#include "cli/claims/split_screen.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "core/file.h"
#include "node/claims/insurer/desk/claims_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::string_view kStdin = "-";

/// The number itself, or the first line of stdin for "-".
Result<std::string> person_number(const std::string& option) {
  if (option != kStdin) return option;
  std::string line;
  if (std::getline(std::cin, line) && !line.empty()) return line;
  return fail(Errc::bad_argument, "stdin holds no number of a person");
}

std::string due_text(const json& letter) {
  const std::uint64_t due = number_at(letter, "due_ms");
  if (due == 0) return "-";
  return iso_time(due) + (due < now_ms().value ? " OVERDUE" : "");
}

void print_waiting(const json& answer) {
  constexpr const char* kHeld = " HELD: see `claim close-case --help`";
  const auto due = [](const json& letter) {
    return due_text(letter) + (letter.value("held", false) ? kHeld : "");
  };
  print_table(answer, "letters", {"claim", "person", "about", {"due", due}});
  fmt::print("{} letters wait\n", answer["letters"].size());
}

void print_found(const json& answer) {
  print_table(answer, "letters",
              {"claim",
               {"insurer", "insurer_name"},
               "state",
               "letter",
               {"due", due_text},
               {"product", [](const json& one) { return product_name_of(one); }}},
              "this person has no claim whose letter this counter can hand over\n");
}

/// Those that are owed first, by due time.
Result<json> waiting_letters(Context& context) {
  TRY(ApiClient client, context.connect());
  TRY(json answer, client.request_list("/v1/letters", "letters"));
  const auto due = [](const json& letter) {
    return letter["due_ms"].is_null() ? UINT64_MAX : number_at(letter, "due_ms");
  };
  std::stable_sort(answer["letters"].begin(), answer["letters"].end(),
                   [&](const json& a, const json& b) { return due(a) < due(b); });
  return answer;
}

Result<json> letters_of(Context& context, const std::string& option) {
  TRY(const std::string person, person_number(option));
  return context.post("/v1/letters/query", {{"person", {{"value", person}}}});
}

void add_letter_list(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("list", "Letters that wait for their persons");
  command->footer(
      "Without --person: the insurer's work list, the next deadline first.\nWith --person: the "
      "claims of a "
      "person at the counter of an insurer, hospital or bureau.\nWith --person -, the number is "
      "read from stdin and "
      "does not appear in the process list.\n\n"
      "Examples:\n  baolian letter list\n  baolian letter list --person -");
  const auto person = add_optional(*command, "--person", "the person's number, or -");
  command->callback([person, &context] {
    if (person->empty()) return show(context, waiting_letters(context), print_waiting);
    show(context, letters_of(context, *person), print_found);
  });
}

struct DeliverOptions {
  std::string claim;
  std::uint16_t decision = 0;
  std::string language = "zh";
  std::string reference;
  std::string output;
};

/// The file is made before the letter is asked for: what is handed over is recorded, so it must not
/// be lost for want of a place.
Result<json> deliver(Context& context, const DeliverOptions& options) {
  std::string path;
  if (!options.output.empty()) {
    path = std::filesystem::absolute(options.output).string();
    TRY(files::create_file(path, {}));
  }
  const auto answer = context.call<v1::DeliverLetter>(
      options.claim,
      {.decision = options.decision, .language = options.language, .form = options.reference});
  if (path.empty()) return answer;
  if (!answer) {
    (void)files::remove_file(path);
    return answer;
  }
  TRY(files::replace_file(path, as_bytes(answer->value("letter", ""))));
  json out = *answer;
  out["letter"] = nullptr;
  out["file"] = options.output;
  return out;
}

void print_letter(const json& answer) {
  if (answer.contains("file")) {
    print_filled(answer, "written to {file}\n");
  } else {
    print_printable(answer.value("letter", ""));
  }
  std::fflush(stdout);
  fmt::print(stderr, "handed over: recorded at height {}\n", number_at(answer, "height"));
  if (const std::uint64_t more = number_at(answer, "more"); more > 0) {
    fmt::print(stderr, "{} more of this claim: run the command again\n", more);
  }
}

void add_deliver(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("deliver", "Print a letter for the person at the counter");
  command->footer(
      "Check the person's identity first. At the counters of the insurer, of the hospital that\n"
      "reported the stay, and of the bureau. The access and the handing over are recorded on the\n"
      "chain before the letter is shown. Asked again, it prints a copy.\n\n"
      "Examples:\n"
      "  baolian letter deliver 41d0… --reference 领取单-0012\n"
      "  baolian letter deliver 41d0… --language en --output letter.txt");
  auto* options = add_action<DeliverOptions>(*command, context, deliver, print_letter);
  command->add_option("claim", options->claim, "claim id")->required();
  command->add_option("--decision", options->decision,
                      "number of the decision; default: the first letter that waits");
  command->add_option("--language", options->language, "that the person reads: zh or en")
      ->check(CLI::IsMember({"zh", "en"}));
  command->add_option("--reference", options->reference,
                      "number of the paper on which the person signed for the letter");
  command->add_option("--output", options->output, "a new file, readable by you only");
}

}  // namespace

void add_letter_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "letter", "Letters to insured persons about their claims");
  add_letter_list(*group, context);
  add_deliver(*group, context);
}

}  // namespace baolian::cli
