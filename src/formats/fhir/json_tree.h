/// Parses JSON to a tree that keeps two things which general JSON libraries lose: the text of every
/// number, because amounts are read digit by digit, and the position of each object in the source,
/// because resources are forwarded with unchanged bytes.
///
/// Bounds: depth 64; 1,000,000 values; 1,024 keys in an object, without duplicates. The caller
/// limits the size of the text.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"

namespace baolian::fhir {

inline constexpr std::size_t kJsonDepthMax = 64;
inline constexpr std::size_t kJsonValuesMax = 1'000'000;
inline constexpr std::size_t kJsonKeysMax = 1'024;  ///< find() searches linearly

struct JsonNode {
  enum class Kind : std::uint8_t { null, boolean, number, text, list, object };
  Kind kind = Kind::null;
  std::uint32_t begin = 0;      ///< objects: offset of '{' in the source
  std::uint32_t end = 0;        ///< objects: offset after '}'
  std::string text;             ///< number: as written; text: unescaped; boolean: "true" or "false"
  std::vector<JsonNode> items;  ///< list items, or an object's values
  std::vector<std::string> keys;  ///< an object's keys, one for each of items

  /// The value of a key; null if it is absent or this node is not an object.
  const JsonNode* find(std::string_view key) const;
  /// The items of the value of a key, whatever its kind; empty if it is absent.
  std::span<const JsonNode> items_of(std::string_view key) const;
};

/// As JsonNode::find(); null also if `node` is null.
inline const JsonNode* member_in(const JsonNode* node, std::string_view key) {
  return node == nullptr ? nullptr : node->find(key);
}

/// A text, number or boolean as it is written; empty if member_in() is null.
inline std::string written_text(const JsonNode* node, std::string_view key) {
  const JsonNode* const value = member_in(node, key);
  return value == nullptr ? "" : value->text;
}

/// Parses a whole text of at most 4 GiB.
/// Returns: Errc::bad_json with line and column of the error; Errc::limit_exceeded above the
/// bounds. The error contains at most one character of the text.
Result<JsonNode> parse_json(std::string_view text);
/// The values before the first error, for a file that is cut off or damaged.
JsonNode parse_json_start(std::string_view text);

/// The text as a JSON string, with quotation marks and escapes.
std::string json_quoted(std::string_view text);

/// An error whose text begins with a position in the file, such as "entry 12 (Claim)".
inline Error fail_at(Errc code, std::string_view place, const std::string& what) {
  return fail(code, std::string(place) + ": " + what);
}
inline Error invalid_at(std::string_view place, const std::string& what) {
  return fail_at(Errc::fhir_invalid, place, what);
}
/// The result, with the place in front of the text of its error.
template <typename T>
Result<T> with_place(std::string_view place, Result<T> result) {
  if (result) return result;
  return fail_at(result.error().code, place, result.error().context);
}

// Access to members of a given kind. All return Errc::fhir_invalid if the member exists but is of
// another kind.

/// The object with this key; null if absent.
Result<const JsonNode*> object_member(const JsonNode& object, std::string_view key,
                                      std::string_view place);

/// The list of objects with this key; empty if absent.
Result<std::span<const JsonNode>> list_member(const JsonNode& object, std::string_view key,
                                              std::string_view place);

/// The text with this key; empty if absent. Returns also: Errc::limit_exceeded above size_max
/// bytes.
Result<std::string> text_member(const JsonNode& object, std::string_view key, std::size_t size_max,
                                std::string_view place);
/// The same for a number, code or system. Returns also: Errc::fhir_invalid for an invisible
/// character.
Result<std::string> code_member(const JsonNode& object, std::string_view key, std::size_t size_max,
                                std::string_view place);

/// The number with this key, as written; empty if absent.
Result<std::string> number_member(const JsonNode& object, std::string_view key,
                                  std::string_view place);

}  // namespace baolian::fhir
