/// The rows of a day's report: persons by county and age band, with at least 10 in each row.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "contracts/products/figures.h"

namespace baolian::node {

/// The county and the age band of joined rows, and of persons about whom nothing is known.
inline constexpr const char* kOtherPersons = "other";

class PersonCounts {
 public:
  /// Even with the longest names so many rows fit into one row of the state.
  static constexpr std::size_t kRowsMax = 500;

  /// An empty county is not known.
  void add(const std::string& county, std::optional<std::uint8_t> age);

  /// Rows that add up to `counted`; who was not added is `other`. Small rows lose their age band,
  /// and then their county.
  std::vector<contracts::PersonRow> rows(std::uint32_t counted) const;

 private:
  std::map<std::pair<std::string, std::string>, std::uint32_t> cells_;
  std::uint64_t added_ = 0;
};

}  // namespace baolian::node
