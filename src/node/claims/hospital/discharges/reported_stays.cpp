#include "node/claims/hospital/discharges/reported_stays.h"

#include <algorithm>

#include "claims/relayed_numbers.h"
#include "contracts/calendar.h"
#include "contracts/claims/claims.h"
#include "contracts/claims/encounter_id.h"
#include "contracts/events.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/hospital/discharges/bill_format.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/old_reports.h"
#include "node/claims/hospital/discharges/other_stays.h"
#include "node/claims/hospital/inbox/inbox_store.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/search_words.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

constexpr std::size_t kReportsOfBlockMax = 100'000;
constexpr std::size_t kDayTagsMax = 64;

Salt invoice_name(const Services& services, const Hash& bill, const std::string& bare) {
  return name_of(services, "", "invoice\n" + bill.hex() + bare);
}

/// Names that do not depend on the number of the stay: one for each of its invoice numbers, then
/// one for each of its months.
std::vector<Salt> names_by_person(const Services& services, const StayFacts& facts) {
  std::vector<Salt> out;
  for (const std::string& number : facts.numbers) {
    out.push_back(name_of(services, number, "invoice of person\n" + facts.person));
  }
  const std::uint32_t last = contracts::civil_month(facts.discharged_day);
  for (std::uint32_t month = contracts::civil_month(facts.admitted_day); month <= last; ++month) {
    out.push_back(name_of(services, std::to_string(month), "month of person\n" + facts.person));
  }
  return out;
}

/// For a message. The first digits of the id if the number is not known.
std::string number_or_id(const Services& services, const EncounterId& id,
                         const contracts::EncounterState& stay) {
  const std::string number = stay_number(services, id, stay.record_list);
  return number.empty() ? id.hex().substr(0, 12) : number;
}

/// Whether a new bill has an invoice number of a kept version, and days that only touch its days.
bool has_moved(const Services& services, const EncounterTag& tag, const StayFacts& facts,
               const StayFacts& present) {
  return present.bill && touch(facts, present) &&
         std::ranges::any_of(facts.numbers, [&](const std::string& number) {
           return services.store.has(kStaysOfSigns,
                                     {invoice_name(services, *present.bill, number), tag});
         });
}

Salt local_invoice_name(const Services& services, const std::string& person,
                        const std::string& number) {
  return name_of(services, number, "local invoice\n" + vault::normalize_person_id(person));
}

Salt identifier_name(const Services& services, const std::string& key) {
  return name_of(services, "", "identifier\n" + key);
}

/// A name for each Likeness: a stay that is like this bill has one of them too.
std::vector<Salt> names_of(const Services& services, const contracts::ClaimPayload& bill) {
  const std::string& number = bill.encounter_number;
  std::vector<Salt> out = {name_of(services, number, vault::normalize_person_id(bill.person.value)),
                           name_of(services, number, hashes_for(bill, "").stripped.hex())};
  for (const InvoiceTag& tag : coded_invoices(services, bill)) {
    out.push_back(name_of(services, number, tag.hex()));
  }
  return out;
}

void put_names(const Services& services, const contracts::ClaimPayload& bill, const Hash& hash,
               const EncounterTag& stay, Changes& changes) {
  for (const std::string& number : bare_numbers(bill)) {
    changes.put(kStaysOfSigns, {invoice_name(services, hash, number), stay}, Mark());
  }
  // The first stay of a number is found by that number.
  if (stay == stay_tag(services, bill.encounter_number)) return;
  for (const Salt& name : names_of(services, bill))
    changes.put(kStaysOfSigns, {name, stay}, Mark());
}

/// Also stays that had this name before a correction, or that the chain refused.
std::vector<EncounterTag> stays_named(const Services& services, const Salt& name) {
  std::vector<EncounterTag> out;
  for (const auto& row : or_throw(services.store.scan_of(kStaysOfSigns, name))) {
    out.push_back(row.key.second);
  }
  return out;
}

OtherVersion row_of(const StayFacts& facts, TimeMs until) {
  return {{},
          until,
          facts.person,
          facts.admitted_day,
          facts.discharged_day,
          facts.times.value_or(StayTimes()),
          {facts.invoices.begin(), facts.invoices.end()},
          facts.stripped};
}

StayFacts facts_of_row(const Services& services, const OtherVersion& row) {
  StayFacts out;
  out.person = row.person;
  out.admitted_day = row.admitted_day;
  out.discharged_day = row.discharged_day;
  set_times(services, row.times, out);  // zeros count as a date
  out.invoices = {row.invoices.begin(), row.invoices.end()};
  out.stripped = row.stripped;
  return out;
}

/// The report of a stay that its last correction was to replace. Of a void stay, its last report.
std::optional<StayFacts> last_corrected(const Services& services, const EncounterId& stay) {
  const auto row = or_throw(services.store.get(kCorrectedReports, stay));
  return row ? std::optional(facts_of_row(services, *row)) : std::nullopt;
}

