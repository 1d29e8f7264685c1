#include "formats/input/lists/person_list.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "formats/input/workbook_writer.h"
#include "support/catch.h"

namespace baolian::input {
namespace {

using contracts::PremiumSource;
using nlohmann::json;

std::string checked(const std::string& digits) {
  int sum = 0;
  for (const char c : digits) sum = (sum + (c - '0')) * 2 % 11;
  return digits + "10X98765432"[sum];
}

const std::string kAdult = checked("99999919800105001");
const std::string kOther = checked("99999919750607002");
const std::string kChild = checked("99999920190506001");

std::uint32_t day(std::string_view text) { return static_cast<std::uint32_t>(*read_day(text)); }

ListOptions options_2027() {
  ListOptions out{.systems = {"urn:oid:2.16.156.10011.1.3", "urn:passports"},
                  .today = day("2026-12-22"),
                  .from = day("2027-01-01"),
                  .to = day("2027-12-31")};
  out.terms.classes = {{1, {"成人", "adult"}, 18, 120, 10'000},
                       {2, {"少儿", "minor"}, 0, 17, 6'000}};
  out.terms.sources = {PremiumSource::cash, PremiumSource::own_account,
                       PremiumSource::lineal_account};
  out.terms.from_day = *out.from;
  out.terms.to_day = out.to;
  return out;
}

struct Imported {
  std::string results;  ///< of each row its code, or else its result; or the error
  std::string refused;
};

Imported import_of(const std::string& file, const ListOptions& options = options_2027(),
                   const PersonList::Enrol& enrol = nullptr) {
  const auto list = PersonList::check(
      [&](const IsHeading& is_heading, const TableRules& rules) {
        return Sheet::of_bytes(file, "list", is_heading, rules);
      },
      options, [](const SheetRow&, unsigned) { return ok(); });
  if (!list) return {list.error().context, ""};
  Imported out;
  const auto outcome = list->run(enrol, [&](const ListLine& line) {
    out.results += out.results.empty() ? "" : " ";
    out.results += line.note ? code_name(line.note.code) : enum_name(line.result);
  });
  if (!outcome) return {outcome.error().context, ""};
  out.refused = outcome->refused_workbook;
  return out;
}

std::vector<Cells> rows_of(const std::string& file) {
  auto sheet = Sheet::of_bytes(file, "list", [](const Cells&) { return false; });
  REQUIRE(sheet);
  std::vector<Cells> out;
  while (const auto row = sheet->next().value()) out.push_back(row->cells);
  return out;
}

TEST_CASE("days are read in every spelling that has one meaning") {
  for (const char* text :
       {"2027-01-01", "2027/1/1", "2027.1.1", "2027年1月1日", "20270101", "46388", "46388.5",
        "2027-01-01 00:00:00", "2027-01-01T08:00", "２０２７－１－１"}) {
    INFO(text);
    CHECK(read_day(text).value() == 20'819);
  }
  CHECK(read_day("1951/7/25").value() < 0);
  CHECK(read_day("2/1/2027").error().context == kTwoMeanings);
  for (const char* text : {"", "2027", "2027-02-30", "2027-1-257", "明年", "123456789012"}) {
    CHECK_FALSE(read_day(text));
  }
  CHECK(may_mean_day("65-09-18", *read_day("1965-09-18")));
  CHECK_FALSE(may_mean_day("65-09-19", *read_day("1965-09-18")));
}

TEST_CASE("amounts are read with their signs and separators") {
  for (const char* text : {"1234.5", "1,234.50", "¥1234.50", "1 234,50", "1.234,5", "1234.50元"}) {
    INFO(text);
    CHECK(read_amount(text, 2).value() == 123'450);
  }
  for (const char* text : {"", "-1", "12,34,5", "1.234", "免费"}) CHECK_FALSE(read_amount(text, 2));
}

TEST_CASE("a bad line refuses only itself") {
  const auto result = [](const std::string& heading, const std::string& row) {
    ListOptions options = options_2027();
    options.choices.rows = "use=3";
    const std::string results =
        import_of(heading + "\n" + row + "\n某," + checked("99999919660101003") + "\n", options)
            .results;
    INFO(results);
    REQUIRE((results.starts_with("row ") && results.ends_with(" insured")));
    return results.substr(4, results.size() - 12);
  };
  CHECK(result("姓名,身份证号", "\"甲," + kAdult) == "unreadable");
  CHECK(result("姓名,身份证号", "甲,尚未办理") == "no_number");
  CHECK(result("姓名,身份证号", "甲," + kAdult.substr(0, 17) + "X") == "wrong_number");
  CHECK(result("姓名,身份证号", "甲,9.99999E+17") == "rounded");
  CHECK(result("姓名,身份证号", "小计,1") == "row");
  CHECK(result("姓名,身份证号,序号", ",,7") == "row");
  CHECK(result("姓名,身份证号,出生日期", "甲," + kAdult + ",1980-05-01") == "wrong_birth");
  CHECK(result("姓名,身份证号,保费", "甲," + kAdult + ",100元") == "insured");
  CHECK(result("姓名,身份证号,保费", "甲," + kAdult + ",60") == "wrong_amount");
  CHECK(result("姓名,身份证号,版本", "甲," + kAdult + ",少儿") == "wrong_class");
  CHECK(result("姓名,身份证号,版本", "甲," + kAdult + ",老年") == "unknown_class");
  CHECK(result("姓名,身份证号,生效日期", "甲," + kAdult + ",2/1/2027") == "two_meanings");
  CHECK(result("姓名,身份证号,生效日期", "甲," + kAdult + ",2026-12-31") == "outside_product");
  CHECK(result("姓名,身份证号,增减", "甲," + kAdult + ",减") == "leaves");
  CHECK(result("姓名,身份证号", "甲,DEU C01X00T47") == "class_needed");
  CHECK(result("姓名,身份证号,出生日期", "甲,DEU C01X00T47,1964-08-12") == "insured");
  CHECK(result("姓名,身份证号,缴费方式", "甲," + kAdult + ",家庭共济") == "wrong_payer");
  const std::string school = "学生姓名,学生身份证号,学生家长身份证号";
  CHECK(result(school, "丙," + kChild + "," + kAdult) == "insured");
  CHECK(result(school, "丙," + kChild + ",无") == "needs_guardian");
  CHECK(result(school, "丙," + kChild + "," + kChild) == "wrong_guardian");
  CHECK(result(school, "丙,," + kAdult) == "no_number");
  CHECK(result(school, "丙,丁," + kChild + "," + kAdult) == "shifted");
}

TEST_CASE("a person counts once, and a number with two names not at all") {
  const std::string heading = "姓名,身份证号,保费\n";
  CHECK(import_of(heading + "甲," + kAdult + "\n乙," + kOther + "\n甲 ," + kAdult).results ==
        "row insured insured repeated");
  CHECK(import_of(heading + "甲," + kAdult + "\n," + kAdult + "\n乙," + kAdult).results ==
        "row two_names two_names two_names");
  CHECK(import_of(heading + "甲," + kAdult + ",1\n甲," + kAdult + ",100").results ==
        "row wrong_amount insured");
}

TEST_CASE("numbers that end in 000 are refused if more than one in a hundred do") {
  std::string list = "999999197711060000\n";  // its check character fits
  for (int i = 1; i < 99; ++i)
    list += checked(fmt::format("99999919800105{:03}", 10 * i + 1)) + "\n";
  CHECK(import_of(list).results.starts_with("ends_in_zeros insured"));
  CHECK(import_of(list + kOther).results.starts_with("insured insured"));
}

TEST_CASE("no column is guessed") {
  const std::string list = "名单\n甲列,乙列,丙列\n某," + kOther + "," + kAdult + "\n";
  CHECK(import_of(list).results.find("--columns") != std::string::npos);
  CHECK(import_of("姓名,监护人证件号\n丙," + kAdult).results.find("--columns") !=
        std::string::npos);
  ListOptions options = options_2027();
  options.choices.columns = "number=c, name=A, ignore=B";
  CHECK(import_of(list, options).results == "row row insured");
  options.choices.columns = "id=C";
  CHECK(import_of(list, options).results.starts_with("name columns as in"));
  CHECK(import_of("").results == "the list names no person");
}

TEST_CASE("a day of change is the first day, unless the user says otherwise") {
  const auto result = [](const std::string& title, const std::string& columns) {
    ListOptions options = options_2027();
    options.choices.columns = columns;
    return import_of("身份证号," + title + "\n" + kAdult + ",2028-06-01\n", options).results;
  };
  CHECK(result("参保日期", "from=B") == "row outside_product");
  CHECK(result("变动日期", "") == "row outside_product");
  CHECK(result("变动日期", "from=-") == "row insured");
}

TEST_CASE("a line that a title refused stays refused in the workbook of refused lines") {
  const Imported first = import_of("减员名单\n姓名,身份证号\n甲," + kAdult);
  CHECK(first.results == "row row contrary_title");
  CHECK(import_of(first.refused).results == "row contrary_title");
}

TEST_CASE("refused lines come back as a workbook that can be imported") {
  const Imported first =
      import_of("姓名,身份证号,保费\n甲," + kAdult + "\n@乙()," + kOther + ",1\n");
  std::vector<Cells> rows = rows_of(first.refused);
  REQUIRE(rows.size() == 2);
  CHECK(rows[0] == Cells{"姓名", "身份证号", "保费", "行号", "原因", "reason"});
  CHECK(Cells(rows[1].begin(), rows[1].begin() + 4) == Cells{"@乙()", kOther, "1", "3"});
  CHECK(rows_of(import_of(first.refused).refused)[0] == rows[0]);
  rows[1][2] = "100";
  const auto corrected = make_workbook(rows[0], [&](const AddRow& add) {
    add(rows[1]);
    return ok();
  });
  CHECK(import_of(corrected.value()).results == "row insured");
  CHECK(import_of(first.refused.substr(0, first.refused.size() / 2)).results.find("damaged") !=
        std::string::npos);
}

TEST_CASE("several parts are under way, unless they debit one account") {
  std::string file = "身份证号,缴费方式,缴费人证件号\n";
  for (int i = 0; i < 3'002; ++i) {
    file += checked(fmt::format("999999{}{}", 19600101 + i / 500, 101 + i % 500));
    file += i == 2'999 || i == 3'000 ? ",家庭共济," + kAdult + "\n" : ",现金\n";
    if (i == 999) file += "123,现金\n";
  }
  const auto list =
      PersonList::check(std::bind_front(&Sheet::of_bytes, std::string_view(file), "list"),
                        options_2027(), [](const SheetRow&, unsigned) { return ok(); });
  REQUIRE(list);
  std::string steps;
  json answer = json::parse(R"({"refused": [{"line": 2, "code": "ended"}], "skipped": []})");
  answer["lines"] = std::vector<json>(999, json::object({{"state", "confirmed"}}));
  const auto receive = [&]() -> Result<json> {
    steps += 'r';
    return answer;
  };
  std::size_t shown = 0;
  std::vector<std::size_t> refused;
  const auto show = [&](const ListLine& line) {
    REQUIRE(line.row.line == ++shown);
    if (line.result == LineResult::refused) refused.push_back(shown);
  };
  REQUIRE(list->run_with(
      {[&](const json&) { steps += 's'; }, receive, [] { return std::size_t{2}; }}, show));
  CHECK(steps == "ssrsrrsr");
  CHECK(refused == std::vector<std::size_t>{3, 1'002, 1'004, 2'004, 3'004});
}

TEST_CASE("the node's answer is told line by line") {
  const std::string list = "姓名,身份证号,缴费方式,缴费人证件号\n甲," + kAdult + ",现金\n无,\n乙," +
                           kOther + ",现金\n丙," + kChild + ",家庭共济," + kAdult + "\n";
  json answer = json::parse(R"({"refused": [{"line": 2, "code": "ended"}], "skipped": [1],
                                "lines": [{"state": "confirmed"}]})");
  const auto enrol = [&](const json& lines) -> Result<json> {
    CHECK(lines.size() == 3);
    CHECK(lines[2]["premium_source"] == "lineal_account");
    CHECK(lines[2]["class"] == "2");
    return answer;
  };
  CHECK(import_of(list, options_2027(), enrol).results ==
        "row already no_number ended needs_guardian");
  answer["skipped"] = {4};
  CHECK(import_of(list, options_2027(), enrol).results.find("does not fit") != std::string::npos);
}

}  // namespace
}  // namespace baolian::input
