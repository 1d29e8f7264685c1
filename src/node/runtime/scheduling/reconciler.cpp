#include "node/runtime/scheduling/reconciler.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <list>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include "core/clock.h"
#include "core/thread_name.h"
#include "node/runtime/scheduling/thread_pool.h"

namespace baolian::node {
namespace {

constexpr TimeMs kNotDue{UINT64_MAX};
/// The clock can jump, so the timer reads it this often. Long delays end on multiples of it, so
/// that an idle node wakes once for all of them.
constexpr std::uint64_t kTimerStepMs = 500;
/// A node that connects again and again ends a backoff only this often.
constexpr std::uint64_t kComebackEveryMs = 3'000;
constexpr std::uint32_t kFailingAfterRetries = 3;
constexpr Backoff kScanBackoff{.max_ms = 60'000};

struct QueuedKey {
  Reconciler::Attempt attempt;
  TimeMs due = kNotDue;
  std::uint64_t arrival = 0;  ///< orders the keys of one time
  TimeMs since;               ///< of the owed work
  std::uint32_t retries = 0;
  std::size_t items = 1;
  bool has_failed = false;
  bool is_running = false;
  bool is_timer = false;  ///< it is due only because its last attempt named a time
  std::string reason;
  std::optional<InstitutionId> awaited;
};
struct Comeback {
  std::uint64_t arrival = 0;
  TimeMs due;  ///< for the keys that awaited it
};
/// The empty key stands for the scan.
using QueuedKeys = std::map<Bytes, QueuedKey>;

TimeMs end_of_delay(TimeMs now, std::uint64_t ms) {
  const std::uint64_t end = now.value + ms;
  return TimeMs{ms < kTimerStepMs ? end : end - end % kTimerStepMs};
}

}  // namespace

struct Reconciler::Queue {
  ControllerOptions options;
  ScanPage scan;
  Resume resume;
  std::atomic<bool> begins_scan{true};
  QueuedKeys keys;
  /// Those that do not run.
  std::map<std::pair<TimeMs, std::uint64_t>, QueuedKeys::iterator> by_due;
  std::set<InstitutionId> awaited;  ///< by some key
  std::size_t threads = 0;
  bool is_removed = false;
  ControllerStatus errors;

  bool is_on_loop() const { return options.concurrency == kEventLoop; }
  Result<Next> scan_page() {
    TRY(const bool has_more, scan(begins_scan.exchange(false)));
    if (has_more) return Next::within(options.page_pause_ms);
    return options.rescan_ms == 0 ? Next::done() : Next::within(options.rescan_ms);
  }
};

struct Reconciler::State {
  std::function<TimeMs()> clock;
  std::atomic<bool> stopping{false};
  mutable Mutex mutex;
  ConditionVariable timer_changed;
  ConditionVariable thread_left;
  std::list<Queue> queues GUARDED_BY(mutex);
  StartPhase phase GUARDED_BY(mutex) = StartPhase::started;
  bool is_upgrade_mode GUARDED_BY(mutex) = false;
  bool is_started GUARDED_BY(mutex) = false;
  bool loop_runs GUARDED_BY(mutex) = false;
  std::uint64_t arrivals GUARDED_BY(mutex) = 0;
  TimeMs last_time GUARDED_BY(mutex);
  TimeMs timer_at GUARDED_BY(mutex);
  std::map<InstitutionId, Comeback> online GUARDED_BY(mutex);
  ThreadPool pool;

  /// After the clock was set back each key is due: none may wait as long as the clock was ahead.
  TimeMs read_clock() REQUIRES(mutex) {
    const TimeMs time = clock();
    if (time + kTimerStepMs >= std::exchange(last_time, time)) return time;
    online.clear();
    for (Queue& queue : queues) {
      for (auto key = queue.keys.begin(); key != queue.keys.end(); ++key)
        schedule(queue, key, time);
    }
    return time;
  }

