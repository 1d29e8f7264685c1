#include "formats/fhir/fhir_xml.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <pugixml.hpp>
#include <sstream>
#include <vector>

#include "core/text.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/text_encoding.h"
#include "formats/fhir/xml/elements.h"

namespace baolian::fhir {
namespace {

constexpr std::string_view kFhirNamespace = "http://hl7.org/fhir";

/// `offset` may lie outside of the text: the parser gives -1 for a node without a position.
Error wrong_xml(std::string_view text, std::ptrdiff_t offset, const std::string& what) {
  const auto at = static_cast<std::size_t>(std::max<std::ptrdiff_t>(offset, 0));
  return fail_at(Errc::bad_json, "the XML at " + place_in_text(text, at), what);
}

bool is_known_entity(std::string_view text) {
  constexpr std::array<std::string_view, 6> kKnown{"&amp;",  "&lt;",   "&gt;",
                                                   "&quot;", "&apos;", "&#"};
  return std::any_of(kKnown.begin(), kKnown.end(),
                     [&](std::string_view known) { return text.starts_with(known); });
}

/// Refuses what the parser would silently accept: a DTD, entities that it could define, and more
/// elements than the memory limit allows.
Result<void> check_markup(std::string_view text) {
  std::size_t tags = 0;
  std::size_t at = text.find_first_of("<&");
  while (at != std::string_view::npos) {
    const std::string_view rest = text.substr(at);
    const std::ptrdiff_t offset = rest.data() - text.data();
    std::size_t end = at + 1;
    if (rest.starts_with("<!--")) {
      end = text.find("-->", at);
    } else if (rest.starts_with("<![CDATA[")) {
      end = text.find("]]>", at);
    } else if (rest.starts_with("<!")) {
      return wrong_xml(text, offset, "a document type (DTD) is not read; export FHIR without it");
    } else if (rest.front() == '&' && !is_known_entity(rest)) {
      return wrong_xml(text, offset,
                       "an '&' that begins no character of XML; write &amp;, or the character "
                       "itself in place of an entity");
    } else if (rest.front() == '<' && ++tags > 2 * kJsonValuesMax) {
      return fail(Errc::limit_exceeded, "more than 1,000,000 XML elements");
    }
    at = text.find_first_of("<&", end);
  }
  return ok();
}

bool is_json_number(std::string_view text) {
  return !text.empty() && (text.front() == '-' || (text.front() >= '0' && text.front() <= '9')) &&
         nlohmann::json::accept(text);
}

/// All elements with the same name in one parent, in their order.
struct Member {
  std::string_view name;
  std::vector<pugi::xml_node> nodes;
};

class JsonWriter {
 public:
  explicit JsonWriter(std::string_view text) : text_(text) {}

  /// Writes a resource: the root, or the single element in `resource`, `contained` and similar
  /// elements.
  Result<void> resource(pugi::xml_node node, std::size_t depth) {
    const std::string_view type = local_name(node);
    TRY(check_attributes(node));
    out_ += R"({"resourceType":)" + json_quoted(type);
    return finish_object(node, type, depth);
  }

  /// Stores the prefix that the root declares for the namespace of FHIR, such as "f:".
  void take_prefix(pugi::xml_node root) {
    for (const pugi::xml_attribute attribute : root.attributes()) {
      const std::string_view name = attribute.name();
      if (name.starts_with("xmlns:") && attribute.value() == kFhirNamespace) {
        prefix_ = std::string(name.substr(6)) + ':';
      }
    }
  }

  std::string take() { return std::move(out_); }

 private:
  Error wrong(pugi::xml_node node, const std::string& what) const {
    return wrong_xml(text_, node.offset_debug(), what);
  }

  std::string_view local_name(pugi::xml_node node) const {
    std::string_view name = node.name();
    if (!prefix_.empty() && name.starts_with(prefix_)) name.remove_prefix(prefix_.size());
    return name;
  }

