#include "node/consortium/maintenance/repair.h"

#include <filesystem>

#include "core/clock.h"
#include "core/file.h"
#include "crypto/keystore.h"
#include "ledger/storage/write_ahead_log.h"
#include "node/consortium/maintenance/stopped_node.h"
#include "node/interfaces/systems/tokens.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/store_history.h"

namespace baolian::node {
namespace {

/// Files that never change become links, so the copy needs little room.
Result<void> copy_database(const std::string& from, const std::string& to) {
  TRY(files::make_directory(files::directory_of(to)));
  TRY(files::make_directory(to));
  TRY(const auto names, files::names_in(from, ""));
  for (const std::string& name : names) {
    const std::string source = std::filesystem::path(from) / name;
    const std::string target = std::filesystem::path(to) / name;
    std::error_code error;
    if (!std::filesystem::is_regular_file(source, error)) continue;
    if (name.ends_with(".sst") || name.ends_with(".blob")) {
      std::filesystem::create_hard_link(source, target, error);
      if (!error) continue;
    }
    TRY(const Bytes bytes, files::read_file(source));
    TRY(files::create_file(target, bytes));
  }
  return files::sync_directory(to);
}

}  // namespace

Result<std::optional<std::string>> repair_local_store(const Config& config,
                                                      const crypto::Secret& passphrase) {
  using ledger::RowStore;
  TRY(const crypto::Keystore keystore, crypto::Keystore::load(config.keystore_file, passphrase));
  TRY(const NodeKeys keys, NodeKeys::load(keystore));
  const std::string& data = config.data_directory;
  const std::string local = data + "/local";
  const AsOwner owner(data);
  const Result<void> whole = RowStore::check(local);
  if (whole) return std::optional<std::string>();
  if (ledger::find_log_damage(local) != ledger::LogDamage::other) return whole.error();
  const TimeMs now = wall_clock();
  const std::string copy = data + "/old-files/local-" + std::to_string(now.value);
  TRY(copy_database(local, copy));
  // A lost commit may have ended a token or used a code.
  TRY(files::replace_file(data + kOldTokensMark, {}));
  TRY(RowStore::open(local, RowStore::Access::write_until_damage));
  TRY(const auto store, LocalStore::open(local, keys.storage()));
  // As a store that was made anew: no older backup is removed until a restore has added its rows.
  TRY(const TimeMs made, store_made_at(store->rows()));
  Changes marks;
  marks.erase(kStoreMade, made);
  marks.put(kStoreMade, now, Mark());
  marks.put(kLosses, now, Mark());
  note_restore(marks, {.restored_at = now});
  marks.put(kStoreGaps, {TimeMs{}, now}, Mark());  // the log does not say when it was damaged
  store->commit(std::move(marks));
  return std::optional(copy);
}

Result<void> accept_data_loss(const Config& config) {
  const std::string& data = config.data_directory;
  TRY(files::make_directory(data));
  const AsOwner owner(data);
  TRY(mark_unused_directory(data));
  if (is_directory_unconfirmed(data)) return accept_lost_directory(data, TimeMs{});
  return fail(Errc::already_exists,
              "the node already starts with " + data + "; nothing was changed");
}

}  // namespace baolian::node
