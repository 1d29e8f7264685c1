/// Checks the invariants of RULES.md after every step of the simulation: I1 agreement; I3 each
/// transaction is executed once; I4 no node signs two digests or two view changes; I5 certified
/// blocks stay, and everything sent is on the disk; I6 monotonic values; I12 real-time order; I13 P
/// contains what was committed; I14 certificates; I15 bounds; I16 no correct node stops; I18
/// observers execute only certified blocks. It also checks that a correct node prepares only what a
/// primary proposed (N1), at an acceptable time (B3). I7 and I17 are checked at the end, in
/// simulation.cpp.
///
/// The checker decodes messages, records and headers itself and never asks an engine. So an
/// engine's error cannot mislead the checker.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "consensus/engine.h"
#include "ledger/chain/chain.h"
#include "replica/ports.h"
#include "sim/checks/checker_raft.h"
#include "sim/wire.h"
#include "sim/world.h"

namespace baolian::sim {

/// Observes everything that the nodes do. It judges only correct nodes: whatever Byzantine nodes do
/// must not harm a correct one. It keeps the first violation.
class Checker {
 public:
  explicit Checker(const World& world);

  /// A correct node has executed the block that fixes the next epoch.
  void on_epoch(node::ReplicaId node, const crypto::EpochRecord& next);
  Epoch newest_epoch() const { return epochs_.rbegin()->first; }

  /// Declares a replica Byzantine for the whole run.
  void set_byzantine(node::ReplicaId id) { byzantine_.insert(id); }
  bool is_correct(node::ReplicaId id) const { return !byzantine_.contains(id); }

  /// A correct node sends a message to one node or to all. `certified` is the node's h at this
  /// moment.
  void on_sent(node::ReplicaId from, BytesView bytes, Height certified,
               std::optional<node::ReplicaId> to = {});
  /// A message reaches the driver of a correct node.
  void on_received(node::ReplicaId node, node::ReplicaId from, BytesView bytes);
  /// Any node sends a message. The checker remembers a batch's own data from its PRE-PREPARE.
  void on_proposal(BytesView bytes);
  /// A node's wall clock, reported before the node uses it.
  void on_clock(node::ReplicaId node, TimeMs wall);
  void on_executed(node::ReplicaId node, const ledger::Chain& chain, Height height);
  void on_certified(node::ReplicaId node, const crypto::ExecCertificate& certificate);
  void on_status(node::ReplicaId node, const consensus::Status& status);
  void on_stopped(node::ReplicaId node, const std::string& reason);
  void on_banned(node::ReplicaId by, node::ReplicaId peer, const std::string& reason);
  /// Evidence of equivocation that a node holds. Invalid evidence is a violation, and so is
  /// evidence against a correct node.
  void on_evidence(node::ReplicaId node, const std::vector<consensus::Equivocation>& evidence);
  /// The chain goes on behind `base` by an emergency plan. Blocks above that were only executed on
  /// lost nodes are not part of it.
  void on_emergency(Height base);
  /// A node has restarted. It may execute heights above `executed` again; nothing else may go back.
  void on_restarted(node::ReplicaId node, Height executed);
  /// The records that a node finds on its disk at a start. They must contain everything that it
  /// sent.
  void on_replayed(node::ReplicaId node, const std::vector<consensus::LogRecord>& records);
  /// A record has become durable. A SNAPSHOT replaces all older records.
  void on_durable(node::ReplicaId node, const consensus::LogRecord& record);
  void on_bounds(node::ReplicaId node, std::size_t pool_bytes, std::size_t log_bytes);
  /// A client sent a transaction for the first time.
  void on_submitted(const TxId& id);

  void violation(const std::string& what) {
    if (!violation_) violation_ = what;
  }
  const std::optional<std::string>& first_violation() const { return violation_; }

  Height certified_height() const {
    return certified_.empty() ? Height{} : certified_.rbegin()->first;
  }
  Height executed_height() const { return blocks_.empty() ? Height{} : blocks_.rbegin()->first; }
  std::optional<Hash> certified_header(Height height) const;
  /// True if the transaction is in a certified block, executed or rejected.
  bool is_settled(const TxId& id) const;
  std::size_t applied_operations() const { return applied_operations_; }
  View highest_view() const { return highest_view_; }
  std::uint64_t bans() const { return bans_; }  ///< of Byzantine nodes by correct ones

