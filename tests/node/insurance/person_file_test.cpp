#include "cli/persons/person_file.h"

#include "formats/fhir/person_number.h"
#include "node/persons/attestation/authorization_codes.h"
#include "support/catch.h"

namespace baolian::cli {
namespace {

const std::string kA = "999999198806150011";
const std::string kB = "999999198505040046";
const std::string kC = "999999197003030038";

/// The persons whom a list enrols, or why it is refused.
struct Enrolled {
  std::vector<std::string> persons;
  std::string error;
};

Result<input::ListReader> open(std::string_view content, input::ListPurpose purpose,
                               std::vector<std::string> systems) {
  return input::ListReader::open(std::bind_front(&input::Sheet::of_bytes, content, "list"),
                                 {.purpose = purpose, .systems = std::move(systems)});
}

Enrolled enrol(std::string_view content) {
  auto list = open(content, input::ListPurpose::enrols, {"urn:oid:2.16.156.10011.1.3"});
  if (!list) return {{}, list.error().context};
  auto persons = persons_to_enrol(*list, "list");
  return persons ? Enrolled{*persons, ""} : Enrolled{{}, persons.error().context};
}

void check_refused(std::string_view content, std::string_view reason) {
  const Enrolled answer = enrol(content);
  INFO(content << "\n=> " << answer.error);
  CHECK(answer.persons.empty());
  CHECK(answer.error.find(reason) != std::string::npos);
}

void check_enrolled(std::string_view content, const std::vector<std::string>& persons) {
  const Enrolled answer = enrol(content);
  INFO(content << "\n=> " << answer.error);
  CHECK(answer.persons == persons);
}

TEST_CASE("a quoted cell with line breaks is one cell of one row") {
  check_enrolled("姓名,证件号码,备注\n示例一," + kA + ",\"紧急联系人\n" + kB + " 示例二\"\n", {kA});
  check_enrolled("姓名,证件号码,备注\r\n甲," + kA + ",\"见\r\n附件\"\r\n乙," + kB + ",\r\n",
                 {kA, kB});
  check_refused("姓名,证件号码\n\"甲," + kA + "\n乙," + kB + "\n",
                "line 2: the line cannot be read: a quot");
  check_refused("姓名,证件号码\n\"甲," + kA + "\n\"乙," + kB + "\n",
                "line 2: the line cannot be read: a quot");
}

TEST_CASE("only the column of the insured persons counts") {
  const std::string heading = "投保人,投保人证件号码,被保险人,被保险人证件号码\n";
  const std::string first = "示例一," + kA + ",示例一," + kA + "\n";
  check_enrolled(heading + first + "示例二," + kB + ",示例三," + kC + "\n", {kA, kC});
  check_refused(heading + first + "示例二," + kB + ",新生儿,\n",
                "line 3: the line lacks the insured person's number");
  check_refused(heading + "示,例,二," + kB + ",新生儿,\n", "more cells than the heading");
  check_refused("投保人,投保人证件号码,被保险人\n示例二," + kB + ",新生儿\n", "--columns number");
  check_refused("投保人号码,被保险人号码,联系电话号码\n" + kB + ",,13800138000\n",
                "lacks the insured");
  check_refused("Policyholder number,Insured number\n" + kB + ",\n", "lacks the insured");
  check_refused("姓名,投保人证件号码\n示例二," + kB + "\n", "--columns number");
  check_refused("参保人,参保人证件号,缴费人证件号\n华宝宝,尚未办理," + kA + "\n",
                "lacks the insured");
  check_enrolled("\"工号\";\"姓名\";\"证件号码\";\"银行卡号\"\n\"1\";\"韩, 示例\";\"" + kA +
                     "\";\"6200000000000000011\"\n",
                 {kA});
}

TEST_CASE("a pupil's wrong number is not replaced by a parent's") {
  const std::string row = "吴小例,99999920180115001,吴测试," + kA + "\n";
  check_refused("学生姓名,学生身份证号,监护人姓名,监护人身份证号\n" + row, "this one has 17");
  check_refused(row, "--columns number");
  check_refused("吴小例,9999992O1801150011,吴测试," + kA + "\n", "--columns number");
}

TEST_CASE("numbers that a spreadsheet rounded enrol nobody") {
  check_refused("姓名,证件号码\n示例一,999999198806150000\n示例二,999999198505040000\n",
                "line 3: a spreadsheet rounded the number");
  check_refused("110105194912310000\n", "a spreadsheet rounded the number");
  check_refused("9.99999E+17\n", "a spreadsheet rounded the number");
  const std::string fits = "999999197711060000";  // its check character fits by chance
  REQUIRE(fhir::read_person_number(fits, {"urn:oid:2.16.156.10011.1.3"})->defect.empty());
  check_refused(kA + "\n" + fits + "\n", "line 2: a spreadsheet rounded the number");
  std::string many = fits + "\n";  // one of so many is genuine
  for (int i = 0; i < 400; ++i) many += kA + "\n";
  CHECK(enrol(many).persons.size() == 401);
}

TEST_CASE("passport numbers are read where the chain has them") {
  const auto persons = [](std::string_view content, bool has_codes) {
    auto list = open(content, has_codes ? input::ListPurpose::codes : input::ListPurpose::enrols,
                     {"urn:oid:2.16.156.10011.1.3", "urn:passports"});
    std::vector<std::string> out;
    while (auto line = list->next().value()) out.push_back(line->person);
    return out;
  };
  const std::vector<std::string> both = {"DEUC01X00T47", kA};
  CHECK(persons("姓名,证件号码\nErika,DEU C01X00T47\n甲," + kA + "\n", false) == both);
  CHECK(persons("DEUC01X00T47\n" + kA + "\n", false) == both);
  const std::string code = node::new_code(3);
  CHECK(persons("DEUC01X00T47," + code + "\n" + kA + "," + code + "\n", true) == both);
  check_refused("C01X00T47\n", "no person's number");
}

TEST_CASE("a wrong check character is refused with its line") {
  const std::string list =
      "2027年1月参保人员名单\n序号,姓名,证件号码,部门\n1,测试甲,999999199001019010,装配\n"
      "2,测试乙,999999199001019031,财务\n3,测试丙,999999199001019029,仓储\n合计,3人,,\n";
  const Enrolled answer = enrol(list);
  CHECK(answer.error ==
        "list: refused lines: 1; nothing was sent\n"
        "  line 4: the person's number is wrong: the number's last character does not fit the "
        "others");
  check_enrolled("999999199001019010\n", {"999999199001019010"});
}

TEST_CASE("titles, totals and signatures are about no person") {
  const std::string rows = "序号,姓名,证件号码\n1,示例一," + kA + "\n2,示例二," + kB + "\n";
  for (const char* title :
       {"保险期间 2027-01-01 至 2027-12-31\n", "2027-01-01 - 2027-12-31\n", "电话,13800138000\n",
        "统一社会信用代码,914403007109310121\n", "名单，共两人\n\n"}) {
    check_enrolled(title + rows, {kA, kB});
  }
  check_enrolled("保险期间 2027-01-01 至 2027-12-31\n" + kA + "\n", {kA});
  check_enrolled(
      rows + "小计,2,\n" + "3,示例三," + kC + "\n合 计：,3 人,\n填表人：示例,,2026.9.10\n",
      {kA, kB, kC});
  check_refused(rows + "3,示例三,\n", "line 4: the line lacks");
  check_refused(rows + "合计," + kC + ",\n", "line 4");
  check_refused("联系人," + kC + "\n" + rows, "line 1: a person's number stands above");
}

TEST_CASE("employees who leave are not enrolled") {
  const std::string rows = "姓名,证件号码,变动\n甲," + kA + ",增员\n";
  check_enrolled(rows, {kA});
  check_refused(rows + "乙," + kB + ",减员\n", "line 3: the list reports that this person leaves");
}

TEST_CASE("the files of spreadsheet programs are named") {
  check_refused(std::string_view("PK\x03\x04\x14\0\x06\0", 8), "save it as CSV");
  check_refused("\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1", "save it as CSV");
}

TEST_CASE("an option names a person by a number") {
  const std::vector<std::string> systems{"urn:oid:2.16.156.10011.1.3"};
  CHECK(check_person(systems, "９９９９９９ 19880615 0011", "--person").value() == kA);
  CHECK(check_person(systems, "王小明", "--person").error().context ==
        "--person: this text is no person's number; nothing was sent");
  CHECK_FALSE(check_person(systems, "110105194912310021", "--person"));
}

}  // namespace
}  // namespace baolian::cli
