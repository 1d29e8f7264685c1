#include "node/claims/hospital/discharges/bill_gate.h"

#include <algorithm>
#include <chrono>

#include "contracts/claims/encounter_id.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/other_stays.h"
#include "node/claims/hospital/duplicates/source_checks.h"
#include "node/claims/hospital/inbox/earlier_versions.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/persons/correspondence/patient_names.h"

namespace baolian::node {
namespace {

constexpr auto kLockWait = std::chrono::seconds(10);
constexpr std::size_t kFaultsInMessageMax = 20;

constexpr const char* kStayIsBusy =
    "another request reports a bill of the same person, stay or invoice, and waits for the network";

Hash lock_key(const char* kind, const std::string& value) {
  return crypto::digest(as_bytes(kind + value));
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

/// The first invoice of the bill that another stay of the person has cancelled, replaced or
/// reversed. One that the reported bill has does not count: a person has accepted it.
Result<std::optional<std::string>> reversed_invoice(const Services& services,
                                                    const ReportedStays& reported,
                                                    const ReportedStays::Place& place,
                                                    const fhir::Discharge& discharge) {
  const contracts::ClaimPayload& bill = discharge.payload;
  const StayFacts outline = outline_of(services, bill, discharge.numbered_by_id);
  const std::optional<EarlierReport>& earlier = place.earlier;
  for (const contracts::Invoice& invoice : bill.invoices) {
    const std::string bare = bare_number(invoice.number);
    if (!outline.numbers.contains(bare) ||
        (earlier && earlier->bill && reported.has_invoice(*earlier->bill, bare))) {
      continue;
    }
    if (was_seen_cancelled(services, bill, bare)) return std::optional(invoice.number);
    const auto cancels_it = [&](const InboxEntry& one) {
      return one.takes_part() && !one.says.has_lapsed && one.outline.person == outline.person &&
             one.says.cancels(bare);
    };
    TRY(std::set<EncounterId> stays, stays_of_invoice(services, bare));
    stays.erase(contracts::encounter_id(services.self, place.tag));
    for (const EncounterId& id : stays) {
      if (regions::are_of_two_providers(services, bill.encounter_number, id)) continue;
      TRY(const bool is_given_up, has_given_up(services, reported, id, outline.person, bare));
      TRY(const StayInbox inbox, stay_inbox(services, id));
      if (is_given_up || std::ranges::any_of(inbox.entries, cancels_it))
        return std::optional(invoice.number);
    }
  }
  return std::optional<std::string>();
}

BillFault overlap_fault(const std::string& a, const std::string& b) {
  return {"invoices_overlap",
          "invoices " + a + " and " + b +
              " seem to bill the same items. If one replaces the other, send only the valid one",
          "票据 " + a + " 与 " + b + " 的明细可能重复；如系重开票据，请只发送有效的一张"};
}

/// Whether the person's stays of the last two years have names, and none has this bill's.
bool has_other_name(const Services& services, const ReportedStays& reported,
                    const fhir::Discharge& discharge) {
  constexpr std::uint32_t kDaysCompared = 731;
  const contracts::ClaimPayload& bill = discharge.payload;
  if (discharge.patient_name.empty() || bill.invoices.empty()) return false;
  StayFacts asked = outline_of(services, bill, discharge.numbered_by_id);
  asked.admitted_day -= std::min(asked.admitted_day, kDaysCompared);
  bool has_names = false;
  for (const EncounterId& id : reported.stays_of_person(asked)) {
    const auto stay = contracts::find_encounter(services.state(), id);
    if (!stay || stay->invoices.empty() ||
        regions::are_of_two_providers(services, bill.encounter_number, id)) {
      continue;
    }
    const std::string name =
        name_on_bill(services, {stay->payload.record, stay->payload.version}, bill.person.value);
    if (is_same_name(name, discharge.patient_name)) return false;
    has_names = has_names || !name.empty();
  }
  return has_names;
}

/// What suggests that the bill is not meant to replace the reported one.
Result<std::vector<BillFault>> correction_faults(const Services& services,
                                                 const fhir::Discharge& discharge,
                                                 const EarlierReport& earlier) {
  const contracts::ClaimPayload& bill = discharge.payload;
  std::vector<BillFault> out;
  TRY(const auto totals, services.store.get(kBillTotals, earlier.state.record_list));
  if (!totals) return out;
  if (earlier.state.invoices.empty() && !bill.invoices.empty()) {
    TRY(const auto later,
        ClaimantIndex(services.store).later_persons(earlier.state.payload.record));
    if (!later.empty() || is_of_wrong_person(services, earlier.state)) {
      out.push_back({"given_to_other_person",
                     "this stay was corrected to another person; reverse that person's stay first "
                     "('baolian counter reverse --wrong-person'), or both are paid",
                     "该次就诊已更正为他人；请先将他人的账单冲红，否则会重复赔付"});
    }
  }
  if (!bill.invoices.empty() && bill.details.is_interim && !totals->is_interim &&
      totals->versions.back().total > 0) {
    out.push_back({"interim_after_final", "this is an interim bill, and the final bill is reported",
                   "这是中途结算账单，而出院结算账单已经上报"});
  }
  // A version that was never reported may have replaced the invoice.
  TRY(const StayInbox inbox, stay_inbox(services, earlier.encounter));
  for (const std::string& number : dropped_invoices(*totals, discharge)) {
    const auto cancels_it = [&](const InboxEntry& one) {
      return one.takes_part() && !one.says.has_lapsed && one.says.cancels(bare_number(number));
    };
    if (std::ranges::any_of(inbox.entries, cancels_it)) continue;
    out.push_back(
        {"invoice_missing",
         "invoice " + number + " of the reported bill is missing, so it would count as reversed",
         "缺少已上报的票据 " + number + "，上报后该票据将视为已冲红"});
  }
  return out;
}

Result<std::vector<BillFault>> own_faults(const Services& services, const ReportedStays& reported,
                                          const fhir::Discharge& discharge,
                                          const ReportedStays::Place& place) {
  std::vector<BillFault> out;
  if (place.earlier) {
    TRY(out, correction_faults(services, discharge, *place.earlier));
  } else if (const auto other = reported.find_other_person(discharge.payload);
             other && !discharge.is_numbered_by_id) {
    out.push_back({"number_of_other_person", wrong_person_advice(*other),
                   "他人在同一期间已使用该住院号；如系身份录入错误，请先按“身份有误”将该账单冲红"});
  }
  if (!place.earlier && has_other_name(services, reported, discharge)) {
    out.push_back({"name_differs",
                   "earlier bills with this ID number have another name; check the identity",
                   "该证件号码的既往账单使用的是其他姓名；请核实患者身份"});
  }
  TRY(const auto reversed, reversed_invoice(services, reported, place, discharge));
  if (reversed) {
    out.push_back({"invoice_reversed", "invoice " + *reversed + " of this bill was reversed",
                   "该账单的票据 " + *reversed + " 已冲红或作废"});
  }
  const SourceFindings source = check_source(discharge);
  if (source.overlap) out.push_back(overlap_fault(source.overlap->first, source.overlap->second));
  if (source.contradicts_number) {
    out.push_back({"birth_date_differs",
                   "the patient's birthDate is not that of the ID number; check the identity",
                   "患者出生日期与证件号码不符；请核实患者身份"});
  }
  return out;
}

}  // namespace

std::string faults_message(const std::vector<BillFault>& faults) {
  std::string text = "nothing was reported. Validation errors:";
  for (std::size_t i = 0; i < std::min(faults.size(), kFaultsInMessageMax); ++i) {
    text += " (" + std::to_string(i + 1) + ") " + faults[i].text + ".";
  }
  if (faults.size() > kFaultsInMessageMax) {
    text += " A preview lists " + std::to_string(faults.size() - kFaultsInMessageMax) + " more.";
  }
  return text;
}

Result<BillGate::Locked> BillGate::lock(const std::vector<fhir::Discharge>& discharges) {
  {
    const MutexLock hold(indexing_);
    TRY(index_earlier_invoices(services_));
  }
  std::set<Hash> keys;
  const auto add = [&](const char* kind, const std::string& value) {
    keys.insert(lock_key(kind, value));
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
  return locks_.lock(std::move(keys), kLockWait, kStayIsBusy);
}

Result<BillGate::Locked> BillGate::lock_number(std::string_view stay_number) {
  return locks_.lock({lock_key("stay ", normalized(stay_number))}, kLockWait, kStayIsBusy);
}

Result<BillGate::Findings> BillGate::check(const Locked&, const fhir::Discharge& discharge,
                                           const ReportedStays::Place& place,
                                           const StaysOfFile& file) const {
  TRY(Findings out, compare_with_other_stays(services_, reported_, discharge, place, file));
  if (!out.faults.empty()) {
    // A bill that is rejected in any case gets that answer, which nobody can accept.
    const contracts::ClaimPayload& bill = discharge.payload;
    const EncounterId own = contracts::encounter_id(services_.self, place.tag);
    if (out.original || reported_.find_copy(bill, hashes_of(bill).stripped, own, file) ||
        is_invoice_taken(services_, reported_, discharge, own, file)) {
      out.faults.clear();
    }
  }
  TRY(const auto own, own_faults(services_, reported_, discharge, place));
  out.faults.insert(out.faults.begin(), own.begin(), own.end());
  return out;
}

}  // namespace baolian::node
