/// A queue for handlers that may wait for the network. It takes more threads while tasks wait, but
/// as few as it can: each further one costs a context switch, and begins with a cold cache.
///
/// Threads: safe for concurrent use. stop() must not run in a task.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>

#include "core/mutex.h"
#include "node/runtime/scheduling/thread_pool.h"

namespace baolian::node {

class RequestPool {
 public:
  using Task = std::function<void()>;
  /// `for_throughput`: a thread that wakes does not take the processor from another one.
  explicit RequestPool(std::size_t threads_max, bool for_throughput = false)
      : threads_left_(threads_max), for_throughput_(for_throughput) {}
  ~RequestPool() { stop(); }
  RequestPool(const RequestPool&) = delete;
  RequestPool& operator=(const RequestPool&) = delete;

  /// Returns false after stop().
  bool add(Task task);
  std::size_t waiting() const;
  /// Waits for the running tasks, and drops the others.
  void stop();

 private:
  bool reserve_thread() REQUIRES(mutex_);
  Task next_task(bool is_first);
  void run();

  mutable Mutex mutex_;
  std::deque<Task> tasks_ GUARDED_BY(mutex_);
  std::size_t threads_left_ GUARDED_BY(mutex_);
  bool is_thread_coming_ GUARDED_BY(mutex_) = false;
  bool stopping_ GUARDED_BY(mutex_) = false;
  const bool for_throughput_;
  ThreadPool threads_;
};

}  // namespace baolian::node
