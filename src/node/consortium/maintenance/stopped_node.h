/// Reads the chain of a stopped node with the blocks that only its consensus log holds yet.
#pragma once

#include <memory>
#include <string>

#include "crypto/secret.h"
#include "node/runtime/base/config.h"
#include "replica/replica.h"

namespace baolian::node {

/// Works as the owner of the data directory while it lives, if root runs the command: the service
/// could not open files of root.
class AsOwner {
 public:
  explicit AsOwner(const std::string& directory);
  ~AsOwner();
  AsOwner(const AsOwner&) = delete;
  AsOwner& operator=(const AsOwner&) = delete;

 private:
  bool is_other_ = false;
};

/// Executes what the consensus log holds, without any other node, and returns the replica with its
/// threads stopped. Call it under AsOwner. Returns: the errors of Replica::open().
Result<std::unique_ptr<Replica>> execute_log(const Config& config,
                                             std::shared_ptr<const crypto::Signer> signer);

/// Whether the chain of this machine has a node with this consensus key. The node may run. If it is
/// stopped, `own` opens its keystore to execute the log.
Result<bool> chain_has_node(const Config& config, std::shared_ptr<const crypto::Signer> own,
                            const PublicKey& node);

}  // namespace baolian::node
