#include "node/claims/insurer/payments/decision_json.h"

#include <algorithm>
#include <ranges>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/conditions/explain_conditions.h"
#include "contracts/adjudication/terms.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/claims/insurer/payments/claim_answers.h"

namespace baolian::node {

std::optional<std::string> unpaid_word(const Services& services, const ClaimId& id,
                                       const contracts::ClaimState& claim) {
  const auto state = or_throw(unpaid_after_all(services, id, claim));
  return state ? std::optional<std::string>(enum_name(*state)) : std::nullopt;
}

v1::Claim claim_answer(const Services& services, const ClaimId& id,
                       const contracts::ClaimState& claim) {
  const ledger::StateReader& state = services.state();
  const auto stay = contracts::find_encounter(state, claim.encounter);
  return {.claim = id,
          .state = claim.phase,
          .insurer = claim.insurer(),
          .insurer_name = institution_name(state, claim.insurer()),
          .reporter = claim.reporter,
          .reporter_name = institution_name(state, claim.reporter),
          .policy = claim.policy,
          .product = claim.product,
          .consent = claim.consent,
          .encounter = claim.encounter,
          .filed_ms = claim.filed_at,
          .due = std::string(enum_name(claim.due_kind)),
          .due_ms = claim.due,
          .record = claim.payload.record,
          .version = claim.payload.version,
          .bill_version = claim.payload.version,
          .kind = std::string(
              enum_name(stay ? stay->kind : contracts::ReportKind::inpatient_discharge)),
          .unpaid = unpaid_word(services, id, claim)};
}

v1::Payout payout_answer(const DecisionAmounts& amounts) {
  v1::Payout out{.payable_fen = amounts.payout,
                 .difference_fen = amounts.difference,
                 .kept_fen = amounts.kept,
                 .benefit_fen = amounts.benefit,
                 .payee = amounts.payee == PayeeKind::person ? "person" : "hospital"};
  if (!amounts.granted) return out;
  out.granted_fen = amounts.granted;
  out.set_off_fen = *amounts.granted - std::min(*amounts.granted, amounts.payout);
  out.cause = amounts.cancels_repayment ? "repayment_cancelled" : enum_name(amounts.cause);
  return out;
}

DecisionAmounts decided_amounts(const contracts::Decision& decision, PayeeKind payee) {
  const std::uint64_t before = decision.replacement ? decision.replacement->paid_before : 0;
  const auto difference = static_cast<std::int64_t>(decision.payable - before);
  DecisionAmounts out{decision.payable, decision.kept(), difference, {}, payee, decision.benefit()};
  if (decision.engine >= 5 && decision.outcome == contracts::Outcome::payable) {
    out.granted = decision.granted();
    out.cause = decision.cause();
    out.cancels_repayment = decision.cancels_repayment();
  }
  return out;
}

v1::Payout payout_answer(const contracts::Decision& decision, PayeeKind payee) {
  v1::Payout out = payout_answer(decided_amounts(decision, payee));
  if (out.granted_fen) {
    out.year_overpayment_fen =
        static_cast<std::uint64_t>(std::max<std::int64_t>(decision.year_balance(), 0));
  }
  return out;
}

PayeeKind payee_in(const contracts::ClaimsDecide& content) {
  return content.settlement ? content.settlement->payee : PayeeKind::person;
}

v1::ShownAmounts amounts_answer(const contracts::Decision& decision,
                                const contracts::ClaimsDecide& content) {
  v1::ShownAmounts out{.billed_fen = decision.billed,
                       .payout = payout_answer(decision, payee_in(content)),
                       .bill_version = content.payload_version,
                       .withheld = std::string(enum_name(decision.withheld))};
  for (const auto& reason : decision.reasons) {
    out.reasons.push_back({std::string(enum_name(reason.code)), reason.detail});
    if (reason.code == contracts::ReasonCode::fact_unknown)
      out.reasons.back().fact = enum_name(static_cast<contracts::BillFact>(reason.detail));
  }
  return out;
}

std::optional<std::vector<v1::AppliedTerm>> applied_terms(const contracts::Product& published,
                                                          const contracts::Decision& decision) {
  using enum contracts::Language;
  if (!published.has_terms_by_bill()) return std::nullopt;
  const contracts::Product product = contracts::product_of_decision(published, decision);
  const contracts::FactValues facts = contracts::facts_of(decision);
  std::vector<v1::AppliedTerm> out;
  for (const contracts::DeductibleGroup& group : product.groups) {
    const auto counts = [&](const contracts::DecisionLine& line) {
      const contracts::Liability* const liability = product.find_liability(line.liability);
      return liability != nullptr && liability->group == group.id &&
             line.expense_after > line.expense_before;
    };
    if (group.applied_case == 0 || std::ranges::none_of(decision.lines, counts)) continue;
    const contracts::Condition& when = group.cases[group.applied_case - 1U].when;
    out.push_back(
        {.what = "case",
         .number = group.applied_case,
         .group = group.id,
         .text_zh = "适用特别约定的赔付标准：" + contracts::facts_text(product, when, facts, zh),
         .text_en =
             "Special terms apply, because " + contracts::facts_text(product, when, facts, en)});
  }
  for (const auto& [number, cut] : contracts::sublimit_cuts(decision)) {
    if (number == 0 || number > product.sublimits.size()) continue;  // an audit trusts no trace
    // Without the bill, because a regulator needs an order to see the names of its items.
    const auto text = [&](const char* form, contracts::Language language) {
      return contracts::filled(
          form,
          {contracts::sublimit_text(product, product.sublimits[number - 1U], {}, facts, language),
           contracts::money_text(product, cut, language)});
    };
    out.push_back({.what = "sublimit",
                   .number = number,
                   .cut_fen = cut,
                   .text_zh = text("分项限额：{}；扣减 {}", zh),
                   .text_en = text("Sublimit: {}; this cuts {}", en)});
  }
  return out.empty() ? std::nullopt : std::optional(std::move(out));
}

std::optional<std::vector<std::string>> facts_answer(const contracts::FactValues& facts) {
  if (facts.empty()) return std::nullopt;
  return facts | std::views::transform(contracts::fact_entry) | std::ranges::to<std::vector>();
}

v1::Deciders deciders_of(const PostedDecision& posted) { return {posted.at, posted.adjusters}; }

v1::ShownPayment payment_answer(const PaymentOrder& order, bool with_amount) {
  v1::ShownPayment out{.claim = order.claim,
                       .decision = order.number,
                       .currency = order.instruction.currency,
                       .state = std::string(enum_name(order.state)),
                       .attempts = order.attempts,
                       .reason = order.is_open() || !order.answer ? order.last_reason : "",
                       .reference = order.answer ? order.answer->reference : std::string(),
                       .ordered_ms = order.ordered_at,
                       .next_attempt_ms = order.next_attempt};
  if (!with_amount) return out;
  // The order that follows a returned one has the amount, so a list counts it once.
  const bool is_returned = order.state == PaymentState::returned;
  out.amount_fen = is_returned ? 0 : static_cast<std::int64_t>(order.instruction.amount);
  if (is_returned) out.returned_fen = order.instruction.amount;
  return out;
}

}  // namespace baolian::node
