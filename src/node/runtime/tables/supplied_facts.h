/// The facts about bills that this institution has handed in.
#pragma once

#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// By the record of a supplement: a hash of its stay and its facts, under a key of this node. The
/// node compares facts without opening a record, which would be an access.
inline constexpr Table<RecordId, Salt> kSuppliedFacts{251, "supplied_facts"};

}  // namespace baolian::node
