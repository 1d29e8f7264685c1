#include "node/runtime/mesh/institution_requests.h"

#include <spdlog/spdlog.h>

#include <exception>

#include "core/thread_name.h"

namespace baolian::node {

void InstitutionRequests::start(std::size_t threads) {
  thread_count_ = threads;
  for (std::size_t i = 0; i < threads; ++i) {
    threads_.emplace_back([this] {
      name_thread("requests");
      run();
    });
  }
}

void InstitutionRequests::stop() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_all();
  for (std::thread& thread : threads_) {
    if (thread.joinable()) thread.join();
  }
}

void InstitutionRequests::add(const InstitutionId& from, Bytes message) {
  {
    const std::lock_guard lock(mutex_);
    const std::size_t bytes = message.size();
    if (!requests_.push(from, bytes, {std::move(message), Steady::now(), {}})) return;
  }
  wake_.notify_one();
}

void InstitutionRequests::on_certified(Height height) {
  {
    const std::lock_guard lock(mutex_);
    certified_ = height;
    if (requests_.empty()) return;
  }
  wake_.notify_all();
}

void InstitutionRequests::run() {
  const auto is_ready = [this](const InstitutionId& from, const Request& request) {
    const auto busy = busy_.find(from);
    const bool has_thread = busy == busy_.end() || 2 * busy->second < thread_count_;
    return has_thread && (request.height <= certified_ || is_late(request));
  };
  std::unique_lock lock(mutex_);
  while (!stopping_) {
    auto next = requests_.take(is_ready);
    if (!next) {
      wake_.wait_for(lock, std::chrono::milliseconds(500));
      continue;
    }
    auto& [from, request] = *next;
    const bool is_last = is_late(request);
    ++busy_[from];
    lock.unlock();
    std::optional<Height> later;
    try {
      later = answer_(from, request.message, is_last);
    } catch (const std::exception&) {
      // Its text may quote the request, and so name a person.
      spdlog::error("a request of institution {} could not be handled", from.hex());
    }
    lock.lock();
    if (--busy_[from] == 0) busy_.erase(from);
    if (later && !is_last) {
      request.height = *later;
      const std::size_t bytes = request.message.size();
      (void)requests_.push(from, bytes, std::move(request));
    }
    // A request may have waited because its institution had enough threads.
    wake_.notify_one();
  }
}

}  // namespace baolian::node
