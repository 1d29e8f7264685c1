#include "replica/snapshot_manager.h"

#include <atomic>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <thread>

#include "ledger/fixture.h"
#include "ledger/storage/memory_store.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;

/// A directory that says which store it is.
void put(const std::string& directory, const std::string& name, const std::string& content) {
  fs::create_directories(directory + "/" + name);
  std::ofstream(directory + "/" + name + "/CONTENT") << content;
}

std::string content_of(const std::string& directory, const std::string& name) {
  std::string out;
  std::ifstream(directory + "/" + name + "/CONTENT") >> out;
  return out;
}

/// A keeper that makes a snapshot of every height, over a chain with one block.
struct Making {
  ledger::test::TemporaryDirectory data;
  std::unique_ptr<ledger::Chain> chain =
      ledger::Chain::open(ledger::make_memory_store(std::make_shared<ledger::MemoryDisk>()),
                          ledger::test::make_genesis(), ledger::test::genesis_writes())
          .value();
  std::atomic<int> failures{0};

  Making() {
    ledger::test::append_entries(*chain, ledger::test::log_of(ledger::LogKind::reads_of_record, 1),
                                 {chain->genesis().created.value});
  }
  std::unique_ptr<SnapshotManager> open() {
    SnapshotManager::Answers answers;
    answers.not_made = [this](const Error&) { ++failures; };
    return SnapshotManager::open({.directory = data.path(), .heights = 1}, *chain,
                                 std::move(answers))
        .value();
  }
  /// False if it is not there after a minute.
  bool appears(const std::string& name) const {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    while (!fs::exists(data.path() + "/" + name)) {
      if (std::chrono::steady_clock::now() > deadline) return false;
      std::this_thread::yield();
    }
    return true;
  }
};

}  // namespace

TEST_CASE("J2: the joined store is taken after a crash at any point of the switch", "[snapshot]") {
  // Before it, between its two renames, after both, and with what an earlier switch left.
  const std::vector<std::vector<std::pair<std::string, std::string>>> moments = {
      {{"store", "before"}, {"store.joined", "new"}},
      {{"store.old", "before"}, {"store.joined", "new"}},
      {{"store", "new"}, {"store.old", "before"}},
      {{"store", "before"}, {"store.old", "older"}, {"store.joined", "new"}},
      {{"store.joined", "new"}},
  };
  for (const auto& directories : moments) {
    const ledger::test::TemporaryDirectory data;
    for (const auto& [name, content] : directories) put(data.path(), name, content);
    for (int start = 0; start < 2; ++start) {
      REQUIRE(take_joined_store(data.path()).has_value());
      CHECK(content_of(data.path(), "store") == "new");
      CHECK_FALSE(fs::exists(data.path() + "/store.joined"));
      CHECK_FALSE(fs::exists(data.path() + "/store.old"));
    }
  }
}

TEST_CASE("J2: a store that is still being made is not taken", "[snapshot]") {
  const ledger::test::TemporaryDirectory data;
  put(data.path(), "store", "before");
  put(data.path(), "store.joining", "half");
  REQUIRE(take_joined_store(data.path()).has_value());
  CHECK(content_of(data.path(), "store") == "before");
  CHECK(content_of(data.path(), "store.joining") == "half");
}

TEST_CASE("J2: a stop gives up the snapshot that is being made, and the next start removes it",
          "[snapshot]") {
  Making node;
  auto keeper = node.open();
  keeper->after_block();  // the block has no certificate yet: making cannot end
  REQUIRE(node.appears("snapshots/making"));
  keeper->stop();
  CHECK(node.failures == 0);
  CHECK_FALSE(keeper->held(Height{}).has_value());

  keeper = node.open();
  CHECK_FALSE(fs::exists(node.data.path() + "/snapshots/making"));
  node.chain->put_certificate(ledger::test::certificate_of(*node.chain->header(Height{1})));
  keeper->after_block();
  REQUIRE(node.appears("snapshots/1"));
  keeper->stop();
  CHECK(keeper->held(Height{}).has_value());
  CHECK(node.failures == 0);
}

}  // namespace baolian::node
