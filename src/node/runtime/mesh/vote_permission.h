/// A validator that has just started does not vote before Q-1 others have told it the newest vote
/// of its own that they hold (RULES.md L5). Its disk may have been rolled back or copied.
#pragma once

#include <atomic>
#include <map>
#include <mutex>
#include <set>

#include "ledger/chain/chain.h"
#include "net/hello.h"
#include "replica/ports.h"

namespace baolian::node {

/// Threads: thread-safe.
class VotePermission {
 public:
  /// `at_start`: position of the newest vote in the log when this run began.
  VotePermission(const PublicKey& own, const net::VotePosition& at_start)
      : own_(own), at_start_(at_start) {}

  /// A peer told the newest vote of this validator that it holds; empty if it holds none.
  void on_told(ReplicaId by, const Bytes& vote);
  /// Counts again, after answers or a change of validators.
  void update(const std::set<ReplicaId>& validators, const ledger::Chain& chain);

  bool is_given() const { return is_given_; }
  /// Whether a peer showed a vote with this node's signature that the log lacks.
  bool is_refused() const { return is_refused_; }

 private:
  bool is_missing(const Bytes& vote, const ledger::Chain& chain) const;

  const PublicKey own_;
  const net::VotePosition at_start_;
  std::atomic<bool> is_given_ = false;
  std::atomic<bool> is_refused_ = false;
  std::mutex mutex_;
  std::map<ReplicaId, Bytes> told_by_;
};

}  // namespace baolian::node
