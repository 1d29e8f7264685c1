/// What a list of claims shows only after a recorded access (docs/spec/claims.md).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct ClaimDetails {
  ClaimId claim = {};
  std::string outcome = {};
  std::string person = {};
  std::string patient_name = {};
  std::optional<std::uint64_t> payable_fen = {};
  std::vector<std::string> reasons = {};

  FIELDS(ClaimDetails){
      FIELD(claim, "its id"),
      FIELD(outcome, kAnyLength,
            "open, payable, paid, overpaid, set_off, declined, no_payout, ended or not_shown"),
      FIELD(person, kAnyLength, "the end of the ID number; empty if not known"),
      FIELD(patient_name, kAnyLength, "on the bill; empty if not known"),
      OMITTED_FIELD(payable_fen, "the whole payout that stands"),
      FIELD(reasons, kAnyLength, "codes of the last decision: why it waits or pays less"),
  };
};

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
  struct In {
    std::vector<ClaimId> claims = {};
    FIELDS(In){INPUT(claims, "at most 200", .is_required = true)};
  };
  struct Out {
    std::vector<ClaimDetails> claims = {};
    std::string currency = {};
    std::optional<Height> access_height = {};
    FIELDS(Out){
        FIELD(claims, kAnyLength, "in the order of the request"),
        FIELD(currency, kAnyLength, "ISO 4217"),
        OMITTED_FIELD(access_height, "the block that records the accesses"),
    };
  };
};

}  // namespace baolian::node::v1
