#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <random>

#include "formats/input/lists/person_list.h"
#include "formats/input/table_cells.h"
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

std::string text_of(const ListPreview& preview) {
  std::string out = preview.encoding + "\n";
  for (const ReadColumn& one : preview.columns)
    out += fmt::format("{} ({})\n", one.title, one.meaning);
  for (const UnreadColumn& one : preview.unread) {
    out += fmt::format("{} {} {}: {}\n", one.is_known ? "unread" : "unknown", one.letter, one.title,
                       fmt::join(one.values, "|"));
  }
  for (const ListDoubt& one : preview.doubts) out += fmt::format("{} {}\n", one.kind, one.text);
  return out + fmt::to_string(fmt::join(preview.skipped, "\n"));
}

/// `insured` has the persons who are taken, and "?" behind them if that needs --accept.
Reading read_list(ListPurpose purpose, const std::string& content, const TableChoices& choices = {},
                  const std::string& name = "list") {
  const std::string file = content.starts_with("PK") ? content : with_persons(content);
  auto list = ListReader::open(std::bind_front(&Sheet::of_bytes, std::string_view(file), name),
                               {purpose, choices, {"urn:oid:2.16.156.10011.1.3"}});
  if (!list) return {"stops", list.error().context};
  Reading out;
  while (true) {
    const auto next = list->next();
    if (!next) return {"stops", next.error().context};
    const std::optional<ListRow>& row = *next;
    if (!row) break;
    if (row->note) {
      out.said += fmt::format("line {}: {}\n", row->row.line, row->note.reason());
      continue;
    }
    out.insured +=
        fmt::format("{}{}", out.insured.empty() ? "" : " ", std::stoi(row->person.substr(14, 3)));
  }
  if (list->preview().needs_accept) out.insured += "?";
  out.said += text_of(list->preview());
  return out;
}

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
  Reading out{.said = text_of(list->preview())};
  const auto show = [&](const ListLine& line) {
    out.said += line.note.reason();
    if (!line.is_to_enrol()) return;
    out.insured +=
        fmt::format("{}{}", out.insured.empty() ? "" : " ", std::stoi(line.person.substr(14, 3)));
    if (line.from_day != kNewYear) out.insured += fmt::format("+{}", line.from_day - kNewYear);
  };
  REQUIRE(list->run(nullptr, show));
  if (list->preview().needs_accept) out.insured += "?";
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

using enum ListPurpose;
constexpr std::array kAskingPurposes{consents, premiums,   ends,      deaths,
                                     unpaid,   no_consent, one_person};

TEST_CASE("lists: an unknown column with content is shown, and needs an answer") {
  const std::string list = "姓名,身份证号,回访\n甲,#1,是\n乙,#2,否";
  for (const ListPurpose purpose : kAskingPurposes) {
    expect(read_list(purpose, list), "1 2?", "unknown C 回访: 是|否");
    const bool asks = purpose == consents || purpose == deaths;
    expect(read_list(purpose, list, {.columns = "ignore=C"}), asks ? "1 2?" : "1 2", "回访: 是|否");
    expect(read_list(purpose, list, {.rows = "C=是"}), purpose == deaths ? "1?" : "1",
           "line 3 (by column C)");
    expect(read_list(purpose, "姓名,身份证号,回访\n甲,#1,"), "1");
    expect(read_list(purpose, "姓名,身份证号\n甲,#1,另有安排"), "1?", "unknown C : 另有安排");
    expect(read_list(purpose, "身份证号,备注\n#1,另有安排"), "1?");
  }
  expect(read_list(consents, list, {.columns = "status=C"}), "1", "line 3: the line's status");
  expect(import_list(list), "1 2?");
  expect(import_list("身份证号,备注\n#1,换成#2"), "1", "换成99999919**********");
  for (const char* title :
       {"岗位生效日期", "工资变动日期", "补贴金额", "保障计划", "是否个账支付", "配偶姓名"})
    expect(import_list(fmt::format("身份证号,{}\n#1,2027-01-02", title)), "1?", "unknown B");
  expect(import_list("身份证号,岗位生效日期\n#1,2027-01-02", {.columns = "from=B"}), "1+1");
  expect(import_list("身份证号,*保险 生效日期（必填）\n#1,2027-01-02"), "1+1");
}

