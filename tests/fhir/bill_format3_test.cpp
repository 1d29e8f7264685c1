// What bill format 3 adds: kinds of bills, interim bills, reversals and their details.
#include <functional>
#include <nlohmann/json.hpp>
#include <set>

#include "fhir/bundle_text.h"
#include "formats/fhir/comparable_bill.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/fhir.h"
#include "formats/input/dry_run.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::fhir;
using contracts::ReportKind;
using nlohmann::json;

namespace {

json example(const std::string& name) {
  return json::parse(*read_bundle_file(std::string(BAOLIAN_SOURCE_DIR) + "/examples/discharges/" +
                                       name + ".json"));
}

json& resource(json& bundle, const std::string& type) {
  for (json& entry : bundle["entry"]) {
    if (entry["resource"]["resourceType"] == type) return entry["resource"];
  }
  FAIL("no " << type);
  return bundle;
}

/// Adds a copy of the first resource of this type, with another id and invoice number.
json& add_copy(json& bundle, const std::string& type) {
  json copy = resource(bundle, type);
  copy["id"] = "copy";
  copy["identifier"][type == "Claim" ? 1 : 0]["value"] = "77";
  bundle["entry"].push_back({{"resource", copy}});
  return bundle["entry"].back()["resource"];
}

DischargeFile read_all(const json& bundle, const FhirOptions& options = {}) {
  auto file = read_discharges(bundle.dump(), options);
  INFO((file.has_value() ? "" : file.error().context));
  REQUIRE(file.has_value());
  return *std::move(file);
}

Discharge read_one(const json& bundle, const FhirOptions& options = {}) {
  const DischargeFile file = read_all(bundle, options);
  REQUIRE(file.discharges.size() == 1);
  CHECK(file.skipped.empty());
  return file.discharges.front();
}

void refuses(const json& bundle, const std::string& part, const FhirOptions& options = {}) {
  const auto file = read_discharges(bundle.dump(), options);
  REQUIRE_FALSE(file.has_value());
  INFO(file.error().context);
  CHECK(file.error().context.find(part) != std::string::npos);
}

bool reverses(const json& bundle, const FhirOptions& options = {}) {
  const auto file = read_discharges(bundle.dump(), options);
  return file.has_value() && file->discharges.front().is_reversed;
}

std::string last_day(const json& bundle) {
  return format_civil_day(read_one(bundle).payload.discharged_day);
}

constexpr const char* kKinds[] = {"counter_bill", "special_outpatient", "interim_bill",
                                  "pharmacy_sale"};

}  // namespace

TEST_CASE("format 3: an outpatient visit counts only with its kind", "[fhir][format3]") {
  json bundle = example("special_outpatient");
  const ClaimPayload bill = read_one(bundle).payload;
  CHECK(bill.details.kind == ReportKind::special_outpatient);
  CHECK(bill.details.registration == contracts::SpecialDisease{"TB-2025-00872", "M07801"});
  CHECK(bill.details.settlement_number == "JS-20260415-1507");
  CHECK(bill.invoices.at(0).other_funds == 4000U);
  CHECK_FALSE(bill.invoices.at(0).aid);
  CHECK(*contracts::initial_balance(bill.invoices.at(0)) == 25000);

  json& extensions = resource(bundle, "Encounter")["extension"];
  extensions[0]["valueCode"] = "therapy-course";
  CHECK(read_one(bundle).payload.details.kind == ReportKind::therapy_course);
  extensions[0]["valueCode"] = "dental";
  refuses(bundle, "use special-outpatient, outpatient or therapy-course");
  extensions.erase(0);
  refuses(bundle, "of class AMB: no inpatient stay");
}