 private:
  struct Block {
    Hash batch_digest;
    Hash header_hash;
  };
  /// A node's reported state in one epoch.
  struct NodeView {
    View view;
    Height certified;
    std::size_t evidence = 0;
  };
  using NodeEpoch = std::pair<node::ReplicaId, Epoch>;
  /// A slot for which a node may sign only one digest per kind of message.
  struct Slot {
    node::ReplicaId from = 0;
    consensus::MessageKind kind{};
    std::uint64_t epoch = 0;
    std::uint64_t view = 0;
    std::uint64_t height = 0;
    friend bool operator==(const Slot&, const Slot&) = default;
  };
  struct SlotHash {
    std::size_t operator()(const Slot& slot) const;
  };
  /// What a node has sent and must never contradict.
  struct Sent {
    std::map<Height, VoteHead> prepares;  ///< of the highest view
    std::map<Height, VoteHead> commits;
    std::map<Height, Hash> execs;
    View view_change;
    View new_view;
  };
  /// What a log contains, as far as it is compared with Sent.
  struct Held {
    Height certified;
    View entered;
    View view_change;
    std::map<Height, View> accepted;
    std::map<Height, View> prepared;
    std::map<Height, Hash> execs;
  };

  /// A batch's own data.
  struct Proposed {
    Height height;
    View origin_view;
    ValidatorIndex proposer = 0;
    TimeMs at;
  };
  /// What a running node's log certainly contains.
  struct Durable {
    Height certified;
    View entered;
    View view_change;
  };

  void learn_block(const ledger::Chain& chain, Height height);
  void on_vote(node::ReplicaId from, const MessageView& message, Height certified);
  void learn_proposal(const MessageView& message);
  void judge_prepare(node::ReplicaId from, Epoch epoch, const VoteHead& vote);
  void on_view_change(node::ReplicaId from, const MessageView& message);
  void on_new_view(node::ReplicaId from, const MessageView& message);
  void on_reply(node::ReplicaId from, const MessageView& message);
  /// Returns true if the slot was free. Reports a violation if it holds another digest.
  bool fill_slot(const Slot& slot, const Hash& digest);
  /// Null if no correct node has executed the block that fixes the epoch.
  const crypto::EpochRecord* record_of(Epoch epoch) const;
  std::size_t quorum(Epoch epoch) const;
  RaftChecker::Membership membership(Epoch epoch) const;
  /// The node that has this validator index in this epoch.
  std::optional<node::ReplicaId> node_of(Epoch epoch, ValidatorIndex validator) const;
  std::string fault_of(const crypto::Signatures& signatures, crypto::ObjectType type, Epoch epoch,
                       BytesView body) const;
  void check_certificate(node::ReplicaId from, const crypto::VoteCertificate& certificate,
                         crypto::ObjectType type);
  void check_certificate(node::ReplicaId from, const crypto::ExecCertificate& certificate);
  bool is_valid(const crypto::ExecCertificate& certificate) const;
  using HeldByEpoch = std::map<Epoch, Held>;
  static void collect(HeldByEpoch& held, Epoch& epoch, consensus::RecordType type, BytesView body);
  static void collect_snapshot(HeldByEpoch& held, Epoch& epoch, BytesView body);
  void replay_raft(node::ReplicaId node, const std::vector<consensus::LogRecord>& records,
                   const HeldByEpoch& held);
  void judge_view_enter(node::ReplicaId node, Epoch epoch, BytesView body);
  void compare(node::ReplicaId node, const Sent& sent, const Held& held);

  const World& world_;
  std::set<node::ReplicaId> byzantine_;
  std::optional<std::string> violation_;
  std::map<Height, Block> blocks_;
  std::map<Height, Hash> certified_;
  std::unordered_map<TxId, Height, FixedBytesHash> executed_;
  std::unordered_map<TxId, Height, FixedBytesHash> seen_in_;  // lowest height, executed or rejected
  std::unordered_map<TxId, Height, FixedBytesHash> submitted_after_;  // certified height then
  std::unordered_map<Slot, Hash, SlotHash> signed_;
  std::unordered_set<Hash, FixedBytesHash> checked_;  // certificates already checked in messages
  std::map<NodeEpoch, Sent> sent_;
  std::map<NodeEpoch, NodeView> nodes_;
  std::map<node::ReplicaId, Height> executed_by_;
  std::map<Epoch, crypto::EpochRecord> epochs_;
  std::optional<crypto::EpochRecord> replaced_epoch_;  ///< by an emergency plan
  std::map<NodeEpoch, Durable> durable_;
  RaftChecker raft_{[this](const std::string& what) { violation(what); },
                    [this](Epoch epoch) { return membership(epoch); }};
  std::map<node::ReplicaId, Epoch> writes_in_;  ///< epoch of a node's current records
  std::unordered_map<Hash, Proposed, FixedBytesHash> proposed_;  // by digest
  TimeMs earliest_clock_{UINT64_MAX};  // of all correct nodes' clocks in the whole run
  TimeMs latest_clock_;
  View highest_view_;
  std::size_t applied_operations_ = 0;
  std::uint64_t bans_ = 0;
};

}  // namespace baolian::sim
