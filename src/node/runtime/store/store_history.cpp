#include "node/runtime/store/store_history.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "core/file.h"

namespace baolian::node {
namespace {

constexpr const char* kRestoreNote = "/local.restored";
constexpr const char* kUnconfirmedMark = "/local.unconfirmed";

template <typename Key>
Result<std::vector<Key>> plain_keys(const ledger::RowStore& store, const Table<Key, Mark>& table) {
  TRY(const auto rows, store.scan({Bytes{table.number}, {}, {}}, LocalStore::kAllRows));
  std::vector<Key> out;
  for (const ledger::KeyValue& row : rows) {
    BytesView key = BytesView(row.key).subspan(1);
    out.push_back(take_key<Key>(key));
  }
  return out;
}

}  // namespace

Result<std::vector<TimeMs>> open_pauses(const LocalStore& store) {
  TRY(std::vector<TimeMs> out, store.keys(kPayoutPauses, std::nullopt, LocalStore::kAllRows));
  std::erase_if(out, [&](TimeMs at) { return store.has(kEndedPauses, at); });
  return out;
}

Result<TimeMs> last_loss(const LocalStore& store) {
  TRY(const auto pauses, store.keys(kPayoutPauses, std::nullopt, LocalStore::kAllRows));
  return pauses.empty() ? TimeMs{} : pauses.back();
}

bool are_payouts_paused(const LocalStore& store) {
  const auto pauses = open_pauses(store);
  return !pauses || !pauses->empty();
}

Result<TimeMs> store_made_at(const ledger::RowStore& store) {
  TRY(const std::vector<TimeMs> times, plain_keys(store, kStoreMade));
  return times.empty() ? TimeMs{} : times.front();
}

Result<std::vector<StoreGap>> store_gaps(const ledger::RowStore& store) {
  return plain_keys(store, kStoreGaps);
}

Result<TimeMs> store_whole_since(const ledger::RowStore& store) {
  TRY(TimeMs out, store_made_at(store));
  TRY(const std::vector<StoreGap> gaps, store_gaps(store));
  for (const StoreGap& gap : gaps) out = std::max(out, gap.second);
  return out;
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

Result<void> take_note_of_restore(const std::string& data_directory, const LocalStore& store,
                                  TimeMs now) {
  const auto note = files::read_file(data_directory + kRestoreNote);
  if (!note && note.error().code == Errc::not_found) return ok();
  if (!note) return note.error();
  const std::string text(as_text(*note));
  TimeMs copied;
  std::from_chars(text.data(), text.data() + text.size(), copied.value);
  store.put(kStoreGaps, {copied, now}, Mark());
  store.put(kPayoutPauses, now, Mark());
  return files::remove_file(data_directory + kRestoreNote);
}

}  // namespace baolian::node
