#include "node/claims/insurer/decisions/claim_adjudicator.h"

#include <algorithm>
#include <tuple>

#include "contracts/claims/encounter_id.h"
#include "contracts/codes.h"
#include "contracts/operations.h"
#include "crypto/commitment.h"
#include "crypto/pedersen.h"
#include "crypto/sealed_box.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/deaths.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/insurer/decisions/highest_grant.h"
#include "node/claims/insurer/desk/missing_contents.h"
#include "node/claims/insurer/desk/missing_facts.h"
#include "node/claims/years/held_years.h"
#include "node/persons/correspondence/handed_in_bills.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/staff_note.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;
using contracts::ClaimsDecide;
using contracts::Countersigning;
using contracts::Outcome;

constexpr int kStaleAttemptsMax = 8;
/// Decisions that one hospital may have to sign at a time. Its other claims wait.
constexpr std::size_t kUnsignedMax = 16;

/// The engine compares days. On the day of the enrolment, the bill could already be known.
bool was_reported_before_enrolment(const Services& services, const CaseFile& file) {
  constexpr std::uint64_t kDayMs = 24 * 3'600'000ULL;
  const contracts::ClaimState& claim = file.claim;
  bool is_before = file.encounter.reported_at < file.enrolled_at;
  if (is_before || file.payload.admitted_day != file.policy.enrolled_day) return is_before;
  // Before protocol version 3, a correction replaces the report, and only the log has the first.
  const TimeMs day_before{file.enrolled_at.value - kDayMs};
  const auto rules =
      ledger::read_as<contracts::ChainRules>(services.state(), contracts::keys::rules());
  if (rules && contracts::Rules{rules->contracts_version}.has_settlement &&
      rules->upgraded_at < day_before)
    return false;
  const auto is_of_stay = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    const auto report = contracts::content_of<contracts::ClaimsReport>(operation);
    is_before =
        report && contracts::encounter_id(claim.reporter, report->encounter) == claim.encounter;
    return is_before;
  };
  find_entry(services.chain,
             {ledger::LogKind::reports_of_institution, contracts::id_cast<Hash>(claim.reporter)},
             contracts::ClaimsReport::kKind, is_of_stay, day_before, file.enrolled_at);
  return is_before;
}

/// Whether the state changed since the decision was computed. It is then computed again.
bool is_stale(const Error& error) {
  using contracts::Code;
  const auto code = refusal_code(error);
  return code == Code::stale_payload || code == Code::stale_balance || code == Code::stale_total ||
         code == Code::stale_accumulator || code == Code::invoice_doubled ||
         code == Code::stale_sequence || code == Code::payee_wrong ||
         code == Code::cosignature_expired;
}

/// Replaces a decision by one that passes the claim to a person and pays nothing.
void leave_to_person(contracts::Decision& decision,
                     std::optional<contracts::ReasonCode> reason = std::nullopt) {
  if (reason) decision.reasons = {{*reason, 0}};
  decision.outcome = Outcome::needs_person;
  decision.payable = 0;
  decision.withheld = contracts::Withheld::none;
  decision.lines.clear();
  decision.replacement.reset();
  std::fill(decision.invoice_payouts.begin(), decision.invoice_payouts.end(), 0);
  decision.after = decision.before;
}

Result<void> check_reported(const CaseFile& file) {
  if (file.differences.empty()) return ok();
  return fail(Errc::request_conflict, "dispute: the bill is not what was reported (" +
                                          std::string(enum_name(file.differences[0])) +
                                          "); speak to the reporter");
}

/// Erases the openings of a draft that the chain will never have. The one that claims.ask names
/// stays: it shows what the hospital was asked.
void forget_unposted(const Services& services, const ClaimsDecide& content) {
  const auto asked = services.store.get(kUnanswered, decision_id(content.claim, content.number));
  if (asked && *asked != content.decision)
    services.openings.forget(content.decision, content.claim);
}

/// A decision of this policy was voided after a later one. The chain's rules then leave its amounts
/// in the accumulators that the later one changed, so the program would compute wrong payouts.
void leave_to_staff(const Services& services, const PolicyId& policy) {
  if (services.store.has(kHeldPolicies, policy)) return;
  const StaffNote note{
      {},
      "一项决定在后续决定作出后被宣告无效，保单年度累计可能仍含其金额，"
      "请人工核算。A decision was voided after a later one: sums of the policy year "
      "may still contain its amounts.",
      services.vault_member,
      services.clock()};
  services.store.put(kHeldPolicies, policy, note);
}

