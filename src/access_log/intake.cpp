#include "access_log/intake.h"

#include <map>
#include <set>
#include <tuple>

#include "access_log/formats.h"
#include "access_log/lists.h"
#include "access_log/log_time.h"
#include "contracts/calendar.h"
#include "crypto/hash.h"
#include "fhir/person_number.h"

namespace baolian::access_log {
namespace {

struct InFile {
  std::set<Hash> accesses;
  std::map<Hash, bool> came_before;
};

/// An access is known by what its line names, and by its person: a system that merges two patients
/// changes the id in old lines. Two ids in one file both count: a newborn may have its mother's
/// number until that is corrected.
void add_access(const Line& line, const Patient& patient, const Surroundings& around,
                InFile& in_file, Intake& out) {
  Access access{&line, event_of(line), {}, patient.id.empty() ? patient.number : patient.id, {}};
  const auto person = fhir::read_person_number(patient.number, around.person_id_systems);
  access.person = person ? person->number : around.person_of(access.patient);
  const std::string_view id =
      line.number.empty() ? std::string_view(access.patient) : without_leading(access.patient, "0");
  access.identity = identity_of(access.event, person ? access.person : "id " + std::string(id));
  const auto is_known = [&](const Hash& identity) {
    const auto [known, is_new] = in_file.came_before.try_emplace(identity);
    if (is_new) known->second = around.is_known(*line.time, identity);
    return known->second;
  };
  const bool is_from_list = !person && !access.person.empty();
  if (!in_file.accesses.insert(access.identity).second || is_known(access.identity) ||
      (is_from_list && is_known(identity_of(access.event, access.person)))) {
    ++out.counts.repeated;
    return;
  }
  ++(*line.time > around.now ? out.counts.waiting
     : access.person.empty() ? out.counts.unassigned
                             : out.counts.accesses);
  out.accesses.push_back(std::move(access));
}

}  // namespace

/// A number alone is not enough, because a sender of syslog counts from 1 after each start,
/// and some tables number visits. Spreadsheets drop seconds and leading zeros.
Hash event_of(const Line& line) {
  if (line.number.empty()) return crypto::sha256({encode(*line.time), line.content.view()});
  return crypto::sha256({encode(line.time->value / kMinuteMs), encode(line.kind),
                         as_bytes(without_leading(line.login, "0")), as_bytes("\n"),
                         as_bytes(without_leading(line.number, "0"))});
}

Hash identity_of(const Hash& event, std::string_view person) {
  return crypto::sha256({event.view(), as_bytes(person)});
}

Intake take_in(const Log& log, const Surroundings& around) {
  Intake out;
  out.notes = log.notes;
  if (log.lines.empty()) out.complete_until = around.now;
  const std::uint32_t today = contracts::civil_day(around.now, around.utc_offset_minutes);
  std::uint32_t day = today;
  InFile in_file;
  for (const Line& line : log.lines) {
    if (!line.defect.empty()) {
      ++out.counts.unreadable;
      add_note(out.notes, line.place, line.defect);
      continue;
    }
    if (line.time) day = contracts::civil_day(*line.time, around.utc_offset_minutes);
    if (line.time && *line.time <= around.now) {
      out.complete_until = std::max(out.complete_until, *line.time);
    }
    const bool is_too_old = !line.patients.empty() && day + kDaysBack < today;
    // Such a line is repeated, or it belongs into a gap, which then stays open.
    const bool is_passed = is_too_old && *line.time <= around.complete_until;
    // In a table, a row without a time is a remark such as the number of rows.
    const auto counter = counter_of(line.number, day);
    if (counter && !is_passed && log.has_own_numbers && (line.time || log.format == Format::atna)) {
      out.numbers.push_back({day, *counter, *counter});
    }
    if (line.patients.empty()) {
      ++out.counts.ignored;
    } else if (is_too_old) {
      out.counts.too_old += line.patients.size();
      if (!is_passed && around.complete_until != TimeMs{}) out.lost += line.patients.size();
    } else {
      for (const Patient& patient : line.patients) add_access(line, patient, around, in_file, out);
    }
  }
  return out;
}

std::vector<Row> join_rows(std::vector<Row> rows, std::int16_t utc_offset_minutes) {
  const auto key = [&](const Row& row) {
    return std::tuple(start_of(kHourMs, row.first, utc_offset_minutes),
                      std::string_view(row.person), std::string_view(row.reader), row.is_program,
                      row.kind);
  };
  std::ranges::sort(rows, {}, key);
  std::vector<Row> out;
  for (Row& row : rows) {
    if (out.empty() || key(out.back()) != key(row)) {
      out.push_back(std::move(row));
    } else {
      out.back().first = std::min(out.back().first, row.first);
      out.back().count += row.count;
    }
  }
  std::ranges::stable_sort(out, {}, &Row::first);
  return out;
}

}  // namespace baolian::access_log
