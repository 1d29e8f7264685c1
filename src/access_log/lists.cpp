#include "access_log/lists.h"

#include <sstream>

#include "access_log/csv_table.h"
#include "access_log/formats.h"
#include "access_log/log_time.h"
#include "core/normalized_text.h"
#include "fhir/person_number.h"

namespace baolian::access_log {

void add_note(std::vector<std::string>& notes, std::size_t line, const std::string& what) {
  if (notes.size() < 10) notes.push_back("line " + std::to_string(line) + ": " + what);
}

Result<PatientList> read_patients(std::string_view bytes, const std::vector<std::string>& systems) {
  TRY(const std::string text, text_of_file(bytes));
  CsvTable table(text, {{"patient", kPatientHeadings},
                        {"number", {"NUMBER", "PERSON", "身份证号", "身份证号码", "证件号码"}}});
  if (!table.has("patient") || !table.has("number")) {
    return fail(Errc::bad_argument, "a list of patients needs the headings patient and number");
  }
  PatientList out;
  std::map<std::string, std::string> known;
  while (auto row = table.next()) {
    const std::string id = normalized(table.cell(*row, "patient"));
    const std::string_view number = table.cell(*row, "number");
    if (number.empty() && row->defect.empty()) {
      ++out.without_number;
      continue;
    }
    const auto person = fhir::read_person_number(number, systems);
    if (!person && row->defect.empty()) row->defect = person.error().context;
    if (id.empty() || id.size() > kNameBytesMax) row->defect = "it has no patient id";
    if (row->defect.empty() &&
        known.try_emplace(id, person->number).first->second != person->number) {
      row->defect = "an earlier line has another number for this patient";
    }
    if (row->defect.empty()) {
      out.numbers.emplace_back(id, person->number);
    } else {
      ++out.unreadable;
      add_note(out.notes, row->line, row->defect);
    }
  }
  return out;
}

Result<std::vector<StaffLogin>> read_staff(std::string_view bytes,
                                           std::int16_t utc_offset_minutes) {
  TRY(const std::string text, text_of_file(bytes));
  CsvTable table(text, {{"member", {"MEMBER", "成员"}},
                        {"name", {"NAME", "姓名"}},
                        {"department", {"DEPARTMENT", "科室"}},
                        {"since", {"SINCE", "接手日期"}},
                        {"login", {"LOGIN", "LOGINS", "登录名", "工号"}}});
  if (!table.has("login") || !(table.has("member") || table.has("name"))) {
    return fail(Errc::bad_argument, "a list of staff needs the headings login, and member or name");
  }
  std::vector<StaffLogin> out;
  std::map<std::pair<std::string, std::optional<TimeMs>>, std::string> owners;
  while (auto row = table.next()) {
    const auto cell = [&](const char* meaning) {
      const std::string_view value = table.cell(*row, meaning);
      if (value.size() > kNameBytesMax) row->defect = "a cell is longer than 256 bytes";
      return std::string(value);
    };
    auto since = read_time(cell("since"), utc_offset_minutes);
    if (!since) since = read_time(cell("since") + " 00:00", utc_offset_minutes);
    if (!since && !cell("since").empty()) row->defect = "'since' is not like 2026-12-21";
    std::istringstream logins(cell("login"));
    for (std::string login; logins >> login;) {
      out.push_back({row->line, normalized(login), cell("member"), cell("name"), cell("department"),
                     since ? std::optional(since->at) : std::nullopt});
      const std::string owner = out.back().member + "\n" + out.back().name;
      if (owners.try_emplace({out.back().login, out.back().since}, owner).first->second != owner) {
        row->defect =
            "an earlier line gives this login to another person; the column 'since' tells them "
            "apart";
      }
    }
    if (!row->defect.empty()) {
      return fail(Errc::bad_argument, "line " + std::to_string(row->line) + ": " + row->defect);
    }
  }
  for (StaffLogin& one : out) {
    const auto later = owners.upper_bound({one.login, std::nullopt});
    if (!one.since && later != owners.end() && later->first.first == one.login)
      one.since = TimeMs{};
  }
  std::ranges::stable_sort(out, {},
                           [](const StaffLogin& one) { return one.since.value_or(TimeMs{}); });
  return out;
}

}  // namespace baolian::access_log
