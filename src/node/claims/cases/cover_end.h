/// Compares the days of a decided stay with the cover, for an insurer's cases and for previews.
#pragma once

#include <cstdint>
#include <optional>

#include "contracts/adjudication/decision.h"
#include "contracts/policies/state.h"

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

/// Whether the stay began under cover, and the end of that cover cuts its payout. Adjusters then
/// get a case, unless a renewal covers the discharge.
bool is_cut_by_end_of_cover(const contracts::Decision& decision, contracts::CoverBasis basis,
                            const contracts::PolicyState& policy);

}  // namespace baolian::node
