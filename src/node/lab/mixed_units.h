/// Finds a part of a table of bills whose amounts may have another unit than the rest.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

#include "formats/input/sheet.h"

namespace baolian::node::lab {

/// A unit multiplies amounts, so this class compares their logarithms with that of the median.
class MixedUnits {
 public:
  explicit MixedUnits(const input::TableNotes& notes);

  /// Takes each bill, in the order of the file.
  void add_read(const input::SheetRow& row, std::uint64_t total_fen);
  /// Takes the bills that are neither cancelled nor repeated, in any order.
  void add_counted(std::size_t line, std::uint64_t total_fen);
  /// A line of such a part; 0 if there is none.
  std::size_t suspect_line() const;

 private:
  struct Part {
    double lines = 0;
    double fen = 0;
    double logarithms = 0;
    std::size_t line = 0;  ///< the one added last

    void add(std::size_t at, std::uint64_t total_fen);
    double level() const { return logarithms / lines; }
  };

  std::size_t line_in_tails(double median) const;
  std::size_t line_in_groups(double median) const;

  static constexpr std::size_t kStepsPerDoubling = 8;

  Part all_;
  std::array<Part, 65 * kStepsPerDoubling> by_amount_{};
  std::vector<Part> runs_;  ///< of lines that follow each other
  /// By a column that names hospitals or counties, and its text.
  std::map<std::size_t, std::unordered_map<std::string, Part>> sources_;
};

}  // namespace baolian::node::lab
