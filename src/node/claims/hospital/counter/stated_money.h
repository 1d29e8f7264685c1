/// How money that is stated with a bill reaches the journal: a total, a refund, or the settlements
/// of the national interface. A message is booked once. What cannot be booked opens the question
/// for the receipt.
#pragma once

#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/hospital/discharges/bill_versions.h"

namespace baolian::node {

struct MoneyMessage {
  Hash id;  ///< the same for each repetition
  MemberId member;
  const CounterOptions& counter;
  const fhir::Discharge& discharge;
  bool is_of_counter = false;  ///< the counter deducts payouts, so a 2304 is no receipt
};

/// The stay as it is with the message's bill.
struct BilledStay {
  claims::StayMoney money = {};
  bool is_new_version = true;   ///< otherwise the message repeats the reported bill
  bool was_at_counter = false;  ///< before this version
  std::vector<std::string> invoices_before = {};
  std::int64_t credited_at_home = 0;  ///< by the insurers of another region
  bool is_relayed = false;            ///< an office copies the totals that a hospital has checked
};

/// Returns: Errc::rejected with the code receipt_above_bill or refund_differs; Errc::bad_argument
/// for a patient at the counter. Requires: message.counter.paid.
Result<void> check_total_of_bill(const StayJournal& journal, const BilledStay& stay,
                                 const MoneyMessage& message);
StayJournal with_stated_money(StayJournal journal, const BilledStay& stay,
                              const MoneyMessage& message, TimeMs now);

/// The total from which a refund follows. Before the bill fell by `fall`, the patient had paid
/// `paid` of `due`. Requires: refund <= fall.
std::int64_t total_for_refund(std::int64_t paid, std::int64_t due, std::uint64_t fall,
                              std::uint64_t refund);

// `totals` are those of the next version, or the stored ones if the message repeats the bill.

/// For a request that waits. Returns: as check_total_of_bill(); Errc::request_conflict if another
/// member has stated this total for the reported bill.
Result<void> check_stated_money(const Services& services, const EncounterId& stay,
                                const BillTotals& totals, const MoneyMessage& message);
/// Before the version is submitted, because insurers count on the total. Durable when it returns.
Result<void> book_stated_money(const Services& services, const EncounterId& stay,
                               const BillTotals& totals, const MoneyMessage& message);
/// For a message whose bill is not reported, because a newer one is.
Result<void> note_outdated_money(const Services& services, const EncounterId& stay,
                                 const MoneyMessage& message);

}  // namespace baolian::node
