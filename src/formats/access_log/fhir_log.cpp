// AuditEvents of FHIR R4 and STU3: alone, one in each line, in a list or in a Bundle.
#include <charconv>
#include <map>

#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "formats/access_log/formats.h"
#include "formats/fhir/json_tree.h"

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

/// The contained resources of an event, by their ids.
using Contained = std::map<std::string_view, const JsonNode*>;

/// To whom an agent or entity refers.
struct Referred {
  std::string_view type{};
  std::string_view server{};
  std::string_view id{};  ///< "P1" of "http://server/Patient/P1/_history/2"
  std::vector<PatientId> identifiers{};

  void add(std::string_view value, std::string_view system) {
    // A longer text makes the line unreadable all the same.
    constexpr std::size_t kEnough = 4 * kNameBytesMax;
    constexpr std::size_t kIdentifiersMax = 16;
    if (value.empty() || identifiers.size() == kIdentifiersMax) return;
    identifiers.push_back(
        {normalized(value.substr(0, kEnough)), issuer_name(system.substr(0, kEnough))});
  }
  void add_all(const JsonNode* list) {
    const auto all = each_of(list);
    for (const JsonNode& one : all.first(std::min<std::size_t>(all.size(), 16)))
      add(text_below(one, {"value"}), text_below(one, {"system"}));
  }
};

std::string_view take_last_segment(std::string_view& path) {
  const std::string_view out = path.substr(path.rfind('/') + 1);
  path.remove_suffix(std::min(path.size(), out.size() + 1));
  return out;
}

/// STU3 has `reference`, and beside it `identifier` or `userId`.
Referred referred_by(const JsonNode& owner, std::string_view key, const Contained& contained) {
  if (owner.find(key) == nullptr) key = "reference";
  Referred out{text_below(owner, {key, "type"})};
  out.add(text_below(owner, {key, "identifier", "value"}),
          text_below(owner, {key, "identifier", "system"}));
  for (const char* name : {"identifier", "userId"}) out.add_all(owner.find(name));
  std::string_view path = text_below(owner, {key, "reference"});
  if (path.starts_with('#')) {
    // Such an id means nothing outside of its event.
    const auto found = contained.find(path.substr(1));
    if (found == contained.end()) return out;
    out.type = text_below(*found->second, {"resourceType"});
    out.add_all(found->second->find("identifier"));
  } else if (has_text(path, "?identifier=")) {
    out.type = take_until(path, "?");
    take_until(path, "=");
    const std::string_view system = has_text(path, "|") ? take_until(path, "|") : "";
    out.add(path, system);
  } else {
    path = path.substr(0, path.find("/_history"));
    out.id = take_last_segment(path);
    if (!path.empty()) out.type = take_last_segment(path);
    out.server = path;
  }
  return out;
}

/// A person counts before the program that she uses.
void read_agents(const JsonNode& event, const Contained& contained, EventCodes& codes, Line& line) {
  for (const JsonNode& agent : each_of(event.find("agent"))) {
    if (text_below(agent, {"requestor"}) != "true") continue;
    std::string_view role = text_below(agent, {"type", "coding", "code"});
    if (role.empty()) role = text_below(agent, {"role", "coding", "code"});
    if (role == kSourceRole) codes.is_asked_by_source = true;
    if (!line.is_program && !line.login.empty()) continue;
    const Referred who = referred_by(agent, "who", contained);
    line.login = who.identifiers.empty() ? "" : who.identifiers.front().id;
    for (const std::string_view other :
         {who.id, text_below(agent, {"altId"}), text_below(agent, {"who", "display"}),
          text_below(agent, {"name"})}) {
      if (line.login.empty()) line.login = normalized(other);
    }
    const bool is_person =
        is_one_of(who.type, {"Practitioner", "PractitionerRole", "Patient", "RelatedPerson"});
    line.is_program = who.type == "Device" || (!is_person && is_role_of_program(role));
  }
}

/// A server's own ids and the hospital's identifiers are two ranges, so each gets an issuer if a
/// reference has both.
Patient patient_of_reference(const Referred& what) {
  std::vector<PatientId> ids;
  for (const PatientId& identifier : what.identifiers) {
    for (PatientId& one : ids_of(identifier.id)) {
      if (one.issuer.empty()) one.issuer = identifier.issuer;
      ids.push_back(std::move(one));
    }
  }
  PatientId own{normalized(what.id), issuer_name(what.server)};
  if (own.id.empty() || (!ids.empty() && ids.front().id == own.id)) return patient_with(ids);
  if (!ids.empty() && own.issuer.empty()) own.issuer = "REFERENCE";
  for (PatientId& one : ids) {
    if (one.issuer.empty()) one.issuer = "IDENTIFIER";
  }
  ids.insert(ids.begin(), std::move(own));
  return patient_with(ids);
}

