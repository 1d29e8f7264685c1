#include "ledger/storage/stored_keys.h"

#include <algorithm>
#include <span>
#include <utility>

#include "ledger/storage/row_table.h"

namespace baolian::ledger {
namespace {

/// A page costs less than these misses did. A prime, so that tables that are asked in turn all get
/// their pages.
constexpr std::size_t kMissesOfPage = 127;
constexpr std::size_t kKeysOfPage = 1'000;
/// More than the contracts have. A client can ask for any key.
constexpr std::size_t kFilteredTablesMax = 256;

BytesView filtered_part(BytesView key) {
  return key.first(std::min(key.size(), kStatePrefixBytes));
}

/// With its '/'; empty if the key has no table.
BytesView table_of_key(BytesView key) {
  const std::size_t slash = as_text(filtered_part(key)).find('/');
  return slash == std::string_view::npos ? BytesView() : key.first(slash + 1);
}

}  // namespace

StoredKeys::StoredKeys(Scan scan, std::size_t bytes_max)
    : scan_(std::move(scan)), bytes_max_(bytes_max) {}

bool StoredKeys::lacks(BytesView key) const {
  const ReaderLock lock(mutex_);
  const auto found = tables_.find(table_of_key(key));
  if (found == tables_.end()) return false;
  const Table& table = found->second;
  return table.is_complete && table.filter && !table.filter->may_have(row_hash(filtered_part(key)));
}

void StoredKeys::add(Table& table, BytesView key) {
  if (!table.filter) return;
  if (std::size_t bytes = table.filter->growth_bytes(); bytes > 0) {
    for (const auto& one : tables_) {
      if (const auto& filter = one.second.filter) bytes += filter->memory_bytes();
    }
    if (bytes > bytes_max_) return table.filter.reset();
  }
  table.filter->add(row_hash(filtered_part(key)));
}

/// Where the caller must read the table's next page; nullopt if it must not.
std::optional<Bytes> StoredKeys::begin_page(BytesView name) {
  const WriterLock lock(mutex_);
  auto found = tables_.find(name);
  if (found == tables_.end()) {
    // The keys of a write that is under way would be neither in the new filter nor in its pages.
    if (writers_ > 0 || tables_.size() == kFilteredTablesMax) return std::nullopt;
    found = tables_.try_emplace(to_bytes(name)).first;
    found->second.filter.emplace();
  }
  Table& table = found->second;
  if (!table.filter || table.is_complete || table.is_being_read) return std::nullopt;
  table.is_being_read = true;
  return table.unread_from;
}

void StoredKeys::note_miss(BytesView key) {
  const BytesView name = table_of_key(key);
  if (name.empty() || ++misses_ % kMissesOfPage != 0) return;
  const std::optional<Bytes> from = begin_page(name);
  if (!from) return;
  const std::vector<KeyValue> page = scan_({name, *from, {}}, kKeysOfPage);
  const WriterLock lock(mutex_);
  Table& table = tables_.find(name)->second;
  for (const KeyValue& row : page) add(table, row.key);
  table.is_being_read = false;
  table.is_complete = page.size() < kKeysOfPage;
  if (!table.is_complete) table.unread_from = page.back().key;
}

void StoredKeys::write(const std::vector<RowView>& rows, const std::function<void()>& write) {
  {
    const WriterLock lock(mutex_);
    ++writers_;
  }
  for (std::size_t first = 0; first < rows.size(); first += kKeysOfPage) {
    const WriterLock lock(mutex_);  // readers must not wait for a whole flush
    for (const RowView& row :
         std::span(rows).subspan(first, std::min(kKeysOfPage, rows.size() - first))) {
      if (row.family != Family::state || !row.value) continue;
      const auto found = tables_.find(table_of_key(row.key));
      if (found != tables_.end()) add(found->second, row.key);
    }
  }
  write();
  const WriterLock lock(mutex_);
  --writers_;
}

}  // namespace baolian::ledger
