/// Which ordinary visits a hospital reports. Most patients have no cover for visits, so theirs stay
/// off the chain (docs/spec/bills.md).
#pragma once

#include <functional>
#include <optional>

#include "contracts/policies/state.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// The reported stays that are ordinary visits. The chain does not tell them from special ones.
inline constexpr Table<EncounterId, Mark> kOrdinaryVisits{262, "ordinary_visits", TableClass::work};

enum class VisitCover : std::uint8_t {
  reported,         ///< it has cover, or this rule does not concern the bill
  unknown,          ///< this node lacks a block, a pseudonym or a product's content
  consent_missing,  ///< for each policy that covers visits
  none,
};

constexpr bool is_not_covered(VisitCover cover) { return cover >= VisitCover::consent_missing; }
/// For the sender of the bill. Requires: is_not_covered().
std::string not_covered_text(VisitCover cover);
Error refuse_not_covered(VisitCover cover);

/// All members outlive this object.
struct VisitCovers {
  const Services& services;
  const PublicContents& contents;
  std::function<bool()> has_caught_up;

  /// For the policy's class; nullopt while the product's content is on its way.
  std::optional<bool> of_policy(const contracts::PolicyState& policy) const;
  /// `has_all_keys`: this node can compute the person's pseudonym at each insurer.
  VisitCover of_visit(const UnfiledEncounter& visit, bool has_all_keys) const;
};

}  // namespace baolian::node
