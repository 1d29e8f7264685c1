/// What an insurer's node publishes by itself: the persons of each past day, and the sum of the
/// payouts of each past month. The chain tells what is not reported yet, so a node that was stopped
/// catches up. It looks at its products at its start and when the day changes.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "contracts/products/figures.h"
#include "node/runtime/base/services.h"
#include "replica/work_queue.h"

namespace baolian::node {

/// Threads: on_event() and work() on the dispatcher's thread; it reports on a thread of its own.
class FiguresAgent {
 public:
  /// Gets a warning for the operator, or nothing once it is over.
  using Warn = std::function<void(std::optional<std::string>)>;

  /// `services` outlives this object.
  FiguresAgent(const Services& services, Warn warn) : services_(services), warn_(std::move(warn)) {}

  /// Notes the policies that the chain counts for the day of this block.
  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf, Height height) const;
  /// on_event() has had the events of all blocks up to `noted`.
  void work(TimeMs now, Height noted);
  void stop();

 private:
  struct Pending {
    std::uint32_t attempts = 0;
    TimeMs next;
    std::optional<std::string> problem;
  };
  struct Days {
    Height noted;
    std::uint32_t of_noted = 0;  ///< no later block belongs to an earlier day
    std::uint32_t today = 0;
  };
  void take_turn(Height noted);
  /// These return whether nothing is left to report.
  bool report_days(const ProductId& product, const Days& days, Pending& pending);
  bool report_month(const ProductId& product, const Days& days, Pending& pending);
  std::optional<contracts::DayReport> day_report(const ProductId& product,
                                                 const contracts::ProductPersons& day) const;
  void send(const contracts::ProductReport& report);
  void erase_reported() const;

  const Services& services_;
  const Warn warn_;
  TimeMs next_turn_;  // dispatcher's thread only
  std::atomic<bool> is_busy_{false};
  std::atomic<bool> is_stopping_{false};
  /// Reports without an outcome. The submitter may answer after the end of this object.
  const std::shared_ptr<std::atomic<int>> sent_ = std::make_shared<std::atomic<int>>(0);
  // Only for the own thread.
  std::pair<std::uint32_t, std::uint32_t> looked_;  ///< `of_noted` and `today` of the last look
  std::map<ProductId, Pending> pending_;
  WorkQueue thread_{"figures", 1, /*niceness=*/10};
};

}  // namespace baolian::node
