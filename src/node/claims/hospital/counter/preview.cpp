#include "node/claims/hospital/counter/preview.h"

#include <algorithm>
#include <numeric>
#include <set>

#include "claims/self_pay.h"
#include "claims/uncompared_diagnosis.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/policy_year.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/terms.h"
#include "contracts/membership/membership.h"
#include "node/claims/common/case_file.h"
#include "node/claims/common/deaths.h"
#include "node/claims/common/judged_days.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/hospital/counter/waiting_reasons.h"
#include "node/claims/years/held_years.h"
#include "node/persons/pseudonyms/pseudonyms.h"

namespace baolian::node {
namespace {

/// Adds what the insurer needs to select and count the cases and sublimits for these expenses. The
/// hospital has applied the other conditions, and the insurer knows the class.
PreviewQuestion3 with_conditions(PreviewQuestion question, const contracts::Product& product,
                                 const contracts::ClaimPayload& bill) {
  PreviewQuestion3 out{{}, std::move(question)};
  std::set<contracts::BillFact> named;
  bool has_terms = false;
  const auto add = [&](const contracts::Condition& when) {
    has_terms = true;
    for (const contracts::FactValue& one : when) named.insert(one.fact);
  };
  for (const contracts::ExpenseLine& line : out.question.expenses) {
    if (line.amount == 0) continue;
    for (const contracts::Sublimit& one : product.sublimits) {
      if (one.measure != contracts::SublimitMeasure::expense && one.limits(line.liability))
        add(one.when);
    }
    if (const auto* group = product.find_group(product.find_liability(line.liability)->group)) {
      for (const contracts::GroupCase& one : group->cases) add(one.when);
    }
  }
  named.erase(contracts::BillFact::premium_class);
  out.facts = contracts::known_facts(bill, 0);
  std::erase_if(out.facts, [&](const auto& one) { return !named.contains(one.fact); });
  // These terms make the order within a day count.
  if (has_terms) out.order = contracts::order_of(bill, out.question.corrects);
  return out;
}

/// One preview while it goes from payer to payer.
class PreviewRound {
 public:
  PreviewRound(const Previewer& parts, const contracts::ClaimPayload& bill, bool is_confirmed,
               Height recorded, const EncounterId& corrects)
      : parts_(parts), recorded_(recorded), corrects_(corrects), left_(open_amounts(bill)) {
    file_.payload = bill;
    // A draft has no public settlement yet.
    file_.settlement.is_confirmed = is_confirmed || bill.details.settlement_number.empty();
    choose_map(parts.services, parts.contents, file_);
    may_have_died_ = stated_day_of_death(bill).value_or(kDayNotStated) < bill.discharged_day;
  }

  std::uint64_t left() const {
    const auto add = [](std::uint64_t sum, const contracts::InvoiceBalance& one) {
      return contracts::add_limited(sum, std::min(one.balance, contracts::kExpenseMax));
    };
    return std::accumulate(left_.begin(), left_.end(), std::uint64_t{0}, add);
  }

  PreviewPayer next(const Payer& payer, const std::vector<Payer>& all) {
    const auto covers_discharge = [&, day = file_.payload.discharged_day](const Payer& other) {
      return &other != &payer && other.cover.policy.product == payer.cover.policy.product &&
             other.days.from_day <= day && day <= other.days.to_day;
    };
    file_.settlement.grant =
        contracts::GrantFacts{.has_other_cover = std::ranges::any_of(all, covers_discharge)};
    PreviewPayer out;
    out.policy = payer.cover.id;
    out.insurer_name = payer.insurer_name;
    if (payer.product) {
      out.product_name = payer.product->name.zh;
      out.product_name_en = payer.product->name.en;
    }
    const InstitutionId& insurer = payer.cover.policy.insurer();
    // These two get no claim, so they hold nobody up.
    if (!payer.cover.has_consent) {
      out.state = PreviewState::consent_missing;
    } else if (!contracts::may_act(contracts::standing_of(parts_.services.state(), insurer))) {
      set_reason(out, {{"该保险公司已被暂停或退出网络", "the insurer is suspended or removed"}});
    } else {
      const auto decision = judge(payer, out);
      if (out.state != PreviewState::agreed && waits_for_.empty()) waits_for_ = payer.insurer_name;
      if (decision && out.pays_fen == 0U) mark_end_in_stay(payer, all, *decision, out);
    }
    return out;
  }

 private:
  static void set_reason(PreviewPayer& out, const std::optional<CounterText>& text) {
    if (!text) return;
    out.reason = text->en;
    out.reason_zh = text->zh;
  }

