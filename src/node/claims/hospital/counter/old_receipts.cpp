#include "node/claims/hospital/counter/old_receipts.h"

#include <algorithm>

#include "crypto/hash.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/counter/stay_journal.h"

namespace baolian::node {
namespace {

constexpr std::size_t kOldRowsAtOnce = 1'024;

struct OldReceiptRows {
  contracts::EncounterState reported;
  std::optional<BillTotals> totals = {};
  std::optional<CounterReceipt> of_counter = {};
  std::optional<ReceiptTime> recorded = {};
  std::optional<ReceiptChange> change = {};
  std::optional<StatedReceipt> stated = {};
  std::optional<TimeMs> left_out_at = {};
  std::optional<StatedRefund> cancelled = {};
  std::optional<ShownAmount> shown = {};
  std::optional<ExportTask> exported = {};
};

Result<OldReceiptRows> read_old_receipt(const Services& services, const EncounterId& stay,
                                        const contracts::EncounterState& reported) {
  const LocalStore& store = services.store;
  OldReceiptRows out{reported};
  TRY(out.totals, store.get(kBillTotals, reported.record_list));
  TRY(out.of_counter, store.get(kCounterReceipts, stay));
  TRY(out.recorded, store.get(kReceiptTimes, stay));
  TRY(out.change, store.get(kReceiptChanges, stay));
  TRY(out.stated, store.get(kStatedReceipts, reported.record_list));
  TRY(out.left_out_at, store.get(kUnrecordedStatements, stay));
  TRY(out.cancelled, store.get(kStatedRefunds, stay));
  TRY(out.shown, store.get(kShownAmounts, {stay, MemberId{}}));
  if (contracts::home_of_stay(services.state(), stay)) {
    TRY(out.exported, store.get(kExportTasks, stay));
  }
  return out;
}

/// Whether the hospital has stated the refund of each fall, and so what the patient had paid.
bool has_stated_refunds(const std::vector<claims::BillVersion>& versions) {
  bool out = false;
  for (std::size_t v = 1; v < versions.size(); ++v) {
    if (versions[v].open >= versions[v - 1].open) continue;
    if (!versions[v].refund || versions[v].is_of_other_person) return false;
    out = true;
  }
  return out && versions.front().number == 1;
}

/// Only the office of an exported stay lowered the receipt for a refund.
void take_refunds_of_office(const OldReceiptRows& old, StayReceipt& receipt) {
  if (!old.exported || !old.totals) return;
  const std::vector<claims::BillVersion>& versions = old.totals->versions;
  std::uint64_t denied = 0;
  for (std::size_t v = 1; v < versions.size(); ++v) {
    const claims::BillVersion& one = versions[v];
    if (!one.refund || one.number <= receipt.bill_version) continue;
    denied += versions[v - 1].open - std::min(versions[v - 1].open, one.open + *one.refund);
  }
  if (denied == 0 || receipt.total <= 0) return;
  const auto least = std::max<std::int64_t>(receipt.total - static_cast<std::int64_t>(denied), 0);
  const std::optional<Split>& split = old.exported->split;
  const bool has_answered = split && split->bill_version == versions.back().number;
  receipt.total = has_answered ? std::clamp(split->paid_fen, least, receipt.total) : least;
  receipt.bill_version = versions.back().number;
}

std::optional<Booking> booking_of_old_receipt(const OldReceiptRows& old) {
  Booking out{.at = old.reported.reported_at};
  if (old.stated && (!old.recorded || old.recorded->at < old.stated->at)) {
    const auto& mark = old.stated->mark;
    out.at = old.stated->at;
    out.receipt = {old.stated->paid, mark ? mark->version : 0, true, mark};
  } else if (old.of_counter && !old.of_counter->is_assumed) {
    if (old.recorded) out.at = old.recorded->at;
    out.receipt = {old.of_counter->paid, old.recorded ? old.recorded->bill_version : 0, false,
                   old.of_counter->mark};
  } else if (!old.of_counter && old.totals && !old.totals->was_at_counter &&
             has_stated_refunds(old.totals->versions)) {
    out.receipt = {static_cast<std::int64_t>(old.totals->versions.front().open), 1, true};
  } else {
    return std::nullopt;
  }
  if (old.totals) out.receipt.total -= old.totals->never_paid;
  take_refunds_of_office(old, out.receipt);
  if (old.change && old.change->author) out.member = old.change->author->member;
  out.id = crypto::digest({as_bytes("old receipt"), as_bytes(std::to_string(out.at.value))});
  return out;
}

ReceiptQuestion question_of_old_receipt(const OldReceiptRows& old, const StayJournal& journal) {
  const TimeMs stated_at = old.stated ? old.stated->at : TimeMs{};
  const bool waits_after_interim = old.of_counter && !old.of_counter->departure &&
                                   old.of_counter->is_assumed && journal.entries.empty();
  if ((old.left_out_at && stated_at < *old.left_out_at) || waits_after_interim)
    return ReceiptQuestion::not_booked;
  if (old.cancelled && stated_at <= old.cancelled->at && old.totals &&
      old.totals->versions.back().open < old.cancelled->open_before) {
    return ReceiptQuestion::cancelled_settlement;
  }
  return ReceiptQuestion::none;
}

/// A backup can bring old rows back. What the journal has got since then stands.
StayJournal with_old_receipt(StayJournal journal, const OldReceiptRows& old) {
  CounterVisit& visit = journal.visit;
  if (!visit.departure && old.of_counter) visit.departure = old.of_counter->departure;
  const std::optional<Booking> booking = booking_of_old_receipt(old);
  if (!journal.entries.empty() && (!booking || booking->at <= journal.entries.back().at))
    return journal;
  if (booking && !journal.has(booking->id)) {
    const std::int64_t total = booking->receipt.total;
    if (old.change && old.change->paid == total && old.change->paid_back > 0 &&
        journal.entries.empty()) {
      const StayReceipt before{total + old.change->paid_back, booking->receipt.bill_version};
      journal.book_total({.id = crypto::digest({as_bytes("before"), booking->id.view()}),
                          .at = TimeMs{std::max<std::uint64_t>(booking->at.value, 1) - 1},
                          .receipt = before});
    }
    journal.book_total(*booking);
  }
  if (visit.question == ReceiptQuestion::none)
    visit.question = question_of_old_receipt(old, journal);
  if (old.shown && !visit.departure) visit.answered_total = old.shown->in_all;
  return journal;
}

Result<void> move_receipt_of(const Services& services, const EncounterId& stay) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || reported->reporter != services.self) return ok();
  const JournalLock locked = lock_stay_journal(stay);
  TRY(const OldReceiptRows old, read_old_receipt(services, stay, *reported));
  const bool has_rows = old.of_counter || old.recorded || old.change || old.stated ||
                        old.left_out_at || old.cancelled || old.shown;
  // This program also stores refunds, together with a visit.
  if (!has_rows && (services.store.has(kCounterVisits, stay) || !booking_of_old_receipt(old)))
    return ok();
  TRY(StayJournal journal, read_stay_journal(services, stay));
  Changes changes = changes_of_journal(locked, services, with_old_receipt(std::move(journal), old));
  changes.erase(kCounterReceipts, stay);
  changes.erase(kReceiptTimes, stay);
  changes.erase(kReceiptChanges, stay);
  changes.erase(kStatedReceipts, reported->record_list);
  changes.erase(kUnrecordedStatements, stay);
  changes.erase(kStatedRefunds, stay);
  changes.erase(kShownAmounts, {stay, MemberId{}});
  services.store.commit_later(std::move(changes));
  return ok();
}

