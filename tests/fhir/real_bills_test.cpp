// Bills as hospital programs write them: other spellings, other layouts, other file formats.
#include "contracts/calendar.h"
#include "fhir/bundle_text.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/person_number.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/dry_run.h"
#include "formats/input/product_json.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::fhir;
using namespace baolian::input;

namespace {

DischargeFile read(const std::string& text, const FhirOptions& options = {}) {
  auto file = read_discharges(text, options);
  INFO((file.has_value() ? "" : file.error().context));
  REQUIRE(file.has_value());
  return *std::move(file);
}

const Discharge& only(const DischargeFile& file) {
  REQUIRE(file.discharges.size() == 1);
  CHECK(file.skipped.empty());
  return file.discharges.front();
}

Error refusal(const std::string& text, const FhirOptions& options = {}) {
  const auto file = read_discharges(text, options);
  REQUIRE_FALSE(file.has_value());
  return file.error();
}

std::string with_entries(const std::string& more) {
  std::string text = small_bundle();
  text.resize(text.size() - 2);
  return text + "," + more + "]}";
}

/// A bill of the stay with one line. `sign`: "-" for a credit note.
std::string bill_entry(const std::string& id, const std::string& amount, const std::string& sign,
                       const std::string& related) {
  const std::string money = R"({"value":)" + sign + amount + R"(,"currency":"CNY"})";
  return R"({"fullUrl":"urn:uuid:)" + id + R"(","resource":{"resourceType":"Claim","id":")" + id +
         R"(","status":"active","use":"claim","type":{"coding":[{"code":"institutional"}]},)"
         R"("patient":{"reference":"urn:uuid:p"},"related":[{)" +
         related + R"(}],"item":[{"encounter":[{"reference":"urn:uuid:e"}],"net":)" + money +
         R"(}],"total":)" + money + "}}";
}

std::string relationship(const std::string& code) {
  return R"(,"relationship":{"coding":[{"code":")" + code + R"("}]})";
}

std::string encounter_entry(const std::string& id, const std::string& fields) {
  return R"({"fullUrl":"urn:uuid:)" + id + R"(","resource":{"resourceType":"Encounter","id":")" +
         id + R"(","status":"finished",)" + fields +
         R"(,"period":{"start":"2026-03-02T00:00:00Z","end":"2026-03-02T12:00:00Z"}}})";
}

}  // namespace

TEST_CASE("real bills: one page of a search is refused, all of it is read", "[gateway][bills]") {
  const std::string type = R"("type":"collection",)";
  for (const char* part :
       {R"("type":"searchset","link":[{"relation":"next","url":"x"}],)",
        R"("type":"searchset","link":[{"relation":"self","url":"x"},{"relation":"previous"}],)",
        R"("type":"searchset","total":5,)"}) {
    INFO(part);
    const Error error = refusal(with(small_bundle(), type, part));
    CHECK(error.code == Errc::fhir_invalid);
    CHECK(error.context.find("page") != std::string::npos);
  }
  const std::string whole = R"("type":"searchset","total":4,"link":[{"relation":"self"}],)";
  only(read(with(small_bundle(), type, whole)));
  // `total` does not count what was included.
  const std::string included = with(small_bundle(), R"({"fullUrl":"urn:uuid:p",)",
                                    R"({"search":{"mode":"include"},"fullUrl":"urn:uuid:p",)");
  CHECK(refusal(with(included, type, whole)).context.find("page") != std::string::npos);
  const std::string outcome =
      R"({"resource":{"resourceType":"OperationOutcome","issue":[{"code":"incomplete"}]}})";
  CHECK(refusal(with_entries(outcome)).code == Errc::fhir_invalid);
}

TEST_CASE("real bills: every inpatient class is a stay, in any spelling", "[gateway][bills]") {
  for (const char* code : {"ACUTE", "NONAC", "SS", "imp", " IMP", "ＩＭＰ"}) {
    INFO(code);
    only(read(with(small_bundle(), "\"IMP\"", "\"" + std::string(code) + "\"")));
  }
  const std::string r5 = R"("class":[{"coding":[{"code":"AMB"},{"code":"IMP"}]}],)";
  std::string text = with(small_bundle(), R"("class":{"code":"IMP"},)", r5);
  text = with(with(text, "finished", "completed"), R"("period")", R"("actualPeriod")");
  only(read(text));
}

TEST_CASE("real bills: old and deleted versions are refused", "[gateway][bills]") {
  const std::string history = with(small_bundle(), R"("type":"collection")", R"("type":"history")");
  CHECK(refusal(history).context.find("current versions") != std::string::npos);
  const std::string deletion = R"({"request":{"method":"DELETE","url":"Claim/b"}})";
  CHECK(refusal(with_entries(deletion)).context.find("current versions") != std::string::npos);
}

TEST_CASE("real bills: a stay that has not ended is named by its status", "[gateway][bills]") {
  const Error error = refusal(with(small_bundle(), "finished", "planned"));
  CHECK(error.code == Errc::fhir_no_encounter);
  CHECK(error.context.find("with status planned: not finished") != std::string::npos);
}