TEST_CASE("format 4: an ordinary visit, and the facts of a bill", "[fhir][format3]") {
  using contracts::BillFact;
  using contracts::FactValues;
  json bundle = example("special_outpatient");
  CHECK_FALSE(read_one(bundle).payload.context);
  json& encounter = resource(bundle, "Encounter");
  encounter["extension"][0]["valueCode"] = "outpatient";
  const auto facts = [&] { return read_one(bundle).payload.context.value().facts; };
  CHECK(read_one(bundle).payload.kind() == contracts::BillKind::outpatient);
  CHECK(read_one(bundle).payload.details.kind == ReportKind::special_outpatient);
  CHECK(facts() == FactValues{{BillFact::emergency, 0}});
  encounter["class"]["code"] = "EMER";
  CHECK(facts() == FactValues{{BillFact::emergency, 1}});

  const auto stating = [](const std::vector<std::pair<std::string, std::string>>& parts) {
    json out = {{"url", "https://baolian.example/fhir/StructureDefinition/bill-facts"}};
    for (const auto& [name, value] : parts)
      out["extension"].push_back({{"url", name}, {"valueCode", value}});
    return out;
  };
  json& stated = encounter["extension"][1];
  stated = stating({{"emergency", "no"}, {"hospital_grade", "3"}});
  CHECK(facts() == FactValues{{BillFact::hospital_grade, 3}, {BillFact::emergency, 0}});
  resource(bundle, "Claim")["extension"][1] = stating({{"hospital_grade", "3"}});
  CHECK(facts().size() == 2);
  stated = stating({{"hospital_grade", "2"}});
  refuses(bundle, "hospital_grade is stated twice");
  stated = stating({{"away", "no"}, {"away", "no"}});
  refuses(bundle, "away is stated twice");
  stated = stating({{"basic_paid", "no"}});
  refuses(bundle, "the facts are settled, hospital_grade, away, referral, emergency");
  stated = stating({{"away", "99999919710226004X"}});
  refuses(bundle, R"(no value "?"; its values are no, yes)");

  json sale = example("pharmacy_sale");
  resource(sale, "Claim")["extension"].push_back(stating({{"settled", "no"}}));
  CHECK(read_one(sale).payload.context.value().facts == FactValues{{BillFact::settled, 0}});
}

TEST_CASE("format 3: the sessions of a therapy course are one stay", "[fhir][format3]") {
  json bundle = example("special_outpatient");
  resource(bundle, "Encounter")["extension"][0]["valueCode"] = "therapy-course";
  json& session = add_copy(bundle, "Encounter");
  session.erase("extension");
  session["partOf"] = {{"reference", "Encounter/stay"}};
  resource(bundle, "Claim")["item"][0]["encounter"][0]["reference"] = "Encounter/copy";
  CHECK(further_problems(read_one(bundle).payload).empty());
}

TEST_CASE("format 3: an interim bill ends on the last invoiced day", "[fhir][format3]") {
  json bundle = example("interim_bill");
  resource(bundle, "Encounter")["period"]["end"] = "2026-09-01";  // planned
  CHECK(read_one(bundle).payload.details.is_interim);
  CHECK(last_day(bundle) == "2026-06-30");
  json& claim = resource(bundle, "Claim");
  claim.erase("billablePeriod");
  claim["item"][1].erase("servicedDate");
  CHECK(last_day(bundle) == "2026-06-18");
  claim["item"][2].erase("servicedDate");
  const ClaimPayload first_day = read_one(bundle).payload;
  CHECK(first_day.discharged == first_day.admitted);
  CHECK(further_problems(first_day).empty());
  claim["item"][0].erase("servicedDate");
  refuses(bundle, "billablePeriod.end");
  claim["status"] = "draft";
  refuses(bundle, "1 inpatient encounter with status in-progress");
}

