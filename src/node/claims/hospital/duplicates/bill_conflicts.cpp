#include "node/claims/hospital/duplicates/bill_conflicts.h"

#include <algorithm>

#include "contracts/claims/payers.h"
#include "crypto/random.h"
#include "node/claims/hospital/duplicates/source_checks.h"

namespace baolian::node {
namespace {

constexpr const char* kNotReportedCode = "not_reported";
constexpr const char* kMayBeOlderCode = "may_be_older";
constexpr const char* kFactsDifferCode = "facts_differ";

BillConflictKey conflict_key(const Services& services, const EncounterId& stay,
                             const std::string& content) {
  return {stay, name_of(services, "", "conflict\n" + stay.hex() + content)};
}

Salt draft_arrival_key(const Services& services, const Commitment& list) {
  return name_of(services, "", "draft arrival\n" + list.hex());
}

void add_conflict(const BillConflictKey& key, const BillConflict& row, Changes& changes) {
  changes.put(kBillConflicts, key, row);
  changes.put(kCounterStays, key.first, Mark());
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
  Changes changes;
  add_conflict(key_, row, changes);
  services_->store.commit(std::move(changes));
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

/// `arrived`: when this bill came first. A clerk who sends it again has not chosen between it and
/// the files that came after it.
bool Correction::follows(const BillConflict& other, TimeMs arrived) const {
  if (is_exported_since(*services_, row_.exported, other.arrived)) return true;
  if (row_.sender != other.sender) return false;
  // The gate has checked that the file has all calls that the node could read.
  return (is_attended_ && other.arrived <= arrived) || (has_calls_ && !other.is_unread) ||
         (other.exported != TimeMs{} && row_.exported >= other.exported);
}

Result<void> Correction::accepted(bool is_new, std::optional<TimeMs> confirmed) const {
  TRY(auto rows, services_->store.scan_of(kBillConflicts, key_.first));
  TRY(const auto own, services_->store.get(kBillConflicts, key_));
  const TimeMs arrived = own.value_or(row_).arrived;
  Changes changes;
  for (auto& [key, row] : rows) {
    const bool is_checked = confirmed && row.arrived <= std::min(*confirmed, arrived);
    // Most stays of a file that was refused as a whole have not changed.
    const bool may_end = is_new || (row.is_unread && row.code == kNotReportedCode);
    if (key == key_ && row.is_unordered && !confirmed) {
      row.code = kMayBeOlderCode;
      changes.put(kBillConflicts, key, row);
    } else if (key == key_ ||
               (may_end && (is_checked || row.code == kFactsDifferCode || follows(row, arrived)))) {
      changes.erase(kBillConflicts, key);
    }
  }
  if (changes.size() > 0) services_->store.commit(std::move(changes));
  return ok();
}

void list_unread_file(const Services& services, const EarlierReport& report, const FileOrigin& file,
                      Errc error, Changes& changes) {
  add_conflict(conflict_key(services, report.encounter, file.hash.hex()),
               {.number = stay_number(services, report.encounter, report.state.record_list),
                .code = std::string(error == Errc::rejected ? kNotReportedCode : errc_name(error)),
                .sender = file.sender,
                .arrived = services.clock(),
                .exported = file.exported,
                .is_unread = true},
               changes);
}

Result<void> list_unassigned_file(const Services& services, const MemberId& sender, Errc error,
                                  bool may_correct_any) {
  TRY(const auto rows, services.store.scan_of(kBillConflicts, EncounterId{}));
  TimeMs first = services.clock();
  TimeMs doubted_until = may_correct_any ? first : TimeMs{};
  Changes changes;
  for (const auto& [key, row] : rows) {
    if (row.sender != sender) continue;
    first = std::min(first, row.arrived);
    doubted_until = std::max(doubted_until, row.doubted_until);
    changes.erase(kBillConflicts, key);
  }
  // With a new id, a clerk who has seen only the earlier files cannot close the entry.
  changes.put(kBillConflicts, {EncounterId{}, crypto::random_id<Salt>()},
              {.number = "",
               .code = std::string(errc_name(error)),
               .sender = sender,
               .arrived = first,
               .exported = {},
               .is_unread = true,
               .doubted_until = doubted_until});
  services.store.commit(std::move(changes));
  return ok();
}

Result<bool> has_unassigned_file(const Services& services) {
  TRY(const auto rows, services.store.scan_of(kBillConflicts, EncounterId{}, 1));
  return !rows.empty();
}

Result<bool> has_later_unassigned_file(const Services& services, const Commitment& list) {
  TRY(const auto rows, services.store.scan_of(kBillConflicts, EncounterId{}));
  if (rows.empty()) return false;
  TRY(auto arrived, services.store.get(kSourceTimes, draft_arrival_key(services, list)));
  if (!arrived) {
    TRY(arrived, services.store.get(kArrivals, list));
  }
  return std::ranges::any_of(
      rows, [&](const auto& row) { return row.value.doubted_until > arrived.value_or(TimeMs{}); });
}

void note_draft_arrival(const Services& services, const Commitment& list, TimeMs arrived) {
  Changes changes;
  changes.put(kSourceTimes, draft_arrival_key(services, list), arrived);
  services.store.commit_later(std::move(changes));
}

void list_other_facts(const Services& services, const EncounterId& stay,
                      const Commitment& decision) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || reported->reporter != services.self) return;
  Changes changes;
  add_conflict(conflict_key(services, stay, decision.hex()),
               {.number = stay_number(services, stay, reported->record_list),
                .code = kFactsDifferCode,
                .arrived = services.clock()},
               changes);
  services.store.commit(std::move(changes));
}

bool is_dormant(const Services& services, const BillConflictKey& key, const BillConflict& row) {
  if (row.code != kFactsDifferCode) return false;
  const auto payers = contracts::payers_of(services.state(), key.first);
  const auto has_decision = [&](const contracts::ClaimOfStay& one) {
    for (std::uint16_t number = 1; number < one.claim.next_decision; ++number) {
      const auto found = contracts::find_decision(services.state(), one.id, number);
      if (found && conflict_key(services, key.first, found->decision.hex()) == key) return true;
    }
    return false;
  };
  return payers.size() < 2 || std::ranges::none_of(payers, has_decision);
}

Result<StayConflicts> conflicts_of_stay(const Services& services, const EncounterId& stay) {
  TRY(const auto rows, services.store.scan_of(kBillConflicts, stay));
  StayConflicts out;
  for (const auto& [key, row] : rows) {
    if (row.code == kFactsDifferCode) {
      out.facts_may_differ = out.facts_may_differ || !is_dormant(services, key, row);
    } else if (row.code == kMayBeOlderCode) {
      out.may_be_older = true;
    } else {
      out.has_refused_file = true;
    }
  }
  return out;
}

}  // namespace baolian::node