TEST_CASE("lists: a known column that the command does not read can need an answer") {
  expect(read_list(ends, "身份证号,生效日期\n#1,2027-03-31"), "1?");
  expect(read_list(ends, "身份证号,死亡日期\n#1,2027-03-31"), "1?");
  expect(read_list(deaths, "身份证号,离职日期\n#1,2027-03-31"), "1?");
  expect(read_list(deaths, "身份证号,死亡日期\n#1,2027-03-31"), "1", "死亡日期 (to)");
  expect(read_list(consents, "身份证号,截止日期\n#1,2027-03-31"), "1?");
  expect(read_list(consents, "身份证号,生效日期,缴费方式\n#1,2027-03-31,现金"), "1");
  expect(read_list(premiums, "身份证号,应缴金额\n#1,260"), "1?");
  expect(read_list(premiums, "身份证号,应缴金额,实缴金额\n#1,260,260"), "1");
}

TEST_CASE("lists: words are not crowded out of the preview") {
  std::string list = "身份证号,回访\n";
  for (int i = 0; i < 50; ++i) list += fmt::format("#1,{}\n", i);
  const Reading reading = read_list(consents, list + "#2,再想想");
  CHECK(has_any(reading.said, {"再想想"}));
  CHECK(std::ranges::count(reading.said, '|') == 19);
}

TEST_CASE("lists: any text is a name, unless it has a note") {
  const std::string list = "姓名,身份证号\n扎西卓玛,#1\n张王子涵,#2\n王五（已退保）,#3\n江离,#4";
  expect(import_list(list), "1 2 4", "has a note");
  const std::string notes = "姓名,身份证号\n郑成功,#1\n张三 已离职,#2\n王五-退保,#3";
  expect(import_list(notes), "1", "has a note");
  expect(read_list(ends, "姓名,身份证号\n李增保,#1"), "1");
  expect(import_list(list, {.rows = "use=4"}), "1 2 3 4");
}

TEST_CASE("lists: a file's name is not read") {
  for (const char* name : {"no-consent.csv", "未授权.csv", "同意.csv"})
    expect(read_list(consents, "身份证号,是否同意\n#1,是\n#2,否", {}, name), "1");
}

TEST_CASE("lists: a row whose status is not yes is refused") {
  for (const Cells& one : std::vector<Cells>{{"是否同意授权", "是", "否"},
                                             {"是否参加", "1", "0"},
                                             {"是否参保", "TRUE", "FALSE"},
                                             {"交易状态", "成功", "处理中"},
                                             {"审核结果", "通过", "不通过"},
                                             {"是否同意", "同意", ""},
                                             {"是否同意", "同意", "同意（已撤回）"},
                                             {"是否同意", "同意", "同意（待核实）"},
                                             {"勾选", "√", ""},
                                             {"状态", "退休", "1"},
                                             {"保费支付状态", "已支付", "未支付"},
                                             {"status", "OK", "E51"}}) {
    const std::string list = fmt::format("身份证号,{}\n#1,{}\n#2,{}\n", one[0], one[1], one[2]);
    INFO(list);
    expect(import_list(list), "1", "status is empty or does not fit");
    expect(import_list(list, {.rows = "B=" + one[1]}), "1", "line 3 (by column B)");
    const bool refuses = is_any(one[2], {"不通过", "同意（已撤回）", "未支付"});
    expect(import_list(list, {.columns = "ignore=B"}), refuses ? "1 2?" : "1 2", "unread B");
  }
  expect(import_list("身份证号,备注\n#1,\n#2,已撤回"), "1", "column B");
  expect(import_list(book("身份证号,是否参保\n#1,<c t='b'><v>0</v></c>")), "", "column B");
  expect(import_list("身份证号,婚姻状态,是否党员,状态\n#1,已婚,否,在职\n#2,未婚,是,退休"), "1 2");
}

