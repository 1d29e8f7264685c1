#include "formats/access_log/intake.h"

#include <map>
#include <set>
#include <tuple>

#include "contracts/calendar.h"
#include "crypto/hash.h"
#include "formats/access_log/formats.h"
#include "formats/access_log/lists.h"
#include "formats/access_log/log_time.h"
#include "formats/fhir/person_number.h"

namespace baolian::access_log {
namespace {

struct InFile {
  Lines::Iterator line;                  ///< that is being taken
  std::map<Hash, std::string> accesses;  ///< with Patient::id
  std::map<Hash, bool> came_before;
};

/// An access is known by what its line names, and by its person: a system that merges two patients
/// changes the id in old lines. Two ids in one file both count: a newborn may have its mother's
/// number until that is corrected.
void add_access(const Line& line, const Patient& patient, const Surroundings& around,
                InFile& in_file, Intake& out) {
  Access access{in_file.line, *line.time, {}, patient.id.empty() ? patient.number : patient.id, {}};
  const auto person = fhir::read_person_number(patient.number, around.person_id_systems);
  access.person = person ? person->number : around.person_of(access.patient);
  std::string_view id = first_id(access.patient);
  if (!line.number.empty()) id = without_leading(id, "0");
  access.identity = identity_of(line.event, person ? access.person : "id " + std::string(id));
  // The issuer counts only where it must: another export of the line may not name it.
  const auto twin = in_file.accesses.find(access.identity);
  if (!person && twin != in_file.accesses.end() && twin->second != patient.id &&
      first_id(twin->second) == first_id(patient.id) &&
      (access.person.empty() || access.person != around.person_of(twin->second))) {
    access.identity = identity_of(line.event, "ids " + patient.id);
  }
  const auto is_known = [&](const Hash& identity) {
    if (!around.is_known) return false;
    const auto [known, is_new] = in_file.came_before.try_emplace(identity);
    if (is_new) known->second = around.is_known(*line.time, identity);
    return known->second;
  };
  const bool is_from_list = !person && !access.person.empty();
  if (!in_file.accesses.emplace(access.identity, patient.id).second || is_known(access.identity) ||
      (is_from_list && is_known(identity_of(line.event, access.person)))) {
    ++out.counts.repeated;
    return;
  }
  ++(*line.time > around.now ? out.counts.waiting
     : access.person.empty() ? out.counts.unassigned
                             : out.counts.accesses);
  out.accesses.push_back(std::move(access));
}

void add_number(std::vector<NumberRun>& runs, std::string_view number, std::uint32_t day) {
  const auto counter = counter_of(number, day);
  if (!counter) return;
  if (!runs.empty() && runs.back().day == day && runs.back().last + 1 == *counter) {
    ++runs.back().last;
  } else {
    runs.push_back({day, *counter, *counter});
  }
}

bool is_too_old(const Line& line, const Surroundings& around) {
  return !line.patients.empty() &&
         contracts::civil_day(*line.time, around.utc_offset_minutes) + kDaysBack <
             contracts::civil_day(around.now, around.utc_offset_minutes);
}

/// Such a line is repeated, or it belongs into a gap, which then stays open.
bool is_passed(const Line& line, const Surroundings& around) {
  return is_too_old(line, around) && *line.time <= around.complete_until;
}

void take_line(const Log& log, const Line& line, const Surroundings& around, InFile& in_file,
               Intake& out) {
  if (!line.defect.empty()) {
    ++out.counts.unreadable;
    return add_note(out.notes, line.place, line.defect);
  }
  if (line.time && *line.time <= around.now)
    out.complete_until = std::max(out.complete_until, *line.time);
  if (line.time && !line.origin && log.has_own_numbers && !is_passed(line, around))
    add_number(out.numbers, line.number,
               contracts::civil_day(*line.time, around.utc_offset_minutes));
  if (line.patients.empty()) {
    ++out.counts.ignored;
  } else if (is_too_old(line, around)) {
    out.counts.too_old += line.patients.size();
    if (!is_passed(line, around) && around.complete_until != TimeMs{})
      out.lost += line.patients.size();
  } else {
    for (const Patient& patient : line.patients) add_access(line, patient, around, in_file, out);
  }
}

}  // namespace

Hash identity_of(const Hash& event, std::string_view person) {
  return crypto::digest({event.view(), as_bytes(person)});
}

Intake begin_intake(const Log& log, TimeMs now) {
  Intake out;
  out.notes = log.notes;
  out.counts.ignored = log.remarks;
  const bool goes_on = !log.pages.empty() && !log.pages.back().next.empty();
  if (log.lines.empty() && log.remarks == 0 && !goes_on) out.complete_until = now;
  return out;
}

Intake take_in(const Log& log, const Surroundings& around) {
  Intake out = begin_intake(log, around.now);
  out.accesses.reserve(log.lines.size());
  InFile in_file;
  for (in_file.line = log.lines.begin(); in_file.line != log.lines.end(); ++in_file.line)
    take_line(log, *in_file.line, around, in_file, out);
  return out;
}

Intake take_in(const Log& log, const Surroundings& around, const Issuers& issuers) {
  Intake out = take_in(log, around);
  std::set<std::string> unnamed;
  add_unnamed_issuers(out, issuers, unnamed);
  if (!unnamed.empty()) out.notes.push_back(issuers_question(unnamed));
  return out;
}

std::size_t take_in_part(const Log& log, std::size_t first, const Surroundings& around,
                         Intake& out) {
  constexpr std::size_t kPartBytes = 1024 * 1024;
  constexpr std::size_t kAccessBytes = 400;
  out.accesses.clear();
  InFile in_file;
  std::size_t next = first;
  for (std::size_t bytes = 0; next < log.lines.size(); ++next) {
    in_file.line = {&log.lines, next};
    const Line line = *in_file.line;
    // The patients of one event stay together; see add_access().
    if (bytes > kPartBytes &&
        (bytes > 8 * kPartBytes || line.event != log.lines.at(next - 1).event))
      break;
    bytes += log.heading.size() + line.text.size() + line.patients.size() * kAccessBytes;
    take_line(log, line, around, in_file, out);
  }
  return next;
}

SenderNumbers numbers_of_senders(const Log& log, const Surroundings& around) {
  SenderNumbers out;
  if (!log.has_own_numbers) return out;
  const auto first =
      std::ranges::find_if(log.lines, [](const Line& line) { return line.time.has_value(); });
  TimeMs time = first == log.lines.end() ? around.now : *first->time;
  for (const Line& line : log.lines) {
    if (!line.origin || line.origin->sender.empty()) continue;
    time = line.origin->sent.value_or(line.time.value_or(time));
    std::vector<NumberRun>& runs = out[line.origin->sender];
    if (line.defect.empty() && !is_passed(line, around))
      add_number(runs, line.number, contracts::civil_day(time, around.utc_offset_minutes));
  }
  return out;
}

void add_unnamed_issuers(const Intake& intake, const Issuers& issuers, std::set<std::string>& out) {
  for (const Access& access : intake.accesses) {
    if (!access.person.empty()) continue;
    for (const PatientId& id : ids_of(access.patient)) {
      if (!issuers.covers(id) && out.size() < Issuers::kMax) out.insert(id.issuer);
    }
  }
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
