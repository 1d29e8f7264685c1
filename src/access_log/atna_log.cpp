// Audit messages of DICOM and RFC 3881, alone or in syslog (RFC 5424).
#include <charconv>
#include <pugixml.hpp>
#include <sstream>

#include "access_log/formats.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"

namespace baolian::access_log {
namespace {

std::string_view value_of(pugi::xml_node node, const char* name) {
  return node.attribute(name).value();
}

std::string_view code_of(pugi::xml_node node) {
  return node.attribute("csd-code") ? value_of(node, "csd-code") : value_of(node, "code");
}

void read_participants(pugi::xml_node message, Line& line) {
  // OpenEMR names the user as an object.
  const pugi::xml_node user = message.find_child_by_attribute("ParticipantObjectIdentification",
                                                              "ParticipantObjectTypeCodeRole", "6");
  line.login = normalized(value_of(user, "ParticipantObjectID"));
  for (const pugi::xml_node one : message.children("ActiveParticipant")) {
    if (!line.login.empty() && !line.is_program) return;
    if (!one.attribute("UserIsRequestor").as_bool(true)) continue;
    line.login = normalized(value_of(one, "UserID"));
    line.is_program = value_of(one, "UserTypeCode") == "2" ||
                      code_of(one.child("UserIDTypeCode")) == "110119" ||
                      code_of(one.child("RoleIDCode")) == "110150";
  }
}

void read_audit_message(pugi::xml_node message, std::int16_t zone, Line& line) {
  std::ostringstream plain;
  message.print(plain, "", pugi::format_raw);
  if (line.text.empty()) line.text = plain.str();
  line.content = crypto::sha256(as_bytes(plain.str()));
  line.source = value_of(message.child("AuditSourceIdentification"), "AuditSourceID");
  const pugi::xml_node event = message.child("EventIdentification");
  const auto kind =
      kind_of_event(code_of(event.child("EventID")), value_of(event, "EventActionCode"));
  line.kind = kind.value_or(Kind::opened);
  const bool is_access = kind && is_one_of(value_of(event, "EventOutcomeIndicator"), {"", "0"});
  for (const pugi::xml_node one : message.children("ParticipantObjectIdentification")) {
    if (!is_access || value_of(one, "ParticipantObjectTypeCodeRole") != "1") continue;
    const std::string_view id = value_of(one, "ParticipantObjectID");
    line.patients.push_back({normalized(id.substr(0, id.find_first_of("^~"))), {}});
  }
  read_participants(message, line);
  finish_line(line, value_of(event, "EventDateTime"), zone);
  if (!event) line.defect = "it has no EventIdentification";
  if (!is_utf8(line.text)) line.defect = "it names a character that does not exist";
}

/// Some programs write the names of elements with a prefix.
pugi::xml_parse_result load_without_prefixes(pugi::xml_document& document, std::string_view text) {
  const auto loaded =
      document.load_buffer(text.data(), text.size(), pugi::parse_default, pugi::encoding_utf8);
  document.find_node([](pugi::xml_node node) {
    const std::string_view name = node.name();
    const std::size_t colon = name.find(':');
    if (colon != std::string_view::npos) node.set_name(std::string(name.substr(colon + 1)).c_str());
    return false;
  });
  return loaded;
}

}  // namespace

Result<std::optional<std::string_view>> take_syslog_message(std::string_view& stream) {
  using Message = std::optional<std::string_view>;
  stream = without_leading(stream, kBlanks);
  if (stream.empty()) return Message();
  std::size_t begin = 0;
  std::size_t size = 0;
  bool is_framed = true;
  if (stream[0] == '<') {
    size = std::min(stream.find('\n'), stream.size() + 1);
  } else {
    const auto read = std::from_chars(stream.data(), stream.data() + stream.size(), size);
    begin = static_cast<std::size_t>(read.ptr - stream.data()) + 1;
    is_framed =
        read.ec == std::errc{} && stream[0] != '0' && (begin > stream.size() || *read.ptr == ' ');
  }
  if (!is_framed || size > kLineBytesMax) {
    return fail(Errc::bad_argument,
                "a syslog message must begin with its length in bytes, at most 1 MiB");
  }
  if (begin + size > stream.size()) return Message();
  const std::string_view out = stream.substr(begin, size);
  stream.remove_prefix(begin + size);
  return Message(out);
}

Line read_syslog_message(std::string_view bytes, std::int16_t utc_offset_minutes) {
  Line out;
  auto converted = text_of_file(bytes);
  if (!converted) {
    out.defect = "it is neither in UTF-8 nor in GB18030";
    return out;
  }
  out.text = *std::move(converted);
  const std::string_view text = out.text;
  const std::size_t name = text.find("AuditMessage");
  constexpr std::string_view kNumber = "sequenceId=\"";
  if (const std::size_t at = text.find(kNumber); at < name) {
    const std::string_view rest = text.substr(at + kNumber.size());
    out.number = rest.substr(0, rest.find('"'));
  }
  if (name == std::string_view::npos) return out;  // syslog carries other messages too
  pugi::xml_document document;
  if (load_without_prefixes(document, text.substr(std::min(name, text.rfind('<', name))))) {
    read_audit_message(document.document_element(), utc_offset_minutes, out);
  } else {
    out.defect = "its XML is damaged or cut off; raise the sender's limit for messages";
  }
  return out;
}

Result<Log> read_syslog_stream(std::string_view bytes, const ReadOptions& options) {
  Log out{.format = Format::atna};
  while (!without_leading(bytes, kBlanks).empty()) {
    const auto message = take_syslog_message(bytes);
    const std::size_t place = out.lines.size() + 1;
    if (!message) {
      return fail(Errc::bad_argument,
                  "message " + std::to_string(place) + ": " + message.error().context);
    }
    out.lines.push_back(read_syslog_message(message->value_or(bytes), options.utc_offset_minutes));
    out.lines.back().place = place;
    if (*message) continue;
    if (bytes[0] != '<') out.lines.back().defect = "the file ends within this message";
    break;
  }
  return out;
}

Result<Log> read_atna_log(std::string_view text, const ReadOptions& options) {
  pugi::xml_document document;
  if (const auto loaded = load_without_prefixes(document, text); !loaded) {
    return fail(Errc::bad_argument, "the XML is damaged at byte " + std::to_string(loaded.offset) +
                                        ": " + loaded.description());
  }
  Log out{.format = Format::atna};
  const pugi::xml_node parent =
      document.child("AuditMessage") ? document.root() : document.document_element();
  for (const pugi::xml_node message : parent.children("AuditMessage")) {
    Line& line = out.lines.emplace_back();
    line.place = out.lines.size();
    read_audit_message(message, options.utc_offset_minutes, line);
  }
  if (out.lines.empty() && parent.first_child()) {
    return fail(Errc::bad_argument, "no AuditMessage is at the top of the XML or directly below");
  }
  return out;
}

}  // namespace baolian::access_log
