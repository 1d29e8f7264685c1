/// Reads what the month end counts from the chain and the local store. All functions return the
/// errors of LocalStore::get().
#pragma once

#include <functional>
#include <mutex>

#include "node/claims/common/journal.h"
#include "node/insurance/finance/figures.h"

namespace baolian::node::finance {

/// Told how far a step of v1::MonthEndProgress is. Its error ends the work.
using Step = std::function<Result<void>(const char* step, std::size_t done, std::size_t of)>;

TimeMs end_of(const Services& services, std::uint32_t month);

/// Calls `visit` with the place of each entry that the journal has in this month.
Result<void> for_each_booking(const Services& services, std::uint32_t month,
                              const std::function<Result<void>(TimeMs, const JournalKey&)>& visit);
/// What an entry of a claim pays out.
std::int64_t paid_out(const JournalEntry& entry);

/// Reads each decision once, for the claim and for the check of the month's sum.
class ClaimReader {
 public:
  ClaimReader(const Services& services, const PublicContents& contents, std::uint32_t month)
      : services_(services), contents_(contents), month_(month) {}

  /// Without the decisions of later months. Safe for concurrent use.
  Result<ClaimHistory> history(const ClaimId& id, const contracts::ClaimState& claim, Cell cell);
  /// At the month's end. A waiting claim counts with what it adds to its policy year then, and has
  /// no amount if that year does not open. Returns: Errc::busy if the year has just changed.
  Result<Position> position(const ClaimId& id, const PolicyId& policy, ClaimHistory claim);
  /// What the decisions that were countersigned in the month add to the product's payouts.
  /// nullopt: they do not open the chain's commitment.
  std::optional<std::int64_t> countersigned(const ProductId& product) const;

 private:
  Result<void> add_payout(const ClaimId& id, const contracts::ClaimState& claim,
                          std::uint16_t number, ClaimHistory& out);
  Result<std::int64_t> rise_by(const ClaimId& id, const PolicyId& policy);

  const Services& services_;
  const PublicContents& contents_;
  const std::uint32_t month_;
  std::mutex mutex_;  ///< of the two maps
  std::map<Commitment, contracts::BalanceOpening> opened_;
  std::map<contracts::AccountId, TimeMs> settled_;
};

/// For each month from `first` to `last`, by the policies as they stood at its end. Reads all
/// policies once. Returns also: Errc::not_found without the terms of a product.
Result<std::vector<EarnedPremiums>> earned_premiums(const Services& services,
                                                    const PublicContents& contents,
                                                    std::uint32_t first, std::uint32_t last,
                                                    const Step& step);

}  // namespace baolian::node::finance
