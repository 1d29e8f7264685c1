#include "node/claims/hospital/duplicates/bill_order.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/call_history.h"
#include "node/claims/hospital/duplicates/source_checks.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/tables/correction_tables.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kWholeDayMs = 24 * 3'600'000ULL;

/// A time of zero says that the file has none. No wrong time zone puts two clocks a day apart.
bool is_dated_later(TimeMs time, TimeMs than, bool is_one_sender) {
  return than != TimeMs{} && time > than + (is_one_sender ? 0 : kWholeDayMs);
}

/// A saved file keeps its times.
bool is_time_trusted(const Services& services, const BillSender& sender) {
  return sender.is_selected || services.config.trust_bill_times;
}

/// `is_file_next`: the question is whether the file is newer, and not whether the version is.
Result<BillOrder> order_by_senders(const Services& services, const Salt& version,
                                   const fhir::Discharge& file, const BillSender& sender,
                                   bool is_file_next) {
  TRY(const auto rows, services.store.scan_of(kBillSenders, version));
  const TimeMs own = export_time(services, file);
  bool is_file_later = false;
  bool is_version_later = false;
  bool is_own = false;
  for (const auto& [key, other] : rows) {
    const bool is_one_sender = !sender.member.is_zero() && key.second == sender.member;
    is_file_later = is_file_later || is_dated_later(own, other, is_one_sender);
    is_version_later = is_version_later || is_dated_later(other, own, is_one_sender);
    is_own = is_own || (is_one_sender && sender.is_attended());
  }
  if (is_version_later) return is_file_next ? BillOrder::older : BillOrder::newer;
  if (is_file_later && !is_file_next) return BillOrder::older;
  if (is_file_later)
    return is_time_trusted(services, sender) ? BillOrder::newer : BillOrder::dated_later;
  return is_own ? BillOrder::own_file : BillOrder::unknown;
}

/// Whether the file cancels an invoice whose bare number passes `test`. A number that it issues
/// again does not show which issue was cancelled.
bool cancels_invoice(const fhir::Discharge& file, const auto& test) {
  const std::set<std::string> issued = bare_numbers(file.payload);
  return std::ranges::any_of(file.void_invoices, [&](const std::string& number) {
    const std::string bare = bare_number(number);
    return !issued.contains(bare) && test(bare);
  });
}

/// What an invoice of this version charges, in any order of its items.
StayMark invoice_charges_mark(const Services& services, const EncounterId& stay,
                              const Hash& version, const contracts::ClaimPayload& bill,
                              std::size_t index) {
  const contracts::Invoice& invoice = bill.invoices[index];
  std::string text = "invoice\n" + version.hex() + bare_number(invoice.number);
  for (const auto& amount : {invoice.total, invoice.basic_pool, invoice.serious_illness,
                             invoice.aid, invoice.other_funds}) {
    text += '\n' + std::to_string(amount.value_or(0));
  }
  std::multiset<std::string> items;
  for (const contracts::Item& item : bill.items) {
    if (item.invoice != index) continue;
    items.insert(fmt::format("\n{} {} {} {}", item.code, enum_name(item.catalogue_class),
                             item.amount.value_or(0), item.self_pay.value_or(0)));
  }
  for (const std::string& item : items) text += item;
  return {kChargesOfBills, stay, name_of(services, "", text)};
}

StayMark invoice_total_mark(const Services& services, const EncounterId& stay, const Hash& version,
                            const std::string& number, std::uint64_t total) {
  const auto fact = fmt::format("total\n{}{}\n{}", version.hex(), bare_number(number), total);
  return {kChargesOfBills, stay, name_of(services, "", fact)};
}

