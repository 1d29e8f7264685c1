/// The inside of PeerMesh. Each group of functions names its source file.
#pragma once

#include <chrono>
#include <deque>
#include <map>
#include <mutex>
#include <set>

#include "core/prng.h"
#include "net/peer_mesh.h"

namespace baolian::net {

/// Used on the mesh thread only, except for the members that mutex_ guards. Only the mesh thread
/// writes `Peer::reach` and `Peer::link`, so it reads them without the lock.
class PeerMesh::State {
 public:
  State(MeshConfig config, const crypto::Signer& signer, const crypto::Verifier& verifier,
        MeshCallbacks callbacks);

 private:
  friend class PeerMesh;
  using Clock = std::chrono::steady_clock;
  class Session;
  struct Peer;

  /// One try to get a link: by the peer's address, through a relay, or both at once.
  struct Dial {
    std::uint64_t number = 0;
    unsigned attempts = 0;  ///< under way
    bool is_first = false;  ///< it counts in first_dials_
    bool wants_relay = false;
    bool has_asked_relay = false;
    Peer* awaited_relay = nullptr;
  };

  struct Peer {
    Peer(PeerConfig given, const QueueCaps& caps)
        : config(std::move(given)), queue(caps), reach{.index = config.index} {}
    bool is_validator() const { return config.kind == PeerKind::validator; }
    /// Whether the two nodes can exchange the frames of a relay.
    bool is_adjacent() const { return link && !has_left && !reach.relay && !reach.is_old; }

    PeerConfig config;  // written under mutex_; index and key never change
    FrameQueue queue;
    bool has_left = false;
    Session* session = nullptr;  // the connected one
    Clock::time_point connected_at{};
    Roster roster{};  // that it sent on this link
    std::optional<Dial> dial{};
    std::uint64_t redial = 0;  // number of the timer that counts
    const Peer* last_relay = nullptr;
    std::uint32_t failures = 0;
    bool is_out_of_reach = false;  // its link failed or did not come, whatever the rosters say
    std::uint32_t ban_count = 0;
    // guarded by mutex_:
    PeerReach reach;
    std::shared_ptr<Link> link{};                  // of `session`
    std::optional<Clock::time_point> wanted_at{};  // since when frames wait for a link
    Clock::time_point banned_until{};
    std::uint64_t connects = 0;
  };

  /// How a session began.
  struct Origin {
    LinkRole role = LinkRole::acceptor;
    Peer* expected = nullptr;
    Peer* relay = nullptr;
    std::uint64_t dial = 0;  ///< Dial::number; 0: it is no part of one
  };

  /// One connection through its stages: TLS secured, HELLO verified, welcomed, connected.
  class Session final : public LinkHandler {
   public:
    Session(State& mesh, std::shared_ptr<Link> link, const Origin& origin)
        : mesh_(mesh), link_(std::move(link)), origin_(origin), peer_(origin.expected) {}

    const std::shared_ptr<Link>& link() const { return link_; }
    const Origin& origin() const { return origin_; }
    Peer* peer() const { return peer_; }
    const Hello& hello() const { return hello_; }

    bool accept_pin(const Hash& pin) override;
    void on_secured() override;
    void on_frame(FrameKind kind, Bytes content) override;
    void on_unused() override;
    void on_closed(const Error& why) override { mesh_.end(*this, why); }

   private:
    enum class Stage : std::uint8_t { secured, verified, connected, declined };
    Result<void> take_frame(FrameKind kind, Bytes content);
    Result<void> on_hello(BytesView content);
    void on_welcome();
    bool decides() const;
    void decline();

    State& mesh_;
    const std::shared_ptr<Link> link_;
    const Origin origin_;
    Peer* peer_;  // known from the TLS key on
    Hello hello_;
    Stage stage_ = Stage::secured;
  };

  static bool has_passed(Clock::time_point since, std::uint64_t ms) {
    return Clock::now() - since >= std::chrono::milliseconds(ms);
  }
  /// `first` doubled `times` times, at most `max`.
  static std::uint64_t doubled(std::uint32_t first, std::uint32_t max, std::uint32_t times) {
    return std::min<std::uint64_t>(std::uint64_t{first} << std::min(times, 31U), max);
  }

  // peer_mesh.cpp: the registry, start and stop, sending
  Result<void> listen();
  void start();
  void stop();
  void set_peers(const std::vector<PeerConfig>& peers);
  void update(const PeerConfig& wanted);
  Peer* find(PeerIndex index);
  Peer* find(const PublicKey& key);
  SendOutcome send(PeerIndex index, MessageClass message_class, Frame frame, bool opens);
  void count(std::uint64_t MeshCounters::*counter);
  bool is_validator() const { return config_.kind == PeerKind::validator; }

  // mesh_sessions.cpp: handshakes, ends and bans
  MeshLoop::MakeHandler session_maker(const Origin& origin);
  void connect(Session& session);
  void end(Session& session, const Error& why);
  void end_link(Peer& peer, bool is_orderly);
  void report(const Peer* peer, const Peer* relay, const Error& why) const;
  bool is_banned(const Peer& peer) const;
  void ban(Peer& peer);
  void close_sessions(const Peer& peer, const Error& why);

  // mesh_dialling.cpp: who dials, when, and by which route
  bool dials(const Peer& peer) const;
  bool wants_link(const Peer& peer) const;
  std::shared_ptr<Link> dial_address(const Peer& of, const Origin& origin,
                                     const std::optional<Join>& join = {});
  void dial(Peer& peer, bool is_late = false);
  void end_attempt(Peer& peer, std::uint64_t number);
  void end_dial(Peer& peer);
  void redial_later(Peer& peer);
  void try_direct_later(Peer& peer);
  void ask_relay(Peer& peer);
  void give_up_relay(Peer& peer, const Error& why);
  void on_join_ask(Peer& asker, const JoinAsk& ask);
  void on_join(Peer& relay, const Join& join);

  // mesh_presence.cpp: rosters, and what follows from them
  Result<void> on_roster(Peer& from, const RosterChange& change);
  void publish_roster();
  void publish_roster_soon();
  PeerReach reach_of(const Peer& peer) const;
  void review(Peer& peer);
  void review_all();

  MeshConfig config_;
  const crypto::Signer& signer_;
  const crypto::Verifier& verifier_;
  const MeshCallbacks callbacks_;
  Prng jitter_;
  std::uint16_t bound_port_ = 0;
  std::map<PeerIndex, Peer> peers_;  // grows on the mesh thread, under mutex_
  std::map<PublicKey, Peer*> by_key_;
  std::vector<Peer*> validators_;
  std::set<std::shared_ptr<Session>> sessions_;
  std::uint64_t next_number_ = 1;  // of dials and timers
  std::size_t first_dials_ = 0;
  std::deque<Peer*> await_first_dial_;
  Announcement announcement_;
  Roster published_;
  Clock::time_point published_at_;
  bool is_roster_due_ = false;
  bool is_running_ = false;
  std::mutex life_mutex_;  // serialises start() and stop()
  bool is_started_ = false;
  bool is_stopped_ = false;
  mutable std::mutex mutex_;
  MeshCounters counters_;
  Relay relay_;
  MeshLoop loop_;  // last member: its links are destroyed first
};

}  // namespace baolian::net
