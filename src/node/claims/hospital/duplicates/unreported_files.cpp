#include "node/claims/hospital/duplicates/unreported_files.h"

#include <algorithm>
#include <map>
#include <set>

#include "formats/fhir/fhir_file.h"
#include "formats/fhir/unread/mentions.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/discharges/other_stays.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/claims/hospital/duplicates/bill_order.h"
#include "node/claims/hospital/duplicates/source_checks.h"
#include "node/records/access/search_words.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

using Reports = std::map<EncounterId, EarlierReport>;

std::optional<EarlierReport> correctable_report(const Services& services,
                                                const ReportedStays& reported,
                                                const EncounterId& stay) {
  auto out = reported.report_of(stay);
  if (out && (out->state.reporter != services.self || out->has_decision)) out.reset();
  return out;
}

/// A hospital may use a number again, so the days count too.
Result<Reports> reports_with_number(const Services& services, const ReportedStays& reported,
                                    const fhir::SkippedStay& stay) {
  std::set<std::string> numbers(stay.identifiers.begin(), stay.identifiers.end());
  numbers.insert(stay.encounter_number);
  numbers.erase("");
  Reports out;
  for (const std::string& number : numbers) {
    TRY(const std::vector<Hash> ids, stays_with_number(services, number));
    for (const Hash& id : ids) {
      const auto report =
          correctable_report(services, reported, contracts::id_cast<EncounterId>(id));
      if (!report) continue;
      const StayFacts facts = reported.facts_of_report(report->encounter, report->state);
      const bool is_apart =
          stay.admitted_day > 0 && !facts.person.empty() && facts.has_days &&
          (stay.discharged_day < facts.admitted_day || facts.discharged_day < stay.admitted_day);
      if (!is_apart) out.emplace(report->encounter, *report);
    }
  }
  return out;
}

/// The patient's valid reports with one of these invoices, or an inpatient's first or last day.
/// A report of which the bill is a mere copy needs no check.
Reports reports_of_patient(const Services& services, const ReportedStays& reported,
                           const StayFacts& own, bool is_inpatient) {
  Reports out;
  for (const EncounterId& stay : reported.stays_of_person(own)) {
    const auto report = correctable_report(services, reported, stay);
    if (!report || report->state.invoices.empty()) continue;
    const StayFacts facts = reported.facts_of_report(stay, report->state);
    const bool shares_day = is_inpatient && (facts.admitted_day == own.admitted_day ||
                                             facts.discharged_day == own.discharged_day);
    const bool shares_invoice = std::ranges::any_of(own.numbers, [&](const std::string& bare) {
      return facts.bill && reported.has_invoice(*facts.bill, bare);
    });
    if (facts.person == own.person && facts.stripped != own.stripped &&
        (shares_day || shares_invoice))
      out.emplace(stay, *report);
  }
  return out;
}

Reports reports_like_bill(const Services& services, const ReportedStays& reported,
                          const fhir::Discharge& file) {
  StayFacts own = outline_of(services, file.payload, file.numbered_by_id);
  for (const std::string& number : file.void_invoices) own.numbers.insert(bare_number(number));
  own.stripped = hashes_of(file.payload).stripped;
  return reports_of_patient(
      services, reported, own,
      file.payload.details.kind == contracts::ReportKind::inpatient_discharge);
}

fhir::SkippedStay as_skipped(const fhir::Mention& one) {
  return {.encounter_number = "",
          .error = {},
          .has_bill = true,
          .identifiers = one.numbers,
          .admitted_day = one.first_day,
          .discharged_day = one.last_day < one.first_day ? UINT32_MAX : one.last_day,
          .cancels = one.status.starts_with("cancel") || one.status == "entered-in-error"};
}

