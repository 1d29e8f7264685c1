#include "access_log/log.h"

#include "access_log/formats.h"
#include "access_log/log_time.h"
#include "fhir/fhir_xml.h"
#include "fhir/text_encoding.h"

namespace baolian::access_log {
namespace {

/// "1573 <85>" or "<85>"
bool is_syslog(std::string_view bytes) {
  bytes = without_leading(without_leading(without_leading(bytes, kBlanks), kDigits), " ");
  return bytes.size() > 1 && bytes[0] == '<' && kDigits.find(bytes[1]) != std::string_view::npos;
}

Result<Log> read_any_format(std::string_view bytes, const ReadOptions& options) {
  if (without_leading(bytes, kBlanks).empty()) return Log{};
  // The lengths count bytes of the sender's encoding.
  if (is_syslog(bytes)) return read_syslog_stream(bytes, options);
  TRY(const std::string text, text_of_file(bytes));
  const std::string_view start = without_leading(text, kBlanks);
  if (start.empty()) return Log{};
  if (is_syslog(start)) return read_syslog_stream(start, options);
  if (start[0] == '{' || start[0] == '[') return read_fhir_log(text, options);
  if (start[0] != '<') return read_csv_log(text, options);
  if (start.find("AuditMessage") != std::string_view::npos) return read_atna_log(start, options);
  const auto json = fhir::fhir_xml_to_json(start);
  if (!json) return fail(Errc::bad_argument, json.error().context);
  return read_fhir_log(*json, options);
}

}  // namespace

Result<std::string> text_of_file(std::string_view bytes) {
  if (bytes.starts_with("PK\x03\x04") || bytes.starts_with("\xD0\xCF\x11\xE0")) {
    return fail(Errc::bad_argument, "this is a spreadsheet or an archive; save the table as CSV");
  }
  auto text = fhir::to_utf8(bytes);
  if (!text) return fail(Errc::bad_argument, text.error().context);
  return text;
}

void finish_line(Line& line, std::string_view time, std::int16_t utc_offset_minutes) {
  if (const auto read = read_time(time, utc_offset_minutes)) line.time = read->at;
  std::ranges::sort(line.patients);
  line.patients.erase(std::unique(line.patients.begin(), line.patients.end()), line.patients.end());
  if (line.patients.empty()) return;
  if (!line.time) line.defect = "its time is not like 2026-12-21 08:02:11, with the year first";
  const auto fits = [](const std::string& name) {
    return name.size() <= kNameBytesMax && is_utf8(name);
  };
  const auto both_fit = [&](const Patient& one) { return fits(one.id) && fits(one.number); };
  if (!fits(line.login) || !fits(line.number) || !std::ranges::all_of(line.patients, both_fit)) {
    line.defect = "an id in it is no text of at most 256 bytes";
  }
  if (line.text.size() > kLineBytesMax) line.defect = "it is longer than 1 MiB";
}

std::optional<Kind> kind_of_event(std::string_view event, std::string_view action) {
  if (event == "110114") return std::nullopt;
  if (event == "110106") return Kind::copied;
  if (is_one_of(action, {"C", "U", "D"})) return Kind::changed;
  return action == "E" ? Kind::listed : Kind::opened;
}

Result<void> check_readable(const Log& log) {
  const auto is_bad = [](const Line& line) { return !line.defect.empty(); };
  const auto is_access = [&](const Line& line) { return !is_bad(line) && !line.patients.empty(); };
  const auto bad = std::ranges::find_if(log.lines, is_bad);
  if (bad == log.lines.end() || std::ranges::any_of(log.lines, is_access)) return ok();
  return fail(Errc::bad_argument, "line " + std::to_string(bad->place) + ": " + bad->defect);
}

Result<Log> read_log(std::string_view bytes, const ReadOptions& options) {
  TRY(Log log, read_any_format(bytes, options));
  if (!options.keeps_unreadable_file) TRY(check_readable(log));
  return log;
}

std::vector<std::string> split_log(const Log& log, std::size_t bytes) {
  const std::string head = log.heading.empty() ? "" : log.heading + "\n";
  std::vector<std::string> out = {head};
  const bool has_unreadable =
      std::ranges::any_of(log.lines, [](const Line& line) { return !line.defect.empty(); });
  // The node refuses a part that has unreadable lines and no access.
  const bool is_refused = !check_readable(log);
  bool has_access = false;
  bool has_defect = false;
  for (const Line& line : log.lines) {
    const bool is_access = line.defect.empty() && !line.patients.empty();
    const bool may_end =
        is_refused || ((has_access || !has_defect) && (is_access || !has_unreadable));
    if (may_end && out.back().size() >= bytes + head.size()) {
      out.push_back(head);
      has_access = has_defect = false;
    }
    has_access = has_access || is_access;
    has_defect = has_defect || !line.defect.empty();
    const bool needs_length = log.format == Format::atna && is_syslog(line.text);
    if (needs_length) out.back() += std::to_string(line.text.size()) + " ";
    out.back().append(line.text).push_back('\n');
  }
  return out;
}

}  // namespace baolian::access_log
