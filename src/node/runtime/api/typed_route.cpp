#include "node/runtime/api/typed_route.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/decimal.h"
#include "net/http_target.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node::v1 {
namespace {

using api::bad_body;
using nlohmann::json;

bool has_json_body(const Route& route) { return route.method != "GET" && !route.takes_file; }

/// Place::usual only for the body.
Place place_of(const Route& route, const Input& input) {
  return input.rule.place == Place::usual && !has_json_body(route) ? Place::query
                                                                   : input.rule.place;
}

std::string name_in_error(const Input& input) {
  return input.rule.place == Place::path ? fmt::format("the {}", input.field.name)
                                         : fmt::format("'{}'", input.field.name);
}

Result<json> value_of_text(const Input& input, const std::string& text) {
  if (input.field.kind == Field::text) return json(text);
  if (input.field.kind == Field::flag) return json(text == "1");
  const auto number = parse_number(text);
  if (!number) return bad_body(name_in_error(input) + " must be a number");
  if (input.rule.max > 0 && *number > input.rule.max) {
    return bad_body(fmt::format("{} must be at most {}", name_in_error(input), input.rule.max));
  }
  return json(*number);
}

Result<void> check_text(const Input& input, const std::string& text) {
  if (input.id_bytes > 0 && (text.size() != 2 * input.id_bytes || !from_hex(text))) {
    return bad_body(name_in_error(input) + " must be hexadecimal digits of an id");
  }
  if (!input.names.empty() && std::ranges::count(input.names, text) == 0) {
    return bad_body(
        fmt::format("{} must be one of {}", name_in_error(input), fmt::join(input.names, ", ")));
  }
  if (input.rule.max > 0 && text.size() > input.rule.max) {
    return bad_body(
        fmt::format("{} may have {} bytes at most", name_in_error(input), input.rule.max));
  }
  return ok();
}

Result<void> check_number(const Input& input, std::uint64_t number) {
  const std::uint64_t low = input.rule.is_positive ? 1 : 0;
  const std::uint64_t high = input.rule.max > 0 ? input.rule.max : UINT64_MAX;
  if (number >= low && number <= high) return ok();
  return bad_body(
      fmt::format("{} must be a number from {} to {}", name_in_error(input), low, high));
}

/// Also the items and members of the value.
Result<void> check_value(const Input& outer, const json& whole) {
  std::vector<std::pair<const Input*, const json*>> all = {{&outer, &whole}};
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto [input, value] = all[i];
    if (value->is_string()) {
      TRY(check_text(*input, value->get_ref<const std::string&>()));
    } else if (value->is_number() && input->field.kind != Field::list) {
      TRY(check_number(*input, value->get<std::uint64_t>()));
    } else if (value->is_array()) {
      for (const json& item : *value) all.emplace_back(input, &item);
    } else if (value->is_object() && input->members != nullptr) {
      for (const Input& one : *input->members)
        all.emplace_back(&one, &api::member_or_null(*value, one.field.name));
    } else if (value->is_null() && input->rule.is_required) {
      return bad_body(name_in_error(*input) + " is missing");
    }
  }
  return ok();
}

std::string text_in_target(const json& value) {
  if (value.is_boolean()) return value.get<bool>() ? "1" : "0";
  return value.is_string() ? net::percent_encode(value.get_ref<const std::string&>())
                           : value.dump();
}

/// Leaves the empty texts and lists out of inner objects, as the outer one does with its defaults.
/// A node refuses a member that its release does not know, even an empty one.
json without_empty_members(const Input& outer, json whole) {
  for (std::vector<std::pair<const Input*, json*>> open = {{&outer, &whole}}; !open.empty();) {
    const auto [input, value] = open.back();
    open.pop_back();
    if (input->members == nullptr) continue;
    if (value->is_array()) {
      for (json& item : *value) open.emplace_back(input, &item);
    }
    if (!value->is_object()) continue;
    for (const Input& one : *input->members) {
      const auto found = value->find(std::string(one.field.name));
      if (found == value->end()) continue;
      if (!one.rule.is_required && (*found == "" || *found == json::array())) {
        value->erase(found);
      } else {
        open.emplace_back(&one, &*found);
      }
    }
  }
  return whole;
}

/// Nodes refuse null, also in inner objects.
void erase_nulls(json& body) {
  for (std::vector<json*> open = {&body}; !open.empty();) {
    json& value = *open.back();
    open.pop_back();
    if (value.is_object()) {
      std::erase_if(value.get_ref<json::object_t&>(),
                    [](const auto& one) { return one.second.is_null(); });
    }
    if (!value.is_structured()) continue;
    for (json& part : value) open.push_back(&part);
  }
}

}  // namespace