TEST_CASE("lists: what a status or change means depends on the command") {
  const std::string debits = "身份证号,交易状态\n#1,成功\n#2,失败\n#3,已授权";
  expect(read_list(premiums, debits), "1");
  expect(read_list(unpaid, debits), "2");
  expect(read_list(no_consent, "身份证号,是否同意\n#1,是\n#2,否\n#3,"), "2");
  expect(read_list(ends, "身份证号,状态\n#1,离职\n#2,正常\n#3,离职（已撤回）"), "1");
  expect(read_list(ends, "身份证号,是否参保\n#1,是"), "1?");
  const std::string changes = "身份证号,增减\n#1,增员\n#2,减员（已离职）\n#3,死亡\n#4,暂不减员";
  expect(import_list(changes), "1", "leaves");
  expect(read_list(ends, changes), "2", "line 5: the column of changes says neither");
  expect(read_list(deaths, changes), "3?", "line 3: the list reports another change");
  expect(read_list(ends, "身份证号,增减\n#1,\n#2,减员"), "2", "line 2 (no change)");
  expect(read_list(ends, "身份证号,减员原因\n#1,辞职\n#2,死亡"), "1", "column B");
  expect(read_list(ends, "身份证号,备注\n#1,\n#2,减员"), "stops", "--columns change=B");
  expect(read_list(consents, "身份证号,部门\n#1,装配\n#2,已离职"), "1", "column B");
}

TEST_CASE("lists: a premium counts only if it was paid in money") {
  expect(read_list(premiums, "身份证号,实扣金额\n#1,260.00\n#2,0.00\n#3,"), "1",
         "the amount is missing");
  expect(read_list(premiums, "身份证号,实缴金额,交易金额\n#1,260,260\n#2,260,26"), "1");
  expect(read_list(premiums, "身份证号,金额\n#1,260\n#1,-260"), "stops", "that it reverses");
  expect(read_list(premiums, "身份证号,金额（万元）\n#1,2"), "stops", "another unit");
  expect(read_list(premiums, "身份证号,缴费方式\n#1,微信支付\n#2,暂欠\n#3,个人账户\n#4,"), "1");
  for (const char* way : {"医保代扣", "未缴", "儿子医保卡", "现金未交", ""})
    expect(import_list(fmt::format("身份证号,缴费方式\n#1,现金\n#2,{}", way)), "1", "write 现金");
  expect(read_list(balances, "person,expense,paid,单位\n#1,2,1,万元"), "stops",
         "another unit in column D");
  expect(read_list(balances, "person,expense,paid\n#1,2,1\n注：以上金额以万元计"), "stops",
         "another unit");
}

TEST_CASE("lists: ordinary lists need no option") {
  expect(read_list(consents,
                   "某市2027年同意授权人员名单\n序号,姓名,身份证号,电话,签署日期\n1,张 "
                   "三,#1,1,2026-12-01\n2,阿依古丽·买买提,#2"),
         "1 2");
  expect(read_list(premiums,
                   "某银行代扣清单\n币种：人民币\n身份证号,账号,金额,交易日期,交易状态\n#1,62**1,"
                   "260.00,2026-12-30,交易成功\n总笔数：1,总金额：260"),
         "1");
  expect(read_list(ends,
                   "某公司1月减员名单\n单位：某公司（盖章）\n身份证号,部门,离职原因\n#1,装配,"
                   "回乡\n填表人：某某"),
         "1");
  expect(read_list(
             balances,
             "期初累计赔付情况表\n单位：元\n身份证号,累计费用（元）,已赔付\n#1,90,28\n合计,90,28"),
         "1");
  expect(import_list("终止日期：2027-12-31\n姓名,身份证号\n甲,#1\n一车间 "
                     "Subtotal,1\n\n姓名,身份证号\n乙,#2\n以下空白"),
         "1 2", "以下空白");
  expect(read_list(consents, "名单，共两人\n#1\n\n#2\n合计2人"), "1 2");
}

