/// The rule of `counter leave` (docs/spec/counter.md, When the patient leaves).
///
/// A total passes if it is the amount due, the one that `settle` answered, or the present
/// balance. Up to the open amount, it also passes as the stay's first, or with the current tag. Any
/// other needs a person's acceptance.
///
///   paid 33,200.00; a correction makes 32,600.00 due
///   32,600.00   passes, and books a refund of 600.00
///   33,200.00   arrives again afterwards, and stops
#pragma once

#include <optional>
#include <string>

#include "node/claims/hospital/counter/split.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

struct LeaveFacts {
  const claims::StayMoney& money;
  const StayJournal& journal;
  const Split& split;
  std::string tag = {};
  std::string author = {};  ///< author_of_total()
  bool is_relayed = false;  ///< an office copies the totals that a hospital has checked
};

struct LeaveRequest {
  Hash id = {};
  MemberId member = {};
  TimeMs at = {};
  std::optional<std::int64_t> total = {};  ///< none: what `settle` answered
  std::optional<std::int64_t> wrong_person_paid = {};
  std::optional<std::string> tag = {};
  bool is_above_bill = false;
  bool is_refund_confirmed = false;
};

struct Leaving {
  StayJournal journal = {};  ///< afterwards
  bool is_new = true;        ///< false: the stay had this receipt
  /// If set, nothing is written until a person has accepted `task`.
  std::optional<Error> stop = {};
  StaffTask task = {};
};

/// Does no I/O. Returns: Errc::request_conflict for an old tag or a colleague's total;
/// Errc::rejected with the code receipt_missing if the request must state more.
Result<Leaving> leave_counter(const LeaveFacts& facts, const LeaveRequest& request);

/// Whether the last entry was stated for the newest bill, and leaves nothing to ask.
bool is_total_recorded(const StayJournal& journal, const claims::StayMoney& money);
/// Who booked the last entry and when, in words; empty without one.
Result<std::string> author_of_total(const Services& services, const StayJournal& journal);
/// From another member, the same total is no retry: the money may be about to change hands twice.
Error colleagues_total(const std::string& author, std::int64_t total, const std::string& currency);

/// Keeps the total that `settle` or `reverse` answers, for a `leave` without an amount.
Result<void> note_answered_total(const Services& services, const MemberId& member,
                                 const Split& split);

}  // namespace baolian::node
