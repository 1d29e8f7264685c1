#include "node/claims/discharges/bill_gate.h"

#include <algorithm>
#include <chrono>

#include "contracts/claims/encounter_id.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/claims/discharges/bill_versions.h"
#include "node/claims/discharges/call_history.h"
#include "node/claims/discharges/claim_filer.h"
#include "node/claims/discharges/other_stays.h"
#include "node/claims/drafts/draft_conflicts.h"
#include "node/claims/duplicates/source_checks.h"
#include "node/runtime/store/bill_checks.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

constexpr auto kLockWait = std::chrono::seconds(10);
constexpr std::size_t kFaultsInMessageMax = 20;

Salt overtaken_name(const Services& services, const Hash& bill) {
  return name_of(services, "", "overtaken\n" + bill.hex());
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
  return hashes_of(bill).bill;
}

Salt charges_name(const Services& services, const Hash& version, const Hash& charges) {
  return name_of(services, "", "charges\n" + version.hex() + charges.hex());
}

Salt cancelled_invoice_name(const Services& services, const contracts::ClaimPayload& bill,
                            const std::string& bare) {
  return name_of(services, bill.encounter_number, "cancelled\n" + identifier_key(bill, bare));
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
bool has_amounts_of_unindexed(const Services& services, const BillTotals& totals,
                              const contracts::ClaimPayload& bill) {
  const claims::BillVersion own = amounts_of(bill);
  const auto has_amounts = [&](const claims::BillVersion& one) {
    return one.total == own.total && one.open == own.open;
  };
  if (has_amounts(totals.versions.back())) return false;
  auto version = totals.versions.rbegin();
  for (auto hash = totals.bills.rbegin();
       hash != totals.bills.rend() && version != totals.versions.rend(); ++hash, ++version) {
    const bool is_indexed = services.store.has(kSuperseded, charges_name(services, *hash, Hash{}));
    if (!is_indexed && has_amounts(*version)) return true;
  }
  return false;
}

/// Whether a correction has replaced these very invoices and items.
bool has_replaced_charges(const Services& services, const StayHistory& stay,
                          const contracts::ClaimPayload& bill) {
  if (!stay.totals || stay.totals->bills.empty()) return false;
  if (has_amounts_of_unindexed(services, *stay.totals, bill)) return true;
  const Hash charges = charges_hash(bill);
  const auto has_them = [&](const Hash& version) {
    return services.store.has(kSuperseded, charges_name(services, version, charges));
  };
  return !has_them(stay.totals->bills.back()) &&
         (std::ranges::any_of(stay.totals->bills, has_them) ||
          services.store.has(kSuperseded, overtaken_name(services, charges)));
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
    if (services.store.has(kSuperseded, cancelled_invoice_name(services, bill, bare))) {
      return std::optional(invoice.number);
    }
    if (!outline.numbers.contains(bare)) continue;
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
       services.store.has(kSuperseded, overtaken_name(services, hash)))) {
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

/// What suggests that the bill is not meant to replace the reported one, or to stand beside it.
Result<std::vector<BillFault>> version_faults(const Services& services,
                                              const ReportedStays& reported,
                                              const fhir::Discharge& discharge,
                                              const std::optional<EarlierReport>& earlier) {
  const contracts::ClaimPayload& bill = discharge.payload;
  std::vector<BillFault> out;
  std::optional<StayHistory> stay;
  if (earlier) {
    TRY(auto totals, services.store.get(kBillTotals, earlier->state.record_list));
    stay.emplace(StayHistory{*earlier, std::move(totals),
                             reported.facts_of_report(earlier->encounter, earlier->state)});
  } else if (const auto other = reported.find_other_person(bill)) {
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
  TRY(const SourceFindings source, check_source(services, discharge));
  if (!outdated && earlier) {
    TRY(outdated, time_fault(services, discharge, source));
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
  if (!services.rules().replays_years || bill.invoices.empty()) return std::nullopt;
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

void index_charges(const Services& services, const contracts::ClaimPayload& bill,
                   const Hash& version, Changes& changes) {
  changes.put(kSuperseded, charges_name(services, version, charges_hash(bill)), Mark());
  changes.put(kSuperseded, charges_name(services, version, Hash{}), Mark());  // it is indexed
}

Result<void> BillGate::index_once() {
  const MutexLock hold(indexing_);
  return index_earlier_invoices(services_);
}

Result<BillGate::Locked> BillGate::lock(const std::vector<fhir::Discharge>& discharges) {
  if (services_.rules().has_settlement) TRY(index_once());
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
                                           const ReportedStays::Place& place,
                                           const StaysOfFile& file) const {
  if (!services_.rules().has_settlement) return Findings{};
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
  TRY(const auto of_version, version_faults(services_, reported_, discharge, place.earlier));
  out.faults.insert(out.faults.begin(), of_version.begin(), of_version.end());
  TRY(auto of_draft, draft_fault(services_, reported_, discharge, place.earlier));
  if (of_draft) out.faults.push_back(*std::move(of_draft));
  return out;
}

Result<std::optional<BillFault>> BillGate::check_overtaken(const Locked&,
                                                           const fhir::Discharge& discharge,
                                                           const EarlierReport& newer) const {
  const contracts::ClaimPayload& bill = discharge.payload;
  TRY(const auto totals, services_.store.get(kBillTotals, newer.state.record_list));
  TRY(const auto is_older, missing_call_fault(services_, discharge));
  if (!is_older && totals && !totals->invoices.empty()) {
    const auto is_reported = [&](const std::string& number) {
      return std::ranges::count(totals->invoices, bare_number(number), bare_number) > 0;
    };
    const auto is_dropped = [&](const contracts::Invoice& one) {
      return !is_reported(one.number) &&
             !services_.store.has(kSuperseded,
                                  cancelled_invoice_name(services_, bill, bare_number(one.number)));
    };
    const auto times = reported_.facts_of_report(newer.encounter, newer.state).times;
    const bool goes_further =
        totals->is_interim && !bill.invoices.empty() &&
        (!bill.details.is_interim || (times && times->discharged < bill.discharged));
    const auto is_revived = [&](const std::string& number) {
      return is_reported(number) && !bare_numbers(bill).contains(bare_number(number));
    };
    if (goes_further || std::ranges::any_of(bill.invoices, is_dropped) ||
        std::ranges::any_of(discharge.void_invoices, is_revived)) {
      return std::optional(BillFault{
          "files_conflict",
          "a later file of this stay was reported first, and it is no correction of this one. Send "
          "the right bill again, with all its invoices",
          "该次就诊另有一份后到的文件已先行上报，且并非本账单的更正；请重新发送含全部票据的正确账"
          "单"});
    }
  }
  Changes changes;
  for (const Hash& hash : {hashes_of(bill).bill, charges_hash(bill)}) {
    changes.put(kSuperseded, overtaken_name(services_, hash), Mark());
  }
  services_.store.commit(std::move(changes));
  return std::optional<BillFault>();
}

void BillGate::keep_cancelled(const Locked&, const fhir::Discharge& cancellation) const {
  // After an error the drafts stay, and a clerk discards them.
  (void)end_succeeded_drafts(services_, cancellation);
  // The calls show an older file, and the next settlement may have the same invoice number.
  if (!cancellation.calls.empty()) return;
  Changes changes;
  for (const std::string& number : cancellation.void_invoices) {
    const auto is_issued_again = [&](const contracts::Invoice& one) {
      return bare_number(one.number) == bare_number(number);
    };
    if (std::ranges::any_of(cancellation.payload.invoices, is_issued_again)) continue;
    changes.put(kSuperseded,
                cancelled_invoice_name(services_, cancellation.payload, bare_number(number)),
                Mark());
  }
  if (changes.size() > 0) services_.store.commit(std::move(changes));
}

}  // namespace baolian::node