  /// Of two times the earlier counts.
  void schedule(Queue& queue, QueuedKeys::iterator place, TimeMs at) REQUIRES(mutex) {
    QueuedKey& key = place->second;
    if (key.due <= at) return;
    queue.by_due.erase({key.due, key.arrival});
    key.due = at;
    if (key.is_running) return;
    key.arrival = ++arrivals;
    if (key.retries == 0) key.since = std::max(at, last_time);
    queue.by_due.emplace(std::pair(at, key.arrival), place);
  }

  bool is_paused(const Queue& queue) const REQUIRES(mutex) {
    return is_upgrade_mode && !queue.options.in_upgrade_mode;
  }

  TimeMs next_due(const Queue& queue) const REQUIRES(mutex) {
    const bool may_run =
        !stopping && !queue.is_removed && queue.options.from <= phase && !is_paused(queue);
    return may_run && !queue.by_due.empty() ? queue.by_due.begin()->first.first : kNotDue;
  }

  /// Gives the queue one more thread if it needs one, or sets the timer.
  void dispatch(Queue& queue) REQUIRES(mutex) {
    if (!is_started) return;
    if (const TimeMs due = next_due(queue); due > last_time) {
      if (due < timer_at) timer_changed.notify_one();
      timer_at = std::min(timer_at, due);
    } else if (queue.is_on_loop()) {
      if (!std::exchange(loop_runs, true)) pool.post([this] { run_event_loop(); });
    } else if (queue.threads < queue.options.concurrency) {
      ++queue.threads;
      pool.post([this, &queue] {
        const auto work = [&] { drain(queue, UINT64_MAX); };
        queue.options.has_low_priority ? with_low_priority(work) : work();
      });
    }
  }

  void dispatch_all() REQUIRES(mutex) {
    read_clock();
    for (Queue& queue : queues) dispatch(queue);
  }

  void run_timer() {
    name_thread("timer");
    const MutexLock lock(mutex);
    while (!stopping) {
      timer_at = end_of_delay(read_clock(), kTimerStepMs);
      for (Queue& queue : queues) dispatch(queue);
      const std::chrono::milliseconds pause(timer_at.value - last_time.value);
      timer_changed.wait_until(mutex, std::chrono::steady_clock::now() + pause);
    }
  }

  /// The queue that has waited longest for a turn; null if none is due.
  Queue* next_turn(bool takes_any) {
    const MutexLock lock(mutex);
    const TimeMs time = read_clock();
    for (auto queue = queues.begin(); queue != queues.end(); ++queue) {
      if (!(takes_any || queue->is_on_loop()) || next_due(*queue) > time) continue;
      queues.splice(queues.end(), queues, queue);
      ++queue->threads;
      return &*queue;
    }
    loop_runs = false;
    return nullptr;
  }

  void run_event_loop(bool takes_any = false) {
    while (Queue* queue = next_turn(takes_any)) drain(*queue, queue->options.turn_ms);
  }

  /// Requires: Queue::threads counts this thread. Afterwards it does not.
  void drain(Queue& queue, std::uint64_t limit_ms) {
    const Stopwatch watch;
    while (const auto key = take(queue, watch.ms() >= limit_ms)) {
      const Result<Next> result = (*key)->second.attempt();
      if (const std::string news = finish(queue, *key, result); !news.empty()) {
        spdlog::warn("{}: {}", queue.options.name, news);
      }
    }
  }

  std::optional<QueuedKeys::iterator> take(Queue& queue, bool is_turn_over) {
    const MutexLock lock(mutex);
    const TimeMs time = read_clock();
    std::optional<QueuedKeys::iterator> out;
    if (is_turn_over || next_due(queue) > time) {
      --queue.threads;
      thread_left.notify_all();
    } else {
      out = queue.by_due.extract(queue.by_due.begin()).mapped();
      QueuedKey& key = (*out)->second;
      ASSERT(!key.is_running);
      key.is_running = true;
      key.due = kNotDue;
      key.arrival = ++arrivals;
    }
    dispatch(queue);
    return out;
  }

