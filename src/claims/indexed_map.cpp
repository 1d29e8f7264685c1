#include "claims/indexed_map.h"

#include <algorithm>
#include <set>

#include "contracts/adjudication/comparable_code.h"

namespace baolian::claims {

IndexedMap::IndexedMap(contracts::CodeMap map) : map_(std::move(map)) {
  for (const contracts::MapEntry& one : map_.entries) {
    places_.emplace(contracts::comparable_code(one.source), places_.size());
  }
}

const contracts::MapEntry* IndexedMap::find(std::string_view code) const {
  const contracts::MapEntry* out = nullptr;
  for (auto [at, end] = places_.equal_range(contracts::comparable_code(code)); at != end; ++at) {
    const contracts::MapEntry& one = map_.entries[at->second];
    if (out == nullptr || (one.source == code && !one.targets.empty())) out = &one;
  }
  return out;
}

contracts::CodeMap IndexedMap::part_for(const contracts::ClaimPayload& bill) const {
  std::set<std::size_t> reached;
  const auto add = [&](const std::string& written) {
    std::vector<std::string> codes = contracts::comparable_codes(written);  // halves of a pair
    codes.push_back(written);
    for (const std::string& code : codes) {
      for (auto [at, end] = places_.equal_range(contracts::comparable_code(code)); at != end;
           ++at) {
        reached.insert(at->second);
      }
    }
  };
  for (const auto& one : bill.diagnoses) add(one.code);
  for (const auto& one : bill.additions.diagnosis_codes) add(one.code);
  contracts::CodeMap out{{}, map_.name, map_.source, map_.target, map_.provenance, {}};
  for (const std::size_t place : reached) out.entries.push_back(map_.entries[place]);
  return out;
}

std::vector<const contracts::MapEntry*> IndexedMap::search(std::string_view text,
                                                           std::size_t most) const {
  const std::string beginning = contracts::comparable_code(text);
  const auto has_text = [&](const contracts::MapTarget& one) { return one.name.contains(text); };
  std::vector<const contracts::MapEntry*> out;
  for (auto at = places_.begin(); at != places_.end() && out.size() < most; ++at) {
    const contracts::MapEntry& one = map_.entries[at->second];
    if (at->first.starts_with(beginning) || std::ranges::any_of(one.targets, has_text)) {
      out.push_back(&one);
    }
  }
  return out;
}

}  // namespace baolian::claims