/// Whether an adjuster signed the last question for a paper. The local store forgets it after the
/// restore of an older backup.
bool has_person_asked(const Services& services, const ClaimId& claim) {
  const auto posted = decisions_of(services.chain, claim);
  return posted && !posted->empty() && posted->back().content.outcome == Outcome::needs_paper &&
         !posted->back().adjusters.empty();
}

/// An open claim of the same stay is under another policy, so its mark does not count. Marks that
/// cannot be read count.
bool is_stay_held(const Services& services, const ClaimId& id, const contracts::ClaimState& claim) {
  const auto held = services.store.scan_of(kHeldStays, claim.encounter, SIZE_MAX);
  return !held || std::ranges::any_of(*held, [&](const auto& row) {
    const auto other = contracts::find_claim(services.state(), row.key.second);
    return row.key.second == id || (other && contracts::is_over(other->phase));
  });
}

/// False for a corrected bill, because a patient may wait for it at the counter.
bool is_bill_decided_already(const Services& services, const ClaimId& id,
                             const contracts::ClaimState& claim) {
  if (claim.next_decision <= 1) return false;
  const auto payout = contracts::find_payout(services.state(), id);
  const auto decided =
      payout ? contracts::find_decision(services.state(), id, payout->number) : std::nullopt;
  return decided && decided->payload_version == claim.payload.version;
}

bool is_without_cover(const CaseFile& file, const contracts::Decision& decision) {
  return decision.outcome == Outcome::payable && decision.granted() == 0 &&
         std::max(file.payload.admitted_day, file.policy.from_day) >
             std::min(file.payload.discharged_day, file.policy.to_day);
}

/// An ordinary visit under a policy without cover for visits. Its decision moves no money.
bool is_uncovered_visit(const CaseFile& file) {
  const auto& standing = file.settlement.standing;
  return file.payload.kind() == contracts::BillKind::outpatient &&
         !file.product.for_class(file.settlement.terms.premium_class).covers_visits() &&
         (!standing || (standing->granted() == 0 && standing->payable == 0));
}

/// A stay or visit without cover, or an unchanged bill whose grant does not rise.
bool needs_no_adjuster(const CaseFile& file, const contracts::Decision& decision) {
  if (decision.outcome != Outcome::payable) return false;
  if (is_uncovered_visit(file)) return true;
  const auto& standing = file.settlement.standing;
  if (standing && !file.settlement.is_corrected) return decision.granted() <= standing->granted();
  return is_without_cover(file, decision);
}

/// Passes claims to persons that the program may not decide, whatever the engine's result is.
/// `has_ruling`: an adjuster's earlier ruling still holds for this bill.
void keep_from_program(const Services& services, const CaseFile& file,
                       contracts::Decision& decision, bool has_ruling = false) {
  using contracts::ReasonCode;
  const contracts::ClaimState& claim = file.claim;
  const auto is_doubled = [&](const InvoiceTag& tag) {
    return contracts::find_paid_double(services.state(), tag, claim.reporter).has_value();
  };
  if (claim.reviews > 0 && claim.phase == ClaimPhase::opened) {
    return leave_to_person(decision, ReasonCode::review_continues);
  }
  if (file.payload.invoices.empty()) return;  // a reversed bill pays nothing in any case
  // First, because an adjuster who signs for another reason would pay the invoice twice unawares.
  if (std::ranges::any_of(file.encounter.invoices, is_doubled)) {
    return leave_to_person(decision, ReasonCode::invoice_doubled);
  }
  if (needs_no_adjuster(file, decision)) return;
  if (services.store.has(kHeldPolicies, claim.policy)) {
    return leave_to_person(decision, ReasonCode::policy_under_review);
  }
  if (is_corrected_too_late(services.state(), claim.encounter)) {
    return leave_to_person(decision, ReasonCode::corrected_too_late);
  }
  if (has_ruling) {
    const auto& standing = file.settlement.standing;
    const bool rises =
        decision.replacement && standing && decision.granted() > amount_to_approve(*standing);
    const auto& above = file.product.additions.person_above;
    if (rises && above && decision.granted() > *above)
      leave_to_person(decision, ReasonCode::payout_large);
    return;
  }
  if (was_reported_before_enrolment(services, file)) {
    return leave_to_person(decision, ReasonCode::stay_before_enrolment);
  }
  // The adjuster who asked for a paper reviews it, even if it could be read automatically.
  if (services.store.has(kHeldClaims, file.id) || has_person_asked(services, file.id)) {
    return leave_to_person(decision, ReasonCode::supplement_to_read);
  }
  if (is_stay_held(services, file.id, claim)) return leave_to_person(decision);
  // The program asks for papers only once. A person reviews the answer.
  const bool asks_again = decision.outcome == Outcome::needs_paper &&
                          (!claim.supplements.empty() || contracts::is_decided(claim.phase));
  if (asks_again) leave_to_person(decision);
}

