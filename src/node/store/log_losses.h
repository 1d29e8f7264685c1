/// What is lacking in the access logs of this institution's systems, or in what the node knows of
/// its own reports.
#pragma once

#include "node/store/tables.h"

namespace baolian::access_log {
struct UnreadableLines;
}

namespace baolian::node {

struct ForgottenRows;

inline constexpr Table<SystemId, access_log::UnreadableLines> kUnreadableLines{215,
                                                                               "unreadable_lines"};
/// By system and the beginning of the civil day.
inline constexpr Table<std::pair<SystemId, TimeMs>, ForgottenRows> kForgottenRows{216,
                                                                                  "forgotten_rows"};

}  // namespace baolian::node
