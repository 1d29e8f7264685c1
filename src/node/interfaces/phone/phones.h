/// Decides which keys may use /v1/my, and whose they are.
///
/// A phone has a key for each audience, because one key for all would connect the person's
/// pseudonyms on the chain. It signs requests with the key of the care audience. A data officer who
/// has seen the identity card admits that key; the phone then registers its keys, that one last.
/// With evaluators it adds no keys for insurers: their registrations would follow each other on the
/// chain, and show an insurer its customer's pseudonyms at competitors.
///
/// Persistence: none. After a restart, the clerk scans a phone again that had not finished.
#pragma once

#include <atomic>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "node/audit/person/inquiry.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/records/access/record_index.h"
#include "node/records/reports/reported_lists.h"
#include "node/runtime/base/services.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

class Attestor;

struct PhoneOwner {
  /// What the clerk took down.
  struct Admission {
    std::string form;
    PublicKey clerk;
    TimeMs until;
  };
  std::string number;
  contracts::SubjectId care;  ///< under which the key is registered
  PublicKey key;
  std::optional<Admission> admission;  ///< until the key is registered
  Person person{};                     ///< calling_owner() sets this and `records`
  RecordsOfVisits records{};
};

/// Whether a person or a member has or had this key.
bool is_key_taken(const Services& services, const PublicKey& key);

/// The bureau's counter serves a person about all claims, a hospital's only about its own.
bool serves_all_claims(const Services& services);

/// Threads: safe for concurrent use.
class Phones {
 public:
  static constexpr std::uint64_t kAdmissionMs = 600'000;
  static constexpr std::uint64_t kLookMs = 600'000;
  static constexpr std::size_t kRequestsPerMinute = 60;

  /// Both arguments outlive this object.
  Phones(const Services& services, const Attestor& attestor)
      : services_(services), attestor_(attestor) {}

  /// Replaces other admissions of the person. Requires: owner.admission. Returns: Errc::busy;
  /// Errc::already_exists if the key is admitted for another person.
  Result<void> admit(const PhoneOwner& owner);
  void end_admission(const contracts::SubjectId& care);
  /// Reads the chain each time, so a key that was removed or replaced has no owner at once.
  std::optional<PhoneOwner> owner_of(const PublicKey& key) const;
  /// Returns: Errc::busy above kRequestsPerMinute.
  Result<void> count_request(const PublicKey& key);

  /// At a hospital's counter, each question about a person is recorded. So is a look with a key
  /// that a hospital registered; one entry serves for kLookMs. Waits for a block.
  Result<void> record_look(const PhoneOwner& owner);
  /// Records the look, and finds the reported accesses.
  Result<ReportedLists::List> reported(ReportedLists& lists, const PhoneOwner& owner, TimeMs from,
                                       TimeMs to);
  /// At the bureau: records the look, and asks all institutions.
  Result<Inquiry> ask_all(const PhoneOwner& owner, audit::Window window, bool has_blocks);
  /// Adds to the staff log what was done with the key.
  Result<void> log_use(const PhoneOwner& owner, std::string action, std::string about) const;

 private:
  struct Look {
    std::uint64_t at_ms = 0;    ///< by the steady clock
    std::uint64_t reports = 0;  ///< on the chain before it
    std::uint32_t day = 0;      ///< each day has its own entry
    std::optional<OperationOutcome> entry{};
    /// For all times. Each search may use up some of this hospital's share at the evaluators.
    std::optional<ReportedLists::List> reported{};
  };
  Result<Look> look_of(const PhoneOwner& owner, bool needs_newest_reports);

  const Services& services_;
  const Attestor& attestor_;
  std::atomic<std::size_t> inquiries_{0};  ///< that run now
  mutable std::mutex mutex_;               // guards the members below
  std::map<PublicKey, PhoneOwner> admitted_;
  std::map<PublicKey, Look> looks_;
  std::deque<std::pair<TimeMs, PublicKey>> requests_;  ///< of the last minute
  std::map<PublicKey, std::size_t> counts_;            ///< of requests_
};

}  // namespace baolian::node