/// Asks for the paper that only the hospital can bring: a bill that agrees with its report.
contracts::Decision dispute(const CaseFile& file) {
  contracts::Decision out;
  const bool may_ask = file.claim.supplements.empty() && file.claim.reviews == 0;
  out.engine = contracts::kReplayingEngine;
  out.outcome = may_ask ? Outcome::needs_paper : Outcome::needs_person;
  for (const contracts::ReportDifference one : file.differences) {
    out.reasons.push_back({contracts::ReasonCode::report_differs, static_cast<std::uint32_t>(one)});
  }
  return out;
}

Result<bool> rises_after_death(const Services& services, const CaseFile& file,
                               const contracts::Decision& decision) {
  const auto& standing = file.settlement.standing;
  if (decision.outcome != Outcome::payable ||
      decision.granted() <= (standing ? standing->granted() : 0))
    return false;
  TRY(const auto doubt, doubt_of_death(services, file));
  return doubt.has_value();
}

}  // namespace

Result<void> check_decision_free(const Services& services, const ClaimId& id) {
  TRY(const auto tasks, services.tasks.holding(Held::decision, as_subject(id)));
  if (tasks.empty()) return ok();
  return refuse(
      Errc::busy, NodeReason::payouts_paused,
      "the task '" + tasks.front().kind + "' holds the decision: see 'baolian task list'");
}

ClaimAdjudicator::ClaimAdjudicator(const Services& services, const Stores& stores,
                                   std::size_t threads)
    : services_(services),
      contents_(stores.contents),
      claimants_(stores.claimants),
      pending_(stores.pending),
      work_(stores.work),
      index_(stores.index),
      ask_history_(stores.ask_history),
      signatures_(services),
      free_threads_(threads),
      share_(std::max<std::size_t>(1, threads - threads / 4)),
      decisions_(
          services.reconciler, {.name = "decisions", .concurrency = threads},
          [](const auto&) { return KeyPage<ClaimId>(); },
          std::bind_front(&ClaimAdjudicator::reconcile, this)) {}

/// Releasing the lock of a policy calls consider(), which needs all members.
ClaimAdjudicator::~ClaimAdjudicator() {
  std::exchange(unsigned_, {}).clear();
  std::exchange(posted_, {}).clear();
}

/// After a stop nothing posts the unsigned decisions, so their locks stay held.
Result<ClaimAdjudicator::LockedPolicy> ClaimAdjudicator::lock_policy(const PolicyId& policy) {
  TRY(const PolicyId key, lock_key(policy));
  for (;;) {
    auto locked = policies_.lock({key}, std::chrono::milliseconds(200), "the node stops");
    if (locked || services_.reconciler.stopping()) return locked;
  }
}

void ClaimAdjudicator::consider(const ClaimId& id) {
  const std::lock_guard lock(mutex_);
  push_waiting(id);
  admit_waiting();
}

/// Requires: mutex_ is held.
void ClaimAdjudicator::push_waiting(const ClaimId& id) {
  const auto claim = contracts::find_claim(services_.state(), id);
  ASSERT(claim.has_value());  // it has a step, and claims stay in the state
  in_line_.try_emplace(id);
  if (is_bill_decided_already(services_, id, *claim)) {
    repeated_.push(claim->reporter, id, claim->policy);
  } else {
    waiting_.push(claim->reporter, id);
  }
}

