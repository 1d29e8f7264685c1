#include "node/runtime/mesh/peers.h"

#include <spdlog/spdlog.h>

#include <deque>
#include <exception>
#include <map>
#include <tuple>

#include "contracts/membership/membership.h"
#include "core/clock.h"
#include "core/fair_queue.h"
#include "crypto/random.h"
#include "node/runtime/base/services.h"
#include "node/runtime/base/upgrade_mode.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/scheduling/progress.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kLastAttemptAfterMs = 10'000;
constexpr std::uint64_t kCallTimerMs = 500;
/// Of one institution, over all kinds.
constexpr std::size_t kQueuedBytesMax = std::size_t{64} << 20;

struct IncomingMessage {
  Bytes bytes;
  std::uint64_t arrived_ms = 0;
  Height after;

  bool is_late(std::uint64_t now_ms) const { return now_ms >= arrived_ms + kLastAttemptAfterMs; }
};

}  // namespace

bool any_institution(const Services& /*services*/, const InstitutionId& /*id*/) { return true; }

bool active_institution(const Services& services, const InstitutionId& id) {
  return contracts::may_act(contracts::standing_of(services.state(), id));
}

class Peers::Inbox {
 public:
  Deadline end;
  std::atomic<std::size_t> awaited{0};
  Mutex mutex;
  ConditionVariable changed;
  std::deque<std::pair<InstitutionId, AnyReply>> replies GUARDED_BY(mutex);
};

struct Peers::State {
  /// Each kind has its own threads, so a slow outside program delays no other kind.
  struct Server {
    CallRules rules;
    Answer answer;
    FairQueue<InstitutionId, IncomingMessage> queue{};
    std::map<InstitutionId, std::size_t> queued{};
    std::multiset<InstitutionId> served{};  ///< now
  };
  struct OpenCall {
    OnReply done;
    std::uint64_t end_ms = 0;
  };
  using CallKey = std::tuple<InstitutionId, std::uint8_t, RequestId>;

  State(const Services& all, Reconciler& work, Ports given)
      : services(all), reconciler(work), ports(std::move(given)) {}

  const Services& services;
  Reconciler& reconciler;
  const Ports ports;
  Progress connections;
  Mutex mutex;
  std::map<std::uint8_t, Server> servers;  ///< fixed after the start; `mutex` guards their queues
  std::map<std::uint8_t, ReadReply> readers GUARDED_BY(mutex);
  std::map<CallKey, OpenCall> calls GUARDED_BY(mutex);
  std::map<InstitutionId, std::size_t> queued_bytes GUARDED_BY(mutex);
  FairQueue<InstitutionId, Bytes> for_loop GUARDED_BY(mutex);
  std::optional<Height> certified GUARDED_BY(mutex);
  bool is_stopped GUARDED_BY(mutex) = false;
  bool has_timer GUARDED_BY(mutex) = false;
  Task messages{reconciler,
                {.name = "messages",
                 .concurrency = kEventLoop,
                 .from = StartPhase::recovered,
                 .in_upgrade_mode = true},
                [this] { return handle_message(); }};
  Task timer{reconciler,
             {.name = "call_timeouts", .from = StartPhase::started, .in_upgrade_mode = true},
             [this] { return expire(); }};

  Next handle_message() {
    std::optional<std::pair<InstitutionId, Bytes>> next;
    {
      const MutexLock lock(mutex);
      next = for_loop.take();
    }
    if (!next) return Next::done();
    servers.at(next->second.front()).answer(next->first, next->second, false);
    return Next::within(0);
  }

  void set_timer() REQUIRES(mutex) {
    if (!std::exchange(has_timer, true)) timer.wake_at(reconciler.now() + kCallTimerMs);
  }

  Next expire() {
    const std::uint64_t now_ms = steady_ms();
    fail_calls([&](const CallKey&, const OpenCall& call) { return call.end_ms <= now_ms; });
    const MutexLock lock(mutex);
    has_timer = !calls.empty();
    for (auto& [kind, server] : servers) {
      dispatch(server);
      has_timer = has_timer || !server.queue.empty();
    }
    return has_timer ? Next::within(kCallTimerMs) : Next::done();
  }