TEST_CASE("lists: a row without a number is skipped only if it names nobody") {
  expect(read_list(consents, "序号,姓名,身份证号\n1,甲,#1\n2,,\n注：另见附件"), "1?",
         "line 4 (title or note “注：另见附件”)");
  expect(read_list(consents, "序号,姓名,身份证号\n1,甲,#1\n2,乙,"), "1", "line 3: the line lacks");
  expect(read_list(consents, "序号,姓名,身份证号\n1,甲,#1\n#2,,"), "1", "line 3: the line lacks");
  expect(import_list("姓名,身份证号\n甲,#1\nTotal,1999998396030300320"), "1",
         "line 3 (title or note");
  expect(read_list(consents, "身份证号,单位\n#1,合计"), "1");
}

TEST_CASE("lists: an unknown text between or below persons needs an answer") {
  const std::string begin = "序号,姓名,身份证号\n1,甲,#1\n";
  for (const char* text : {"另议人员名单", "二、留任人员", "以下人员未盖章", "填表说明：乙另议"}) {
    const std::string list = begin + text + "\n2,乙,#2";
    expect(import_list(list), "1 2?", "unknown_row 3");
    expect(import_list(list, {.rows = "use=3"}), "1 2");
  }
  expect(read_list(ends, begin + "二、在保\n2,乙,#2"), "1 2?", "unknown_row 3");
  expect(import_list("姓名,身份证号\n甲,#1\n另议人员\n乙,#2"), "1 2?", "unknown_row 3");
  expect(import_list(begin + "注：甲已于12月离职，不再参保"), "1?", "unknown_row 3");
  expect(import_list(begin + "销售部\n2,乙,#2\n2027年1月5日\n第1页 共1页"), "1 2");
  expect(import_list("自愿放弃参保人员名单\n" + begin), "");
  expect(import_list(begin + "合计,5人"), "1?", "other_total 3");
  expect(import_list(begin + "小计,1人\n2,乙,#2\n小计,1人\n合计,2 人\n经办人：某\n单位（盖章）"),
         "1 2");
}

TEST_CASE("lists: anything besides persons and days of death needs an answer") {
  const std::string mixed =
      "身份证号,死亡日期,减员原因\n#1,2026-12-01,病故\n#2,2026-12-01,出国定居";
  expect(read_list(deaths, mixed), "1?", "line 3: the line's status");
  expect(read_list(deaths, "身份证号,变动类型\n#1,减员\n#2,身故"), "1 2?",
         "no_death_stated “减员”");
  for (const char* heading :
       {"身份证号,停保日期", "身份证号,死亡日期（配偶）", "身份证号（遗属）,死亡日期",
        "疑似死亡人员核查名单\n身份证号,死亡日期"})
    expect(read_list(deaths, fmt::format("{}\n#1,2026-12-01", heading)), "1?");
  expect(read_list(deaths, "退休人员名单\n#1"), "1?", "退休人员名单");
  expect(read_list(deaths, "身份证号,部门\n#1,退休办"), "1?", "退休办");
  expect(read_list(deaths, "姓名,身份证号,死亡日期\n甲,#1,2026-12-01"), "1");
  expect(read_list(deaths, "#1"), "1");
}

TEST_CASE("lists: no refusal of a consent is passed over") {
  for (const char* title : {"是否同意（0同意 1不同意）", "状态（是否撤回）"}) {
    const std::string list = fmt::format("身份证号,{}\n#1,是", title);
    expect(read_list(consents, list), "1?", "heading_note B");
    expect(read_list(consents, list, {.columns = "status=B"}), "1");
  }
  expect(read_list(consents, "身份证号（未授权）\n#1"), "1?", "heading_note A");
  expect(read_list(consents, "身份证号（必填）\n#1"), "1");
  expect(read_list(consents, "身份证号,是否同意\n#1,是\n#1,否"), "stops",
         "lines 2-3: different statements");
  expect(read_list(premiums, "身份证号,状态\n#1,成功\n#1,已退回"), "stops", "different statements");
  expect(read_list(premiums, "身份证号,状态\n#1,已退回\n#1,成功"), "stops", "different statements");
  expect(read_list(ends, "身份证号,离职日期\n#1,2027-01-31\n#1,2027/1/31"), "1 1");
  expect(read_list(ends, "身份证号,离职日期\n#1,2027-02-28\n#1,2027-03-31"), "stops",
         "different statements");
  expect(read_list(consents, "身份证号,备注\n#1,不同意", {.columns = "ignore=B"}), "1?",
         "ignored_refusal B: “不同意”");
}

