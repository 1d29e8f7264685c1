/// Decides the opened claims of an insurer. Opens the case, decides by the rules of the product,
/// has the decision countersigned (countersignatures.h) and posts it. If another decision changed a
/// balance or a total in the meantime, the claim is decided again.
///
/// Claims in review are decided by persons: propose() and approve(), in review_decisions.cpp. A
/// signed decision is posted when the hospital answers, which may take days and outlast a restart.
/// It returns to the persons only if what it builds on has changed.
///
/// Threads:    a controller decides claims, one of a policy year at a time. It gets the claims of
///             the hospitals in turn, and some threads are kept from any one hospital. So no
///             hospital waits for another one's bulk. No thread waits for its signature.
///             Decisions on an unchanged bill come last, and get one thread for each policy.
/// Invariants: the openings of a decision are durable before the hospital or the chain gets it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "claims/claim_rows.h"
#include "claims/decision_sums.h"
#include "node/claims/common/case_file.h"
#include "node/claims/common/claim_queue.h"
#include "node/claims/common/claim_work.h"
#include "node/claims/insurer/decisions/countersignatures.h"
#include "node/claims/insurer/decisions/pending_decisions.h"
#include "node/claims/insurer/duplicates/bill_doubts.h"
#include "node/claims/insurer/duplicates/repeated_repayments.h"
#include "node/claims/insurer/risk/bill_screening.h"
#include "node/claims/years/owed_grants.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/scheduling/key_locks.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

class ClaimIndex;
class PaymentOutbox;

/// A decision that an adjuster of the insurer is to sign.
struct Proposal {
  Hash content_hash;    ///< identifies it in approve()
  Bytes content;        ///< canonical ClaimsDecide; signed as second_approver
  Bytes content_alone;  ///< the same for the case that nobody countersigns; signed too
  TimeMs due;           ///< end of the review; signatures should be valid until then
  contracts::Decision decision;
  contracts::ClaimPayload bill;              ///< including lines added by supplements
  std::vector<contracts::RecordRef> papers;  ///< supplements that a person must read
  std::string explanation_zh;
  std::string explanation_en;
  std::uint16_t persons_needed = 1;
  std::vector<BalanceOpening> payouts;  ///< open the content's lines, so a signer can check the sum
  BalanceOpening kept;                  ///< opens its kept part
  BalanceOpening benefit;               ///< opens its fixed benefits
  std::vector<BillDoubt> doubts;        ///< of the node
};

/// What adjusters ruled about the person's history in another claim of the same unbroken cover.
struct HistoryRuling {
  ClaimId claim;
  bool is_pre_existing = false;
};

/// A claim as an adjuster sees it, with all that is needed to try rulings.
struct CaseLook {
  CaseFile file;
  std::vector<contracts::InvoiceBalance> standings;
  contracts::Accumulators accumulators;
  std::vector<contracts::DecisionReason> doubts;    ///< why the program does not decide
  std::vector<contracts::ReviewDecision> verdicts;  ///< what this adjuster can rule now
  std::optional<Error> obstacle;                    ///< why a claim in review has no verdicts
  bool is_at_counter = false;
  bool is_hospital_silent = false;
  std::optional<BillDoubt> death;
  std::optional<HistoryRuling> against_bureau{};
  std::optional<EarlierRuling> earlier_ruling{};
  Comparison comparison{};  ///< with the person's other bills; only while the claim is in review
};

/// Who gets the difference if this decision is made now.
contracts::PayeeKind payee_of_decision(const CaseFile& file, const contracts::Decision& decision,
                                       bool is_at_counter, bool is_hospital_silent);

/// Whether the claim and its sums are as when this decision was computed.
bool is_current(const Services& services, const contracts::ClaimState& claim,
                const contracts::ClaimsDecide& content);

/// What is kept of the claim's payout; 0 after an adjuster has closed that case.
std::uint64_t open_kept_money(const Services& services, const claims::ClaimRows& rows);

/// Returns: Errc::not_found, also for a claim of another insurer.
Result<contracts::ClaimState> claim_of_insurer(const Services& services, const ClaimId& id);

/// An adjuster who enrolled a person may know that person, or may have been paid for it.
Result<void> check_decider(const Services& services, const contracts::ClaimState& claim,
                           const PublicKey& adjuster);

