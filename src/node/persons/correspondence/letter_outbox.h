/// The insurer's letters about decisions. A letter is written when a decision requires one. It is
/// handed over at a counter after the access was recorded, or sent by the configured program.
/// claims.explained is posted only for a letter that was handed over or sent.
#pragma once

#include <functional>
#include <string>

#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/correspondence/letter_messages.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Who opens a letter for the person, as recorded on the chain.
struct LetterReader {
  contracts::Originator originator;
  contracts::ReadMode mode = contracts::ReadMode::human;
  RequestId request;                            ///< of the recorded access
  std::function<Result<void>()> log = nullptr;  ///< names the employee who hands it over
  /// Records the access in another way and returns its block; null: by the three members above.
  std::function<Result<Height>()> record = nullptr;
};

/// The id of the access with which an insurer opens a letter for the counter of `place`. It is the
/// same within an hour; otherwise an institution could make the insurer record any number of
/// accesses to a person's claim. After an attempt that expired, its last byte differs.
RequestId letter_request_id(const InstitutionId& place, const ClaimId& claim, std::uint16_t number,
                            TimeMs now);

/// Replies have no error code, so this text tells the counter that the failure is temporary.
inline constexpr std::string_view kLetterLater =
    "the insurer's node waits for the network; ask for the letter again in a minute";

/// The receipt of a letter at a counter.
struct LetterGiven {
  ClaimId claim;
  std::uint16_t number = 0;
  contracts::Language language{contracts::Language::zh};
  LetterReceipt receipt;
  InstitutionId place;  ///< institution of the counter
};

/// Threads: safe for concurrent use.
class LetterOutbox {
 public:
  struct Config {
    std::vector<std::string> program;         ///< a program and its arguments; empty: counters only
    std::uint64_t program_limit_ms = 60'000;  ///< per letter
    std::function<Result<bool>(const PolicyId&)> has_died = {};  ///< its insured person
  };
  /// `services` outlives this object.
  LetterOutbox(const Services& services, const ClaimantIndex& claimants, Config config);

  bool has_program() const { return !config_.program.empty(); }

  // Steps for the letter of a decision (claims/next_steps.h).
  /// Writes the letter and puts it on the list of those that wait.
  Result<void> keep(const ClaimId& claim, std::uint16_t number);
  /// Runs the program, and waits for its end.
  Result<void> send(const ClaimId& id, std::uint16_t number);
  /// Posts claims.explained for a letter that the program sent. Returns: as submit_once().
  Result<TimeMs> post_sent(const ClaimId& claim, std::uint16_t number);
  /// Takes the letter from the list. It is kept only if the person got it.
  Result<void> close(const ClaimId& claim, std::uint16_t number);

  /// Records the access, waits for its certificate, and returns the letter. `number` 0 selects the
  /// first letter of the claim that waits, or that of its newest decision. Returns: Errc::not_found
  /// for another insurer's claim or one without a letter; the errors of the submitter.
  Result<LetterAnswer> open(const ClaimId& claim, std::uint16_t number,
                            contracts::Language language, const LetterReader& reader);
  /// Stores the receipt, posts claims.explained if it is owed, and waits for its certificate. The
  /// letter may be shown only after that. Returns: Errc::request_conflict if the receipt names
  /// another text; Errc::not_certified while the outcome of an earlier receipt is open.
  Result<Height> give(const LetterGiven& given);

  const LetterStore& letters() const { return letters_; }

 private:
  Result<Letter> letter_of(const ClaimId& claim, std::uint16_t number) const;
  Result<Letter> write(const ClaimId& claim, std::uint16_t number) const;
  Result<std::uint16_t> choose(const ClaimId& id, const contracts::ClaimState& claim) const;
  Result<Height> record_access(const contracts::ClaimState& claim, const ClaimId& id,
                               const LetterReader& reader);
  bool has_open_receipt(const Letter& letter) const;
  Result<Height> post_receipt(Letter letter, Handover handover);
  contracts::ClaimsExplained explained(const Letter& letter, contracts::Language language) const;
  LetterReply answer(const InstitutionId& from, const LetterRequest& request);
  Result<LetterAnswer> answer(const InstitutionId& from, const LetterQuestion& question);

  const Services& services_;
  const ClaimantIndex& claimants_;
  LetterStore letters_;
  const Config config_;
};

}  // namespace baolian::node
