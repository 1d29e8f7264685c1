/// Answers with a type. A RECORD, or another struct with FIELDS, is written as a JSON object.
/// With a constant `kSchema`, it has that name in the OpenAPI document.
///
/// The JSON form of ledger/json.h does not fit, because it writes large numbers as texts.
#pragma once

#include <nlohmann/json.hpp>

#include "node/runtime/api/api_route.h"
#include "node/runtime/api/record.h"

namespace baolian::node::api {

/// In a list of FIELDS: an optional member that is Omitted, and a member that is Inline.
#define OMITTED_FIELD(member, meaning) \
  FIELD_AS(::baolian::node::v1::Omitted<typename decltype(member)::value_type>, member, meaning)
#define INLINE_FIELDS(member) FIELD_AS(::baolian::node::v1::Inline<decltype(member)>, member, "")

/// After FIELDS: members that only answers have, so that a stored or signed struct keeps its bytes.
#define ANSWER_FIELDS static constexpr auto kAnswerFields = ::baolian::FieldList

template <typename T, typename Visit>
void visit_answer_fields(const Visit& visit) {
  visit_fields<T>(visit);
  if constexpr (requires { T::kAnswerFields; }) T::kAnswerFields.apply(visit);
}

/// Without a name, the members of `value` are added.
void put_member(nlohmann::json& object, std::string_view name, nlohmann::json value);
/// Null if it is missing; the object itself for INLINE_FIELDS.
const nlohmann::json& member_or_null(const nlohmann::json& object, std::string_view name);

template <typename T>
nlohmann::json answer_json(const T& value);

template <typename Declared, typename T>
void put_field(nlohmann::json& object, std::string_view name, const T& value) {
  if constexpr (v1::IsOmitted<Declared>) {
    if (value) put_member(object, name, answer_json(*value));
  } else {
    put_member(object, name, answer_json(value));
  }
}

/// Ids are hexadecimal, enums their names, and a missing option is null.
template <typename T>
nlohmann::json answer_json(const T& value) {
  if constexpr (kIsFixedBytes<T>) {
    return value.hex();
  } else if constexpr (kIsNumber<T>) {
    return value.value;
  } else if constexpr (CodecEnum<T>) {
    return enum_name(value);
  } else if constexpr (kIsOptional<T>) {
    return value ? answer_json(*value) : nlohmann::json();
  } else if constexpr (kIsVector<T>) {
    auto out = nlohmann::json::array();
    for (const auto& item : value) out.push_back(answer_json(item));
    return out;
  } else if constexpr (v1::IsMap<T>) {
    auto out = nlohmann::json::object();
    for (const auto& [name, item] : value) out[name] = answer_json(item);
    return out;
  } else if constexpr (CodecStruct<T>) {
    auto out = nlohmann::json::object();
    visit_answer_fields<T>([&]<typename... F>(const F&... f) {
      (put_field<v1::TypeOf<F>>(out, f.name, value.*(f.member)), ...);
    });
    return out;
  } else {
    return value;
  }
}

template <typename T>
void read_json(const nlohmann::json& from, T& out);

template <typename T>
void read_member(const nlohmann::json& object, std::string_view name, T& out) {
  if constexpr (kIsOptional<T> && requires { T::value_type::kFields; }) {
    const auto has_first = [&](const auto& first, const auto&...) {
      return object.contains(first.name);
    };
    if (name.empty() && !visit_fields<typename T::value_type>(has_first)) return;
  }
  const nlohmann::json& member = member_or_null(object, name);
  if (!member.is_null()) read_json(member, out);
}

/// The reverse of answer_json(). Other releases have other members, so one that is missing or of
/// another type keeps its default, and an unknown name of an enum gives the value 0.
template <typename T>
void read_json(const nlohmann::json& from, T& out) {
  if constexpr (kIsFixedBytes<T> || CodecEnum<T>) {
    std::string text;
    read_json(from, text);
    if constexpr (CodecEnum<T>) {
      out = enum_from_name<T>(text).value_or(T{});
    } else if (const auto id = T::from_hex_text(text)) {
      out = *id;
    }
  } else if constexpr (kIsNumber<T>) {
    read_json(from, out.value);
  } else if constexpr (kIsOptional<T>) {
    read_json(from, out.emplace());
  } else if constexpr (kIsVector<T>) {
    if (!from.is_array()) return;
    for (const nlohmann::json& item : from) read_json(item, out.emplace_back());
  } else if constexpr (v1::IsMap<T>) {
    if (!from.is_object()) return;
    for (const auto& [name, item] : from.items()) read_json(item, out[name]);
  } else if constexpr (CodecStruct<T>) {
    visit_answer_fields<T>(
        [&](const auto&... f) { (read_member(from, f.name, out.*(f.member)), ...); });
  } else if constexpr (std::same_as<T, nlohmann::json>) {
    out = from;
  } else if constexpr (std::same_as<T, std::string_view>) {
    if (from.is_string()) out = from.get_ref<const std::string&>();
  } else if (CodecInteger<T> ? from.is_number_integer()
                             : from.type() == nlohmann::json(T{}).type()) {
    out = from.get<T>();
  }
}

}  // namespace baolian::node::api
