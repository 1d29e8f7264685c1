/// What an insurer's node publishes by itself: the persons of each past day, and the sum of the
/// payouts of each past month. The chain tells what is not reported yet, so a node that was stopped
/// catches up. It looks at its products at its start and when the day changes.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "contracts/products/figures.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class StatisticsAgent {
 public:
  /// Gets a warning for the operator, or nothing once it is over.
  using Warn = std::function<void(std::optional<std::string>)>;

  /// `services` outlives this object. `noted` returns, on any thread, the height up to which
  /// on_event() has had the events of all blocks.
  StatisticsAgent(const Services& services, std::function<Height()> noted, Warn warn);

  /// Notes the policies that the chain counts for the day of this block.
  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf, Height height) const;

 private:
  struct Attempt {
    bool has_reported = false;
    std::optional<std::string> problem;
  };
  struct Days {
    Height noted;
    std::uint32_t of_noted = 0;  ///< no later block belongs to an earlier day
    std::uint32_t today = 0;
  };
  std::optional<Days> read_days() const;
  Next watch_day();
  Next reconcile(const ProductId& product);
  /// These return whether nothing is left to report.
  bool report_days(const ProductId& product, const Days& days, Attempt& attempt);
  bool report_month(const ProductId& product, const Days& days, Attempt& attempt);
  std::optional<contracts::DayReport> day_report(const ProductId& product,
                                                 const contracts::ProductPersons& day) const;
  void send(const contracts::ProductReport& report, Attempt& attempt) const;
  void erase_reported() const;

  const Services& services_;
  const std::function<Height()> noted_;
  const Warn warn_;
  std::pair<std::uint32_t, std::uint32_t> scanned_;  ///< `of_noted` and `today` of the last scan
  std::map<ProductId, std::string> problems_;
  Controller<ProductId> reports_;
  Task day_change_;
};

}  // namespace baolian::node
