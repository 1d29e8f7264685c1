#include "node/claims/duplicates/bill_conflicts.h"

#include <algorithm>
#include <set>

#include "node/claims/discharges/stay_persons.h"
#include "node/claims/duplicates/bill_order.h"
#include "node/claims/duplicates/source_checks.h"
#include "node/records/access/search_words.h"

namespace baolian::node {
namespace {

constexpr const char* kNotReportedCode = "not_reported";
constexpr const char* kMayBeOlderCode = "may_be_older";

BillConflictKey conflict_key(const Services& services, const EncounterId& stay,
                             const std::string& content) {
  return {stay, name_of(services, "", "conflict\n" + stay.hex() + content)};
}

void store_conflict(const Services& services, const BillConflictKey& key, const BillConflict& row) {
  Changes changes;
  changes.put(kBillConflicts, key, row);
  changes.put(kCounterStays, key.first, Mark());
  services.store.commit(std::move(changes));
}

/// A hospital may use a number again, so the days count too.
Result<std::set<EncounterId>> reported_stays_like(const Services& services,
                                                  const ReportedStays& reported,
                                                  const fhir::SkippedStay& skipped) {
  std::set<std::string> numbers(skipped.identifiers.begin(), skipped.identifiers.end());
  numbers.insert(skipped.encounter_number);
  numbers.erase("");
  std::set<EncounterId> out;
  for (const std::string& number : numbers) {
    TRY(const std::vector<Hash> ids, stays_with_number(services, number));
    for (const Hash& id : ids) {
      const auto report = reported.report_of(contracts::id_cast<EncounterId>(id));
      if (!report || report->state.reporter != services.self || report->has_decision) continue;
      const StayFacts facts = reported.facts_of_report(report->encounter, report->state);
      const bool is_apart = skipped.admitted_day > 0 && !facts.person.empty() && facts.has_days &&
                            (skipped.discharged_day < facts.admitted_day ||
                             facts.discharged_day < skipped.admitted_day);
      if (!is_apart) out.insert(report->encounter);
    }
  }
  return out;
}

}  // namespace

Correction::Correction(const Services& services, const EncounterId& stay,
                       const fhir::Discharge& file, const BillSender& sender)
    : services_(&services),
      key_(conflict_key(services, stay, hashes_of(file.payload).bill.hex())),
      row_{.number = file.payload.encounter_number,
           .code = kNotReportedCode,
           .sender = sender.member,
           .arrived = services.clock(),
           .exported = export_time(services, file)},
      is_attended_(sender.is_attended()),
      has_calls_(!file.calls.empty()) {}

Result<void> Correction::begin(bool is_unordered) const {
  TRY(const auto first, services_->store.get(kBillConflicts, key_));
  BillConflict row = row_;
  // A retry makes the file no newer.
  if (first && first->exported == row.exported) row.arrived = first->arrived;
  row.is_unordered = is_unordered;
  store_conflict(*services_, key_, row);
  return ok();
}

void Correction::forget() const {
  if (has_begun()) services_->store.erase(kBillConflicts, key_);
}

Result<void> Correction::rejected(const std::string& code) const {
  TRY(auto row, services_->store.get(kBillConflicts, key_));
  if (!row || row->code != kNotReportedCode) return ok();
  row->code = code;
  services_->store.put(kBillConflicts, key_, *row);
  return ok();
}

bool Correction::follows(const BillConflict& other) const {
  if (is_exported_since(*services_, row_.exported, other.arrived)) return true;
  if (row_.sender != other.sender) return false;
  // The gate has checked that the file has all calls that the node could read.
  return is_attended_ || (has_calls_ && !other.is_unread) ||
         (other.exported != TimeMs{} && row_.exported >= other.exported);
}

Result<void> Correction::accepted(bool is_new, std::optional<TimeMs> confirmed) const {
  TRY(auto rows, services_->store.scan_of(kBillConflicts, key_.first));
  Changes changes;
  for (auto& [key, row] : rows) {
    // A file can wait in the queue while others arrive that its clerk has not seen.
    const bool is_checked = confirmed && row.arrived <= *confirmed;
    if (key == key_ && row.is_unordered && !confirmed) {
      row.code = kMayBeOlderCode;
      changes.put(kBillConflicts, key, row);
    } else if (key == key_ || (is_new && (is_checked || follows(row)))) {
      changes.erase(kBillConflicts, key);
    }
  }
  if (changes.size() > 0) services_->store.commit(std::move(changes));
  return ok();
}

Result<void> note_skipped(const Services& services, const ReportedStays& reported,
                          const std::vector<fhir::SkippedStay>& skipped, const BillSender& sender) {
  if (!services.rules().has_settlement) return ok();
  for (const fhir::SkippedStay& one : skipped) {
    if (!one.has_bill && !one.cancels) continue;
    TRY(const std::set<EncounterId> stays, reported_stays_like(services, reported, one));
    if (stays.empty() && one.cancels) note_unread_cancellation(services, one, sender);
    const std::string code(errc_name(one.error.code));
    for (const EncounterId& stay : stays) {
      const auto state = contracts::find_encounter(services.state(), stay);
      if (!state) continue;
      store_conflict(services, conflict_key(services, stay, code + sender.member.hex()),
                     {.number = stay_number(services, stay, state->record_list),
                      .code = code,
                      .sender = sender.member,
                      .arrived = services.clock(),
                      .is_unread = true});
    }
  }
  return ok();
}

Result<void> note_unreported(const Services& services, const ReportedStays& reported,
                             fhir::DischargeFile file, const BillSender& sender) {
  if (!services.rules().has_settlement) return ok();
  for (fhir::Discharge& one : file.discharges) {
    (void)settle_person(services, one.payload.person);  // as a report does, for the same hash
    TRY(const std::set<EncounterId> stays,
        reported_stays_like(services, reported, fhir::skipped_stay(one, {})));
    const bool is_reported = std::ranges::any_of(stays, [&](const EncounterId& stay) {
      const auto report = reported.report_of(stay);
      return report && is_repetition(*report, one.payload);
    });
    for (const EncounterId& stay : stays) {
      const Correction correction(services, stay, one, sender);
      if (!is_reported && !correction.has_begun()) TRY(correction.begin());
    }
  }
  return note_skipped(services, reported, file.skipped, sender);
}

Result<StayConflicts> conflicts_of_stay(const Services& services, const EncounterId& stay) {
  TRY(const auto rows, services.store.scan_of(kBillConflicts, stay));
  StayConflicts out;
  for (const auto& row : rows)
    (row.value.code == kMayBeOlderCode ? out.may_be_older : out.has_refused_file) = true;
  return out;
}

Result<void> confirm_bill_order(const Services& services, const EncounterId& stay) {
  TRY(const auto rows, services.store.scan_of(kBillConflicts, stay));
  for (const auto& [key, row] : rows) {
    if (row.code == kMayBeOlderCode) services.store.erase(kBillConflicts, key);
  }
  return ok();
}

}  // namespace baolian::node
