#include "crypto/hash_batch.h"

#include <future>
#include <string>
#include <vector>

#include "crypto/hash.h"
#include "support/catch.h"

namespace baolian::crypto {
namespace {

/// Hashes `count` messages. Their lengths begin at `length` and vary by less than `spread`.
bool batch_equals_sha256(std::size_t count, std::size_t length, std::size_t spread = 1) {
  Bytes bytes;
  while (bytes.size() < count + length + spread)
    append(bytes, digest(as_bytes(std::to_string(bytes.size()))).view());
  std::vector<Hash> expected;
  std::vector<Hash> direct(count);
  std::vector<Hash> copied(count);
  std::vector<HashJob> jobs;
  HashBatch batch;
  for (std::size_t i = 0; i < count; ++i) {
    const BytesView message = BytesView(bytes).subspan(i, length + i * 7919 % spread);
    expected.push_back(digest(message));
    jobs.push_back({message, &direct[i]});
    batch.add({message.first(length / 2), message.subspan(length / 2)}, copied[i]);
  }
  digest_many(jobs);
  batch.finish();
  return direct == expected && copied == expected;
}

TEST_CASE("many hashes equal single ones around the borders of blocks and lanes") {
  for (const std::size_t count : {0U, 1U, 3U, 4U, 5U, 7U, 8U, 9U, 15U, 16U, 17U, 31U, 32U, 33U}) {
    for (std::size_t length = 0; length <= 260; ++length) {
      CAPTURE(count, length);
      REQUIRE(batch_equals_sha256(count, length));
    }
  }
}

TEST_CASE("many hashes equal single ones for mixed and long messages") {
  for (std::size_t spread = 2; spread <= 260; ++spread) REQUIRE(batch_equals_sha256(40, 0, spread));
  CHECK(batch_equals_sha256(140, 65400, 140));
  CHECK(batch_equals_sha256(40, 0, 100000));
}

TEST_CASE("many short messages overtake a long one") {
  const Bytes bytes(60000, 7);
  std::vector<Hash> hashes(2000);
  std::vector<HashJob> jobs;
  jobs.reserve(hashes.size());
  for (std::size_t i = 0; i < hashes.size(); ++i) {
    jobs.push_back({BytesView(bytes).first(i % 700 == 0 ? bytes.size() : i % 130), &hashes[i]});
  }
  digest_many(jobs);
  for (const HashJob& job : jobs) REQUIRE(*job.out == digest(job.message));
}

TEST_CASE("two threads hash many messages at the same time") {
  const auto hash = [] { return batch_equals_sha256(10000, 0, 300); };
  auto other = std::async(std::launch::async, hash);
  CHECK(hash());
  CHECK(other.get());
}

}  // namespace
}  // namespace baolian::crypto
