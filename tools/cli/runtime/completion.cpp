#include "cli/runtime/completion.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/runtime/commands.h"

namespace baolian::cli {
namespace {

/// Both shells run this part.
constexpr const char* kCompletionOffer = R"sh(
# Sets offer to the words that can stand at the cursor: _baolian_offer CURRENT EARLIER...
_baolian_offer() {
  local current=$1 at=baolian word pending= flags= valued=
  shift
  _baolian_table "$at"
  for word in "$@"; do
    if [[ -n $pending ]]; then
      [[ $word == '=' ]] || pending=
    elif [[ "$valued " == *" $word "* ]]; then
      pending=$word
    elif [[ "$offer " == *" $word "* && "$at $word" != 'baolian help' ]]; then
      at+=" $word"
      _baolian_table "$at"
    fi
  done
  if [[ -n $pending ]]; then
    offer=
    _baolian_table "$at $pending"
  elif [[ $current == -* ]]; then
    offer=$flags
  fi
}
)sh";

constexpr const char* kBashCompletion = R"sh(
# Without an offer, the shell completes the name of a file.
_baolian() {
  local offer current=${COMP_WORDS[COMP_CWORD]#=}
  _baolian_offer "$current" "${COMP_WORDS[@]:1:COMP_CWORD-1}"
  COMPREPLY=($(compgen -W "$offer" -- "$current"))
}
complete -o bashdefault -o default -F _baolian baolian
)sh";

constexpr const char* kZshCompletion = R"sh(
_baolian() {
  local offer
  local -a earlier=("${(@)words[2,CURRENT-1]}")
  if compset -P 1 '--*='; then earlier+=("${IPREFIX%=}"); fi
  _baolian_offer "$PREFIX" "${earlier[@]}"
  if [[ -n $offer ]]; then compadd -- ${=offer}; else _files; fi
}
if [[ $funcstack[1] == _baolian ]]; then _baolian "$@"; else compdef _baolian baolian; fi
)sh";

/// " yes no" for an option of the type TEXT:{yes,no}.
std::string choices_of_option(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  const std::size_t start = type.find(":{");
  if (start == std::string::npos) return "";
  std::string out = " " + type.substr(start + 2, type.find('}', start) - start - 2);
  std::ranges::replace(out, ',', ' ');
  return out;
}

/// A case for the command, for each of its options with few values, and for the commands below.
// NOLINTNEXTLINE(misc-no-recursion): as deep as the tree of commands
std::string completion_cases(const CLI::App& command, const std::string& path) {
  std::string inner;
  std::string flags;
  std::string valued;
  std::string further;
  for (const CLI::Option* option : command.get_options()) {
    const bool is_inherited = command.get_parent() != nullptr && option == command.get_help_ptr();
    if (is_inherited || option->get_group().empty()) continue;
    for (const std::string& name : option->get_lnames()) {
      flags += " --" + name;
      if (option->get_items_expected_max() > 0) valued += " --" + name;
      const std::string choices = choices_of_option(*option);
      if (choices.empty()) continue;
      further += fmt::format("    '{} --{}') offer='{}' ;;\n", path, name, choices);
    }
  }
  for (const CLI::App* below : command.get_subcommands({})) {
    inner += " " + below->get_name();
    further += completion_cases(*below, path + " " + below->get_name());
  }
  return fmt::format("    '{}') offer='{}'; flags+='{}'; valued+='{}' ;;\n{}", path, inner, flags,
                     valued, further);
}

void print_completion(const CLI::App& app, const char* first_line, const char* end) {
  fmt::print("{}\n_baolian_table() {{\n  case $1 in\n{}  esac\n}}\n{}{}", first_line,
             completion_cases(app, "baolian"), kCompletionOffer, end);
}

}  // namespace

void add_completion_commands(CLI::App& app) {
  auto* group = add_group(app, "completion", "Print a script that completes commands in a shell");
  group->footer(
      "The package installs both scripts. Without the package, load one in the shell's start "
      "file.\n\n"
      "Examples:\n  source <(baolian completion bash)\n"
      "  source <(baolian completion zsh)    # after compinit");
  group->add_subcommand("bash", "The script for bash")->callback([&app] {
    print_completion(app, "# Completion of baolian for bash.", kBashCompletion);
  });
  group->add_subcommand("zsh", "The script for zsh")->callback([&app] {
    print_completion(app, "#compdef baolian", kZshCompletion);
  });
}

}  // namespace baolian::cli