TEST_CASE("lists: no column of numbers is guessed") {
  expect(read_list(consents, "#1,甲\n#2,乙"), "1 2?", "unknown B : 甲|乙");
  expect(read_list(consents, "#1,甲\n#2,乙", {.columns = "number=A,name=B"}), "1 2");
  for (const char* list :
       {"#1,#2", "某人,号\n甲,#1", "监护人身份证号\n#1", "姓名,身份证号（监护人）\n甲,#1"})
    expect(read_list(consents, list), "stops", "--columns number=C");
  expect(import_list("身份证号,证件号码\n#1,#2"), "stops", "--columns number=A or number=B");
  expect(import_list("员工姓名,员工身份证号,被保险人姓名\n甲,#1,乙"), "stops",
         "two columns with one meaning");
}

TEST_CASE("tables: one encoding counts for the whole file") {
  const std::string heading =
      "\xD0\xD5\xC3\xFB,\xC9\xED\xB7\xDD\xD6\xA4\xBA\xC5\n";  // 姓名,身份证号
  const std::string name = "\xD0\xBB\xCE\xB0";  // 谢伟, whose GBK is also valid UTF-8
  const std::string names = "name,number,x\n" + name + ",#1," + name;
  expect(read_list(consents, names, {.encoding = "GB18030"}), "1?", "谢伟");
  expect(read_list(consents, "\xEF\xBB\xBF身份证号\n#1", {.encoding = "GB18030"}), "1", "UTF-8");
  expect(read_list(consents, "name,number\nJosé,#1"), "1", "UTF-8");
  expect(read_list(consents, "name,number\nJos\xE9,#1"), "stops", "--encoding");
  expect(read_list(consents, "name,number\nJos\xE9,#1", {.encoding = "ISO-8859-1"}), "1");
  expect(read_list(consents, heading + "\xFF,#1", {.encoding = "GBK"}), "stops", "line 2");
  expect(read_list(consents, "#1", {.encoding = "none"}), "stops", "not known");
  // Far behind the first piece that is read.
  std::string late = "number,x\n";
  while (late.size() < 200'000) late += "#1" + std::string(100, ' ') + "\n";
  const std::string remark =
      "\xD5\xE2\xCA\xC7\xCE\xD2\xC3\xC7\xB5\xC4\xD2\xBB\xB8\xF6\xC8\xCB";  // 这是我们的一个人
  const Reading reading = read_list(consents, late + "#2," + remark + remark + "\n#3," + name);
  CHECK(has_any(reading.said, {"|谢伟"}));
  late = "身份证号\n";
  while (late.size() < 400'000) late += "#1" + std::string(100, ' ') + "\n";
  expect(read_list(consents, late + remark + ",#2"), "stops", "no character of UTF-8");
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
  expect(import_list(list), "1?", "line 4; if it changes nothing: --rows use=4");
  expect(import_list(list, {.rows = "use=4,use=7"}), "1 2 3");
  expect(import_list(list, {.rows = "ignore=7"}), "1");
  expect(read_list(ends, list, {.rows = "ignore=7"}), "2 3");
  for (const char* text : {"减员名单\n姓名,身份证号\n甲,#1", "减员名单\n#1", "未授权人员\n#1",
                           "序号,姓名,身份证号,部门\n减员,,,装配\n1,甲,#1",
                           "姓名,身份证号\n减员名单（合计1人）\n甲,#1"}) {
    expect(import_list(text), "", "below a title");
  }
  expect(read_list(no_consent, "未授权人员\n#1"), "1");
  expect(read_list(unpaid, "代扣成功名单\n#1"), "");
  expect(import_list("增减员名单\n姓名,身份证号,增减\n甲,#1,增员"), "1");
  expect(import_list("序号,身份证号\n示例,#1\n1,#2"), "stops", "line 2: an example");
  expect(import_list("身份证号,家长证件号\n#1,#2\n家长证件号,身份证号\n#3,#4"), "stops",
         "another heading");
}

TEST_CASE("tables: nobody is insured in place of another person") {
  const std::string list = "投保人,,被保险人,\n姓名,身份证号,姓名,身份证号\n甲,#1,乙,\n丙,#2,丁,#3";
  expect(import_list(book(list, {"A1:B1", "C1:D1"})), "3", "lacks the insured");
  expect(import_list(list), "3", "lacks the insured");
  expect(import_list(list, {.rows = "heading=1-2"}), "3");
  expect(import_list(list, {.rows = "heading=2"}), "stops", "two columns");
  expect(import_list(book("身份证号,监护人,\n,姓名,身份证号\n#1,甲,#2", {"A1:A2", "B1:C1"})), "1",
         "监护人身份证号 (guardian)");
  expect(import_list(book("增员,,减员,\n姓名,身份证号,姓名,身份证号\n,,乙,#2", {"A1:B1", "C1:D1"})),
         "stops", "two columns");
  expect(import_list("姓名,证件号码,主被保险人证件号码\n乙,,#1\n丙,#2,#1"), "2");
  expect(import_list("员工姓名,员工证件号,家属姓名,家属证件号\n甲,#1,乙,\n丙,#2,,"), "1 2?",
         "unknown C 家属姓名: 乙");
  expect(import_list("投保人,某公司,联系人,某\n序号,姓名,身份证号,电话\n1,甲,#1,",
                     {.rows = "heading=2"}),
         "1");
}

TEST_CASE("tables: no sheet and no formula is passed over") {
  const TestSheet first{sheet_xml("姓名,身份证号\n甲,#1")};
  const std::string two = workbook_of({first, {sheet_xml("乙,#2"), "name='续'"}});
  expect(import_list(two), "stops", "--sheet 1 or --sheet 2");
  expect(import_list(two, {.sheet = "1"}), "1", "sheet 2 续");
  expect(import_list(two, {.columns = "number=B,ignore=A", .sheet = "续"}), "2");
  expect(import_list(two, {.sheet = "3"}), "stops", "no such sheet");
  expect(import_list(workbook_of({{first.xml, "name='减员'"}})), "", "the sheet's title");
  expect(import_list(workbook_of({{first.xml, "name='减员'"}}), {.sheet = "1"}), "1");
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
  expect(import_list("身份证号\nH00000001"), "", "does not show its document");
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
  CHECK(rows_or_error("号,b,c\n1,\"x,y\n2,x\",y\n3,x,y,z\n4,\"x\r\ny\",z", {.is_log = true}) ==
        "fault;2,x,y;fault;4,x\r\ny,z;");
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
      if (pick(3) == 0) {
        lines_.emplace_back("（一）装配车间");
        asks_ = persons_ > 0;
      }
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
  std::string insured() const {
    return fmt::to_string(fmt::join(insured_, " ")) + (asks_ ? "?" : "");
  }
  bool has_marked_rows() const { return has_marked_rows_; }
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
      has_marked_rows_ = has_marked_rows_ || how == "struck" || how == "hidden";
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
  bool has_marked_rows_ = false;
  bool asks_ = false;
};

TEST_CASE("tables: a known list is read back from random layouts") {
  for (unsigned seed = 1; seed <= 300; ++seed) {
    INFO("seed " << seed);
    RandomList list(seed);
    const std::string file = list.file();
    expect(import_list(file), list.has_marked_rows() ? "stops" : list.insured());
    expect(import_list(file, list.choices()), list.insured());
  }
}

}  // namespace
}  // namespace baolian::input
