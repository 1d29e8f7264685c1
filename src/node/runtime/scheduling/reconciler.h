/// Runs all background work of the node. Each controller (controller.h) has a queue of keys here.
/// The reconciler decides when a key is due, lends a thread, and keeps what `node status` shows.
///
/// Threads:     safe for concurrent use. It holds no lock while it calls a controller.
/// Persistence: none. Each controller finds its keys again by a scan, or by clean_stop.h.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/bytes.h"
#include "core/ids.h"
#include "core/result.h"
#include "node/runtime/scheduling/backoff.h"

namespace baolian::node {

/// What follows an attempt. In its place an error means retry(), and is logged.
struct Next {
  /// Nothing is owed for this key.
  static Next done() { return {}; }
  /// Nothing is owed before that time.
  static Next at(TimeMs time) { return {.time = time}; }
  /// The same, after `ms` at the latest. With 0 the other keys get a turn first.
  static Next within(std::uint64_t ms) { return {.delay_ms = ms}; }
  /// Work is still owed. The next attempt is at `time`, by default after the backoff. Every member
  /// of the institution may read the reason, so it has no personal data.
  static Next retry(std::string reason, std::optional<TimeMs> time = {}) {
    return {.time = time, .reason = std::move(reason), .is_owed = true};
  }
  /// Like retry(), but at once when a node of that institution comes back.
  static Next when_online(const InstitutionId& institution, std::string reason,
                          std::optional<TimeMs> time = {}) {
    return {.time = time, .reason = std::move(reason), .is_owed = true, .awaited = institution};
  }

  std::optional<TimeMs> time{};
  std::optional<std::uint64_t> delay_ms{};
  std::string reason{};
  bool is_owed = false;
  std::optional<InstitutionId> awaited{};
  // For `node status`, if work is owed.
  std::size_t items = 1;          ///< for which the key stands
  std::optional<TimeMs> since{};  ///< if the state knows since when
  bool is_failure = false;        ///< as after an error: a person may have to act
};

/// How far the node has come since its start.
enum class StartPhase : std::uint8_t {
  started,
  recovered,  ///< the blocks that were certified before a crash are certified again
  current,    ///< the indexes are open, and the chain is not older than the node's own rows
};

/// As a concurrency: attempts take turns with the handlers of events and of messages, and with all
/// other such controllers. They need no lock among each other, and must never wait.
inline constexpr std::size_t kEventLoop = 0;

struct ControllerOptions {
  std::string name;             ///< in log, metrics and `node status`
  std::size_t concurrency = 1;  ///< keys at a time
  Backoff backoff{};
  std::uint64_t rescan_ms = 0;      ///< between two scans; 0: only at the start and after a gap
  std::uint64_t page_pause_ms = 0;  ///< between two pages of a scan
  std::uint64_t turn_ms = 10;       ///< on the event loop, before the others have a turn
  StartPhase from = StartPhase::current;
  bool has_low_priority = false;  ///< for long computations; not on the event loop
  bool in_upgrade_mode = false;   ///< it also runs while the chain has an older protocol version
  /// Its scan reads a whole table. After a clean stop it gets its waiting keys back instead.
  bool resumes = false;
};

/// By the name of the controller. The empty key stands for a scan that is not complete.
using WaitingKeys = std::map<std::string, std::vector<Bytes>>;

struct ControllerStatus {
  std::string name;
  std::size_t waiting = 0;        ///< items of work that are owed now
  std::optional<TimeMs> since{};  ///< of the oldest of them
  std::string waits_for{};        ///< the reason of the oldest one that has any, failures first
  bool is_failing = false;        ///< that reason is a failure, and has lasted for several attempts
  std::uint64_t errors = 0;       ///< since the start
  std::string last_error{};
  std::optional<TimeMs> last_error_at{};
};

class Reconciler {
 public:
  using Attempt = std::function<Result<Next>()>;
  /// Enqueues the keys of the next page, or of the first one. Returns whether more follow.
  using ScanPage = std::function<Result<bool>(bool is_first)>;
  /// Enqueues one of waiting_keys().
  using Resume = std::function<void(BytesView key)>;
  struct Queue;

  explicit Reconciler(std::function<TimeMs()> clock);
  ~Reconciler();

  void start();
  /// Lets the controllers of this phase and of the earlier ones begin.
  void enter(StartPhase phase);
  /// While it is set, controllers without `in_upgrade_mode` only collect their keys.
  void set_upgrade_mode(bool is_set);
  /// No further attempt begins, and stopping() becomes true.
  void request_stop();
  /// Also waits for the attempts and jobs that run.
  void stop();
  /// Long attempts and outside programs look at it.
  const std::atomic<bool>& stopping() const;

  /// Of the controllers that resume. Call it after stop().
  WaitingKeys waiting_keys() const;
  /// Replaces the first scans of these controllers. Call it before start().
  void resume(const WaitingKeys& waiting);

  void rescan_all();
  void on_online(const InstitutionId& institution);
  /// By name.
  std::vector<ControllerStatus> status() const;
  /// For tests, in place of start(): does what is due on the calling thread.
  void run_due();

  // For the runtime only.
  Queue& add(ControllerOptions options, ScanPage scan, Resume resume);
  /// Waits for its attempts.
  void remove(Queue& queue);
  void enqueue(Queue& queue, Bytes key, TimeMs at, Attempt attempt);
  void rescan(Queue& queue);
  bool is_paused(const Queue& queue) const;
  bool is_idle(const Queue& queue) const;
  /// Runs a job on a thread of the pool. The caller limits the number of its jobs.
  void post(std::function<void()> job);
  TimeMs now() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace baolian::node
