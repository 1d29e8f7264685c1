/// Members of an answer of the API. A missing one counts as empty.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>

#include "formats/input/table.h"

namespace baolian::node {

inline std::string exact_text_at(const nlohmann::json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

/// For people: "-" if absent or null, control characters as '?', so that another system's text
/// stays on its line.
inline std::string text_at(const nlohmann::json& object, const char* name) {
  const auto found = object.find(name);
  if (found == object.end() || found->is_null()) return "-";
  return input::printable(found->is_string() ? found->get<std::string>() : found->dump());
}

inline std::uint64_t number_at(const nlohmann::json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_number_unsigned() ? found->get<std::uint64_t>() : 0;
}

}  // namespace baolian::node
