#include "node/claims/hospital/discharges/bill_gate.h"

#include <algorithm>
#include <chrono>

#include "contracts/claims/encounter_id.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/call_history.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/claims/hospital/discharges/other_stays.h"
#include "node/claims/hospital/drafts/draft_conflicts.h"
#include "node/claims/hospital/duplicates/bill_order.h"
#include "node/claims/hospital/duplicates/check_marks.h"
#include "node/claims/hospital/duplicates/source_checks.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

constexpr auto kLockWait = std::chrono::seconds(10);
constexpr std::size_t kFaultsInMessageMax = 20;

StayMark overtaken_mark(const Services& services, const EncounterId& stay, const Hash& bill) {
  return {kChargesOfBills, stay, name_of(services, "", "overtaken\n" + bill.hex())};
}

/// A system that exports an old bill again may add today's department, times or diagnoses.
Hash charges_hash(contracts::ClaimPayload bill) {
  bill.admitted = bill.discharged = TimeMs{};
  bill.department.clear();
  bill.diagnoses.clear();
  bill.details = {};
  for (contracts::Item& item : bill.items) {
    if (!item.code.empty()) item.name.clear();
    item.prescriber.clear();
  }
  return hashes_of(with_computed_rest(std::move(bill))).bill;
}

StayMark charges_mark(const Services& services, const EncounterId& stay, const Hash& version,
                      const Hash& charges) {
  return {kChargesOfBills, stay,
          name_of(services, "", "charges\n" + version.hex() + charges.hex())};
}

/// Some file has cancelled the invoice. That stops a bill, and lets none pass. The file may have
/// had another person, or another of the stay's identifiers, so there is a row for each.
FileMark seen_cancelled_of_stay(const Services& services, const contracts::ClaimPayload& bill,
                                const std::string& bare) {
  return file_mark(services, kCancelledInvoices, bill, "seen cancelled\n" + bare);
}

FileMark seen_cancelled_of_person(const Services& services, const contracts::ClaimPayload& bill,
                                  const std::string& bare) {
  const std::string person = vault::normalize_person_id(bill.person.value);
  return file_mark(services, kCancelledInvoices, bill, patient_as_number(person),
                   name_of(services, "", "seen cancelled\n" + bare + '\n' + person));
}

