#include "claims/next_steps.h"

#include <algorithm>

namespace baolian::claims {
namespace {

using contracts::ClaimPhase;
using contracts::Countersigning;
using Steps = std::vector<Step>;

constexpr std::uint64_t kHourMs = 3'600'000;
/// The insurer sends the openings when the hospital's node is back, so challenges are rare.
constexpr std::uint64_t kChallengeAfterMs = 24 * kHourMs;
/// A letter program also gets the letters that the chain does not require, but no old ones.
constexpr std::uint64_t kNewLetterMs = 72 * kHourMs;

/// The receipt of the bill opens a filed claim. Later the disk may have lost it.
void request_records(const ClaimRows& c, const LocalFacts& f, Steps& out) {
  const bool is_filed = c.claim.phase == ClaimPhase::filed;
  for (std::uint16_t i = 0; i < c.records.size(); ++i) {
    if (is_filed ? i > 0 : f.records.at(i) == RecordFact::here) continue;
    out.push_back({.kind = StepKind::request_record,
                   .number = i,
                   .when_back = c.records[i].custodian,
                   .version = c.records[i].record.version});
  }
}

/// The custodian sends a released bill every few seconds. So after an hour the connection between
/// the two nodes must be broken.
void report_missing(const ClaimRows& c, const LocalFacts& f, Steps& out) {
  const bool is_released = f.bill_grant && f.bill_grant->phase == contracts::GrantPhase::released;
  if (c.claim.phase != ClaimPhase::filed || !is_released || c.is_reported_missing) return;
  const TimeMs released{f.bill_grant->ends_at.value - c.receive_ms};
  out.push_back(
      {.kind = StepKind::report_missing, .from = released + std::min(kHourMs, c.receive_ms / 2)});
}

void decide(const ClaimRows& c, const LocalFacts& f, Steps& out) {
  const bool is_again = contracts::is_decided(c.claim.phase) && f.may_pay_otherwise;
  if ((c.claim.phase != ClaimPhase::opened && !is_again) || !c.has_product) return;
  Step step{
      .kind = StepKind::decide, .when_back = c.claim.reporter, .version = c.claim.payload.version};
  if (!c.may_program_read && !goes_on_unread(c)) {
    // Each attempt would add a refused access to the person's list.
    step.from = kNever;
    step.waits_for =
        "not_authorized: the person lets no program read the bill; a member of the staff takes the "
        "claim over with 'baolian claim to-person'";
  } else if (std::ranges::count(f.records, RecordFact::awaited) > 0) {
    step.from = kNever;
    step.waits_for = "not_found: a record of the claim has not arrived from its custodian";
  } else if (c.earlier_payer_until != TimeMs{}) {
    step.from = c.earlier_payer_until;
    step.waits_for =
        "busy: another claim for this stay is decided first (payer_rank); this one waits at most "
        "three days for it";
  }
  out.push_back(step);
}

/// In any phase: an attempt drops a signed decision that came too late.
void post_signed(const ClaimRows& c, const LocalFacts& f, Steps& out) {
  if (!f.has_signed_decision) return;
  out.push_back({.kind = StepKind::post_signed, .when_back = c.claim.reporter});
}

/// The question on the chain starts the hospital's time to countersign.
void ask_reporter(const ClaimRows& c, const LocalFacts& f, Steps& out) {
  const bool takes_decision =
      contracts::is_decidable(c.claim.phase) || (c.payout && contracts::is_decided(c.claim.phase));
  if (!takes_decision || !f.is_unanswered || c.is_asked) return;
  out.push_back({.kind = StepKind::ask_reporter, .number = c.claim.next_decision});
}

/// Whether the node has lost something that it needs for a payable decision, or for the next claim
/// of the policy.
bool is_lost(const DecisionRow& d, const DecisionFacts& known, const LocalFacts& f) {
  if (!d.payable) return false;
  const bool is_over = d.payable->paid_at != TimeMs{} && d.payable->explained_at != TimeMs{};
  return !known.payout || (!is_over && !f.has_person);
}

void send_openings(const ClaimRows& c, const DecisionRow& d, const DecisionFacts& f, Steps& out) {
  if (!d.payable || !c.claim.has_flag(contracts::FlagRule::silent_countersigner)) return;
  // Even if a regulator has signed, the hospital needs the openings for later decisions.
  if (f.is_confirmed && d.payable->countersigning == Countersigning::countersigned) return;
  out.push_back(
      {.kind = StepKind::send_openings, .number = d.number, .when_back = c.claim.reporter});
}

/// A payout of 0 is posted like any other, so that the chain does not reveal it.
std::optional<StepKind> payment_step(const DecisionRow& d, const DecisionFacts& f) {
  if (!d.payable || f.payment == PaymentFact::finished) return std::nullopt;
  const bool is_posted = d.payable->paid_at != TimeMs{};
  if (is_posted) return f.payout == 0 ? std::nullopt : std::optional(StepKind::close_payment);
  if (f.payout == 0 || f.payment == PaymentFact::paid) return StepKind::post_payment;
  if (f.payment == PaymentFact::none) return StepKind::order_payment;
  return std::nullopt;
}

std::optional<StepKind> letter_step(const ClaimRows& c, const DecisionRow& d,
                                    const LocalFacts& facts, TimeMs now) {
  const DecisionFacts& f = facts.decisions.at(d.number);
  const bool has_program = facts.has_letter_program;
  const bool awaits_papers =
      c.claim.phase == ClaimPhase::waiting_paper && d.number + 1 == c.claim.next_decision;
  const bool is_owed = d.payable ? d.payable->owes_explanation() : awaits_papers;
  // After a correction the next decision has its own letter.
  const bool is_replaced =
      d.payable && c.payout && (c.payout->number > d.number || !c.payout->is_current(c.claim));
  if (f.letter == LetterFact::none) {
    // A lost person is not recovered for a decision that is paid and explained.
    const bool is_new = d.payable && facts.has_person && now < d.payable->decided_at + kNewLetterMs;
    if (!is_replaced && (is_owed || (has_program && is_new))) return StepKind::write_letter;
  } else if (f.letter == LetterFact::sent) {
    return d.payable && is_owed ? StepKind::post_letter : StepKind::close_letter;
  } else if (f.letter == LetterFact::waiting) {
    const bool is_over = d.payable ? d.payable->explained_at != TimeMs{} : !awaits_papers;
    if (is_over || is_replaced) return StepKind::close_letter;
    if (has_program) return StepKind::send_letter;
  }
  return std::nullopt;
}

void follow_decision(const ClaimRows& c, const DecisionRow& d, const LocalFacts& f, TimeMs now,
                     Steps& out) {
  const DecisionFacts& known = f.decisions.at(d.number);
  if (is_lost(d, known, f)) {
    out.push_back({.kind = StepKind::fetch_openings, .number = d.number, .when_back = f.regulator});
    // The books need a payment that the chain has, even if nobody knows its person any more.
    if (known.payout && payment_step(d, known) == StepKind::close_payment)
      out.push_back({.kind = StepKind::close_payment, .number = d.number});
    return;
  }
  // A bill that contradicts its report may name another person, so nobody gets a letter about it.
  const bool is_disputed = !d.payable && !f.has_person;
  const auto letter = is_disputed ? std::nullopt : letter_step(c, d, f, now);
  for (const auto& kind : {letter, payment_step(d, known)}) {
    if (kind) out.push_back({.kind = *kind, .number = d.number});
  }
  send_openings(c, d, known, out);
}

/// A decision that a regulator signed cannot be challenged, so the insurer need not send the
/// openings. Without them the reporter could settle nothing for the stay.
void fetch_as_reporter(const ClaimRows& c, const DecisionRow& d, const LocalFacts& f, Steps& out) {
  if (c.claim.reporter != f.self || c.claim.insurer() == f.self) return;
  if (!d.payable || d.payable->countersigning != Countersigning::countersigned) return;
  if (f.regulator.is_zero() || f.decisions.at(d.number).payout) return;
  out.push_back({.kind = StepKind::fetch_openings, .number = d.number, .when_back = f.regulator});
}

void countersign_late(const DecisionRow& d, const LocalFacts& f, Steps& out) {
  if (!d.payable || d.payable->countersigning == Countersigning::countersigned) return;
  if (!f.decisions.at(d.number).is_checked) return;
  out.push_back({.kind = StepKind::countersign_late, .number = d.number});
}

/// A decision without a countersignature blocks the hospital, which needs the balances of its
/// invoices, and each other insurer that could decide a claim for the stay. The first challenge
/// asks for the openings. The second one voids a decision that is still not countersigned in time.
void challenge(const ClaimRows& c, const DecisionRow& d, const LocalFacts& f, Steps& out) {
  const bool is_held_up = c.claim.reporter == f.self ||
                          (c.claim.insurer() != f.self && c.deciding_insurers.contains(f.self));
  if (!d.unopened || !is_held_up) return;
  const TimeMs open_due = d.unopened->open_due;
  const bool is_first = open_due == TimeMs{};
  out.push_back({.kind = is_first ? StepKind::challenge : StepKind::void_decision,
                 .number = d.number,
                 .from = (is_first ? d.payable->decided_at + kChallengeAfterMs : open_due) + 1});
}

}  // namespace

bool goes_on_unread(const ClaimRows& rows) {
  return !rows.may_program_read && rows.payout &&
         rows.payout->payload_version == rows.claim.payload.version;
}

std::vector<Step> staff_steps(const ClaimRows& rows, const StaffFacts& facts) {
  const contracts::ClaimState& claim = rows.claim;
  const TimeMs due = claim.due_kind == contracts::DeadlineKind::none ? kNever : claim.due;
  Steps out;
  if (rows.is_corrected_too_late && !contracts::is_over(claim.phase) && !facts.is_case_closed) {
    out.push_back({.kind = StepKind::check_correction, .due = due});
  }
  if (facts.has_kept_money) out.push_back({.kind = StepKind::check_kept_money});
  if (claim.phase == ClaimPhase::in_review) out.push_back({.kind = StepKind::review, .due = due});
  const bool is_new = claim.phase == ClaimPhase::filed || claim.phase == ClaimPhase::opened;
  if (is_new && !rows.may_program_read && !goes_on_unread(rows)) {
    out.push_back({.kind = StepKind::take_over, .due = due});
  }
  if (facts.waits_for_doubted_bill)
    out.push_back({.kind = StepKind::check_doubted_bill, .due = due});
  return out;
}

std::vector<Step> next_steps(const ClaimRows& rows, const LocalFacts& facts, TimeMs now) {
  Steps out;
  if (rows.claim.insurer() == facts.self) {
    request_records(rows, facts, out);
    report_missing(rows, facts, out);
    decide(rows, facts, out);
    post_signed(rows, facts, out);
    const bool is_decision_owed = std::ranges::any_of(out, [](const Step& one) {
      return one.kind == StepKind::decide || one.kind == StepKind::post_signed;
    });
    const Steps of_staff = staff_steps(rows, {facts.is_case_closed, facts.has_kept_money,
                                              facts.is_bill_doubted && is_decision_owed});
    out.insert(out.begin(), of_staff.begin(), of_staff.end());
    ask_reporter(rows, facts, out);
    for (const DecisionRow& one : rows.decisions) follow_decision(rows, one, facts, now, out);
  }
  for (const DecisionRow& one : rows.decisions) {
    fetch_as_reporter(rows, one, facts, out);
    countersign_late(one, facts, out);
    challenge(rows, one, facts, out);
  }
  return out;
}

}  // namespace baolian::claims
