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
  /// another name. Without this list, each input of the path is an argument, and each other one is
  /// an option.
  std::optional<std::vector<std::string_view>> options = {};
};

inline const std::vector<std::string_view> kNoOptions;

/// What a person sees of an answer: a function of it, or a text for print_filled().
struct ForPeople {
  template <std::invocable<const nlohmann::json&> Print>
  ForPeople(Print function) : print(std::move(function)) {}
  ForPeople(const char* text);

  std::function<void(const nlohmann::json&)> print;
};

CLI::App& add_route_command(CLI::App& group, Context& context, const CommandText& text,
                            const v1::Route& route, const v1::Inputs& inputs, ForPeople people);

/// An option for an institution takes its name. An option for an input `*_ms` takes a date or a
/// time, and has no `-ms` in its name.
template <typename Route>
CLI::App& add_command(CLI::App& group, Context& context, const CommandText& text,
                      ForPeople people) {
  static_assert(!Route::kRoute.takes_file);
  return add_route_command(group, context, text, Route::kRoute, v1::inputs_of<typename Route::In>(),
                           std::move(people));
}

}  // namespace baolian::cli
