#include "node/claims/insurer/cases/claim_cases.h"

#include <algorithm>
#include <array>

#include "node/claims/common/case_names.h"
#include "node/claims/insurer/decisions/countersignatures.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/case_answers.h"

namespace baolian::node {
namespace {

constexpr auto kCaseKinds = std::to_array<CaseKind>({
    {"review_requested",
     "The insured person asks for a review. Two adjusters decide with 'claim review'."},
    {"decision", "The claim needs manual review. Decide it with 'claim review'."},
    {"staff_only",
     "The insured person lets no program read the bill. Fetch it with 'record request CLAIM "
     "--purpose HPAYMT', then take the claim over with 'claim to-person'."},
    {"bill_doubted",
     "The hospital is checking its bill, and countersigns no higher payout meanwhile. Wait, or "
     "choose 'ask': a regulator can then sign in its place."},
    {"bill_corrected",
     "The hospital has corrected a bill whose payout is final. Ask it whether the stay is still "
     "this person's; letters wait for the choice 'same_person'."},
    {"held_year",
     "The node could count this policy year wrongly, so adjusters decide its new and corrected "
     "bills. Go on with 'policy recompute'; 'close' leaves the year held."},
    {"paid_duplicate", "A correction has made a paid bill a probable duplicate. Ask the hospital."},
    {"paid_without_cover",
     "The claim paid for days that are no longer covered. Run 'policy recompute'."},
    {"overpayment",
     "The policy year has paid more than it grants. Lower an order that has not left with 'claim "
     "lower-payment', book returned money with 'claim money-back', "
     "or close the task if you will not ask for it."},
    {"money_kept",
     "The claim has paid more than its corrected bill gives. Lower an order that has not left with "
     "'claim lower-payment', book returned money with 'claim "
     "money-back', or close the task if you will not ask for it."},
    {"year_differs",
     "The policy year differs from the terms. Run 'policy recompute', or close the task after "
     "you have settled the difference outside the network."},
    {"cover_ends_in_stay",
     "The cover ended during the stay. Check what the terms owe for the later days."},
    {"duplicate_gone",
     "The claim was declined as a duplicate, but the other bill is gone. A review corrects it."},
    {"gap_closed", "A later enrolment has made the cover unbroken. Run 'policy recompute'."},
    {"decided_late",
     "A later payer decided first, and did not deduct this share. Run 'policy recompute'."},
    {"earlier_payer_late", "An earlier payer decided after this one. Run 'policy recompute'."},
    {"earlier_payer_kept",
     "An earlier payer may have set an overpayment off against this bill. Run 'policy recompute'."},
    {"second_policy", "A second policy of the year began with new sums. Run 'policy recompute'."},
    {"own_stay",
     "This institution is both hospital and insurer of the stay, so nobody can countersign. "
     "Settle it outside the network, then close the task."},
});

ClaimCase new_case(std::string_view name, const Hash& subject, const PolicyId& policy,
                   std::string_view hospital) {
  return {.task = {.kind = std::string(name),
                   .subject = subject,
                   .label = subject.hex().substr(0, 12).append(" ").append(hospital),
                   .facts = {{.name = "policy", .text = policy.hex()}},
                   .choices = {kCloseChoice}},
          .policy = policy};
}

ClaimCase new_case(std::string_view name, const CaseFacts& facts) {
  const contracts::ClaimState& claim = facts.rows.claim;
  ClaimCase out = new_case(name, as_subject(facts.rows.id), claim.policy, facts.hospital);
  out.task.facts.push_back({.name = "bill_version", .text = std::to_string(claim.payload.version)});
  out.task.facts.push_back({.name = "decisions", .text = std::to_string(claim.next_decision - 1)});
  return out;
}

void add_amount(StaffTask& task, const char* name, std::uint64_t amount) {
  task.facts.push_back({.name = name, .fen = static_cast<std::int64_t>(amount)});
}

void add_open_orders(ClaimCase& open, const CaseFacts& facts, bool is_of_year) {
  for (const OpenOrders& one : facts.orders) {
    if (!is_of_year && one.claim != facts.rows.id) continue;
    open.orders.unpaid += one.unpaid;
    open.orders.untransferred += one.untransferred;
    if (one.untransferred > 0)
      open.task.facts.push_back({.name = "lower_payment_of", .text = one.claim.hex()});
  }
  if (open.orders.unpaid > 0) add_amount(open.task, "unpaid", open.orders.unpaid);
}

ClaimCase case_of_step(const claims::Step& step, const CaseFacts& facts) {
  using enum claims::StepKind;
  const claims::ClaimRows& rows = facts.rows;
  ClaimCase out = new_case(case_name(step, rows.claim), facts);
  StaffTask& task = out.task;
  // A stop can be due before the review, because a later payer waits.
  const TimeMs due = step.kind == review ? std::min(step.due, facts.stop_due) : step.due;
  if (due != claims::kNever) task.facts.push_back({.name = "due", .at_ms = due});
  if (step.kind == check_correction) {
    if (facts.corrected_at != TimeMs{})
      task.facts.push_back({.name = "corrected", .at_ms = facts.corrected_at});
    task.choices.emplace_back(kSamePersonChoice);
    out.cause = correction_cause(rows.id);
  } else if (step.kind == check_kept_money) {
    add_amount(task, "kept", facts.kept);
    add_open_orders(out, facts, /*is_of_year=*/false);
    if (out.orders.unpaid > 0) task.choices.emplace_back(kPayInFullChoice);
    out.cause = decision_id(rows.id, rows.payout->number);
  } else if (step.kind == check_doubted_bill) {
    task.choices = {"ask"};
    out.cause = doubted_bill_cause(rows.id, rows.claim);
  } else {
    task.choices.clear();
  }
  return out;
}

ClaimCase case_of_payout(const PayoutCase& payout, const CaseFacts& facts) {
  ClaimCase out = new_case(case_name(payout), facts);
  out.cause = payout.cause;
  out.payout = payout;
  StaffTask& task = out.task;
  const bool is_overpayment = payout.kind == PayoutCaseKind::overpayment;
  add_open_orders(out, facts, is_overpayment || payout.kind == PayoutCaseKind::year_differs);
  const OpenOrders& orders = out.orders;
  if (payout.kind != PayoutCaseKind::own_stay)
    add_amount(task, "paid", payout.paid - std::min(payout.paid, orders.unpaid));
  if (payout.due) add_amount(task, "by_terms", *payout.due);
  if (payout.due && is_overpayment) {
    const std::uint64_t excess = payout.paid - *payout.due;
    add_amount(task, "overpayment", excess - std::min(excess, orders.untransferred));
  }
  const bool has_held = orders.unpaid > 0 && (holds_orders(payout.kind) || is_overpayment);
  if (has_held || holds_orders(payout.kind)) task.holds = {Held::bank_order};
  if (has_held) task.choices.emplace_back(kPayInFullChoice);
  if (!ends_by_recomputing(payout.kind)) return out;
  for (const YearHold& one : facts.holds) {
    task.facts.push_back({.name = "held_by", .text = std::string(one.name)});
    task.facts.push_back({.name = "held_because", .text = one.fact});
  }
  return out;
}

}  // namespace

std::span<const CaseKind> case_kinds() { return kCaseKinds; }

std::vector<ClaimCase> cases_of_claim(const CaseFacts& facts) {
  const claims::StaffFacts of_staff{!facts.corrected_at, facts.kept > 0, facts.is_bill_doubted};
  std::vector<ClaimCase> out;
  for (const claims::Step& step : claims::staff_steps(facts.rows, of_staff)) {
    out.push_back(case_of_step(step, facts));
  }
  for (const PayoutCase& one : facts.payouts) {
    if (one.kind != PayoutCaseKind::possible_death) out.push_back(case_of_payout(one, facts));
  }
  return out;
}

ClaimCase case_of_own_stay(const EncounterId& stay, const PolicyId& policy, const Hash& cause,
                           std::string_view hospital) {
  ClaimCase out = new_case("own_stay", as_subject(stay), policy, hospital);
  out.cause = cause;
  return out;
}

}  // namespace baolian::node
