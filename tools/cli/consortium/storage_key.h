/// Changes of the storage keys in a node's keystore.
#pragma once

#include <optional>
#include <string>

#include "cli/runtime/commands.h"
#include "node/runtime/base/config.h"

namespace baolian::cli {

/// `keys replace-storage`.
void add_storage_key_command(CLI::App& keys_group, Context& context);

/// Gives a stopped node the storage keys that a backup of it needs, as old keys. `passphrase`: of
/// the backup's keystore; default: the node's. Returns whether the node must encrypt data again.
Result<bool> take_storage_keys(const std::string& backup, const node::Config& config,
                               const std::optional<crypto::Secret>& passphrase);

}  // namespace baolian::cli
