/// The institution's own data that the chain does not have: encrypted rows in `<data>/local`.
///
///   store.put(kHeldPolicies, policy, note);                  // durable when it returns
///   TRY(const auto note, store.get(kHeldPolicies, policy));  // std::optional<StaffNote>
///   TRY(const auto page, store.scan(kHeldPolicies, after, 50));
///
/// tables.h lists the tables. Keys are readable on a stolen disk, so they contain only ids and
/// times of the chain, random ids, and hashes under a key of this node. Values are encrypted under
/// the node's storage key. Each is bound to its table and key, so rows cannot be exchanged.
///
/// Threads: safe for concurrent use. A caller that reads a row before it writes it needs
/// a mutex of its own.
#pragma once

#include <algorithm>
#include <concepts>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/codec.h"
#include "crypto/secret.h"
#include "ledger/storage/row_store.h"
#include "vault/storage_keys.h"

namespace baolian::node {

/// A value whose rows have several versions.
template <typename Value>
concept StoredByItself = requires(const Value& value, BytesView bytes) {
  { value.stored() } -> std::same_as<Bytes>;
  { Value::from_stored(bytes) } -> std::same_as<Result<Value>>;
};

/// Whether `baolian restore --missing` adds the rows of a backup that the store does not have.
enum class TableClass : std::uint8_t {
  permanent,  ///< always: the node erases no row that counts
  work,       ///< only if the store lacks the backup's time: otherwise a missing row has ended
  index,      ///< never: the node computes the rows again
  transient,  ///< never: the rows hold only for this store, and a copy would do harm
};

/// The number of a table: 0 to 254, or 256 to 511. It never changes.
using TableNumber = std::uint16_t;
/// With what the keys of a table begin: its number, or 255 and the number less 256.
inline Bytes table_prefix(TableNumber table) {
  const auto low = static_cast<std::uint8_t>(table);
  return table < 256 ? Bytes{low} : Bytes{255, low};
}
inline TableNumber table_of(BytesView row_key) {
  if (row_key.front() < 255 || row_key.size() < 2) return row_key.front();
  return static_cast<TableNumber>(256 + row_key[1]);
}
inline BytesView without_table(BytesView row_key) {
  return row_key.subspan(table_of(row_key) < 256 ? 1 : 2);
}

/// `Value` is a type of the codec, one that stores itself, or std::string for plain text. The build
/// collects all declarations (table_list.h).
template <typename Key, typename Value>
struct Table {
  constexpr Table(TableNumber table_number, std::string_view table_name, TableClass of_rows)
      : number(table_number), name(table_name), table_class(of_rows) {}

  TableNumber number;
  std::string_view name;
  TableClass table_class;
};

/// Keys are ids, times and enums of one byte, or pairs of them. Their bytes have the order of the
/// keys.
template <typename Key>
void append_key(Bytes& out, const Key& key) {
  if constexpr (kIsNumber<Key>) {
    append_big_endian(out, key.value, sizeof key.value);
  } else if constexpr (kIsFixedBytes<Key>) {
    append(out, key.view());
  } else if constexpr (std::is_enum_v<Key>) {
    static_assert(sizeof key == 1);
    out.push_back(static_cast<std::uint8_t>(key));
  } else {
    append_key(out, key.first);
    append_key(out, key.second);
  }
}

/// Removes the key from the front of `in`. Requires: the bytes of append_key().
template <typename Key>
Key take_key(BytesView& in) {
  if constexpr (kIsNumber<Key>) {
    const BytesView number = in.first(sizeof(std::uint64_t));
    in = in.subspan(number.size());
    return Key{read_big_endian(number)};
  } else if constexpr (kIsFixedBytes<Key>) {
    const BytesView id = in.first(Key::kSize);
    in = in.subspan(id.size());
    return Key::from(id);
  } else if constexpr (std::is_enum_v<Key>) {
    return static_cast<Key>(std::exchange(in, in.subspan(1)).front());
  } else {
    auto first = take_key<typename Key::first_type>(in);
    return {std::move(first), take_key<typename Key::second_type>(in)};
  }
}

template <typename Key, typename Value>
Bytes row_key(const Table<Key, Value>& table, const std::type_identity_t<Key>& key) {
  Bytes out = table_prefix(table.number);
  append_key(out, key);
  return out;
}

/// Changes that one commit() applies together.
class Changes {
 public:
  template <typename Key, typename Value>
  void put(const Table<Key, Value>& table, const std::type_identity_t<Key>& key,
           const std::type_identity_t<Value>& value) {
    if constexpr (std::same_as<Value, std::string>) {
      put_plain(row_key(table, key), to_bytes(value));
    } else if constexpr (StoredByItself<Value>) {
      put_plain(row_key(table, key), value.stored());
    } else {
      put_plain(row_key(table, key), encode(value));
    }
  }
  template <typename Key, typename Value>
  void erase(const Table<Key, Value>& table, const std::type_identity_t<Key>& key) {
    erase_row(row_key(table, key));
  }
  void erase_row(Bytes row_key) { rows_.push_back({std::move(row_key), std::nullopt}); }
  void put_plain(Bytes row_key, Bytes plain) {
    rows_.push_back({std::move(row_key), std::move(plain)});
  }
  void add(Changes more) {
    std::move(more.rows_.begin(), more.rows_.end(), std::back_inserter(rows_));
  }
  std::size_t size() const { return rows_.size(); }
  /// Leaves rows of the store as they are.
  void only_new(const ledger::RowStore& store) {
    std::erase_if(rows_, [&](const auto& row) { return store.has(row.key); });
  }

