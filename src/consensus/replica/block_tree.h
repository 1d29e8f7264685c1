/// Where an observer of a large network gets its blocks (J3, J4).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "consensus/engine.h"

namespace baolian::consensus {

inline constexpr std::size_t kTreeWidth = 3;  ///< observers that one node serves
/// A network with at most this many observers has no tree.
inline constexpr std::size_t kFewObservers = 12;

/// The two sources of one observer, and whether they keep up with the validators. The engine sends
/// the messages and verifies the blocks.
class BlockTree {
 public:
  /// None for a validator, and in a small network.
  static std::optional<BlockTree> of(const EngineConfig& config, std::size_t quorum);

  /// Whom to ask for the next block. None: the validators in turn (J1).
  std::optional<ReplicaId> source() const;
  /// The validator to ask for its STATUS, if a question is due.
  std::optional<ReplicaId> take_question(Tick now, bool has_waiting_transaction);
  /// Sources that replace the present one if they answer.
  std::vector<ReplicaId> worth_trying(Tick now) const;

  /// A validator says that it can send the blocks up to `height`.
  void on_height(ReplicaId validator, Height height, Tick now);
  /// A peer answered a trial. True if it is the source now.
  bool adopt(ReplicaId peer, Tick now);
  /// Notes the progress. False if the source must be dropped. While `is_busy`, this node asks for
  /// no blocks, so the time does not count against the source.
  bool keeps_up(Height delivered, bool is_busy, Tick now);
  void drop_source(Tick now);

 private:
  struct Source {
    ReplicaId id = 0;
    Tick rests_until{};
    unsigned drops = 0;
  };
  static constexpr std::size_t kSources = 2;

  bool hears_quorum(Tick now) const;

  std::array<Source, kSources> sources_{};
  std::size_t present_ = kSources;  ///< index in sources_; kSources: none
  std::size_t quorum_ = 0;
  std::vector<std::optional<Tick>> heard_at_;  ///< by validator
  std::size_t next_validator_ = 0;
  std::optional<Tick> asked_at_;
  Height delivered_;
  Tick delivered_at_;
  Height owed_;  ///< a validator had this height at owed_since_
  Tick owed_since_;
};

}  // namespace baolian::consensus
