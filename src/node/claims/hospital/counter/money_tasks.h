/// The hospital's tasks about money: `receipt_missing`, `money_due` and `export_rejected`. None
/// takes an answer or holds anything. Their index is the counter's list, kCounterStays, from which
/// this class drops the finished stays.
///
/// An insurer that decides late can credit the hospital after the patient has left. A hospital that
/// only reports discharges may not watch its tasks, so the node also warns of that money.
#pragma once

#include "node/claims/hospital/counter/counter_routes.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/tasks/recovery_part.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

class Monitor;

// These do no I/O, and return nullopt if the stay has no such task.
std::optional<StaffTask> receipt_missing_task(const Split& split, const StayJournal& journal);
std::optional<StaffTask> money_due_task(const Split& split);

class MoneyTasks {
 public:
  /// All arguments outlive this object.
  MoneyTasks(const SplitReader& splits, Counter& counter, Monitor& monitor);

  /// A correction or a credit can open a stay that was finished.
  void on_event(const ledger::Event& event) const;
  RecoveryPart recovery_part() const;

 private:
  Result<std::optional<Split>> split_for_task(const EncounterId& stay) const;
  Result<std::optional<StaffTask>> find_missing_receipt(const Hash& subject) const;
  Result<std::optional<StaffTask>> find_due_money(const Hash& subject) const;
  Result<Next> move_receipts();
  Result<Next> sweep();

  const Services& services_;
  const SplitReader splits_;
  Monitor& monitor_;
  bool has_moved_receipts_ = false;
  Task mover_;
  Task sweeper_;
};

}  // namespace baolian::node
