#include "cli/runtime/route_command.h"

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/persons/person_file.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/task_commands.h"

namespace baolian::cli {
namespace {

using nlohmann::json;
using InputKind = node::Field::Kind;

bool is_time_input(const v1::Input& input) { return input.field.name.ends_with("_ms"); }

bool is_amount_input(const v1::Input& input) { return input.field.name.ends_with("_fen"); }

/// What a person typed, by the names of the inputs.
struct TypedInputs {
  json values = json::object();
  std::string person;
  std::string person_file;
  std::optional<Hash> accept;
};

std::string option_name_of(const v1::Input& input) {
  std::string out(input.field.name);
  if (input.rule.place == v1::Place::path) return out;
  if (is_time_input(input) || is_amount_input(input)) out.resize(out.rfind('_'));
  std::ranges::replace(out, '_', '-');
  return "--" + out;
}

/// `option`: an entry of CommandText::options, without its help.
const v1::Input& input_of_option(const v1::Inputs& inputs, std::string_view option) {
  const auto found = std::ranges::find_if(inputs, [&](const v1::Input& one) {
    return option == option_name_of(one) || option == one.field.name ||
           option.ends_with("=" + std::string(one.field.name));
  });
  ASSERT(found != inputs.end());
  return *found;
}

/// `typed` must outlive the command.
void add_input_option(CLI::App& command, const std::string& name, const std::string& help,
                      const v1::Input& input, TypedInputs& typed) {
  if (input.field.name == "accept") return add_accept_option(command, typed.accept);
  if (input.field.name == "person") {
    return add_person_options(command, typed.person, typed.person_file);
  }
  json& value = typed.values[std::string(input.field.name)];
  const auto keep = [&value](const auto& given) { value = given; };
  CLI::Option* option = nullptr;
  if (input.field.kind == InputKind::flag) {
    option = command.add_flag_callback(
        name, [keep] { keep(true); }, help);
  } else if (input.field.kind == InputKind::texts) {
    option = command.add_option_function<std::vector<std::string>>(name, keep, help);
    option->allow_extra_args(false);
  } else if (input.field.kind == InputKind::text || is_time_input(input) ||
             is_amount_input(input)) {
    option = command.add_option_function<std::string>(name, keep, help);
  } else {
    ASSERT(input.field.kind == InputKind::number || input.field.kind == InputKind::count);
    option = command.add_option_function<std::uint64_t>(name, keep, help);
    const std::uint64_t least = input.rule.is_positive ? 1 : 0;
    if (input.rule.max > 0) {
      option->check(CLI::Range(least, input.rule.max));
    } else if (input.rule.is_positive) {
      option->check([](const std::string& text) {
        const bool is_above_0 =
            !text.starts_with('-') && text.find_first_not_of('0') != std::string::npos;
        return is_above_0 ? "" : "must be above 0";
      });
    }
  }
  if (!input.names.empty()) {
    option->check(CLI::IsMember(std::vector<std::string>(input.names.begin(), input.names.end())));
  }
  option->required(input.rule.is_required || input.rule.place == v1::Place::path);
}

/// What the node takes for a text that a person typed.
Result<json> value_for_node(const Context& context, const v1::Route& route, const v1::Input& input,
                            const std::string& typed) {
  // An empty filter or amount is none. The node judges an empty text of a write.
  const bool is_optional = !input.rule.is_required && input.rule.place != v1::Place::path;
  if (typed.empty() && is_optional && (route.method == "GET" || is_amount_input(input))) {
    return json();
  }
  if (input.is_institution) {
    TRY(const InstitutionId id, find_institution(context, typed));
    return json(id.hex());
  }
  if (is_amount_input(input)) {
    const std::string option = option_name_of(input);
    TRY(const std::uint64_t fen, typed_amount(context, typed, option));
    if (fen > 0 || !input.rule.is_positive) return json(fen);
    return fail(Errc::bad_argument, option + " must be above 0");
  }
  if (!is_time_input(input)) return json(typed);
  TRY(const std::uint64_t ms,
      input.field.name.ends_with("to_ms") ? parse_end_time(typed) : parse_time(typed));
  return json(ms);
}

/// A member for each input; null if it was not given.
Result<json> values_for_node(const Context& context, const v1::Route& route,
                             const v1::Inputs& inputs, const TypedInputs& typed) {
  json out = json::object();
  for (const v1::Input& input : inputs) {
    const std::string name(input.field.name);
    json& value = out[name] = node::api::member_or_null(typed.values, name);
    if (name == "accept" && typed.accept) {
      value = typed.accept->hex();
    } else if (name == "person") {
      TRY(value["value"], read_one_person(context, typed.person, typed.person_file));
    } else if (value.is_string()) {
      TRY(value, value_for_node(context, route, input, value.get<std::string>()));
    }
  }
  return out;
}

Result<json> send_values(const Context& context, const v1::Route& route, const v1::Inputs& inputs,
                         const json& values, const char* all_pages_of) {
  json not_given = values;
  for (json& one : not_given) one = nullptr;
  const v1::Request request = v1::write_request(route, inputs, values, not_given, std::nullopt);
  TRY(ApiClient client, context.connect());
  if (all_pages_of != nullptr) return client.request_list(request.target, all_pages_of);
  return client.request_json(std::string(route.method), request.target, request.body);
}

}  // namespace

ForPeople::ForPeople(const char* text)
    : print([text](Json answer, Json) { print_filled(answer, text); }) {}

CLI::App& add_route_command(CLI::App& group, Context& context, const CommandText& text,
                            const v1::Route& route, const v1::Inputs& inputs, ForPeople people) {
  CLI::App& command = *group.add_subcommand(text.name, text.summary);
  if (text.footer != nullptr) command.footer(text.footer);
  const auto typed = std::make_shared<TypedInputs>();
  if (text.options) {
    for (const std::string_view entry : *text.options) {
      const std::string_view option = entry.substr(0, entry.find(": "));
      const v1::Input& input = input_of_option(inputs, option);
      const auto help = option == entry ? input.field.meaning : entry.substr(option.size() + 2);
      add_input_option(command, std::string(option.substr(0, option.find('='))), std::string(help),
                       input, *typed);
    }
  } else {
    for (const v1::Input& one : inputs) {
      add_input_option(command, option_name_of(one), std::string(one.field.meaning), one, *typed);
    }
  }
  on_run(command, context,
         [&context, &route, &inputs, typed, pages = text.all_pages_of, on_answer = text.on_answer,
          print = std::move(people.print)]() -> Result<void> {
           TRY(const json sent, values_for_node(context, route, inputs, *typed));
           TRY(json answer, send_values(context, route, inputs, sent, pages));
           if (on_answer != nullptr) on_answer(context, answer);
           show(context, std::move(answer), [&](const json& shown) { print(shown, sent); });
           return ok();
         });
  return command;
}

}  // namespace baolian::cli
