#include "node/runtime/api/json_schema.h"

#include <ranges>
#include <set>

namespace baolian::node::api {

using nlohmann::json;

std::vector<std::string_view> words_of(std::string_view joined) {
  std::vector<std::string_view> out;
  for (const auto word : std::views::split(joined, '|')) out.emplace_back(word);
  return out;
}

namespace schema {

json of_type(std::string_view type) {
  json out = {{"type", type}};
  if (type == "integer") out["format"] = "int64";
  return out;
}

json of_words(const std::vector<std::string_view>& words) {
  return {{"type", "string"}, {"enum", words}};
}

json or_null(json schema) { return {{"anyOf", json::array({std::move(schema), of_type("null")})}}; }

json list_of(json item) { return {{"type", "array"}, {"items", std::move(item)}}; }

json map_of(json value) { return {{"type", "object"}, {"additionalProperties", std::move(value)}}; }

json named(std::string_view name, json schema, json& by_name) {
  json& known = by_name[std::string(name)];
  ASSERT(known.is_null() || known == schema);
  known = std::move(schema);
  return {{"$ref", std::string(kSchemaPlace).append(name)}};
}

void add_member(json& object, std::string_view name, std::string_view meaning, json member,
                bool is_required) {
  const std::string key(name);
  if (!meaning.empty()) member["description"] = meaning;
  object["properties"][key] = std::move(member);
  auto required = object.value("required", std::set<std::string>());
  required.erase(key);
  if (is_required) required.insert(key);
  object.erase("required");
  if (!required.empty()) object["required"] = required;
}

void add_members(json& object, const json& inner, bool are_required) {
  const auto of_inner = inner.value("required", std::set<std::string>());
  const auto of_outer = object.value("required", std::set<std::string>());
  for (const auto& [name, member] : member_or_null(inner, "properties").items()) {
    add_member(object, name, "", member,
               of_outer.contains(name) || (are_required && of_inner.contains(name)));
  }
}

}  // namespace schema
}  // namespace baolian::node::api
