/// The threads of the node. A job that finds none free gets a new one, and a thread ends after some
/// seconds without a job. So jobs may wait for each other, and an idle node has few threads.
#pragma once

#include <deque>
#include <functional>
#include <list>
#include <thread>

#include "core/mutex.h"

namespace baolian::node {

/// Bounds: none; each caller limits its jobs. Threads: safe for concurrent use.
class ThreadPool {
 public:
  ~ThreadPool() { close(); }

  /// Does nothing after close().
  void post(std::function<void()> job);
  /// Waits for all jobs.
  void close();

 private:
  struct Worker {
    std::function<void()> job;
    ConditionVariable has_job;
    std::thread thread;
    bool has_ended = false;
  };
  void run(Worker& worker);
  std::function<void()> next_job(Worker& worker);

  Mutex mutex_;
  std::list<Worker> workers_ GUARDED_BY(mutex_);
  /// The newest takes the next job, so that the others can end.
  std::deque<Worker*> idle_ GUARDED_BY(mutex_);
  bool is_closed_ GUARDED_BY(mutex_) = false;
};

/// Calls `job` with 0 to `count` - 1 at the same time, and waits for all. Throws what one throws.
void in_parallel(std::size_t count, const std::function<void(std::size_t)>& job);

/// Waits for a job that takes only the processor time which others leave.
void with_low_priority(const std::function<void()>& job);

}  // namespace baolian::node
