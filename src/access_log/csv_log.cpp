// Exports of a system, and the output of programs that read its table.
#include "access_log/csv_table.h"
#include "access_log/formats.h"
#include "access_log/lists.h"
#include "access_log/log_time.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "input/table_cells.h"

namespace baolian::access_log {
namespace {

struct Action {
  std::string_view meaning = "opened";
  bool is_guess = true;
};

struct Vocabulary {
  Headings headings = {
      {"id", {"日志ID", "日志编号", "日志号", "流水号", "LOGID", "ID"}},
      {"time",
       {"操作时间", "访问时间", "调阅时间", "查看时间", "时间", "TIME", "TIMESTAMP", "DATETIME"}},
      {"date", {"操作日期", "访问日期", "调阅日期", "日期", "DATE"}},
      {"reader",
       {"工号", "操作员工号", "操作人工号", "登录名", "用户名", "READER", "LOGIN", "USER", "USERID",
        "操作人", "调阅人", "操作员"}},
      {"person", {"患者身份证号", "身份证号", "身份证号码", "证件号码", "PERSON"}},
      {"patient", kPatientHeadings},
      {"action",
       {"操作类型", "访问类型", "调阅类型", "操作", "动作", "ACTION", "OPERATION", "KIND", "类型",
        "操作内容"}},
      {"outcome", {"操作结果", "访问结果", "结果", "OUTCOME", "RESULT"}},
  };
  Headings actions = {
      {"opened", {"查看", "浏览", "调阅", "查阅", "打开", "R", "READ", "VIEW", "OPEN"}},
      {"listed", {"查询", "检索", "搜索", "E", "SEARCH", "QUERY", "LIST"}},
      {"copied", {"打印", "导出", "下载", "复制", "PRINT", "EXPORT", "DOWNLOAD", "COPY", "COPIED"}},
      {"changed",
       {"新增", "修改", "删除", "新建", "编辑", "保存", "作废", "撤销", "C", "U", "D", "CREATE",
        "UPDATE", "DELETE", "CHANGE"}},
      {"ignored", {"登录", "登陆", "登出", "退出", "注销", "LOGIN", "LOGOUT"}},
  };

  Result<void> add(std::string_view column) {
    const std::size_t sign = std::min(column.rfind('='), column.size());
    for (Headings* group : {&headings, &actions}) {
      const std::string_view text = column.substr(0, sign);
      const std::string word = group == &headings ? heading_form(text) : normalized(text);
      const auto found = group->find(without_leading(column.substr(sign), "="));
      if (found == group->end() || word.empty()) continue;
      for (auto& other : *group) std::erase(other.second, word);
      found->second.insert(found->second.begin(), word);
      return ok();
    }
    return fail(Errc::bad_argument,
                "a column is HEADING=id, time, date, reader, person, patient, action or outcome; "
                "or WORD=opened, listed, copied, changed or ignored");
  }