  /// Refuses unknown attributes. Allowed are `value`, `id`, the `url` of an extension, and those of
  /// XML itself.
  Result<void> check_attributes(pugi::xml_node node) const {
    const std::string_view element = local_name(node);
    if (element.contains(':') && !element.ends_with(":div")) {
      return wrong(node,
                   "the element has another prefix than the one that the root declares for FHIR");
    }
    for (const pugi::xml_attribute attribute : node.attributes()) {
      const std::string_view name = attribute.name();
      if (name == "xmlns" && attribute.value() != kFhirNamespace) {
        return wrong(node, "the element is not of FHIR's namespace, http://hl7.org/fhir");
      }
      if (name == "xmlns" || name.contains(':')) continue;
      if (name != "value" && name != "id" && name != "url") {
        return wrong(node, "FHIR has no such attribute; values are in the attribute `value`");
      }
      if (node.attribute(attribute.name()) != attribute) {
        return wrong(node, "the element has the same attribute twice");
      }
    }
    return ok();
  }

  Result<std::vector<Member>> members_of(pugi::xml_node node) const {
    std::vector<Member> out;
    for (const pugi::xml_node child : node.children()) {
      if (child.type() == pugi::node_pcdata || child.type() == pugi::node_cdata) {
        return wrong(child, "text between tags; FHIR writes a value as <code value=\"...\"/>");
      }
      if (child.type() != pugi::node_element) continue;
      const std::string_view name = local_name(child);
      auto found = std::find_if(out.begin(), out.end(),
                                [&](const Member& member) { return member.name == name; });
      if (found == out.end()) {
        if (out.size() >= kJsonKeysMax) {
          return fail(Errc::limit_exceeded, "too many different elements in one");
        }
        found = out.insert(out.end(), Member{name, {}});
      }
      found->nodes.push_back(child);
    }
    return out;
  }

  /// Writes the remaining members of an object that has begun, and its closing brace.
  Result<void> finish_object(pugi::xml_node node, std::string_view name, std::size_t depth) {
    if (depth > kJsonDepthMax) {
      return fail(Errc::limit_exceeded, "XML nested deeper than 64 levels");
    }
    for (const char* attribute : {"id", "url"}) {
      if (!node.attribute(attribute)) continue;
      key(attribute);
      out_ += json_quoted(node.attribute(attribute).value());
    }
    TRY(const std::vector<Member> all, members_of(node));
    for (const Member& member : all) TRY(write(member, name, depth));
    out_ += '}';
    return ok();
  }

  void key(std::string_view name) {
    if (!out_.ends_with('{')) out_ += ',';
    out_ += json_quoted(name) + ':';
  }

  /// Writes the key, and as its value what `write_one` writes for each element.
  template <typename Write>
  Result<void> write_each(std::string_view name, const Member& member, bool is_list,
                          const Write& write_one) {
    key(name);
    if (is_list) out_ += '[';
    for (const pugi::xml_node node : member.nodes) {
      if (node != member.nodes.front()) out_ += ',';
      TRY(write_one(node));
    }
    if (is_list) out_ += ']';
    return ok();
  }

  static bool has_value(pugi::xml_node node) { return bool(node.attribute("value")); }
  static bool has_more(pugi::xml_node node) { return node.attribute("id") || node.first_child(); }

  bool is_value(const Member& member) const {
    const auto says_why_absent = [&](pugi::xml_node node) {
      const auto children = node.children();
      return std::all_of(children.begin(), children.end(),
                         [&](pugi::xml_node child) { return local_name(child) == "extension"; });
    };
    return std::ranges::any_of(member.nodes, has_value) ||
           (is_fhir_value(member.name) && std::ranges::all_of(member.nodes, says_why_absent));
  }

  /// Whether the class of an Encounter has the form of R5, a list of CodeableConcepts. In R4 it is
  /// one Coding.
  bool is_class_of_r5(const Member& member, std::string_view parent) const {
    return parent == "Encounter" && member.name == "class" &&
           member.nodes.front().find_child(
               [&](pugi::xml_node child) { return local_name(child) == "coding"; });
  }

