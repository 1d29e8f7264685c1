// Audit messages of DICOM and RFC 3881.
#include <pugixml.hpp>
#include <sstream>

#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "formats/access_log/formats.h"

namespace baolian::access_log {
namespace {

std::string_view value_of(pugi::xml_node node, const char* name) {
  return node.attribute(name).value();
}

std::string_view code_of(pugi::xml_node node) {
  return node.attribute("csd-code") ? value_of(node, "csd-code") : value_of(node, "code");
}

bool is_declared_program(pugi::xml_node participant) {
  return value_of(participant, "UserTypeCode") == "2" ||
         code_of(participant.child("UserIDTypeCode")) == "110119" ||
         code_of(participant.child("RoleIDCode")) == "110150";
}

/// Source and destination of a transfer are programs, unless the message calls them persons.
bool is_program_participant(pugi::xml_node participant) {
  if (is_declared_program(participant)) return true;
  if (value_of(participant, "UserTypeCode") == "1" ||
      code_of(participant.child("UserIDTypeCode")) == "113871")
    return false;
  return is_role_of_program(code_of(participant.child("RoleIDCode")));
}

bool is_requestor(pugi::xml_node participant) {
  return participant.attribute("UserIsRequestor").as_bool(true);
}

/// The login, and whether it is a program's. A person counts before the program that she uses.
std::pair<std::string, bool> reader_of_message(pugi::xml_node message,
                                               bool (*is_program)(pugi::xml_node)) {
  // OpenEMR names the user as an object.
  const pugi::xml_node user = message.find_child_by_attribute("ParticipantObjectIdentification",
                                                              "ParticipantObjectTypeCodeRole", "6");
  std::pair out(normalized(value_of(user, "ParticipantObjectID")), false);
  for (const pugi::xml_node one : message.children("ActiveParticipant")) {
    if (!out.first.empty() && !out.second) break;
    if (is_requestor(one)) out = {normalized(value_of(one, "UserID")), is_program(one)};
  }
  return out;
}

/// The role is optional; a person with a "Patient Number" is a patient too.
bool is_patient_object(pugi::xml_node object) {
  const std::string_view role = value_of(object, "ParticipantObjectTypeCodeRole");
  return role == "1" ||
         (role.empty() && code_of(object.child("ParticipantObjectIDTypeCode")) == "2");
}

void read_audit_message(pugi::xml_node message, std::int16_t zone, Line& line) {
  std::ostringstream plain;
  message.print(plain, "", pugi::format_raw);
  if (line.text.empty()) line.text = plain.str();
  const pugi::xml_node event = message.child("EventIdentification");
  EventCodes codes{code_of(event.child("EventID")), value_of(event, "EventActionCode"),
                   value_of(event, "EventOutcomeIndicator")};
  for (const pugi::xml_node type : event.children("EventTypeCode"))
    codes.types.push_back(code_of(type));
  for (const pugi::xml_node one : message.children("ActiveParticipant")) {
    if (is_requestor(one) && code_of(one.child("RoleIDCode")) == kSourceRole)
      codes.is_asked_by_source = true;
  }
  for (const pugi::xml_node one : message.children("ParticipantObjectIdentification")) {
    if (is_patient_object(one))
      line.patients.push_back(patient_with(ids_of(value_of(one, "ParticipantObjectID"))));
  }
  apply_event(codes, line);
  std::tie(line.login, line.is_program) = reader_of_message(message, is_program_participant);
  finish_line(line, value_of(event, "EventDateTime"), zone, crypto::digest(as_bytes(plain.str())));
  // A message is known by what it declares, so that a better reading does not make it a new one.
  if (line.time && !line.number.empty()) {
    line.event = numbered_event(line, reader_of_message(message, is_declared_program).first,
                                kind_of_action(codes.event, codes.action));
  }
  if (!event) line.defect = "it has no EventIdentification";
  if (!is_utf8(line.text)) line.defect = "it names a character that does not exist";
}

/// In the order of the text.
pugi::xml_node node_behind(pugi::xml_node node) {
  while (node && !node.next_sibling()) node = node.parent();
  return node.next_sibling();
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

std::string read_audit_xml(std::string_view xml, std::int16_t utc_offset_minutes, Line& line) {
  pugi::xml_document document;
  const bool is_whole = check_xml_size(xml) && load_without_prefixes(document, xml);
  const pugi::xml_node message = document.document_element();
  const pugi::xml_node source = message.child("AuditSourceIdentification");
  if (is_whole) read_audit_message(message, utc_offset_minutes, line);
  if (message.next_sibling("AuditMessage")) line.defect = "it has several audit messages";
  if (!is_whole) {
    line.defect = has_text(xml, "</AuditMessage>")
                      ? "its XML is damaged, or the length before it is not that in bytes"
                      : "its XML is cut off: by the sender's limit for messages, by a length that "
                        "is not in bytes, or by the end of the connection or file";
  }
  // The name of the source may itself be cut off.
  return std::string(is_whole || source.next_sibling() ? value_of(source, "AuditSourceID") : "");
}

Result<Log> read_atna_log(std::string_view text, const ReadOptions& options) {
  pugi::xml_document document;
  if (const auto loaded = load_without_prefixes(document, text); !loaded) {
    return fail(Errc::bad_argument, "the XML is damaged at byte " + std::to_string(loaded.offset) +
                                        ": " + loaded.description());
  }
  Log out{.format = Format::atna};
  std::vector<pugi::xml_node> messages;
  for (pugi::xml_node node = document.first_child(); node;) {
    const bool is_message = std::string_view(node.name()) == "AuditMessage";
    if (is_message) messages.push_back(node);
    node = is_message || !node.first_child() ? node_behind(node) : node.first_child();
  }
  TRY(check_line_count(messages.size()));
  if (messages.empty() && document.document_element().first_child())
    return fail(Errc::bad_argument, "the XML has no element AuditMessage");
  for (const pugi::xml_node message : messages) {
    Line line;
    read_audit_message(message, options.utc_offset_minutes, line);
    if (!add_line(out, std::move(line))) break;
  }
  return out;
}

}  // namespace baolian::access_log
