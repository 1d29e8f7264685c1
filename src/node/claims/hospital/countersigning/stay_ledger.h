/// A hospital's account of its stays: reads the money of a stay from the chain and the local store,
/// and knows whether the patient is at the counter.
///
/// A payout to the hospital means that the counter deducts it from what the patient pays. So the
/// patient leaves only after each such signature has reached the chain or has expired.
///
/// Threads: safe for concurrent use. While a patient leaves, questions about that stay wait.
#pragma once

#include <map>
#include <mutex>

#include "claims/patient_account.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/key_locks.h"
#include "node/runtime/store/stored_bills.h"

namespace baolian::node {

/// The versions of a bill that this hospital reported, the newest last.
std::vector<claims::BillVersion> bill_versions(const Services& services,
                                               const contracts::EncounterState& stay);

/// Returns: Errc::not_found if this hospital has no such stay, or lacks the openings of a payout;
/// as check_receipt_is_moved().
Result<claims::StayMoney> read_stay_money(const Services& services, const EncounterId& stay);

/// False if the newest bill was lost with a disk, and no insurer has decided on it.
bool is_open_amount_known(const Services& services, const contracts::EncounterState& stay);

/// By the journal. It is unconfirmed also while a task holds the stay's refunds. `money` outlives
/// the result. Returns: the errors of LocalStore::get().
Result<claims::PatientAccount> patient_account(const Services& services, const EncounterId& stay,
                                               const claims::StayMoney& money);

/// Puts the stay on the counter's list, which drops it once nothing is open.
void watch_stay(const Services& services, const EncounterId& stay);

class StayLedger {
 public:
  using Held = KeyLocks<EncounterId>::Locked;

  /// How long a signature for a payout at the counter is valid.
  static constexpr std::uint64_t kCounterSignatureMs = 4'000;

  /// `services` outlives this object.
  explicit StayLedger(const Services& services);

  /// Returns: as read_stay_money().
  Result<claims::PayoutTerms> terms(const EncounterId& stay, const ClaimId& claim);

  /// Checks a decision that this node is about to countersign. Returns whether a receipt must
  /// wait for it: the signature must then end kCounterSignatureMs after `now`. Returns: the errors
  /// of PatientAccount::check(), check_cause() and read_stay_money(). Without `cause`, a grant may
  /// fall unchecked.
  Result<bool> admit(const EncounterId& stay, const claims::StayPayout& payout,
                     std::uint16_t number, TimeMs now,
                     const std::optional<contracts::DecisionCause>& cause);

  /// Stops this node's countersignatures for the stay, and waits until each one that it has given
  /// has reached the chain or has expired. Takes at most five seconds.
  Held hold(const EncounterId& stay);

 private:
  struct Signature {
    contracts::DecisionRef decision;
    TimeMs not_after;
  };

  void wait_for(const std::vector<Signature>& signatures) const;

  const Services& services_;
  /// Signatures of an earlier run are not known here, and have expired by this time.
  const TimeMs earlier_run_ends_;
  KeyLocks<EncounterId> stays_;
  std::mutex mutex_;  // guards the member below
  std::multimap<EncounterId, Signature> signed_;
};

}  // namespace baolian::node