/// Leaves the claims of a hospital that has many decisions to sign. Requires: mutex_ is held.
void ClaimAdjudicator::admit_waiting() {
  std::map<InstitutionId, std::size_t> open;
  for (const auto& [claim, decision] : unsigned_) ++open[decision->reporter];
  while (free_threads_ > 0) {
    auto next = waiting_.take([&](const InstitutionId& hospital) {
      return open[hospital] < kUnsignedMax && deciding_[hospital] < share_;
    });
    // Repeated decisions leave threads and signatures for the next patient.
    if (!next && repeated_.policies_taken() < share_) {
      next = repeated_.take([&](const InstitutionId& hospital) {
        return 2 * open[hospital] < kUnsignedMax && 2 * deciding_[hospital] < share_;
      });
    }
    if (!next) return;
    --free_threads_;
    ++deciding_[next->first];
    admitted_.emplace(next->second, next->first);
    decisions_.enqueue(next->second);
  }
}

/// Decides an admitted claim, posts a decision whose call has ended, or takes the chain's answer.
/// ClaimWork plans the next attempt, and only one at a time.
Next ClaimAdjudicator::reconcile(const ClaimId& id) {
  std::unique_lock lock(mutex_);
  if (const auto admitted = admitted_.extract(id)) {
    lock.unlock();
    conclude(id, 0, adjudicate(id, 0));
    lock.lock();
    ++free_threads_;
    --deciding_[admitted.mapped()];
    repeated_.finish(id);
    admit_waiting();
  } else if (unsigned_.contains(id) && unsigned_.at(id)->answer.has_value()) {
    const UnsignedPtr decision = std::move(unsigned_.extract(id).mapped());
    admit_waiting();
    lock.unlock();
    if (const Result<void> posted = post_answered(decision); !posted) {
      decision->locked.reset();
      conclude(id, decision->attempt, posted.error());
    }
    lock.lock();
  } else if (posted_.contains(id) && posted_.at(id)->outcome.has_value()) {
    const UnsignedPtr decision = std::move(posted_.extract(id).mapped());
    lock.unlock();
    const auto stage = end_posted(*decision);
    decision->locked.reset();
    conclude(id, decision->attempt, stage);
    lock.lock();
  }
  if (posted_.contains(id)) return Next::retry("a decision is not certified yet", claims::kNever);
  if (!unsigned_.contains(id)) return Next::done();
  return Next::retry("the hospital has not countersigned yet", claims::kNever);
}

void ClaimAdjudicator::conclude(const ClaimId& id, int attempt, const Result<Stage>& stage) {
  const StepId step{id, claims::StepKind::decide};
  if (stage && *stage == Stage::waits) return;
  if (stage && *stage == Stage::settled) {
    leave_line(id);
    return work_.end(step, ok(), services_.clock());
  }
  if (stage) return end_attempt(step, ok());
  if (!is_stale(stage.error())) return end_attempt(step, stage.error());
  if (attempt + 1 < kStaleAttemptsMax)
    return conclude(id, attempt + 1, adjudicate(id, attempt + 1));
  end_attempt(step, fail(Errc::busy, "others decided on the same balance or policy each time"));
}

/// While the hospital's node is away, nothing changes before another one may sign.
void ClaimAdjudicator::end_attempt(const StepId& step, const Result<void>& result) {
  constexpr std::uint64_t kPausedMs = 2'000;
  constexpr std::uint64_t kDoubtedMs = 60'000;  // the hospital does not say when its doubt ends
  if (step.kind == claims::StepKind::decide) leave_line(step.claim);
  if (!result && is_refusal(result.error(), NodeReason::payouts_paused)) {
    return work_.end(step, result, services_.clock() + kPausedMs);
  }
  if (!result && is_refusal(result.error(), ApiCode::task_open)) {
    return work_.end(step, result,
                     std::min(work_.after_pause(step), services_.clock() + kDoubtedMs));
  }
  const bool is_unsigned = !result && result.error().code == kNotSignedYet;
  std::optional<TimeMs> again = is_unsigned ? signatures_.next_step_at(step.claim) : std::nullopt;
  const auto claim = again ? contracts::find_claim(services_.state(), step.claim) : std::nullopt;
  if (claim && services_.readiness.since(claim->reporter)) {
    again = std::min(*again, work_.after_pause(step));
  }
  work_.end(step, result, again);
}