TEST_CASE("real bills: a bill does not count beside the one that replaces it", "[gateway][bills]") {
  const auto corrected = [](const std::string& related) {
    return with_entries(bill_entry("n", "120", "", related));
  };
  const auto numbers = [](const DischargeFile& file) {
    std::vector<std::string> out;
    for (const Invoice& one : only(file).payload.invoices) out.push_back(one.number);
    return out;
  };
  using Numbers = std::vector<std::string>;
  const std::string old = R"("claim":{"reference":"urn:uuid:b"})";
  for (const char* code : {"prior", "replaces"}) {
    const DischargeFile file = read(corrected(old + relationship(code)));
    CHECK(numbers(file) == Numbers{"n"});
    CHECK(file.passed_over ==
          Numbers{"entry 3 (Claim): no bill of its stay, since another bill replaces it"});
  }
  CHECK(numbers(read(corrected(old + relationship("associated")))) == Numbers{"b", "n"});
  CHECK(refusal(corrected(old)).context.find("use the relationship prior") != std::string::npos);
  // By number; and to a bill that is not in the file.
  const std::string by_number = R"("claim":{"identifier":{"system":"s","value":"17"}})";
  std::string numbered = corrected(by_number + relationship("prior"));
  CHECK(numbers(read(numbered)) == Numbers{"b", "n"});
  numbered =
      with(numbered, R"("id":"b")", R"("id":"b","identifier":[{"system":"S","value":"17"}])");
  CHECK(numbers(read(numbered)) == Numbers{"n"});
  for (const char* nearly :
       {R"("identifier":{"value":"17"})", R"("identifier":{"system":"s","value":"0017"})",
        R"("identifier":{"system":"s","value":"17\u202C"})", R"("reference":"Claim/17")",
        R"("display":"17")"}) {
    INFO(nearly);
    const std::string text = with(numbered, R"("identifier":{"system":"s","value":"17"})", nearly);
    CHECK(refusal(text).context.find("seems to name entry 3") != std::string::npos);
  }
}

TEST_CASE("real bills: a relation that is not understood skips the stay", "[gateway][bills]") {
  const auto replacing = [](const std::string& id, const std::string& claim) {
    return bill_entry(id, "120", "", R"("claim":)" + claim + relationship("prior"));
  };
  const auto says = [](const std::string& text, const char* part) {
    INFO(text);
    const std::string said = refusal(text).context;
    INFO(said);
    CHECK(said.find(part) != std::string::npos);
  };
  for (const char* form :
       {R"({"reference":"https://his.example/Claim/b/_history/2"})",
        R"({"reference":"URN:UUID:B"})", R"("Claim/b")", R"({"identifier":[{"value":"No.b"}]})"}) {
    says(with_entries(replacing("n", form)), "seems to name entry 3");
  }
  const std::string to_old = replacing("m", R"({"reference":"Claim/b"})");
  const std::string to_new = replacing("n", R"({"reference":"Claim/m"})");
  says(with_entries(with(to_old, "active", "cancelled") + "," + to_new), "seems to name entry 3");
  says(with_entries(replacing("m", R"({"reference":"Claim/n"})") + "," + to_new), "circle");
  says(with_entries(with(to_old, "urn:uuid:e", "urn:uuid:x")), "no invoice of the stay");
  const auto numbered = [](const std::string& id) {
    return with(bill_entry(id, "50", "", ""), R"("use":)",
                R"("identifier":[{"value":"7"}],"use":)");
  };
  says(with_entries(numbered("x") + "," + numbered("y") + "," +
                    replacing("n", R"({"identifier":{"value":"7"}})")),
       "several bills");
  says(with_entries(with(bill_entry("n", "5", "", ""), "urn:uuid:e", "x")), "names no Encounter");
}

TEST_CASE("real bills: a credit note does not cancel the new issue", "[gateway][bills]") {
  const std::string issue = with(bill_entry("new", "20", "", ""), R"("use":)",
                                 R"("extension":[{"url":"urn:other"}],"use":)");
  const std::string bills = issue + "," + bill_entry("old", "20", "", "") + ",";
  const auto named = read(
      with_entries(bills + bill_entry("red", "20", "-", R"("claim":{"reference":"Claim/old"})")));
  CHECK(only(named).payload.invoices.back().number == "new");
  CHECK(refusal(with_entries(bills + bill_entry("red", "20", "-", "")))
            .context.find("fits several bills") != std::string::npos);
}

