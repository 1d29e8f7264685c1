/// Reads JSON objects that people write: products, code maps and supplements. A member that is
/// unknown, absent or of another kind is an error. The error names its place, such as
/// "groups[0].tiers[1].ratio". Internal to fhir/ and input/.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/result.h"
#include "formats/fhir/json_tree.h"

namespace baolian::fhir {

/// Largest number of decimal digits of a share, such as "0.2".
inline constexpr unsigned kRatioDigits = 6;

/// Reads the members of an object one by one; finish() then refuses those that were not read.
/// Ownership: refers to the node, which must outlive it.
/// Returns, for all functions that read a member: Errc::bad_argument if it is absent, of another
/// kind or out of range; Errc::bad_amount if an amount cannot be read exactly.
class StrictObject {
 public:
  static Result<StrictObject> open(const JsonNode& node, std::string place);

  bool has(std::string_view key) const { return node_->find(key) != nullptr; }
  const std::vector<std::string>& keys() const { return node_->keys; }

  Result<std::string> text(std::string_view key);
  /// A text that is compared with codes of bills: see check_visible().
  Result<std::string> code(std::string_view key);
  /// False if the member is absent.
  Result<bool> flag(std::string_view key);
  Result<std::uint64_t> whole(std::string_view key, std::uint64_t max);
  /// An amount such as "6000.00", in minor units. It must be a text, because JSON readers may
  /// change the digits of numbers.
  Result<std::uint64_t> amount(std::string_view key, unsigned minor_digits);
  /// A share such as "0.2", in parts per million.
  Result<std::uint32_t> ratio(std::string_view key);
  /// A date such as "2026-01-31", in days since 1970-01-01.
  Result<std::uint32_t> date(std::string_view key);
  Result<StrictObject> object(std::string_view key);
  /// The objects of a list. Each of them knows its place for errors.
  Result<std::vector<StrictObject>> objects(std::string_view key);
  Result<std::vector<std::string>> texts(std::string_view key);
  Result<std::vector<std::uint64_t>> wholes(std::string_view key, std::uint64_t max);
  Result<std::vector<std::uint32_t>> ratios(std::string_view key);

  /// A text that must be one of the enum's names.
  template <CodecEnum E>
  Result<E> choice(std::string_view key) {
    TRY(const std::string name, text(key));
    const auto value = enum_from_name<E>(name);
    if (!value) return no_choice(key, enum_list<E>());
    return *value;
  }

  /// Returns: Errc::bad_argument, naming the first member that was not read.
  Result<void> finish() const;

  /// The place of a member for errors, such as "groups[0].amount".
  std::string place(std::string_view key) const;

 private:
  StrictObject(const JsonNode& node, std::string where) : node_(&node), where_(std::move(where)) {}
  Result<const JsonNode*> member(std::string_view key, JsonNode::Kind kind, const char* what);
  Error no_choice(std::string_view key, const std::string& names) const;

  template <CodecEnum E>
  static std::string enum_list() {
    std::string out;
    for (const std::string_view name : enum_names(E{})) {
      if (name.empty()) continue;
      out += (out.empty() ? "" : ", ") + std::string(name);
    }
    return out;
  }

  const JsonNode* node_;
  std::string where_;
  std::set<std::string, std::less<>> asked_;
};

/// Parses a text that consists of one object. `node` receives the tree and must outlive the object.
/// Returns: Errc::limit_exceeded above bytes_max; errors of parse_json().
Result<StrictObject> parse_strict(std::string_view text, std::size_t bytes_max, JsonNode& node);

}  // namespace baolian::fhir