Result<Reports> mentioned_reports(const Services& services, const ReportedStays& reported,
                                  const fhir::Mention& one) {
  Reports out;
  StayFacts own;
  own.admitted_day = own.discharged_day = one.first_day;
  if (one.is_encounter) {
    TRY(out, reports_with_number(services, reported, as_skipped(one)));
  } else {
    for (const std::string& number : one.numbers) own.numbers.insert(bare_number(number));
  }
  for (const std::string& person : one.persons) {
    own.person = vault::normalize_person_id(person);
    out.merge(reports_of_patient(services, reported, own, one.is_inpatient || one.is_unlinked));
  }
  // The patient's number may be damaged too. A short invoice number can be that of many stays.
  for (const std::string& bare : own.numbers) {
    TRY(const std::set<EncounterId> stays, stays_of_invoice(services, bare));
    const auto report =
        stays.size() == 1 ? correctable_report(services, reported, *stays.begin()) : std::nullopt;
    if (report && report->bill && reported.has_invoice(*report->bill, bare))
      out.emplace(report->encounter, *report);
  }
  return out;
}

/// The stays and the invoices that the reader has taken from a file.
struct ReadNumbers {
  std::set<std::string> stays;
  std::set<std::string> invoices;
  std::set<std::string> persons;

  explicit ReadNumbers(const Result<fhir::DischargeFile>& read) {
    if (!read) return;
    for (const fhir::Discharge& one : read->discharges) {
      persons.insert(vault::normalize_person_id(one.payload.person.value));
      stays.insert(one.payload.encounter_number);
      stays.insert(one.identifiers.begin(), one.identifiers.end());
      invoices.merge(bare_numbers(one.payload));
      for (const std::string& number : one.void_invoices) invoices.insert(bare_number(number));
    }
  }

  bool has(const fhir::Mention& one) const {
    return std::ranges::any_of(one.numbers, [&](const std::string& number) {
      return one.is_encounter ? stays.contains(number) : invoices.contains(bare_number(number));
    });
  }

  bool has_patient_of(const fhir::Mention& one) const {
    return std::ranges::any_of(one.persons, [&](const std::string& person) {
      return persons.contains(vault::normalize_person_id(person));
    });
  }
};

/// The reports with this text as stay number or invoice number.
Result<Reports> reports_with_text(const Services& services, const ReportedStays& reported,
                                  const std::string& text) {
  fhir::Mention one{.is_encounter = true, .numbers = {text}};
  TRY(Reports out, mentioned_reports(services, reported, one));
  one.is_encounter = false;
  TRY(Reports of_invoice, mentioned_reports(services, reported, one));
  out.merge(of_invoice);
  return out;
}

bool repeats_one(const Reports& reports, const contracts::ClaimPayload& bill) {
  return std::ranges::any_of(reports,
                             [&](const auto& one) { return is_repetition(one.second, bill); });
}

}  // namespace

FileOrigin UnreportedFile::identity() const {
  fhir::Discharge whole;
  if (auto text = fhir::read_fhir_file(content_)) whole.source_bundle = *std::move(text);
  const TimeMs time = export_time(*services_, whole);
  // A time in the future would stop the right files that follow.
  return {services_->keys.keyed_hash("unread file", as_bytes(content_)), sender_.member,
          time > services_->clock() ? TimeMs{} : time};
}

Result<bool> UnreportedFile::note_damaged() const {
  // A shorter word can be a postcode or an amount, and a table can name stays without their bills.
  // Both need the patient's ID number too.
  constexpr std::size_t kDistinctiveSize = 7;
  const auto [texts, is_bill_format] = fhir::find_words(content_);
  std::set<std::string> persons;
  for (const std::string& text : texts) persons.insert(vault::normalize_person_id(text));
  persons.erase("");  // as of a report whose bill was lost
  const FileOrigin file = identity();
  Changes changes;
  for (const std::string& text : texts) {
    TRY(const Reports reports, reports_with_text(*services_, *reported_, text));
    for (const auto& [stay, report] : reports) {
      if ((is_bill_format && text.size() >= kDistinctiveSize) ||
          persons.contains(reported_->facts_of_report(stay, report.state).person))
        list_unread_file(*services_, report, file, Errc::rejected, changes);
    }
  }
  if (changes.size() == 0) return false;
  services_->store.commit(std::move(changes));
  return true;
}

