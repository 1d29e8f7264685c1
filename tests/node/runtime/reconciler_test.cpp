#include <sys/resource.h>

#include <array>

#include "core/clock.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/scheduling/progress.h"
#include "node/runtime/scheduling/thread_pool.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using Attempted = std::vector<std::uint32_t>;

/// The state owes work for the keys 1 to `owed`. A scan finds one on each page.
struct OwedWork {
  TimeMs now{1'000'000};
  std::uint32_t owed = 1;
  std::function<Result<Next>()> result = Next::done;
  Attempted attempted;
  Reconciler reconciler{[this] { return now; }};
  Controller<std::uint32_t> controller{
      reconciler,
      {.name = "test"},
      [this](const std::optional<std::uint32_t>& after) {
        const std::uint32_t key = after.value_or(0) + 1;
        return key > owed ? KeyPage<std::uint32_t>() : KeyPage<std::uint32_t>{{key}, key};
      },
      [this](std::uint32_t key) {
        attempted.push_back(key);
        return result();
      }};

  Attempted after(std::uint64_t ms) {
    now = now + ms;
    reconciler.run_due();
    return std::exchange(attempted, {});
  }
  ControllerStatus status() const { return reconciler.status().front(); }
};

TEST_CASE("a controller finds its work without an event", "[reconciler]") {
  OwedWork work;
  work.owed = 3;
  CHECK(work.after(0) == Attempted{1, 2, 3});
  CHECK(work.after(100'000).empty());
  work.reconciler.rescan_all();
  CHECK(work.after(0) == Attempted{1, 2, 3});
  for (const std::uint32_t key : {8U, 7U, 8U}) work.controller.enqueue(key);
  work.controller.enqueue_at(9, TimeMs{});
  CHECK(work.after(0) == Attempted{9, 8, 7});
}

TEST_CASE("in upgrade mode only marked controllers run, and no key is lost", "[reconciler]") {
  OwedWork work;
  int rounds = 0;
  const Task marked(work.reconciler, {.name = "votes", .in_upgrade_mode = true}, [&] {
    ++rounds;
    return Next::done();
  });
  work.reconciler.set_upgrade_mode(true);
  work.controller.enqueue(7);
  CHECK(work.after(100'000).empty());
  CHECK(rounds == 1);
  CHECK(work.controller.is_paused());
  CHECK(work.status().waiting == 0);
  CHECK(work.status().waits_for == "a newer protocol version");
  work.reconciler.set_upgrade_mode(false);
  CHECK_FALSE(work.controller.is_paused());
  CHECK(work.after(0) == Attempted{7, 1});
}

TEST_CASE("failed work pauses longer each time, and the status shows it", "[reconciler]") {
  OwedWork work;
  const TimeMs first = work.now;
  work.result = [] { return fail(Errc::busy, "the bank is closed"); };
  CHECK(work.after(0).size() == 1);
  for (const std::uint64_t pause : {1'000U, 2'000U, 4'000U}) {
    CHECK(work.after(pause - 1).empty());
    CHECK(work.after(1).size() == 1);
  }
  CHECK(work.status().waiting == 1);
  CHECK(work.status().since == first);
  CHECK(work.status().errors == 4);
  CHECK(work.status().is_failing);
  work.result = [] { return Next::within(60'000); };
  work.now = TimeMs{5};  // a clock that was ahead delays nothing
  CHECK(work.after(0).size() == 1);
  CHECK(work.status().waiting == 0);
  CHECK_FALSE(work.status().is_failing);
  CHECK(work.status().last_error == "the bank is closed");
}

TEST_CASE("no reason for a further attempt is lost", "[reconciler]") {
  OwedWork work;
  const InstitutionId other;
  std::function<void()> wake;
  SECTION("an event") {
    wake = [&] { work.controller.enqueue(1); };
  }
  SECTION("a node that is back") {
    wake = [&] { work.reconciler.on_online(other); };
  }
  bool is_first = true;
  work.result = [&] {
    if (std::exchange(is_first, false)) wake();
    return Next::when_online(other, "away", work.now + 60'000);
  };
  CHECK(work.after(0) == Attempted{1, 1});
  CHECK(work.status().waits_for == "away");
  CHECK(work.after(3'000).empty());
  wake();
  CHECK(work.after(0) == Attempted{1});
}

TEST_CASE("a node that connects in a loop cannot spin a controller", "[reconciler]") {
  OwedWork work;
  work.result = [&] { return Next::when_online({}, "away", work.now + 60'000); };
  std::size_t attempts = 0;
  for (int i = 0; i < 100; ++i) {
    work.reconciler.on_online({});
    attempts += work.after(100).size();
  }
  CHECK(attempts == 4);
}

TEST_CASE("threads keep to phase and concurrency, and share no key", "[reconciler]") {
  const std::size_t concurrency = GENERATE(as<std::size_t>{}, kEventLoop, 3U);
  constexpr std::uint32_t kKeys = 8;
  constexpr int kRounds = 200;
  std::array<int, kKeys> rounds{};  // unguarded, so that TSan sees a shared key
  std::atomic<std::size_t> running{0};
  std::atomic<std::uint32_t> finished{0};
  std::atomic<bool> may_begin{false};
  std::atomic<bool> is_wrong{false};
  Progress progress;
  Reconciler reconciler(wall_clock);
  const Controller<std::uint32_t> controller(
      reconciler, {.name = "test", .concurrency = concurrency},
      [](const auto&) { return KeyPage<std::uint32_t>(); },
      [&](std::uint32_t key) {
        if (++running > std::max<std::size_t>(concurrency, 1) || !may_begin) is_wrong = true;
        if (++rounds.at(key) == kRounds) ++finished;
        progress.notify();
        --running;
        return rounds.at(key) < kRounds ? Next::within(key % 2) : Next::done();
      });
  reconciler.start();
  for (std::uint32_t i = 0; i < 2'000; ++i) {
    controller.enqueue(i % kKeys);
    if (i != 1'000) continue;
    may_begin = true;
    reconciler.enter(StartPhase::current);
  }
  CHECK(progress.wait_until([&] { return finished == kKeys; },
                            std::chrono::steady_clock::now() + std::chrono::seconds(30)));
  CHECK_FALSE(is_wrong);
}

TEST_CASE("a worker does not inherit a low priority", "[reconciler]") {
  int niceness = 99;
  ThreadPool pool;
  with_low_priority([&] { pool.post([&] { niceness = ::getpriority(PRIO_PROCESS, 0); }); });
  pool.close();
  CHECK(niceness == ::getpriority(PRIO_PROCESS, 0));
}

TEST_CASE("a controller that resumes gets its waiting keys in place of a scan", "[reconciler]") {
  struct Resuming {
    int scans = 0;
    int rounds = 0;
    std::vector<Hash> attempted;
    Reconciler reconciler{[] { return TimeMs{1'000}; }};
    Controller<Hash> controller{reconciler,
                                {.name = "ids", .resumes = true},
                                [this](const auto&) {
                                  ++scans;
                                  return KeyPage<Hash>();
                                },
                                [this](const Hash& key) {
                                  attempted.push_back(key);
                                  return Next::done();
                                }};
    Task task{reconciler, {.name = "round", .resumes = true}, [this] {
                ++rounds;
                return Next::done();
              }};
  };
  const bool has_scanned = GENERATE(false, true);
  const bool is_task_owed = GENERATE(false, true);
  const Hash key = Hash::from(Bytes(Hash::kSize, 7));
  Resuming first;
  if (has_scanned) first.reconciler.run_due();
  CHECK(first.controller.is_idle() == has_scanned);
  first.controller.enqueue_at(key, TimeMs{5'000});
  if (is_task_owed) first.task.wake();
  Resuming second;
  second.reconciler.resume(first.reconciler.waiting_keys());
  CHECK_FALSE(second.controller.is_idle());
  second.reconciler.run_due();
  CHECK(second.attempted == std::vector{key});
  CHECK(second.scans == (has_scanned ? 0 : 1));
  CHECK((second.rounds > 0) == (is_task_owed || !has_scanned));
  second.reconciler.rescan_all();
  second.reconciler.run_due();
  CHECK(second.scans == (has_scanned ? 1 : 2));
}

}  // namespace
}  // namespace baolian::node
