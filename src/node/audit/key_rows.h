/// The list of accesses shows a person's keys, because a key's holder can read the person's data.
#pragma once

#include "node/audit/ask.h"
#include "node/persons/pseudonyms/pseudonyms.h"

namespace baolian::node {

/// Each registration and removal of the period, by time. Only the institution that took the form
/// down can name its member. Returns: errors of the local store.
Result<std::vector<v1::ShownKeyChange>> key_rows(const Services& services, const Subjects& subjects,
                                                 const audit::Window& window);

}  // namespace baolian::node
