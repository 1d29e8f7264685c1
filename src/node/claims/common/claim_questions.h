/// The program's doubts about a bill as questions, and the ruling that follows from the answers.
#pragma once

#include <array>
#include <string_view>
#include <vector>

#include "contracts/adjudication/rules.h"

namespace baolian::node::desk {

enum class Topic : std::uint8_t { bill = 1, item_class, liability, history };
constexpr auto enum_names(Topic) {
  return std::array<std::string_view, 5>{"", "bill", "item_class", "liability", "history"};
}

/// `accept` leaves the items to the liabilities of the engine.
enum class Choice : std::uint8_t { open = 1, accept, a, b, c, belongs, refuse, yes, no };
constexpr auto enum_names(Choice) {
  return std::array<std::string_view, 10>{"",  "open",    "accept", "A",   "B",
                                          "C", "belongs", "refuse", "yes", "no"};
}

struct Question {
  Topic topic = Topic::bill;
  std::vector<Choice> choices = {Choice::accept};
  std::vector<std::uint16_t> items = {};
  std::uint16_t liability = 0;

  friend bool operator==(const Question&, const Question&) = default;
};

/// All doubts. A decision that asks for papers does not name those that need a person.
std::vector<contracts::DecisionReason> all_doubts(const contracts::DecisionInput& input);

/// At least one question. A ruling of `input` has only facts.
std::vector<Question> questions_about(const contracts::DecisionInput& input);

/// Adds the answers to what the adjuster entered, which takes precedence. Requires: one answer for
/// each question.
contracts::Ruling with_answers(const contracts::DecisionInput& input, contracts::Ruling entered,
                               const std::vector<Question>& questions,
                               const std::vector<Choice>& answers);

/// For each item the liability that takes it under the input's ruling; 0: none.
std::vector<std::uint16_t> liabilities_of_items(const contracts::DecisionInput& input);

}  // namespace baolian::node::desk
