#include <string>

#include "formats/fhir/fhir.h"
#include "formats/fhir/fhir_person.h"
#include "support/catch.h"

namespace baolian::fhir {
namespace {

std::string name_among(const std::string& names) {
  const auto resource = parse_json(R"({"name":)" + names + "}");
  REQUIRE(resource.has_value());
  BundleEntry patient;
  patient.resource = &*resource;
  return read_patient_name(patient);
}

TEST_CASE("patient name: the official one in the order of its language", "[fhir]") {
  CHECK(name_among(R"([{"text":"小周"},{"use":"official","family":"周","given":["示例"]}])") ==
        "周示例");
  CHECK(name_among(R"([{"family":"Doe","given":["Jane","Q"]}])") == "Jane Q Doe");
  CHECK(name_among(R"([{"use":"old","text":"Doe"}])").empty());
  CHECK(name_among(R"([{"text":"王?"},{"text":"王\ufffd"}])").empty());
  CHECK(name_among(R"([{"text":"王？"},{"text":"null"}])").empty());
  CHECK(name_among(R"([{"text":"Zhou Shili"},{"text":"周示例"}])") == "周示例");
  CHECK(name_among("7").empty());
}

TEST_CASE("patient name: one short line", "[fhir]") {
  const std::string with_controls = R"([{"text":" A\n\u001b\u202eB\u3000"}])";
  CHECK(name_among(with_controls) == "A B");
  const std::string cut = shown_name(std::string(188, 'a') + "周示例");
  CHECK(cut == std::string(188, 'a') + "…");
  CHECK(shown_name(cut) == cut);
}

}  // namespace
}  // namespace baolian::fhir
