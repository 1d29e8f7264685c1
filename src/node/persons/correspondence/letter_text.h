/// Text of the letter about a decision. Clerks of the insurer, the hospital or the bureau hand it
/// over at a counter, or a delivery program sends it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/explain.h"
#include "contracts/claims/decision_operations.h"
#include "core/ids.h"
#include "node/persons/correspondence/service_counters.h"

namespace baolian::node {

/// How the difference of a decision reaches the person.
enum class MoneyWay : std::uint8_t { none, bank, counter, hospital, heir };
MoneyWay way_of_money(const contracts::Decision& decision, contracts::PayeeKind payee,
                      const contracts::SettlementFacts& facts, std::uint32_t bill_version);

/// Whether a decision pays.
enum class Conclusion : std::uint8_t { open, pays, pays_less, pays_no_more, set_off, pays_nothing };
Conclusion conclusion_of(const contracts::Decision& decision);

struct LetterFacts {
  ClaimId claim;
  std::string person;                      ///< person id; the letter shows only its last characters
  std::string insurer;                     ///< public name
  std::uint32_t day = 0;                   ///< civil day of the decision
  std::optional<std::uint32_t> paper_day;  ///< last day for papers; nullopt: decided
  std::size_t earlier_decisions = 0;
  std::uint64_t review_ms = 0;  ///< time limit of a review by persons
  ServiceCounters counters;
  std::optional<MoneyWay> money;      ///< nullopt: no other decision can replace this one
  std::optional<std::string> time{};  ///< in place of `day`, to order the letters of one day
  std::string name{};                 ///< of the person; may be empty
  std::string telephone{};            ///< of the insurer; may be empty
  Conclusion conclusion = Conclusion::open;
  std::optional<Commitment> decision{};    ///< as on the chain; nullopt in a preview
  bool is_wrong_person = false;            ///< the stay was another patient's
  std::optional<std::string> refund{};     ///< what that person has repaid beyond bank payments
  std::optional<std::string> cancelled{};  ///< the sum of wrongly booked repayments
  std::optional<std::string> left_with_hospital{};  ///< of a wrong person's overpayment
};

/// The numbers below `number` whose decisions are final. The others were questions.
std::vector<std::uint16_t> decisions_before(const ledger::StateReader& state, const ClaimId& claim,
                                            std::uint16_t number);

/// `explanation` is the result of contracts::explain() in the same language. The text is UTF-8.
/// Each line ends with a newline; there are no other control characters.
std::string letter_text(const LetterFacts& facts, std::string_view explanation,
                        contracts::Language language);

}  // namespace baolian::node
