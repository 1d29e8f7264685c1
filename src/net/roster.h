/// Rosters tell which nodes are present. A validator's roster lists itself and the nodes to which
/// it has a link; an observer's lists only itself. A node sends its whole roster on each new link,
/// and then the changes.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <vector>

#include "core/codec.h"
#include "net/hello.h"

namespace baolian::net {

inline constexpr std::uint32_t kRosterEntriesMax = 16'384;

/// What a node says of itself.
struct Announcement {
  std::uint16_t protocol_version = 0;
  bool is_caught_up = false;

  FIELDS(Announcement){
      FIELD(protocol_version, "the newest that its program executes; 0: not said yet"),
      FIELD(is_caught_up, "it has the blocks of the others, and answers calls"),
  };
};

/// One run of a node.
struct Sighting {
  ProcessId process{};
  bool is_old = false;
  Announcement announcement{};

  FIELDS(Sighting){
      FIELD(process, "of its HELLO"),
      FIELD(is_old, "it speaks only the old protocol of the mesh"),
      FIELD(announcement, "of its own roster"),
  };
};

struct RosterEntry {
  PublicKey node{};
  Sighting sighting{};
  bool can_be_joined = false;

  FIELDS(RosterEntry){
      FIELD(node, "its consensus key"),
      FIELD(sighting, "its present run"),
      FIELD(can_be_joined, "the sender can be a relay to it"),
  };
};

struct RosterChange {
  Version<1> version{};
  std::vector<RosterEntry> listed{};
  std::vector<PublicKey> gone{};

  FIELDS(RosterChange){
      FIELD(listed, at_most(kRosterEntriesMax), "new and changed entries"),
      FIELD(gone, at_most(kRosterEntriesMax), "nodes that are listed no more"),
  };
};

using Roster = std::map<PublicKey, RosterEntry>;

RosterChange roster_change(const Roster& before, const Roster& after);
/// Returns: Errc::limit_exceeded above kRosterEntriesMax.
Result<void> apply_change(Roster& roster, const RosterChange& change);

/// What at least `needed` of the rosters say of a node; of several answers the most frequent.
/// Rosters change one after the other. While they agree only on the process, the rest of `before`
/// stays.
std::optional<Sighting> agreed_sighting(std::span<const Sighting> told, std::size_t needed,
                                        const std::optional<Sighting>& before);

}  // namespace baolian::net
