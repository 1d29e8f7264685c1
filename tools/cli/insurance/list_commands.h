/// Publishing the lists that products name.
#pragma once

#include <vector>

#include "cli/runtime/commands.h"
#include "formats/input/list_json.h"

namespace baolian::cli {

/// Publishes those of a product's list files that the chain does not have in any version. So an old
/// copy beside a product takes nothing out of a list. Returns one object for each file: `catalog`,
/// `version`, `publisher_name` if it was there already. Returns: the errors of the node.
Result<nlohmann::json> publish_lists(Context& context, const std::vector<input::ListFile>& lists);

}  // namespace baolian::cli