/// A bill whose numbers match no report may be a first one, or a correction with damaged numbers.
Result<void> UnreportedFile::note_unassigned(Errc error) const {
  // A clerk is told which stay was refused.
  return sender_.is_selected
             ? ok()
             : list_unassigned_file(*services_, sender_.member, error, /*may_correct_any=*/false);
}

/// A correction that has lost its further invoice looks like the reported bill.
Result<void> UnreportedFile::note_unmarked_copies(const fhir::DischargeFile& read) const {
  for (const fhir::Discharge& written : read.discharges) {
    if (!written.lacks_end_mark) continue;
    fhir::Discharge one = written;
    (void)settle_person(*services_, one.payload.person);
    TRY(const Reports own,
        reports_with_number(*services_, *reported_, fhir::skipped_stay(one, {})));
    for (const auto& [stay, report] : own) {
      if (!is_repetition(report, one.payload)) continue;
      const Correction copy(*services_, stay, one, sender_);
      TRY(copy.begin(/*is_unordered=*/true));
      TRY(copy.accepted(/*is_new=*/false, std::nullopt));
    }
  }
  return ok();
}

Result<void> UnreportedFile::note_draft(fhir::Discharge draft) const {
  const Services& services = *services_;
  TRY(const Reports own, reports_with_number(services, *reported_, fhir::skipped_stay(draft, {})));
  if (repeats_one(own, draft.payload)) return ok();
  for (const auto& [stay, other] : reports_like_bill(services, *reported_, draft)) {
    if (own.contains(stay)) continue;
    draft.payload.encounter_number = stay_number(services, stay, other.state.record_list);
    TRY(Correction(services, stay, draft, sender_).begin());
  }
  return ok();
}

