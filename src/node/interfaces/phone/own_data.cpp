#include "node/interfaces/phone/own_data.h"

#include <algorithm>
#include <set>

#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_index.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

Whose whose_record(const Services& services, const PhoneOwner& owner, const RecordId& record) {
  const auto later = ClaimantIndex(services.store).later_persons(record);
  if (!later || later->size() > 1) return Whose::in_doubt;
  if (!later->empty()) return later->contains(owner.number) ? Whose::own : Whose::other;
  const auto stay = or_throw(services.store.get(kStaysOfRecords, record));
  const auto reported = stay ? contracts::find_encounter(services.state(), *stay) : std::nullopt;
  if (reported && is_of_wrong_person(services, *reported)) return Whose::other;
  const auto is_in_doubt = [&](const contracts::SubjectId& visit) {
    return may_be_of_other_person(services, record, visit, InstitutionId{});
  };
  const Subjects& visits = owner.records.visits;
  return is_in_doubt(owner.care) && std::ranges::all_of(visits, is_in_doubt) ? Whose::in_doubt
                                                                             : Whose::own;
}

Result<OwnClaim> claim_of_owner(const Services& services, const PhoneOwner& owner,
                                const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  const bool is_served = claim && (claim->reporter == services.self || serves_all_claims(services));
  const Whose whose = is_served && owner.person.has(claim->subject)
                          ? whose_record(services, owner, claim->payload.record)
                          : Whose::other;
  if (whose == Whose::other || (whose == Whose::in_doubt && contracts::is_over(claim->phase))) {
    return fail(Errc::not_found, "you have no such claim");
  }
  return OwnClaim{id, *claim, whose == Whose::in_doubt};
}

Result<contracts::ConsentState> consent_of_owner(const Services& services, const PhoneOwner& owner,
                                                 const ConsentId& id) {
  const auto consent = contracts::find_consent(services.state(), id);
  if (consent && owner.person.has(consent->terms.subject)) return *consent;
  return fail(Errc::not_found, "you have no such consent");
}

Result<std::vector<OwnClaim>> claims_of_owner(const Services& services, const PhoneOwner& owner) {
  std::set<ClaimId> seen;
  std::vector<OwnClaim> out;
  for (const RecordId& record : owner.records.records) {
    for (const ClaimId& id : claims_of_record(services, record)) {
      if (!seen.insert(id).second) continue;
      if (auto claim = claim_of_owner(services, owner, id)) out.push_back(*std::move(claim));
    }
  }
  std::stable_sort(out.begin(), out.end(), [](const OwnClaim& a, const OwnClaim& b) {
    return a.state.filed_at > b.state.filed_at;
  });
  return out;
}

}  // namespace baolian::node
