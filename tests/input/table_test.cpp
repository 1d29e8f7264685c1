#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <random>

#include "formats/input/lists/list_frame.h"
#include "formats/input/lists/person_list.h"
#include "formats/input/workbook_writer.h"
#include "input/test_workbook.h"
#include "support/catch.h"

namespace baolian::input {
namespace {

std::string person(std::size_t serial) {
  const std::string digits = fmt::format("99999919800105{:03}", serial);
  int sum = 0;
  for (const char c : digits) sum = (sum + (c - '0')) * 2 % 11;
  return digits + "10X98765432"[sum];
}

/// "#1" stands for the number of the first person.
std::string with_persons(std::string text) {
  for (std::size_t i = 1; i < 5; ++i) replace_all(text, fmt::format("#{}", i), person(i));
  return text;
}

/// Of lines with commas. "!" before a line hides it, "~" strikes a cell out, "<" begins its XML.
std::string sheet_xml(const std::string& text, const Cells& merged = {}) {
  std::string out;
  for (const std::string& line : split_row(with_persons(text), "\n").cells) {
    const bool is_hidden = line.starts_with('!');
    out += is_hidden ? "<row hidden='1'>" : "<row>";
    for (const std::string& cell : split_row(line.substr(is_hidden ? 1 : 0), ",").cells) {
      const std::size_t style = cell.starts_with('~') ? 1 : 0;
      out += cell.starts_with('<') ? cell
                                   : fmt::format("<c t='inlineStr' s='{}'><is><t>{}</t></is></c>",
                                                 style, cell.substr(style));
    }
    out += "</row>";
  }
  for (const std::string& range : merged) out += fmt::format("<mergeCell ref='{}'/>", range);
  return out;
}

std::string book(const std::string& text, const Cells& merged = {}) {
  return workbook_of({{sheet_xml(text, merged)}});
}

struct Reading {
  std::string insured{};  ///< the persons' serial numbers, with "+days" if cover begins later
  std::string said{};     ///< the error, or the reasons and what is left out
};

Reading import_list(const std::string& content, const TableChoices& choices = {}) {
  constexpr std::uint32_t kNewYear = 20'819;  // 2027
  const std::string file = content.starts_with("PK") ? content : with_persons(content);
  ListOptions options{.systems = {"urn:oid:2.16.156.10011.1.3"},
                      .today = kNewYear,
                      .from = kNewYear,
                      .to = kNewYear + 364,
                      .choices = choices};
  options.terms.sources = {contracts::PremiumSource::cash};
  options.terms.classes = std::vector(2, options.terms.classes.front());
  options.terms.classes[1].id = 2;
  options.terms.classes[1].name.zh = "津贴";
  options.premium_class = std::to_string(options.terms.classes[0].id);
  options.terms.to_day = options.to;
  const auto list =
      PersonList::check(std::bind_front(&Sheet::of_bytes, std::string_view(file), "list"), options,
                        [](const SheetRow&, unsigned) { return ok(); });
  if (!list) return {"stops", list.error().context};
  Reading out{.said = list->notes().summary()};
  const auto show = [&](const ListLine& line) {
    out.said += line.note.reason();
    if (!line.is_to_enrol()) return;
    out.insured +=
        fmt::format("{}{}", out.insured.empty() ? "" : " ", std::stoi(line.person.substr(14, 3)));
    if (line.from_day != kNewYear) out.insured += fmt::format("+{}", line.from_day - kNewYear);
  };
  REQUIRE(list->run(nullptr, show));
  return out;
}

void expect(const Reading& reading, const std::string& insured, std::string_view said = "") {
  INFO(reading.said << "\nwanted: " << said);
  CHECK(reading.insured == insured);
  CHECK(has_any(reading.said, {said}));
}

/// Of a table whose first two columns are a person and an amount: its rows, or the error.
std::string rows_or_error(const std::string& file, const TableRules& rules = {}) {
  auto sheet = Sheet::of_bytes(
      file, "table", [](const Cells& cells) { return !cells.empty() && cells[0] == "号"; }, rules);
  if (!sheet) return sheet.error().context;
  sheet->use("person", {0}, Holds::person);
  sheet->use("total", {1}, Holds::amount);
  for (std::string out;;) {
    const auto next = sheet->next_data();
    if (!next) return next.error().context;
    const std::optional<SheetRow>& row = *next;
    if (!row) return out;
    out += row->fault.empty() ? fmt::format("{};", fmt::join(row->cells, ",")) : "fault;";
  }
}

TEST_CASE("tables: particulars agree with their row") {
  for (const char* list :
       {"员工姓名,员工身份证号,被保险人姓名\n张三,#1,张小明",
        "户名,身份证号,被保险人姓名\n张三,#1,张小明", "学生姓名,家长姓名,身份证号\n张小明,张三,#1",
        "姓名,身份证号,配偶姓名,配偶身份证号\n张三,#1,李四,#2"}) {
    expect(import_list(list), "stops", "a further person");
  }
  expect(import_list("姓名,身份证号,家长姓名,家长签字\n张明,#1,张三,张明"), "stops",
         "another signer");
  expect(import_list("姓名,身份证号,年龄\n张三,#1,8"), "stops", "年龄");
  expect(import_list("姓名,身份证号,入职日期\n张三,#1,2027-03-01"), "stops", "入职日期");
  for (const char* list : {"员工姓名,被保险人姓名,被保险人身份证号\n张三,张小明,#1",
                           "员工姓名,员工身份证号,被保险人姓名\n张三,#1,张三",
                           "姓名,身份证号,家长姓名,家长签字\n张明,#1,张三,张三",
                           "姓名,身份证号,年龄,入职日期\n张三,#1,47,2020-03-01"}) {
    expect(import_list(list), "1");
  }
}

TEST_CASE("tables: the file's name and its reasons agree with an end") {
  const auto ends = [](const std::string& name, const std::string& reason, bool is_death) {
    LineAction action = LineAction::on(LineAction::Kind::ends, 20'819);
    action.is_death = is_death;
    const std::string file = with_persons("身份证号,减员原因\n#1," + reason);
    const auto open =
        with_totals(std::bind_front(&Sheet::of_bytes, std::string_view(file), name), action.kind);
    Sheet sheet = open([](const Cells&) { return true; }, list_rules({}, action.kind)).value();
    sheet.notes().use(0, "number");
    look_at_unread(sheet.notes(), 2, {person(1), reason}, action);
    return sheet.notes().check().has_value();
  };
  CHECK(ends("增员/减员名单.csv", "离职", false));
  CHECK(ends("list.csv", "死亡", true));
  CHECK_FALSE(ends("增员名单.csv", "离职", false));
  CHECK_FALSE(ends("死亡人员.csv", "停保", false));
  CHECK_FALSE(ends("list.csv", "死亡", false));
  CHECK_FALSE(ends("list.csv", "离职", true));
}

TEST_CASE("tables: a file's name is judged like a title") {
  using enum LineAction::Kind;
  const auto accepts = [](LineAction::Kind kind, const std::string& name) {
    const std::string file = with_persons("身份证号\n#1");
    const auto open =
        with_totals(std::bind_front(&Sheet::of_bytes, std::string_view(file), name), kind);
    Sheet sheet = open([](const Cells&) { return true; }, list_rules({}, kind)).value();
    sheet.notes().use(0, "number");
    look_at_unread(sheet.notes(), 2, {person(1)}, LineAction::on(kind, 20'819));
    return sheet.notes().check().has_value();
  };
  CHECK_FALSE(accepts(consents, "未回复人员.csv"));
  CHECK_FALSE(accepts(consents, "待签字名单.xlsx"));
  CHECK_FALSE(accepts(takes_premium, "催缴名单.csv"));
  CHECK_FALSE(accepts(takes_premium, "代扣送盘.xlsx"));
  CHECK_FALSE(accepts(insures, "2025年参保名单.xlsx"));
  CHECK_FALSE(accepts(takes_premium, "unpaid.csv"));
  CHECK_FALSE(accepts(consents, "NotSigned_12.xlsx"));
  CHECK_FALSE(accepts(insures, "HR-LEAVERS.csv"));
  CHECK_FALSE(accepts(ends, "new hires.csv"));
  for (const char* name : {"refused.csv", "opt-out.csv", "bu_tong_yi.csv", "lizhi_2026.csv"})
    CHECK_FALSE(accepts(consents, name));
  CHECK(accepts(insures, "list.csv.refused.xlsx"));
  CHECK(accepts(voids, "unpaid.csv"));
  CHECK(accepts(consents, "notice-0417.csv"));
  CHECK(accepts(insures, "某公司2027年参保名单（最终版） - 副本 (2).xlsx"));
  CHECK(accepts(takes_premium, "代扣成功明细_导出20261230.csv"));
  for (const char* name : {"名单.csv", "工作簿1.xlsx", "新建 Microsoft Excel 工作表.xlsx"})
    CHECK(accepts(consents, name));
}

TEST_CASE("tables: a column is used only if all words of its heading are known") {
  for (const std::string title : {"岗位生效日期", "工资变动日期", "试用期终止日期", "申请离职日期",
                                  "补贴金额", "工资档次", "岗位变动", "工资支付方式"})
    expect(import_list("身份证号," + title + "\n#1,2027-01-02"), "stops", "an unknown heading");
  const std::string list = "身份证号,岗位生效日期\n#1,2027-01-02";
  expect(import_list(list, {.rows = "unread=ignore"}), "stops", "from=B");
  expect(import_list(list, {.columns = "from=B"}), "1+1");
  expect(import_list(list, {.columns = "ignore=B"}), "1");
  expect(import_list("身份证号,*保险生效日期（必填）\n#1,2027-01-02"), "1+1");
}

TEST_CASE("tables: a row that does not say yes does not count as yes") {
  for (const Cells& one : std::vector<Cells>{{"是否同意授权", "是", "否"},
                                             {"是否参加", "1", "0"},
                                             {"是否参保", "TRUE", "FALSE"},
                                             {"交易状态", "成功", "失败"},
                                             {"交易状态", "成功", "处理中"},
                                             {"审核结果", "通过", "不通过"},
                                             {"是否同意", "是", ""},
                                             {"勾选", "√", ""},
                                             {"是否作废", "否", "是"},
                                             {"保费支付状态", "已支付", "未支付"},
                                             {"status", "OK", "E51"}}) {
    const std::string list = fmt::format("身份证号,{}\n#1,{}\n#2,{}\n", one[0], one[1], one[2]);
    INFO(list);
    expect(import_list(list), "stops", "--rows B=" + one[1]);
    expect(import_list(list, {.rows = "B=" + one[1]}), "1", "line 3 (by column B)");
    expect(import_list(list, {.columns = "ignore=B"}), "1 2", "left out: B");
  }
  expect(import_list("身份证号,备注\n#1,\n#2,已撤回"), "stops",
         "column B 备注 has a status in line 3");
  expect(import_list(book("身份证号,是否参保\n#1,<c t='b'><v>0</v></c>")), "stops", "column B");
  expect(import_list("身份证号,婚姻状态,是否党员,状态,是否离职,审核意见\n#1,已婚,否,在职,否\n#2,"
                     "未婚,是,退休,"),
         "1 2");
}

TEST_CASE("tables: what a status means depends on the command") {
  using Kind = LineAction::Kind;
  const auto passes = [](Kind kind, const std::string& title, const std::string& cell) {
    TableNotes notes;
    notes.set_titles({title});
    look_at_unread(notes, 2, {cell}, {kind});
    return notes.check().has_value();
  };
  CHECK(passes(Kind::takes_premium, "实扣金额", "260.00"));
  for (const char* amount : {"0.00", "-260.00", "(260.00)", ""})
    CHECK_FALSE(passes(Kind::takes_premium, "实扣金额", amount));
  CHECK(passes(Kind::voids, "交易状态", "失败"));
  CHECK_FALSE(passes(Kind::voids, "交易状态", "成功"));
  CHECK(passes(Kind::ends, "状态", "离职"));
  CHECK_FALSE(passes(Kind::ends, "状态", "正常"));
  CHECK_FALSE(passes(Kind::ends, "状态", "离职已撤回"));
  CHECK_FALSE(passes(Kind::ends, "审核结果", "不通过"));
  CHECK(passes(Kind::takes, "同意日期", "2026-11-30"));
}

/// Why a command stops for a list on 2027-01-01; empty if it does not.
std::string stop_of(LineAction::Kind kind, const std::string& text,
                    const TableChoices& choices = {}) {
  const std::string file = text.starts_with("PK") ? text : with_persons(text);
  const auto is_heading = [](const Cells& cells) { return !cells.empty() && cells[0] == "号"; };
  const OpenList open = std::bind_front(&Sheet::of_bytes, std::string_view(file), "list");
  auto sheet = with_totals(open, kind)(is_heading, list_rules(choices, kind));
  REQUIRE(sheet);
  sheet->use("number", {0});
  if (kind == LineAction::Kind::sets_sums) sheet->use("amount", {1}, Holds::amount);
  while (true) {
    const auto next = sheet->next();
    if (!next) return next.error().context;
    const std::optional<SheetRow>& row = *next;
    if (!row) return "";
    if (!row->is_data || is_about_list(row->cells)) continue;
    if (kind == LineAction::Kind::takes_premium)
      paid_in_line(sheet->notes(), row->line, row->cells, 2);
    look_at_unread(sheet->notes(), row->line, row->cells, LineAction::on(kind, 20'819));
  }
}

TEST_CASE("tables: where a row grants or ends something, the unknown stops") {
  using enum LineAction::Kind;
  const auto stops = [](LineAction::Kind kind, const std::string& text, const std::string& why) {
    INFO(text);
    CHECK_THAT(stop_of(kind, text), Catch::Contains(why));
  };
  for (const char* text :
       {"号,签名\n#1,拒签", "号,本人签字\n#1,", "号,授权截止日期\n#1,2026-06-30",
        "号,保险公司\n#1,某人寿", "号,保险公司名称\n#1,某公司", "号,其他\n#1,再想想"})
    stops(consents, text, "column B");
  for (const char* note : {"注：李四已撤回授权", "注：,李四除外", "李四还要再想想"})
    stops(consents, fmt::format("号,姓名\n#1,李四\n{}", note), "line 3: a note");
  for (const char* title : {"续保人员名单", "在职员工花名册", "参保人员名单", "催缴名单",
                            "待扣款清单", "某公司春游名单"}) {
    for (const auto kind : {ends, takes_premium}) {
      const std::string list = fmt::format("{}\n号,姓名\n#1,甲", title);
      stops(kind, list, fmt::format("line 1: a note that may matter: “{}”", title));
      CHECK(stop_of(kind, list, {.rows = "use=1"}).empty());
    }
  }
  stops(ends, "员工花名册\n号,姓名\n#1,甲", "line 1: a note");
  stops(ends, "号,备注\n#1,继续参保", "column B 备注");
  stops(takes_premium, "号,备注\n#1,账户冻结", "column B 备注");
  stops(takes_premium, "号,应缴金额,实缴金额\n#1,260,260\n#2,260,26", "line 3: its amounts differ");
  stops(takes_premium, "号,扣款日期\n#1,2027-02-01", "a day");
  stops(sets_sums, "号,额,单位\n#1,2,万元", "another unit in column C");
  stops(sets_sums, "号,额\n#1,2\n注：以上金额以万元计", "line 3: another unit");
  stops(sets_sums, "号,额,年度\n#1,2,2025", "column C 年度");
}

TEST_CASE("tables: ordinary lists need no option") {
  using enum LineAction::Kind;
  const auto passes = [](LineAction::Kind kind, const std::string& text) {
    INFO(stop_of(kind, text));
    CHECK(stop_of(kind, text).empty());
  };
  passes(consents,
         "某市2027年同意授权人员名单\n号,姓名,签名,签署日期,授权截止日期\n#1,甲,甲,2026-12-01,2029-"
         "12-31");
  passes(takes_premium,
         "某银行代扣成功清单\n号,账号,金额,交易日期,交易状态,摘要\n#1,62**1,260.00,2026-12-30,"
         "交易成功,代扣保费");
  passes(ends,
         "某公司1月减员名单\n单位：某公司（盖章）\n号,部门,离职原因,备注\n#1,装配,回乡,"
         "已离职\n填表人：某某");
  passes(consents, "2027年度某某惠民保参保人员名册（某社区）\n号,备注\n#1,儿童");
  passes(
      takes_premium,
      "某银行批量代扣成功明细\n币种：人民币\n号,交易金额\n#1,260\n#2,260\n总笔数：2,总金额：520");
  passes(
      takes_premium,
      "保费收缴登记表\n号,金额,缴费方式,收款人,电话,收据号\n#1,260,现金,王五,1,01\n小计1人,260\n#2,"
      "260,微信,王五,,02\n小计1人,260\n合计2人,520");
  passes(consents,
         "医保数据查询授权同意人员名单\n号,姓名\n#1,张 三\n#2,阿依古丽·买买提\n#3,李四（大）");
  passes(sets_sums, "期初累计赔付情况表\n单位：元\n号,已赔付\n#1,28\n合计,28");
  expect(import_list("姓名,身份证号\n甲,#1\n以下空白\n注：本表一式两份，单位和保险公司各留一份。"),
         "1");
  passes(sets_sums, "号,额,单位,姓名\n#1,2,某厂,甲\n注：金额单位为元");
}

TEST_CASE("tables: the usual codes of banks and insurers need no option") {
  using enum LineAction::Kind;
  const std::string paid = "号,姓名,交易金额,返回码,借贷标志\n#1,王志超,260,0000,贷\n#2,江离,260,";
  CHECK(stop_of(takes_premium, paid + "00,贷").empty());
  for (const char* rest : {"0051,贷", ",贷", "0000,借", "0000,"})
    CHECK_THAT(stop_of(takes_premium, paid + rest), Catch::Contains("line 3"));
  CHECK_FALSE(stop_of(voids, "号,返回码\n#1,0000").empty());
  expect(import_list("身份证号,职业类别\n#1,1类\n#2,二类\n#3,3"), "1 2 3");
  expect(import_list("身份证号,职业类别\n#1,拒保"), "stops", "column B");
}

TEST_CASE("tables: a cell that decides is known as a whole") {
  for (const char* text : {"不减", "暂不减员", "取消减员", "取消增员", "拟增员"})
    CHECK(listed_change(text) == ListedChange::unknown);
  CHECK(listed_change("减员（已离职）") == ListedChange::leaves);
  for (const char* way : {"医保代扣", "未缴", "儿子医保卡", "现金未交"})
    expect(import_list(fmt::format("身份证号,缴费方式\n#1,现金\n#2,{}", way)), "1", "write 现金");
}

TEST_CASE("tables: the last character of a name is a remark if its row shows that") {
  const auto stop = [](const std::string& cells) {
    return stop_of(LineAction::Kind::insures, "号,姓名,户名\n#1," + cells);
  };
  for (const char* cells : {"王五满,王五", "王五付,王 五", "王五 超,"})
    CHECK_THAT(stop(cells), Catch::Contains("column B"));
  for (const char* cells : {"王志超,王志超", "王志超,王五", "王 志 超,", "王 超,"})
    CHECK(stop(cells).empty());
}

TEST_CASE("tables: remarks, gaps, totals and periods stop") {
  using enum LineAction::Kind;
  const auto stops = [](LineAction::Kind kind, const std::string& text, const std::string& why) {
    INFO(text);
    CHECK_THAT(stop_of(kind, text), Catch::Contains(why));
  };
  for (const char* name : {"李四（不同意）", "李四（未交）", "李四暂不减", "李四 调走", "王五离",
                           "李四免", "李四殁2", "欧阳明休", "古丽·买买提缺"}) {
    for (const auto kind : {consents, takes_premium, ends})
      stops(kind, fmt::format("号,姓名\n#1,{}", name), "column B");
  }
  stops(consents, "号,签字日期\n#1,2026.12.1\n#2,", "an empty cell in line 3");
  stops(consents, "#1,甲\n#2,乙,同意", "column C");
  stops(takes_premium, "号,收据号\n#1,001\n#2,", "an empty cell");
  stops(ends, "号,离职原因\n#1,辞职\n#2,", "an empty cell");
  stops(ends, "号,状态\n#1,暂不减员", "a status");
  stops(takes_premium, "号,缴费方式\n#1,暂欠", "column B");
  stops(takes_premium, "号,应缴金额\n#1,260", "only what is due");
  for (const char* total : {"合计：成功1笔 失败1笔", "未缴小计,1人", "合计,2人"})
    stops(takes_premium, fmt::format("号,姓名\n#1,甲\n{}", total), "--rows use=3");
  stops(sets_sums, "号,已赔付\n#1,28\n合计,90", "a total");
  stops(takes_premium, "2025年度保费代扣成功清单\n号\n#1", "line 1: a period");
  stops(sets_sums, "2025年度期初余额\n号\n#1", "line 1: a period");
  for (const char* text : {"3月减员名单\n号\n#1", "留任\n号\n#1"})
    stops(ends, text, "--rows use=1");
  stops(ends, workbook_of({{sheet_xml("号\n#1"), "name='留任'"}}), "sheet “留任”");
  stops(sets_sums, workbook_of({{sheet_xml("号\n#1"), "name='万元'"}}), "sheet “万元”");
  for (const char* rest :
       {"姓名\n#1,李四（已离职）", "是否个账支付\n#1,是", "备注\n#1,个人账户支付", "备注\n#1,已故",
        "备注\n#1,已调走", "份数\n#1,0"})
    expect(import_list(fmt::format("身份证号,{}", rest)), "stops", "column B");
  const std::string counted = "身份证号,姓名\n#1,甲\n合计,3人";
  expect(import_list(counted), "stops", "a total");
  expect(import_list(counted, {.rows = "ignore=3"}), "1");
}

TEST_CASE("tables: an unknown text is shown wherever it stands, and one answer serves") {
  using enum LineAction::Kind;
  for (const char* words : {"另有安排", "去了外地", "明年再议"}) {
    for (std::string list :
         {"@\n号,姓名\n#1,甲", "单位：某厂,@\n号,姓名\n#1,甲", "填表人：王五 @\n号,姓名\n#1,甲",
          "填表说明：@的请填写\n号,姓名\n#1,甲", "号,姓名\n#1,李四@", "号,电话\n#1,@",
          "号,部门\n#1,@", "号,性别\n#1,@", "号,姓名\n#1,甲,@", "号,@\n#1,是", "号,@姓名\n#1,甲",
          "号,姓名\n#1,甲\n,@\n#2,乙", "号,姓名\n#1,甲\n合计,1人,@", "号,备注\n#1,其一\n#2,@"}) {
      replace_all(list, "@", words);
      INFO(list);
      for (const auto kind : {takes, consents, takes_premium, ends, voids}) {
        CHECK_THAT(stop_of(kind, list), Catch::Contains(words));
        CHECK(stop_of(kind, list, {.rows = "unread=ignore"}).empty());
      }
      replace_all(list, "号,", "身份证号,");
      expect(import_list(list), "stops", words);
      CHECK(import_list(list, {.rows = "unread=ignore"}).insured.starts_with("1"));
    }
  }
  expect(import_list("身份证号,是否参加\n#1,否", {.rows = "unread=ignore"}), "stops", "a status");
  expect(import_list("身份证号,备注\n#1,换成#2"), "stops", "换成99999919*********");
  const std::string sheets =
      workbook_of({{sheet_xml("身份证号\n#1")}, {sheet_xml("甲明年再议"), "name='附言'"}});
  expect(import_list(sheets), "stops", "sheet 2 附言");
  expect(import_list(sheets, {.rows = "sheet=use"}), "1");
}

TEST_CASE("tables: a list states the fact, is of this period and is whole") {
  using enum LineAction::Kind;
  const auto asks = [](LineAction::Kind kind, std::string list, const char* bad, const char* good) {
    INFO(list);
    std::string other = list;
    replace_all(list, "@", bad);
    replace_all(other, "@", good);
    CHECK_FALSE(stop_of(kind, list).empty());
    CHECK_THAT(stop_of(kind, other), Catch::Equals(""));
  };
  asks(takes_premium, "代扣保费@名单\n号\n#1", "", "成功");
  asks(takes_premium, "号,@金额\n#1,260", "代扣", "实扣");
  asks(takes_premium, "号,缴费方式\n#1,@", "", "现金");
  asks(takes_premium, "号,缴费日期\n#1,@-12-20", "2025", "2026");
  asks(takes_premium, "号,代扣状态\n#1,@", "已授权", "成功");
  asks(ends, "@\n号\n#1", "全部", "财务部");
  asks(consents, "号,签字日期\n#1,@.12.1", "2021", "2026");
  asks(consents, "@年同意授权名单\n号\n#1", "2021", "2027");
  asks(ends, "@减员名单\n号\n#1", "三月", "1月");
  asks(ends, "@减员名单\n号\n#1", "202601", "202701");
  asks(ends, "号,离职原因\n#1,@", "内部换岗", "辞职");
  asks(insures, "号,姓名\n#1,李四@", "调走", "");
  asks(insures, "参保名单（共@人）\n号\n#1\n#2", "3", "2");
  asks(insures, "号,序号\n#1,1\n#2,@", "3", "2");
  asks(insures, "号,姓名,保费\n#1,甲,100\n合计,,@", "200", "100");
  asks(insures, "号,姓名\n#1,甲\n合计,@", "2", "1");
  expect(import_list("身份证号,缴费方式\n#1,现金\n#2,"), "stops", "line 3: an empty cell");
  expect(import_list("身份证号,姓名\n#1,甲\n保险期间 2027-01-01 至 2027-06-30"), "stops",
         "a period");
  expect(import_list("保险期间 2027-01-01 至 2027-12-31\n身份证号,姓名\n#1,甲"), "1");
}

TEST_CASE("tables: an import heeds notes and plans") {
  CHECK_FALSE(
      has_any(import_list("姓名,身份证号\n甲,#1\n负责人：王五,经办人：赵六").said, {"lacks"}));
  const std::string noted = "参保名单\n姓名,身份证号\n李四,#1\n注：李四已离职，不参保";
  expect(import_list(noted), "stops", "line 4: a note");
  expect(import_list(noted, {.rows = "use=4"}), "1", "above the heading 参保名单");
  expect(import_list("姓名,身份证号\n甲,#1\n二、减员\n注：减员请另表填写"), "stops",
         "line 4: a note");
  for (const char* text : {"身份证号,保障计划\n#1,乙", "身份证号,所选\n#1,津贴"})
    expect(import_list(text), "stops", "--columns class=B");
  expect(import_list("身份证号,保障计划\n#1,津贴", {.columns = "class=B"}), "1");
}

TEST_CASE("tables: a merged cell counts for all its rows") {
  const std::string list = "增减,身份证号\n增员,#1\n减员,#2\n,#3";
  expect(import_list(book(list, {"A3:A4"})), "1");
  expect(import_list(list), "stops", "line 4: no change below");
  expect(import_list(list, {.rows = "use=4"}), "1 3");
  expect(import_list("增减,身份证号\n,#1\n减员,#2\n,#3"), "1 3");
}

TEST_CASE("tables: hidden and struck-out rows wait for a choice") {
  const std::string file = book("姓名,身份证号\n甲,#1\n!乙,#2\n~丙,#3");
  expect(import_list(file), "stops", "line 3: hidden");
  expect(import_list(file, {.rows = "hidden=use"}), "stops", "line 4: struck out");
  expect(import_list(file, {.rows = "hidden=use，struck=ignore"}), "1 2", "line 4 (struck out)");
  expect(import_list(file, {.rows = "hidden=no"}), "stops", "choose rows as in");
  expect(import_list(workbook_of({{sheet_xml("姓名,身份证号\n<c t='s'><v>0</v></c>,#1")}},
                                 "<si><r><rPr><strike/></rPr><t>甲</t></r></si>")),
         "stops", "struck out");
}

TEST_CASE("tables: a title can change what the rows below it mean") {
  const std::string list =
      "一、增员\n姓名,身份证号\n甲,#1\n二、减员\n姓名,身份证号\n乙,#2\n（一）装配车间\n丙,#3";
  expect(import_list(list), "stops", "lines 6, 8: below the title in line 4 (--rows ignore=6-8");
  expect(import_list(list, {.rows = "ignore=6-8"}), "1");
  expect(import_list(list, {.rows = "use=4"}), "1 2 3");
  for (const char* text : {"减员名单\n姓名,身份证号\n甲,#1", "减员名单\n#1",
                           "序号,姓名,身份证号,部门\n减员,,,装配\n1,甲,#1", "#1\n以下待定\n#2",
                           "序号,姓名,身份证号\n1,甲,#1\n津贴版\n2,乙,#2"}) {
    expect(import_list(text), "stops", "below the title");
  }
  expect(import_list("序号,身份证号\n示例,#1\n1,#2"), "stops", "line 2: an example");
  expect(import_list("身份证号,家长证件号\n#1,#2\n家长证件号,身份证号\n#3,#4"), "stops",
         "another heading");
  expect(import_list("增减员名单\n序号,姓名,身份证号\n1,甲,#1\n单位盖章：\n2026年12月1日"), "1");
}

TEST_CASE("tables: nobody is insured in place of another person") {
  const std::string list = "投保人,,被保险人,\n姓名,身份证号,姓名,身份证号\n甲,#1,乙,\n丙,#2,丁,#3";
  expect(import_list(book(list, {"A1:B1", "C1:D1"})), "3", "lacks the insured");
  expect(import_list(list), "stops", "a heading of two rows");
  expect(import_list(list, {.rows = "heading=1-2"}), "3");
  expect(import_list(list, {.rows = "heading=2"}), "");
  expect(import_list(book("身份证号,监护人,\n,姓名,身份证号\n#1,甲,#2", {"A1:A2", "B1:C1"})), "1",
         "监护人身份证号 (guardian)");
  expect(import_list(book("增员,,减员,\n姓名,身份证号,姓名,身份证号\n,,乙,#2", {"A1:B1", "C1:D1"})),
         "stops", "column D");
  expect(import_list("姓名,证件号码,主被保险人证件号码\n乙,,#1\n丙,#2,#1"), "2");
  expect(import_list("员工姓名,员工证件号,家属姓名,家属证件号\n甲,#1,乙,\n丙,#2,,"), "2");
  expect(
      import_list("投保人,某公司,联系人,某\n序号,姓名,身份证号,电话\n1,甲,#1,", {.rows = "use=1"}),
      "1");
}

TEST_CASE("tables: no sheet and no formula is passed over") {
  const TestSheet first{sheet_xml("姓名,身份证号\n甲,#1")};
  const std::string two = workbook_of({first, {sheet_xml("乙,#2"), "name='续'"}});
  expect(import_list(two), "stops", "--sheet 1 or --sheet 2");
  expect(import_list(two, {.sheet = "1"}), "1", "left out: sheet 2 续");
  expect(import_list(two, {.columns = "number=B,ignore=A", .sheet = "续"}), "2");
  expect(import_list(two, {.sheet = "3"}), "stops", "no such sheet");
  expect(import_list(workbook_of({{first.xml, "name='减员'"}})), "stops", "its title");
  expect(import_list(workbook_of({first, {first.xml, "name='旧' state='hidden'"}})), "1",
         "sheet 2 旧 (hidden)");
  expect(import_list(book("身份证号,生效日期\n#1,<c><f>A1</f></c>\n<c><f>A1</f><v/></c>")), "stops",
         "lines 2-3: a formula");
  expect(import_list(
             book("身份证号,生效日期,序号\n#1,<c t='str'><f>A1</f><v/></c>,<c><f>ROW()</f></c>")),
         "1");
}

TEST_CASE("tables: a workbook may escape any character") {
  expect(import_list(book("身份证号\n#1_x0009_\n_x000a_#2_x000D__x000A_")), "1 2");
  CHECK(rows_or_error(
            book("号\n_x0041__x00E9__x5F20__xD842__xDFB7_\na_x005F_x0041_\nb_xD842__x41_")) ==
        "Aé张𠮷;a_x0041_;b_xD842__x41_;");
  const std::string shared = "<si><t>_x53F7_</t></si><si><t>a_x005F_x0041_</t></si>";
  const std::string rows = sheet_xml("<c t='s'><v>0</v></c>\n<c t='s'><v>1</v></c>");
  CHECK(rows_or_error(workbook_of({{rows}}, shared)) == "a_x0041_;");
}

TEST_CASE("tables: a birthday fits as the midnight of any zone") {
  const auto insured = [](const std::string& birth) {
    return import_list("身份证号,出生日期\n#1," + birth).insured;
  };
  for (const char* birth : {"1980-01-04T15:00:00.000Z", "1980-01-05T00:00:00+09:00",
                            "1980-01-04 23:00:00", "1980-01-05T00:00:00-05:00"}) {
    INFO(birth);
    CHECK(insured(birth) == "1");
  }
  for (const char* birth : {"1980-01-04", "1980-01-04 00:00:00", "1980-01-03T16:00:00Z",
                            "1980-01-05T16:00:00Z", "1980-01-06 00:00"}) {
    INFO(birth);
    CHECK(insured(birth) != "1");
  }
}

TEST_CASE("tables: a time of another zone can be another day") {
  for (const char* text : {"2027-02-28T16:00:00.000Z", "2027-03-01T15:59Z",
                           "2027-02-28 11:00:00 -05:00", "2027-03-02T00:30+0900",
                           "2027-03-01 00:00:00+08", "2027-02-28 16:00 UTC", "2027/3/1 11:00 PM"}) {
    INFO(text);
    CHECK(read_day(text).value() == read_day("2027-03-01").value());
  }
  CHECK(read_day("2027-02-28T16:00Z", 0).value() == read_day("2027-02-28").value());
  CHECK_FALSE(read_day("2027-02-28 16:00 EST"));
}

TEST_CASE("tables: a file is read, or the cause is named") {
  expect(import_list(workbook_of({{sheet_xml("#1")}}, "", "\\")), "1");
  expect(import_list("#1\n999999-2018-06-15-001"), "1", "this one has 17");
  expect(import_list("<html><table><tr><td>#1"), "stops", "a web page");
  expect(import_list("<?xml version='1.0'?>\n<Workbook>"), "stops", "XML 2003");
  expect(import_list("身份证号\n\u202D#1\u202C"), "", "U+202D");
  expect(import_list("身份证号\nH00000001"), "", "resident numbers only");
  expect(import_list("身份证号\n#1.0"), "", "a spreadsheet");
  CHECK(rows_or_error(book("号,额\n<c s='3'><v>417</v></c>,<c s='2'><v>46388.4375</v></c>")) ==
        "0417,2027-01-01 10:30:00;");
  CHECK(rows_or_error(
            make_workbook({"a\xEF\xBF\xBF"}, [](const AddRow&) { return ok(); }).value()) == "a?;");
}

TEST_CASE("tables: units, masks and shared amounts stop") {
  CHECK(rows_or_error("号,额（元）\nP1,5\n小计,5") == "P1,5;");
  CHECK(has_any(rows_or_error("号,额（万元）\nP1,5"), {"another unit in column B"}));
  CHECK(has_any(rows_or_error("单位：分\n号,额\nP1,5"), {"line 1: another unit"}));
  CHECK(has_any(rows_or_error("号,额\n9999**11,5"), {"line 2: a masked number"}));
  CHECK(has_any(rows_or_error(book("号,额\nP1,5\nP2,", {"B2:B3"})), {"line 3: one amount"}));
}

TEST_CASE("tables: a broken line of a log costs only itself") {
  CHECK(rows_or_error("号,b,c\n1,\"x,y\n2,x\",y\n\xFF\n3,x,y,z\n4,\"x\r\ny\",z",
                      {.is_log = true}) == "fault;2,x,y;fault;fault;4,x\r\ny,z;");
}

TEST_CASE("tables: lines, cells and repeated texts are limited") {
  CHECK(has_any(rows_or_error("1\n2\n3", {.limits = {.lines = 2}}), {"more than 2 lines"}));
  CHECK(rows_or_error("1\n2\n", {.limits = {.lines = 2}}) == "1;2;");
  CHECK(has_any(rows_or_error(book("1,2\n3,4"), {.limits = {.cells = 3}}), {"more than 3 cells"}));
  CHECK(has_any(rows_or_error(std::string(2'000, ',') + "1"), {"1,024 cells"}));
  std::string rows;
  for (int i = 0; i < 1'000; ++i) rows += "<row><c t='s'><v>0</v></c></row>";
  CHECK(has_any(
      rows_or_error(workbook_of({{rows}}, "<si><t>" + std::string(30'000, '1') + "</t></si>")),
      {"far more text"}));
}

TEST_CASE("tables: a large table is counted before it is read") {
  const auto is_heading = [](const Cells& cells) { return !cells.empty() && cells[0] == "号"; };
  std::string text = "号,b,c\n";
  for (int i = 0; i < 5'000; ++i) text += "1,\"x,\ny\",z;z\r\n,,,\n2\n";
  CHECK_FALSE(Sheet::of_bytes(text, "t", is_heading, {.limits = {.cells = 29'999}}));
  CHECK(rows_or_error(text, {.limits = {.cells = 30'000}}) == rows_or_error(text));

  std::string row = "<row>";
  for (int i = 0; i < 100; ++i) row += "<c><v>1</v></c>";
  std::string rows;
  for (int i = 0; i < 2'100; ++i) rows.append(row).append("</row>");
  const TableRules rules{.limits = {.lines = 2'099}};
  const std::string large = workbook_of({{rows}});
  auto sheet = Sheet::of_bytes(large, "t", is_heading, rules);
  REQUIRE(sheet);
  int read = 0;
  while (read < 1'000 && sheet->next()) ++read;
  CHECK(read < 1'000);
  CHECK(has_any(rows_or_error(large, rules), {"more than 2099 lines"}));
  CHECK(rows_or_error(workbook_of({{sheet_xml("号,b\nx1,y")}, {rows}}), rules) == "x1,y;");
}

/// A list whose result is known, laid out by chance.
class RandomList {
 public:
  explicit RandomList(unsigned seed) : random_(seed), is_workbook_(pick(2) == 0) {
    for (std::size_t i = 1; i < order_.size(); ++i) std::swap(order_[i], order_[pick(i + 1)]);
    for (std::size_t i = pick(3); i > 0; --i)
      lines_.push_back(one_of({"2027年参保名单", "", "单位：某厂,,电话：12345678"}));
    const Cells heading{one_of({"身份证号", "证件号码", "ID number"}),
                        "姓名",
                        one_of({"生效日期", "start date"}),
                        "审核结果",
                        "联系人证件号",
                        "备注"};
    add(heading);
    for (std::size_t groups = 1 + pick(4); groups > 0; --groups) {
      if (pick(3) == 0) lines_.emplace_back("（一）装配车间");
      add_group();
      if (pick(3) == 0) add({"", "小计", "", "", "", fmt::format("{}人", persons_)});
      if (pick(3) == 0) lines_.emplace_back();
      if (pick(4) == 0) add(heading);
    }
  }

  std::string file() {
    std::string text = fmt::to_string(fmt::join(lines_, "\n"));
    if (is_workbook_) return book(text, merged_);
    replace_all(text, ",", one_of({",", ";", "\t", "|", "，"}));
    replace_all(text, "\n", one_of({"\n", "\r\n", "\r"}));
    return one_of({"", "\xEF\xBB\xBF"}) + text;
  }
  std::string insured() const { return fmt::to_string(fmt::join(insured_, " ")); }
  bool has_excluded() const { return insured_.size() < persons_; }
  TableChoices choices() const {
    return {.rows = fmt::format("hidden=ignore,struck=ignore,{}=通过", column_letters(order_[3]))};
  }

 private:
  std::size_t pick(std::size_t count) { return random_() % count; }
  std::string one_of(const Cells& texts) { return texts[pick(texts.size())]; }
  void add(const Cells& cells) {
    Cells placed(cells.size());
    for (std::size_t i = 0; i < cells.size(); ++i) placed[order_[i]] = cells[i];
    lines_.push_back(fmt::to_string(fmt::join(placed, ",")));
  }

  /// Persons with one first day.
  void add_group() {
    const std::size_t later = 1 + pick(20);
    const std::string day =
        one_of({fmt::format("2027/1/{}", later + 1), fmt::format("2027年1月{}日", later + 1),
                std::to_string(46'388 + later), fmt::format("2027-01-{:02}T16:00:00Z", later)});
    const std::size_t count = 1 + pick(4);
    const bool merges = is_workbook_ && pick(2) == 0;
    if (merges)
      merged_.push_back(fmt::format("{0}{1}:{0}{2}", column_letters(order_[2]), lines_.size() + 1,
                                    lines_.size() + count));
    for (std::size_t i = 0; i < count; ++i) {
      Cells cells{person(++persons_),  "某", merges && i > 0 ? "" : day, "通过", person(999),
                  one_of({"", "续保"})};
      const bool is_excluded = persons_ > 1 && pick(8) == 0;
      const std::string how = !is_excluded   ? ""
                              : is_workbook_ ? one_of({"status", "struck", "hidden"})
                                             : "status";
      if (how == "status") cells[3] = one_of({"不通过", "再议", "", "0"});
      if (how == "struck") cells[pick(2)].insert(0, "~");
      add(cells);
      if (how == "hidden") lines_.back().insert(0, "!");
      if (!is_excluded) insured_.push_back(fmt::format("{}+{}", persons_, later));
    }
  }

  std::mt19937 random_;
  bool is_workbook_;
  std::vector<std::size_t> order_{0, 1, 2, 3, 4, 5};
  Cells lines_;
  Cells merged_;
  Cells insured_;
  std::size_t persons_ = 0;
};

TEST_CASE("tables: a known list is read back from random layouts") {
  for (unsigned seed = 1; seed <= 300; ++seed) {
    INFO("seed " << seed);
    RandomList list(seed);
    const std::string file = list.file();
    expect(import_list(file), list.has_excluded() ? "stops" : list.insured());
    expect(import_list(file, list.choices()), list.insured());
  }
}

}  // namespace
}  // namespace baolian::input
