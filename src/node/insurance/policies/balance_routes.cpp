/// Opening balances: what persons had used up before their claims came to the chain.
#include <algorithm>
#include <map>

#include "crypto/commitment.h"
#include "crypto/pedersen.h"
#include "node/insurance/policies/life_requests.h"
#include "node/insurance/policies/life_routes.h"
#include "node/persons/consents/consent_request.h"

namespace baolian::node {
namespace {

constexpr std::size_t kBalanceLinesMax = 200;
constexpr std::uint64_t kBalanceAmountMax = 1ULL << 44;

/// Sums without a liability are those of bills. That is no guess if the first liability is the
/// only one, or the only one under which the engine pays.
Result<void> check_default_liability(const contracts::Product& product) {
  const auto& all = product.liabilities;
  const auto is_by_engine = [](const contracts::Liability& one) {
    return one.decider == contracts::Decider::engine;
  };
  if (all.size() == 1 || (is_by_engine(all.front()) && !all.front().terms.benefit &&
                          std::ranges::count_if(all, is_by_engine) == 1)) {
    return ok();
  }
  std::string names;
  for (const contracts::Liability& one : all) {
    names.append(names.empty() ? "" : ", ")
        .append(std::to_string(one.id))
        .append(" ")
        .append(one.name.zh);
  }
  return api::bad_body(
      "name the coverage of these sums by its number, in a column liability (责任): " + names);
}

/// Adds the sums of one liability, as its decisions would have booked them. What the tiers have
/// granted is left out: the engine then takes it from the expense.
Result<std::uint16_t> add_opening_sums(const contracts::Product& product, const v1::SumsInput& item,
                                       std::map<std::uint16_t, std::uint64_t>& sums) {
  if (!item.liability) TRY(check_default_liability(product));
  TRY(const std::uint64_t number,
      v1::number_or(item.liability, "liability", product.liabilities.front().id, 1, UINT16_MAX));
  const auto* const liability = product.find_liability(static_cast<std::uint32_t>(number));
  if (liability == nullptr) return api::bad_body("the product has no such coverage");
  TRY(const std::uint64_t expense,
      v1::number_or(item.expense_fen, "expense_fen", 0, 0, kBalanceAmountMax));
  TRY(const std::uint64_t earlier,
      v1::number_or(item.pre_existing_fen, "pre_existing_fen", 0, 0, kBalanceAmountMax));
  TRY(const std::uint64_t paid, v1::number_or(item.paid_fen, "paid_fen", 0, 0, kBalanceAmountMax));
  if (expense > 0 && liability->terms.benefit) {
    return api::bad_body(
        "this coverage pays a fixed sum and counts no expense; write 0, or name another "
        "liability");
  }
  if (earlier > expense) return api::bad_body("the pre-existing part is above the expense");
  if (paid > liability->limit) return api::bad_body("the payout is above the coverage's limit");
  if (paid > expense && !liability->terms.benefit) {
    return api::bad_body("the payout is above the expense; are the columns exchanged?");
  }
  if (!sums.emplace(contracts::liability_accumulator(liability->id), paid).second) {
    return api::bad_body("a coverage of this person is named twice");
  }
  const auto* const group = product.find_group(liability->group);
  if (!liability->terms.benefit && group != nullptr &&
      group->scope != contracts::DeductibleScope::claim) {
    sums[contracts::group_accumulator(group->id)] += expense;
    if (earlier > 0) {
      if (group->pre_existing_tiers.empty()) {
        return api::bad_body("this coverage has no tiers for pre-existing diseases");
      }
      sums[contracts::pre_existing_accumulator(group->id)] += earlier;
    }
  }
  return liability->id;
}

Result<OpenedBalance> read_balance(const ApiCall& call, const ChosenPolicy& policy,
                                   const std::vector<v1::SumsInput>& items) {
  TRY(const contracts::Product product,
      terms_of_policy(call.services, call.node.contents, policy.state));
  if (items.empty() || product.liabilities.empty()) return api::bad_body("it has no sums");
  for (const contracts::Sublimit& one : product.sublimits) {
    if (one.per != contracts::SublimitPeriod::year || one.follows_from_payouts()) continue;
    return api::bad_body(
        "the product has a yearly sublimit that counts bills or has a condition, and sums do not "
        "tell how much of it is used");
  }
  std::map<std::uint16_t, std::uint64_t> sums;
  OpenedBalance out{{0, crypto::new_blinding()}, {}};
  for (const v1::SumsInput& item : items) {
    TRY(const std::uint16_t liability, add_opening_sums(product, item, sums));
    out.total.amount += sums.at(contracts::liability_accumulator(liability));
  }
  if (out.total.amount > product.total_limit) {
    return api::bad_body("the payouts are above the product's total limit");
  }
  if (sums.size() > contracts::kSettledAccumulatorsMax) return api::bad_body("too many sums");
  for (const auto& [id, amount] : sums) out.sums.push_back({id, amount, crypto::new_salt()});
  return out;
}

Result<v1::PrepareBalances::Out> prepare_balances(const ApiCall& call,
                                                  const v1::PrepareBalances::In& in) {
  const Services& services = call.services;
  TRY(require_policy_life(services));
  TRY(const RequestId id, api::request_id(call, call.body));
  const auto judge = [&](const PolicyId& policy,
                         const contracts::PolicyState& state) -> Result<bool> {
    if (!state.holds_its_days()) return api::bad_body("the policy never began");
    // Last year's policy of the person is not what a list means.
    const std::uint32_t today = api::civil_today(services);
    if (state.to_day < today) return api::bad_body("the cover is over");
    TRY(check_year_is_unused(services, policy));
    if (!services.state().read(contracts::keys::policy_total(policy))) return true;
    return api::bad_body("the policy has balances or a decision already");
  };
  TRY(PolicyChoice choice,
      choose_policies(call, {in.product.value_or(""), named_in(in.lines), in.period},
                      kBalanceLinesMax, /*takes_several=*/false, judge));
  TRY(refuse_without_forms(services, choice));
  contracts::PoliciesSetBalances content;
  OfficerPapers papers;
  for (const ChosenPolicy& one : choice.policies) {
    auto opened = read_balance(call, one, in.lines[one.index].sums);
    if (!opened) {
      choice.refuse(one.index, opened.error());
      continue;
    }
    TRY(content.lines.emplace_back(), commit_balance(one.id, *opened));
    papers.balances.push_back(*std::move(opened));
  }
  if (content.lines.empty()) return v1::PreparedChange{.changed = unwritten_change(choice)};
  return for_officer(call, contracts::make_operation(content, id), std::move(papers), choice);
}

}  // namespace

std::vector<ApiRoute> policy_balance_routes() {
  return {v1::route<v1::PrepareBalances>(prepare_balances)};
}

}  // namespace baolian::node
