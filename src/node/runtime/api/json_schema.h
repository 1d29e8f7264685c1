/// The JSON Schema of what api::answer_json() makes of a declared type (record.h).
#pragma once

#include <nlohmann/json.hpp>

#include "node/runtime/api/api_answer.h"

namespace baolian::node::api {

inline constexpr std::string_view kSchemaPlace = "#/components/schemas/";

/// "open" and "paid" of "open|paid".
std::vector<std::string_view> words_of(std::string_view joined);

template <CodecEnum E>
std::vector<std::string_view> names_of() {
  std::vector<std::string_view> out;
  for (const std::string_view name : enum_names(E{})) {
    if (!name.empty()) out.push_back(name);
  }
  return out;
}

// The templates below only walk through a type. These make the JSON, for the build time.
namespace schema {
nlohmann::json of_type(std::string_view type);
nlohmann::json of_words(const std::vector<std::string_view>& words);
nlohmann::json or_null(nlohmann::json schema);
nlohmann::json list_of(nlohmann::json item);
nlohmann::json map_of(nlohmann::json value);
/// Adds the schema to `by_name`, and returns a reference. Requires: one type for each name.
nlohmann::json named(std::string_view name, nlohmann::json schema, nlohmann::json& by_name);
/// A later member replaces an earlier one of its name.
void add_member(nlohmann::json& object, std::string_view name, std::string_view meaning,
                nlohmann::json member, bool is_required);
void add_members(nlohmann::json& object, const nlohmann::json& inner, bool are_required);
}  // namespace schema

template <typename T>
nlohmann::json schema_of(nlohmann::json& by_name);
template <CodecStruct T>
nlohmann::json object_schema(nlohmann::json& by_name);

template <typename T>
void add_field(nlohmann::json& object, std::string_view name, std::string_view meaning,
               nlohmann::json& by_name) {
  if constexpr (v1::IsInline<T> && kIsOptional<v1::Value<T>>) {
    schema::add_members(object, object_schema<typename v1::Value<T>::value_type>(by_name), false);
  } else if constexpr (v1::IsInline<T>) {
    schema::add_members(object, object_schema<v1::Value<T>>(by_name), true);
  } else if constexpr (v1::IsOmitted<T>) {
    using IfPresent = typename v1::Declared<T>::IfPresent;
    schema::add_member(object, name, meaning, schema_of<IfPresent>(by_name), false);
  } else {
    schema::add_member(object, name, meaning, schema_of<T>(by_name), true);
  }
}

template <CodecStruct T>
nlohmann::json object_schema(nlohmann::json& by_name) {
  nlohmann::json out = schema::of_type("object");
  visit_answer_fields<T>([&]<typename... F>(const F&... f) {
    (add_field<v1::TypeOf<F>>(out, f.name, f.meaning, by_name), ...);
  });
  return out;
}

/// `by_name` gets the types that have a name.
template <typename T>
nlohmann::json schema_of(nlohmann::json& by_name) {
  using Declared = v1::Declared<T>;
  if constexpr (v1::IsNamed<T>) {
    return schema::named(Declared::kName, schema_of<typename Declared::Unnamed>(by_name), by_name);
  } else if constexpr (v1::IsOneOf<T>) {
    return schema::of_words(words_of(Declared::kWords));
  } else if constexpr (v1::IsMap<T>) {
    return schema::map_of(schema_of<typename Declared::OfAnyName>(by_name));
  } else if constexpr (std::same_as<T, v1::AnyObject>) {
    return schema::map_of(nlohmann::json::object());
  } else if constexpr (std::same_as<T, nlohmann::json>) {
    return nlohmann::json::object();
  } else if constexpr (CodecEnum<T>) {
    return schema::of_words(names_of<T>());
  } else if constexpr (kIsOptional<T>) {
    return schema::or_null(schema_of<typename T::value_type>(by_name));
  } else if constexpr (kIsVector<T>) {
    return schema::list_of(schema_of<typename T::value_type>(by_name));
  } else if constexpr (requires { T::kSchema; }) {
    return schema::named(T::kSchema, object_schema<T>(by_name), by_name);
  } else if constexpr (CodecStruct<T>) {
    return object_schema<T>(by_name);
  } else if constexpr (kIsFixedBytes<T> || std::same_as<T, std::string>) {
    return schema::of_type("string");
  } else if constexpr (std::same_as<T, bool>) {
    return schema::of_type("boolean");
  } else if constexpr (std::is_null_pointer_v<T>) {
    return schema::of_type("null");
  } else if constexpr (std::floating_point<T>) {
    return schema::of_type("number");
  } else {
    static_assert(kIsNumber<T> || std::integral<T>, "no type of an answer");
    return schema::of_type("integer");
  }
}

/// An answer is written out in full, also if its type has a name.
template <typename T>
nlohmann::json answer_schema(nlohmann::json& by_name) {
  if constexpr (CodecStruct<v1::Value<T>>) {
    return object_schema<v1::Value<T>>(by_name);
  } else {
    return schema_of<T>(by_name);
  }
}

}  // namespace baolian::node::api
