#include "node/store/local_store.h"

#include <filesystem>

#include "core/assert.h"
#include "core/file.h"
#include "crypto/secretstream.h"

namespace baolian::node {
namespace {

/// Each value begins with the number of the key that encrypted it, so that the key can be replaced.
constexpr std::uint16_t kKeyNumber = 1;
constexpr std::size_t kKeyNumberBytes = sizeof kKeyNumber;
constexpr std::uint8_t kOpenedTable = 0;

Bytes encrypt_row(const crypto::Secret& key, BytesView row_key, BytesView plain) {
  Bytes out;
  append_big_endian(out, kKeyNumber, kKeyNumberBytes);
  append(out, crypto::encrypt_stream(key, row_key, plain));
  return out;
}

}  // namespace

Result<crypto::Secret> decrypt_row(const crypto::Secret& key, BytesView row_key, BytesView value) {
  const bool is_known =
      value.size() > kKeyNumberBytes && read_big_endian(value.first(kKeyNumberBytes)) == kKeyNumber;
  if (!is_known) return fail(Errc::cannot_open, "the row names no key of this program");
  return crypto::decrypt_stream(key, row_key, value.subspan(kKeyNumberBytes));
}

/// A store gets its name with its first row. After a stop before that, it would look like a store
/// that lost its log.
Result<void> LocalStore::create(const std::string& directory, const crypto::Secret& key) {
  std::error_code error;
  // A folder that exists may be a mount point, which nothing can replace.
  const bool is_there = std::filesystem::exists(directory, error);
  const std::string unnamed = is_there ? directory : directory + ".new";
  if (!is_there) std::filesystem::remove_all(unnamed, error);
  TRY(std::unique_ptr<ledger::RowStore> rows,
      ledger::RowStore::open(unnamed, ledger::RowStore::Access::create));
  rows->commit({{{kOpenedTable}, encrypt_row(key, Bytes{kOpenedTable}, {})}});
  rows.reset();
  if (is_there) return ok();
  std::filesystem::rename(unnamed, directory, error);
  if (error) return fail(Errc::io_failed, "cannot name " + directory + ": " + error.message());
  return files::sync_directory(directory + "/..");
}

Result<std::unique_ptr<LocalStore>> LocalStore::open(const std::string& directory,
                                                     crypto::Secret key) {
  ASSERT(key.size() == crypto::kDataKeyBytes);
  if (!ledger::RowStore::exists(directory)) TRY(create(directory, key));
  TRY(std::unique_ptr<ledger::RowStore> rows,
      ledger::RowStore::open(directory, ledger::RowStore::Access::write));
  std::unique_ptr<LocalStore> out(new LocalStore(std::move(rows), std::move(key)));
  // A copy has no log as long as it is empty, and a store without a log counts as damaged.
  Changes opened;
  opened.put_plain({kOpenedTable}, {});
  out->commit(std::move(opened));
  return out;
}

std::vector<ledger::RowStore::Change> LocalStore::encrypted(Changes changes) const {
  for (ledger::RowStore::Change& row : changes.rows_) {
    if (!row.value) continue;
    Bytes value = encrypt_row(key_, row.key, *row.value);
    crypto::wipe(*row.value);
    row.value = std::move(value);
  }
  return std::move(changes.rows_);
}

void LocalStore::commit(Changes changes) const { rows_->commit(encrypted(std::move(changes))); }

void LocalStore::commit_later(Changes changes) const {
  rows_->commit_later(encrypted(std::move(changes)));
}

Result<std::optional<crypto::Secret>> LocalStore::read(const Bytes& row_key) const {
  TRY(const std::optional<Bytes> value, rows_->read(row_key));
  if (!value) return std::optional<crypto::Secret>();
  TRY(crypto::Secret plain, decrypt_row(key_, row_key, *value));
  return std::optional(std::move(plain));
}

Result<std::vector<LocalStore::Opened>> LocalStore::read_range(const Bytes& prefix,
                                                               const Bytes& from,
                                                               std::size_t limit) const {
  TRY(const std::vector<ledger::KeyValue> rows, rows_->scan({prefix, from, {}}, limit));
  std::vector<Opened> out;
  out.reserve(rows.size());
  for (const ledger::KeyValue& row : rows) {
    TRY(crypto::Secret plain, decrypt_row(key_, row.key, row.value));
    out.push_back({row.key, std::move(plain)});
  }
  return out;
}

}  // namespace baolian::node
