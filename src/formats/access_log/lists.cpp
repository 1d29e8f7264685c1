#include "formats/access_log/lists.h"

#include <algorithm>
#include <sstream>
#include <tuple>

#include "core/normalized_text.h"
#include "formats/access_log/columns.h"
#include "formats/access_log/formats.h"
#include "formats/access_log/log_time.h"
#include "formats/fhir/person_number.h"
#include "formats/input/table_words.h"

namespace baolian::access_log {
namespace {

constexpr std::size_t kPatientLinesMax = 5'000'000;
constexpr std::size_t kLoginsMax = 100'000;
const std::vector<std::string> kNumberHeadings = {"NUMBER", "PERSON", "身份证号", "身份证号码",
                                                  "证件号码"};

/// The result points into one of the arguments.
Result<std::string_view> table_of_file(std::string_view bytes, const input::TableChoices& choices,
                                       std::string& text) {
  if (is_workbook(bytes)) return bytes;
  TRY(text, text_of_file(bytes, choices.encoding));
  return std::string_view(text);
}

/// The next row that is no total.
Result<std::optional<input::SheetRow>> next_listed(Columns& table) {
  const auto is_total = [](const std::string& cell) {
    return is_one_of(cell, {"合计", "总计", "小计", "Total"});
  };
  while (true) {
    TRY(auto row, table.next());
    if (row) table.doubt_failures(*row, {});
    if (!row || std::ranges::none_of(row->cells, is_total)) return row;
    table.sheet().notes().leave_out(row->line, "total");
  }
}

std::set<std::string> ids_of_row(Columns& table, const input::SheetRow& row) {
  const std::size_t first = table.filled(row, "patient");
  for (const std::size_t column : table.of("patient")) {
    if (is_empty_cell(row.cell(column)) || row.cell(column) == row.cell(first)) continue;
    table.sheet().notes().leave_out(
        row.line, "only the further id in column " + input::column_letters(column));
  }
  std::set<std::string> out;
  const std::string issuer = issuer_name(table.cell(row, "issuer"));
  const std::string text = table.patient_id(row, first);
  for (PatientId& one : has_text(text, "^^^") ? ids_of(text) : std::vector{PatientId{text, {}}}) {
    if (!issuer.empty()) one.issuer = issuer;
    if (!one.id.empty()) out.insert(one.text());
  }
  return out;
}

Result<void> check_patient_columns(const Columns& table) {
  if (table.has("patient") && table.has("number")) return ok();
  return fail(Errc::bad_argument,
              "a list of patients needs the headings patient and number; or name their columns: "
              "--columns patient=A,number=B");
}

Result<void> check_staff_columns(const Columns& table) {
  if (table.has("login") && (table.has("member") || table.has("name"))) return ok();
  return fail(Errc::bad_argument,
              "a list of staff needs the headings login, and member or name; or name their "
              "columns: --columns login=A,name=B");
}

Result<void> check_visit_columns(const Columns& table) {
  if (table.has("number") && table.has("department") && table.has("from")) return ok();
  return fail(Errc::bad_argument,
              "a list of visits needs the headings number, department and from; or name their "
              "columns: --columns number=A,name=B,department=C,from=D,to=E");
}

Result<ListedVisit> visit_of_row(const Columns& table, const input::SheetRow& row,
                                 std::int16_t zone, const std::vector<std::string>& systems) {
  if (!row.fault.empty()) return fail(Errc::bad_argument, row.fault);
  const auto day_in = [&](const std::string& meaning) -> Result<std::uint32_t> {
    const auto day = input::read_day(table.cell(row, meaning), zone);
    if (day && *day > 0) return static_cast<std::uint32_t>(*day);
    return fail(Errc::bad_argument, "'" + meaning + "' is not a day like 2026-12-21");
  };
  TRY(fhir::PersonNumber person, fhir::read_person_number(table.cell(row, "number"), systems));
  ListedVisit out{std::move(person.number), normalized(table.cell(row, "name")),
                  normalized(table.cell(row, "department"))};
  if (std::max(out.name.size(), out.department.size()) > kNameBytesMax)
    return fail(Errc::bad_argument, "a cell is longer than 256 bytes");
  TRY(out.from, day_in("from"));
  if (table.cell(row, "to").empty()) return out;
  TRY(out.to, day_in("to"));
  if (out.to < out.from) return fail(Errc::bad_argument, "'to' is before 'from'");
  return out;
}

bool mentions_cancellation(std::string_view text) {
  return input::has_any(text, {"退号", "退挂", "退诊", "退院", "作废", "取消", "撤销", "爽约",
                               "未就诊", "CANCEL", "VOIDED", "NOSHOW", "NO-SHOW"});
}

bool says_visit_cancelled(std::string_view text) {
  return input::is_any(text, {"退号", "已退号", "作废", "已作废", "取消", "已取消", "撤销",
                              "已撤销", "爽约", "已爽约", "取消挂号", "取消入院", "CANCELLED",
                              "CANCELED", "VOID", "VOIDED", "NOSHOW", "NO-SHOW"});
}

bool says_patient_came(std::string_view text) {
  return input::is_any(
      text, {"已就诊", "就诊中", "已接诊", "已诊", "诊毕", "在院", "住院中", "已入院", "出院",
             "已出院", "ARRIVED", "ADMITTED", "DISCHARGED", "FINISHED"});
}

/// Says whether the visit itself is valid. A void invoice or prescription cancels no visit.
struct VisitStatusColumn {
  std::size_t index = 0;
  bool is_mark = false;    ///< filled only for a cancellation
  bool is_filter = false;  ///< the user has named its accepted texts
};

/// Doubts the other headings and titles that mention a cancellation.
std::vector<VisitStatusColumn> use_visit_statuses(Columns& table, const input::RowChoices& chosen) {
  input::TableNotes& notes = table.sheet().notes();
  std::vector<VisitStatusColumn> out;
  for (std::size_t i = 0; i < table.heading().cells.size(); ++i) {
    if (notes.is_used(i) || notes.is_ignored(i)) continue;
    // The whole title, because a remark in brackets can give 1 another meaning.
    const bool is_mark = input::is_any(
        notes.title(i), {"退号时间", "退号日期", "退号标志", "是否退号", "作废时间", "作废日期",
                         "作废标志", "是否作废", "CANCELLED", "CANCELED"});
    if (is_mark || input::is_any(table.form(i), {"状态", "挂号状态", "就诊状态", "住院状态",
                                                 "在院状态", "STATUS"})) {
      out.push_back({i, is_mark, !notes.is_unread(i)});
      notes.use(i, "status");
    } else if (notes.is_unread(i) && mentions_cancellation(notes.title(i))) {
      notes.doubt_column(table.heading().line, i, "a word for a cancellation");
    }
  }
  for (const input::SheetRow& row : table.sheet().above_heading()) {
    if (chosen.of_line(row.line) != input::RowChoices::Choice::ask) continue;
    if (std::ranges::any_of(row.cells, [](const std::string& cell) {
          return mentions_cancellation(normalized(cell));
        }))
      notes.doubt_line(row.line, "a word for a cancellation",
                       "if it changes nothing: --rows use={}");
  }
  return out;
}

/// Fit::contrary: the visit is cancelled.
input::Fit fit_of_visit_status(const VisitStatusColumn& column, std::string_view cell,
                               std::uint32_t today) {
  using input::Fit;
  if (is_empty_cell(cell)) return Fit::neutral;
  const std::string text = normalized(cell);
  if (says_visit_cancelled(text)) return Fit::contrary;
  const input::Asks asks = column.is_mark ? input::Asks::whether_not : input::Asks::state;
  if (text == "未退号" || input::fit_of_cell(asks, text) == Fit::agrees) return Fit::agrees;
  if (!column.is_mark) {
    const bool is_valid = says_patient_came(text) || input::is_any(text, {"已挂号", "REGISTERED"});
    return is_valid ? Fit::agrees : Fit::unknown;
  }
  // Databases write 1900-01-01, 1970-01-01 or 9999-12-31 for "never".
  constexpr std::int32_t kFirstDayOf2001 = 11'323;
  const auto day = input::read_day(cell);
  const bool is_real_day =
      day && *day >= kFirstDayOf2001 && static_cast<std::uint32_t>(*day) <= today + 1;
  return is_real_day || input::is_yes(text) || text == "1" ? Fit::contrary : Fit::unknown;
}

/// Doubts what the row does not say plainly.
bool is_cancelled_visit(input::TableNotes& notes, const input::SheetRow& row,
                        const std::vector<VisitStatusColumn>& columns, std::uint32_t today) {
  const bool is_cancelled = std::ranges::any_of(columns, [&](const VisitStatusColumn& one) {
    return fit_of_visit_status(one, row.cell(one.index), today) == input::Fit::contrary;
  });
  for (const VisitStatusColumn& one : columns) {
    const std::string_view cell = row.cell(one.index);
    const std::string text = is_empty_cell(cell) ? "" : normalized(cell);
    if (is_cancelled && says_patient_came(text))
      notes.doubt_line(row.line, "cancelled, but the patient came",
                       "correct it, or --rows ignore={}");
    if (is_cancelled || one.is_filter) continue;
    const input::Fit fit = fit_of_visit_status(one, cell, today);
    if (!one.is_mark || fit == input::Fit::unknown)
      notes.note_status(row.line, one.index, text, fit);
  }
  if (is_cancelled) return true;
  notes.look_at(row.line, row.cells);
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    if (notes.is_unread(i) && mentions_cancellation(normalized(row.cells[i])))
      notes.doubt_column(row.line, i, "a word for a cancellation");
  }
  return false;
}

/// A patient can register again or be admitted on the same day. So among the lines of one visit, a
/// valid line and the later end count. An end in the future replaces no past end.
void reconcile_visit_lines(VisitList& list, std::uint32_t today) {
  const auto key = [](const ListedVisit* one) {
    return std::tie(one->number, one->department, one->from);
  };
  std::vector<ListedVisit*> sorted;
  sorted.reserve(list.visits.size());
  for (ListedVisit& one : list.visits) sorted.push_back(&one);
  std::ranges::sort(sorted, [&](const ListedVisit* a, const ListedVisit* b) {
    return key(a) == key(b) ? a->to > b->to : key(a) < key(b);
  });
  for (std::size_t i = 1; i < sorted.size(); ++i) {
    const ListedVisit* const longer = sorted[i - 1];
    ListedVisit* const one = sorted[i];
    if (one->to && key(one) == key(longer) && (one->to > today) == (longer->to > today))
      one->to = longer->to;
  }
  const std::size_t overruled = std::erase_if(list.cancelled, [&](const ListedVisit& one) {
    return std::ranges::binary_search(sorted, key(&one), {}, key);
  });
  if (overruled > 0)
    list.notes.push_back("cancelled lines whose visit also has a valid line, and stays: " +
                         std::to_string(overruled));
}

std::string note_on_long_stays(const std::vector<std::size_t>& lines) {
  const std::size_t named = std::min<std::size_t>(lines.size(), 10);
  std::string out;
  for (std::size_t i = 0; i < named; ++i)
    out.append(i == 0 ? "line " : ", ").append(std::to_string(lines[i]));
  if (named < lines.size())
    out.append(" and ").append(std::to_string(lines.size() - named)).append(" more");
  return out + ": a stay without 'to', or with one in the future, counts only until " +
         std::to_string(kRunningStayDays) +
         " days after 'from'. Enter its last day, or today if it goes on";
}

}  // namespace

