/// `baoliand --repair`: opens a stopped node's local database whose write-ahead log is damaged.
/// The commits from the damaged record on are lost, so the node treats it like a restored one.
#pragma once

#include <optional>
#include <string>

#include "core/result.h"
#include "crypto/secret.h"
#include "node/runtime/base/config.h"

namespace baolian::node {

/// Returns the folder with a copy of the damaged files; nullopt if the database opens as it is.
/// Returns also: the errors of the keystore; those of RowStore::open() for other damage.
Result<std::optional<std::string>> repair_local_store(const Config& config,
                                                      const crypto::Secret& passphrase);

/// Lets a stopped node begin anew in an empty data directory. Returns: Errc::already_exists for a
/// directory that needs no such decision; Errc::io_failed.
Result<void> accept_data_loss(const Config& config);

}  // namespace baolian::node
