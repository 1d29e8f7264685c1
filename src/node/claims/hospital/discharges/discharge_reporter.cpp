#include "node/claims/hospital/discharges/discharge_reporter.h"

#include <algorithm>
#include <functional>

#include "claims/self_pay.h"
#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "contracts/codes.h"
#include "crypto/random.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/counter/bill_warnings.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/old_reports.h"
#include "node/claims/hospital/discharges/other_stays.h"
#include "node/claims/hospital/discharges/prepared_report.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/search_words.h"
#include "node/runtime/scheduling/freed_memory.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/office_tables.h"

namespace baolian::node {
namespace {

/// Of one file; they share their syncs and their block. Other institutions wait for that block.
constexpr std::size_t kReportsInFlight = 32;
/// On a slow network more are in flight, so that all are sent this long before the client needs
/// the answer.
constexpr std::uint64_t kLastReportMs = 10'000;

/// A stay is judged by the state, which lacks a report that has no outcome yet. After the error the
/// message waits.
Result<void> wait_for_earlier_reports(Submitter& submitter, const Result<void>& network) {
  if (!submitter.has_unanswered()) return ok();
  if (!network) return network.error();
  if (submitter.wait_for_unanswered()) return ok();
  return fail(Errc::not_certified, "an earlier write of this node has no outcome yet");
}

/// Outpatient visits can have the numbers of stays, so the day of admission counts too.
bool has_standing_bill(const Services& services, const std::string& number, std::uint32_t day) {
  return std::ranges::any_of(or_throw(stays_with_number(services, number)), [&](const Hash& id) {
    const auto stay = contracts::id_cast<EncounterId>(id);
    const auto report = contracts::find_encounter(services.state(), stay);
    if (!report || report->reporter != services.self || report->invoices.empty()) return false;
    const std::vector<InboxEntry> entries = or_throw(stay_inbox(services, stay)).entries;
    const auto has_day = [&](const InboxEntry& one) { return one.outline.admitted_day == day; };
    return day == 0 || entries.empty() || std::ranges::any_of(entries, has_day);
  });
}

fhir::FhirOptions fhir_options(const Services& services, const MessageOptions& sent,
                               std::uint32_t days_ahead) {
  const ledger::Genesis& genesis = services.genesis;
  fhir::FhirOptions out;
  out.person_id_systems = genesis.person_id_systems;
  out.provider_codes = services.config.provider_codes;
  out.currency = genesis.currency;
  out.minor_digits = genesis.minor_digits;
  out.utc_offset_minutes = genesis.utc_offset_minutes;
  out.today = contracts::civil_day(services.clock(), genesis.utc_offset_minutes) + days_ahead;
  out.is_draft = days_ahead > 0;
  if (sent.adds_base_cost) out.base_cost_item = fhir::BaseCostItem::add;
  out.may_skip_all = true;
  const auto own = contracts::find_institution(services.state(), services.self);
  out.may_sell = own && own->is(ledger::InstitutionKind::pharmacy);
  out.is_reported = std::bind_front(has_standing_bill, std::cref(services));
  return out;
}

/// Whether the stay has a report that no bill can replace.
bool is_final(const ReportedStays::Place& place) {
  return place.earlier && (!place.earlier->takes_corrections() || place.earlier->has_decision);
}

/// Whether the stay has a valid bill that was lost with a disk. This node cannot tell a correction
/// of it from the same bill.
bool has_lost_bill(const ReportedStays::Place& place) {
  return place.earlier && place.earlier->bill == Hash{} && !place.earlier->state.invoices.empty();
}

std::string ambiguity_message(const ReportedStays::Place& place) {
  if (!place.earlier || place.earlier->bill != Hash{}) {
    return "the bill may correct either of two stays with this number; check its person, days and "
           "invoice number";
  }
  return "stay " + place.earlier->encounter.hex().substr(0, 12) +
         " has this number, and its bill was lost with a disk. This node cannot tell whether this "
         "bill replaces it. Send the lost bill again unchanged, and then this one; or give another "
         "stay a number of its own";
}

/// Rejects a bill that may be that of another stay. No sign here is sure enough to reverse the
/// report that the bill was to correct. `original`: of BillGate::Findings.
bool refuse_likely_copy(const Services& services, const UnfiledEncounters& stays,
                        const contracts::ClaimPayload& bill, const ReportedStays::Place& place,
                        const std::optional<std::string>& original, DischargeOutcome& outcome) {
  const EncounterId own = contracts::encounter_id(services.self, place.tag);
  // A lost bill was compared with the others when it came first.
  if (!has_lost_bill(place) && is_old_copy(services, stays, bill, own)) {
    reject(outcome, contracts::Code::encounter_already_reported,
           "a stay of this person with the same days was reported, and this node cannot compare "
           "the two bills. After a restore, send the lost bills again, and then "
           "this one. If it is still rejected and is another stay, speak with the insurer");
    return true;
  }
  if (!original) return false;
  reject(outcome, contracts::Code::invoice_already_reported, taken_invoice_advice(*original));
  return true;
}

/// Whether this is the first bill of a stay whose number was reported for a wrong person before.
bool follows_wrong_person(const Services& services, const EarlierReport& report) {
  const auto totals = or_throw(services.store.get(kBillTotals, report.state.record_list));
  const bool is_first = totals && totals->versions.size() == 1;
  const auto first = is_first ? reported_stay(services, totals->number) : std::nullopt;
  return first && is_wrong_persons_stay(services, contracts::encounter_id(services.self, *first));
}

constexpr const char* kBillErased =
    "the bill of this stay was erased at the person's request, so it gets no claim and no "
    "correction";

bool has_erased_bill(const Services& services, const std::optional<EarlierReport>& report) {
  return report && contracts::is_erased(services.state(), report->state.payload.record);
}

/// Why a bill may be older than one that was lost with a disk.
Result<std::vector<BillFault>> restore_faults(const Services& services,
                                              const ReportedStays::Place& place,
                                              const contracts::ClaimPayload& bill,
                                              const InboxEntry& entry) {
  std::vector<BillFault> out;
  if (entry.says.is_accepted && has_lost_bill(place)) return out;
  TRY(const TimeMs restored, last_restore(services.store));
  if (entry.arrived < restored) {
    out.push_back({"from_backup",
                   "this bill waited in the backup from which the node was restored, and may have "
                   "been corrected or cancelled since",
                   "该账单在备份中处于待上报状态，此后可能已被更正或冲红"});
  }
  const std::uint64_t decided =
      has_lost_bill(place) ? bill_versions(services, place.earlier->state).back().open : 0;
  if (decided != 0 && decided != amounts_of(bill).open) {
    out.push_back(
        {"lost_bill_differs",
         "insurers have decided on another share of the patient, in a bill that was lost with a "
         "disk. This file may be an old export",
         "已理赔的账单因磁盘故障丢失，其金额与本账单不同；本文件可能是旧版本"});
  }
  return out;
}

/// The discharges that pass `check`. The report lists the others as skipped.
template <typename Check>
std::vector<fhir::Discharge> skip_refused(std::vector<fhir::Discharge> discharges,
                                          DischargeReport& report, const Check& check) {
  std::vector<fhir::Discharge> out;
  out.reserve(discharges.size());
  for (fhir::Discharge& one : discharges) {
    if (const Result<void> checked = check(one)) {
      out.push_back(std::move(one));
    } else {
      report.skipped.push_back(fhir::skipped_stay(one, checked.error()));
    }
  }
  return out;
}

}  // namespace

/// Refuses stays that cannot be reported at all. Other defects become problems of the bill.
Result<void> DischargeReporter::check_reportable(fhir::Discharge& discharge) const {
  contracts::ClaimPayload& payload = discharge.payload;
  TRY(settle_person(services_, payload.person));
  TRY(services_.pseudonyms.known(payload.person.value).visit(payload.admitted_day));
  return ok();
}

bool DischargeReporter::can_report() const {
  return services_.pseudonyms.can_tag() && services_.pseudonyms.can_derive(kCare);
}

/// Keeps the corrected report and its person, also if the chain refuses the correction because a
/// claim is decided: the earlier bill keeps its list of accesses on the chain.
Result<void> DischargeReporter::keep_earlier(const EarlierReport& earlier,
                                             const std::string& person) const {
  stores_.reported.keep_corrected(earlier);
  const auto before = stores_.claimants.find(earlier.encounter);
  if (before && !stores_.claimants.find(earlier.state.payload.record)) {
    stores_.claimants.keep(earlier.state.payload.record, *before);
  }
  return stores_.claimants.keep_corrected(earlier.encounter, stores_.reported.records_of(earlier),
                                          person);
}

/// The last file counts, so the reported bill takes back a correction that came too late.
Result<void> DischargeReporter::confirm_report(const EarlierReport& report,
                                               const contracts::ClaimPayload& bill) const {
  TRY(const auto later, stores_.claimants.later_persons(report.state.payload.record));
  if (later.empty()) return ok();
  stores_.reported.keep_late_bill(report.state.record_list, Hash{});
  return keep_earlier(report, vault::normalize_person_id(bill.person.value));
}

/// The result for a repeated report: its claims in their current state.
DischargeOutcome DischargeReporter::first_result(const EarlierReport& earlier,
                                                 const contracts::ClaimPayload& payload) const {
  DischargeOutcome out;
  for (const auto& claim : earlier.claims) {
    out.claims.push_back({claim.id, claim.state.insurer()});
  }
  const UnfiledEncounter stay = stay_without_records(earlier.encounter, payload);
  out.set(outcome_of_stay(earlier.state.invoices.size(), out.claims.size(), filings_.find(stay)));
  // The client may never have got the first answer.
  out.message = or_throw(services_.store.get(kBillNotes, earlier.state.record_list)).value_or("");
  if (out.outcome == "unfiled" && out.message.empty()) out.message = wait_for_keys();
  if (!filings_.find(stay).own_policies.empty()) add_to_message(out.message, kOwnPolicyNote);
  if (follows_wrong_person(services_, earlier)) {
    add_to_message(out.message, wrong_person_note(/*is_at_counter=*/true));
  }
  out.problems = claims::problem_texts(payload);
  const auto other = stores_.reported.find_other_person(payload);
  if (other) add_to_message(out.message, wrong_person_advice(*other));
  out.encounter_number = payload.encounter_number;
  out.encounter = earlier.encounter;
  out.payload = earlier.state.payload.record;
  if (const auto place = stores_.reported.position_of(earlier)) {
    out.height = place->height;
    out.leaf = place->leaf;
  }
  out.is_repeated = true;
  return out;
}

/// A clerk who sends the bill again to change its refund must learn that nothing changed.
Result<void> DischargeReporter::check_repeated(const EarlierReport& earlier,
                                               const Source& source) const {
  TRY(const auto totals, services_.store.get(kBillTotals, earlier.state.record_list));
  if (!source.counter.refund || !totals) return ok();
  const std::vector<claims::BillVersion>& versions = totals->versions;
  // The refund of a bill for the right person went with the reversal of the wrong stay.
  if (follows_wrong_person(services_, earlier)) return ok();
  const std::uint64_t before =
      versions[versions.size() - std::min<std::size_t>(versions.size(), 2)].open;
  const std::uint64_t fall = before - std::min(before, versions.back().open);
  if (versions.back().refund.value_or(fall) == source.counter.refund) return ok();
  return fail(
      Errc::request_conflict,
      "this version of the bill was reported with another refund, and insurers have counted on it");
}

/// Why this bill is one that was reported as another stay than `stay`; empty if it is none.
std::string DischargeReporter::copy_message(const contracts::ClaimPayload& bill,
                                            const BillHashes& hashes, const EncounterId& stay,
                                            const StaysOfFile& others) const {
  if (const auto copy = stores_.reported.find_copy(bill, hashes.stripped, stay, others)) {
    return "the same bill was reported as stay " + *copy +
           ": person, days, items, amounts and invoices are equal. It counts under that number "
           "only";
  }
  return "";
}

/// A payout from before protocol version 3 cannot be replaced. The chain only flags the claims of
/// its stay, and gets no new bill.
Result<DischargeReporter::Prepared> DischargeReporter::flag_late_correction(
    const EarlierReport& earlier, const contracts::ClaimPayload& bill, const Hash& hash) const {
  Prepared out;
  out.hashes.bill = hash;
  out.flags = earlier;
  out.operations = {contracts::make_operation(
      contracts::ClaimsAmendDischarge{{}, earlier.encounter}, crypto::random_id<RequestId>())};
  TRY(keep_earlier(earlier, vault::normalize_person_id(bill.person.value)));
  return out;
}

bool DischargeReporter::is_other_persons(const EarlierReport& earlier,
                                         const contracts::ClaimPayload& bill) const {
  const auto first = stores_.claimants.find(earlier.encounter);
  return first && *first != vault::normalize_person_id(bill.person.value);
}

/// Returns false, and rejects the bill, if it has faults that no person has accepted.
Result<bool> DischargeReporter::pass_gate(const Locked& locked, const fhir::Discharge& discharge,
                                          const ReportedStays::Place& place, const Source& source,
                                          const StaysOfFile& others, Open& out) const {
  const BillRoute route = source.request.options.route;
  // A clerk or another region's hospital has named this very stay.
  if (!out.entered || route == BillRoute::reverse) return true;
  TRY(const auto found, gate_.check(locked, discharge, place, others));
  out.original = found.original;
  // The counter has asked the bureau already.
  std::vector<BillFault> faults = route == BillRoute::settle || !compare_
                                      ? source.inbound->message.found
                                      : compare_(discharge.payload);
  faults.insert(faults.end(), found.faults.begin(), found.faults.end());
  TRY(const auto of_restore,
      restore_faults(services_, place, discharge.payload, out.entered->entry()));
  faults.insert(faults.end(), of_restore.begin(), of_restore.end());
  StayInbox& inbox = out.entered->inbox;
  const Hash bill = out.entered->entry().says.bill;
  const auto is_accepted = [&](const BillFault& one) {
    return std::ranges::count(source.inbound->passed, one) > 0 ||
           (inbox.accepted.bill == bill && std::ranges::count(inbox.accepted.faults, one) > 0);
  };
  if (!std::ranges::all_of(faults, is_accepted)) {
    inbox.refusal = BillRefusal{bill, faults, /*may_pass=*/true};
    TRY(const bool is_answered, take_answer(source, out));
    if (!is_answered) {
      reject_for_faults(out.outcome, std::move(faults));
      return false;
    }
  }
  out.outcome.faults = std::move(faults);
  return true;
}

/// For the bill that is reported. `is_newest`: no other version waits.
Result<DischargeOutcome> DischargeReporter::answer_again(const fhir::Discharge& discharge,
                                                         const EarlierReport& earlier,
                                                         const Source& source, bool is_newest) {
  const contracts::ClaimPayload& bill = discharge.payload;
  if (is_newest) TRY(confirm_report(earlier, bill));
  TRY(check_repeated(earlier, source));
  TRY(auto totals, services_.store.get(kBillTotals, earlier.state.record_list));
  if (!totals) totals.emplace().versions = bill_versions(services_, earlier.state);
  std::string note;
  TRY(state_money(earlier.encounter, *totals, discharge, source, note));
  if (source.relayed)
    services_.store.put(kRelayedVersions, earlier.state.record_list, *source.relayed);
  DischargeOutcome out = first_result(earlier, bill);
  if (!note.empty()) add_to_message(out.message, note);
  note = correct_patient_name(
      services_, earlier.encounter, bill.person.value,
      {discharge.patient_name, source.arrived, source.request.options.bill_version.has_value()});
  if (!note.empty()) add_to_message(out.message, note);
  return out;
}

Result<void> DischargeReporter::open_one(const Locked& locked, fhir::Discharge discharge,
                                         const Source& source, StaysOfFile& others, Open& out) {
  const contracts::ClaimPayload& bill = discharge.payload;
  const ReportedStays::Place place = stores_.reported.place_of(bill, others);
  const std::optional<EarlierReport>& earlier = place.earlier;
  out.outcome.encounter_number = bill.encounter_number;
  out.prepared.hashes = hashes_of(bill);
  if (!place.is_ambiguous && has_erased_bill(services_, earlier)) {
    reject(out.outcome, contracts::Code::record_erased, kBillErased);
    return ok();
  }
  if (source.repeats) {
    TRY(out.prepared, prepare_same_bill(std::move(discharge), place, source));
    out.is_settled = false;
    return ok();
  }
  if (place.is_ambiguous) {
    reject(out.outcome, contracts::Code::encounter_already_reported, ambiguity_message(place));
    return ok();
  }
  TRY(const bool is_dropped, drop_uncovered(discharge, place, source, out));
  if (is_dropped) return ok();
  stores_.reported.keep_identifiers(discharge, place.tag);
  regions::keep_outlet_stay(services_, source.request.options.sender, bill.encounter_number,
                            contracts::encounter_id(services_.self, place.tag));
  const bool can_correct = earlier && earlier->takes_corrections();
  if (source.inbound != nullptr && (!earlier || can_correct)) {
    TRY(const bool has_turn, take_turn(discharge, place, source, out));
    if (!has_turn) return ok();
  }
  const bool is_same = out.entered ? out.entered->entry().says.bill == out.entered->inbox.reported
                                   : earlier && is_repetition(*earlier, bill);
  // A reversal is repeated if the clerk learns only afterwards that the person was wrong.
  if (earlier && is_same &&
      (!source.counter.is_of_other_person || is_of_wrong_person(services_, earlier->state))) {
    const bool is_newest = !out.entered || !order_fault(services_, *out.entered);
    TRY(out.outcome, answer_again(discharge, *earlier, source, is_newest));
    return ok();
  }
  if (!earlier && bill.invoices.empty()) {
    reject(out.outcome, contracts::Code::encounter_unknown,
           "all invoices of the stay are cancelled, and no report of it is there to reverse; a "
           "bill of this stay must now show that it is newer");
    return ok();
  }
  if (out.awaits_cover) {
    TRY(source.request.network);
    return fail(Errc::busy,
                "this node cannot tell yet whether a policy covers the visit. It keeps the file, "
                "and goes on once it has the newest blocks, the pseudonyms and the products; the "
                "same file sent again shows the result");
  }
  TRY(const bool has_passed, pass_gate(locked, discharge, place, source, others, out));
  if (!has_passed) return ok();
  if (out.entered && out.entered->inbox.refusal) {  // its task must not hold the decisions
    out.entered->inbox.refusal.reset();
    Changes changes;
    put_stay_inbox(services_, out.entered->stay, out.entered->inbox, changes);
    services_.store.commit_later(std::move(changes));
  }
  TRY(source.request.network);
  // A decision may come before the correction. If the chain takes it, this row has no effect.
  if (earlier) stores_.reported.keep_version(place, bill);
  if (!can_correct || !earlier->has_decision)
    return open_new_bill(out, std::move(discharge), place, source, others);
  const Hash hash = out.prepared.hashes.bill;
  TRY(out.prepared, flag_late_correction(*earlier, bill, hash));
  out.is_settled = stores_.reported.is_late_bill(*earlier, hash);
  if (out.is_settled) refuse_late(out.outcome);
  return ok();
}

/// For a bill that the stay has not had: refuses a copy, or prepares the report or the correction.
Result<void> DischargeReporter::open_new_bill(Open& out, fhir::Discharge discharge,
                                              const ReportedStays::Place& place,
                                              const Source& source, StaysOfFile& others) {
  const contracts::ClaimPayload& bill = discharge.payload;
  const BillHashes hashes = out.prepared.hashes;
  const std::string number = bill.encounter_number;
  const std::optional<EarlierReport>& earlier = place.earlier;
  const bool can_correct = earlier && earlier->takes_corrections();
  const EncounterId stay = contracts::encounter_id(services_.self, place.tag);
  const std::vector<InvoiceTag> invoices = stores_.reported.tags_of(discharge, stay, others);
  // The chain refuses a known invoice by itself, and auditors find that there.
  const bool is_known = stores_.reported.has_invoice_of_another(invoices, stay, others);
  if (can_correct) others.corrected.insert(stay);
  const bool may_be_copy =
      !source.relayed && !invoices.empty() && (!is_known || others.bills.contains(hashes.stripped));
  if (const auto why = may_be_copy ? copy_message(bill, hashes, stay, others) : ""; !why.empty()) {
    reject(out.outcome, contracts::Code::encounter_already_reported, why);
    if (has_lost_bill(place)) others.corrected.erase(stay);
    if (!can_correct || has_lost_bill(place) || earlier->state.invoices.empty()) return ok();
    TRY(out.prepared, reverse(bill, place, source));
    out.prepared.is_copy = true;
    out.is_settled = false;
    return ok();
  }
  if (may_be_copy &&
      refuse_likely_copy(services_, stores_.stays, bill, place, out.original, out.outcome)) {
    others.corrected.erase(stay);
    return ok();
  }
  out.is_settled = false;
  if (can_correct && is_other_persons(*earlier, bill)) {
    if (source.relayed) return fail(Errc::bad_argument, "the stay is of another person");
    Source of_other = source;
    of_other.counter.is_of_other_person = true;
    TRY(out.prepared, reverse(bill, place, of_other));
    out.prepared.is_of_other_person = !invoices.empty();
    if (!invoices.empty())
      TRY(keep_earlier(*earlier, vault::normalize_person_id(bill.person.value)));
    return ok();
  }
  others.stays.insert(place.tag);
  others.invoices.insert(invoices.begin(), invoices.end());
  others.bills.emplace(hashes.stripped, number);
  if (!invoices.empty()) others.compared.push_back(compared_stay(services_, discharge, stay));
  const auto other = earlier ? std::nullopt : stores_.reported.find_other_person(bill);
  TRY(out.prepared, prepare(std::move(discharge), place, hashes, invoices, source));
  if (other) add_to_message(out.prepared.note, wrong_person_advice(*other));
  out.is_new = !earlier && !is_known;
  return ok();
}

void DischargeReporter::send(const Locked&, Open& open) {
  services_.submitter.submit(services_.gateway_key(), open.prepared.operations,
                             completion_of(open.answer));
}

/// The valid discharges. Skips the others before anything is sealed.
std::vector<fhir::Discharge> DischargeReporter::take_reportable(fhir::DischargeFile file,
                                                                DischargeReport& out) const {
  out.skipped = std::move(file.skipped);
  out.passed_over = std::move(file.passed_over);
  std::vector<fhir::Discharge> valid = skip_refused(
      std::move(file.discharges), out, [&](fhir::Discharge& one) { return check_reportable(one); });
  // The order of a bundle's entries has no meaning, so it does not show which version is right.
  const std::set<std::size_t> versions = find_versions(services_, valid);
  const std::set<std::size_t> unread = find_unread_versions(valid, out.skipped);
  std::vector<fhir::Discharge> reportable;
  reportable.reserve(valid.size());
  for (std::size_t i = 0; i < valid.size(); ++i) {
    if (versions.contains(i)) {
      out.skipped.push_back(fhir::skipped_stay(
          valid[i], fail(Errc::fhir_invalid,
                         "the file has this stay in two versions; send the right one alone. Two "
                         "stays of one person at one time must not share an identifier")));
    } else if (unread.contains(i)) {
      out.skipped.push_back(fhir::skipped_stay(
          valid[i],
          fail(Errc::fhir_invalid,
               "a skipped stay with one of its identifiers may be another version of this "
               "one; correct that stay, or send this one alone")));
    } else {
      reportable.push_back(std::move(valid[i]));
    }
  }
  return reportable;
}

/// A bill may be the copy of a version that stands later in the file. So versions of final reports
/// come first, then other corrections, then new stays.
std::vector<std::size_t> DischargeReporter::order_of(
    const std::vector<fhir::Discharge>& discharges) const {
  if (discharges.size() == 1) return {0};
  std::set<std::pair<int, std::size_t>> ranked;
  for (std::size_t i = 0; i < discharges.size(); ++i) {
    const auto place = stores_.reported.place_of(discharges[i].payload, {});
    ranked.emplace(is_final(place) ? 0 : place.earlier ? 1 : 2, i);
  }
  std::vector<std::size_t> out;
  for (const auto& [rank, i] : ranked) out.push_back(i);
  return out;
}

Result<std::vector<DischargeReporter::Open>> DischargeReporter::prepare_all(
    const Locked& locked, std::vector<fhir::Discharge> discharges, const Source& source) {
  std::vector<Open> open(discharges.size());
  StaysOfFile others;
  std::vector<Open*> unstored;
  for (const std::size_t i : order_of(discharges)) {
    if (unstored.size() == kReportsInFlight) store_prepared(std::exchange(unstored, {}));
    Open& one = open[i];
    std::vector<BillFault> warnings = bill_warnings(services_, discharges[i].payload);
    const Hash bill = hashes_of(discharges[i].payload).bill;
    const Result<void> opened = open_one(locked, std::move(discharges[i]), source, others, one);
    one.bill = bill;
    one.outcome.warnings = std::move(warnings);
    if (opened && !one.prepared.records.empty()) unstored.push_back(&one);
    if (opened) continue;
    one.is_settled = true;
    one.error = opened.error();
  }
  store_prepared(unstored);
  return open;
}

DischargeReporter::DischargeReporter(const Services& services, const Stores& stores,
                                     ClaimFiler& filings, Confirm confirm, Compare compare)
    : services_(services),
      stores_(stores),
      filings_(filings),
      confirm_(std::move(confirm)),
      compare_(std::move(compare)),
      gate_(services, stores.reported) {
  add_bill_tasks(services, {gate_, messages_, [this] { wake(); }});
}

Result<fhir::DischargeFile> DischargeReporter::check(const BillRequest& request, TagScope& tags,
                                                     std::uint32_t days_ahead, bool is_sent) {
  if (!can_report()) return fail(Errc::not_authorized, "this node cannot report discharges");
  auto read = regions::read_bills_of(services_, request.options.sender, request.file,
                                     fhir_options(services_, request.options, days_ahead));
  const bool has_stay = read && !read->discharges.empty();
  if (has_stay) {
    TRY(ask_for_stays(services_, read->discharges, tags));
    DischargeReport out;
    auto valid = skip_refused(take_reportable(*std::move(read), out), out,
                              [&](const auto& one) { return stores_.reported.check_number(one); });
    read =
        fhir::DischargeFile{std::move(valid), std::move(out.skipped), std::move(out.passed_over)};
  }
  if (is_sent && (!read || !read->skipped.empty())) TRY(keep_unreadable(request, read));
  if (read && !has_stay) return read->skipped.front().error;
  return read;
}

Result<std::vector<ExaminedBill>> DischargeReporter::examine(
    const std::vector<fhir::Discharge>& discharges, const BillRequest& request) {
  TRY(const Locked locked, gate_.lock(discharges));
  const ReportedStays& reported = stores_.reported;
  const Hash id = message_id(services_, request.file, request.options);
  const InboxMessage message{.arrived = request.drafted.value_or(services_.clock()),
                             .options = request.options};
  std::vector<ExaminedBill> out(discharges.size());
  StaysOfFile others;
  for (const std::size_t i : order_of(discharges)) {
    const contracts::ClaimPayload& bill = discharges[i].payload;
    ExaminedBill& one = out[i];
    one.place = reported.place_of(bill, {});
    const std::optional<EarlierReport>& earlier = one.place.earlier;
    if (!one.place.is_ambiguous && has_erased_bill(services_, earlier)) {
      one.faults = {
          {"record_erased", kBillErased, "本次就诊的账单已应本人申请删除，不能再理赔或更正"}};
      continue;
    }
    if (one.place.is_ambiguous || (earlier && is_repetition(*earlier, bill))) continue;
    TRY(BillGate::Findings found, gate_.check(locked, discharges[i], one.place, others));
    one.faults = std::move(found.faults);
    if (!earlier || earlier->takes_corrections()) {
      TRY(const EnteredBill entered, enter_bill(services_, one.place, discharges[i], id, message));
      if (auto fault = order_fault(services_, entered))
        one.faults.insert(one.faults.begin(), *fault);
    }
    const EncounterId stay = contracts::encounter_id(services_.self, one.place.tag);
    if (earlier && one.faults.empty()) others.corrected.insert(stay);
    if (bill.invoices.empty()) continue;
    const Hash stripped = hashes_of(bill).stripped;
    one.reported_as = reported.holder_of(reported.tags_of(discharges[i], stay, others), stay,
                                         bill.encounter_number);
    if (!one.reported_as) one.reported_as = reported.find_copy(bill, stripped, stay, others);
    if (!one.reported_as) one.reported_as = found.original;
    one.reverses_other_person = earlier && !one.reported_as && is_other_persons(*earlier, bill);
    if (one.reported_as || !one.faults.empty()) continue;
    others.bills.emplace(stripped, bill.encounter_number);
    others.compared.push_back(compared_stay(services_, discharges[i], stay));
  }
  return out;
}

Result<fhir::DischargeFile> DischargeReporter::read_source(const Source& source) const {
  if (source.made != nullptr) return fhir::DischargeFile{{*source.made}, {}, {}};
  const MessageOptions& options = source.request.options;
  if (options.route != BillRoute::reverse) {
    return regions::read_bills_of(
        services_, options.sender, source.request.file,
        fhir_options(services_, options, options.is_estimate ? kDraftDaysAhead : 0));
  }
  TRY(const contracts::ClaimPayload bill, contracts::decode_bill(as_bytes(source.request.file)));
  fhir::Discharge reversal = reversal_of(bill, bill.person.value);
  reversal.has_bill = reversal.is_reversed = true;
  for (const contracts::Invoice& one : bill.invoices) reversal.void_invoices.push_back(one.number);
  return fhir::DischargeFile{{std::move(reversal)}, {}, {}};
}

Result<DischargeReporter::Reportable> DischargeReporter::read_reportable(const Source& source,
                                                                         TagScope& tags) {
  Reportable out;
  out.started = services_.clock();
  if (!can_report()) {
    return fail(
        Errc::not_authorized,
        "this node cannot report discharges: it lacks the care, invoice or day key; `baolian "
        "node status` says how a hospital gets them");
  }
  auto read = read_source(source);
  if (source.inbound != nullptr) TRY(store_message(source, read));
  if (!read) return read.error();
  if (read->discharges.empty()) return read->skipped.front().error;
  TRY(out.report.task, ask_for_end_mark(source));
  if (out.report.task) return out;
  TRY(ask_for_stays(services_, read->discharges, tags));
  out.discharges = take_reportable(*std::move(read), out.report);
  return out;
}

Result<DischargeReport> DischargeReporter::report_once(const Locked& locked, Reportable file,
                                                       Source source) {
  const Stopwatch& watch = file.watch;
  DischargeReport out = std::move(file.report);
  Result<void>& network = source.request.network;
  const bool is_draft = source.request.options.route == BillRoute::draft;
  const Result<void> is_current = source.only_enters || is_draft
                                      ? ok()
                                      : wait_for_earlier_reports(services_.submitter, network);
  if (source.inbound == nullptr) TRY(is_current);
  source.only_enters = source.only_enters || !is_current;
  auto discharges = skip_refused(std::move(file.discharges), out, [&](const auto& one) {
    return stores_.reported.check_number(one);
  });
  if (source.inbound != nullptr) note_unread(out.skipped, discharges, source.inbound->message);
  if (discharges.empty()) return out.skipped.front().error;
  TRY(std::vector<Open> open, prepare_all(locked, std::move(discharges), source));
  // Single bills come too often for it.
  if (open.size() > 10) return_freed_memory(source.request.file.size());
  const std::uint64_t sealed_ms = watch.ms();  // all are sealed before the first is sent
  const std::uint64_t send_ms = std::max(source.request.wait_ms, kWaitMs) - kLastReportMs;
  std::optional<Error> first_error;
  std::size_t sent = 0;
  for (std::size_t i = 0; i < open.size(); ++i) {
    const std::size_t due = std::max<std::size_t>(i + kReportsInFlight,
                                                  open.size() * (watch.ms() - sealed_ms) / send_ms);
    for (; network && sent < std::min(open.size(), due); ++sent) {
      if (!open[sent].is_settled) send(locked, open[sent]);
    }
    Open& next = open[i];
    next.outcome.sealed_ms = sealed_ms;
    if (!next.is_settled) {
      const auto outcomes =
          i < sent ? next.answer.get() : Result<std::vector<OperationOutcome>>(network.error());
      if (outcomes) {
        conclude(next.prepared, *outcomes, next.outcome);
        next.outcome.was_overtaken = next.is_new && is_duplicate(next.outcome.code);
      } else {
        // What was not sent or timed out does not execute. After other errors the outcome is open.
        if (outcomes.error().code == Errc::timed_out || i >= sent) {
          stores_.stays.forget(next.prepared.stay);
        }
        if (is_unanswered(outcomes.error())) network = outcomes.error();
        next.error = outcomes.error();
      }
    }
    TRY(end_turn(next, source));
    if (next.error && !first_error && (open.size() == 1 || next.outcome.outcome.empty()))
      first_error = next.error;
    next.outcome.started = file.started;
    next.outcome.certified_ms = watch.ms();
    out.outcomes.push_back(std::move(next.outcome));
  }
  if (first_error) return *std::move(first_error);
  TRY(is_current);
  return out;
}

}  // namespace baolian::node
