/// Finds claims by person, stay number, policy, claim and payout.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "claims/claim_rows.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

namespace v1 {
struct SearchInput;
}

struct FoundClaims {
  std::vector<claims::ClaimOfStay> claims;  ///< the newest first
  std::optional<ClaimId> next;
  std::vector<std::string> searched_by;
  Height recorded;  ///< block of the last entry; 0: none on the chain
};

/// One page. A search by anything but ids is recorded first, and so is an access to each claim that
/// is found by its payout. `after`: zeros for the first page.
Result<FoundClaims> search_claims(const ApiCall& call, const v1::SearchInput& in,
                                  const ClaimId& after);

/// Records that the member learns the payouts of these claims. Requires: this institution is the
/// insurer or the hospital of each.
Result<ClaimView> view_payouts(const ApiCall& call, const std::vector<claims::ClaimOfStay>& found,
                               std::string_view question);

std::vector<ApiRoute> search_routes();

}  // namespace baolian::node
