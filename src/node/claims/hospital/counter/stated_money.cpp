#include "node/claims/hospital/counter/stated_money.h"

#include <algorithm>

#include "contracts/adjudication/payout.h"
#include "crypto/hash.h"
#include "formats/fhir/national/call_kinds.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/counter/leave.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {
namespace {

std::uint32_t cancellations_in(const fhir::Discharge& discharge) {
  return static_cast<std::uint32_t>(
      std::ranges::count_if(discharge.calls, fhir::cancels_settlement));
}

bool states_money(const MoneyMessage& message) {
  return message.counter.paid || message.counter.refund || !message.discharge.calls.empty();
}

Booking booking_with_bill(const StayJournal& journal, const BilledStay& stay,
                          const MoneyMessage& message, std::int64_t total, TimeMs now) {
  const claims::ReceiptMark mark = journal.as_booked(stay.money).mark_for(total);
  return {message.id, now, message.member, {total, mark.version, /*came_with_bill=*/true, mark}};
}

/// The refund changes no money that insurers have counted on, so the mark stays.
void book_refund(StayJournal& journal, const BilledStay& stay, const MoneyMessage& message,
                 TimeMs now) {
  if (stay.money.versions.size() < 2 || stay.money.is_at_counter) return;
  claims::StayMoney before = stay.money;
  before.versions.pop_back();
  const std::uint64_t open = before.versions.back().open;
  const std::uint64_t fall = open - std::min(open, stay.money.versions.back().open);
  const bool is_first = journal.entries.empty();
  if (fall == 0 || journal.lacks_receipt(before) || (is_first && stay.credited_at_home != 0))
    return;
  const std::int64_t due = before.due_to_hospital() - stay.credited_at_home;
  const std::int64_t total = total_for_refund(is_first ? due : journal.total(), due, fall,
                                              std::min(message.counter.refund.value_or(0), fall));
  Booking booking = booking_with_bill(journal, stay, message, total, now);
  booking.receipt.mark = journal.receipt().mark;
  journal.book_total(booking);
}

/// What a 2304 left to the patient; nullopt if its payments do not add up to that.
std::optional<std::int64_t> paid_by_settlement(const contracts::Invoice& invoice) {
  const auto open = contracts::initial_balance(invoice);
  if (!open || invoice.account.value_or(0) + invoice.cash.value_or(0) != *open) return std::nullopt;
  return static_cast<std::int64_t>(*open);
}

/// Each 2304 that is new in this version is an entry. After a 2305 the calls do not show whether
/// the cashier has set its refund off against the next settlement.
void book_settlements(StayJournal& journal, const BilledStay& stay, const MoneyMessage& message,
                      TimeMs now) {
  const std::vector<contracts::Invoice>& invoices = message.discharge.payload.invoices;
  const auto is_dropped = [&](const std::string& number) {
    return std::ranges::count(invoices, number, &contracts::Invoice::number) == 0;
  };
  bool is_complete = std::ranges::none_of(stay.invoices_before, is_dropped);
  // An insurer's credit shows that the counter has deducted it, and a restore has lost the entry.
  const bool has_lost_entry =
      journal.entries.empty() &&
      std::cmp_not_equal(stay.money.due_to_hospital(), stay.money.versions.back().open);
  const bool can_book = is_complete && !has_lost_entry &&
                        journal.visit.question == ReceiptQuestion::none &&
                        !journal.is_in_question() && cancellations_in(message.discharge) == 0 &&
                        (stay.invoices_before.empty() || !journal.entries.empty());
  for (const contracts::Invoice& invoice : invoices) {
    const Hash id = crypto::digest({journal.stay.view(), as_bytes(invoice.number)});
    if (std::ranges::count(stay.invoices_before, invoice.number) > 0 || journal.has(id)) continue;
    const auto paid = can_book ? paid_by_settlement(invoice) : std::nullopt;
    is_complete = is_complete && paid;
    if (!paid) continue;
    Booking booking = booking_with_bill(journal, stay, message, journal.total() + *paid, now);
    booking.id = id;
    booking.reference = invoice.number;
    journal.book_total(booking);
  }
  if (!is_complete && journal.visit.question == ReceiptQuestion::none)
    journal.visit.question = ReceiptQuestion::cancelled_settlement;
}

/// nullopt while the amounts of a decision have not arrived.
Result<std::optional<BilledStay>> read_billed_stay(const Services& services,
                                                   const StayJournal& journal,
                                                   const BillTotals& totals) {
  BilledStay out{.is_relayed = regions::is_checked_elsewhere(services, totals.number)};
  if (const auto reported = contracts::find_encounter(services.state(), journal.stay)) {
    auto money = read_stay_money(services, journal.stay);
    if (!money && money.error().code == Errc::not_found) return std::optional<BilledStay>();
    if (!money) return money.error();
    out.money = *std::move(money);
    out.was_at_counter = out.money.is_at_counter;
    out.is_new_version = totals.versions.back().number > reported->payload.version;
    TRY(const auto before, services.store.get(kBillTotals, reported->record_list));
    if (before) out.invoices_before = before->invoices;
    TRY(const auto task, find_export(services, journal.stay));
    if (task && task->split) out.credited_at_home = credited_in(*task->split);
  }
  out.money.versions = totals.versions;
  out.money.is_at_counter = totals.was_at_counter && !journal.visit.departure;
  return std::optional(std::move(out));
}

void commit_stated(const JournalLock& locked, const Services& services, const StayJournal& before,
                   const StayJournal& after) {
  if (after.entries.size() == before.entries.size() && encode(after.visit) == encode(before.visit))
    return;
  Changes changes = changes_of_journal(locked, services, after);
  changes.put(kCounterStays, after.stay, Mark());
  services.store.commit(std::move(changes));
}

}  // namespace

