#include "node/records/access/record_index.h"

#include <algorithm>

#include "claims/claim_rows.h"
#include "contracts/claims/claims.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_indexer.h"
#include "node/runtime/base/state_pass.h"
#include "node/runtime/store/compared_bills.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/destruction_tables.h"
#include "node/runtime/tables/operation_tables.h"
#include "node/runtime/tables/person_groups.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;
using contracts::ClaimState;
using contracts::EncounterState;
using contracts::RecordState;

void add_record(const Services& services, const RecordId& id, const RecordState& record,
                Changes& changes) {
  if (const auto person = person_of_record(services, id, record)) {
    changes.put(kRecordsOfPersons, {key_of_person(services, *person), id}, {});
  } else if (was_accessed(services.chain, id) ||
             !or_throw(services.store.scan_of(kRefusalsOfRecords, id, 1)).empty()) {
    changes.put(kUnassignedRecords, {record.custodian, id}, {});
  }
}

void add_record(const Services& services, const RecordId& id, Changes& changes) {
  const auto record = contracts::find_record(services.state(), id);
  if (record) add_record(services, id, *record, changes);
}

void add_registration(const Services& services, const contracts::RecordRegistered& event,
                      Changes& changes) {
  add_record(services, event.record.record, changes);
  if (event.custodian == services.self) changes.put(kHeldRecords, event.record.record, {});
}

void add_claim(const Services& services, const ClaimId& id, const ClaimState& claim,
               Changes& changes) {
  for (const RecordId& record : records_of(claim)) changes.put(kClaimsOfRecords, {record, id}, {});
  changes.put(kAllClaimsOfPolicies, {claim.policy, id}, {});
  index_correction(services, id, claim, changes);
}

/// The bill has a person now.
void add_filed_bill(const Services& services, const ClaimState& claim, Changes& changes) {
  const RecordId& id = claim.payload.record;
  const auto bill = contracts::find_record(services.state(), id);
  if (!bill) return;
  add_record(services, id, *bill, changes);
  const std::pair key{bill->custodian, id};
  if (bill->subject && key.first != services.self && services.store.has(kUnassignedRecords, key))
    changes.erase(kUnassignedRecords, key);
}

/// If all claims were withdrawn before a correction, none names the records of the new version.
void add_amended_stay(const Services& services, const EncounterId& id, const EncounterState& stay,
                      Changes& changes) {
  if (stay.payload.version == 1) return;
  // A reversed bill may be of another person than the one whom it names.
  if (stay.reporter == services.self && stay.invoices.empty()) {
    changes.put(kUnassignedRecords, {services.self, stay.payload.record}, {});
  }
  for (const auto& one : stay.records) changes.put(kStaysOfRecords, one.record, id);
}

/// The chain does not have an institution yet whose node is reading the blocks before its entry.
bool may_be_insurer(const Services& services) {
  const auto own = contracts::find_institution(services.state(), services.self);
  return !own || own->is(ledger::InstitutionKind::insurer);
}

void add_days(const EncounterId& id, const EncounterState& stay, Changes& changes) {
  if (stay.kind != contracts::ReportKind::inpatient_discharge) return;
  for (const DayTag& tag : stay.day_tags) changes.put(kStaysOfDays, {start_of(tag), id}, {});
}

void add_stay_to_group(const Services& services, const EncounterId& id, Changes& changes) {
  const auto number = ClaimantIndex(services.store).get(id);
  const std::uint16_t group = number ? group_of_person(*number) : kUnknownGroup;
  changes.put(kStaysOfGroups, key_in_group(services.keys, group, id.view()), id);
}

/// Commits at once, because the person of a bill is found by its stay.
void add_own_stay(const Services& services, const EncounterId& id) {
  const auto stay = contracts::find_encounter(services.state(), id);
  if (!stay) return;
  Changes changes;
  changes.put(kStaysOfRecords, stay->payload.record, id);
  services.store.commit_later(std::exchange(changes, {}));
  add_record(services, stay->payload.record, changes);
  add_stay_to_group(services, id, changes);
  services.store.commit_later(std::move(changes));
}

}  // namespace

