#include "node/interfaces/explorer/hash_index.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "contracts/operation_kind.h"
#include "node/audit/ask.h"
#include "node/runtime/tables/explorer_tables.h"

namespace baolian::node::explorer {
namespace {

constexpr std::uint64_t kBlocksOfRow = 1024;
/// Ends a row early. It limits one attempt, and what the search reads after a hit.
constexpr std::size_t kPrefixesOfRow = 16'384;
constexpr std::uint64_t kIndexPauseMs = 60'000;
constexpr std::size_t kPrefixBytes = sizeof(std::uint32_t);

std::uint32_t hash_prefix(BytesView id) {
  return static_cast<std::uint32_t>(read_big_endian(id.first(kPrefixBytes)));
}

void add_prefixes(const ledger::OperationLeaf& leaf, std::vector<std::uint32_t>& out) {
  out.push_back(hash_prefix(leaf.tx_hash.view()));
  if (!is_about_network(leaf)) return;
  for (BytesView rest : {BytesView(leaf.operation), BytesView(leaf.receipt)}) {
    for (; rest.size() >= kPrefixBytes; rest = rest.subspan(1)) out.push_back(hash_prefix(rest));
  }
}

}  // namespace

std::string_view kind_of_leaf(const ledger::OperationLeaf& leaf) {
  const auto operation = decode<ledger::Operation>(leaf.operation);
  return operation ? contracts::kind_name(operation->kind) : std::string_view{};
}

bool is_about_network(const ledger::OperationLeaf& leaf) {
  const std::string_view kind = kind_of_leaf(leaf);
  return kind.starts_with("membership.") || kind.starts_with("product.") ||
         kind.starts_with("catalog.");
}

Result<bool> index_next_blocks(const Services& services, std::uint64_t blocks) {
  const ledger::Chain& chain = services.chain;
  TRY(const auto newest, services.store.scan(kIndexedBlocks, std::nullopt, 1));
  const Height done = std::max(chain.base(), newest.empty() ? Height{} : newest[0].value.last);
  const Height end{done.value + blocks};
  if (end > chain.certified_height()) return false;
  IndexedBlocks row{.first = done.next(), .last = done};
  while (row.last < end && row.prefixes.size() < kPrefixesOfRow) {
    row.last = row.last.next();
    const auto header = chain.header(row.last);
    const ledger::SharedLeaves leaves = chain.shared_leaves(row.last);
    if (!header || !leaves) {
      row.is_whole = false;
      continue;
    }
    row.last_hash = ledger::header_hash(*header);
    row.prefixes.push_back(hash_prefix(row.last_hash.view()));
    for (const ledger::OperationLeaf& leaf : *leaves) add_prefixes(leaf, row.prefixes);
  }
  std::ranges::sort(row.prefixes);
  row.prefixes.erase(std::unique(row.prefixes.begin(), row.prefixes.end()), row.prefixes.end());
  Changes changes;
  changes.put(kIndexedBlocks, Height{~row.first.value}, row);
  services.store.commit_later(std::move(changes));
  return true;
}

IndexAnswer ask_index(const Services& services, Height height, BytesView id) {
  const auto rows = services.store.scan(kIndexedBlocks, Height{~height.value - 1}, 1);
  if (!rows) return {.down_to = height};
  if (rows->empty()) return {};
  const IndexedBlocks& row = rows->front().value;
  if (row.last < height) return {.down_to = row.last.next()};
  // The local store can outlive the chain's store.
  const auto header = services.chain.header(row.last);
  const bool is_usable = row.is_whole && header && ledger::header_hash(*header) == row.last_hash;
  return {row.first, !is_usable || std::ranges::binary_search(row.prefixes, hash_prefix(id))};
}

HashIndex::HashIndex(const Services& services)
    : services_(services),
      task_(services.reconciler,
            {.name = "explorer_index", .has_low_priority = true, .in_upgrade_mode = true},
            [this] { return extend(); }) {}

void HashIndex::begin() {
  if (!was_searched_.exchange(true)) task_.wake();
}

Result<Next> HashIndex::extend() const {
  if (!was_searched_ && !is_authority(services_)) {
    TRY(const auto rows, services_.store.keys(kIndexedBlocks, std::nullopt, 1));
    if (rows.empty()) return Next::done();
  }
  TRY(const bool has_added, index_next_blocks(services_, kBlocksOfRow));
  return Next::within(has_added ? 0 : kIndexPauseMs);
}

}  // namespace baolian::node::explorer
