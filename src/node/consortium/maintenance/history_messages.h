/// Messages by which a node gets blocks that are older than the snapshot with which its chain began
/// (block_backfill.h).
#pragma once

#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "replica/message_kind.h"

namespace baolian::node {

/// Asks for a block from an offset on, and for the blocks above it as far as they fit.
struct HistoryQuery {
  static constexpr bool kInUpgradeMode = true;
  Version<kHistoryQuery> version;
  Height height;
  Height last;  ///< highest block that is wanted
  std::uint64_t offset = 0;

  FIELDS(HistoryQuery){
      FIELD(height, "block that is wanted, not 0"),
      FIELD(last, "highest block that is wanted"),
      FIELD(offset, "first byte that is wanted of it"),
  };
};

struct HistoryPart {
  static constexpr bool kInUpgradeMode = true;
  static constexpr std::uint32_t kBytesMax = 1024 * 1024;
  Version<kHistoryPart> version;
  Height height;
  std::uint64_t offset = 0;
  std::uint64_t size = 0;
  Bytes bytes;
  std::vector<Bytes> next;

  FIELDS(HistoryPart){
      FIELD(height, "of the query"),
      FIELD(offset, "of the query"),
      FIELD(size, "size of the canonical StoredBlock; 0 = not here"),
      FIELD(bytes, at_most(kBytesMax), "the block from `offset` on"),
      FIELD(next, list_of_bytes(10'000, kBytesMax),
            "the following blocks, whole; none unless `bytes` reaches the end"),
  };
};

}  // namespace baolian::node
