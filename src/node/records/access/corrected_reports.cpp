#include "node/records/access/corrected_reports.h"

#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "node/records/access/record_index.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

namespace {

/// What a correction means for the records of this claim; nullopt: there was none.
std::optional<CorrectedRecord> correction_of(const ledger::StateReader& state,
                                             const contracts::ClaimState& claim) {
  CorrectedRecord out;
  out.bill = claim.payload.record;
  out.hospital = claim.reporter;
  // The chain flags only the claims that are open then, but all versions of the stay are in doubt.
  if (is_corrected_too_late(state, claim.encounter)) return out;
  if (contracts::is_over(claim.phase)) {
    // A claim that was withdrawn before the correction does not become void.
    const auto stay = contracts::find_encounter(state, claim.encounter);
    out.is_replaced = !stay || stay->payload.record != claim.payload.record;
    if (stay && out.is_replaced) out.person = stay->care_subject;
  }
  return out.is_replaced ? std::optional(out) : std::nullopt;
}

}  // namespace

Result<void> for_each_corrected_record(const Services& services,
                                       const std::function<void(const CorrectedRecord&)>& visit) {
  return services.store.find_key(kIrregularClaims, std::nullopt, [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services.state(), id);
    auto one = claim ? correction_of(services.state(), *claim) : std::nullopt;
    // A hospital knows why it reversed a stay.
    if (claim && !one && claim->reporter != services.self &&
        is_reversed_stay(services.state(), claim->encounter)) {
      one = CorrectedRecord{{}, claim->payload.record, claim->reporter, false, std::nullopt};
    }
    for (const RecordId& record : one ? records_of(*claim) : std::vector<RecordId>()) {
      one->record = record;
      visit(*one);
    }
    return false;
  });
}

bool may_be_of_other_person(const Services& services, const RecordId& record,
                            const std::optional<contracts::SubjectId>& person,
                            const InstitutionId& keeper) {
  return std::ranges::any_of(claims_of_record(services, record), [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services.state(), id);
    if (!claim || std::ranges::count(records_of(*claim), record) == 0) return false;
    const auto one = correction_of(services.state(), *claim);
    return one && (one->is_replaced ? one->person != person : one->hospital != keeper);
  });
}

bool is_paper_of_claim(const Services& services, const contracts::RecordRef& record) {
  const ledger::StateReader& state = services.state();
  using ledger::InstitutionKind;
  const auto kept = contracts::find_record(state, record.record);
  if (!kept || kept->record_class != contracts::RecordClass::bill) return false;
  const auto keeper = contracts::find_institution(state, kept->custodian);
  if (!keeper || keeper->is(InstitutionKind::hospital) || keeper->is(InstitutionKind::pharmacy)) {
    return false;
  }
  // An insurer has no other records of its own. An authority can store any.
  return keeper->is(InstitutionKind::insurer) ||
         std::ranges::any_of(claims_of_record(services, record.record), [&](const ClaimId& id) {
           const auto claim = contracts::find_claim(state, id);
           return claim && contracts::names_record(*claim, record);
         });
}

bool is_source_of_bill(const Services& services, const RecordId& record) {
  const auto kept = contracts::find_record(services.state(), record);
  if (!kept || kept->record_class != contracts::RecordClass::document) return false;
  // A node registers papers in the class of bills, so a stay has no other documents.
  return services.store.has(kStaysOfRecords, record) || !claims_of_record(services, record).empty();
}

bool includes_bills(const contracts::ConsentTerms& terms, const InstitutionId& custodian,
                    contracts::Purpose purpose) {
  contracts::ConsentUse use;
  use.custodian = custodian;
  use.record_class = contracts::RecordClass::bill;
  use.purpose = purpose;
  return std::ranges::count(terms.classes, use.record_class) > 0 &&
         !contracts::is_excepted(terms, use);
}

bool covers_record(const contracts::ConsentTerms& terms, const contracts::RecordState& record,
                   contracts::Level level, contracts::Purpose purpose, bool is_source) {
  contracts::ConsentUse use;
  use.custodian = record.custodian;
  use.record_class = record.record_class;
  use.purpose = purpose;
  use.level = level;
  return std::ranges::binary_search(terms.purposes, purpose) &&
         std::ranges::binary_search(terms.classes, record.record_class) &&
         level <= terms.level_ceiling && !contracts::is_excepted(terms, use) &&
         (!is_source || includes_bills(terms, record.custodian, purpose));
}

}  // namespace baolian::node