TEST_CASE("format 3: cancelled bills reverse a stay of every kind", "[fhir][format3]") {
  for (const char* name : kKinds) {
    for (const char* status : {"cancelled", "entered-in-error"}) {
      INFO(name << " " << status);
      json bundle = example(name);
      const ClaimPayload before = read_one(bundle).payload;
      resource(bundle, "Claim")["status"] = status;
      const Discharge after = read_one(bundle);
      CHECK((after.is_reversed && after.has_bill));
      CHECK((after.payload.invoices.empty() && after.payload.problems.empty()));
      CHECK(after.payload.details == contracts::BillDetails{.kind = before.details.kind});
      CHECK(after.payload.encounter_number == before.encounter_number);
      CHECK(after.payload.admitted == before.admitted);
      CHECK(after.payload.discharged == before.discharged);
    }
  }
  CHECK(reverses(example("counter_reversed")));

  json bundle = example("counter_bill");
  json& note = add_copy(bundle, "Claim");
  note["total"]["value"] = -96000;
  for (json& item : note["item"]) item["net"]["value"] = -item["net"]["value"].get<double>();
  CHECK(reverses(bundle));
}

TEST_CASE("format 3: a cancelled Encounter reverses only with its bills", "[fhir][format3]") {
  json bundle = example("counter_bill");
  resource(bundle, "Encounter")["status"] = "entered-in-error";
  resource(bundle, "Encounter")["period"].erase("end");
  refuses(bundle, "with status entered-in-error");
  resource(bundle, "Claim")["status"] = "entered-in-error";
  CHECK(reverses(bundle));
  bundle["entry"].erase(bundle["entry"].size() - 1);
  refuses(bundle, "with status entered-in-error");
}

TEST_CASE("format 3: a file that may lack the valid bill reverses nothing", "[fhir][format3]") {
  const std::function<void(json&)> new_issues[] = {
      [](json& claim) { claim["status"] = "draft"; },
      [](json& claim) { claim["status"] = "valid"; },
      [](json& claim) { claim["type"]["coding"][0]["code"] = "professional"; },
      [](json& claim) { claim.erase("item"); }};
  for (const char* name : kKinds) {
    INFO(name);
    for (const auto& change : new_issues) {
      json bundle = example(name);
      change(add_copy(bundle, "Claim"));
      resource(bundle, "Claim")["status"] = "cancelled";
      CHECK_FALSE(reverses(bundle));
    }
    json bundle = example(name);
    json& claim = resource(bundle, "Claim");
    claim["status"] = "draft";
    CHECK_FALSE(reverses(bundle));
    claim["status"] = "cancelled";
    claim["use"] = "preauthorization";
    CHECK_FALSE(reverses(bundle));
    claim["use"] = "claim";
    claim["total"]["value"] = -1;
    CHECK_FALSE(reverses(bundle));
    bundle["entry"].erase(bundle["entry"].size() - 1);
    CHECK_FALSE(reverses(bundle));
  }
  json bundle = example("counter_reversed");
  resource(bundle, "Claim")["patient"]["reference"] = "Patient/another";
  refuses(bundle, "not the person of the stay");
}

TEST_CASE("format 3: Claims with one sale number are one sale", "[fhir][format3]") {
  json bundle = example("pharmacy_sale");
  const Discharge sale = read_one(bundle);
  CHECK(sale.payload.details.kind == ReportKind::pharmacy_sale);
  CHECK(sale.payload.encounter_number == "XS-2026-051203");
  CHECK(sale.identifiers.empty());
  refuses(bundle, "only a pharmacy reports sales", {.may_sell = false});

  add_copy(bundle, "Claim")["billablePeriod"]["start"] = "2026-05-14";
  CHECK(read_one(bundle).payload.invoices.size() == 2);
  resource(bundle, "Claim")["status"] = "cancelled";
  const ClaimPayload reissued = read_one(bundle).payload;
  REQUIRE(reissued.invoices.size() == 1);
  CHECK(reissued.invoices[0].number == "77");
  CHECK(reissued.discharged == sale.payload.discharged);

  bundle["entry"].back()["resource"]["identifier"].erase(2);
  const DischargeFile two = read_all(bundle);
  REQUIRE(two.discharges.size() == 2);
  CHECK(two.discharges[0].is_reversed);
  CHECK(two.discharges[1].payload.encounter_number == "77");

  bundle = example("pharmacy_sale");
  resource(bundle, "Claim")["item"][0]["encounter"] = {{{"reference", "Encounter/elsewhere"}}};
  refuses(bundle, "no special visit, sale or interim bill");
}

