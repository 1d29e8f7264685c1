#include "node/interfaces/console/feed.h"

#include <algorithm>
#include <utility>

#include "core/thread_name.h"

namespace baolian::node {
namespace {

using std::chrono::steady_clock;

constexpr auto kFeedReadTime = std::chrono::milliseconds(200);
/// Each holds one of the server's connections, which other requests need too.
constexpr std::size_t kFeedWaitingMax = 256;
constexpr std::ptrdiff_t kFeedWaitingOfMemberMax = 32;

void end_waiting(const Feed::Waiting& request) {
  request.answer(Feed::Page{{}, request.query.after});
}

/// The node does not notice that a waiting client has gone. A client that restarts often must not
/// lock itself out, so its oldest request makes room.
void admit_waiting(std::vector<Feed::Waiting>& waiting, Feed::Waiting request) {
  if (std::ranges::count(waiting, request.member, &Feed::Waiting::member) >=
      kFeedWaitingOfMemberMax) {
    const auto oldest = std::ranges::find(waiting, request.member, &Feed::Waiting::member);
    end_waiting(*oldest);
    waiting.erase(oldest);
  }
  if (waiting.size() >= kFeedWaitingMax) {
    return request.answer(
        fail(Errc::busy, "too many requests wait for events; ask without wait_ms"));
  }
  waiting.push_back(std::move(request));
}

}  // namespace

Feed::Feed(const Services& services) : services_(services), thread_([this] { run(); }) {}

Result<Feed::Page> Feed::read(const Query& query) const {
  Blocks blocks;
  return read(query, blocks);
}

Result<Feed::Page> Feed::read(const Query& query, Blocks& blocks) const {
  const auto end = steady_clock::now() + kFeedReadTime;
  const FeedPlace newest{services_.chain.certified_height()};
  Page out{{}, query.after, /*has_more=*/true};
  while (out.next < newest) {
    const Height height =
        out.next.operation == FeedPlace::kEnd ? out.next.height.next() : out.next.height;
    if (height > newest.height) break;
    if (!blocks.contains(height)) {
      TRY(auto events, feed_events_of(services_, height));
      blocks.emplace(height, std::move(events));
    }
    for (const FeedEvent& event : blocks.at(height)) {
      if (event.place <= query.after) continue;
      if (!query.types.empty() && !query.types.contains(event.type)) continue;
      if (out.events.size() == query.limit) return out;
      out.events.push_back(event);
      out.next = event.place;
    }
    out.next = {height};
    if (out.next < newest && steady_clock::now() >= end) return out;
  }
  out.has_more = false;
  return out;
}

void Feed::wait(Waiting request) {
  const std::lock_guard lock(mutex_);
  if (stopping_) return end_waiting(request);
  arrived_.push_back(std::move(request));
  wake_.notify_one();
}

void Feed::on_certified() {
  const std::lock_guard lock(mutex_);
  has_block_ = true;
  if (!is_idle_) wake_.notify_one();
}

void Feed::stop() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void Feed::serve(std::vector<Waiting>& waiting) const {
  Blocks blocks;  // all requests wait for the same ones
  for (Waiting& request : std::exchange(waiting, {})) {
    const Result<Page> page = read(request.query, blocks);
    if (!page || page->has_more || !page->events.empty() || steady_clock::now() >= request.until) {
      request.answer(page);
      continue;
    }
    request.query.after = page->next;
    waiting.push_back(std::move(request));
  }
}

void Feed::run() {
  name_thread("feed");
  std::vector<Waiting> waiting;
  for (bool ends = false; !ends;) {
    auto until = steady_clock::now() + std::chrono::hours(1);
    for (const Waiting& request : waiting) until = std::min(until, request.until);
    std::unique_lock lock(mutex_);
    is_idle_ = waiting.empty();
    wake_.wait_until(lock, until, [this] { return stopping_ || has_block_ || !arrived_.empty(); });
    has_block_ = false;
    ends = stopping_;
    std::vector<Waiting> arrived = std::exchange(arrived_, {});
    lock.unlock();
    for (Waiting& request : arrived) admit_waiting(waiting, std::move(request));
    serve(waiting);
  }
  for (const Waiting& request : waiting) end_waiting(request);
}

}  // namespace baolian::node
