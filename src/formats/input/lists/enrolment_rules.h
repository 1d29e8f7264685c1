/// The rules for one line of an enrolment. The check of a list and the insurer's node use the same
/// ones, so that a node refuses only for what it alone knows.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/adjudication/product.h"
#include "formats/fhir/person_number.h"

namespace baolian::input {

enum class LineCode : std::uint8_t {
  none,
  // Remarks on lines that are not refused.
  repeated,
  already,
  needs_guardian,
  waits_for_debit,
  // Reasons for a refusal.
  unreadable,
  above_heading,
  shifted,
  no_number,
  wrong_number,
  rounded,
  ends_in_zeros,
  two_names,
  leaves,
  wrong_birth,
  not_born,
  wrong_amount,
  wrong_day,
  two_meanings,
  unknown_class,
  wrong_class,
  class_needed,
  wrong_guardian,
  wrong_payer,
  wrong_source,
  no_premium,
  wrong_cover,
  outside_product,
  past,
  ended,
  overlaps,
  too_many_policies,
  died,
  unknown_change,
  other_last_day,
  year_continues,
  after_policy_year,
  other_change,
  other_status,
  contrary_title,
  note_in_name,
  not_in_money,
  not_paid,
  no_birth,
  wrong_family,
  other_family_year,
  other,  ///< its detail is the whole reason
};
std::string_view code_name(LineCode code);
/// LineCode::unreadable for an unknown name.
LineCode code_of_name(std::string_view name);

/// What is said about a line. It contains no cell of it.
struct LineNote {
  LineCode code = LineCode::none;
  std::string detail{};        ///< English
  std::size_t other_line = 0;  ///< of the same person

  explicit operator bool() const { return code != LineCode::none; }
  std::string reason() const;
  std::string reason_zh() const;
};

/// What a product's version allows.
struct EnrolmentTerms {
  std::vector<contracts::ProductClass> classes = contracts::Product().classes();
  std::vector<contracts::PremiumSource> sources{};
  std::uint32_t from_day = 0;  ///< the days on which a cover may begin
  std::uint32_t to_day = 0;
  unsigned minor_digits = 2;
  std::uint32_t earliest_day = 0;  ///< today, if cover in the past is refused

  static EnrolmentTerms of(const contracts::Product& product);
  bool allows(contracts::PremiumSource source) const;
  LineNote check_days(std::uint32_t from, std::uint32_t to) const;
  LineNote check_source(contracts::PremiumSource source,
                        const contracts::ProductClass& premium_class) const;
  /// The class with this id or name; for an empty text the only one that fits the age. Sets `note`
  /// and returns nullptr if there is none.
  const contracts::ProductClass* choose_class(std::string_view named, std::optional<int> age,
                                              LineNote& note) const;
};

/// Days since 1970-01-01; nullopt if the number has no date of birth.
std::optional<std::int32_t> birth_day(const fhir::PersonNumber& person);
/// Completed years; negative before the birth.
std::optional<int> age_on(std::optional<std::int32_t> birth, std::uint32_t day);
inline bool is_under_18(std::optional<std::int32_t> birth, std::uint32_t day) {
  return age_on(birth, day).value_or(18) < 18;
}

}  // namespace baolian::input
