/// One running node: owns and connects keys, chain, replica, mesh, vault, agents and API.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/secret.h"
#include "node/runtime/base/config.h"
#include "replica/snapshot_progress.h"

namespace baolian::node {

class Node {
 public:
  /// Loads keystore and genesis, opens the chain, replays the consensus log, starts all threads and
  /// listens. Returns: Errc::config_invalid, genesis_invalid, bad_passphrase, log_corrupt,
  /// store_corrupt, connect_failed and others; the text says what to correct.
  static Result<std::unique_ptr<Node>> start(Config config, const crypto::Secret& passphrase);
  ~Node();

  /// Refuses new requests, stops the agents and flushes the chain.
  void stop();
  /// True once the engine has stopped voting (diverged, halted, rolled back). The program must then
  /// end with an error.
  bool has_failed() const;
  /// True once a snapshot of other nodes is stored as a new chain store. The new store is used
  /// after this node is stopped and started again.
  bool needs_restart() const;
  /// Watches peers, disk and clocks. Logs changes, and problems when they begin and every hour
  /// while they last. Call about once a second, always from the same thread.
  void watch();
  /// Takes over what can change while the node runs: the log level, and the certificate of the
  /// public listener. What cannot be used is logged and changes nothing. Call from the thread of
  /// watch().
  void reload(const Config& config);

  /// How far this node is behind the others.
  struct Sync {
    SnapshotProgress snapshot;
    Height executed;
    Height highest_seen;
    std::size_t connected_peers = 0;
  };
  Sync sync() const;
  /// Why this node cannot take part: too many validators refuse it, or it refuses them. nullopt: it
  /// can.
  std::optional<std::string> exclusion() const;
  /// Empty while the node only receives blocks.
  Result<std::string> openapi() const;
  std::uint16_t api_port() const;
  std::uint16_t mesh_port() const;

 private:
  struct State;
  explicit Node(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace baolian::node
