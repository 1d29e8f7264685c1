#include "node/runtime/api/api_fields.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <string>

#include "node/runtime/api/api_json.h"

namespace baolian::node::api {
namespace {

const Field* find_field(const Fields& fields, std::string_view name) {
  const auto found = std::ranges::find(fields, name, &Field::name);
  return found == fields.end() ? nullptr : &*found;
}

Error unknown_field(std::string_view what, const std::string& name, const Fields& known) {
  std::vector<std::string_view> names;
  for (const Field& field : known) names.push_back(field.name);
  std::sort(names.begin(), names.end());
  const std::string allowed = fmt::format("{}", fmt::join(names, ", "));
  return bad_body("unknown " + std::string(what) + shown_name(name) + "; " +
                  (allowed.empty() ? "none is allowed here" : "allowed are " + allowed));
}

bool is_kind(const json& value, Field::Kind kind) {
  const auto all = [&](bool (json::*is)() const noexcept) {
    return value.is_array() &&
           std::all_of(value.begin(), value.end(), [&](const json& item) { return (item.*is)(); });
  };
  switch (kind) {
    case Field::text:
      return value.is_string();
    case Field::number:
      return value.is_number_unsigned();
    case Field::count:
      return value.is_number_unsigned() && value != 0;
    case Field::flag:
      return value.is_boolean();
    case Field::texts:
      return all(&json::is_string);
    case Field::list:
      return value.is_array();
    case Field::object:
      return value.is_object();
    case Field::objects:
      return all(&json::is_object);
  }
  return false;
}

/// What a field of this kind must be.
std::string must_be(std::string_view name, Field::Kind kind) {
  constexpr std::array<std::string_view, Field::objects + 1> kWords = {
      "a text", "a whole number", "a whole number from 1 on", "true or false", "a list of texts",
      "a list", "an object",      "a list of objects"};
  return fmt::format("'{}' must be {}", name, kWords.at(kind));
}

/// `place` is the prefix for error messages: "" for the body itself, otherwise for example
/// "person." or "lines[2].".
Result<void> check_object(const json& object, const Fields& known, const std::string& place,
                          const Fields& also_known = {}) {
  for (const auto& [name, value] : object.items()) {
    const Field* field = find_field(known, name);
    if (field == nullptr) field = find_field(also_known, name);
    const std::string path = place + name;
    if (field == nullptr) return unknown_field("member", path, known + also_known);
    if (!is_kind(value, field->kind)) return bad_body(must_be(path, field->kind));
    if (field->members.empty()) continue;
    if (field->kind == Field::object) TRY(check_object(value, field->members, path + "."));
    if (field->kind != Field::objects) continue;
    for (std::size_t i = 0; i < value.size(); ++i) {
      TRY(check_object(value[i], field->members, path + "[" + std::to_string(i) + "]."));
    }
  }
  return ok();
}

/// A period is a pair of numbers such as from_ms and to_ms, or filed_from_ms and filed_to_ms.
Result<void> check_periods(const json& numbers) {
  constexpr std::string_view kFrom = "from_ms";
  for (const auto& [name, from] : numbers.items()) {
    if (!name.ends_with(kFrom) || !from.is_number_unsigned()) continue;
    const std::string end = name.substr(0, name.size() - kFrom.size()) + "to_ms";
    const auto to = numbers.find(end);
    if (to == numbers.end() || !to->is_number_unsigned() || from <= *to) continue;
    return bad_body(
        fmt::format("the period ends before it begins: look at '{}' and '{}'", name, end));
  }
  return ok();
}

Result<void> check_parameters(const net::HttpRequest& request, const Fields& known) {
  json numbers = json::object();
  for (const auto& [name, value] : request.query) {
    const Field* const field = find_field(known, name);
    if (field == nullptr) return unknown_field("parameter", name, known);
    if (field->kind == Field::flag && value != "0" && value != "1") {
      return bad_body("'" + name + "' must be 0 or 1");
    }
    if (field->kind != Field::number && field->kind != Field::count) continue;
    const Result<std::uint64_t> number = query_number(request, name.c_str(), 0);
    if (!number && field->meaning.empty()) return number.error();
    if (!number)
      return bad_body("'" + name + "' must be a whole number (" + std::string(field->meaning) +
                      ")");
    if (field->kind == Field::count && *number == 0) return bad_body(must_be(name, field->kind));
    numbers[name] = *number;
  }
  return check_periods(numbers);
}

}  // namespace

Result<json> check_fields(const ApiRoute& route, const net::HttpRequest& request) {
  const bool is_question = route.method == "GET";
  TRY(check_parameters(request, is_question
                                    ? route.parameters + Fields{{"min_height", Field::number}}
                                    : route.parameters));
  if (is_question && !request.body.empty()) return bad_body("a GET has no body; use parameters");
  if (is_question || route.takes_file) return json::object();
  TRY(json body, body_object(request));
  TRY(check_object(body, route.members, "", Fields{{"request_id"}}));
  TRY(check_periods(body));
  return body;
}

Result<void> check_required(const ApiRoute& route, const json& body) {
  for (const Field& field : route.members) {
    if (!field.is_required || body.contains(field.name)) continue;
    return bad_body(must_be(field.name, field.kind) + "; it is missing");
  }
  return ok();
}

}  // namespace baolian::node::api
