#include "node/claims/hospital/inbox/earlier_versions.h"

#include <fmt/format.h>

#include <algorithm>

#include "crypto/hash.h"
#include "node/claims/hospital/discharges/bill_format.h"
#include "node/claims/hospital/duplicates/check_marks.h"
#include "node/runtime/tables/correction_tables.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {
namespace {

InboxEntry entry_without_message(const Hash& bill, const Hash& version, TimeMs arrived) {
  return {
      .arrived = arrived, .kind = EntryKind::earlier, .says = {.version = version, .bill = bill}};
}

/// What is stored of the reported version, once for each member who has sent it.
Result<std::vector<InboxEntry>> reported_entries(const Services& services,
                                                 const EarlierReport& report, InboxEntry entry) {
  const LocalStore& store = services.store;
  const Commitment& list = report.state.record_list;
  TRY(const auto totals, store.get(kBillTotals, list));
  TRY(const auto times, store.get(kStayTimes, list));
  TRY(const auto calls, store.get(kCallHistories, name_of(services, "", "calls\n" + list.hex())));
  if (times) entry.says.discharged = times->discharged;
  for (const KeptCall& one : calls.value_or(CallHistory{}).calls)
    entry.says.calls.push_back(one.name);
  if (!totals) return std::vector{entry};
  entry.says.is_interim = totals->is_interim;
  for (const std::string& number : totals->invoices) {
    // Only the sum is stored.
    const std::uint64_t total = entry.says.invoices.empty() ? totals->versions.back().total : 0;
    entry.says.invoices.push_back({bare_number(number), {}, number, total});
  }
  TRY(const auto updated,
      store.get(kSourceTimes, name_of(services, totals->number, "last update")));
  TRY(const auto senders,
      store.scan_of(kBillSenders, name_of(services, "", "senders\n" + list.hex())));
  std::vector<InboxEntry> out(std::max<std::size_t>(senders.size(), 1), entry);
  for (std::size_t i = 0; i < senders.size(); ++i) {
    out[i].says.sender = clock_of_sender(services, senders[i].key.second);
    out[i].says.updated_by = out[i].says.updated =
        services.config.trust_bill_times ? senders[i].value : updated.value_or(TimeMs{});
  }
  return out;
}

void find_unchanged_invoices(const Services& services, const EncounterId& stay,
                             const contracts::ClaimPayload& bill, const BillStatement& says,
                             BillStatement& earlier) {
  for (StatedInvoice& known : earlier.invoices) {
    for (std::size_t i = 0; i < says.invoices.size(); ++i) {
      if (known.charges != Hash{} || says.invoices[i].number != known.number) continue;
      const std::string fact =
          "invoice\n" + earlier.bill.hex() + known.number + invoice_charges_text(bill, i);
      if (StayMark{kChargesOfBills, stay, name_of(services, "", fact)}.is_in(services.store))
        known.charges = says.invoices[i].charges;
    }
  }
}

void find_cancelled_invoices(const Services& services, const contracts::ClaimPayload& bill,
                             const BillStatement& says, StayInbox& inbox) {
  std::vector<std::string> numbers = says.cancelled;
  for (const StatedInvoice& one : says.invoices) numbers.push_back(one.number);
  std::erase_if(numbers, [&](const std::string& bare) {
    const std::string fact = "cancelled\n" + identifier_key(bill, bare);
    return !file_mark(services, kCancelledInvoices, bill, fact).is_in(services.store);
  });
  if (numbers.empty()) return;
  if (inbox.entries.empty()) {  // it was cancelled before any report
    inbox.entries.push_back(entry_without_message({}, crypto::digest(as_bytes("cancelled")), {}));
    inbox.entries.back().outline = other_version_of(services, bill);
  }
  for (InboxEntry& one : inbox.entries) {
    if (one.kind != EntryKind::earlier || one.says.has_lapsed) continue;
    for (const std::string& bare : numbers) {
      if (!one.says.cancels(bare) && !one.says.has_invoice(bare))
        one.says.cancelled.push_back(bare);
    }
  }
}

/// As earlier releases would have read the bill, with or without the patient's own payments.
// NOLINTNEXTLINE(performance-unnecessary-value-param): it is changed through `part`
std::vector<Hash> earlier_readings(contracts::ClaimPayload bill) {
  std::vector<Hash> out;
  for (const auto part :
       {&contracts::Invoice::cash, &contracts::Invoice::account, &contracts::Invoice::account}) {
    const contracts::ClaimPayload read = with_computed_rest(bill);
    out.push_back(hashes_of(read).bill);
    if (!bill.details.is_interim) out.push_back(hashes_of(without_format_3(read)).bill);
    for (contracts::Invoice& one : bill.invoices) (one.*part).reset();
  }
  return out;
}

}  // namespace

