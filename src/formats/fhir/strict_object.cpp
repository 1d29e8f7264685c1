#include "formats/fhir/strict_object.h"

#include <algorithm>

#include "core/decimal.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/fhir/text_encoding.h"

namespace baolian::fhir {
namespace {

constexpr std::uint64_t kMsPerDay = 86'400'000;

Error bad(const std::string& place, const std::string& what) {
  return fail(Errc::bad_argument, (place.empty() ? "the file" : place) + " " + what);
}

/// Whether `a` becomes `b` when at most so many letters are inserted, removed or changed.
bool is_within_edits(std::string_view a, std::string_view b, std::size_t edits) {
  while (!a.empty() && !b.empty() && a.front() == b.front()) {
    a.remove_prefix(1);
    b.remove_prefix(1);
  }
  if (a.empty() || b.empty()) return a.size() + b.size() <= edits;
  return edits > 0 &&
         (is_within_edits(a.substr(1), b.substr(1), edits - 1) ||
          is_within_edits(a.substr(1), b, edits - 1) || is_within_edits(a, b.substr(1), edits - 1));
}

/// The member whose name is probably a misspelling of `key`; empty if there is none.
std::string misspelt(const JsonNode& object, std::string_view key) {
  constexpr std::size_t kNameMax = 24;  // longer than every name in use
  for (const std::string& name : object.keys) {
    if (name.size() <= kNameMax && name != key && is_within_edits(name, key, 2)) return name;
  }
  return "";
}

Result<std::uint64_t> whole_of(const JsonNode& node, std::uint64_t max, const std::string& place) {
  const auto out = parse_number(node.text);
  if (node.kind != JsonNode::Kind::number || !out || *out > max) {
    return bad(place, "must be a whole number of 0 to " + std::to_string(max));
  }
  return *out;
}

Result<std::uint32_t> ratio_of(const std::string& text, const std::string& place) {
  const auto out = parse_amount(text, kRatioDigits);
  if (!out || *out > UINT32_MAX) {
    return bad(
        place,
        "must be a plain decimal number with at most 6 digits after the point, such as \"0.9\"");
  }
  return static_cast<std::uint32_t>(*out);
}

}  // namespace

Result<StrictObject> StrictObject::open(const JsonNode& node, std::string place) {
  if (node.kind != JsonNode::Kind::object) return bad(place, "must be an object");
  return StrictObject(node, std::move(place));
}

std::string StrictObject::place(std::string_view key) const {
  return where_.empty() ? std::string(key) : where_ + '.' + std::string(key);
}

Result<const JsonNode*> StrictObject::member(std::string_view key, JsonNode::Kind kind,
                                             const char* what) {
  asked_.emplace(key);
  const JsonNode* found = node_->find(key);
  if (found == nullptr) {
    const std::string written = misspelt(*node_, key);
    return bad(place(key), "is missing" + (written.empty() ? "" : "; it says '" + written + "'"));
  }
  if (found->kind != kind) return bad(place(key), std::string("must be ") + what);
  return found;
}

Error StrictObject::no_choice(std::string_view key, const std::string& names) const {
  return bad(place(key), "must be one of: " + names);
}

Result<std::string> StrictObject::text(std::string_view key) {
  TRY(const JsonNode* found, member(key, JsonNode::Kind::text, "a text"));
  return found->text;
}

Result<std::string> StrictObject::code(std::string_view key) {
  TRY(std::string out, text(key));
  TRY(check_visible(out, place(key)));
  return out;
}

Result<bool> StrictObject::flag(std::string_view key) {
  if (!has(key)) return false;
  TRY(const JsonNode* found, member(key, JsonNode::Kind::boolean, "true or false"));
  return found->text == "true";
}

Result<std::uint64_t> StrictObject::whole(std::string_view key, std::uint64_t max) {
  TRY(const JsonNode* found, member(key, JsonNode::Kind::number, "a whole number"));
  return whole_of(*found, max, place(key));
}

Result<std::uint64_t> StrictObject::amount(std::string_view key, unsigned minor_digits) {
  TRY(const JsonNode* found,
      member(key, JsonNode::Kind::text, "an amount as text, such as \"6000.00\""));
  return with_place(place(key), parse_amount(found->text, minor_digits));
}

Result<std::uint32_t> StrictObject::ratio(std::string_view key) {
  TRY(const JsonNode* found, member(key, JsonNode::Kind::text, "a share as text, such as \"0.2\""));
  return ratio_of(found->text, place(key));
}

Result<std::uint32_t> StrictObject::date(std::string_view key) {
  TRY(const JsonNode* found,
      member(key, JsonNode::Kind::text, "a date as text, such as \"2026-01-31\""));
  const auto time = parse_fhir_time(found->text, 0);
  if (!time || time->precision != Precision::day) {
    return bad(place(key), "must be a civil date of 1970 or later, such as \"2026-01-31\"");
  }
  return static_cast<std::uint32_t>(time->at.value / kMsPerDay);
}

Result<StrictObject> StrictObject::object(std::string_view key) {
  TRY(const JsonNode* found, member(key, JsonNode::Kind::object, "an object"));
  return StrictObject(*found, place(key));
}

Result<std::vector<StrictObject>> StrictObject::objects(std::string_view key) {
  TRY(const JsonNode* found, member(key, JsonNode::Kind::list, "a list"));
  std::vector<StrictObject> out;
  for (std::size_t i = 0; i < found->items.size(); ++i) {
    TRY(StrictObject one,
        StrictObject::open(found->items[i], place(key) + '[' + std::to_string(i) + ']'));
    out.push_back(std::move(one));
  }
  return out;
}

Result<std::vector<std::string>> StrictObject::texts(std::string_view key) {
  TRY(const JsonNode* found, member(key, JsonNode::Kind::list, "a list of texts"));
  std::vector<std::string> out;
  for (const JsonNode& item : found->items) {
    if (item.kind != JsonNode::Kind::text) return bad(place(key), "must be a list of texts");
    out.push_back(item.text);
  }
  return out;
}

Result<std::vector<std::uint64_t>> StrictObject::wholes(std::string_view key, std::uint64_t max) {
  TRY(const JsonNode* found, member(key, JsonNode::Kind::list, "a list"));
  std::vector<std::uint64_t> out;
  for (const JsonNode& item : found->items) {
    TRY(const std::uint64_t one,
        whole_of(item, max, place(key) + '[' + std::to_string(out.size()) + ']'));
    out.push_back(one);
  }
  return out;
}

Result<std::vector<std::uint32_t>> StrictObject::ratios(std::string_view key) {
  TRY(const std::vector<std::string> items, texts(key));
  std::vector<std::uint32_t> out;
  for (const std::string& item : items) {
    TRY(const std::uint32_t one,
        ratio_of(item, place(key) + '[' + std::to_string(out.size()) + ']'));
    out.push_back(one);
  }
  return out;
}

Result<void> StrictObject::finish() const {
  for (const std::string& key : node_->keys) {
    if (!asked_.contains(key)) return bad(place(key), "is not known here; remove it");
  }
  return ok();
}

Result<StrictObject> parse_strict(std::string_view text, std::size_t bytes_max, JsonNode& node) {
  if (text.size() > bytes_max) {
    return fail(Errc::limit_exceeded,
                "the file has more than " + std::to_string(bytes_max) + " bytes");
  }
  TRY(const std::string utf8, to_utf8(text));
  TRY(node, parse_json(utf8));
  return StrictObject::open(node, "");
}

}  // namespace baolian::fhir