Salt key_of_person(const Services& services, const contracts::SubjectId& care) {
  const Hash person = contracts::subject_log_id(care);
  return services.keys.salt_of("records of person", RequestId::from_prefix(person));
}

void index_refused_record(const Services& services, const RecordId& id, Changes& changes) {
  const auto record = contracts::find_record(services.state(), id);
  if (record && !person_of_record(services, id, *record))
    changes.put(kUnassignedRecords, {record->custodian, id}, {});
}

std::vector<RecordId> records_of(const ClaimState& claim) {
  std::vector<RecordId> out;
  for (const auto& records : {claim.supplements, claim.records, {claim.payload}}) {
    for (const contracts::RecordRef& one : records) out.push_back(one.record);
  }
  return out;
}

void build_record_index(const Services& services) {
  services.store.erase(kRecordsIndexed, Height{});
  Changes changes;
  const auto read = [&](std::string_view table, const auto& add) {
    index_state_rows(services, table, add,
                     [&] { services.store.commit_later(std::exchange(changes, {})); });
  };
  read("claim/", [&](const ledger::KeyValue& row) {
    const auto claim = decode<ClaimState>(row.value);
    if (claim) add_claim(services, keys::last_id<ClaimId>(row.key), *claim, changes);
  });
  const bool needs_days = may_be_insurer(services);
  read("encounter/", [&](const ledger::KeyValue& row) {
    const auto stay = decode<EncounterState>(row.value);
    if (!stay) return;
    const auto id = keys::last_id<EncounterId>(row.key);
    add_amended_stay(services, id, *stay, changes);
    for (const InvoiceTag& tag : stay->invoices)
      changes.put(kInvoicesOfHospitals, {stay->reporter, {id, tag}}, {});
    if (needs_days) add_days(id, *stay, changes);
    if (stay->reporter != services.self) return;
    changes.put(kStaysOfRecords, stay->payload.record, id);
    add_stay_to_group(services, id, changes);
  });
  read("record/", [&](const ledger::KeyValue& row) {
    const auto record = decode<RecordState>(row.value);
    if (!record) return;
    const auto id = keys::last_id<RecordId>(row.key);
    add_record(services, id, *record, changes);
    if (record->custodian == services.self) changes.put(kHeldRecords, id, {});
    if (record->is_erased()) changes.put(kErasedRecords, id, {});
  });
  constexpr std::string_view kHolders = "holder/";
  read(kHolders, [&](const ledger::KeyValue& row) {
    if (keys::last_id<InstitutionId>(row.key) != services.self) return;
    const BytesView record = BytesView(row.key).subspan(kHolders.size(), RecordId::kSize);
    changes.put(kHeldRecords, RecordId::from(record), {});
  });
  changes.put(kRecordsIndexed, Height{}, {});
  services.store.commit_later(std::move(changes));
}

