// AuditEvents of FHIR R4: alone, one in each line, in a list or in a Bundle.
#include <map>

#include "access_log/formats.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "fhir/json_tree.h"

namespace baolian::access_log {
namespace {

using fhir::JsonNode;

/// XML does not tell a list of one item from that item.
std::span<const JsonNode> each_of(const JsonNode* node) {
  if (node == nullptr) return {};
  if (node->kind == JsonNode::Kind::list) return node->items;
  return {node, 1};
}

/// Follows the first item of each list.
std::string_view text_below(const JsonNode& start, std::initializer_list<std::string_view> path) {
  const JsonNode* node = &start;
  for (const std::string_view key : path) {
    const auto items = each_of(node->find(key));
    if (items.empty()) return {};
    node = &items.front();
  }
  return node->text;
}

/// "P1" of "http://server/Patient/P1/_history/2", or else the identifier.
std::string id_of_reference(const JsonNode& owner, std::string_view key) {
  std::string_view reference = text_below(owner, {key, "reference"});
  reference = reference.substr(0, reference.find("/_history"));
  if (reference.empty()) return normalized(text_below(owner, {key, "identifier", "value"}));
  return normalized(reference.substr(reference.rfind('/') + 1));
}

bool refers_to(const JsonNode& owner, std::string_view key, const std::string& type) {
  const std::string_view reference = text_below(owner, {key, "reference"});
  return reference.starts_with(type + "/") ||
         reference.find("/" + type + "/") != std::string_view::npos;
}

/// A person counts before the program that she uses.
void read_agents(const JsonNode& event, Line& line) {
  for (const JsonNode& agent : each_of(event.find("agent"))) {
    if (text_below(agent, {"requestor"}) != "true") continue;
    line.login = normalized(text_below(agent, {"who", "identifier", "value"}));
    if (line.login.empty()) line.login = id_of_reference(agent, "who");
    for (const std::string_view other :
         {text_below(agent, {"altId"}), text_below(agent, {"who", "display"}),
          text_below(agent, {"name"})}) {
      if (line.login.empty()) line.login = normalized(other);
    }
    line.is_program = refers_to(agent, "who", "Device") ||
                      text_below(agent, {"type", "coding", "code"}) == "110150";
    if (!line.is_program && !line.login.empty()) return;
  }
}

void read_entities(const JsonNode& event, Line& line) {
  for (const JsonNode& entity : each_of(event.find("entity"))) {
    const std::string_view role = text_below(entity, {"role", "code"});
    if (role != "1" && !(role.empty() && refers_to(entity, "what", "Patient"))) continue;
    Patient patient{id_of_reference(entity, "what"), {}};
    if (text_below(entity, {"what", "identifier", "system"}).ends_with("2.16.156.10011.1.3")) {
      patient.number = normalized(text_below(entity, {"what", "identifier", "value"}));
    }
    line.patients.push_back(std::move(patient));
  }
}

/// Without spaces and order of members, and without what a server adds when it stores the event.
void append_content(const JsonNode& node, std::string& out) {
  out.append(node.text).push_back('{');
  std::map<std::string_view, const JsonNode*> members;
  for (std::size_t i = 0; i < node.items.size(); ++i) {
    if (node.keys.empty()) {
      append_content(node.items[i], out);
    } else if (node.keys[i] != "meta") {
      members[node.keys[i]] = &node.items[i];
    }
  }
  for (const auto& [key, value] : members) append_content(*value, out.append(key));
  out.push_back('}');
}

void add_events(const JsonNode& node, std::string_view source, std::int16_t zone, Log& log) {
  for (const JsonNode& event : each_of(&node)) {
    const std::string_view type = text_below(event, {"resourceType"});
    for (const JsonNode& entry : each_of(event.find("entry"))) {
      // A search may include the patients and practitioners.
      if (text_below(entry, {"resource", "resourceType"}) != "AuditEvent") continue;
      add_events(*entry.find("resource"), source, zone, log);
    }
    if (type == "Bundle" && (!log.lines.empty() || event.items_of("entry").empty())) continue;
    Line& line = log.lines.emplace_back();
    line.place = log.lines.size();
    line.text = source.substr(event.begin, event.end - event.begin);
    std::string content;
    append_content(event, content);
    line.content = crypto::sha256(as_bytes(content));
    const auto kind =
        kind_of_event(text_below(event, {"type", "code"}), text_below(event, {"action"}));
    if (kind && is_one_of(text_below(event, {"outcome"}), {"", "0"})) read_entities(event, line);
    line.kind = kind.value_or(Kind::opened);
    read_agents(event, line);
    finish_line(line, text_below(event, {"recorded"}), zone);
    if (type != "AuditEvent" || event.find("code") != nullptr || event.find("patient") != nullptr) {
      line.defect = "it is no AuditEvent of FHIR R4";
    }
  }
}

/// The length of the first JSON value. A broken one ends before the next line that begins an
/// object.
std::size_t length_of_value(std::string_view text) {
  int depth = 0;
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '\n' && (is_quoted || depth == 0)) return i;
    if (c == '"') is_quoted = !is_quoted;
    if (is_quoted && c == '\\') ++i;
    if (is_quoted) continue;
    if (c == '{' || c == '[') ++depth;
    if ((c == '}' || c == ']') && --depth <= 0) return i + 1;
  }
  return std::min(text.size(), text.find("\n{"));
}

}  // namespace

Result<Log> read_fhir_log(std::string_view text, const ReadOptions& options) {
  constexpr int kBrokenMax = 100;  // each may be searched to the end of the file
  Log out{.format = Format::fhir};
  int broken = 0;
  while (!(text = without_leading(text, kBlanks)).empty()) {
    const std::string_view value = text.substr(0, length_of_value(text));
    text.remove_prefix(value.size());
    const auto tree = fhir::parse_json(value);
    if (tree) {
      add_events(*tree, value, options.utc_offset_minutes, out);
      continue;
    }
    Line& line = out.lines.emplace_back();
    line.place = out.lines.size();
    line.text = value;
    line.defect = tree.error().context;
    if (++broken > kBrokenMax) {
      return fail(Errc::bad_argument,
                  "more than 100 parts of the file are no JSON; export it again");
    }
  }
  return out;
}

}  // namespace baolian::access_log
