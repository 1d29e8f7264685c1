/// What a person enters beside the verdict: classes, expenses and refused items.
#include "contracts/adjudication/bills.h"
#include "contracts/adjudication/decision.h"
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/explain_words.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::contracts;
using namespace baolian::contracts::test;

namespace {

/// A tumour drug that a person decides about, and material that only the first liability pays.
Case drug_and_material() {
  return {city_product(), bill({item("XL01FD01", 50'000 * kYuan, CatalogueClass::c),
                                item("C1", 10'000 * kYuan, CatalogueClass::c)})};
}

Case accepted(Case one, RulingEntries entries = {}) {
  one.ruling = Ruling{ReviewDecision::accept, "已核实", std::move(entries)};
  return one;
}

std::uint64_t paid_under(const Decision& decision, std::uint16_t liability) {
  std::uint64_t out = 0;
  for (const DecisionLine& line : decision.lines) {
    if (line.liability == liability) out += line.paid;
  }
  return out;
}

std::string error_of(const Case& one) {
  std::vector<InvoiceBalance> balances;
  for (const Invoice& invoice : one.payload.invoices)
    balances.push_back({invoice.total.value_or(0)});
  const DecisionInput input{one.product, one.policy, one.accumulators, one.payload, one.supplements,
                            balances,    one.map,    one.ruling,       one.engine};
  const auto checked = check_ruling(input);
  return checked ? "" : checked.error().context;
}

}  // namespace

TEST_CASE("ruling: an item belongs to the liability for which a person enters an expense",
          "[adjudication]") {
  // 20% above 6,000, 80% above 20,000, in each of the three groups.
  const Decision without = accepted(drug_and_material()).decide();
  CHECK(without.payable == fen("34,800.00"));  // 60,000 under the first liability
  CHECK(codes(without) == std::vector{ReasonCode::liability_by_person});

  const Decision with = accepted(drug_and_material(), {.expenses = {{2, 50'000 * kYuan}}}).decide();
  CHECK(paid_under(with, 1) == fen("800.00"));     // 10,000
  CHECK(paid_under(with, 2) == fen("26,800.00"));  // 50,000
  CHECK(with.payable == fen("27,600.00"));
  CHECK(with.reasons.empty());
  CHECK(with.withheld == Withheld::declared);
  CHECK(with.after.value(liability_accumulator(2)) == fen("26,800.00"));
}

TEST_CASE("ruling: deductible, limits and balance apply to an expense", "[adjudication]") {
  Case one = accepted(drug_and_material(), {.expenses = {{2, 5'000 * kYuan}}});
  CHECK(paid_under(one.decide(), 2) == 0);  // below the deductible
  one.ruling->entries.expenses = {{2, 50'000 * kYuan}};
  one.product.liabilities[1].limit = 100 * kYuan;
  CHECK(paid_under(one.decide(), 2) == 100 * kYuan);
  one.product = city_product();
  one.payload.invoices[0].basic_pool = 40'000 * kYuan;
  // 20,000 are left of the invoice. They count for the second liability, whose first 800 are paid.
  const Decision cut = one.decide();
  CHECK(cut.invoice_payouts[0] <= 20'000 * kYuan);
  CHECK(paid_under(cut, 2) == fen("2,800.00"));

  // A liability without terms pays the whole expense.
  Case benefit = accepted({city_product(), bill({item("PT01", 3'000 * kYuan, CatalogueClass::c)})},
                          {.expenses = {{4, 3'000 * kYuan}}});
  CHECK(benefit.decide().payable == 3'000 * kYuan);
}

TEST_CASE("ruling: an expense is spread over the invoices and never counts twice",
          "[adjudication]") {
  Case one = accepted(drug_and_material(), {.expenses = {{4, 9'000 * kYuan}}});
  one.payload.invoices = {invoice("1", 5'000 * kYuan), invoice("2", 5'000 * kYuan)};
  one.payload.items = {item("PT01", 5'000 * kYuan, CatalogueClass::c, 0),
                       item("PT02", 5'000 * kYuan, CatalogueClass::c, 1)};
  const Decision decision = one.decide();
  CHECK(decision.payable == 9'000 * kYuan);
  CHECK(decision.invoice_payouts == std::vector<std::uint64_t>{5'000 * kYuan, 4'000 * kYuan});
}

TEST_CASE("ruling: the class that a person enters decides", "[adjudication]") {
  Case one{city_product_r1(), bill({item("C1", 29'150 * kYuan, CatalogueClass::unknown)})};
  CHECK(one.decide().outcome == Outcome::needs_paper);
  CHECK(accepted(one).decide().payable == 0);
  // 2,800.00 for 6,000 to 20,000 and 7,320.00 for the 9,150 above.
  const Decision decision = accepted(one, {.item_classes = {{0, CatalogueClass::c}}}).decide();
  CHECK(decision.payable == fen("10,120.00"));
  CHECK(decision.reasons.empty());
  // Also against a wrong class that was brought before.
  one.supplements = {BillSupplement{{}, {{0, CatalogueClass::a}}, {}, ""}};
  CHECK(accepted(one, {.item_classes = {{0, CatalogueClass::c}}}).decide().payable ==
        fen("10,120.00"));
}

TEST_CASE("ruling: a refused item is not paid, and what was returned of it neither",
          "[adjudication]") {
  Case one{full_indemnity(), bill({item("C1", 900 * kYuan, CatalogueClass::a),
                                   item("C2", 300 * kYuan, CatalogueClass::a),
                                   item("C2", 100 * kYuan, CatalogueClass::a)})};
  one.payload.additions.credits = {2};
  one.payload.invoices[0].total = 1'100 * kYuan;
  CHECK(one.decide().payable == 1'100 * kYuan);
  const Case refused = accepted(one, {.refused_items = {{1, "重复收费"}}});
  const Decision decision = refused.decide();
  CHECK(decision.payable == 900 * kYuan);
  CHECK(decision.withheld == Withheld::provisional);
  CHECK(codes(decision) == std::vector{ReasonCode::item_refused});
  CHECK(error_of(accepted(one, {.refused_items = {{1, "x"}, {2, "x"}}})).empty());
  CHECK(error_of(accepted(one, {.refused_items = {{2, "x"}}})).find("returned item") !=
        std::string::npos);
  const std::string said =
      said_by_person(one.product, refused.payload, refused.ruling, Language::zh);
  CHECK(said == "已核实。第 2 项（项目，300.00 元）：重复收费");
  Ruling english = *refused.ruling;
  english.reason = "The rest is paid.";
  CHECK(said_by_person(one.product, refused.payload, english, Language::en) ==
        "The rest is paid. Item 2 (项目, 300.00 CNY): 重复收费");
  CHECK(explain(one.product, one.payload, decision, Language::zh, said).find("重复收费") !=
        std::string::npos);
}

TEST_CASE("ruling: a return without a code belongs to the item with its name", "[adjudication]") {
  Case one{full_indemnity(), bill({item("", 1'000 * kYuan, CatalogueClass::a),
                                   item("", 800 * kYuan, CatalogueClass::a),
                                   item("", 500 * kYuan, CatalogueClass::a)})};
  one.payload.items[1].name = one.payload.items[2].name = "支架";
  one.payload.additions.credits = {2};
  one.payload.invoices[0].total = 1'300 * kYuan;
  CHECK(accepted(one, {.refused_items = {{0, "x"}}}).decide().payable == 300 * kYuan);
  CHECK(accepted(one, {.refused_items = {{1, "x"}}}).decide().payable == 1'000 * kYuan);
}

TEST_CASE("ruling: what does not fit bill and product is refused", "[adjudication]") {
  const Case one = drug_and_material();
  CHECK(error_of(accepted(one)).empty());
  CHECK(error_of(accepted(one, {.expenses = {{2, 50'000 * kYuan}}})).empty());
  // The material of 10,000 counts for the first liability.
  CHECK(error_of(accepted(one, {.expenses = {{2, 50'000 * kYuan + 1}}}))
            .find("also count for other liabilities") != std::string::npos);
  CHECK(error_of(accepted(one, {.expenses = {{1, 10'000 * kYuan}, {2, 50'000 * kYuan}}})).empty());
  CHECK(error_of(accepted(one, {.expenses = {{2, 60'000 * kYuan + 1}}})).find("whole bill") !=
        std::string::npos);
  CHECK(error_of(accepted(one, {.expenses = {{5, 1}}})).find("liability 5") != std::string::npos);
  CHECK(error_of(accepted(one, {.expenses = {{2, 1}, {2, 2}}})).find("two expenses") !=
        std::string::npos);
  CHECK(error_of(accepted(one, {.item_classes = {{2, CatalogueClass::c}}})).find("no item 3") !=
        std::string::npos);
  CHECK(error_of(accepted(one, {.refused_items = {{2, "x"}}})).find("no item 3") !=
        std::string::npos);
  Case declined = accepted(one, {.expenses = {{2, 1}}});
  declined.ruling->verdict = ReviewDecision::decline;
  CHECK(error_of(declined).find("accept") != std::string::npos);
}