Result<void> UnreportedFile::note_passed_over(const Result<fhir::DischargeFile>& read) const {
  const Services& services = *services_;
  if (read) TRY(note_unmarked_copies(*read));
  const bool is_too_large = !read && read.error().code == Errc::fhir_too_large;
  const bool is_damaged = !read && read.error().code == Errc::bad_json;
  const ReadNumbers taken(read);
  std::vector<fhir::Mention> unread;
  if (!is_too_large) unread = fhir::find_mentions(content_, services.genesis.utc_offset_minutes);
  if (is_damaged || (!read && unread.empty())) {
    TRY(const bool is_assigned, is_too_large ? Result<bool>(false) : note_damaged());
    // The lost part of a file can be about any stay. A clerk knows which stay the file was for.
    if (is_damaged || !is_assigned)
      TRY(list_unassigned_file(services, sender_.member, read.error().code, !sender_.is_selected));
  }
  std::erase_if(unread, [&](const fhir::Mention& one) { return taken.has(one); });
  if (unread.empty()) return ok();
  // A stay has one entry for the file, and a cancellation decides its code.
  std::stable_partition(unread.begin(), unread.end(),
                        [](const auto& one) { return !as_skipped(one).cancels; });
  const bool is_refused = taken.stays.empty();
  const bool has_unread_bill = !std::ranges::all_of(unread, &fhir::Mention::is_encounter);
  const FileOrigin file = identity();
  Changes changes;
  bool is_unassigned = false;
  for (const fhir::Mention& one : unread) {
    const fhir::SkippedStay stay = as_skipped(one);
    // An export may name a patient's other stays, and stays that have no bill yet.
    const bool lacks_only_bill = !is_refused && !has_unread_bill && !stay.cancels;
    if (lacks_only_bill && taken.has_patient_of(one)) continue;
    TRY(const Reports reports, mentioned_reports(services, *reported_, one));
    if (lacks_only_bill && reports.empty()) continue;
    const bool may_have_bill =
        one.is_encounter &&
        (stay.cancels || (one.status != "in-progress" && (is_refused || one.is_inpatient)));
    const bool is_expected = one.status == "in-progress" || one.is_outpatient;
    if (reports.empty() && (one.is_unlinked || (one.is_encounter && (is_refused || !is_expected))))
      is_unassigned = true;
    if (reports.empty() && may_have_bill)
      note_unread_file(services, stay, sender_, file.exported, changes);
    if (reports.empty() &&
        (one.is_unlinked || (may_have_bill && one.is_inpatient && !stay.cancels)))
      note_unread_patient(services, one.persons, one.first_day, sender_, file.exported, changes);
    for (const auto& [id, report] : reports) {
      const bool is_cancelled = stay.cancels && report.state.invoices.empty();
      if (is_cancelled || taken.stays.contains(stay_number(services, id, report.state.record_list)))
        continue;
      list_unread_file(services, report, file,
                       stay.cancels ? Errc::fhir_no_encounter : Errc::rejected, changes);
    }
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return is_unassigned && !is_damaged
             ? note_unassigned(read ? Errc::fhir_invalid : read.error().code)
             : ok();
}

Result<void> UnreportedFile::note_skipped(const std::vector<fhir::SkippedStay>& skipped) const {
  const Services& services = *services_;
  if (skipped.empty()) return ok();
  const FileOrigin file = identity();
  Changes changes;
  std::optional<Errc> unassigned;
  for (const fhir::SkippedStay& one : skipped) {
    if (one.is_lost_end) {
      TRY(list_unassigned_file(services, sender_.member, one.error.code, !sender_.is_selected));
      continue;
    }
    TRY(const Reports reports, reports_with_number(services, *reported_, one));
    if (reports.empty()) unassigned = one.error.code;
    if (!one.has_bill && !one.cancels) continue;
    if (reports.empty()) note_unread_file(services, one, sender_, file.exported, changes);
    for (const auto& [stay, report] : reports)
      list_unread_file(services, report, file, one.error.code, changes);
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return unassigned ? note_unassigned(*unassigned) : ok();
}

Result<void> UnreportedFile::note_failed(fhir::DischargeFile read) const {
  for (fhir::Discharge& one : read.discharges) {
    (void)settle_person(*services_, one.payload.person);  // as a report does, for the same hash
    TRY(const Reports reports,
        reports_with_number(*services_, *reported_, fhir::skipped_stay(one, {})));
    if (repeats_one(reports, one.payload)) continue;
    for (const auto& [stay, report] : reports) {
      const Correction correction(*services_, stay, one, sender_);
      if (!correction.has_begun()) TRY(correction.begin());
    }
  }
  return note_skipped(read.skipped);
}

Result<void> UnreportedFile::note_first_bills(fhir::DischargeFile read) const {
  for (fhir::Discharge& one : read.discharges) {
    (void)settle_person(*services_, one.payload.person);
    TRY(const Reports reports,
        reports_with_number(*services_, *reported_, fhir::skipped_stay(one, {})));
    if (reports.empty()) TRY(note_failed_bill(*services_, one, sender_));
  }
  return ok();
}

Result<void> UnreportedFile::note_outcomes(fhir::DischargeFile read,
                                           DischargeReport& report) const {
  const Services& services = *services_;
  for (fhir::Discharge& one : read.discharges) {
    (void)settle_person(services, one.payload.person);
    const std::string number = one.payload.encounter_number;
    TRY(const Reports own, reports_with_number(services, *reported_, fhir::skipped_stay(one, {})));
    const bool is_reported = repeats_one(own, one.payload);
    const auto outcome = std::ranges::find_if(report.outcomes, [&](const DischargeOutcome& other) {
      return other.encounter_number == number && other.outcome == "rejected";
    });
    if (!is_reported && outcome == report.outcomes.end()) continue;
    for (const auto& [stay, other] : reports_like_bill(services, *reported_, one)) {
      if (own.contains(stay)) continue;
      // Under that number the same bill ends the entry.
      one.payload.encounter_number = stay_number(services, stay, other.state.record_list);
      const Correction correction(services, stay, one, sender_);
      if (is_reported) {
        correction.forget();
      } else if (std::ranges::count(outcome->faults, "invoice_reversed", &BillFault::code) == 0) {
        TRY(correction.begin());
        TRY(correction.rejected(outcome->faults.empty() ? outcome->code : outcome->faults[0].code));
        add_to_message(outcome->message, "this file may be about stay " +
                                             one.payload.encounter_number +
                                             ", which is now a bill to check");
      }
    }
  }
  return ok();
}

}  // namespace baolian::node
