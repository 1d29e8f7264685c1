/// Indexes of the notices that wait. The outbox adds what they lack at each start.
#pragma once

#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {

enum class NoticeKind : std::uint8_t;

/// Since when a notice waits, by a hash of its person under a key of this node.
inline constexpr Table<std::pair<Salt, Hash>, TimeMs> kNoticesOfPersons{221, "notices_of_persons",
                                                                        TableClass::index};
/// The oldest first.
using NoticeKey = std::pair<NoticeKind, std::pair<TimeMs, Hash>>;
inline constexpr Table<NoticeKey, Mark> kNoticesByKind{222, "notices_by_kind", TableClass::index};

}  // namespace baolian::node
