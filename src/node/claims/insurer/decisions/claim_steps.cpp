/// ClaimAgent: the facts that claims::next_steps() needs, and what each step does.
#include "claims/kept_parts.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"
#include "node/claims/insurer/decisions/claim_agent.h"
#include "node/claims/insurer/payments/chain_bookings.h"
#include "node/claims/insurer/payments/payee.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/records/access/claim_records.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/idempotent_submission.h"

namespace baolian::node {
namespace {

using claims::LetterFact;
using claims::PaymentFact;
using claims::RecordFact;
using claims::StepKind;

/// The program does not wait for a paper: any institution could bring one and not send it.
RecordFact record_fact(const Services& services, const claims::ClaimRows& rows,
                       const contracts::RecordRef& record) {
  if (services.records.contains(record)) return RecordFact::here;
  const bool is_needed =
      record == rows.claim.payload || (states_facts(services, rows.claim, record) &&
                                       !is_claim_record_refused(services, rows.id, record));
  return is_needed ? RecordFact::awaited : RecordFact::missing;
}

LetterFact letter_fact(const LetterStore& letters, const Hash& decision) {
  if (letters.is_given(decision)) return LetterFact::finished;
  if (!letters.is_waiting(decision)) return LetterFact::none;
  const auto letter = letters.find(decision);
  return letter && letter->is_sent() ? LetterFact::sent : LetterFact::waiting;
}

/// What the request ids of a step about one decision follow from.
Hash step_hash(const ClaimId& claim, std::uint16_t number) {
  return crypto::hash_in_domain("step", {claim.view(), encode(number)});
}

/// The chain refuses a challenge as too early if this node's clock is ahead.
TimeMs challenge(const Services& services, std::string_view name, const StepId& step) {
  const auto is_applied = [](const ledger::Receipt& receipt) {
    return receipt.status == ledger::ReceiptStatus::applied;
  };
  return submit_once(services, {name, step_hash(step.claim, step.number), is_applied},
                     contracts::ClaimsChallenge{{}, step.claim, step.number});
}

Result<TimeMs> report_missing(const Services& services, const claims::ClaimRows& rows) {
  const auto grant = granted_claim_record(services, rows.id, rows.claim.payload);
  if (!grant) return fail(Errc::not_found, "the grant of the bill has ended");
  return submit_once(services, {"not_received", contracts::id_cast<Hash>(*grant)},
                     contracts::ClaimsNotReceived{{}, rows.id, *grant});
}

Result<TimeMs> ask_reporter(const Services& services, const StepId& step) {
  TRY(const auto decision, services.store.get(kUnanswered, decision_id(step.claim, step.number)));
  if (!decision) return services.clock();
  return submit_once(services, {"ask", step_hash(step.claim, step.number)},
                     contracts::ClaimsAsk{{}, step.claim, step.number, *decision});
}

/// A recovered decision may be a repayment.
Result<void> fetch_and_book(const Services& services, OpeningsRecovery& recovery,
                            const StepId& step) {
  const Result<void> fetched = recovery.fetch(step.claim, step.number);
  TRY(book_repayments(services, step.claim));
  return fetched;
}

/// Makes the step decide owed, which asks the hospital for its terms.
TimeMs reopen_terms(const Services& services, const ClaimAdjudicator& adjudication,
                    const claims::ClaimRows& rows) {
  const auto checked = or_throw(services.store.get(kCheckedPayouts, rows.id));
  if (checked && !adjudication.may_decide_again(rows)) {
    Changes changes;
    changes.put(kCheckedPayouts, rows.id, claims::with_open_terms(*checked));
    services.store.commit_later(std::move(changes));
  }
  const auto decided = contracts::find_decision(services.state(), rows.id, rows.payout->number);
  return claims::next_question_for_terms(decided ? decided->decided_at : TimeMs{},
                                         services.clock());
}

/// A reporter lacks the amounts of decisions that the regulator signed, or that are newer than the
/// backup from which it was restored.
void add_reporter_facts(const Services& services, const claims::ClaimRows& rows,
                        claims::LocalFacts& facts) {
  const bool was_silent = rows.claim.has_flag(contracts::FlagRule::silent_countersigner);
  for (const claims::DecisionRow& one : rows.decisions) {
    if (!one.payable) continue;
    // Before protocol version 3 the reporter signed itself, so only a lost disk takes the amounts.
    if (!one.payable->settled && !was_silent && services.records.contains(rows.claim.payload)) {
      continue;
    }
    if (const auto amounts = services.openings.amounts(services.state(), rows.id, one.number)) {
      facts.decisions[one.number].payout = amounts->by_bank();
    } else {
      facts.regulator = escrow_institution_of(services.members()).value_or(InstitutionId{});
    }
  }
}

}  // namespace

claims::LocalFacts ClaimAgent::facts_of(const claims::ClaimRows& rows) const {
  claims::LocalFacts out;
  out.self = services_.self;
  for (const claims::DecisionRow& one : rows.decisions) {
    out.decisions[one.number].is_checked =
        one.payable && one.payable->countersigning != contracts::Countersigning::countersigned &&
        services_.store.has(kCheckedDecisions, decision_id(rows.id, one.number));
  }
  if (rows.claim.insurer() == services_.self) add_insurer_facts(rows, out);
  if (rows.claim.reporter == services_.self) add_reporter_facts(services_, rows, out);
  return out;
}

void ClaimAgent::add_insurer_facts(const claims::ClaimRows& rows, claims::LocalFacts& facts) const {
  const LocalStore& store = services_.store;
  const ClaimId& id = rows.id;
  facts.has_letter_program = parts_.letters.has_program();
  facts.has_person = store.has(kPersons, contracts::id_cast<Hash>(id));
  facts.has_signed_decision = !parts_.pending.approved_for(id).empty();
  facts.is_unanswered = store.has(kUnanswered, decision_id(id, rows.claim.next_decision));
  facts.is_case_closed = rows.is_corrected_too_late && is_case_closed(services_, id);
  facts.is_bill_doubted = is_bill_doubted(services_, id, rows.claim);
  facts.may_pay_otherwise = parts_.adjudication.may_decide_again(rows);
  facts.has_kept_money = open_kept_money(services_, rows) > 0;
  for (const claims::RecordRow& one : rows.records) {
    facts.records.push_back(record_fact(services_, rows, one.record));
  }
  if (rows.claim.phase == contracts::ClaimPhase::filed) {
    if (const auto grant = granted_claim_record(services_, id, rows.claim.payload)) {
      facts.bill_grant = contracts::find_grant(services_.state(), *grant);
    }
  }
  for (const claims::DecisionRow& one : rows.decisions) {
    const Hash decision = decision_id(id, one.number);
    claims::DecisionFacts& known = facts.decisions[one.number];
    known.letter = letter_fact(parts_.letters.letters(), decision);
    if (!one.payable) continue;
    if (const auto amounts = services_.openings.amounts(services_.state(), id, one.number)) {
      known.payout = amounts->by_bank();
    }
    known.payment = parts_.payments.fact_of(decision);
    known.is_confirmed = store.has(kConfirmedDecisions, decision);
    if (known.payout && facts.has_person) continue;  // finding the regulator takes long
    facts.regulator = escrow_institution_of(services_.members()).value_or(InstitutionId{});
  }
}

void ClaimAgent::perform(const ClaimSnapshot& snapshot, const claims::Step& step) {
  const ClaimId& claim = snapshot.rows.id;
  const std::uint16_t number = step.number;
  const StepId id{claim, step.kind, number};
  const auto done = [&](const Result<void>& result) { parts_.work.end(id, result); };
  const auto submitted = [&](const Result<TimeMs>& again) {
    again ? parts_.work.end(id, ok(), *again) : parts_.work.end(id, again.error());
  };
  switch (step.kind) {
    case StepKind::request_record:
      return submitted(
          request_claim_record(services_, claim, snapshot.rows.records[number].record));
    case StepKind::report_missing:
      return submitted(report_missing(services_, snapshot.rows));
    case StepKind::decide:
      return parts_.adjudication.consider(claim);
    case StepKind::post_signed:
      return signed_decisions_.enqueue({claim, number});
    case StepKind::ask_reporter:
      if (number == claims::kAskForTerms)
        return submitted(reopen_terms(services_, parts_.adjudication, snapshot.rows));
      return submitted(ask_reporter(services_, id));
    case StepKind::fetch_openings:
      return lost_openings_.enqueue({claim, number});
    case StepKind::send_openings:
      return sent_openings_.enqueue({claim, number});
    case StepKind::order_payment:
      return done(order_payment(snapshot, number));
    case StepKind::post_payment:
      return submitted(post_payment(snapshot, number));
    case StepKind::close_payment:
      return done(close_payment(snapshot, number));
    case StepKind::write_letter:
      return done(parts_.letters.keep(claim, number));
    case StepKind::send_letter:
      return letters_.enqueue({claim, number});
    case StepKind::post_letter:
      return submitted(parts_.letters.post_sent(claim, number));
    case StepKind::close_letter:
      return done(parts_.letters.close(claim, number));
    case StepKind::countersign_late:
      return submitted(submit_once(services_, {"late_countersign", step_hash(claim, number)},
                                   contracts::ClaimsLateCountersign{{}, claim, number}));
    case StepKind::challenge:
      return submitted(challenge(services_, "challenge", id));
    case StepKind::void_decision:
      return submitted(challenge(services_, "challenge_void", id));
    case StepKind::review:
    case StepKind::check_correction:
    case StepKind::check_kept_money:
    case StepKind::take_over:
    case StepKind::check_doubted_bill:
      return;  // they are tasks (cases/claim_cases.h)
  }
}

/// It needs no scan and no backoff: ClaimWork plans each attempt.
Controller<ClaimAgent::StepKey> ClaimAgent::step_controller(StepKind kind,
                                                            ControllerOptions options) {
  return {services_.reconciler, std::move(options), [](const auto&) { return KeyPage<StepKey>(); },
          [this, kind](const StepKey& key) {
            const StepId step{key.first, kind, key.second};
            if (parts_.work.take_planned(step)) perform_blocking(step);
            return Next::done();
          }};
}

void ClaimAgent::perform_blocking(const StepId& step) {
  switch (step.kind) {
    case StepKind::post_signed:
      return parts_.adjudication.post_signed(step.claim);
    case StepKind::fetch_openings:
      return parts_.work.end(step, fetch_and_book(services_, parts_.recovery, step));
    case StepKind::send_openings:
      return parts_.work.end(step, parts_.adjudication.send_openings(step.claim, step.number));
    default:
      ASSERT(step.kind == StepKind::send_letter);
      return parts_.work.end(step, parts_.letters.send(step.claim, step.number));
  }
}

PaymentOrder ClaimAgent::order_of(const ClaimSnapshot& snapshot, std::uint16_t number) const {
  PaymentOrder out;
  out.instruction = {decision_id(snapshot.rows.id, number), PayeeKind::person, "-",
                     *snapshot.facts.decisions.at(number).payout, services_.genesis.currency};
  out.claim = snapshot.rows.id;
  out.number = number;
  return out;
}

Result<void> ClaimAgent::order_payment(const ClaimSnapshot& snapshot, std::uint16_t number) {
  PaymentOrder order = order_of(snapshot, number);
  TRY(std::string insured, parts_.claimants.get(snapshot.rows.id));
  TRY(order.instruction.payee, payee_of_claim(services_, snapshot.rows.claim, std::move(insured)));
  TRY(const TimeMs restored_at, last_restore(services_.store));
  TRY(const TimeMs made_at, store_made_at(services_.store.rows()));
  const TimeMs decided_at = snapshot.rows.decisions[number - 1U].payable->decided_at;
  TRY(parts_.payments.order(order, decided_at <= std::max(restored_at, made_at)));
  payments_.wake();
  return ok();
}

Result<TimeMs> ClaimAgent::post_payment(const ClaimSnapshot& snapshot, std::uint16_t number) {
  const Hash decision = decision_id(snapshot.rows.id, number);
  contracts::ClaimsPay content;
  content.claim = snapshot.rows.id;
  content.number = number;
  if (snapshot.facts.decisions.at(number).payout == 0) {
    const Salt salt =
        services_.keys.salt_of("nothing-due", RequestId::from(decision.view().first(16)));
    content.reference = crypto::commit(crypto::domain::kSalted, salt, as_bytes("nothing due"));
  } else {
    TRY(const PaymentOrder order, parts_.payments.find(decision));
    content.reference = crypto::commit(crypto::domain::kSalted, order.reference_salt,
                                       as_bytes(order.answer->reference));
  }
  return submit_once(services_, {"pay", decision}, content);
}

/// After a restore the chain can have a payment of which this node knows nothing.
Result<void> ClaimAgent::close_payment(const ClaimSnapshot& snapshot, std::uint16_t number) {
  if (snapshot.facts.decisions.at(number).payment == PaymentFact::paid) {
    return parts_.payments.posted(decision_id(snapshot.rows.id, number));
  }
  PaymentOrder order = order_of(snapshot, number);
  order.ordered_at = snapshot.rows.decisions[number - 1U].payable->decided_at;
  parts_.payments.rebuild(std::move(order));
  return ok();
}

}  // namespace baolian::node
