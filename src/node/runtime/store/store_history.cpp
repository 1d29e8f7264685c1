#include "node/runtime/store/store_history.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "core/file.h"
#include "node/runtime/store/restores.h"

namespace baolian::node {
namespace {

constexpr const char* kRestoreNote = "/local.restored";
constexpr const char* kRowsNote = "/local.rows-restored";
constexpr const char* kUnconfirmedMark = "/local.unconfirmed";

template <typename Key>
Result<std::vector<Key>> plain_keys(const ledger::RowStore& store, const Table<Key, Mark>& table) {
  TRY(const auto rows, store.scan({table_prefix(table.number), {}, {}}, LocalStore::kAllRows));
  std::vector<Key> out;
  for (const ledger::KeyValue& row : rows) {
    BytesView key = without_table(row.key);
    out.push_back(take_key<Key>(key));
  }
  return out;
}

/// nullopt: there is no such note.
Result<std::optional<TimeMs>> time_in_note(const std::string& path) {
  const auto note = files::read_file(path);
  if (!note && note.error().code == Errc::not_found) return std::optional<TimeMs>();
  if (!note) return note.error();
  const std::string text(as_text(*note));
  TimeMs out;
  std::from_chars(text.data(), text.data() + text.size(), out.value);
  return std::optional(out);
}

}  // namespace

Result<TimeMs> store_made_at(const ledger::RowStore& store) {
  TRY(const std::vector<TimeMs> times, plain_keys(store, kStoreMade));
  return times.empty() ? TimeMs{} : times.front();
}

Result<std::vector<StoreGap>> store_gaps(const ledger::RowStore& store) {
  return plain_keys(store, kStoreGaps);
}

bool is_directory_unconfirmed(const std::string& data_directory) {
  std::error_code error;
  return std::filesystem::exists(data_directory + kUnconfirmedMark, error);
}

Result<void> mark_unused_directory(const std::string& data_directory) {
  // Every release has left `openings`, as a folder or as a file.
  for (const char* trace : {"/local/CURRENT", "/openings", kRestoreNote}) {
    std::error_code error;
    if (std::filesystem::exists(data_directory + trace, error)) return ok();
  }
  return files::replace_file(data_directory + kUnconfirmedMark, {});
}

Result<void> confirm_directory(const std::string& data_directory) {
  return files::remove_file(data_directory + kUnconfirmedMark);
}

Result<void> accept_lost_directory(const std::string& data_directory, TimeMs copied) {
  TRY(note_restored_store(data_directory, copied));
  return confirm_directory(data_directory);
}

Result<void> note_restored_store(const std::string& data_directory, TimeMs copied) {
  return files::replace_file(data_directory + kRestoreNote, as_bytes(std::to_string(copied.value)));
}

Result<void> note_restored_rows(const std::string& data_directory, TimeMs copied) {
  TRY(const auto earlier, time_in_note(data_directory + kRowsNote));
  const TimeMs newest = std::max(copied, earlier.value_or(TimeMs{}));
  return files::replace_file(data_directory + kRowsNote, as_bytes(std::to_string(newest.value)));
}

Result<void> take_note_of_restore(const std::string& data_directory, const LocalStore& store,
                                  TimeMs now) {
  TRY(const auto copied, time_in_note(data_directory + kRestoreNote));
  if (copied) {
    Changes changes;
    changes.put(kStoreGaps, {*copied, now}, Mark());
    note_restore(changes, {*copied, now});
    store.commit(std::move(changes));
    TRY(files::remove_file(data_directory + kRestoreNote));
  }
  TRY(const auto added, time_in_note(data_directory + kRowsNote));
  if (!added) return ok();
  TRY(Changes changes, note_added_rows(store, {*added, now}));
  store.commit(std::move(changes));
  return files::remove_file(data_directory + kRowsNote);
}

}  // namespace baolian::node
