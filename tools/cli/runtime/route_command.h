/// A command that is one request. The route's declaration gives the types, limits and help of its
/// options:
///
///   add_command<v1::ListDeaths>(group, context, {"list", "Show the register"}, print_deaths);
#pragma once

#include "cli/runtime/commands.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::cli {

struct CommandText {
  const char* name;
  const char* summary;
  const char* footer = nullptr;
  /// The command's options, such as "claim", "--in-review", or "--route=routes" for an input of
  /// another name. A text after ": " replaces the input's description. Without this list, each
  /// input of the path is an argument, and each other one is an option.
  std::optional<std::vector<std::string_view>> options = {};
  /// The list in the answer, if the command joins all its pages.
  const char* all_pages_of = nullptr;
  /// Runs before the answer is shown, also with --json. It may add to it, or set the exit code.
  void (*on_answer)(Context&, nlohmann::json&) = nullptr;
};

inline const std::vector<std::string_view> kNoOptions;

/// What a person sees of an answer: a text for print_filled(), or a function. The function takes
/// the answer, and may also take the inputs that were sent.
struct ForPeople {
  using Json = const nlohmann::json&;
  template <std::invocable<Json> Print>
  ForPeople(Print function) : print([function](Json answer, Json) { function(answer); }) {}
  ForPeople(void (*function)(Json answer, Json sent)) : print(function) {}
  ForPeople(const char* text);

  std::function<void(Json, Json)> print;
};

CLI::App& add_route_command(CLI::App& group, Context& context, const CommandText& text,
                            const v1::Route& route, const v1::Inputs& inputs, ForPeople people);

/// The kind of an input decides what a person types:
///
///   an institution   its name
///   `*_ms`           a date or a time; the option has no `-ms`
///   `*_fen`          an amount such as 16200.00; the option has no `-fen`
///   `person`         --person NUMBER, or --person-file
///   `accept`         the fingerprint of a refusal
template <typename Route>
CLI::App& add_command(CLI::App& group, Context& context, const CommandText& text,
                      ForPeople people) {
  static_assert(!Route::kRoute.takes_file);
  return add_route_command(group, context, text, Route::kRoute, v1::inputs_of<typename Route::In>(),
                           std::move(people));
}

}  // namespace baolian::cli
