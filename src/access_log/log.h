/// The access log of a system, in any of the formats of docs/access-reports.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/records/access_report.h"

namespace baolian::access_log {

using Kind = contracts::AccessKind;

inline constexpr std::uint32_t kLineBytesMax = 1024 * 1024;
inline constexpr std::uint32_t kNameBytesMax = 256;  ///< of ids, logins and log numbers

/// Both are normalized, and one may be empty.
struct Patient {
  std::string id;      ///< the hospital's own
  std::string number;  ///< the person's, not checked yet
  friend auto operator<=>(const Patient&, const Patient&) = default;
};

/// A row of a table, an AuditEvent or an audit message.
struct Line {
  std::size_t place = 0;  ///< line of a table, or position of the event; from 1
  std::string text;       ///< the original, in UTF-8
  std::string number;     ///< in the log; may be empty
  Hash content;           ///< equal for another export of the same line
  std::optional<TimeMs> time;
  std::string login;  ///< normalized; empty: not named
  bool is_program = false;
  Kind kind = Kind::opened;
  std::vector<Patient> patients;  ///< empty: no access, such as a login or a failed attempt
  std::string source;             ///< AuditSourceID
  std::string defect;             ///< why it cannot be read; has no text of the line
};

enum class Format : std::uint8_t { empty, csv, fhir, atna };
constexpr auto enum_names(Format) {
  return std::array<std::string_view, 4>{"empty", "CSV", "FHIR AuditEvent", "ATNA"};
}

struct Log {
  Format format = Format::empty;
  std::string heading{};               ///< of a table
  std::vector<std::string> columns{};  ///< "操作时间=time"
  std::vector<Line> lines{};           ///< those with patients and without a defect have a time
  std::vector<std::string> notes{};    ///< what was assumed
  bool has_own_numbers = true;  ///< they are known to continue those of the system's earlier lines
};

struct ReadOptions {
  std::int16_t utc_offset_minutes = 0;  ///< of times without a zone
  /// Further headings and words for actions: "账号=reader", "审核=changed".
  std::vector<std::string> columns{};
  bool keeps_unreadable_file = false;  ///< the caller counts its lines, and calls check_readable()
};

/// Returns: Errc::bad_argument with the place, if the log has unreadable lines and no access.
Result<void> check_readable(const Log& log);

/// Returns: Errc::bad_argument with the place, if the file is no log or none of its accesses can
/// be read.
Result<Log> read_log(std::string_view bytes, const ReadOptions& options);

/// The same log as files of about `bytes` each.
std::vector<std::string> split_log(const Log& log, std::size_t bytes);

/// Removes the first message from a stream of syslog (RFC 5425: length, space, message; or one
/// message in each line). nullopt: it is not complete yet. Returns: Errc::bad_argument.
Result<std::optional<std::string_view>> take_syslog_message(std::string_view& stream);
Line read_syslog_message(std::string_view bytes, std::int16_t utc_offset_minutes);

}  // namespace baolian::access_log