void mark_cancelled(const Services& services, const fhir::Discharge& file, bool is_accepted) {
  // The calls show an older file, and the next settlement may have the same invoice number.
  if (!file.calls.empty()) return;
  const contracts::ClaimPayload& bill = file.payload;
  const std::set<std::string> issued = bare_numbers(bill);
  Changes changes;
  for (const std::string& number : file.void_invoices) {
    const std::string bare = bare_number(number);
    if (issued.contains(bare)) continue;
    const FileMark of_stay = is_accepted ? cancelled_invoice_mark(services, bill, bare)
                                         : seen_cancelled_of_stay(services, bill, bare);
    for (const FileMark& mark : {of_stay, seen_cancelled_of_person(services, bill, bare)}) {
      if (!mark.is_in(services.store)) mark.add_to(changes);
    }
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
}

/// The stay that a bill is to replace, with what this node knows of its versions.
struct StayHistory {
  const EarlierReport& report;
  std::optional<BillTotals> totals;
  StayFacts facts;
};

bool is_earlier_version(const StayHistory& stay, const contracts::ClaimPayload& bill,
                        const Hash& hash) {
  if (!stay.totals) return false;
  if (std::ranges::count(stay.totals->bills, hash) > 0) return true;
  // Each interim bill goes further than the one before it.
  return bill.details.is_interim && stay.totals->is_interim && stay.facts.times &&
         bill.discharged < stay.facts.times->discharged;
}

/// Released programs kept no charges of a version, so its amounts stand for them.
bool has_amounts_of_unindexed(const Services& services, const EncounterId& stay,
                              const BillTotals& totals, const contracts::ClaimPayload& bill) {
  const claims::BillVersion own = amounts_of(bill);
  const auto has_amounts = [&](const claims::BillVersion& one) {
    return one.total == own.total && one.open == own.open;
  };
  if (has_amounts(totals.versions.back())) return false;
  auto version = totals.versions.rbegin();
  for (auto hash = totals.bills.rbegin();
       hash != totals.bills.rend() && version != totals.versions.rend(); ++hash, ++version) {
    const bool is_indexed = charges_mark(services, stay, *hash, Hash{}).is_in(services.store);
    if (!is_indexed && has_amounts(*version)) return true;
  }
  return false;
}

/// Whether a correction has replaced these very invoices and items.
bool has_replaced_charges(const Services& services, const StayHistory& stay,
                          const contracts::ClaimPayload& bill) {
  if (!stay.totals || stay.totals->bills.empty()) return false;
  const EncounterId& id = stay.report.encounter;
  if (has_amounts_of_unindexed(services, id, *stay.totals, bill)) return true;
  const Hash charges = charges_hash(bill);
  const auto has_them = [&](const Hash& version) {
    return charges_mark(services, id, version, charges).is_in(services.store);
  };
  return !has_them(stay.totals->bills.back()) &&
         (std::ranges::any_of(stay.totals->bills, has_them) ||
          overtaken_mark(services, id, charges).is_in(services.store));
}

/// Whether the bill may be a version that the chain has had and that this node does not know. The
/// only version of a stay cannot be outdated, and is recognised by its amount afterwards.
bool may_be_lost_version(const StayHistory& stay, const contracts::ClaimPayload& bill) {
  const std::size_t known = stay.totals ? stay.totals->bills.size() : 0;
  const std::size_t versions = stay.report.state.payload.version;
  if (versions > known + 1) return !bill.invoices.empty() || !stay.report.state.invoices.empty();
  if (versions <= known || !stay.totals || bill.invoices.empty()) return false;
  const std::uint64_t open = amounts_of(bill).open;
  return open == stay.totals->versions.front().open && open != stay.totals->versions.back().open;
}

/// Whether an earlier version of this stay of the person has the invoice, and the newest has not.
Result<bool> has_given_up(const Services& services, const ReportedStays& reported,
                          const EncounterId& id, const std::string& person,
                          const std::string& bare) {
  const auto stay = contracts::find_encounter(services.state(), id);
  if (!stay || stay->reporter != services.self) return false;
  TRY(const auto totals, services.store.get(kBillTotals, stay->record_list));
  if (!totals || totals->bills.empty() || reported.facts_of_report(id, *stay).person != person) {
    return false;
  }
  const auto has_it = [&](const Hash& version) { return reported.has_invoice(version, bare); };
  return std::ranges::any_of(totals->bills, has_it) &&
         (stay->invoices.empty() || !has_it(totals->bills.back()));
}

/// The first invoice of the bill that was cancelled, replaced or reversed, under whatever stay
/// number. One that the reported bill has does not count: a person has accepted it.
Result<std::optional<std::string>> reversed_invoice(const Services& services,
                                                    const ReportedStays& reported,
                                                    const std::optional<StayHistory>& stay,
                                                    const fhir::Discharge& discharge) {
  const contracts::ClaimPayload& bill = discharge.payload;
  const StayFacts outline = outline_of(services, bill, discharge.numbered_by_id);
  const bool is_reported = stay && !stay->report.state.invoices.empty();
  for (const contracts::Invoice& invoice : bill.invoices) {
    const std::string bare = bare_number(invoice.number);
    if (is_reported && (!stay->facts.bill || reported.has_invoice(*stay->facts.bill, bare))) {
      continue;
    }
    if (is_invoice_cancelled(services, bill, invoice.number) ||
        seen_cancelled_of_stay(services, bill, bare).is_in(services.store)) {
      return std::optional(invoice.number);
    }
    if (!outline.numbers.contains(bare)) continue;
    if (seen_cancelled_of_person(services, bill, bare).is_in(services.store)) {
      return std::optional(invoice.number);
    }
    TRY(std::set<EncounterId> stays, stays_of_invoice(services, bare));
    if (stay) stays.insert(stay->report.encounter);
    for (const EncounterId& id : stays) {
      TRY(const bool is_given_up, has_given_up(services, reported, id, outline.person, bare));
      if (is_given_up) return std::optional(invoice.number);
    }
  }
  return std::optional<std::string>();
}

BillFault earlier_version_fault() {
  return {"earlier_version",
          "this is an earlier version of the bill, and it was corrected or reversed",
          "这是该账单的旧版本，此后已被更正或冲红"};
}

BillFault overlap_fault(const std::string& a, const std::string& b) {
  return {"invoices_overlap",
          "invoices " + a + " and " + b +
              " seem to bill the same items. If one replaces the other, send only the valid one",
          "票据 " + a + " 与 " + b + " 的明细可能重复；如系重开票据，请只发送有效的一张"};
}

/// The best reason to think that a newer file has replaced this one.
std::optional<BillFault> outdated_fault(const Services& services,
                                        const std::optional<StayHistory>& stay,
                                        const fhir::Discharge& discharge,
                                        const std::optional<std::string>& reversed) {
  const contracts::ClaimPayload& bill = discharge.payload;
  const Hash hash = hashes_of(bill).bill;
  // All reversals of a stay have one hash.
  const bool is_reversal = bill.invoices.empty();
  if (stay && !is_reversal &&
      (is_earlier_version(*stay, bill, hash) ||
       (!reversed && has_replaced_charges(services, *stay, bill)) ||
       overtaken_mark(services, stay->report.encounter, hash).is_in(services.store))) {
    return earlier_version_fault();
  }
  if (stay && stay->totals && !is_reversal && bill.details.is_interim &&
      !stay->totals->is_interim && stay->totals->versions.back().total > 0) {
    return BillFault{"interim_after_final",
                     "this is an interim bill, and the final bill is reported",
                     "这是中途结算账单，而出院结算账单已经上报"};
  }
  if (reversed) {
    return BillFault{"invoice_reversed", "invoice " + *reversed + " of this bill was reversed",
                     "该账单的票据 " + *reversed + " 已冲红或作废"};
  }
  if (!stay || !may_be_lost_version(*stay, bill)) return std::nullopt;
  return BillFault{
      "versions_unknown",
      "this stay was corrected or reversed, and this node lacks its earlier bills, as "
      "after a restore. Check that this file is the newest version",
      "该次就诊曾被更正或冲红，而本节点缺少此前的账单（如从备份恢复后）；请核实此文件是"
      "否为最新版本"};
}

/// Why the file's own times do not show that it may replace the reported bill.
Result<std::optional<BillFault>> time_fault(const Services& services,
                                            const fhir::Discharge& discharge,
                                            const SourceFindings& source) {
  if (source.is_older && source.follows_wrong_clock) {
    return std::optional(BillFault{
        "time_in_future",
        "the file of the reported bill was dated in the future, so the times do not show which "
        "bill is newer. Check that this is the newest one",
        "已上报账单的文件时间晚于其送达时间，无法按时间判断哪份账单更新；请核实本账单是否为最新版"
        "本"});
  }
  if (source.is_older) {
    return std::optional(BillFault{
        "earlier_version",
        "by its timestamp, lastUpdated or invoice date, this file is older than the reported bill",
        "按文件中的导出、更新或开票时间，该账单早于已上报的账单"});
  }
  TRY(const bool is_future, note_future_times(services, discharge));
  if (!is_future) return std::optional<BillFault>();
  return std::optional(BillFault{
      "time_in_future",
      "this file's timestamp, lastUpdated or invoice date was in the future when it arrived, so it "
      "may be older than the reported bill. Check that it is the newest bill, and correct the "
      "clock or time zone of its system",
      "文件中的导出、更新或开票时间晚于送达时间，无法判断其是否为最新账单；请核实账单，并校准来源系"
      "统的时钟和时区"});
}

BillFault order_unknown_fault() {
  return {
      "order_unknown",
      "this stay has another bill or a cancellation, or a restore may have lost one, and nothing "
      "shows that this file is newer: it replaces none of those invoices, and has no later "
      "timestamp from the same sender. Compare it with the billing system, and confirm it only if "
      "it is the newest",
      "本次就诊已有其他账单或冲红记录（或从备份恢复时可能丢失了此类记录），"
      "而该文件既未注明替换原票据，也没有同一发送方更晚的导出时间，"
      "无法判断先后；请与收费系统核对，确认是最新账单后再上报"};
}

BillFault files_conflict_fault() {
  return {"files_conflict",
          "a later file of this stay was taken first, and does not show that it replaces this "
          "one. Send the right bill again, with all its invoices",
          "该次就诊另有一份后到的文件已先行处理，但无法确认其取代本账单；请重新发送含全部票据的正确"
          "账单"};
}

/// Otherwise the sender gets a warning, as released programs gave it.
bool needs_known_order(const Services& services, const BillSender& sender) {
  return needs_present_state(services) || (sender.was_queued && !services.config.region_office);
}

Result<std::optional<BillFault>> order_fault(const Services& services, const fhir::Discharge& file,
                                             const BillSender& sender, BillOrder order) {
  TRY(const BillOrder of_refused,
      order_of_version(services, refusal_key(services, file.payload), file, sender));
  if (of_refused == BillOrder::newer) {
    return std::optional(BillFault{
        "earlier_version",
        "by its timestamp, this file is older than one of this stay that was refused for its "
        "faults. Correct or confirm that one",
        "按导出时间，该文件早于本次就诊另一份因存在问题而被拒收的文件；请更正或确认那份文件"});
  }
  if (order == BillOrder::older) {
    return std::optional(BillFault{
        "earlier_version",
        "by its timestamp, this file is older than another bill or a cancellation of this stay",
        "按导出时间，该文件早于本次就诊的另一份账单或冲红记录"});
  }
  if (order != BillOrder::unknown || !needs_known_order(services, sender))
    return std::optional<BillFault>();
  return std::optional(order_unknown_fault());
}

/// For a version that arrived after the file, if their invoices do not show their order.
Result<bool> is_sent_as_newer(const Services& services, const Salt& version,
                              const fhir::Discharge& file, const BillSender& sender) {
  TRY(const SourceFindings source, check_source(services, file));
  TRY(const BillOrder order, order_of_version(services, version, file, sender));
  return !source.is_newer && order != BillOrder::older &&
         (order != BillOrder::unknown || !needs_known_order(services, sender));
}

/// Whether the reported reversal, which arrived after the file, covers it.
Result<bool> reverses_overtaken(const Services& services, const ReportedStays& reported,
                                const StayHistory& stay, const fhir::Discharge& file,
                                const BillSender& sender) {
  const auto is_covered = [&](const contracts::Invoice& one) {
    const auto has_it = [&](const Hash& version) {
      return reported.has_invoice(version, bare_number(one.number));
    };
    return is_invoice_cancelled(services, file.payload, one.number) ||
           std::ranges::any_of(stay.totals->bills, has_it);
  };
  if (std::ranges::all_of(file.payload.invoices, is_covered)) return true;
  return is_sent_as_newer(services, senders_key(services, stay.report.state.record_list), file,
                          sender);
}

/// Whether the reported bill, which arrived after the file, would have passed as its correction.
Result<bool> corrects_overtaken(const Services& services, const StayHistory& stay,
                                const fhir::Discharge& file, const BillSender& sender) {
  const contracts::ClaimPayload& bill = file.payload;
  const BillTotals& totals = *stay.totals;
  const auto& times = stay.facts.times;
  const auto is_reported = [&](const std::string& number) {
    return std::ranges::count(totals.invoices, bare_number(number), bare_number) > 0;
  };
  const auto is_replaced = [&](const std::string& number) {
    return !is_reported(number) && is_invoice_cancelled(services, bill, number);
  };
  const auto is_dropped = [&](const std::string& number) {
    return !is_reported(number) && !is_replaced(number);
  };
  const auto is_revived = [&](const std::string& number) {
    return is_reported(number) && !bare_numbers(bill).contains(bare_number(number));
  };
  const bool goes_further =
      totals.is_interim && !bill.invoices.empty() &&
      (!bill.details.is_interim || (times && times->discharged < bill.discharged));
  if (goes_further || std::ranges::any_of(bill.invoices, is_dropped, &contracts::Invoice::number) ||
      std::ranges::any_of(file.void_invoices, is_revived)) {
    return false;
  }
  const bool is_continued = bill.details.is_interim && times &&
                            follows_interim(totals.is_interim, times->discharged, bill.discharged);
  const bool is_cancelled =
      bill.invoices.empty()
          ? std::ranges::all_of(file.void_invoices, is_replaced)
          : std::ranges::any_of(bill.invoices, is_replaced, &contracts::Invoice::number);
  if (std::ranges::count(totals.bills, hashes_of(bill).bill) > 0 ||
      ((is_continued || is_cancelled) &&
       !changes_invoice(services, stay.report.encounter, bill, totals))) {
    return true;
  }
  return is_sent_as_newer(services, senders_key(services, stay.report.state.record_list), file,
                          sender);
}

/// What suggests that the bill is not meant to replace the reported one, or to stand beside it.
Result<std::vector<BillFault>> version_faults(const Services& services,
                                              const ReportedStays& reported,
                                              const fhir::Discharge& discharge,
                                              const BillSender& sender,
                                              const std::optional<EarlierReport>& earlier,
                                              BillGate::Findings& found) {
  TRY(const BillOrder order, order_of_file(services, reported, discharge, sender, earlier));
  found.may_be_older = order != BillOrder::newer || discharge.lacks_end_mark;
  const contracts::ClaimPayload& bill = discharge.payload;
  std::vector<BillFault> out;
  std::optional<StayHistory> stay;
  if (earlier) {
    TRY(auto totals, services.store.get(kBillTotals, earlier->state.record_list));
    stay.emplace(StayHistory{*earlier, std::move(totals),
                             reported.facts_of_report(earlier->encounter, earlier->state)});
  } else if (const auto other = reported.find_other_person(bill);
             other && !discharge.is_numbered_by_id) {
    out.push_back({"number_of_other_person", wrong_person_advice(*other),
                   "他人在同一期间已使用该住院号；如系身份录入错误，请先按“身份有误”将该账单冲红"});
  }
  if (stay && stay->totals && earlier->state.invoices.empty() && !bill.invoices.empty()) {
    TRY(const auto later,
        ClaimantIndex(services.store).later_persons(earlier->state.payload.record));
    if (!later.empty() || is_of_wrong_person(services, earlier->state)) {
      out.push_back({"given_to_other_person",
                     "this stay was corrected to another person; reverse that person's stay first "
                     "('baolian counter reverse --wrong-person'), or both are paid",
                     "该次就诊已更正为他人；请先将他人的账单冲红，否则会重复赔付"});
    }
  }
  TRY(auto outdated, missing_call_fault(services, discharge));
  TRY(const bool is_newer,
      continues_calls(services, discharge, earlier ? earlier->state.record_list : Commitment{}));
  if (!outdated && !is_newer) {
    TRY(const auto reversed, reversed_invoice(services, reported, stay, discharge));
    outdated = outdated_fault(services, stay, discharge, reversed);
  }
  if (!outdated && earlier) {
    TRY(const bool is_replaced,
        are_calls_replaced(services, discharge, earlier->state.record_list));
    if (is_replaced) outdated = earlier_version_fault();
  }
  // Times alone do not prove it, because a clock can be slow. Nor do old amounts alone, because a
  // correction can be taken back.
  found.is_outdated = outdated && outdated->code != "versions_unknown" &&
                      order > BillOrder::dated_later &&
                      (outdated->code != "earlier_version" || !discharge.calls.empty() ||
                       order == BillOrder::older || sender.is_attended());
  TRY(const SourceFindings source, check_source(services, discharge));
  if (!outdated && earlier) {
    TRY(outdated, time_fault(services, discharge, source));
  }
  if (!outdated) {
    TRY(outdated, order_fault(services, discharge, sender, order));
  }
  if (outdated) out.push_back(*std::move(outdated));
  if (source.overlap) out.push_back(overlap_fault(source.overlap->first, source.overlap->second));
  if (source.contradicts_number) {
    out.push_back({"birth_date_differs",
                   "the patient's birthDate is not that of the ID number; check the identity",
                   "患者出生日期与证件号码不符；请核实患者身份"});
  }
  if (!stay || !stay->totals) return out;
  for (const std::string& number : dropped_invoices(*stay->totals, discharge)) {
    out.push_back(
        {"invoice_missing",
         "invoice " + number + " of the reported bill is missing, so it would count as reversed",
         "缺少已上报的票据 " + number + "，上报后该票据将视为已冲红"});
  }
  return out;
}

}  // namespace

