/// Raft (RULES.md, Raft): elections and the replicated log. consensus/replica/ executes committed
/// entries and certifies them by EXEC, as for PBFT. Clients therefore get the same kind of
/// certificate, signed by a majority.
///
/// A term is a View and an index is a Height. Slot::proposal is the entry at its height, and
/// Slot::contents has its batch and bodies.
#pragma once

#include <compare>
#include <deque>
#include <optional>
#include <vector>

#include "consensus/engine.h"
#include "consensus/raft/entry_terms.h"
#include "consensus/raft/messages.h"
#include "consensus/replica/pause_aware_clock.h"
#include "consensus/replica/replica_engine.h"
#include "core/prng.h"

namespace baolian::consensus::raft {

inline constexpr std::uint64_t kFlightBytesMax = 8 * 1024 * 1024;  ///< R12: unacknowledged bytes
inline constexpr std::size_t kAppendBytesMax = 1024 * 1024;        ///< entries of one message
inline constexpr std::uint64_t kTermsKept = 64;  ///< indexes below the log whose terms are kept
inline constexpr std::size_t kHeldSendsMax = 64;
inline constexpr std::uint8_t kElectionBackoffMax = 4;             ///< R6: largest k
inline constexpr std::uint64_t kElectionBackoffLowerMs = 600'000;  ///< R6: k falls after this time

/// A leader's state for one follower (5.3). `next` is the next index to send. Up to `match`, the
/// follower's log is durable and equals the leader's.
///
/// Invariant: match < next.
struct Follower {
  Height match;
  Height next;
  bool probing = true;  ///< search for the last equal entry, one message at a time
  bool probe_sent = false;
  std::uint64_t probe_request = 0;  ///< current probe: request number, and last index in probe_end
  Height probe_end;
  Tick probe_after;                 ///< no probe before this time
  Tick heard_at;                    ///< last answer in this term (CheckQuorum, R6)
  Tick sent_at;                     ///< last AppendEntries
  Tick progress_at;                 ///< since when an answer is awaited
  Height commit_sent;               ///< last commit index sent to it
  std::uint64_t ok_request = 0;     ///< newest request that it accepted
  std::uint64_t stale_through = 0;  ///< R5: refusals of requests up to this one are outdated
  std::deque<std::pair<Height, std::size_t>> flight;  ///< index and size of unacknowledged entries
  std::size_t flight_bytes = 0;
};

/// The Raft engine. consensus/engine.h describes step().
///
/// Bounds:      Slots in (m, m + 2 * keep_ahead()], with m = min(h, executed). A follower accepts
///              batches up to m + keep_ahead(). Above that it accepts only the empty entries that
///              begin a term.
/// Invariants:  (1) A replica votes once per term, and the vote is durable before it is sent (R1,
///                  R2).
///              (2) No entry at or below the commit index is removed (R3).
///              (3) Entries above h are contiguous, and were so in the log of one leader.
///              (4) Entries are written to the log in ascending order of index.
/// Ownership:   Owns its values. Signer and verifier of the config must outlive it.
/// Threads:     Creates none. Calls must not overlap.
/// Persistence: RAFT_TERM stores term and vote, RAFT_ENTRY an entry. The commit index is not
///              stored.
/// Source:      Ongaro & Ousterhout, extended version, section 5; Ongaro's thesis 3.10, 6.2, 9.6.
///              Differences: RULES.md, Differences from the papers.
class RaftEngine final : public ReplicaEngine {
 public:
  RaftEngine(const EngineConfig& config, HeaderReader header_reader,
             const std::vector<LogRecord>& log, Height executed, Hash executed_header_hash);

  Status status() const override;
  bool can_propose() const override;
  void check_invariants() const override;

 private:
  enum class Role : std::uint8_t { follower, pre_candidate, candidate, leader };
  enum class Election : std::uint8_t { by_timeout, by_transfer };
  /// How the own log matches the entry before those of an AppendEntries. `by_term`: both have the
  /// same term. `by_certificate`: the height is certified or committed, so the term does not
  /// matter.
  enum class Fit : std::uint8_t { by_term, by_certificate, none };

  /// The last entry of a log, as elections compare it: first by term, then by index (5.4.1).
  struct LogEnd {
    View term;  ///< 0 if no longer known
    Height index;
    friend auto operator<=>(const LogEnd&, const LogEnd&) = default;
  };
  struct Transfer {
    ReplicaId target = 0;
    Tick until;
    bool sent = false;
  };

  // ReplicaEngine
  CheckResult on_message(const Verified& message) override;
  CheckResult on_propose(ProposeInput& input) override;
  void pass_time(Tick now) override;
  void on_time() override;
  void resume() override;
  bool leads() const override { return role_ == Role::leader; }
  void on_complete_content(Slot& slot, const Hash& digest) override;
  bool on_impossible_content(Slot& slot, const Hash& digest) override;
  Decision::State log_votes(Slot& slot, Content& content) override;
  void before_certified_block(Slot& slot, const Hash& digest) override;
  CheckResult on_transfer(const TransferLeadershipInput& input) override;
  void finish_step() override;
  /// R1: an entry is executed only when it is durable in the own log. The same holds for a block.
  Decision::State executable_from() const override { return Decision::State::durable; }
  void help_more(ReplicaId, const StatusBody&) override {}
  void on_certified(Height from) override;
  /// The window also moves when a replica executes heights that were certified long before.
  void on_window_moved(Height) override { decide_committed(); }
  Result<void> replay_own(const LogRecord& record) override;

