/// Reads blocks from store or archive, and prunes them from the store. To lose no block, the caller
/// must write the archive file and verify it, then call prune(), then reclaim().
#include <algorithm>
#include <mutex>

#include "ledger/chain/block_leaves.h"
#include "ledger/chain/chain.h"
#include "ledger/chain/chain_state.h"
#include "ledger/files/archive.h"

namespace baolian::ledger {
namespace {

Error wrong_archive(std::string what) { return fail(Errc::store_corrupt, std::move(what)); }

/// Checks that an archived block belongs to this header. The batch is not checked here: code that
/// uses it compares its digest.
Result<void> check_archived(const StoredBlock& block, const Header& header) {
  if (block.header != header) return wrong_archive("the archived block has another header");
  TRY(const std::vector<OperationLeaf> leaves, leaves_of_block(block));
  if (merkle_root(leaf_hashes_of(leaves)) != header.operations_root) {
    return wrong_archive("the archived block does not give the header's operations_root");
  }
  return ok();
}

}  // namespace

Height Chain::first_block() const {
  const std::shared_lock lock(state_->mutex);
  return std::max(state_->pruned, base()).next();
}

Result<StoredBlock> Chain::read_block(Height height) const {
  if (height > this->height()) {
    return fail(Errc::not_found, "this node has not executed that height");
  }
  // Read the row before first_block(). Otherwise prune() in between would make the block look lost.
  if (auto row = read_row<StoredBlock>(*state_->store, Family::blocks, chain_keys::block(height))) {
    return *std::move(row);
  }
  if (height >= first_block()) {
    return wrong_archive("the row of block " + std::to_string(height.value) +
                         " is missing; check this node with `baolian audit verify-node`");
  }
  if (state_->archive == nullptr) {
    return fail(Errc::pruned, "block " + std::to_string(height.value) +
                                  " is not on this node, which has no archive; ask a node that "
                                  "keeps it");
  }
  TRY(StoredBlock block, state_->archive->block(height));
  const auto header = this->header(height);
  if (!header) return fail(Errc::not_found, "the header of that height is not on this node");
  if (auto holds = check_archived(block, *header); !holds) {
    return fail(Errc::store_corrupt, "block " + std::to_string(height.value) + ": " +
                                         holds.error().context +
                                         "; copy the archive file from another node");
  }
  return block;
}

SharedLeaves Chain::shared_leaves(Height height) const {
  {
    const std::shared_lock lock(state_->mutex);
    const auto& recent = state_->recent_leaves;
    if (!recent.empty() && recent.front().first <= height && height <= recent.back().first) {
      return recent[height.value - recent.front().first.value].second;
    }
  }
  auto leaves = read_leaves(height);
  if (!leaves) return nullptr;
  return std::make_shared<const std::vector<OperationLeaf>>(*std::move(leaves));
}

Result<std::vector<OperationLeaf>> Chain::read_leaves(Height height) const {
  TRY(const StoredBlock stored, read_block(height));
  auto leaves = leaves_of_block(stored);
  if (!leaves) stop_on_corrupt_row("block body");  // read_block() has checked archived blocks
  return leaves;
}

std::optional<StoredBlock> Chain::block(Height height) const {
  auto stored = read_block(height);
  if (!stored) return std::nullopt;
  return *std::move(stored);
}

std::vector<OperationLeaf> Chain::leaves(Height height) const {
  auto leaves = read_leaves(height);
  return leaves ? *std::move(leaves) : std::vector<OperationLeaf>{};
}

void Chain::use_archive(std::shared_ptr<const Archive> archive) {
  state_->archive = std::move(archive);
}

void Chain::prune(Height last) {
  State& s = *state_;
  const Height first = first_block();
  ASSERT(first <= last && last <= durable_height() && last < height());
  const Bytes from = chain_keys::block(first);
  const Bytes end = chain_keys::block(last.next());
  const std::vector<StoreWrite> mark = {
      {Family::meta, chain_keys::pruned(), encode(HeightRow{.height = last})}};
  s.store->flush();  // outside the lock, because it takes seconds under load
  {
    const std::unique_lock lock(s.mutex);
    s.store->erase_range(Family::blocks, from, end, mark);
    s.pruned = last;
  }
  s.store->flush();
}

void Chain::reclaim(std::atomic<bool>& cancelled) {
  const Height first = first_block();
  if (first.value <= 1) return;
  state_->store->reclaim(Family::blocks, chain_keys::block(Height{1}), chain_keys::block(first),
                         cancelled);
}

}  // namespace baolian::ledger