TEST_CASE("real bills: a credit note cancels what it names, and revives nothing",
          "[gateway][bills]") {
  const auto naming = [](const std::string& id) {
    return R"("claim":{"reference":"Claim/)" + id + "\"}" + relationship("prior");
  };
  const auto last_of = [](const std::string& entries) {
    std::string out;
    const DischargeFile file = read(with_entries(entries));
    for (const Invoice& one : only(file).payload.invoices) out += one.number + " ";
    return out;
  };
  const std::string issue = bill_entry("new", "20", "", "");
  const std::string note = bill_entry("red", "20", "-", naming("old"));
  const std::string old = with(bill_entry("old", "20", "", ""), "active", "cancelled");
  CHECK(last_of(old + "," + note + "," + issue) == "b new ");
  CHECK(refusal(with_entries(note + "," + issue)).context.find("another one") != std::string::npos);
  CHECK(last_of(bill_entry("old", "20", "", naming("b")) + "," + note + "," +
                bill_entry("last", "8", "", "")) == "last ");
  CHECK(refusal(with_entries(old + "," + bill_entry("red", "20", "-", "") + "," + issue))
            .context.find("fits several bills") != std::string::npos);
  const std::string invoice = R"({"resource":{"resourceType":"Invoice","status":"issued",)"
                              R"("subject":{"reference":"Patient/p"},)"
                              R"("totalGross":{"value":-20},"lineItem":[{"priceComponent":)"
                              R"([{"type":"base","amount":{"value":-20}}]}]}})";
  CHECK(refusal(with_entries(issue + "," + invoice)).context.find("no invoice of the stay") !=
        std::string::npos);
  const std::string beside = R"("claim":{"reference":"Claim/new"})" + relationship("associated");
  const std::string both = bill_entry("red", "20", "-", beside + "},{" + naming("old"));
  CHECK(last_of(old + "," + both + "," + issue) == "b new ");
  CHECK(last_of(issue + "," + both + "," + bill_entry("old", "20", "", "")) == "b new ");
  for (const std::string& unclear :
       {naming("new-1"), std::string(R"("reference":{"value":"9"})")}) {
    CHECK(refusal(with_entries(issue + "," + bill_entry("red", "20", "-", unclear))).code ==
          Errc::fhir_invalid);
  }
  const std::string astray = with(bill_entry("red", "20", "-", ""), "urn:uuid:e", "x");
  CHECK(refusal(with_entries(astray + "," + issue)).context.find("no invoice of the stay") !=
        std::string::npos);
  const std::string nested = R"({"resource":{"resourceType":"Bundle","entry":[)" + issue + "]}}";
  CHECK(refusal(with_entries(nested)).context.find("in the Bundle") != std::string::npos);
}

TEST_CASE("real bills: a Condition may name its stay in any form", "[gateway][bills]") {
  for (const std::string form :
       {R"({"reference":"https://his.example/Encounter/e"})",
        R"({"reference":"Encounter?identifier=urn:x|CANARY-STAY-1"})",
        R"({"reference":"Encounter?identifier=urn:x%7cCANARY%2DSTAY-1&status=finished"})",
        R"({"reference":"Encounter/CANARY-STAY-1"})",
        R"({"identifier":{"value":"CANARY-STAY-1"}})"}) {
    const auto text =
        with(small_bundle(), R"("encounter":{"reference":"urn:uuid:e"})", R"("encounter":)" + form);
    CHECK(only(read(text)).payload.diagnoses.size() == 1);
  }
  const auto contained = with(small_bundle(), R"("class":)",
                              R"("contained":[{"resourceType":"Condition","id":"k",)"
                              R"("code":{"coding":[{"code":"O80"}]}}],"class":)");
  CHECK(only(read(contained)).payload.diagnoses.size() == 2);
  const auto astray = read(with(small_bundle(), R"("encounter":{"reference":"urn:uuid:e"})",
                                R"("encounter":{"reference":"Encounter/7"})"));
  CHECK(only(astray).payload.diagnoses.empty());
  CHECK(astray.passed_over.at(0).starts_with("1 Condition of an Encounter that is not"));
}

TEST_CASE("real bills: a credit note that is not read skips the stays that it may be for",
          "[gateway][bills]") {
  const auto invoice = [](const std::string& members) {
    return R"({"resource":{"resourceType":"Invoice","status":"issued",)" + members + "}}";
  };
  const auto other = [](const std::string& id, const std::string& amount, const char* sign) {
    return with(bill_entry(id, amount, sign, ""), "institutional", "pharmacy");
  };
  const std::string of_person = R"("subject":{"reference":"Patient/p"},)";
  for (const std::string& entries : {
           invoice(of_person + R"("totalGross":{"value":-100.5})"),
           invoice(R"("totalNet":{"value":"-7"})"),
           invoice(R"("lineItem":[{"priceComponent":[{"type":"base","amount":{"value":-7}}]}])"),
           invoice(R"("totalNet":{"value":-7},"lineItem":[{"chargeItemReference":{}}])"),
           invoice(R"("type":{"text":"Credit note"},"totalNet":{"value":7})"),
           invoice(of_person + R"("totalNet":{"value":40})") + "," +
               invoice(of_person + R"("totalNet":{"value":-40})"),
           other("red", "7", "-"),
           other("red", "100.5", "-") + "," + other("drugs", "100.5", ""),
           with(bill_entry("red", "7", "-", ""), R"("status":"active",)", ""),
       }) {
    INFO(entries);
    CHECK(refusal(with_entries(entries)).context.find("no invoice of the stay") !=
          std::string::npos);
  }
  const std::string visit = encounter_entry("v", R"("class":{"code":"AMB"})");
  for (const std::string& entries : {
           other("red", "7", "-") + "," + other("drugs", "7", ""),
           visit + "," + with(other("red", "7", "-"), "urn:uuid:e", "urn:uuid:v"),
           with(other("red", "7", "-"), "active", "draft"),
           bill_entry("old", "7", "", "") + "," + bill_entry("red", "7", "-", "") + "," +
               invoice(of_person + R"("totalNet":{"value":-7})"),
       }) {
    INFO(entries);
    CHECK(only(read(with_entries(entries))).payload.invoices.size() == 1);
  }
  const std::string unsigned_note = with(bill_entry("red", "100.5", "", ""), R"("use":)",
                                         R"("subType":{"text":"红字票据"},"use":)");
  CHECK(refusal(with_entries(unsigned_note)).context.find("minus sign") != std::string::npos);
}

