#include "node/records/access/corrected_reports.h"

#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "node/records/access/record_index.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

namespace {

/// Claims that are irregular or of a reversed stay.
constexpr Table<std::pair<EncounterId, ClaimId>, Mark> kIrregularClaims{289, "irregular_claims",
                                                                        TableClass::index};
/// Those of them that are corrected: by key_of_person() of the new report, or by the hospital.
constexpr Table<std::pair<Salt, ClaimId>, Mark> kCorrectionsOfPersons{290, "corrections_of_persons",
                                                                      TableClass::index};
constexpr Table<std::pair<InstitutionId, ClaimId>, Mark> kUnexplainedCorrections{
    291, "unexplained_corrections", TableClass::index};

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

/// The same, and a reversal counts. A hospital knows why it reversed its own stay.
std::optional<CorrectedRecord> correction_or_reversal(const Services& services,
                                                      const contracts::ClaimState& claim) {
  if (auto one = correction_of(services.state(), claim)) return one;
  if (claim.reporter == services.self || !is_reversed_stay(services.state(), claim.encounter))
    return std::nullopt;
  return CorrectedRecord{{}, claim.payload.record, claim.reporter, false, std::nullopt};
}

template <typename First>
Result<void> find_corrected(const Services& services,
                            const Table<std::pair<First, ClaimId>, Mark>& table, const First& first,
                            const std::optional<contracts::SubjectId>& person,
                            const VisitCorrected& visit) {
  return services.store.find_key(table, std::pair(first, ClaimId{}), [&](const auto& key) {
    if (key.first != first) return true;
    const auto claim = contracts::find_claim(services.state(), key.second);
    auto one = claim ? correction_or_reversal(services, *claim) : std::nullopt;
    if (!claim || !one || one->person != person) return false;
    return std::ranges::any_of(records_of(*claim), [&](const RecordId& record) {
      one->record = record;
      return visit(*one);
    });
  });
}

}  // namespace

bool is_irregular(const contracts::ClaimState& claim) {
  return contracts::is_over(claim.phase) || claim.has_flag(contracts::FlagRule::corrected_too_late);
}

void index_correction(const Services& services, const ClaimId& id,
                      const contracts::ClaimState& claim, Changes& changes) {
  const bool is_reversed =
      claim.payload.version > 1 && is_reversed_stay(services.state(), claim.encounter);
  if (!is_irregular(claim) && !is_reversed) return;
  changes.put(kIrregularClaims, {claim.encounter, id}, {});
  const auto one = correction_or_reversal(services, claim);
  if (one && one->person)
    changes.put(kCorrectionsOfPersons, {key_of_person(services, *one->person), id}, {});
  one && !one->person ? changes.put(kUnexplainedCorrections, {claim.reporter, id}, {})
                      : changes.erase(kUnexplainedCorrections, {claim.reporter, id});
}

void index_corrections_of(const Services& services, const EncounterId& stay, Changes& changes) {
  for (const auto& [of, id] : or_throw(services.store.keys_of(kIrregularClaims, {stay}))) {
    const auto claim = contracts::find_claim(services.state(), id);
    if (claim) index_correction(services, id, *claim, changes);
  }
}

Result<void> find_corrected_to(const Services& services, const contracts::SubjectId& person,
                               const VisitCorrected& visit) {
  return find_corrected(services, kCorrectionsOfPersons, key_of_person(services, person), person,
                        visit);
}

Result<void> find_unexplained_corrections(const Services& services, const InstitutionId& hospital,
                                          const VisitCorrected& visit) {
  return find_corrected(services, kUnexplainedCorrections, hospital, std::nullopt, visit);
}

std::optional<contracts::SubjectId> later_person_of(const Services& services,
                                                    const RecordId& record) {
  for (const ClaimId& id : claims_of_record(services, record)) {
    const auto claim = contracts::find_claim(services.state(), id);
    if (!claim || !std::ranges::contains(records_of(*claim), record)) continue;
    const auto one = correction_of(services.state(), *claim);
    if (one && one->person) return one->person;
  }
  return std::nullopt;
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