MemberId clock_of_sender(const Services& services, const MemberId& sender) {
  const auto member = member_by_id(services.state(), services.self, sender);
  const bool is_clerk = member && member->member.kind != ledger::MemberKind::system;
  return is_clerk ? MemberId::from(Bytes(MemberId::kSize, 0xFF)) : sender;
}

std::string invoice_charges_text(const contracts::ClaimPayload& bill, std::size_t index) {
  const contracts::Invoice& invoice = bill.invoices[index];
  std::string out;
  for (const auto& amount : {invoice.total, invoice.basic_pool, invoice.serious_illness,
                             invoice.aid, invoice.other_funds}) {
    out += '\n' + std::to_string(amount.value_or(0));
  }
  std::multiset<std::string> items;
  for (const contracts::Item& item : bill.items) {
    if (item.invoice != index) continue;
    items.insert(fmt::format("\n{} {} {} {}", item.code, enum_name(item.catalogue_class),
                             item.amount.value_or(0), item.self_pay.value_or(0)));
  }
  for (const std::string& item : items) out += item;
  return out;
}

Result<void> enter_reported_version(const Services& services,
                                    const std::optional<EarlierReport>& report, StayInbox& inbox) {
  const Hash before = std::exchange(inbox.reported, {});
  if (!report) return ok();
  const Hash version = as_subject(report->state.record_list);
  const bool is_lost = report->bill.value_or(Hash{}) == Hash{};
  if (!report->state.invoices.empty()) inbox.reported = is_lost ? version : *report->bill;
  if (inbox.reported != before) inbox.reported_at = report->arrived;
  if (std::ranges::any_of(inbox.entries, [&](const InboxEntry& one) {
        return is_lost ? one.says.version == version
                       : one.takes_part() && one.says.bill == inbox.reported;
      })) {
    return ok();
  }
  TRY(const auto totals, services.store.get(kBillTotals, report->state.record_list));
  for (const Hash& bill : totals && !is_lost ? totals->bills : std::vector<Hash>()) {
    if (bill != report->bill) inbox.entries.push_back(entry_without_message(bill, bill, {}));
  }
  InboxEntry reported = entry_without_message(inbox.reported, version, report->arrived);
  if (is_lost) reported.kind = EntryKind::lost;
  // What waited in a backup may or may not have been reported since, so a clerk is asked.
  const VersionOrder order = inbox.order();
  for (InboxEntry& one : inbox.entries) {
    const bool waits =
        one.message != Hash{} && one.says.bill != before && order.newest.contains(one.says.version);
    one.says.has_lapsed = one.says.has_lapsed || !waits;
    one.says.is_accepted = false;
  }
  reported.says.is_accepted = true;
  TRY(const auto entries, reported_entries(services, *report, std::move(reported)));
  inbox.entries.insert(inbox.entries.end(), entries.begin(), entries.end());
  return ok();
}

void match_earlier_versions(const Services& services, const EncounterId& stay,
                            const fhir::Discharge& discharge, BillStatement& says,
                            StayInbox& inbox) {
  find_cancelled_invoices(services, discharge.payload, says, inbox);
  const auto is_earlier = [](const InboxEntry& one) { return one.kind == EntryKind::earlier; };
  if (says.is_cancellation() || std::ranges::none_of(inbox.entries, is_earlier)) return;
  const std::vector<Hash> readings = earlier_readings(without_facts(discharge.payload));
  const bool has_calls = std::ranges::any_of(
      inbox.entries, [&](const auto& one) { return is_earlier(one) && !one.says.calls.empty(); });
  for (InboxEntry& one : inbox.entries) {
    if (!is_earlier(one)) continue;
    find_unchanged_invoices(services, stay, discharge.payload, says, one.says);
    if (one.says.bill != says.bill && one.says.bill != readings.front()) continue;
    says.bill = one.says.bill;
    // An equal bill with further calls was settled again.
    if (says.calls.empty() || !has_calls || says.calls == one.says.calls)
      says.version = one.says.version;
  }
  says.completes.insert(says.completes.end(), readings.begin(), readings.end());
}

bool was_seen_cancelled(const Services& services, const contracts::ClaimPayload& bill,
                        const std::string& bare) {
  const std::string person = vault::normalize_person_id(bill.person.value);
  const std::string fact = "seen cancelled\n" + bare;
  return file_mark(services, kCancelledInvoices, bill, fact).is_in(services.store) ||
         file_mark(services, kCancelledInvoices, patient_as_number(person),
                   name_of(services, "", fact + '\n' + person))
             .is_in(services.store);
}

}  // namespace baolian::node