std::string faults_message(const std::vector<BillFault>& faults) {
  std::string text =
      "nothing was reported. Correct the bill, or report it as it is with --anyway (anyway=1). "
      "Faults:";
  for (std::size_t i = 0; i < std::min(faults.size(), kFaultsInMessageMax); ++i) {
    text += " (" + std::to_string(i + 1) + ") " + faults[i].text + ".";
  }
  if (faults.size() > kFaultsInMessageMax) {
    text += " A preview lists " + std::to_string(faults.size() - kFaultsInMessageMax) + " more.";
  }
  return text;
}

std::optional<BillFault> death_fault(const Services& services,
                                     const contracts::ClaimPayload& bill) {
  if (bill.invoices.empty()) return std::nullopt;
  UnfiledEncounter stay;
  stay.person = vault::normalize_person_id(bill.person.value);
  stay.admitted_day = bill.admitted_day;
  stay.discharged_day = bill.discharged_day;
  if (policies_ended_by_death(services, stay).empty()) return std::nullopt;
  return BillFault{"possible_death",
                   "by an insurer's record, this person may have died before the discharge; check "
                   "the patient's identity and the days of the stay",
                   "据保险公司登记，该被保险人可能在出院日前已身故；请核实患者身份和就诊日期"};
}

BillFault may_be_older_note(const fhir::Discharge& file) {
  if (file.lacks_end_mark) {
    return {
        "may_be_older",
        "this bill came as NDJSON with no end mark that fits. Check that it is whole and the "
        "newest",
        "本账单所在的 NDJSON 文件没有与内容相符的结束标记；请核对本次账单是否完整、是否为最新版本"};
  }
  return {"may_be_older",
          "no trusted timestamp shows that this file is the newest of its stay, so check that it "
          "is the right one",
          "文件中没有可据以判断先后的可靠时间，请核对本次账单是否为最新版本"};
}

