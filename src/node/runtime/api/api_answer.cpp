#include "node/runtime/api/api_answer.h"

namespace baolian::node::api {

void put_member(nlohmann::json& object, std::string_view name, nlohmann::json value) {
  if (!name.empty()) {
    object[std::string(name)] = std::move(value);
  } else if (!value.is_null()) {
    object.update(value);
  }
}

const nlohmann::json& member_or_null(const nlohmann::json& object, std::string_view name) {
  static const nlohmann::json kNull;
  // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): each result is a part of `object`
  if (name.empty()) return object;
  const auto found = object.find(name);
  return found == object.end() ? kNull : *found;
}

}  // namespace baolian::node::api