  static std::nullopt_t stop(PreviewPayer& out, const std::optional<CounterText>& reason) {
    set_reason(out, reason);
    return std::nullopt;
  }

  /// The program grants nothing at once, so later payers do not wait. But adjusters get a case.
  void mark_end_in_stay(const Payer& payer, const std::vector<Payer>& all,
                        const contracts::Decision& decision, PreviewPayer& out) const {
    Policies of_product;
    for (const Payer& other : all) {
      if (other.cover.policy.product == payer.cover.policy.product)
        of_product.emplace_back(other.cover.id, other.cover.policy);
    }
    if (!ends_in_stay(parts_.services.state(), file_.product, payer.cover.policy, of_product,
                      decision))
      return;
    out.state = PreviewState::person_decides;
    out.pays_fen.reset();
    set_reason(out, outside_cover_text(payer.days.from_day, payer.days.to_day,
                                       file_.payload.admitted_day, file_.payload.discharged_day));
  }

  /// Returns the decision of the engine if the insurer was asked.
  std::optional<contracts::Decision> judge(const Payer& payer, PreviewPayer& out) {
    // This insurer has no reason to learn of an ordinary visit.
    if (payer.product && !payer.product->covers_visits() &&
        file_.payload.kind() == contracts::BillKind::outpatient) {
      out.state = PreviewState::agreed;
      out.pays_fen = 0;
      return stop(out, {{"该产品不保障普通门急诊", "this product covers no ordinary visits"}});
    }
    if (!payer.cover.may_program_read) {
      out.state = PreviewState::person_decides;
      return stop(out, kNoProgramMayRead);
    }
    const Services& services = parts_.services;
    const contracts::PolicyState& policy = payer.cover.policy;
    const auto terms = payer.product
                           ? public_terms(services, parts_.contents, *payer.product, policy,
                                          file_.payload, services.self)
                           : Result<contracts::TermFacts>(fail(Errc::not_found, "no product"));
    if (!terms || file_.missing_map) {
      return stop(out, {{"本节点尚无法使用该产品的条款",
                         "this node cannot use the terms of the product yet"}});
    }
    file_.product = *payer.product;
    file_.product.additions.person_above.reset();  // only the insurer knows the payout
    file_.policy = payer.days;
    file_.settlement.terms = *terms;
    add_unbroken_cover(services.state(), file_.product, policy,
                       services.pseudonyms.known(file_.payload.person.value),
                       file_.settlement.terms);
    const contracts::DecisionInput input = file_.input(left_, {}, std::nullopt);
    const contracts::Decision decision = contracts::decide(input);
    if (decision.outcome != contracts::Outcome::payable) {
      out.state = decision.outcome == contracts::Outcome::needs_paper
                      ? PreviewState::needs_paper
                      : PreviewState::person_decides;
      return stop(out, waiting_text(decision.reasons));
    }
    if (claims::decision_with_self_pay(input, decision)) {
      out.state = PreviewState::person_decides;
      return stop(out, kSelfPayPart);
    }
    if (const auto found = claims::uncompared_diagnosis(input, decision)) {
      out.state = PreviewState::person_decides;
      return stop(out, waiting_text({{contracts::ReasonCode::diagnosis_unmapped, found->place}}));
    }
    if (!waits_for_.empty()) {
      return stop(out,
                  {{"须等待在先赔付的" + waits_for_, "waits for an earlier payer, " + waits_for_}});
    }
    ask(payer, *terms, contracts::expense_lines(decision), out);
    contracts::Accumulators& counted = stay_expenses_[policy.product];
    counted = contracts::stay_expenses_after(
        {{}, {}, std::make_shared<const contracts::Product>(file_.product), decision, {}, counted});
    return decision;
  }

