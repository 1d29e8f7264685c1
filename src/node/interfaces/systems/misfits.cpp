#include "node/interfaces/systems/misfits.h"

#include <algorithm>

#include "node/runtime/api/json_schema.h"

namespace baolian::node {
namespace {

using nlohmann::json;

/// Stricter than JSON Schema: a member that is not declared is a misfit. The document does not say
/// so, because clients must accept the new members of later nodes.
// NOLINTBEGIN(misc-no-recursion): as deep as the declared type
struct MisfitSearch {
  const json& by_name;
  std::set<std::string> found = {};

  void check(const json& schema, const json& value, const std::string& place) {
    if (schema.contains("$ref")) {
      return check(by_name.at(schema["$ref"].get<std::string>().substr(api::kSchemaPlace.size())),
                   value, place);
    }
    if (schema.contains("anyOf")) return check_choices(schema["anyOf"], value, place);
    if (!schema.contains("type")) return;
    const auto type = schema["type"].get<std::string>();
    if (type == "integer" ? !value.is_number_integer() : type != value.type_name()) {
      found.insert(place + " is " + value.type_name() + ", not " + type);
    } else if (schema.contains("enum")) {
      const json& names = schema["enum"];
      if (std::count(names.begin(), names.end(), value) == 0)
        found.insert(place + " is none of " + names.dump());
    } else if (value.is_array()) {
      for (const json& item : value) check(schema["items"], item, place + "[]");
    } else if (value.is_object()) {
      check_members(schema, value, place + ".");
    }
  }

  void check_choices(const json& choices, const json& value, const std::string& place) {
    std::set<std::string> of_first;
    for (const json& choice : choices) {
      MisfitSearch one{by_name};
      one.check(choice, value, place);
      if (one.found.empty()) return;
      if (of_first.empty()) of_first = std::move(one.found);
    }
    found.merge(of_first);
  }

  void check_members(const json& schema, const json& object, const std::string& place) {
    for (const std::string& name : schema.value("required", std::vector<std::string>())) {
      if (!object.contains(name)) found.insert(place + name + " is missing");
    }
    for (const auto& [name, value] : object.items()) {
      if (schema.contains("properties") && schema["properties"].contains(name)) {
        check(schema["properties"][name], value, place + name);
      } else if (schema.contains("additionalProperties")) {
        check(schema["additionalProperties"], value, place + "*");
      } else {
        found.insert(place + name + " is not declared");
      }
    }
  }
};
// NOLINTEND(misc-no-recursion)

}  // namespace

std::set<std::string> misfits(const json& schema, const json& by_name, const json& answer,
                              const std::string& place) {
  MisfitSearch search{by_name};
  search.check(schema, answer, place);
  return std::move(search.found);
}

}  // namespace baolian::node
