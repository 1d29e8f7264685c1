#include "formats/fhir/persons/identity_documents.h"

#include <format>

#include "attestation/person_number.h"
#include "fhir/bundle_text.h"
#include "formats/fhir/fhir.h"
#include "formats/input/lists/list_reader.h"
#include "support/catch.h"

namespace baolian::fhir {
namespace {

constexpr std::string_view kNamingSystems = "https://baolian.example/fhir/NamingSystem/";

std::string number_or_cause(const Result<PersonNumber>& read) {
  return read ? read->number : read.error().context;
}

/// `identifiers`: ends of their systems, and their values. They stand before the resident number.
std::string patient_number(const std::vector<std::pair<std::string, std::string>>& identifiers,
                           bool has_resident = false, const std::vector<std::string>& added = {}) {
  std::string text = small_bundle();
  if (!has_resident) text.replace(text.find("urn:oid:2.16"), 3, "old");
  for (const auto& [name, value] : identifiers) {
    text.insert(text.find(R"({"system")"),
                std::format(R"({{"system":"{}{}","value":"{}"}},)", kNamingSystems, name, value));
  }
  const auto file = read_discharges(
      text, {.person_id_systems = chain_person_id_systems(added), .currency = "CNY"});
  if (!file) return file.error().context;
  return file->discharges.empty() ? file->skipped.at(0).error.context
                                  : file->discharges.front().payload.person.value;
}

TEST_CASE("documents: a number shows its document by a prefix") {
  const auto read = [](std::string_view text) {
    return number_or_cause(read_person_number(text, chain_person_id_systems()));
  };
  for (const char* number : {"HMPM12345678", "TWP01234567", "BIRT123456789", "DEUC01X00T47"}) {
    CHECK(read(number) == number);
    const contracts::PersonId person = identifier_of(number, chain_person_id_systems());
    CHECK(number_of_document(*document_of_system(person.system), person.value).value() == number);
  }
  CHECK(read("twp ０１２３４５６７") == "TWP01234567");
  for (const char* bare : {"H12345678", "01234567", "T123456789", "EA1234567"})
    CHECK(read(bare).contains("does not show its document"));
  CHECK(read("HMPC12345678").contains("H or M"));
  CHECK(read("TWP1234567").contains("leading zeros"));
  CHECK(read("BIR1234567890").contains("a letter and 9 digits"));
  for (const char* other : {"ZYH20260001", "CHENXIAOMING", "USA1234", "USA1234567890123"})
    CHECK(read(other).contains("no person's number"));
}

TEST_CASE("documents: a birth certificate is a minor's") {
  CHECK(node::is_minor({"BIRT123456789", {}}, {2099, 1, 1}));
  CHECK_FALSE(node::is_minor({"TWP01234567", {}}, {2027, 1, 1}));
}

TEST_CASE("documents: a Patient's resident number counts first, and the order never does") {
  CHECK(patient_number({{"taiwan-permit", "01234567"}}) == "TWP01234567");
  CHECK(patient_number({{"birth-certificate", "T123456789"}}, true) == "999999198001010011");
  const std::pair<std::string, std::string> permit{"hk-macao-permit", "H12345678"};
  CHECK(patient_number({permit, {"passport", "CHNK12345678"}}) == "HMPH12345678");
  CHECK(patient_number({{"passport", "CHNK12345678"}, permit}) == "HMPH12345678");
  CHECK(patient_number({permit, {permit.first, "H1234567802"}}) == "HMPH12345678");
  CHECK(patient_number({permit, {permit.first, "H12345679"}}).contains("two different numbers"));
  CHECK(patient_number({{"passport", "K12345678"}}).contains("needs its country"));
}

TEST_CASE("documents: a number that a chain's own system takes keeps its pseudonym") {
  const std::vector added{std::string(kNamingSystems) + "taiwan-permit"};
  CHECK(patient_number({{"taiwan-permit", "01234567"}}, false, added) == "01234567");
  const auto systems = chain_person_id_systems(added);
  CHECK(read_document_number("01234567", Document::taiwan_permit, "", systems)->number ==
        "01234567");
  CHECK_FALSE(needs_birth_day("DEUC01X00T47", systems));
  CHECK(needs_birth_day("DEUC01X00T47", chain_person_id_systems()));
}

TEST_CASE("documents: a list names them in the columns beside the number") {
  const std::string_view table =
      "证件类型,监护人证件号码,姓名,国籍,证件类型,证件号码\n"
      "身份证,,甲,美国,护照,512345678\n"
      "身份证,,乙,印度,护照,Z1234567\n"
      "身份证,,丙,deu,Passport,C01X00T47\n"
      "身份证,,丁,中国,出生医学证明,t123456789\n"
      "身份证,,戊,,护照,999999198806150011\n"
      "身份证,,己,尼亚,护照,A1234567\n";
  auto list = input::ListReader::open(std::bind_front(&input::Sheet::of_bytes, table, "list"),
                                      {input::ListPurpose::enrols, {}, chain_person_id_systems()});
  std::vector<std::string> persons;
  while (const auto row = list->next().value()) persons.push_back(row->person);
  CHECK(persons == std::vector<std::string>{"USA512345678", "INDZ1234567", "DEUC01X00T47",
                                            "BIRT123456789", "999999198806150011", ""});
}

}  // namespace
}  // namespace baolian::fhir
