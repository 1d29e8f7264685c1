#include "formats/fhir/fhir_bundle.h"

#include <algorithm>

#include "core/normalized_text.h"
#include "formats/fhir/money.h"
#include "formats/fhir/text_encoding.h"

namespace baolian::fhir {
namespace {

/// Whether resources of this type describe places or things, not a person.
bool is_directory(std::string_view type) {
  return type == "Organization" || type == "Location" || type == "Medication";
}

std::string_view text_view(const JsonNode* node, std::string_view key) {
  const JsonNode* member = member_in(node, key);
  return member == nullptr ? std::string_view{} : std::string_view(member->text);
}

Error incomplete() {
  return fail(Errc::fhir_invalid,
              "this is one page of a server's answer, or a part of it; get all pages and send all "
              "of their entries in one Bundle, without `link` and `total`");
}

/// Whether the entry is a result of the search. Others were included because a result refers to
/// them, or report on the search.
bool is_match(const JsonNode& entry) {
  const std::string mode = text_in(entry.find("search"), "mode");
  return mode != "INCLUDE" && mode != "OUTCOME";
}

/// Refuses versions that do not count any more: an entry that deletes a resource has no content.
Result<void> check_current(const JsonNode& bundle, std::span<const JsonNode> entries) {
  const auto is_deletion = [](const JsonNode& entry) {
    return text_in(entry.find("request"), "method") == "DELETE";
  };
  if (text_in(&bundle, "type") != "HISTORY" && std::ranges::none_of(entries, is_deletion)) {
    return ok();
  }
  return fail(Errc::fhir_invalid,
              "the Bundle has old or deleted versions of its resources (type history, or a request "
              "DELETE); export the current versions");
}

/// Refuses a Bundle that is only a part of a result. Servers mark this in several ways.
Result<void> check_complete(const JsonNode& bundle, std::span<const JsonNode> entries) {
  TRY(const auto links, list_member(bundle, "link", "Bundle"));
  for (const JsonNode& link : links) {
    const std::string relation = text_in(&link, "relation");
    if (relation == "NEXT" || relation == "PREVIOUS" || relation == "PREV") return incomplete();
  }
  TRY(const std::string total, number_member(bundle, "total", "Bundle"));
  const Result<std::uint64_t> matches = parse_amount(total.empty() ? "0" : total, 0);
  const auto found = std::count_if(entries.begin(), entries.end(), is_match);
  if (matches && *matches > static_cast<std::uint64_t>(found)) return incomplete();
  for (const JsonNode& entry : entries) {
    const JsonNode* resource = entry.find("resource");
    if (text_view(resource, "resourceType") != "OperationOutcome") continue;
    for (const JsonNode& issue : resource->items_of("issue")) {
      if (text_in(&issue, "code") == "INCOMPLETE") return incomplete();
    }
  }
  return ok();
}

Result<BundleEntry> entry_of(std::size_t index, const JsonNode& resource, std::string_view url,
                             const std::string& place) {
  TRY(const std::string type, text_member(resource, "resourceType", 64, place));
  TRY(text_member(resource, "id", 256, place));
  // FHIR type names consist of letters. Other text must not appear in an error.
  if (type.empty() || type.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                             "abcdefghijklmnopqrstuvwxyz") != std::string::npos) {
    return invalid_at(place, "the resource has no resourceType");
  }
  return BundleEntry{.index = index,
                     .resource = &resource,
                     .type = text_view(&resource, "resourceType"),
                     .id = text_view(&resource, "id"),
                     .full_url = url};
}

/// Whether the resource is a Bundle with entries that would be read if they stood outside of it.
bool has_part_of_stay(const JsonNode& resource) {
  if (text_view(&resource, "resourceType") != "Bundle") return false;
  return std::ranges::any_of(resource.items_of("entry"), [](const JsonNode& entry) {
    const JsonNode* inner = entry.find("resource");
    const std::string_view type = text_view(inner, "resourceType");
    return type == "Claim" || type == "Invoice" || type == "Encounter" || type == "Condition" ||
           (inner != nullptr && has_part_of_stay(*inner));
  });
}

}  // namespace