/// Whether the file cancels a reported invoice with another total, and so another issue of it.
bool cancels_other_issue(const Services& services, const EncounterId& stay,
                         const fhir::Discharge& file, const BillTotals& reported) {
  return !reported.bills.empty() &&
         std::ranges::any_of(cancelled_totals(file), [&](const auto& one) {
           return std::ranges::count(reported.invoices, bare_number(one.first), bare_number) > 0 &&
                  !invoice_total_mark(services, stay, reported.bills.back(), one.first, one.second)
                       .is_in(services.store);
         });
}

FileMark missing_file_mark(const Services& services, const contracts::ClaimPayload& bill,
                           const Commitment& list) {
  return file_mark(services, kFileDoubts, bill, "missing file\n" + list.hex());
}

/// Whether the content of the file shows that it follows the reported version.
bool follows_version(const Services& services, const ReportedStays& reported,
                     const fhir::Discharge& file, const EarlierReport& report,
                     const BillTotals& totals) {
  const contracts::ClaimPayload& bill = file.payload;
  if (missing_file_mark(services, bill, report.state.record_list).is_in(services.store))
    return false;
  if (report.state.invoices.empty()) {
    // `counter reverse` names no invoice, so it may also mean a bill that is still on its way.
    return bill.invoices.empty() ||
           (totals.bills.size() > 1 && cancels_invoice(file, [&](const std::string& bare) {
              return is_invoice_cancelled(services, bill, bare) &&
                     reported.has_invoice(totals.bills[totals.bills.size() - 2], bare);
            }));
  }
  const auto is_reported = [&](const std::string& bare) {
    return std::ranges::count(totals.invoices, bare, bare_number) > 0;
  };
  if (changes_invoice(services, report.encounter, bill, totals) ||
      cancels_other_issue(services, report.encounter, file, totals))
    return false;
  if (cancels_invoice(file, is_reported)) return true;
  if (!totals.is_interim || bill.invoices.empty()) return false;
  const auto times = reported.facts_of_report(report.encounter, report.state).times;
  return times && follows_interim(bill.details.is_interim, bill.discharged, times->discharged);
}

/// A lost disk may have had a newer file or a cancellation of each stay that had ended by then.
Result<BillOrder> order_after_loss(const Services& services, const fhir::Discharge& file,
                                   const BillSender& sender) {
  TRY(const TimeMs lost, last_loss(services.store));
  if (file.payload.discharged >= lost ||
      is_exported_since(services, export_time(services, file), lost)) {
    return BillOrder::newer;
  }
  return sender.is_attended() ? BillOrder::own_file : BillOrder::unknown;
}

/// A bill that was lost with a disk must come again. The decisions on it show only its open amount.
Result<BillOrder> order_of_lost_bill(const Services& services, const fhir::Discharge& file,
                                     const BillSender& sender,
                                     const contracts::EncounterState& stay) {
  if (stay.invoices.empty())
    return file.payload.invoices.empty() ? BillOrder::newer : BillOrder::unknown;
  const std::uint64_t open = bill_versions(services, stay).back().open;
  if (open == 0 || open != amounts_of(file.payload).open) return BillOrder::unknown;
  return order_after_loss(services, file, sender);
}

/// A stay's number has many spellings, and a stay many numbers. The person and the first or last
/// day name it in every file. `by_calls`: a file of national calls has cancelled it.
std::vector<Salt> keys_of_cancelled_days(const Services& services,
                                         const contracts::ClaimPayload& bill, bool by_calls) {
  std::string of = vault::normalize_person_id(bill.person.value) + (by_calls ? "\ncalls" : "");
  // An outpatient can have several visits on one day.
  if (bill.details.kind != contracts::ReportKind::inpatient_discharge)
    of += fmt::format("\n{} {}", enum_name(bill.details.kind), bill.admitted.value);
  return {name_of(services, "", fmt::format("cancelled from {}\n{}", bill.admitted_day, of)),
          name_of(services, "", fmt::format("cancelled to {}\n{}", bill.discharged_day, of))};
}