TEST_CASE("format 3: the prescription of a sale", "[fhir][format3]") {
  json bundle = example("pharmacy_sale");
  const Discharge sale = read_one(bundle);
  const contracts::Prescription read = sale.payload.details.prescription.value();
  CHECK(read.number == "CF-2026-052210");
  CHECK(read.hospital == "示范市第一医院（虚构）");
  CHECK(format_civil_day(read.day.value()) == "2026-05-11");
  CHECK(read.days_of_supply == 30);
  CHECK(sale.source_bundle.find("MedicationRequest\"") != std::string::npos);

  json& request = resource(bundle, "MedicationRequest");
  request["dispenseRequest"]["expectedSupplyDuration"]["code"] = "wk";
  refuses(bundle, "whole number of days");
  request["status"] = "cancelled";
  refuses(bundle, "is cancelled");
  json& reference = resource(bundle, "Claim")["prescription"];
  reference["reference"] = "MedicationRequest/elsewhere";
  refuses(bundle, "it has no number");
  reference["identifier"] = {{"value", "CF-9"}};
  CHECK(read_one(bundle).payload.details.prescription->number == "CF-9");
  add_copy(bundle, "Claim")["prescription"]["identifier"]["value"] = "CF-10";
  refuses(bundle, "a sale has one prescription");
}

TEST_CASE("format 3: several settlement numbers leave none", "[fhir][format3]") {
  json bundle = example("counter_bill");
  json& second = add_copy(bundle, "Claim");
  CHECK(read_one(bundle).payload.details.settlement_number == "JS-20260305-0311");
  second["extension"][1]["valueString"] = "JS-2";
  const DischargeFile file = read_all(bundle);
  CHECK(file.discharges.at(0).payload.details.settlement_number.empty());
  CHECK(file.passed_over.at(0).find("several settlement numbers") != std::string::npos);
}

TEST_CASE("format 3: bills differ by what their files state, and old ones stay equal",
          "[fhir][format3]") {
  CHECK(comparable_bill({}) == "0:0:1:01:00:0:0:");
  const ClaimPayload plain = read_one(example("published_case")).payload;
  const std::function<void(ClaimPayload&)> changes[] = {
      [](ClaimPayload& bill) { bill.details.kind = ReportKind::therapy_course; },
      [](ClaimPayload& bill) { bill.details.is_interim = true; },
      [](ClaimPayload& bill) { bill.details.settlement_number = "1"; },
      [](ClaimPayload& bill) {
        bill.details.registration = {"1", ""};
      },
      [](ClaimPayload& bill) {
        bill.details.prescription = {"", "1", {}, {}};
      },
      [](ClaimPayload& bill) { bill.invoices[0].other_funds = 1; }};
  std::set<std::string> texts{comparable_bill(plain)};
  for (const auto& change : changes) {
    ClaimPayload bill = plain;
    change(bill);
    CHECK(texts.insert(comparable_bill(bill)).second);
  }
  ClaimPayload of_node = plain;
  of_node.details.is_at_counter = true;
  of_node.details.refund = 5;
  CHECK(comparable_bill(of_node) == comparable_bill(plain));
}

TEST_CASE("format 3: a dry run shows the details", "[fhir][format3]") {
  const auto shown = [](const char* name) {
    return json::parse(input::dry_run_json(read_all(example(name))))["discharges"][0];
  };
  CHECK(shown("pharmacy_sale")["prescription"]["day"] == "2026-05-11");
  CHECK(shown("special_outpatient")["kind"] == "special_outpatient");
  CHECK(shown("interim_bill")["interim"] == true);
  CHECK(shown("counter_reversed")["reversed"] == true);
  CHECK_FALSE(shown("published_case").contains("kind"));
  const std::string text = input::dry_run_text(read_all(example("counter_reversed")), 480);
  CHECK(text.find("reversed: all invoices are cancelled") != std::string::npos);
}