/// How many adjusters must sign this decision.
std::uint16_t persons_needed(const CaseFile& file, const contracts::Decision& decision);

/// Result of an adjuster's signature.
struct Approval {
  std::optional<OperationOutcome> outcome;  ///< of the decision, once posted
  bool needs_person = false;                ///< another adjuster must sign
  std::string waits_for;                    ///< why it is not posted yet, as text
};

/// Returns: Errc::busy while a task holds the decision.
Result<void> check_decision_free(const Services& services, const ClaimId& id);

/// Why adjusters must check that the person was alive at the discharge.
Result<std::optional<BillDoubt>> doubt_of_death(const Services& services, const CaseFile& file);

class ClaimAdjudicator {
 public:
  /// All members outlive this object.
  struct Stores {
    const PublicContents& contents;
    const ClaimantIndex& claimants;
    PendingDecisions& pending;
    ClaimWork& work;
    const ClaimIndex& index;
    /// Asks the bureaus about the person of a claim. Null: none is asked.
    std::function<Result<HistoryAnswer>(const ClaimId&, const std::string&)> ask_history = nullptr;
  };
  ClaimAdjudicator(const Services& services, const Stores& stores, std::size_t threads);
  ~ClaimAdjudicator();

  // Attempts of the steps `decide` and `post_signed`. Each ends with ClaimWork::end().
  /// Queues a claim for a decision.
  void consider(const ClaimId& id);
  /// Posts a decision that adjusters have signed. Waits for the hospital.
  void post_signed(const ClaimId& id);

  /// Opens a claim in any phase. The access is recorded in the name of `adjuster`; `look` is as in
  /// RecordAccess::open_claim(). Returns: the errors of open_case().
  Result<CaseLook> look_at(const ClaimId& id, const contracts::MemberState& adjuster, Height look);
  /// Opens a claim in review and computes the decision for this ruling, without posting it. The
  /// access to the bill is recorded in the name of `adjuster`. Takes some block times. Returns:
  /// Errc::bad_argument if the claim is not in review, or if the ruling would count a bill a second
  /// time that an earlier decision counted; Errc::not_authorized if the adjuster enrolled the
  /// person; the errors of open_case().
  Result<Proposal> propose(const ClaimId& id, const contracts::Ruling& ruling,
                           const contracts::MemberState& adjuster, Height look = {},
                           const std::vector<std::string>& diagnoses = {});
  /// A proposal that another adjuster is to sign too, as this node computed it: a file that the
  /// first one hands on could say something else. The access to the bill is recorded in the name of
  /// `adjuster`. Returns: Errc::not_found if this node has no such proposal for the claim; the
  /// errors of propose().
  Result<Proposal> proposed(const ClaimId& id, const Hash& content_hash,
                            const contracts::MemberState& adjuster, Height look = {});
  /// Stores an adjuster's signatures over a proposal durably. Once there are enough, requests the
  /// countersignature and posts the decision. If the hospital does not answer, this is repeated
  /// later. Returns: Errc::not_found for an unknown proposal; Errc::request_conflict if the state
  /// on which it is based has changed; the errors of the hospital, the submitter and the chain.
  Result<Approval> approve(const ClaimId& id, const Hash& content_hash,
                           const ledger::Cosignature& cosignature,
                           const std::optional<ledger::Cosignature>& alone = std::nullopt);
  /// Passes a claim to the insurer's staff for review: one that is open or waits for papers. They
  /// may have learned the missing facts elsewhere. The access to the bill is recorded in the name
  /// of `adjuster`. Takes some block times. Returns: Errc::bad_argument for a claim in another
  /// phase; the errors of open_case() and the chain.
  Result<OperationOutcome> pass_to_person(const ClaimId& id,
                                          const contracts::MemberState& adjuster);

  /// Posts a decision that lowers the kept part by what the person returned. The same reference
  /// again changes nothing. Returns the number of the decision. Returns: Errc::bad_argument if less
  /// is kept; the errors of open_case(), the hospital and the chain.
  Result<std::uint16_t> book_money_back(const ClaimId& id, const Repayment& repayment,
                                        const contracts::MemberState& adjuster);
  /// Lowers the booking of this decision to `right_amount`. Returns: as book_money_back().
  Result<std::uint16_t> cancel_money_back(const ClaimId& id, std::uint16_t number,
                                          std::uint64_t right_amount,
                                          const contracts::MemberState& adjuster);
  /// Takes the kept part off the claim's held orders, and books it as returned without a reference.
  /// Returns: as book_money_back().
  Result<std::uint16_t> lower_payment(const ClaimId& id, PaymentOutbox& payments,
                                      const contracts::MemberState& adjuster);