  /// Returns the text of an error that the log does not have yet.
  std::string finish(Queue& queue, QueuedKeys::iterator place, const Result<Next>& result) {
    Next next = result ? *result : Next::retry(result.error().context);
    const MutexLock lock(mutex);
    const TimeMs time = read_clock();
    QueuedKey& key = place->second;
    std::string news;
    const bool had_failed = std::exchange(key.has_failed, !result || next.is_failure);
    // A controller logs its own failures, and may name one again without a new attempt.
    if (!stopping && (!result || (next.is_failure && !had_failed))) {
      if (!result && next.reason != key.reason) news = next.reason;
      ++queue.errors.errors;
      queue.errors.last_error = next.reason;
      queue.errors.last_error_at = time;
    }
    key.retries = next.is_owed ? key.retries + 1 : 0;
    const Backoff& backoff = place->first.empty() ? kScanBackoff : queue.options.backoff;
    TimeMs due = next.time.value_or(next.is_owed ? time + backoff.pause_ms(key.retries) : kNotDue);
    if (next.delay_ms) due = end_of_delay(time, *next.delay_ms);
    if (next.awaited) {
      queue.awaited.insert(*next.awaited);
      const Comeback& back = online[*next.awaited];
      if (back.arrival > key.arrival) due = std::min(due, back.due);
    }
    key.is_timer = !next.is_owed && due > time && key.due == kNotDue;
    // What was enqueued during the attempt may have come too late for it.
    due = std::min(std::max(due, time), std::exchange(key.due, kNotDue));
    key.is_running = false;
    key.reason = std::move(next.reason);
    key.awaited = next.awaited;
    key.items = next.items;
    key.since = next.since.value_or(key.since);
    schedule(queue, place, due);
    if (due == kNotDue && !next.is_owed) queue.keys.erase(place);
    return news;
  }

  void enqueue(Queue& queue, Bytes key, TimeMs at, Attempt attempt) REQUIRES(mutex) {
    read_clock();
    const auto [place, is_new] = queue.keys.try_emplace(std::move(key));
    if (is_new) place->second.attempt = std::move(attempt);
    place->second.is_timer = false;
    schedule(queue, place, at);
    dispatch(queue);
  }