Salt unread_file_key(const Services& services, const std::string& number, std::uint32_t first_day,
                     bool cancels) {
  return name_of(services, number,
                 fmt::format("unread {} from {}", cancels ? "cancellation" : "bill", first_day));
}

/// The bills of a stay whose requests have failed. While they are all equal, that bill is only a
/// retry when it comes again.
struct FailedBills {
  Salt senders;  ///< key of kBillSenders
  FileMark has_bill;
  FileMark has_several;
};

std::vector<FailedBills> failed_bills_of(const Services& services,
                                         const contracts::ClaimPayload& bill) {
  std::vector<std::string> numbers{bill.encounter_number};
  if (bill.details.kind == contracts::ReportKind::inpatient_discharge)
    numbers.push_back(patient_as_number(bill.person.value));
  const std::string hash = hashes_of(bill).bill.hex();
  std::vector<FailedBills> out;
  for (const std::string& number : numbers) {
    const auto name = [&](std::string_view what) {
      return name_of(services, number, fmt::format("failed from {}\n{}", bill.admitted_day, what));
    };
    out.push_back({name("senders"), file_mark(services, kFileDoubts, bill, number, name(hash)),
                   file_mark(services, kFileDoubts, bill, number, name("several"))});
  }
  return out;
}

/// A first bill is most often the repair of a refused one, but it may also be its delayed original.
/// So only its time stops it, and without one a clerk checks it.
Result<BillOrder> order_after_refusal(const Services& services, const fhir::Discharge& file,
                                      const BillSender& sender) {
  BillOrder out = BillOrder::newer;
  const contracts::ClaimPayload& bill = file.payload;
  std::vector<Salt> keys{
      refusal_key(services, bill), unread_file_key(services, bill.encounter_number, 0, false),
      unread_file_key(services, bill.encounter_number, bill.admitted_day, false),
      unread_file_key(services, patient_as_number(bill.person.value), bill.admitted_day, false),
      unread_file_key(services, patient_as_number(bill.person.value), 0, false)};
  if (!file.calls.empty()) keys.clear();  // the gate compares the calls that it has seen
  for (const FailedBills& failed : failed_bills_of(services, bill)) {
    if (!failed.has_bill.is_in(services.store) || failed.has_several.is_in(services.store))
      keys.push_back(failed.senders);
  }
  for (const Salt& key : keys) {
    TRY(const auto senders, services.store.scan_of(kBillSenders, key, 1));
    if (senders.empty()) continue;
    TRY(const BillOrder order,
        order_by_senders(services, key, file, sender, /*is_file_next=*/true));
    if (order == BillOrder::older) return order;
    out = std::max(out, std::min(order, BillOrder::own_file));
  }
  return out;
}

/// The keys of kBillSenders under which a cancellation of the file's stay may be kept.
std::vector<Salt> keys_of_cancellations(const Services& services, const ReportedStays& reported,
                                        const fhir::Discharge& file) {
  const contracts::ClaimPayload& bill = file.payload;
  std::vector<Salt> out = keys_of_cancelled_days(services, bill, /*by_calls=*/false);
  if (file.void_invoices.empty()) {
    for (const std::uint32_t day : {0U, bill.admitted_day})
      out.push_back(unread_file_key(services, bill.encounter_number, day, /*cancels=*/true));
  }
  // Calls have their own check against other calls.
  if (!file.calls.empty()) return out;
  std::ranges::copy(keys_of_cancelled_days(services, bill, /*by_calls=*/true),
                    std::back_inserter(out));
  if (reported.cancelled_at(bill, ReportedStays::kForEver) != TimeMs{})
    out.push_back(cancellation_key(services, bill));
  return out;
}

