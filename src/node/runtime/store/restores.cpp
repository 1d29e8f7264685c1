#include "node/runtime/store/restores.h"

namespace baolian::node {
namespace {

/// The oldest first.
Result<std::vector<Restore>> unaccepted_restores(const LocalStore& store) {
  TRY(const auto rows, store.scan(kRestores, std::nullopt, LocalStore::kAllRows));
  std::vector<Restore> out;
  for (const auto& [restored_at, row] : rows) {
    if (!row.is_accepted) out.push_back({row.backup_at, restored_at});
  }
  return out;
}

}  // namespace

void note_restore(Changes& changes, const Restore& restore) {
  changes.put(kRestores, restore.restored_at, {.backup_at = restore.backup_at});
}

Result<Changes> note_added_rows(const LocalStore& store, const Restore& added) {
  TRY(std::vector<Restore> open, unaccepted_restores(store));
  Changes out;
  for (Restore& one : open) {
    // A backup from after a loss lacks the same rows.
    if (one.is_after(added.backup_at)) one.backup_at = std::max(one.backup_at, added.backup_at);
    note_restore(out, one);
  }
  note_restore(out, {open.empty() ? added.backup_at : open.back().backup_at, added.restored_at});
  return out;
}

Result<Changes> accept_restores(const LocalStore& store) {
  TRY(const std::vector<Restore> open, unaccepted_restores(store));
  Changes out;
  for (const Restore& one : open) {
    out.put(kRestores, one.restored_at, {.backup_at = one.backup_at, .is_accepted = true});
  }
  return out;
}

Result<std::optional<Restore>> open_restore(const LocalStore& store) {
  TRY(const std::vector<Restore> open, unaccepted_restores(store));
  if (open.empty()) return std::optional<Restore>();
  return std::optional(
      Restore{std::ranges::min(open, {}, &Restore::backup_at).backup_at, open.back().restored_at});
}

Result<TimeMs> last_restore(const LocalStore& store) {
  TRY(const auto times, store.keys(kRestores, std::nullopt, LocalStore::kAllRows));
  return times.empty() ? TimeMs{} : times.back();
}

}  // namespace baolian::node
