// Requests for the kept originals: the lines behind a row or a report, and the comparison with
// an export.
#include "crypto/hash.h"
#include "formats/access_log/log_time.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/reports/access_reports.h"
#include "node/records/reports/export_check.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/staff_log.h"

namespace baolian::node {
namespace {

using api::json;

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

json lacking_lines_json(const access_log::Log& log, std::set<const access_log::Access*> accesses) {
  json out = json::array();
  const access_log::Log first = take_lines_of(log, accesses, api::kPageMax);
  for (const access_log::Line& line : first.lines) {
    out.push_back({{"line", line.place},
                   {"number", line.number},
                   {"time_ms", line.time->value},
                   {"login", line.login},
                   {"kind", enum_name(line.kind)}});
  }
  return out;
}

Result<std::string> check_export(KeptLogs& logs, const ApiCall& call) {
  TRY(const SystemView system, system_of_request(logs, call));
  TRY(const std::uint64_t sends, api::query_number(call.http, "send", 0));
  TRY(const access_log::Log log, log_of_request(call));
  access_log::Intake intake = logs.read_anew(system.name, log);
  TRY(ExportCheck check, compare_export(call.services, logs, system.name, intake.accesses));
  auto& lacking = check.lacking;
  access_log::LineOfAccess line_of;
  for (const access_log::Access* one : check.unassigned) {
    access_log::add_note(intake.notes, line_of(*one).place,
                         "the node seems to have it under a patient id without a number, and does "
                         "not take it again; see `baolian access lines --unassigned`");
  }
  json out = {{"compared", intake.accesses.size()},
              {"not_reported", lacking.size()},
              {"only_at_node", check.only_at_node},
              {"unreadable", intake.counts.unreadable},
              {"notes", intake.notes},
              {"left_out", log.left_out},
              {"lines", lacking_lines_json(log, lacking)},
              {"sent", 0}};
  add_rejected_lines(call, access_log::RejectedLines::of(log), out);
  TRY(api::log_action(call.services, call.member, "access check", system.name,
                      std::to_string(lacking.size()) + " of " +
                          std::to_string(intake.accesses.size()) + " not reported"));
  for (const access_log::Access* one : check.unassigned) lacking.erase(one);
  bool fills_gaps = sends != 0;
  for (std::uint64_t sent = 0; sends != 0 && !lacking.empty();) {
    TRY(const TakenLog taken,
        logs.take(system.name, take_lines_of(log, lacking, 10'000), sender_of_request(call)));
    out["sent"] = sent += taken.counts.accesses + taken.counts.unassigned + taken.counts.waiting;
    if (taken.with_other_patient > 0) {
      out["notes"].push_back(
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
  return out.dump();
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

json kept_line_json(const KeptLogs& logs, const std::string& system, const LogPart& part,
                    const KeptAccess& access) {
  const LoginHolder reader = logs.reader_of(access.login).at(access.time);
  return {{"time_ms", access.time.value},
          {"patient", access_log::first_id(access.patient)},
          {"ids", access.patient},
          {"login", access.login},
          {"code", access.reader.hex()},
          {"name", reader.name},
          {"department", reader.department},
          {"kind", enum_name(access.kind)},
          {"heading", part.heading},
          {"text", part.lines.at(access.line)},
          {"received_ms", part.received.value},
          {"corrected", logs.is_withdrawn(system, access)},
          {"sender", part.sender}};
}

Result<std::string> find_kept_lines(const KeptLogs& logs, const ApiCall& call) {
  TRY(const SystemView system, system_of_request(logs, call));
  TRY(const bool wants_unassigned, api::flag_or(call.body, "unassigned", false));
  if (wants_unassigned == call.body.contains("person"))
    return api::bad_body("give either 'person' or 'unassigned'");
  TRY(const std::string person,
      wants_unassigned ? std::string() : api::person_number(call.services, call.body));
  TRY(const std::uint64_t from_ms, api::number_or(call.body, "from_ms", 0, 0, INT64_MAX));
  TRY(const std::uint64_t to_ms, api::number_or(call.body, "to_ms", UINT64_MAX, 0, UINT64_MAX));
  const TimeMs latest = TimeMs{from_ms} + 32 * access_log::kDayMs;
  if (!wants_unassigned && std::min(TimeMs{to_ms}, call.services.clock()) > latest) {
    return api::bad_body("name a period of at most 31 days; `baolian audit person` shows the days");
  }
  TRY(record_look(call, "kept lines", wants_unassigned ? "unassigned" : person));
  std::multimap<TimeMs, json> found;
  std::set<std::string> persons;
  const auto& table = wants_unassigned ? kHeldLogParts : kLogParts;
  TRY(each_log_part(call.services.store, table, system.name, hour_at(call, TimeMs{from_ms}),
                    TimeMs{to_ms}, [&](const LogPart& part) {
                      for (const KeptAccess& one : part.accesses) {
                        if (one.person != person || one.time.value < from_ms ||
                            one.time.value >= to_ms)
                          continue;
                        if (found.size() == api::kPageMax) break;
                        found.emplace(one.time, kept_line_json(logs, system.name, part, one));
                        add_persons_of(logs, system.name, one, persons);
                      }
                      return found.size() < api::kPageMax;
                    }));
  persons.erase(person);  // the question names that one
  TRY(log_looks(call, "access lines", std::move(persons)));
  json out = {{"lines", json::array()}, {"more", found.size() == api::kPageMax}};
  for (auto& [time, line] : found) out["lines"].push_back(std::move(line));
  return out.dump();
}

Result<std::string> open_report(const KeptLogs& logs, const ApiCall& call) {
  TRY(const SystemView system, system_of_request(logs, call));
  TRY(const std::uint64_t number, api::number_or(call.body, "report", 0, 1, UINT64_MAX));
  const SystemId id = system_id(system.name);
  const Error gone =
      fail(Errc::not_found, "this report has no rows, or its lines are no longer kept");
  TRY(const auto rows,
      call.services.store.scan(kLogOpenings, std::pair{id, ReportNumber{number - 1}}, 1));
  if (rows.empty() || rows[0].key.first != id || rows[0].value.first_report > number) return gone;
  const LogOpening& opening = rows[0].value;
  TRY(record_look(call, "original of report", system.name + " " + std::to_string(number)));
  json lines = json::array();
  Bytes hashes;
  std::set<std::string> persons;
  for (const PartName& name : opening.parts) {
    TRY(const auto part, call.services.store.get(kLogParts, part_key(id, name.hour, name.id)));
    if (!part) return gone;
    for (const std::string& line : part->lines) {
      lines.push_back(line);
      append(hashes, crypto::sha256(as_bytes(line)).view());
    }
    for (const KeptAccess& one : part->accesses) add_persons_of(logs, system.name, one, persons);
  }
  TRY(log_looks(call, "access original", std::move(persons)));
  return json{{"first_report", opening.first_report},
              {"last_report", rows[0].key.second.value},
              {"salt", opening.salt.hex()},
              {"log", commit_lines(opening.salt, hashes).hex()},
              {"lines", std::move(lines)}}
      .dump();
}

}  // namespace

std::vector<ApiRoute> kept_line_routes(KeptLogs& logs) {
  constexpr Roles kInspectors = {Role::data_officer, Role::compliance};
  return {
      {.method = "POST",
       .path = "/v1/accesses/*/check",
       /// `lines` has the first 1,000 that were not reported. `only_at_node` covers the time
       /// between the export's first and last line.
       .summary = "Compares an export of a system's log with what the node got.",
       .roles = kInspectors,
       .retry = Retry::runs_again,
       .parameters = {{"columns"},
                      {"rows"},
                      {"sheet"},
                      {"encoding"},
                      {"sender"},
                      {"send", Field::flag},
                      {"unreadable_file", Field::flag}},
       .takes_file = true,
       .is_known_by_content = true,
       .in_upgrade_mode = true,
       .answer =
           std::string("compared:int not_reported:int only_at_node:int unreadable:int sent:int "
                       "notes:[text] left_out:[text] "
                       "lines:[{line:int number time_ms:int login kind:AccessKind="
                       "'opened'|'listed'|'copied'|'changed'}]") +
           kRejectedMembers,
       .handler = std::bind_front(check_export, std::ref(logs))},
      {.method = "POST",
       .path = "/v1/accesses/*/lines",
       /// Takes `person` with a period of at most 31 days, or `unassigned`. Returns up to 1,000
       /// lines. The question is recorded.
       .summary = "The kept lines about a person, or those without one.",
       .roles = kInspectors,
       .retry = Retry::runs_again,
       .members = api::window_fields() + Fields{api::person_field(), {"unassigned", Field::flag}},
       .records_access = true,
       .in_upgrade_mode = true,
       .answer = "lines:[{time_ms:int patient ids login code name department kind:AccessKind "
                 "heading text "
                 "received_ms:int corrected:bool sender}] more:bool",
       .handler = std::bind_front(find_kept_lines, std::cref(logs))},
      {.method = "POST",
       .path = "/v1/accesses/*/original",
       /// `lines` and `salt` give the hash `log` in the reports from `first_report` to
       /// `last_report`. The question is recorded.
       .summary = "The lines and the salt that open the hash in a report.",
       .roles = kInspectors,
       .retry = Retry::runs_again,
       .members = {required({"report", Field::count})},
       .records_access = true,
       .in_upgrade_mode = true,
       .answer = "first_report:int last_report:int salt log lines:[text]",
       .handler = std::bind_front(open_report, std::cref(logs))},
  };
}

}  // namespace baolian::node
