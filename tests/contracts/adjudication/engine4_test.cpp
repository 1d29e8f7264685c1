/// Engine 4: several payers, the policy year, and decisions that replace.
#include "contracts/adjudication/bills.h"
#include "contracts/adjudication/explain.h"
#include "support/catch.h"

namespace baolian::contracts::test::engine4 {
namespace {

Product only_codes(const std::string& first, const std::string& last) {
  Product out = full_indemnity();
  out.liabilities[0].covered = {{"", first, last}};
  return out;
}

/// Another policy comes earlier in the order and has paid this much of the only invoice.
Case after_payer(Case one, std::optional<Product> product, std::uint64_t paid,
                 PolicyFacts policy = {kYearFrom, kYearTo}) {
  one.invoices = {{one.input().invoices[0].balance - paid}};
  one.settlement.earlier.push_back({{}, policy, {paid}, std::move(product)});
  return one;
}

ClaimPayload of_yuan(std::uint64_t amount) { return bill_of(amount * kYuan); }

ClaimPayload reversed_bill() {
  ClaimPayload out = bill({});
  out.invoices.clear();
  return out;
}

/// One policy of the city product.
struct Year {
  Product product = city_product_r1();
  Accumulators sums;
  std::string en;  ///< explanations of the last decision
  std::string zh;

  Decision decide(const ClaimPayload& payload, SettlementFacts facts = {},
                  std::optional<Ruling> ruling = {}) {
    Case one = in_engine_4(product, payload);
    one.accumulators = facts.standing ? without(sums, *facts.standing) : sums;
    one.settlement = std::move(facts);
    one.ruling = std::move(ruling);
    const Decision out = one.decide();
    if (out.outcome == Outcome::payable) sums = out.after;
    en = explain(product, payload, out, Language::en);
    zh = explain(product, payload, out, Language::zh);
    CHECK((en + zh).find("{}") == std::string::npos);
    CHECK(decode<Decision>(encode(out)).value() == out);
    return out;
  }
  Decision correct(const Decision& standing, const ClaimPayload& payload,
                   std::optional<std::uint64_t> available) {
    return decide(payload, {.standing = standing, .is_corrected = true, .available = available});
  }
  bool says(const std::string& part) const {
    UNSCOPED_INFO(en << zh);
    return (en + zh).find(part) != std::string::npos;
  }
};

/// A stay of two days with a policy for each: 60 % above 5,000 inside the catalogue.
struct Renewal {
  Case first;

