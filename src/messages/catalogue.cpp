#include "messages/catalogue.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "core/decimal.h"
#include "messages/pattern.h"

namespace baolian::messages {
namespace {

/// A message can quote its request. The time of a search must not grow with that.
constexpr std::size_t kSearchedBytes = 2048;

#define CAUSE(pattern, chinese, ...) {pattern, chinese},
constexpr Cause kCauses[] = {
#include "messages/causes_claims.def"
#include "messages/causes_commands.def"
#include "messages/causes_counter.def"
#include "messages/causes_files.def"
#include "messages/causes_insurance.def"
#include "messages/causes_node.def"
#include "messages/causes_persons.def"
#include "messages/causes_records.def"
#include "messages/causes_regions.def"
};
constexpr Cause kUsageCauses[] = {
#include "messages/usage.def"
};
#undef CAUSE

struct CodeText {
  std::string_view code;
  std::string_view chinese;
};

constexpr CodeText kCodeTexts[] = {
#define MESSAGE(name, happened, advice) {#name, happened advice},
#include "messages/codes_zh.def"
#undef MESSAGE
};

struct FoundCause {
  Cause cause;
  Match match;
};

/// A message states its cause first. Of two patterns at one place, the more literal one counts.
std::optional<FoundCause> find_cause(std::span<const Cause> list, std::string_view message) {
  const auto rank = [](const FoundCause& one) {
    return std::tuple(one.match.position, -static_cast<std::int64_t>(one.match.size),
                      -std::ssize(one.cause.pattern));
  };
  std::optional<FoundCause> best;
  for (const Cause& cause : list) {
    auto match = find_pattern(cause.pattern, message.substr(0, kSearchedBytes));
    if (!match) continue;
    FoundCause found{cause, *std::move(match)};
    if (!best || rank(found) < rank(*best)) best = std::move(found);
  }
  return best;
}

std::string name_of(const Detail& detail) {
  return std::string(detail.name.substr(0, detail.name.find(':')));
}

/// Null for a number that the message does not write in digits.
nlohmann::json typed_value(const Detail& detail) {
  const bool is_amount = detail.name.ends_with("_fen");
  if (!is_amount && !detail.name.ends_with(":number")) return detail.value;
  // An amount has all its minor digits, and its currency can follow.
  std::string digits(detail.value.substr(0, detail.value.find(' ')));
  std::erase_if(digits, [&](char one) { return one == ',' || (is_amount && one == '.'); });
  const auto number = parse_number<std::int64_t>(digits);
  return number ? nlohmann::json(*number) : nlohmann::json();
}

std::string filled(std::string_view text, const std::vector<Detail>& details) {
  std::string out;
  for (std::size_t open = text.find('{'); open != std::string_view::npos; open = text.find('{')) {
    const std::size_t close = text.find('}', open);
    const auto detail =
        std::ranges::find(details, text.substr(open + 1, close - open - 1), name_of);
    out.append(text.substr(0, open)).append(detail == details.end() ? "" : detail->value);
    text.remove_prefix(close + 1);
  }
  return out.append(text);
}

}  // namespace

std::span<const Cause> causes() { return kCauses; }

nlohmann::json details_of(std::string_view message) {
  nlohmann::json out = nlohmann::json::object();
  const auto found = find_cause(kCauses, message);
  if (!found) return out;
  for (const Detail& detail : found->match.details) {
    if (auto value = typed_value(detail); !value.is_null()) out[name_of(detail)] = std::move(value);
  }
  return out;
}

std::string in_chinese(std::string_view code, std::string_view message) {
  if (const auto found = find_cause(kCauses, message))
    return filled(found->cause.chinese, found->match.details);
  const auto* text = std::ranges::find(kCodeTexts, code, &CodeText::code);
  return text == std::end(kCodeTexts) ? "" : std::string(text->chinese);
}

std::string usage_in_chinese(std::string_view message) {
  const auto found = find_cause(kUsageCauses, message);
  return found ? filled(found->cause.chinese, found->match.details)
               : in_chinese("bad_argument", message);
}

}  // namespace baolian::messages