void index_charges(const Services& services, const EncounterId& stay,
                   const contracts::ClaimPayload& bill, const Hash& version, Changes& changes) {
  charges_mark(services, stay, version, charges_hash(bill)).add_to(changes);
  charges_mark(services, stay, version, Hash{}).add_to(changes);  // it is indexed
  index_invoice_charges(services, stay, bill, version, changes);
}

Result<void> BillGate::index_once() {
  const MutexLock hold(indexing_);
  return index_earlier_invoices(services_);
}

Result<BillGate::Locked> BillGate::lock(const std::vector<fhir::Discharge>& discharges) {
  TRY(index_once());
  std::set<Hash> keys;
  const auto add = [&](const char* kind, const std::string& value) {
    keys.insert(crypto::sha256(as_bytes(kind + value)));
  };
  for (const fhir::Discharge& discharge : discharges) {
    const contracts::ClaimPayload& bill = discharge.payload;
    const StayFacts outline = outline_of(services_, bill, discharge.numbered_by_id);
    add("person ", outline.person);
    // A bill may give a stay or an invoice to another person.
    add("stay ", normalized(bill.encounter_number));
    for (const std::string& number : outline.numbers) add("invoice ", number);
    for (const InvoiceTag& tag : coded_invoices(services_, bill)) add("tag ", tag.hex());
    // A correction of the original must not free its invoices for the copy.
    if (const auto original = reported_.find_copy(bill, hashes_of(bill).stripped, {}, {})) {
      add("stay ", normalized(*original));
    }
  }
  return locks_.lock(std::move(keys), kLockWait,
                     "another request reports a bill of the same person, stay or invoice, and "
                     "waits for the network");
}

