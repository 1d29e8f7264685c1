/// Reads the events of certified blocks in order, and hands them to the parts of the node. It also
/// tells the reconciler when controllers may begin, and when they must scan again.
///
/// Threads:     the event loop; on_certified() and handled() on any thread.
/// Persistence: a cursor, saved every 64 blocks and behind the last processed one. Processing a
///              block twice is harmless, because every step checks the state before it acts.
///              Blocks that a snapshot skipped are processed after `baoliand --reindex`.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <optional>

#include "core/fair_queue.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

struct ChainEvent {
  ledger::Event event;
  ledger::SharedLeaves leaves;  ///< of its block
  Height height;
  std::uint32_t index = 0;  ///< of its operation
};

class EventDispatcher {
 public:
  struct Handlers {
    /// Once, before the events after this block.
    std::function<void(Height)> on_start;
    /// Gets each operation before its events, also a refused one.
    std::function<void(Height, std::uint32_t index, const ledger::OperationLeaf&,
                       const ledger::Receipt&)>
        on_operation;
    /// Gets each event first. For access to records, because other institutions wait for it.
    std::function<void(const ChainEvent&)> on_urgent;
    /// The events of different institutions then come to `on_event` in turn.
    std::function<InstitutionId(const ledger::Event&)> institution_of;
    std::function<void(const ChainEvent&)> on_event;
    /// Up to which blocks these two have had all events.
    std::function<void(Height urgent, Height all)> on_progress;
    /// Before the cursor is saved. Returns a height that it must not pass.
    std::function<Height()> on_checkpoint;
  };
  /// Begins once `known_certified` is certified again. After a crash the chain may lack blocks on
  /// which the node has already acted, and its steps need that state.
  EventDispatcher(const Services& services, Height known_certified, Handlers handlers);

  /// All heights up to this one are executed and certified by this node.
  void on_certified(Height height);
  /// The events of all blocks up to this one were handled.
  Height handled() const { return handled_; }
  /// Call it after the reconciler has stopped.
  void save_cursor();

 private:
  using Steady = std::chrono::steady_clock;
  /// The next operation whose events are due.
  struct Position {
    Height done;  ///< all blocks up to this one
    std::uint32_t index = 0;
    ledger::SharedLeaves leaves;  ///< of the block after `done`; null: not read yet
  };
  /// Returns false to get the operation's events again later.
  using Act = std::function<bool(std::vector<ChainEvent> events)>;
  void begin();
  void follow_protocol_version();
  Next run_once();
  void read_events(Position& at, Height target, Steady::time_point end, const Act& act);
  void note_skipped(Height cursor);
  Next read_skipped();
  bool queue(std::vector<ChainEvent> events);
  void report_progress();

  const Services& services_;
  const Height known_certified_;
  const Handlers handlers_;
  std::atomic<Height> certified_;
  std::atomic<Height> handled_;
  bool has_begun_ = false;
  std::uint16_t protocol_version_ = 0;
  Position urgent_;
  Position queued_;
  Position skipped_;
  std::optional<Height> skipped_last_;  ///< key of its row in kSkippedBlocks; nullopt: none is left
  FairQueue<InstitutionId, ChainEvent, 256> events_;
  Task new_blocks_;
  Task skipped_blocks_;
};

}  // namespace baolian::node
