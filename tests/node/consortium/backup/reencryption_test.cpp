/// The replacement of a storage key.
#include "node/runtime/store/reencryption.h"

#include <filesystem>
#include <thread>

#include "core/clock.h"
#include "core/file.h"
#include "crypto/hash.h"
#include "crypto/signing.h"
#include "ledger/fixture.h"
#include "support/catch.h"
#include "vault/record_store.h"
#include "vault/sealed_directory.h"

namespace baolian::node {
namespace {

using vault::StorageKeys;

constexpr Table<Height, std::string> kUnlistedTable{169, "unlisted", TableClass::transient};

struct ReplacedKey {
  ledger::test::TemporaryDirectory directory;
  std::string data = directory.path();
  crypto::Secret seed = crypto::new_seed();
  StorageKeys first{seed};
  StorageKeys both = first.replaced(TimeMs{5}).value();
  StorageKeys second = both.without_old();

  std::unique_ptr<LocalStore> store(const StorageKeys& keys) const {
    return LocalStore::open(data + "/local", keys).value();
  }
  vault::SealedDirectory folder(const StorageKeys& keys) const {
    return vault::SealedDirectory::open(data + "/unlisted", "unlisted", keys).value();
  }
  void reencrypt(const LocalStore& local) const {
    Reconciler reconciler(wall_clock);
    Reencryption work(reconciler, both, local, data, {});
    reconciler.run_due();
    const std::string said = work.warning({}).value();
    if (said.find("Remove it") == said.npos) FAIL(said);
  }
  bool disk_has(BytesView bytes) const {
    for (const auto& file : std::filesystem::directory_iterator(data + "/local")) {
      const auto content = files::read_file(file.path().string());
      if (content && as_text(*content).find(as_text(bytes)) != std::string::npos) return true;
    }
    return false;
  }
};

TEST_CASE("storage key: hashes stay, and the keystore forgets the old key", "[node][storage]") {
  const ReplacedKey node;
  const crypto::Keystore during = node.both.stored_in({}).value();
  CHECK(during.find("kek/1") == nullptr);
  CHECK(StorageKeys::load(during)->id() == node.both.id());
  const crypto::Keystore after = node.second.stored_in(during).value();
  for (const auto& entry : after.entries()) {
    CHECK_FALSE(crypto::equal_constant_time(entry.secret.view(), node.seed.view()));
  }
  const StorageKeys loaded = StorageKeys::load(after).value();
  CHECK(loaded.since() == TimeMs{5});
  for (const auto& [which, text] : {std::pair{vault::HashKey::salts, "salts"},
                                    {vault::HashKey::stays_of_persons, "stays of persons"},
                                    {vault::HashKey::authorization_codes, "authorization codes"},
                                    {vault::HashKey::agreed_lists, "agreed lists"}}) {
    CHECK(loaded.hash_key(which) == crypto::hmac(node.seed.view(), {as_bytes(text)}));
  }
}

TEST_CASE("storage key: two keys can have one number", "[node][storage]") {
  const ReplacedKey node;
  const StorageKeys other = node.first.replaced({}).value();
  const Bytes row = other.encrypt(StorageKeys::Form::row, {}, as_bytes("text"));
  CHECK_FALSE(decrypt_row(node.second, {}, row).has_value());
  const auto next = node.second.with_keys_of(other).reencrypt(StorageKeys::Form::row, {}, row);
  CHECK(decrypt_row(node.second, {}, next.value().value()).has_value());
}

TEST_CASE("storage key: no file keeps an old version of a row", "[node][storage]") {
  const ReplacedKey node;
  std::vector<Bytes> old;
  for (const std::size_t size : {10U, 5000U, 20U, 3000U}) {  // large values lie in blob files
    const auto store = node.store(node.first);
    for (const Height key : {Height{0}, Height{1}, Height{size}}) {
      store->put(kUnlistedTable, key, std::string(size, 'x'));
      old.push_back(store->rows().read(row_key(kUnlistedTable, key)).value().value());
    }
    store->erase(kUnlistedTable, Height{0});
  }
  REQUIRE(node.disk_has(old.back()));
  {
    const auto store = node.store(node.both);
    node.reencrypt(*store);
    for (const Bytes& value : old) CHECK_FALSE(node.disk_has(value));
  }
  CHECK(node.store(node.second)->scan(kUnlistedTable, {}, 99).value().size() == 5);
  CHECK(LocalStore::open(node.data + "/local", node.first).error().code == Errc::cannot_open);
}

TEST_CASE("storage key: files get the new key, and damaged ones are counted", "[node][storage]") {
  const ReplacedKey node;
  const auto records = [&](const StorageKeys& keys) {
    return vault::RecordStore::open(node.data + "/vault", keys).value();
  };
  const auto bill = vault::seal_record({RecordId::from(Bytes(32, 1)), 1}, as_bytes("bill")).value();
  REQUIRE(records(node.first).put(bill).has_value());
  REQUIRE(node.folder(node.first).put("whole", as_bytes("text")).has_value());
  REQUIRE(files::create_file(node.data + "/unlisted/cut.sealed", as_bytes("x")).has_value());
  node.reencrypt(*node.store(node.both));
  CHECK(ReencryptionState::read(node.data).unreadable == 1);
  CHECK(records(node.second).check(bill.record, bill.commitment).has_value());
  CHECK_FALSE(records(node.first).check(bill.record, bill.commitment).has_value());
  CHECK(node.folder(node.second).get("whole").has_value());
  CHECK_FALSE(node.folder(node.first).get("whole").has_value());
}

TEST_CASE("storage key: what is erased meanwhile does not come back", "[node][storage]") {
  constexpr std::uint64_t kCount = 3000;
  const ReplacedKey node;
  Changes rows;
  for (std::uint64_t i = 0; i < kCount; ++i) rows.put(kUnlistedTable, Height{i}, "old");
  node.store(node.first)->commit(std::move(rows));
  const auto store = node.store(node.both);
  std::jthread eraser([&] {
    for (std::uint64_t i = 0; i < kCount; i += 2) {
      Changes one;
      one.erase(kUnlistedTable, Height{i * 127 % kCount});
      store->commit_later(std::move(one));
    }
  });
  node.reencrypt(*store);
  eraser.join();
  const auto left = store->rows().scan({Bytes{kUnlistedTable.number}, {}, {}}, kCount).value();
  CHECK(left.size() == kCount / 2);
  CHECK(std::ranges::all_of(left, [&](const auto& row) {
    return decrypt_row(node.second, row.key, row.value).has_value();
  }));
}

TEST_CASE("storage key: the node asks for a new one after a year", "[node][storage]") {
  constexpr std::uint64_t kYear = std::uint64_t{365} * 86'400'000;
  const ReplacedKey node;
  const auto store = node.store(node.first);
  Reconciler reconciler(wall_clock);
  CHECK(Reencryption(reconciler, node.first, *store, node.data, {})
            .warning(TimeMs{kYear})
            .has_value());
  Reencryption newer(reconciler, node.second, *store, node.data, {});
  CHECK_FALSE(newer.warning(TimeMs{kYear + 4}).has_value());
  CHECK(newer.warning(TimeMs{kYear + 5}).has_value());
}

}  // namespace
}  // namespace baolian::node
