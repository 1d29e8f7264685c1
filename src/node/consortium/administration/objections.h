/// Checks before an administrator signs, in the command line and in the console.
#pragma once

#include <optional>

#include "node/consortium/administration/governance_words.h"

namespace baolian::node {

/// `proposal`: a row of GET /v1/governance.
Result<contracts::GovernanceChanges> changes_of(const nlohmann::json& proposal);

/// Names the nodes that are away, or whose program lacks this protocol version.
std::optional<Objection> objection_to_version(std::uint16_t version, const GovernanceView& view);

/// Against harmful changes, and those after which the connected validators could not go on.
std::optional<Objection> objection_to_vote(const InstitutionId& voter,
                                           const contracts::GovernanceChanges& changes,
                                           const GovernanceView& view);

/// Against what would lock the institution out for good: no vote can bring an ended member back.
/// `answer`: of GET /v1/members.
std::optional<Objection> objection_to_suspension(const nlohmann::json& answer,
                                                 const MemberId& member, TimeMs now,
                                                 int utc_offset_minutes);

}  // namespace baolian::node