Result<BillGate::Findings> BillGate::check(const Locked&, const fhir::Discharge& discharge,
                                           const BillSender& sender,
                                           const ReportedStays::Place& place,
                                           const StaysOfFile& file) const {
  TRY(Findings out, compare_with_other_stays(services_, reported_, discharge, place, file));
  if (auto fault = place.earlier ? std::nullopt : death_fault(services_, discharge.payload))
    out.faults.push_back(*std::move(fault));
  if (!out.faults.empty()) {
    // A bill that is rejected in any case gets that answer, which does not offer `anyway`.
    const contracts::ClaimPayload& bill = discharge.payload;
    const EncounterId own = contracts::encounter_id(services_.self, place.tag);
    if (out.original || reported_.find_copy(bill, hashes_of(bill).stripped, own, file) ||
        is_invoice_taken(services_, reported_, discharge, own, file)) {
      out.faults.clear();
    }
  }
  TRY(const auto of_version,
      version_faults(services_, reported_, discharge, sender, place.earlier, out));
  out.may_be_older = out.may_be_older && of_version.empty();
  out.faults.insert(out.faults.begin(), of_version.begin(), of_version.end());
  TRY(auto of_draft, draft_fault(services_, reported_, discharge, place.earlier));
  if (of_draft) out.faults.push_back(*std::move(of_draft));
  return out;
}

