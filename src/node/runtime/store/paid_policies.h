/// The policies that the chain has counted for a day, until the insurer has reported that day.
#pragma once

#include <utility>
#include <vector>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// Those of one operation.
struct PaidPolicies {
  Version<1> version;
  std::vector<PolicyId> policies;

  FIELDS(PaidPolicies){FIELD(policies, at_most(1'000), "of one version of a product")};
};

/// The product's version in the upper half, the civil day in the lower one.
using VersionAndDay = Number<struct VersionAndDayTag>;
using ProductDay = std::pair<ProductId, VersionAndDay>;

/// By day and first policy, so an operation that is read twice has one row.
inline constexpr Table<std::pair<ProductDay, PolicyId>, PaidPolicies> kPaidPolicies{
    170, "paid_policies", TableClass::work};

}  // namespace baolian::node