void index_records(const Services& services, const ledger::Event& event) {
  using contracts::event_as;
  Changes changes;
  if (const auto read = event_as<contracts::RecordWasRead>(event)) {
    if (!read->subject) add_record(services, read->record.record, changes);
  } else if (const auto granted = event_as<contracts::Granted>(event)) {
    if (!granted->subject) add_record(services, granted->record.record, changes);
  } else if (const auto exported = event_as<contracts::RecordExported>(event)) {
    if (exported->record) add_record(services, exported->record->record, changes);
  } else if (const auto registered = event_as<contracts::RecordRegistered>(event)) {
    add_registration(services, *registered, changes);
  } else if (const auto received = event_as<contracts::Received>(event)) {
    if (received->reader == services.self) changes.put(kHeldRecords, received->record.record, {});
  } else if (const auto erased = event_as<contracts::RecordErased>(event)) {
    changes.put(kErasedRecords, erased->record.record, {});
  } else if (const auto reported = event_as<contracts::Reported>(event)) {
    if (reported->reporter == services.self) add_own_stay(services, reported->encounter);
    index_corrections_of(services, reported->encounter, changes);
  } else if (const auto amended = event_as<contracts::EncounterAmended>(event)) {
    const auto stay = contracts::find_encounter(services.state(), amended->encounter);
    if (stay) add_amended_stay(services, amended->encounter, *stay, changes);
    if (stay && may_be_insurer(services)) add_days(amended->encounter, *stay, changes);
    index_corrections_of(services, amended->encounter, changes);
  } else if (const auto filed = event_as<contracts::Filed>(event)) {
    const auto stay = contracts::find_encounter(services.state(), filed->encounter);
    if (stay && may_be_insurer(services)) add_days(filed->encounter, *stay, changes);
  }
  const auto kind = static_cast<contracts::EventKind>(event.kind);
  const bool is_filing = kind == contracts::Filed::kKind;
  for (const ClaimId& id : claims::claims_of(services.state(), event)) {
    const auto claim = contracts::find_claim(services.state(), id);
    if (!claim) continue;
    if (is_filing) add_filed_bill(services, *claim, changes);
    if (is_filing || kind == contracts::ClaimSupplemented::kKind ||
        kind == contracts::EncounterAmended::kKind || is_irregular(*claim)) {
      index_corrections_of(services, claim->encounter, changes);
      add_claim(services, id, *claim, changes);
    }
  }
  if (changes.size() > 0) services.store.commit_later(std::move(changes));
}

void RecordIndexer::add(const ledger::Event& event) {
  if (const auto registered = contracts::event_as<contracts::RecordRegistered>(event)) {
    return add_registration(services_, *registered, registrations_);
  }
  flush();
  index_records(services_, event);
}

void RecordIndexer::flush() {
  if (registrations_.size() > 0) services_.store.commit_later(std::exchange(registrations_, {}));
}

std::vector<ClaimId> claims_of_record(const Services& services, const RecordId& record) {
  std::vector<ClaimId> out;
  const bool is_built = services.store.has(kRecordsIndexed, Height{});
  const auto rows = services.store.scan_of(kClaimsOfRecords, record);
  if (is_built && rows) {
    for (const auto& row : *rows) out.push_back(row.key.second);
    return out;
  }
  ledger::for_each_row(services.state(), keys::claims(), [&](const ledger::KeyValue& row) {
    const auto claim = decode<ClaimState>(row.value);
    if (claim && std::ranges::count(records_of(*claim), record) > 0) {
      out.push_back(keys::last_id<ClaimId>(row.key));
    }
  });
  return out;
}

bool is_reversed_stay(const ledger::StateReader& state, const EncounterId& stay) {
  const auto reported = contracts::find_encounter(state, stay);
  return reported && reported->payload.version > 1 && reported->invoices.empty();
}

bool is_of_reversed_stay(const Services& services, const RecordId& record) {
  const auto stay = or_throw(services.store.get(kStaysOfRecords, record));
  if (stay && is_reversed_stay(services.state(), *stay)) return true;
  return std::ranges::any_of(claims_of_record(services, record), [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services.state(), id);
    return claim && is_reversed_stay(services.state(), claim->encounter);
  });
}

bool is_replaced_source(const Services& services, const RecordId& record) {
  const auto kept = contracts::find_record(services.state(), record);
  if (!kept || kept->record_class != contracts::RecordClass::document) return false;
  // Not claims_of_record(), which reads all claims while the index is being built.
  const auto rows = services.store.scan_of(kClaimsOfRecords, record);
  return rows && !rows->empty() && std::ranges::all_of(*rows, [&](const auto& row) {
           const auto claim = contracts::find_claim(services.state(), row.key.second);
           if (!claim) return false;
           const auto stay = contracts::find_encounter(services.state(), claim->encounter);
           const auto is_it = [&](const contracts::RecordRef& one) { return one.record == record; };
           return stay && stay->payload.version > 1 && std::ranges::none_of(stay->records, is_it) &&
                  std::ranges::none_of(claim->supplements, is_it);
         });
}

std::optional<EncounterId> stay_of_bill(const Services& services, const RecordId& bill) {
  const auto indexed = or_throw(services.store.get(kStaysOfRecords, bill));
  if (!indexed) return std::nullopt;
  const auto stay = contracts::find_encounter(services.state(), *indexed);
  return stay && stay->payload.record == bill ? indexed : std::nullopt;
}