 private:
  friend class LocalStore;
  std::vector<ledger::RowStore::Change> rows_;  ///< not encrypted yet
};

/// A row as other programs of the node read it. Returns: Errc::cannot_open for a changed row or
/// another key.
Result<crypto::Secret> decrypt_row(const vault::StorageKeys& key, BytesView row_key,
                                   BytesView value);

/// Ends the work that needs a row which cannot be read. A request gets the error as its answer.
/// Background work ends the process, as a failed write does.
struct UnreadableRow : std::runtime_error {
  explicit UnreadableRow(const Error& error) : runtime_error(error.context), code(error.code) {}
  Errc code;
};

/// For a read in a function that returns no Result, where "no such row" would be a wrong answer.
template <typename T>
T or_throw(Result<T> read) {
  if (!read) throw UnreadableRow(read.error());
  return *std::move(read);
}

class LocalStore {
 public:
  static constexpr std::size_t kAllRows = SIZE_MAX;

  template <typename Key, typename Value>
  struct Row {
    Key key;
    Value value;
  };

  /// Returns: the errors of RowStore::open(); Errc::cannot_open if the store was last used with a
  /// storage key that is not in `key`.
  static Result<std::unique_ptr<LocalStore>> open(const std::string& directory,
                                                  vault::StorageKeys key);

  /// All or nothing; durable when it returns. A failed write ends the process.
  void commit(Changes changes) const;
  /// As commit(), but a power failure before the next commit() can undo it. For changes that the
  /// node would make again.
  void commit_later(Changes changes) const;
  /// One change as a commit of its own.
  template <typename Key, typename Value>
  void put(const Table<Key, Value>& table, const std::type_identity_t<Key>& key,
           const std::type_identity_t<Value>& value) const {
    Changes one;
    one.put(table, key, value);
    commit(std::move(one));
  }
  template <typename Key, typename Value>
  void erase(const Table<Key, Value>& table, const std::type_identity_t<Key>& key) const {
    Changes one;
    one.erase(table, key);
    commit(std::move(one));
  }

