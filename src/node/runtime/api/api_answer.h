/// Answers with a type. A struct with FIELDS (core/codec.h) is written as a JSON object:
///
///   Result<HeaderAnswer> show_header(const ApiCall& call);
///   {.method = "GET", .path = "/v1/headers/*", ..., .answer = members_of<HeaderAnswer>(),
///    .handler = answer(show_header)}
///
/// The JSON form of ledger/json.h does not fit, because it writes large numbers as texts.
#pragma once

#include <nlohmann/json.hpp>

#include "core/codec.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node::api {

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
  } else if constexpr (CodecStruct<T>) {
    auto out = nlohmann::json::object();
    visit_fields<T>([&](const auto&... f) {
      ((out[std::string(f.name)] = answer_json(value.*(f.member))), ...);
    });
    return out;
  } else {
    return value;
  }
}

template <CodecStruct T>
std::string members_of();

/// What answer_json() makes of a type, in the notation of interfaces/systems/answer_shape.h.
template <typename T>
std::string shape_of() {
  if constexpr (kIsFixedBytes<T> || std::same_as<T, std::string>) {
    return "text";
  } else if constexpr (std::same_as<T, bool>) {
    return "bool";
  } else if constexpr (CodecEnum<T>) {
    std::string out;
    for (const std::string_view name : enum_names(T{})) {
      if (!name.empty()) out.append(out.empty() ? "'" : "|'").append(name).append("'");
    }
    return out;
  } else if constexpr (kIsOptional<T>) {
    return shape_of<typename T::value_type>() + "|null";
  } else if constexpr (kIsVector<T>) {
    return std::string("[").append(shape_of<typename T::value_type>()).append("]");
  } else if constexpr (CodecStruct<T>) {
    return std::string("{").append(members_of<T>()).append("}");
  } else {
    static_assert(kIsNumber<T> || std::integral<T>);
    return "int";
  }
}

template <CodecStruct T>
std::string members_of() {
  std::string out;
  const auto add = [&out]<typename Member>(std::string_view name, Member T::*) {
    out.append(name).append(":").append(shape_of<Member>()).append(" ");
  };
  visit_fields<T>([&](const auto&... f) { (add(f.name, f.member), ...); });
  return out;
}

/// `handler` takes an ApiCall and returns a Result of a struct with FIELDS.
template <typename Handler>
ApiHandler answer(Handler handler) {
  return [handler](const ApiCall& call) -> Result<std::string> {
    TRY(const auto value, handler(call));
    return answer_json(value).dump();
  };
}

}  // namespace baolian::node::api
