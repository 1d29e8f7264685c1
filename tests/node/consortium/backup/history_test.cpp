/// A node that began with a snapshot gets the blocks below it from other nodes, and then has the
/// same index as they.
#include <algorithm>
#include <chrono>

#include "contracts/execute.h"
#include "ledger/chain/archive_write.h"
#include "ledger/chain/chain_state.h"
#include "ledger/chain/snapshot_installer.h"
#include "ledger/files/snapshot_files.h"
#include "node/consortium/maintenance/block_backfill.h"
#include "node/consortium/maintenance/reindex.h"
#include "node/hospital_node.h"
#include "node/verify_fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;
using ledger::Family;
using test::ChainMaker;
using test::verify_world;

constexpr std::uint64_t kBase = 60;
constexpr std::uint64_t kNewest = 90;
constexpr std::uint64_t kSpan = 25;

std::unique_ptr<ledger::Chain> open_chain(const std::shared_ptr<ledger::MemoryDisk>& disk) {
  const auto& genesis = verify_world().genesis;
  auto chain = ledger::Chain::open(ledger::make_memory_store(disk), genesis,
                                   contracts::genesis_writes(genesis));
  REQUIRE(chain.has_value());
  return *std::move(chain);
}

/// The same chain twice: of a node that was there from the start, and of one that joined.
struct Nodes {
  test::TemporaryDirectory directory;
  std::shared_ptr<ledger::MemoryDisk> whole = std::make_shared<ledger::MemoryDisk>();
  std::shared_ptr<ledger::MemoryDisk> joined = std::make_shared<ledger::MemoryDisk>();

  Nodes() {
    ChainMaker(ledger::make_memory_store(whole)).grow_to(kBase);
    install_snapshot();
    for (const auto& disk : {whole, joined}) {
      ChainMaker(ledger::make_memory_store(disk)).grow_to(kNewest);
    }
    REQUIRE(open_chain(joined)->base() == Height{kBase});
    REQUIRE(open_chain(joined)->header(Height{kNewest}) ==
            open_chain(whole)->header(Height{kNewest}));
  }

  std::shared_ptr<const ledger::Archive> archive(const std::string& name) const {
    return std::make_shared<const ledger::Archive>((directory.path / name).string(),
                                                   verify_world().chain_id, kSpan);
  }

  /// What of the store must be equal: all but certificates, which differ between nodes.
  static std::vector<ledger::KeyValue> rows(const std::shared_ptr<ledger::MemoryDisk>& disk) {
    const auto store = ledger::make_memory_store(disk);
    std::vector<ledger::KeyValue> out;
    for (const Family family : {Family::blocks, Family::index, Family::meta}) {
      for (auto& row : store->scan(family, {}, {}, SIZE_MAX)) {
        const bool differs = family == Family::blocks && row.key.front() == 'c';
        if (!differs && !test::is_tree_page(family, row)) out.push_back(std::move(row));
      }
    }
    return out;
  }

 private:
  void install_snapshot() {
    const auto chain = open_chain(whole);
    ledger::StateSnapshot cut = chain->cut();
    const std::string making = (directory.path / "making").string();
    auto ends = ledger::write_chunks(cut, making, [] { return false; });
    REQUIRE(ends.has_value());
    const auto file = ledger::SnapshotFile::complete(
        making, (directory.path / "snapshot").string(),
        {.version = {}, .head = chain->snapshot_head(cut).value(), .ends = *std::move(ends)});
    REQUIRE(file.has_value());
    auto installer = ledger::SnapshotInstaller::open(ledger::make_memory_store(joined),
                                                     verify_world().genesis, (*file)->head());
    REQUIRE(installer.has_value());
    for (std::uint16_t i = 0; i < ledger::kChunkCount; ++i) {
      REQUIRE(installer->add(i, (*file)->read(i, 0, ledger::kChunkBytesMax).value()).has_value());
    }
    installer->finish(contracts::genesis_writes(verify_world().genesis));
  }
};

bool is_equal(const std::vector<ledger::KeyValue>& a, const std::vector<ledger::KeyValue>& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const auto& x, const auto& y) {
    return x.key == y.key && x.value == y.value;
  });
}

InstitutionId number(std::uint8_t n) { return InstitutionId::from(Bytes(32, n)); }

/// Exchanges between nodes without a network: 1 joined, the others have everything.
class Exchanges {
 public:
  using Change = std::function<void(HistoryPart&)>;

  /// `change`: what node 2 does to each part that it sends.
  Exchanges(const Nodes& nodes, Change change) : change_(std::move(change)) {
    joined_ = open_chain(nodes.joined);
    whole_ = open_chain(nodes.whole);
    archive = nodes.archive("archive");
    add(1, *joined_, archive);
    add(2, *whole_, nodes.archive("two"));
    add(3, *whole_, nodes.archive("three"));
    reconciler_.enter(StartPhase::current);
    reconciler_.start();
  }
  ~Exchanges() { reconciler_.stop(); }

