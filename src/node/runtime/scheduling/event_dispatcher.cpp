#include "node/runtime/scheduling/event_dispatcher.h"

#include <algorithm>
#include <fstream>
#include <utility>

#include "core/file.h"
#include "node/runtime/base/upgrade_mode.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/skipped_blocks.h"

namespace baolian::node {
namespace {

/// The saved cursor lags by this many heights: work that was only queued when the process died is
/// queued again after the restart.
constexpr std::uint64_t kReplayHeights = 64;
constexpr std::uint64_t kLookForSkippedMs = 1'000;
/// For handling events, before other work has a turn. A claim waits for a round of turns at each of
/// its six steps.
constexpr auto kEventTurn = std::chrono::milliseconds(10);
/// Longer, because blocks are read in order: until then, a claim waits behind any bulk.
constexpr auto kReadingTurn = std::chrono::milliseconds(100);

}  // namespace

EventDispatcher::EventDispatcher(const Services& services, Height known_certified,
                                 Handlers handlers)
    : services_(services),
      known_certified_(known_certified),
      handlers_(std::move(handlers)),
      new_blocks_(services.reconciler,
                  {.name = "events",
                   .concurrency = kEventLoop,
                   .from = StartPhase::started,
                   .in_upgrade_mode = true},
                  [this] { return run_once(); }),
      skipped_blocks_(
          services.reconciler,
          {.name = "skipped_events", .concurrency = kEventLoop, .in_upgrade_mode = true},
          [this] { return read_skipped(); }) {
  protocol_version_ = services.epoch().protocol_version;
  services.reconciler.set_upgrade_mode(is_upgrade_mode(protocol_version_));
}

void EventDispatcher::on_certified(Height height) {
  for (Height before = certified_; before < height;)
    certified_.compare_exchange_weak(before, height);
  if (height >= known_certified_) services_.peers.on_certified(height);
  new_blocks_.wake();
}

void EventDispatcher::begin() {
  has_begun_ = true;
  services_.reconciler.enter(StartPhase::recovered);
  std::ifstream in(services_.config.data_directory + "/agents.cursor");
  std::uint64_t cursor = 0;
  urgent_.done = queued_.done = Height{in >> cursor ? cursor : 0};
  note_skipped(queued_.done);
  handlers_.on_start(queued_.done);
}

void EventDispatcher::follow_protocol_version() {
  const std::uint16_t version = services_.epoch().protocol_version;
  if (std::exchange(protocol_version_, version) == version) return;
  services_.reconciler.rescan_all();
  services_.reconciler.set_upgrade_mode(is_upgrade_mode(version));
}

Next EventDispatcher::run_once() {
  const Height target = certified_;
  if (target < known_certified_) return Next::retry("the node executes its last blocks again");
  if (!has_begun_) begin();
  follow_protocol_version();
  read_events(urgent_, target, Steady::now() + kReadingTurn,
              [this](const std::vector<ChainEvent>& events) {
                for (const ChainEvent& one : events) handlers_.on_urgent(one);
                return true;
              });
  report_progress();
  read_events(queued_, urgent_.done, Steady::now() + kReadingTurn,
              std::bind_front(&EventDispatcher::queue, this));
  for (const auto end = Steady::now() + kEventTurn; Steady::now() < end;) {
    const auto next = events_.take();
    if (!next) break;
    handlers_.on_event(next->second);
  }
  report_progress();
  // A node that lost its blocks would act on a state that is older than its own rows.
  if (services_.chain.height() >= queued_.done) services_.reconciler.enter(StartPhase::current);
  if (events_.empty() && queued_.done >= target) return Next::done();
  return Next::retry("the events of newer blocks wait", TimeMs{});
}

void EventDispatcher::report_progress() {
  std::uint64_t done = queued_.done.value;
  events_.for_each_first(
      [&](const ChainEvent& one) { done = std::min(done, one.height.value - 1); });
  handled_ = Height{done};
  handlers_.on_progress(urgent_.done, Height{done});
}

void EventDispatcher::save_cursor() {
  if (!has_begun_) return;
  report_progress();
  const std::uint64_t behind = std::max(handled().value, kReplayHeights) - kReplayHeights;
  const Height height = std::min(Height{behind}, handlers_.on_checkpoint());
  // Makes the rows of commit_later() durable: nothing writes those behind the cursor again.
  services_.store.commit({});
  // A failed write is harmless: after a restart more heights are processed again.
  (void)files::replace_file(services_.config.data_directory + "/agents.cursor",
                            as_bytes(std::to_string(height.value) + "\n"));
}

/// Reads the events of blocks up to `target` in order, but not longer than until `end`.
void EventDispatcher::read_events(Position& at, Height target, Steady::time_point end,
                                  const Act& act) {
  while (at.done < target) {
    const Height height = at.done.next();
    if (at.leaves == nullptr) at.leaves = services_.chain.shared_leaves(height);
    for (; at.leaves && at.index < at.leaves->size(); ++at.index) {
      if (Steady::now() >= end) return;
      const ledger::OperationLeaf& leaf = (*at.leaves)[at.index];
      const auto receipt = decode<ledger::Receipt>(leaf.receipt);
      if (receipt && &at != &queued_) handlers_.on_operation(height, at.index, leaf, *receipt);
      if (!receipt || receipt->status != ledger::ReceiptStatus::applied) continue;
      std::vector<ChainEvent> events;
      for (const auto& event : receipt->events) {
        events.push_back({event, at.leaves, height, at.index});
      }
      if (!act(std::move(events))) return;
    }
    at = {height, 0, nullptr};
    if (&at == &queued_ && height.value % kReplayHeights == 0) save_cursor();
  }
}

/// Stores the gap between the cursor and the chain's snapshot, and goes to the oldest open gap.
void EventDispatcher::note_skipped(Height cursor) {
  const Height base = services_.chain.base();
  if (cursor < base && !services_.store.has(kSkippedBlocks, base)) {
    services_.store.put(kSkippedBlocks, base, cursor);
  }
  const auto open = or_throw(services_.store.scan(kSkippedBlocks, std::nullopt, 1));
  skipped_last_.reset();
  if (open.empty()) return;
  skipped_last_ = open.front().key;
  skipped_ = {open.front().value, 0, nullptr};
}

Next EventDispatcher::read_skipped() {
  if (!skipped_last_) return Next::done();
  const auto end = Steady::now() + kEventTurn;
  std::uint64_t pause_ms = 0;
  const Height last = *skipped_last_;
  const Act act = [this](const std::vector<ChainEvent>& events) {
    for (const ChainEvent& one : events) handlers_.on_urgent(one);
    for (const ChainEvent& one : events) handlers_.on_event(one);
    return true;
  };
  const Height before = skipped_.done;
  while (skipped_.done < last && Steady::now() < end) {
    if (!skipped_.leaves) skipped_.leaves = services_.chain.shared_leaves(skipped_.done.next());
    if (!skipped_.leaves) {
      pause_ms = kLookForSkippedMs;
      break;
    }
    read_events(skipped_, skipped_.done.next(), end, act);
  }
  if (skipped_.done >= last) {
    services_.store.erase(kSkippedBlocks, last);
    note_skipped(services_.chain.base());
    services_.reconciler.rescan_all();
  } else if (skipped_.done != before) {
    Changes progress;
    progress.put(kSkippedBlocks, last, skipped_.done);
    services_.store.commit_later(std::move(progress));
  }
  return Next::within(pause_ms);
}

/// Returns false if too many events of an institution wait: reading goes on when they are fewer.
bool EventDispatcher::queue(std::vector<ChainEvent> events) {
  for (ChainEvent& one : events) {
    const InstitutionId institution = handlers_.institution_of(one.event);
    const std::size_t bytes = sizeof(ChainEvent) + one.event.body.size();
    if (!events_.push(institution, bytes, std::move(one))) return false;
  }
  return true;
}

}  // namespace baolian::node