  /// Has all decided claims of the policy's year computed again from their bills, and returns these
  /// claims. Durable when it returns; the decisions follow by themselves. A claim of engine 5 gets
  /// a new decision only if something changes. Returns: Errc::not_found for another insurer's
  /// policy; the errors of open_policy_year().
  Result<std::vector<ClaimId>> recompute_year(const PolicyId& policy);

  /// LocalFacts::may_pay_otherwise.
  bool may_decide_again(const claims::ClaimRows& rows) const;
  const OwedGrants& grants() const { return grants_; }
  const BillScreening& screening() const { return screening_; }

  Result<void> send_openings(const ClaimId& id, std::uint16_t number) {
    return signatures_.send_openings(id, number);
  }
  /// Leaves the policy to staff if the voided decision's sums still stand in its accumulators.
  void on_voided(const contracts::DecisionVoided& event);

  std::optional<AdjudicationNote> note_of(const ClaimId& id) const { return work_.note_of(id); }

 private:
  struct Draft {
    CaseFile file;
    claims::SumsBefore before;
    contracts::Decision decision;
    contracts::ClaimsDecide content;
    KeptDecision kept;
    std::optional<DecisionFile> standing;  ///< of the payout that it replaces
    bool is_year_held = false;             ///< see years/held_years.h
    bool needs_choice = false;             ///< the payout depends on an ambiguous diagnosis
    bool is_at_counter = false;
    bool is_hospital_silent = false;
    std::optional<HistoryRuling> against_bureau{};
  };
  using LockedPolicy = KeyLocks<PolicyId>::Locked;
  /// A decision of the program that the hospital is to sign.
  struct Unsigned {
    Draft draft;
    std::optional<LockedPolicy> locked;
    int attempt = 0;
    InstitutionId reporter;
    std::optional<Result<ledger::Cosignature>> answer{};
    std::optional<Result<std::vector<OperationOutcome>>> outcome{};
  };
  using UnsignedPtr = std::shared_ptr<Unsigned>;
  /// `settled`: what was owed is done, so a new cause needs no pause.
  enum class Stage { done, settled, waits };

  void push_waiting(const ClaimId& id);
  void admit_waiting();
  Next reconcile(const ClaimId& id);
  /// Waits for the lock. Returns: Errc::busy if the node stops.
  Result<LockedPolicy> lock_policy(const PolicyId& policy);
  void conclude(const ClaimId& id, int attempt, const Result<Stage>& progress);
  Result<Stage> adjudicate(const ClaimId& id, int attempt);
  Result<Stage> send(Draft drafted, LockedPolicy locked, int attempt);
  void discard(const Draft& draft) const;
  void request_signature(Draft drafted, LockedPolicy locked, int attempt);
  Result<void> post_answered(const UnsignedPtr& decision);
  Result<Stage> end_posted(const Unsigned& decision);
  Result<Draft> draft(const ClaimId& id, const std::optional<contracts::Ruling>& ruling,
                      const contracts::MemberState* person = nullptr, Height look = {},
                      const std::vector<std::string>& diagnoses = {});
  Result<void> add_choice(Draft& draft, const contracts::Accumulators& sums,
                          const std::vector<std::string>& diagnoses) const;
  Result<contracts::Accumulators> open_all(Draft& draft);
  Result<void> complete(Draft& draft) const;
  Result<void> open_sums(CaseLook& look, const contracts::MemberState& adjuster);
  std::optional<EarlierRuling> earlier_ruling(const Draft& draft,
                                              const contracts::MemberState& adjuster) const;
  Result<void> open_balances(Draft& draft);
  static Result<void> add_sums(Draft& draft);
  static void commit_decision(Draft& draft);
  Result<void> seal_escrow(Draft& draft) const;
  Result<void> leave_uncountersigned(Draft& draft) const;
  /// An adjuster has acted on this claim, so staff also decides one that replaces it after a
  /// correction or a withdrawal.
  void hold_stay(const ClaimId& id, const contracts::ClaimState& claim) const;
  void fill_content(Draft& draft) const;
  /// An unused request id for a decision. Returns: Errc::busy while the outcome of another one with
  /// this number is open, also after a restart.
  Result<RequestId> next_request(const contracts::ClaimsDecide& content) const;
  Result<ledger::Operation> operation_of(const contracts::ClaimsDecide& content,
                                         std::vector<ledger::Cosignature> cosignatures) const;
  void end_attempt(const StepId& step, const Result<void>& result);

