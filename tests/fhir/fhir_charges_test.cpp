// Bills in Invoice and ChargeItem resources.
#include "fhir/bundle_text.h"
#include "formats/fhir/fhir.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::fhir;

namespace {

/// Surgery 800.00 with a surcharge of 80.00 and a discount of 30.00, and two boxes of a medicine at
/// 25.50 in all, without a ChargeItem: 875.50.
std::string charges_bundle() {
  return R"({"resourceType":"Bundle","type":"collection","entry":[
{"resource":{"resourceType":"Patient","id":"p","identifier":[
  {"system":"urn:oid:2.16.156.10011.1.3","value":"999999198001010011"}]}},
{"resource":{"resourceType":"Encounter","id":"e","status":"finished","class":{"code":"IMP"},
  "subject":{"reference":"Patient/p"},"account":[{"reference":"Account/a"}],
  "period":{"start":"2026-03-01T23:30:00Z","end":"2026-03-03T01:00:00Z"}}},
{"resource":{"resourceType":"ChargeItem","id":"c","status":"billed",
  "subject":{"reference":"Patient/p"},"context":{"reference":"Encounter/e"},
  "code":{"coding":[{"system":"s","code":"op1"}],"text":"surgery"},
  "occurrenceDateTime":"2026-03-02T10:00:00+08:00","quantity":{"value":2}}},
{"resource":{"resourceType":"Invoice","id":"i","status":"issued",
  "identifier":[{"system":"https://baolian.example/fhir/NamingSystem/invoice-number","value":"7"}],
  "subject":{"reference":"Patient/p"},"account":{"reference":"Account/a"},
  "lineItem":[
   {"chargeItemReference":{"reference":"ChargeItem/c"},"priceComponent":[
     {"type":"base","amount":{"value":800,"currency":"CNY"}},
     {"type":"surcharge","amount":{"value":80.00,"currency":"CNY"}},
     {"type":"discount","amount":{"value":30.00,"currency":"CNY"}},
     {"type":"informational","amount":{"value":5,"currency":"CNY"}}]},
   {"chargeItemCodeableConcept":{"coding":[{"system":"s","code":"m1"}]},"priceComponent":[
     {"type":"base","amount":{"value":25.50,"currency":"CNY"}}]}],
  "totalNet":{"value":870,"currency":"CNY"},"totalGross":{"value":875.50,"currency":"CNY"}}}]})";
}

Discharge read_charges(const std::string& text) {
  const auto file = read_discharges(text, {});
  INFO((file.has_value() ? "" : file.error().context));
  REQUIRE(file.has_value());
  REQUIRE(file->discharges.size() == 1);
  return file->discharges.front();
}

std::string why_refused(const std::string& text) {
  const auto file = read_discharges(text, {});
  REQUIRE_FALSE(file.has_value());
  CHECK(file.error().context.find("CANARY") == std::string::npos);
  return file.error().context;
}

bool contains(const std::string& text, const char* part) {
  return text.find(part) != std::string::npos;
}

}  // namespace

TEST_CASE("fhir charges: an Invoice is a bill", "[gateway][charges]") {
  const Discharge discharge = read_charges(charges_bundle());
  const ClaimPayload& p = discharge.payload;
  CHECK(further_problems(p).empty());
  REQUIRE(p.invoices.size() == 1);
  CHECK(p.invoices[0].number == "7");
  CHECK(p.invoices[0].total == 87550U);
  CHECK_FALSE(p.invoices[0].basic_pool);
  CHECK_FALSE(p.invoices[0].cash);
  REQUIRE(p.items.size() == 2);
  CHECK(p.items[0].code == "op1");
  CHECK(p.items[0].name == "surgery");
  CHECK(p.items[0].amount == 85000U);
  CHECK(p.items[0].quantity_millionths == 2'000'000U);
  CHECK(p.items[0].day == p.admitted_day);
  CHECK(p.items[0].catalogue_class == CatalogueClass::unknown);
  CHECK_FALSE(p.items[0].self_pay);
  CHECK(p.items[1].code == "m1");
  CHECK(p.items[1].amount == 2550U);
  CHECK_FALSE(p.items[1].quantity_millionths);
  // The record has what the bill was read from.
  for (const char* type : {"Invoice", "ChargeItem", "Patient", "Encounter"}) {
    CHECK(contains(discharge.source_bundle, type));
  }
}

