/// What an officer must confirm before the node answers. A doubt about the file costs no budget, so
/// it never depends on the question's `only`, nor on whether the file has a rare county.
#pragma once

#include <array>
#include <map>

#include "node/lab/cells.h"

namespace baolian::node::lab {

/// Each has a sentence for the officer. Its key changes with the facts behind it.
using Doubts = std::vector<Label>;

/// Most stays cost between these amounts.
inline constexpr std::uint64_t kUsualYuanMin = 50;
inline constexpr std::uint64_t kUsualYuanMax = 100'000;

/// Some lines of a file. The sums are only compared, so they need not be exact.
struct LineShare {
  double lines = 0;
  double total = 0;
  double class_c = 0;

  void add(std::uint64_t total_fen, std::uint64_t class_c_fen);
  void add(const LineShare& other);
};

struct FileShares {
  LineShare counted{};
  LineShare left_out{};
  LineShare repeated{};
  LineShare same_stay{};                        ///< counted, as an earlier line with these days is
  std::map<Dimension, LineShare> unknown{};     ///< also cancelled and repeated lines
  std::map<std::string, LineShare> counties{};  ///< likewise, by normalized name
  std::size_t first_left_out = 0;               ///< a line
  std::size_t first_without_amount = 0;
  std::size_t contradicted_total = 0;
  LineShare without_class_c{};  ///< also cancelled and repeated lines
  bool has_paid_by_basic = false;
  std::array<double, 12> months{};  ///< counted lines
  double unusual_totals = 0;        ///< likewise
  LineShare merged{};               ///< share a person of an unusual form
  std::map<Dimension, LineShare> implausible{};
};

constexpr bool needs_class_c(Dimension one) { return is_amount(one) && one != Dimension::open; }
constexpr bool needs_paid_by_basic(Dimension one) {
  return is_amount(one) && one != Dimension::outside_catalogue;
}

Doubts file_doubts(const Question& question, FileShares shares);

bool has_small_cells(const Question& question);
/// `spent_hundredths`: by earlier answers with small cells about the question's year.
Doubts small_cell_doubts(const Question& question, std::uint64_t spent_hundredths);

}  // namespace baolian::node::lab
