#include "node/runtime/api/api_answer.h"

#include <algorithm>

namespace baolian::node::api {

void put_member(nlohmann::json& object, std::string_view name, nlohmann::json value,
                bool is_omitted) {
  if (value.is_null() && (is_omitted || name.empty())) return;
  if (name.empty()) {
    object.update(value);
  } else {
    object[std::string(name)] = std::move(value);
  }
}

const nlohmann::json& member_or_null(const nlohmann::json& object, std::string_view name) {
  static const nlohmann::json kNull;
  if (name.empty()) return object;
  const auto found = object.find(name);
  return found == object.end() ? kNull : *found;
}

std::string member_shape(std::string_view name, bool may_be_missing, const std::string& shape,
                         std::string_view meaning) {
  std::string words(meaning);
  std::ranges::replace(words, '"', '\'');
  return std::string(name) + (may_be_missing ? "?:" : ":") + shape + " \"" + words + "\" ";
}

}  // namespace baolian::node::api