/// Whether an outdated version comes again, or one whose days have moved. If a correction gave the
/// stay to another person, the first one may really have had such a stay.
Likeness likeness_by_name(const Services& services, const EncounterTag& tag,
                          const contracts::ClaimPayload& bill, const StayFacts& facts,
                          const StayFacts& present) {
  const Salt replaced = name_of(services, bill.encounter_number, facts.bill->hex());
  if (facts.person == present.person && services.store.has(kStaysOfSigns, {replaced, tag})) {
    return Likeness::invoice_person_and_time;
  }
  return has_moved(services, tag, facts, present) ? Likeness::one_sign : Likeness::none;
}

/// A void stay keeps its tag for its next bill. Another stay would inherit its versions.
Likeness likeness_to_void(const Services& services, const EncounterTag& tag,
                          const contracts::ClaimPayload& bill, const StayFacts& facts) {
  const auto last = last_corrected(services, contracts::encounter_id(services.self, tag));
  if (!last) return Likeness::none;
  return std::max(likeness(bill, facts, *last),
                  likeness_by_name(services, tag, bill, facts, *last));
}

/// Whether the bill was to correct this report, and could not.
bool was_refused(const Services& services, const contracts::EncounterState& report,
                 const Hash& stripped) {
  const auto rows = or_throw(services.store.scan_of(kOtherVersions, report.record_list));
  return std::any_of(rows.begin(), rows.end(), [&](const auto& row) {
    return row.value.stripped == stripped && row.value.until == ReportedStays::kForEver;
  });
}

/// Whether the stay of `person` had this very bill before a reversal that named no wrong person.
bool was_reversed_as_other(const Services& services, const EarlierReport& report,
                           const std::string& person, const contracts::ClaimPayload& bill) {
  if (!report.state.invoices.empty() || report.claims.empty() || person.empty()) return false;
  const auto totals = or_throw(services.store.get(kBillTotals, report.state.record_list));
  return !bill.invoices.empty() && totals && !totals->versions.back().is_of_other_person &&
         std::ranges::count(totals->bills, hashes_for(bill, person).bill) > 0;
}

/// Also those that have ended.
std::vector<EarlierReport::Claim> claims_of(const Services& services,
                                            const EncounterId& encounter) {
  std::vector<EarlierReport::Claim> out;
  const Bytes prefix = keys::encounter_claims(encounter);
  for (const auto& row : services.state().scan(prefix, prefix, contracts::kAmendedClaimsMax)) {
    const auto pointer = decode<contracts::ClaimPointer>(row.value);
    const auto claim = pointer ? contracts::find_claim(services.state(), pointer->claim)
                               : std::optional<contracts::ClaimState>();
    if (claim) out.push_back({pointer->claim, *claim});
  }
  return out;
}

/// The name does not show the bill: it depends on a key of this node.
Salt copy_name(const Services& services, const Hash& stripped_bill) {
  return services.keys.salt_of("reported-bill", RequestId::from_prefix(stripped_bill));
}

bool is_version(const Services& services, const Hash& stripped, const EncounterId& stay) {
  return std::ranges::any_of(
      stays_named(services, copy_name(services, stripped)),
      [&](const EncounterTag& tag) { return contracts::encounter_id(services.self, tag) == stay; });
}

/// Whether the bill and its days were lost with a disk, so that only the chain knows the stay.
bool is_lost(const EarlierReport& report, const StayFacts& present) {
  return report.bill == Hash{} && !present.has_days;
}

/// What the chain shows of a bill with the number of a lost stay; nullopt: it may be that stay or
/// another one.
std::optional<Likeness> likeness_to_lost(const Services& services, const EarlierReport& report,
                                         const StayFacts& facts, const StayFacts& present) {
  const contracts::EncounterState& lost = report.state;
  const auto is_shared = [&](const InvoiceTag& tag) { return present.invoices.contains(tag); };
  const bool has_invoice = std::ranges::any_of(facts.invoices, is_shared);
  const Person person = services.pseudonyms.known(facts.person);
  const auto is_tagged = [&](std::uint32_t day) {
    const auto tags = person.day_tags(day, day);
    // The report may be older than the evaluators' keys of this day.
    return std::ranges::any_of(lost.day_tags, [&](const DayTag& tag) {
      return (tags && std::ranges::count(*tags, tag) > 0) ||
             (services.subjects.can_tag() && services.subjects.day_tag(person.number, day) == tag);
    });
  };
  const std::uint32_t first = facts.admitted_day, last = facts.discharged_day;
  const auto common = std::ranges::count_if(vault::tagged_days(first, last), is_tagged);
  if (has_invoice) return common > 0 ? Likeness::invoice_person_and_time : Likeness::one_sign;
  if (common > 0) {
    // A readmission shares the day of the discharge.
    const bool touches =
        common == 1 && (first != last || is_tagged(first - 1) != is_tagged(last + 1));
    return touches ? std::nullopt : std::optional(Likeness::one_sign);
  }
  const bool has_month = contracts::civil_month(first) <= lost.last_month &&
                         lost.first_month <= contracts::civil_month(last);
  if (!has_month || (!present.person.empty() && present.person != facts.person)) {
    return Likeness::none;
  }
  if (lost.care_subject) {
    // The middle of a very long stay has no tags.
    const bool may_hide = lost.day_tags.size() == kDayTagsMax && person.has(*lost.care_subject);
    return may_hide || !person.day_tags(first, last) ? std::nullopt : std::optional(Likeness::none);
  }
  if (first > contracts::civil_day(lost.reported_at, services.genesis.utc_offset_minutes)) {
    return Likeness::none;
  }
  // Nothing was filed, so the chain has no person and no days. Without two codes no bill could ever
  // prove to be this stay, and no claim is lost if it is another one.
  const bool can_prove = !facts.invoices.empty() && !lost.invoices.empty();
  return can_prove ? std::nullopt : std::optional(Likeness::one_sign);
}