  void rescan(Queue& queue) REQUIRES(mutex) {
    queue.begins_scan = true;
    enqueue(queue, {}, read_clock(), [&queue] { return queue.scan_page(); });
  }
};

Reconciler::Reconciler(std::function<TimeMs()> clock) : state_(std::make_unique<State>()) {
  state_->clock = std::move(clock);
}

Reconciler::~Reconciler() { stop(); }

void Reconciler::start() {
  const MutexLock lock(state_->mutex);
  state_->is_started = true;
  state_->pool.post([&state = *state_] { state.run_timer(); });
}

void Reconciler::enter(StartPhase phase) {
  const MutexLock lock(state_->mutex);
  if (phase <= state_->phase) return;
  state_->phase = phase;
  state_->dispatch_all();
}

void Reconciler::set_upgrade_mode(bool is_set) {
  const MutexLock lock(state_->mutex);
  state_->is_upgrade_mode = is_set;
  state_->dispatch_all();
}

bool Reconciler::is_paused(const Queue& queue) const {
  const MutexLock lock(state_->mutex);
  return state_->is_paused(queue);
}

bool Reconciler::is_idle(const Queue& queue) const {
  const MutexLock lock(state_->mutex);
  return queue.keys.empty();
}

void Reconciler::request_stop() {
  const MutexLock lock(state_->mutex);
  state_->stopping = true;
  state_->timer_changed.notify_one();
}

void Reconciler::stop() {
  request_stop();
  state_->pool.close();
}

const std::atomic<bool>& Reconciler::stopping() const { return state_->stopping; }
TimeMs Reconciler::now() const { return state_->clock(); }
void Reconciler::post(std::function<void()> job) { state_->pool.post(std::move(job)); }

void Reconciler::run_due() {
  enter(StartPhase::current);
  state_->run_event_loop(/*takes_any=*/true);
}

Reconciler::Queue& Reconciler::add(ControllerOptions options, ScanPage scan, Resume resume) {
  const MutexLock lock(state_->mutex);
  // Its owner is still being constructed.
  ASSERT(!state_->is_started);
  Queue& queue = state_->queues.emplace_back();
  queue.errors.name = options.name;
  queue.options = std::move(options);
  queue.scan = std::move(scan);
  queue.resume = std::move(resume);
  state_->rescan(queue);
  return queue;
}

void Reconciler::remove(Queue& queue) {
  const MutexLock lock(state_->mutex);
  queue.is_removed = true;
  while (queue.threads > 0) state_->thread_left.wait(state_->mutex);
  state_->queues.remove_if([&](const Queue& one) { return &one == &queue; });
}

void Reconciler::enqueue(Queue& queue, Bytes key, TimeMs at, Attempt attempt) {
  ASSERT(!key.empty());
  if (at == kNotDue) return;
  const MutexLock lock(state_->mutex);
  state_->enqueue(queue, std::move(key), at, std::move(attempt));
}

void Reconciler::rescan(Queue& queue) {
  const MutexLock lock(state_->mutex);
  state_->rescan(queue);
}

WaitingKeys Reconciler::waiting_keys() const {
  WaitingKeys out;
  const MutexLock lock(state_->mutex);
  for (const Queue& queue : state_->queues) {
    if (queue.options.resumes) out[queue.options.name].append_range(std::views::keys(queue.keys));
  }
  return out;
}

void Reconciler::resume(const WaitingKeys& waiting) {
  std::vector<std::pair<Resume, const std::vector<Bytes>*>> resumed;
  {
    const MutexLock lock(state_->mutex);
    ASSERT(!state_->is_started);
    for (Queue& queue : state_->queues) {
      const auto found = waiting.find(queue.options.name);
      if (found == waiting.end()) continue;
      resumed.emplace_back(queue.resume, &found->second);
      if (std::ranges::contains(found->second, Bytes())) continue;
      const auto scan = queue.keys.extract(Bytes());
      if (scan) queue.by_due.erase({scan.mapped().due, scan.mapped().arrival});
    }
  }
  for (const auto& [enqueue_key, keys] : resumed) {
    for (const Bytes& key : *keys) {
      if (!key.empty()) enqueue_key(key);
    }
  }
}

void Reconciler::rescan_all() {
  const MutexLock lock(state_->mutex);
  for (Queue& queue : state_->queues) state_->rescan(queue);
}

void Reconciler::on_online(const InstitutionId& institution) {
  const MutexLock lock(state_->mutex);
  const TimeMs time = state_->read_clock();
  Comeback& back = state_->online[institution];
  back.arrival = ++state_->arrivals;
  if (back.due <= time) back.due = std::max(time, back.due + kComebackEveryMs);
  for (Queue& queue : state_->queues) {
    if (queue.awaited.erase(institution) == 0) continue;
    for (auto key = queue.keys.begin(); key != queue.keys.end(); ++key) {
      if (key->second.awaited == institution) state_->schedule(queue, key, back.due);
    }
    state_->dispatch(queue);
  }
}

std::vector<ControllerStatus> Reconciler::status() const {
  std::vector<ControllerStatus> out;
  const MutexLock lock(state_->mutex);
  const TimeMs time = state_->clock();
  for (const Queue& queue : state_->queues) {
    ControllerStatus& one = out.emplace_back(queue.errors);
    // Without its scan, a controller does not know how much work is owed.
    if (state_->is_paused(queue)) {
      one.waits_for = "a newer protocol version";
      continue;
    }
    std::pair best(true, kNotDue);
    for (const auto& [name, key] : queue.keys) {
      // A timer's ordinary round is no work that waits.
      if (key.retries == 0 && key.since + (key.is_timer ? kTimerStepMs : 0) > time) continue;
      one.waiting += key.items;
      one.since = std::min(one.since.value_or(time), key.since);
      const bool is_failing = key.has_failed && key.retries >= kFailingAfterRetries;
      if (key.reason.empty() || std::pair(!is_failing, key.since) >= best) continue;
      best = {!is_failing, key.since};
      one.is_failing = is_failing;
      one.waits_for = key.reason;
    }
    if (one.waiting > 0 && one.waits_for.empty() && queue.threads > 0)
      one.waits_for = "an attempt is under way";
    if (queue.options.from > state_->phase) one.waits_for = "the node is catching up";
  }
  std::ranges::sort(out, {}, &ControllerStatus::name);
  return out;
}

}  // namespace baolian::node
