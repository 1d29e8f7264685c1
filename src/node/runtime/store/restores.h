/// When the local store lost rows or got old ones back, and whether staff have accepted that. Until
/// they have, the task `recovering` is open (consortium/maintenance/recovering.h).
#pragma once

#include <optional>
#include <string_view>

#include "node/runtime/store/local_store.h"

namespace baolian::node {

inline constexpr std::string_view kRecovering = "recovering";
inline constexpr const char* kRecoveringText =
    "this node is recovering from a loss of data, so this waits. `baolian node resume` lists what "
    "staff enter again";

/// A restore, a repair or a loss of `local/`. The store lacks what happened between the two times.
struct Restore {
  TimeMs backup_at = {};    ///< zero: no backup is known
  TimeMs restored_at = {};  ///< the node's first start afterwards

  bool is_after(TimeMs time) const { return time < restored_at; }
};

struct StoredRestore {
  Version<1> version{};
  TimeMs backup_at = {};
  bool is_accepted = false;

  FIELDS(StoredRestore){
      FIELD(backup_at, "zero: no backup is known"),
      FIELD(is_accepted, "staff have answered the task"),
  };
};

/// By Restore::restored_at. Each restore adds a row, so no backup contains its acceptance.
inline constexpr Table<TimeMs, StoredRestore> kRestores{172, "restores", TableClass::transient};

void note_restore(Changes& changes, const Restore& restore);
/// The store got the rows of this backup in addition to its own, so it lacks less than before.
Result<Changes> note_added_rows(const LocalStore& store, const Restore& added);
Result<Changes> accept_restores(const LocalStore& store);

/// All that are not accepted, as one period.
Result<std::optional<Restore>> open_restore(const LocalStore& store);
/// Zero: never. Only for what no acceptance repairs, such as a gap in an answer, or a replayed
/// message of another region.
Result<TimeMs> last_restore(const LocalStore& store);

}  // namespace baolian::node
