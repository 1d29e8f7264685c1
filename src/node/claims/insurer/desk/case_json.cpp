#include "node/claims/insurer/desk/case_json.h"

#include <algorithm>
#include <map>

#include "claims/diagnosis_choice.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/shortfall.h"
#include "contracts/adjudication/terms.h"
#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "node/claims/common/claim_questions.h"
#include "node/claims/insurer/payments/decision_json.h"

namespace baolian::node::desk {
namespace {

/// Adds what only bills of protocol version 3 state.
void add_bill_details(const contracts::ClaimPayload& bill, v1::CaseBill& out) {
  const contracts::BillDetails& details = bill.details;
  out.context = bill_facts_answer(bill);
  out.interim = details.is_interim;
  out.other_funds_fen = contracts::public_settlement(bill).other_funds;
  if (const auto& one = details.registration) {
    out.registration = v1::CaseRegistration{one->number, one->code};
  }
  if (const auto& one = details.prescription) {
    out.prescription = v1::CasePrescription{
        .hospital = one->hospital, .number = one->number, .days_of_supply = one->days_of_supply};
    if (one->day) out.prescription->day = contracts::civil_date_text(*one->day);
  }
}

/// The parts add up to the bill.
std::vector<v1::BillShare> bill_shares(const contracts::DecisionInput& input,
                                       const contracts::Decision& decision) {
  using contracts::ShortfallKind;
  std::vector<v1::BillShare> out;
  std::uint64_t rest = decision.billed;
  const auto add = [&](std::string_view bearer, std::uint64_t amount) {
    amount = std::min(amount, rest);
    rest -= amount;
    if (amount > 0) out.push_back({std::string(bearer), amount});
  };
  std::uint64_t balance = 0;
  for (const contracts::InvoiceBalance& one : input.invoices) balance += one.balance;
  const std::uint64_t basic = paid_by_public_funds(input.payload);
  const std::uint64_t granted =
      decision.engine >= 5 ? decision.granted() : decision.payable - decision.kept();
  add("insurer", granted - decision.benefit());
  add("basic_insurance", basic);
  add("paid_earlier", decision.billed - std::min(decision.billed, basic + balance));
  std::map<std::string_view, std::uint64_t> own;
  const contracts::Product of_class = contracts::product_of_decision(input.product, decision);
  for (const contracts::Shortfall& one : contracts::shortfalls(of_class, decision)) {
    if (one.kind == ShortfallKind::not_covered) continue;
    const char* term = one.kind == ShortfallKind::share ? "own_share" : "deductible";
    if (one.kind == ShortfallKind::set_off) term = "set_off";
    own[contracts::is_limit(one.kind) ? "above_limit" : term] += one.amount;
  }
  for (const char* bearer : {"own_share", "deductible", "set_off", "above_limit"})
    add(bearer, own[bearer]);
  add("not_covered", rest);
  return out;
}

/// A bill has only codes. An approximate counterpart would name another disease.
std::vector<std::string> diagnosis_names(const CaseFile& file) {
  const auto& diagnoses = file.payload.diagnoses;
  std::vector<std::string> out(diagnoses.size());
  if (!file.map) return out;
  std::multimap<std::string, std::size_t> wanted;
  for (std::size_t i = 0; i < diagnoses.size(); ++i) {
    if (same_normalized(diagnoses[i].system, file.map->source.system))
      wanted.emplace(normalized(diagnoses[i].code), i);
  }
  for (const contracts::MapEntry& one : file.map->entries) {
    if (one.relation != contracts::Relation::exact) continue;
    for (auto [at, end] = wanted.equal_range(normalized(one.source)); at != end; ++at)
      out[at->second] = one.targets.front().name;
  }
  return out;
}

}  // namespace

std::uint64_t paid_by_public_funds(const contracts::ClaimPayload& bill) {
  std::uint64_t out = 0;
  for (const contracts::Invoice& one : bill.invoices) {
    for (const auto& part : {one.basic_pool, one.serious_illness, one.aid, one.other_funds}) {
      out = contracts::add_limited(out, std::min(part.value_or(0), contracts::kExpenseMax));
    }
  }
  return out;
}

v1::BillFacts bill_facts_answer(const contracts::ClaimPayload& bill) {
  v1::BillFacts out{.kind = std::string(enum_name(bill.kind()))};
  if (bill.context) out.facts = facts_answer(bill.context->facts);
  if (bill.is_handed_in()) out.handed_in = true;
  return out;
}

v1::CaseBill bill_answer(const CaseFile& file) {
  const contracts::ClaimPayload& bill = file.payload;
  const contracts::DecisionInput input = file.input({}, {}, std::nullopt);
  const contracts::AssembledBill assembled = contracts::assemble(input);
  const std::vector<std::uint16_t> liabilities = liabilities_of_items(input);
  v1::CaseBill out{
      .person = bill.person.value,
      .encounter = bill.encounter_number,
      .admitted = contracts::civil_date_text(bill.admitted_day),
      .discharged = contracts::civil_date_text(bill.discharged_day),
      .department = bill.department,
      .diagnosis_names = diagnosis_names(file),
      .total_fen = contracts::billed_total(bill),
      .has_payment_split = std::ranges::all_of(bill.invoices, contracts::has_payment_split),
      .basic_insurance_fen = paid_by_public_funds(bill),
      .bill_version = file.claim.payload.version};
  for (const contracts::BillItem& one : assembled.items) {
    out.items.push_back({.name = one.item->name,
                         .code = one.item->code,
                         .invoice = one.item->invoice,
                         .class_ = std::string(enum_name(one.catalogue_class)),
                         .amount_fen = one.item->amount,
                         .returned = one.is_credit,
                         .liability = liabilities[out.items.size()]});
  }
  for (const contracts::Invoice& one : bill.invoices)
    out.invoices.push_back({one.number, one.total});
  for (const contracts::Diagnosis& one : bill.diagnoses) out.diagnoses.push_back(one.code);
  add_bill_details(bill, out);
  return out;
}

v1::CaseTerms terms_answer(const contracts::Product& product) {
  v1::CaseTerms out{.name_zh = product.name.zh, .name_en = product.name.en};
  for (const contracts::Liability& one : product.liabilities) {
    const contracts::DeductibleGroup* group = product.find_group(one.group);
    out.liabilities.push_back(
        {.liability = one.id,
         .name_zh = one.name.zh,
         .name_en = one.name.en,
         .is_benefit = one.terms.benefit.has_value(),
         .deductible_fen = group != nullptr ? contracts::nothing_below(*group) : 0});
  }
  return out;
}

v1::ShownRuling ruling_answer(const contracts::Ruling& ruling) {
  v1::ShownRuling out{.verdict = ruling.verdict,
                      .reason = ruling.reason,
                      .pre_existing = ruling.is_pre_existing,
                      .facts = facts_answer(ruling.entries.facts)};
  for (const auto& one : ruling.entries.item_classes) {
    out.item_classes.push_back({one.item, std::string(enum_name(one.catalogue_class))});
  }
  for (const auto& one : ruling.entries.refused_items) {
    out.refused_items.push_back({one.item, one.reason});
  }
  for (const auto& one : ruling.entries.expenses)
    out.expenses.push_back({one.liability, one.amount});
  return out;
}

std::vector<v1::LiabilityPayout> liability_payouts(const contracts::Decision& decision) {
  std::map<std::uint16_t, std::pair<std::uint64_t, std::uint64_t>> sums;
  for (const contracts::DecisionLine& line : decision.lines) {
    sums[line.liability].first += line.expense_after - line.expense_before;
    sums[line.liability].second += line.paid;
  }
  std::vector<v1::LiabilityPayout> out;
  for (const auto& [liability, sum] : sums) {
    if (sum.first == 0 && sum.second == 0) continue;
    out.push_back({.liability = liability, .expense_fen = sum.first, .paid_fen = sum.second});
  }
  return out;
}

v1::CasePayout case_payout(const CaseFile& file, const contracts::DecisionInput& input,
                           const contracts::Decision& decision, std::uint32_t bill_version,
                           contracts::PayeeKind payee) {
  v1::CasePayout out{.outcome = std::string(enum_name(decision.outcome)),
                     .amounts = {payout_answer(decision, payee), bill_version},
                     .paid_before_fen = decision.before.total_paid,
                     .lines = liability_payouts(decision),
                     .terms = applied_terms(file.product, decision)};
  const contracts::Product used = contracts::product_of_decision(file.product, decision);
  for (v1::LiabilityPayout& line : out.lines) {
    const auto* group = used.find_group(used.liabilities.at(line.liability - 1).group);
    if (group != nullptr && group->applied_case > 0)
      line.deductible_fen = contracts::nothing_below(*group);
  }
  if (input.ruling) out.ruling = ruling_answer(*claims::with_named_diagnoses(input));
  if (decision.outcome == contracts::Outcome::payable &&
      bill_version == file.claim.payload.version) {
    out.shares = bill_shares(input, decision);
    out.item_liabilities = liabilities_of_items(input);
  }
  return out;
}

}  // namespace baolian::node::desk
