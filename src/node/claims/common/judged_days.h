/// What a decision says about the days of its stay and of its cover.
#pragma once

#include <cstdint>
#include <optional>

#include "node/claims/common/term_facts.h"

namespace baolian::node {

/// The days on which a payout rests. They come from the decision's trace, because a review of an
/// unchanged bill repeats the lines that were computed for earlier days of cover.
struct JudgedDays {
  std::uint64_t admitted = 0;
  std::uint64_t first = 0;  ///< of those that the cover basis looks at
  std::uint64_t last = 0;
  std::uint64_t cover_to = 0;
  std::uint64_t unbroken_from = 0;
  std::uint64_t discharged = 0;
};

/// nullopt: the bill is reversed or declined, so its days played no part.
std::optional<JudgedDays> judged_days(const contracts::Decision& decision,
                                      contracts::CoverBasis basis, std::uint32_t cover_from);

/// Whether the end of cover cuts the payout of a stay that began under cover, so that adjusters get
/// a case. The insurer asks it of a decision, the counter of a preview. `of_product`: the person's
/// policies of the product.
bool ends_in_stay(const ledger::StateReader& state, const contracts::Product& product,
                  const contracts::PolicyState& policy, const Policies& of_product,
                  const contracts::Decision& decision);

}  // namespace baolian::node
