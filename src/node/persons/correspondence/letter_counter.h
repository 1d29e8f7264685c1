/// Hands a letter to a person at a counter. The insurer's own counter takes it from this node. The
/// counter of a hospital or bureau fetches it from the insurer's node. The text is returned only
/// after the receipt is certified.
#pragma once

#include "node/persons/correspondence/letter_figures.h"
#include "node/persons/correspondence/letter_outbox.h"

namespace baolian::node {

/// A person's request for a letter.
struct LetterVisit {
  ClaimId claim;
  std::uint16_t number = 0;  ///< of the decision; 0: chosen by LetterOutbox::open()
  contracts::Language language{contracts::Language::zh};
  std::string form;
  contracts::MemberState member;  ///< the clerk at the counter
  RequestId request;
  /// Both are called before the receipt and before the letter is shown. `log` adds the clerk to the
  /// staff log. `record` records that he reads the letter, but not for an adjuster of the insurer,
  /// whose access is recorded with `request`.
  std::function<Result<void>()> log;
  std::function<Result<Height>()> record;
  /// Called with the letter's number before the receipt.
  std::function<void(std::uint16_t)> chosen = [](std::uint16_t) {};
};

/// Threads: safe for concurrent use. hand_over() blocks; do not call it on the event loop.
class LetterCounter {
 public:
  LetterCounter(const Services& services, LetterOutbox& letters)
      : services_(services), letters_(letters) {}

  /// Returns the letter after its receipt was certified. Returns: Errc::not_found; Errc::timed_out
  /// if the insurer's node does not answer; Errc::not_authorized if it refuses; the errors of
  /// LetterOutbox.
  Result<LetterAnswer> hand_over(const LetterVisit& visit);

  /// The amounts of a letter that another institution wrote. Returns: as hand_over().
  Result<LetterFigures> figures(const InstitutionId& insurer, const LetterQuestion& letter);

 private:
  Result<LetterAnswer> hand_over_own(const LetterVisit& visit);
  Result<LetterAnswer> ask(const InstitutionId& insurer, const LetterQuestion& question);
  Result<crypto::Secret> exchange(const InstitutionId& insurer, BytesView question);

  const Services& services_;
  LetterOutbox& letters_;
};

/// Claims of a person for which this institution may request letters. Reads no medical facts.
/// Returns: Errc::not_authorized if this node cannot derive the person's pseudonyms.
Result<std::vector<ClaimId>> claims_of_person(const Services& services, const LetterOutbox& letters,
                                              std::string_view person);

}  // namespace baolian::node
