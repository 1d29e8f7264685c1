/// Sentences with placeholders, in Chinese and English.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "contracts/adjudication/explain.h"

namespace baolian::contracts {

/// A sentence in Chinese and English.
struct Words {
  std::string_view zh;
  std::string_view en;
};

/// Engine 5 calls no decision final, because another bill or payer can change it.
inline constexpr Words kReviewWords{
    "您有权要求保险公司的工作人员复核；复核不会减少本案已认定的费用。",
    "You have the right to a review by the insurer's staff; a review never lowers the expense that "
    "was recognized for this bill."};

/// Engine 5: the lines about cause, grant, set-off, paid amount and overpayment.
std::string money_lines(const Product& product, const Decision& decision, Language language);

/// The text that a person wrote for the claimant: the reasons of the ruling and of each refused
/// item, with its line and amount. Empty without a ruling.
std::string said_by_person(const Product& product, const ClaimPayload& payload,
                           const std::optional<Ruling>& ruling, Language language);

/// Replaces each "{}" of the pattern by the next value. Control characters in values become spaces.
std::string filled(std::string_view pattern, std::initializer_list<std::string> values);

}  // namespace baolian::contracts