/// How like the bill is to the messages of a stay that has no report; nullopt: it has none.
std::optional<Likeness> likeness_to_inbox(const Services& services, const EncounterTag& tag,
                                          const contracts::ClaimPayload& bill,
                                          const StayFacts& facts) {
  std::optional<Likeness> out;
  const StayInbox inbox =
      or_throw(stay_inbox(services, contracts::encounter_id(services.self, tag)));
  for (const InboxEntry& one : inbox.entries) {
    if (one.outline.person.empty()) continue;
    StayFacts other = facts_of_row(services, one.outline);
    other.bill = one.says.bill;
    for (const StatedInvoice& invoice : one.says.invoices) other.numbers.insert(invoice.number);
    // The reversal of a wrong person's bill leaves its number and invoice to the right person.
    const bool is_left = other.person != facts.person &&
                         (bill.invoices.empty() || !inbox.is_open(one, inbox.order()));
    const Likeness like = is_left ? Likeness::none : likeness(bill, facts, other);
    if (one.takes_part() || like != Likeness::none) out = std::max(out, std::optional(like));
  }
  return out;
}

}  // namespace

Salt name_of(const Services& services, std::string_view number, const std::string& sign) {
  const Hash hash = crypto::digest(as_bytes(normalized(number) + "\n" + sign));
  return services.keys.salt_of("further-stay", RequestId::from_prefix(hash));
}

OtherVersion other_version_of(const Services& services, const contracts::ClaimPayload& bill) {
  StayFacts facts = facts_of(services, bill);
  const std::vector<InvoiceTag> invoices = coded_invoices(services, bill);
  facts.invoices = {invoices.begin(), invoices.end()};
  return row_of(facts, ReportedStays::kForEver);
}

std::string stay_number(const Services& services, const EncounterId& id,
                        const Commitment& record_list) {
  if (const auto totals = or_throw(services.store.get(kBillTotals, record_list)))
    return totals->number;
  const auto bill = or_throw(services.store.get(kBills, record_list));
  if (!bill) return or_throw(stay_inbox(services, id)).number;
  const auto kept =
      or_throw(services.store.get(kStaysOfBills, copy_name(services, bill->stripped)));
  return kept && kept->encounter == id ? kept->number : "";
}

EncounterTag newest_stay(const Services& services, std::string_view number,
                         std::string_view person) {
  const std::string id = vault::normalize_person_id(person);
  const EncounterTag first = reported_stay(services, number).value_or(stay_tag(services, number));
  std::vector<EncounterTag> tags = stays_named(services, name_of(services, number, id));
  tags.push_back(first);
  std::pair<TimeMs, EncounterTag> newest{{}, first};
  for (const EncounterTag& tag : tags) {
    const EncounterId stay = contracts::encounter_id(services.self, tag);
    const auto reported = contracts::find_encounter(services.state(), stay);
    const auto whose = ClaimantIndex(services.store).find(stay);
    const auto times =
        reported ? or_throw(services.store.get(kStayTimes, reported->record_list)) : std::nullopt;
    if (times && whose && *whose == id) newest = std::max(newest, {times->admitted, tag});
  }
  return newest.second;
}

bool is_repetition(const EarlierReport& report, const contracts::ClaimPayload& bill) {
  if (report.bill == hashes_of(bill).bill) return true;
  const contracts::ClaimPayload as_before =
      with_computed_rest(report.has_facts ? bill : without_facts(bill));
  return report.bill == hashes_of(as_before).bill ||
         (report.has_decision && report.bill == hashes_of(without_format_3(as_before)).bill);
}

