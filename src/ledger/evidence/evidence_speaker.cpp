#include "ledger/evidence/evidence_speaker.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>

namespace baolian::ledger {
namespace {

/// Replaces {name} by its argument in one pass. Braces within arguments are kept.
std::string fill_text(std::string_view text, const TextArguments& arguments,
                      std::string TwoTexts::*language) {
  std::string out;
  while (true) {
    const std::size_t open = text.find('{');
    if (open == std::string_view::npos) return out.append(text);
    const std::size_t close = text.find('}', open);
    ASSERT(close != std::string_view::npos);
    out.append(text.substr(0, open));
    const std::string_view name = text.substr(open + 1, close - open - 1);
    const auto found = std::ranges::find(arguments, name, &TextArgument::name);
    ASSERT(found != arguments.end());
    out.append(found->texts.*language);
    text.remove_prefix(close + 1);
  }
}

}  // namespace

std::string civil_time(TimeMs time, std::int16_t utc_offset_minutes) {
  constexpr std::uint64_t kYear9999Ms = 253370764800000;
  constexpr std::int64_t kDayMs = 86'400'000;
  const std::int64_t offset = utc_offset_minutes;
  if (time.value >= kYear9999Ms || offset < -14 * 60 || offset > 14 * 60)
    return std::to_string(time.value) + " ms";
  const std::int64_t local = static_cast<std::int64_t>(time.value) + offset * 60'000;
  const std::int64_t days = (local >= 0 ? local : local - (kDayMs - 1)) / kDayMs;
  const std::int64_t of_day = local - days * kDayMs;
  const std::chrono::year_month_day date{
      std::chrono::sys_days{std::chrono::days{static_cast<int>(days)}}};
  const std::int64_t zone = offset < 0 ? -offset : offset;
  return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}{}{:02}:{:02}",
                     static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()), of_day / 3'600'000, of_day / 60'000 % 60,
                     of_day / 1000 % 60, of_day % 1000, offset < 0 ? '-' : '+', zone / 60,
                     zone % 60);
}

std::string exact_chain_time(TimeMs time, std::int16_t utc_offset_minutes) {
  constexpr std::size_t kDateEnd = 10;     // 2026-01-31T
  constexpr std::size_t kSecondsEnd = 19;  // 2026-01-31T08:00:00.000
  std::string text = civil_time(time, utc_offset_minutes);
  if (text.size() <= kSecondsEnd || text[kDateEnd] != 'T') return text;  // a number of milliseconds
  text[kDateEnd] = ' ';
  return time.value % 1000 == 0 ? text.erase(kSecondsEnd, 4) : text;
}

std::string chain_time(TimeMs time, std::int16_t utc_offset_minutes) {
  constexpr std::uint64_t kSecond = 1000;
  const TimeMs whole{time.value - time.value % kSecond};
  const std::string text = exact_chain_time(whole, utc_offset_minutes);
  return text.ends_with(" ms") ? exact_chain_time(time, utc_offset_minutes) : text;
}

std::string evidence_time(TimeMs time, std::uint16_t texts, std::int16_t utc_offset_minutes) {
  return texts == 1 ? civil_time(time, utc_offset_minutes) : chain_time(time, utc_offset_minutes);
}

const Fact* find_fact(const FactGroup& group, std::string_view name) {
  const auto found = std::ranges::find(group.facts, name, &Fact::name);
  return found == group.facts.end() ? nullptr : &*found;
}

std::string in_quotes(std::string_view value) {
  std::string out = "\"";
  for (const char c : value) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + "\"";
}

std::string quoted_unless_plain(std::string_view value) {
  const bool is_plain = !value.empty() && std::all_of(value.begin(), value.end(), [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           std::string_view("_.:+-").find(c) != std::string_view::npos;
  });
  return is_plain ? std::string(value) : in_quotes(value);
}

Speaker::Speaker(std::uint16_t texts) : texts_(texts) { ASSERT(!text_templates(texts).empty()); }

const TextTemplate& Speaker::text(std::uint16_t number) const {
  const TextTemplate* out = nullptr;
  for (std::uint16_t version = texts_; version > 0 && out == nullptr; --version) {
    const auto rows = text_templates(version);
    const auto found = std::ranges::find(rows, number, &TextTemplate::number);
    if (found != rows.end()) out = &*found;
  }
  for (const TextTemplate& row : protocol_3_templates()) {
    if (row.number == number) out = &row;
  }
  ASSERT(out != nullptr);
  return *out;
}

const NameText* Speaker::find_name(std::string_view name) const {
  for (std::uint16_t version = texts_; version > 0; --version) {
    const auto rows = name_texts(version);
    const auto found = std::ranges::find(rows, name, &NameText::name);
    if (found != rows.end()) return &*found;
  }
  const auto rows = protocol_3_names();
  const auto found = std::ranges::find(rows, name, &NameText::name);
  return texts_ >= 2 && found != rows.end() ? &*found : nullptr;
}

Sentence Speaker::say(std::uint16_t number, const TextArguments& arguments) const {
  const TextTemplate& t = text(number);
  return {.text = number,
          .en = fill_text(t.en, arguments, &TwoTexts::en),
          .zh = fill_text(t.zh, arguments, &TwoTexts::zh)};
}

Sentence Speaker::say_fact(const Fact& fact, TwoTexts shown, TwoTexts by) const {
  constexpr std::array<std::uint16_t, 5> kTemplateOfLabel = {40, 40, 41, 42, 43};
  return say(kTemplateOfLabel[static_cast<std::size_t>(fact.label)],
             {{"name", name(fact.name)}, {"value", std::move(shown)}, {"by", std::move(by)}});
}

TwoTexts Speaker::name(std::string_view name) const {
  const NameText* const found = find_name(name);
  if (found == nullptr) return {std::string(name), std::string(name)};
  return {std::string(found->en), std::string(found->zh)};
}

std::optional<TwoTexts> Speaker::value(std::string_view kind, std::string_view value) const {
  const NameText* const found = find_name(std::string(kind) + "=" + std::string(value));
  if (found == nullptr) return std::nullopt;
  return TwoTexts{std::string(found->en), std::string(found->zh)};
}

}  // namespace baolian::ledger