TEST_CASE("real bills: a coding without a code still names its item", "[gateway][bills]") {
  const auto text = with(small_bundle(), R"("code":"i1"}],"text":"one")", R"("display":"支架"}])");
  CHECK(only(read(text)).payload.items.at(0).name == "支架");
}

TEST_CASE("real bills: the parts of a package are items", "[gateway][bills]") {
  const auto part = [](const std::string& code, const std::string& more) {
    return R"({"productOrService":{"coding":[{"system":"s","code":")" + code + R"("}]})" + more +
           "}";
  };
  const auto package = [&](const std::string& second) {
    const std::string inner = part("drug", R"(,"net":{"value":40})");
    return with(small_bundle(), R"("sequence":1)",
                R"("detail":[{"subDetail":[)" + inner + "]}," + part("tube", second) + "]");
  };
  const ClaimPayload bill = only(read(package(R"(,"net":{"value":-10})"))).payload;
  REQUIRE(bill.items.size() == 3);
  CHECK(bill.items[0].code == "drug");
  CHECK(bill.items[0].amount == 4000U);
  CHECK(bill.additions.credits == std::vector<std::uint16_t>{1});
  CHECK(bill.additions.item_codes == std::vector<FurtherCode>{{0, "s", "i1"}, {1, "s", "i1"}});
  for (const char* second : {"", R"(,"net":{"value":10})"}) {
    CHECK(refusal(package(second)).context.find("item 0: its detail") != std::string::npos);
  }
  const auto described = with(small_bundle(), R"("sequence":1)", R"("detail":[{"sequence":1}])");
  CHECK(only(read(described)).payload.items.size() == 2);
}

TEST_CASE("real bills: equal bills without invoice numbers are not paid twice",
          "[gateway][bills]") {
  const std::string both = bill_entry("one", "20", "", "") + "," + bill_entry("two", "20", "", "");
  CHECK(refusal(with_entries(both)).context.find("same amounts") != std::string::npos);
  const auto numbered = [](const std::string& id, const char* amount) {
    return with(bill_entry(id, amount, "", ""), R"("use":)",
                R"("identifier":[{"value":"7"}],"use":)");
  };
  CHECK(refusal(with_entries(numbered("one", "20") + "," + numbered("two", "19")))
            .context.find("or identifiers") != std::string::npos);
}

TEST_CASE("real bills: a credit note on the wrong stay skips that of its bill",
          "[gateway][bills]") {
  const std::string later =
      encounter_entry("x", R"("class":{"code":"IMP"},"subject":{"reference":"urn:uuid:p"})");
  for (const std::string& note :
       {bill_entry("red", "100.5", "-", ""),
        bill_entry("red", "7", "-", R"("claim":{"reference":"Claim/b"})")}) {
    CHECK(refusal(with_entries(later + "," + with(note, "urn:uuid:e", "urn:uuid:x")))
              .context.find("no invoice of the stay") != std::string::npos);
  }
}

TEST_CASE("real bills: the bill of another person is refused", "[gateway][bills]") {
  const auto of = [](const std::string& patient) {
    return with(small_bundle(), R"("patient":{"reference":"urn:uuid:p"})",
                R"("patient":)" + patient);
  };
  const std::string number = R"({"identifier":{"system":"https://hospital.example/mrn","value":)";
  CHECK(refusal(of(R"({"reference":"Patient/q"})")).code == Errc::fhir_invalid);
  CHECK(refusal(of(number + R"("8"}})")).code == Errc::fhir_invalid);
  CHECK(read(of(number + R"("7"}})")).discharges.size() == 1);
  const std::string other = R"("entry":[{"resource":{"resourceType":"Patient","id":"q"}},)";
  CHECK(read(with(of(number + R"("7"}})"), R"("entry":[)", other)).discharges.size() == 1);
  CHECK(read(of(R"({"reference":"https://his.example/Patient/p"})")).discharges.size() == 1);
}

TEST_CASE("real bills: each diagnosis is read, also of one group or list", "[gateway][bills]") {
  const auto coded = [](const std::string& code) {
    return R"({"concept":{"coding":[{"system":"drg","code":"G"},{"system":"icd","code":")" + code +
           R"("}]}})";
  };
  const auto file = read(with(small_bundle(), R"("class":)",
                              R"("diagnosis":[{"condition":[)" + coded("I10") + "," + coded("O80") +
                                  "," + coded("I10") + R"(]}],"class":)"));
  CHECK(only(file).payload.diagnoses.size() == 3);  // with the Condition of the bundle
  CHECK(only(file).payload.additions.diagnosis_codes.size() == 2);
}

