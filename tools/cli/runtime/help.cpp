#include "cli/runtime/help.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/runtime/language.h"

namespace baolian::cli {
namespace {

using Words = std::vector<std::string>;

bool helps_in_chinese(const Context& context) { return is_chinese() && !context.json; }

struct SummaryRow {
  std::string_view name;
  std::string_view chinese;
  bool is_title = false;
};

const std::vector<SummaryRow>& summary_rows() {
  static const std::vector<SummaryRow> kRows = [] {
    std::vector<SummaryRow> rows;
    for (std::string_view rest = summaries_table(); !rest.empty();) {
      std::string_view line = rest.substr(0, rest.find('\n'));
      rest.remove_prefix(std::min(rest.size(), line.size() + 1));
      const bool is_title = line.starts_with("= ");
      if (is_title) line.remove_prefix(2);
      const std::size_t bar = line.find(" | ");
      if (line.starts_with('#') || bar == std::string_view::npos) continue;
      rows.push_back({line.substr(0, bar), line.substr(bar + 3), is_title});
    }
    return rows;
  }();
  return kRows;
}

std::string chinese_or(std::string_view name, std::string_view otherwise) {
  const auto row = std::ranges::find(summary_rows(), name, &SummaryRow::name);
  return std::string(row == summary_rows().end() ? otherwise : row->chinese);
}

/// "baolian claim list"
std::string typed_name(const CLI::App& command) {
  std::string out = command.get_name();
  for (const CLI::App* up = command.get_parent(); up != nullptr; up = up->get_parent()) {
    out.insert(0, up->get_name() + " ");
  }
  return out;
}

std::string summary_of(const CLI::App& command, bool in_chinese) {
  if (!in_chinese) return command.get_description();
  const std::string name = typed_name(command);
  const std::size_t start = command.get_parent() == nullptr ? 0 : name.find(' ') + 1;
  return chinese_or(name.substr(start), command.get_description());
}

const CLI::App* command_below(const CLI::App& group, std::string_view name) {
  const auto all = group.get_subcommands({});
  const auto found = std::ranges::find(all, name, &CLI::App::get_name);
  return found == all.end() ? nullptr : *found;
}

class HelpLayout : public CLI::Formatter {
 public:
  explicit HelpLayout(const Context& context) : context_(context) {}

  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    const std::string usage = make_usage(app, name);
    const std::size_t colon = usage.find(':');
    return summary(*app) + "\n" + title(usage.substr(0, colon)) + usage.substr(colon) +
           commands_of(*app) + make_positionals(app) + make_groups(app, mode) + "\n" +
           make_footer(app);
  }

  std::string make_group(std::string group, bool is_positional,
                         std::vector<const CLI::Option*> options) const override {
    return Formatter::make_group(title(group), is_positional, std::move(options));
  }

 private:
  std::string title(std::string_view english) const {
    return helps_in_chinese(context_) ? chinese_or(english, english) : std::string(english);
  }

  std::string summary(const CLI::App& command) const {
    return summary_of(command, helps_in_chinese(context_));
  }

  std::string line_of(const CLI::App& command) const {
    return fmt::format("  {:<{}} {}\n", command.get_name(), get_column_width() - 3,
                       summary(command));
  }

  std::string commands_of(const CLI::App& group) const {
    std::string out;
    auto rest = group.get_subcommands({});
    if (group.get_parent() == nullptr) {
      for (const SummaryRow& row : summary_rows()) {
        if (row.is_title) out += "\n" + title(row.name) + ":\n";
        const auto command = std::ranges::find(rest, row.name, &CLI::App::get_name);
        if (command == rest.end()) continue;
        out += line_of(**command);
        rest.erase(command);
      }
    }
    if (!rest.empty()) out += "\n" + title("Subcommands") + ":\n";
    for (const CLI::App* command : rest) out += line_of(*command);
    return out;
  }

