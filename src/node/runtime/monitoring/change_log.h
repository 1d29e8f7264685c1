/// Turns the facts of successive moments into lines for the operator's log: a peer that is lost or
/// back, a change of the leader, whether the node is ready. A node on which nothing changes gives
/// no line.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/runtime/monitoring/health.h"

namespace baolian::node {

/// Tells each warning when it begins, when its text changes other than in figures, every hour while
/// it lasts, and when it is over. The text before the first colon says what it is about; the rest
/// may change.
class WarningLog {
 public:
  static constexpr std::uint64_t kAgainMs = 3'600'000;
  struct Line {
    std::string text;
    bool is_over = false;

    friend bool operator==(const Line&, const Line&) = default;
  };
  /// The lines for the warnings that are present now. `now_ms` is a steady clock.
  std::vector<Line> look(const std::vector<std::string>& warnings, std::uint64_t now_ms);

 private:
  struct Told {
    std::string text;
    std::uint64_t at_ms = 0;
  };
  std::map<std::string, Told> told_;  // by what the warning is about
};

class ChangeLog {
 public:
  /// A node connects to its peers within seconds. What is missing later is reported.
  static constexpr std::uint64_t kStartMs = 10'000;
  /// A change of the leader normally ends earlier.
  static constexpr std::uint64_t kLeftViewMs = 2'000;

  explicit ChangeLog(std::uint64_t now_ms) : started_at_ms_(now_ms) {}

  /// The lines for what changed since the last call. `now_ms` is a steady clock.
  std::vector<std::string> look(const NodeFacts& facts, std::uint64_t now_ms);
  /// Views that this node has entered since the start. Raft: terms.
  std::uint64_t view_changes() const { return view_changes_; }

 private:
  struct Leader {
    std::uint64_t view = 0;
    std::string name;
  };
  void look_at_peers(const NodeFacts& facts, std::uint64_t now_ms, std::vector<std::string>& out);
  void look_at_leader(const NodeFacts& facts, std::uint64_t now_ms, std::vector<std::string>& out);
  void look_at_health(const NodeFacts& facts, std::uint64_t now_ms, std::vector<std::string>& out);

  const std::uint64_t started_at_ms_;
  std::map<std::string, std::uint64_t> lost_at_ms_;  // by name and address of the peer
  std::optional<Leader> leader_;
  std::optional<std::uint64_t> left_at_ms_;  // the node waits for the next view since
  bool has_told_left_ = false;
  std::optional<std::uint64_t> view_;
  std::uint64_t view_changes_ = 0;
  std::string health_;  // reason that was reported last; empty before the first one
};

}  // namespace baolian::node
