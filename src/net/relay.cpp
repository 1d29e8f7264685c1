#include "net/relay.h"

#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <functional>
#include <map>
#include <set>
#include <thread>

#include "core/mutex.h"
#include "core/thread_name.h"
#include "crypto/random.h"
#include "net/listen.h"

namespace baolian::net {

struct Relay::State {
  using Socket = boost::asio::ip::tcp::socket;
  using Failure = boost::system::error_code;
  using Steady = std::chrono::steady_clock;
  using Then = std::function<void(Failure, std::size_t)>;
  static constexpr std::size_t kCopyBytes = 16 * 1024;

  struct Stream {
    Stream(boost::asio::io_context& io, const PublicKey& by)
        : asker(by), ends{Socket(io), Socket(io)}, timer(io) {}
    PublicKey asker;
    std::array<Ticket, 2> tickets{crypto::random_id<Ticket>(), crypto::random_id<Ticket>()};
    std::array<Socket, 2> ends;
    std::array<Bytes, 2> buffers;  ///< of what came from each end
    boost::asio::steady_timer timer;
    Steady::time_point expires;
    bool is_closed = false;
  };
  using Shared = std::shared_ptr<Stream>;

  explicit State(const RelayLimits& given) : limits(given) {}

  void watch(const Shared& stream) {
    stream->timer.expires_at(stream->expires);
    stream->timer.async_wait(std::function<void(Failure)>([this, stream](Failure) {
      if (stream->is_closed) return;
      Steady::now() < stream->expires ? watch(stream) : close(*stream);
    }));
  }

  void arrive(const Shared& stream, std::size_t end, int socket) {
    Failure failure;
    // Asio uses the protocol only to read addresses, so v6() also suits an IPv4 socket here.
    if (stream->is_closed ||
        stream->ends[end].assign(boost::asio::ip::tcp::v6(), socket, failure)) {
      ::close(socket);
      return;
    }
    send_promptly(stream->ends[end]);
    if (!stream->ends[1 - end].is_open()) return;
    for (const std::size_t from : {0UZ, 1UZ}) {
      stream->buffers[from].resize(kCopyBytes);
      copy(stream, from);
    }
  }

  void copy(const Shared& stream, std::size_t from) {
    stream->expires = Steady::now() + std::chrono::milliseconds(limits.silence_ms);
    const Then on_read = [this, stream, from](Failure unread, std::size_t size) {
      if (unread) return close(*stream);
      boost::asio::async_write(stream->ends[1 - from],
                               boost::asio::buffer(stream->buffers[from], size),
                               Then([this, stream, from](Failure unwritten, std::size_t) {
                                 unwritten ? close(*stream) : copy(stream, from);
                               }));
    };
    stream->ends[from].async_read_some(boost::asio::buffer(stream->buffers[from]), on_read);
  }

  void close(Stream& stream) {
    if (std::exchange(stream.is_closed, true)) return;
    for (Socket& end : stream.ends) end = Socket(io);
    stream.timer.cancel();
    const MutexLock lock(mutex);
    for (const Ticket& ticket : stream.tickets) awaited.erase(ticket);
    askers.erase(askers.find(stream.asker));
  }

  const RelayLimits limits;
  boost::asio::io_context io{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work =
      boost::asio::make_work_guard(io);
  mutable Mutex mutex;
  std::map<Ticket, Shared> awaited GUARDED_BY(mutex);
  std::multiset<PublicKey> askers GUARDED_BY(mutex);  ///< one for each stream
  std::jthread thread;
};

Relay::Relay(const RelayLimits& limits) : state_(std::make_unique<State>(limits)) {}

Relay::~Relay() { state_->io.stop(); }

std::expected<std::array<Ticket, 2>, JoinRefusal> Relay::reserve(const PublicKey& asker) {
  State& state = *state_;
  const MutexLock lock(state.mutex);
  if (state.askers.count(asker) >= state.limits.streams_of_asker) {
    return std::unexpected(JoinRefusal::asker_limit);
  }
  if (state.askers.size() >= state.limits.streams) return std::unexpected(JoinRefusal::relay_full);
  if (!state.thread.joinable()) {
    state.thread = std::jthread([&state] {
      name_thread("relay");
      state.io.run();
    });
  }
  const auto stream = std::make_shared<State::Stream>(state.io, asker);
  stream->expires = State::Steady::now() + std::chrono::milliseconds(state.limits.ticket_ms);
  state.askers.insert(asker);
  for (const Ticket& ticket : stream->tickets) state.awaited.emplace(ticket, stream);
  boost::asio::post(state.io, [&state, stream] { state.watch(stream); });
  return stream->tickets;
}

void Relay::take(int socket, const Ticket& ticket) {
  State& state = *state_;
  const MutexLock lock(state.mutex);
  const auto found = state.awaited.extract(ticket);
  if (found.empty()) {
    ::close(socket);
    return;
  }
  boost::asio::post(state.io, [&state, stream = found.mapped(), socket, ticket] {
    state.arrive(stream, ticket == stream->tickets[0] ? 0 : 1, socket);
  });
}

std::size_t Relay::streams() const {
  const MutexLock lock(state_->mutex);
  return state_->askers.size();
}

}  // namespace baolian::net