  const Context& context_;
};

/// Letters to add, drop or replace, and neighbours to swap.
std::size_t typing_errors(std::string_view a, std::string_view b) {
  std::vector cost(a.size() + 1, std::vector<std::size_t>(b.size() + 1));
  for (std::size_t i = 0; i <= a.size(); ++i) {
    for (std::size_t j = 0; j <= b.size(); ++j) {
      if (i == 0 || j == 0) {
        cost[i][j] = i + j;
        continue;
      }
      cost[i][j] = std::min({cost[i - 1][j] + 1, cost[i][j - 1] + 1,
                             cost[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
        cost[i][j] = std::min(cost[i][j], cost[i - 2][j - 2] + 1);
      }
    }
  }
  return cost[a.size()][b.size()];
}

/// Empty if more than a third of the word is wrong for each name. A beginning counts as one error.
std::string nearest_name(const std::string& typed, const Words& names) {
  const std::string word =
      CLI::detail::to_lower(typed.substr(std::min(typed.find_first_not_of('-'), typed.size())));
  std::string nearest;
  std::size_t fewest = (word.size() + 1) / 3 + 1;
  for (const std::string& name : names) {
    const std::size_t errors =
        name != word && name.starts_with(word) ? 1 : typing_errors(word, name);
    if (errors >= fewest) continue;
    fewest = errors;
    nearest = name;
  }
  return nearest;
}

/// "counter settle", for a word that lacks its group. Several are joined by commas.
std::string commands_named(const CLI::App& command, const std::string& word) {
  Words found;
  for (const CLI::App* group : command.get_subcommands({})) {
    if (command_below(*group, word) != nullptr) found.push_back(group->get_name() + " " + word);
  }
  return fmt::format("{}", fmt::join(found, "', '"));
}

std::string unknown_word_text(const CLI::App& command, const std::string& word, bool in_chinese) {
  const bool is_option = word.starts_with('-');
  Words names;
  if (is_option) {
    for (const CLI::App* up = &command; up != nullptr; up = up->get_parent()) {
      for (const CLI::Option* option : up->get_options()) {
        names.insert(names.end(), option->get_lnames().begin(), option->get_lnames().end());
      }
    }
  } else {
    for (const CLI::App* below : command.get_subcommands({})) names.push_back(below->get_name());
  }
  const std::string place = typed_name(command);
  std::string nearest = commands_named(command, word);
  if (nearest.empty()) nearest = nearest_name(word, names);
  const std::string meant = (is_option ? "--" : "") + nearest;
  if (in_chinese) {
    return fmt::format("{} 没有{} '{}'。{}用法见 '{} --help'。", place, is_option ? "选项" : "命令",
                       word, nearest.empty() ? "" : "是否要输入 '" + meant + "'？", place);
  }
  return fmt::format("{} has no {} '{}'. {}See '{} --help'.", place,
                     is_option ? "option" : "command", word,
                     nearest.empty() ? "" : "Did you mean '" + meant + "'? ", place);
}

/// A line for each command whose name or summaries have all words.
// NOLINTNEXTLINE(misc-no-recursion): as deep as the tree of commands
std::string commands_about(const CLI::App& group, const Words& words, bool in_chinese) {
  std::string out;
  for (const CLI::App* command : group.get_subcommands({})) {
    const std::string name = typed_name(*command);
    const std::string text = CLI::detail::to_lower(name.substr(name.find(' ')) + " " +
                                                   summary_of(*command, /*in_chinese=*/false) +
                                                   " " + summary_of(*command, /*in_chinese=*/true));
    const auto has = [&](const std::string& word) {
      return text.find(CLI::detail::to_lower(word)) != std::string::npos;
    };
    if (std::ranges::all_of(words, has)) {
      out += fmt::format("{:<32}  {}\n", name, summary_of(*command, in_chinese));
    }
    out += commands_about(*command, words, in_chinese);
  }
  return out;
}

void print_help_on(const CLI::App& app, Context& context, const Words& words) {
  const CLI::App* command = &app;
  for (const std::string& word : words) {
    if (const CLI::App* below = command_below(*command, word)) {
      command = below;
      continue;
    }
    const std::string found = commands_about(app, words, helps_in_chinese(context));
    if (!found.empty()) return fmt::print("{}", found);
    context.exit = Exit::usage;
    return fmt::print(stderr, "{}\n", unknown_word_text(*command, word, helps_in_chinese(context)));
  }
  fmt::print("{}", HelpLayout(context).make_help(command, typed_name(*command),
                                                 CLI::AppFormatMode::Normal));
}

}  // namespace

void add_help(CLI::App& app, Context& context) {
  app.formatter(std::make_shared<HelpLayout>(context));
  auto* command = app.add_subcommand("help", "Explain a command, or find commands by a word");
  command->footer("Examples:\n  baolian help counter settle\n  baolian help invoice");
  const auto words = std::make_shared<Words>();
  command->add_option("words", *words, "a command, or words of its name or summary");
  command->callback([&app, &context, words] { print_help_on(app, context, *words); });
}

std::optional<std::string> advice_on_unknown_word(const CLI::App& app, const Context& context,
                                                  const std::vector<std::string_view>& arguments) {
  const Words unknown = app.remaining(/*recurse=*/true);
  const CLI::App* command = &app;
  for (const std::string_view word : arguments) {
    if (word == "--") break;
    if (const CLI::App* below = command_below(*command, word); below && below->parsed()) {
      command = below;
    } else if (std::ranges::count(unknown, word) > 0 &&
               (word.starts_with('-') || !command->get_subcommands({}).empty())) {
      return unknown_word_text(*command, std::string(word.substr(0, word.find('='))),
                               helps_in_chinese(context));
    }
  }
  return std::nullopt;
}

}  // namespace baolian::cli
