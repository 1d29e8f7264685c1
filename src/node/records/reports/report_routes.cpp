// Requests that bring logs and lists to the node, and the state of each system.
#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "crypto/base64.h"
#include "formats/access_log/log_time.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/reports/access_reports.h"
#include "node/records/reports/fhir_answers.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/scheduling/freed_memory.h"
#include "node/runtime/senders/senders.h"
#include "node/runtime/store/stored_bills.h"

namespace baolian::node {
namespace {

Result<input::TableChoices> choices_of_log_request(const ApiCall& call,
                                                   const v1::LogFileInput& in) {
  return api::with_sender(call, {in.columns, in.rows, in.sheet, in.from.encoding, in.from.sender},
                          call.http.body);
}

Result<access_log::Log> lines_of_request(const ApiCall& call, const v1::LogFileInput& in) {
  TRY(const input::TableChoices choices, choices_of_log_request(call, in));
  TRY(access_log::Log log,
      access_log::read_log(call.http.body,
                           {.utc_offset_minutes = call.services.genesis.utc_offset_minutes,
                            .keeps_unreadable_file = true,
                            .table = choices}));
  TRY(access_log::check_not_empty(log));
  return log;
}

Result<v1::SendAccessLog::Out> take_lines(KeptLogs& logs, const ApiCall& call,
                                          const v1::SendAccessLog::In& in,
                                          const access_log::Log& log) {
  const Result<void> is_readable = access_log::check_readable(log);
  // The lines of a known system count as missing, although the file is refused.
  if (!is_readable && !system_of_request(logs, call)) return is_readable.error();
  return_freed_memory(call.http.body.size());
  if (in.replace) TRY(v1::kLogSenderRoles.require(call.member));
  TRY(const TakenLog taken, logs.take(in.of.system, log, sender_of_request(call)));
  TRY(is_readable);
  v1::SendAccessLog::Out out{
      .counts = taken.counts, .missing = taken.missing, .notes = taken.notes};
  if (in.replace) {
    if (taken.counts.unreadable + taken.counts.too_old > 0) {
      return api::bad_body(
          "the readable lines are stored, but replace nothing. Correct the unreadable lines, leave "
          "out those older than 31 days, and send the file again");
    }
    TRY(api::log_action(call.services, call.member, "access send", in.of.system, "--replace"));
    TRY(const TakenPatients replaced, logs.replace_lines(in.of.system, log));
    out.replaced = replaced.corrected;
    out.misreported = replaced.misreported;
  } else if (taken.with_other_patient > 0) {
    out.with_other_patient = taken.with_other_patient;
  }
  if (!log.left_out.empty()) out.left_out = log.left_out;
  out.rejected = unreadable_lines(access_log::RejectedLines::of(log), in.unreadable_file);
  return out;
}

/// A FHIR client that sends a Bundle gets a Bundle.
Result<std::string> take_log(KeptLogs& logs, const ApiCall& call, const v1::SendAccessLog::In& in) {
  TRY(const access_log::Log log, lines_of_request(call, in.file));
  if (log.batch.empty() || !is_fhir_client(call.http)) {
    TRY(const auto out, take_lines(logs, call, in, log));
    return api::answer_json(out).dump();
  }
  TRY(std::string response, response_to_batch(call, log));
  TRY(take_lines(logs, call, in, log));
  return response;
}

Result<v1::FhirOutcome> take_audit_event(KeptLogs& logs, const ApiCall& call,
                                         const v1::SendAuditEvent::In& in) {
  TRY(const access_log::Log log, lines_of_request(call, {.from = in.from}));
  TRY(const auto counts, take_lines(logs, call, {.of = in.of}, log));
  return outcome_of_create(call, log, api::answer_json(counts).dump());
}

Result<v1::NameIssuers::Out> name_issuers(KeptLogs& logs, const ApiCall& call,
                                          const v1::NameIssuers::In& in) {
  TRY(const auto issuers, access_log::Issuers::named(in.issuers));
  TRY(const TakenPatients taken, logs.set_issuers(in.of.system, issuers));
  TRY(api::log_action(call.services, call.member, "access issuers", in.of.system, ""));
  return v1::NameIssuers::Out{.issuers = issuers.own,
                              .assigned = taken.assigned + taken.moved,
                              .misreported = taken.misreported};
}

Result<v1::SendPatients::Out> take_patients(KeptLogs& logs, const ApiCall& call,
                                            const v1::SendPatients::In& in) {
  TRY(const input::TableChoices choices, choices_of_log_request(call, in.file));
  TRY(auto list,
      access_log::read_patients(call.http.body, call.services.genesis.person_id_systems, choices));
  return_freed_memory(call.http.body.size());
  TRY(const TakenPatients taken, logs.add_patients(list, in.replace, list.notes));
  if (taken.corrected > 0 || taken.moved > 0) {
    TRY(api::log_action(call.services, call.member, "access patients",
                        std::to_string(taken.corrected) + " numbers corrected", ""));
  }
  return v1::SendPatients::Out{.taken = taken,
                               .patients = list.numbers.size(),
                               .without_number = list.without_number,
                               .unreadable = list.unreadable,
                               .notes = list.notes,
                               .left_out = list.left_out,
                               .rejected = unreadable_lines(list.rejected, in.unreadable_file)};
}

Result<v1::SendStaffLogins::Out> take_staff(KeptLogs& logs, const ApiCall& call,
                                            const v1::LogFileInput& in) {
  TRY(const input::TableChoices choices, choices_of_log_request(call, in));
  TRY(const auto list,
      access_log::read_staff(call.http.body, call.services.genesis.utc_offset_minutes, choices,
                             call.services.genesis.person_id_systems));
  TRY(const auto notes, logs.add_staff(list.logins));
  TRY(api::log_action(call.services, call.member, "access staff",
                      std::to_string(list.logins.size()) + " logins", ""));
  return v1::SendStaffLogins::Out{
      .logins = list.logins.size(), .notes = notes, .left_out = list.left_out};
}

v1::ShownSystem own_system(const AccessReports& reports, const Services& services,
                           const SystemView& view) {
  auto source = contracts::find_access_source(services.state(), services.self, view.name)
                    .value_or(contracts::AccessSourceState{});
  source.institution = services.self;
  source.system = view.name;
  v1::ShownSystem out = shown_system(services, source);
  const bool knows_missing = view.has_numbers || view.standing.missing > 0;
  out.at_node = v1::SystemAtNode{
      .complete_until_ms = view.standing.complete_until,
      .missing = knows_missing ? std::optional(view.standing.missing) : std::nullopt,
      .unassigned = view.standing.unassigned,
      .queued = view.queued,
      .waiting = view.waiting,
      .issuers = view.issuers.own,
      .warnings = reports.warnings(view)};
  return out;
}

Result<v1::ShownSystem> report_now(AccessReports& reports, const ApiCall& call,
                                   const v1::LogSystemInput& in) {
  TRY(system_of_request(reports.logs(), call));
  TRY(reports.sender().send_now(in.system));
  TRY(const SystemView view, system_of_request(reports.logs(), call));
  return own_system(reports, call.services, view);
}

Result<v1::ShownSystem> end_system(AccessReports& reports, const ApiCall& call,
                                   const v1::LogSystemInput& in) {
  TRY(reports.logs().end(in.system));
  TRY(api::log_action(call.services, call.member, "access end", in.system, ""));
  return report_now(reports, call, in);
}

/// Somebody opens the chart of each patient who is admitted. Stays without that show logs that lack
/// lines. Looks at the days from `first_day` until before `end_day`.
Result<v1::StaysInLogs> stays_without_access(const KeptLogs& logs, const Services& services,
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
  return v1::StaysInLogs{.from = contracts::civil_date_text(first_day),
                         .to = contracts::civil_date_text(end_day - 1),
                         .claimed = claimed,
                         .without_access = without};
}

/// The newest report of each system, which says what its log lacks. The state does not say where
/// it is, so the search goes back in growing steps.
std::vector<v1::ListReportingSystems::Report> newest_reports(const Services& services) {
  std::vector<v1::ListReportingSystems::Report> out;
  const TimeMs now = services.chain.header(services.chain.height())->timestamp + 1;
  for (const auto& source : contracts::stored_access_sources(services.state())) {
    bool is_found = false;
    const auto take = [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
      const auto report = contracts::content_of<contracts::RecordsReport>(operation);
      is_found = report && report->system == source.system && report->number == source.last_number;
      if (is_found) out.push_back({"report", entry.height, entry.operation});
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

Result<v1::ListReportingSystems::Out> list_systems(AccessReports& reports, const ApiCall& call,
                                                   const v1::ListReportingSystems::In& in) {
  const Services& services = call.services;
  const std::int16_t zone = services.genesis.utc_offset_minutes;
  v1::ListReportingSystems::Out out;
  if (in.evidence) out.lists = newest_reports(services);
  std::set<std::string> own;
  for (const SystemView& view : reports.logs().systems()) {
    out.systems.push_back(own_system(reports, services, view));
    own.insert(view.name);
  }
  std::uint32_t first_day = UINT32_MAX;
  std::uint32_t end_day = 0;
  for (const auto& source : contracts::stored_access_sources(services.state())) {
    if (source.institution != services.self || !own.contains(source.system)) {
      out.systems.push_back(shown_system(services, source));
    } else if (source.first_day > 0) {
      first_day = std::min(first_day, source.first_day);
      end_day = std::max(end_day, contracts::civil_day(source.complete_until, zone));
    }
  }
  first_day =
      std::max(first_day, contracts::civil_day(services.clock(), zone) - access_log::kDaysBack);
  if (first_day < end_day) {
    TRY(out.stays, stays_without_access(reports.logs(), services, first_day, end_day));
  }
  return out;
}

}  // namespace

Result<access_log::Log> log_of_request(const ApiCall& call, const v1::LogFileInput& in) {
  TRY(access_log::Log log, lines_of_request(call, in));
  TRY(access_log::check_readable(log));
  return log;
}

v1::UnreadableLines unreadable_lines(const access_log::RejectedLines& rejected, bool with_file) {
  if (rejected.lines.empty()) return {};
  v1::UnreadableLines out{.unreadable_lines = rejected.lines};
  // The lines name patients, and programs write answers into their logs.
  if (with_file) out.unreadable_base64 = crypto::base64_encode(as_bytes(rejected.file));
  return out;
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
  const auto logs = std::ref(reports.logs());
  // The first route that matches counts.
  return {v1::route<v1::SendPatients>(std::bind_front(take_patients, logs)),
          v1::route<v1::SendStaffLogins>(std::bind_front(take_staff, logs)),
          v1::route<v1::SendAccessLog>(std::bind_front(take_log, logs)),
          v1::route<v1::SendAuditEvent>(std::bind_front(take_audit_event, logs)),
          v1::route<v1::ShowAuditCapabilities>(audit_capabilities),
          v1::route<v1::NameIssuers>(std::bind_front(name_issuers, logs)),
          v1::route<v1::ReportAccessesNow>(std::bind_front(report_now, std::ref(reports))),
          v1::route<v1::EndLogSystem>(std::bind_front(end_system, std::ref(reports))),
          v1::route<v1::ListReportingSystems>(std::bind_front(list_systems, std::ref(reports)))};
}

}  // namespace baolian::node
