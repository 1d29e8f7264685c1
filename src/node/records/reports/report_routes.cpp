// Requests that bring logs and lists to the node, and the state of each system.
#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "crypto/base64.h"
#include "formats/access_log/log_time.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/reports/access_reports.h"
#include "node/records/reports/fhir_answers.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/scheduling/freed_memory.h"
#include "node/runtime/senders/senders.h"
#include "node/runtime/store/stored_bills.h"

namespace baolian::node {
namespace {

using api::json;

constexpr Roles kLogSenderRoles = {Role::gateway, Role::agent, Role::data_officer};
/// A compliance officer adds lines, but replaces none and changes no list of patients or staff.
constexpr Roles kLineSenderRoles = kLogSenderRoles | Role::compliance;

Result<input::TableChoices> choices_of_log_request(const ApiCall& call) {
  const auto given = [&](const char* name) {
    return call.http.query.contains(name) ? call.http.query.at(name) : "";
  };
  return api::with_sender(
      call, {given("columns"), given("rows"), given("sheet"), given("encoding"), given("sender")},
      call.http.body);
}

Result<access_log::Log> lines_of_request(const ApiCall& call) {
  TRY(const input::TableChoices choices, choices_of_log_request(call));
  TRY(access_log::Log log,
      access_log::read_log(call.http.body,
                           {.utc_offset_minutes = call.services.genesis.utc_offset_minutes,
                            .keeps_unreadable_file = true,
                            .table = choices}));
  TRY(access_log::check_not_empty(log));
  return log;
}

Result<std::string> take_lines(KeptLogs& logs, const ApiCall& call, const access_log::Log& log) {
  const Result<void> is_readable = access_log::check_readable(log);
  // The lines of a known system count as missing, although the file is refused.
  if (!is_readable && !system_of_request(logs, call)) return is_readable.error();
  return_freed_memory(call.http.body.size());
  TRY(const std::uint64_t replaces, api::query_number(call.http, "replace", 0));
  if (replaces == 1) TRY(kLogSenderRoles.require(call.member));
  TRY(const TakenLog taken, logs.take(call.path[2], log, sender_of_request(call)));
  TRY(is_readable);
  json out = api::answer_json(taken.counts);
  out["missing"] = api::answer_json(taken.missing);
  out["notes"] = taken.notes;
  if (replaces == 1) {
    if (taken.counts.unreadable + taken.counts.too_old > 0) {
      return api::bad_body(
          "the readable lines are stored, but replace nothing. Correct the unreadable lines, leave "
          "out those older than 31 days, and send the file again");
    }
    TRY(api::log_action(call.services, call.member, "access send", call.path[2], "--replace"));
    TRY(const TakenPatients replaced, logs.replace_lines(call.path[2], log));
    out["replaced"] = replaced.corrected;
    out["misreported"] = replaced.misreported;
  } else if (taken.with_other_patient > 0) {
    out["with_other_patient"] = taken.with_other_patient;
  }
  if (!log.left_out.empty()) out["left_out"] = log.left_out;
  add_rejected_lines(call, access_log::RejectedLines::of(log), out);
  return out.dump();
}

Result<std::string> take_log(KeptLogs& logs, const ApiCall& call) {
  TRY(const access_log::Log log, lines_of_request(call));
  if (log.batch.empty() || !is_fhir_client(call.http)) return take_lines(logs, call, log);
  TRY(std::string response, response_to_batch(call, log));
  TRY(take_lines(logs, call, log));
  return response;
}

Result<std::string> take_audit_event(KeptLogs& logs, const ApiCall& call) {
  TRY(const access_log::Log log, lines_of_request(call));
  TRY(const std::string counts, take_lines(logs, call, log));
  return outcome_of_create(call, log, counts);
}

Result<std::string> name_issuers(KeptLogs& logs, const ApiCall& call) {
  TRY(const auto issuers,
      access_log::Issuers::named(call.body["issuers"].get<std::vector<std::string>>()));
  TRY(const TakenPatients taken, logs.set_issuers(call.path[2], issuers));
  TRY(api::log_action(call.services, call.member, "access issuers", call.path[2], ""));
  return json{{"issuers", issuers.own},
              {"assigned", taken.assigned + taken.moved},
              {"misreported", taken.misreported}}
      .dump();
}

Result<std::string> take_patients(KeptLogs& logs, const ApiCall& call) {
  TRY(const input::TableChoices choices, choices_of_log_request(call));
  TRY(auto list,
      access_log::read_patients(call.http.body, call.services.genesis.person_id_systems, choices));
  return_freed_memory(call.http.body.size());
  TRY(const std::uint64_t replaces, api::query_number(call.http, "replace", 0));
  TRY(const TakenPatients taken, logs.add_patients(list, replaces == 1, list.notes));
  if (taken.corrected > 0 || taken.moved > 0) {
    TRY(api::log_action(call.services, call.member, "access patients",
                        std::to_string(taken.corrected) + " numbers corrected", ""));
  }
  json out = api::answer_json(taken);
  out.update({{"patients", list.numbers.size()},
              {"without_number", list.without_number},
              {"unreadable", list.unreadable},
              {"notes", list.notes},
              {"left_out", list.left_out}});
  add_rejected_lines(call, list.rejected, out);
  return out.dump();
}

Result<std::string> take_staff(KeptLogs& logs, const ApiCall& call) {
  TRY(const input::TableChoices choices, choices_of_log_request(call));
  TRY(const auto list,
      access_log::read_staff(call.http.body, call.services.genesis.utc_offset_minutes, choices,
                             call.services.genesis.person_id_systems));
  TRY(const auto notes, logs.add_staff(list.logins));
  TRY(api::log_action(call.services, call.member, "access staff",
                      std::to_string(list.logins.size()) + " logins", ""));
  return json{{"logins", list.logins.size()}, {"notes", notes}, {"left_out", list.left_out}}.dump();
}

json own_system_json(const AccessReports& reports, const Services& services,
                     const SystemView& view) {
  auto source = contracts::find_access_source(services.state(), services.self, view.name)
                    .value_or(contracts::AccessSourceState{});
  source.institution = services.self;
  source.system = view.name;
  json out = system_json(services, source);
  const bool knows_missing = view.has_numbers || view.standing.missing > 0;
  out["at_node"] = {{"complete_until_ms", view.standing.complete_until.value},
                    {"missing", knows_missing ? json(view.standing.missing) : json()},
                    {"unassigned", view.standing.unassigned},
                    {"queued", view.queued},
                    {"waiting", view.waiting},
                    {"issuers", view.issuers.own},
                    {"warnings", reports.warnings(view)}};
  return out;
}

Result<std::string> report_now(AccessReports& reports, const ApiCall& call) {
  TRY(system_of_request(reports.logs(), call));
  TRY(reports.sender().send_now(call.path[2]));
  TRY(const SystemView view, system_of_request(reports.logs(), call));
  return own_system_json(reports, call.services, view).dump();
}

Result<std::string> end_system(AccessReports& reports, const ApiCall& call) {
  TRY(reports.logs().end(call.path[2]));
  TRY(api::log_action(call.services, call.member, "access end", call.path[2], ""));
  return report_now(reports, call);
}

/// Somebody opens the chart of each patient who is admitted. Stays without that show logs that lack
/// lines. Looks at the days from `first_day` until before `end_day`.
Result<json> stays_without_access(const KeptLogs& logs, const Services& services,
                                  std::uint32_t first_day, std::uint32_t end_day) {
  const TimeMs lapse =
      api::day_start(services, first_day) +
      contracts::parameter(services.epoch(), contracts::ParameterId::filing_lapse_ms);
  std::uint64_t claimed = 0;
  std::uint64_t without = 0;
  TRY(services.store.find_key(
      kFiledStays, std::pair{day_of_lapse(lapse), EncounterId{}}, [&](const auto& key) {
        const auto stay = or_throw(services.store.get(kFiledStays, key));
        if (!stay || stay->admitted_day < first_day || stay->admitted_day >= end_day) return false;
        ++claimed;
        if (!logs.has_access(stay->person, api::day_start(services, stay->admitted_day))) ++without;
        return false;
      }));
  return json{{"from", contracts::civil_date_text(first_day)},
              {"to", contracts::civil_date_text(end_day - 1)},
              {"claimed", claimed},
              {"without_access", without}};
}

/// The newest report of each system, which says what its log lacks. The state does not say where
/// it is, so the search goes back in growing steps.
json newest_reports(const Services& services) {
  json out = json::array();
  const TimeMs now = services.chain.header(services.chain.height())->timestamp + 1;
  for (const auto& source : contracts::stored_access_sources(services.state())) {
    bool is_found = false;
    const auto take = [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
      const auto report = contracts::content_of<contracts::RecordsReport>(operation);
      is_found = report && report->system == source.system && report->number == source.last_number;
      if (is_found)
        out.push_back(
            {{"kind", "report"}, {"height", entry.height.value}, {"leaf", entry.operation}});
      return is_found;
    };
    const ledger::LogId log{ledger::LogKind::reads_by_institution,
                            contracts::id_cast<Hash>(source.institution)};
    TimeMs to{UINT64_MAX};
    for (std::uint64_t back = access_log::kMinuteMs; !is_found && to != TimeMs{}; back *= 2) {
      const TimeMs from{now.value - std::min(now.value, back)};
      find_entry(services.chain, log, contracts::RecordsReport::kKind, take, from, to);
      to = from;
    }
  }
  return out;
}

Result<std::string> list_systems(AccessReports& reports, const ApiCall& call) {
  const Services& services = call.services;
  const std::int16_t zone = services.genesis.utc_offset_minutes;
  json out = {{"systems", json::array()}};
  TRY(const std::uint64_t for_evidence, api::query_number(call.http, "evidence", 0));
  if (for_evidence != 0) out["lists"] = newest_reports(services);
  std::set<std::string> own;
  for (const SystemView& view : reports.logs().systems()) {
    out["systems"].push_back(own_system_json(reports, services, view));
    own.insert(view.name);
  }
  std::uint32_t first_day = UINT32_MAX;
  std::uint32_t end_day = 0;
  for (const auto& source : contracts::stored_access_sources(services.state())) {
    if (source.institution != services.self || !own.contains(source.system)) {
      out["systems"].push_back(system_json(services, source));
    } else if (source.first_day > 0) {
      first_day = std::min(first_day, source.first_day);
      end_day = std::max(end_day, contracts::civil_day(source.complete_until, zone));
    }
  }
  first_day =
      std::max(first_day, contracts::civil_day(services.clock(), zone) - access_log::kDaysBack);
  if (first_day < end_day) {
    TRY(out["stays"], stays_without_access(reports.logs(), services, first_day, end_day));
  }
  return out.dump();
}

/// They change nothing: answers are JSON.
Fields fhir_client_parameters() { return {{"_format"}, {"_pretty"}}; }

std::vector<ApiRoute> file_routes(KeptLogs& logs) {
  const auto route = [&](const char* path, const char* summary, std::string answer, auto handler) {
    return ApiRoute{.method = "POST",
                    .path = path,
                    .summary = summary,
                    .roles = kLogSenderRoles,
                    .retry = Retry::runs_again,
                    .parameters = {{"columns"}, {"rows"}, {"sheet"}, {"encoding"}, {"sender"}},
                    .takes_file = true,
                    .is_known_by_content = true,
                    .allows_token = true,
                    .answer = std::move(answer),
                    .handler = std::bind_front(handler, std::ref(logs))};
  };
  const Fields options = {{"replace", Field::flag}, {"unreadable_file", Field::flag}};
  ApiRoute log = route("/v1/accesses/*", "Takes lines of a system's access log.",
                       api::members_of<access_log::Counts>() +
                           "missing:int|null notes:[text] left_out?:[text] "
                           "with_other_patient?:int replaced?:int misreported?:int" +
                           kRejectedMembers,
                       take_log);
  log.roles = kLineSenderRoles;
  log.parameters = log.parameters + options + fhir_client_parameters();
  ApiRoute event = route("/v1/accesses/*/AuditEvent", "The same, for a FHIR client.",
                         "resourceType id? issue:[{severity code diagnostics}]", take_audit_event);
  event.parameters = Fields{{"encoding"}, {"sender"}} + fhir_client_parameters();
  ApiRoute patients =
      route("/v1/accesses/patients", "Takes the persons' numbers of the hospital's patient ids.",
            api::members_of<TakenPatients>() +
                "patients:int without_number:int unreadable:int notes:[text] left_out:[text]" +
                kRejectedMembers,
            take_patients);
  patients.parameters = patients.parameters + options;
  // The first route that matches counts.
  return {patients,
          route("/v1/accesses/staff", "Takes the logins of the staff.",
                "logins:int notes:[text] left_out:[text]", take_staff),
          log, event};
}

}  // namespace

Result<access_log::Log> log_of_request(const ApiCall& call) {
  TRY(access_log::Log log, lines_of_request(call));
  TRY(access_log::check_readable(log));
  return log;
}

void add_rejected_lines(const ApiCall& call, const access_log::RejectedLines& rejected,
                        json& answer) {
  if (rejected.lines.empty()) return;
  answer["unreadable_lines"] = api::answer_json(rejected.lines);
  // The lines name patients, and programs write answers into their logs.
  const auto asked = call.http.query.find("unreadable_file");
  if (asked != call.http.query.end() && asked->second == "1")
    answer["unreadable_base64"] = crypto::base64_encode(as_bytes(rejected.file));
}

std::string sender_of_request(const ApiCall& call) {
  return call.member.member.id.hex() + " from " + call.http.remote_address;
}

Result<SystemView> system_of_request(const KeptLogs& logs, const ApiCall& call) {
  for (SystemView& view : logs.systems()) {
    if (view.name == call.path[2]) return std::move(view);
  }
  return fail(Errc::not_found, "no system has this name; `baolian audit reports` lists them");
}

std::vector<ApiRoute> access_report_routes(AccessReports& reports) {
  const std::vector<ApiRoute> others = {
      {.method = "GET",
       .path = "/v1/accesses/*/metadata",
       /// `_format`, `_pretty` and `mode` change nothing.
       .summary = "The CapabilityStatement for a FHIR client that sends AuditEvents.",
       .roles = kLogSenderRoles,
       .retry = Retry::runs_again,
       .parameters = fhir_client_parameters() + Fields{{"mode"}},
       .allows_token = true,
       .answer = "resourceType status kind date fhirVersion format:[text] software:object "
                 "implementation:object rest:[object]",
       .handler = audit_capabilities},
      {.method = "POST",
       .path = "/v1/accesses/*/issuers",
       .summary = "Names the issuers in a system's log whose ids the list of patients has.",
       .roles = {Role::data_officer},
       .retry = Retry::kept_answer,
       .members = {required({"issuers", Field::texts})},
       .is_known_by_content = true,
       .answer = "issuers:[text] assigned:int misreported:int",
       .handler = std::bind_front(name_issuers, std::ref(reports.logs()))},
      {.method = "POST",
       .path = "/v1/accesses/*/report",
       /// Answers once the queued accesses are on the chain, or with `busy` if they still wait.
       .summary = "Reports the queued accesses of a system at once.",
       .roles = kLineSenderRoles,
       .retry = Retry::kept_answer,
       .is_known_by_content = true,
       .allows_token = true,
       .answer = "...ReportingSystem",
       .handler = std::bind_front(report_now, std::ref(reports))},
      {.method = "POST",
       .path = "/v1/accesses/*/end",
       .summary = "Reports that a system has ended.",
       .roles = {Role::data_officer},
       .retry = Retry::kept_answer,
       .is_known_by_content = true,
       .answer = "...ReportingSystem",
       .handler = std::bind_front(end_system, std::ref(reports))},
      {.method = "GET",
       .path = "/v1/audit/reports",
       /// `complete_from_ms` is the first day with a row, or 0. Own systems also have `at_node`.
       /// `stays` counts the stays with a claim, and those without an access. With `evidence`,
       /// `lists` has the newest report of each system, if this node has its block.
       .summary = "The systems that report accesses.",
       .roles = kAuditRoles,
       .retry = Retry::runs_again,
       .parameters = {{"evidence", Field::flag}},
       .in_upgrade_mode = true,
       .answer = "systems:[ReportingSystem={institution institution_name system "
                 "state:'reporting'|'overdue'|'ended' reports:int complete_from_ms:int "
                 "complete_until_ms:int due_ms:int|null "
                 "missing:int unassigned:int at_node?:{complete_until_ms:int missing:int|null "
                 "unassigned:int queued:int waiting:int issuers:[text] warnings:[text]}}] "
                 "stays?:{from to claimed:int without_access:int} "
                 "lists?:[{kind height:int leaf:int}]",
       .handler = std::bind_front(list_systems, std::ref(reports))},
  };
  return joined({file_routes(reports.logs()), others});
}

}  // namespace baolian::node
