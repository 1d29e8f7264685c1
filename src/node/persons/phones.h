/// Decides which keys may use /v1/my, and whose they are.
///
/// A phone has a key for each audience, because one key for all would connect the person's
/// pseudonyms on the chain. It signs requests with the key of the care audience. A clerk who has
/// seen the identity card admits that key; the phone then registers its keys, the care key last.
/// With evaluators it adds no keys for insurers: their registrations would follow each other on the
/// chain, and show an insurer its customer's pseudonyms at competitors.
///
/// Persistence: none. After a restart, the clerk scans a phone again that had not finished.
#pragma once

#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "node/attestation/shown_persons.h"
#include "node/base/services.h"
#include "node/records/record_index.h"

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
  Person person{};                     ///< for_owner() sets this and `records`
  RecordsOfVisits records{};
};

/// Whether a person or a member has or had this key.
bool is_key_taken(const Services& services, const PublicKey& key);

/// Threads: safe for concurrent use.
class Phones {
 public:
  static constexpr std::uint64_t kAdmissionMs = 600'000;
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

 private:
  const Services& services_;
  const Attestor& attestor_;
  mutable std::mutex mutex_;  // guards the members below
  std::map<PublicKey, PhoneOwner> admitted_;
  std::deque<std::pair<TimeMs, PublicKey>> requests_;  ///< of the last minute
  std::map<PublicKey, std::size_t> counts_;            ///< of requests_
};

}  // namespace baolian::node
