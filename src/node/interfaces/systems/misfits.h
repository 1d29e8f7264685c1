/// Compares an answer with its JSON Schema. Nodes do that in tests.
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <string>

namespace baolian::node {

/// One sentence for each member that is wrong, missing or not declared. They begin with `place`,
/// and contain no values. `by_name`: the schemas to which `schema` refers.
std::set<std::string> misfits(const nlohmann::json& schema, const nlohmann::json& by_name,
                              const nlohmann::json& answer, const std::string& place);

}  // namespace baolian::node