  // engine.cpp: the log
  /// Heights up to this one are certified, or were executed before the log begins.
  Height log_floor() const { return std::max(at_.certified, base_); }
  Height last_index() const { return std::max(log_floor(), terms_.last()); }
  LogEnd log_end() const;
  Height durable_through() const;
  void drop_entries(Height first, Height last);
  void truncate_from(Height first);
  void drop_unproven(Height last);
  void drop_incomplete();
  bool may_stand();
  void log_entries();
  void log_entry(Slot& slot);
  void on_entry_durable(const crypto::Vote& vote);
  void advance_commit(Height to);
  void decide_committed();
  bool has_room_for(Height index, bool is_null) const;
  void send_in_term(std::optional<ReplicaId> to, MessageClass message_class, SharedBytes bytes);
  SharedBytes unsigned_message(MessageKind kind, Bytes body) const {
    return make_message(kind, std::move(body), Signature{});
  }

  // election.cpp: terms and votes (R2, R6, R7)
  void adopt_term(View term);
  void stage_term();
  void on_term_durable(View term, std::optional<ValidatorIndex> voted_for);
  void become_follower();
  void reset_election_timer();
  std::uint64_t election_ms() const;
  void raise_backoff();
  void lower_backoff();
  void begin_pre_vote();
  void campaign(Election election);
  RequestVote request_vote(View term) const;
  bool in_contact() const;
  bool is_up_to_date(const RequestVote& candidate) const;
  CheckResult on_request_vote(const Verified& message);
  CheckResult on_pre_vote(ReplicaId from, const RequestVote& request);
  CheckResult on_real_vote(ReplicaId from, const RequestVote& request);
  void reply_vote(ReplicaId to, const VoteReply& reply);
  CheckResult on_vote_reply(const Verified& message);
  void count_votes();
  void become_leader();
  CheckResult on_timeout_now(const Verified& message);

  // append.cpp: the follower (R1, R3, R13)
  CheckResult on_append(const Verified& message);
  CheckResult judge_leader(ReplicaId from, const AppendEntries& append);
  Result<void> check_entries(ReplicaId from, const AppendEntries& append) const;
  Result<std::vector<TxHash>> check_entry(const Entry& entry) const;
  Fit fit(const AppendEntries& append) const;
  void refuse_append(const AppendEntries& append);
  CheckResult take_entries(ReplicaId from, AppendEntries& append);
  CheckResult take_entry(ReplicaId from, Entry& entry, Height& taken);
  CheckResult resolve_conflict(const Slot& slot, const Entry& entry);
  void send_append_ack();

  // leader.cpp (R3-R5, R7, R12)
  Slot& append_own(Height index, const Hash& digest);
  Height first_sendable() const;
  bool terms_fall_after(Height index) const;
  void replicate();
  void replicate_to(ReplicaId to, Follower& follower, Height first);
  bool may_send(const Follower& follower) const;
  void send_entries(ReplicaId to, Follower& follower);
  void send_heartbeat(ReplicaId to, Follower& follower);
  AppendEntries append_head(Height prev);
  CheckResult on_append_reply(const Verified& message);
  void on_append_ok(Follower& follower, const AppendReply& reply);
  CheckResult on_append_refused(Follower& follower, const AppendReply& reply);
  void set_back(Follower& follower, Height next);
  void count_matches();
  void check_quorum();
  void resend_if_stalled(Follower& follower);
  void drive_transfer();

  // recovery.cpp
  Result<void> replay_term(const LogRecord& record);
  Result<Height> replay_entry(BytesView body);

  Role role_ = Role::follower;
  View term_;  ///< current term; at_.view is the newest durable one
  std::optional<ValidatorIndex> voted_for_;
  bool vote_durable_ = false;
  std::optional<ValidatorIndex> leader_;  ///< leader of term_, if known
  std::vector<bool> votes_;               ///< by validator: votes for this replica
  EntryTerms terms_;
  Height base_;     ///< newest height executed before the log begins, if not certified; else 0
  Height commit_;   ///< commit index
  Height matched_;  ///< entries up to this index equal those of the leader of term_
  Height noop_;     ///< index of the empty entry that began the own term (R4)
  std::vector<Follower> followers_;  ///< by validator; empty unless this replica leads
  std::optional<Transfer> transfer_;
  bool ack_due_ = false;
  std::uint64_t ack_request_ = 0;
  std::vector<Send> held_;  ///< messages to send when term_ is durable
  Prng random_;
  PauseAwareClock clock_;  ///< clock of all timers
  Tick election_at_;
  Tick contact_at_;           ///< last message of the leader
  std::uint8_t backoff_ = 0;  ///< R6: k
  Tick backoff_since_;        ///< last change of k
};

}  // namespace baolian::consensus::raft
