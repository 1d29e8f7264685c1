#include "node/records/corrected_reports.h"

#include <algorithm>

#include "contracts/claims/claims.h"

namespace baolian::node {

namespace keys = contracts::keys;

void find_corrected_record(const ledger::StateReader& state,
                           const std::function<bool(const CorrectedRecord&)>& visit) {
  ledger::find_row(state, keys::claims(), [&](const ledger::KeyValue& row) {
    const auto claim = decode<contracts::ClaimState>(row.value);
    if (!claim) return false;
    CorrectedRecord one;
    if (contracts::is_over(claim->phase)) {
      // A claim that was withdrawn before the correction does not become void.
      const auto stay =
          ledger::read_as<contracts::EncounterState>(state, keys::encounter(claim->encounter));
      one.is_replaced = !stay || stay->payload.record != claim->payload.record;
      if (stay && one.is_replaced) one.person = stay->care_subject;
    }
    if (!one.is_replaced && !claim->has_flag(contracts::FlagRule::corrected_too_late)) return false;
    one.hospital = claim->reporter;
    std::vector<contracts::RecordRef> records = claim->supplements;
    records.insert(records.end(), claim->records.begin(), claim->records.end());
    records.push_back(claim->payload);
    return std::any_of(records.begin(), records.end(), [&](const contracts::RecordRef& record) {
      one.record = record.record;
      return visit(one);
    });
  });
}

bool may_be_of_other_person(const ledger::StateReader& state, const RecordId& record,
                            const std::optional<contracts::SubjectId>& person,
                            const InstitutionId& keeper) {
  bool out = false;
  find_corrected_record(state, [&](const CorrectedRecord& one) {
    out = one.record == record && (one.is_replaced ? one.person != person : one.hospital != keeper);
    return out;
  });
  return out;
}

bool is_paper_of_claim(const ledger::StateReader& state, const contracts::RecordRef& record) {
  using ledger::InstitutionKind;
  const auto kept = ledger::read_as<contracts::RecordState>(state, keys::record(record.record));
  if (!kept || kept->record_class != contracts::RecordClass::bill) return false;
  const auto keeper =
      ledger::read_as<contracts::InstitutionState>(state, keys::institution(kept->custodian));
  if (!keeper || keeper->is(InstitutionKind::hospital) || keeper->is(InstitutionKind::pharmacy)) {
    return false;
  }
  // An insurer has no other records of its own. An authority can store any.
  return keeper->is(InstitutionKind::insurer) ||
         ledger::find_row(state, keys::claims(), [&](const ledger::KeyValue& row) {
           const auto claim = decode<contracts::ClaimState>(row.value);
           return claim && contracts::names_record(*claim, record);
         });
}

}  // namespace baolian::node