  /// Of several words the gravest decides: "查询结果导出" is a copy. Only a whole cell makes a line
  /// ignored: "注销医嘱" is no logout.
  Action action_of(std::string_view text) const {
    const std::string cell = normalized(text);
    if (cell.ends_with("失败") || cell.ends_with("失败)") || cell.ends_with("被拒绝")) {
      return {"ignored", false};
    }
    for (const auto& [meaning, words] : actions) {
      if (std::ranges::count(words, cell) > 0) return {meaning, false};
    }
    const auto is_in_cell = [&](const std::string& word) {
      return word.size() > 1 && cell.find(word) != std::string::npos;
    };
    Action out;
    int found = 0;
    for (const char* meaning : {"listed", "opened", "changed", "copied"}) {
      if (std::ranges::any_of(actions.at(meaning), is_in_cell)) out = {meaning, ++found > 1};
    }
    return out;
  }
};

bool names_failure(std::string_view outcome) {
  const std::string text = heading_form(outcome);
  return (text.ends_with("失败") && !is_one_of(text, {"未失败", "无失败"})) ||
         is_one_of(text, {"拒绝", "已拒绝", "被拒绝", "拒绝访问", "访问被拒绝", "无权限", "未成功",
                          "不成功", "FAILED", "FAILURE", "FAIL", "DENIED"});
}

/// Spreadsheets write 880,101 or 880.101 or 880101.0.
std::string log_number_of(std::string_view cell) {
  std::string out = normalized(cell);
  if (out.ends_with(".0") || out.ends_with(".00")) out.resize(out.rfind('.'));
  std::erase(out, ',');
  std::erase(out, '.');
  return out;
}

/// Order of the columns, spelling of the time and the patient's ids may differ between exports.
Hash content_of_row(const CsvTable& table, const CsvTable::Row& row) {
  std::vector<std::string> cells;
  for (std::size_t i = 0; i < std::min(row.cells.size(), table.heading().cells.size()); ++i) {
    const std::string& cell = row.cells[i];
    const auto is_it = [&](const char* meaning) {
      return cell.data() == table.cell(row, meaning).data();
    };
    if (std::ranges::any_of(std::array{"time", "date", "patient", "person"}, is_it)) continue;
    // Each export counts its rows anew.
    if (!cell.empty() && table.heading().cells[i] != "序号") cells.push_back(cell);
  }
  std::ranges::sort(cells);
  crypto::Sha256 hash;
  for (const std::string& cell : cells) hash.update(as_bytes(cell)).update(as_bytes("\n"));
  return hash.finish();
}

Line line_of_row(const CsvTable& table, const CsvTable::Row& row, std::string_view action,
                 std::int16_t zone) {
  Line out;
  out.place = row.line;
  out.text = row.text;
  std::string time(table.cell(row, "time"));
  if (!read_time(time, zone)) {
    time = std::string(table.cell(row, "date")) + " " + time;
    if (!read_time(time, zone) && input::is_about_list(row.cells)) return out;
  }
  out.number = log_number_of(table.cell(row, "id"));
  if (out.number.empty()) out.content = content_of_row(table, row);
  out.login = normalized(table.cell(row, "reader"));
  out.kind = enum_from_name<Kind>(action).value_or(Kind::opened);
  Patient patient{normalized(table.cell(row, "patient")), normalized(table.cell(row, "person"))};
  const bool is_access = action != "ignored" && !names_failure(table.cell(row, "outcome"));
  if (is_access && patient != Patient{}) out.patients.push_back(std::move(patient));
  finish_line(out, time, zone);
  const bool is_short = row.cells.size() < table.heading().cells.size();
  if (is_short && out.time && table.has("action") && table.cell(row, "action").empty()) {
    out.defect = "it ends before its action";
  }
  if (out.number.find("E+") != std::string::npos) {
    out.defect = "a spreadsheet rounded its log number; export the log again";
  }
  if (!row.defect.empty()) out.defect = row.defect;
  return out;
}

Result<void> check_columns(const CsvTable& table) {
  const auto lacks = [](const std::string& meaning, const char* examples) {
    return fail(Errc::bad_argument, "no heading names the " + meaning + " (" + examples +
                                        "); name its column: --column HEADING=" + meaning);
  };
  if (!table.has("time") && !table.has("date")) return lacks("time", "操作时间, time");
  if (!table.has("patient") && !table.has("person")) {
    return lacks("patient", "患者ID, 病历号, 身份证号, patient, person");
  }
  return table.has("reader") ? ok() : lacks("reader", "工号, 登录名, reader");
}

}  // namespace

Result<Log> read_csv_log(std::string_view text, const ReadOptions& options) {
  Vocabulary words;
  for (const std::string& column : options.columns) TRY(words.add(column));
  CsvTable table(text, words.headings);
  TRY(check_columns(table));
  Log out{.format = Format::csv, .heading = std::string(table.heading().text)};
  for (const auto& [meaning, headings] : words.headings) {
    if (!table.has(meaning)) continue;
    out.columns.push_back(std::string(table.cell(table.heading(), meaning)) + "=" + meaning);
  }
  if (!table.has("action")) {
    out.notes.emplace_back(
        "no heading names the action, so all count as opened: --column HEADING=action");
  }
  std::map<std::string, Action> actions;
  while (const auto row = table.next()) {
    const auto [known, is_new] = actions.try_emplace(std::string(table.cell(*row, "action")));
    Action& action = known->second;
    if (is_new) action = words.action_of(known->first);
    out.lines.push_back(line_of_row(table, *row, action.meaning, options.utc_offset_minutes));
    if (out.lines.back().patients.empty() || !table.has("action")) continue;
    if (!std::exchange(action.is_guess, false)) continue;
    add_note(out.notes, row->line,
             "its action counts as " + std::string(action.meaning) +
                 "; to change that: --column WORD=opened, listed, copied, changed or ignored");
  }
  return out;
}

}  // namespace baolian::access_log
