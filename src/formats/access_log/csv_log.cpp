// Exports of a system, and the output of programs that read its table.
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "formats/access_log/columns.h"
#include "formats/access_log/formats.h"
#include "formats/access_log/lists.h"
#include "formats/access_log/log_time.h"
#include "formats/input/table_cells.h"

namespace baolian::access_log {
namespace {

using input::SheetRow;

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
      {"outcome",
       {"操作结果", "访问结果", "结果", "OUTCOME", "RESULT", "执行结果", "调阅结果", "是否成功",
        "成功标志", "SUCCESS", "ISSUCCESS", "操作状态", "访问状态", "调阅状态", "执行状态", "状态",
        "状态码", "STATUS", "STATUSCODE"}},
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
  /// `strict` has the headings under which an unknown word is no success.
  Headings outcomes = {{"succeeded", {}}, {"failed", {}}, {"strict", {}}};
  std::string letters;  ///< "reader=C,ignore=D", for the reader of tables

  Result<void> add(std::string_view column) {
    const std::size_t sign = std::min(column.rfind('='), column.size());
    for (Headings* group : {&headings, &actions, &outcomes}) {
      const std::string_view text = column.substr(0, sign);
      const std::string word = group == &headings ? heading_form(text) : normalized(text);
      const auto found = group->find(without_leading(column.substr(sign), "="));
      if (found == group->end() || word.empty()) continue;
      for (auto& other : *group) std::erase(other.second, word);
      found->second.insert(found->second.begin(), word);
      return ok();
    }
    if (column.starts_with("ignore=") || headings.contains(column.substr(0, sign))) {
      letters.append(letters.empty() ? "" : ",").append(column);
      return ok();
    }
    return fail(Errc::bad_argument,
                "a column is HEADING=id, time, date, reader, person, patient, action or outcome; "
                "or WORD=opened, listed, copied, changed, ignored, succeeded or failed");
  }

  bool names(const char* meaning, const std::string& word) const {
    return std::ranges::count(outcomes.at(meaning), word) > 0;
  }

  /// "状态" may also be that of a document, where 4 or N is no failure.
  Outcome outcome_under(const std::string& heading, const std::string& word) const {
    if (names("succeeded", word)) return Outcome::succeeded;
    if (names("failed", word)) return Outcome::failed;
    const bool is_question = has_text(heading, "成功") || has_text(heading, "SUCCESS");
    if (word == "0" && heading == "OUTCOME") return Outcome::succeeded;
    if (word == "0" && is_question) return Outcome::failed;
    if (word == "1" && is_question) return Outcome::succeeded;
    const bool is_vague = (word.size() < 3 && word != "OK") || has_text(word, "完成");
    if (is_vague && is_one_of(heading, {"状态", "STATUS"})) return Outcome::unknown;
    return outcome_of(word);
  }

  /// Of several words the gravest decides: "查询结果导出" is a copy. Only a whole cell makes a line
  /// ignored: "注销医嘱" is no logout.
  Action action_of(std::string_view text) const {
    const std::string cell = normalized(text);
    if (cell.ends_with("失败") || cell.ends_with("失败)") || cell.ends_with("被拒绝") ||
        has_text(cell, "失败:") || has_text(cell, "失败(")) {
      return {"ignored", false};
    }
    for (const auto& [meaning, words] : actions) {
      if (std::ranges::count(words, cell) > 0) return {meaning, false};
    }
    const auto is_in_cell = [&](const std::string& word) {
      return word.size() > 1 && cell.contains(word);
    };
    Action out;
    int found = 0;
    for (const char* meaning : {"listed", "opened", "changed", "copied"}) {
      if (std::ranges::any_of(actions.at(meaning), is_in_cell)) out = {meaning, ++found > 1};
    }
    return out;
  }
};

/// A row on the chain cannot be withdrawn. So a column that tells successes from failures must have
/// known words only. A column with no known word, such as the state of a document, gets a note.
class Outcomes {
 public:
  Outcomes(const Columns& table, const Vocabulary& words) : table_(table), words_(words) {}

  /// `index`: that the row will have in the log.
  bool is_failure(const SheetRow& row, std::size_t index) {
    bool has_succeeded = false;
    for (const std::size_t column : table_.of("outcome")) {
      if (is_empty_cell(row.cell(column))) continue;
      const std::string word = normalized(row.cell(column));
      const Outcome outcome = words_.outcome_under(table_.form(column), word);
      if (has_succeeded && outcome != Outcome::failed) continue;
      Seen& seen = seen_[column];
      seen.has_zero = seen.has_zero || word == "0";
      seen.has_one = seen.has_one || word == "1";
      seen.has_known = seen.has_known || outcome != Outcome::unknown;
      if (outcome == Outcome::succeeded) {
        has_succeeded = true;
      } else if (outcome == Outcome::unknown || (has_succeeded && !words_.names("failed", word))) {
        seen.unknown.push_back(index);  // also if two columns contradict each other
      } else {
        return true;
      }
    }
    return false;
  }

