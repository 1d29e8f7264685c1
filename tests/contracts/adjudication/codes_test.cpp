// What a decision may not depend on: how a code is spelled, which code stands first, in how many
// lines an amount is written.
#include "contracts/adjudication/bills.h"
#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/decision.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::contracts;
using namespace baolian::contracts::test;

namespace {

constexpr const char* kNational = "urn:national";

Case excluding_births(const std::string& code) {
  Case out(full_indemnity(), bill_of(1'000 * kYuan));
  out.product.excluded_diagnoses = {{kNational, "O00", "O99"}};
  out.payload.diagnoses = {{kNational, code, "", DiagnosisRole::principal}};
  return out;
}

Case with_public_part(std::uint64_t paid) {
  Case out(full_indemnity(), bill({item("C1", 8'000 * kYuan, CatalogueClass::a),
                                   item("W900001", 2'000 * kYuan, CatalogueClass::c)}));
  out.payload.invoices[0].basic_pool = paid;
  return out;
}

}  // namespace

TEST_CASE("codes: an exclusion holds in every spelling of its code", "[adjudication]") {
  for (const char* code : {"O80.000", " O80.000", "o80.000", "Ｏ80.000", "O80.000 "}) {
    INFO(code);
    const Decision decision = excluding_births(code).decide();
    CHECK(decision.outcome == Outcome::needs_person);
    CHECK(codes(decision) == std::vector{ReasonCode::diagnosis_excluded});
  }
  CHECK(excluding_births("K35.8").decide().outcome == Outcome::payable);
  // Engine 1 compared as written, and recomputes its own decisions so.
  Case old = excluding_births(" O80.000");
  old.engine = 1;
  CHECK(old.decide().outcome == Outcome::payable);
}

TEST_CASE("codes: the dot of a code does not matter, and a pair counts as two codes",
          "[adjudication]") {
  const auto codes_in = [](const char* text) { return comparable_codes(text); };
  using Codes = std::vector<std::string>;
  for (const char* text : {"C34.2", "C342", "c34,2", "C34。2", "Ｃ34．2", "C34-2"}) {
    INFO(text);
    CHECK(codes_in(text) == Codes{"C342"});
  }
  CHECK(codes_in("A18.100+N33.0*") == Codes{"A18100", "N330"});
  CHECK(codes_in("A18.1†N33.0") == Codes{"A181", "N330"});
  CHECK(codes_in("K35.800x001") == Codes{"K35800X001"});
  CHECK(codes_in("I10.x00x002") == Codes{"I10X00X002"});
  CHECK(codes_in("G35.x06+F02.8*") == Codes{"G35X06", "F028"});
  CHECK(codes_in("T14.9+X59*") == Codes{"T149", "X59"});
  CHECK(codes_in("86.83") == Codes{"8683"});
  CHECK(codes_in("868300") == Codes{"868300"});
  // Codes of other systems can differ in their separators alone.
  CHECK(codes_in("1.10") == Codes{"1.10"});
  CHECK(codes_in("W-900/1") == Codes{"W-900/1"});
  CHECK(codes_in("*") == Codes{"*"});
  CHECK(comparable_code("a18.1 + n33.0") == "A181+N330");
}

TEST_CASE("codes: an exclusion holds with and without dots and in pairs", "[adjudication]") {
  const struct {
    CodeRange excluded;
    const char* code;
    Outcome engine2;
  } cases[] = {
      {{"", "C34.1", "C34.3"}, "C34.2", Outcome::needs_person},
      {{"", "C34.1", "C34.3"}, "C342", Outcome::payable},
      {{"", "C341", "C343"}, "C34.2", Outcome::payable},
      {{"", "C34.1", "C34.3"}, "C34,2", Outcome::payable},
      {{"", "N00", "N39"}, "A18.100+N33.0*", Outcome::payable},
  };
  for (const auto& c : cases) {
    INFO(c.excluded.first << " " << c.code);
    Case one = excluding_births(c.code);
    one.product.excluded_diagnoses = {c.excluded};
    CHECK(codes(one.decide()) == std::vector{ReasonCode::diagnosis_excluded});
    one.engine = 2;
    CHECK(one.decide().outcome == c.engine2);
  }
  CHECK(excluding_births("K35.8+K36*").decide().outcome == Outcome::payable);
}

TEST_CASE("codes: engine 5 finds a pair without a separator, and doubts a general code",
          "[adjudication]") {
  const auto reasons = [](const char* code, std::uint16_t engine = 5) {
    Case one = excluding_births(code);
    one.product.excluded_diagnoses = {
        {kNational, "N33.0", "N33.0"}, {"", "X00", "X84"}, {"", "I10.x05", "I10.x05"}};
    one.engine = engine;
    return codes(one.decide());
  };
  for (const char* code : {"A18.1 N33.0", "A18.100　ｎ33.0*", "A181N330", "T42.4 X61"}) {
    INFO(code);
    CHECK(reasons(code) == std::vector{ReasonCode::diagnosis_excluded});
    CHECK(reasons(code, 4).empty());
  }
  for (const char* code :
       {"N33", "N33.x", "N33.x00", "N33.x00x001", "I10", "K3", "080.0", "阑尾炎"}) {
    INFO(code);
    CHECK(reasons(code) == std::vector{ReasonCode::diagnosis_unmapped});
  }
  for (const char* code : {"K35.800x001", "I10.x00", "N33.8", "N32", "A18. 100", "S72.001A"}) {
    INFO(code);
    CHECK(reasons(code).empty());
  }
}

TEST_CASE("codes: a map is read with and without dots, and knows pairs", "[adjudication]") {
  CodeMap map = small_map();
  map.entries = {{"A18.100+N33.0*", Relation::exact, {{"O80", "x"}}},
                 {"C34.2", Relation::exact, {{"O80.0", "x"}}},
                 {"K35.8", Relation::exact, {{"K35.8+O99*", "x"}}}};
  REQUIRE(check_code_map(map).has_value());
  Case one(full_indemnity(), bill_of(1'000 * kYuan));
  one.product.excluded_diagnoses = {{map.target.system, "O00", "O99"}};
  one.map = &map;
  for (const char* code : {"C34.2", "C342", "A18.100+N33.0*", "A18100+N330", "K358"}) {
    INFO(code);
    one.payload.diagnoses = {{map.source.system, code, "", DiagnosisRole::principal}};
    CHECK(codes(one.decide()) == std::vector{ReasonCode::diagnosis_excluded});
  }
  one.payload.diagnoses = {{map.source.system, "C343", "", DiagnosisRole::principal}};
  CHECK(codes(one.decide()) == std::vector{ReasonCode::diagnosis_unmapped});
}

TEST_CASE("codes: a procedure is left out or covered with and without its dot", "[adjudication]") {
  Case one(full_indemnity(), bill({item("C1", 120 * kYuan, CatalogueClass::a),
                                   item("868300", 8'000 * kYuan, CatalogueClass::a)}));
  one.product.liabilities[0].not_covered = {{"", "86.83", "86.83"}};
  CHECK(one.decide().payable == 120 * kYuan);
  std::swap(one.product.liabilities[0].not_covered, one.product.liabilities[0].covered);
  CHECK(one.decide().payable == 8'000 * kYuan);
  one.engine = 2;
  CHECK(one.decide().payable == 0);
}

TEST_CASE("codes: an item is left out in every spelling of its code", "[adjudication]") {
  for (const char* code : {"W900001", "w900001", " W900001"}) {
    INFO(code);
    const Case one(full_indemnity(), bill({item("C1", 80 * kYuan, CatalogueClass::a),
                                           item(code, 120 * kYuan, CatalogueClass::a)}));
    CHECK(one.decide().payable == 80 * kYuan);
  }
}

TEST_CASE("codes: each code of an item and a diagnosis counts, whichever stands first",
          "[adjudication]") {
  Case one = excluding_births("local-17");
  one.payload.diagnoses[0].system = "urn:local";
  CHECK(codes(one.decide()) == std::vector{ReasonCode::diagnosis_unmapped});
  one.payload.additions.diagnosis_codes = {{0, kNational, "O80.000"}};
  CHECK(codes(one.decide()) == std::vector{ReasonCode::diagnosis_excluded});

  Case drug(city_product(), bill({item("0812345", 60'000 * kYuan, CatalogueClass::c)}));
  CHECK(drug.decide().outcome == Outcome::payable);
  drug.payload.additions.item_codes = {{0, kNational, "XL01FD01"}};
  CHECK(codes(drug.decide()) == std::vector{ReasonCode::liability_by_person});
}

TEST_CASE("codes: a map is read in every spelling, and from each code", "[adjudication]") {
  const CodeMap map = small_map();
  CHECK(map.lookup_normalized("Clinical", " e1") == Transcoding{Relation::exact, {"K35.8"}});
  CHECK(map.lookup_normalized("clinical", "Z9") == Transcoding{Relation::none, {}});
  CHECK(map.lookup_normalized("insurance", "k35.8") == Transcoding{Relation::exact, {"K35.8"}});
  Case one(full_indemnity(), bill_of(1'000 * kYuan));
  one.map = &map;
  one.payload.diagnoses = {{"clinical", "M1", "", DiagnosisRole::principal}};
  CHECK(codes(one.decide()) == std::vector{ReasonCode::diagnosis_ambiguous});
  one.payload.additions.diagnosis_codes = {{0, "insurance", "N61.x"}};
  CHECK(one.decide().outcome == Outcome::payable);
}

TEST_CASE("bills: what was returned is not paid", "[adjudication]") {
  Case one(full_indemnity(), bill({item("C1", 120 * kYuan, CatalogueClass::a),
                                   item("C2", 80 * kYuan, CatalogueClass::a),
                                   item("C2", 10 * kYuan, CatalogueClass::unknown)}));
  one.payload.additions.credits = {2};
  one.payload.invoices[0].total = 190 * kYuan;
  const Decision decision = one.decide();
  CHECK(decision.outcome == Outcome::payable);
  CHECK(decision.payable == 190 * kYuan);
  one.payload.invoices[0].total = 210 * kYuan;
  CHECK(codes(one.decide()) == std::vector{ReasonCode::items_total_mismatch});
}

TEST_CASE("bills: a returned line takes the class of what it returns", "[adjudication]") {
  Case one(city_product_r1(), bill({item("C1", 30'000 * kYuan, CatalogueClass::c),
                                    item("C1", 10'000 * kYuan, CatalogueClass::unknown)}));
  one.payload.additions.credits = {1};
  one.payload.invoices[0].total = 20'000 * kYuan;
  const Decision decision = one.decide();
  CHECK(decision.outcome == Outcome::payable);
  CHECK(decision.payable == 2'800 * kYuan);  // 20 % of 6,000 to 20,000
}

TEST_CASE("bills: a return belongs to a line that is large enough for it", "[adjudication]") {
  // A free line of class C, the charged line of class B, its return, and material of class C.
  Case one(city_product_r1(),
           bill({item("D1", 0, CatalogueClass::c), item("D1", 5'000 * kYuan, CatalogueClass::b),
                 item("D1", 4'000 * kYuan, CatalogueClass::unknown),
                 item("M1", 9'000 * kYuan, CatalogueClass::c)}));
  one.payload.additions.credits = {2};
  one.payload.invoices[0].total = 10'000 * kYuan;
  CHECK(one.decide().payable == 600 * kYuan);  // 20 % of 6,000 to 9,000
  one.engine = 2;
  CHECK(one.decide().payable == 0);
  one.engine = 3;
  // If lines of several classes are large enough, the class of the return is asked for.
  one.payload.items[0].amount = 4'500 * kYuan;
  one.payload.invoices[0].total = 14'500 * kYuan;
  CHECK(codes(one.decide()) == std::vector{ReasonCode::class_unknown});
  one.payload.items[2].catalogue_class = CatalogueClass::b;
  CHECK(one.decide().outcome == Outcome::payable);
}

TEST_CASE("bills: a person decides if a return would not reduce its charge", "[adjudication]") {
  Case one(full_indemnity(), bill({item("C1", 1'000 * kYuan, CatalogueClass::a),
                                   item("C2", 500 * kYuan, CatalogueClass::a),
                                   item("C1", 300 * kYuan, CatalogueClass::a)}));
  one.payload.additions.credits = {2};
  one.payload.invoices[0].total = 1'200 * kYuan;
  CHECK(one.decide().payable == 1'200 * kYuan);
  SECTION("it stands on a later invoice") {
    one.payload.invoices = {invoice("1", 1'000 * kYuan), invoice("2", 200 * kYuan)};
    one.payload.items[1].invoice = one.payload.items[2].invoice = 1;
  }
  SECTION("it has only the name of its charge") {
    one.payload.items[2].code.clear();
    one.payload.items[2].name = one.payload.items[0].name = "支架";
  }
  SECTION("it has only one code of its charge") {
    one.payload.additions.item_codes = {{0, one.payload.items[0].system, "W900001"}};
  }
  SECTION("it is dated after the end of the cover") {
    one.product.cover_basis = CoverBasis::item_date;
    one.policy.to_day = one.payload.admitted_day;
    one.payload.items[0].day = one.payload.admitted_day;
    one.payload.items[2].day = one.payload.discharged_day;
  }
  CHECK(codes(one.decide()) == std::vector{ReasonCode::return_unclear});
  CHECK(one.decide().outcome == Outcome::needs_person);
  one.engine = 2;
  CHECK(one.decide().outcome == Outcome::payable);
}

TEST_CASE("codes: one code of a diagnosis does not hide another", "[adjudication]") {
  CodeMap map = small_map();
  map.entries.push_back({"N61.001", Relation::approximate, {{"O91.2", "产褥期乳腺炎"}}});
  for (const auto& [edition, known] : {std::pair(map.source, "E1"), std::pair(map.target, "I10")}) {
    Case one = excluding_births("");
    one.product.excluded_diagnoses[0].system.clear();
    one.map = &map;
    one.payload.diagnoses = {{edition.system, known, "", DiagnosisRole::principal}};
    CHECK(one.decide().outcome == Outcome::payable);
    one.payload.additions.diagnosis_codes = {{0, edition.system, "O80"}};
    CHECK(one.decide().outcome == Outcome::needs_person);
  }
  // The map translates A1 and N61.001 to O91.2.
  for (const auto& [code, further] : {std::pair("A1", FurtherCode{0, "", "7"}),
                                      std::pair("N61.001+B95.6", FurtherCode{0, "x", "7"}),
                                      std::pair("E1", FurtherCode{0, "x", "O80"}),
                                      std::pair("A1", FurtherCode{0, map.target.system, "I10"})}) {
    INFO(code << " " << further.code);
    Case one = excluding_births("");
    one.product.excluded_diagnoses[0].system.clear();
    one.map = &map;
    one.payload.diagnoses = {{map.source.system, code, "", DiagnosisRole::principal}};
    one.payload.additions.diagnosis_codes = {further};
    CHECK(codes(one.decide()) == std::vector{ReasonCode::diagnosis_excluded});
  }
}

TEST_CASE("bills: a total may differ from its items by rounding", "[adjudication]") {
  Case one(full_indemnity(), bill({item("C1", 100 * kYuan, CatalogueClass::a),
                                   item("C2", 200 * kYuan, CatalogueClass::a)}));
  for (const std::uint64_t total : {300 * kYuan - 1, 300 * kYuan + 1}) {
    one.engine = 3;
    one.payload.invoices[0].total = total;
    const Decision decision = one.decide();
    CHECK(decision.payable == total);
    CHECK(decision.withheld == Withheld::none);
    one.engine = 2;
    CHECK(codes(one.decide()) == std::vector{ReasonCode::items_total_mismatch});
  }
  one.engine = 3;
  one.payload.invoices[0].total = 300 * kYuan + 2;  // more than half a fen for each line
  CHECK(codes(one.decide()) == std::vector{ReasonCode::items_total_mismatch});
}

TEST_CASE("bills: what nobody is named for waits if the person's cash is stated",
          "[adjudication]") {
  // The pool paid 60,000, the person 15,000; a fund for civil servants paid the rest.
  Case one(full_indemnity(), bill_of(100'000 * kYuan));
  Invoice& invoice = one.payload.invoices[0];
  invoice.basic_pool = 60'000 * kYuan;
  invoice.cash = 15'000 * kYuan;
  for (const bool is_stated : {false, true}) {
    if (is_stated) invoice.rest = 25'000 * kYuan;
    CHECK(codes(one.decide()) == std::vector{ReasonCode::payment_parts_mismatch});
  }
  one.engine = 2;
  CHECK(one.decide().outcome == Outcome::payable);
  one.engine = 3;
  invoice.rest = 0;
  invoice.aid = 25'000 * kYuan;
  CHECK(one.decide().outcome == Outcome::payable);
  // Without the person's part, the rest counts as the person's.
  invoice.cash.reset();
  invoice.rest = 15'000 * kYuan;
  CHECK(one.decide().outcome == Outcome::payable);
}

TEST_CASE("bills: an item belongs to the first liability that takes it", "[adjudication]") {
  Product product = full_indemnity();
  Liability outside = product.liabilities[0];
  outside.base = ExpenseBase::outside_catalogue;
  product.liabilities.insert(product.liabilities.begin(), outside);
  product.liabilities[1].id = 2;
  Case one(product, bill({item("D1", 1'000 * kYuan, CatalogueClass::c),
                          item("W900001", 5'000 * kYuan, CatalogueClass::c)}));
  CHECK(one.decide().payable == 1'000 * kYuan);
  one.engine = 1;
  CHECK(one.decide().payable == 2'000 * kYuan);
}

TEST_CASE("bills: what basic insurance paid does not pay for exclusions", "[adjudication]") {
  CHECK(with_public_part(0).decide().payable == 8'000 * kYuan);
  CHECK(with_public_part(5'000 * kYuan).decide().payable == 3'000 * kYuan);
  CHECK(with_public_part(8'000 * kYuan).decide().payable == 0);
  CHECK(with_public_part(9'000 * kYuan).decide().payable == 0);
  Case old = with_public_part(5'000 * kYuan);
  old.engine = 1;
  CHECK(old.decide().payable == 5'000 * kYuan);
}

TEST_CASE("bills: what earlier insurers paid counts against the covered items", "[adjudication]") {
  Case one = with_public_part(0);
  one.invoices = {{4'000 * kYuan}};  // of 10,000
  CHECK(one.decide().payable == 2'000 * kYuan);
}
