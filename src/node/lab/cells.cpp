#include "node/lab/cells.h"

#include <fmt/format.h>

#include <algorithm>

namespace baolian::node::lab {
namespace {

constexpr auto kAmountStarts = [] {
  std::array<std::uint64_t, 82> out{};
  std::size_t row = 1;
  for (std::uint64_t factor = 1; factor <= 1000; factor *= 10) {
    for (const unsigned step : {100U, 112U, 125U, 140U, 160U, 180U, 200U, 224U, 250U, 280U,
                                315U, 355U, 400U, 450U, 500U, 560U, 630U, 710U, 800U, 900U}) {
      out[row++] = factor * step;
    }
  }
  out[row] = 1'000'000;
  return out;
}();
constexpr std::array<std::uint64_t, 34> kDayStarts = {
    1,  2,  3,  4,  5,  6,  7,  8,  9,  10, 11, 12, 13, 14, 15, 16, 17,
    18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 46, 61, 91};
constexpr std::array<std::uint64_t, kUnknownAge> kAgeStarts = {0, 18, 45, 60, 75};

Label plain_label(const std::string& text) { return {text, text, text}; }

Label row_label(Dimension dimension, std::size_t row) {
  const auto starts = row_starts(dimension);
  const std::string from = std::to_string(starts[row]);
  std::string text = from + "+";
  if (row + 1 < starts.size()) {
    const std::uint64_t last = starts[row + 1] - 1;
    text = last == starts[row] ? from : fmt::format("{}-{}", from, last);
  }
  return {is_sum(dimension) ? from : text, text, text};
}

}  // namespace

std::span<const std::uint64_t> row_starts(Dimension dimension) {
  if (dimension == Dimension::days) return kDayStarts;
  if (dimension == Dimension::age) return kAgeStarts;
  return kAmountStarts;
}

std::size_t row_of(Dimension dimension, std::uint64_t value) {
  const auto later = row_starts(dimension).subspan(1);
  return static_cast<std::size_t>(std::ranges::upper_bound(later, value) - later.begin());
}

std::uint16_t diagnosis_cell(std::string_view code) {
  if (code.size() < 3 || code[0] < 'A' || code[0] > 'Z' ||
      code.find_first_not_of("0123456789", 1) < 3)
    return kOtherDiagnosis;
  return static_cast<std::uint16_t>((code[0] - 'A') * 100 + (code[1] - '0') * 10 + (code[2] - '0'));
}

std::optional<std::pair<std::uint16_t, std::uint16_t>> diagnosis_range(std::string_view text) {
  if (text.empty()) return std::pair(std::uint16_t{0}, kOtherDiagnosis);
  if (text.size() != 3 && (text.size() != 7 || text[3] != '-')) return std::nullopt;
  const std::uint16_t first = diagnosis_cell(text);
  const std::uint16_t last = diagnosis_cell(text.substr(text.size() - 3));
  if (first > last || last == kOtherDiagnosis) return std::nullopt;
  return std::pair(first, last);
}

std::size_t cell_count(const Question& question, Dimension dimension) {
  if (is_sum(dimension)) return row_starts(dimension).size();
  if (dimension == Dimension::age) return kUnknownAge + 1U;
  if (dimension == Dimension::sex) return kUnknownSex + 1U;
  if (dimension == Dimension::county) return question.counties.size() + 1;
  if (dimension == Dimension::insurance) return kOtherInsurance + 1U;
  return kOtherDiagnosis + 1U;
}

std::size_t cell_count(const Question& question) {
  std::size_t out = 1;
  for (const Dimension one : question.by) out *= cell_count(question, one);
  return out;
}

Label title_of(Dimension dimension) {
  static constexpr auto kTitles = std::to_array<std::pair<const char*, const char*>>({
      {"目录外费用（元）", "Outside the catalogue (yuan)"},
      {"目录内自付费用（元）", "Own share inside the catalogue (yuan)"},
      {"个人负担费用（元）", "Not paid by basic insurance (yuan)"},
      {"住院天数", "Days in hospital"},
      {"年龄", "Age"},
      {"性别", "Sex"},
      {"区县", "County"},
      {"险种", "Insurance"},
      {"主要诊断", "Principal diagnosis"},
  });
  const auto& [zh, en] = kTitles.at(static_cast<std::size_t>(dimension));
  return {std::string(enum_name(dimension)), zh, en};
}

Label cell_label(const Question& question, Dimension dimension, std::size_t cell) {
  const auto word = [](const char* key, const char* zh) { return Label{key, zh, key}; };
  if (!is_sum(dimension) && cell + 1 == cell_count(question, dimension))
    return dimension <= Dimension::sex ? word("unknown", "不详") : word("other", "其他");
  if (dimension <= Dimension::age) return row_label(dimension, cell);
  if (dimension == Dimension::sex) return cell == 0 ? word("female", "女") : word("male", "男");
  if (dimension == Dimension::county) return plain_label(question.counties[cell]);
  if (dimension == Dimension::insurance)
    return cell == 0 ? word("employee", "职工医保") : word("resident", "居民医保");
  return plain_label(fmt::format("{}{:02}", static_cast<char>('A' + cell / 100), cell % 100));
}

}  // namespace baolian::node::lab
