#include "node/records/record_index.h"

#include "claims/claim_rows.h"
#include "contracts/claims/claims.h"
#include "contracts/events.h"
#include "node/store/tables.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;
using contracts::ClaimState;
using contracts::EncounterState;

constexpr std::size_t kRowsAtOnce = 1'000;

void add_claim(const ClaimId& id, const ClaimState& claim, Changes& changes) {
  for (const RecordId& record : records_of(claim)) changes.put(kClaimsOfRecords, {record, id}, {});
}

void add_stay(const Services& services, const EncounterId& id, Changes& changes) {
  const auto stay = ledger::read_as<EncounterState>(services.state(), keys::encounter(id));
  if (stay && stay->reporter == services.self)
    changes.put(kStaysOfRecords, stay->payload.record, id);
}

}  // namespace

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
    ledger::for_each_row(services.state(), as_bytes(table), [&](const ledger::KeyValue& row) {
      add(row);
      if (changes.size() >= kRowsAtOnce) services.store.commit_later(std::exchange(changes, {}));
    });
  };
  read("claim/", [&](const ledger::KeyValue& row) {
    const auto claim = decode<ClaimState>(row.value);
    if (claim) add_claim(keys::last_id<ClaimId>(row.key), *claim, changes);
  });
  read("encounter/", [&](const ledger::KeyValue& row) {
    const auto stay = decode<EncounterState>(row.value);
    if (!stay || stay->reporter != services.self) return;
    changes.put(kStaysOfRecords, stay->payload.record, keys::last_id<EncounterId>(row.key));
  });
  read("record/", [&](const ledger::KeyValue& row) {
    const auto record = decode<contracts::RecordState>(row.value);
    if (!record || record->custodian != services.self) return;
    changes.put(kHeldRecords, keys::last_id<RecordId>(row.key), {});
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
  using contracts::EventKind;
  const auto kind = static_cast<EventKind>(event.kind);
  Changes changes;
  if (const auto registered = event_as<contracts::RecordRegistered>(event)) {
    if (registered->custodian == services.self) {
      changes.put(kHeldRecords, registered->record.record, {});
    }
  } else if (const auto received = event_as<contracts::Received>(event)) {
    if (received->reader == services.self) changes.put(kHeldRecords, received->record.record, {});
  } else if (const auto reported = event_as<contracts::Reported>(event)) {
    add_stay(services, reported->encounter, changes);
  } else if (const auto amended = event_as<contracts::DischargeAmended>(event)) {
    add_stay(services, amended->encounter, changes);
  }
  if (kind == contracts::Filed::kKind || kind == contracts::ClaimSupplemented::kKind ||
      kind == contracts::DischargeAmended::kKind) {
    for (const ClaimId& id : claims::claims_of(services.state(), event)) {
      if (const auto claim = contracts::find_claim(services.state(), id)) {
        add_claim(id, *claim, changes);
      }
    }
  }
  if (changes.size() > 0) services.store.commit_later(std::move(changes));
}

std::vector<ClaimId> claims_of_record(const Services& services, const RecordId& record) {
  std::vector<ClaimId> out;
  const bool is_built = services.store.has(kRecordsIndexed, Height{});
  const auto rows = services.store.scan_of(kClaimsOfRecords, record, LocalStore::kAllRows);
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

std::optional<EncounterId> stay_of_bill(const Services& services, const RecordId& bill) {
  const auto indexed = services.store.get(kStaysOfRecords, bill);
  if (!indexed || !*indexed) return std::nullopt;
  const auto stay = ledger::read_as<EncounterState>(services.state(), keys::encounter(**indexed));
  return stay && stay->payload.record == bill ? *indexed : std::nullopt;
}

}  // namespace baolian::node
