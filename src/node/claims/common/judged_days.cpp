#include "node/claims/common/judged_days.h"

#include <algorithm>
#include <string_view>

#include "contracts/adjudication/rules.h"

namespace baolian::node {

std::optional<JudgedDays> judged_days(const contracts::Decision& decision,
                                      contracts::CoverBasis basis, std::uint32_t cover_from) {
  constexpr std::uint16_t kRuleOfDates = 2;
  const auto& trace = decision.trace;
  const auto step = std::ranges::find(trace, kRuleOfDates, &contracts::TraceStep::rule);
  if (step == trace.end()) return std::nullopt;
  const auto day = [&](std::string_view name) { return contracts::traced(*step, name); };
  const std::uint64_t admitted = day("admitted_day").value_or(0);
  const std::uint64_t discharged = day("discharged_day").value_or(0);
  return JudgedDays{admitted,
                    basis == contracts::CoverBasis::discharge ? discharged : admitted,
                    basis == contracts::CoverBasis::admission ? admitted : discharged,
                    day("cover_to_day").value_or(0),
                    day("unbroken_from_day").value_or(cover_from),
                    discharged};
}

bool ends_in_stay(const ledger::StateReader& state, const contracts::Product& product,
                  const contracts::PolicyState& policy, const Policies& of_product,
                  const contracts::Decision& decision) {
  using contracts::CoverBasis;
  const auto days = judged_days(decision, product.cover_basis, policy.from_day);
  if (!days || !policy.holds_its_days() || days->admitted > policy.to_day ||
      days->cover_to >= days->last)
    return false;
  // Terms that count each item by its day foresee a stay that outlasts the agreed cover.
  if (product.cover_basis == CoverBasis::item_date && policy.life.ended_at == TimeMs{})
    return false;
  const auto pays_instead = [&](const auto& one) {
    const contracts::PolicyState& next = one.second;
    const auto terms = contracts::find_product(state, next.product, next.product_version);
    return next.holds_its_days() && next.from_day <= days->last && days->last <= next.to_day &&
           terms && terms->cover_basis != CoverBasis::admission;
  };
  return std::ranges::count(decision.reasons, contracts::ReasonCode::outside_cover,
                            &contracts::DecisionReason::code) > 0 &&
         std::ranges::none_of(of_product, pays_instead);
}

}  // namespace baolian::node
