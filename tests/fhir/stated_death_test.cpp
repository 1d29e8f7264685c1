// A bill of any format says whether the patient died.
#include <nlohmann/json.hpp>

#include "fhir/bundle_text.h"
#include "formats/fhir/comparable_bill.h"
#include "formats/fhir/fhir.h"
#include "support/catch.h"

namespace baolian::fhir::stated_death_test {

using nlohmann::json;

ClaimPayload bill_in(const json& file) {
  const auto read = read_discharges(file.dump(), {});
  INFO((read ? "" : read.error().context));
  REQUIRE(read.has_value());
  REQUIRE(read->discharges.size() == 1);
  return read->discharges.front().payload;
}

/// 0: the bill has no such problem.
std::int64_t death_number(const json& file) {
  const ClaimPayload bill = bill_in(file);
  const auto found = std::ranges::find(bill.problems, ProblemCode::possible_death, &Problem::code);
  return found == bill.problems.end() ? 0 : found->detail;
}

/// The stay ends on 3 March 2026.
json bundle_with(std::size_t entry, const json& members) {
  json out = json::parse(small_bundle());
  out["entry"][entry]["resource"].update(members);
  return out;
}

TEST_CASE("stated death: the Patient", "[bills]") {
  const auto [died, number] = GENERATE(table<std::string, std::int64_t>({
      {"2026-03-02", 1},
      {"2026-03-02T15:59:00Z", 1},
      {"2026-03-02T16:00:00Z", 2},
      {"2026-03-02T23:00:00", 1},
      {"2026-03-03", 2},
      {"2026-04-01", 31},
      {"2026-02", 1},
      {"2026-03", 2},
      {"2025", 1},
      {"03/04/2026", 2},
  }));
  INFO(died);
  CHECK(death_number(bundle_with(0, {{"deceasedDateTime", died}})) == number);
  CHECK(death_number(bundle_with(0, {{"deceasedBoolean", true}})) == 2);
  CHECK(death_number(bundle_with(0, {{"deceasedBoolean", false}})) == 0);
}

TEST_CASE("stated death: the disposition, which makes another bill", "[bills]") {
  const char* part = GENERATE("hospitalization", "admission");
  const auto with_code = [&](const char* code) {
    json members;
    members[part]["dischargeDisposition"]["coding"][0]["code"] = code;
    return bundle_with(1, members);
  };
  CHECK(death_number(with_code("exp")) == 2);
  CHECK(death_number(with_code("home")) == 0);
  json dated_later = with_code("exp");
  dated_later["entry"][0]["resource"]["deceasedDateTime"] = "2026-04-01";
  CHECK(death_number(dated_later) == 2);
  CHECK(comparable_bill(bill_in(with_code("exp"))) != comparable_bill(bill_in(with_code("home"))));
}

TEST_CASE("stated death: a 2402 of 20 April", "[national]") {
  const auto [way, died, number] = GENERATE(table<std::string, std::string, std::int64_t>({
      {"5", "2026-04-19", 1},
      {"5", "2026-04-20 08:00:00", 2},
      {"5", "", 2},
      {"1", "2026-04-19", 1},
      {"1", "", 0},
      {"1", "1900-01-01", 0},
  }));
  json calls = json::parse(
      *read_bundle_file(BAOLIAN_SOURCE_DIR "/examples/national-interface/settled.json"));
  calls[2]["input"]["dscginfo"].update({{"dscg_way", way}, {"die_date", died}});
  INFO(way << " " << died);
  CHECK(death_number(calls) == number);
}

}  // namespace baolian::fhir::stated_death_test
