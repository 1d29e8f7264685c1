#include "node/claims/insurer/desk/case_json.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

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

using nlohmann::json;

/// Adds what only bills of protocol version 3 state.
void add_bill_details(const contracts::ClaimPayload& bill, json& out) {
  const contracts::BillDetails& details = bill.details;
  out["kind"] = enum_name(details.kind);
  out["interim"] = details.is_interim;
  out["other_funds_fen"] = contracts::public_settlement(bill).other_funds;
  if (const auto& one = details.registration) {
    out["registration"] = {{"number", one->number}, {"code", one->code}};
  }
  if (const auto& one = details.prescription) {
    out["prescription"] = {
        {"hospital", one->hospital},
        {"number", one->number},
        {"day", one->day ? json(contracts::civil_date_text(*one->day)) : json()},
        {"days_of_supply", one->days_of_supply ? json(*one->days_of_supply) : json()}};
  }
}

/// The parts add up to the bill.
json shares_json(const contracts::DecisionInput& input, const contracts::Decision& decision) {
  using contracts::ShortfallKind;
  json out = json::array();
  std::uint64_t rest = decision.billed;
  const auto add = [&](std::string_view bearer, std::uint64_t amount) {
    amount = std::min(amount, rest);
    rest -= amount;
    if (amount > 0) out.push_back({{"bearer", bearer}, {"amount_fen", amount}});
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

json amount_or_null(const std::optional<std::uint64_t>& amount) {
  return amount ? json(*amount) : json();
}

std::uint64_t paid_by_public_funds(const contracts::ClaimPayload& bill) {
  std::uint64_t out = 0;
  for (const contracts::Invoice& one : bill.invoices) {
    for (const auto& part : {one.basic_pool, one.serious_illness, one.aid, one.other_funds}) {
      out = contracts::add_limited(out, std::min(part.value_or(0), contracts::kExpenseMax));
    }
  }
  return out;
}

json bill_json(const CaseFile& file) {
  const contracts::ClaimPayload& bill = file.payload;
  const contracts::DecisionInput input = file.input({}, {}, std::nullopt);
  const contracts::AssembledBill assembled = contracts::assemble(input);
  const std::vector<std::uint16_t> liabilities = liabilities_of_items(input);
  json items = json::array();
  for (const contracts::BillItem& one : assembled.items) {
    items.push_back({{"name", one.item->name},
                     {"code", one.item->code},
                     {"invoice", one.item->invoice},
                     {"class", enum_name(one.catalogue_class)},
                     {"amount_fen", amount_or_null(one.item->amount)},
                     {"returned", one.is_credit},
                     {"liability", liabilities[items.size()]}});
  }
  json invoices = json::array();
  for (const contracts::Invoice& one : bill.invoices) {
    invoices.push_back({{"number", one.number}, {"total_fen", amount_or_null(one.total)}});
  }
  json diagnoses = json::array();
  for (const contracts::Diagnosis& one : bill.diagnoses) diagnoses.push_back(one.code);
  json out = {
      {"person", bill.person.value},
      {"encounter", bill.encounter_number},
      {"admitted", contracts::civil_date_text(bill.admitted_day)},
      {"discharged", contracts::civil_date_text(bill.discharged_day)},
      {"department", bill.department},
      {"diagnoses", diagnoses},
      {"diagnosis_names", diagnosis_names(file)},
      {"invoices", invoices},
      {"items", items},
      {"total_fen", contracts::billed_total(bill)},
      {"has_payment_split", std::ranges::all_of(bill.invoices, contracts::has_payment_split)},
      {"basic_insurance_fen", paid_by_public_funds(bill)},
      {"bill_version", file.claim.payload.version}};
  add_bill_details(bill, out);
  return out;
}

json terms_json(const contracts::Product& product) {
  json liabilities = json::array();
  for (const contracts::Liability& one : product.liabilities) {
    const contracts::DeductibleGroup* group = product.find_group(one.group);
    liabilities.push_back(
        {{"liability", one.id},
         {"name_zh", one.name.zh},
         {"name_en", one.name.en},
         {"is_benefit", one.terms.benefit.has_value()},
         {"deductible_fen", group != nullptr ? contracts::nothing_below(*group) : 0}});
  }
  return {{"name_zh", product.name.zh}, {"name_en", product.name.en}, {"liabilities", liabilities}};
}

json ruling_json(const contracts::Ruling& ruling) {
  json out = {{"verdict", enum_name(ruling.verdict)},
              {"reason", ruling.reason},
              {"item_classes", json::array()},
              {"refused_items", json::array()},
              {"expenses", json::array()}};
  if (ruling.is_pre_existing) out["pre_existing"] = *ruling.is_pre_existing;
  for (const auto& one : ruling.entries.item_classes) {
    out["item_classes"].push_back({{"item", one.item}, {"class", enum_name(one.catalogue_class)}});
  }
  for (const auto& one : ruling.entries.refused_items) {
    out["refused_items"].push_back({{"item", one.item}, {"reason", one.reason}});
  }
  for (const auto& one : ruling.entries.expenses) {
    out["expenses"].push_back({{"liability", one.liability}, {"amount_fen", one.amount}});
  }
  return out;
}

json lines_json(const contracts::Decision& decision) {
  std::map<std::uint16_t, std::pair<std::uint64_t, std::uint64_t>> sums;
  for (const contracts::DecisionLine& line : decision.lines) {
    sums[line.liability].first += line.expense_after - line.expense_before;
    sums[line.liability].second += line.paid;
  }
  json out = json::array();
  for (const auto& [liability, sum] : sums) {
    if (sum.first == 0 && sum.second == 0) continue;
    out.push_back({{"liability", liability}, {"expense_fen", sum.first}, {"paid_fen", sum.second}});
  }
  return out;
}

json payout_json(const CaseFile& file, const contracts::DecisionInput& input,
                 const contracts::Decision& decision, std::uint32_t bill_version,
                 contracts::PayeeKind payee) {
  const bool pays =
      decision.outcome == contracts::Outcome::payable && bill_version == file.claim.payload.version;
  json out = payout_change_json(decision, bill_version, payee);
  out.update({{"outcome", enum_name(decision.outcome)},
              {"ruling", input.ruling ? ruling_json(*claims::with_named_diagnoses(input)) : json()},
              {"paid_before_fen", decision.before.total_paid},
              {"lines", lines_json(decision)},
              {"shares", pays ? shares_json(input, decision) : json::array()},
              {"item_liabilities", pays ? json(liabilities_of_items(input)) : json::array()}});
  return out;
}

}  // namespace baolian::node::desk
