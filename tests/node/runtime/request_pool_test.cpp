#include "node/runtime/api/request_pool.h"

#include <atomic>
#include <latch>

#include "support/catch.h"

namespace baolian::node {

TEST_CASE("tasks that block get threads up to the limit, and the others follow", "[api]") {
  constexpr int kThreads = 8;
  constexpr int kTasks = 1000;
  std::latch running(kThreads);
  std::latch released(1);
  std::latch done(kTasks);
  std::atomic<int> begun = 0;
  RequestPool pool(kThreads, GENERATE(false, true));
  for (int i = 0; i < kTasks; ++i) {
    REQUIRE(pool.add([&] {
      if (++begun <= kThreads) running.count_down();
      released.wait();
      done.count_down();
    }));
  }
  running.wait();
  CHECK(pool.waiting() == kTasks - kThreads);
  released.count_down();
  done.wait();
  pool.stop();
  CHECK(begun == kTasks);
  CHECK_FALSE(pool.add([] {}));
}

}  // namespace baolian::node