TEST_CASE("real bills: a credit note cancels its bill", "[gateway][bills]") {
  const std::string bill = bill_entry("c1", "200.50", "", "");
  const std::string note = bill_entry("c2", "200.50", "-", "");
  const DischargeFile file = read(with_entries(bill + "," + note));
  REQUIRE(only(file).payload.invoices.size() == 1);
  CHECK(only(file).payload.invoices[0].number == "b");
  CHECK(file.passed_over.size() == 2);
  const Error alone = refusal(with_entries(note));
  CHECK(alone.context.find("send only the corrected bill") != std::string::npos);
  // One credit note cancels one of two equal bills.
  const std::string again = bill_entry("c3", "200.50", "", "");
  const DischargeFile twice = read(with_entries(bill + "," + note + "," + again));
  CHECK(only(twice).payload.invoices.size() == 2);
}

TEST_CASE("real bills: the number of a stay is found by its type, not by its place",
          "[gateway][bills]") {
  const auto typed = [](const char* code, const char* value) {
    return R"({"type":{"coding":[{"code":")" + std::string(code) + R"("}]},"value":")" + value +
           "\"}";
  };
  const auto number = [&](const std::string& identifiers) {
    const auto text = with(small_bundle(), R"({"value":"CANARY-STAY-1"})", identifiers);
    return only(read(text)).payload.encounter_number;
  };
  CHECK(number(typed("MR", "00517") + "," + typed("VN", "V2")) == "V2");
  CHECK(number(R"({"value":"7"},)" + typed("VN", "V2")) == "V2");
  CHECK(number(typed("MR", "00517") + R"(,{"value":"7"})") == "7");
  CHECK(number(typed("MR", "00517")) == "e");  // the Encounter's id
}

TEST_CASE("real bills: what is no stay is said", "[gateway][bills]") {
  const DischargeFile file =
      read(with_entries(encounter_entry("x", R"("class":{"code":"AMB"})") + "," +
                        encounter_entry("y", R"("class":{"code":"AMB"})")));
  only(file);
  CHECK(file.passed_over ==
        std::vector<std::string>{"2 finished encounters of class AMB: no inpatient stay"});
  const DischargeFile no_bill =
      read(with(small_bundle(), R"("use":"claim")", R"("use":"complete")"), {.may_skip_all = true});
  CHECK(
      no_bill.passed_over ==
      std::vector<std::string>{"entry 3 (Claim): no bill of its stay, since its use is not claim"});
}

TEST_CASE("real bills: an Invoice that leads to no stay is named", "[gateway][bills]") {
  const DischargeFile file =
      read(with_entries(R"({"resource":{"resourceType":"Invoice","id":"i","status":"issued"}})"));
  REQUIRE(file.passed_over.size() == 1);
  CHECK(file.passed_over[0].find("(Invoice): no bill") != std::string::npos);
}

TEST_CASE("real bills: moves between wards belong to their stay", "[gateway][bills]") {
  const std::string subject = R"("subject":{"reference":"urn:uuid:p"})";
  const std::string moves =
      encounter_entry("w1",
                      R"("class":{"code":"IMP"},"partOf":{"reference":"Encounter/e"},)" + subject) +
      "," +
      encounter_entry("w2",
                      R"("class":{"code":"IMP"},"partOf":{"reference":"urn:uuid:w1"},)" + subject);
  const std::string text =
      with(with_entries(moves), R"("sequence":2)", R"("encounter":[{"reference":"urn:uuid:w2"}])");
  const DischargeFile file = read(text);
  const Discharge& stay = only(file);
  CHECK(stay.payload.encounter_number == "CANARY-STAY-1");
  CHECK(stay.payload.items.size() == 2);
  CHECK(further_problems(stay.payload).empty());

  // A newborn's stay is part of the mother's, and one of its own.
  const std::string newborn =
      R"({"fullUrl":"urn:uuid:q","resource":{"resourceType":"Patient","id":"q","identifier":[)"
      R"({"system":"urn:oid:2.16.156.10011.1.3","value":"999999198806150011"}]}},)" +
      encounter_entry("n", R"("class":{"code":"IMP"},"partOf":{"reference":"urn:uuid:e"},)"
                           R"("subject":{"reference":"urn:uuid:q"})");
  CHECK(read(with_entries(newborn)).skipped.size() == 1);  // it has no invoice yet
  // While the stay is not finished, a move is no discharge.
  CHECK(refusal(with(with_entries(moves), R"("id":"e","status":"finished")",
                     R"("id":"e","status":"planned")"))
            .code == Errc::fhir_no_encounter);
}

