#include "node/consortium/maintenance/stopped_node.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <thread>

#include "contracts/membership/network.h"
#include "core/clock.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/start_check.h"
#include "node/runtime/base/stored_members.h"

namespace baolian::node {
namespace {

/// Blocks are executed from the consensus log. No other node is needed for that.
class NoTransport final : public Transport {
 public:
  void send(ReplicaId, MessageClass, SharedBytes) override {}
  void send_to_validators(MessageClass, SharedBytes) override {}
  void ban(ReplicaId, std::string) override {}
};

/// Waits until a second passes without another executed block.
void wait_until_executed(const Replica& replica) {
  constexpr std::uint64_t kQuietMs = 1'000;
  Height newest = replica.chain().height();
  std::uint64_t since_ms = steady_ms();
  while (steady_ms() < since_ms + kQuietMs) {
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
    if (replica.chain().height() == newest) continue;
    newest = replica.chain().height();
    since_ms = steady_ms();
  }
}

bool has_node(const std::vector<ledger::Institution>& institutions, const PublicKey& node) {
  return std::ranges::any_of(institutions, [&](const ledger::Institution& one) {
    return std::ranges::find(one.nodes, node, &ledger::Node::consensus_key) != one.nodes.end();
  });
}

}  // namespace

AsOwner::AsOwner(const std::string& directory) {
  struct stat owner {};
  if (::geteuid() != 0 || ::stat(directory.c_str(), &owner) != 0 || owner.st_uid == 0) return;
  is_other_ = ::setegid(owner.st_gid) == 0 && ::seteuid(owner.st_uid) == 0;
}

AsOwner::~AsOwner() {
  if (!is_other_) return;
  const bool is_back = ::seteuid(0) == 0 && ::setegid(0) == 0;
  ASSERT(is_back);
}

Result<std::unique_ptr<Replica>> execute_log(const Config& config,
                                             std::shared_ptr<const crypto::Signer> signer) {
  NoTransport nobody;
  Replica::Config replica_config;
  replica_config.directory = config.data_directory;
  TRY(replica_config.genesis, load_genesis(config.genesis_file));
  replica_config.signer = std::move(signer);
  replica_config.log_segment_bytes = config.log_segment_mib * 1024 * 1024;
  TRY(auto replica, Replica::open(std::move(replica_config)));
  replica->start(nobody);
  wait_until_executed(*replica);
  replica->stop();
  return replica;
}

Result<bool> chain_has_node(const Config& config, std::shared_ptr<const crypto::Signer> own,
                            const PublicKey& node) {
  TRY(const ledger::Genesis genesis, load_genesis(config.genesis_file));
  TRY(const auto stored, stored_members(config.data_directory, genesis));
  if (has_node(stored, node)) return true;
  if (running_process(config)) return false;
  const AsOwner as_owner(config.data_directory);
  TRY(const auto replica, execute_log(config, std::move(own)));
  return has_node(contracts::read_institutions(genesis, replica->chain().state(), wall_clock()),
                  node);
}

}  // namespace baolian::node
