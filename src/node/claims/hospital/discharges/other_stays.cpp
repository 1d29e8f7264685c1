#include "node/claims/hospital/discharges/other_stays.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "core/normalized_text.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/visit_cover.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/records/access/search_words.h"
#include "node/runtime/store/bill_checks.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Numbers without a code may begin again each year.
constexpr std::uint32_t kInvoiceNumberDays = 180;
constexpr std::size_t kIndexedAtOnce = 1'000;

Salt invoice_number_name(const Services& services, const std::string& bare) {
  return name_of(services, bare, "invoice of any person");
}

/// Of a person's stays whose number is only the id of a resource.
Salt id_name(const Services& services, const std::string& number, const std::string& person) {
  return name_of(services, number, "resource id\n" + vault::normalize_person_id(person));
}

bool share_day(const StayFacts& a, const StayFacts& b, std::uint32_t margin = 0) {
  return a.admitted_day <= b.discharged_day + margin && b.admitted_day <= a.discharged_day + margin;
}

/// Whether `later` begins on the last day of `earlier`. Wards book a transfer at different times,
/// so the two may overlap on that day, but neither lies within the other.
bool is_transfer(const StayFacts& earlier, const StayFacts& later) {
  if (earlier.discharged_day != later.admitted_day ||
      earlier.admitted_day == later.discharged_day) {
    return false;
  }
  if (!earlier.times || !later.times || earlier.ends_with_date || later.begins_with_date) {
    return true;
  }
  return earlier.times->admitted < later.times->admitted &&
         earlier.times->discharged < later.times->discharged;
}

/// What two stays have in common that two real ones seldom have.
struct CopySigns {
  bool time = false;
  bool invoice = false;
  bool number_and_total = false;
  bool number_and_day = false;  ///< of two persons

  CopySigns without(const CopySigns& known) const {
    return {time && !known.time, invoice && !known.invoice,
            number_and_total && !known.number_and_total, number_and_day && !known.number_and_day};
  }
};

CopySigns signs_of(const ComparedStay& bill, const ComparedStay& other, bool is_inpatient) {
  const StayFacts &a = bill.facts, &b = other.facts;
  const bool is_one_person = a.person == b.person;
  const auto is_shared = [&](const std::string& number) {
    if (!b.numbers.contains(number)) return false;
    // Two codes tell two invoices apart, and the chain refuses two equal ones.
    const bool lacks_code = !bill.coded.contains(number) || !other.coded.contains(number);
    return is_one_person || (lacks_code && !number.empty() && share_day(a, b, kInvoiceNumberDays));
  };
  CopySigns out;
  out.invoice =
      std::ranges::any_of(a.numbers, is_shared) || std::ranges::any_of(bill.replaced, is_shared);
  const bool has_number = bill.normalized_number == other.normalized_number;
  if (!is_one_person) {
    // ReportedStays::find_other_person() judges those that are reported.
    out.number_and_day = has_number && !other.is_reported && share_day(a, b) &&
                         !bill.is_numbered_by_id && !other.is_numbered_by_id;
    return out;
  }
  out.time = has_same_time(a, b) && !is_transfer(a, b) && !is_transfer(b, a);
  // A patient registers with two departments at once, or has a visit during a stay.
  if (bill.is_ordinary_visit || other.is_ordinary_visit) {
    out.time = a.times && b.times && !a.begins_with_date &&
               a.times->admitted == b.times->admitted && bill.total == other.total;
  }
  // Equal visits on other days are ordinary, as in dialysis.
  out.number_and_total =
      has_number && bill.total == other.total && (is_inpatient || share_day(a, b));
  return out;
}

std::optional<BillFault> copy_fault(const CopySigns& signs, const ComparedStay& bill,
                                    const ComparedStay& other) {
  const std::string stay = "stay " + other.number, stay_zh = "就诊 " + other.number;
  const auto advice = [&](const std::string& option) {
    return ". Unless they are two stays, first reverse that one ('baolian counter reverse " +
           other.id.hex().substr(0, 12) + option + "'), or send this bill as its correction";
  };
  const std::string both = ", so insurers would pay both", both_zh = "，上报后两次都会赔付；";
  if (bill.facts.person != other.facts.person) {
    if (!signs.invoice && !signs.number_and_day) return std::nullopt;
    return BillFault{signs.invoice ? "invoice_of_other_person" : "number_of_other_person",
                     stay + " of another person has the same " +
                         (signs.invoice ? "invoice number" : "number and days") + both +
                         advice(" --wrong-person"),
                     "他人的" + stay_zh +
                         (signs.invoice ? " 使用了同一票据号码" : " 与本次同号同期") + both_zh +
                         "如系身份录入错误，请先按“身份有误”将该账单冲红"};
  }
  if (!signs.time && !signs.invoice && !signs.number_and_total) return std::nullopt;
  const auto [what, what_zh] =
      signs.time      ? std::pair("overlaps this one in time", " 与本次时间重叠")
      : signs.invoice ? std::pair("has the same invoice number, or one that this bill replaces",
                                  " 的票据与本次同号或已被本次替换")
                      : std::pair("has the same number and total", " 与本次就诊号和费用总额相同");
  return BillFault{
      "second_stay", stay + " of this person " + what + both + advice(""),
      "该患者的" + stay_zh + what_zh + both_zh + "如系同一次就诊，请更正原账单，或先将其冲红"};
}

