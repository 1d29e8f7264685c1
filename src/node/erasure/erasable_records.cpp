#include "node/erasure/erasable_records.h"

#include <optional>

#include "contracts/parameters.h"
#include "node/audit/person_accesses.h"
#include "node/claims/common/search_ids.h"
#include "node/erasure/erasure_tasks.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_index.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/erasure_request_tables.h"

namespace baolian::node {
namespace {

struct ReportOfRecord {
  EncounterId stay;
  RecordId bill;
};

/// For a bill, a source document or a paper.
Result<std::optional<ReportOfRecord>> report_of_record(const Services& services,
                                                       const RecordId& id) {
  std::optional<ReportOfRecord> out;
  for (const ClaimId& one : claims_of_record(services, id)) {
    const auto claim = contracts::find_claim(services.state(), one);
    if (claim && (!out || claim->payload.record == id)) {
      out = {claim->encounter, claim->payload.record};
    }
  }
  if (out) return out;
  TRY(const auto indexed, services.store.get(kStaysOfRecords, id));
  const auto stay = indexed ? contracts::find_encounter(services.state(), *indexed) : std::nullopt;
  if (stay) out = {*indexed, stay->payload.record};
  return out;
}

/// The bill of a source document, or else the record itself.
Result<RecordId> erased_with(const Services& services, const RecordId& id) {
  if (!is_source_of_bill(services, id)) return id;
  TRY(const auto report, report_of_record(services, id));
  const auto source = contracts::find_record(services.state(), id);
  const auto bill = report ? contracts::find_record(services.state(), report->bill) : std::nullopt;
  const bool is_together =
      source && bill && bill->custodian == source->custodian && bill->subject == source->subject;
  return is_together ? report->bill : id;
}

/// What the hospital that reported a stay knows about its person.
Result<Attribution> attribution_at_reporter(const Services& services, const RecordId& bill,
                                            const std::optional<ReportOfRecord>& report,
                                            const std::string& number) {
  const ClaimantIndex claimants(services.store);
  TRY(const std::set<std::string> later, claimants.later_persons(bill));
  if (!later.empty() && !later.contains(number)) return Attribution::other_person;
  auto named = claimants.get(bill);
  if (!named && named.error().code == Errc::not_found && report)
    named = claimants.get(report->stay);
  if (!named && named.error().code != Errc::not_found) return named.error();
  if (later.size() > 1 || (named && *named != number)) return Attribution::doubtful;
  const auto stay =
      report ? contracts::find_encounter(services.state(), report->stay) : std::nullopt;
  if (!named) return later.empty() ? Attribution::this_person : Attribution::doubtful;
  if (!stay) return Attribution::this_person;
  TRY(const auto totals, services.store.get(kBillTotals, stay->record_list));
  return totals && totals->versions.back().is_of_other_person ? Attribution::other_person
                                                              : Attribution::this_person;
}

/// An insurer has no pseudonyms of visits. Its own records are the papers of its claims.
Result<void> add_records_of_policies(const Services& services, const Person& person,
                                     std::set<RecordId>& out) {
  std::vector<PolicyId> policies;
  for (const contracts::SubjectId& subject : person.lasting(services.self)) {
    ledger::for_each_row(services.state(), contracts::keys::subject_policies(subject),
                         [&](const ledger::KeyValue& row) {
                           policies.push_back(contracts::keys::last_id<PolicyId>(row.key));
                         });
  }
  for (const PolicyId& policy : policies) {
    TRY(const std::vector<ClaimId> claims, claims_under_policy(services, policy));
    for (const ClaimId& id : claims) {
      const auto claim = contracts::find_claim(services.state(), id);
      if (!claim) continue;
      for (const RecordId& record : records_of(*claim)) out.insert(record);
    }
  }
  return ok();
}

/// Records that this hospital first reported under another number.
Result<void> add_misreported_records(const Services& services, const std::string& number,
                                     const RecordsOfVisits& visits, std::set<RecordId>& out) {
  TRY(const PersonAccesses found, find_accesses(services, visits, {TimeMs{}, TimeMs{}}));
  out.insert(found.inherited.begin(), found.inherited.end());
  TRY(const auto corrected, ClaimantIndex(services.store).corrected());
  for (const auto& [record, persons] : corrected) {
    if (persons.contains(number)) out.insert(record);
  }
  return ok();
}

}  // namespace

Result<Attribution> attribution_of(const Services& services, const RecordId& id,
                                   const std::string& number) {
  const auto record = contracts::find_record(services.state(), id);
  if (!record) return Attribution::doubtful;
  TRY(const auto report, report_of_record(services, id));
  if (record->custodian == services.self) {
    // Before protocol version 3, a correction gave the stay another bill.
    const RecordId bill = report && record->subject ? report->bill : id;
    TRY(const Attribution known, attribution_at_reporter(services, bill, report, number));
    if (known != Attribution::this_person) return known;
  }
  const bool is_doubtful = is_of_reversed_stay(services, id) ||
                           may_be_of_other_person(services, id, record->subject, InstitutionId{});
  return is_doubtful ? Attribution::doubtful : Attribution::this_person;
}

Result<bool> has_corrected_person(const Services& services, const RecordId& id) {
  const auto record = contracts::find_record(services.state(), id);
  if (!record || record->custodian != services.self) return false;
  TRY(const auto report, report_of_record(services, id));
  const RecordId bill = report && record->subject ? report->bill : id;
  const ClaimantIndex claimants(services.store);
  auto first = claimants.get(bill);
  if (!first && report) first = claimants.get(report->stay);
  TRY(const Attribution known,
      attribution_at_reporter(services, bill, report, first ? *first : std::string()));
  return known != Attribution::this_person;
}

Result<bool> has_unconfirmed_person(const Services& services, const RecordId& id) {
  TRY(const bool is_corrected, has_corrected_person(services, id));
  if (!is_corrected) return false;
  TRY(const RecordId named, erased_with(services, id));
  TRY(const std::uint32_t version, version_of_report(services, named));
  constexpr std::size_t kPersonsAtOnce = 200;
  for (std::optional<Salt> after;;) {
    TRY(const auto page, services.store.scan(kErasureTasks, after, kPersonsAtOnce));
    if (page.empty()) return true;
    after = page.back().key;
    for (const auto& [key, person] : page) {
      const ErasureTask* const task = person.find(named);
      if (task == nullptr || task->is_cancelled || task->confirmed_version != version) continue;
      TRY(const Attribution now, attribution_of(services, named, person.number));
      if (now != Attribution::other_person) return false;
    }
  }
}

Result<std::set<RecordId>> records_of_person(const Services& services, const std::string& number) {
  const bool has_visits = services.pseudonyms.can_derive(kCare);
  if (!has_visits && !services.pseudonyms.can_derive(services.self)) {
    return fail(Errc::not_authorized, "this node has no key for the pseudonyms of persons");
  }
  TRY(const Person person,
      services.pseudonyms.find(number, {.audience = has_visits ? kCare : services.self}));
  std::set<RecordId> found;
  if (has_visits) {
    TRY(const RecordsOfVisits visits, records_of_visits(services, person));
    for (const RecordId& id : visits.records) {
      const auto record = contracts::find_record(services.state(), id);
      if (record && visits.has(person_of_record(services, id, *record))) found.insert(id);
    }
    TRY(add_misreported_records(services, number, visits, found));
  } else {
    TRY(add_records_of_policies(services, person, found));
  }
  std::set<RecordId> out;
  for (const RecordId& one : found) {
    if (!contracts::find_record(services.state(), one)) continue;
    TRY(const RecordId id, erased_with(services, one));
    TRY(const Attribution attribution, attribution_of(services, id, number));
    if (attribution != Attribution::other_person) out.insert(id);
  }
  return out;
}

Result<std::vector<RecordId>> with_sources(const Services& services, const RecordId& id) {
  std::vector<RecordId> out = {id};
  const auto record = contracts::find_record(services.state(), id);
  if (!record || !record->subject || record->record_class != contracts::RecordClass::bill) {
    return out;
  }
  TRY(const std::vector<RecordId> of_visit, records_of_subject(services, *record->subject));
  for (const RecordId& one : of_visit) {
    TRY(const RecordId bill, erased_with(services, one));
    if (bill == id && one != id) out.push_back(one);
  }
  return out;
}

Result<std::uint32_t> version_of_report(const Services& services, const RecordId& id) {
  TRY(const auto report, report_of_record(services, id));
  const auto record = contracts::find_record(services.state(), report ? report->bill : id);
  return record ? record->newest_version : 0U;
}

TimeMs in_use_until(const Services& services, const RecordId& id) {
  return contracts::erasable_from(
      services.state(), id,
      contracts::parameter(services.epoch(), contracts::ParameterId::filing_lapse_ms));
}

}  // namespace baolian::node
