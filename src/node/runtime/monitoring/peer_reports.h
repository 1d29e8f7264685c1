/// Asks the other nodes for their clock, height and program version, and whether they can vote.
///
/// The difference of two clocks is the peer's answer minus the middle of question and answer on
/// this machine's clock. It is uncertain by half the time of the exchange. Samples refer to the
/// steady clock, so that they stay right when the clock of this machine is set.
///
/// Nodes of earlier releases ignore the messages that they do not know.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "core/codec.h"
#include "core/ids.h"
#include "replica/chain_clock.h"
#include "replica/message_kind.h"
#include "replica/ports.h"

namespace baolian::node {

struct ReportQuestion {
  Version<kReportQuestion> version;
  std::uint64_t asked_at_ms = 0;  ///< steady clock of the asking node, returned in the answer
  TimeMs time;

  FIELDS(ReportQuestion){
      FIELD(asked_at_ms, "any number; the answer returns it"),
      FIELD(time, "clock of the asking node"),
  };
};

struct ReportAnswer {
  static constexpr std::size_t kProgramBytesMax = 64;
  Version<kReportAnswer> version;
  std::uint64_t asked_at_ms = 0;
  TimeMs time;
  Height height;  ///< certified at the answering node
  std::string program;

  FIELDS(ReportAnswer){
      FIELD(asked_at_ms, "of the question"),
      FIELD(time, "clock of the answering node"),
      FIELD(height, "certified height"),
      FIELD(program, at_most(kProgramBytesMax), "version of the program"),
  };
};

/// Sent with each answer, and to all when it changes.
struct VoterReport {
  Version<kVoterReport> version;
  bool can_vote = false;
  bool has_leader = false;

  FIELDS(VoterReport){
      FIELD(can_vote, "whether the sender is a validator that votes"),
      FIELD(has_leader, "whether the sender knows the leader"),
  };
};

/// Threads: thread-safe.
class PeerReports {
 public:
  using Reading = ChainClock::Reading;
  struct Ports {
    std::function<void(ReplicaId, Bytes)> send;  ///< must not block
    std::function<Reading()> clocks;
    std::function<Height()> height;  ///< certified height of this node
    std::string program;             ///< version of this program
  };
  struct Report {
    std::optional<std::int64_t> clock_ms;  ///< its clock minus the clock of this machine
    Height height;
    std::uint64_t behind = 0;  ///< blocks of this node that the peer lacked when it answered
    std::string program;
    bool is_silent = false;  ///< it has answered once, but not the last kSilentAfter questions
    std::optional<VoterReport> voter;
  };
  static constexpr std::uint64_t kAskEveryMs = 5'000;
  static constexpr std::uint32_t kSilentAfter = 3;

  explicit PeerReports(Ports ports) : ports_(std::move(ports)) {}

  /// Asks a connected node if that is due. Call about once a second.
  void ask_if_due(ReplicaId peer);
  /// The connection ended: what the peer said is out of date.
  void forget(ReplicaId peer);
  /// What this node says of itself. Tells all peers that have been asked if it has changed.
  void set_own(const VoterReport& own);
  /// Handles the message if it is one of these three. Returns false for all others.
  bool on_message(ReplicaId from, BytesView message);
  /// nullopt until the peer has answered.
  std::optional<Report> report(ReplicaId peer) const;
  /// Whether the first answer of a connected peer may still come.
  bool is_new(ReplicaId peer) const;

 private:
  struct Sample {
    std::int64_t offset_ms = 0;  ///< the peer's clock minus the steady clock of this machine
    std::uint64_t round_trip_ms = 0;
    std::uint64_t taken_at_ms = 0;
  };
  struct Peer {
    std::optional<std::uint64_t> first_asked_at_ms;
    std::optional<std::uint64_t> asked_at_ms;
    std::uint32_t unanswered = 0;  ///< questions since the last answer
    bool has_answered = false;
    std::optional<Sample> clock;
    Report told;  ///< report() fills in clock_ms and is_silent
  };
  void ask(ReplicaId peer);
  void on_question(ReplicaId from, const ReportQuestion& question);
  void on_answer(ReplicaId from, const ReportAnswer& answer);

  const Ports ports_;
  mutable std::mutex mutex_;
  std::map<ReplicaId, Peer> peers_;
  VoterReport own_;
  std::int64_t own_offset_ms_ = 0;  ///< civil minus steady clock when a peer was last asked
};

}  // namespace baolian::node
