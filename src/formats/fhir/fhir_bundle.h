/// The entries of a FHIR Bundle, and the resolution of references between them. Internal to fhir/.
#pragma once

#include <initializer_list>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/payload.h"

namespace baolian::fhir {

/// A resource of the Bundle: that of an entry, or one that such a resource contains. Views and
/// pointers are valid as long as the Bundle.
struct BundleEntry {
  std::size_t index = 0;  ///< in Bundle.entry, from 0; a contained resource has its container's
  bool is_contained = false;
  const JsonNode* resource = nullptr;
  std::string_view type;
  std::string_view id;
  std::string_view full_url;

  /// The place for errors, such as "entry 12 (Claim)". It contains no personal data.
  std::string place() const;
};

/// A parsed FHIR Bundle.
/// Ownership: owns the parsed tree. It is not copyable, because entries point into the tree.
class Bundle {
 public:
  /// Parses a Bundle. Entries with equal content count once, because servers repeat Patients on
  /// each page.
  /// Returns: errors of parse_json(); Errc::fhir_invalid if
  /// - the text is not a Bundle, or the Bundle declares that it is incomplete;
  /// - an entry or resource has the wrong structure;
  /// - two different entries have the same fullUrl, or the same type and id;
  /// - entries come from several servers.
  static Result<Bundle> parse(std::string_view text);

  Bundle(Bundle&&) = default;
  Bundle& operator=(Bundle&&) = default;
  Bundle(const Bundle&) = delete;
  Bundle& operator=(const Bundle&) = delete;

  /// Excludes contained resources.
  const std::vector<BundleEntry>& entries() const { return entries_; }
  const std::vector<BundleEntry>& contained() const { return contained_; }

  /// Resolves a Reference in the resource of `from`: by fullUrl, by Type/id with or without
  /// /_history/..., or by #id to a resource that `from` contains. Returns null if `reference` is
  /// null, malformed or leads to no resource of the Bundle.
  const BundleEntry* resolve(const BundleEntry& from, const JsonNode* reference) const;
  /// Resolves the Reference that is the member `key` of the resource of `from`.
  const BundleEntry* follow(const BundleEntry& from, std::string_view key) const {
    return resolve(from, from.resource->find(key));
  }

  /// A Bundle of type collection with this timestamp and these entries. Each resource stays
  /// unchanged. Requires: `source` is the text from which this Bundle was parsed.
  std::string extract(const std::vector<const BundleEntry*>& entries,
                      std::string_view source) const;

 private:
  Bundle() = default;
  Result<void> add_entry(std::size_t index, const JsonNode& entry);
  Result<void> add_contained(const BundleEntry& container);
  Result<void> check_server(const BundleEntry& entry);
  /// An earlier entry with the same fullUrl, or the same type and id; null if there is none.
  const BundleEntry* find_same_name(const BundleEntry& entry) const;

  std::vector<JsonNode> root_;  ///< exactly one; on the heap, so that its address survives a move
  std::vector<BundleEntry> entries_;
  std::vector<BundleEntry> contained_;
  std::map<std::string, std::size_t, std::less<>> by_reference_;  ///< into entries_
  std::map<std::string, std::size_t, std::less<>> by_inner_id_;   ///< "<index>#<id>", contained_
  std::string server_;  ///< base of the fullUrls that have one
};

/// Whether two values are equal, regardless of layout and of the order of keys. `meta` is ignored,
/// because it describes the copy, not the content.
bool same_content(const JsonNode& a, const JsonNode& b);

/// Refuses elements that can change the meaning of a resource.
/// Returns: Errc::fhir_invalid if the node has modifierExtension or implicitRules.
Result<void> refuse_modifiers(const JsonNode& node, std::string_view place);

/// Whether an identifier is valid. It is not if its use is `old` or `temp`, or if its period ended
/// before the civil date `day`, such as "2026-03-08" (empty: not checked). A retired number may
/// have been given to another person.
Result<bool> is_in_use(const JsonNode& identifier, std::string_view place,
                       std::string_view day = {});

/// As list_member(), for lists that many references can lead to. Returns also: Errc::limit_exceeded
/// above 64 elements; otherwise a small file could occupy a thread for hours.
Result<std::span<const JsonNode>> shared_list(const JsonNode& object, std::string_view key,
                                              std::string_view place);

/// The normalized text of a member, for comparisons; empty if `node` is null or lacks the member.
std::string text_in(const JsonNode* node, std::string_view key);

struct Coding {
  std::string system;
  std::string code;
  std::string version;
  std::string display;
};
/// The codings of a CodeableConcept that have a code. Their order has no meaning (FHIR R4).
Result<std::vector<Coding>> codings_of(const JsonNode* concept_node, std::string_view place);

/// Adds codes to those of the item or diagnosis `index` of a payload, without duplicates.
/// Returns: Errc::limit_exceeded if the list then has more than codes_max.
Result<void> append_codes(std::vector<FurtherCode>& out, std::size_t index,
                          std::span<const Coding> codes, std::size_t codes_max,
                          std::string_view place);

/// Whether the concept has one of these codes, in any spelling (core/normalized_text.h).
Result<bool> has_code(const JsonNode* concept_node, std::initializer_list<std::string_view> codes,
                      std::string_view place);

/// The name of a CodeableConcept: its text, else the first coding's display, else its code.
Result<std::string> concept_name(const JsonNode* concept_node, std::string_view place);

/// The extension with this url; null if the node has none.
/// Returns: Errc::fhir_invalid if the node has it twice.
Result<const JsonNode*> extension(const JsonNode& node, std::string_view url,
                                  std::string_view place);

}  // namespace baolian::fhir
