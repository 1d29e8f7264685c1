/// What a list of claims shows only after a recorded access (docs/spec/claims.md).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(ClaimDetails,
    (ClaimId, claim, "its id"),
    (std::string, outcome,
     "open, payable, paid, overpaid, set_off, declined, no_payout, ended or not_shown"),
    (std::string, person, "the end of the ID number; empty if not known"),
    (std::string, patient_name, "on the bill; empty if not known"),
    (Omitted<std::uint64_t>, payable_fen, "the whole payout that stands"),
    (std::vector<std::string>, reasons, "codes of the last decision: why it waits or pays less"));

struct ShowClaimDetails {
  static constexpr std::size_t kClaimsMax = 200;
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/details",
      .summary = "Person, outcome, payout and reasons of an insurer's claims.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true};
  RECORD(In, (std::vector<ClaimId>, claims, "at most 200", .is_required = true));
  RECORD(Out,
      (std::vector<ClaimDetails>, claims, "in the order of the request"),
      (std::string, currency, "ISO 4217"),
      (Omitted<Height>, access_height, "the block that records the accesses"));
};

}  // namespace baolian::node::v1
