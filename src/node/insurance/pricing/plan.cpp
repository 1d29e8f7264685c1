#include "node/insurance/pricing/plan.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "contracts/adjudication/rules.h"
#include "core/normalized_text.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/money.h"
#include "formats/input/product_json.h"
#include "node/insurance/pricing/texts.h"

namespace baolian::node::pricing {
namespace {

using contracts::Product;
using ProductJson = nlohmann::ordered_json;

constexpr std::size_t kChangesMax = 2;
constexpr std::size_t kChangedValuesMax = 8;
constexpr std::size_t kChangeBytesMax = 256;
constexpr unsigned kMillionDigits = 6;

Error bad_option(const std::string& what) { return fail(Errc::bad_argument, what); }

/// An element of a list is named by its own number if it has one, else by its position from 1.
ProductJson* part_named(ProductJson& whole, const std::string& name) {
  if (whole.is_object()) return whole.contains(name) ? &whole[name] : nullptr;
  for (std::size_t i = 0; whole.is_array() && i < whole.size(); ++i) {
    std::string number = std::to_string(i + 1);
    for (const char* const key : {"group", "liability", "id"}) {
      if (whole[i].contains(key)) number = whole[i][key].dump();
    }
    if (number == name) return &whole[i];
  }
  return nullptr;
}

/// The first tier begins at the new deductible. Tiers that the deductible has passed are dropped,
/// with their ratios in the cases.
Result<void> move_first_tiers(ProductJson& group, unsigned minor_digits) {
  const std::string deductible = group["amount"].get<std::string>();
  TRY(const std::uint64_t amount, fhir::parse_amount(deductible, minor_digits));
  for (const auto& [key, of_case] :
       {std::pair{"tiers", "ratios"}, {"pre_existing_tiers", "pre_existing_ratios"}}) {
    if (!group.contains(key) || group[key].empty()) continue;
    ProductJson& tiers = group[key];
    while (tiers.size() > 1) {
      TRY(const std::uint64_t next,
          fhir::parse_amount(tiers[1]["above"].get<std::string>(), minor_digits));
      if (next > amount) break;
      tiers.erase(tiers.begin());
      if (!group.contains("cases")) continue;
      for (ProductJson& one : group["cases"]) one[of_case].erase(std::size_t{0});
    }
    tiers.front()["above"] = deductible;
  }
  return ok();
}

Result<void> change_value(ProductJson& file, const std::string& path, const std::string& value,
                          unsigned minor_digits) {
  const std::vector<std::string> names = parts_of(path, "/");
  ProductJson* holder = nullptr;
  ProductJson* at = &file;
  for (const std::string& name : names) {
    holder = at;
    at = part_named(*holder, name);
    if (at == nullptr) {
      return bad_option(
          "the product has no such value; examples are groups/1/amount, "
          "groups/1/tiers/1/ratio and liabilities/1/limit");
    }
  }
  if (names.front() == "currency" || names.front() == "minor_digits") {
    return bad_option("the currency cannot be changed");
  }
  if (at->is_number()) {
    const auto number = fhir::parse_amount(value, 0);
    if (!number) return bad_option("the value must be a whole number");
    *at = *number;
  } else if (at->is_string()) {
    *at = value;
  } else {
    return bad_option("this is not a single value; name one of its parts");
  }
  const bool is_deductible = names.size() == 3 && names[0] == "groups" && names[2] == "amount";
  return is_deductible ? move_first_tiers(*holder, minor_digits) : ok();
}

/// Changes the product's file, so that its reader checks each design.
Result<Product> changed_product(const Design& design, const std::vector<std::string>& paths) {
  ProductJson file = ProductJson::parse(input::write_product_json(design.product));
  std::string all;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    const std::string one = paths[i] + '=' + design.values[i];
    all += (i == 0 ? "change " : " and ") + one;
    TRY(fhir::with_place("change " + one, change_value(file, paths[i], design.values[i],
                                                       design.product.minor_digits)));
  }
  const std::string text = file.dump(-1, ' ', false, ProductJson::error_handler_t::replace);
  return fhir::with_place(all, input::read_product_json(text));
}

Result<void> add_change(Plan& plan, const std::string& text) {
  const std::vector<std::string> sides = parts_of(text, "=");
  const auto is_plain = [](char c) { return c > ' ' && c < 0x7F; };
  if (sides.size() != 2 || text.size() > kChangeBytesMax || !std::ranges::all_of(text, is_plain)) {
    return bad_option("write a change as PATH=VALUE,VALUE: groups/1/amount=6000.00,8000.00");
  }
  const std::string place = "change " + sides[0] + ": ";
  if (std::ranges::count(plan.changed, sides[0]) > 0) {
    return bad_option(place + "it is given twice; write its values with commas between them");
  }
  const std::vector<std::string> values = parts_of(sides[1], ",");
  if (values.size() > kChangedValuesMax) return bad_option(place + "at most 8 values are compared");
  for (const std::string& value : values) {
    if (value.size() > 1 && value[0] == '0' && value[1] != '.') {
      return bad_option(place + "commas separate the values; write 6000.00, not 6,000.00");
    }
  }
  plan.changed.push_back(sides[0]);
  std::vector<Design> designs;
  for (const Design& design : plan.designs) {
    for (const std::string& value : values) designs.emplace_back(design).values.push_back(value);
  }
  plan.designs = std::move(designs);
  return ok();
}

/// nullopt: one of the classes states no premium.
Result<std::optional<std::uint64_t>> premium_of(const Product& product, const std::string& text) {
  const std::vector<contracts::ProductClass> classes = product.classes();
  std::string names;
  for (const auto& one : classes) {
    names += (names.empty() ? "" : ", ") + std::to_string(one.id) + " (" + one.name.en + ")";
  }
  std::uint64_t sum = 0;
  bool is_known = true;
  std::set<std::uint8_t> seen;
  for (const std::string& part : parts_of(normalized(text), ",")) {
    const std::vector<std::string> sides = parts_of(part, "=");
    const contracts::ProductClass* const found = class_named(classes, sides.front());
    const auto persons = fhir::parse_amount(sides.back(), 0);
    if (sides.size() != 2 || found == nullptr || !persons || !seen.insert(found->id).second) {
      return bad_option(
          "write insured as CLASS=PERSONS,CLASS=PERSONS, each class once, by its "
          "number or name. The product has " +
          names);
    }
    is_known = is_known && found->premium.has_value();
    sum = contracts::add_limited(sum, scaled(found->premium.value_or(0), *persons, 1));
  }
  return is_known ? std::optional(sum) : std::nullopt;
}

Result<void> read_factors(const PlanTexts& texts, Plan& plan) {
  if (!texts.weight.empty()) {
    const auto weight = fhir::parse_amount(texts.weight, kMillionDigits);
    if (!weight || *weight == 0 || *weight > kMillion * kMillion) {
      return bad_option("weight must be above 0 and at most 1000000, such as 4.6");
    }
    plan.weight_ppm = *weight;
  }
  if (texts.growth.empty()) return ok();
  // The limit also catches 8 for 8 %.
  const auto growth = fhir::parse_signed_amount(texts.growth, kMillionDigits);
  if (!growth || growth->value > (growth->is_negative ? kMillion - 1 : kMillion)) {
    return bad_option("growth must be above -1 and at most 1; write 0.08 for 8 %");
  }
  plan.growth_factor_ppm =
      growth->is_negative ? kMillion - growth->value : kMillion + growth->value;
  return ok();
}

}  // namespace

const contracts::ProductClass* class_named(const std::vector<contracts::ProductClass>& classes,
                                           const std::string& text) {
  const auto found = std::ranges::find_if(classes, [&](const contracts::ProductClass& one) {
    return text == std::to_string(one.id) || text == normalized(one.name.zh) ||
           text == normalized(one.name.en);
  });
  return found == classes.end() ? nullptr : &*found;
}

Result<Plan> make_plan(std::vector<Design> products, const PlanTexts& texts) {
  Plan plan{std::move(products), {}};
  TRY(read_factors(texts, plan));
  if (texts.changes.size() > kChangesMax) return bad_option("at most two values can be changed");
  for (const std::string& text : texts.changes) TRY(add_change(plan, text));
  for (Design& design : plan.designs) {
    if (design.product.currency != plan.designs.front().product.currency) {
      return bad_option("the products are in different currencies");
    }
    if (!plan.changed.empty()) {
      TRY(design.product, changed_product(design, plan.changed));
    }
    if (!texts.insured.empty()) {
      TRY(design.premium, premium_of(design.product, texts.insured));
    }
  }
  return plan;
}

}  // namespace baolian::node::pricing
