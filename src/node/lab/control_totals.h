/// Compares a year's file with the sums that an officer takes from the bureau's accounts.
#pragma once

#include "node/lab/doubts.h"

namespace baolian::node::lab {

struct FileSums;

/// In yuan, as typed. An empty one is not stated.
struct ControlTotals {
  static constexpr std::uint32_t kBytesMax = 64;
  std::string total{};
  std::string paid_by_basic{};
  std::string class_c{};

  FIELDS(ControlTotals){
      FIELD(total, at_most(kBytesMax), "the year's sum in yuan"),
      FIELD(paid_by_basic, at_most(kBytesMax), "likewise"),
      FIELD(class_c, at_most(kBytesMax), "likewise"),
  };
};

/// Returns: Errc::bad_argument if one is not an amount.
Result<void> check_control_totals(const ControlTotals& totals);

/// Adds a doubt if the answer uses a column that has no control total.
/// Returns: Errc::bad_argument if a stated one differs from the file.
Result<void> compare_control_totals(const ControlTotals& totals, const Question& question,
                                    const FileSums& file, Doubts& doubts);

}  // namespace baolian::node::lab