TEST_CASE("fhir charges: the sign of what is taken off has no meaning, that of a return has one",
          "[gateway][charges]") {
  const auto negative = with(charges_bundle(), R"("value":30.00)", R"("value":-30.00)");
  CHECK(read_charges(negative).payload.items[0].amount == 85000U);
  const auto returned = with(charges_bundle(), R"("value":25.50)", R"("value":-25.50)");
  const ClaimPayload payload = read_charges(returned).payload;
  CHECK(payload.items[1].amount == 2550U);
  CHECK(payload.additions.credits == std::vector<std::uint16_t>{1});
  REQUIRE(further_problems(payload).size() == 1);  // 850.00 - 25.50 are not 875.50
  CHECK(further_problems(payload)[0].detail == 5100);
}

TEST_CASE("fhir charges: what is not stated is absent, not 0", "[gateway][charges]") {
  const auto no_price =
      with(charges_bundle(), R"("amount":{"value":80.00,"currency":"CNY"})", R"("factor":1.1)");
  CHECK_FALSE(read_charges(no_price).payload.items[0].amount);
  const auto no_gross = with(charges_bundle(), R"("totalGross")", R"("x")");
  CHECK(read_charges(no_gross).payload.invoices[0].total == 87000U);
  const auto no_total = with(no_gross, R"("totalNet")", R"("y")");
  CHECK_FALSE(read_charges(no_total).payload.invoices[0].total);
}

TEST_CASE("fhir charges: the stay is that of the charges, else that of the account",
          "[gateway][charges]") {
  const std::string context = R"("context":{"reference":"Encounter/e"},)";
  const auto by_account = with(charges_bundle(), context, "");
  CHECK(read_charges(by_account).payload.invoices.size() == 1);
  const auto by_none = with(by_account, R"("account":{"reference":"Account/a"})", R"("x":1)");
  CHECK(contains(why_refused(by_none), "entry 3 (Invoice): no bill"));

  const std::string second =
      R"({"resource":{"resourceType":"Encounter","id":"e2","status":"finished",)"
      R"("class":{"code":"IMP"},"subject":{"reference":"Patient/p"},)"
      R"("account":[{"reference":"Account/a"}],)"
      R"("period":{"start":"2026-04-01T00:00:00Z","end":"2026-04-03T00:00:00Z"}}},)";
  const std::string charge = R"({"resource":{"resourceType":"ChargeItem")";
  CHECK(contains(why_refused(with(by_account, charge, second + charge)), "one inpatient stay"));
}

TEST_CASE("fhir charges: a stay's Claims count, its Invoices do not count again",
          "[gateway][charges]") {
  std::string text = charges_bundle();
  text.resize(text.size() - 2);
  text +=
      R"(,{"resource":{"resourceType":"Claim","id":"b","status":"active","use":"claim",)"
      R"("type":{"coding":[{"code":"institutional"}]},"patient":{"reference":"Patient/p"},)"
      R"("item":[{"encounter":[{"reference":"Encounter/e"}],"net":{"value":5,"currency":"CNY"}}],)"
      R"("total":{"value":5,"currency":"CNY"}}}]})";
  const auto file = read_discharges(text, {});
  REQUIRE(file.has_value());
  REQUIRE(file->discharges[0].payload.invoices.size() == 1);
  CHECK(file->discharges[0].payload.invoices[0].total == 500U);
  REQUIRE(file->passed_over.size() == 1);
  CHECK(contains(file->passed_over[0], "the stay has Claims"));
}

