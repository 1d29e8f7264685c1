/// A controller does one kind of background work. Owed work follows from state: `scan` finds the
/// keys that may have some, and `reconcile` reads the state of one key and does what is missing.
/// An event only makes that sooner, by enqueue(). So an attempt too many must be harmless.
///
///   Controller<PolicyId> refunds_{services_.reconciler, {.name = "refunds"},
///                                 std::bind_front(&Premiums::scan, this),
///                                 std::bind_front(&Premiums::reconcile, this)};
///
/// Threads: safe for concurrent use. A key has one attempt at a time. A scan counts as a key.
#pragma once

#include "core/codec.h"
#include "node/runtime/scheduling/reconciler.h"

namespace baolian::node {

template <typename Key>
struct KeyPage {
  std::vector<Key> keys{};
  std::optional<Key> next{};  ///< the scan goes on after this one; none: it is complete
};

/// `Key`: an id, number, enum or struct of the codec, a std::string, or a pair of them. Make a
/// controller the last member of its class, and construct it before the node starts.
template <typename Key>
class Controller {
 public:
  using Scan = std::function<Result<KeyPage<Key>>(const std::optional<Key>& after)>;
  using Reconcile = std::function<Result<Next>(const Key&)>;

  Controller(Reconciler& reconciler, ControllerOptions options, Scan scan, Reconcile reconcile)
      : reconciler_(reconciler),
        scan_(std::move(scan)),
        reconcile_(std::move(reconcile)),
        queue_(reconciler.add(
            std::move(options), [this](bool is_first) { return scan_page(is_first); },
            [this](BytesView name) { resume(name); })) {}
  ~Controller() { reconciler_.remove(queue_); }
  Controller(const Controller&) = delete;
  Controller& operator=(const Controller&) = delete;

  /// Also ends the key's backoff, as a scan that finds the key does.
  void enqueue(const Key& key) const { enqueue_at(key, reconciler_.now()); }
  /// Keys run in the order of their times, so TimeMs{} goes before all others. Of two times for one
  /// key only the earlier counts.
  void enqueue_at(const Key& key, TimeMs time) const {
    Bytes name = {0};
    append_name(name, key);
    reconciler_.enqueue(queue_, std::move(name), time, [this, key] { return reconcile_(key); });
  }
  void rescan() const { reconciler_.rescan(queue_); }
  /// In upgrade mode. For the handler of an event that makes the first attempt itself.
  bool is_paused() const { return reconciler_.is_paused(queue_); }
  /// No key waits or runs, and the scan is complete.
  bool is_idle() const { return reconciler_.is_idle(queue_); }

 private:
  void resume(BytesView name) const {
    if constexpr (kIsFixedBytes<Key>) {
      if (const auto key = decode<Key>(name.subspan(1))) return enqueue(*key);
    }
    rescan();
  }

  template <typename Part>
  static void append_name(Bytes& out, const Part& part) {
    if constexpr (requires { typename Part::first_type; }) {
      append_name(out, part.first);
      append_name(out, part.second);
    } else if constexpr (std::same_as<Part, std::string>) {
      append_big_endian(out, part.size(), sizeof(std::uint32_t));
      append(out, as_bytes(part));
    } else {
      append(out, encode(part));
    }
  }

  Result<bool> scan_page(bool is_first) {
    if (is_first) after_.reset();
    TRY(KeyPage<Key> page, scan_(after_));
    for (const Key& key : page.keys) enqueue(key);
    after_ = std::move(page.next);
    return after_.has_value();
  }

  Reconciler& reconciler_;
  const Scan scan_;
  const Reconcile reconcile_;
  std::optional<Key> after_;
  Reconciler::Queue& queue_;
};

/// A controller with a single key. It runs at the start, after wake(), and as its Next says.
class Task {
 public:
  Task(Reconciler& reconciler, ControllerOptions options, Reconciler::Attempt attempt)
      : reconciler_(reconciler),
        attempt_(std::move(attempt)),
        queue_(reconciler.add(
            std::move(options),
            [this](bool) {
              wake();
              return false;
            },
            [this](BytesView) { wake(); })) {}
  ~Task() { reconciler_.remove(queue_); }
  Task(const Task&) = delete;
  Task& operator=(const Task&) = delete;

  void wake() const { wake_at(reconciler_.now()); }
  void wake_at(TimeMs time) const {
    reconciler_.enqueue(queue_, {0}, time, [this] { return attempt_(); });
  }

 private:
  Reconciler& reconciler_;
  const Reconciler::Attempt attempt_;
  Reconciler::Queue& queue_;
};

}  // namespace baolian::node
