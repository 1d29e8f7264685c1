// Requests for the kept originals: the lines behind a row or a report, and the comparison with
// an export.
#include "crypto/hash.h"
#include "formats/access_log/log_time.h"
#include "node/audit/api/kept_line_api.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/reports/access_reports.h"
#include "node/records/reports/export_check.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/staff_log.h"

namespace baolian::node {
namespace {

TimeMs hour_at(const ApiCall& call, TimeMs time) {
  return access_log::start_of(access_log::kHourMs, std::max(time, TimeMs{access_log::kDayMs}),
                              call.services.genesis.utc_offset_minutes);
}

/// The lines of these accesses, each with only the patients that the node lacks. Removes them from
/// `accesses`.
access_log::Log take_lines_of(const access_log::Log& log,
                              std::set<const access_log::Access*>& accesses,
                              std::size_t lines_max) {
  access_log::Log out{.format = log.format, .heading = log.heading, .has_own_numbers = false};
  for (auto at = accesses.begin(); at != accesses.end() && out.lines.size() < lines_max;) {
    const access_log::Lines::Iterator whole = (*at)->line;
    access_log::Line line = *whole;
    line.patients.clear();
    for (; at != accesses.end() && (*at)->line == whole; at = accesses.erase(at))
      line.patients.push_back({(*at)->patient, (*at)->person});
    out.lines.push_back(line);
  }
  return out;
}

std::vector<v1::UnreportedLine> lacking_lines(const access_log::Log& log,
                                              std::set<const access_log::Access*> accesses) {
  std::vector<v1::UnreportedLine> out;
  const access_log::Log first = take_lines_of(log, accesses, api::kPageMax);
  for (const access_log::Line& line : first.lines) {
    out.push_back({.line = line.place,
                   .number = line.number,
                   .time_ms = *line.time,
                   .login = line.login,
                   .kind = line.kind});
  }
  return out;
}

Result<v1::CheckLogExport::Out> check_export(KeptLogs& logs, const ApiCall& call,
                                             const v1::CheckLogExport::In& in) {
  TRY(const SystemView system, system_of_request(logs, call));
  TRY(const access_log::Log log, log_of_request(call, in.file));
  access_log::Intake intake = logs.read_anew(system.name, log);
  TRY(ExportCheck check, compare_export(call.services, logs, system.name, intake.accesses));
  auto& lacking = check.lacking;
  access_log::LineOfAccess line_of;
  for (const access_log::Access* one : check.unassigned) {
    access_log::add_note(intake.notes, line_of(*one).place,
                         "the node seems to have it under a patient id without a number, and does "
                         "not take it again; see `baolian access lines --unassigned`");
  }
  v1::CheckLogExport::Out out{
      .compared = intake.accesses.size(),
      .not_reported = lacking.size(),
      .only_at_node = check.only_at_node,
      .unreadable = intake.counts.unreadable,
      .notes = intake.notes,
      .left_out = log.left_out,
      .lines = lacking_lines(log, lacking),
      .rejected = unreadable_lines(access_log::RejectedLines::of(log), in.unreadable_file)};
  TRY(api::log_action(call.services, call.member, "access check", system.name,
                      std::to_string(lacking.size()) + " of " +
                          std::to_string(intake.accesses.size()) + " not reported"));
  for (const access_log::Access* one : check.unassigned) lacking.erase(one);
  bool fills_gaps = in.send;
  while (in.send && !lacking.empty()) {
    TRY(const TakenLog taken,
        logs.take(system.name, take_lines_of(log, lacking, 10'000), sender_of_request(call)));
    out.sent += taken.counts.accesses + taken.counts.unassigned + taken.counts.waiting;
    if (taken.with_other_patient > 0) {
      out.notes.emplace_back(
          "some lines came before with another patient, and now count for both. If the first "
          "patient was wrong: baolian access send --replace");
    }
    fills_gaps = fills_gaps && taken.counts.too_old == 0;
  }
  if (fills_gaps) logs.fill_gaps(system.name, log, intake.numbers);
  const bool is_whole =
      intake.counts.unreadable == 0 && (log.pages.empty() || log.pages.back().next.empty());
  if (fills_gaps && is_whole && !intake.accesses.empty()) {
    const auto [first, last] = std::ranges::minmax(intake.accesses, {}, &access_log::Access::time);
    logs.forget_unreadable(system.name, first.time, last.time);
  }
  return out;
}

/// The lines may name documents and patients.
Result<audit::RecordedQuestion> record_look(const ApiCall& call, const char* question,
                                            const std::string& about) {
  return audit::record_question(call.services, call, call.body, {{}, question, about, {}},
                                contracts::Purpose::hoperat);
}

/// A line shows the patient whom the list names now, also if it was reported for another person.
void add_persons_of(const KeptLogs& logs, const std::string& system, const KeptAccess& access,
                    std::set<std::string>& persons) {
  persons.insert(access.person);
  if (logs.is_withdrawn(system, access)) persons.insert(logs.person_of(system, access.patient));
}

Result<void> log_looks(const ApiCall& call, const char* action, std::set<std::string> persons) {
  return api::log_looks(call.services, call.member, action, persons);
}

v1::KeptLine kept_line(const KeptLogs& logs, const std::string& system, const LogPart& part,
                       const KeptAccess& access) {
  const LoginHolder reader = logs.reader_of(access.login).at(access.time);
  return {.time_ms = access.time,
          .patient = std::string(access_log::first_id(access.patient)),
          .ids = access.patient,
          .login = access.login,
          .code = access.reader,
          .name = reader.name,
          .department = reader.department,
          .kind = access.kind,
          .heading = part.heading,
          .text = part.lines.at(access.line),
          .received_ms = part.received,
          .corrected = logs.is_withdrawn(system, access),
          .sender = part.sender};
}

Result<v1::FindKeptLines::Out> find_kept_lines(const KeptLogs& logs, const ApiCall& call,
                                               const v1::FindKeptLines::In& in) {
  TRY(const SystemView system, system_of_request(logs, call));
  if (in.unassigned == in.person.has_value())
    return api::bad_body("give either 'person' or 'unassigned'");
  TRY(const std::string person,
      in.person ? v1::number_of(call.services, *in.person) : std::string());
  TRY(const std::uint64_t from_ms, v1::number_or(in.window.from_ms, "from_ms", 0, 0, INT64_MAX));
  const std::uint64_t to_ms = in.window.to_ms.value_or(UINT64_MAX);
  const TimeMs latest = TimeMs{from_ms} + 32 * access_log::kDayMs;
  if (!in.unassigned && std::min(TimeMs{to_ms}, call.services.clock()) > latest) {
    return api::bad_body("name a period of at most 31 days; `baolian audit person` shows the days");
  }
  TRY(record_look(call, "kept lines", in.unassigned ? "unassigned" : person));
  std::vector<v1::KeptLine> found;
  std::set<std::string> persons;
  const auto& table = in.unassigned ? kHeldLogParts : kLogParts;
  TRY(each_log_part(call.services.store, table, system.name, hour_at(call, TimeMs{from_ms}),
                    TimeMs{to_ms}, [&](const LogPart& part) {
                      for (const KeptAccess& one : part.accesses) {
                        if (one.person != person || one.time.value < from_ms ||
                            one.time.value >= to_ms)
                          continue;
                        if (found.size() == api::kPageMax) break;
                        found.push_back(kept_line(logs, system.name, part, one));
                        add_persons_of(logs, system.name, one, persons);
                      }
                      return found.size() < api::kPageMax;
                    }));
  persons.erase(person);  // the question names that one
  TRY(log_looks(call, "access lines", std::move(persons)));
  std::ranges::stable_sort(found, {}, &v1::KeptLine::time_ms);
  const bool is_full = found.size() == api::kPageMax;
  return v1::FindKeptLines::Out{.lines = std::move(found), .more = is_full};
}

Result<v1::OpenAccessReport::Out> open_report(const KeptLogs& logs, const ApiCall& call,
                                              const v1::OpenAccessReport::In& in) {
  TRY(const SystemView system, system_of_request(logs, call));
  const std::uint64_t number = in.report;
  const SystemId id = system_id(system.name);
  const Error gone =
      fail(Errc::not_found, "this report has no rows, or its lines are no longer kept");
  TRY(const auto rows,
      call.services.store.scan(kLogOpenings, std::pair{id, ReportNumber{number - 1}}, 1));
  if (rows.empty() || rows[0].key.first != id || rows[0].value.first_report > number) return gone;
  const LogOpening& opening = rows[0].value;
  TRY(record_look(call, "original of report", system.name + " " + std::to_string(number)));
  std::vector<std::string> lines;
  Bytes hashes;
  std::set<std::string> persons;
  for (const PartName& name : opening.parts) {
    TRY(const auto part, call.services.store.get(kLogParts, part_key(id, name.hour, name.id)));
    if (!part) return gone;
    for (const std::string& line : part->lines) {
      lines.push_back(line);
      append(hashes, crypto::digest(as_bytes(line)).view());
    }
    for (const KeptAccess& one : part->accesses) add_persons_of(logs, system.name, one, persons);
  }
  TRY(log_looks(call, "access original", std::move(persons)));
  return v1::OpenAccessReport::Out{.first_report = opening.first_report,
                                   .last_report = rows[0].key.second.value,
                                   .salt = opening.salt,
                                   .log = commit_lines(opening.salt, hashes),
                                   .lines = std::move(lines)};
}

}  // namespace

std::vector<ApiRoute> kept_line_routes(KeptLogs& logs) {
  return {v1::route<v1::CheckLogExport>(std::bind_front(check_export, std::ref(logs))),
          v1::route<v1::FindKeptLines>(std::bind_front(find_kept_lines, std::cref(logs))),
          v1::route<v1::OpenAccessReport>(std::bind_front(open_report, std::cref(logs)))};
}

}  // namespace baolian::node