bool same_content(const JsonNode& a, const JsonNode& b) {
  if (a.kind != b.kind || a.text != b.text) return false;
  if (a.kind != JsonNode::Kind::object) {
    return std::equal(a.items.begin(), a.items.end(), b.items.begin(), b.items.end(), same_content);
  }
  const auto size = [](const JsonNode& node) {
    return node.keys.size() - (node.find("meta") == nullptr ? 0U : 1U);
  };
  if (size(a) != size(b)) return false;
  for (std::size_t i = 0; i < a.keys.size(); ++i) {
    if (a.keys[i] == "meta") continue;
    const JsonNode* other = b.find(a.keys[i]);
    if (other == nullptr || !same_content(*other, a.items[i])) return false;
  }
  return true;
}

std::string BundleEntry::place() const {
  return "entry " + std::to_string(index) + (is_contained ? " (contained " : " (") +
         std::string(type) + ")";
}

Result<Bundle> Bundle::parse(std::string_view text) {
  TRY(JsonNode root, parse_json(text));
  Bundle bundle;
  bundle.root_.push_back(std::move(root));
  const JsonNode& top = bundle.root_.front();
  if (top.kind != JsonNode::Kind::object) {
    return fail(Errc::fhir_invalid, "the file is no JSON object; a FHIR R4 Bundle is expected");
  }
  TRY(const std::string type, text_member(top, "resourceType", 64, "file"));
  if (type != "Bundle") {
    return fail(Errc::fhir_invalid,
                "the file is no FHIR Bundle (resourceType); if each type of resource has a file of "
                "its own, give all of these files together");
  }
  TRY(const auto entries, list_member(top, "entry", "Bundle"));
  TRY(check_complete(top, entries));
  TRY(check_current(top, entries));
  for (std::size_t i = 0; i < entries.size(); ++i) TRY(bundle.add_entry(i, entries[i]));
  for (const BundleEntry& entry : bundle.entries_) TRY(bundle.add_contained(entry));
  return bundle;
}

const BundleEntry* Bundle::find_same_name(const BundleEntry& entry) const {
  auto found = entry.full_url.empty() ? by_reference_.end() : by_reference_.find(entry.full_url);
  if (found == by_reference_.end() && !entry.id.empty()) {
    found = by_reference_.find(std::string(entry.type) + '/' + std::string(entry.id));
  }
  return found == by_reference_.end() ? nullptr : &entries_[found->second];
}

Result<void> Bundle::add_entry(std::size_t index, const JsonNode& entry) {
  const std::string place = "entry " + std::to_string(index);
  TRY(const JsonNode* resource, object_member(entry, "resource", place));
  if (resource == nullptr) return ok();
  TRY(text_member(entry, "fullUrl", 2048, place));
  TRY(const BundleEntry added, entry_of(index, *resource, text_view(&entry, "fullUrl"), place));
  TRY(check_server(added));
  if (has_part_of_stay(*resource)) {
    return invalid_at(place, "a Bundle in the Bundle has parts of a stay; send all entries in one");
  }
  const BundleEntry* earlier = find_same_name(added);
  const bool is_repeated = earlier != nullptr && same_content(*earlier->resource, *resource);
  if (earlier != nullptr && !is_repeated && !is_directory(added.type)) {
    return invalid_at(added.place(),
                      "an earlier entry has the same fullUrl or the same id, "
                      "and other content");
  }
  std::size_t position = entries_.size();
  if (is_repeated) {
    position = static_cast<std::size_t>(earlier - entries_.data());
  } else {
    entries_.push_back(added);
  }
  if (!added.full_url.empty()) by_reference_.emplace(added.full_url, position);
  if (!added.id.empty()) {
    by_reference_.emplace(std::string(added.type) + '/' + std::string(added.id), position);
  }
  return ok();
}

