/// The routes that bring logs and lists to the node (docs/integrate/access-logs.md).
#pragma once

#include "formats/access_log/intake.h"
#include "formats/access_log/rejected_lines.h"
#include "node/records/reports/kept_logs.h"
#include "node/records/reports/reported_rows.h"

namespace baolian::node::v1 {

inline constexpr Roles kLogSenderRoles = {Role::gateway, Role::agent, Role::data_officer};
/// A compliance officer adds lines, but replaces none and changes no list of patients or staff.
inline constexpr Roles kLineSenderRoles = kLogSenderRoles | Role::compliance;

RECORD(LogSystemInput, (std::string, system, "name of the system", .place = Place::path));

RECORD(LogSenderInput,
    (std::string, encoding, "of a text without a byte-order mark, such as GB18030"),
    (std::string, sender, "whose saved options apply; default: the user's"));

RECORD(LogFileInput,
    (std::string, columns, "as the option --columns"),
    (std::string, rows, "as the option --rows"),
    (std::string, sheet, "as the option --sheet"),
    (Inline<LogSenderInput>, from, ""));

RECORD(FhirClientInput,
    (std::string, _format, "changes nothing: answers are JSON"),
    (std::string, _pretty, "changes nothing"));

RECORD(UnreadableLines,
    (Omitted<std::vector<access_log::RejectedLine>>, unreadable_lines, "the first 10,000"),
    (Omitted<std::string>, unreadable_base64, "a file of these, for `unreadable_file=1`"));

constexpr Route log_file_route(std::string_view path, std::string_view summary,
                               Roles roles = kLogSenderRoles) {
  return {.method = "POST",
          .path = path,
          .summary = summary,
          .roles = roles,
          .retry = Retry::runs_again,
          .takes_file = true,
          .is_known_by_content = true,
          .allows_token = true};
}

struct SendPatients {
  static constexpr Route kRoute = log_file_route(
      "/v1/accesses/patients", "Takes the persons' numbers of the hospital's patient ids.");
  RECORD(In,
      (Inline<LogFileInput>, file, ""),
      (bool, replace, "also take numbers that a correction has replaced"),
      (bool, unreadable_file, "answer with a file of the unreadable lines"));
  RECORD(Out,
      (Inline<TakenPatients>, taken, ""),
      (std::uint64_t, patients, "ids with a number"),
      (std::uint64_t, without_number, "lines that name no person"),
      (std::uint64_t, unreadable, "lines that were not taken"),
      (std::vector<std::string>, notes, "what was assumed, and the first unreadable lines"),
      (std::vector<std::string>, left_out, "sheets, rows and columns"),
      (Inline<UnreadableLines>, rejected, ""));
};

struct SendStaffLogins {
  static constexpr Route kRoute =
      log_file_route("/v1/accesses/staff", "Takes the logins of the staff.");
  using In = LogFileInput;
  RECORD(Out,
      (std::uint64_t, logins, "in the list"),
      (std::vector<std::string>, notes, "about unknown users, and logins that change hands"),
      (std::vector<std::string>, left_out, "sheets, rows and columns"));
};

struct SendAccessLog {
  static constexpr Route kRoute =
      log_file_route("/v1/accesses/*", "Takes lines of a system's access log.", kLineSenderRoles);
  RECORD(In,
      (Inline<LogSystemInput>, of, ""),
      (Inline<LogFileInput>, file, ""),
      (bool, replace, "other patients that came before in the same lines were wrong"),
      (bool, unreadable_file, "answer with a file of the unreadable lines"),
      (Inline<FhirClientInput>, client, ""));
  RECORD(Out,
      (Inline<access_log::Counts>, counts, ""),
      (std::optional<std::uint64_t>, missing, "lines; null if the log does not number them"),
      (std::vector<std::string>, notes, "what was assumed, and the first unreadable lines"),
      (Omitted<std::vector<std::string>>, left_out, "sheets, rows and columns"),
      (Omitted<std::uint64_t>, with_other_patient, "new accesses in lines that came before"),
      (Omitted<std::uint64_t>, replaced, "with `replace`: accesses that were wrong"),
      (Omitted<std::uint64_t>, misreported,
       "with `replace`: accesses that the chain has for the wrong person"),
      (Inline<UnreadableLines>, rejected, ""));
};

RECORD(OutcomeIssue,
    (std::string, severity, "as in FHIR"),
    (std::string, code, "as in FHIR"),
    (std::string, diagnostics, "for people"));

RECORD(FhirOutcome,
    (std::string, resourceType, "OperationOutcome"),
    (Omitted<Hash>, id, "of the event, if it was taken; the status is 201 then"),
    (std::vector<OutcomeIssue>, issue, "one, with the counts of lines as JSON text"));

struct SendAuditEvent {
  static constexpr Route kRoute =
      log_file_route("/v1/accesses/*/AuditEvent", "The same, for a FHIR client.");
  RECORD(In,
      (Inline<LogSystemInput>, of, ""),
      (Inline<LogSenderInput>, from, ""),
      (Inline<FhirClientInput>, client, ""));
  using Out = FhirOutcome;
};

struct ShowAuditCapabilities {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/accesses/*/metadata",
      /// `_format`, `_pretty` and `mode` change nothing.
      .summary = "The CapabilityStatement for a FHIR client that sends AuditEvents.",
      .roles = kLogSenderRoles,
      .retry = Retry::runs_again,
      .allows_token = true,
  };
  RECORD(In,
      (Inline<LogSystemInput>, of, ""),
      (Inline<FhirClientInput>, client, ""),
      (std::string, mode, "changes nothing"));
  RECORD(Out,
      (std::string, resourceType, "CapabilityStatement"),
      (std::string, status, "active"),
      (std::string, kind, "instance"),
      (std::string, date, "today"),
      (std::string, fhirVersion, "4.0.1"),
      (std::vector<std::string>, format, "of answers"),
      (AnyObject, software, "name and version"),
      (AnyObject, implementation, "what this server does"),
      (std::vector<AnyObject>, rest, "the interactions"));
};

struct NameIssuers {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/accesses/*/issuers",
      .summary = "Names the issuers in a system's log whose ids the list of patients has.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
      .is_known_by_content = true,
  };
  RECORD(In,
      (Inline<LogSystemInput>, of, ""),
      (std::vector<std::string>, issuers, "as the log names them", .is_required = true));
  RECORD(Out,
      (std::vector<std::string>, issuers, "as they are stored"),
      (std::uint64_t, assigned, "accesses that got their person, or another one"),
      (std::uint64_t, misreported, "accesses that the chain has for the wrong person"));
};