  void judge_unknown(Log& log) const {
    for (const auto& [column, seen] : seen_) {
      if (seen.unknown.empty()) continue;
      const std::string letters = input::column_letters(column);
      std::string text = "its outcome in column " + letters;
      const std::string& heading = table_.form(column);
      const bool is_strict =
          seen.has_known || (seen.has_zero && seen.has_one) || words_.names("strict", heading);
      text.append(is_strict ? " is not known" : " counts as a success")
          .append("; name it with --column WORD=succeeded or =failed, or use --columns ignore=")
          .append(letters);
      if (!is_strict) {
        add_note(log.notes, log.lines.at(seen.unknown.front()).place, text);
        continue;
      }
      log.columns_of_parts.push_back(heading + "=strict");
      for (const std::size_t index : seen.unknown) {
        Line line = log.lines.at(index);
        if (!line.defect.empty() || line.patients.empty() || log.unreadable > kUnreadableMax)
          continue;
        line.defect = text;
        log.lines.replace(index, line);
        ++log.unreadable;
      }
    }
  }

 private:
  struct Seen {
    bool has_known = false;
    bool has_zero = false;
    bool has_one = false;
    std::vector<std::size_t> unknown;
  };
  const Columns& table_;
  const Vocabulary& words_;
  std::map<std::size_t, Seen> seen_;
};

/// Spreadsheets write 880,101 or 880.101 or 880101.0.
std::string log_number_of(std::string_view cell) {
  std::string out = normalized(cell);
  if (out.ends_with(".0") || out.ends_with(".00")) out.resize(out.rfind('.'));
  std::erase(out, ',');
  std::erase(out, '.');
  return out;
}

/// Order of the columns, spelling of the time and the patient's ids may differ between exports.
Hash content_of_row(const Columns& table, const SheetRow& row) {
  const std::array apart = {table.filled(row, "time"), table.filled(row, "date"),
                            table.filled(row, "patient"), table.filled(row, "person")};
  std::vector<std::string> cells;
  for (std::size_t i = 0; i < std::min(row.cells.size(), table.heading().cells.size()); ++i) {
    const std::string& cell = row.cells[i];
    if (std::ranges::count(apart, i) > 0) continue;
    // Each export counts its rows anew.
    if (!cell.empty() && table.heading().cells[i] != "序号") cells.push_back(cell);
  }
  std::ranges::sort(cells);
  crypto::Digest hash;
  for (const std::string& cell : cells) hash.update(as_bytes(cell)).update(as_bytes("\n"));
  return hash.finish();
}

Line line_of_row(const Columns& table, const SheetRow& row, std::string_view action,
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
  out.login = normalized(table.cell(row, "reader"));
  out.kind = enum_from_name<Kind>(action).value_or(Kind::opened);
  Patient patient{table.patient_id(row, table.filled(row, "patient")),
                  normalized(table.cell(row, "person"))};
  if (action != "ignored" && patient != Patient{}) out.patients.push_back(std::move(patient));
  finish_line(out, time, zone, out.number.empty() ? content_of_row(table, row) : Hash{});
  const bool is_short = row.cells.size() < table.heading().cells.size();
  if (is_short && out.time && table.has("action") && table.cell(row, "action").empty()) {
    out.defect = "it ends before its action";
  }
  if (out.number.contains("E+")) {
    out.defect = "a spreadsheet rounded its log number; export the log again";
  }
  if (!row.fault.empty()) out.defect = row.fault;
  return out;
}

bool is_about_session(std::string_view action) {
  bool has_word = false;
  const auto take = [&](input::Words words) {
    const auto found = std::ranges::find_if(
        words, [&](std::string_view word) { return action.starts_with(word); });
    if (found != words.end()) action.remove_prefix(found->size());
    return found != words.end();
  };
  while (!action.empty()) {
    if (take({"登录",     "登陆",  "登入",   "登出",  "退出",   "注销",     "用户",
              "系统",     "单点",  "成功",   "超时",  "锁屏",   "修改密码", "密码修改",
              "重置密码", "LOGIN", "LOGOUT", "LOGON", "LOGOFF", "USER"})) {
      has_word = true;
    } else if (!take({"(", ")", "-", "_", "/", ",", ":", "、", "已", "人员"})) {
      return false;
    }
  }
  return has_word;
}

/// A search may find nobody, and a session or a password belongs to no patient.
bool lacks_patient(const Line& line, const Action& action, std::string_view cell) {
  if (!line.patients.empty() || !line.defect.empty() ||
      is_one_of(action.meaning, {"ignored", "listed"}))
    return false;
  if (!line.time && (action.is_guess || line.login.empty())) return false;
  return !is_about_session(normalized(cell));
}

Result<void> check_columns(const Columns& table) {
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

/// A heading alone says that the system was not used, so it must not hide rows.
Result<void> check_line_ends(std::string_view text) {
  constexpr std::size_t kLookedAt = 4096;
  text = text.substr(0, text.find_last_not_of(kBlanks) + 1);
  if (has_text(text, "\n") || has_text(text, "\r") || has_text(text, "AuditMessage>")) return ok();
  for (text = text.substr(0, kLookedAt); !text.empty();) {
    const std::string_view cell = take_until(text, input::kTableSeparators);
    if (std::ranges::count_if(cell, [](char c) { return c >= '0' && c <= '9'; }) < 6) continue;
    return fail(Errc::bad_argument,
                "the table has no line ends, or no heading. `curl -d` removes line ends; use "
                "--data-binary");
  }
  return ok();
}

/// A file may have lost its first heading, and have a later one.
void look_above_heading(Columns& table, std::int16_t zone) {
  for (const SheetRow& row : table.sheet().above_heading()) {
    const Line line = line_of_row(table, row, "opened", zone);
    if (line.time && !line.patients.empty() && row.cells.size() >= table.heading().cells.size() &&
        std::ranges::count(row.cells, "") < 2)
      table.sheet().notes().doubt_line(row.line, "an access above the heading",
                                       "put the heading first");
  }
}

Log log_with_heading(const Columns& table, const Vocabulary& words) {
  Log out{.format = Format::csv, .heading = table.heading().text};
  for (const auto& [meaning, headings] : words.headings) {
    if (!table.has(meaning)) continue;
    out.columns.push_back(std::string(table.cell(table.heading(), meaning)) + "=" + meaning);
  }
  if (!table.has("action")) {
    out.notes.emplace_back(
        "no heading names the action, so all count as opened: --column HEADING=action");
  }
  return out;
}

}  // namespace

Result<Log> read_csv_log(std::string_view bytes, const ReadOptions& options) {
  constexpr std::size_t kHeadingBytesMax = 8 * 1024;  // the node keeps it with each hour
  Vocabulary words;
  for (const std::string& column : options.columns) TRY(words.add(column));
  for (std::string_view rest = options.table.columns; !rest.empty();)
    TRY(words.add(take_until(rest, ",")));
  if (!is_workbook(bytes) && !bytes.starts_with('<')) TRY(check_line_ends(bytes));
  TRY(Columns table,
      Columns::open(bytes, words.headings, {words.letters, options.table.rows, options.table.sheet},
                    check_columns, kLinesMax));
  Log out = log_with_heading(table, words);
  if (!is_text_within(out.heading, kHeadingBytesMax))
    return fail(Errc::limit_exceeded,
                "the heading is no text of at most 8 KiB; export fewer columns");
  if (line_of_row(table, table.heading(), "opened", options.utc_offset_minutes).time)
    return fail(Errc::bad_argument, "the table begins with an access; put a heading above it");
  look_above_heading(table, options.utc_offset_minutes);
  Outcomes outcomes(table, words);
  std::map<std::string, Action> actions;
  bool has_patient = false;
  bool has_access = false;
  while (true) {
    TRY(const auto row, table.next());
    if (!row) break;
    if (actions.size() > 1000) actions.clear();
    const auto [known, is_new] = actions.try_emplace(std::string(table.cell(*row, "action")));
    Action& action = known->second;
    if (is_new) action = words.action_of(known->first);
    Line line = line_of_row(table, *row, action.meaning, options.utc_offset_minutes);
    has_patient = has_patient || !line.patients.empty();
    has_access = has_access || (line.time && line.defect.empty() && action.meaning != "ignored");
    if (lacks_patient(line, action, known->first) && !outcomes.is_failure(*row, out.lines.size())) {
      line.defect =
          "it names no patient; fill in the patient, or if its action concerns none: --column "
          "WORD=ignored";
    }
    const auto is_access = [&] { return line.defect.empty() && !line.patients.empty(); };
    if (is_access() && outcomes.is_failure(*row, out.lines.size())) line.patients.clear();
    if (is_access()) table.doubt_failures(*row, {"outcome"});
    if (is_access() && table.has("action") && std::exchange(action.is_guess, false)) {
      add_note(out.notes, row->line,
               "its action counts as " + std::string(action.meaning) +
                   "; to change that: --column WORD=opened, listed, copied, changed or ignored");
    }
    if (!line.time && line.defect.empty()) table.sheet().notes().leave_out(row->line, "no time");
    if (!add_line(out, std::move(line))) break;
  }
  outcomes.judge_unknown(out);
  // A table whose rows were all left out does not say that the system was not used.
  if (out.lines.empty() && out.remarks == 0 && !options.table.rows.empty())
    return fail(Errc::bad_argument, "no row is left; check --rows");
  // Auditors would read that no patient's data was opened in this time.
  if (has_access && !has_patient && out.lines.size() > 1) {
    return fail(Errc::bad_argument,
                "the patient's column is empty in every access. Export the log with the patient "
                "ids, or mark actions that concern no patient: --column WORD=ignored");
  }
  const auto names_patient = [](const Line& line) { return !line.patients.empty(); };
  if (out.lines.size() > 1 && std::ranges::none_of(out.lines, names_patient))
    add_note(out.notes, table.heading().line, "no line below it is an access to a patient's data");
  out.left_out = table.left_out();
  return out;
}

}  // namespace baolian::access_log
