/// The files beside the consensus log that say whether a key may vote: log.key, votes.lost and
/// votes.ended. Each names the key, so a node with a new key votes again. All functions return
/// Errc::io_failed.
#pragma once

#include <string>

#include "core/ids.h"
#include "core/result.h"

namespace baolian::node {

/// The consensus log holds the votes of one key. A node with a new key renames the old log and
/// begins a new one. If the node starts with the old key again, it uses the old log. A crash at any
/// point leaves each log under its name.
Result<void> take_own_log(const std::string& directory, const PublicKey& key);

/// Makes a node not vote with this key from its next start on.
Result<void> give_up_votes(const std::string& directory, const PublicKey& key);
Result<bool> has_given_up_votes(const std::string& directory, const PublicKey& key);

/// Makes a node not vote with this key in an epoch.
Result<void> end_votes(const std::string& directory, const PublicKey& key, Epoch epoch);
Result<bool> has_ended_votes(const std::string& directory, const PublicKey& key, Epoch epoch);

}  // namespace baolian::node