struct ReportAccessesNow {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/accesses/*/report",
      /// Answers once the queued accesses are on the chain, or with `busy` if they still wait.
      .summary = "Reports the queued accesses of a system at once.",
      .roles = kLineSenderRoles,
      .retry = Retry::kept_answer,
      .is_known_by_content = true,
      .allows_token = true,
  };
  using In = LogSystemInput;
  using Out = ShownSystem;
};

struct EndLogSystem {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/accesses/*/end",
      .summary = "Reports that a system has ended.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
      .is_known_by_content = true,
  };
  using In = LogSystemInput;
  using Out = ShownSystem;
};

RECORD(StaysInLogs,
    (std::string, from, "first day of admission"),
    (std::string, to, "last day of admission"),
    (std::uint64_t, claimed, "stays with a claim"),
    (std::uint64_t, without_access, "those of them that no log shows"));

struct ListReportingSystems {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/reports",
      /// `complete_from_ms` is the first day with a row, or 0. Own systems also have `at_node`.
      /// `stays` counts the stays with a claim, and those without an access. With `evidence`,
      /// `lists` has the newest report of each system, if this node has its block.
      .summary = "The systems that report accesses.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (bool, evidence, "also answer with `lists`"));
  RECORD(Report,
      (std::string, kind, "report"),
      (Height, height, "of its block"),
      (std::uint64_t, leaf, "its place in the block"));
  RECORD(Out,
      (std::vector<ReportingSystem>, systems, "the own ones first"),
      (Omitted<StaysInLogs>, stays, "of the days that the own systems have reported"),
      (Omitted<std::vector<Report>>, lists, "the newest report of each system"));
};

}  // namespace baolian::node::v1
