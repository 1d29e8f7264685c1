#include "node/insurance/products/person_counts.h"

#include <algorithm>
#include <functional>

namespace baolian::node {
namespace {

using contracts::kFigureMin;
using contracts::PersonRow;

constexpr std::size_t kCountyBytesMax = 64;
/// A list may have addresses in its column of counties.
constexpr std::size_t kCountedCellsMax = 100'000;

const char* age_band_of(std::optional<std::uint8_t> age) {
  if (!age) return kOtherPersons;
  if (*age < 18) return "0-17";
  if (*age < 40) return "18-39";
  if (*age < 60) return "40-59";
  return *age < 80 ? "60-79" : "80+";
}

}  // namespace

void PersonCounts::add(const std::string& county, std::optional<std::uint8_t> age) {
  std::pair<std::string, std::string> cell(county, age_band_of(age));
  const bool has_room = cells_.size() < kCountedCellsMax || cells_.contains(cell);
  if (county.empty() || county.size() > kCountyBytesMax || !has_room) cell.first = kOtherPersons;
  ++cells_[cell];
  ++added_;
}

std::vector<PersonRow> PersonCounts::rows(std::uint32_t counted) const {
  if (added_ > counted) return {{kOtherPersons, kOtherPersons, counted}};
  decltype(cells_) joined;
  for (const auto& [cell, persons] : cells_) {
    joined[{cell.first, persons < kFigureMin ? kOtherPersons : cell.second}] += persons;
  }
  joined.erase({kOtherPersons, kOtherPersons});
  std::vector<PersonRow> out;
  std::uint32_t rest = counted;
  for (const auto& [cell, persons] : joined) {
    if (persons < kFigureMin) continue;
    out.push_back({cell.first, cell.second, persons});
    rest -= persons;
  }
  std::ranges::stable_sort(out, std::greater(), &PersonRow::persons);
  while (!out.empty() && (out.size() >= kRowsMax || (rest > 0 && rest < kFigureMin))) {
    rest += out.back().persons;
    out.pop_back();
  }
  if (rest > 0) out.push_back({kOtherPersons, kOtherPersons, rest});
  std::ranges::sort(out);
  return out;
}

}  // namespace baolian::node