  void ask(const Payer& payer, const contracts::TermFacts& terms,
           std::vector<contracts::ExpenseLine> expenses, PreviewPayer& out) {
    const contracts::ClaimPayload& bill = file_.payload;
    const PreviewQuestion question{{},
                                   payer.cover.id,
                                   bill.admitted_day,
                                   bill.discharged_day,
                                   bill.details.kind,
                                   left_,
                                   std::move(expenses),
                                   corrects_,
                                   stay_expenses_[payer.cover.policy.product]};
    const auto answer = parts_.exchange.ask(
        payer.cover.policy.insurer(), with_conditions(question, file_.product, bill), recorded_);
    if (!answer) {
      const Error& error = answer.error();
      if (error.code == Errc::busy) return set_reason(out, kInsurerOffline);
      return set_reason(out, {{"保险公司未给出预结算结果", error.context}});
    }
    if (answer->needs_person) {
      out.state = PreviewState::person_decides;
      return;
    }
    const auto fits = [](std::uint64_t payout, const contracts::InvoiceBalance& invoice) {
      return payout <= invoice.balance;
    };
    if (!std::ranges::equal(answer->payouts, left_, fits) ||
        answer->benefit > contracts::highest_benefit(*payer.product, bill, terms,
                                                     file_.map ? &*file_.map : nullptr)) {
      return set_reason(out, {{"保险公司的答复与账单不符", "its answer does not fit the bill"}});
    }
    const auto is_zero = [](std::uint64_t payout) { return payout == 0; };
    if (may_have_died_ && (answer->benefit > 0 || !std::ranges::all_of(answer->payouts, is_zero))) {
      out.state = PreviewState::person_decides;  // only adjusters make a grant then
      return set_reason(out, kMayHaveDied);
    }
    const std::uint64_t before = left();
    for (std::size_t i = 0; i < left_.size(); ++i) left_[i].balance -= answer->payouts[i];
    out.state = PreviewState::agreed;
    out.benefit_fen = answer->benefit;
    const std::uint64_t granted = before - left() + answer->benefit;
    out.pays_fen = granted - std::min(granted, answer->set_off);
    if (file_.settlement.earlier.size() < contracts::kAmendedClaimsMax) {
      file_.settlement.earlier.push_back({payer.content, payer.days, answer->payouts, payer.product,
                                          as_earlier_payer(*payer.product, terms)});
    }
    if (bill.details.settlement_number.empty() &&
        payer.product->settlement.public_settlement == contracts::PublicSettlementRule::confirmed) {
      set_reason(out,
                 {{"以医保部门确认医保结算为前提", "if a bureau confirms the public settlement"}});
    }
    if (answer->set_off > 0 && !out.reason) {
      set_reason(out, {{"已抵扣本保单年度此前多付的赔款",
                        "an overpayment of the policy year is set off"}});
    }
    if (granted != 0 || payer.product->cover_basis == contracts::CoverBasis::item_date) {
      return;
    }
    set_reason(out, outside_cover_text(payer.days.from_day, payer.days.to_day, bill.admitted_day,
                                       bill.discharged_day));
  }

  const Previewer& parts_;
  const Height recorded_;
  const EncounterId corrects_;
  std::vector<contracts::InvoiceBalance> left_;
  CaseFile file_;
  bool may_have_died_ = false;
  std::map<ProductId, contracts::Accumulators> stay_expenses_;
  std::string waits_for_;  ///< the first payer that would not decide at once
};

}  // namespace

CheckedBill Previewer::check(const contracts::ClaimPayload& bill, const EncounterId& stay) const {
  CheckedBill out;
  UnfiledEncounter days;
  days.encounter = stay;
  days.person = vault::normalize_person_id(bill.person.value);
  days.admitted_day = bill.admitted_day;
  days.discharged_day = bill.discharged_day;
  out.payers = find_payers(services, contents, days);
  std::erase_if(out.payers, [](const Payer& one) { return one.content.is_zero(); });
  std::vector<contracts::Product> products;
  for (const Payer& payer : out.payers) {
    if (payer.product) products.push_back(*payer.product);
  }
  out.faults = find_faults(bill, std::move(products));
  const auto differences = bureaus.compare(bill);
  if (!differences) return out;
  out.is_confirmed = differences->empty();
  out.faults.insert(out.faults.end(), differences->begin(), differences->end());
  return out;
}

Preview Previewer::preview(const contracts::ClaimPayload& bill, const CheckedBill& checked,
                           Height recorded, const EncounterId& corrects) const {
  PreviewRound round(*this, bill, checked.is_confirmed, recorded, corrects);
  Preview out;
  out.number = bill.encounter_number;
  out.currency = services.genesis.currency;
  out.total = contracts::billed_total(bill);
  out.public_funds = out.total - std::min(out.total, round.left());
  out.patient_pays_fen = round.left();
  out.faults = checked.faults;
  for (const Payer& payer : checked.payers) {
    out.payers.push_back(round.next(payer, checked.payers));
    out.complete = out.complete && out.payers.back().state == PreviewState::agreed;
  }
  for (const PreviewPayer& one : out.payers) {
    out.patient_pays_fen -= std::min(out.patient_pays_fen, one.pays_fen.value_or(0));
  }
  return out;
}

}  // namespace baolian::node
