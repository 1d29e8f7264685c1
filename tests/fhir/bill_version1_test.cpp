// The codes that a bill keeps on a chain of protocol version 1.
#include "formats/fhir/bill_version1.h"

#include "support/catch.h"

using namespace baolian;
using namespace baolian::fhir;

namespace {

using Ranges = std::vector<contracts::CodeRange>;

Ranges just(const std::string& code, const std::string& system = "") {
  return {{system, code, code}};
}

/// For each liability: what it covers, and what it excludes.
InsuredProduct product_of(const std::vector<std::pair<Ranges, Ranges>>& liabilities) {
  InsuredProduct out{.product = {}, .has_consent = true};
  for (const auto& [covered, not_covered] : liabilities) {
    contracts::Liability& liability = out.product.liabilities.emplace_back();
    liability.covered = covered;
    liability.not_covered = not_covered;
  }
  return out;
}

/// The code that an item with the codes A and B keeps, or the refusal.
std::string kept_code(const std::vector<InsuredProduct>& insured) {
  ClaimPayload bill;
  bill.items.emplace_back().code = "A";
  bill.additions.item_codes = {{0, "", "B"}};
  const Result<void> fitted = fit_version1(bill, {}, insured);
  return fitted ? bill.items[0].code : fitted.error().context;
}

}  // namespace

TEST_CASE("version 1: an item keeps the code that gives the payout of all its codes",
          "[gateway][bills]") {
  CHECK(kept_code({}) == "A");
  CHECK(kept_code({product_of({{{}, just("b")}})}) == "B");
  CHECK(kept_code({product_of({{just("B"), {}}})}) == "B");
  // The first liability excludes both codes. The second one would pay A alone.
  CHECK(kept_code({product_of({{{}, {{"", "A", "B"}}}, {just("A"), just("B")}})}) == "B");
}

TEST_CASE("version 1: a stay is skipped if no code of an item gives its payout",
          "[gateway][bills]") {
  CHECK(kept_code({product_of({{just("A"), {}}, {just("B"), {}}})}).starts_with("item 0 "));
  InsuredProduct stranger = product_of({{{}, just("A")}});
  const InsuredProduct own = product_of({{{}, just("B")}});
  CHECK(kept_code({stranger, own}).starts_with("item 0 "));
  stranger.has_consent = false;
  CHECK(kept_code({stranger, own}) == "B");
}

TEST_CASE("version 1: a diagnosis keeps each code that an insurer compares", "[gateway][bills]") {
  const auto kept = [](const NamedCodes& named, const std::vector<Ranges>& exclusions) {
    ClaimPayload bill;
    bill.diagnoses = {{"other", "X", "", DiagnosisRole::principal}};
    bill.additions.diagnosis_codes = {
        {0, "icd", "I10"}, {0, "icd", "O80"}, {0, "local", "1"}, {0, "local", "2"}};
    std::vector<InsuredProduct> insured;
    for (const Ranges& one : exclusions) insured.emplace_back().product.excluded_diagnoses = one;
    REQUIRE(fit_version1(bill, named, insured));
    std::string out;
    for (const Diagnosis& one : bill.diagnoses) out += one.code + " ";
    return out;
  };
  const NamedCodes named{.of_maps = {{"local", "!", "~"}}, .of_products = just("X")};
  CHECK(kept({}, {}) == "X ");
  CHECK(kept(named, {}) == "1 2 ");
  CHECK(kept(named, {just("O80", "icd")}) == "I10 O80 ");
  CHECK(kept({}, {just("O80"), just("2")}) == "O80 2 ");
}

TEST_CASE("version 1: a return reduces its charge, or the stay is skipped", "[gateway][bills]") {
  // The product excludes W. Item 2 is the return.
  const auto left = [](const std::vector<std::pair<std::string, std::uint16_t>>& items) {
    ClaimPayload bill;
    for (const auto& [code, invoice] : items) {
      Item& item = bill.items.emplace_back();
      item.code = code;
      item.invoice = invoice;
      item.amount = 5;
    }
    bill.additions.credits = {2};
    if (items[0].second == items[1].second) {
      bill.additions.item_codes = {{0, "", "220"}, {1, "", "220"}, {2, "", "220"}};
    }
    const NamedCodes named{.of_maps = {}, .of_products = just("220")};
    if (!fit_version1(bill, named, {product_of({{{}, just("W")}})})) return std::string("skipped");
    return std::to_string(*bill.items.at(0).amount) + std::to_string(*bill.items.at(1).amount);
  };
  CHECK(left({{"A", 0}, {"B", 0}, {"B", 0}}) == "50");
  CHECK(left({{"A", 0}, {"W", 1}, {"A", 1}}) == "skipped");
}