void add_note(std::vector<std::string>& notes, std::size_t line, const std::string& what) {
  if (notes.size() < 10) notes.push_back("line " + std::to_string(line) + ": " + what);
}

Result<PatientList> read_patients(std::string_view bytes, const std::vector<std::string>& systems,
                                  const input::TableChoices& choices) {
  const Headings headings = {{"patient", kPatientHeadings},
                             {"issuer", {"ISSUER", "编号来源"}},
                             {"number", kNumberHeadings}};
  std::string text;
  TRY(const std::string_view file, table_of_file(bytes, choices, text));
  TRY(Columns table,
      Columns::open(file, headings, choices, check_patient_columns, kPatientLinesMax));
  PatientList out;
  out.texts = std::make_shared<std::pmr::monotonic_buffer_resource>();
  const auto kept = [&](const std::string& one) {
    auto* const copy = static_cast<char*>(out.texts->allocate(one.size(), 1));
    return std::string_view(copy, one.copy(copy, one.size()));
  };
  std::map<std::string_view, std::string_view> known;  // points into `out`
  while (true) {
    TRY(auto row, next_listed(table));
    if (!row) break;
    const std::string_view number = table.cell(*row, "number");
    if (number.empty() && row->fault.empty()) {
      ++out.without_number;
      continue;
    }
    const auto person = fhir::read_person_number(number, systems);
    if (!person && row->fault.empty()) row->fault = person.error().context;
    const std::set<std::string> ids = ids_of_row(table, *row);
    if (ids.empty() && row->fault.empty()) row->fault = "it has no patient id";
    for (const std::string& id : ids) {
      if (id.size() > kNameBytesMax) row->fault = "its patient id is longer than 256 bytes";
      if (has_text(id, "E+")) row->fault = "a spreadsheet rounded its patient id";
      const auto earlier = known.find(id);
      if (row->fault.empty() && earlier != known.end() && earlier->second != person->number)
        row->fault = "an earlier line has another number for this patient";
    }
    if (row->fault.empty()) {
      for (const std::string& id : ids)
        known.emplace(out.numbers.emplace_back(kept(id), kept(person->number)));
    } else {
      ++out.unreadable;
      add_note(out.notes, row->line, row->fault);
      out.rejected.add(table.heading().text, {row->line, row->fault}, row->text);
    }
  }
  out.has_plain_digits =
      std::ranges::any_of(out.numbers, [](const auto& one) { return is_digits(one.first); });
  out.left_out = table.left_out();
  return out;
}

