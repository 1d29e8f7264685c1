#include "claims/diagnosis_choice.h"

#include <random>

#include "claims/indexed_map.h"
#include "contracts/adjudication/bills.h"
#include "support/catch.h"

namespace baolian::contracts::test::choices {
namespace {

using claims::DiagnosisChoice;

/// A bill of 1,000.00 with the diagnosis M1, which means N61.x or O91.2.
struct Doubtful {
  Doubtful() {
    one.payload.diagnoses = {{"clinical", "m1", "", DiagnosisRole::principal}};
    one.map = &map;
    one.ruling = Ruling{ReviewDecision::accept, "已核对"};
  }
  /// What an engine that knows nothing of the choice pays under the signed ruling.
  std::uint64_t pays(const std::string& text) const {
    const DiagnosisChoice choice = DiagnosisChoice::read(one.input(), {text}).value();
    const auto ruled = choice.ruled(one.input());
    REQUIRE(ruled.has_value());
    CHECK(ruled->map == &map);
    CHECK(check_ruling(*ruled).has_value());
    CHECK(claims::has_diagnosis_choice(ruled->ruling));
    CHECK(ruled->ruling->reason.find("乳腺炎") == std::string::npos);
    CHECK(claims::with_named_diagnoses(*ruled)->reason.find("乳腺炎") != std::string::npos);
    CHECK_FALSE(choice.is_incomplete(one.input()));
    return decide(*ruled).payable / kYuan;
  }

  CodeMap map = small_map();
  Case one = in_engine_4(full_indemnity(), bill_of(1'000 * kYuan));
};

TEST_CASE_METHOD(Doubtful, "each term about diagnoses follows the chosen candidate", "[choice]") {
  const std::vector<CodeRange> childbirth = {{"", "O00", "O99"}};
  Product& product = one.product;
  std::pair<std::uint64_t, std::uint64_t> expected{1'000, 1'000};
  SECTION("no term") {}
  SECTION("exclusion") {
    product.excluded_diagnoses = childbirth;
    expected = {1'000, 0};
    CHECK(pays("M1=O91.2:pay") == 1'000);
  }
  SECTION("benefit") {
    product.liabilities.push_back(product.liabilities[0]);
    product.liabilities[1].id = 2;
    product.liabilities[1].group = 0;
    product.liabilities[1].terms.benefit = Benefit{BenefitUnit::year, 3'000 * kYuan, 0};
    product.liabilities[1].terms.diagnoses = childbirth;
    expected = {1'000, 4'000};
  }
  SECTION("the items go to the next liability") {
    product.liabilities.push_back(product.liabilities[0]);
    product.liabilities[1].id = product.liabilities[1].group = 2;
    product.groups.push_back({2, 0, DeductibleScope::policy_year, {{0, 300'000}}, {}});
    product.liabilities[0].terms.diagnoses = childbirth;
    expected = {300, 1'000};
  }
  SECTION("waiting period") {
    product.waiting_days = 90;
    product.policies.waiting_not_for = childbirth;
    expected = {0, 1'000};
  }
  SECTION("pre-existing disease") {
    product.policies.pre_existing = childbirth;
    product.groups[0].pre_existing_tiers = {{0, 500'000}};
    one.settlement.terms.is_pre_existing = true;
    expected = {1'000, 500};
  }
  CHECK(pays("M1=N61.x") == expected.first);
  CHECK(pays("m1=o912") == expected.second);
  CHECK(DiagnosisChoice().is_incomplete(one.input()) == (expected.first != expected.second));
}

TEST_CASE_METHOD(Doubtful, "only one candidate of the map can be chosen", "[choice]") {
  for (const char* text : {"", "=", "M1", "M1=C34", "E1=N61.x"}) {
    const auto choice = DiagnosisChoice::read(one.input(), {text});
    REQUIRE_FALSE(choice.has_value());
    CHECK(choice.error().context.ends_with("m1=N61.x m1=O91.2"));
  }
  CHECK_FALSE(DiagnosisChoice::read(one.input(), {"M1=N61.x", "M1=O91.2"}).has_value());
  one.ruling->reason.assign(1'024, 'x');
  CHECK_FALSE(DiagnosisChoice::read(one.input(), {"M1=N61.x"})->ruled(one.input()).has_value());
}

TEST_CASE_METHOD(Doubtful, "one ambiguous diagnosis does not hide another", "[choice]") {
  map.entries.push_back({"Z1", Relation::ambiguous, {{"N62", "甲"}, {"O92", "乙"}}});
  one.payload.diagnoses.push_back({"clinical", "Z1", "", DiagnosisRole::comorbidity});
  one.product.liabilities[0].terms.diagnoses = {{"", "O00", "O99"}};
  CHECK(DiagnosisChoice().is_incomplete(one.input()));
  CHECK(DiagnosisChoice::read(one.input(), {"M1=N61.x"})->is_incomplete(one.input()));
  CHECK(pays("M1=O91.2") == 1'000);
}

TEST_CASE_METHOD(Doubtful, "a bill's part of a map decides as the whole map does", "[choice]") {
  const std::vector<std::string> codes = {"A18.1", "A18.1+N33.0*", "A181",   "I10.x00",
                                          "N33.0", "a18.1",        "i10x00", "Ｎ33,0"};
  std::mt19937 random(1);
  one.ruling.reset();
  one.product.excluded_diagnoses = {{"", "O00", "O99"}};
  for (int round = 0; round < 500; ++round) {
    map.entries.clear();
    for (const std::string& code : codes) {
      if (random() % 2 == 0) continue;
      map.entries.push_back({code, Relation::approximate, {{random() % 2 ? "O91" : "N61", "名"}}});
    }
    one.payload.diagnoses[0].code = codes[random() % codes.size()];
    one.engine = static_cast<std::uint16_t>(1 + round % kEngineVersion);
    const CodeMap part = claims::IndexedMap(map).part_for(one.payload);
    DecisionInput input = one.input();
    input.map = &part;
    REQUIRE(decide(input) == one.decide());
  }
}

}  // namespace
}  // namespace baolian::contracts::test::choices