  /// The second item is of the second day.
  Renewal(std::vector<Item> items, std::uint64_t by_funds)
      : first(in_engine_4(full_indemnity(), bill(std::move(items)))) {
    Product& product = first.product;
    product.cover_basis = CoverBasis::item_date;
    product.total_limit = product.liabilities[0].limit = 100'000 * kYuan;
    product.liabilities[0].base = ExpenseBase::inside_catalogue;
    product.groups = {{1, 5'000 * kYuan, DeductibleScope::policy_year, {{5'000 * kYuan, 600'000}}}};
    first.payload.invoices[0].basic_pool = by_funds;
    first.policy.to_day = first.payload.admitted_day;
    for (Item& one : first.payload.items) one.day = first.policy.to_day;
    first.payload.items[1].day = first.policy.to_day + 1;
  }
  Case second() const {
    Case out = after_payer(first, first.product, first.decide().payable, first.policy);
    out.policy = {first.policy.to_day + 1, kYearTo};
    return out;
  }
};

Item class_a(std::uint64_t yuan) { return item("A1", yuan * kYuan, CatalogueClass::a); }

std::uint64_t counted(const Case& one) { return one.decide().after.value(group_accumulator(1)); }

bool explains(const Case& one, const std::string& part) {
  const std::string text = explain(one.product, one.payload, one.decide(), Language::en);
  UNSCOPED_INFO(text);
  return text.find(part) != std::string::npos;
}

}  // namespace

TEST_CASE("engine 4: a stay over a renewal deducts public funds once", "[engine4]") {
  Renewal stay({class_a(50'000), class_a(50'000)}, 50'000 * kYuan);
  CHECK(counted(stay.first) == 25'000 * kYuan);
  CHECK(counted(stay.second()) == 25'000 * kYuan);
  CHECK(stay.first.decide().payable == 12'000 * kYuan);
  CHECK(stay.second().decide().payable == 12'000 * kYuan);
  SECTION("also if the second policy decides first") {
    stay.first.policy = stay.second().policy;
    CHECK(counted(stay.first) == 25'000 * kYuan);
  }
  SECTION("also from an expense that an adjuster enters") {
    stay.first.ruling =
        Ruling{ReviewDecision::accept, "已核实", {.expenses = {{1, 50'000 * kYuan}}}};
    CHECK(counted(stay.first) == 25'000 * kYuan);
  }
  SECTION("to the fen") {
    const Renewal odd({class_a(10'000), class_a(20'000)}, 100);
    CHECK(counted(odd.first) == 10'000 * kYuan - 33);
    CHECK(counted(odd.second()) == 20'000 * kYuan - 67);
  }
  SECTION("class C takes no share") {
    const Renewal mixed({class_a(30'000), class_a(10'000), item("C1", 900, CatalogueClass::c)},
                        20'000 * kYuan);
    CHECK(counted(mixed.first) == 15'000 * kYuan);
    CHECK(counted(mixed.second()) == 5'000 * kYuan);
  }
  SECTION("engine 3 stays as it is") {
    stay.first.engine = 3;
    CHECK(counted(stay.first) == 50'000 * kYuan);
  }
}

TEST_CASE("engine 4: a stay over a renewal deducts another insurer once", "[engine4]") {
  const std::uint64_t paid = GENERATE(20'000 * kYuan, 30'000 * kYuan);
  Renewal stay({class_a(50'000), class_a(50'000)}, 50'000 * kYuan);
  stay.first = after_payer(stay.first, full_indemnity(), paid);
  CHECK(counted(stay.first) + counted(stay.second()) == 50'000 * kYuan - paid);
}

TEST_CASE("engine 4: a stay over a renewal deducts a discount once", "[engine4]") {
  Renewal stay({class_a(30'000), class_a(10'000), item("D1", 4'000 * kYuan, CatalogueClass::c)}, 0);
  stay.first.payload.additions.credits = {2};
  stay.first.payload.items[2].name = "discount";
  stay.first.payload.invoices[0].total = 36'000 * kYuan;
  CHECK(counted(stay.first) == 26'000 * kYuan);
  CHECK(counted(stay.second()) == 10'000 * kYuan);
}

TEST_CASE("engine 4: the explanation tells days without cover from items", "[engine4]") {
  Renewal stay({class_a(50'000), class_a(50'000)}, 50'000 * kYuan);
  CHECK(explains(stay.first, "25,000.00 CNY is for days that lie outside this policy's cover"));
  CHECK(explains(stay.second(), "13,000.00 CNY is for days that lie outside this policy's cover"));
  CHECK_FALSE(explains(stay.first, "this product does not cover"));
  Renewal mixed({class_a(8'000), class_a(700), item("C1", 90 * kYuan, CatalogueClass::c)}, 0);
  CHECK(explains(mixed.first, "700.00 CNY is for days that lie outside"));
  CHECK(explains(mixed.first, " 90.00 CNY is for items that this product does not cover"));
  mixed.first.engine = 3;
  CHECK(explains(mixed.first, "790.00 CNY is for days or items that lie outside"));
}

TEST_CASE("engine 4: a payout counts against the items for which it was made", "[engine4]") {
  const Case surgery =
      in_engine_4(only_codes("S0", "S9"), bill({item("D1", 10'000 * kYuan, CatalogueClass::a),
                                                item("S1", 10'000 * kYuan, CatalogueClass::a)}));
  Case one = after_payer(surgery, only_codes("D0", "D9"), 10'000 * kYuan);
  CHECK(one.decide().payable == 10'000 * kYuan);
  one.engine = 3;
  CHECK(one.decide().payable == 0);
  CHECK(after_payer(surgery, only_codes("S0", "S9"), 7'000 * kYuan).decide().payable ==
        3'000 * kYuan);
  // A payer of everything has paid first for what only it covers.
  CHECK(after_payer(surgery, std::nullopt, 15'000 * kYuan).decide().payable == 5'000 * kYuan);
}

TEST_CASE("engine 4: two policies in a row each pay their own days", "[engine4]") {
  Product product = full_indemnity();
  product.cover_basis = CoverBasis::item_date;
  Case one = in_engine_4(product, bill({item("C1", 3'000 * kYuan, CatalogueClass::a),
                                        item("C2", 4'000 * kYuan, CatalogueClass::a)}));
  const std::uint32_t day = one.payload.admitted_day;
  one.payload.items[0].day = day;
  one.payload.items[1].day = one.policy.from_day = day + 1;
  CHECK(after_payer(one, product, 3'000 * kYuan, {kYearFrom, day}).decide().payable ==
        4'000 * kYuan);
}

TEST_CASE("engine 4: public funds, then three insurers", "[engine4]") {
  ClaimPayload stay = bill({item("A1", 56'000 * kYuan, CatalogueClass::a),
                            item("C1", 40'000 * kYuan, CatalogueClass::c)});
  stay.invoices[0].basic_pool = 42'500 * kYuan;
  stay.invoices[0].other_funds = 1'500 * kYuan;
  Product inside = full_indemnity();
  inside.liabilities[0].base = ExpenseBase::inside_catalogue;
  inside.groups = {{1, 2'000 * kYuan, DeductibleScope::policy_year, {{2'000 * kYuan, 700'000}}}};
  Case one = in_engine_4(city_product_r1(), stay);
  CHECK(one.decide().payable == 18'800 * kYuan);
  one = after_payer(one, one.product, 18'800 * kYuan);
  one.product = inside;
  CHECK(one.decide().payable == 7'000 * kYuan);
  one = after_payer(one, inside, 7'000 * kYuan);
  one.product = full_indemnity();
  CHECK(one.decide().lines.at(0).by_tiers == 26'200 * kYuan);
  CHECK(one.decide().payable == 10'000 * kYuan);
}

TEST_CASE("engine 4: a late payer counts its whole expense and pays what is left", "[engine4]") {
  Case one = in_engine_4(city_product_r1(), of_yuan(8'000));
  one.invoices = {{100 * kYuan}};
  const Decision late = one.decide();
  CHECK(late.payable == 100 * kYuan);
  CHECK(late.after.value(group_accumulator(1)) == 8'000 * kYuan);
  CHECK(late.after.value(granted_accumulator(1)) == 400 * kYuan);
}

TEST_CASE("engine 4: each kind of bill goes to the liabilities that name it", "[engine4]") {
  Product product = full_indemnity();
  product.liabilities.push_back(product.liabilities[0]);
  product.liabilities[0].reports = {BillKind::inpatient_discharge};
  product.liabilities[1].id = 2;
  product.liabilities[1].limit = 300 * kYuan;
  product.liabilities[1].reports = {BillKind::pharmacy_sale};
  Case one = in_engine_4(product, of_yuan(1'000));
  CHECK(one.decide().payable == 1'000 * kYuan);
  one.payload.details.kind = ReportKind::pharmacy_sale;
  const Decision sale = one.decide();
  CHECK(sale.payable == 300 * kYuan);
  CHECK(explain(product, one.payload, sale, Language::en).find("Pharmacy sale: 2026-03-02\n") !=
        std::string::npos);
}

TEST_CASE("engine 4: items and total may differ by the product's tolerance", "[engine4]") {
  Case one = in_engine_4(full_indemnity(), bill_of(100'000));
  one.payload.invoices[0].total = GENERATE(100'005U, 99'995U);
  one.product.settlement.items_tolerance = 4;
  CHECK(codes(one.decide()) == std::vector{ReasonCode::items_total_mismatch});
  one.product.settlement.items_tolerance = 5;
  CHECK(one.decide().payable == one.payload.invoices[0].total);
}

TEST_CASE("engine 4: it continues a year that engine 3 began", "[engine4]") {
  Year year;
  year.sums = Case(year.product, of_yuan(9'150)).decide().after;
  REQUIRE_FALSE(year.sums.has(granted_accumulator(1)));
  CHECK(year.decide(of_yuan(9'250)).payable == 1'850 * kYuan);
  CHECK(year.sums.value(granted_accumulator(1)) == 2'480 * kYuan);
}

TEST_CASE("engine 4: a corrected bill brings the year to what is due", "[engine4]") {
  Year year;
  const Decision first = year.decide(of_yuan(9'150));
  CHECK(first.payable == 630 * kYuan);
  CHECK_FALSE(first.replacement.has_value());
  year.decide(of_yuan(9'250));
  SECTION("less") {
    CHECK(year.correct(first, of_yuan(7'150), 2'000 * kYuan).payable == 230 * kYuan);
    CHECK(year.sums.total_paid == 2'080 * kYuan);
    CHECK(year.says("This claim pays 230.00 CNY in all instead of 630.00 CNY: 400.00 CNY less."));
    CHECK(year.says("本案赔付合计 230.00 元，此前为 630.00 元，减少 400.00 元。"));
  }
  SECTION("more") {
    CHECK(year.correct(first, of_yuan(11'150), 0).payable == 1'270 * kYuan);
    CHECK(year.says("640.00 CNY more."));
  }
  SECTION("the same") {
    const Accumulators before = year.sums;
    CHECK(year.correct(first, of_yuan(9'150), 0).payable == 630 * kYuan);
    CHECK(year.sums == before);
    CHECK(year.says("This claim pays 630.00 CNY in all, as before.\nNothing more is paid."));
    // 20 % of the deductible, which the second bill did not have to reach.
    CHECK(year.says("1,200.00 CNY is deducted because the other bills of the year got more"));
    CHECK_FALSE(year.says("too much"));
    CHECK_FALSE(year.says("Another bill"));
    CHECK(year.says("1,850.00 CNY for other claims, 2,480.00 CNY with this one"));
  }
  CHECK(year.says("The hospital has corrected the bill."));
}

TEST_CASE("engine 4: what an unchanged bill paid too much is set off later", "[engine4]") {
  Year year;
  const Decision first = year.decide(of_yuan(10'000));
  const Decision second = year.decide(of_yuan(50'000));
  CHECK(second.payable == 34'000 * kYuan);
  CHECK(year.correct(first, reversed_bill(), 10'000 * kYuan).payable == 0);
  CHECK(year.says("The hospital has reversed the bill."));
  const Accumulators before = year.sums;
  CHECK(year.decide(of_yuan(50'000), {.standing = second}).lines == second.lines);
  CHECK(year.sums == before);
  CHECK(year.decide(of_yuan(20'000)).payable == 8'800 * kYuan);
  CHECK(year.says("7,200.00 CNY was paid too much for other bills of the year and is set off"));
  CHECK(year.sums.total_paid == 42'800 * kYuan);
}

TEST_CASE("engine 4: a payout falls only as far as money is available", "[engine4]") {
  Year year;
  const Decision first = year.decide(of_yuan(20'000));  // 2,800.00
  Year at_counter = year;
  CHECK(at_counter.correct(first, of_yuan(10'000), std::nullopt).payable == 800 * kYuan);
  const Decision kept = year.correct(first, of_yuan(10'000), 500 * kYuan);
  CHECK(kept.payable == 2'300 * kYuan);
  CHECK(kept.kept() == 1'500 * kYuan);
  CHECK(kept.invoice_payouts == std::vector<std::uint64_t>{800 * kYuan});
  CHECK(year.says("1,500.00 CNY of it is no longer due and was not taken back."));
  CHECK(year.says("so later bills of the same cover pay less"));
  CHECK(year.says("it takes that much over, and you owe nothing for it"));
  CHECK(year.says("800.00 CNY is due.\n  In addition, 1,500.00 CNY of the earlier payout"));
  CHECK(year.says("9,200.00 CNY of the bill's expenses is not paid"));
  SECTION("later bills pay less") { CHECK(year.decide(of_yuan(10'000)).payable == 500 * kYuan); }
  SECTION("more money becomes available") {
    const Decision next =
        year.decide(of_yuan(10'000), {.standing = kept, .available = 9'000 * kYuan});
    CHECK(next.payable == 800 * kYuan);
    CHECK(next.kept() == 0);
  }
}

TEST_CASE("engine 4: the person returns what was kept", "[engine4]") {
  Year year;
  const ClaimPayload right = of_yuan(12'665);
  const Decision kept = year.correct(year.decide(of_yuan(1'266'500)), right, 0);
  CHECK(kept.kept() == 998'667 * kYuan);
  const Decision part = year.decide(right, {.standing = kept, .returned = 600'000 * kYuan});
  CHECK(part.kept() == 398'667 * kYuan);
  CHECK(year.says("Of the overpayment, 600,000.00 CNY was paid back"));
  const Decision rest = year.decide(right, {.standing = part, .returned = part.kept()});
  CHECK(rest.payable == 1'333 * kYuan);
  CHECK(year.sums == in_engine_4(year.product, right).decide().after);
}

TEST_CASE("engine 4: a review pays more or confirms, and never pays less", "[engine4]") {
  Year year;
  const ClaimPayload stay = bill({item("C1", 10'000 * kYuan, CatalogueClass::c),
                                  item("C2", 5'000 * kYuan, CatalogueClass::c)});
  const Ruling refusal{ReviewDecision::accept, "已核实", {.refused_items = {{1, "重复收费"}}}};
  const Decision first = year.decide(stay, {}, refusal);
  CHECK(first.payable == 800 * kYuan);
  const Accumulators before = year.sums;
  const Decision confirmed =
      year.decide(stay, {.standing = first}, Ruling{ReviewDecision::decline, "维持"});
  CHECK(confirmed.payable == 800 * kYuan);
  CHECK(year.sums == before);
  CHECK(year.says("the earlier decision stands"));
  const Decision more =
      year.decide(stay, {.standing = confirmed}, Ruling{ReviewDecision::accept, "已核实"});
  CHECK(more.payable == 1'800 * kYuan);
  CHECK(year.sums.value(group_accumulator(1)) == 15'000 * kYuan);
  CHECK_FALSE(year.says("a review cannot add"));
  CHECK(year.decide(stay, {.standing = more}, refusal).payable == 1'800 * kYuan);
}

TEST_CASE("engine 4: a large payout needs a person only if it rises", "[engine4]") {
  Year year;
  year.product.additions.person_above = 1'000 * kYuan;
  const Decision first = year.decide(of_yuan(20'000), {}, Ruling{ReviewDecision::accept, "已核实"});
  CHECK(codes(year.correct(first, of_yuan(21'000), std::nullopt)) ==
        std::vector{ReasonCode::payout_large});
  CHECK(year.correct(first, of_yuan(19'000), std::nullopt).payable == 2'600 * kYuan);
}

TEST_CASE("engine 4: expenses alone give the payout of their bill", "[engine4]") {
  Case one =
      in_engine_4(city_product_r1(), bill({item("C1", 9'000 * kYuan, CatalogueClass::c),
                                           item("C2", 15'000 * kYuan, CatalogueClass::c, 1)}));
  one.payload.invoices = {invoice("2", 9'000 * kYuan), invoice("1", 15'000 * kYuan)};
  one.accumulators = in_engine_4(one.product, of_yuan(7'000)).decide().after;
  const Decision whole = one.decide();
  const auto pay = [&](const std::vector<ExpenseLine>& expenses) {
    return pay_expenses(one.product, 4, one.accumulators, one.input().invoices, expenses);
  };
  const Decision alone = pay(expense_lines(whole)).value();
  CHECK(alone.payable == 11'400 * kYuan);
  CHECK(alone.invoice_payouts == whole.invoice_payouts);
  CHECK(alone.after == whole.after);
  CHECK_FALSE(pay({{2, 1, 100}}).has_value());
  CHECK_FALSE(pay({{0, 2, 100}}).has_value());
  CHECK_FALSE(pay({{0, 1, UINT64_MAX}}).has_value());
  CHECK_FALSE(pay({{0, 1, kExpenseMax}}).has_value());
}

}  // namespace baolian::contracts::test::engine4