Result<ClaimAdjudicator::Stage> ClaimAdjudicator::adjudicate(const ClaimId& id, int attempt) {
  // Repeated decisions must not outrun the event loop, where the next patient's events would wait.
  if (const auto claim = contracts::find_claim(services_.state(), id);
      claim && is_bill_decided_already(services_, id, *claim) && index_.is_complete()) {
    TRY(index_.wait());
  }
  // The claim may have waited long for a thread.
  const auto rows = claims::read_claim(services_.state(), services_.epoch(), id);
  if (!rows || services_.clock() < rows->earlier_payer_until) return Stage::done;
  if (contracts::is_decided(rows->claim.phase)) return decide_again(*rows, attempt);
  if (rows->claim.phase != ClaimPhase::opened) return Stage::done;
  TRY(check_decision_free(services_, id));
  if (!index_.is_complete()) TRY(index_.wait());
  if (grants_.awaits_correction(*rows))
    return fail(Errc::busy, "a corrected bill of this policy year is decided first");
  TRY(const PolicyId key, lock_key(rows->claim.policy));
  auto locked = policies_.try_lock(key, [this, id] { consider(id); });
  if (!locked) return Stage::waits;
  if (claims::goes_on_unread(*rows)) return pass_unread(id);
  TRY(Draft drafted, draft(id, std::nullopt));
  if (drafted.content.claim.is_zero()) TRY(check_reported(drafted.file));
  return send(std::move(drafted), *std::move(locked), attempt);
}

void ClaimAdjudicator::discard(const Draft& draft) const {
  forget_unposted(services_, draft.content);
}

Result<ClaimAdjudicator::Stage> ClaimAdjudicator::send(Draft drafted, LockedPolicy locked,
                                                       int attempt) {
  if (drafted.content.outcome == Outcome::payable) {
    request_signature(std::move(drafted), std::move(locked), attempt);
    return Stage::waits;
  }
  TRY(post_applied(drafted.content, {}));
  return Stage::done;
}

/// Sends the decision to the hospital. reconcile() continues.
void ClaimAdjudicator::request_signature(Draft drafted, LockedPolicy locked, int attempt) {
  drafted.file.payload = {};  // a bill can have megabytes
  const InstitutionId reporter = drafted.file.claim.reporter;
  const auto decision = std::make_shared<Unsigned>(
      Unsigned{std::move(drafted), std::move(locked), attempt, reporter});
  const Draft& asked = decision->draft;
  const ClaimId id = asked.file.id;
  {
    const std::lock_guard lock(mutex_);
    unsigned_.emplace(id, decision);
  }
  signatures_.request(reporter, asked.kept, asked.file.height,
                      [this, id](Result<ledger::Cosignature> answer) {
                        const std::lock_guard lock(mutex_);
                        unsigned_.at(id)->answer.emplace(std::move(answer));
                        decisions_.enqueue(id);
                      });
}

/// Posts a decision with the hospital's signature, or alone if the hospital was silent too long.
/// reconcile() continues.
Result<void> ClaimAdjudicator::post_answered(const UnsignedPtr& decision) {
  const Result<ledger::Cosignature>& answer = *decision->answer;
  Draft& drafted = decision->draft;
  // The patient may have left since the hospital named the payee. One that refuses again is silent.
  if (!answer && decision->attempt < 2 &&
      refusal_code(answer.error()) == contracts::Code::payee_wrong) {
    forget_unposted(services_, drafted.content);
    return answer.error();
  }
  const auto signature =
      signatures_.conclude(drafted.file.id, drafted.kept, drafted.file.height, answer);
  const bool is_outdated =
      has_lost_days(services_, drafted.file.claim, drafted.content) ||
      !check_year(drafted.file.claim.policy, drafted.kept, drafted.file.height);
  if (!signature || !*signature || is_outdated) forget_unposted(services_, drafted.content);
  if (!signature) return signature.error();
  if (is_outdated)
    return refuse(Errc::busy, contracts::Code::stale_payload, "the cover has changed");
  std::vector<ledger::Cosignature> cosignatures;
  if (*signature) {
    cosignatures.push_back(**signature);
  } else {
    TRY(leave_uncountersigned(drafted));
  }
  TRY(ledger::Operation operation, operation_of(drafted.content, std::move(cosignatures)));
  const ClaimId id = drafted.file.id;
  {
    const std::lock_guard lock(mutex_);
    posted_.emplace(id, decision);
  }
  services_.submitter.submit(services_.agent_key(), {std::move(operation)},
                             [this, id](Result<std::vector<OperationOutcome>> outcome) {
                               const std::lock_guard lock(mutex_);
                               posted_.at(id)->outcome.emplace(std::move(outcome));
                               decisions_.enqueue(id);
                             });
  return ok();
}

