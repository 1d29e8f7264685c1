#include "node/insurance/pricing/simulated_policies.h"

#include <algorithm>
#include <chrono>
#include <numeric>
#include <set>

#include "claims/uncompared_diagnosis.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "node/claims/common/claim_questions.h"
#include "node/insurance/pricing/tried_years.h"

namespace baolian::node::pricing {
namespace {

using contracts::Decision;
using contracts::DecisionInput;
using contracts::Outcome;
using contracts::Product;
using contracts::ReasonCode;

std::chrono::year_month_day date_of(std::int64_t day) {
  return std::chrono::sys_days(std::chrono::days(day));
}

/// The same day so many years later. 29 February may become 1 March.
std::int64_t years_later(std::int64_t day, int years) {
  return std::chrono::sys_days(date_of(day) + std::chrono::years(years)).time_since_epoch().count();
}

/// Negative if `to` is before `from`.
int whole_years(std::int64_t from, std::int64_t to) {
  const int years = int{date_of(to).year()} - int{date_of(from).year()};
  return years_later(from, years) <= to ? years : years - 1;
}

/// The days that `product explain` assumes, moved by whole years to this day; at most one year.
contracts::PolicyFacts policy_year_of(const Product& product, std::uint32_t day) {
  const int moved = whole_years(product.from_day, day);
  const std::int64_t from = years_later(product.from_day, moved);
  std::int64_t end = years_later(product.from_day, moved + 1);
  if (!product.needs_version_3()) {
    end = std::min(end, years_later(std::int64_t{product.to_day} + 1, moved));
  }
  return {static_cast<std::uint32_t>(std::max<std::int64_t>(from, 0)),
          static_cast<std::uint32_t>(std::max<std::int64_t>(end - 1, 0))};
}

/// The first code system that the terms name for diagnoses; empty if they name none.
std::string diagnosis_system_of(const Design& design) {
  const Product& product = design.product;
  std::vector<const std::vector<contracts::CodeRange>*> all = {&product.excluded_diagnoses,
                                                               &product.policies.pre_existing,
                                                               &product.policies.waiting_not_for};
  for (const auto& one : product.liabilities) all.push_back(&one.terms.diagnoses);
  for (const contracts::UsedList& one : design.lists) {
    if (one.list && one.list->kind == contracts::CatalogKind::diagnoses) {
      all.push_back(&one.list->entries);
    }
  }
  for (const auto* const ranges : all) {
    for (const contracts::CodeRange& range : *ranges) {
      if (!range.system.empty()) return range.system;
    }
  }
  return "";
}

/// The answers of the claims desk that favour the person: items belong to the liabilities that they
/// may belong to, and an unknown class is one that the product pays.
contracts::Ruling accepting_ruling(const DecisionInput& input) {
  const bool pays_outside =
      std::ranges::count(input.product.liabilities, contracts::ExpenseBase::outside_catalogue,
                         &contracts::Liability::base) > 0;
  const std::vector<desk::Question> questions = desk::questions_about(input);
  std::vector<desk::Choice> answers;
  for (const desk::Question& question : questions) {
    if (question.topic == desk::Topic::item_class) {
      answers.push_back(pays_outside ? desk::Choice::c : desk::Choice::a);
    } else {
      const bool is_liability = question.topic == desk::Topic::liability;
      answers.push_back(is_liability ? desk::Choice::belongs : desk::Choice::accept);
    }
  }
  contracts::Ruling out = desk::with_answers(
      input, {contracts::ReviewDecision::accept, "simulation"}, questions, answers);
  // The engine cuts an entered benefit to what the terms give.
  for (contracts::RecognizedExpense& one : out.entries.expenses) {
    const bool is_benefit = input.product.find_liability(one.liability)->terms.benefit.has_value();
    if (is_benefit) one.amount = input.product.total_limit;
  }
  return out;
}

/// With the values of the missing facts that pay most, or else count the most expense.
Decision accepted_decision(DecisionInput input) {
  const std::vector<contracts::FactValues> choices = contracts::fact_choices(input);
  if (choices.empty()) {
    input.ruling = accepting_ruling(input);
    return contracts::decide(input);
  }
  std::vector<Decision> all;
  for (const contracts::FactValues& facts : choices) {
    // The desk's other questions depend on the facts, and it asks them of a bill without a ruling.
    contracts::ClaimPayload bill = input.payload;
    contracts::BillContext& context = bill.context ? *bill.context : bill.context.emplace();
    for (const contracts::FactValue& one : facts) contracts::set_fact(context.facts, one);
    DecisionInput stated{
        input.product, input.policy,    input.accumulators, bill, {}, input.invoices, nullptr, {},
        input.engine,  input.settlement};
    stated.ruling = accepting_ruling(stated);
    stated.ruling->entries.facts = facts;
    all.push_back(contracts::decide(stated));
  }
  return *std::ranges::max_element(all, {}, [](const Decision& one) {
    std::uint64_t expense = 0;
    for (const auto& line : contracts::expense_lines(one)) expense += line.amount;
    return std::pair(one.granted(), expense);
  });
}

void follow_relative(const Product& product, const SimulatedPolicy& relative,
                     SimulatedPolicy& policy) {
  if (relative.declined && !policy.declined) policy.declined = policy.accepted;
  if (relative.declined) share_family_sums(product, *relative.declined, *policy.declined);
  share_family_sums(product, relative.accepted, policy.accepted);
}

void count_reasons(const Decision& waiting, BillCounts& counts) {
  ++counts.adjuster;
  std::set<ReasonCode> codes;
  for (const contracts::DecisionReason& reason : waiting.reasons) {
    codes.insert(reason.code);
    if (reason.code == ReasonCode::fact_unknown)
      counts.missing_facts.insert(static_cast<contracts::BillFact>(reason.detail));
  }
  for (const ReasonCode code : codes) ++counts.reasons[code];
}

}  // namespace

PolicySimulator::PolicySimulator(const Design& design)
    : product_(design.product),
      classes_(design.product.classes()),
      lists_(design.lists),
      diagnosis_system_(diagnosis_system_of(design)) {
  // The engine copies the product for each bill. No rule reads these texts, which are most of it.
  product_.provenance.clear();
  product_.name = {};
  for (contracts::Liability& one : product_.liabilities) one.name = {};
  for (contracts::ProductClass& one : product_.policies.classes) one.name = {};
}

SimulatedPolicy PolicySimulator::new_policy(const contracts::PolicyFacts& days,
                                            const Bill& first) const {
  SimulatedPolicy out;
  out.days = days;
  if (first.birth)
    out.age = static_cast<unsigned>(std::max(0, whole_years(*first.birth, days.from_day)));
  const auto fits = [&](const contracts::ProductClass& one) {
    return !out.age || (*out.age >= one.age_from && std::min(*out.age, 255U) <= one.age_to);
  };
  if (!first.class_name.empty() && !product_.policies.classes.empty()) {
    const contracts::ProductClass* const named = class_named(classes_, first.class_name);
    if (named != nullptr && fits(*named)) out.premium_class = named->id;
  } else if (const auto found = std::ranges::find_if(classes_, fits); found != classes_.end()) {
    out.premium_class = found->id;
  }
  return out;
}

void PolicySimulator::decide_bill(const Bill& bill, const contracts::ClaimPayload& payload,
                                  SimulatedPolicy& policy, BillCounts& counts) const {
  DecisionInput input{product_, policy.days, {}, payload, {}, {}, nullptr, {}};
  input.engine = contracts::kEngineVersionMax;
  for (const contracts::Invoice& invoice : payload.invoices) {
    const auto balance = contracts::initial_balance(invoice);
    input.invoices.push_back({balance ? *balance : 0});
  }
  input.settlement.is_confirmed =
      bill.is_from_table() || !payload.details.settlement_number.empty();
  contracts::TermFacts& terms = input.settlement.terms;
  terms.premium_class = *policy.premium_class;
  terms.is_pre_existing = bill.is_pre_existing;
  terms.lists = lists_;
  if (policy.declined) {
    input.accumulators = *policy.declined;
    keep_sums(*policy.declined, contracts::decide(input));
  }
  input.accumulators = policy.accepted;
  Decision decision = contracts::decide(input);
  if (decision.outcome != Outcome::payable) {
    count_reasons(decision, counts);
    if (!policy.declined) policy.declined = policy.accepted;
    decision = accepted_decision(input);
  } else if (auto found = claims::uncompared_diagnosis(input, decision)) {
    ++counts.adjuster;
    ++counts.reasons[ReasonCode::diagnosis_unmapped];
    if (!policy.declined) policy.declined = policy.accepted;
    if (found->if_named.granted() > decision.granted()) decision = std::move(found->if_named);
  }
  if (std::ranges::count(decision.reasons, ReasonCode::in_waiting_period,
                         &contracts::DecisionReason::code) > 0) {
    ++counts.waiting;
  }
  keep_sums(policy.accepted, decision);
}

std::vector<SimulatedPolicy> PolicySimulator::decide(std::span<const Bill> bills,
                                                     std::span<contracts::ClaimPayload> payloads,
                                                     BillCounts& counts) const {
  std::vector<SimulatedPolicy> out;
  std::vector<std::size_t> order(bills.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(order, {}, [&](std::size_t i) {
    return std::tuple(bills[i].discharged_day, bills[i].discharged_ms, bills[i].position);
  });
  std::map<std::pair<std::string_view, std::uint32_t>, std::size_t> places;  // by person and year
  std::map<std::uint32_t, std::size_t> last_decided;                         // by year
  for (const std::size_t i : order) {
    contracts::ClaimPayload& payload = payloads[i];
    if (bills[i].is_from_table()) {
      for (contracts::Diagnosis& one : payload.diagnoses) one.system = diagnosis_system_;
    }
    // With cover by the dates of items, a stay can belong to two policy years.
    const contracts::CoverBasis basis = product_.cover_basis;
    const contracts::PolicyFacts first =
        policy_year_of(product_, basis == contracts::CoverBasis::discharge ? payload.discharged_day
                                                                           : payload.admitted_day);
    std::vector<contracts::PolicyFacts> years = {first};
    if (basis == contracts::CoverBasis::item_date) {
      const contracts::PolicyFacts last = policy_year_of(product_, payload.discharged_day);
      if (last.from_day != first.from_day) years.push_back(last);
    }
    for (const contracts::PolicyFacts& days : years) {
      const std::size_t place =
          places.try_emplace({bills[i].person, days.from_day}, out.size()).first->second;
      if (place == out.size()) out.push_back(new_policy(days, bills[i]));
      if (!out[place].premium_class) {
        ++counts.uninsured;
        continue;
      }
      std::size_t& last = last_decided.try_emplace(days.from_day, place).first->second;
      if (last != place) follow_relative(product_, out[last], out[place]);
      last = place;
      decide_bill(bills[i], payload, out[place], counts);
    }
  }
  return out;
}

}  // namespace baolian::node::pricing
