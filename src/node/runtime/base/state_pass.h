/// One pass over a table of the chain's state, to build an index.
#pragma once

#include <functional>
#include <string_view>

#include "node/runtime/base/services.h"

namespace baolian::node {

/// Calls `add` with each row whose key has this prefix, and `commit` after each thousand and at the
/// end. Logs the progress of a long pass.
void index_state_rows(const Services& services, std::string_view prefix,
                      const std::function<void(const ledger::KeyValue&)>& add,
                      const std::function<void()>& commit);

}  // namespace baolian::node
