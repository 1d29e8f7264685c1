#include "formats/fhir/fhir_charges.h"

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "core/decimal.h"
#include "core/normalized_text.h"
#include "formats/fhir/money.h"
#include "formats/fhir/strict_object.h"

namespace baolian::fhir {
namespace {

JsonNode node_of(JsonNode::Kind kind, std::string text = {}) {
  JsonNode out;
  out.kind = kind;
  out.text = std::move(text);
  return out;
}

void add_member(JsonNode& object, std::string_view key, JsonNode value) {
  object.keys.emplace_back(key);
  object.items.push_back(std::move(value));
}

/// Copies a member of `from` to `object`, unless `from` lacks it or `object` already has it.
void copy_member(JsonNode& object, std::string_view key, const JsonNode& from,
                 std::string_view from_key) {
  const JsonNode* value = from.find(from_key);
  if (value != nullptr && object.find(key) == nullptr) add_member(object, key, *value);
}

JsonNode list_of(JsonNode one) {
  JsonNode out = node_of(JsonNode::Kind::list);
  out.items.push_back(std::move(one));
  return out;
}

/// Adds up the components of a line's price.
class PriceSum {
 public:
  /// Returns: whether the amount is stated; Errc::bad_amount if it cannot be added.
  Result<bool> add(const JsonNode* money, bool is_deduction, std::string_view place) {
    if (money == nullptr) return false;
    TRY(const std::string value, number_member(*money, "value", place));
    if (value.empty()) return false;
    TRY(const std::string currency, text_member(*money, "currency", 64, place));
    if (!is_first_ && !same_normalized(currency, currency_)) {
      return fail_at(Errc::bad_amount, place, "its prices are in several currencies");
    }
    is_first_ = false;
    currency_ = currency;
    TRY(const SignedAmount amount, with_place(place, parse_signed_amount(value, kMinorDigitsMax)));
    // Some programs write deductions as negative numbers, others as positive ones.
    const bool is_less = amount.is_negative || is_deduction;
    std::uint64_t& sum = is_less ? less_ : more_;
    TRY(sum, add_amounts(sum, amount.value));
    return true;
  }

  JsonNode money() const {
    const std::uint64_t left = more_ < less_ ? less_ - more_ : more_ - less_;
    JsonNode out = node_of(JsonNode::Kind::object);
    add_member(
        out, "value",
        node_of(JsonNode::Kind::number,
                (more_ < less_ ? "-" : "") + decimal_text(left, kMinorDigitsMax, Zeros::trimmed)));
    if (!currency_.empty()) {
      add_member(out, "currency", node_of(JsonNode::Kind::text, currency_));
    }
    return out;
  }

