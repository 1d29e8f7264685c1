#include "node/consortium/administration/needs.h"

#include <algorithm>

#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

bool is_of_kind(const ledger::Institution& one, ledger::InstitutionKind kind) {
  return std::ranges::count(one.kinds, kind) > 0;
}

/// Whether a claim with this party is not paid yet. An index that cannot be read may have one.
bool has_unpaid_claim_with(const LocalStore& store, const InstitutionId& party) {
  using contracts::ClaimPhase;
  const std::pair first{party, std::pair{ClaimPhase::filed, std::pair{TimeMs{}, ClaimId{}}}};
  const auto keys = store.keys(kClaimsOfParties, first, 1);
  if (!keys) return true;
  return !keys->empty() && keys->front().first == party &&
         keys->front().second.first <= ClaimPhase::decided;
}

}  // namespace

Needs find_needs(const Services& services) {
  using Kind = ledger::InstitutionKind;
  Needs out;
  const ledger::Members members = services.members();
  const auto own = members.institution(services.self);
  // The index of an authority has the claims of all, but it is a party to none.
  const bool has_claims =
      own && (is_of_kind(*own, Kind::hospital) || is_of_kind(*own, Kind::pharmacy) ||
              is_of_kind(*own, Kind::insurer));
  for (const ledger::Institution& one : members.institutions()) {
    if (is_of_kind(one, Kind::medical_insurance) || is_of_kind(one, Kind::regulator)) {
      out.duties[one.id] = "authority";
    } else if (has_claims && has_unpaid_claim_with(services.store, one.id)) {
      out.duties[one.id] = "partner";
    }
  }
  const auto calendar = services.pseudonyms.calendar();
  for (const InstitutionId& one : calendar->evaluators.places) out.duties[one] = "evaluator";
  if (!services.pseudonyms.are_evaluated()) return out;
  out.evaluators = calendar->evaluators.places;
  const auto* tags = calendar->row(contracts::kTagKeys);
  out.has_keys =
      tags != nullptr && tags->is_complete() && calendar->of_day(services.pseudonyms.today());
  return out;
}

}  // namespace baolian::node
