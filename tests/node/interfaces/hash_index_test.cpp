#include "node/interfaces/explorer/hash_index.h"

#include "contracts/operation_kind.h"
#include "node/hospital_node.h"
#include "node/runtime/tables/explorer_tables.h"
#include "support/catch.h"

namespace baolian::node::explorer {

TEST_CASE("the explorer's index rules out only blocks that it has read") {
  test::HospitalNode node;  // it has no block yet
  const Services& services = node.services();
  const auto hash_at = [&](std::uint64_t height) {
    return ledger::header_hash(node.chain().header(Height{height}).value());
  };
  const auto may_have = [&](std::uint64_t height, const auto& id) {
    return ask_index(services, Height{height}, id.view()).may_have;
  };
  // Block 1 has a transaction whose operation names an id.
  const Hash named = crypto::digest(as_bytes("a product"));
  ledger::Operation operation;
  operation.kind = static_cast<std::uint16_t>(contracts::OperationKind::product_register);
  append(operation.content, named.view());
  ledger::ExecutedBlock block;
  block.height = Height{1};
  block.timestamp = node.clock();
  ledger::OperationLeaf& leaf = block.leaves.emplace_back();
  const TxHash transaction = leaf.tx_hash = ledger::tx_hash(named.view());
  leaf.operation = encode(operation);
  leaf.receipt = encode(ledger::Receipt{});
  block.ids.emplace_back();
  block.transactions = {leaf.operation};  // never read: the leaves of new blocks stay in memory
  node.chain().append(std::move(block));
  for (std::uint64_t height = 2; height <= 10; ++height) node.write(to_bytes("x"), height);

  CHECK(may_have(8, named));
  CHECK(index_next_blocks(services, 4).value());
  CHECK(index_next_blocks(services, 4).value());
  CHECK(!index_next_blocks(services, 4).value());
  for (std::uint64_t height = 0; height <= 10; ++height) {
    CAPTURE(height);
    const bool is_in_second_row = height >= 5 && height <= 8;
    CHECK(may_have(height, hash_at(height)));
    CHECK(may_have(8, hash_at(height)) == is_in_second_row);
    CHECK(may_have(height, transaction) == !is_in_second_row);
    CHECK(may_have(height, named) == !is_in_second_row);
    CHECK(ask_index(services, Height{height}, named.view()).down_to.value ==
          (height == 0 ? 0 : height - (height - 1) % 4));
  }

  auto row = services.store.scan(kIndexedBlocks, std::nullopt, 1).value().front();
  SECTION("a block was missing") { row.value.is_whole = false; }
  SECTION("the row is of another history") { row.value.last_hash = named; }
  services.store.put(kIndexedBlocks, row.key, row.value);
  CHECK(may_have(8, named));
}

}  // namespace baolian::node::explorer
