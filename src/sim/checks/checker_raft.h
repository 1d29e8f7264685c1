/// Checks the guarantees of Raft (RULES.md, Raft) from messages and records: one vote per term
/// (R2), one leader per term, one entry per index and term; nothing is acknowledged before it is
/// durable (R1, R3); nothing is committed unless a majority of disks has it (R1) and it is of the
/// current term (R4); a leader does not send again what a follower has acknowledged (R5); messages
/// of a lower term get an answer (R6).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "consensus/engine.h"
#include "replica/ports.h"
#include "sim/wire.h"

namespace baolian::sim {

/// Judges all nodes, because no node is Byzantine under Raft.
class RaftChecker {
 public:
  using Report = std::function<void(const std::string&)>;
  struct Membership {
    std::vector<node::ReplicaId> voters;
    Height base;  ///< last height of the previous epoch; committed when the epoch begins
  };
  using MembershipOf = std::function<Membership(Epoch)>;
  RaftChecker(Report report, MembershipOf membership_of)
      : report_(std::move(report)), membership_of_(std::move(membership_of)) {}

  /// A node sends a message of its own, to one node or to all.
  void on_sent(node::ReplicaId from, std::optional<node::ReplicaId> to, const MessageView& message);
  /// A message reaches the engine of a node.
  void on_received(node::ReplicaId node, node::ReplicaId from, const MessageView& message);
  /// A record became durable in this epoch's part of the log.
  void on_durable(node::ReplicaId node, Epoch epoch, consensus::RecordType type, BytesView body);
  /// The complete part of an epoch, as a start finds it. `certified`: h according to the log.
  void on_replayed(node::ReplicaId node, Epoch epoch, Height certified,
                   const std::vector<std::pair<consensus::RecordType, Bytes>>& records);

 private:
  /// What a node's log of one epoch certainly contains.
  struct Log {
    View term;
    std::map<Height, View> entries;  ///< terms
    Height certified;
    View acked_term;  ///< term of the newest acknowledgement, and its last index
    Height acked;
    View voted_term;  ///< newest term in which the node voted
  };
  using Key = std::pair<node::ReplicaId, Epoch>;
  /// What followers acknowledged to a leader in its term.
  struct Led {
    View term;
    std::map<node::ReplicaId, Height> matched;
  };
  void on_append(node::ReplicaId from, std::optional<node::ReplicaId> to,
                 const MessageView& message);
  void judge_commit(node::ReplicaId from, Epoch epoch, View term, Height commit);
  void on_append_reply(node::ReplicaId from, const MessageView& message);
  void on_vote(node::ReplicaId from, const MessageView& message);
  void note_lower_term(node::ReplicaId node, node::ReplicaId from, const MessageView& message);
  void note_answer(node::ReplicaId from, node::ReplicaId to, const MessageView& message);
  void learn_vote(const Key& key, View term, ValidatorIndex candidate);
  void learn_entry(Epoch epoch, const crypto::Vote& vote);
  static void put(Log& log, Height index, View term);
  static void drop_from(Log& log, Height index);
  void on_block(Log& log, Epoch epoch, BytesView body);

  Report report_;
  MembershipOf membership_of_;
  std::map<Key, Log> logs_;
  std::map<Key, Led> led_;
  /// Receivers and senders whose last request had a lower term, and such requests by receiver.
  std::set<std::pair<node::ReplicaId, node::ReplicaId>> is_behind_;
  std::map<node::ReplicaId, std::size_t> of_lower_term_;
  bool has_answered_lower_term_ = false;
  std::map<Epoch, Height> committed_;  ///< highest index that any leader reported as committed
  std::map<std::tuple<Epoch, View>, node::ReplicaId> leaders_;
  std::map<std::tuple<node::ReplicaId, Epoch, View>, ValidatorIndex> votes_;
  std::map<std::tuple<Epoch, View, Height>, Hash> entries_;
};

}  // namespace baolian::sim