/// For a stay without a report.
Result<BillOrder> order_after_cancellation(const Services& services, const ReportedStays& reported,
                                           const fhir::Discharge& file, const BillSender& sender) {
  const contracts::ClaimPayload& bill = file.payload;
  const auto is_cancelled = [&](const std::string& bare) {
    return is_invoice_cancelled(services, bill, bare);
  };
  if (bill.invoices.empty()) return BillOrder::newer;
  TRY(BillOrder out, order_after_loss(services, file, sender));
  TRY(const BillOrder after_refusal, order_after_refusal(services, file, sender));
  out = std::max(out, after_refusal);
  if (cancels_invoice(file, is_cancelled) &&
      !missing_file_mark(services, bill, Commitment{}).is_in(services.store)) {
    return out;
  }
  for (const Salt& key : keys_of_cancellations(services, reported, file)) {
    TRY(const auto senders, services.store.scan_of(kBillSenders, key, 1));
    // Release 0.3 kept a cancellation without its sender.
    if (senders.empty() && key != cancellation_key(services, bill)) continue;
    TRY(const BillOrder order,
        order_by_senders(services, key, file, sender, /*is_file_next=*/true));
    out = std::max(out, order);
  }
  return out;
}

}  // namespace

Salt senders_key(const Services& services, const Commitment& list) {
  return name_of(services, "", "senders\n" + list.hex());
}

Salt draft_senders_key(const Services& services, const std::string& draft) {
  return name_of(services, "", "senders of draft\n" + draft);
}

Salt cancellation_key(const Services& services, const contracts::ClaimPayload& bill) {
  return name_of(services, bill.encounter_number, "senders of cancellation");
}

Salt refusal_key(const Services& services, const contracts::ClaimPayload& bill) {
  return name_of(services, bill.encounter_number, "senders of refused files");
}

FileMark cancelled_invoice_mark(const Services& services, const contracts::ClaimPayload& bill,
                                const std::string& number) {
  return file_mark(services, kCancelledInvoices, bill,
                   "cancelled\n" + identifier_key(bill, bare_number(number)));
}

bool is_invoice_cancelled(const Services& services, const contracts::ClaimPayload& bill,
                          const std::string& number) {
  return cancelled_invoice_mark(services, bill, number).is_in(services.store);
}

void index_invoice_charges(const Services& services, const EncounterId& stay,
                           const contracts::ClaimPayload& bill, const Hash& version,
                           Changes& changes) {
  for (std::size_t i = 0; i < bill.invoices.size(); ++i) {
    const contracts::Invoice& one = bill.invoices[i];
    invoice_charges_mark(services, stay, version, bill, i).add_to(changes);
    invoice_total_mark(services, stay, version, one.number, one.total.value_or(0)).add_to(changes);
  }
}

bool changes_invoice(const Services& services, const EncounterId& stay,
                     const contracts::ClaimPayload& bill, const BillTotals& reported) {
  for (std::size_t i = 0; i < bill.invoices.size() && !reported.bills.empty(); ++i) {
    const std::string bare = bare_number(bill.invoices[i].number);
    if (std::ranges::count(reported.invoices, bare, bare_number) > 0 &&
        !invoice_charges_mark(services, stay, reported.bills.back(), bill, i)
             .is_in(services.store)) {
      return true;
    }
  }
  return false;
}

bool follows_interim(bool is_interim, TimeMs end, TimeMs interim_end) {
  // An interim bill may run to the end of the day on which the patient leaves.
  return end + (is_interim ? 0 : kWholeDayMs) > interim_end;
}

