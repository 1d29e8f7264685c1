#include "node/runtime/mesh/institution_requests.h"

#include <atomic>
#include <stdexcept>
#include <string>

#include "support/catch.h"

namespace baolian::node {
namespace {

InstitutionId asker(std::uint8_t n) {
  InstitutionId out;
  out.bytes[0] = n;
  return out;
}

TEST_CASE("institutions are served in turn, each up to its share", "[requests]") {
  FairQueue<InstitutionId, int> queue;
  constexpr std::size_t kMiB = 1024 * 1024;
  int taken = 0;
  while (queue.push(asker(1), kMiB, taken)) ++taken;
  CHECK(taken == 16);
  CHECK(queue.push(asker(2), kMiB, 100));
  CHECK(queue.push(asker(2), 1, 101));
  CHECK(queue.push(asker(3), kMiB, 200));
  std::vector<int> order;
  while (auto next = queue.take()) order.push_back(next->second);
  REQUIRE(order.size() == 19);
  CHECK(std::vector<int>(order.begin(), order.begin() + 6) ==
        std::vector<int>{0, 100, 200, 1, 101, 2});
  CHECK(queue.empty());
  CHECK(queue.push(asker(1), 16 * kMiB, 0));
  CHECK_FALSE(queue.push(asker(4), 16 * kMiB + 1, 0));
  int small = 0;  // small items are not free
  while (queue.push(asker(5), 1, small)) ++small;
  CHECK(small == 16 * 1024);
}

/// Counts answers and can hold the threads.
struct CountedAnswers {
  std::mutex mutex;
  std::condition_variable changed;
  std::vector<std::string> answered;
  bool is_held = false;
  InstitutionRequests requests{[this](const InstitutionId&, BytesView message, bool is_last) {
    return answer(message, is_last);
  }};

  std::optional<Height> answer(BytesView message, bool is_last) {
    std::unique_lock lock(mutex);
    const std::string text(as_text(message));
    if (text == "broken") throw std::runtime_error("no UTF-8");
    if (text == "early" && !is_last && answered.empty()) return Height{7};
    changed.wait(lock, [&] { return !is_held || text != "slow"; });
    answered.push_back(text);
    changed.notify_all();
    return std::nullopt;
  }
  bool wait_for(std::size_t count) {
    std::unique_lock lock(mutex);
    return changed.wait_for(lock, std::chrono::seconds(20),
                            [&] { return answered.size() >= count; });
  }
  void release() {
    const std::lock_guard lock(mutex);
    is_held = false;
    changed.notify_all();
  }
};

TEST_CASE("one institution cannot occupy all threads", "[requests]") {
  CountedAnswers desk;
  desk.is_held = true;
  for (int i = 0; i < 100; ++i) desk.requests.add(asker(1), to_bytes("slow"));
  desk.requests.start(4);
  desk.requests.add(asker(2), to_bytes("quick"));
  REQUIRE(desk.wait_for(1));
  CHECK(desk.answered == std::vector<std::string>{"quick"});
  desk.release();
  CHECK(desk.wait_for(101));
}

TEST_CASE("a request whose answer throws is dropped", "[requests]") {
  CountedAnswers desk;
  desk.requests.add(asker(1), to_bytes("broken"));
  desk.requests.add(asker(1), to_bytes("next"));
  desk.requests.start(1);
  REQUIRE(desk.wait_for(1));
  CHECK(desk.answered == std::vector<std::string>{"next"});
}

TEST_CASE("a request for a later height waits without a thread", "[requests]") {
  CountedAnswers desk;
  desk.requests.start(1);
  desk.requests.add(asker(1), to_bytes("early"));
  desk.requests.add(asker(1), to_bytes("other"));
  REQUIRE(desk.wait_for(1));
  CHECK(desk.answered.front() == "other");
  desk.requests.on_certified(Height{6});
  desk.requests.on_certified(Height{7});
  REQUIRE(desk.wait_for(2));
  CHECK(desk.answered.back() == "early");
}

}  // namespace
}  // namespace baolian::node
