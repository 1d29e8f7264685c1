/// The routes to the kept originals of reported accesses.
#pragma once

#include "node/audit/api/access_answers.h"
#include "node/records/reports/report_api.h"

namespace baolian::node::v1 {

inline constexpr Roles kInspectors = {Role::data_officer, Role::compliance};

RECORD(UnreportedLine,
    (std::uint64_t, line, "its place in the export, from 1"),
    (std::string, number, "in the log; may be empty"),
    (TimeMs, time_ms, "by the system's clock"),
    (std::string, login, "of the reader"),
    (NamedAccessKind, kind, "what the reader did"));

struct CheckLogExport {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/accesses/*/check",
      /// `lines` has the first 1,000 that were not reported. `only_at_node` covers the time
      /// between the export's first and last line.
      .summary = "Compares an export of a system's log with what the node got.",
      .roles = kInspectors,
      .retry = Retry::runs_again,
      .takes_file = true,
      .is_known_by_content = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<LogSystemInput>, system, ""),
      (Inline<LogFileInput>, file, ""),
      (bool, send, "also report the accesses that the node lacks"),
      (bool, unreadable_file, "return the unreadable lines as a file"));
  RECORD(Out,
      (std::uint64_t, compared, "accesses in the export"),
      (std::uint64_t, not_reported, "those that the node lacks"),
      (std::uint64_t, only_at_node, "accesses that the export lacks"),
      (std::uint64_t, unreadable, "lines of the export"),
      (std::uint64_t, sent, "accesses that the node took because of `send`"),
      (std::vector<std::string>, notes, "about single lines"),
      (std::vector<std::string>, left_out, "parts of the file that were not read"),
      (std::vector<UnreportedLine>, lines, "that the node lacks"),
      (Inline<UnreadableLines>, rejected, ""));
};

RECORD(KeptLine,
    (TimeMs, time_ms, "by the system's clock"),
    (std::string, patient, "the first of `ids`"),
    (std::string, ids, "of the patient in the system"),
    (std::string, login, "of the reader"),
    (contracts::AccessReader, code, "of the reader, as reported"),
    (std::string, name, "from the list of staff"),
    (std::string, department, "from the same"),
    (NamedAccessKind, kind, "what the reader did"),
    (std::string, heading, "of the table that had the line"),
    (std::string, text, "the original line"),
    (TimeMs, received_ms, "when the node got it"),
    (bool, corrected, "the access was since withdrawn from this person"),
    (std::string, sender, "who sent it to the node"));

struct FindKeptLines {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/accesses/*/lines",
      /// Takes `person` with a period of at most 31 days, or `unassigned`. Returns up to 1,000
      /// lines. The question is recorded.
      .summary = "The kept lines about a person, or those without one.",
      .roles = kInspectors,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<LogSystemInput>, system, ""),
      (Inline<AuditWindowInput>, window, ""),
      (std::optional<PersonInput>, person, "whose lines"),
      (bool, unassigned, "the lines that wait for a person's number"));
  RECORD(Out,
      (std::vector<KeptLine>, lines, "by time"),
      (bool, more, "the list is full, so there may be more"));
};

struct OpenAccessReport {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/accesses/*/original",
      /// `lines` and `salt` give the hash `log` in the reports from `first_report` to
      /// `last_report`. The question is recorded.
      .summary = "The lines and the salt that open the hash in a report.",
      .roles = kInspectors,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<LogSystemInput>, system, ""),
      (std::uint64_t, report, "its number", .is_required = true, .is_positive = true));
  RECORD(Out,
      (std::uint64_t, first_report, "that has this hash"),
      (std::uint64_t, last_report, "that has it"),
      (Salt, salt, "of the hash"),
      (Commitment, log, "the hash"),
      (std::vector<std::string>, lines, "the originals, in the order in which they were hashed"));
};

}  // namespace baolian::node::v1
