/// Performs the steps that follow from events of a claim. The insurer decides, orders the payment,
/// posts it once the payment service has paid, and writes the letter to the person
/// (correspondence/letter_outbox.h). Insurer and hospital notify the person. Every step checks the
/// state first, so processing a block twice is harmless.
#pragma once

#include "contracts/events.h"
#include "node/base/decision_id.h"
#include "node/base/services.h"
#include "node/claims/claim_adjudicator.h"
#include "node/claims/openings_recovery.h"
#include "node/claims/payment_outbox.h"
#include "node/correspondence/letter_outbox.h"
#include "node/correspondence/notification_outbox.h"

namespace baolian::node {

class ClaimAgent {
 public:
  /// All members outlive this object.
  struct Parts {
    ClaimAdjudicator& adjudication;
    PaymentOutbox& payments;
    NotificationOutbox& notices;
    const ClaimantIndex& claimants;
    LetterOutbox& letters;
    OpeningsRecovery& recovery;
  };
  ClaimAgent(const Services& services, const Parts& parts) : services_(services), parts_(parts) {}

  // All of the following are called on the agents' thread.
  /// Continues the work of an earlier run: opened claims and payments that are owed.
  void start();
  void on_filed(const contracts::Filed& event);
  void on_opened(const contracts::ClaimOpened& event);
  void on_supplemented(const contracts::ClaimSupplemented& event);
  void on_withdrawn(const contracts::ClaimWithdrawn& event, Height height);
  void on_amended(const contracts::DischargeAmended& event);
  void on_consent_revoked(const contracts::ConsentRevoked& event);
  void on_received(const contracts::Received& event);
  void on_released(const contracts::Released& event);
  void on_decided(const contracts::ClaimDecided& event);
  void on_paid(const contracts::ClaimPaid& event);
  void on_explained(const contracts::ClaimExplained& event);
  void on_alarms(const contracts::AlarmsRaised& event);
  void on_review_requested(const contracts::ReviewRequested& event, Height height);

  /// Works on open payments and posts claims.pay for those that were paid. Sweeps deadlines that
  /// have passed, about every 30 s: only a sweep makes a missed deadline visible on the chain, and
  /// it must also happen when no other operation comes.
  void work(TimeMs now);

 private:
  void work_on_payments(TimeMs now);
  void post_payment(const PaymentOrder& order);
  void resume(const ClaimId& claim, std::uint16_t number);
  void settle(const ClaimId& claim, std::uint16_t number);
  void notify_decided(const ClaimId& claim, std::uint16_t number);
  void order_payment(const ClaimId& claim, std::uint16_t number, const KeptDecision& kept);
  void rebuild_payment(const ClaimId& claim, std::uint16_t number, TimeMs decided_at);
  void post_nothing_due(const ClaimId& claim, std::uint16_t number);
  void submit_payment(const ClaimId& claim, std::uint16_t number, const Commitment& reference);
  void request_records(const ClaimId& claim);
  void end_question(const ClaimId& claim);
  std::uint64_t sweep_delay_ms() const;
  void sweep(TimeMs up_to);
  std::optional<std::uint64_t> payout_of(const ClaimId& claim, std::uint16_t number) const;
  /// `insurer` adds its counter to those named in the notice; zeros: none.
  template <typename Id>
  void notify(NoticeKind kind, const Id& of, std::uint32_t number, const InstitutionId& reporter,
              const InstitutionId& insurer);
  void post(const Notice& notice);
  void notify_of_claim(NoticeKind kind, const ClaimId& claim, std::uint32_t number);

  const Services& services_;
  Parts parts_;
  TimeMs next_sweep_;
};

}  // namespace baolian::node
