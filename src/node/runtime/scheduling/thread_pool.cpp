#include "node/runtime/scheduling/thread_pool.h"

#include <future>
#include <utility>
#include <vector>

#include "core/thread_name.h"

namespace baolian::node {

void ThreadPool::post(std::function<void()> job) {
  const MutexLock lock(mutex_);
  if (is_closed_) return;
  if (!idle_.empty()) {
    idle_.back()->job = std::move(job);
    idle_.back()->has_job.notify_one();
    return idle_.pop_back();
  }
  workers_.remove_if([](Worker& one) {
    if (one.has_ended) one.thread.join();
    return one.has_ended;
  });
  Worker& worker = workers_.emplace_back();
  worker.job = std::move(job);
  worker.thread = std::thread([this, &worker] { run(worker); });
}

void ThreadPool::run(Worker& worker) {
  name_thread("worker");
  while (const std::function<void()> job = next_job(worker)) job();
}

std::function<void()> ThreadPool::next_job(Worker& worker) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(5);
  const MutexLock lock(mutex_);
  if (!worker.job) idle_.push_back(&worker);
  while (!worker.job && !is_closed_ && worker.has_job.wait_until(mutex_, end)) {
  }
  worker.has_ended = !worker.job;
  if (worker.has_ended) std::erase(idle_, &worker);
  return std::exchange(worker.job, nullptr);
}

void ThreadPool::close() {
  std::list<Worker> all;
  {
    const MutexLock lock(mutex_);
    is_closed_ = true;
    for (Worker* one : idle_) one->has_job.notify_one();
    all.swap(workers_);
  }
  for (Worker& one : all) one.thread.join();
}

void in_parallel(std::size_t count, const std::function<void(std::size_t)>& job) {
  std::vector<std::future<void>> others;
  for (std::size_t i = 1; i < count; ++i)
    others.push_back(std::async(std::launch::async, std::cref(job), i));
  if (count > 0) job(0);
  for (std::future<void>& one : others) one.get();
}

/// On a thread of its own, because a thread cannot raise its priority again.
void with_low_priority(const std::function<void()>& job) {
  const auto run = [&job] {
    set_niceness(10);
    job();
  };
  std::async(std::launch::async, run).get();
}

}  // namespace baolian::node
