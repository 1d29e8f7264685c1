/// Tells the search which blocks cannot have a hash. A row covers many blocks and keeps four bytes
/// of each hash, because a row for each transaction would cost many times the disk and the work.
///
/// Threads:     safe for concurrent use.
/// Persistence: without syncs. The search reads the blocks that no row covers.
#pragma once

#include <atomic>
#include <string_view>
#include <vector>

#include "node/runtime/api/api_route.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node::explorer {

std::string_view kind_of_leaf(const ledger::OperationLeaf& leaf);
/// Such an operation names no person, so the search may find it by any id in it.
bool is_about_network(const ledger::OperationLeaf& leaf);

/// Adds a row if at least `blocks` certified blocks follow the newest row. Returns whether it did.
Result<bool> index_next_blocks(const Services& services, std::uint64_t blocks);

struct IndexAnswer {
  Height down_to{};
  bool may_have = true;
};
/// About the blocks from `height` downwards. Requires: `id` has at least four bytes.
IndexAnswer ask_index(const Services& services, Height height, BytesView id);

/// Authorities keep the index from their start. Most other nodes are never searched, so they begin
/// at the first search.
class HashIndex {
 public:
  /// `services` must outlive this object.
  explicit HashIndex(const Services& services);
  void begin();

 private:
  Result<Next> extend() const;

  const Services& services_;
  std::atomic<bool> was_searched_{false};
  Task task_;
};

std::vector<ApiRoute> explorer_routes(HashIndex& index);

}  // namespace baolian::node::explorer