  /// nullopt: there is no such row. Returns: Errc::store_corrupt, Errc::io_failed. The node's
  /// health reports each such error.
  template <typename Key, typename Value>
  Result<std::optional<Value>> get(const Table<Key, Value>& table,
                                   const std::type_identity_t<Key>& key) const {
    TRY(const std::optional<crypto::Secret> plain, read(row_key(table, key)));
    if (!plain) return std::optional<Value>();
    Result<Value> value = value_of<Value>(plain->view());
    if (!value) return unreadable(table.number, value.error());
    return std::optional(*std::move(value));
  }
  /// Does not decrypt the row.
  template <typename Key, typename Value>
  bool has(const Table<Key, Value>& table, const std::type_identity_t<Key>& key) const {
    return rows_->has(row_key(table, key));
  }
  /// Rows in the order of their keys, at most `limit`, from the first one after `after`. Returns:
  /// the errors of get().
  template <typename Key, typename Value>
  Result<std::vector<Row<Key, Value>>> scan(const Table<Key, Value>& table,
                                            const std::type_identity_t<std::optional<Key>>& after,
                                            std::size_t limit) const {
    return typed<Key, Value>(table_prefix(table.number), key_after(table, after), limit);
  }
  /// As scan(), without decrypting the rows. Returns: Errc::store_corrupt, Errc::io_failed.
  template <typename Key, typename Value>
  Result<std::vector<Key>> keys(const Table<Key, Value>& table,
                                const std::type_identity_t<std::optional<Key>>& after,
                                std::size_t limit) const {
    TRY(const std::vector<ledger::KeyValue> rows,
        rows_->scan({table_prefix(table.number), key_after(table, after), {}}, limit));
    std::vector<Key> out;
    for (const ledger::KeyValue& row : rows) {
      BytesView key = without_table(row.key);
      out.push_back(take_key<Key>(key));
    }
    return out;
  }
  /// Calls `visit` with each key after `after`, ascending, until it returns true. Returns: as
  /// keys().
  template <typename Key, typename Value, typename Visit>
  Result<void> find_key(const Table<Key, Value>& table,
                        std::type_identity_t<std::optional<Key>> after, const Visit& visit) const {
    for (std::size_t limit = 8;; limit = std::min<std::size_t>(4 * limit, 1024)) {
      TRY(const std::vector<Key> page, keys(table, after, limit));
      if (std::any_of(page.begin(), page.end(), visit) || page.size() < limit) return ok();
      after = page.back();
    }
  }
  /// The rows whose keys begin with `first`. Returns: as get().
  template <typename First, typename Second, typename Value>
  Result<std::vector<Row<std::pair<First, Second>, Value>>> scan_of(
      const Table<std::pair<First, Second>, Value>& table, const std::type_identity_t<First>& first,
      std::size_t limit = kAllRows) const {
    Bytes prefix = table_prefix(table.number);
    append_key(prefix, first);
    return typed<std::pair<First, Second>, Value>(prefix, {}, limit);
  }
  /// The keys that begin with one of many values. Returns: as keys().
  template <typename First, typename Second, typename Value>
  Result<std::multimap<First, Second>> keys_of(const Table<std::pair<First, Second>, Value>& table,
                                               const std::vector<First>& firsts) const {
    std::vector<Bytes> prefixes;
    for (const First& first : firsts)
      append_key(prefixes.emplace_back(table_prefix(table.number)), first);
    TRY(const std::vector<Bytes> found, rows_->keys_below(std::move(prefixes)));
    std::multimap<First, Second> out;
    for (const Bytes& one : found) {
      BytesView key = without_table(one);
      out.insert(take_key<std::pair<First, Second>>(key));
    }
    return out;
  }

  struct Reencrypted {
    Bytes next{};
    std::uint64_t rows = 0;
    std::uint64_t unreadable = 0;  ///< no key opens them; they stay as they are
    bool is_done = false;
  };
  /// Brings the next few rows, of whatever table, under the present key, as commit_later().
  /// Returns: as keys().
  Result<void> reencrypt_next(Reencrypted& at) const;

  const ledger::RowStore& rows() const { return *rows_; }

 private:
  LocalStore(std::unique_ptr<ledger::RowStore> rows, vault::StorageKeys key)
      : rows_(std::move(rows)), key_(std::move(key)) {}

  static Result<void> create(const std::string& directory, const vault::StorageKeys& key);
  template <typename Key, typename Value>
  static Bytes key_after(const Table<Key, Value>& table, const std::optional<Key>& after) {
    Bytes out = after ? row_key(table, *after) : Bytes();
    if (after) out.push_back(0);
    return out;
  }
  std::shared_lock<std::shared_mutex> lock_for_commit() const;
  std::vector<ledger::RowStore::Change> encrypted(Changes changes) const;
  Error unreadable(TableNumber table, const Error& why) const;
  Result<std::optional<crypto::Secret>> read(const Bytes& row_key) const;
  Result<crypto::Secret> decrypted(BytesView row_key, BytesView value) const;
  template <typename Value>
  static Result<Value> value_of(BytesView plain) {
    if constexpr (std::same_as<Value, std::string>) {
      return std::string(as_text(plain));
    } else if constexpr (StoredByItself<Value>) {
      return Value::from_stored(plain);
    } else {
      return decode<Value>(plain);
    }
  }
  template <typename Key, typename Value>
  Result<std::vector<Row<Key, Value>>> typed(const Bytes& prefix, const Bytes& from,
                                             std::size_t limit) const {
    TRY(const std::vector<ledger::KeyValue> rows, rows_->scan({prefix, from, {}}, limit));
    std::vector<Row<Key, Value>> out;
    for (const ledger::KeyValue& one : rows) {
      // One at a time: a process can have only some thousand blocks of guarded memory.
      TRY(const crypto::Secret plain, decrypted(one.key, one.value));
      BytesView key = without_table(one.key);
      Result<Value> value = value_of<Value>(plain.view());
      if (!value) return unreadable(table_of(one.key), value.error());
      out.push_back({take_key<Key>(key), *std::move(value)});
    }
    return out;
  }

  std::unique_ptr<ledger::RowStore> rows_;
  vault::StorageKeys key_;
  /// Keeps commits out while reencrypt_next() reads and writes rows.
  mutable std::shared_mutex writing_;
  /// Held while waiting for writing_, so that neither side can starve the other.
  mutable std::mutex turn_;
};

}  // namespace baolian::node