Result<ClaimAdjudicator::Stage> ClaimAdjudicator::end_posted(const Unsigned& decision) {
  const Draft& drafted = decision.draft;
  TRY(const std::vector<OperationOutcome> outcomes, *decision.outcome);
  const OperationOutcome& outcome = outcomes.front();
  if (outcome.receipt.status != ledger::ReceiptStatus::applied) {
    if (outcome.receipt.status == ledger::ReceiptStatus::rejected) {
      forget_unposted(services_, drafted.content);
    }
    return receipt_error(outcome.receipt);
  }
  signatures_.forget_question(drafted.file.id, drafted.content.number);
  return Stage::settled;
}

Result<void> ClaimAdjudicator::open_balances(Draft& draft) {
  const CaseFile& file = draft.file;
  TRY(const std::vector<InvoiceTag> tags, contracts::match_invoices(file.payload, file.reported));
  for (std::size_t i = 0; i < tags.size(); ++i) {
    const auto invoice = contracts::find_invoice(services_.state(), tags[i], file.claim.reporter);
    if (!invoice) return fail(Errc::not_found, "an invoice is not on the chain");
    if (invoice->frozen && invoice->frozen->claim != file.id) {
      return fail(Errc::busy, "an invoice is held by an uncountersigned decision");
    }
    TRY(const auto left, open_left_balance(file, tags[i], file.payload.openings.balances[i]));
    draft.before.invoices.emplace_back(tags[i], left);
    draft.kept.file.standings.push_back({left.opening.amount});
  }
  add_earlier_payers(draft, tags);
  return ok();
}

void ClaimAdjudicator::on_voided(const contracts::DecisionVoided& event) {
  const auto claim = contracts::find_claim(services_.state(), event.claim);
  const auto decisions = decisions_of(services_.chain, event.claim);
  if (event.insurer != services_.self || !claim || !decisions) return;
  const auto is_left = [&](const contracts::AccumulatorLine& line) {
    return !claims::is_unchanged(services_.state(), claim->policy, line);
  };
  for (const PostedDecision& one : *decisions) {
    const bool is_voided = one.content.number == event.number;
    if (is_voided && std::ranges::any_of(one.content.accumulators, is_left)) {
      leave_to_staff(services_, claim->policy);
    }
  }
}

/// Opens all that the decision builds on. Returns the sums of the year.
Result<contracts::Accumulators> ClaimAdjudicator::open_all(Draft& draft) {
  TRY(open_settlement(draft));
  TRY(open_balances(draft));
  return open_year(draft);
}

Result<ClaimAdjudicator::Draft> ClaimAdjudicator::draft(
    const ClaimId& id, const std::optional<contracts::Ruling>& ruling,
    const contracts::MemberState* person, Height look, const std::vector<std::string>& diagnoses) {
  using contracts::ReasonCode;
  Draft out;
  TRY(out.file, open_case(services_, contents_, id, person, look));
  choose_map(services_, contents_, out.file);
  if (!out.file.differences.empty()) {
    // Only the next version of the bill can settle it.
    if (ruling || contracts::is_decided(out.file.claim.phase)) return out;
    out.decision = dispute(out.file);
    TRY(complete(out));
    return out;
  }
  claimants_.keep_later(id, out.file.payload.person.value);  // complete() syncs
  note_handed_in(services_, out.file.claim.encounter, out.file.payload);
  TRY(note_stated_death(services_, id, out.file.payload));
  TRY(contracts::Accumulators accumulators, open_all(out));
  if (const auto& grant = out.file.settlement.grant; grant && grant->is_wrong_person)
    TRY(note_stated_death(services_, id, out.file.payload, /*is_wrong_person=*/true));
  if (!ruling && is_uncovered_visit(out.file)) {
    out.decision = contracts::decide(
        out.file.input(out.kept.file.standings, std::move(accumulators), std::nullopt));
    TRY(compare_bill(out.file, /*for_program=*/true));  // so that no later bill must open this one
    keep_from_program(services_, out.file, out.decision);
    TRY(complete(out));
    return out;
  }
  if (!ruling) TRY(await_contents(out.file, services_.clock()));
  out.kept.file.ruling = ruling;
  TRY(ruling ? add_choice(out, accumulators, diagnoses) : add_history(out));
  TRY(const bool is_outdated, ruling ? Result<bool>(false) : carry_ruling(out, accumulators));
  const contracts::DecisionInput input =
      out.file.input(out.kept.file.standings, std::move(accumulators), out.kept.file.ruling);
  TRY(contracts::check_ruling(input));
  out.decision = contracts::decide(input);
  TRY(const bool has_doubt, ruling ? Result<bool>(false) : has_bill_doubt(out, input));
  if (ruling) TRY(screening_.check_for_adjuster(out.file, input));
  TRY(const bool is_stopped,
      ruling ? Result<bool>(false) : screening_.stops(out.file, out.decision, has_doubt));
  if (is_outdated && !is_without_cover(out.file, out.decision)) {
    leave_to_person(out.decision, ReasonCode::ruling_outdated);
  } else if (!ruling && is_prescription_filled(out)) {
    leave_to_person(out.decision, ReasonCode::prescription_filled);
  } else if (!ruling) {
    keep_from_program(services_, out.file, out.decision, out.kept.file.ruling.has_value());
    // No reason is stored: the engines have none for it, and the hospital must not learn it.
    if (has_doubt) leave_to_person(out.decision);
    TRY(const bool may_have_died, rises_after_death(services_, out.file, out.decision));
    if (out.decision.outcome == Outcome::payable && (out.is_year_held || may_have_died))
      leave_to_person(out.decision, ReasonCode::policy_under_review);
    if (is_stopped && out.decision.outcome == Outcome::payable)
      leave_to_person(out.decision, ReasonCode::risk_flag);
    TRY(screening_.sample(out.file, out.decision));
  } else if (out.is_year_held) {
    TRY(const auto year, whole_year(out.file.claim.policy));
    TRY(const auto holds, holds_of_year(services_, *year));
    const auto payee =
        payee_of_decision(out.file, out.decision, out.is_at_counter, out.is_hospital_silent);
    TRY(check_outside_money(holds, out.decision, payee == contracts::PayeeKind::institution));
  }
  if (out.decision.outcome != Outcome::payable) note_waiting_amount(services_, out.file, input);
  TRY(complete(out));
  if (ruling || out.file.settlement.is_corrected)
    note_doubt_of_facts(services_, out.file, input, out.content.decision);
  return out;
}

