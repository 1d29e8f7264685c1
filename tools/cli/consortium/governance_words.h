/// The network's proposals, nodes and institutions, for the commands below `gov`.
#pragma once

#include "cli/runtime/client.h"
#include "node/consortium/administration/governance_words.h"

namespace baolian::cli {

using node::GovernanceView;

inline Result<GovernanceView> read_governance(const Context& context) {
  TRY(nlohmann::json answer, context.get("/v1/governance"));
  return GovernanceView{std::move(answer)};
}

}  // namespace baolian::cli
