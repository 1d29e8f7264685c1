/// What an adjuster is told of the doubts that the node has besides those of the engine. The
/// sentences have no fact of another bill, so showing them is no access to it.
#pragma once

#include <string>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "node/claims/insurer/duplicates/duplicate_check.h"

namespace baolian::node {

/// The amount that adjusters judge. A set-off must not hide a large grant.
inline std::uint64_t amount_to_approve(const contracts::Decision& decision) {
  return decision.engine >= 5 ? decision.granted() : decision.payable;
}

struct BillDoubt {
  std::string code;
  std::string text_zh;
  std::string text_en;
};

BillDoubt death_doubt();
BillDoubt withdrawn_death_doubt();
std::vector<BillDoubt> duplicate_doubts(const Comparison& comparison);

/// What the engine cannot read, if it changes what the ruling of `input` pays: a self-pay
/// part, and a diagnosis that cannot be compared with the terms. Requires: `input` has a ruling.
std::vector<BillDoubt> reading_doubts(const contracts::DecisionInput& input);

/// A ruling settles all doubts of the engine. These are the ones for which it has no entry,
/// although an entry changes the result. Requires: `input` has a ruling.
std::vector<BillDoubt> missing_entry_doubts(const contracts::DecisionInput& input);

/// The ruling on which a claim's standing decision rests.
struct EarlierRuling {
  contracts::Ruling ruling;
  std::vector<std::optional<std::uint16_t>> places{};  ///< from item_places(); empty if unknown
};

/// Engine 5: what the ruling of `input` drops of the standing decision, and what it assumes about
/// earlier payers. Requires: `input` has a ruling.
std::vector<BillDoubt> ruling_doubts(const contracts::DecisionInput& input,
                                     const std::optional<EarlierRuling>& earlier);

}  // namespace baolian::node
