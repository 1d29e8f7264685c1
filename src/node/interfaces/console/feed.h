/// Pages of events from certified blocks, and the requests that wait for the next event.
///
/// Threads:     safe for concurrent use. One thread ("feed") serves all waiting requests.
/// Persistence: none. A client continues with its place on the chain.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <thread>
#include <vector>

#include "node/interfaces/console/feed_event.h"

namespace baolian::node {

class Feed {
 public:
  struct Query {
    FeedPlace after;
    std::set<FeedType> types;  ///< empty: all
    std::size_t limit = 1;
  };
  struct Page {
    std::vector<FeedEvent> events;
    FeedPlace next;
    bool has_more = false;  ///< reading ended before the end of the newest certified block
  };
  struct Waiting {
    MemberId member;
    Query query;
    std::chrono::steady_clock::time_point until;
    std::function<void(const Result<Page>&)> answer;
  };

  /// `services` must outlive this object.
  explicit Feed(const Services& services);
  ~Feed() { stop(); }

  /// Reads for a limited time, so a page can be empty and have more. Returns: Errc::pruned.
  Result<Page> read(const Query& query) const;
  /// Answers once: with the next events, with an empty page at the end of the time, or with
  /// Errc::busy.
  void wait(Waiting request);
  void on_certified();
  /// Answers all waiting requests.
  void stop();

 private:
  using Blocks = std::map<Height, std::vector<FeedEvent>>;
  Result<Page> read(const Query& query, Blocks& blocks) const;
  void run();
  void serve(std::vector<Waiting>& waiting) const;

  const Services& services_;
  std::mutex mutex_;  // guards all below
  std::condition_variable wake_;
  std::vector<Waiting> arrived_;
  bool is_idle_ = true;
  bool has_block_ = false;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace baolian::node
