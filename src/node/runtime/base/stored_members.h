/// The members of the network as the chain on a node's disk has them. The node may run meanwhile;
/// its newest blocks can then be missing here.
#pragma once

#include <string>
#include <vector>

#include "core/result.h"
#include "ledger/genesis.h"

namespace baolian::node {

/// Reads all institutions with their members and nodes. A node without a chain has those of the
/// genesis. Returns: Errc::store_corrupt, Errc::io_failed.
Result<std::vector<ledger::Institution>> stored_members(const std::string& data_directory,
                                                        const ledger::Genesis& genesis);

/// The first day of the evaluators' first keys; nullopt if the chain has none.
Result<std::optional<std::uint32_t>> stored_first_key_day(const std::string& data_directory,
                                                          const ledger::Genesis& genesis);

/// The time of the newest block, for commands that delete by age: this machine's clock may be
/// wrong. Returns: Errc::not_found, Errc::store_corrupt, Errc::io_failed.
Result<TimeMs> stored_block_time(const std::string& data_directory);

}  // namespace baolian::node
