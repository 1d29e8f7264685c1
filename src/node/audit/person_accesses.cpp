#include "node/audit/person_accesses.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "contracts/calendar.h"
#include "contracts/claims/claims.h"
#include "contracts/operations.h"
#include "node/audit/operation_index.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_index.h"
#include "node/records/access/search_words.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/person_groups.h"

namespace baolian::node {
namespace {

using audit::log_of;
using contracts::SubjectId;
using ledger::LogId;
using ledger::LogKind;

using Place = std::pair<Height, std::uint32_t>;
Place place_of(const AccessRow& row) { return {row.height, row.leaf}; }

/// What this hospital keeps of a stay that it reported.
struct AuditedStay {
  contracts::EncounterState state;
  std::string number;
  std::pair<std::uint32_t, std::uint32_t> days;  ///< first and last
  bool names_wrong_person = false;
};

/// nullopt also if the stay's last version is newer than the backup of a restored node.
std::optional<AuditedStay> audited_stay(const Services& services, const EncounterId& id) {
  const auto stay = contracts::find_encounter(services.state(), id);
  if (!stay || stay->reporter != services.self) return std::nullopt;
  const auto totals = or_throw(services.store.get(kBillTotals, stay->record_list));
  const auto times = or_throw(services.store.get(kStayTimes, stay->record_list));
  if (!totals || !times) return std::nullopt;
  const auto day = [&](TimeMs time) {
    return contracts::civil_day(time, services.genesis.utc_offset_minutes);
  };
  return AuditedStay{*stay,
                     totals->number,
                     {day(times->admitted), day(times->discharged)},
                     totals->versions.back().is_of_other_person};
}

/// Finds the records of a person that the lists about the person do not cover.
class PersonRecords {
 public:
  /// Bills of the person, and records that were reported under another number at first.
  std::set<RecordId> bills;
  bool has_others = false;  ///< the person has records that are no bills
  bool has_claim = false;
  std::set<InstitutionId> left_out;
  std::set<RecordId> inherited;
  std::set<RecordId> in_doubt;

  PersonRecords(const Services& services, const RecordsOfVisits& person)
      : services_(services), person_(person) {}

  Result<void> find() {
    TRY(check_operation_index(services_));  // it finds the records that were only asked for
    TRY(add_own_corrections());
    for (const RecordId& id : person_.records) add(id, /*was_asked_for=*/false);
    const std::vector<InstitutionId> all = all_institutions(services_.state());
    for (const InstitutionId& id : all) {
      if (!person_.is_own_part || id == services_.self) TRY(add_unassigned(id));
    }
    TRY(add_own_reversals());
    for (const auto* subjects : {&person_.visits, &person_.local, &person_.shared}) {
      for (const SubjectId& subject : *subjects) TRY(add_corrected_to(subject));
    }
    for (const InstitutionId& id : all) TRY(add_unexplained(id));
    return ok();
  }

  bool is_shown(const RecordId& id) const {
    return !person_.is_own_part || is_own_record(services_, id);
  }

 private:
  Result<void> add_corrected_to(const SubjectId& subject) {
    return find_corrected_to(services_, subject, [&](const CorrectedRecord& one) {
      if (is_shown(one.record)) bills.insert(one.record);
      return false;
    });
  }

  /// One is enough to name the hospital. It knows its own corrections, unless it has lost rows.
  Result<void> add_unexplained(const InstitutionId& hospital) {
    return find_unexplained_corrections(services_, hospital, [&](const CorrectedRecord& one) {
      if (!bills.contains(one.record) && !own_corrections_.contains(one.bill) &&
          is_shown(one.record) && was_accessed(services_.chain, one.record)) {
        left_out.insert(hospital);
      }
      return left_out.contains(hospital);
    });
  }

  void add(const RecordId& id, bool was_asked_for) {
    const auto record = contracts::find_record(services_.state(), id);
    if (!record || bills.contains(id) || !is_shown(id)) return;
    const auto person = person_of_record(services_, id, *record);
    if (!person && was_asked_for) left_out.insert(record->custodian);
    if (!person_.has(person)) return;
    const bool is_bill = record->record_class == contracts::RecordClass::bill;
    if (is_bill || std::ranges::count(person_.shared, *person) > 0) bills.insert(id);
    has_claim = has_claim || (is_bill && record->subject);
    has_others = has_others || !is_bill;
  }

  /// One is enough to name another custodian. The persons of own ones can come with a restore.
  Result<void> add_unassigned(const InstitutionId& custodian) {
    const std::pair first{custodian, RecordId{}};
    return services_.store.find_key(kUnassignedRecords, first, [&](const auto& key) {
      if (key.first != custodian) return true;
      add(key.second, /*was_asked_for=*/true);
      return custodian != services_.self && left_out.contains(custodian);
    });
  }

