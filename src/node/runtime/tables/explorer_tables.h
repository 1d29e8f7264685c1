/// The index of the chain explorer. It follows from the chain.
#pragma once

#include <vector>

#include "node/runtime/store/tables.h"

namespace baolian::node::explorer {

struct IndexedBlocks {
  Version<1> version{};
  Height first{};
  Height last{};
  Hash last_hash{};
  bool is_whole = true;
  std::vector<std::uint32_t> prefixes{};

  FIELDS(IndexedBlocks){
      FIELD(first, "height"),
      FIELD(last, "height"),
      FIELD(last_hash, "of that header"),
      FIELD(is_whole, "the node could read each of the blocks"),
      FIELD(prefixes, at_most(UINT32_MAX), "the first four bytes of hashes and ids; ascending"),
  };
};

/// By the complement of `first`, so that the newest row comes first.
inline constexpr Table<Height, IndexedBlocks> kIndexedBlocks{183, "explorer_index",
                                                             TableClass::index};

}  // namespace baolian::node::explorer