  Result<void> write(const Member& member, std::string_view parent, std::size_t depth) {
    const bool is_list = member.nodes.size() > 1 || is_fhir_list(parent, member.name) ||
                         is_class_of_r5(member, parent);
    for (const pugi::xml_node node : member.nodes) {
      if (is_narrative(member.name)) continue;
      TRY(check_attributes(node));
      if (!node.first_child() && !node.first_attribute()) return wrong(node, "an empty element");
    }
    if (is_value(member)) return write_values(member, parent, depth, is_list);
    return write_each(member.name, member, is_list, [&](pugi::xml_node node) {
      return write_object(node, member.name, depth + 1);
    });
  }

  /// Whether the element is XHTML. In JSON it is a single text.
  static bool is_narrative(std::string_view name) {
    return name == "div" || name.ends_with(":div");
  }

  Result<void> write_object(pugi::xml_node node, std::string_view name, std::size_t depth) {
    if (is_narrative(name)) {
      std::ostringstream text;
      node.print(text, "", pugi::format_raw | pugi::format_no_declaration);
      out_ += json_quoted(text.str());
      return ok();
    }
    const pugi::xml_node inner =
        node.find_child([](pugi::xml_node child) { return child.type() == pugi::node_element; });
    const std::string_view type = local_name(inner);
    if (!type.empty() && type.front() >= 'A' && type.front() <= 'Z') {
      if (inner.next_sibling()) return wrong(node, "more than one resource in one element");
      return resource(inner, depth);
    }
    out_ += '{';
    return finish_object(node, name, depth);
  }

  /// Writes the values as "name", and their ids and extensions as "_name".
  Result<void> write_values(const Member& member, std::string_view parent, std::size_t depth,
                            bool is_list) {
    const auto write_value = [&](pugi::xml_node node) {
      out_ += has_value(node) ? value_text(node.attribute("value").value(), parent, member.name)
                              : "null";
      return ok();
    };
    if (std::ranges::any_of(member.nodes, has_value)) {
      TRY(write_each(member.name, member, is_list, write_value));
    }
    if (std::ranges::none_of(member.nodes, has_more)) return ok();
    return write_each('_' + std::string(member.name), member, is_list,
                      [&](pugi::xml_node node) { return write_more(node, member.name, depth); });
  }

  Result<void> write_more(pugi::xml_node node, std::string_view name, std::size_t depth) {
    if (!has_more(node)) {
      out_ += "null";
      return ok();
    }
    for (const pugi::xml_node child : node.children()) {
      if (local_name(child) == "extension") continue;
      return wrong(child, "an element with a value may contain only extensions");
    }
    out_ += '{';
    return finish_object(node, name, depth + 1);
  }

  /// The value in JSON. Where a number is expected, any other text is written as a text, so that
  /// the reader refuses it and names its place.
  static std::string value_text(std::string_view value, std::string_view parent,
                                std::string_view name) {
    const std::string_view plain = trimmed(value);
    const bool is_bare = (is_fhir_number(parent, name) && is_json_number(plain)) ||
                         (is_fhir_boolean(name) && (plain == "true" || plain == "false"));
    return is_bare ? std::string(plain) : json_quoted(value);
  }

  std::string_view text_;
  std::string prefix_;
  std::string out_;
};

}  // namespace

Result<std::string> fhir_xml_to_json(std::string_view text) {
  TRY(check_markup(text));
  pugi::xml_document document;
  const pugi::xml_parse_result parsed = document.load_buffer(
      text.data(), text.size(), pugi::parse_default | pugi::parse_fragment, pugi::encoding_utf8);
  if (!parsed) {
    return wrong_xml(text, parsed.offset,
                     std::string("not well-formed (") + parsed.description() + ")");
  }
  const pugi::xml_node root = document.document_element();
  // Without parse_fragment the parser would drop text outside of the root, such as another file.
  if (!root || root.next_sibling() || root.previous_sibling()) {
    const pugi::xml_node other = root.next_sibling() ? root.next_sibling() : document.first_child();
    return wrong_xml(text, other.offset_debug(),
                     "there must be one root element, and no text outside of it");
  }
  JsonWriter writer(text);
  writer.take_prefix(root);
  TRY(writer.resource(root, 0));
  return writer.take();
}

}  // namespace baolian::fhir
