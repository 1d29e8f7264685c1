#include "cli/runtime/task_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>

#include "cli/runtime/language.h"
#include "cli/runtime/route_command.h"
#include "cli/runtime/stop_dialog.h"
#include "cli/runtime/terminal.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct AnswerOptions {
  v1::AnswerTask::In in;
  std::optional<Hash> accept;
};

std::string short_task_id(const json& task) {
  const std::string kind = text_at(task, "kind");
  return text_at(task, "id") == kind ? kind : kind + "-" + short_id(task.at("subject"));
}

void print_tasks(const json& answer) {
  if (answer.at("tasks").empty()) return fmt::print("nothing to do\n");
  std::string kind;
  for (const json& task : answer.at("tasks")) {
    if (std::exchange(kind, text_at(task, "kind")) != text_at(task, "kind")) {
      fmt::print("{}\n", text_at(task, "summary"));
    }
    fmt::print("  {}  {}\n", short_task_id(task), text_at(task, "label"));
  }
  print_next_page(answer);
  fmt::print("'baolian task show ID' has the facts and choices.\n");
}

std::string task_text(const json& task) {
  return fmt::format("{}  {}\n{}\n{}holds: {}\n", short_task_id(task), text_at(task, "label"),
                     text_at(task, "summary"), facts_text(task),
                     listed(task.at("holds"), "nothing"));
}

bool needs_choice(const json& task) { return task.at("choices") != json::array({"accept"}); }

void print_task(const json& task) {
  fmt::print("{}", task_text(task));
  const json& choices = task.at("choices");
  if (choices.empty()) return fmt::print("It takes no answer, and ends with its cause.\n");
  if (needs_choice(task)) fmt::print("choices: {}\n", listed(choices));
  fmt::print("answer: baolian task answer {} --accept {}{}\n", short_task_id(task),
             text_at(task, "fingerprint"), needs_choice(task) ? " --choice CHOICE" : "");
}

Result<json> send_answer(const Context& context, AnswerOptions& options) {
  if (!options.accept) {
    if (!can_ask_user()) {
      return fail(Errc::bad_argument, "give --accept with the fingerprint from 'task show'");
    }
    TRY(const json task, context.call<v1::ShowTask>({.task = options.in.task}));
    fmt::print(stderr, "{}", task_text(task));
    if (options.in.choice.empty() && !task.at("choices").empty() && needs_choice(task)) {
      fmt::print(stderr, "Your choice ({}): ", listed(task.at("choices")));
      std::getline(std::cin, options.in.choice);
    }
    if (!user_agrees("Answer the task on these facts?")) {
      return fail(Errc::rejected, "you did not agree, so nothing was done");
    }
    options.accept = v1::answer_of<v1::ShowTask>(task).fingerprint;
  }
  options.in.accept = *options.accept;
  return context.call<v1::AnswerTask>(options.in);
}

bool person_goes_on(const std::string& facts) {
  if (!can_ask_user()) return false;
  fmt::print(stderr, "{}", facts);
  return user_agrees("Go on with these facts?");
}

}  // namespace

std::string facts_text(const json& task) {
  std::string out;
  std::string choice;
  for (const json& fact : task.at("facts")) {
    if (std::exchange(choice, exact_text_at(fact, "choice")) != choice && !choice.empty()) {
      out += fmt::format("  choice {}:\n", text_at(fact, "choice"));
    }
    std::string name = text_at(fact, "name");
    // The node gives a validation error in both languages.
    if (name == "fault_zh" && !is_chinese()) continue;
    if (name == "fault_zh") name = "问题";
    std::ranges::replace(name, '_', ' ');
    out += (choice.empty() ? "  " : "    ") + name + ":";
    if (fact.at("fen").is_number()) out += " " + money_at(fact, "fen", text_at(task, "currency"));
    if (fact.at("at_ms").is_number()) out += " " + table_time(number_at(fact, "at_ms"));
    if (!exact_text_at(fact, "text").empty()) out += " " + text_at(fact, "text");
    out += "\n";
  }
  return out;
}

void add_accept_option(CLI::App& command, std::optional<Hash>& accept) {
  const auto read = [&accept](const std::string& text) {
    const auto given = Hash::from_hex_text(text);
    if (!given) throw CLI::ValidationError("--accept", "a fingerprint has 64 hexadecimal digits");
    accept = *given;
  };
  command
      .add_option_function<std::string>("--accept", read,
                                        "confirms the facts that were shown with this fingerprint")
      ->type_name("FINGERPRINT");
}

void add_task_commands(CLI::App& app, Context& context) {
  use_stop_dialog({facts_text, person_goes_on});
  CLI::App& group = *add_group(app, "task", "To do: what waits for you");

  add_command<v1::ListTasks>(
      group, context,
      {"list",
       "The open tasks of your roles",
       "Example: baolian task list",
       {{"--kind: only this kind, such as order_unknown",
         "--after: the last task of the page before, by its first digits", "--limit"}}},
      print_tasks);

  add_command<v1::ShowTask>(group, context,
                            {"show",
                             "The facts and choices of a task",
                             "Example: baolian task show order_unknown-3f9a01c2",
                             {{"task: as 'task list' shows it"}}},
                            print_task);

  CLI::App& answer = *group.add_subcommand("answer", "Answer a task on the facts that you saw");
  answer.footer(
      "A terminal shows the facts and asks.\n"
      "Example: baolian task answer order_unknown-3f9a01c2 --choice 55747486");
  auto* options = add_action<AnswerOptions>(answer, context, send_answer, [](const json& done) {
    print_filled(done, "answered '{choice}' at {at_ms:time}\n");
  });
  answer.add_option("task", options->in.task, "as 'task list' shows it")->required();
  answer.add_option("--choice", options->in.choice, "needed unless the only choice is accept");
  answer.add_option("--note", options->in.note, "the reason, for later readers");
  add_accept_option(answer, options->accept);
}

}  // namespace baolian::cli
