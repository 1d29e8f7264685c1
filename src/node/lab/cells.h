/// The cells of a question. Published answers have only counts, so their order never changes.
#pragma once

#include <span>
#include <utility>

#include "node/lab/question.h"

namespace baolian::node::lab {

// A dimension that is no sum ends with a cell for all other persons.
inline constexpr std::uint8_t kUnknownAge = 5;
inline constexpr std::uint8_t kUnknownSex = 2;
inline constexpr std::uint8_t kOtherInsurance = 2;
inline constexpr std::uint16_t kOtherDiagnosis = 2600;

struct Label {
  std::string key{};
  std::string zh{};
  std::string en{};

  const std::string& text(bool is_chinese) const { return is_chinese ? zh : en; }

  FIELDS(Label){
      FIELD(key, v1::kAnyLength, "for programs; of a row of amounts or days its lowest value"),
      FIELD(zh, v1::kAnyLength, "in Chinese"),
      FIELD(en, v1::kAnyLength, "in English"),
  };
};

/// The lowest value of each row, in yuan, days or years. Requires: a sum, or age.
std::span<const std::uint64_t> row_starts(Dimension dimension);
std::size_t row_of(Dimension dimension, std::uint64_t value);
/// Requires: a normalized code.
std::uint16_t diagnosis_cell(std::string_view code);
/// The first and the last cell of "C00-C97" or of one category; all cells for an empty text.
std::optional<std::pair<std::uint16_t, std::uint16_t>> diagnosis_range(std::string_view text);

std::size_t cell_count(const Question& question, Dimension dimension);
std::size_t cell_count(const Question& question);
Label title_of(Dimension dimension);
Label cell_label(const Question& question, Dimension dimension, std::size_t cell);

}  // namespace baolian::node::lab