  void fail_calls(const std::function<bool(const CallKey&, const OpenCall&)>& is_over) {
    std::vector<OnReply> failed;
    {
      const MutexLock lock(mutex);
      std::erase_if(calls, [&](const auto& one) {
        if (!is_over(one.first, one.second)) return false;
        failed.push_back(one.second.done);
        return true;
      });
    }
    for (const OnReply& done : failed) done(no_answer());
  }

  void take_reply(const InstitutionId& from, BytesView message) {
    const std::uint8_t kind = message.front();
    ReadReply read = nullptr;
    {
      const MutexLock lock(mutex);
      if (!readers.contains(kind)) return;
      read = readers.at(kind);
    }
    const auto [id, reply] = read(message);
    OnReply done;
    if (reply) {
      const MutexLock lock(mutex);
      if (auto call = calls.extract({from, kind, id})) done = std::move(call.mapped().done);
    }
    if (done) done(reply);
  }

  /// Drops the message if the institution's share is full: its node asks again. The share is small,
  /// because dispatch() reads it on the thread that also carries the votes.
  bool push(Server& server, const InstitutionId& from, IncomingMessage message) REQUIRES(mutex) {
    const std::size_t size = message.bytes.size();
    if (server.queued[from] >= server.rules.queued_max ||
        queued_bytes[from] + size > kQueuedBytesMax ||
        !server.queue.push(from, size, std::move(message))) {
      return false;
    }
    count_queued(server, from, size);
    return true;
  }

  void count_queued(Server& server, const InstitutionId& from, std::size_t size) REQUIRES(mutex) {
    ++server.queued[from];
    queued_bytes[from] += size;
    set_timer();
  }

  void dispatch(Server& server) REQUIRES(mutex) {
    if (!certified || is_stopped || server.queue.empty()) return;
    const std::uint64_t now_ms = steady_ms();
    const std::size_t limit = server.rules.concurrency;
    const auto is_ready = [&, height = *certified](const InstitutionId& from,
                                                   const IncomingMessage& message) {
      return 2 * server.served.count(from) < limit &&
             (message.after <= height || message.is_late(now_ms));
    };
    while (server.served.size() < limit) {
      auto next = server.queue.take(is_ready);
      if (!next) return;
      --server.queued[next->first];
      queued_bytes[next->first] -= next->second.bytes.size();
      server.served.insert(next->first);
      reconciler.post(std::bind_front(&State::answer, this, std::ref(server), next->first,
                                      std::move(next->second)));
    }
  }

  void answer(Server& server, const InstitutionId& from, IncomingMessage& message) {
    const bool is_last = message.is_late(steady_ms());
    std::optional<Height> after;
    try {
      after = server.answer(from, message.bytes, is_last);
    } catch (const std::exception&) {
      // Its text may quote the request, and so name a person.
      spdlog::error("a request of institution {} could not be handled", from.hex());
    }
    const MutexLock lock(mutex);
    server.served.erase(server.served.find(from));
    if (after && !is_last) {
      const std::size_t size = message.bytes.size();
      server.queue.requeue(from, size, {std::move(message.bytes), message.arrived_ms, *after});
      count_queued(server, from, size);
    }
    dispatch(server);
  }
};

Peers::Peers(const Services& services, Reconciler& reconciler, Ports ports)
    : state_(std::make_unique<State>(services, reconciler, std::move(ports))) {}

Peers::~Peers() = default;

RequestId Peers::new_request_id() { return crypto::random_id<RequestId>(); }

std::set<InstitutionId> Peers::connected() const { return state_->ports.connected(); }

std::set<InstitutionId> Peers::wait_connected(
    const std::function<bool(const std::set<InstitutionId>&)>& are_enough, Deadline end) const {
  std::set<InstitutionId> out;
  state_->connections.wait_until([&] { return are_enough(out = connected()); }, end);
  return out;
}

