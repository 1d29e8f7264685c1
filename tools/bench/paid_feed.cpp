#include "bench/paid_feed.h"

#include <set>
#include <sstream>

namespace baolian::bench {
namespace {

constexpr auto kFeedAgainAfter = std::chrono::milliseconds(20);

/// An event's id is HEIGHT.LEAF.NUMBER.
Place place_of_event(const std::string& node, const std::string& id) {
  Place out{node, {}, 0};
  char dot = 0;
  std::istringstream(id) >> out.height.value >> dot >> out.leaf;
  return out;
}

}  // namespace

Result<void> PaidFeed::start() {
  const Result<Answer> answer = caller_.request("GET", "/v1/feed");
  if (!answer || !answer->is_ok()) return fail(Errc::rejected, "the feed: " + problem_of(answer));
  thread_ = std::jthread(std::bind_front(&PaidFeed::follow, this), answer->body.value("next", ""));
  return ok();
}

void PaidFeed::follow(const std::stop_token& stop, std::string cursor) {
  std::set<std::string> seen;  // a corrected bill is paid again
  while (!stop.stop_requested()) {
    const auto answer =
        caller_.request("GET", "/v1/feed?kinds=claim.paid&wait_ms=500&after=" + cursor);
    if (!answer || !answer->is_ok()) {
      std::this_thread::sleep_for(kFeedAgainAfter);
      continue;
    }
    cursor = answer->body.value("next", cursor);
    const std::lock_guard lock(mutex_);
    for (const nlohmann::json& event : answer->body["events"]) {
      const std::string claim = event.value("claim", "");
      if (!seen.insert(claim).second) continue;
      payments_[claim].set_value(place_of_event(holder_.node, event.value("id", "")));
    }
  }
}

std::optional<Place> PaidFeed::wait(const std::string& claim, std::chrono::microseconds patience) {
  std::unique_lock lock(mutex_);
  std::future<Place> paid = payments_[claim].get_future();
  lock.unlock();
  if (paid.wait_for(patience) != std::future_status::ready) return std::nullopt;
  return paid.get();
}

}  // namespace baolian::bench