Result<std::optional<BillFault>> BillGate::check_overtaken(const Locked&,
                                                           const fhir::Discharge& discharge,
                                                           const BillSender& sender,
                                                           const EarlierReport& newer) const {
  const contracts::ClaimPayload& bill = discharge.payload;
  TRY(const auto totals, services_.store.get(kBillTotals, newer.state.record_list));
  TRY(const auto is_older, missing_call_fault(services_, discharge));
  if (!is_older && totals) {
    const StayHistory stay{newer, totals, reported_.facts_of_report(newer.encounter, newer.state)};
    TRY(const bool is_replaced,
        totals->invoices.empty() ? reverses_overtaken(services_, reported_, stay, discharge, sender)
                                 : corrects_overtaken(services_, stay, discharge, sender));
    if (!is_replaced) return std::optional(files_conflict_fault());
  }
  Changes changes;
  for (const Hash& hash : {hashes_of(bill).bill, charges_hash(bill)}) {
    overtaken_mark(services_, newer.encounter, hash).add_to(changes);
  }
  services_.store.commit(std::move(changes));
  return std::optional<BillFault>();
}

Result<std::optional<BillFault>> BillGate::check_cancelled(const Locked&,
                                                           const fhir::Discharge& discharge,
                                                           const BillSender& sender) const {
  const contracts::ClaimPayload& bill = discharge.payload;
  const auto is_cancelled = [&](const contracts::Invoice& one) {
    return is_invoice_cancelled(services_, bill, one.number);
  };
  if (std::ranges::all_of(bill.invoices, is_cancelled)) return std::optional<BillFault>();
  TRY(const bool is_covered,
      is_sent_as_newer(services_, cancellation_key(services_, bill), discharge, sender));
  return is_covered ? std::nullopt : std::optional(files_conflict_fault());
}

void BillGate::keep_cancelled(const Locked&, const fhir::Discharge& cancellation) const {
  // After an error the drafts stay, and a clerk discards them.
  (void)end_succeeded_drafts(services_, cancellation);
  mark_cancelled(services_, cancellation, /*is_accepted=*/true);
}

Result<void> BillGate::keep_refused(const Locked&, const fhir::Discharge& refused,
                                    const BillSender& sender) const {
  mark_cancelled(services_, refused, /*is_accepted=*/false);
  // A time in the future would stop the right files that follow.
  if (export_time(services_, refused) > services_.clock()) return ok();
  Changes changes;
  TRY(add_sender(services_, refused, sender, refusal_key(services_, refused.payload), changes));
  if (const auto& bill = refused.payload;
      bill.details.kind == contracts::ReportKind::inpatient_discharge) {
    note_unread_patient(services_, {bill.person.value}, bill.admitted_day, sender,
                        export_time(services_, refused), changes);
  }
  if (changes.size() > 0) services_.store.commit(std::move(changes));
  return ok();
}

}  // namespace baolian::node
