/// What a product needs, besides valid terms, before this chain's nodes can decide by it.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "contracts/adjudication/product.h"
#include "contracts/catalog/state.h"
#include "contracts/state_keys.h"
#include "core/normalized_text.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

inline Result<void> check_named_lists(const Services& services, const contracts::Product& product) {
  using Kind = contracts::CatalogKind;
  for (const contracts::Liability& liability : product.liabilities) {
    const contracts::LiabilityTerms& terms = liability.terms;
    for (const auto& [id, kind] :
         {std::pair(terms.diagnosis_list, Kind::diagnoses), std::pair(terms.items, Kind::items),
          std::pair(terms.reporters, Kind::institutions),
          std::pair(terms.prescribers, Kind::institutions)}) {
      const auto first = ledger::read_as<contracts::CatalogState>(services.state(),
                                                                  contracts::keys::catalog(id, 1));
      if (id.is_zero() || (first && first->kind == kind)) continue;
      return fail(Errc::bad_argument,
                  "liability " + std::to_string(liability.id) + " needs a list of " +
                      std::string(enum_name(kind)) + ", and " + id.hex() +
                      (first ? " is of the kind " + std::string(enum_name(first->kind))
                             : " is not published; publish it with 'baolian catalog publish'"));
    }
  }
  return ok();
}

/// Returns: Errc::bad_argument.
inline Result<void> check_fits_chain(const Services& services, const contracts::Product& product) {
  if (product.currency != services.genesis.currency ||
      product.minor_digits != services.genesis.minor_digits) {
    return fail(Errc::bad_argument, "the product is in another currency than the chain");
  }
  return check_named_lists(services, product);
}

/// The insurers that a product's content can mean by this name or id.
inline std::vector<InstitutionId> insurers_called(const Services& services,
                                                  const std::string& text) {
  const std::string wanted = normalized(text);
  std::vector<InstitutionId> out;
  for (const ledger::Institution& one : services.members().institutions()) {
    if (!std::ranges::contains(one.kinds, ledger::InstitutionKind::insurer)) continue;
    if (wanted == normalized(one.id.hex())) return {one.id};
    if (wanted == normalized(one.name)) out.push_back(one.id);
  }
  return out;
}

/// Whether content and registration name the same shares. The registration counts: the sharers
/// signed it.
inline bool has_same_sharers(const Services& services, const contracts::Product& product,
                             std::vector<contracts::Sharer> registered) {
  for (const contracts::ProductSharer& named : product.policies.sharers) {
    const std::vector<InstitutionId> meant = insurers_called(services, named.institution);
    const auto found = std::ranges::find_if(registered, [&](const contracts::Sharer& one) {
      return one.share == named.share && std::ranges::count(meant, one.institution) > 0;
    });
    if (found == registered.end()) return false;
    registered.erase(found);
  }
  return registered.empty();
}

}  // namespace baolian::node
