// FHIR in XML: the same bill as in JSON, or the cause why not.
#include "formats/fhir/fhir_xml.h"

#include "core/prng.h"
#include "fhir/bundle_text.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/fhir_bundle.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/text_encoding.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::fhir;

namespace {

std::string example_text(const char* name) {
  const auto text =
      read_bundle_file(std::string(BAOLIAN_SOURCE_DIR "/examples/discharges/") + name);
  REQUIRE(text.has_value());
  return *text;
}

Discharge read_single(const std::string& text) {
  const auto file = read_discharges(text, {});
  INFO((file.has_value() ? "" : file.error().context));
  REQUIRE(file.has_value());
  REQUIRE(file->discharges.size() == 1);
  CHECK(file->skipped.empty());
  return file->discharges.front();
}

std::string patient(const std::string& content, const std::string& attributes = "") {
  return R"(<Patient xmlns="http://hl7.org/fhir")" + attributes + ">" + content + "</Patient>";
}

std::string json_of(const std::string& xml) {
  const auto json = fhir_xml_to_json(xml);
  INFO((json.has_value() ? "" : json.error().context));
  REQUIRE(json.has_value());
  return *json;
}

std::string cause(const std::string& xml) {
  const auto json = fhir_xml_to_json(xml);
  INFO((json.has_value() ? *json : ""));
  REQUIRE_FALSE(json.has_value());
  CHECK(json.error().context.find("CANARY") == std::string::npos);
  return json.error().context;
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

}  // namespace

TEST_CASE("fhir xml: a bundle is the same bill and the same record as in JSON", "[gateway][xml]") {
  const std::string xml = example_text("published_case.xml");
  const Discharge from_xml = read_single(xml);
  const Discharge from_json = read_single(example_text("published_case.json"));
  CHECK(from_xml.payload == from_json.payload);
  const auto record = parse_json(from_xml.source_bundle);
  REQUIRE(record.has_value());
  CHECK(same_content(*record, *parse_json(from_json.source_bundle)));
  // Amounts keep the digits that were written.
  CHECK(has(from_xml.source_bundle, R"("value":3255.00)"));
}

TEST_CASE("fhir xml: lists, numbers, truth values and extensions", "[gateway][xml]") {
  CHECK(json_of(patient(R"(<id value="p"/><active value="true"/><name><given value="a"/></name>)"
                        R"(<birthDate><extension url="u"><valueCode value="unknown"/></extension>)"
                        R"(</birthDate>)")) ==
        R"({"resourceType":"Patient","id":"p","active":true,"name":[{"given":["a"]}],)"
        R"("_birthDate":{"extension":[{"url":"u","valueCode":"unknown"}]}})");
  CHECK(json_of(patient(R"(<gender id="1" value="m &lt; &#x4E2D;"/>)")) ==
        R"({"resourceType":"Patient","gender":"m < 中","_gender":{"id":"1"}})");
  CHECK(json_of(R"(<f:Claim xmlns:f="http://hl7.org/fhir"><f:contained><f:Patient/></f:contained>)"
                R"(<f:total><f:value value=" 1.50 "/></f:total>)"
                R"(<f:item><f:sequence value="1"/><f:careTeamSequence value="2"/></f:item>)"
                R"(</f:Claim>)") ==
        R"({"resourceType":"Claim","contained":[{"resourceType":"Patient"}],)"
        R"("total":{"value":1.50},"item":[{"sequence":1,"careTeamSequence":[2]}]})");
  CHECK(json_of(R"(<Encounter><class><coding><code value="IMP"/></coding></class></Encounter>)") ==
        R"({"resourceType":"Encounter","class":[{"coding":[{"code":"IMP"}]}]})");
  CHECK(has(json_of(patient(R"(<text><status value="generated"/>)"
                            R"(<div xmlns="http://www.w3.org/1999/xhtml"><b>A &amp; B</b></div>)"
                            R"(</text>)")),
            R"(<b>A &amp; B</b></div>")"));
}

TEST_CASE("fhir xml: an amount that is no number is refused", "[gateway][xml]") {
  const std::string xml = example_text("published_case.xml");
  for (const char* amount : {"3,255.00", "3255.00元", "", "3255,00", "+3255.00"}) {
    INFO(amount);
    std::string changed = xml;
    const std::string total = "<total>\n          <value value=\"";
    const std::size_t at = changed.find(total);
    REQUIRE(at != std::string::npos);
    changed.replace(at + total.size(), 7, amount);
    const auto file = read_discharges(changed, {});
    REQUIRE_FALSE(file.has_value());
    CHECK(has(file.error().context, "value must be a number"));
  }
}

TEST_CASE("fhir xml: what is no FHIR, and what the parser would pass over, is refused",
          "[gateway][xml]") {
  CHECK(has(cause("<!DOCTYPE Patient [<!ENTITY e \"CANARY\">]>\n" + patient("")), "(DTD)"));
  CHECK(cause(patient("\n<gender value=\"&e;\"/>")).starts_with("the XML at line 2, column 16:"));
  CHECK(has(cause(patient("<gender>CANARY</gender>")), "text between tags"));
  CHECK(has(cause(patient("<gender code=\"CANARY\"/>")), "no such attribute"));
  CHECK(has(cause(patient("<gender value=\"a\" value=\"b\"/>")), "twice"));
  CHECK(has(cause("<ClinicalDocument xmlns=\"urn:hl7-org:v3\"/>"), "namespace"));
  CHECK(has(cause(patient("<gender value=\"a\"><name/></gender>")), "may contain only extensions"));
  CHECK(has(cause(patient("<contained><Patient/><Patient/></contained>")), "more than one"));
  CHECK(has(cause(patient("") + patient("")), "one root element"));
  CHECK(has(cause(patient("") + "\n{}"), "no text outside"));
  CHECK(has(cause(patient("<gender/>")), "an empty element"));
  CHECK(has(cause(patient("<gender>")), "not well-formed"));
  CHECK(has(cause("<"), "not well-formed"));
  // Comments and sections of character data may hold any sign.
  CHECK(json_of(patient("<!-- a & b <!DOCTYPE --><gender value='a&amp;b'/>")) ==
        R"({"resourceType":"Patient","gender":"a&b"})");

  std::string deep;
  for (int i = 0; i < 70; ++i) deep += "<extension url=\"u\">";
  for (int i = 0; i < 70; ++i) deep += "</extension>";
  CHECK(has(cause(patient(deep)), "64 levels"));
  std::string many;
  for (int i = 0; i < 2'000'001; ++i) many += "<a/>";
  CHECK(has(cause(patient(many)), "1,000,000"));
}

TEST_CASE("fhir xml: every truncation of a bundle is an error", "[gateway][xml]") {
  const std::string text = example_text("published_case.xml");
  for (std::size_t size = 0; size + 2 < text.size(); size += 7) {
    REQUIRE_FALSE(read_discharges(std::string_view(text).substr(0, size), {}).has_value());
  }
}

TEST_CASE("fhir xml: the encoding that the declaration names", "[gateway][xml]") {
  const std::string xml = example_text("published_case.xml");
  const ClaimPayload expected = read_single(xml).payload;
  const auto declared = [&](const char* name) { return with(xml, "\"UTF-8\"", name); };
  for (const char* name : {"'gb2312'", "\"GBK\"", "\"GB18030\""}) {
    INFO(name);
    CHECK(read_single(converted(declared(name), "GB18030")).payload == expected);
    // Saved again as UTF-8 by a program that left the declaration as it was.
    CHECK(read_single(declared(name)).payload == expected);
    CHECK(read_single("\xEF\xBB\xBF" + declared(name)).payload == expected);
  }
  CHECK(read_single("\xFF\xFE" + converted(declared("\"UTF-16\""), "UTF-16LE")).payload ==
        expected);
  const auto other = read_discharges(converted(declared("\"Big5\""), "GB18030"), {});
  REQUIRE_FALSE(other.has_value());
  CHECK(has(other.error().context, "another encoding"));
  // A text of few characters may be UTF-8 by chance.
  const std::string name = "<?xml version='1.0' encoding='GBK'?><name text='娄'/>";
  const std::string bytes = converted(name, "GBK");
  REQUIRE(is_utf8(bytes));
  CHECK(*to_utf8(bytes) == name);
}

TEST_CASE("fhir xml: 5,000 bundles with random bytes changed never end the process",
          "[gateway][xml]") {
  Prng prng(43);
  const std::string text = example_text("published_case.xml");
  std::size_t read = 0;
  for (int round = 0; round < 5'000; ++round) {
    std::string changed = text;
    for (std::uint64_t left = 1 + prng.below(4); left > 0; --left) {
      char& c = changed[prng.below(changed.size())];
      c = prng.chance_percent(50) ? text[prng.below(text.size())]
                                  : static_cast<char>(prng.below(256));
    }
    if (read_discharges(changed, {}).has_value()) ++read;
  }
  CHECK(read > 100);
}