Result<void> Bundle::add_contained(const BundleEntry& container) {
  TRY(const auto resources, list_member(*container.resource, "contained", container.place()));
  for (const JsonNode& resource : resources) {
    TRY(BundleEntry added,
        entry_of(container.index, resource, {}, container.place() + " contained"));
    added.is_contained = true;
    by_inner_id_.emplace(std::to_string(container.index) + '#' + std::string(added.id),
                         contained_.size());
    contained_.push_back(added);
  }
  return ok();
}

// Refuses entries from several servers. A relative reference such as Patient/5 refers to the server
// of its own entry, so it could lead to a Patient of the wrong server.
Result<void> Bundle::check_server(const BundleEntry& entry) {
  const std::string tail = "/" + std::string(entry.type) + "/" + std::string(entry.id);
  if (is_directory(entry.type) || entry.id.empty() || !entry.full_url.ends_with(tail)) return ok();
  const std::string_view server = entry.full_url.substr(0, entry.full_url.size() - tail.size());
  if (server_.empty()) server_ = server;
  if (server == server_) return ok();
  return invalid_at(entry.place(),
                    "its fullUrl is of another server than that of "
                    "earlier entries; send one bundle for each");
}

const BundleEntry* Bundle::resolve(const BundleEntry& from, const JsonNode* reference) const {
  const JsonNode* node = member_in(reference, "reference");
  if (node == nullptr || node->kind != JsonNode::Kind::text) return nullptr;
  const std::string_view text = node->text;
  if (text.starts_with('#')) {
    const auto found = by_inner_id_.find(std::to_string(from.index) + node->text);
    return found == by_inner_id_.end() ? nullptr : &contained_[found->second];
  }
  const std::string_view name = text.substr(0, text.find("/_history/"));
  auto found = by_reference_.find(name);
  // NDJSON has no fullUrl, so its server is not known. Otherwise a diagnosis would lose its stay.
  const std::size_t relative = name.rfind("/Encounter/");
  if (found == by_reference_.end() && server_.empty() && relative != std::string_view::npos) {
    found = by_reference_.find(name.substr(relative + 1));
  }
  return found == by_reference_.end() ? nullptr : &entries_[found->second];
}

std::string Bundle::extract(const std::vector<const BundleEntry*>& entries,
                            std::string_view source) const {
  constexpr std::size_t kInstantBytesMax = 40;
  std::string out = R"({"resourceType":"Bundle","type":"collection",)";
  const JsonNode* const time = root_.front().find("timestamp");
  if (time != nullptr && time->kind == JsonNode::Kind::text &&
      time->text.size() <= kInstantBytesMax)
    out += "\"timestamp\":" + json_quoted(time->text) + ',';
  out += "\"entry\":[";
  for (const BundleEntry* entry : entries) {
    const JsonNode& resource = *entry->resource;
    ASSERT(resource.end <= source.size() && resource.begin < resource.end);
    ASSERT(source[resource.begin] == '{' && source[resource.end - 1] == '}');
    out += out.ends_with('[') ? "{" : ",{";
    if (!entry->full_url.empty()) out += "\"fullUrl\":" + json_quoted(entry->full_url) + ',';
    out += "\"resource\":";
    out += source.substr(resource.begin, resource.end - resource.begin);
    out += '}';
  }
  out += "]}\n";
  return out;
}

Result<void> refuse_modifiers(const JsonNode& node, std::string_view place) {
  // Some programs write every list, also an empty one.
  const JsonNode* const modifiers = node.find("modifierExtension");
  const bool has_none =
      modifiers == nullptr || (modifiers->kind == JsonNode::Kind::list && modifiers->items.empty());
  if (!has_none || node.find("implicitRules") != nullptr) {
    return invalid_at(place,
                      "modifierExtension or implicitRules may change the meaning and are not known "
                      "here; send the resource without them");
  }
  return ok();
}

Result<bool> is_in_use(const JsonNode& identifier, std::string_view place, std::string_view day) {
  TRY(const std::string use, code_member(identifier, "use", 64, place));
  if (same_normalized(use, "old") || same_normalized(use, "temp")) return false;
  TRY(const JsonNode* period, object_member(identifier, "period", place));
  if (period == nullptr || day.empty()) return true;
  TRY(const std::string end, text_member(*period, "end", 64, place));
  // An end that states only a year or a month includes its last day. Therefore only the stated part
  // is compared.
  const std::string_view last = std::string_view(end).substr(0, day.size());
  return last.empty() || last >= day.substr(0, last.size());
}