Result<StaffList> read_staff(std::string_view bytes, std::int16_t utc_offset_minutes,
                             const input::TableChoices& choices,
                             const std::vector<std::string>& systems) {
  const Headings headings = {
      {"member", {"MEMBER", "成员"}},         {"name", {"NAME", "姓名"}},
      {"department", {"DEPARTMENT", "科室"}}, {"number", kNumberHeadings},
      {"since", {"SINCE", "接手日期"}},       {"login", {"LOGIN", "LOGINS", "登录名", "工号"}}};
  std::string text;
  TRY(const std::string_view file, table_of_file(bytes, choices, text));
  TRY(Columns table, Columns::open(file, headings, choices, check_staff_columns, kLoginsMax));
  std::vector<StaffLogin> out;
  std::map<std::pair<std::string, std::optional<TimeMs>>, std::string> owners;
  while (true) {
    TRY(auto row, next_listed(table));
    if (!row) break;
    const auto cell = [&](const char* meaning) {
      const std::string_view value = table.cell(*row, meaning);
      if (value.size() > kNameBytesMax) row->fault = "a cell is longer than 256 bytes";
      return std::string(value);
    };
    auto since = read_time(cell("since"), utc_offset_minutes);
    if (!since) since = read_time(cell("since") + " 00:00", utc_offset_minutes);
    if (!since && !cell("since").empty()) row->fault = "'since' is not like 2026-12-21";
    if (cell("login").empty()) table.sheet().notes().leave_out(row->line, "no login");
    const auto person = fhir::read_person_number(table.cell(*row, "number"), systems);
    if (!person && !table.cell(*row, "number").empty())
      table.sheet().notes().leave_out(row->line, "only the number, which is not valid");
    std::istringstream logins(cell("login"));
    for (std::string login; logins >> login;) {
      out.push_back({row->line, normalized(login), cell("member"), cell("name"), cell("department"),
                     since ? std::optional(since->at) : std::nullopt,
                     person ? person->number : ""});
      const std::string owner = out.back().member + "\n" + out.back().name;
      if (owners.try_emplace({out.back().login, out.back().since}, owner).first->second != owner) {
        row->fault =
            "an earlier line gives this login to another person; the column 'since' tells them "
            "apart";
      }
    }
    if (out.size() > kLoginsMax) row->fault = "a list has at most 100,000 logins; divide it";
    if (!row->fault.empty()) {
      return fail(Errc::bad_argument, "line " + std::to_string(row->line) + ": " + row->fault);
    }
  }
  for (StaffLogin& one : out) {
    const auto later = owners.upper_bound({one.login, std::nullopt});
    if (!one.since && later != owners.end() && later->first.first == one.login)
      one.since = TimeMs{};
  }
  std::ranges::stable_sort(out, {},
                           [](const StaffLogin& one) { return one.since.value_or(TimeMs{}); });
  return StaffList{std::move(out), table.left_out()};
}

