/// The arithmetic of a payable decision: its payouts leave the balances of the invoices and join
/// the total of the policy, all as commitments.
#pragma once

#include <functional>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "contracts/claims/decision_operations.h"
#include "contracts/claims/payload.h"

namespace baolian::claims {

/// A Pedersen commitment of the chain with what opens it.
struct OpenedSum {
  GroupElement sum;
  contracts::BalanceOpening opening;
};

/// The commitment that has this opening. The blinding factor may be 0: another insurer can choose
/// its own so that those of a sum cancel out.
Result<GroupElement> sum_of(const contracts::BalanceOpening& opening);
bool opens(const GroupElement& commitment, const contracts::BalanceOpening& opening);
/// For Settlement::kept under Rules::replays_years, and for nothing else: the amount is a two's
/// complement, so plus() and minus() work on it. False beyond kAmountMax in either direction.
bool opens_signed(const GroupElement& commitment, const contracts::BalanceOpening& opening);
/// Openings of the sum and of the difference of two commitments. minus() requires a >= b.
contracts::BalanceOpening plus(const contracts::BalanceOpening& a,
                               const contracts::BalanceOpening& b);
contracts::BalanceOpening minus(const contracts::BalanceOpening& a,
                                const contracts::BalanceOpening& b);

/// The policy's total after the decision. Returns: Errc::bad_group_element.
Result<GroupElement> total_after(const contracts::ClaimsDecide& content);

/// Whether the line's payout leaves this balance.
bool leaves(const contracts::PayoutLine& line, const GroupElement& balance);

/// What a decision builds on. If one of these commitments changes, the chain refuses the decision.
struct SumsBefore {
  std::vector<std::pair<InvoiceTag, OpenedSum>> invoices;  ///< in the order of the bill
  OpenedSum total;
  /// Without `kept` and `benefit`. None beside a final payout, which the sums above then include.
  std::optional<contracts::Settlement> settlement{};
  bool has_benefit = false;  ///< the product has a fixed benefit
  /// The standing lines' openings, if the decision repeats them; by ascending tag.
  std::vector<contracts::BalanceOpening> repeated{};
};

/// Whether a decision on the same version of the bill has the same expenses and grants by invoice.
bool repeats_lines(const contracts::Decision& standing, const contracts::Decision& decision);

/// What opens the new commitments.
struct SumsAfter {
  std::vector<contracts::BalanceOpening> payouts;   ///< for each of ClaimsDecide::lines
  std::vector<contracts::BalanceOpening> balances;  ///< the same
  contracts::BalanceOpening total;
  contracts::BalanceOpening kept{};
  contracts::BalanceOpening benefit{};
};

using NewBlinding = std::function<crypto::Scalar()>;

/// Fills `withheld`, `lines`, `total_before` and `settlement` of the operation.
/// Requires: the engine computed the decision from these openings. Returns: Errc::limit_exceeded.
Result<SumsAfter> commit_sums(const contracts::Decision& decision, const SumsBefore& before,
                              const NewBlinding& new_blinding, contracts::ClaimsDecide& content);

}  // namespace baolian::claims