Result<void> Peers::check_reachable(const CallRules& rules, const InstitutionId& to) const {
  const Services& services = state_->services;
  if (!rules.in_upgrade_mode) TRY(check_business_allowed(services.epoch().protocol_version));
  const bool is_reachable =
      to == services.self ||
      (connected().contains(to) && (rules.needs_only_connection || services.readiness.since(to)));
  if (is_reachable) return ok();
  return fail(Errc::timed_out, "its node is away");
}

/// An institution can be of several kinds, and the mesh sends nothing to the own node.
void Peers::send(const InstitutionId& to, Bytes message) {
  if (to == state_->services.self) return on_message(to, std::move(message));
  state_->ports.send(to, std::move(message));
}

void Peers::send_call(const Outgoing& call, const InstitutionId& to, OnReply done) {
  Result<void> possible = check_reachable(call.rules, to);
  {
    const MutexLock lock(state_->mutex);
    if (state_->is_stopped) possible = no_answer();
    if (possible) {
      state_->readers[call.reply_kind] = call.read_reply;
      state_->calls[{to, call.reply_kind, call.id}] = {std::exchange(done, nullptr),
                                                       steady_ms() + call.rules.timeout_ms};
      state_->set_timer();
    }
  }
  if (!possible) return done(possible.error());
  send(to, call.message);
}

std::shared_ptr<Peers::Inbox> Peers::send_to_each(const Outgoing& call,
                                                  const std::set<InstitutionId>& to) {
  auto inbox = std::make_shared<Inbox>();
  inbox->end = std::chrono::steady_clock::now() + std::chrono::milliseconds(call.rules.timeout_ms);
  inbox->awaited = to.size();
  for (const InstitutionId& one : to) {
    send_call(call, one, [inbox, one](const Result<AnyReply>& reply) {
      const MutexLock lock(inbox->mutex);
      if (reply) inbox->replies.emplace_back(one, *reply);
      --inbox->awaited;
      inbox->changed.notify_one();
    });
  }
  return inbox;
}

std::optional<std::pair<InstitutionId, Peers::AnyReply>> Peers::take(Inbox& inbox, Deadline end) {
  const MutexLock lock(inbox.mutex);
  while (inbox.replies.empty() && inbox.awaited > 0 &&
         inbox.changed.wait_until(inbox.mutex, std::min(end, inbox.end))) {
  }
  if (inbox.replies.empty()) return std::nullopt;
  auto out = std::move(inbox.replies.front());
  inbox.replies.pop_front();
  return out;
}

void Peers::add_server(std::uint8_t kind, const CallRules& rules, Answer answer) {
  const MutexLock lock(state_->mutex);
  state_->servers.erase(kind);
  state_->servers.emplace(kind, State::Server{rules, std::move(answer)});
}

void Peers::on_message(const InstitutionId& from, Bytes message) {
  if (message.empty()) return;
  const auto found = state_->servers.find(message.front());
  if (found == state_->servers.end()) return state_->take_reply(from, message);
  State::Server& server = found->second;
  const Services& services = state_->services;
  if (!server.rules.in_upgrade_mode && is_upgrade_mode(services.epoch().protocol_version)) return;
  if (!server.rules.callers(services, from)) return;
  const MutexLock lock(state_->mutex);
  if (server.rules.concurrency == kEventLoop) {
    const std::size_t size = message.size();
    state_->for_loop.push(from, size, std::move(message));
    return state_->messages.wake();
  }
  if (state_->push(server, from, {std::move(message), steady_ms(), {}})) state_->dispatch(server);
}

void Peers::on_connection(const InstitutionId& institution) {
  state_->connections.notify();
  if (institution == state_->services.self || connected().contains(institution)) return;
  // A node that starts again knows nothing of these calls.
  state_->fail_calls(
      [&](const State::CallKey& key, const auto&) { return std::get<0>(key) == institution; });
}

void Peers::on_certified(Height height) {
  const MutexLock lock(state_->mutex);
  state_->certified = std::max(height, state_->certified.value_or(height));
  for (auto& [kind, server] : state_->servers) state_->dispatch(server);
}

void Peers::stop() {
  {
    const MutexLock lock(state_->mutex);
    state_->is_stopped = true;
  }
  state_->connections.close();
  state_->fail_calls([](const auto&, const auto&) { return true; });
}

}  // namespace baolian::node