/// Makes the operation for the draft's decision, and stores its openings.
Result<void> ClaimAdjudicator::complete(Draft& draft) const {
  fill_content(draft);
  if (draft.kept.file.settlement) settle(draft);
  if (draft.content.outcome == Outcome::payable) TRY(add_sums(draft));
  return seal_escrow(draft);
}

Result<void> ClaimAdjudicator::open_sums(CaseLook& look, const contracts::MemberState& adjuster) {
  TRY(check_reported(look.file));
  choose_map(services_, contents_, look.file);
  TRY(note_stated_death(services_, look.file.id, look.file.payload));
  Draft drafted;
  drafted.file = look.file;
  TRY(look.accumulators, open_all(drafted));
  TRY(add_history(drafted));
  look.file = drafted.file;
  look.earlier_ruling = earlier_ruling(drafted, adjuster);
  TRY(look.death, doubt_of_death(services_, look.file));
  TRY(const bool is_withdrawn,
      is_death_withdrawn(services_, look.file.id, look.file.payload.discharged_day));
  if (is_withdrawn && !look.death) look.death = withdrawn_death_doubt();
  look.against_bureau = drafted.against_bureau;
  look.is_at_counter = drafted.is_at_counter;
  look.is_hospital_silent = drafted.is_hospital_silent;
  look.standings = drafted.kept.file.standings;
  const auto input = look.file.input(look.standings, look.accumulators, std::nullopt);
  TRY(screening_.check_for_adjuster(look.file, input));
  contracts::Decision decision = contracts::decide(input);
  look.doubts = decision.reasons;
  keep_from_program(services_, look.file, decision);
  look.doubts.insert(look.doubts.end(), decision.reasons.begin(), decision.reasons.end());
  TRY(const bool may_have_died, rises_after_death(services_, look.file, decision));
  if (decision.outcome == Outcome::payable && (drafted.is_year_held || may_have_died))
    look.doubts.push_back({contracts::ReasonCode::policy_under_review, 0});
  if (is_prescription_filled(drafted))
    look.doubts.push_back({contracts::ReasonCode::prescription_filled, 0});
  if (drafted.standing && (drafted.standing->ruling || look.earlier_ruling) &&
      (look.file.settlement.is_corrected || is_choice_outdated(drafted))) {
    look.doubts.push_back({contracts::ReasonCode::ruling_outdated, 0});
  }
  return ok();
}

