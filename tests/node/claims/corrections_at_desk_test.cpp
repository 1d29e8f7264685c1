#include "node/claims/insurer/desk/bill_changes.h"
#include "node/persons/correspondence/letter_text.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

contracts::ClaimPayload bill_with_items(
    const std::string& invoice, const std::vector<std::pair<std::string, std::uint64_t>>& items) {
  contracts::ClaimPayload out;
  out.invoices.emplace_back().number = invoice;
  for (const auto& [name, amount] : items) {
    contracts::Item& item = out.items.emplace_back();
    item.name = name;
    item.amount = amount;
  }
  return out;
}

}  // namespace

TEST_CASE("bill changes: an invoice that is issued again changes no item", "[desk]") {
  const auto changes = desk::bill_changes(bill_with_items("1", {{"bed", 100}, {"drug", 200}}),
                                          bill_with_items("2", {{"drug", 200}, {"bed", 100}}));
  CHECK(changes.items.empty());
  REQUIRE(changes.invoices.size() == 2);
  CHECK(changes.invoices[0].change == "removed");
  CHECK(changes.invoices[1].change == "added");
}

TEST_CASE("bill changes: equal items are paired first, and a return is negative", "[desk]") {
  auto after = bill_with_items("1", {{"drug", 250}, {"drug", 100}, {"drug", 30}});
  after.additions.credits = {2};
  const auto items =
      desk::bill_changes(bill_with_items("1", {{"drug", 100}, {"drug", 200}}), after).items;
  REQUIRE(items.size() == 2);
  CHECK(items[0].before.value().amount_fen == 200);
  CHECK(items[0].after.value().amount_fen == 250);
  CHECK(items[1].change == "added");
  CHECK(items[1].after.value().amount_fen == -30);
}

TEST_CASE("letter: where the difference goes", "[letters]") {
  constexpr auto kToPerson = contracts::PayeeKind::person;
  constexpr auto kToHospital = contracts::PayeeKind::institution;
  contracts::Decision decision;
  contracts::SettlementFacts facts;
  CHECK(way_of_money(decision, kToPerson, facts, 1) == MoneyWay::none);
  decision.payable = 500;
  CHECK(way_of_money(decision, kToPerson, facts, 1) == MoneyWay::bank);
  CHECK(way_of_money(decision, kToHospital, facts, 1) == MoneyWay::counter);
  facts.standing = decision;
  decision.replacement = contracts::Replacement{700, {}, 0, true};
  CHECK(way_of_money(decision, kToHospital, facts, 2) == MoneyWay::counter);
  facts.available = 200;
  CHECK(way_of_money(decision, kToHospital, facts, 2) == MoneyWay::hospital);
  CHECK(way_of_money(decision, kToPerson, facts, 2) == MoneyWay::none);  // it was returned
}

}  // namespace baolian::node
