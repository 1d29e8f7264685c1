/// Engine 5: grants by replay, and the money that follows them.
#include <algorithm>

#include "contracts/adjudication/bills.h"
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/policy_year.h"
#include "contracts/adjudication/rules.h"
#include "support/catch.h"

namespace baolian::contracts::test::engine5 {
namespace {

Case in_engine_5(Product product, std::uint64_t yuan) {
  Case out = in_engine_4(std::move(product), bill_of(yuan * kYuan));
  out.engine = 5;
  out.settlement.grant.emplace();
  if (yuan > 0) return out;
  out.payload.items.clear();
  out.payload.invoices.clear();
  return out;
}

/// One policy. Stays are numbered in the order of their discharge.
struct Year {
  Product product = city_product_r1();
  std::map<std::uint8_t, YearBill> stays;
  std::string letters;

  PolicyYear whole() const {
    PolicyYear out;
    for (const auto& one : stays) out.bills.push_back(one.second);
    return out;
  }
  Case draft(std::uint8_t stay, std::uint64_t yuan, CauseKind cause = CauseKind::bill,
             std::uint64_t available = 0) const {
    Case out = in_engine_5(product, yuan);
    out.payload.discharged_day += stay;
    SettlementFacts& facts = out.settlement;
    facts.grant->claim.bytes[0] = stay;
    facts.grant->cause.kind = cause;
    facts.grant->order = order_of(out.payload, {});
    facts.available = available * kYuan;
    facts.year = std::make_shared<PolicyYear>(whole());
    if (stays.contains(stay)) facts.standing = stays.at(stay).decision;
    facts.is_corrected = facts.standing && cause == CauseKind::bill;
    if (facts.is_corrected) facts.standing->trace.clear();
    out.accumulators =
        sums_before_bill(*facts.year, facts.grant->claim, facts.grant->order).value();
    return out;
  }
  /// Also recomputes the decision without the year, as an auditor does.
  Decision post(Case one) {
    Decision out = one.decide();
    REQUIRE(out.outcome == Outcome::payable);
    const GrantFacts grant = *one.settlement.grant;
    stays[grant.claim.bytes[0]] = {grant.claim, grant.order, std::make_shared<Product>(product),
                                   out, one.input().invoices};
    letters.clear();
    for (const Language language : {Language::en, Language::zh}) {
      letters += out.cause() == CauseKind::money ? explain_money(product, grant, out, language)
                                                 : explain(product, one.payload, out, language);
    }
    CHECK(letters.find("{}") == std::string::npos);
    one.settlement.year.reset();
    one.settlement.others_balance = out.others_balance();
    one.settlement.paid_rise = out.paid_rise();
    one.accumulators = out.before;
    CHECK(decode<Decision>(encode(one.decide())).value() == out);
    return out;
  }
  Decision decide(std::uint8_t stay, std::uint64_t yuan, CauseKind cause = CauseKind::bill,
                  std::uint64_t available = 0) {
    return post(draft(stay, yuan, cause, available));
  }
  bool is_stale(std::uint8_t stay) const {
    return has_other_grant(stays.at(stay), replay(whole()).value());
  }
  bool says(const std::string& part) const {
    UNSCOPED_INFO(letters);
    return letters.find(part) != std::string::npos;
  }
};

TEST_CASE("engine 5: an overpayment is set off once, against the next bill") {
  Year year;
  year.decide(1, 30'000);
  year.decide(2, 20'000);
  CHECK(year.decide(1, 3'000, CauseKind::bill, 27'000).payable == 0);
  CHECK(year.is_stale(2));
  const Decision second = year.decide(2, 20'000, CauseKind::year);
  CHECK_FALSE(year.is_stale(2));
  CHECK(second.payable == 16'000 * kYuan);
  CHECK(second.kept() == 10'800 * kYuan);
  CHECK(year.says("grants 5,200.00 CNY for this bill instead of 16,000.00 CNY"));
  CHECK(year.says("本保单年度共多付 10,800.00 元"));
  const Decision third = year.decide(3, 20'000);
  CHECK(third.payable == 5'200 * kYuan);
  CHECK(third.set_off() == 10'800 * kYuan);
  CHECK(year.says("10,800.00 CNY of it is set off"));
  const Case money = year.draft(2, 20'000, CauseKind::money, 20'000);
  const Decision settled = year.post(money);
  CHECK(settled == decide_money(money.settlement));
  CHECK(settled.payable == second.payable);
  CHECK(settled.kept() == 0);
  CHECK(year.says("you do not owe that part"));
}

TEST_CASE("engine 5: a bill sets off no overpayment that it ends itself") {
  Year year;
  year.decide(1, 10'000);
  year.decide(3, 10'000);
  year.decide(1, 0, CauseKind::bill, 10'000);
  CHECK(year.decide(3, 10'000, CauseKind::year).kept() == 1'200 * kYuan);
  const Decision earlier = year.decide(2, 10'000);
  CHECK(earlier.payable == 800 * kYuan);
  CHECK(earlier.set_off() == 0);
  CHECK(year.decide(3, 10'000, CauseKind::year).year_balance() == 0);
}

TEST_CASE("engine 5: without its bill, a claim owes nothing that the replay grants") {
  for (const std::uint64_t available : {0U, 20'000U}) {
    Year year;
    year.decide(1, 20'000);
    year.decide(3, 20'000);
    year.decide(1, 0, CauseKind::bill, 20'000);
    CHECK(year.decide(3, 20'000, CauseKind::year).kept() == 13'200 * kYuan);
    // The year now grants the last bill 10,000, so 6,000 are too much.
    CHECK(year.decide(2, 10'000).set_off() == 800 * kYuan);
    const Decision money = year.decide(3, 20'000, CauseKind::money, available);
    CHECK(money.paid_rise() == 7'200 * kYuan);
    CHECK(money.kept() == (available == 0 ? 5'200 * kYuan : 0));
    CHECK(money.payable - money.kept() == 10'800 * kYuan);
    CHECK(year.says("7,200.00 CNY of it is yours"));
    CHECK(year.decide(3, 20'000, CauseKind::money, available).payable == money.payable);
  }
}

TEST_CASE("engine 5: bills get the same grants in each order of arrival") {
  std::array<std::uint8_t, 3> order{1, 2, 3};
  do {
    Year year;
    for (const std::uint8_t stay : order) year.decide(stay, 10'000);
    for (const std::uint8_t stay : order) {
      if (year.is_stale(stay)) year.decide(stay, 10'000, CauseKind::year);
    }
    CHECK(year.stays[1].decision.granted() == 800 * kYuan);
    CHECK(year.stays[2].decision.granted() == 2'000 * kYuan);
    CHECK(year.stays[3].decision.granted() == 8'000 * kYuan);
    CHECK(replay(year.whole()).value().paid == 10'800 * kYuan);
  } while (std::ranges::next_permutation(order).found);
}

TEST_CASE("engine 5: restored money is an overpayment until the person returns it") {
  Year year;
  year.decide(1, 900'000);
  CHECK(year.decide(1, 9'000, CauseKind::bill, 891'000).payable == 600 * kYuan);
  Case restoring = year.draft(1, 9'000);
  restoring.settlement.restored = 706'200 * kYuan;
  CHECK(year.post(restoring).kept() == 706'200 * kYuan);
  Case returning = year.draft(1, 9'000, CauseKind::money, 1'000);
  returning.settlement.returned = 6'200 * kYuan;
  CHECK(year.post(returning).payable == 700'600 * kYuan);
}

TEST_CASE("engine 5: only a wrong person's stay is charged beyond the year's overpayment") {
  Year year;
  year.decide(1, 20'000);
  year.decide(1, 0);
  CHECK(year.decide(2, 20'000).payable == 0);
  Case again = year.draft(1, 0, CauseKind::bill, 2'800);
  CHECK(again.decide().payable == 2'800 * kYuan);
  again.settlement.grant->is_wrong_person = true;
  CHECK(year.post(again).payable == 0);
  CHECK(year.decide(2, 20'000, CauseKind::money).payable == 2'800 * kYuan);
}

TEST_CASE("engine 5: the kept part of engine 4 is paid, but not granted") {
  Case old = in_engine_4(city_product_r1(), bill_of(20'000 * kYuan));
  old.settlement = {.standing = old.decide(), .is_corrected = true, .available = 0};
  old.payload = bill_of(10'000 * kYuan);
  const Decision now =
      decide_money({.standing = old.decide(), .available = 500 * kYuan, .grant = GrantFacts{}});
  CHECK(now.granted() == 800 * kYuan);
  CHECK(now.kept() == 1'500 * kYuan);
  CHECK(now.replacement->kept.empty());
}

TEST_CASE("engine 5: a review keeps the expense, and unchanged amounts need no letter") {
  Year year;
  year.decide(1, 5'000);
  Case same = year.draft(1, 5'000, CauseKind::payer);
  CHECK(same.decide().withheld == Withheld::none);
  same.settlement.grant->owes_letter = true;
  CHECK(same.decide().withheld == Withheld::declared);
  Case review = year.draft(1, 5'000, CauseKind::review);
  review.ruling = Ruling{ReviewDecision::decline, "no"};
  CHECK(year.post(review).ignores_ruling());
  CHECK(year.says("the earlier decision stands"));
  CHECK(year.decide(2, 5'000).granted() == 800 * kYuan);
}

TEST_CASE("engine 5: a ruling holds until the grant rises above person_above") {
  Year year;
  year.product.additions.person_above = 10'000 * kYuan;
  Case ruled = year.draft(2, 20'000);
  ruled.ruling = Ruling{ReviewDecision::accept, "yes"};
  year.post(ruled);
  year.decide(1, 1'000);
  CHECK(carried_ruling(ruled.input(), year.draft(2, 20'000, CauseKind::year).input()));
  year.decide(1, 20'000);
  const Case large = year.draft(2, 20'000, CauseKind::year);
  CHECK_FALSE(carried_ruling(ruled.input(), large.input()));
  CHECK(codes(large.decide()) == std::vector{ReasonCode::payout_large});
}

TEST_CASE("engine 5: a ruling holds only with the payers and the cover that the adjuster saw") {
  Case ruled = in_engine_5(city_product_r1(), 30'000);
  ruled.payload = bill(
      {item("a", 20'000 * kYuan, CatalogueClass::c), item("b", 10'000 * kYuan, CatalogueClass::c)});
  ruled.settlement.earlier.emplace_back().payouts = {2'800 * kYuan};
  ruled.ruling = Ruling{ReviewDecision::accept, "checked"};
  bool holds = false;
  SECTION("no entries") { holds = true; }
  SECTION("a decline") { ruled.ruling->verdict = ReviewDecision::decline; }
  SECTION("an expense") { ruled.ruling->entries.expenses.push_back({1, 4'000 * kYuan}); }
  SECTION("a refusal") {
    ruled.ruling->entries.refused_items.push_back({1, "cosmetic"});
    CHECK(expenses_if_all_refuse(ruled.input()).at(0).amount == 17'200 * kYuan);
  }
  Case same = ruled;
  same.ruling.reset();
  same.settlement.standing = ruled.decide();
  CHECK(carried_ruling(ruled.input(), same.input()));
  Case lower = same;
  lower.settlement.earlier[0].payouts[0] = 1'000 * kYuan;
  CHECK(carried_ruling(ruled.input(), lower.input()).has_value() == holds);
  ruled.product.waiting_days = same.product.waiting_days = 90;
  same.settlement.terms.unbroken_from_day = kYearFrom - 365;
  CHECK(carried_ruling(ruled.input(), same.input()).has_value() == holds);
}

TEST_CASE("engine 5: a refusal carries over only for the same treatment") {
  Case ruled = in_engine_5(city_product_r1(), 30'000);
  ruled.payload = bill(
      {item("a", 20'000 * kYuan, CatalogueClass::c), item("b", 10'000 * kYuan, CatalogueClass::c)});
  Case next = ruled;
  ruled.ruling = Ruling{ReviewDecision::accept, "checked"};
  ruled.ruling->entries.refused_items.push_back({1, "unrelated"});
  next.settlement.standing = ruled.decide();
  next.settlement.is_corrected = true;
  CHECK(carried_ruling(ruled.input(), next.input()));
  SECTION("diagnosis") { next.payload.diagnoses.emplace_back().code = "I10"; }
  SECTION("admission") { --next.payload.admitted_day; }
  SECTION("prescription") { next.payload.details.prescription.emplace().number = "1"; }
  CHECK(!carried_ruling(ruled.input(), next.input()));
}

TEST_CASE("engine 5: run-off covers the end of a stay that began under cover") {
  Case one = in_engine_5(city_product_r1(), 50'000);
  one.product.cover_basis = CoverBasis::discharge;
  one.policy.to_day = one.payload.admitted_day;
  one.product.run_off_days = 2;
  CHECK(one.decide().granted() == 0);
  one.product.run_off_days = 3;
  CHECK(one.decide().granted() == 26'800 * kYuan);
  CHECK(decode_product(encode_product(one.product)).value() == one.product);
  one.settlement.grant->has_other_cover = true;
  CHECK(one.decide().granted() == 0);
  one.settlement.grant->has_other_cover = false;
  one.product.run_off_days = 30;
  --one.policy.to_day;
  one.payload.items[0].catalogue_class = CatalogueClass::unknown;
  CHECK(codes(one.decide()) == std::vector{ReasonCode::outside_cover});
  CHECK(check_product(one.product));
  one.product.cover_basis = CoverBasis::admission;
  CHECK_FALSE(check_product(one.product));
}

TEST_CASE("engine 5: two policies of a stay share a deductible of scope claim") {
  Year year;
  year.product.groups[0].scope = DeductibleScope::claim;
  year.decide(1, 5'000);
  Case next = in_engine_5(year.product, 5'000);
  next.settlement.grant->stay_expenses = stay_expenses_after(year.stays[1]);
  CHECK(next.decide().granted() == 800 * kYuan);
}

TEST_CASE("engine 5: false sealed inputs give a decision that can be encoded and explained") {
  Year year;
  year.decide(1, 20'000);
  for (const CauseKind cause : {CauseKind::year, CauseKind::money, CauseKind::review}) {
    for (const std::int64_t others : {INT64_MIN, INT64_MAX}) {
      Case one = year.draft(1, 20'000, cause);
      SettlementFacts& facts = one.settlement;
      facts.year.reset();
      facts.others_balance = others;
      facts.restored = facts.standing->payable = UINT64_MAX;
      facts.standing->lines[0].paid = facts.standing->lines[0].expense_after = UINT64_MAX;
      facts.standing->trace.assign(kTraceStepsMax, {});
      const Decision out = one.decide();
      CHECK(decode<Decision>(encode(out)).value() == out);
      CHECK_FALSE(explain(one.product, one.payload, out, Language::en).empty());
    }
  }
  Case one = year.draft(2, 20'000);
  one.accumulators.set(group_accumulator(1), UINT64_MAX);
  CHECK(codes(one.decide()) == std::vector{ReasonCode::amount_too_large});
}

}  // namespace
}  // namespace baolian::contracts::test::engine5