std::int64_t total_for_refund(std::int64_t paid, std::int64_t due, std::uint64_t fall,
                              std::uint64_t refund) {
  const std::int64_t debt = std::max<std::int64_t>(due - paid, 0);
  const std::int64_t never_paid = static_cast<std::int64_t>(fall - refund) - debt;
  return paid - std::clamp<std::int64_t>(never_paid, 0, std::max<std::int64_t>(paid, 0));
}

Result<void> check_total_of_bill(const StayJournal& journal, const BilledStay& stay,
                                 const MoneyMessage& message) {
  if (stay.money.is_at_counter) {
    return fail(Errc::bad_argument,
                "the patient is still at the counter. Send the bill without a payment, and record "
                "the payment with 'baolian counter leave'");
  }
  const CounterOptions& counter = message.counter;
  const auto total = static_cast<std::int64_t>(counter.paid.value_or(0));
  if (stay.is_relayed || total == journal.total() ||
      total == stay.money.due_to_hospital() - stay.credited_at_home ||
      (stay.credited_at_home == 0 && total == journal.due_total(stay.money))) {
    return ok();
  }
  if (journal.as_booked(stay.money).is_above_bill(total) && !counter.is_above_bill) {
    return refuse(
        ApiCode::receipt_above_bill,
        "nothing was done. The amount collected is above the patient's share before insurance. "
        "Correct it, or confirm it with --above-bill (above_bill in a request)");
  }
  // The order of two versions is also that of their totals.
  if (journal.entries.empty() || (stay.is_new_version && journal.receipt().came_with_bill))
    return ok();
  const bool rises = total > journal.total();
  if (rises ? counter.is_above_bill : counter.is_refund_confirmed) return ok();
  return refuse(rises ? ApiCode::receipt_above_bill : ApiCode::refund_differs,
                std::string("nothing was done. This total is not what is due, and the journal has "
                            "another one, which may be newer. Leave out --paid, or confirm it "
                            "with ") +
                    (rises ? "--above-bill (above_bill" : "--confirm-refund (confirm_refund") +
                    " in a request)");
}