/// Fills the fields that every decision has, and its explanations.
void ClaimAdjudicator::fill_content(Draft& draft) const {
  const CaseFile& file = draft.file;
  ClaimsDecide& content = draft.content;
  content.claim = file.id;
  content.number = file.claim.next_decision;
  content.payload_version = file.claim.payload.version;
  content.outcome = draft.decision.outcome;
  content.product_version = file.claim.product_version;
  content.map = file.map_hash;
  content.rule_set = draft.decision.rule_set;
  content.engine = draft.decision.engine;
  draft.kept.file.decision = encode(draft.decision);
  commit_decision(draft);
  std::tie(draft.kept.explanation_zh, draft.kept.explanation_en) =
      explanations(services_, file, content.number, draft.decision, draft.kept.file.ruling);
}

void ClaimAdjudicator::commit_decision(Draft& draft) {
  DecisionFile& file = draft.kept.file;
  file.decision_salt = crypto::new_salt();
  draft.content.decision = decision_commitment(file.decision_salt, file.decision);
}

Result<void> ClaimAdjudicator::add_sums(Draft& draft) {
  TRY(claims::SumsAfter after,
      claims::commit_sums(draft.decision, draft.before, crypto::new_blinding, draft.content));
  DecisionFile& file = draft.kept.file;
  file.payouts = std::move(after.payouts);
  file.balances = std::move(after.balances);
  file.total = after.total;
  if (file.settlement) {
    file.settlement->kept = after.kept;
    file.settlement->benefit = after.benefit;
  }
  return ok();
}

/// Uses a new salt. The variant for a countersignature may already be stored, and after a restart
/// the two must have different commitments.
Result<void> ClaimAdjudicator::leave_uncountersigned(Draft& draft) const {
  draft.content.countersigning = Countersigning::uncountersigned;
  if (draft.content.settlement) draft.content.settlement->payee = contracts::PayeeKind::person;
  commit_decision(draft);
  return seal_escrow(draft);
}

/// The sealed content has a zero in place of the escrow's hash, which is not known before sealing.
Result<void> ClaimAdjudicator::seal_escrow(Draft& draft) const {
  if (draft.content.outcome == Outcome::payable) {
    const auto reader = escrow_key_of(services_.members());
    if (!reader) return fail(Errc::not_found, "this chain has no member of role escrow_reader");
    draft.content.escrow = Hash{};
    draft.kept.file.content = encode(draft.content);
    TRY(draft.kept.escrow, crypto::seal(*reader, encode_decision_file(draft.kept.file)));
    draft.content.escrow = escrow_hash(draft.kept.escrow);
  }
  draft.kept.file.content = encode(draft.content);
  services_.openings.keep(draft.kept);
  return ok();
}

Result<OperationOutcome> ClaimAdjudicator::pass_to_person(const ClaimId& id,
                                                          const contracts::MemberState& adjuster) {
  TRY(const contracts::ClaimState claim, claim_of_insurer(services_, id));
  if (claim.phase != ClaimPhase::waiting_paper && claim.phase != ClaimPhase::opened) {
    return fail(Errc::bad_argument, "the claim is " + std::string(enum_name(claim.phase)) +
                                        "; only one that is opened or waits for a paper can go to "
                                        "a person");
  }
  Draft drafted;
  TRY(drafted.file, open_case(services_, contents_, id, &adjuster));
  // A bill that differs from the report may name another person.
  TRY(check_reported(drafted.file));
  choose_map(services_, contents_, drafted.file);
  note_handed_in(services_, drafted.file.claim.encounter, drafted.file.payload);
  claimants_.keep(id, drafted.file.payload.person.value);
  TRY(note_stated_death(services_, id, drafted.file.payload));
  // The letter says why a person decides, and that depends on the terms.
  if (auto terms = terms_of_case(services_, contents_, drafted.file)) {
    drafted.file.settlement.terms = *std::move(terms);
  }
  // The engine lists missing papers independently of earlier payments.
  for (const auto& balance : drafted.file.payload.openings.balances) {
    drafted.kept.file.standings.push_back({balance.amount});
  }
  drafted.decision =
      contracts::decide(drafted.file.input(drafted.kept.file.standings, {}, std::nullopt));
  leave_to_person(drafted.decision);
  hold_stay(id, claim);
  fill_content(drafted);
  TRY(seal_escrow(drafted));
  return post_applied(drafted.content, {});
}

}  // namespace baolian::node
