/// Answers requests of other institutions' nodes on threads of its own, so that they wait neither
/// for the work of this institution nor for the requests of another one.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "core/bytes.h"
#include "core/fair_queue.h"
#include "core/ids.h"

namespace baolian::node {

/// Bounds:   FairQueue. One institution occupies at most half of the threads.
/// Threads:  safe for concurrent use.
class InstitutionRequests {
 public:
  /// A request whose height this node has not reached is tried again then, or for the last time
  /// after this time.
  static constexpr std::chrono::milliseconds kPatience{10'000};

  /// Answers a request, or returns the height for which it must wait. `is_last`: it has waited too
  /// long and will not be tried again.
  using Answer = std::function<std::optional<Height>(const InstitutionId& from, BytesView message,
                                                     bool is_last)>;
  explicit InstitutionRequests(Answer answer) : answer_(std::move(answer)) {}
  ~InstitutionRequests() { stop(); }

  void start(std::size_t threads);
  /// Queues a request, also before start(). Drops it if the institution's share is full: its node
  /// asks again.
  void add(const InstitutionId& from, Bytes message);
  void on_certified(Height height);
  void stop();

 private:
  using Steady = std::chrono::steady_clock;
  struct Request {
    Bytes message;
    Steady::time_point arrived_at;
    Height height;  ///< not before this node has it
  };
  void run();
  bool is_late(const Request& request) const {
    return Steady::now() >= request.arrived_at + kPatience;
  }

  const Answer answer_;
  std::size_t thread_count_ = 0;  // written by start() only
  std::mutex mutex_;              // guards the members below
  std::condition_variable wake_;
  FairQueue<InstitutionId, Request> requests_;
  std::map<InstitutionId, std::size_t> busy_;  ///< threads that answer an institution
  Height certified_;
  bool stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace baolian::node