std::optional<contracts::SubjectId> person_of_record(const Services& services, const RecordId& id,
                                                     const RecordState& record) {
  if (record.subject || record.custodian != services.self) return record.subject;
  const ClaimantIndex claimants(services.store);
  auto person = claimants.find(id);  // of a bill that a correction replaced
  if (const auto stay = person ? std::nullopt : stay_of_bill(services, id)) {
    person = claimants.find(*stay);
  }
  if (!person) return std::nullopt;
  const auto care = services.pseudonyms.local(kCare, *person);
  return care ? std::optional(*care) : std::nullopt;
}

bool RecordsOfVisits::has(const std::optional<contracts::SubjectId>& subject) const {
  return subject && std::ranges::count(visits, *subject) + std::ranges::count(local, *subject) +
                            std::ranges::count(shared, *subject) >
                        0;
}

Result<RecordsOfVisits> records_of_visits(const Services& services, const Person& person) {
  RecordsOfVisits out;
  out.local = services.pseudonyms.all_local(kCare, person.number);
  const Subjects visits = person.possible_visits();
  std::vector<Salt> names;
  for (const auto& visit : visits) names.push_back(key_of_person(services, visit));
  for (const auto& local : out.local) names.push_back(key_of_person(services, local));
  TRY(const auto found, services.store.keys_of(kRecordsOfPersons, names));
  for (std::size_t i = 0; i < visits.size(); ++i) {
    if (found.contains(names[i]) || std::ranges::count(out.local, visits[i]) > 0)
      out.visits.push_back(visits[i]);
  }
  std::set<RecordId> all;
  for (const auto& [name, record] : found) all.insert(record);
  out.records = {all.begin(), all.end()};
  return out;
}

bool is_own_record(const Services& services, const RecordId& id) {
  const ledger::StateReader& state = services.state();
  const auto record = contracts::find_record(state, id);
  if (!record || record->custodian == services.self) return record.has_value();
  if (hides_other_hospitals(services)) {
    return std::ranges::any_of(claims_of_record(services, id), [&](const ClaimId& of) {
      const auto claim = contracts::find_claim(state, of);
      return claim && (claim->reporter == services.self || claim->insurer() == services.self);
    });
  }
  return ledger::find_row(
      state, contracts::keys::holders_of_record(id), [&](const ledger::KeyValue& row) {
        return contracts::keys::last_id<InstitutionId>(row.key) == services.self;
      });
}

Result<RecordsOfVisits> shown_records(const Services& services, const Person& person) {
  TRY(RecordsOfVisits out, records_of_visits(services, person));
  if (!hides_other_hospitals(services)) return out;
  out.is_own_part = true;
  std::erase_if(out.records, [&](const RecordId& id) { return !is_own_record(services, id); });
  const auto is_shown = [&](const RecordId& id) {
    return std::ranges::binary_search(out.records, id);
  };
  for (const contracts::SubjectId& visit : std::exchange(out.visits, {})) {
    TRY(const std::vector<RecordId> records, records_of_subject(services, visit));
    if (std::ranges::all_of(records, is_shown)) {
      out.visits.push_back(visit);
    } else if (std::ranges::any_of(records, is_shown)) {
      out.shared.push_back(visit);
    }
  }
  return out;
}

Result<std::vector<RecordId>> records_of_subject(const Services& services,
                                                 const contracts::SubjectId& subject) {
  TRY(const auto found,
      services.store.keys_of(kRecordsOfPersons, {key_of_person(services, subject)}));
  std::vector<RecordId> out;
  out.reserve(found.size());
  for (const auto& [name, record] : found) out.push_back(record);
  return out;
}

bool was_accessed(const ledger::Chain& chain, const RecordId& record) {
  const ledger::LogId reads{ledger::LogKind::reads_of_record, contracts::id_cast<Hash>(record)};
  return chain.log_frontier(reads).count > 0;
}

}  // namespace baolian::node
