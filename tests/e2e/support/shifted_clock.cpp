/// Preloaded into the programs of a test: their civil clock runs ahead by the milliseconds that
/// stand in the file $BAOLIAN_CLOCK_SHIFT (a little-endian int64, read each time). Pauses stay as
/// they are.
///
/// Debian's libfaketime does not start together with jemalloc: it allocates while it looks for the
/// real functions. This asks the kernel.
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <ctime>

namespace {

constexpr std::int64_t kNone = 0;

const std::int64_t* map_shift() {
  const char* const path = std::getenv("BAOLIAN_CLOCK_SHIFT");
  const int fd = path == nullptr ? -1 : ::open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0) return &kNone;
  void* const place = ::mmap(nullptr, sizeof(std::int64_t), PROT_READ, MAP_SHARED, fd, 0);
  ::close(fd);
  return place == MAP_FAILED ? &kNone : static_cast<const std::int64_t*>(place);
}

std::atomic<const std::int64_t*> shift{nullptr};

std::int64_t shift_ms() {
  const std::int64_t* place = shift.load();
  if (place == nullptr) {
    place = map_shift();
    shift.store(place);
  }
  return *static_cast<const volatile std::int64_t*>(place);
}

}  // namespace

extern "C" {

int clock_gettime(clockid_t clock, timespec* out) noexcept {
  const long result = ::syscall(SYS_clock_gettime, clock, out);
  const bool is_civil = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  if (result == 0 && is_civil) out->tv_sec += shift_ms() / 1000;
  return static_cast<int>(result);
}

int gettimeofday(timeval* out, void*) noexcept {
  timespec now{};
  const int result = clock_gettime(CLOCK_REALTIME, &now);
  *out = {now.tv_sec, now.tv_nsec / 1000};
  return result;
}

time_t time(time_t* out) noexcept {
  timespec now{};
  clock_gettime(CLOCK_REALTIME, &now);
  if (out != nullptr) *out = now.tv_sec;
  return now.tv_sec;
}

/// RocksDB waits until a civil time. With a clock in the past, that time would be over at once, and
/// its threads would never rest. A time by the monotonic clock is far below kCivilFrom.
int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                           const timespec* until) {
  using Wait = int (*)(pthread_cond_t*, pthread_mutex_t*, const timespec*);
  static const auto wait = reinterpret_cast<Wait>(::dlsym(RTLD_NEXT, "pthread_cond_timedwait"));
  constexpr time_t kCivilFrom = 1'000'000'000;
  timespec real = *until;
  if (real.tv_sec > kCivilFrom) real.tv_sec -= shift_ms() / 1000;
  return wait(condition, mutex, &real);
}

}  // extern "C"