void ReportedStays::keep(const Commitment& record_list, const contracts::ClaimPayload& bill,
                         const BillHashes& hashes, const Place& place,
                         const std::vector<InvoiceTag>& invoices, TimeMs arrived) const {
  const EncounterTag& stay = place.tag;
  Changes changes;
  changes.put(kArrivals, record_list, arrived);
  changes.put(kBills, record_list, hashes);
  changes.put(kHashesWithFacts, record_list, Mark());
  changes.put(kStayTimes, record_list, StayTimes{{}, bill.admitted, bill.discharged});
  put_names(services_, bill, hashes.bill, stay, changes);
  for (const Salt& name : names_by_person(services_, outline_of(services_, bill))) {
    changes.put(kStaysOfSigns, {name, stay}, Mark());
  }
  for (std::size_t i = 0; i < invoices.size(); ++i) {
    const contracts::Invoice& invoice = bill.invoices[i];
    const auto spellings = invoice_spellings(services_, invoice.code, invoice.number);
    if (!spellings.empty()) changes.put(kSentInvoices, spellings.back(), invoices[i]);
    if (spellings.empty())
      changes.put(kStaysOfSigns,
                  {local_invoice_name(services_, bill.person.value, invoice.number), stay}, Mark());
  }
  put_copy_name(bill, hashes.stripped, stay, changes);
  index_stay_number(services_, bill.encounter_number,
                    contracts::encounter_id(services_.self, stay));
  services_.store.commit_later(std::move(changes));
}

void ReportedStays::forget_refused(const Hash& stripped, const EncounterId& stay) const {
  const auto kept = or_throw(services_.store.get(kStaysOfBills, copy_name(services_, stripped)));
  if (!kept || kept->encounter != stay) return;
  if (report_of(stay) || is_version(services_, stripped, stay)) return;
  services_.store.put(kStaysOfBills, copy_name(services_, stripped), KeptStay());
}

void ReportedStays::put_copy_name(const contracts::ClaimPayload& bill, const Hash& stripped,
                                  const EncounterTag& stay, Changes& changes) const {
  // The chain may refuse this report because of the valid one, which must stay known.
  const EncounterId id = contracts::encounter_id(services_.self, stay);
  if (find_copy(bill, stripped, id, {})) return;
  changes.put(kStaysOfBills, copy_name(services_, stripped),
              KeptStay{{}, id, bill.encounter_number});
}

void ReportedStays::keep_version(const Place& place, const contracts::ClaimPayload& bill) const {
  const StayFacts facts = facts_of(services_, bill);
  Changes changes;
  const StayFacts present = facts_of_report(place.earlier->encounter, place.earlier->state);
  changes.put(kOtherVersions, {place.earlier->state.record_list, *facts.bill},
              other_version_of(services_, bill));
  put_names(services_, bill, *facts.bill, place.tag, changes);
  put_copy_name(bill, facts.stripped, place.tag, changes);
  // Either of the two may remain valid, or neither.
  for (const StayFacts& one : {facts, present}) {
    if (!one.bill) continue;
    changes.put(kStaysOfSigns, {copy_name(services_, one.stripped), place.tag}, Mark());
    const Salt replaced = name_of(services_, bill.encounter_number, one.bill->hex());
    changes.put(kStaysOfSigns, {replaced, place.tag}, Mark());
  }
  services_.store.commit(std::move(changes));
}

void ReportedStays::keep_corrected(const EarlierReport& report) const {
  services_.store.put(kCorrectedReports, report.encounter,
                      row_of(facts_of_report(report.encounter, report.state), kForEver));
}

bool ReportedStays::is_late_bill(const EarlierReport& report, const Hash& bill) const {
  return or_throw(services_.store.get(kLateBills, report.state.record_list)) == bill;
}

void ReportedStays::keep_late_bill(const Commitment& record_list, const Hash& bill) const {
  services_.store.put(kLateBills, record_list, bill);
}