Result<VisitList> read_visits(std::string_view bytes, std::int16_t utc_offset_minutes,
                              const input::TableChoices& choices,
                              const std::vector<std::string>& systems, std::uint32_t today) {
  const Headings headings = {
      {"number", kNumberHeadings},
      {"name", {"NAME", "姓名", "患者姓名", "病人姓名"}},
      {"department", {"DEPARTMENT", "科室", "科室名称", "就诊科室", "挂号科室", "入院科室"}},
      {"from",
       {"FROM", "入院日期", "入院时间", "就诊日期", "就诊时间", "挂号日期", "挂号时间",
        "开始日期"}},
      {"to", {"TO", "出院日期", "出院时间", "结束日期"}}};
  std::string text;
  TRY(const std::string_view file, table_of_file(bytes, choices, text));
  TRY(Columns table, Columns::open(file, headings, choices, check_visit_columns, kLinesMax));
  TRY(const input::RowChoices chosen, input::RowChoices::read(choices.rows));
  const std::vector<VisitStatusColumn> statuses = use_visit_statuses(table, chosen);
  VisitList out;
  out.has_ends = table.has("to");
  std::vector<std::size_t> long_stays;
  if (!out.has_ends) out.notes.emplace_back("no column 'to': each visit lasts one day");
  if (!table.has("name")) out.notes.emplace_back("no column 'name': surnames are not compared");
  while (true) {
    TRY(const auto row, next_listed(table));
    if (!row) break;
    if (row->fault.empty() && table.cell(*row, "number").empty()) {
      ++out.without_number;
    } else if (auto visit = visit_of_row(table, *row, utc_offset_minutes, systems)) {
      if (is_cancelled_visit(table.sheet().notes(), *row, statuses, today)) {
        out.cancelled.push_back(*std::move(visit));
        continue;
      }
      const auto is_finished = [&cells = *row](const VisitStatusColumn& one) {
        return input::is_any(normalized(cells.cell(one.index)), {"已就诊", "已诊", "诊毕"});
      };
      if (out.has_ends && !visit->to && std::ranges::any_of(statuses, is_finished))
        visit->to = visit->from;
      if (out.has_ends && (!visit->to || visit->to > today) &&
          visit->from + kRunningStayDays < today)
        long_stays.push_back(row->line);
      out.visits.push_back(*std::move(visit));
    } else {
      ++out.unreadable;
      add_note(out.notes, row->line, visit.error().context);
      out.rejected.add(table.heading().text, {row->line, visit.error().context}, row->text);
    }
  }
  reconcile_visit_lines(out, today);
  const auto is_running = [today](const ListedVisit& one) { return !one.to || one.to > today; };
  if (const auto running = std::ranges::count_if(out.visits, is_running);
      out.has_ends && running > 0) {
    out.notes.push_back("lines that count as stays that go on: " + std::to_string(running) +
                        ". For an outpatient's visit, enter its day in 'to'");
  }
  if (!long_stays.empty()) out.notes.push_back(note_on_long_stays(long_stays));
  out.left_out = table.left_out();
  return out;
}

}  // namespace baolian::access_log
