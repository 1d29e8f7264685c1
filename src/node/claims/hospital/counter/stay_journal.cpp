#include "node/claims/hospital/counter/stay_journal.h"

#include <algorithm>
#include <cstdlib>

#include "core/assert.h"
#include "crypto/hash.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {
namespace {

/// A receipt from before protocol version 4 may include each decision of that time.
claims::ReceiptMark mark_at_vote(const claims::StayMoney& money) {
  claims::ReceiptMark out{money.departure ? money.departure->version : 0};
  for (const claims::StayPayout& one : money.payouts) {
    if (one.granted) break;
    out = {std::max(out.version, one.version), out.decisions + 1};
  }
  return out;
}

std::int64_t balance_of_persons(const std::vector<JournalEntry>& entries) {
  return credit_balance(entries, JournalAccount::patient) +
         credit_balance(entries, JournalAccount::wrong_person);
}

/// Lost versions can hide a fall.
bool may_have_fallen(const std::vector<claims::BillVersion>& versions) {
  const auto falls = [](const auto& before, const auto& after) { return after.open < before.open; };
  return versions.front().number > 1 ||
         std::ranges::adjacent_find(versions, falls) != versions.end();
}

}  // namespace

bool StayJournal::has(const Hash& id) const {
  return std::ranges::find(entries, id, &JournalEntry::id) != entries.end();
}

StayReceipt StayJournal::receipt() const {
  return entries.empty() ? StayReceipt{} : entries.back().receipt.value_or(StayReceipt{});
}

std::int64_t StayJournal::paid_back() const {
  std::int64_t highest = 0;
  std::int64_t before = 0;
  for (const JournalEntry& one : entries) {
    const std::int64_t after = one.receipt.value_or(StayReceipt{}).total;
    if (after > before) highest = after;
    before = after;
  }
  return highest > 0 ? highest - before : 0;
}

bool StayJournal::is_in_question() const {
  return visit.question == ReceiptQuestion::not_booked || balance_of_persons(entries) != total();
}

bool StayJournal::lacks_receipt(const claims::StayMoney& money) const {
  if (money.is_handed_in) return false;
  if (is_in_question()) return true;
  if (!entries.empty() || money.is_at_counter) return false;
  // The hospital may hold an insurer's credit for the patient.
  const bool has_credits = std::cmp_not_equal(money.due_to_hospital(), money.versions.back().open);
  return visit.departure || visit.question != ReceiptQuestion::none || has_credits ||
         may_have_fallen(money.versions);
}

claims::PatientAccount StayJournal::as_booked(const claims::StayMoney& money) const {
  if (entries.empty()) return {money};
  return {.money = money, .paid = total(), .receipt = receipt().mark.value_or(mark_at_vote(money))};
}

claims::PatientAccount StayJournal::account(const claims::StayMoney& money) const {
  claims::PatientAccount out = as_booked(money);
  out.is_unconfirmed = is_in_question() || (entries.empty() && !money.is_at_counter);
  return out;
}

std::int64_t StayJournal::due_total(const claims::StayMoney& money) const {
  return total() + as_booked(money).due_now();
}

void StayJournal::book_total(const Booking& booking) {
  ASSERT(!has(booking.id));
  const auto add = [&](JournalAccount from, JournalAccount to, std::int64_t amount) {
    // The times order the entries, also if the clock was set back.
    const TimeMs at = entries.empty() ? booking.at : std::max(booking.at, entries.back().at + 1);
    entries.push_back({.id = has(booking.id) ? crypto::digest(booking.id.view()) : booking.id,
                       .subject = as_subject(stay),
                       .at = at,
                       .member = booking.member,
                       .debit = amount < 0 ? to : from,
                       .credit = amount < 0 ? from : to,
                       .amount = static_cast<std::uint64_t>(std::abs(amount)),
                       .reference = booking.reference,
                       .receipt = booking.receipt});
  };
  const std::int64_t others_before = credit_balance(entries, JournalAccount::wrong_person);
  const auto part = booking.receipt.mark.value_or(claims::ReceiptMark{}).wrong_person_paid;
  const std::int64_t of_other = part.value_or(others_before) - others_before;
  const std::int64_t of_patient = booking.receipt.total - balance_of_persons(entries) - of_other;
  if (of_other != 0 && of_other == -of_patient) {
    add(JournalAccount::patient, JournalAccount::wrong_person, of_other);
  } else {
    if (of_patient != 0 || of_other == 0)
      add(JournalAccount::cash, JournalAccount::patient, of_patient);
    if (of_other != 0) add(JournalAccount::cash, JournalAccount::wrong_person, of_other);
  }
  ASSERT(balance_of_persons(entries) == booking.receipt.total);
  ASSERT(credit_balance(entries, JournalAccount::cash) == -booking.receipt.total);
  visit.question = ReceiptQuestion::none;
  visit.answered_total.reset();
  visit.answers_differ = false;
}

void CounterVisit::note_answer(const MemberId& member, std::optional<std::int64_t> total) {
  const bool is_colleague = answered_total && answered_to != member;
  answers_differ = answers_differ || (is_colleague && total != answered_total);
  answered_to = is_colleague || !total ? MemberId{} : member;
  answered_total = total;
}

Result<StayJournal> read_stay_journal(const Services& services, const EncounterId& stay) {
  // The visit first: a departure is never read without the entry that came with it.
  TRY(const auto visit, services.store.get(kCounterVisits, stay));
  TRY(std::vector<JournalEntry> entries, journal_of(services.store, as_subject(stay)));
  return StayJournal{stay, std::move(entries), visit.value_or(CounterVisit{})};
}

JournalLock lock_stay_journal(const EncounterId& stay) {
  static KeyLocks<EncounterId> locks;
  return locks.lock({stay});
}

Changes changes_of_journal(const JournalLock& /*locked*/, const Services& services,
                           const StayJournal& journal) {
  Changes out;
  for (const JournalEntry& one : journal.entries) book(services.store, one, out);
  out.put(kCounterVisits, journal.stay, journal.visit);
  return out;
}

std::string receipt_tag_of(const Services& services, const StayJournal& journal) {
  std::string facts = journal.stay.hex() + (journal.visit.departure ? " left " : " ");
  for (const JournalEntry& one : journal.entries) facts += one.id.hex();
  return services.keys.keyed_hash("receipt tag", as_bytes(facts)).hex().substr(0, 16);
}

Result<std::string> receipt_tag(const Services& services, const EncounterId& stay) {
  TRY(const StayJournal journal, read_stay_journal(services, stay));
  return receipt_tag_of(services, journal);
}

Result<std::optional<std::int64_t>> booked_total(const Services& services,
                                                 const EncounterId& stay) {
  TRY(const StayJournal journal, read_stay_journal(services, stay));
  if (journal.entries.empty() || journal.is_in_question()) return std::optional<std::int64_t>();
  return std::optional(journal.total());
}

Result<std::int64_t> paid_back(const Services& services, const EncounterId& stay) {
  TRY(const StayJournal journal, read_stay_journal(services, stay));
  return journal.paid_back();
}

bool may_need_next_version(const Services& services, const EncounterId& stay) {
  const auto journal = read_stay_journal(services, stay);
  const auto mark = journal ? journal->receipt().mark : std::nullopt;
  return mark && (mark->lack > 0 || mark->wrong_person_paid);
}

}  // namespace baolian::node
