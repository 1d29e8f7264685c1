/// Engine 6: what adjusters enter, reviews, and the edges of sublimits. tests/settlement compares
/// whole years with a second calculator.
#include <algorithm>

#include "contracts/adjudication/bills.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/payout.h"
#include "contracts/adjudication/policy_year.h"
#include "contracts/adjudication/terms.h"
#include "support/catch.h"

namespace baolian::contracts::test::engine6 {
namespace {

const FactValue kSettled{BillFact::settled, FactValue::kYes};
const FactValue kUnsettled{BillFact::settled, FactValue::kNo};
const FactValue kAway{BillFact::away, FactValue::kYes};
const FactValue kLocal{BillFact::away, FactValue::kNo};
const FactValue kReferred{BillFact::referral, FactValue::kYes};
const FactValue kNotReferred{BillFact::referral, FactValue::kNo};

/// A bill of 1,000.00 without facts, under a product that pays all of it.
Case plain() {
  Case out(full_indemnity(), bill_of(1'000 * kYuan));
  out.engine = 6;
  out.payload.context.emplace();
  out.settlement.grant.emplace();
  return out;
}

/// It pays 60 % if basic insurance did not settle the bill.
Case conditional() {
  Case out = plain();
  out.product.groups[0].cases = {{{kUnsettled}, {600'000}}};
  return out;
}

Case with_entries(Case one, RulingEntries entries) {
  one.ruling = Ruling{ReviewDecision::accept, "checked", std::move(entries)};
  return one;
}

/// Also recomputes the decision from its own sums, as an auditor does.
Decision audited(Case one) {
  Decision out = one.decide();
  one.accumulators = out.before;
  CHECK((encode(one.decide()) == encode(out)));
  return out;
}

std::vector<BillFact> asked(const Case& one) {
  std::vector<BillFact> out;
  for (const DecisionReason& reason : one.decide().reasons) {
    if (reason.code == ReasonCode::fact_unknown)
      out.push_back(static_cast<BillFact>(reason.detail));
  }
  return out;
}

TEST_CASE("engine 6: the choices name only the facts that matter") {
  Case one = plain();
  one.product.groups[0].cases = {{{kAway, kReferred}, {600'000}}};
  CHECK(asked(one) == std::vector{BillFact::away, BillFact::referral});
  CHECK(fact_choices(one.input()) ==
        std::vector<FactValues>{{kLocal}, {kAway, kNotReferred}, {kAway, kReferred}});
  CHECK(fact_choices(with_entries(one, {.facts = {kAway}}).input()) ==
        std::vector<FactValues>{{kNotReferred}, {kReferred}});
  SECTION("a fact contradicts the case") { one.payload.context->facts = {kNotReferred}; }
  SECTION("an earlier case holds") {
    auto& cases = one.product.groups[0].cases;
    cases.insert(cases.begin(), {{{BillFact::premium_class, 0}}, {1}});
  }
  SECTION("no liability takes a charge") { one.payload.items[0].code = "W900001"; }
  SECTION("the bill is not covered") { one.policy.to_day = kYearFrom; }
  CHECK(fact_choices(one.input()).empty());
  CHECK(one.decide().outcome == Outcome::payable);
}

TEST_CASE("engine 6: a value can select a liability that needs a further fact") {
  Case one = plain();
  one.product.liabilities.push_back(one.product.liabilities[0]);
  one.product.liabilities[0].when = {kLocal};
  one.product.liabilities[1].id = 2;
  one.product.sublimits = {
      {{2}, SublimitPeriod::bill, SublimitMeasure::payout, 1, {}, {kNotReferred}}};
  CHECK(fact_choices(one.input()) ==
        std::vector<FactValues>{{kLocal}, {kAway, kNotReferred}, {kAway, kReferred}});
}

TEST_CASE("engine 6: only the missing fact lets a bill be accepted") {
  const Case one = conditional();
  for (const RulingEntries& entries :
       {RulingEntries{}, RulingEntries{.expenses = {{1, 500 * kYuan}}}}) {
    const Case ruled = with_entries(one, entries);
    CHECK(check_ruling(ruled.input()).error().context.contains("settled"));
    CHECK(asked(ruled) == std::vector{BillFact::settled});
  }
  Case ruled = with_entries(one, {.facts = {kUnsettled}});
  CHECK(check_ruling(ruled.input()));
  CHECK(audited(ruled).granted() == 600 * kYuan);
  CHECK(std::ranges::contains(facts_of(ruled.decide()), kUnsettled));
  SECTION("a fact that no term names") { ruled.ruling->entries.facts.push_back(kAway); }
  SECTION("both values") { ruled.ruling->entries.facts.push_back(kSettled); }
  SECTION("the class") { ruled.ruling->entries.facts.push_back({BillFact::premium_class, 1}); }
  SECTION("another verdict") { ruled.ruling->verdict = ReviewDecision::decline; }
  CHECK_FALSE(check_ruling(ruled.input()));
}

TEST_CASE("engine 6: an entered expense needs the facts of its liability, even without an item") {
  Case one = conditional();
  one.payload.items[0].code = "W900001";
  CHECK_FALSE(check_ruling(with_entries(one, {.expenses = {{1, 500 * kYuan}}}).input()));
  const Case ruled = with_entries(one, {.expenses = {{1, 500 * kYuan}}, .facts = {kUnsettled}});
  CHECK(audited(ruled).granted() == 300 * kYuan);
}

TEST_CASE("engine 6: an entered fact holds for a correction that does not put it in doubt") {
  Case next = conditional();
  SECTION("it selects a case") {}
  SECTION("it rules out a liability") {
    next.product.groups[0].cases.clear();
    next.product.liabilities[0].when = {kSettled};
  }
  const Case ruled = with_entries(next, {.facts = {kUnsettled}});
  next.settlement.standing = ruled.decide();
  const auto holds = [&](const Case& one) {
    const auto carried = carried_ruling(ruled.input(), one.input());
    return carried && carried->entries.facts == FactValues{kUnsettled};
  };
  CHECK(holds(next));
  next.settlement.is_corrected = true;
  next.payload.items[0].amount = next.payload.invoices[0].total = 900 * kYuan;
  std::vector<Case> all(5, next);
  all[1].payload.context->facts = {kUnsettled};
  all[2].payload.context->facts = {kSettled};
  all[3].payload.invoices[0].basic_pool = 1;
  --all[4].payload.admitted_day;
  for (std::size_t i = 0; i < all.size(); ++i) {
    INFO(i);
    CHECK(holds(all[i]) == (i < 2));
  }
}

Case review_of(const Case& decided, const FactValue& fact) {
  Case out = with_entries(decided, {.facts = {fact}});
  out.settlement.standing = decided.decide();
  out.settlement.grant->cause.kind = CauseKind::review;
  return out;
}

TEST_CASE("engine 6: a review that enters another fact can only raise the grant") {
  for (const auto& [first, second] :
       {std::pair(kUnsettled, kSettled), std::pair(kSettled, kUnsettled)}) {
    const Case review = review_of(with_entries(conditional(), {.facts = {first}}), second);
    const Decision decided = audited(review);
    CHECK(decided.granted() == 1'000 * kYuan);
    CHECK(decided.ignores_ruling() == (second == kUnsettled));
    const auto product = std::make_shared<Product>(product_of_decision(review.product, decided));
    const PolicyYear year{.bills = {{{}, {}, product, decided, review.input().invoices}}};
    CHECK(replay(year)->granted == 1'000 * kYuan);
  }
}

TEST_CASE("engine 6: a review seals the sublimits of the facts that it replaces") {
  Case one = with_entries(conditional(), {.facts = {kSettled}});
  one.product.sublimits = {{{1}, SublimitPeriod::year, SublimitMeasure::bills, 2, {}, {kSettled}}};
  one.accumulators.set(sublimit_accumulator(1), 2);
  CHECK(one.decide().granted() == 0);
  CHECK(audited(review_of(one, kUnsettled)).granted() == 600 * kYuan);
}

TEST_CASE("engine 6: an earlier payer's open liability counts as covering its items") {
  Case one = plain();
  one.payload = bill({item("W900001", 400 * kYuan, CatalogueClass::c),
                      item("C1", 600 * kYuan, CatalogueClass::c)});
  Product earlier = full_indemnity();
  earlier.liabilities.push_back(earlier.liabilities[0]);
  earlier.liabilities[1].id = 2;
  earlier.liabilities[1].not_covered.clear();
  earlier.liabilities[1].when = {kAway};
  one.settlement.earlier = {{{}, one.policy, {300 * kYuan}, earlier}};
  one.invoices = {{700 * kYuan}};
  CHECK(audited(one).granted() == 600 * kYuan);
  one.payload.context = BillContext{{kLocal}};
  CHECK(audited(one).granted() == 300 * kYuan);
}

TEST_CASE("engine 6: with a return or a discount, a bill counts exactly its sublimit") {
  Case one = plain();
  one.product.sublimits = {{{1}, SublimitPeriod::bill, SublimitMeasure::expense, 200}};
  Item credit = item("B1", 800, CatalogueClass::a, 1);
  SECTION("a return") {}
  SECTION("a return of another class") { credit.catalogue_class = CatalogueClass::c; }
  SECTION("a discount") { credit.code = credit.name = "discount"; }
  one.payload =
      bill({item("B1", 1'000, CatalogueClass::a), item("B1", 1'000, CatalogueClass::a, 1), credit});
  one.payload.additions.credits = {2};
  one.payload.invoices = {invoice("1", 1'000), invoice("2", 200)};
  const Decision decided = audited(one);
  CHECK(decided.invoice_payouts == std::vector<std::uint64_t>{200, 0});
  CHECK(sublimit_cuts(decided).at(0).amount == 1'000);
  CHECK(audited(with_entries(one, {.expenses = {{1, 700}}})).granted() == 700);
}

TEST_CASE("engine 6: opening balances count for a yearly sublimit and for the family") {
  Case one = plain();
  one.product.groups[0].scope = DeductibleScope::family;
  one.product.groups[0].set_deductible(500 * kYuan);
  PolicyYear relative;
  relative.opening.set(group_accumulator(1), 300 * kYuan);
  PolicyYear own{.family = family_expenses(one.product, relative)};
  own.opening.set(liability_accumulator(1), 400 * kYuan);
  one.accumulators = sums_before_bill(own, {}, order_of(one.payload, {})).value();
  CHECK(audited(one).granted() == 800 * kYuan);
  one.product.sublimits = {{{1}, SublimitPeriod::year, SublimitMeasure::payout, 1'000 * kYuan}};
  CHECK(audited(one).granted() == 600 * kYuan);
}

TEST_CASE("engine 6: extreme amounts and false sums overflow no sublimit") {
  Case one = plain();
  one.product.total_limit = one.product.liabilities[0].limit = kExpenseMax;
  one.product.sublimits = {{{1}, SublimitPeriod::bed_day, SublimitMeasure::expense, kExpenseMax},
                           {{1}, SublimitPeriod::year, SublimitMeasure::payout, kExpenseMax},
                           {{1}, SublimitPeriod::month, SublimitMeasure::bills, kExpenseMax}};
  REQUIRE(check_product(one.product));
  one.payload = bill_of(kExpenseMax);
  one.payload.admitted_day = 0;
  one.payload.discharged_day = one.policy.to_day = UINT32_MAX;
  CHECK(audited(one).granted() == kExpenseMax);
  one.accumulators.set(sublimit_accumulator(2), UINT64_MAX);
  CHECK(audited(one).granted() == 0);
  one.payload = bill_of(kExpenseMax + 1);
  CHECK(codes(one.decide()) == std::vector{ReasonCode::amount_too_large});
}

TEST_CASE("engine 6: the largest product and bill give a decision that can be encoded") {
  Case one = plain();
  Product& product = one.product;
  product.policies.pre_existing = {{"", "C00", "C97"}};
  product.groups[0].pre_existing_tiers = product.groups[0].tiers;
  product.groups.resize(16, DeductibleGroup(product.groups[0]));
  product.liabilities.resize(32, Liability(product.liabilities[0]));
  for (std::uint16_t id = 1; id <= 32; ++id) {
    if (id <= 16) product.groups[id - 1U].id = id;
    product.liabilities[id - 1U].id = id;
    product.sublimits.push_back({{1}, SublimitPeriod::day, SublimitMeasure::payout, 100U + id});
  }
  REQUIRE(check_product(product));
  for (std::uint16_t i = 1; i < kInvoicesMax; ++i) {
    one.payload.invoices.push_back(invoice("2-" + std::to_string(i), 100));
    one.payload.items.push_back(item("C1", 100, CatalogueClass::c, i));
  }
  CHECK(decode<Decision>(encode(one.decide())).value().granted() == 101);
}

}  // namespace
}  // namespace baolian::contracts::test::engine6
