#include "claims/decision_sums.h"

#include "crypto/commitment.h"
#include "crypto/pedersen.h"

namespace baolian::claims {

bool opens(const GroupElement& commitment, const contracts::BalanceOpening& opening) {
  const auto computed = crypto::pedersen_commit(opening.amount, opening.blinding);
  return computed && *computed == commitment;
}

bool leaves(const contracts::PayoutLine& line, const GroupElement& balance) {
  const auto after = crypto::subtract(line.balance_before, line.payout);
  return after && *after == balance;
}

Result<SumsAfter> commit_sums(const contracts::Decision& decision, const SumsBefore& before,
                              const Randomness& random, contracts::ClaimsDecide& content) {
  if (decision.after.values.size() > contracts::kAccumulatorsMax) {
    return fail(Errc::limit_exceeded,
                "the decision moves more than 16 sums of the policy year; enter expenses for fewer "
                "liabilities");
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
    out.balances.push_back({balance.opening.amount - payout.amount,
                            crypto::subtract(balance.opening.blinding, payout.blinding)});
    out.total = {out.total.amount + payout.amount,
                 crypto::add(out.total.blinding, payout.blinding)};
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