 private:
  std::uint64_t more_ = 0;
  std::uint64_t less_ = 0;
  std::string currency_;
  bool is_first_ = true;
};

/// Adds the price of the line to the item as `net`, if it is stated.
Result<void> add_price(const JsonNode& line, const JsonNode* charge, std::string_view place,
                       JsonNode& item) {
  TRY(const auto components, list_member(line, "priceComponent", place));
  PriceSum sum;
  bool has_price = false;
  for (const JsonNode& component : components) {
    TRY(std::string type, text_member(component, "type", 64, place));
    type = normalized(type);
    if (type == "INFORMATIONAL") continue;
    const bool is_less = type == "DEDUCTION" || type == "DISCOUNT";
    if (!is_less && type != "BASE" && type != "SURCHARGE" && type != "TAX") {
      return invalid_at(place,
                        "a priceComponent has no known type; use base, "
                        "surcharge, deduction, discount, tax or informational");
    }
    TRY(const JsonNode* amount, object_member(component, "amount", place));
    TRY(const bool is_stated, sum.add(amount, is_less, place));
    // If one component is not stated, the price is unknown.
    if (!is_stated) return ok();
    has_price = true;
  }
  if (has_price) add_member(item, "net", sum.money());
  if (charge != nullptr) copy_member(item, "net", *charge, "priceOverride");
  return ok();
}

Result<void> check_charge(const BundleEntry& charge) {
  const std::string place = charge.place();
  TRY(refuse_modifiers(*charge.resource, place));
  TRY(std::string status, code_member(*charge.resource, "status", 64, place));
  status = normalized(status);
  if (status != "ENTERED-IN-ERROR" && status != "ABORTED" && status != "NOT-BILLABLE") return ok();
  return invalid_at(place, "an Invoice charges it, but its status is not to be charged");
}

/// The extensions of the line, and those of its ChargeItem that the line does not have.
JsonNode extensions_of(const JsonNode& line, const JsonNode& charge) {
  JsonNode out = *line.find("extension");
  std::set<std::string> urls;
  for (const JsonNode& one : out.items) urls.insert(text_in(&one, "url"));
  for (const JsonNode& one : charge.items_of("extension")) {
    if (out.kind == JsonNode::Kind::list && !urls.contains(text_in(&one, "url")))
      out.items.push_back(one);
  }
  return out;
}

/// Without its sign; nullopt if it is not stated or cannot be read.
std::optional<std::uint64_t> size_of(const JsonNode* money) {
  const JsonNode* value = member_in(money, "value");
  if (value == nullptr) return std::nullopt;
  const auto amount = parse_signed_amount(value->text, kMinorDigitsMax);
  return amount ? std::optional(amount->value) : std::nullopt;
}

/// Some programs write the total before a discount as totalGross. Only totalNet shows that.
Result<void> check_discounts(const JsonNode& invoice, const std::string& place) {
  TRY(const auto components, list_member(invoice, "totalPriceComponent", place));
  bool has_discount = false;
  std::uint64_t tax = 0;
  for (const JsonNode& component : components) {
    TRY(std::string type, text_member(component, "type", 64, place));
    type = normalized(type);
    const auto amount = size_of(component.find("amount"));
    if (type == "TAX") {
      TRY(tax, add_amounts(tax, amount.value_or(0)));
    }
    has_discount = has_discount || ((type == "DISCOUNT" || type == "DEDUCTION") && amount != 0U);
  }
  const auto gross = size_of(invoice.find("totalGross"));
  const auto net = size_of(invoice.find("totalNet"));
  if (!has_discount || !gross || (net && *gross == *net + tax)) return ok();
  return fail_at(Errc::bad_amount, place,
                 "totalPriceComponent has a discount; give totalNet and totalGross after the "
                 "discount, so that they differ only by the tax. What a fund paid is no discount: "
                 "leave it in the lines and totals, and state it only in invoice-payment");
}

Result<JsonNode> item_of_line(const Bundle& bundle, const BundleEntry& invoice,
                              const JsonNode& line, const std::string& place,
                              std::set<const BundleEntry*>& charged) {
  TRY(refuse_modifiers(line, place));
  JsonNode item = node_of(JsonNode::Kind::object);
  copy_member(item, "servicedDate", line, "servicedDate");  // R5
  copy_member(item, "servicedPeriod", line, "servicedPeriod");
  copy_member(item, "productOrService", line, "chargeItemCodeableConcept");
  const JsonNode* reference = line.find("chargeItemReference");
  if (reference == nullptr) {
    copy_member(item, "extension", line, "extension");
    TRY(add_price(line, nullptr, place, item));
    return item;
  }
  const BundleEntry* charge = bundle.resolve(invoice, reference);
  if (charge == nullptr || charge->type != "ChargeItem") {
    return invalid_at(place,
                      "its ChargeItem is not in the file; send it along, or name the service "
                      "in chargeItemCodeableConcept");
  }
  if (!charged.insert(charge).second) {
    return invalid_at(place, "an earlier line charges the same ChargeItem");
  }
  TRY(check_charge(*charge));
  const JsonNode& resource = *charge->resource;
  if (line.find("extension") != nullptr && resource.find("extension") != nullptr) {
    add_member(item, "extension", extensions_of(line, resource));
  }
  copy_member(item, "extension", line, "extension");
  copy_member(item, "extension", resource, "extension");
  copy_member(item, "productOrService", resource, "code");
  copy_member(item, "quantity", resource, "quantity");
  copy_member(item, "servicedDate", resource, "occurrenceDateTime");
  copy_member(item, "servicedPeriod", resource, "occurrencePeriod");
  for (const char* key : {"context", "encounter"}) {  // R4, R5
    const JsonNode* encounter = resource.find(key);
    if (encounter != nullptr) add_member(item, "encounter", list_of(*encounter));
  }
  TRY(add_price(line, &resource, place, item));
  return item;
}

}  // namespace

std::vector<const BundleEntry*> charges_of(const Bundle& bundle, const BundleEntry& invoice) {
  std::vector<const BundleEntry*> out;
  for (const JsonNode& line : invoice.resource->items_of("lineItem")) {
    const BundleEntry* charge = bundle.resolve(invoice, line.find("chargeItemReference"));
    if (charge != nullptr && charge->type == "ChargeItem") out.push_back(charge);
  }
  return out;
}

Result<JsonNode> claim_of_invoice(const Bundle& bundle, const BundleEntry& invoice) {
  const std::string place = invoice.place();
  const JsonNode& resource = *invoice.resource;
  TRY(refuse_modifiers(resource, place));
  TRY(check_discounts(resource, place));
  JsonNode claim = node_of(JsonNode::Kind::object);
  for (const char* key : {"id", "identifier", "status", "type", "extension"}) {
    copy_member(claim, key, resource, key);
  }
  copy_member(claim, "patient", resource, "subject");
  copy_member(claim, "total", resource, "totalGross");
  copy_member(claim, "total", resource, "totalNet");
  TRY(const auto lines, list_member(resource, "lineItem", place));
  JsonNode items = node_of(JsonNode::Kind::list);
  std::set<const BundleEntry*> charged;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    TRY(JsonNode item,
        item_of_line(bundle, invoice, lines[i], place + " item " + std::to_string(i), charged));
    items.items.push_back(std::move(item));
  }
  add_member(claim, "item", std::move(items));
  return claim;
}

}  // namespace baolian::fhir
