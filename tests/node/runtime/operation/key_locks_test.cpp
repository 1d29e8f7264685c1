#include "node/runtime/scheduling/key_locks.h"

#include "support/catch.h"

namespace baolian::node {
namespace {

TEST_CASE("key locks: a call takes all its keys or none", "[locks]") {
  KeyLocks<int> locks;
  const auto held = locks.lock({1});
  CHECK(locks.lock({1, 2}, std::chrono::milliseconds(1), "held").error().code == Errc::busy);
  CHECK(locks.lock({2}, {}, "held").has_value());
}

TEST_CASE("key locks: who must not wait is called once, when the key is free", "[locks]") {
  KeyLocks<int> locks;
  int calls = 0;
  {
    const auto held = locks.lock({1});
    CHECK_FALSE(locks.try_lock(1, [&] { calls += locks.try_lock(1, {}) ? 1 : 100; }));
    CHECK(locks.try_lock(2, {}).has_value());
    CHECK(calls == 0);
  }
  CHECK(calls == 1);
}

}  // namespace
}  // namespace baolian::node
