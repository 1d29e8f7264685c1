/// Reads the events of certified blocks in order and calls the parts of the node that act on them.
///
/// Threads:     one thread ("dispatcher") calls the parts. Replies to requests are passed on by the
///              thread that receives them. Requests of other institutions are answered by threads
///              of their own (runtime/mesh/institution_requests.h).
/// Persistence: a cursor, saved every 64 blocks and behind the last processed one. Processing a
///              block twice is harmless, because every step checks the state before it acts.
///              Blocks that a snapshot skipped are processed after `baoliand --reindex`.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "core/fair_queue.h"
#include "node/audit/escrow_exchange.h"
#include "node/claims/accounts/account_agent.h"
#include "node/claims/cases/payout_checker.h"
#include "node/claims/decisions/claim_agent.h"
#include "node/claims/decisions/claim_notices.h"
#include "node/claims/decisions/decision_countersigner.h"
#include "node/claims/decisions/openings_recovery.h"
#include "node/claims/discharges/claim_filer.h"
#include "node/claims/discharges/discharge_reporter.h"
#include "node/consortium/governance/deadline_sweeper.h"
#include "node/consortium/governance/governance_agent.h"
#include "node/insurance/policies/premium_collector.h"
#include "node/insurance/policies/premium_service.h"
#include "node/insurance/products/content_exchange.h"
#include "node/insurance/products/statistics_agent.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/correspondence/letter_counter.h"
#include "node/persons/pseudonyms/pseudonym_agent.h"
#include "node/records/access/bill_deposits.h"
#include "node/records/access/delivery_receiver.h"
#include "node/records/access/record_sender.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_requests.h"
#include "replica/work_queue.h"

namespace baolian::node {

class EventDispatcher {
 public:
  /// All members outlive the dispatcher.
  struct Parts {
    DischargeReporter& discharges;
    ClaimFiler& filings;
    PseudonymAgent& pseudonyms;
    ConsentMatcher& matcher;
    RecordSender& release;
    DeliveryReceiver& reading;
    AttestationClient& attestation;
    ClaimAgent& claims;
    ClaimIndex& index;
    ClaimNotices& claim_notices;
    DecisionCountersigner& countersign;
    ClaimAdjudicator& adjudication;
    BillDeposits& deposits;
    ContentExchange& contents;
    NotificationOutbox& notices;
    LetterOutbox& letters;
    LetterCounter& letter_counter;
    EscrowExchange& escrows;
    AccountAgent& accounts;
    FiguresAgent& figures;
    GovernanceAgent& governance;
    OpeningsRecovery& recovery;
    PremiumErrands& errands;
    PremiumDesk& premiums;
    PayoutChecker& payouts;
  };
  EventDispatcher(const Services& services, const Parts& parts);
  ~EventDispatcher();

  /// Resumes at the saved cursor once `known_certified` is certified again. After a crash the chain
  /// may lack blocks on which the agents have already acted, and their steps need that state.
  void start(Height known_certified);
  void stop();

  /// All heights up to this one are executed and certified by this node.
  void on_certified(Height height);
  /// A message of class `sync` from another institution's node. Mesh thread; does not block.
  void on_message(const InstitutionId& from, Bytes message);
  /// A part has work that came with no block and no message. Any thread.
  void wake();

 private:
  using Steady = std::chrono::steady_clock;
  /// The next operation whose events are due.
  struct Position {
    Height done;  ///< all blocks up to this one
    std::uint32_t index = 0;
    ledger::SharedLeaves leaves;  ///< of the block after `done`; null: not read yet
  };
  struct Occurred {
    ledger::Event event;
    ledger::SharedLeaves leaves;  ///< of its block
    Height height;
    std::uint32_t index = 0;
  };
  /// Returns false to get the operation's events again later.
  using Act = std::function<bool(std::vector<Occurred> events)>;
  void run(Height known_certified);
  bool take_turn(Height target);
  void read_events(Position& at, Height target, Steady::time_point end, const Act& act);
  void note_skipped(Height cursor);
  bool read_skipped(Steady::time_point end);
  bool queue(std::vector<Occurred> events);
  void act_on_queue(Steady::time_point end);
  InstitutionId hospital_of(const ledger::Event& event) const;
  void deliver_notices();
  void take_messages(Steady::time_point end);
  void take_message(const InstitutionId& from, Bytes message);
  std::optional<Height> answer(const InstitutionId& from, BytesView message, bool is_last);
  void act_on_reading(const ledger::Event& event, Height height, std::uint32_t index);
  void act_on(const Occurred& one);
  Height done() const;
  Height load_cursor() const;
  void save_cursor() const;

  const Services& services_;
  Parts parts_;
  DeadlineSweeper sweeper_{services_};
  std::mutex mutex_;
  std::condition_variable wake_;
  Height certified_;
  FairQueue<InstitutionId, Bytes> messages_;
  bool is_woken_ = false;
  bool stopping_ = false;
  // Only for the thread. Events about access to records come first: others wait for them. All other
  // events wait in `events_`, by the hospital whose claim they are about.
  Position records_;
  Position claims_;
  Position skipped_;
  std::optional<Height> skipped_last_;  ///< key of its row in kSkippedBlocks; nullopt: none is left
  Steady::time_point next_skipped_;
  FairQueue<InstitutionId, Occurred, 256> events_;
  std::thread thread_;
  InstitutionRequests requests_;
  std::atomic<bool> delivers_notices_{false};
  WorkQueue notices_{"notices", 1};
};

}  // namespace baolian::node