TEST_CASE("real bills: a record that was replaced leads to the one that replaced it",
          "[gateway][bills]") {
  const std::string link = R"("id":"p","active":false,)"
                           R"("link":[{"type":"replaced-by","other":{"reference":"Patient/r"}}])";
  const std::string replacing =
      R"({"resource":{"resourceType":"Patient","id":"r","identifier":[)"
      R"({"system":"urn:oid:2.16.156.10011.1.3","value":"999999198806150011"}]}})";
  const DischargeFile file = read(with(with_entries(replacing), R"("id":"p")", link));
  CHECK(only(file).payload.person.value == "999999198806150011");
  // Both records are part of the source: the bill refers to the old one.
  CHECK(only(file).source_bundle.find("999999198001010011") != std::string::npos);
  CHECK(refusal(with(small_bundle(), R"("id":"p")", link)).code == Errc::fhir_no_person);
  // The dead are inactive too.
  for (const char* death : {"", R"(,"deceasedBoolean":true)", R"(,"deceasedDateTime":"2026")"}) {
    const std::string inactive = R"("id":"p","active":false)" + std::string(death);
    const DischargeFile noted = read(with(small_bundle(), R"("id":"p")", inactive));
    only(noted);
    CHECK(noted.passed_over.empty() == !std::string(death).empty());
  }
}

TEST_CASE("real bills: a number that had ended or is masked names nobody", "[gateway][bills]") {
  const std::string number = R"("value":"999999198001010011")";
  const auto ended = [&](const char* end) {
    return with(small_bundle(), number, number + R"(,"period":{"end":")" + end + "\"}");
  };
  for (const char* end : {"2020", "2026-02", "2026-03-01"}) {
    INFO(end);
    CHECK(refusal(ended(end)).code == Errc::fhir_no_person);
  }
  for (const char* end : {"2026", "2026-03", "2026-03-02T00:00:00Z"}) {
    INFO(end);
    only(read(ended(end)));
  }
  const Error masked = refusal(with(small_bundle(), "999999198001010011", "999999********0053"));
  CHECK(masked.code == Errc::fhir_no_person);
  CHECK(masked.context.find("masked") != std::string::npos);
}