Result<void> note_cancellation(const Services& services, const fhir::Discharge& file,
                               const BillSender& sender) {
  if (!file.payload.invoices.empty()) return ok();
  Changes changes;
  for (const Salt& key : keys_of_cancelled_days(services, file.payload, !file.calls.empty()))
    TRY(add_sender(services, file, sender, key, changes));
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

void note_unread_file(const Services& services, const fhir::SkippedStay& stay,
                      const BillSender& sender, TimeMs exported, Changes& changes) {
  std::set<std::string> numbers(stay.identifiers.begin(), stay.identifiers.end());
  if (!stay.encounter_number.empty()) numbers = {stay.encounter_number};
  for (const std::string& number : numbers) {
    const std::pair key(unread_file_key(services, number, stay.admitted_day, stay.cancels),
                        sender.member);
    const TimeMs before = or_throw(services.store.get(kBillSenders, key)).value_or(TimeMs{});
    changes.put(kBillSenders, key, stay.cancels ? services.clock() : std::max(before, exported));
  }
}

void note_unread_patient(const Services& services, const std::vector<std::string>& persons,
                         std::uint32_t first_day, const BillSender& sender, TimeMs exported,
                         Changes& changes) {
  fhir::SkippedStay stay{.encounter_number = "", .error = {}, .admitted_day = first_day};
  std::ranges::transform(persons, std::back_inserter(stay.identifiers), patient_as_number);
  note_unread_file(services, stay, sender, exported, changes);
}

Result<void> note_failed_bill(const Services& services, const fhir::Discharge& file,
                              const BillSender& sender) {
  Changes changes;
  for (const FailedBills& failed : failed_bills_of(services, file.payload)) {
    TRY(const auto senders, services.store.scan_of(kBillSenders, failed.senders, 1));
    if (!failed.has_bill.is_in(services.store))
      (senders.empty() ? failed.has_bill : failed.has_several).add_to(changes);
    TRY(add_sender(services, file, sender, failed.senders, changes));
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

void note_missing_file(const Services& services, const ReportedStays& reported,
                       const fhir::Discharge& file, const std::optional<EarlierReport>& earlier) {
  const Commitment list = earlier ? earlier->state.record_list : Commitment{};
  const auto totals = or_throw(services.store.get(kBillTotals, list));
  const auto is_unseen = [&](const std::string& bare) {
    const auto has_it = [&](const Hash& version) { return reported.has_invoice(version, bare); };
    return !is_invoice_cancelled(services, file.payload, bare) &&
           !(totals && std::ranges::any_of(totals->bills, has_it));
  };
  if (file.calls.empty() && cancels_invoice(file, is_unseen))
    missing_file_mark(services, file.payload, list).put_in(services.store);
}

Result<BillOrder> order_of_file(const Services& services, const ReportedStays& reported,
                                const fhir::Discharge& file, const BillSender& sender,
                                const std::optional<EarlierReport>& earlier) {
  if (!earlier) return order_after_cancellation(services, reported, file, sender);
  if (earlier->bill == Hash{}) return order_of_lost_bill(services, file, sender, earlier->state);
  const Commitment& list = earlier->state.record_list;
  TRY(const bool continues, continues_calls(services, file, list));
  TRY(const auto totals, services.store.get(kBillTotals, list));
  if (continues || (totals && follows_version(services, reported, file, *earlier, *totals)))
    return BillOrder::newer;
  return order_by_senders(services, senders_key(services, list), file, sender,
                          /*is_file_next=*/true);
}

Result<BillOrder> order_of_version(const Services& services, const Salt& key,
                                   const fhir::Discharge& file, const BillSender& sender) {
  return order_by_senders(services, key, file, sender, /*is_file_next=*/false);
}

Result<void> add_sender(const Services& services, const fhir::Discharge& file,
                        const BillSender& sender, const Salt& key, Changes& changes) {
  const TimeMs time = export_time(services, file);
  TRY(const auto kept, services.store.get(kBillSenders, {key, sender.member}));
  if (!kept || *kept < time) changes.put(kBillSenders, {key, sender.member}, time);
  return ok();
}

Result<void> copy_senders(const Services& services, const Commitment& from, const Commitment& to) {
  TRY(const auto rows, services.store.scan_of(kBillSenders, senders_key(services, from)));
  for (const auto& [key, time] : rows)
    services.store.put(kBillSenders, {senders_key(services, to), key.second}, time);
  return ok();
}

}  // namespace baolian::node