Result<std::span<const JsonNode>> shared_list(const JsonNode& object, std::string_view key,
                                              std::string_view place) {
  constexpr std::size_t kSharedMax = 64;
  TRY(const std::span<const JsonNode> list, list_member(object, key, place));
  if (list.size() <= kSharedMax) return list;
  return fail_at(Errc::limit_exceeded, place,
                 std::string(key) + " has more than " + std::to_string(kSharedMax) +
                     " entries; leave out what the stay does not need");
}

std::string text_in(const JsonNode* node, std::string_view key) {
  return normalized(text_view(node, key));
}

Result<std::vector<Coding>> codings_of(const JsonNode* concept_node, std::string_view place) {
  std::vector<Coding> out;
  if (concept_node == nullptr) return out;
  TRY(const auto codings, shared_list(*concept_node, "coding", place));
  for (const JsonNode& node : codings) {
    Coding coding;
    TRY(coding.code, code_member(node, "code", kIdentifierBytesMax, place));
    if (normalized(coding.code).empty()) continue;
    TRY(coding.system, code_member(node, "system", kSystemBytesMax, place));
    TRY(coding.version, text_member(node, "version", kIdentifierBytesMax, place));
    TRY(coding.display, text_member(node, "display", kNameBytesMax, place));
    out.push_back(std::move(coding));
  }
  return out;
}

Result<void> append_codes(std::vector<FurtherCode>& out, std::size_t index,
                          std::span<const Coding> codes, std::size_t codes_max,
                          std::string_view place) {
  for (const Coding& coding : codes) {
    const FurtherCode added{static_cast<std::uint16_t>(index), coding.system, coding.code};
    const auto at = std::lower_bound(out.begin(), out.end(), added);
    if (at == out.end() || *at != added) out.insert(at, added);
  }
  if (out.size() <= codes_max) return ok();
  return fail_at(Errc::limit_exceeded, place,
                 "the stay has more than " + std::to_string(codes_max) + " further codes");
}

Result<bool> has_code(const JsonNode* concept_node, std::initializer_list<std::string_view> codes,
                      std::string_view place) {
  TRY(const std::vector<Coding> codings, codings_of(concept_node, place));
  return std::ranges::find_first_of(codings, codes, same_normalized, &Coding::code) !=
         codings.end();
}

Result<std::string> concept_name(const JsonNode* concept_node, std::string_view place) {
  if (concept_node == nullptr) return std::string{};
  TRY(std::string name, text_member(*concept_node, "text", kNameBytesMax, place));
  if (!name.empty()) return name;
  TRY(std::vector<Coding> codings, codings_of(concept_node, place));
  for (Coding& coding : codings) {
    if (!coding.display.empty()) return std::move(coding.display);
  }
  TRY(const auto without_code, shared_list(*concept_node, "coding", place));
  for (const JsonNode& node : without_code) {
    TRY(name, text_member(node, "display", kNameBytesMax, place));
    if (!name.empty() && codings.empty()) return name;
  }
  return codings.empty() ? std::string{} : std::move(codings.front().code);
}

Result<const JsonNode*> extension(const JsonNode& node, std::string_view url,
                                  std::string_view place) {
  TRY(const auto extensions, list_member(node, "extension", place));
  const JsonNode* found = nullptr;
  for (const JsonNode& candidate : extensions) {
    const JsonNode* name = candidate.find("url");
    if (name == nullptr || name->kind != JsonNode::Kind::text) continue;
    TRY(check_visible(name->text, std::string(place) + ": the url of an extension"));
    if (!same_normalized(name->text, url)) continue;
    if (found != nullptr) {
      return invalid_at(place, "one of our extensions appears twice");
    }
    found = &candidate;
  }
  return found;
}

}  // namespace baolian::fhir
