#include "node/records/access/storage_shares.h"

#include "support/catch.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kGiB = std::uint64_t{1} << 30;

TEST_CASE("one institution's records take a quarter of the free disk space in a day") {
  InstitutionId greedy;
  InstitutionId other;
  other.bytes[0] = 1;
  StorageShares shares;
  std::uint64_t free_bytes = 40 * kGiB;
  std::uint64_t brought = 0;
  while (shares.has_room(greedy, brought / kGiB, free_bytes) && brought < 40 * kGiB) {
    shares.add(greedy, kGiB);
    brought += kGiB;
    free_bytes -= kGiB;
  }
  CHECK(brought == 10 * kGiB);
  CHECK(shares.has_room(other, 10, free_bytes));
  CHECK_FALSE(shares.has_room(greedy, StorageShares::kDayMs - 1, free_bytes));
  CHECK(shares.has_room(greedy, StorageShares::kDayMs, free_bytes));
}

TEST_CASE("on a small disk the largest record still finds room") {
  StorageShares shares;
  CHECK(shares.has_room({}, 0, 0));
  shares.add({}, StorageShares::kBytesMin - 1);
  CHECK(shares.has_room({}, 1, 0));
  shares.add({}, 1);
  CHECK_FALSE(shares.has_room({}, 2, 0));
}

}  // namespace
}  // namespace baolian::node