  /// Records that this institution first reported under another person's number.
  Result<void> add_own_corrections() {
    TRY(const auto corrected, ClaimantIndex(services_.store).corrected());
    const auto is_person = [&](const std::string& number) {
      const auto subject = services_.pseudonyms.local(kCare, number);
      return subject && person_.has(*subject);
    };
    for (const auto& [id, persons] : corrected) {
      own_corrections_.insert(id);
      if (std::ranges::none_of(persons, is_person)) continue;
      const auto record = contracts::find_record(services_.state(), id);
      if (!record || person_.has(record->subject)) continue;
      bills.insert(id);
      has_claim = has_claim || record->subject.has_value();
    }
    return ok();
  }

  /// A reversal and the bill for the right person can come in any order, and the second may never
  /// come. So the node connects them for each question.
  Result<void> add_own_reversals() {
    TRY(const auto rows, services_.store.scan_of(kUnassignedRecords, services_.self));
    for (const auto& row : rows) {
      const auto id = stay_of_bill(services_, row.key.second);
      if (!id || !is_reversed_stay(services_.state(), *id)) continue;
      TRY(add_reversal(*id, row.key.second));
    }
    std::erase_if(in_doubt, [&](const RecordId& bill) {
      return bills.contains(bill) || !was_accessed(services_.chain, bill);
    });
    return ok();
  }

  /// The right person's stay is the one with the same number and a common day, as at the counter.
  Result<void> add_reversal(const EncounterId& id, const RecordId& bill) {
    const auto reversed = audited_stay(services_, id);
    if (!reversed) {
      in_doubt.insert(bill);
      return ok();
    }
    TRY(const std::vector<Hash> namesakes, stays_with_number(services_, reversed->number));
    bool has_own = false;
    bool has_foreign = false;
    for (const Hash& one : namesakes) {
      const auto other_id = contracts::id_cast<EncounterId>(one);
      const auto other = audited_stay(services_, other_id);
      if (other_id == id || !other || other->names_wrong_person) continue;
      if (other->days.first > reversed->days.second || reversed->days.first > other->days.second) {
        continue;
      }
      (is_of_person(other->state.payload.record) ? has_own : has_foreign) = true;
    }
    if (!reversed->names_wrong_person) {
      // The reversal does not name a wrong person, but a similar stay of this person suggests one.
      if (has_own || has_stay_on(reversed->days)) in_doubt.insert(bill);
    } else if (has_own && !has_foreign) {
      inherit(reversed->state);
    } else if (has_own || !has_foreign) {
      in_doubt.insert(bill);
    }
    return ok();
  }

  bool is_of_person(const RecordId& id) const {
    const auto record = contracts::find_record(services_.state(), id);
    return record && person_.has(person_of_record(services_, id, *record));
  }

  bool has_stay_on(const std::pair<std::uint32_t, std::uint32_t>& days) const {
    return std::ranges::any_of(person_.records, [&](const RecordId& record) {
      const auto id = stay_of_bill(services_, record);
      const auto stay = id ? audited_stay(services_, *id) : std::nullopt;
      return stay && stay->days == days;
    });
  }

  /// The bill, the sources of its versions and the papers of its claims.
  void inherit(const contracts::EncounterState& stay) {
    inherited.insert(stay.payload.record);
    for (const contracts::RecordRef& one : stay.records) inherited.insert(one.record);
    for (const ClaimId& id : claims_of_record(services_, stay.payload.record)) {
      const auto claim = contracts::find_claim(services_.state(), id);
      if (!claim) continue;
      for (const RecordId& record : records_of(*claim)) inherited.insert(record);
      has_claim = true;
    }
    bills.insert(inherited.begin(), inherited.end());
  }

