/// Format 4 of products and bills: it is written only if needed, read back whole, and checked.
#include <map>
#include <set>

#include "contracts/adjudication/bills.h"
#include "contracts/adjudication/payout.h"
#include "support/catch.h"

namespace baolian::contracts::test::format4 {
namespace {

const FactValue kAway{BillFact::away, FactValue::kYes};
const FactValue kReferred{BillFact::referral, FactValue::kYes};

/// One product for each member that needs format 4.
std::vector<Product> new_products() {
  std::vector<Product> out(7, full_indemnity());
  out[0].liabilities[0].when = {kAway};
  out[1].groups[0].cases = {{{kAway}, {600'000}, {}, 500}};
  out[2].sublimits = {
      {{1}, SublimitPeriod::bed_day, SublimitMeasure::expense, 200, {{"", "11", "12"}}, {kAway}}};
  out[3].groups[0].scope = DeductibleScope::family;
  out[4].liabilities[0].reports = {BillKind::outpatient};
  for (std::size_t i = 0; i <= kSharersMax; ++i)
    out[5].policies.sharers.push_back({std::to_string(i), 1});
  for (std::uint16_t id = 2; id <= 32; ++id) {
    out[6].liabilities.push_back(out[6].liabilities[0]);
    out[6].liabilities.back().id = id;
  }
  return out;
}

std::string refusal(const Product& product) {
  const auto checked = check_product(product);
  return checked ? "" : checked.error().context;
}

}  // namespace

TEST_CASE("format 4: each new member of a product needs it", "[engine6][formats]") {
  for (const Product& one : new_products()) {
    CHECK(refusal(one).empty());
    Bytes bytes = encode_product(one);
    CHECK(bytes.front() == 5);
    CHECK(encode_product(decode_product(bytes).value()) == bytes);
    CHECK(engine_for(one, bill_of(1)) == 6);
    CHECK_FALSE(decode<Product3>(bytes).has_value());
    bytes.front() = 6;
    CHECK(decode_product(bytes).error().code == Errc::unknown_version);
  }
  const Product read = decode_product(encode_product(new_products()[2])).value();
  CHECK((read.sublimits.at(0).when == Condition{kAway} && read.sublimits[0].items.size() == 1));
  CHECK(decode_product(encode_product(new_products()[1]))->groups[0].cases.at(0).deductible == 500);
}

TEST_CASE("format 4: other products keep their format, which refuses new values",
          "[engine6][formats]") {
  Product old = full_indemnity();
  old.policies.sharers = {{"a", 1}, {"b", 1}, {"c", 1}, {"d", 1}};
  const Product3 third{{}, old, {}, {}, {{}}, {{}}, old.policies};
  CHECK(encode_product(old) == encode(third));
  CHECK(engine_for(old, bill_of(1)) == 5);
  std::vector<Product3> wrong(3, third);
  wrong[0].product.groups[0].scope = DeductibleScope::family;
  wrong[1].liabilities[0].reports = {BillKind::outpatient};
  wrong[2].policies.sharers.push_back({"e", 1});
  for (const Product3& one : wrong) CHECK_FALSE(decode_product(encode(one)).has_value());
  for (const std::size_t i : {3U, 6U})
    CHECK_FALSE(decode_product(encode(new_products()[i])).has_value());
  CHECK_FALSE(decode_product(encode(Product4{{}, third, {}, {{}}})).has_value());
  CHECK_FALSE(decode_product(encode(Product4{{}, third, {{}}, {}})).has_value());
}

TEST_CASE("format 4: a bill has it with a context, even an empty one", "[engine6][formats]") {
  ClaimPayload one = bill_of(1'000);
  one.details.kind = ReportKind::special_outpatient;
  CHECK(encode_bill(one).front() == 3);
  CHECK_FALSE(decode_bill(encode_bill(one))->context.has_value());
  for (const BillContext& context : {BillContext{}, BillContext{{kAway, kReferred}, true, true}}) {
    one.context = context;
    const Bytes bytes = encode_bill(one);
    CHECK(bytes.front() == 4);
    CHECK(decode_bill(bytes)->context == context);
    CHECK(engine_for(full_indemnity(), one) == 6);
  }
  CHECK(one.kind() == BillKind::outpatient);
  SECTION("a visit of another kind") { one.details.kind = ReportKind::inpatient_discharge; }
  SECTION("a computed fact") { one.context->facts = {{BillFact::basic_paid, FactValue::kYes}}; }
  SECTION("the class") { one.context->facts = {{BillFact::premium_class, 1}}; }
  SECTION("an unknown value") { one.context->facts = {{BillFact::hospital_grade, 4}}; }
  SECTION("a fact twice") { one.context->facts = {{BillFact::away, FactValue::kNo}, kAway}; }
  CHECK_FALSE(decode_bill(encode_bill(one)).has_value());
}

TEST_CASE("format 4: a refusal of cases or conditions names the place", "[engine6]") {
  Product product = city_product_r1();
  DeductibleGroup& group = product.groups[0];
  group.cases = {{{kAway, kReferred}, {0, kPartsPerMillion}}, {{kAway}, {1, 1}}};
  REQUIRE(refusal(product).empty());
  GroupCase& second = group.cases[1];
  std::string place = "deductible group 1, case 2: ";
  SECTION("no fact") { second.when.clear(); }
  SECTION("an unknown value") { second.when = {{BillFact::away, 2}}; }
  SECTION("an unknown class") { second.when = {{BillFact::premium_class, 2}}; }
  SECTION("too few ratios") { second.ratios.pop_back(); }
  SECTION("ratios without their tiers") { second.pre_existing_ratios = {1}; }
  SECTION("a ratio above 1") { second.ratios[0] = kPartsPerMillion + 1; }
  SECTION("a deductible in the second tier") { second.deductible = group.tiers[1].above; }
  SECTION("hidden by a wider case") { std::swap(group.cases[0], second); }
  SECTION("hidden by all values of another fact") {
    group.cases[0].when = {{BillFact::referral, FactValue::kNo}, kReferred};
  }
  SECTION("a liability") {
    product.liabilities[0].when = {{BillFact::hospital_grade, 4}};
    place = "liability 1: ";
  }
  CHECK(refusal(product).starts_with("product: " + place));
}

TEST_CASE("format 4: a family has one tier and one deductible", "[engine6]") {
  Product product = new_products()[3];
  DeductibleGroup& group = product.groups[0];
  group.cases = {{{kAway}, {1}}};
  REQUIRE(refusal(product).empty());
  SECTION("two tiers") { group.tiers.push_back({100, 1}); }
  SECTION("pre-existing diseases") {
    product.policies.pre_existing = {{"", "C00", "C97"}};
    group.pre_existing_tiers = group.tiers;
  }
  SECTION("a case") { group.cases[0].deductible = 1; }
  SECTION("a class") {
    product.policies.classes = {{.name = {"甲", "a"}, .deductibles = {{1, 1}}}};
  }
  CHECK(refusal(product).contains("family"));
}

TEST_CASE("format 4: a sublimit has a measure that fits its period", "[engine6]") {
  using enum SublimitPeriod;
  const std::map<SublimitMeasure, std::set<SublimitPeriod>> allowed{
      {SublimitMeasure::payout, {bill, day, month, year}},
      {SublimitMeasure::bills, {day, month, year}},
      {SublimitMeasure::expense, {bill, bed_day}}};
  Product product = full_indemnity();
  for (const auto& [measure, periods] : allowed) {
    for (const SublimitPeriod per : {bill, day, month, year, bed_day}) {
      product.sublimits = {{{1}, per, measure, 1}};
      CHECK(refusal(product).empty() == periods.contains(per));
    }
  }
}

TEST_CASE("format 4: a refusal of a sublimit names the place", "[engine6]") {
  Product product = new_products()[2];
  Sublimit& one = product.sublimits[0];
  SECTION("no liability") { one.liabilities.clear(); }
  SECTION("an unknown liability") { one.liabilities = {1, 2}; }
  SECTION("a benefit") {
    product.liabilities[0].group = 0;
    product.liabilities[0].terms.benefit = Benefit{BenefitUnit::day, 100};
  }
  SECTION("a limit of 0") { one.most = 0; }
  SECTION("a huge limit") { one.most = kExpenseMax + 1; }
  SECTION("items of a payout") {
    one.per = SublimitPeriod::bill;
    one.measure = SublimitMeasure::payout;
  }
  SECTION("an unknown value") { one.when = {{BillFact::settled, 2}}; }
  CHECK(refusal(product).starts_with("product: sublimit 1: "));
}

}  // namespace baolian::contracts::test::format4
