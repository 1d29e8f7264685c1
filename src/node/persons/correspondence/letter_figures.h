/// The amounts of a letter as numbers, for a page that shows them as a table.
#pragma once

#include "node/persons/correspondence/letter_messages.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Sent in place of a LetterQuestion.
struct FiguresQuestion {
  Version<2> version;
  LetterQuestion letter;

  FIELDS(FiguresQuestion){FIELD(letter, "whose amounts are asked for")};
};

/// The other amounts add up to `billed`.
struct LetterFigures {
  Version<1> version;
  std::uint64_t billed = 0;
  std::uint64_t paid_by_others = 0;
  std::uint64_t not_covered = 0;
  std::uint64_t own_share = 0;
  std::uint64_t not_paid = 0;
  std::uint64_t payable = 0;

  FIELDS(LetterFigures){
      FIELD(billed, "total of the bill"),
      FIELD(paid_by_others, "by basic insurance and other policies"),
      FIELD(not_covered, "items outside of the product"),
      FIELD(own_share, "deductible and the person's share"),
      FIELD(not_paid, "for another reason, which the letter names"),
      FIELD(payable, "by this decision and earlier ones of the claim"),
  };
};

/// At the insurer. Requires: the access is recorded. Returns: Errc::not_found unless the decision
/// is payable and keeps nothing.
Result<LetterFigures> figures_of(const Services& services, const ClaimId& claim,
                                 std::uint16_t number);
/// What the decisions up to this one pay together; nullopt if there is none, or if this node lacks
/// the openings of one.
std::optional<std::uint64_t> payable_up_to(const Services& services, const ClaimId& claim,
                                           std::uint16_t number);

}  // namespace baolian::node