std::optional<std::string> ReportedStays::find_copy(const contracts::ClaimPayload& bill,
                                                    const Hash& stripped, const EncounterId& own,
                                                    const StaysOfFile& file) const {
  const auto in_file = file.bills.find(stripped);
  if (in_file != file.bills.end()) return in_file->second;
  const auto kept = or_throw(services_.store.get(kStaysOfBills, copy_name(services_, stripped)));
  if (!kept || kept->encounter.is_zero() || kept->encounter == own) return std::nullopt;
  const KeptStay& stay = *kept;
  if (regions::are_of_two_providers(services_, bill.encounter_number, stay.number)) return {};
  const auto reported = contracts::find_encounter(services_.state(), stay.encounter);
  // A lost stay had the bill before its reversed copy.
  const auto lost = reported && reported->invoices.empty() ? report_of(own) : std::nullopt;
  if (lost && lost->bill == Hash{} && !lost->state.invoices.empty()) return std::nullopt;
  const auto present = reported ? facts_of_report(stay.encounter, *reported)
                                : last_corrected(services_, stay.encounter);
  const bool was_version = is_version(services_, stripped, stay.encounter);
  if (!reported && !(present && was_version)) {
    // The report may still execute. The bill comes again under its number.
    const bool is_own = normalized(stay.number) == normalized(bill.encounter_number);
    return is_own ? std::nullopt : std::optional(stay.number);
  }
  const StayFacts facts = facts_of(services_, bill);
  if (present->stripped != stripped && may_be_readmission(facts, *present)) return std::nullopt;
  // A stay that got another person and another bill leaves its first bill to the first person.
  const bool is_outdated =
      was_version && (facts.person == present->person ||
                      hashes_for(bill, present->person).stripped == present->stripped);
  const bool is_same = present->stripped == stripped || is_outdated ||
                       (reported && was_refused(services_, *reported, stripped)) ||
                       (present->bill && has_same_time(facts, *present));
  return is_same ? std::optional(stay.number) : std::nullopt;
}

bool ReportedStays::has_invoice_of_another(const std::vector<InvoiceTag>& invoices,
                                           const EncounterId& own, const StaysOfFile& file) const {
  return std::any_of(invoices.begin(), invoices.end(), [&](const InvoiceTag& tag) {
    const auto invoice = contracts::find_invoice(services_.state(), tag, services_.self);
    return invoice && invoice->encounter != own && !file.corrected.contains(invoice->encounter) &&
           !may_be_replaced(invoice->encounter);
  });
}

/// Whether a correction may be on its way, also from before a restart.
bool ReportedStays::may_be_replaced(const EncounterId& stay) const {
  const auto report = report_of(stay);
  if (!report) return true;  // void since the caller read its invoice
  const auto corrected = last_corrected(services_, stay);
  return !report->has_decision && corrected &&
         corrected->stripped == facts_of_report(stay, report->state).stripped;
}

std::optional<EarlierReport> ReportedStays::report_of(const EncounterTag& tag) const {
  return report_of(contracts::encounter_id(services_.self, tag));
}

std::optional<EarlierReport> ReportedStays::report_of(const EncounterId& encounter) const {
  EarlierReport out;
  out.encounter = encounter;
  auto state = contracts::find_encounter(services_.state(), out.encounter);
  if (!state) return std::nullopt;
  out.state = *std::move(state);
  out.claims = claims_of(services_, out.encounter);
  std::erase_if(out.claims,
                [](const auto& claim) { return contracts::is_over(claim.state.phase); });
  out.has_decision = std::ranges::any_of(out.claims, [&](const auto& claim) {
    return contracts::has_final_payout(services_.state(), claim.id, claim.state);
  });
  if (const auto kept = or_throw(services_.store.get(kBills, out.state.record_list)))
    out.bill = kept->bill;
  out.has_facts = services_.store.has(kHashesWithFacts, out.state.record_list);
  out.arrived = or_throw(services_.store.get(kArrivals, out.state.record_list))
                    .value_or(out.state.reported_at);
  // Lost after the last backup. No insurer can get the bill, no claim can be filed, or the node
  // cannot compare it. So a new report replaces it, whatever it says.
  const bool has_bill =
      services_.records.contains({out.state.payload.record, out.state.payload.version});
  const bool is_gone =
      !out.bill &&
      (!has_bill || or_throw(last_restore(services_.store)) != TimeMs{} ||
       (out.claims.empty() && !stays_.find(out.state.record_list, encounter, out.state.lapses_at)));
  if (is_gone && !out.has_decision) out.bill = Hash{};
  return out;
}

StayFacts ReportedStays::facts_of_report(const EncounterId& encounter,
                                         const contracts::EncounterState& reported) const {
  StayFacts out;
  if (const auto times = or_throw(services_.store.get(kStayTimes, reported.record_list))) {
    set_times(services_, *times, out);
  }
  out.invoices = {reported.invoices.begin(), reported.invoices.end()};
  if (const auto kept = or_throw(services_.store.get(kBills, reported.record_list))) {
    out.bill = kept->bill;
    out.stripped = kept->stripped;
  }
  const auto stay = stays_.find(reported.record_list, encounter, reported.lapses_at);
  out.has_days = stay.has_value() || out.times.has_value();
  if (stay) {
    out.person = stay->person;
    out.admitted_day = stay->admitted_day;
    out.discharged_day = stay->discharged_day;
  } else if (const auto person = claimants_.find(encounter)) {
    out.person = vault::normalize_person_id(*person);
    out.admitted_day = contracts::first_day_of_month(reported.first_month);
    out.discharged_day = contracts::first_day_of_month(reported.last_month + 1U) - 1;
  }
  return out;
}

