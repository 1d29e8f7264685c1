/// Warns while the institution can still enrol another security administrator. Only a security
/// administrator enrols members, and no vote extends a membership.
#pragma once

#include <optional>
#include <string>

#include "ledger/members.h"

namespace baolian::node {

/// nullopt while one of them is valid for at least 60 more days.
std::optional<std::string> term_warning(const ledger::Members& members, const InstitutionId& self,
                                        TimeMs now);

}  // namespace baolian::node
