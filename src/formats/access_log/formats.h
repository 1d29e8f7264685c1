/// The readers behind read_log(). Internal to access_log/.
#pragma once

#include <algorithm>
#include <initializer_list>

#include "formats/access_log/log.h"

namespace baolian::access_log {

inline constexpr std::string_view kBlanks = " \t\r\n";
inline constexpr std::string_view kDigits = "0123456789";

Result<Log> read_csv_log(std::string_view bytes, const ReadOptions& options);
Result<Log> read_fhir_log(std::string_view text, const ReadOptions& options);
Result<Log> read_atna_log(std::string_view text, const ReadOptions& options);
Result<Log> read_syslog_stream(std::string_view bytes, const ReadOptions& options);
/// Reads one audit message into the line. Returns its AuditSourceID.
std::string read_audit_xml(std::string_view xml, std::int16_t utc_offset_minutes, Line& line);

/// In UTF-8. `encoding`: as the user named it. Returns: Errc::bad_argument.
Result<std::string> text_of_file(std::string_view bytes, std::string_view encoding);
/// Sets time and event, and checks the limits. `content` counts for a line without a number.
void finish_line(Line& line, std::string_view time, std::int16_t utc_offset_minutes,
                 const Hash& content);
/// Nodes have stored these hashes, so what goes into them must never change. Requires: line.time.
Hash numbered_event(const Line& line, std::string_view login, Kind kind);
/// Returns false if the log has too many unreadable lines to read on.
bool add_line(Log& log, Line line);
/// Counts no further than `most` + 1.
std::size_t count_of(std::string_view text, std::string_view word, std::size_t most = kLinesMax);
/// Both return: Errc::limit_exceeded.
Result<void> check_line_count(std::size_t lines, std::size_t most = kLinesMax);
Result<void> check_xml_size(std::string_view xml);

/// The codes of DICOM and IHE, which FHIR uses too.
struct EventCodes {
  std::string_view event;
  std::string_view action;
  std::string_view outcome;
  std::vector<std::string_view> types{};
  bool is_asked_by_source = false;  ///< the requestor is the one that sends the data
};
inline constexpr std::string_view kSourceRole = "110153";
Kind kind_of_action(std::string_view event, std::string_view action);
Kind kind_of_event(const EventCodes& codes);
/// Sets the kind, and removes the patients of a login or a failed attempt.
void apply_event(const EventCodes& codes, Line& line);
bool is_role_of_program(std::string_view role);
Patient patient_with(const std::vector<PatientId>& ids);

enum class Outcome : std::uint8_t { succeeded, failed, unknown };
/// Both take normalized texts. 0 and 1 are unknown: systems use them both ways.
Outcome outcome_of(std::string_view text);
bool names_failure(std::string_view text);

inline bool is_one_of(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::contains(words, text);
}
inline std::string_view without_leading(std::string_view text, std::string_view characters) {
  return text.substr(std::min(text.find_first_not_of(characters), text.size()));
}
inline bool has_text(std::string_view text, std::string_view part) { return text.contains(part); }
inline bool is_digits(std::string_view text) {
  return !text.empty() && without_leading(text, kDigits).empty();
}
/// Removes and returns what stands before the first of these characters, which it removes too.
inline std::string_view take_until(std::string_view& text, std::string_view characters) {
  const std::string_view out = text.substr(0, text.find_first_of(characters));
  text.remove_prefix(std::min(out.size() + 1, text.size()));
  return out;
}

}  // namespace baolian::access_log
