#include "claims/uncompared_diagnosis.h"

#include "contracts/adjudication/bills.h"
#include "support/catch.h"

namespace baolian::contracts::test::uncompared {
namespace {

/// A bill of 1,000.00 with a cancer, under terms that name diseases in the system "insurance".
struct Cancer {
  Cancer() {
    one.engine = 5;
    one.settlement.grant.emplace();
    code("other", "C34.101");
  }
  void code(const std::string& system, const std::string& text) {
    one.payload.diagnoses = {{system, text, "", DiagnosisRole::principal}};
  }
  /// In yuan; -1 if no adjuster is needed.
  std::int64_t if_named() const {
    const auto found = claims::uncompared_diagnosis(one.input(), one.decide());
    return found ? static_cast<std::int64_t>(found->if_named.granted() / kYuan) : -1;
  }

  const std::vector<CodeRange> cancers = {{"insurance", "C00", "C97"}};
  Case one = in_engine_4(full_indemnity(), bill_of(1'000 * kYuan));
};

TEST_CASE_METHOD(Cancer, "each term asks about a code of another system", "[uncompared]") {
  Product& product = one.product;
  std::int64_t expected = 1'000;
  SECTION("the diagnoses of a liability") { product.liabilities[0].terms.diagnoses = cancers; }
  SECTION("its list") {
    const CatalogId id = CatalogId::from_hex_text(std::string(2 * CatalogId::kSize, '1')).value();
    product.liabilities[0].terms.diagnosis_list = id;
    const CodeList list{{}, CatalogKind::diagnoses, {"目录", "list"}, cancers};
    one.settlement.terms.lists = {{id, 1, {}, std::make_shared<const CodeList>(list)}};
  }
  SECTION("no waiting period") {
    product.waiting_days = 90;
    product.policies.waiting_not_for = cancers;
  }
  SECTION("pre-existing diseases") {
    product.policies.pre_existing = cancers;
    product.groups[0].pre_existing_tiers = {{0, 500'000}};
    expected = 500;
  }
  CHECK(if_named() == expected);
  for (const char* comparable : {"C34.101", "K35.800"}) {
    code("insurance", comparable);
    CHECK(if_named() == -1);
  }
  const CodeMap map = small_map();
  one.map = &map;
  code("clinical", "E1");
  CHECK(if_named() == -1);
  code("clinical", "N1");
  CHECK(if_named() == expected);
}

TEST_CASE_METHOD(Cancer, "a range without a system compares only ICD-10", "[uncompared]") {
  std::int64_t expected = 1'000;
  SECTION("a liability") { one.product.liabilities[0].terms.diagnoses = {{"", "C00", "C97"}}; }
  SECTION("an exclusion") {
    one.product.excluded_diagnoses = {{"", "O00", "O99"}};
    expected = 0;
  }
  for (const char* foreign : {"363358000", "BD0012", "肺癌"}) {
    code("urn:oid:2.16.156.10011.2.3.3.11", foreign);
    CHECK(if_named() == expected);
  }
  for (const char* own : {"Z0012", "A1234", "K35.800"}) {
    code("https://hospital.example/diagnoses", own);
    CHECK(if_named() == expected);
  }
  one.payload.additions.diagnosis_codes = {{0, "http://hl7.org/fhir/sid/icd-10", "K35.8"}};
  CHECK(if_named() == -1);
  one.payload.additions.diagnosis_codes.clear();
  for (const char* system : {"", "http://hl7.org/fhir/sid/icd-10",
                             "urn:oid:2.16.156.10011.2.3.3.11", "2.16.156.10011.2.3.3.11.3"}) {
    code(system, "K35.800");
    CHECK(if_named() == -1);
  }
  code("urn:oid:2.16.156.10011.2.3.3.110", "K35.800");
  CHECK(if_named() == expected);
}

TEST_CASE_METHOD(Cancer, "a ruling on the history that cannot count is refused", "[uncompared]") {
  one.product.policies.pre_existing = {{"", "C00", "C97"}};
  one.product.groups[0].pre_existing_tiers = {{0, 500'000}};
  const auto counts = [&](bool is_pre_existing) {
    one.settlement.terms.is_pre_existing = is_pre_existing;
    DecisionInput input = one.input();
    input.ruling = Ruling{ReviewDecision::accept, "seen", {}, is_pre_existing};
    return static_cast<bool>(claims::check_history_counts(input, decide(input)));
  };
  code("http://snomed.info/sct", "363358000");
  CHECK_FALSE(counts(true));
  CHECK(counts(false));
  code("", "C34.101");
  CHECK(counts(true));
}

TEST_CASE_METHOD(Cancer, "a code that changes nothing needs no adjuster", "[uncompared]") {
  Product& product = one.product;
  SECTION("no term") {}
  SECTION("a range of any system") {
    product.liabilities[0].terms.diagnoses = {{"", "I20", "I25"}};
    code("", "C34.101");
  }
  SECTION("another diagnosis is covered") {
    product.liabilities[0].terms.diagnoses = cancers;
    one.payload.diagnoses.push_back({"insurance", "C50.900", "", DiagnosisRole::principal});
  }
  SECTION("the waiting period is over") {
    product.waiting_days = 10;
    product.policies.waiting_not_for = cancers;
  }
  SECTION("the person was not treated before") {
    product.policies.pre_existing = cancers;
    product.groups[0].pre_existing_tiers = {{0, 500'000}};
    one.settlement.terms.is_pre_existing = false;
  }
  CHECK(if_named() == -1);
}

}  // namespace
}  // namespace baolian::contracts::test::uncompared
