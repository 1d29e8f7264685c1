#include "contracts/claims/bill_facts.h"

#include <algorithm>
#include <ranges>

#include "core/text.h"

namespace baolian::contracts {
namespace {

Error unknown_fact(std::string_view name) {
  const auto names = kStatedFacts | std::views::transform(enum_name<BillFact>);
  return fail(Errc::bad_argument, "a bill has no fact \"" + std::string(name) +
                                      "\"; the facts are " + comma_list(names));
}

Error unknown_value(BillFact fact, std::string_view value) {
  return fail(Errc::bad_argument, "the fact " + std::string(enum_name(fact)) + " has no value \"" +
                                      std::string(value) + "\"; its values are " +
                                      comma_list(value_names(fact)));
}

}  // namespace

std::span<const std::string_view> value_names(BillFact fact) {
  static constexpr auto kGrades = std::to_array<std::string_view>({"none", "1", "2", "3"});
  static constexpr auto kAnswers = std::to_array<std::string_view>({"no", "yes"});
  if (fact == BillFact::premium_class) return {};
  if (fact == BillFact::hospital_grade) return kGrades;
  return kAnswers;
}

std::string value_text(const FactValue& one) {
  const auto names = value_names(one.fact);
  return one.value < names.size() ? std::string(names[one.value]) : std::to_string(one.value);
}

Result<FactValue> read_stated_fact(std::string_view name, std::string_view value) {
  const auto fact = enum_from_name<BillFact>(name);
  if (!fact || !std::ranges::contains(kStatedFacts, *fact)) return unknown_fact(name);
  const auto names = value_names(*fact);
  const auto found = std::ranges::find(names, value);
  if (found == names.end()) return unknown_value(*fact, value);
  return FactValue{*fact, static_cast<std::uint8_t>(found - names.begin())};
}

Result<void> check_stated_facts(const FactValues& facts) {
  for (const FactValue& one : facts) {
    const std::string name(enum_name(one.fact));
    if (!std::ranges::contains(kStatedFacts, one.fact)) return unknown_fact(name);
    if (one.value >= value_names(one.fact).size()) return unknown_value(one.fact, value_text(one));
    if (std::ranges::count(facts, one.fact, &FactValue::fact) > 1) {
      return fail(Errc::bad_argument, "the fact " + name + " is stated twice");
    }
  }
  return ok();
}

std::optional<std::uint8_t> find_fact(const FactValues& facts, BillFact fact) {
  const auto found = std::ranges::find(facts, fact, &FactValue::fact);
  return found == facts.end() ? std::nullopt : std::optional(found->value);
}

void set_fact(FactValues& facts, const FactValue& one) {
  std::erase_if(facts, [&](const FactValue& other) { return other.fact == one.fact; });
  facts.insert(std::ranges::upper_bound(facts, one), one);
}

}  // namespace baolian::contracts