TEST_CASE("real bills: contained resources are read", "[gateway][bills]") {
  const std::string patient =
      R"("contained":[{"resourceType":"Patient","id":"in","identifier":[)"
      R"({"system":"urn:oid:2.16.156.10011.1.3","value":"999999198806150011"}]}],)";
  std::string text = R"({"resourceType":"Bundle","type":"collection","entry":[)" +
                     small_bundle().substr(small_bundle().find(R"({"fullUrl":"urn:uuid:e")"));
  text = with(text, R"("class":{"code":"IMP"},"subject":{"reference":"urn:uuid:p"})",
              patient + R"("class":{"code":"IMP"},"subject":{"reference":"#in"})");
  CHECK(only(read(text)).payload.person.value == "999999198806150011");
  // An Observation that contains another stay reports none.
  const std::string observation =
      R"({"resource":{"resourceType":"Observation","id":"o","contained":[)"
      R"({"resourceType":"Encounter","id":"x","status":"finished","class":{"code":"IMP"}}]}})";
  only(read(with_entries(observation)));
}

TEST_CASE("real bills: repeated entries count once, different ones with one name are refused",
          "[gateway][bills]") {
  const std::string again =
      R"({"fullUrl":"urn:uuid:c","resource":{"meta":{"versionId":"2"},"id":"c",)"
      R"("resourceType":"Condition","subject":{"reference":"urn:uuid:p"},)"
      R"("encounter":{"reference":"urn:uuid:e"},)"
      R"("code":{"coding":[{"code":"K35.8","system":"icd","version":"1"}]}}})";
  CHECK(only(read(with_entries(again))).payload.diagnoses.size() == 1);
  CHECK(refusal(with_entries(with(again, "K35.8", "K35.9"))).code == Errc::fhir_invalid);
  const auto directory = [](const char* server) {
    return R"({"fullUrl":"https://)" + std::string(server) +
           R"(/Organization/1","resource":{"resourceType":"Organization","id":"1","name":")" +
           server + "\"}}";
  };
  only(read(with_entries(directory("a.example") + "," + directory("b.example"))));
}

TEST_CASE("real bills: returned and discounted lines are part of the bill", "[gateway][bills]") {
  const std::string returned = R"("total":{"value":90,"currency":"CNY"}}}]})";
  std::string text =
      with(small_bundle(), R"("total":{"value":100.50,"currency":"CNY"}}}]})", returned);
  text = with(text, R"("net":{"value":70.50,"currency":"CNY"}})",
              R"("net":{"value":70.50,"currency":"CNY"}},{"productOrService":{"coding":[)"
              R"({"system":"s","code":"i2"}]},"quantity":{"value":-1},)"
              R"("net":{"value":-10.50,"currency":"CNY"}})");
  ClaimPayload bill = only(read(text)).payload;
  CHECK(further_problems(bill).empty());
  CHECK(bill.additions.credits == std::vector<std::uint16_t>{2});
  CHECK(bill.items.at(2).amount == 1050U);
  CHECK(contracts::decode_bill(contracts::encode_bill(bill)).value() == bill);
  CHECK(contracts::encode_bill(bill).front() == 2);

  // No bill as a whole is negative.
  CHECK(refusal(with(small_bundle(), "100.50", "-100.50")).code == Errc::bad_amount);
}

TEST_CASE("real bills: the order of codings has no meaning", "[gateway][bills]") {
  const std::string national = R"({"system":"urn:national","code":"XL01"})";
  const std::string local = R"({"system":"urn:local","code":"0812"})";
  const std::string written = R"({"system":"s","code":"i2"})";
  const auto bill = [&](const std::string& codings) {
    return only(read(with(small_bundle(), written, codings))).payload;
  };
  for (const ClaimPayload& one : {bill(national + "," + local), bill(local + "," + national)}) {
    REQUIRE(one.additions.item_codes.size() == 1);
    CHECK(contracts::decode_bill(contracts::encode_bill(one)).value() == one);
    CHECK(std::set{one.items.at(1).code, one.additions.item_codes[0].code} ==
          std::set<std::string>{"0812", "XL01"});
  }
}

TEST_CASE("real bills: diagnoses that were only considered are left out", "[gateway][bills]") {
  for (const char* status : {"differential", "unconfirmed", "provisional", "refuted"}) {
    INFO(status);
    const auto text = with(
        small_bundle(), R"("id":"c")",
        R"("id":"c","verificationStatus":{"coding":[{"code":")" + std::string(status) + R"("}]})");
    CHECK(only(read(text)).payload.diagnoses.empty());
  }
}

TEST_CASE("real bills: one stay that cannot be read does not block the others",
          "[gateway][bills]") {
  const std::string old =
      with(encounter_entry("old", R"("class":{"code":"IMP"},"identifier":[{"value":"OLD-1"}],)"
                                  R"("subject":{"reference":"urn:uuid:p"})"),
           "2026-03-02T00:00:00Z", "1968-03-02T00:00:00Z");
  const DischargeFile file = read(with_entries(old));
  REQUIRE(file.discharges.size() == 1);
  REQUIRE(file.skipped.size() == 1);
  CHECK(file.skipped[0].encounter_number == "OLD-1");
  CHECK(file.skipped[0].error.context.find("before 1970") != std::string::npos);
}

TEST_CASE("real bills: a discharge in the future is refused", "[gateway][bills]") {
  const CivilDay last = *civil_day(parse_fhir_time("2026-03-03T01:00:00Z", 480)->at, 480);
  only(read(small_bundle(), {.today = last}));
  const Error error = refusal(small_bundle(), {.today = last - 1});
  CHECK(error.context.find("future") != std::string::npos);
}

TEST_CASE("real bills: a date may state no day", "[gateway][bills]") {
  const auto text = with(small_bundle(), R"("sequence":2)", R"("servicedDate":"2026-03")");
  ClaimPayload bill = only(read(text)).payload;
  CHECK_FALSE(bill.items.at(1).day.has_value());
  CHECK(further_problems(bill) == std::vector<Problem>{{ProblemCode::item_date_incomplete, 1}});
  // A bare date as the end of the day of admission is some time of it.
  const auto day = with(small_bundle(), "2026-03-03T01:00:00Z", "2026-03-02");
  CHECK(further_problems(only(read(day)).payload) ==
        std::vector<Problem>{{ProblemCode::time_without_hours, 1}});
}

TEST_CASE("real bills: the encodings of Chinese and Windows programs are read",
          "[gateway][bills]") {
  const std::string text = with(small_bundle(), R"("text":"one")", R"("text":"血细胞分析")");
  const ClaimPayload expected = only(read(text)).payload;
  for (const char* encoding : {"GB18030", "GBK", "UTF-16LE", "UTF-16BE"}) {
    INFO(encoding);
    CHECK(refusal(converted(text, encoding)).context.find("--encoding") != std::string::npos);
    CHECK(only(read(to_utf8(converted(text, encoding), encoding).value())).payload == expected);
  }
  CHECK(only(read("\xFF\xFE" + converted(text, "UTF-16LE"))).payload == expected);
  CHECK(only(read("\xEF\xBB\xBF" + text)).payload == expected);
  CHECK(only(read("\x84\x31\x95\x33" + converted(text, "GB18030"))).payload == expected);
  // In GBK the first two are valid UTF-8, and 王伟 partly. The others are valid GBK in UTF-8.
  for (const std::string name : {"住院", "支", "王伟", "é", "β"}) {
    const std::string few = with(small_bundle(), R"("text":"one")", R"("text":")" + name + "\"");
    CHECK(only(read(few)).payload.items[0].name == name);
    if (name.size() > 2)
      CHECK(only(read(to_utf8(converted(few, "GBK"), "GBK").value())).payload.items[0].name ==
            name);
  }
  // What would be read as other characters is refused.
  const std::string traditional =
      with(small_bundle(), R"("text":"one")", R"("text":"血液分析檢查費用")");
  CHECK(refusal(converted(traditional, "BIG5")).context.find("save it as UTF-8") !=
        std::string::npos);
  // Damage at one place is no other encoding.
  std::string damaged = text;
  damaged[damaged.find("细") + 1] = 'x';
  const Error error = refusal(damaged);
  CHECK(error.code == Errc::bad_json);
  CHECK(error.context.find("line 16") != std::string::npos);
}

TEST_CASE("real bills: one resource a line is a bundle, other files are named",
          "[gateway][bills]") {
  const std::string lines =
      R"({"resourceType":"Patient","id":"p","identifier":[)"
      R"({"system":"urn:oid:2.16.156.10011.1.3","value":"999999198806150011"}]})"
      "\r\n"
      R"({"resourceType":"Encounter","id":"e","status":"finished","class":{"code":"IMP"},)"
      R"("subject":{"reference":"Patient/p"},"period":{"start":"2026-03-02","end":"2026-03-03"}})"
      "\n\n"
      R"({"resourceType":"Claim","id":"b","status":"active","use":"claim",)"
      R"("type":{"coding":[{"code":"institutional"}]},"patient":{"reference":"Patient/p"},)"
      R"("item":[{"encounter":[{"reference":"Encounter/e"}],"net":{"value":5,"currency":"CNY"}}],)"
      R"("total":{"value":5,"currency":"CNY"}})"
      "\n";
  const DischargeFile file = read(lines);
  CHECK(only(read(with(lines, "\r\n", "\n\xEF\xBB\xBF"))).payload == only(file).payload);
  CHECK(only(file).payload.person.value == "999999198806150011");
  CHECK(only(file).payload.invoices.at(0).total == 500U);
  const std::string bundle = R"({"resourceType":"Bundle"})";
  CHECK(refusal(bundle + "\n" + bundle).context.find("several Bundles") != std::string::npos);

  for (const auto& [begin, word] : {std::pair{"\x1F\x8B\x08", "gzip"},
                                    {"PK\x03\x04", "ZIP"},
                                    {"%PDF-1.4", "PDF"},
                                    {"姓名,金额\n", "neither JSON nor XML"},
                                    {"MSH|^~\\&|HIS", "HL7 version 2"},
                                    {"<!DOCTYPE html><html>", "web page"},
                                    {" \n", "empty"}}) {
    INFO(word);
    CHECK(refusal(begin).context.find(word) != std::string::npos);
  }
}

TEST_CASE("real bills: a JSON error gives line, column and what stands there", "[gateway][bills]") {
  const Error error = refusal("{\n \"resourceType\"：\"Bundle\"}");
  CHECK(error.context == "not JSON at line 2, column 16: unexpected '：'; write :");
  CHECK(refusal("{\n\"a\":1").context == "not JSON: the text ends too early, at line 2, column 6");
}

TEST_CASE("real bills: products, code maps and supplements are read in the same encodings",
          "[gateway][bills]") {
  const auto text = read_bundle_file(BAOLIAN_SOURCE_DIR "/examples/products/full-indemnity.json");
  REQUIRE(text.has_value());
  const auto product = read_product_json(*text);
  REQUIRE(product.has_value());
  CHECK_FALSE(read_product_json(converted(*text, "GB18030")));
  CHECK(*read_product_json("\xFF\xFE" + converted(*text, "UTF-16LE")) == *product);
  const auto damaged = parse_json("{\"a\":\xFF}");
  REQUIRE_FALSE(damaged.has_value());
  CHECK(is_utf8(damaged.error().context));
}

TEST_CASE("real bills: a number that can be nobody's is refused, and the cause is named",
          "[gateway][bills]") {
  const struct {
    const char* value;
    const char* cause;
  } cases[] = {
      {"99999919800101001", "has 18 characters, this one has 17"},
      {"13800138000", "has 18 characters, this one has 11"},
      {"0", "has 18 characters, this one has 1"},
      {"123456789012345", "has 18 characters, this one has 15"},
      {"99999919880615OO11", "the letter O for 0"},
      {"不详", "no person's number"},
      {"E12345678", "no person's number"},
      {"999999********0053", "masked"},
      {" - ", "there is no number"},
  };
  for (const auto& c : cases) {
    INFO(c.value);
    const Error error = refusal(with(small_bundle(), "999999198001010011", c.value));
    CHECK(error.code == Errc::fhir_no_person);
    CHECK(error.context.find(c.cause) != std::string::npos);
  }
  // A node may know an insured person under a number with a wrong check character.
  const DischargeFile file = read(with(small_bundle(), "999999198001010011", "110105194912310021"));
  CHECK(dry_run_text(file, 480).find("last character does not fit") != std::string::npos);
  CHECK(dry_run_json(file).find(R"("person_number_fits": false)") != std::string::npos);
}

TEST_CASE("person numbers: 15 digits are the same person's number with 18 characters",
          "[gateway][bills]") {
  const std::vector<std::string> systems = default_person_id_systems();
  CHECK(read_person_number("110105491231002", systems)->number == "11010519491231002X");
  CHECK(read_person_number("999999 880615 001", systems)->number == "999999198806150011");
  CHECK(read_person_number("110105491231002", systems)->birth == CivilDate{1949, 12, 31});
  CHECK_FALSE(read_person_number("110105491331002", systems).has_value());
  const DischargeFile file = read(with(small_bundle(), "999999198001010011", "999999880615001"));
  CHECK(dry_run_json(file).find(R"("person_number_fits": true)") != std::string::npos);
}

TEST_CASE("person numbers: a defect of a test person's number is told, not refused",
          "[gateway][bills]") {
  const std::vector<std::string> systems = default_person_id_systems();
  CHECK(read_person_number("999999198806150011", systems)->defect.empty());
  CHECK_FALSE(read_person_number("999999198806150012", systems)->defect.empty());
  CHECK_FALSE(read_person_number("999999198805610011", systems)->defect.empty());
  CHECK_FALSE(read_person_number("110105194912310021", systems).has_value());
}
