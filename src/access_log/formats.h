/// The readers behind read_log(). Internal to access_log/.
#pragma once

#include <algorithm>
#include <initializer_list>

#include "access_log/log.h"

namespace baolian::access_log {

inline constexpr std::string_view kBlanks = " \t\r\n";
inline constexpr std::string_view kDigits = "0123456789";

Result<Log> read_csv_log(std::string_view text, const ReadOptions& options);
Result<Log> read_fhir_log(std::string_view text, const ReadOptions& options);
Result<Log> read_atna_log(std::string_view text, const ReadOptions& options);
Result<Log> read_syslog_stream(std::string_view bytes, const ReadOptions& options);

/// Returns: Errc::bad_argument.
Result<std::string> text_of_file(std::string_view bytes);
/// Sets the time and checks the limits.
void finish_line(Line& line, std::string_view time, std::int16_t utc_offset_minutes);
/// The hash of a line without its patient. Requires: line.time.
Hash event_of(const Line& line);
/// By the codes of DICOM, which FHIR uses too. nullopt: no access, such as a login.
std::optional<Kind> kind_of_event(std::string_view event, std::string_view action);

inline bool is_one_of(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, text) != words.end();
}
inline std::string_view without_leading(std::string_view text, std::string_view characters) {
  return text.substr(std::min(text.find_first_not_of(characters), text.size()));
}

}  // namespace baolian::access_log
