/// The insurer's letters about decisions. A letter is written when a decision requires one. It is
/// handed over at a counter after the access was recorded, or sent by the configured program.
/// claims.explained is posted only for a letter that was handed over or sent.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "node/base/services.h"
#include "node/correspondence/claimant_index.h"
#include "node/correspondence/letter_messages.h"
#include "node/submit/backoff.h"
#include "replica/work_queue.h"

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

/// The receipt of a letter at a counter.
struct LetterGiven {
  ClaimId claim;
  std::uint16_t number = 0;
  contracts::Language language{contracts::Language::zh};
  LetterReceipt receipt;
  InstitutionId place;  ///< institution of the counter
};

/// Threads: settle(), work() and on_request() on the agents' thread; the rest on any thread. Own
///          threads run the program and answer counters of other institutions.
class LetterOutbox {
 public:
  struct Config {
    std::vector<std::string> program;         ///< a program and its arguments; empty: counters only
    std::uint64_t program_limit_ms = 60'000;  ///< per letter
    Backoff backoff{.first_ms = 10'000};      ///< after a failed delivery
  };
  /// `services` outlives this object.
  LetterOutbox(const Services& services, const ClaimantIndex& claimants, Config config);
  ~LetterOutbox();
  void stop();

  /// Updates the letter of a decision that the chain has. Writes one if it is owed, posts the
  /// receipt of one that the program delivered, and closes one that is no longer needed. `is_new`:
  /// if a program is configured, a letter is also written for a decision that requires none.
  /// `attempts` before this one.
  void settle(const ClaimId& claim, std::uint16_t number, bool is_new, std::uint32_t attempts = 0);
  /// Starts the program for the letters that are due.
  void work(TimeMs now);
  /// Answers a request of another institution's counter.
  void on_request(const InstitutionId& from, Bytes message);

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
  struct Attempt {
    std::uint32_t count = 0;
    TimeMs next;
    bool is_running = false;
  };
  Result<Letter> letter_of(const ClaimId& claim, std::uint16_t number) const;
  Result<Letter> write(const ClaimId& claim, std::uint16_t number) const;
  Result<std::uint16_t> choose(const ClaimId& id, const contracts::ClaimState& claim) const;
  std::uint16_t count_waiting(const ClaimId& id, const contracts::ClaimState& claim) const;
  Result<Height> record_access(const contracts::ClaimState& claim, const ClaimId& id,
                               const LetterReader& reader);
  bool has_open_receipt(const Letter& letter) const;
  Result<Height> post_receipt(Letter letter, Handover handover);
  void post_program_receipt(const ClaimId& claim, std::uint16_t number, const Letter& letter);
  contracts::ClaimsExplained explained(const Letter& letter, contracts::Language language) const;
  void send(const Hash& decision);
  Result<void> run(const Hash& decision, Letter letter);
  LetterReply answer(const InstitutionId& from, const LetterRequest& request);
  Result<LetterAnswer> answer(const InstitutionId& from, const LetterQuestion& question);

  const Services& services_;
  const ClaimantIndex& claimants_;
  LetterStore letters_;
  const Config config_;
  std::atomic<bool> stopping_{false};
  std::mutex questions_mutex_;
  std::map<InstitutionId, std::size_t> questions_;  // of other counters, in progress
  TimeMs next_look_;
  std::mutex mutex_;
  std::map<Hash, Attempt> attempts_;  ///< runs of the program since the start
  WorkQueue counters_;
  WorkQueue deliveries_;
};

}  // namespace baolian::node
