#include "node/audit/operation_search.h"

#include <algorithm>

namespace baolian::node {
namespace {

constexpr std::uint64_t kHeightsAtOnce = 256;
constexpr std::uint32_t kLeavesAtOnce = 64;

void search(const ledger::Chain& chain, Height first, Height last,
            const std::function<bool(const ledger::OperationRow&)>& fits,
            std::vector<ledger::LogEntry>& out) {
  std::vector<Height> open;
  for (Height height = first; height <= last; ++height) open.push_back(height);
  for (std::uint32_t leaf = 0; !open.empty(); leaf += kLeavesAtOnce) {
    std::vector<ledger::PositionedEntry> places;
    for (const Height height : open) {
      for (std::uint32_t i = 0; i < kLeavesAtOnce; ++i) {
        ledger::PositionedEntry place;
        place.entry.height = height;
        place.entry.operation = leaf + i;
        places.push_back(place);
      }
    }
    const auto rows = chain.operations_of(places);
    std::vector<Height> longer;
    for (std::size_t i = 0; i < places.size(); ++i) {
      if (!rows[i]) continue;
      if (fits(*rows[i])) out.push_back(places[i].entry);
      if ((i + 1) % kLeavesAtOnce == 0) longer.push_back(places[i].entry.height);
    }
    open = std::move(longer);
  }
}

}  // namespace

std::vector<ledger::LogEntry> find_operations(
    const ledger::Chain& chain, Height first, Height last,
    const std::function<bool(const ledger::OperationRow&)>& fits) {
  std::vector<ledger::LogEntry> out;
  for (Height begin = first; begin <= last; begin = Height{begin.value + kHeightsAtOnce}) {
    const Height end{std::min(last.value, begin.value + kHeightsAtOnce - 1)};
    search(chain, begin, end, fits, out);
  }
  return out;
}

Height height_at(const ledger::Chain& chain, TimeMs time) {
  std::uint64_t low = chain.base().value + 1;
  std::uint64_t high = chain.height().value + 1;
  while (low < high) {
    const std::uint64_t middle = low + (high - low) / 2;
    const auto header = chain.header(Height{middle});
    if (header && header->timestamp < time) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return Height{low};
}

}  // namespace baolian::node
