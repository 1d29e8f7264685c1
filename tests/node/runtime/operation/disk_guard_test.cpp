#include "node/runtime/monitoring/disk_guard.h"

#include "ledger/fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using Level = DiskGuard::Level;
constexpr std::uint64_t kMib = 1ULL << 20;

TEST_CASE("disk: warned first, then refused, and accepted again with a margin", "[operation]") {
  const DiskGuard::Limits limits{4096 * kMib, 512 * kMib};
  const auto next = [&](Level now, std::uint64_t free_mib) {
    return DiskGuard::next_level(now, free_mib * kMib, limits);
  };
  CHECK(next(Level::enough, 4096) == Level::enough);
  CHECK(next(Level::enough, 4095) == Level::low);
  CHECK(next(Level::low, 512) == Level::low);
  CHECK(next(Level::low, 511) == Level::full);
  CHECK(next(Level::full, 575) == Level::full);
  CHECK(next(Level::full, 576) == Level::low);
  CHECK(next(Level::full, 5000) == Level::enough);
}

TEST_CASE("disk: file entries run out before the bytes", "[operation]") {
  DiskSpace space{2900 * kMib, 3000 * kMib, 120, 2500};
  CHECK(space.room_bytes() == 120 * 16 * 1024);
  CHECK(space.words() == "2900 MiB and 120 file entries");
  const DiskGuard::State state{Level::full, "/data", space, {4096 * kMib, 512 * kMib}};
  CHECK_THAT(*DiskGuard::warning(state),
             Catch::Contains("/data has 2900 MiB and 120 file entries left: the node refuses"));
  space.free_files = 1'000'000;
  CHECK(space.room_bytes() == 2900 * kMib);
  CHECK(space.words() == "2900 MiB");
  space.free_files = space.size_files = 0;  // btrfs has no limit
  CHECK(space.room_bytes() == 2900 * kMib);
  CHECK(room_words(512 * kMib) == "512 MiB and 32768 file entries");
}

TEST_CASE("disk: a reserve of 0 refuses nothing", "[operation]") {
  CHECK(DiskGuard::next_level(Level::enough, 0, {}) == Level::enough);
}

TEST_CASE("disk: new work is refused with what to do", "[operation]") {
  const ledger::test::TemporaryDirectory directory;
  DiskGuard roomy(directory.path(), {0, 0});
  roomy.look();
  CHECK(roomy.accept_work().has_value());
  CHECK(roomy.state().space.free_bytes > 0);
  CHECK(roomy.state().space.size_bytes >= roomy.state().space.free_bytes);
  CHECK_FALSE(DiskGuard::warning(roomy.state()));

  const std::uint64_t more = roomy.state().space.size_bytes + 1;
  DiskGuard full(directory.path(), {more, more});
  CHECK(full.accept_work().has_value());  // nothing is known yet
  full.look();
  const auto refused = full.accept_work();
  REQUIRE_FALSE(refused.has_value());
  CHECK(refused.error().code == Errc::disk_full);
  const auto warning = DiskGuard::warning(full.state());
  REQUIRE(warning);
  CHECK_THAT(*warning, Catch::Contains(directory.path()) && Catch::Contains("free some space"));
}

}  // namespace
}  // namespace baolian::node
