/// Explains a decision in plain language to the person whose claim it is. The text is generated
/// from the decision, so its wording may change without changing the decision.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "contracts/adjudication/decision.h"

namespace baolian::contracts {

enum class Language : std::uint8_t { zh = 1, en = 2 };
constexpr auto enum_names(Language) { return std::array<std::string_view, 3>{"", "zh", "en"}; }

/// A longer explanation is cut and says so.
inline constexpr std::size_t kExplanationBytesMax = std::size_t{1024} * 1024;

/// The explanation as lines of UTF-8, each with a final newline: the outcome, the reasons with
/// their numbers, what the person can do, and the computation of the payout. Amounts have the form
/// of money_text().
///
/// The text names no person, but it contains amounts, item names and diagnosis codes. Show it only
/// to the claimant and to those who may read the bill; never log it.
///
/// Requires: `decision` was made for this product and payload. `paid_before`: sum of the claim's
/// earlier decisions.
std::string explain(const Product& product, const ClaimPayload& payload, const Decision& decision,
                    Language language, std::string_view person_said = {},
                    std::uint64_t paid_before = 0);

/// The explanation of a decision with the cause `money`, which needs no bill.
std::string explain_money(const Product& product, const GrantFacts& grant, const Decision& decision,
                          Language language);

/// The outcome in a few words, without amounts: "papers are missing", "需要补充材料".
std::string outcome_text(Outcome outcome, Language language);

/// One reason as a sentence without its final full stop. `is_decided`: whether the decision is
/// final, which changes some sentences.
std::string reason_text(const Product& product, const ClaimPayload& payload,
                        const DecisionReason& reason, Language language, bool is_decided = false);

/// The same without the bill and the product, so that an item or diagnosis is only "…".
std::string reason_text(ReasonCode code, Language language);

/// "3,112.90 CNY"; in Chinese "3,112.90 元" for CNY.
std::string money_text(const Product& product, std::uint64_t minor, Language language);

}  // namespace baolian::contracts