TEST_CASE("fhir charges: an account does not make a visit's Invoice that of the stay",
          "[gateway][charges]") {
  const auto with_visit = [](const std::string& line) {
    const std::string text = charges_bundle();
    return text.substr(0, text.size() - 2) +
           R"(,{"resource":{"resourceType":"Encounter","id":"v","status":"finished",)"
           R"("class":{"code":"AMB"},"account":[{"reference":"Account/a"}]}},)"
           R"({"resource":{"resourceType":"ChargeItem","id":"d",)"
           R"("context":{"reference":"Encounter/v"}}},)"
           R"({"resource":{"resourceType":"Invoice","id":"j","status":"issued",)"
           R"("account":{"reference":"Account/a"},"lineItem":[{)" +
           line + "}]}}]}";
  };
  const std::string named = with_visit(R"("chargeItemReference":{"reference":"ChargeItem/d"})");
  CHECK(read_charges(named).payload.invoices.size() == 1);
  CHECK(contains(why_refused(with_visit("")), "outside of the stay"));
}

TEST_CASE("fhir charges: an extension of the line does not hide the class of its charge",
          "[gateway][charges]") {
  std::string text =
      with(charges_bundle(), R"("status":"billed",)",
           R"("extension":[{"valueCode":"C","url":)"
           R"("https://baolian.example/fhir/StructureDefinition/catalogue-class"}],)");
  text = with(text, R"({"chargeItemReference")",
              R"({"extension":[{"url":"urn:other"}],"chargeItemReference")");
  CHECK(read_charges(text).payload.items[0].catalogue_class == CatalogueClass::c);
}

TEST_CASE("fhir charges: a total before the discount is refused", "[gateway][charges]") {
  const auto taxed = [](const std::string& tax) {
    return with(charges_bundle(), R"("totalNet")",
                R"("totalPriceComponent":[{"type":"discount","factor":0.1},)"
                R"({"type":"tax","amount":{"value":)" +
                    tax + R"(}}],"totalNet")");
  };
  CHECK(read_charges(taxed("5.50")).payload.invoices.size() == 1);
  CHECK(contains(why_refused(taxed("0")), "after the discount"));
  CHECK(contains(why_refused(with(taxed("5.50"), "totalNet", "other")), "after the discount"));
}

TEST_CASE("fhir charges: lines that cannot be trusted refuse the stay", "[gateway][charges]") {
  const std::string text = charges_bundle();
  CHECK(contains(why_refused(with(text, R"("id":"c")", R"("id":"d")")), "not in the file"));
  CHECK(contains(why_refused(with(text, R"("billed")", R"("entered-in-error")")), "not to be"));
  CHECK(contains(why_refused(with(text, R"("type":"discount")", R"("type":"CANARY")")), "type"));
  CHECK(contains(why_refused(with(text, R"({"value":80.00,"currency":"CNY"})",
                                  R"({"value":80.00,"currency":"USD"})")),
                 "several currencies"));
  CHECK(contains(why_refused(with(text,
                                  R"({"chargeItemCodeableConcept":{"coding":[{"system":"s",)"
                                  R"("code":"m1"}]})",
                                  R"({"chargeItemReference":{"reference":"ChargeItem/c"})")),
                 "same ChargeItem"));
  const std::string second =
      R"(,{"resource":{"resourceType":"Invoice","id":"again","status":"issued",)"
      R"("lineItem":[{"chargeItemReference":{"reference":"ChargeItem/c"}}]}}]})";
  CHECK(contains(why_refused(text.substr(0, text.size() - 2) + second), "an earlier Invoice"));
  CHECK(contains(why_refused(with(text, R"("issued")", R"("draft")")), "has no invoice"));
}

TEST_CASE("fhir charges: the issuer of an Invoice is its provider", "[gateway][charges]") {
  const std::string text = with(charges_bundle(), R"("issued")",
                                R"("issued","issuer":{"identifier":{"value":"H99999900002"}})");
  CHECK(read_discharges(text, {.provider_codes = {"H99999900002"}}).has_value());
  CHECK_FALSE(read_discharges(text, {.provider_codes = {"H99999900001"}}).has_value());
}
