/// Answers with a type. A struct with FIELDS (core/codec.h) is written as a JSON object:
///
///   Result<HeaderAnswer> show_header(const ApiCall& call);
///   {.method = "GET", .path = "/v1/headers/*", ..., .handler = answer(show_header)}
///
/// The JSON form of ledger/json.h does not fit, because it writes large numbers as texts.
#pragma once

#include <nlohmann/json.hpp>

#include "core/codec.h"
#include "node/api/api_route.h"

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

/// `handler` takes an ApiCall and returns a Result of a struct with FIELDS.
template <typename Handler>
ApiHandler answer(Handler handler) {
  return [handler](const ApiCall& call) -> Result<std::string> {
    TRY(const auto value, handler(call));
    return answer_json(value).dump();
  };
}

}  // namespace baolian::node::api
