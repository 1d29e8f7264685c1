/// Does what this institution owes for claims. It asks claims::next_steps() whenever an event names
/// a claim, an attempt has ended, a time has come or a node is back. claim_steps.cpp has the facts
/// for that question, and a handler for each step.
///
/// Threads: the event loop. Steps that wait for others have controllers of their own.
#pragma once

#include "node/claims/common/claim_index.h"
#include "node/claims/common/claim_work.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/decisions/openings_recovery.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/persons/correspondence/letter_outbox.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class ClaimAgent {
 public:
  /// All members outlive this object.
  struct Parts {
    ClaimWork& work;
    ClaimIndex& index;
    ClaimAdjudicator& adjudication;
    const PendingDecisions& pending;
    PaymentOutbox& payments;
    const ClaimantIndex& claimants;
    LetterOutbox& letters;
    OpeningsRecovery& recovery;
  };
  ClaimAgent(const Services& services, const Parts& parts);

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);
  /// For PaymentOutbox::Config::on_answer. Any thread.
  void wake_payments() const { payments_.wake(); }

 private:
  /// A claim at one moment.
  struct ClaimSnapshot {
    claims::ClaimRows rows;
    claims::LocalFacts facts;
    std::vector<claims::Step> steps;
  };
  std::optional<ClaimSnapshot> update(const ClaimId& id) const;
  void advance(const ClaimSnapshot& snapshot);
  void scan();
  Next scan_next_page();
  Result<Next> enqueue_open_claims() const;
  Next send_payments();
  void advance_year(const PolicyId& policy);
  Next follow_cover(const PolicyId& policy);
  void enqueue_claims_of(const PolicyId& policy);

  // claim_steps.cpp
  claims::LocalFacts facts_of(const claims::ClaimRows& rows) const;
  void add_insurer_facts(const claims::ClaimRows& rows, claims::LocalFacts& facts) const;
  void perform(const ClaimSnapshot& snapshot, const claims::Step& step);
  /// By claim and number of the decision.
  using StepKey = std::pair<ClaimId, std::uint16_t>;
  Controller<StepKey> step_controller(claims::StepKind kind, ControllerOptions options);
  void perform_blocking(const StepId& step);
  PaymentOrder order_of(const ClaimSnapshot& snapshot, std::uint16_t number) const;
  Result<void> order_payment(const ClaimSnapshot& snapshot, std::uint16_t number);
  Result<TimeMs> post_payment(const ClaimSnapshot& snapshot, std::uint16_t number);
  Result<void> close_payment(const ClaimSnapshot& snapshot, std::uint16_t number);

  const Services& services_;
  const Parts parts_;
  std::optional<Bytes> round_;      ///< the state's key of the next page; none: all were read
  std::size_t lost_decisions_ = 0;  ///< as reported last
  Task pages_;
  Task open_claims_;
  Task payments_;
  Controller<PolicyId> covers_;
  Controller<StepKey> signed_decisions_;
  Controller<StepKey> sent_openings_;
  Controller<StepKey> lost_openings_;
  Controller<StepKey> letters_;
};

}  // namespace baolian::node
