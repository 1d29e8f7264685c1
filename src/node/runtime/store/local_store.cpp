#include "node/runtime/store/local_store.h"

#include <filesystem>

#include "core/file.h"

namespace baolian::node {
namespace {

constexpr auto kRowForm = vault::StorageKeys::Form::row;
constexpr std::uint8_t kOpenedTable = 0;

/// With the keystore of another time, rows would count as missing.
Result<void> check_storage_key(const ledger::RowStore& rows, const vault::StorageKeys& key,
                               const std::string& directory) {
  const Bytes row_key = {kOpenedTable};
  TRY(const std::optional<Bytes> opened, rows.read(row_key));
  if (!opened || key.decrypt(kRowForm, row_key, *opened)) return ok();
  return fail(Errc::cannot_open, directory +
                                     " needs a storage key that the keystore does not have: use "
                                     "the node's newest keystore. If the folder is from a backup, "
                                     "move it away and run 'baolian restore BACKUP --missing'");
}

}  // namespace

Result<crypto::Secret> decrypt_row(const vault::StorageKeys& key, BytesView row_key,
                                   BytesView value) {
  return key.decrypt(kRowForm, row_key, value);
}

/// A store gets its name with its first row. After a stop before that, it would look like a store
/// that lost its log.
Result<void> LocalStore::create(const std::string& directory, const vault::StorageKeys& key) {
  std::error_code error;
  // A folder that exists may be a mount point, which nothing can replace.
  const bool is_there = std::filesystem::exists(directory, error);
  const std::string unnamed = is_there ? directory : directory + ".new";
  if (!is_there) std::filesystem::remove_all(unnamed, error);
  TRY(std::unique_ptr<ledger::RowStore> rows,
      ledger::RowStore::open(unnamed, ledger::RowStore::Access::create));
  rows->commit({{{kOpenedTable}, key.encrypt(kRowForm, Bytes{kOpenedTable}, {})}});
  rows.reset();
  if (is_there) return ok();
  std::filesystem::rename(unnamed, directory, error);
  if (error) return fail(Errc::io_failed, "cannot name " + directory + ": " + error.message());
  return files::sync_directory(directory + "/..");
}

Result<std::unique_ptr<LocalStore>> LocalStore::open(const std::string& directory,
                                                     vault::StorageKeys key) {
  if (!ledger::RowStore::exists(directory)) TRY(create(directory, key));
  TRY(std::unique_ptr<ledger::RowStore> rows,
      ledger::RowStore::open(directory, ledger::RowStore::Access::write));
  TRY(check_storage_key(*rows, key, directory));
  std::unique_ptr<LocalStore> out(new LocalStore(std::move(rows), std::move(key)));
  // For check_storage_key(): from now on the store has rows under the present key.
  Changes opened;
  opened.put_plain({kOpenedTable}, {});
  out->commit(std::move(opened));
  return out;
}

std::vector<ledger::RowStore::Change> LocalStore::encrypted(Changes changes) const {
  for (ledger::RowStore::Change& row : changes.rows_) {
    if (!row.value) continue;
    Bytes value = key_.encrypt(kRowForm, row.key, *row.value);
    crypto::wipe(*row.value);
    row.value = std::move(value);
  }
  return std::move(changes.rows_);
}

std::shared_lock<std::shared_mutex> LocalStore::lock_for_commit() const {
  if (!key_.has_old()) return {};
  const std::lock_guard turn(turn_);
  return std::shared_lock(writing_);
}

Result<void> LocalStore::reencrypt_next(Reencrypted& at) const {
  constexpr std::size_t kRowsAtOnce = 128;
  std::unique_lock turn(turn_);
  const std::lock_guard lock(writing_);
  turn.unlock();
  TRY(const std::vector<ledger::KeyValue> page, rows_->scan({{}, at.next, {}}, kRowsAtOnce));
  std::vector<ledger::RowStore::Change> changes;
  for (const ledger::KeyValue& row : page) {
    auto value = key_.reencrypt(kRowForm, row.key, row.value);
    if (!value) ++at.unreadable;
    if (value && *value) changes.push_back({row.key, *std::move(value)});
  }
  if (!changes.empty()) rows_->commit_later(changes);
  at.rows += page.size();
  at.is_done = page.size() < kRowsAtOnce;
  if (at.is_done) return ok();
  at.next = page.back().key;
  at.next.push_back(0);
  return ok();
}

void LocalStore::commit(Changes changes) const {
  const auto lock = lock_for_commit();
  rows_->commit(encrypted(std::move(changes)));
}

void LocalStore::commit_later(Changes changes) const {
  const auto lock = lock_for_commit();
  rows_->commit_later(encrypted(std::move(changes)));
}

Error LocalStore::unreadable(TableNumber table, const Error& why) const {
  return rows_->report_damage("a row of table " + std::to_string(table) + " cannot be read (" +
                              why.context + ")");
}

Result<std::optional<crypto::Secret>> LocalStore::read(const Bytes& row_key) const {
  TRY(const std::optional<Bytes> value, rows_->read(row_key));
  if (!value) return std::optional<crypto::Secret>();
  TRY(crypto::Secret plain, decrypted(row_key, *value));
  return std::optional(std::move(plain));
}

Result<crypto::Secret> LocalStore::decrypted(BytesView row_key, BytesView value) const {
  Result<crypto::Secret> plain = decrypt_row(key_, row_key, value);
  if (!plain) return unreadable(table_of(row_key), plain.error());
  return plain;
}

}  // namespace baolian::node
