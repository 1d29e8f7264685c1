#include "node/claims/cases/cover_end.h"

#include <algorithm>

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

bool is_cut_by_end_of_cover(const contracts::Decision& decision, contracts::CoverBasis basis,
                            const contracts::PolicyState& policy) {
  const std::optional<JudgedDays> days = judged_days(decision, basis, policy.from_day);
  if (!days || !policy.holds_its_days() || days->admitted > policy.to_day) return false;
  // Terms that count each item by its day foresee a stay that outlasts the agreed cover.
  const bool is_foreseen =
      basis == contracts::CoverBasis::item_date && policy.life.ended_at == TimeMs{};
  return !is_foreseen && days->cover_to < days->last &&
         std::ranges::count(decision.reasons, contracts::ReasonCode::outside_cover,
                            &contracts::DecisionReason::code) > 0;
}

}  // namespace baolian::node