void read_entities(const JsonNode& event, const Contained& contained, Line& line) {
  std::vector<Patient> resources;
  for (const JsonNode& entity : each_of(event.find("entity"))) {
    const std::string_view role = text_below(entity, {"role", "code"});
    const Referred what = referred_by(entity, "what", contained);
    const bool is_patient =
        what.type == "Patient" || text_below(entity, {"type", "code"}) == "Patient";
    const bool is_named = !what.id.empty() || !what.identifiers.empty();
    // In the roles 6 and 11 a patient is the user.
    if (role == "1" || (is_patient && is_named && !is_one_of(role, {"6", "11"})))
      (is_one_of(role, {"", "1"}) ? line.patients : resources)
          .push_back(patient_of_reference(what));
  }
  // Who reads a Patient names it twice, as the patient and as the data, perhaps by different ids.
  if (resources.size() == 1 && line.patients.size() == 1) return;
  std::set<std::string, std::less<>> named;
  for (const Patient& one : line.patients) named.emplace(first_id(one.id));
  for (Patient& one : resources) {
    if (!named.contains(first_id(one.id))) line.patients.push_back(std::move(one));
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

Line line_of_event(const JsonNode& event, std::string_view source, std::int16_t zone) {
  Line line;
  line.text = source.substr(event.begin, event.end - event.begin);
  Contained contained;
  for (const JsonNode& one : each_of(event.find("contained")))
    contained[without_leading(text_below(one, {"id"}), "#")] = &one;
  EventCodes codes{text_below(event, {"type", "code"}), text_below(event, {"action"}),
                   text_below(event, {"outcome"})};
  for (const JsonNode& type : each_of(event.find("subtype")))
    codes.types.push_back(text_below(type, {"code"}));
  read_entities(event, contained, line);
  read_agents(event, contained, codes, line);
  apply_event(codes, line);
  std::string content;
  append_content(event, content);
  finish_line(line, text_below(event, {"recorded"}), zone, crypto::digest(as_bytes(content)));
  const auto has = [&](const char* key) { return event.find(key) != nullptr; };
  if (text_below(event, {"resourceType"}) != "AuditEvent" ||
      std::ranges::any_of(std::array{"code", "patient", "event", "participant"}, has)) {
    line.defect = "it is no AuditEvent of FHIR R4";
  }
  return line;
}

struct JsonExtent {
  std::size_t size = 0;
  std::size_t values = 0;
  std::string_view entries{};  ///< what stands within the list `entry`
  bool is_open = false;        ///< the rest of the text was searched in vain for its end
};

bool ends_with_entry_key(std::string_view text) {
  return text.substr(0, text.find_last_not_of(" \t\r\n:") + 1).ends_with("\"entry\"");
}

/// Of the first JSON value. A broken one ends before the next line that begins an object.
JsonExtent extent_of_value(std::string_view text) {
  JsonExtent out;
  int depth = 0;
  bool is_quoted = false;
  std::size_t entries = 0;
  const char* const bytes = text.data();
  for (std::size_t i = 0, size = text.size(); i < size; ++i) {
    const char c = bytes[i];
    out.size = i;
    if (c == '\n' && (is_quoted || depth == 0)) return out;
    if (c == '"') is_quoted = !is_quoted;
    if (is_quoted && c == '\\') ++i;
    if (is_quoted) continue;
    if (c == ',' || c == '{' || c == '[') ++out.values;
    if (c == '[' && depth == 1 && ends_with_entry_key(text.substr(0, i))) entries = i + 1;
    if (c == '{' || c == '[') ++depth;
    if (c != '}' && c != ']') continue;
    if (--depth == 1 && entries != 0) {
      out.entries = text.substr(entries, i - entries);
      entries = 0;
    }
    out.size = i + 1;
    if (depth <= 0) return out;
  }
  return {.size = std::min(text.size(), text.find("\n{")), .is_open = true};
}

/// A tree takes about 100 bytes for a value, so lists and Bundles are parsed item by item.
class EventReader {
 public:
  EventReader(std::size_t bytes, std::int16_t zone)
      : spare_bytes_(2 * bytes + kFileBytesMax), zone_(zone) {}

  Result<Log> read(std::string_view text) {
    each_value(text, [&](std::string_view value, const JsonExtent& extent) {
      if (extent.is_open || !value.starts_with('[') || !value.ends_with(']'))
        return read_resource(value, extent);
      each_value(value.substr(1, value.size() - 2),
                 std::bind_front(&EventReader::read_resource, this));
    });
    if (spare_bytes_ == 0)
      return fail(Errc::bad_argument, "too many parts of the file are no JSON; export it again");
    TRY(check_line_count(log_.lines.size() + log_.remarks));
    if (resources_ != 1) log_.batch.clear();
    note_pages();
    return std::move(log_);
  }

 private:
  void each_value(std::string_view text,
                  const std::function<void(std::string_view, const JsonExtent&)>& visit) {
    while (!(text = without_leading(text, " \t\r\n,")).empty() && spare_bytes_ > 0 &&
           log_.unreadable <= kUnreadableMax) {
      const JsonExtent extent = extent_of_value(text);
      if (extent.is_open) spare_bytes_ -= std::min(spare_bytes_, text.size());
      visit(text.substr(0, extent.size), extent);
      text.remove_prefix(extent.size);
    }
  }

  void add_unreadable(std::string_view text, std::string why) {
    Line line;
    line.text = text;
    line.defect = std::move(why);
    add_line(log_, std::move(line));
  }

  std::optional<JsonNode> parsed(std::string_view text, const JsonExtent& extent) {
    constexpr std::size_t kValuesMax = 100'000;
    if (extent.is_open ? text.size() > kValuesMax : extent.values > kValuesMax) {
      add_unreadable(text, extent.is_open ? "not JSON: the text ends too early"
                                          : "it has more than 100,000 JSON values");
      return std::nullopt;
    }
    auto tree = fhir::parse_json(text);
    if (tree) return *std::move(tree);
    add_unreadable(text, tree.error().context);
    return std::nullopt;
  }

  void read_resource(std::string_view text, const JsonExtent& extent) {
    ++resources_;
    std::string shell;
    if (!extent.entries.empty()) {
      const auto begin = static_cast<std::size_t>(extent.entries.data() - text.data());
      text = shell.append(text.substr(0, begin)).append(text.substr(begin + extent.entries.size()));
    }
    const auto tree = parsed(text, shell.empty() ? extent : extent_of_value(text));
    if (!tree) return;
    if (text_below(*tree, {"resourceType"}) != "Bundle") {
      add_line(log_, line_of_event(*tree, text, zone_));
      return;
    }
    const std::string_view type = text_below(*tree, {"type"});
    log_.batch = is_one_of(type, {"batch", "transaction"}) ? type : "";
    bool has_entries = !tree->items_of("entry").empty();
    for (const JsonNode& entry : each_of(tree->find("entry"))) read_entry(entry, text);
    each_value(extent.entries, [&](std::string_view value, const JsonExtent& of_entry) {
      has_entries = true;
      if (const auto entry = parsed(value, of_entry)) read_entry(*entry, value);
    });
    read_links(*tree);
    if (log_.lines.empty() && (has_entries || total_ > 0))
      add_unreadable(text, "the Bundle has no AuditEvent of FHIR R4");
  }

  void read_entry(const JsonNode& entry, std::string_view source) {
    const std::string_view type = text_below(entry, {"resource", "resourceType"});
    if (type == "AuditEvent") {
      add_line(log_, line_of_event(each_of(entry.find("resource")).front(), source, zone_));
    } else if (type.empty() || type == "Bundle") {
      add_unreadable(source.substr(entry.begin, entry.end - entry.begin),
                     "this entry has no resource, or a Bundle; send each Bundle by itself");
    } else if (!log_.batch.empty()) {
      // A search may include patients and practitioners, but each entry of a batch gets an answer.
      add_line(log_, {});
    }
  }

  void read_links(const JsonNode& bundle) {
    Page page;
    for (const JsonNode& link : each_of(bundle.find("link"))) {
      const std::string_view relation = text_below(link, {"relation"});
      if (relation == "self") page.self = text_below(link, {"url"});
      if (relation == "next") page.next = text_below(link, {"url"});
    }
    const std::string_view total = text_below(bundle, {"total"});
    std::from_chars(total.data(), total.data() + total.size(), total_);
    if (bundle.find("link") != nullptr || text_below(bundle, {"type"}) == "searchset")
      log_.pages.push_back(std::move(page));
  }

  void note_pages() {
    const std::size_t events = log_.lines.size() + log_.remarks;
    if (!log_.pages.empty() && !log_.pages.back().next.empty()) {
      log_.notes.emplace_back(
          "this is one page of several; the log lacks lines until the page of its link 'next' is "
          "sent");
    } else if (events < total_) {
      log_.notes.push_back("the file has " + std::to_string(events) + " of the " +
                           std::to_string(total_) +
                           " events of a search; all its pages must be sent");
    }
  }

  Log log_{.format = Format::fhir};
  std::size_t spare_bytes_;  ///< that may be searched in vain
  std::size_t resources_ = 0;
  std::size_t total_ = 0;
  std::int16_t zone_;
};

}  // namespace

Result<Log> read_fhir_log(std::string_view text, const ReadOptions& options) {
  TRY(check_line_count(count_of(text, "\"AuditEvent\"")));
  return EventReader(text.size(), options.utc_offset_minutes).read(text);
}

}  // namespace baolian::access_log
