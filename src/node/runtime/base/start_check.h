/// Finds conditions that prevent a node from starting, before anything is opened or written.
#pragma once

#include <optional>

#include "core/result.h"
#include "crypto/secret.h"
#include "node/runtime/base/config.h"

namespace baolian::node {

/// The id of the process that has a RocksDB store open for writing, if there is one.
std::optional<int> writer_of(const std::string& store);

/// The id of the process that has the node's data directory open, if there is one.
std::optional<int> running_process(const Config& config);

/// Checks the data directory. Returns: Errc::busy if another process uses it; Errc::io_failed if it
/// is not writable or less than 64 MiB or 4096 file entries are free.
Result<void> check_machine(const Config& config);

/// Checks what Node::start() requires, for `baoliand --check-config`. If this node is already
/// running, disk and ports are not checked, because the running process uses them. Addresses always
/// are.
/// Returns: the errors of load_genesis(), of the keystore and of the keys; Errc::config_invalid for
/// an address on which this machine cannot listen; Errc::io_failed as check_machine().
Result<void> check_start(const Config& config, const crypto::Secret& passphrase);

}  // namespace baolian::node
