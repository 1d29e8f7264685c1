/// The facts of a bill on which the terms of a product can depend (docs/spec/products.md).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"

namespace baolian::contracts {

enum class BillFact : std::uint8_t {
  settled = 1,     ///< basic insurance settled the bill, even if it paid 0
  basic_paid = 2,  ///< computed: its pool paid more than 0
  hospital_grade = 3,
  away = 4,      ///< 异地
  referral = 5,  ///< 转诊, 备案
  emergency = 6,
  premium_class = 7,  ///< of the policy
};
constexpr auto enum_names(BillFact) {
  return std::to_array<std::string_view>(
      {"", "settled", "basic_paid", "hospital_grade", "away", "referral", "emergency", "class"});
}

/// Those that a bill states or an adjuster enters.
inline constexpr std::array kStatedFacts{BillFact::settled, BillFact::hospital_grade,
                                         BillFact::away, BillFact::referral, BillFact::emergency};

struct FactValue {
  static constexpr std::uint8_t kNo = 0;
  static constexpr std::uint8_t kYes = 1;

  BillFact fact{BillFact::settled};
  std::uint8_t value = 0;

  friend auto operator<=>(const FactValue&, const FactValue&) = default;
  FIELDS(FactValue){
      FIELD(fact, "which one"),
      FIELD(value, "0 = no or none, 1 = yes; a grade; the id of a class"),
  };
};

/// Ascending, with one value for each fact that is known.
using FactValues = std::vector<FactValue>;

/// The names of a fact's values, in the order of their numbers. Empty for the class.
std::span<const std::string_view> value_names(BillFact fact);
/// "yes", "3", "none"; a class by its id.
std::string value_text(const FactValue& one);

/// Reads one of kStatedFacts. Returns: Errc::bad_argument, which lists what is allowed.
Result<FactValue> read_stated_fact(std::string_view name, std::string_view value);
/// Returns: Errc::bad_argument, unless each is a value of one of kStatedFacts, and stated once.
Result<void> check_stated_facts(const FactValues& facts);

std::optional<std::uint8_t> find_fact(const FactValues& facts, BillFact fact);
/// Adds the fact, or replaces its value.
void set_fact(FactValues& facts, const FactValue& one);

}  // namespace baolian::contracts