  // grant_decisions.cpp
  Result<PolicyId> lock_key(const PolicyId& policy) const;
  Result<std::shared_ptr<const YearView>> whole_year(const PolicyId& policy) const;
  bool gives_way(const ClaimId& id, const YearView& year);
  void leave_line(const ClaimId& id);
  Result<Stage> decide_again(const claims::ClaimRows& rows, int attempt);
  Result<Stage> pass_unread(const ClaimId& id);
  Result<void> restore_ruling(const ClaimId& id, std::uint16_t number,
                              DecisionFile& standing) const;
  Result<Draft> open_without_bill(const ClaimId& id);
  Result<Draft> draft_money(const ClaimId& id);
  Result<claims::OpenedSum> open_left_balance(const CaseFile& file, const InvoiceTag& tag,
                                              BalanceOpening reported);
  Result<contracts::Accumulators> open_year(Draft& draft) const;
  Result<void> check_year(const PolicyId& policy, const KeptDecision& decision,
                          Height computed) const;
  Result<std::uint64_t> overpayment_now(const claims::ClaimRows& rows) const;

  // settlement_decisions.cpp
  Result<void> open_standing(Draft& draft) const;
  void add_terms(Draft& draft);
  Result<void> open_settlement(Draft& draft);
  void add_earlier_payers(Draft& draft, const std::vector<InvoiceTag>& tags) const;
  Result<void> add_history(Draft& draft) const;
  static bool is_choice_outdated(const Draft& draft);
  Result<bool> carry_ruling(Draft& draft, const contracts::Accumulators& sums) const;
  static void settle(Draft& draft);
  bool is_prescription_filled(const Draft& draft) const;
  Result<std::uint16_t> post_money_back(const claims::ClaimRows& rows, std::uint64_t amount,
                                        const std::string& reference,
                                        const contracts::MemberState& adjuster,
                                        std::uint16_t cancelled = 0);
  void keep_checked(const ClaimId& id, const Hash& grounds) const;

  // review_decisions.cpp
  Result<Comparison> compare_bill(const CaseFile& file, bool for_program);
  Result<bool> has_bill_doubt(const Draft& draft, const contracts::DecisionInput& input);
  Result<Proposal> with_doubts(Proposal proposal, const CaseFile& file,
                               const contracts::DecisionInput& input);
  Result<OperationOutcome> finish(const ClaimId& id, const Hash& name);
  Result<OperationOutcome> try_to_post(const Hash& name);
  Result<OperationOutcome> post_applied(const contracts::ClaimsDecide& content,
                                        std::vector<ledger::Cosignature> cosignatures);

  const Services& services_;
  const PublicContents& contents_;
  const ClaimantIndex& claimants_;
  PendingDecisions& pending_;
  ClaimWork& work_;
  const ClaimIndex& index_;
  const decltype(Stores::ask_history) ask_history_;
  Countersignatures signatures_;
  DuplicateCheck duplicates_{services_};
  BillScreening screening_{services_, index_};
  OwedGrants grants_{services_, contents_};
  /// Parallel decisions of a policy would change the same total, and the chain would refuse them.
  KeyLocks<PolicyId> policies_;
  mutable std::mutex mutex_;
  ClaimQueue waiting_;
  ClaimQueue repeated_;  ///< claims whose bill has a decision already
  std::size_t free_threads_;
  const std::size_t share_;  ///< threads that may decide claims of one hospital at a time
  std::map<InstitutionId, std::size_t> deciding_;  ///< claims by hospital
  std::map<ClaimId, InstitutionId> admitted_;      ///< enqueued for a decision, with their hospital
  /// Attempts that are under way, with the claims that have given way to each.
  std::map<ClaimId, std::vector<ClaimId>> in_line_;
  std::map<ClaimId, UnsignedPtr> unsigned_;
  std::map<ClaimId, UnsignedPtr> posted_;  ///< no thread waits for them, so they can share a block
  Controller<ClaimId> decisions_;
};

}  // namespace baolian::node