  const Services& services_;
  const RecordsOfVisits& person_;
  std::set<RecordId> own_corrections_;
};

/// Whether the hospital has found that the record is another person's, or is unsure.
Result<bool> is_misfiled(const Services& services, const RecordId& id, const std::string& number) {
  TRY(const auto later, ClaimantIndex(services.store).later_persons(id));
  if (!later.empty()) return later != std::set{number};
  TRY(const auto of, services.store.get(kStaysOfRecords, id));
  if (!of || !is_reversed_stay(services.state(), *of)) return false;
  const auto stay = audited_stay(services, *of);
  return !stay || stay->names_wrong_person;
}

/// Whether the hospital first reported this record of the person under another number.
Result<bool> had_other_number(const Services& services, const RecordId& id,
                              const std::string& number) {
  const ClaimantIndex claimants(services.store);
  TRY(const auto later, claimants.later_persons(id));
  if (!later.contains(number)) return false;
  auto first = claimants.find(id);
  const auto stay = stay_of_bill(services, id);
  if (!first && stay) first = claimants.find(*stay);
  return first && vault::normalize_person_id(*first) != number;
}

Result<PersonCorrection> correction_of_person(const Services& services,
                                              const RecordsOfVisits& person,
                                              const PersonRecords& records, const Inquiry& inquiry,
                                              const std::string& number, const RecordId& id) {
  using enum PersonCorrection;
  if (inquiry.states(&StatedBills::misfiled, id)) return to_other_person;
  if (inquiry.states(&StatedBills::moved, id) || records.inherited.contains(id))
    return from_other_person;
  const auto record = contracts::find_record(services.state(), id);
  if (!record) return none;
  if (record->custodian == services.self) {
    TRY(const bool is_wrong, is_misfiled(services, id, number));
    TRY(const bool is_moved, had_other_number(services, id, number));
    if (is_wrong || is_moved) return is_wrong ? to_other_person : from_other_person;
  }
  const auto later = later_person_of(services, id);
  if (!later || !record->subject || !records.is_shown(id)) return none;
  const bool is_own = person.has(later);
  if (is_own == person.has(record->subject)) return none;
  return is_own ? from_other_person : to_other_person;
}

/// A source or document is as doubtful as the bill of its claim.
Result<void> mark_corrections(const Services& services, const RecordsOfVisits& person,
                              const PersonRecords& records, const Inquiry& inquiry,
                              const std::string& number, PersonAccesses& out) {
  for (const RecordId& id : records.bills) {
    TRY(out.corrections[id], correction_of_person(services, person, records, inquiry, number, id));
  }
  for (AccessRow& row : out.accesses.rows) {
    const RecordId& id = row.record.record;
    TRY(row.correction, correction_of_person(services, person, records, inquiry, number, id));
    for (const ClaimId& of : claims_of_record(services, id)) {
      const auto claim = contracts::find_claim(services.state(), of);
      if (row.correction == PersonCorrection::none && claim &&
          out.corrections.contains(claim->payload.record))
        row.correction = out.corrections.at(claim->payload.record);
    }
  }
  return ok();
}

}  // namespace

Result<StatedBills> stated_bills(const Services& services, const RecordsOfVisits& person,
                                 const std::string& number) {
  PersonRecords records(services, person);
  TRY(records.find());
  StatedBills out;
  if (records.bills.size() + records.in_doubt.size() > StatedBills::kRecordsMax) return out;
  out.is_whole = !records.left_out.contains(services.self);
  out.in_doubt = {records.in_doubt.begin(), records.in_doubt.end()};
  for (const RecordId& id : records.bills) {
    TRY(const bool is_wrong, is_misfiled(services, id, number));
    (is_wrong && !records.inherited.contains(id) ? out.misfiled : out.own).push_back(id);
    TRY(const bool is_moved, had_other_number(services, id, number));
    if (records.inherited.contains(id) || (is_moved && !is_wrong)) out.moved.push_back(id);
  }
  for (const RecordId& id : person.records) {
    if (records.bills.contains(id) || out.misfiled.size() == StatedBills::kRecordsMax) continue;
    TRY(const bool is_wrong, is_misfiled(services, id, number));
    if (is_wrong) out.misfiled.push_back(id);
  }
  return out;
}

Result<std::set<std::string>> persons_with_stated_bills(const Services& services,
                                                        std::uint16_t group) {
  const ClaimantIndex claimants(services.store);
  std::set<std::string> out;
  const auto add = [&](const Result<std::string>& found) {
    const std::string number = found ? vault::normalize_person_id(*found) : "";
    if (found && group_of_person(number) == group) out.insert(number);
  };
  TRY(const auto corrected, claimants.corrected());
  for (const auto& [record, persons] : corrected) {
    add(claimants.find(record));
    for (const std::string& person : persons) add(person);
  }
  std::vector<AuditedStay> reversed;
  TRY(const auto unassigned, services.store.scan_of(kUnassignedRecords, services.self));
  for (const auto& row : unassigned) {
    const auto id = stay_of_bill(services, row.key.second);
    if (!id) continue;
    add(claimants.find(*id));
    const auto stay = audited_stay(services, *id);
    if (!stay || !is_reversed_stay(services.state(), *id)) continue;
    reversed.push_back(*stay);
    TRY(const std::vector<Hash> namesakes, stays_with_number(services, stay->number));
    for (const Hash& one : namesakes) add(claimants.find(one));
  }
  TRY(auto stays, services.store.scan_of(kStaysOfGroups, key_of_group(services.keys, group)));
  TRY(const auto unknown,
      services.store.scan_of(kStaysOfGroups, key_of_group(services.keys, kUnknownGroup)));
  stays.insert(stays.end(), unknown.begin(), unknown.end());
  for (const auto& row : stays) {
    const auto stay = contracts::find_encounter(services.state(), row.value);
    if (!stay) continue;
    const auto bill = contracts::find_record(services.state(), stay->payload.record);
    const auto kept = audited_stay(services, row.value);
    const bool is_similar =
        kept && std::ranges::count(reversed, kept->days, &AuditedStay::days) > 0;
    if (is_similar || (bill && !bill->subject)) add(claimants.find(row.value));
  }
  return out;
}

v1::LeftOutRow reversed_bills_row(const Services& services) {
  return audit::left_out_row(services, "reversed_bills", services.self);
}

void add_unseen_visits(const Services& services, std::vector<v1::LeftOutRow>& left_out) {
  if (hides_other_hospitals(services)) left_out.push_back(audit::left_out_row("other_hospitals"));
  add_lost_keys(services, left_out);
}

void add_lost_keys(const Services& services, std::vector<v1::LeftOutRow>& left_out) {
  const auto calendar = services.pseudonyms.calendar();
  if (calendar->has_old_keys && !services.subjects.can_derive(kCare)) {
    left_out.push_back(audit::left_out_row("visits_under_old_keys"));
  }
  if (std::ranges::any_of(calendar->rows, [](const auto& row) { return row.destroyed != 0; })) {
    left_out.push_back(audit::left_out_row("visits_under_destroyed_keys"));
  }
}

Result<bool> has_record(const Services& services, const RecordsOfVisits& person) {
  PersonRecords records(services, person);
  TRY(records.find());
  return records.has_others || !records.bills.empty();
}

Result<PersonAccesses> find_accesses(const Services& services, const RecordsOfVisits& person,
                                     const audit::Window& window, const Inquiry& inquiry,
                                     const std::string& number) {
  PersonRecords records(services, person);
  TRY(records.find());
  for (const auto& [id, reply] : inquiry.answers) {
    if (reply.bills.is_whole) records.left_out.erase(id);
    records.bills.insert(reply.bills.own.begin(), reply.bills.own.end());
    records.bills.insert(reply.bills.misfiled.begin(), reply.bills.misfiled.end());
  }
  PersonAccesses out;
  for (const RecordId& id : records.bills) {
    const auto bill = contracts::find_record(services.state(), id);
    if (!bill || bill->record_class != contracts::RecordClass::bill) continue;
    if (!bill->subject) ++out.bills_without_claim;
    if (bill->subject && !inquiry.asked.empty()) records.has_claim = true;
  }
  out.left_out = {records.left_out.begin(), records.left_out.end()};
  out.inherited = records.inherited;
  out.in_doubt = records.in_doubt;
  out.has_claim = records.has_claim;
  for (const SubjectId& visit : person.visits) {
    out.lists.push_back({LogKind::reads_of_subject, contracts::subject_log_id(visit)});
    out.lists.push_back({LogKind::denials_of_subject, contracts::subject_log_id(visit)});
  }
  out.accesses = accesses_of(services.chain, out.lists, window.from, window.to);
  if (records.bills.empty()) return out;

  std::set<Place> known;
  for (const AccessRow& row : out.accesses.rows) known.insert(place_of(row));
  for (const ErasureEntry& one : out.accesses.erasures) known.insert({one.height, one.leaf});
  std::vector<LogId> all = out.lists;
  for (const RecordId& bill : records.bills) all.push_back(log_of(LogKind::reads_of_record, bill));
  // The list of a record has no refused accesses.
  TRY(const auto refusals,
      refusals_of(services, {records.bills.begin(), records.bills.end()}, window));
  out.accesses =
      accesses_of(services.chain, all, window.from, window.to, kAccessEntriesMax, refusals);
  out.accesses.missing += missing_refusals(services);
  std::set<RecordId> added;
  std::erase_if(out.accesses.rows, [&](const AccessRow& row) {
    if (known.contains(place_of(row))) return false;
    const RecordId& record = row.record.record;
    if (row.outcome != AccessOutcome::denied) {
      added.insert(record);
      return false;
    }
    const bool is_of_person = records.bills.contains(record);
    if (is_of_person) out.unproved.push_back(place_of(row));
    return !is_of_person;
  });
  for (const ErasureEntry& one : out.accesses.erasures) {
    if (!known.contains({one.height, one.leaf})) added.insert(one.record);
  }
  if (!number.empty()) TRY(mark_corrections(services, person, records, inquiry, number, out));
  for (const RecordId& record : added) {
    out.lists.push_back(log_of(LogKind::reads_of_record, record));
  }
  return out;
}

}  // namespace baolian::node
