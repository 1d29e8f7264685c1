/// Does what this institution owes for claims. It asks claims::next_steps() whenever an event names
/// a claim, an attempt has ended, a time has come or a node is back. claim_steps.cpp has the facts
/// for that question, and a handler for each step.
///
/// Threads: the dispatcher's thread. Steps that wait for others run on threads of their own.
#pragma once

#include <atomic>
#include <chrono>

#include "node/claims/decisions/claim_adjudicator.h"
#include "node/claims/decisions/claim_index.h"
#include "node/claims/decisions/claim_work.h"
#include "node/claims/decisions/openings_recovery.h"
#include "node/claims/payments/payment_outbox.h"
#include "node/persons/correspondence/letter_outbox.h"
#include "node/runtime/base/services.h"
#include "replica/work_queue.h"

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
  ~ClaimAgent() { stop(); }
  /// Any thread.
  void stop();

  /// Continues the open work of an earlier run. The events after `cursor` will follow.
  void start(Height cursor);
  void on_event(const ledger::Event& event);
  /// Does what is due, but not longer than until `end`. Returns whether more is due.
  bool work(std::chrono::steady_clock::time_point end);

 private:
  /// A claim at one moment.
  struct Look {
    claims::ClaimRows rows;
    claims::LocalFacts facts;
    std::vector<claims::Step> steps;
  };
  std::optional<Look> update(const ClaimId& id) const;
  void advance(const Look& look);
  void work_on_payments();
  void look_at_policy(const PolicyId& policy);
  bool go_round(std::chrono::steady_clock::time_point end);

  // claim_steps.cpp
  claims::LocalFacts facts_of(const claims::ClaimRows& rows) const;
  void add_insurer_facts(const claims::ClaimRows& rows, claims::LocalFacts& facts) const;
  void perform(const Look& look, const claims::Step& step);
  void run_on(WorkQueue& threads, const StepId& step, std::function<Result<void>()> attempt);
  PaymentOrder order_of(const Look& look, std::uint16_t number) const;
  Result<void> order_payment(const Look& look, std::uint16_t number);
  Result<TimeMs> post_payment(const Look& look, std::uint16_t number);
  Result<void> close_payment(const Look& look, std::uint16_t number);

  const Services& services_;
  const Parts parts_;
  std::optional<Bytes> round_;  ///< the state's key at which go_round() goes on; none: it has ended
  std::chrono::steady_clock::time_point round_at_;
  std::size_t lost_decisions_ = 0;  ///< as reported last
  std::atomic<bool> stopping_{false};
  // Last members: their threads use the others.
  WorkQueue signatures_;
  WorkQueue deliveries_;
  WorkQueue recovery_;
};

}  // namespace baolian::node
