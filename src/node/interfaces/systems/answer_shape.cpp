#include "node/interfaces/systems/answer_shape.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <string_view>

namespace baolian::node {
namespace {

using nlohmann::json;

constexpr std::string_view kSchemaPlace = "#/components/schemas/";

bool is_of_shape_word(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

class ShapeReader {
 public:
  /// By name: the text after "Name=".
  using Definitions = std::map<std::string, std::string_view>;

  ShapeReader(std::string_view text, const Definitions& definitions, json& by_name)
      : rest_(text), definitions_(definitions), by_name_(by_name) {}

  Result<json> whole() {
    TRY(json out, members());
    if (!rest_.empty()) return expected("a member");
    return out;
  }

 private:
  Error expected(const std::string& what) const {
    return fail(Errc::internal,
                "expected " + what + " before \"" + std::string(rest_.substr(0, 40)) + "\"");
  }

  bool take(std::string_view sign) {
    while (rest_.starts_with(' ')) rest_.remove_prefix(1);
    if (!rest_.starts_with(sign)) return false;
    rest_.remove_prefix(sign.size());
    return true;
  }

  std::string take_while(bool (*belongs)(char)) {
    std::string out(rest_.begin(), std::ranges::find_if_not(rest_, belongs));
    rest_.remove_prefix(out.size());
    return out;
  }

  /// A later member replaces an earlier one of its name.
  Result<json> members() {
    json out = {{"type", "object"}};
    std::set<std::string> needed;
    while (true) {
      if (take("*:")) {
        TRY(out["additionalProperties"], type());
        continue;
      }
      const bool is_spread = take("...");
      const std::string name = take_while(is_of_shape_word);
      if (name.empty() && !is_spread) break;
      const bool is_needed = !take("?");
      if (is_spread) {
        TRY(const json other, defined(name));
        if (!other.contains("properties")) return expected("the name of an object");
        out["properties"].update(other["properties"]);
        if (is_needed) needed.merge(other.value("required", std::set<std::string>()));
        continue;
      }
      TRY(out["properties"][name], take(":") ? type() : named("text"));
      if (take("\"")) {
        out["properties"][name]["description"] = take_while([](char c) { return c != '"'; });
        if (!take("\"")) return expected("the end of the description");
      }
      needed.erase(name);
      if (is_needed) needed.insert(name);
    }
    if (!needed.empty()) out["required"] = needed;
    return out;
  }

  Result<json> type() {
    json choices = json::array();
    json texts = json::array();
    do {
      if (take("'")) {
        texts.push_back(take_while([](char c) { return c != '\''; }));
        if (!take("'")) return expected("'");
      } else {
        TRY(json one, choice());
        choices.push_back(std::move(one));
      }
    } while (take("|"));
    if (!texts.empty()) choices.insert(choices.begin(), json{{"type", "string"}, {"enum", texts}});
    return choices.size() == 1 ? choices.front() : json{{"anyOf", choices}};
  }

  Result<json> choice() {
    if (take("[")) {
      TRY(json item, type());
      if (!take("]")) return expected("]");
      return json{{"type", "array"}, {"items", std::move(item)}};
    }
    if (take("{")) {
      TRY(json object, members());
      if (!take("}")) return expected("}");
      return object;
    }
    const std::string name = take_while(is_of_shape_word);
    if (take("=")) {
      TRY(const json here, type());
      TRY(const json first, defined(name));
      if (here != first) return fail(Errc::internal, "two types have the name " + name);
    }
    return named(name);
  }

  Result<json> named(const std::string& name) {
    if (name == "text") return json{{"type", "string"}};
    if (name == "int") return json{{"type", "integer"}, {"format", "int64"}};
    if (name == "real") return json{{"type", "number"}};
    if (name == "bool") return json{{"type", "boolean"}};
    if (name == "null") return json{{"type", "null"}};
    if (name == "object") return json{{"type", "object"}, {"additionalProperties", json::object()}};
    if (name == "any") return json::object();
    if (!definitions_.contains(name)) return expected("a type in place of '" + name + "'");
    return json{{"$ref", std::string(kSchemaPlace) + name}};
  }

  Result<json> defined(const std::string& name) {
    if (!definitions_.contains(name)) return expected("a type in place of '" + name + "'");
    if (!by_name_.contains(name)) {
      by_name_[name] = nullptr;  // ends a circle of "..."
      TRY(by_name_[name], ShapeReader(definitions_.at(name), definitions_, by_name_).type());
    }
    return json(by_name_[name]);
  }

  std::string_view rest_;
  const Definitions& definitions_;
  json& by_name_;
};

/// Stricter than JSON Schema: a member that is not declared is a misfit. The document does not say
/// so, because clients must accept the new members of later nodes.
struct MisfitSearch {
  const json& by_name;
  std::set<std::string> found = {};

  void check(const json& schema, const json& value, const std::string& place) {
    if (schema.empty()) return;
    if (schema.contains("$ref")) {
      return check(by_name.at(schema["$ref"].get<std::string>().substr(kSchemaPlace.size())), value,
                   place);
    }
    if (schema.contains("anyOf")) return check_choices(schema["anyOf"], value, place);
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

}  // namespace

Result<Schemas> Schemas::read(const std::vector<Shape>& shapes) {
  ShapeReader::Definitions definitions;
  for (const Shape& shape : shapes) {
    const std::string_view text = shape.members;
    for (auto end = text.find('='); end != text.npos; end = text.find('=', end + 1)) {
      std::size_t begin = end;
      while (begin > 0 && is_of_shape_word(text[begin - 1])) --begin;
      definitions.emplace(text.substr(begin, end - begin), text.substr(end + 1));
    }
  }
  Schemas out;
  for (const Shape& shape : shapes) {
    auto schema = ShapeReader(shape.members, definitions, out.by_name).whole();
    if (!schema) return fail(Errc::internal, shape.owner + ": " + schema.error().context);
    out.by_owner[shape.owner] = *std::move(schema);
  }
  return out;
}

std::set<std::string> Schemas::misfits(const std::string& owner, const json& answer) const {
  MisfitSearch search{by_name};
  search.check(by_owner.at(owner), answer, owner + ": answer");
  return std::move(search.found);
}

}  // namespace baolian::node
