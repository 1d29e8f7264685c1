#include "node/persons/attestation/code_uses.h"

#include <algorithm>

namespace baolian::node {

Result<CodeUses> CodeUses::load(const LocalStore& store) {
  CodeUses out;
  TRY(const auto uses, store.scan(kUsedCodes, std::nullopt, LocalStore::kAllRows));
  for (const auto& use : uses) out.used_for_.insert(use.value);
  TRY(out.gaps_, store.keys(kStoreGaps, std::nullopt, LocalStore::kAllRows));
  return out;
}

bool CodeUses::may_have_confirmed(const contracts::ConsentState& consent) const {
  return used_for_.contains(contracts::id_cast<Hash>(consent.terms.id)) ||
         std::ranges::any_of(gaps_, [&](const StoreGap& gap) {
           return gap.first <= consent.attested_at && consent.attested_at <= gap.second;
         });
}

}  // namespace baolian::node
