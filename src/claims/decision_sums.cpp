#include "claims/decision_sums.h"

#include "contracts/claims/amounts.h"
#include "crypto/pedersen.h"

namespace baolian::claims {
namespace {

Result<GroupElement> signed_sum_of(const contracts::BalanceOpening& opening) {
  if (opening.amount <= contracts::kAmountMax) return sum_of(opening);
  TRY(const GroupElement blinded, sum_of({0, opening.blinding}));
  TRY(const GroupElement amount, sum_of({0 - opening.amount, {}}));
  return crypto::subtract(blinded, amount);
}

}  // namespace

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

bool opens_signed(const GroupElement& commitment, const contracts::BalanceOpening& opening) {
  const auto computed = signed_sum_of(opening);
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

bool repeats_lines(const contracts::Decision& standing, const contracts::Decision& decision) {
  const auto of_invoices = [](const contracts::Decision& one) {
    auto out = contracts::expense_lines(one);
    std::erase_if(out, [](const contracts::ExpenseLine& line) {
      return line.amount == 0 || line.invoice == contracts::kNoInvoice;
    });
    return out;
  };
  return standing.invoice_payouts == decision.invoice_payouts &&
         of_invoices(standing) == of_invoices(decision);
}

Result<SumsAfter> commit_sums(const contracts::Decision& decision, const SumsBefore& before,
                              const NewBlinding& new_blinding, contracts::ClaimsDecide& content) {
  // Later engines commit to no sums.
  if (decision.engine < contracts::kEngineVersionMax &&
      decision.after.values.size() > contracts::kSettledAccumulatorsMax) {
    return fail(Errc::limit_exceeded,
                "the decision moves more than " +
                    std::to_string(contracts::kSettledAccumulatorsMax) +
                    " sums of the policy year; enter expenses for fewer coverages");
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
    const std::size_t line = out.payouts.size();
    // Another amount under the same blinding factor would show the difference to everyone.
    const bool is_repeated = line < before.repeated.size() &&
                             before.repeated[line].amount == decision.invoice_payouts[i];
    const contracts::BalanceOpening payout{
        decision.invoice_payouts[i], is_repeated ? before.repeated[line].blinding : new_blinding()};
    TRY(const GroupElement committed, crypto::pedersen_commit(payout.amount, payout.blinding));
    content.lines.push_back({tag, committed, balance.sum});
    out.payouts.push_back(payout);
    out.balances.push_back(minus(balance.opening, payout));
    out.total = plus(out.total, payout);
  }
  content.settlement = before.settlement;
  // Also if nothing is kept, to hide that.
  if (content.settlement) {
    out.kept = {decision.payable - decision.granted(), new_blinding()};
    TRY(content.settlement->kept, signed_sum_of(out.kept));
    out.total = plus(out.total, out.kept);
  }
  if (content.settlement &&
      before.has_benefit) {  // also an amount of 0, or it would name a disease
    out.benefit = {decision.benefit(), new_blinding()};
    TRY(content.settlement->benefit,
        crypto::pedersen_commit(out.benefit.amount, out.benefit.blinding));
    out.total = plus(out.total, out.benefit);
  }
  return out;
}

}  // namespace baolian::claims
