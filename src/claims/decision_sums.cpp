#include "claims/decision_sums.h"

#include "crypto/commitment.h"
#include "crypto/pedersen.h"

namespace baolian::claims {

Result<GroupElement> sum_of(const contracts::BalanceOpening& opening) {
  if (!opening.blinding.is_zero()) return crypto::pedersen_commit(opening.amount, opening.blinding);
  if (opening.amount == 0) return GroupElement{};
  crypto::Scalar one;
  one.bytes[0] = 1;
  TRY(const GroupElement shifted, crypto::pedersen_commit(opening.amount, one));
  return crypto::subtract(shifted, crypto::pedersen_h());
}

bool opens(const GroupElement& commitment, const contracts::BalanceOpening& opening) {
  const auto computed = sum_of(opening);
  return computed && *computed == commitment;
}

contracts::BalanceOpening plus(const contracts::BalanceOpening& a,
                               const contracts::BalanceOpening& b) {
  return {a.amount + b.amount, crypto::add(a.blinding, b.blinding)};
}

contracts::BalanceOpening minus(const contracts::BalanceOpening& a,
                                const contracts::BalanceOpening& b) {
  return {a.amount - b.amount, crypto::subtract(a.blinding, b.blinding)};
}

Result<GroupElement> total_after(const contracts::ClaimsDecide& content) {
  GroupElement out = content.total_before;
  for (const contracts::PayoutLine& line : content.lines) {
    TRY(out, crypto::add(out, line.payout));
  }
  if (!content.settlement) return out;
  TRY(out, crypto::add(out, content.settlement->benefit));
  return crypto::add(out, content.settlement->kept);
}

bool leaves(const contracts::PayoutLine& line, const GroupElement& balance) {
  const auto after = crypto::subtract(line.balance_before, line.payout);
  return after && *after == balance;
}

Result<SumsAfter> commit_sums(const contracts::Decision& decision, const SumsBefore& before,
                              const Randomness& random, contracts::ClaimsDecide& content) {
  const std::uint32_t sums_max =
      decision.engine < 4 ? contracts::kAccumulatorsMax : contracts::kSettledAccumulatorsMax;
  if (decision.after.values.size() > sums_max) {
    return fail(Errc::limit_exceeded,
                "the decision moves more than " + std::to_string(sums_max) +
                    " sums of the policy year; enter expenses for fewer liabilities");
  }
  SumsAfter out;
  out.total = before.total.opening;
  content.withheld = decision.withheld;
  content.total_before = before.total.sum;
  std::multimap<InvoiceTag, std::size_t> by_tag;
  for (std::size_t i = 0; i < before.invoices.size(); ++i)
    by_tag.emplace(before.invoices[i].first, i);
  for (const auto& [tag, i] : by_tag) {
    const OpenedSum& balance = before.invoices[i].second;
    const contracts::BalanceOpening payout{decision.invoice_payouts[i], random.blinding()};
    TRY(const GroupElement committed, crypto::pedersen_commit(payout.amount, payout.blinding));
    content.lines.push_back({tag, committed, balance.sum});
    out.payouts.push_back(payout);
    out.balances.push_back(minus(balance.opening, payout));
    out.total = plus(out.total, payout);
  }
  content.settlement = before.settlement;
  if (content.settlement && decision.replacement) {  // also if nothing is kept, to hide that
    out.kept = {decision.kept(), random.blinding()};
    TRY(content.settlement->kept, crypto::pedersen_commit(out.kept.amount, out.kept.blinding));
    out.total = plus(out.total, out.kept);
  }
  if (content.settlement &&
      before.has_benefit) {  // also an amount of 0, or it would name a disease
    out.benefit = {decision.benefit(), random.blinding()};
    TRY(content.settlement->benefit,
        crypto::pedersen_commit(out.benefit.amount, out.benefit.blinding));
    out.total = plus(out.total, out.benefit);
  }
  for (const auto& value : decision.after.values) {
    const auto stood = before.accumulators.find(value.id);
    const contracts::AccumulatorAmount after{{}, before.policy, value.id, value.amount};
    const Salt& salt = out.accumulator_salts.emplace_back(random.salt());
    content.accumulators.push_back(
        {value.id, stood != before.accumulators.end() ? stood->second : Commitment{},
         crypto::commit(crypto::domain::kAccumulator, salt, encode(after))});
  }
  return out;
}

}  // namespace baolian::claims