template <typename Id, typename Value>
Result<void> move_receipts_in(const Services& services, const Table<Id, Value>& table) {
  Result<void> out = ok();
  TRY(services.store.find_key(table, std::nullopt, [&](const Id& id) {
    out = move_receipt_of(services, EncounterId::from(id.view()));
    return !out;
  }));
  return out;
}

template <typename Key, typename Value>
Result<void> erase_old_rows(const LocalStore& store, const Table<Key, Value>& table) {
  for (;;) {
    TRY(const std::vector<Key> keys, store.keys(table, std::nullopt, kOldRowsAtOnce));
    if (keys.empty()) return ok();
    Changes changes;
    for (const Key& key : keys) changes.erase(table, key);
    store.commit_later(std::move(changes));
  }
}

template <typename Visit>
Result<void> for_old_receipt_tables(const Visit& visit) {
  TRY(visit(kCounterReceipts));
  TRY(visit(kReceiptTimes));
  TRY(visit(kReceiptChanges));
  TRY(visit(kUnrecordedStatements));
  TRY(visit(kStatedRefunds));
  TRY(visit(kShownAmounts));
  return visit(kStatedReceipts);
}

}  // namespace

Result<void> check_receipt_is_moved(const LocalStore& store, const EncounterId& stay,
                                    const Commitment& record_list) {
  if (!store.has(kCounterReceipts, stay) && !store.has(kStatedReceipts, record_list)) return ok();
  return fail(Errc::busy, "this node is moving the receipts of an earlier release to its journal");
}

Result<void> move_old_receipts(const Services& services, ChainState chain) {
  const LocalStore& store = services.store;
  bool has_work = false;
  const auto look = [&](const auto& table) -> Result<void> {
    TRY(const auto first, store.keys(table, std::nullopt, 1));
    has_work = has_work || !first.empty();
    return ok();
  };
  // A stated refund had no row but the bill's. The visit of no stay says that those are read.
  if (!store.has(kCounterVisits, EncounterId{})) TRY(look(kBillTotals));
  TRY(for_old_receipt_tables(look));
  if (has_work) {
    TRY(move_receipts_in(services, kCounterReceipts));
    TRY(move_receipts_in(services, kPersons));  // has each stay
  }
  if (chain != ChainState::current) return ok();
  TRY(for_old_receipt_tables([&](const auto& table) { return erase_old_rows(store, table); }));
  if (has_work || !store.has(kCounterVisits, EncounterId{}))
    store.put(kCounterVisits, EncounterId{}, CounterVisit{});
  return ok();
}

}  // namespace baolian::node
