// The engine behind a line of JSON: policies of one year, their bills one after the other, and what
// persons enter (tests/payouts/README.md).
#include <algorithm>
#include <iostream>
#include <nlohmann/json.hpp>
#include <string>

#include "contracts/adjudication/decision.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/input/product_json.h"

namespace {

using namespace baolian;
using namespace baolian::contracts;
using nlohmann::json;

constexpr std::uint32_t kDaysOfYear = 366;

/// Cases come from a program: a wrong one ends this process with the place.
template <typename T>
T need(Result<T> value) {
  if (!value) throw std::runtime_error(value.error().context);
  return *std::move(value);
}

std::optional<std::uint64_t> amount(const json& object, const char* name, unsigned digits) {
  if (!object.contains(name)) return std::nullopt;
  return need(fhir::parse_amount(object.at(name).get<std::string>(), digits));
}

std::uint32_t day(const json& object, const char* name) {
  constexpr std::uint64_t kMsPerDay = 86'400'000;
  const auto time = need(fhir::parse_fhir_time(object.at(name).get<std::string>(), 0));
  return static_cast<std::uint32_t>(time.at.value / kMsPerDay);
}

CatalogueClass class_of(const json& object) {
  return enum_from_name<CatalogueClass>(object.at("class").get<std::string>()).value();
}

Invoice read_invoice(const json& one, unsigned digits) {
  Invoice out;
  out.code = one.at("code");
  out.number = one.at("number");
  out.total = amount(one, "total", digits);
  out.basic_pool = amount(one, "basic_pool", digits);
  out.serious_illness = amount(one, "serious_illness", digits);
  out.aid = amount(one, "aid", digits);
  out.account = amount(one, "account", digits);
  out.cash = amount(one, "cash", digits);
  return out;
}

void add_item(ClaimPayload& bill, const json& one, unsigned digits) {
  const auto index = static_cast<std::uint16_t>(bill.items.size());
  Item item;
  item.invoice = one.at("invoice");
  item.amount = amount(one, "amount", digits);
  item.catalogue_class = class_of(one);
  const json& codes = one.at("codes");
  item.system = codes.at(0).at("system");
  item.code = codes.at(0).at("code");
  for (std::size_t i = 1; i < codes.size(); ++i) {
    bill.additions.item_codes.push_back({index, codes[i].at("system"), codes[i].at("code")});
  }
  if (one.value("credit", false)) bill.additions.credits.push_back(index);
  bill.items.push_back(std::move(item));
}

ClaimPayload read_bill(const json& one, unsigned digits) {
  ClaimPayload out;
  out.admitted_day = day(one, "admitted");
  out.discharged_day = day(one, "discharged");
  for (const json& invoice : one.at("invoices")) {
    out.invoices.push_back(read_invoice(invoice, digits));
  }
  for (const json& item : one.at("items")) add_item(out, item, digits);
  std::sort(out.additions.item_codes.begin(), out.additions.item_codes.end());
  return out;
}

Ruling read_ruling(const json& one, unsigned digits) {
  Ruling out{ReviewDecision::accept, "x", {}};
  for (const json& set : one.value("item_classes", json::array())) {
    out.entries.item_classes.push_back({set.at("item"), class_of(set)});
  }
  for (const json& item : one.value("refused_items", json::array())) {
    out.entries.refused_items.push_back({item.get<std::uint16_t>(), "x"});
  }
  for (const json& expense : one.value("expenses", json::array())) {
    out.entries.expenses.push_back(
        {expense.at("liability"), amount(expense, "amount", digits).value()});
  }
  return out;
}

struct Policy {
  Product product;
  Accumulators year;
};

void take_over(Accumulators& year, const Accumulators& after) {
  year.total_paid = after.total_paid;
  for (const AccumulatorValue& moved : after.values) {
    const auto at = std::lower_bound(
        year.values.begin(), year.values.end(), moved.id,
        [](const AccumulatorValue& value, std::uint16_t id) { return value.id < id; });
    if (at != year.values.end() && at->id == moved.id) {
      at->amount = moved.amount;
    } else {
      year.values.insert(at, moved);
    }
  }
}

json decide_one(Policy& policy, const ClaimPayload& bill, std::vector<InvoiceBalance>& standings,
                const json& ruling, std::uint16_t engine) {
  const Product& product = policy.product;
  DecisionInput input{
      product,     {product.from_day, product.from_day + kDaysOfYear, product.from_day},
      policy.year, bill,
      {},          standings,
      nullptr,     std::nullopt,
      engine};
  Decision decision = decide(input);
  json out = {{"outcome", std::string(enum_name(decision.outcome))}};
  if (decision.outcome != Outcome::payable && !ruling.is_null()) {
    input.ruling = read_ruling(ruling, product.minor_digits);
    if (check_ruling(input)) {
      decision = decide(input);
    } else {
      out["refused"] = true;
    }
  }
  take_over(policy.year, decision.after);
  for (std::size_t i = 0; i < standings.size(); ++i) {
    standings[i].balance -= decision.invoice_payouts[i];
  }
  out["payable"] = decision.payable;
  out["invoices"] = decision.invoice_payouts;
  return out;
}

json answer(const json& one) {
  std::vector<Policy> policies;
  for (const json& product : one.at("products")) {
    policies.push_back({need(input::read_product_json(product.dump())), {}});
  }
  json bills = json::array();
  for (const json& raw : one.at("bills")) {
    const ClaimPayload bill = read_bill(raw, policies.front().product.minor_digits);
    std::vector<InvoiceBalance> standings;
    for (const Invoice& invoice : bill.invoices) {
      standings.push_back({need(initial_balance(invoice))});
    }
    json results = json::array();
    for (std::size_t i = 0; i < policies.size(); ++i) {
      results.push_back(
          decide_one(policies[i], bill, standings, raw.at("rulings").at(i), one.at("engine")));
    }
    bills.push_back(std::move(results));
  }
  return {{"bills", bills}};
}

}  // namespace

int main() {
  std::string line;
  std::size_t number = 0;
  while (std::getline(std::cin, line)) {
    ++number;
    try {
      std::cout << answer(json::parse(line)).dump() << '\n';
    } catch (const std::exception& error) {
      std::cerr << "case " << number << ": " << error.what() << '\n';
      return 1;
    }
  }
  return 0;
}
