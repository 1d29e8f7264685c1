/// Mutexes whose use Clang checks (-Wthread-safety). A member says GUARDED_BY(mutex_), a function
/// REQUIRES(mutex_), and a use without the lock does not compile. The types of libstdc++ lack the
/// attributes for that.
#pragma once

#include <pthread.h>

#include <chrono>
#include <condition_variable>
#include <mutex>

#ifdef __clang__
#define THREAD_ATTRIBUTE(x) __attribute__((x))
#else
#define THREAD_ATTRIBUTE(x)
#endif
#define GUARDED_BY(mutex) THREAD_ATTRIBUTE(guarded_by(mutex))
#define REQUIRES(...) THREAD_ATTRIBUTE(requires_capability(__VA_ARGS__))
#define REQUIRES_SHARED(...) THREAD_ATTRIBUTE(requires_shared_capability(__VA_ARGS__))
#define EXCLUDES(...) THREAD_ATTRIBUTE(locks_excluded(__VA_ARGS__))

namespace baolian {

class THREAD_ATTRIBUTE(capability("mutex")) Mutex {
  friend class MutexLock;
  friend class ConditionVariable;
  std::mutex mutex_;
};

class THREAD_ATTRIBUTE(scoped_lockable) MutexLock {
 public:
  explicit MutexLock(Mutex& mutex) THREAD_ATTRIBUTE(acquire_capability(mutex))
      : lock_(mutex.mutex_) {}
  ~MutexLock() THREAD_ATTRIBUTE(release_capability()) {}

 private:
  const std::lock_guard<std::mutex> lock_;
};

/// A wait may end without a cause. Clang does not know that a predicate runs under the lock, so the
/// caller writes the loop.
class ConditionVariable {
 public:
  void notify_one() { variable_.notify_one(); }
  void notify_all() { variable_.notify_all(); }
  void wait(Mutex& mutex) REQUIRES(mutex) {
    std::unique_lock lock(mutex.mutex_, std::adopt_lock);
    variable_.wait(lock);
    lock.release();
  }
  /// Returns: false if the deadline has passed.
  bool wait_until(Mutex& mutex, std::chrono::steady_clock::time_point deadline) REQUIRES(mutex) {
    std::unique_lock lock(mutex.mutex_, std::adopt_lock);
    const std::cv_status status = variable_.wait_until(lock, deadline);
    lock.release();
    return status == std::cv_status::no_timeout;
  }

 private:
  std::condition_variable variable_;
};

/// Like std::shared_mutex, but readers that arrive while a writer waits get the lock after that
/// writer. With glibc's default a few threads that read without pause could block a writer forever.
///
/// Requires: no thread locks it again while it holds it, shared or exclusively.
class THREAD_ATTRIBUTE(capability("mutex")) SharedMutex {
 public:
  SharedMutex() {
    pthread_rwlockattr_t attributes;
    ::pthread_rwlockattr_init(&attributes);
    ::pthread_rwlockattr_setkind_np(&attributes, PTHREAD_RWLOCK_PREFER_WRITER_NONRECURSIVE_NP);
    ::pthread_rwlock_init(&lock_, &attributes);
    ::pthread_rwlockattr_destroy(&attributes);
  }
  ~SharedMutex() { ::pthread_rwlock_destroy(&lock_); }
  SharedMutex(const SharedMutex&) = delete;
  SharedMutex& operator=(const SharedMutex&) = delete;

 private:
  friend class ReaderLock;
  friend class WriterLock;
  pthread_rwlock_t lock_;
};

class THREAD_ATTRIBUTE(scoped_lockable) ReaderLock {
 public:
  explicit ReaderLock(SharedMutex& mutex) THREAD_ATTRIBUTE(acquire_shared_capability(mutex))
      : lock_(mutex.lock_) {
    ::pthread_rwlock_rdlock(&lock_);
  }
  ~ReaderLock() THREAD_ATTRIBUTE(release_capability()) { ::pthread_rwlock_unlock(&lock_); }
  ReaderLock(const ReaderLock&) = delete;

 private:
  pthread_rwlock_t& lock_;
};

class THREAD_ATTRIBUTE(scoped_lockable) WriterLock {
 public:
  explicit WriterLock(SharedMutex& mutex) THREAD_ATTRIBUTE(acquire_capability(mutex))
      : lock_(mutex.lock_) {
    ::pthread_rwlock_wrlock(&lock_);
  }
  ~WriterLock() THREAD_ATTRIBUTE(release_capability()) { ::pthread_rwlock_unlock(&lock_); }
  WriterLock(const WriterLock&) = delete;

 private:
  pthread_rwlock_t& lock_;
};

}  // namespace baolian