Likeness ReportedStays::likeness_to(const EncounterTag& tag, const EarlierReport& report,
                                    const contracts::ClaimPayload& bill,
                                    const StayFacts& facts) const {
  const StayFacts present = facts_of_report(report.encounter, report.state);
  // Nothing is left of a reversed stay that could have named the wrong person.
  if (report.state.invoices.empty() && !present.person.empty() && facts.person != present.person) {
    return Likeness::none;
  }
  Likeness out = likeness(bill, facts, present);
  if (is_lost(report, present)) {
    out = likeness_to_lost(services_, report, facts, present).value_or(Likeness::none);
    const auto kept =
        or_throw(services_.store.get(kStaysOfBills, copy_name(services_, facts.stripped)));
    if (kept && kept->encounter == report.encounter) out = std::max(out, Likeness::one_sign);
  } else if (!present.bill && facts.person != present.person &&
             has_same_amounts(services_, report.state, bill)) {
    out = std::max(out, Likeness::one_sign);
  }
  out = std::max(out, likeness_by_name(services_, tag, bill, facts, present));
  const auto versions = or_throw(services_.store.scan_of(kOtherVersions, report.state.record_list));
  for (const auto& [key, one] : versions) {
    if (one.until != kForEver) continue;
    StayFacts other = facts_of_row(services_, one);
    other.bill = key.second;
    out = std::max(out, likeness(bill, facts, other));
    if (has_moved(services_, tag, facts, other)) out = std::max(out, Likeness::one_sign);
  }
  return out;
}

ReportedStays::Place ReportedStays::place_of(const contracts::ClaimPayload& bill,
                                             const StaysOfFile& file) const {
  const std::string& number = bill.encounter_number;
  const StayFacts facts = facts_of(services_, bill);
  const std::optional<EncounterTag> first = reported_stay(services_, number);
  // An office makes one number for each stay, so a correction may change all else.
  if (services_.config.region_office && claims::is_relayed_stay_number(number)) {
    const EncounterTag tag = first.value_or(stay_tag(services_, number));
    return {tag, report_of(tag)};
  }
  // This tag needs no row, so it is found also after the local store was lost.
  std::set<EncounterTag> tags = {
      further_stay_tag(services_, number, facts.person, facts.admitted_day)};
  tags.insert(stay_tag(services_, number));
  if (first) tags.insert(*first);
  for (const Salt& name : names_of(services_, bill)) {
    for (const EncounterTag& tag : stays_named(services_, name)) tags.insert(tag);
  }
  Place out;
  Likeness best = Likeness::none;
  for (const EncounterTag& tag : tags) {
    if (file.stays.contains(tag)) continue;
    auto earlier = report_of(tag);
    const Likeness like = earlier ? likeness_to(tag, *earlier, bill, facts)
                                  : likeness_to_void(services_, tag, bill, facts);
    if (like > best) {
      best = like;
      out = {tag, std::move(earlier)};
    } else if (like == best && best != Likeness::none) {
      out.is_ambiguous = true;
    }
  }
  if (best != Likeness::none) return out;
  for (const EncounterTag& tag : tags) {
    auto earlier = file.stays.contains(tag) ? std::nullopt : report_of(tag);
    if (!earlier) continue;
    const StayFacts present = facts_of_report(earlier->encounter, earlier->state);
    const bool is_open =
        is_lost(*earlier, present) && !likeness_to_lost(services_, *earlier, facts, present);
    if (is_open || was_reversed_as_other(services_, *earlier, present.person, bill)) {
      return {tag, std::move(earlier), is_open};
    }
  }
  const auto is_used = [&](const EncounterTag& tag) {
    return file.stays.contains(tag) || is_stay_reported(services_, tag) ||
           last_corrected(services_, contracts::encounter_id(services_.self, tag));
  };
  for (const EncounterTag& tag : tags) {
    if (!is_used(tag) && likeness_to_inbox(services_, tag, bill, facts) > Likeness::none)
      return {tag, std::nullopt};
  }
  const auto is_taken = [&](const EncounterTag& tag) {
    return is_used(tag) || likeness_to_inbox(services_, tag, bill, facts) == Likeness::none;
  };
  out.tag = first.value_or(stay_tag(services_, number));
  for (std::size_t attempt = 0; is_taken(out.tag); ++attempt) {
    out.tag = further_stay_tag(services_, number, facts.person, facts.admitted_day, attempt);
  }
  return out;
}

