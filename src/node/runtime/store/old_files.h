/// Moves the folders of sealed files that earlier programs wrote into the local store.
///
/// A folder keeps its name until all of its rows are durable. So a stop at any point loses nothing,
/// and the earlier program can go on until then. Afterwards the folder lies in `<data>/old-files`,
/// which the node deletes after 30 days, and the earlier program does not start any more.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "crypto/secret.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

using OldFolders = std::map<std::string_view, std::vector<TableNumber>>;
/// The numbers of the tables that replace each folder. `baolian restore --folder` takes its name.
const OldFolders& tables_of_old_folders();

/// Runs at each start: a restored backup can bring back a folder that was moved before. Its rows
/// are added then, and rows that exist stay. Returns: Errc::io_failed; Errc::cannot_open for a
/// damaged file without which the node must not act.
Result<void> import_old_files(const std::string& data_directory, const LocalStore& store,
                              const vault::StorageKeys& key);

/// Deletes `<data>/old-files` if its time is over. `now`: as deletion_time().
void remove_expired_files(const std::string& data_directory, TimeMs now);

/// Whether this node had a local store before, which is gone.
bool is_store_lost(const std::string& data_directory);

/// Opens or creates `<data>/local`, and imports old files. Returns: the errors of
/// LocalStore::open() and import_old_files().
Result<std::unique_ptr<LocalStore>> open_local_store(const std::string& data_directory,
                                                     const vault::StorageKeys& key, TimeMs now);
/// When an earlier store was found lost, until `baolian restore --missing` brought its rows back.
std::optional<TimeMs> lost_at(const LocalStore& store);
std::optional<std::string> loss_warning(const LocalStore& store);

}  // namespace baolian::node