Input& add_input(Inputs& inputs, std::string_view name, std::string_view meaning, InputRule rule) {
  return inputs.emplace_back(
      Input{{.name = name, .is_required = rule.is_required, .meaning = meaning}, rule});
}

Inputs flattened(const Inputs& inputs) {
  Inputs out;
  for (const Input& one : inputs) {
    if (one.field.name.empty()) {
      out.insert(out.end(), one.members->begin(), one.members->end());
    } else {
      out.push_back(one);
    }
  }
  return out;
}

Result<json> input_values(const Route& route, const Inputs& inputs, const net::HttpRequest& http,
                          const std::vector<std::string>& path, const json& body) {
  json out = json::object();
  std::size_t star = 0;
  for (const Input& input : inputs) {
    const std::string name(input.field.name);
    const Place place = place_of(route, input);
    if (place == Place::usual) {
      TRY(check_value(input, api::member_or_null(body, name)));
      continue;
    }
    json& value = out[name];
    if (place == Place::path) {
      star = route.path.find('*', star + 1);
      const auto segment = std::ranges::count(route.path.substr(0, star), '/') - 1;
      TRY(value, value_of_text(input, path.at(static_cast<std::size_t>(segment))));
    } else if (http.query.contains(name)) {
      TRY(value, value_of_text(input, http.query.at(name)));
    }
    TRY(check_value(input, value));
  }
  return out;
}

ApiRoute api_route(const Route& route, const Inputs& inputs, AnswerSchema answer,
                   ApiHandler handler) {
  ApiRoute out{.method = route.method,
               .path = route.path,
               .summary = route.summary,
               .roles = route.roles,
               .retry = route.retry,
               .takes_file = route.takes_file,
               .is_known_by_content = route.is_known_by_content,
               .withdraws_right = route.withdraws_right,
               .records_access = route.records_access,
               .is_frequent = route.is_frequent,
               .names_its_height = route.names_its_height,
               .allows_token = route.allows_token,
               .in_upgrade_mode = route.in_upgrade_mode,
               .content_type = route.content_type,
               .answer = answer,
               .handler = std::move(handler)};
  for (const Input& input : inputs) {
    const Place place = place_of(route, input);
    ASSERT(place == Place::usual || input.field.kind <= Field::flag);
    if (place == Place::usual || input.rule.is_also_in_body) out.members.push_back(input.field);
    if (place == Place::path) out.segments.push_back(input.field);
    if (place == Place::query) out.parameters.emplace_back(input.field).maximum = input.rule.max;
  }
  ASSERT(std::ssize(out.segments) == std::ranges::count(route.path, '*'));
  return out;
}

Request write_request(const Route& route, const Inputs& inputs, const json& values,
                      const json& defaults, std::optional<std::string> id) {
  Request out{std::string(route.path), has_json_body(route) ? json::object() : json()};
  std::string query;
  for (const Input& input : inputs) {
    const std::string name(input.field.name);
    const Place place = place_of(route, input);
    const json& value = values.at(name);
    if (place == Place::path) {
      out.target.replace(out.target.find('*'), 1, text_in_target(id ? json(*id) : value));
      id.reset();
    } else if (!input.rule.is_required && value == defaults.at(name)) {
      continue;
    } else if (place == Place::usual) {
      out.body[name] = without_empty_members(input, value);
    } else {
      query += fmt::format("{}{}={}", query.empty() ? '?' : '&', name, text_in_target(value));
    }
  }
  out.target += query;
  erase_nulls(out.body);
  return out;
}

json object_with(const char* name, const std::optional<std::string>& text) {
  return text ? json::object({{name, *text}}) : json::object();
}

Result<std::uint32_t> day_of(const std::optional<std::string>& date, const char* name,
                             std::optional<std::uint32_t> fallback) {
  return api::civil_day_or(object_with(name, date), name, fallback);
}

Result<Bytes> bytes_of_base64(const std::optional<std::string>& text, const char* name) {
  return api::base64_member(object_with(name, text), name);
}

Result<Bytes> bytes_of_hex(const std::optional<std::string>& text, const char* name) {
  return api::hex_member(object_with(name, text), name);
}

Result<std::uint64_t> number_or(std::optional<std::uint64_t> number, const char* name,
                                std::uint64_t fallback, std::uint64_t low, std::uint64_t high) {
  if (!number) return fallback;
  return api::number_or(json::object({{name, *number}}), name, fallback, low, high);
}

Result<std::string> number_of(const Services& services, const PersonInput& person) {
  return api::person_number(services, json::object({{"person", api::answer_json(person)}}));
}

Result<std::string> known_number_of(const Services& services,
                                    const std::optional<PersonInput>& person) {
  return api::known_person(services, json::object({{"person", api::answer_json(person)}}));
}

}  // namespace baolian::node::v1