StayJournal with_stated_money(StayJournal journal, const BilledStay& stay,
                              const MoneyMessage& message, TimeMs now) {
  if (journal.has(message.id)) return journal;
  CounterVisit& visit = journal.visit;
  const std::uint32_t cancellations = cancellations_in(message.discharge);
  if (cancellations > visit.cancellations && visit.question == ReceiptQuestion::none &&
      !stay.money.is_at_counter) {
    visit.question = ReceiptQuestion::cancelled_settlement;
  }
  visit.cancellations = std::max(visit.cancellations, cancellations);
  // The patient may have paid an interim bill that came without the counter.
  if (stay.money.is_at_counter && !stay.was_at_counter && stay.money.versions.size() > 1 &&
      (journal.entries.empty() || visit.question != ReceiptQuestion::none)) {
    visit.question = ReceiptQuestion::not_booked;
  }
  if (const auto paid = message.counter.paid) {
    if (check_total_of_bill(journal, stay, message)) {
      journal.book_total(
          booking_with_bill(journal, stay, message, static_cast<std::int64_t>(*paid), now));
    } else {
      visit.question = ReceiptQuestion::not_booked;
    }
  } else if (stay.is_new_version && message.counter.refund) {
    book_refund(journal, stay, message, now);
  } else if (stay.is_new_version && !message.discharge.calls.empty() && !message.is_of_counter &&
             !stay.money.is_at_counter) {
    book_settlements(journal, stay, message, now);
  } else if (message.is_of_counter && !stay.money.is_at_counter && !stay.is_relayed &&
             journal.entries.empty() && !message.discharge.payload.invoices.empty()) {
    // The bill was reported without its patient, so the clerk is told no amount due.
    visit.question = ReceiptQuestion::not_booked;
  }
  return journal;
}

Result<void> check_stated_money(const Services& services, const EncounterId& stay,
                                const BillTotals& totals, const MoneyMessage& message) {
  const std::optional<std::uint64_t>& paid = message.counter.paid;
  if (!paid) return ok();
  TRY(const StayJournal journal, read_stay_journal(services, stay));
  if (journal.has(message.id)) return ok();
  TRY(const auto billed, read_billed_stay(services, journal, totals));
  if (!billed) return ok();
  TRY(check_total_of_bill(journal, *billed, message));
  if (billed->is_relayed || std::cmp_not_equal(*paid, journal.total()) ||
      !is_total_recorded(journal, billed->money) || journal.entries.back().member == message.member)
    return ok();
  TRY(const std::string author, author_of_total(services, journal));
  return colleagues_total(author, journal.total(), services.genesis.currency);
}

Result<void> book_stated_money(const Services& services, const EncounterId& stay,
                               const BillTotals& totals, const MoneyMessage& message) {
  if (!states_money(message) && !message.is_of_counter && !message.counter.is_present) return ok();
  const JournalLock locked = lock_stay_journal(stay);
  TRY(const StayJournal before, read_stay_journal(services, stay));
  if (before.has(message.id)) return ok();
  TRY(const auto billed, read_billed_stay(services, before, totals));
  StayJournal after =
      billed ? with_stated_money(before, *billed, message, services.clock()) : before;
  if (!billed) after.visit.question = ReceiptQuestion::not_booked;
  commit_stated(locked, services, before, after);
  return ok();
}

Result<void> note_outdated_money(const Services& services, const EncounterId& stay,
                                 const MoneyMessage& message) {
  // A newer file has all calls of an older one.
  if (!message.counter.paid && !message.counter.refund) return ok();
  const JournalLock locked = lock_stay_journal(stay);
  TRY(const StayJournal before, read_stay_journal(services, stay));
  const auto reported = contracts::find_encounter(services.state(), stay);
  const bool has_newer_total =
      !before.entries.empty() &&
      (!reported || before.receipt().bill_version >= reported->payload.version);
  if (before.has(message.id) || has_newer_total) return ok();
  StayJournal after = before;
  after.visit.question = ReceiptQuestion::not_booked;
  commit_stated(locked, services, before, after);
  return ok();
}

}  // namespace baolian::node
