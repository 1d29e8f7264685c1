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
#include <set>
#include <string>

#include "claims/patient_account.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/key_locks.h"
#include "node/runtime/store/stored_bills.h"

namespace baolian::node {

class Changes;

/// Whether each change of a stay must show that its sender knows the present state
/// (docs/spec/counter.md, Repeated requests). Versions 1 to 3 do not require that.
bool needs_present_state(const Services& services);

/// The versions of a bill that this hospital reported, the newest last.
std::vector<claims::BillVersion> bill_versions(const Services& services,
                                               const contracts::EncounterState& stay);

/// Returns: Errc::not_found if this hospital has no such stay, or lacks the openings of a payout.
Result<claims::StayMoney> read_stay_money(const Services& services, const EncounterId& stay);

/// Whether the node has lost rows since the report, which may have said that the patient has paid
/// and left. Such a patient does not count as waiting. Returns: as last_loss().
Result<bool> may_have_left(const Services& services, const contracts::EncounterState& stay);

/// False if the newest bill was lost with a disk, and no insurer has decided on it.
bool is_open_amount_known(const Services& services, const contracts::EncounterState& stay);

/// The later one of what a clerk recorded and what came with a report. This function and those
/// below return the errors of LocalStore::get().
Result<std::optional<CounterReceipt>> find_receipt(const Services& services,
                                                   const EncounterId& stay);

/// Whether the hospital's system has said something about the receipt that the node has left out.
Result<bool> has_unrecorded_statement(const Services& services, const EncounterId& stay);

/// A clerk who gets no answer lets the patient pay the open amount, and insurers then pay by bank.
/// `is_waiting`: this receipt counts only if the node ends before StayLedger::answered().
CounterReceipt receipt_without_answer(const claims::BillVersion& bill, bool is_waiting);

/// If the receipt was lost with the newest bill, assumes that the patient has paid what was due.
Result<void> assume_lost_receipt(const Services& services, const EncounterId& stay);

/// For a clerk who settles a reported bill again. If the node has only assumed its receipt, the
/// patient may still be at the counter, and have paid nothing.
Result<void> note_unanswered_settlement(const Services& services, const EncounterId& stay);
/// Whether no clerk has recorded a receipt since a settlement that got no answer.
Result<bool> is_settlement_unanswered(const Services& services, const EncounterId& stay);

/// Whether an assumed receipt leaves a debt that lost rows may have shown as paid, or as one that
/// insurers must restore.
Result<bool> is_debt_in_doubt(const Services& services, const EncounterId& stay,
                              const claims::PatientAccount& account);

/// `money` outlives the result.
Result<claims::PatientAccount> patient_account(const Services& services, const EncounterId& stay,
                                               const claims::StayMoney& money);

/// Returns: Errc::rejected with the code receipt_above_bill.
Result<void> check_receipt(const Services& services, const claims::PatientAccount& account,
                           std::int64_t paid);

/// Puts the stay on the counter's list, which drops it once nothing is open.
void watch_stay(const Services& services, const EncounterId& stay);

/// Whether a cancelled settlement has lowered the bill since the last receipt. The calls do not
/// show whether the hospital's own cashier has paid that back, so the counter must ask.
Result<bool> is_refund_unconfirmed(const Services& services, const EncounterId& stay,
                                   const claims::StayMoney& money);

/// Keeps what a member was told that the patient pays in all; nullopt: nothing was open.
Result<void> record_shown(const Services& services, const EncounterId& stay, const MemberId& member,
                          std::optional<std::int64_t> in_all, Changes& changes);

/// Keeps that the member was shown the present receipt, `paid`.
Result<void> record_seen_receipt(const Services& services, const EncounterId& stay,
                                 const MemberId& member, std::int64_t paid, Changes& changes);

/// Differs after each change of the receipt. Returns: as read_stay_money().
Result<std::string> receipt_tag(const Services& services, const EncounterId& stay);

/// The refunds and corrections by which clerks have lowered the receipt to `paid`.
Result<std::int64_t> paid_back(const Services& services, const EncounterId& stay,
                               std::int64_t paid);

/// After a report that arrived `at` with the receipt `paid`: keeps who recorded it. Returns:
/// Errc::request_conflict if another member had recorded it; as read_stay_money().
Result<void> note_receipt_author(const Services& services, const EncounterId& stay,
                                 const MemberId& member, std::int64_t paid, TimeMs at);

struct SeenReceipt {
  std::optional<std::string> tag{};  ///< receipt_tag() of what the clerk saw
  RequestId request{};
  MemberId member{};  ///< without a tag, another member's equal receipt is a conflict
  std::optional<std::int64_t> due_at_home{};  ///< in all, if another region settles the stay
  bool returns_overpayment = false;  ///< the stay has one, and the receipt may exceed the bill
  std::optional<std::int64_t> wrong_person_paid{};  ///< as in ReceiptMark
};

struct StatedPayment {
  /// In all. nullopt: exactly what is due now has changed hands.
  std::optional<std::int64_t> paid{};
  bool is_above_bill = false;
  SeenReceipt seen{};
};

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
  /// of PatientAccount::check(), check_cause() and read_stay_money().
  Result<bool> admit(const EncounterId& stay, const claims::StayPayout& payout,
                     std::uint16_t number, TimeMs now, const contracts::DecisionCause& cause = {});

  /// The clerk gets the split of this stay.
  void answered(const EncounterId& stay);

  /// Stops this node's countersignatures for the stay, and waits until each one that it has given
  /// has reached the chain or has expired. Takes at most five seconds.
  Held hold(const EncounterId& stay);

  /// Lets the patient go, and records the payment. Returns: as read_stay_money(); as
  /// check_receipt(), unless it is above the bill; Errc::rejected with the code receipt_missing if
  /// what is due rests on an assumption; Errc::request_conflict if another request has changed the
  /// receipt that was seen; otherwise whether anything was new.
  Result<bool> leave(const Held& held, const EncounterId& stay, const StatedPayment& payment) const;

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
