#include "case_input.h"

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>

#include "contracts/adjudication/decision.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/input/product_json.h"

namespace baolian::cases {
namespace {

using namespace contracts;
using nlohmann::json;

void add_invoice(ClaimPayload& bill, const json& one) {
  std::uint64_t total = 0;
  for (const json& line : one.at("items")) {
    const std::string amount = line.at("amount");
    const bool is_credit = amount.starts_with('-');
    Item item;
    item.invoice = static_cast<std::uint16_t>(bill.invoices.size());
    item.name = line.at("name");
    item.code = line.value("code", "");
    item.amount = amount_of(amount.substr(is_credit ? 1 : 0));
    item.catalogue_class =
        enum_from_name<CatalogueClass>(line.at("class").get<std::string>()).value();
    if (line.contains("day")) item.day = day_of(line.at("day"));
    if (is_credit) bill.additions.credits.push_back(static_cast<std::uint16_t>(bill.items.size()));
    total = is_credit ? total - *item.amount : total + *item.amount;
    bill.items.push_back(std::move(item));
  }
  Invoice& invoice = bill.invoices.emplace_back();
  invoice.number = one.at("number");
  invoice.total = total;
  invoice.basic_pool = 0;
  (one.value("aid", false) ? invoice.aid : invoice.basic_pool) = amount_of(one.at("public"));
}

}  // namespace

std::uint64_t amount_of(const std::string& text) { return need(fhir::parse_amount(text, 2)); }

std::uint32_t day_of(const std::string& text) {
  constexpr std::uint64_t kMsPerDay = 86'400'000;
  return static_cast<std::uint32_t>(need(fhir::parse_fhir_time(text, 0)).at.value / kMsPerDay);
}

const Product& product_of(const std::string& path) {
  static std::map<std::string, Product> known;
  if (!known.contains(path)) {
    std::ostringstream text;
    text << std::ifstream(path).rdbuf();
    known.emplace(path, need(input::read_product_json(text.str())));
  }
  return known.at(path);
}

FactValues read_facts(const json& step) {
  FactValues out;
  const json facts = step.value("facts", json::object());
  for (const auto& [name, value] : facts.items())
    set_fact(out, need(read_stated_fact(name, value.get<std::string>())));
  return out;
}

ClaimPayload read_bill(const json& step) {
  ClaimPayload out;
  out.admitted_day = day_of(step.at("from"));
  out.discharged_day = day_of(step.at("to"));
  const BillKind kind = enum_from_name<BillKind>(step.at("kind").get<std::string>()).value();
  const bool is_visit = kind == BillKind::outpatient;
  out.details.kind = is_visit ? ReportKind::special_outpatient : static_cast<ReportKind>(kind);
  if (is_visit || step.contains("facts")) out.context = BillContext{read_facts(step), is_visit};
  if (step.value("pre_existing", false)) out.diagnoses.emplace_back().code = "C50.900";
  for (const json& invoice : step.at("invoices")) add_invoice(out, invoice);
  return out;
}

claims::BillVersion version_of(const ClaimPayload& bill, std::size_t number) {
  claims::BillVersion out{static_cast<std::uint32_t>(number)};
  for (const Invoice& invoice : bill.invoices) {
    out.total += *invoice.total;
    out.open += need(initial_balance(invoice));
  }
  return out;
}

}  // namespace baolian::cases