std::optional<EncounterId> ReportedStays::find_other_person(
    const contracts::ClaimPayload& bill) const {
  if (has_id_as_number(services_, bill.encounter_number, bill.person.value)) return std::nullopt;
  const auto indexed = stays_with_number(services_, bill.encounter_number);
  std::vector<Hash> stays = indexed ? *indexed : std::vector<Hash>();
  if (const auto first = reported_stay(services_, bill.encounter_number)) {
    stays.push_back(contracts::id_cast<Hash>(contracts::encounter_id(services_.self, *first)));
  }
  for (const Hash& one : stays) {
    const auto report = report_of(contracts::id_cast<EncounterId>(one));
    if (!report || report->state.reporter != services_.self ||
        (report->state.invoices.empty() && report->claims.empty()) ||
        is_of_wrong_person(services_, report->state)) {
      continue;
    }
    const StayFacts other = facts_of_report(report->encounter, report->state);
    if (!other.person.empty() && other.person != vault::normalize_person_id(bill.person.value) &&
        other.admitted_day <= bill.discharged_day && bill.admitted_day <= other.discharged_day &&
        !has_id_as_number(services_, bill.encounter_number, other.person)) {
      return report->encounter;
    }
  }
  return std::nullopt;
}

std::set<EncounterId> ReportedStays::stays_of_person(const StayFacts& outline) const {
  std::set<EncounterId> out;
  for (const Salt& name : names_by_person(services_, outline)) {
    for (const EncounterTag& tag : stays_named(services_, name)) {
      out.insert(contracts::encounter_id(services_.self, tag));
    }
  }
  return out;
}

bool ReportedStays::has_invoice(const Hash& bill, const std::string& bare) const {
  return !stays_named(services_, invoice_name(services_, bill, bare)).empty();
}

bool ReportedStays::lacked_code(const std::string& person, const std::string& number) const {
  return !stays_named(services_, local_invoice_name(services_, person, number)).empty();
}

std::optional<std::string> ReportedStays::holder_of(const std::vector<InvoiceTag>& invoices,
                                                    const EncounterId& own,
                                                    std::string_view own_number) const {
  for (const InvoiceTag& tag : invoices) {
    const auto invoice = contracts::find_invoice(services_.state(), tag, services_.self);
    if (!invoice || invoice->encounter == own) continue;
    if (regions::are_of_two_providers(services_, own_number, invoice->encounter)) continue;
    const auto stay = contracts::find_encounter(services_.state(), invoice->encounter);
    if (stay && stay->reporter == services_.self)
      return number_or_id(services_, invoice->encounter, *stay);
  }
  return std::nullopt;
}

void ReportedStays::keep_identifiers(const fhir::Discharge& discharge,
                                     const EncounterTag& stay) const {
  keep_id_as_number(services_, discharge, stay);
  std::set<std::string> further = identifier_keys(discharge);
  further.erase(identifier_key(discharge.payload, discharge.payload.encounter_number));
  if (further.empty()) return;
  Changes changes;
  for (const std::string& key : further) {
    changes.put(kStaysOfSigns, {identifier_name(services_, key), stay}, Mark());
  }
  services_.store.commit(std::move(changes));
}

/// The report of a stay of the same time that had one of these identifiers as a further one.
std::optional<EarlierReport> ReportedStays::find_by_identifier(
    const fhir::Discharge& discharge) const {
  for (const std::string& key : identifier_keys(discharge)) {
    for (const EncounterTag& tag : stays_named(services_, identifier_name(services_, key))) {
      auto earlier = report_of(tag);
      if (!earlier) continue;
      const StayFacts facts = facts_of(services_, discharge.payload);
      const StayFacts other = facts_of_report(earlier->encounter, earlier->state);
      // find_copy() has the better message for an equal bill.
      const bool is_one = has_same_time(facts, other) || has_moved(services_, tag, facts, other);
      if (is_one && facts.stripped != other.stripped) return earlier;
    }
  }
  return std::nullopt;
}

Result<void> ReportedStays::check_number(const fhir::Discharge& discharge) const {
  const contracts::ClaimPayload& bill = discharge.payload;
  const auto to_correct = [](const EarlierReport& earlier, const std::string& how) {
    return "To correct it, " + (earlier.takes_corrections() ? how : "speak with the insurer");
  };
  for (const std::string& number : discharge.identifiers) {
    if (same_normalized(number, bill.encounter_number) || !reported_stay(services_, number))
      continue;
    contracts::ClaimPayload renamed = bill;
    renamed.encounter_number = number;
    const auto earlier = place_of(renamed, {}).earlier;
    // Of an old report only the months may be known. It cannot be of a stay that began after it.
    if (!earlier || earlier->state.reported_at < bill.admitted) continue;
    if (place_of(bill, {}).earlier) return ok();
    return fail(Errc::fhir_invalid,
                "this stay may have been reported under another identifier of its Encounter, " +
                    number + ". If it is another stay, leave that identifier out. " +
                    to_correct(*earlier, "send that identifier with the type VN and no other"));
  }
  const auto earlier = find_by_identifier(discharge);
  if (!earlier || place_of(bill, {}).earlier) return ok();
  const Hash stripped = facts_of_report(earlier->encounter, earlier->state).stripped;
  TRY(const auto kept, services_.store.get(kStaysOfBills, copy_name(services_, stripped)));
  const bool is_named = kept && kept->encounter == earlier->encounter;
  return fail(Errc::fhir_invalid,
              "this stay may have been reported " +
                  (is_named ? "as stay " + kept->number : "under another number") +
                  ": both share the person, a day and an identifier. If it is "
                  "another stay, send it with a number of its own and no other identifier. " +
                  to_correct(*earlier, "send it under that number"));
}

