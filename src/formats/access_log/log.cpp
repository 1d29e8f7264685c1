#include "formats/access_log/log.h"

#include "crypto/hash.h"
#include "formats/access_log/formats.h"
#include "formats/access_log/log_time.h"
#include "formats/fhir/fhir_xml.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/table_text.h"

namespace baolian::access_log {
namespace {

constexpr std::size_t kPatientsOfLineMax = 5'000;

Result<Log> read_any_format(std::string_view bytes, const ReadOptions& options) {
  if (without_leading(bytes, kBlanks).empty()) return Log{};
  if (is_workbook(bytes)) return read_csv_log(bytes, options);
  // The lengths count bytes of the sender's encoding.
  if (is_syslog(bytes)) return read_syslog_stream(bytes, options);
  // A table is refused before its text is converted. JSON and XML have many lines for one event,
  // and UTF-16 has that byte in other characters.
  if (bytes.substr(0, 1024).find_first_of(std::string_view("{[<\0", 4)) == std::string_view::npos)
    TRY(check_line_count(count_of(bytes, "\n")));
  TRY(const std::string text, text_of_file(bytes, options.table.encoding));
  const std::string_view start = without_leading(text, kBlanks);
  if (start.empty()) return Log{};
  ReadOptions converted = options;
  converted.table.encoding = fhir::kUtf8;
  if (is_syslog(start)) return read_syslog_stream(start, converted);
  if (start[0] == '{' || start[0] == '[') return read_fhir_log(text, options);
  if (start[0] != '<') {
    // A file of rsyslog has a time where a message has "<85>".
    auto table = read_csv_log(text, options);
    const bool is_other = !table && table.error().context.starts_with("no heading");
    if (is_other && has_text(start, "AuditMessage>")) return read_syslog_stream(start, converted);
    if (!table && has_text(start, "\"resourceType\"") && has_text(start, "\"AuditEvent\"") &&
        (is_other || start[0] == '#' || start[0] == '/')) {
      return fail(Errc::bad_argument,
                  "the file has AuditEvents, but begins with a comment or other text that is no "
                  "JSON; remove the text before the first resource");
    }
    return table;
  }
  TRY(check_xml_size(start));
  if (has_text(start, "AuditMessage")) return read_atna_log(start, options);
  // The reader of tables names web pages and the XML of old workbooks.
  if (!has_text(start, "hl7.org/fhir") && (has_text(start, "<table") || has_text(start, "<Table")))
    return read_csv_log(text, options);
  const auto json = fhir::fhir_xml_to_json(start);
  if (!json) return fail(Errc::bad_argument, json.error().context);
  return read_fhir_log(*json, options);
}

std::string bundle_of_links(const Page& page) {
  return R"({"resourceType":"Bundle","type":"searchset","link":[{"relation":"self","url":)" +
         fhir::json_quoted(page.self) + R"(},{"relation":"next","url":)" +
         fhir::json_quoted(page.next) + "}]}\n";
}

}  // namespace

bool is_workbook(std::string_view bytes) {
  return bytes.starts_with("PK\x03\x04") || bytes.starts_with("\xD0\xCF\x11\xE0");
}

Result<std::string> text_of_file(std::string_view bytes, std::string_view encoding) {
  const bool is_table = without_leading(bytes, kBlanks).find_first_of("{[<") != 0;
  auto text = is_table ? input::table_in_utf8(bytes, encoding) : fhir::to_utf8(bytes, encoding);
  if (!text) return fail(Errc::bad_argument, text.error().context);
  return text;
}

std::size_t count_of(std::string_view text, std::string_view word, std::size_t most) {
  std::size_t out = 0;
  for (std::size_t at = text.find(word); at != std::string_view::npos && out <= most; ++out)
    at = text.find(word, at + word.size());
  return out;
}

Result<void> check_line_count(std::size_t lines, std::size_t most) {
  if (lines <= most) return ok();
  return fail(Errc::limit_exceeded, "the file has more than " + std::to_string(most) +
                                        " lines or events; divide it into several files");
}

/// The parser needs up to 128 bytes for a tag with the text behind it, and 40 for an attribute.
Result<void> check_xml_size(std::string_view xml) {
  const std::size_t most = std::min(10'000 + xml.size() / 10, 5 * kLinesMax);
  if (count_of(xml, "<", most) <= most && count_of(xml, "=", 2 * most) <= 2 * most) return ok();
  return fail(Errc::limit_exceeded,
              "the XML has too many tags or attributes; a log has at most one tag in 10 bytes, and "
              "5,000,000 in a file. Export a shorter period");
}

/// A number alone is not enough, because a sender of syslog counts from 1 after each start,
/// and some tables number visits. Spreadsheets drop seconds and leading zeros.
Hash numbered_event(const Line& line, std::string_view login, Kind kind) {
  return crypto::digest({encode(line.time->value / kMinuteMs), encode(kind),
                         as_bytes(without_leading(login, "0")), as_bytes("\n"),
                         as_bytes(without_leading(line.number, "0"))});
}

void finish_line(Line& line, std::string_view time, std::int16_t utc_offset_minutes,
                 const Hash& content) {
  if (const auto read = read_time(time, utc_offset_minutes)) {
    line.time = read->at;
    line.event = line.number.empty() ? crypto::digest({encode(*line.time), content.view()})
                                     : numbered_event(line, line.login, line.kind);
  }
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
  if (line.patients.size() > kPatientsOfLineMax) line.defect = "it names more than 5,000 patients";
  if (line.text.size() > kLineBytesMax) line.defect = "it is longer than 1 MiB";
}

bool add_line(Log& log, Line line) {
  if (line.place == 0) line.place = log.lines.size() + log.remarks + 1;
  if (!line.defect.empty()) ++log.unreadable;
  if (line.time || !line.defect.empty() || (log.is_syslog && !line.number.empty())) {
    log.lines.push_back(line);
  } else {
    ++log.remarks;
  }
  return log.unreadable <= kUnreadableMax;
}

/// A failed export leaves such a file too.
Result<void> check_not_empty(const Log& log) {
  if (log.format != Format::empty) return ok();
  return fail(Errc::bad_argument,
              "the file is empty, so nothing is known about the log. If the system was not used, "
              "send the heading of its table alone, such as: time,reader,patient");
}

Result<void> check_readable(const Log& log) {
  const auto is_bad = [](const Line& line) { return !line.defect.empty(); };
  const auto is_access = [&](const Line& line) { return !is_bad(line) && !line.patients.empty(); };
  const auto bad = std::ranges::find_if(log.lines, is_bad);
  if (bad == log.lines.end() || std::ranges::any_of(log.lines, is_access)) return ok();
  const char* const more = log.unreadable > kUnreadableMax
                               ? "; more than 10,000 lines are unreadable, so none was taken"
                               : "";
  return fail(Errc::bad_argument, "line " + std::to_string(bad->place) + ": " + bad->defect + more);
}

Result<Log> read_log(std::string_view bytes, const ReadOptions& options) {
  TRY(Log log, read_any_format(bytes, options));
  if (log.unreadable > kUnreadableMax) {
    for (const Line& line : std::exchange(log.lines, {})) {
      if (!line.defect.empty()) log.lines.push_back(line);
    }
  }
  if (!options.keeps_unreadable_file) TRY(check_readable(log));
  return log;
}

std::vector<std::string> split_log(const Log& log, std::size_t bytes) {
  const std::string head = log.heading.empty() ? "" : log.heading + "\n";
  std::vector<std::string> out = {head};
  // The node refuses a part that has unreadable lines and no access.
  const bool is_refused = !check_readable(log);
  bool has_access = false;
  bool has_defect = false;
  for (const Line& line : log.lines) {
    const bool is_access = line.defect.empty() && !line.patients.empty();
    const bool may_end =
        is_refused || ((has_access || !has_defect) && (is_access || log.unreadable == 0));
    if (may_end && out.back().size() >= bytes + head.size()) {
      out.push_back(head);
      has_access = has_defect = false;
    }
    has_access = has_access || is_access;
    has_defect = has_defect || !line.defect.empty();
    if (log.is_syslog) {
      const std::string priority = line.text.starts_with('<') && is_syslog(line.text) ? "" : "<13>";
      out.back()
          .append(std::to_string(priority.size() + line.text.size()))
          .append(" ")
          .append(priority);
    }
    out.back().append(line.text).push_back('\n');
  }
  for (const Page& page : log.pages) out.back() += bundle_of_links(page);
  return out;
}

}  // namespace baolian::access_log
