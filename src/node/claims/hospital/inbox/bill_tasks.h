/// The tasks that doubt a bill or a message. The functions return the errors of the local store.
#pragma once

#include <functional>

#include "node/claims/hospital/inbox/inbox_entries.h"
#include "node/runtime/tasks/recovery_part.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {

inline constexpr const char* kAcceptChoice = "accept";
inline constexpr const char* kDiscardChoice = "discard";
inline constexpr const char* kOrderUnknown = "order_unknown";
inline constexpr std::uint64_t kDraftLifeMs = 14 * kLapseDayMs;

/// order_unknown or bill_faults; nullopt if nothing keeps the newest bill from its report.
std::optional<StaffTask> task_of_stay(const Services& services, const EncounterId& stay,
                                      const StayInbox& inbox);
/// The choice of order_unknown for this bill.
std::string choice_of_bill(const Hash& bill);
/// The effect of a choice of task_of_stay().
void answer_stay(StayInbox& inbox, const std::string& choice);
/// The facts of these tasks are medical.
Result<void> log_task_look(const Services& services, const contracts::MemberState& member,
                           const StaffTask& task);

std::optional<StaffTask> end_mark_task(const Hash& id, const InboxMessage& message);
/// Whether a task is open for the message.
Result<bool> has_message_task(const Services& services, const Hash& id);
/// Whether another bill than the chain's is about to be reported.
Result<bool> has_newer_bill(const Services& services, const EncounterId& stay);
/// Whether a message cannot be read, and its stays are not known.
Result<bool> has_unassigned_message(const Services& services);

struct StayDoubts {
  bool draft_waits = false;
  bool file_refused = false;  ///< a message that may be newer is not reported
  bool may_be_older = false;  ///< by the list of an earlier release
  bool facts_may_differ = false;
};
Result<StayDoubts> doubts_of_stay(const Services& services, const EncounterId& stay);

/// For a decision on the newest bill whose insurer states that others may decide on other facts.
/// Does nothing except at the stay's hospital.
void list_other_facts(const Services& services, const EncounterId& stay,
                      const Commitment& decision);
/// Lets a message hold the stays with its numbers, while they are unread or wait for their turn.
Result<void> link_unread_stays(const Services& services, const Hash& id,
                               const InboxMessage& message, Changes& changes);
void unlink_unread_stays(const Services& services, const Hash& id, const InboxMessage& message,
                         Changes& changes);
/// For a new version of the stay, which has this BillHashes::bill.
Result<void> end_checks(const Services& services, const EncounterId& stay, const Hash& bill,
                        Changes& changes);

/// All outlive the node's tasks.
struct BillTaskParts {
  BillGate& gate;
  KeyLocks<Hash>& messages;
  std::function<void()> wake;
};
void add_bill_tasks(const Services& services, const BillTaskParts& parts);
/// The kinds that `stay rejected` shows.
inline constexpr std::array kBillTaskKinds = {kOrderUnknown, "bill_faults", "check_bill",
                                              "unreadable", "end_mark_missing"};

RecoveryPart bills_to_recover(const Services& services, const ReportedStays& reported,
                              std::function<void()> wake);

}  // namespace baolian::node
