#include "node/interfaces/console/feed.h"

#include <algorithm>
#include <utility>

namespace baolian::node {
namespace {

using std::chrono::steady_clock;

constexpr auto kFeedReadTime = std::chrono::milliseconds(200);
/// Each holds one of the server's connections, which other requests need too.
constexpr std::size_t kFeedWaitingMax = 256;
constexpr std::ptrdiff_t kFeedWaitingOfMemberMax = 32;

void answer_empty(const Feed::Waiting& request) {
  request.answer(Feed::Page{{}, request.query.after});
}

/// The node does not notice that a waiting client has gone. A client that restarts often must not
/// lock itself out, so its oldest request makes room.
void admit_waiting(std::vector<Feed::Waiting>& waiting, Feed::Waiting request) {
  if (std::ranges::count(waiting, request.member, &Feed::Waiting::member) >=
      kFeedWaitingOfMemberMax) {
    const auto oldest = std::ranges::find(waiting, request.member, &Feed::Waiting::member);
    answer_empty(*oldest);
    waiting.erase(oldest);
  }
  if (waiting.size() >= kFeedWaitingMax) {
    return request.answer(
        fail(Errc::busy, "too many requests wait for events; ask without wait_ms"));
  }
  waiting.push_back(std::move(request));
}

}  // namespace

Feed::Feed(const Services& services)
    : services_(services),
      task_(services.reconciler,
            {.name = "feed", .from = StartPhase::started, .in_upgrade_mode = true},
            [this] { return reconcile(); }) {}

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
  if (is_closed_) return answer_empty(request);
  arrived_.push_back(std::move(request));
  is_idle_ = false;
  task_.wake();
}

void Feed::on_certified() {
  const std::lock_guard lock(mutex_);
  if (!is_idle_) task_.wake();
}

void Feed::end_waiting() {
  {
    const std::lock_guard lock(mutex_);
    is_closed_ = true;
    for (const Waiting& request : std::exchange(arrived_, {})) answer_empty(request);
  }
  const std::lock_guard serving(serving_);
  for (const Waiting& request : std::exchange(waiting_, {})) answer_empty(request);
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

Next Feed::reconcile() {
  const std::lock_guard serving(serving_);
  std::unique_lock lock(mutex_);
  std::vector<Waiting> arrived = std::exchange(arrived_, {});
  lock.unlock();
  for (Waiting& request : arrived) admit_waiting(waiting_, std::move(request));
  serve(waiting_);
  lock.lock();
  is_idle_ = waiting_.empty() && arrived_.empty();
  if (waiting_.empty()) return Next::done();
  const auto until = std::ranges::min_element(waiting_, {}, &Waiting::until)->until;
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - steady_clock::now());
  return Next::within(static_cast<std::uint64_t>(std::max<std::int64_t>(left.count(), 0)));
}

}  // namespace baolian::node
