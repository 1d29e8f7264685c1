#include "cli/runtime/route_command.h"

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/runtime/institutions.h"

namespace baolian::cli {
namespace {

using nlohmann::json;
using InputKind = node::Field::Kind;

bool is_time_input(const v1::Input& input) { return input.field.name.ends_with("_ms"); }

std::string option_name_of(const v1::Input& input) {
  std::string out(input.field.name);
  if (input.rule.place == v1::Place::path) return out;
  if (is_time_input(input)) out.resize(out.size() - std::string_view("_ms").size());
  std::ranges::replace(out, '_', '-');
  return "--" + out;
}

/// `option`: an entry of CommandText::options.
const v1::Input& input_of_option(const v1::Inputs& inputs, std::string_view option) {
  const auto found = std::ranges::find_if(inputs, [&](const v1::Input& one) {
    return option == option_name_of(one) || option == one.field.name ||
           option.ends_with("=" + std::string(one.field.name));
  });
  ASSERT(found != inputs.end());
  return *found;
}

/// The option writes what a person typed into `value`, which must outlive the command.
void add_input_option(CLI::App& command, const std::string& name, const v1::Input& input,
                      json& value) {
  const std::string help(input.field.meaning);
  const auto keep = [&value](const auto& typed) { value = typed; };
  CLI::Option* option = nullptr;
  if (input.field.kind == InputKind::flag) {
    option = command.add_flag_callback(
        name, [keep] { keep(true); }, help);
  } else if (input.field.kind == InputKind::texts) {
    option = command.add_option_function<std::vector<std::string>>(name, keep, help);
  } else if (input.field.kind == InputKind::text || is_time_input(input)) {
    option = command.add_option_function<std::string>(name, keep, help);
  } else {
    ASSERT(input.field.kind == InputKind::number || input.field.kind == InputKind::count);
    option = command.add_option_function<std::uint64_t>(name, keep, help);
    const std::uint64_t least = input.rule.is_positive ? 1 : 0;
    if (input.rule.max > 0) option->check(CLI::Range(least, input.rule.max));
  }
  if (!input.names.empty()) {
    option->check(CLI::IsMember(std::vector<std::string>(input.names.begin(), input.names.end())));
  }
  option->required(input.rule.is_required || input.rule.place == v1::Place::path);
}

/// What the node takes for a text that a person typed.
Result<json> value_for_node(const Context& context, const v1::Input& input,
                            const std::string& typed) {
  if (input.is_institution) {
    TRY(const InstitutionId id, find_institution(context, typed));
    return json(id.hex());
  }
  if (!is_time_input(input)) return json(typed);
  TRY(const std::uint64_t ms,
      input.field.name.ends_with("to_ms") ? parse_end_time(typed) : parse_time(typed));
  return json(ms);
}

Result<json> send_typed(const Context& context, const v1::Route& route, const v1::Inputs& inputs,
                        const json& typed) {
  json values = json::object();
  json not_given = json::object();
  for (const v1::Input& input : inputs) {
    const std::string name(input.field.name);
    not_given[name] = nullptr;
    json& value = values[name] = node::api::member_or_null(typed, name);
    if (!value.is_string()) continue;
    TRY(value, value_for_node(context, input, value.get<std::string>()));
  }
  const v1::Request request = v1::write_request(route, inputs, values, not_given, std::nullopt);
  TRY(ApiClient client, context.connect());
  return client.request_json(std::string(route.method), request.target, request.body);
}

}  // namespace

ForPeople::ForPeople(const char* text)
    : print([text](const json& answer) { print_filled(answer, text); }) {}

CLI::App& add_route_command(CLI::App& group, Context& context, const CommandText& text,
                            const v1::Route& route, const v1::Inputs& inputs, ForPeople people) {
  CLI::App& command = *group.add_subcommand(text.name, text.summary);
  if (text.footer != nullptr) command.footer(text.footer);
  const auto typed = std::make_shared<json>(json::object());
  const auto add = [&](const std::string& name, const v1::Input& input) {
    add_input_option(command, name, input, (*typed)[std::string(input.field.name)]);
  };
  if (text.options) {
    for (const std::string_view one : *text.options) {
      add(std::string(one.substr(0, one.find('='))), input_of_option(inputs, one));
    }
  } else {
    for (const v1::Input& one : inputs) add(option_name_of(one), one);
  }
  on_run(command, context, [&context, &route, &inputs, typed, print = std::move(people.print)] {
    show(context, send_typed(context, route, inputs, *typed), print);
    return ok();
  });
  return command;
}

}  // namespace baolian::cli