  bool wait_complete() {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!exchanges_.at(number(1))->is_complete()) {
      if (std::chrono::steady_clock::now() > end) return false;
      std::this_thread::yield();
    }
    return true;
  }
  std::size_t changed() const { return changed_; }

  std::shared_ptr<const ledger::Archive> archive;

 private:
  void add(std::uint8_t id, const ledger::Chain& chain,
           std::shared_ptr<const ledger::Archive> of_node) {
    BlockBackfill::Config config;
    config.answer_ms = 5'000;
    config.pause_ms = 100;
    config.free_bytes_min = 0;
    config.verifier = &crypto::toy_verifier();
    const InstitutionId self = number(id);
    const auto send = [this, self](const InstitutionId& to, Bytes message) {
      if (self == number(2) && message.front() == kHistoryPart && change_) {
        auto part = *decode<HistoryPart>(message);
        change_(part);
        message = encode(part);
        ++changed_;
      }
      peers_.at(to)->on_message(self, std::move(message));
    };
    const auto connected = [] { return std::set<InstitutionId>{number(2), number(3)}; };
    auto& peers = peers_[self];
    peers = std::make_unique<Peers>(node_.services(), reconciler_, Peers::Ports{send, connected});
    peers->on_certified({});
    exchanges_[self] = std::make_unique<BlockBackfill>(
        config, BlockBackfill::Ports{chain, std::move(of_node), send, reconciler_, *peers});
  }

  Change change_;
  std::atomic<std::size_t> changed_{0};
  std::unique_ptr<ledger::Chain> joined_;
  std::unique_ptr<ledger::Chain> whole_;
  test::HospitalNode node_;  ///< only because Peers takes Services
  Reconciler reconciler_{wall_clock};
  std::map<InstitutionId, std::unique_ptr<Peers>> peers_;
  std::map<InstitutionId, std::unique_ptr<BlockBackfill>> exchanges_;
};

TEST_CASE("history: older blocks arrive, and after a reindex the node has what the others have",
          "[history]") {
  const Nodes nodes;
  {
    Exchanges exchanges(nodes, {});
    REQUIRE(exchanges.wait_complete());
    const auto spans = exchanges.archive->spans().value();
    CHECK(spans == std::vector<ledger::HeightSpan>{{{1}, {25}}, {{26}, {50}}, {{51}, {60}}});
  }
  // The others' files are the same.
  const auto whole = open_chain(nodes.whole);
  const auto theirs = nodes.archive("theirs");
  const auto ours = nodes.archive("archive");
  CHECK(
      ledger::write_archive(*whole, *theirs, {{1}, {25}}).value() ==
      ledger::ArchiveFile::open(ours->path_of({{1}, {25}}, ledger::kArchiveBlocksEnding))->hash());

  const auto store = ledger::make_memory_store(nodes.joined);
  const auto done = reindex(*store, ledger::make_memory_store(), verify_world().genesis,
                            crypto::toy_verifier(), {}, ours.get());
  INFO((done ? "" : done.error().context));
  REQUIRE(done.has_value());

  // A node that was there from the start and has pruned the same blocks.
  {
    const auto pruned = open_chain(nodes.whole);
    pruned->prune(Height{kBase});
  }
  CHECK(is_equal(Nodes::rows(nodes.joined), Nodes::rows(nodes.whole)));
  const auto chain = open_chain(nodes.joined);
  CHECK(chain->base() == Height{0});
  chain->use_archive(ours);
  CHECK(chain->read_block(Height{7}).has_value());
  CHECK(chain->prove_history(Height{0}, Height{kNewest}).has_value());
  CHECK(test::audit(*store).report.damage_count() == 0);
}

TEST_CASE("history: a node that sends other blocks is not believed", "[history]") {
  const Nodes nodes;
  const auto lie = GENERATE(0, 1, 2);
  CAPTURE(lie);
  Exchanges exchanges(nodes, [lie](HistoryPart& part) {
    Bytes& bytes = part.next.empty() ? part.bytes : part.next.back();
    if (bytes.empty()) return;
    if (lie == 0) bytes.back() ^= 1;  // a receipt
    if (lie == 1) part = HistoryPart{{}, part.height, part.offset, 0, {}, {}};
    if (lie == 2 && !part.next.empty()) part.next.pop_back(), part.next.push_back(part.bytes);
  });
  REQUIRE(exchanges.wait_complete());
  CHECK(exchanges.changed() > 0);
  const auto store = ledger::make_memory_store(nodes.joined);
  CHECK(reindex(*store, ledger::make_memory_store(), verify_world().genesis, crypto::toy_verifier(),
                {}, exchanges.archive.get())
            .has_value());
}

TEST_CASE("history: a reindex without all older blocks names the missing file and changes nothing",
          "[history]") {
  const Nodes nodes;
  const auto before = Nodes::rows(nodes.joined);
  const auto archive = nodes.archive("some");
  const auto whole = open_chain(nodes.whole);
  REQUIRE(ledger::write_archive(*whole, *archive, {{1}, {25}}).has_value());
  const auto store = ledger::make_memory_store(nodes.joined);
  const auto run = [&] {
    return reindex(*store, ledger::make_memory_store(), verify_world().genesis,
                   crypto::toy_verifier(), {}, archive.get());
  };
  const auto refused = run();
  REQUIRE_FALSE(refused.has_value());
  CHECK(refused.error().code == Errc::pruned);
  CHECK(refused.error().context.find(ledger::archive_name({{26}, {50}})) != std::string::npos);
  CHECK(is_equal(before, Nodes::rows(nodes.joined)));
  // Files of other spans do as well.
  REQUIRE(ledger::write_archive(*whole, *archive, {{26}, {70}}).has_value());
  CHECK(run().has_value());
  CHECK(open_chain(nodes.joined)->base() == Height{0});
}

}  // namespace
}  // namespace baolian::node
