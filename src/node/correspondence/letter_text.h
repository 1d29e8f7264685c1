/// Text of the letter about a decision. Clerks of the insurer, the hospital or the bureau hand it
/// over at a counter, or a delivery program sends it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/explain.h"
#include "core/ids.h"
#include "node/correspondence/service_counters.h"

namespace baolian::node {

struct LetterFacts {
  ClaimId claim;
  std::string person;                      ///< person id; the letter shows only its last characters
  std::string insurer;                     ///< public name
  std::uint32_t day = 0;                   ///< civil day of the decision
  std::optional<std::uint32_t> paper_day;  ///< last day for papers; nullopt: decided
  std::size_t earlier_decisions = 0;
  std::uint64_t review_ms = 0;  ///< time limit of a review by persons
  ServiceCounters counters;
};

/// The numbers below `number` whose decisions are final. The others were questions.
std::vector<std::uint16_t> decisions_before(const ledger::StateReader& state, const ClaimId& claim,
                                            std::uint16_t number);

/// `explanation` is the result of contracts::explain() in the same language. The text is UTF-8.
/// Each line ends with a newline; there are no other control characters.
std::string letter_text(const LetterFacts& facts, std::string_view explanation,
                        contracts::Language language);

}  // namespace baolian::node