InvoiceTag ReportedStays::tag_of(const contracts::ClaimPayload& bill,
                                 const contracts::Invoice& invoice, bool is_id,
                                 const EncounterId& stay, const StaysOfFile& file) const {
  const std::string code = is_id ? services_.self.hex() : invoice.code;
  const bool is_local = (code.empty() && !is_digital_invoice(code, invoice.number)) || is_id;
  // Use the tag of an earlier report if there is one, so that the chain refuses the duplicate.
  const auto reported = reported_invoice(services_, code, invoice.number);
  const InvoiceTag tag = reported.value_or(invoice_tag(services_, code, invoice.number));
  if (!is_local) {
    const auto spellings = invoice_spellings(services_, code, invoice.number);
    if (reported || spellings.empty()) return tag;
    // A report with another spelling may be on its way: of this file, or from before a restart.
    return or_throw(services_.store.get(kSentInvoices, spellings.back())).value_or(tag);
  }
  const auto is_of_another = [&](const EncounterId& other) {
    return regions::are_of_two_providers(services_, bill.encounter_number, other);
  };
  // The first report of this invoice may itself have got the tag of a further one.
  for (const EncounterTag& named :
       stays_named(services_, local_invoice_name(services_, bill.person.value, invoice.number))) {
    const auto first = report_of(named);
    if (!first || first->encounter == stay || is_of_another(first->encounter) ||
        !has_same_time(facts_of(services_, bill), facts_of_report(first->encounter, first->state)))
      continue;
    for (const InvoiceTag& used :
         further_invoice_tags(services_, services_.self, invoice.number, first->encounter)) {
      if (std::ranges::count(first->state.invoices, used) > 0) return used;
    }
  }
  const InvoiceTag further =
      further_invoice_tags(services_, services_.self, invoice.number, stay).front();
  if (!reported) return file.invoices.contains(tag) ? further : tag;
  const auto owner = contracts::find_invoice(services_.state(), tag, services_.self);
  if (!owner) return further;
  const auto other = contracts::find_encounter(services_.state(), owner->encounter);
  if (!other || owner->encounter == stay) return tag;
  if (other->reporter != services_.self || is_of_another(owner->encounter)) return further;
  const StayFacts earlier = facts_of_report(owner->encounter, *other);
  const bool is_same = earlier.person.empty() || has_same_time(facts_of(services_, bill), earlier);
  return is_same ? tag : further;
}

std::vector<InvoiceTag> ReportedStays::tags_of(const fhir::Discharge& discharge,
                                               const EncounterId& stay,
                                               const StaysOfFile& file) const {
  const contracts::ClaimPayload& bill = discharge.payload;
  std::vector<InvoiceTag> out;
  for (std::size_t i = 0; i < bill.invoices.size(); ++i) {
    const bool is_id = std::ranges::count(discharge.numbered_by_id, i) > 0;
    out.push_back(tag_of(bill, bill.invoices[i], is_id, stay, file));
  }
  return out;
}

std::vector<RecordId> ReportedStays::records_of(const EarlierReport& report) const {
  std::vector<RecordId> out = {report.state.payload.record};
  const auto stay = stays_.find(report.state.record_list, report.encounter, report.state.lapses_at);
  if (stay) {
    for (const contracts::RecordRef& document : stay->records) out.push_back(document.record);
  }
  for (const EarlierReport::Claim& claim : claims_of(services_, report.encounter)) {
    for (const contracts::RecordRef& paper : claim.state.supplements) out.push_back(paper.record);
  }
  return out;
}

std::optional<ReportedStays::Position> ReportedStays::position_of(
    const EarlierReport& report) const {
  const ledger::LogId log{ledger::LogKind::reports_of_institution,
                          contracts::id_cast<Hash>(services_.self)};
  const TimeMs from = report.state.reported_at;
  for (const auto& [index, entry] :
       services_.chain.log_entries(log, from, from + 1, 0, kReportsOfBlockMax)) {
    const auto leaves = services_.chain.shared_leaves(entry.height);
    if (!leaves || entry.operation >= leaves->size()) continue;
    const auto receipt = decode<ledger::Receipt>((*leaves)[entry.operation].receipt);
    const auto reported =
        receipt ? contracts::find_event<contracts::Reported>(*receipt) : std::nullopt;
    if (reported && reported->encounter == report.encounter) {
      return Position{entry.height, entry.operation};
    }
  }
  return std::nullopt;
}

}  // namespace baolian::node
