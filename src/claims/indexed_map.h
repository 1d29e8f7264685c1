/// A code map that finds its entries in every spelling. An official table has tens of thousands,
/// and the engine goes through all of them for each code that is not written as in the map.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/adjudication/code_map.h"

namespace baolian::claims {

class IndexedMap {
 public:
  explicit IndexedMap(contracts::CodeMap map);

  const contracts::CodeMap& whole() const { return map_; }
  /// The entry that engines 3 and 4 take for this code; nullptr if there is none.
  const contracts::MapEntry* find(std::string_view code) const;
  /// The map without the entries that no engine can reach from this bill.
  contracts::CodeMap part_for(const contracts::ClaimPayload& bill) const;
  /// The first entries whose code begins like the text, or with a target that has it in its name.
  std::vector<const contracts::MapEntry*> search(std::string_view text, std::size_t most) const;

 private:
  contracts::CodeMap map_;
  std::multimap<std::string, std::size_t> places_;  ///< by comparable code
};

}  // namespace baolian::claims
