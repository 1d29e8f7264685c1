/// Pages of events from certified blocks, and the requests that wait for the next event.
///
/// Threads:     safe for concurrent use. One task serves all waiting requests.
/// Persistence: none. A client continues with its place on the chain.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <vector>

#include "node/interfaces/console/feed_event.h"
#include "node/runtime/scheduling/controller.h"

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
  ~Feed() { end_waiting(); }

  /// Reads for a limited time, so a page can be empty and have more. Returns: Errc::pruned.
  Result<Page> read(const Query& query) const;
  /// Answers once: with the next events, with an empty page at the end of the time, or with
  /// Errc::busy.
  void wait(Waiting request);
  void on_certified();
  /// Answers all waiting requests, and later ones at once.
  void end_waiting();

 private:
  using Blocks = std::map<Height, std::vector<FeedEvent>>;
  Result<Page> read(const Query& query, Blocks& blocks) const;
  Next reconcile();
  void serve(std::vector<Waiting>& waiting) const;

  const Services& services_;
  std::mutex serving_;  // guards waiting_; held while blocks are read, and taken before mutex_
  std::vector<Waiting> waiting_;
  std::mutex mutex_;  // guards the next three members
  std::vector<Waiting> arrived_;
  bool is_idle_ = true;
  bool is_closed_ = false;
  Task task_;
};

}  // namespace baolian::node
