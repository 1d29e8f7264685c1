#include "node/audit/person_accesses.h"

#include <algorithm>
#include <set>

#include "contracts/operations.h"
#include "node/records/corrected_reports.h"

namespace baolian::node {
namespace {

using contracts::SubjectId;
using ledger::LogId;
using ledger::LogKind;

using Place = std::pair<Height, std::uint32_t>;
Place place_of(const AccessRow& row) { return {row.height, row.leaf}; }

LogId reads_of(const RecordId& record) {
  return {LogKind::reads_of_record, contracts::id_cast<Hash>(record)};
}

}  // namespace

bool PersonAccesses::was_accessed(const RecordId& record) const {
  return services_.chain.log_frontier(reads_of(record)).count > 0;
}

/// The records of all refused accesses. The list of a record has only the others.
std::set<RecordId> PersonAccesses::refused_records() const {
  std::set<RecordId> out;
  const auto add = [&](const AccessRow& row) {
    // A member can ask for any number of ids that name nothing.
    const RecordId& id = row.record.record;
    if (services_.state().read(contracts::keys::record(id))) out.insert(id);
  };
  for (const InstitutionId& id : audit::all_institutions(services_.state())) {
    each_access(services_.chain, {LogKind::denials_by_institution, contracts::id_cast<Hash>(id)},
                add);
  }
  return out;
}

/// Finds the persons of bills that this institution reported and that led to no claim.
void PersonAccesses::find_owners(const std::vector<RecordId>& bills) {
  const std::lock_guard lock(mutex_);
  std::set<RecordId> open;
  for (const RecordId& bill : bills) {
    if (!owners_.contains(bill)) open.insert(bill);
  }
  const auto keep = [&](const RecordId& bill, const Result<std::string>& person) {
    const auto care = person ? services_.subjects.subject(InstitutionId{}, *person)
                             : Result<SubjectId>(person.error());
    owners_[bill] = care ? std::optional(*care) : std::nullopt;
  };
  for (const RecordId& bill : open) keep(bill, claimants_.find(bill));  // replaced by a correction
  if (open.empty()) return;
  ledger::for_each_row(services_.state(), to_bytes("encounter/"), [&](const ledger::KeyValue& row) {
    const auto encounter = decode<contracts::EncounterState>(row.value);
    if (!encounter || !open.contains(encounter->payload.record)) return;
    if (owners_[encounter->payload.record]) return;
    keep(encounter->payload.record,
         claimants_.find(contracts::keys::last_id<EncounterId>(row.key)));
  });
}

/// Records that this institution first reported under another person's number.
std::set<RecordId> PersonAccesses::corrected_to(const SubjectId& care) const {
  std::set<RecordId> out;
  const auto corrected = claimants_.corrected();
  if (!corrected) return out;
  for (const auto& [record, persons] : *corrected) {
    for (const std::string& person : persons) {
      const auto subject = services_.subjects.subject(InstitutionId{}, person);
      if (subject && *subject == care) out.insert(record);
    }
  }
  return out;
}

/// Reports that were corrected to or from another person, as the chain shows them.
void PersonAccesses::add_corrected(const SubjectId& care, Records& to) const {
  for_each_corrected_record(services_.state(), [&](const CorrectedRecord& one) {
    const bool is_listed =
        std::find(to.bills.begin(), to.bills.end(), one.record) != to.bills.end();
    if (is_listed || one.hospital == services_.self) return;
    if (one.person == care) {
      to.bills.push_back(one.record);
    } else if (!one.person && !to.left_out.contains(one.hospital) && was_accessed(one.record)) {
      to.left_out.insert(one.hospital);
    }
  });
}

PersonAccesses::Records PersonAccesses::records_of(const SubjectId& care) {
  Records out;
  std::vector<RecordId> unclaimed;
  const std::set<RecordId> corrected = corrected_to(care);
  const std::set<RecordId> refused = refused_records();
  const auto was_asked_for = [&](const RecordId& id) {
    return was_accessed(id) || refused.contains(id);
  };
  ledger::for_each_row(services_.state(), to_bytes("record/"), [&](const ledger::KeyValue& row) {
    const auto record = decode<contracts::RecordState>(row.value);
    if (!record) return;
    const auto id = contracts::keys::last_id<RecordId>(row.key);
    if (record->subject != care && corrected.contains(id)) {
      out.bills.push_back(id);
      out.has_claim = out.has_claim || record->subject.has_value();
    } else if (record->subject == care) {
      const bool is_bill = record->record_class == contracts::RecordClass::bill;
      if (is_bill) out.bills.push_back(id);
      out.has_claim = out.has_claim || is_bill;
      out.has_others = out.has_others || !is_bill;
    } else if (!record->subject && record->custodian == services_.self) {
      unclaimed.push_back(id);
    } else if (!record->subject && !out.left_out.contains(record->custodian) && was_asked_for(id)) {
      out.left_out.insert(record->custodian);
    }
  });
  add_corrected(care, out);
  find_owners(unclaimed);
  const std::lock_guard lock(mutex_);
  for (const RecordId& id : unclaimed) {
    const auto& owner = owners_.at(id);
    if (owner == care) {
      out.bills.push_back(id);
    } else if (!owner && was_asked_for(id)) {
      out.left_out.insert(services_.self);
    }
  }
  return out;
}

bool PersonAccesses::has_record(const SubjectId& care) {
  const Records records = records_of(care);
  return records.has_others || !records.bills.empty();
}

PersonAccesses::Found PersonAccesses::find(const SubjectId& care, const audit::Window& window) {
  const Hash person = contracts::subject_log_id(care);
  const Records records = records_of(care);
  Found out;
  out.left_out = {records.left_out.begin(), records.left_out.end()};
  out.has_claim = records.has_claim;
  out.lists = {{LogKind::reads_of_subject, person}, {LogKind::denials_of_subject, person}};
  out.accesses = accesses_of(services_.chain, out.lists, window.from, window.to);
  if (records.bills.empty()) return out;

  std::set<Place> known;
  for (const AccessRow& row : out.accesses.rows) known.insert(place_of(row));
  std::vector<LogId> all = out.lists;
  for (const RecordId& bill : records.bills) all.push_back(reads_of(bill));
  for (const InstitutionId& id : audit::all_institutions(services_.state())) {
    all.push_back({LogKind::denials_by_institution, contracts::id_cast<Hash>(id)});
  }
  out.accesses = accesses_of(services_.chain, all, window.from, window.to);
  std::set<RecordId> added;
  std::erase_if(out.accesses.rows, [&](const AccessRow& row) {
    if (known.contains(place_of(row))) return false;
    const RecordId& record = row.record.record;
    if (row.outcome != AccessOutcome::denied) {
      added.insert(record);
      return false;
    }
    // The lists of refusals are about all persons.
    return std::find(records.bills.begin(), records.bills.end(), record) == records.bills.end();
  });
  for (const AccessRow& row : out.accesses.rows) {
    const bool is_elsewhere =
        row.outcome == AccessOutcome::denied && !known.contains(place_of(row));
    out.unproved += is_elsewhere ? 1 : 0;
  }
  for (const RecordId& record : added) out.lists.push_back(reads_of(record));
  return out;
}

}  // namespace baolian::node
