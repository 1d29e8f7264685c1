#include "formats/input/code_table.h"

#include <algorithm>
#include <array>
#include <random>

#include "support/catch.h"

namespace baolian::input {
namespace {

using contracts::Relation;

TEST_CASE("code table: a known map is read back from random layouts", "[input][codes]") {
  const std::vector<contracts::MapEntry> known = {
      {"A18.1+N33.0*", Relation::exact, {{"A18.1+N33.0*", "膀胱结核，未特指"}}},
      {"D38.1", Relation::ambiguous, {{"C34.9", "恶性"}, {"D14.3", "良性"}}},
      {"I10.x00", Relation::approximate, {{"O06.9", "失败"}}},
      {"R69", Relation::none, {}}};
  using Row = std::array<std::string, 4>;
  const std::array<Row, 3> headings = {
      Row{"source", "target", "target_name", "source_name"},
      Row{"国临版编码", "医保版2.0编码", "医保版2.0名称", "国临版名称"},
      Row{"医院诊断代码", "医保 诊断代码", "医保诊断名称", "序号"}};
  for (unsigned seed = 0; seed < 200; ++seed) {
    std::mt19937 random(seed);
    std::vector<Row> rows = {headings.at(random() % 3), Row(),
                             Row{"R69", seed % 2 ? "无" : "", "", ""}};
    for (const auto& entry : known) {
      for (const auto& one : entry.targets) {
        rows.insert(rows.end(), 1 + random() % 2, Row{entry.source, one.code, one.name, "1"});
      }
    }
    std::shuffle(rows.begin() + 1, rows.end(), random);
    std::array<std::size_t, 4> order = {0, 1, 2, 3};
    std::shuffle(order.begin(), order.end(), random);
    const char separator = std::string_view(",;\t")[random() % 3];
    const char* const quote = random() % 2 ? "\"" : "";
    std::string text = random() % 2 ? "\xEF\xBB\xBF疾病编码对照表\n" : "";
    for (const Row& row : rows) {
      for (const std::size_t i : order)
        text.append(quote).append(row[i]).append(quote) += separator;
      text.back() = '\n';
    }
    const auto table = read_code_table(text, "t");
    INFO(text << (table ? "" : table.error().context));
    REQUIRE(table.has_value());
    REQUIRE(table->entries == known);
  }
}

TEST_CASE("code table: a doubtful line stops it until the user leaves it out", "[input][codes]") {
  const std::string head = "source,target,target_name,附加编码,状态\nA01,A01,甲,,有效\n";
  for (const char* line :
       {",B01,乙,,有效", "B01,B01;B02,乙,,有效", "B01,B01 B02,乙,,有效", "B01-B09,B01,乙,,有效",
        "B01,B01/B02,乙,,有效", "B01,#N/A,乙,,有效", "B01,B01,,,有效", "a01,,,,有效",
        "1.1,B01,乙,,有效", "B01,B01,乙,G01*,有效", "B01,B01,乙,,停用", "B01,B01,乙,,有效,B02"}) {
    const auto table = read_code_table(head + line, "t");
    INFO(line);
    CHECK((!table && table.error().context.find("line 3") != std::string::npos));
    CHECK(read_code_table(head + line, "t", {.rows = "ignore=3"}).has_value());
  }
}

TEST_CASE("code table: named columns, and limits", "[input][codes]") {
  const TableChoices named{.columns = "source=B,target=A,target_name=C"};
  for (const char* text : {"编码1,编码2,名称\nA01,B01,甲\n", "A01,B01,甲\n"}) {
    CHECK_FALSE(read_code_table(text, "t").has_value());
    CHECK(read_code_table(text, "t", named).value().entries.at(0).source == "B01");
  }
  std::string many = "source,target,target_name\n";
  CHECK(read_code_table(many + std::string(200'001, '\n'), "t").error().code ==
        Errc::limit_exceeded);
  for (unsigned i = 0; i <= contracts::kMapEntriesMax; ++i) {
    many.append("A0").append(std::to_string(i)).append(",A01,x\n");
  }
  CHECK(read_code_table(many, "t").error().code == Errc::limit_exceeded);
}

}  // namespace
}  // namespace baolian::input
