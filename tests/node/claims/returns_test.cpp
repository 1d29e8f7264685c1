#include "contracts/adjudication/bills.h"
#include "node/claims/insurer/duplicates/bill_doubts.h"
#include "support/catch.h"

namespace baolian::contracts::test::returns {

TEST_CASE("a return across a renewal is deducted once, or the ruling stops", "[desk]") {
  Case one(full_indemnity(), bill({item("S1", 30'000 * kYuan, CatalogueClass::c),
                                   item("S2", 20'000 * kYuan, CatalogueClass::c),
                                   item("S1", 10'000 * kYuan, CatalogueClass::c)}));
  one.product.cover_basis = CoverBasis::item_date;
  one.product.total_limit = one.product.liabilities[0].limit = 100'000 * kYuan;
  one.product.groups = {
      {1, 1'000 * kYuan, DeductibleScope::policy_year, {{1'000 * kYuan, 600'000}}}};
  const std::uint32_t day = one.payload.admitted_day;
  for (std::uint32_t i = 0; i < 3; ++i) one.payload.items[i].day = day + i;
  one.payload.additions.credits = {2};
  one.payload.invoices[0].total = 40'000 * kYuan;
  const Ruling plain{ReviewDecision::accept, "checked"};
  Ruling entered = plain;
  entered.entries.expenses = {{1, 20'000 * kYuan}};
  const auto stops = [&](const std::string& code) {
    return std::ranges::contains(node::missing_entry_doubts(one.input()), code,
                                 &node::BillDoubt::code);
  };

  one.engine = 5;
  one.ruling = entered;
  one.policy = {kYearFrom, day};
  CHECK(one.decide().granted() == 11'400 * kYuan);
  CHECK_FALSE(stops("return_of_other_days"));

  one.policy = {day + 1, kYearTo};
  CHECK(one.decide().granted() == 5'400 * kYuan);
  CHECK(stops("return_of_other_days"));
  one.ruling = plain;
  CHECK(stops("return_of_other_days"));

  one.engine = 6;
  CHECK(stops("return_not_counted"));
  one.ruling = entered;
  CHECK(one.decide().granted() == 11'400 * kYuan);
  CHECK_FALSE(stops("return_of_other_days"));

  one.engine = 5;
  one.ruling.reset();
  one.payload.items[2].day = day;
  CHECK(one.decide().granted() == 11'400 * kYuan);
}

}  // namespace baolian::contracts::test::returns
