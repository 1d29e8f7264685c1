/// Knows which institutions have a node that can answer now.
///
/// A request of an insurer's node to a hospital's node expires after minutes, and each one appears
/// in the insured person's list of accesses. A node that cannot answer is therefore not asked;
/// steps that need it run as soon as it is back.
///
/// A connected node can still be hours behind the chain. It counts as ready when it reports a
/// height close to the own one (ReadinessQuestion). A node to which no link stands is not asked:
/// the rosters tell whether it has caught up.
///
/// An institution without a connection also counts as ready while its operations appear in new
/// blocks. Then only the link is broken, and requests reach it through the chain.
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "net/roster.h"
#include "replica/message_kind.h"

namespace baolian::node {

struct ReadinessQuestion {
  static constexpr bool kInUpgradeMode = true;
  Version<kReadinessQuestion> version;

  FIELDS(ReadinessQuestion){};
};

struct ReadinessAnswer {
  static constexpr bool kInUpgradeMode = true;
  Version<kReadinessAnswer> version;
  Height height;  ///< certified height up to which the node's agents have acted

  FIELDS(ReadinessAnswer){FIELD(height, "certified height")};
};

/// Sent with each answer.
struct KnownRules {
  static constexpr bool kInUpgradeMode = true;
  Version<kKnownRules> version;
  std::uint16_t protocol_version = 0;

  FIELDS(KnownRules){FIELD(protocol_version, "the newest that the sender's program executes")};
};

/// Threads: since() on any thread; the rest on the event loop.
class Readiness {
 public:
  struct Ports {
    /// Institutions with a node that is connected to this one.
    std::function<std::set<InstitutionId>()> connected;
    std::function<void(const InstitutionId&, Bytes)> send;
    std::function<Height()> height;  ///< certified height of this node
    /// since() has a new time. It must not call this class.
    std::function<void(const InstitutionId&)> on_ready = [](const InstitutionId&) {};
    /// Of the connected institutions that are not to be asked.
    std::function<std::map<InstitutionId, net::Announcement>()> announcements = [] {
      return std::map<InstitutionId, net::Announcement>();
    };
  };
  Readiness(const InstitutionId& self, Ports ports) : self_(self), ports_(std::move(ports)) {}

  /// The time since which a node of the institution can answer; nullopt: none can now. For the own
  /// institution always zero.
  std::optional<TimeMs> since(const InstitutionId& institution) const;
  /// The newest protocol version that a connected node of the institution has told; otherwise 1.
  std::uint16_t protocol_version_max(const InstitutionId& institution) const;

  /// Whether this node has come close to the height that most of the others told it. Stays true.
  bool has_caught_up();

  /// Reports that a block of this time has an operation of the institution.
  void on_written(const InstitutionId& institution, TimeMs at);
  /// Updates the peers, and asks those that are not known to be ready.
  void work(TimeMs now);
  void on_question(const InstitutionId& from) const;
  void on_answer(const InstitutionId& from, BytesView message, TimeMs now);

 private:
  struct Peer {
    std::optional<TimeMs> connected_at{};
    std::optional<TimeMs> away_since;  ///< time since which it is not connected
    TimeMs written_at;                 ///< time of the last block with an operation of it
    std::optional<TimeMs> ready_at{};
    std::optional<TimeMs> asked_at{};
    std::uint16_t protocol_version = 1;
    std::optional<Height> height{};
  };
  std::vector<InstitutionId> look_at_peers(TimeMs now);
  void look_at_away(const InstitutionId& id, Peer& peer, TimeMs now);
  void set_ready(const InstitutionId& id, TimeMs now);

  const InstitutionId self_;
  const Ports ports_;
  mutable std::mutex mutex_;          // guards the members below
  std::optional<TimeMs> started_at_;  ///< time of the first call of work()
  std::map<InstitutionId, Peer> peers_;
  bool has_caught_up_ = false;
};

}  // namespace baolian::node
