#include "node/runtime/api/request_pool.h"

#include <utility>

#include "core/thread_name.h"

namespace baolian::node {

bool RequestPool::add(Task task) {
  {
    const MutexLock lock(mutex_);
    if (stopping_) return false;
    tasks_.push_back(std::move(task));
    if (!reserve_thread()) return true;
  }
  threads_.post([this] { run(); });
  return true;
}

std::size_t RequestPool::waiting() const {
  const MutexLock lock(mutex_);
  return tasks_.size();
}

void RequestPool::stop() {
  std::deque<Task> dropped;  // their destructors run without the lock
  {
    const MutexLock lock(mutex_);
    stopping_ = true;
    dropped.swap(tasks_);
  }
  threads_.close();
}

/// Any task may block, so one thread is always on its way while tasks wait. It calls the next one
/// when it arrives, unless the running threads have taken all tasks by then.
bool RequestPool::reserve_thread() {
  if (tasks_.empty() || is_thread_coming_ || threads_left_ == 0) return false;
  --threads_left_;
  is_thread_coming_ = true;
  return true;
}

/// Empty if the calling thread is free again.
RequestPool::Task RequestPool::next_task(bool is_first) {
  Task out;
  {
    const MutexLock lock(mutex_);
    if (is_first) is_thread_coming_ = false;
    if (tasks_.empty()) {
      ++threads_left_;
      return out;
    }
    out = std::move(tasks_.front());
    tasks_.pop_front();
    if (!reserve_thread()) return out;
  }
  threads_.post([this] { run(); });
  return out;
}

void RequestPool::run() {
  thread_local bool is_set_up = false;
  if (!std::exchange(is_set_up, true)) {
    name_thread("api");
    if (for_throughput_) set_batch_scheduling();
  }
  bool is_first = true;
  while (const Task task = next_task(std::exchange(is_first, false))) task();
}

}  // namespace baolian::node