/// A reported stay, with those invoice numbers that `bill` names too. nullopt: it is reversed, or
/// this node lacks its bill.
Result<std::optional<ComparedStay>> read_compared(const Services& services,
                                                  const ReportedStays& reported,
                                                  const EncounterId& id, const ComparedStay& bill) {
  const auto stay = contracts::find_encounter(services.state(), id);
  if (!stay || stay->reporter != services.self || stay->invoices.empty()) {
    return std::optional<ComparedStay>();
  }
  ComparedStay out;
  out.id = id;
  out.is_reported = true;
  out.is_ordinary_visit = services.store.has(kOrdinaryVisits, id);
  StayFacts& facts = out.facts = reported.facts_of_report(id, *stay);
  if (!facts.bill || facts.person.empty()) return std::optional<ComparedStay>();
  const Hash version = *facts.bill;
  if (facts.times) {  // of a lapsed report, the days are those of its whole months
    const auto offset = services.genesis.utc_offset_minutes;
    facts.admitted_day = contracts::civil_day(facts.times->admitted, offset);
    facts.discharged_day = contracts::civil_day(facts.times->discharged, offset);
  }
  out.number = stay_number(services, id, stay->record_list);
  if (out.number.empty()) out.number = id.hex().substr(0, 12);
  out.normalized_number = normalized(out.number);
  for (const auto* numbers : {&bill.facts.numbers, &bill.replaced}) {
    for (const std::string& number : *numbers) {
      if (reported.has_invoice(version, number)) facts.numbers.insert(number);
    }
  }
  TRY(const auto totals, services.store.get(kBillTotals, stay->record_list));
  if (!totals) return std::optional(std::move(out));
  out.total = totals->versions.back().total;
  for (const std::string& written : totals->invoices) {
    if (!reported.lacked_code(facts.person, written)) out.coded.insert(bare_number(written));
  }
  return std::optional(std::move(out));
}

/// The stays that may share a sign with the bill.
Result<std::set<EncounterId>> candidates_of(const Services& services, const ReportedStays& reported,
                                            const ComparedStay& bill) {
  StayFacts asked = bill.facts;
  asked.numbers.insert(bill.replaced.begin(), bill.replaced.end());
  std::set<EncounterId> out = reported.stays_of_person(asked);
  for (const std::string& number : asked.numbers) {
    TRY(std::set<EncounterId> stays, stays_of_invoice(services, number));
    out.merge(stays);
  }
  TRY(const std::vector<Hash> numbered, stays_with_number(services, bill.number));
  for (const Hash& one : numbered) out.insert(contracts::id_cast<EncounterId>(one));
  return out;
}

}  // namespace

Result<std::set<EncounterId>> stays_of_invoice(const Services& services, const std::string& bare) {
  std::set<EncounterId> out;
  if (bare.empty()) return out;
  TRY(const auto rows,
      services.store.scan_of(kStaysOfInvoices, invoice_number_name(services, bare)));
  for (const auto& row : rows) out.insert(row.key.second);
  return out;
}

void keep_id_as_number(const Services& services, const fhir::Discharge& discharge,
                       const EncounterTag& stay) {
  if (!discharge.is_numbered_by_id) return;
  const contracts::ClaimPayload& bill = discharge.payload;
  Changes changes;
  changes.put(kStaysOfSigns, {id_name(services, bill.encounter_number, bill.person.value), stay},
              Mark());
  services.store.commit_later(std::move(changes));
}

bool has_id_as_number(const Services& services, const std::string& number,
                      const std::string& person) {
  return !or_throw(services.store.scan_of(kStaysOfSigns, id_name(services, number, person)))
              .empty();
}

