// Where the messages of syslog begin and end, and what their headers say.
#include <charconv>

#include "formats/access_log/formats.h"
#include "formats/access_log/log_time.h"
#include "formats/fhir/text_encoding.h"

namespace baolian::access_log {
namespace {

constexpr std::string_view kBetweenMessages{" \t\r\n\0", 5};
constexpr std::size_t kIncomplete = std::string_view::npos;

/// Whether the text after a "<" or "</" is the name AuditMessage, with or without a prefix.
bool names_audit_message(std::string_view text) {
  std::size_t begin = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto c = static_cast<unsigned char>(text[i]);
    if (c == ':') {
      begin = i + 1;
    } else if (std::isalnum(c) == 0 && c != '_' && c != '-') {
      return text.substr(begin, i - begin) == "AuditMessage";
    }
  }
  return false;
}

bool announces_audit_message(std::string_view header) {
  return has_text(header, "+RFC-3881") || has_text(header, "+RFC3881");
}

/// Whether the line end between these two texts may only separate a header from its XML.
bool may_precede_xml(std::string_view before, std::string_view after) {
  if (before.ends_with('\r')) before.remove_suffix(1);
  if (after.size() < 2)
    return before.ends_with(']') || before.ends_with("?>") || announces_audit_message(before);
  if (after.starts_with("\xEF\xBB\xBF")) after.remove_prefix(3);
  return after.starts_with('<') && !is_syslog(after);
}

/// Of a message without a length. An audit message may have several lines, and ends with its XML.
std::size_t end_of_message(std::string_view stream) {
  constexpr std::size_t kHeaderStart = 16;
  bool is_in_xml = false;
  std::size_t line_end = kIncomplete;
  const char* const bytes = stream.data();
  for (std::size_t i = 0, size = stream.size(); i < size; ++i) {
    if (bytes[i] == '\0') return i;
    if (bytes[i] != '\n' && bytes[i] != '<') continue;
    const std::string_view after = stream.substr(i + 1);
    if (bytes[i] == '\n') {
      const std::string_view next = after.substr(0, kHeaderStart);
      if (is_in_xml ? is_syslog(next) : !may_precede_xml(stream.substr(0, i), next)) return i;
      if (is_in_xml) line_end = i;
    } else if (names_audit_message(after)) {
      if (std::exchange(is_in_xml, true)) return std::min(i, line_end);  // the first is cut off
    } else if (after.starts_with('/') && names_audit_message(after.substr(1))) {
      const std::size_t last = stream.find('>', i);
      return last == kIncomplete ? last : last + 1;
    }
  }
  return kIncomplete;
}

/// "<85>1 TIME host program", "<13>Dec 29 10:01:00 host program[7]:", or these without "<13>".
Origin origin_of_header(std::string_view header, std::int16_t zone) {
  if (is_syslog(header)) take_until(header, ">");
  if (header.starts_with("1 ")) header.remove_prefix(2);
  const auto word = [&] {
    header = without_leading(header, kBlanks);
    return take_until(header, kBlanks);
  };
  Origin out;
  const std::string_view time = word();
  if (const auto read = read_time(time, zone)) out.sent = read->at;
  for (int rest = time.size() == 3 ? 2 : 0; rest > 0; --rest) word();
  out.sender = word();
  std::string_view program = word();
  out.sender.append(" ").append(take_until(program, "[:"));
  return out;
}

}  // namespace

bool is_syslog(std::string_view bytes) {
  bytes = without_leading(without_leading(without_leading(bytes, kBlanks), kDigits), " ");
  return bytes.size() > 1 && bytes[0] == '<' && is_digits(bytes.substr(1, 1));
}

Result<std::optional<std::string_view>> take_syslog_message(std::string_view& stream, bool is_end) {
  using Message = std::optional<std::string_view>;
  stream = without_leading(stream, kBetweenMessages);
  if (stream.empty()) return Message();
  std::size_t size = 0;
  const auto read = std::from_chars(stream.data(), stream.data() + stream.size(), size);
  const auto digits = static_cast<std::size_t>(read.ptr - stream.data());
  const bool has_length = size > 0 && stream.substr(digits).starts_with(" <");
  const std::size_t begin = has_length ? digits + 1 : 0;
  if (!has_length) size = end_of_message(stream.substr(0, kLineBytesMax + 1));
  if ((has_length ? size : std::min(size, stream.size())) > kLineBytesMax) {
    return fail(Errc::bad_argument,
                "a syslog message is longer than 1 MiB; the sender must put its length in bytes "
                "before it, or a line end after it");
  }
  if (size > stream.size() - begin && !is_end) return Message();
  const std::string_view out = stream.substr(begin, size);
  stream.remove_prefix(begin + out.size());
  return Message(out);
}

std::string syslog_host(std::string_view bytes) {
  const std::string sender = is_syslog(bytes) ? origin_of_header(bytes, 0).sender : "";
  const std::string host = sender.substr(0, sender.find(' '));
  return host.empty() || !is_utf8(host) ? "-" : host;
}

Line read_syslog_message(std::string_view bytes, std::int16_t utc_offset_minutes,
                         std::string_view encoding) {
  Line out;
  auto converted = fhir::to_utf8(bytes, encoding);
  if (!converted) {
    out.text = bytes;
    out.defect = "it is not in " + std::string(encoding.empty() ? fhir::kUtf8 : encoding) +
                 "; name its encoding, as in --encoding GB18030";
    return out;
  }
  out.text = *std::move(converted);
  const std::string_view text = out.text;
  const std::size_t name = text.find("AuditMessage");
  constexpr std::string_view kNumber = "sequenceId=\"";
  Origin origin;
  if (const std::size_t at = text.find(kNumber); at < name) {
    std::string_view rest = text.substr(at + kNumber.size());
    out.number = take_until(rest, "\"");
    origin = origin_of_header(text.substr(0, at), utc_offset_minutes);
  }
  // Syslog carries other messages too.
  if (name != std::string_view::npos) {
    origin.source =
        read_audit_xml(text.substr(std::min(name, text.rfind('<', name))), utc_offset_minutes, out);
  } else if (has_text(text, "\"AuditEvent\"") || has_text(text, "<AuditEvent")) {
    out.defect = "it has an AuditEvent of FHIR; send those with a request";
  } else if (announces_audit_message(text)) {
    out.defect = "its header announces an AuditMessage, but none follows";
  }
  out.origin = std::make_shared<const Origin>(std::move(origin));
  return out;
}

Result<Log> read_syslog_stream(std::string_view bytes, const ReadOptions& options) {
  std::vector<std::string_view> messages;
  while (true) {
    const auto message = take_syslog_message(bytes, true);
    if (!message) {
      return fail(Errc::bad_argument, "message " + std::to_string(messages.size() + 1) + ": " +
                                          message.error().context);
    }
    if (!*message) break;
    messages.push_back(**message);
    TRY(check_line_count(messages.size()));
  }
  Log out{.format = Format::atna, .is_syslog = true};
  for (const std::string_view message : messages) {
    if (!add_line(out,
                  read_syslog_message(message, options.utc_offset_minutes, options.table.encoding)))
      break;
  }
  return out;
}

}  // namespace baolian::access_log
