/// Observers of a large network pass blocks on, and leave a source that does not keep up.
#include "consensus/replica/block_tree.h"

#include <functional>
#include <map>

#include "consensus/network.h"
#include "support/catch.h"

namespace baolian::consensus::testing {
namespace {

/// Four validators. Replicas 4 to 15 are the first level of observers.
struct TreeNetwork {
  static constexpr ReplicaId kLeaf = 16;
  static constexpr ReplicaId kFirst = 4;   ///< source of kLeaf
  static constexpr ReplicaId kSecond = 5;  ///< its second source

  explicit TreeNetwork(std::size_t observers = 13,
                       crypto::ConsensusKind kind = crypto::ConsensusKind::pbft)
      : net(4, observers, 16, 8, kind) {
    net.tick_ms = 50;
    net.drop = [this](const Message& message, MessageKind message_kind) {
      if (loses && loses(message, message_kind)) return true;
      if (message_kind != MessageKind::reply || message.to < net.validators()) return false;
      ++replies[message.from];
      if (message.to == kLeaf) leaf_source = message.from;
      return false;
    };
    net.start_all();
    net.pass(2'000);
    make_blocks(1);
    net.pass(2'500);
    replies.clear();
  }
  void make_blocks(std::size_t count, std::uint64_t gap_ms = 250) {
    for (; count > 0; --count) {
      REQUIRE(net.propose());
      net.pass(gap_ms);
    }
  }
  bool is_level_within(std::uint64_t ms) {
    return net.pass_until([this] { return net.all_level(); }, ms);
  }

  Network net;
  std::function<bool(const Message&, MessageKind)> loses;
  std::map<ReplicaId, std::size_t> replies;  ///< to observers, by sender
  ReplicaId leaf_source = 0;
};

TEST_CASE("consensus J3: no node sends a block to more than three observers", "[tree]") {
  const auto kind = GENERATE(crypto::ConsensusKind::pbft, crypto::ConsensusKind::raft);
  const std::size_t observers = kind == crypto::ConsensusKind::pbft ? 52 : 20;
  TreeNetwork tree(observers, kind);
  tree.make_blocks(2, 1'500);  // a pause is no reason to leave the tree
  tree.make_blocks(4, 50);
  CHECK(tree.net.all_level());
  std::size_t sum = 0;
  for (const auto& [sender, count] : tree.replies) {
    CHECK(count <= 6 * kTreeWidth);
    sum += count;
  }
  CHECK(sum == 6 * observers);
}

TEST_CASE("consensus J3: in a small network only validators send blocks", "[tree]") {
  TreeNetwork tree(kFewObservers);
  tree.make_blocks(2);
  CHECK(tree.net.all_level());
  CHECK(tree.replies.rbegin()->first < 4);
}

TEST_CASE("consensus J4: the second source, the validators, and back to the first", "[tree]") {
  TreeNetwork tree;
  for (const ReplicaId source : {TreeNetwork::kFirst, TreeNetwork::kSecond}) {
    tree.make_blocks(8);
    CHECK(tree.leaf_source == source);
    tree.net.crash(source);
    tree.make_blocks(1, 50);
    CHECK_FALSE(tree.net.all_level());
    CHECK(tree.is_level_within(1'600));
  }
  // Trials of absent sources delay no block.
  for (int i = 0; i < 6; ++i) {
    tree.net.pass(1'000);
    tree.make_blocks(1, 50);
    CHECK(tree.net.all_level());
  }
  CHECK(tree.leaf_source < 4);
  tree.net.start(TreeNetwork::kFirst);
  tree.make_blocks(8);
  CHECK(tree.leaf_source == TreeNetwork::kFirst);
}

TEST_CASE("consensus J4: an observer with a waiting transaction leaves sooner", "[tree]") {
  TreeNetwork tree;
  tree.net.pass(550);  // it has just asked a validator
  tree.net.crash(TreeNetwork::kFirst);
  tree.net.admit();
  CHECK(tree.net.pass_until([&] { return tree.net.all_executed(); }, 900));
}

TEST_CASE("consensus J4: a source that sends a false block is left at once", "[tree]") {
  TreeNetwork tree;
  std::uint64_t request = 0;
  tree.loses = [&](const Message& message, MessageKind kind) {
    if (message.from != TreeNetwork::kLeaf || message.to != TreeNetwork::kFirst) return false;
    REQUIRE(kind == MessageKind::fetch);
    request = decode<Fetch>(decode<Envelope>(*message.bytes)->body)->request;
    return true;
  };
  tree.make_blocks(2, 50);
  REQUIRE_FALSE(tree.net.all_level());
  const Node& source = tree.net.node(TreeNetwork::kFirst);
  auto block = decode<SyncBlock>(*source.read_blocks({0, {}, source.height()}).blocks.at(0));
  block->certificate.signatures.resize(1);
  tree.net.inject(TreeNetwork::kFirst, TreeNetwork::kLeaf,
                  unsigned_message(tree.net.epoch(), MessageKind::reply, kObserver,
                                   encode(Reply{request, ReplyBlocks{{encode(*block)}}})));
  CHECK(tree.is_level_within(150));
  CHECK(tree.net.node(TreeNetwork::kLeaf).bans.size() == 1);
}

TEST_CASE("consensus J4: without the STATUS of a quorum an observer asks validators", "[tree]") {
  TreeNetwork tree;
  tree.loses = [](const Message& message, MessageKind kind) {
    return kind == MessageKind::status && message.from < 2 && message.to >= 4;
  };
  tree.net.pass(7'500);
  tree.replies.clear();
  tree.make_blocks(2);
  CHECK(tree.net.all_level());
  CHECK(tree.replies.rbegin()->first < 4);
}

TEST_CASE("consensus J4: a slow source is left, and rests longer each time", "[tree]") {
  EngineConfig config;
  config.epoch = test_epoch(1);
  config.observer_count = 20;
  config.observer_rank = 3;
  BlockTree tree = BlockTree::of(config, 1).value();
  Tick now{1'000};
  Height height;
  tree.on_height(0, height, now);
  for (const std::uint64_t rest_ms : {5'000U, 10'000U}) {
    REQUIRE(tree.adopt(1, now));
    tree.on_height(0, height + 100, now);
    CHECK(tree.keeps_up(height, /*is_busy=*/true, now + 1'000));
    CHECK(tree.keeps_up(++height, false, now + 1'400));
    CHECK(tree.keeps_up(++height, false, now + 1'800));
    CHECK_FALSE(tree.keeps_up(++height, false, now + 2'000));
    tree.drop_source(now + 2'000);
    now = now + 2'000 + (rest_ms - 1);
    tree.on_height(0, height, now);
    CHECK_FALSE(tree.adopt(1, now));
    now = now + 1;
  }
}

}  // namespace
}  // namespace baolian::consensus::testing
