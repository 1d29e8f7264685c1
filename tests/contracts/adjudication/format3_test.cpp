/// Version 3 of bills and products: it is written only if needed, and read back whole.
#include "contracts/adjudication/bills.h"
#include "support/catch.h"

namespace baolian::contracts::test::format3 {

TEST_CASE("format 3: each new member of a product needs it", "[engine4][formats]") {
  const Product old = full_indemnity();
  CHECK(encode_product(old) == encode(old));
  std::vector<Product> all(4, old);
  all[0].liabilities[0].reports = {BillKind::special_outpatient};
  all[1].liabilities[0].base = ExpenseBase::inside_catalogue;
  all[2].settlement.items_tolerance = 1;
  all[3].settlement.public_settlement = PublicSettlementRule::confirmed;
  all[3].additions.person_above = 5;
  for (const Product& one : all) {
    const Bytes bytes = encode_product(one);
    CHECK(bytes.front() == 3);
    CHECK(encode_product(decode_product(bytes).value()) == bytes);
    CHECK(product_content_hash(one) != product_content_hash(old));
  }
  CHECK_FALSE(decode_product(encode(all[1])).has_value());
  CHECK_FALSE(decode_product(encode(Product3{{}, old, {}, {}, {}})).has_value());
}

TEST_CASE("format 3: each new member of a bill needs it", "[engine4][formats]") {
  const ClaimPayload old = bill_of(1'000);
  CHECK(encode_bill(old) == encode(old));
  std::vector<ClaimPayload> all(8, old);
  all[0].invoices[0].other_funds = 0;
  all[1].details.kind = ReportKind::therapy_course;
  all[2].details.is_interim = true;
  all[3].details.is_at_counter = true;
  all[4].details.refund = 0;
  all[5].details.settlement_number = "S1";
  all[6].details.registration = SpecialDisease{"T1", "M01"};
  all[7].details.prescription = Prescription{"医院", "R1", kYearFrom, 30};
  all[7].additions.credits = {0};
  for (const ClaimPayload& one : all) {
    const Bytes bytes = encode_bill(one);
    CHECK(bytes.front() == 3);
    const ClaimPayload read = decode_bill(bytes).value();
    CHECK(read.details == one.details);
    CHECK(encode_bill(read) == bytes);
  }
  ClaimPayload3 wrong{{}, old, {}, {}, {}};
  CHECK_FALSE(decode_bill(encode(wrong)).has_value());
  wrong.other_funds.emplace_back();
  CHECK(decode_bill(encode(wrong)).has_value());
  wrong.additions.credits = {1};
  CHECK_FALSE(decode_bill(encode(wrong)).has_value());
}

TEST_CASE("format 3: a public settlement sums up the invoices and class C", "[engine4][formats]") {
  ClaimPayload stay = bill({item("A1", 700, CatalogueClass::a), item("C1", 400, CatalogueClass::c),
                            item("C1", 100, CatalogueClass::c)});
  stay.additions.credits = {2};
  stay.invoices = {invoice("1", 1'000), invoice("2", 50)};
  stay.invoices[0].basic_pool = 500;
  stay.invoices[0].other_funds = stay.invoices[1].other_funds = 20;
  stay.details.settlement_number = "S1";
  CHECK(public_settlement(stay) ==
        PublicSettlement{{}, "S1", stay.person.value, 1'050, 500, 0, 0, 40, 300});
  CHECK(initial_balance(stay.invoices[0]).value() == 480);
}

}  // namespace baolian::contracts::test::format3
