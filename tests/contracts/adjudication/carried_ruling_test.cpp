/// When an adjuster's ruling holds for the next version of a bill.
#include "contracts/adjudication/bills.h"
#include "support/catch.h"

namespace baolian::contracts::test::carrying {
namespace {

const Item kDrug = item("XL01", 50'000 * kYuan, CatalogueClass::c);  // a person decides on it
const Item kUnknown = item("C1", 9'000 * kYuan, CatalogueClass::unknown);
const Item kBed = item("A1", 100 * kYuan, CatalogueClass::a);
const Item kMeal = [] {
  Item out = item("C2", 30 * kYuan, CatalogueClass::c);
  out.name = "膳食";
  return out;
}();

std::optional<Ruling> carried(const Ruling& ruling, ClaimPayload from, ClaimPayload to) {
  Case earlier = in_engine_4(city_product(), std::move(from));
  earlier.ruling = ruling;
  return carried_ruling(earlier.input(), in_engine_4(city_product(), std::move(to)).input());
}

Ruling accepting(RulingEntries entries) {
  return {ReviewDecision::accept, "已核实", std::move(entries)};
}

Item dearer(Item one) {
  one.amount = one.amount.value() + 1;
  return one;
}

}  // namespace

TEST_CASE("carried ruling: entries follow their items", "[engine4]") {
  const Ruling ruling =
      accepting({.item_classes = {{0, CatalogueClass::c}}, .refused_items = {{1, "膳食"}}});
  const ClaimPayload first = bill({kUnknown, kMeal});
  CHECK(carried(ruling, first, bill({kBed, kMeal, kUnknown})) ==
        accepting({.item_classes = {{2, CatalogueClass::c}}, .refused_items = {{1, "膳食"}}}));
  CHECK_FALSE(carried(ruling, first, bill({dearer(kUnknown), kMeal})).has_value());
  CHECK_FALSE(carried(ruling, first, bill({kUnknown})).has_value());
  // Nobody has said whether the second meal is refused too.
  CHECK_FALSE(carried(ruling, first, bill({kUnknown, kMeal, kMeal})).has_value());
}

TEST_CASE("carried ruling: a further charge like a refused one needs a person", "[engine4]") {
  const Ruling ruling = accepting({.refused_items = {{0, "膳食"}}});
  Item other = kMeal;
  SECTION("another amount") { other = dearer(other); }
  SECTION("another day") { other.day = bill({kMeal}).discharged_day; }
  SECTION("another code") { other.code = "C3"; }
  SECTION("another name") { other.name = "夜宵"; }
  CHECK_FALSE(carried(ruling, bill({kMeal}), bill({kMeal, other})).has_value());
  // The adjuster has seen and accepted this one.
  CHECK(carried(ruling, bill({kMeal, other}), bill({kMeal, other, kBed})) == ruling);
}

TEST_CASE("carried ruling: an expense holds while its items and their payers are the same",
          "[engine4]") {
  const Ruling ruling = accepting({.expenses = {{2, 40'000 * kYuan}}});
  const ClaimPayload first = bill({kDrug});
  CHECK(carried(ruling, first, bill({kBed, kDrug})) == ruling);
  CHECK_FALSE(carried(ruling, first, bill({dearer(kDrug)})).has_value());
  ClaimPayload funded = first;
  funded.invoices[0].basic_pool = 1;
  CHECK_FALSE(carried(ruling, first, funded).has_value());
}

TEST_CASE("carried ruling: a new doubt needs a person, a settled one does not", "[engine4]") {
  const Ruling ruling = accepting({});
  CHECK(carried(ruling, bill({kUnknown, kDrug}), bill({kUnknown, kBed})) == ruling);
  CHECK_FALSE(carried(ruling, bill({kUnknown}), bill({kUnknown, kDrug})).has_value());
  CHECK_FALSE(carried(ruling, bill({kUnknown}), bill({kUnknown, dearer(kUnknown)})).has_value());
  CHECK_FALSE(carried(ruling, bill({kBed}), bill_of(kExpenseMax + 1)).has_value());
}

TEST_CASE("carried ruling: only an acceptance is carried", "[engine4]") {
  for (const ReviewDecision verdict : {ReviewDecision::decline, ReviewDecision::ask_paper}) {
    CHECK_FALSE(carried({verdict, "理由"}, bill({kDrug}), bill({kDrug})).has_value());
  }
}

}  // namespace baolian::contracts::test::carrying