ComparedStay compared_stay(const Services& services, const fhir::Discharge& discharge,
                           const EncounterId& stay) {
  const contracts::ClaimPayload& bill = discharge.payload;
  ComparedStay out;
  out.id = stay;
  out.number = bill.encounter_number;
  out.normalized_number = normalized(out.number);
  out.is_numbered_by_id = discharge.is_numbered_by_id;
  out.is_ordinary_visit = bill.kind() == contracts::BillKind::outpatient;
  out.facts = outline_of(services, bill, discharge.numbered_by_id);
  out.total = amounts_of(bill).total;
  for (const contracts::Invoice& invoice : bill.invoices) {
    if (!normalized(invoice.code).empty()) out.coded.insert(bare_number(invoice.number));
  }
  for (const std::string& one : discharge.void_invoices) out.replaced.insert(bare_number(one));
  return out;
}

Result<BillGate::Findings> compare_with_other_stays(const Services& services,
                                                    const ReportedStays& reported,
                                                    const fhir::Discharge& discharge,
                                                    const ReportedStays::Place& place,
                                                    const StaysOfFile& file) {
  BillGate::Findings out;
  if (discharge.payload.invoices.empty()) return out;
  const EncounterId own = contracts::encounter_id(services.self, place.tag);
  ComparedStay bill = compared_stay(services, discharge, own);
  std::optional<ComparedStay> before;
  if (place.earlier) {
    TRY(before, read_compared(services, reported, own, bill));
  }
  if (before && before->facts.person != bill.facts.person) before.reset();
  if (before) {  // it replaces invoices of its own
    for (const std::string& number : before->facts.numbers) bill.replaced.erase(number);
  }
  const bool is_inpatient =
      discharge.payload.details.kind == contracts::ReportKind::inpatient_discharge;
  const auto compare = [&](const ComparedStay& other) {
    if (regions::are_of_two_providers(services, bill.number, other.number)) return;
    const auto is_shared = [&](const std::string& one) {
      return other.facts.numbers.contains(one);
    };
    if (has_same_time(bill.facts, other.facts) &&
        std::ranges::any_of(bill.facts.numbers, is_shared)) {
      out.original = other.number;
    }
    const CopySigns known = before ? signs_of(*before, other, is_inpatient) : CopySigns{};
    if (auto fault = copy_fault(signs_of(bill, other, is_inpatient).without(known), bill, other)) {
      out.faults.push_back(*std::move(fault));
    }
  };
  for (const ComparedStay& other : file.compared) compare(other);
  TRY(const std::set<EncounterId> candidates, candidates_of(services, reported, bill));
  for (const EncounterId& id : candidates) {
    if (id == own || file.corrected.contains(id)) continue;
    TRY(const auto other, read_compared(services, reported, id, bill));
    if (other) compare(*other);
  }
  return out;
}

bool is_invoice_taken(const Services& services, const ReportedStays& reported,
                      const fhir::Discharge& discharge, const EncounterId& own,
                      const StaysOfFile& file) {
  const std::vector<InvoiceTag> tags = reported.tags_of(discharge, own, file);
  // An invoice of a reversed stay can become free at any moment.
  return std::ranges::any_of(tags, [&](const InvoiceTag& tag) {
    const auto held = contracts::find_invoice(services.state(), tag, services.self);
    const auto stay =
        held ? contracts::find_encounter(services.state(), held->encounter) : std::nullopt;
    return stay && std::ranges::count(stay->invoices, tag) > 0 &&
           reported.has_invoice_of_another({tag}, own, file);
  });
}

void index_invoices(const Services& services, const fhir::Discharge& discharge,
                    const EncounterId& stay, Changes& changes) {
  StayFacts outline = outline_of(services, discharge.payload, discharge.numbered_by_id);
  for (const std::string& number : discharge.void_invoices)
    outline.numbers.insert(bare_number(number));
  for (const std::string& number : outline.numbers) {
    changes.put(kStaysOfInvoices, {invoice_number_name(services, number), stay}, Mark());
  }
}

Result<void> index_earlier_invoices(const Services& services) {
  const LocalStore& store = services.store;
  const std::pair<Salt, EncounterId> done;
  if (store.has(kStaysOfInvoices, done)) return ok();
  for (std::optional<Salt> after;;) {
    TRY(const auto page, store.scan(kStaysOfBills, after, kIndexedAtOnce));
    if (page.empty()) break;
    Changes changes;
    for (const auto& row : page) {
      const EncounterId& id = row.value.encounter;
      const auto stay = contracts::find_encounter(services.state(), id);
      if (!stay) continue;
      TRY(const auto totals, store.get(kBillTotals, stay->record_list));
      if (!totals) continue;
      for (const std::string& number : totals->invoices) {
        changes.put(kStaysOfInvoices, {invoice_number_name(services, bare_number(number)), id},
                    Mark());
      }
    }
    if (changes.size() > 0) store.commit_later(std::move(changes));
    after = page.back().key;
  }
  store.put(kStaysOfInvoices, done, Mark());
  return ok();
}

}  // namespace baolian::node
