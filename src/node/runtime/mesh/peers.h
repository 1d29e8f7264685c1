/// Calls and messages between the nodes of institutions. A call is declared once:
///
///   inline constexpr Call<EscrowRequest, EscrowReply> kEscrowCall{
///       {.callers = reads_escrows, .timeout_ms = 5'000}};
///
///   peers.serve(kEscrowCall, [](const InstitutionId& from, const EscrowRequest& request) {...});
///   TRY(const EscrowReply reply, peers.call(kEscrowCall, insurer, {.decision = decision}));
///
/// Both messages have the members `version` (replica/message_kind.h) and `request`, which is filled
/// in here. The own institution is called like any other. Nothing is sent twice.
///
/// Threads: safe for concurrent use. serve() and listen() come before the node starts.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <set>

#include "core/codec.h"
#include "node/runtime/scheduling/reconciler.h"

namespace baolian::node {

struct Services;

/// Whether an institution may send something. A reference, so that each declaration must name one.
/// It runs on the thread of the mesh, so it must be quick.
using Callers = bool (&)(const Services&, const InstitutionId&);
bool any_institution(const Services& services, const InstitutionId& id);
/// Neither suspended nor removed.
bool active_institution(const Services& services, const InstitutionId& id);

struct CallRules {
  Callers callers;  ///< others get no answer
  std::uint64_t timeout_ms;
  std::size_t concurrency = 8;   ///< answers at a time; one institution gets at most half
  std::size_t queued_max = 256;  ///< of one institution; further requests are dropped
  /// By default a call fails at once unless the other node is known to have caught up (Readiness).
  /// With this, a connection is enough.
  bool needs_only_connection = false;
  /// It is also sent and answered while the chain has an older protocol version.
  bool in_upgrade_mode = false;
};

template <typename Request, typename Reply>
struct Call : CallRules {};

/// What a handler returns: a reply; a height, to be asked again when this node has certified it; or
/// nothing. A request that has waited for ten seconds gets a last attempt.
template <typename Reply>
struct Served {
  Served() = default;
  Served(Reply value) : reply(std::move(value)) {}  // NOLINT: implicit
  Served(Height height) : after(height) {}          // NOLINT: implicit
  std::optional<Reply> reply;
  std::optional<Height> after;
};

class Peers {
 public:
  using Deadline = std::chrono::steady_clock::time_point;
  struct Ports {
    std::function<void(const InstitutionId&, Bytes)> send;
    std::function<std::set<InstitutionId>()> connected;
  };
  /// Replies to one request, in the order of their arrival.
  class Inbox;
  template <typename Reply>
  class Replies {
   public:
    explicit Replies(std::shared_ptr<Inbox> inbox) : inbox_(std::move(inbox)) {}
    /// nullopt: no further reply can come, or none came by the call's time limit or by `end`.
    std::optional<std::pair<InstitutionId, Reply>> next(Deadline end = Deadline::max()) {
      const auto one = take(*inbox_, end);
      if (!one) return std::nullopt;
      return std::pair(one->first, std::move(*static_cast<Reply*>(one->second.get())));
    }

   private:
    std::shared_ptr<Inbox> inbox_;
  };

  /// It uses `services` only after the start.
  Peers(const Services& services, Reconciler& reconciler, Ports ports);
  ~Peers();

  /// Waits for the reply, so not on the event loop. `timeout_ms` replaces the declared limit.
  /// Returns: Errc::timed_out, also at once if the other node is away or its connection ends;
  /// ApiCode::upgrade_required.
  template <typename Request, typename Reply>
  Result<Reply> call(const Call<Request, Reply>& declared, const InstitutionId& to,
                     std::type_identity_t<Request> request,
                     std::optional<std::uint64_t> timeout_ms = {}) {
    TRY(check_reachable(declared, to));
    auto reply = call_each(declared, {to}, std::move(request), timeout_ms).next();
    if (!reply) return no_answer();
    return std::move(reply->second);
  }

  /// Sends one request to those of the institutions that are not away.
  template <typename Request, typename Reply>
  Replies<Reply> call_each(const Call<Request, Reply>& declared, const std::set<InstitutionId>& to,
                           std::type_identity_t<Request> request,
                           std::optional<std::uint64_t> timeout_ms = {}) {
    return Replies<Reply>(send_to_each(outgoing(declared, request, timeout_ms), to));
  }

  /// Without a waiting thread. `done` gets what call() would return, once, unless the node stops.
  /// It runs on any thread, also within this function, and must be quick.
  template <typename Request, typename Reply>
  void call_async(const Call<Request, Reply>& declared, const InstitutionId& to,
                  std::type_identity_t<Request> request,
                  std::function<void(Result<std::type_identity_t<Reply>>)> done) {
    send_call(outgoing(declared, request, {}), to,
              [typed = std::move(done)](const Result<AnyReply>& reply) {
                if (!reply) return typed(reply.error());
                typed(std::move(*static_cast<Reply*>(reply->get())));
              });
  }

  /// `handler` takes (from, request) or (from, request, is_last_attempt), and returns what
  /// Served<Reply> takes. It may wait, and runs on several threads.
  template <typename Request, typename Reply, typename Handler>
  void serve(const Call<Request, Reply>& declared, Handler handler) {
    add_server(kind_of<Request>(), declared,
               [this, handler](const InstitutionId& from, BytesView message,
                               bool is_last) -> std::optional<Height> {
                 const auto request = decode<Request>(message);
                 if (!request) return std::nullopt;
                 Served<Reply> out;
                 if constexpr (std::is_invocable_v<Handler, InstitutionId, const Request&, bool>) {
                   out = handler(from, *request, is_last);
                 } else {
                   out = handler(from, *request);
                 }
                 if (!out.reply) return out.after;
                 out.reply->request = request->request;
                 send(from, encode(*out.reply));
                 return std::nullopt;
               });
  }

  /// For messages without a reply. `handler` takes (from, message). The event loop limits only
  /// the bytes that wait. In upgrade mode a message is dropped, unless its type declares
  /// `static constexpr bool kInUpgradeMode = true`.
  template <typename Message, typename Handler>
  void listen(Callers senders, Handler handler, std::size_t concurrency = kEventLoop,
              std::size_t queued_max = 256) {
    CallRules rules{senders, 0, concurrency, queued_max};
    rules.in_upgrade_mode = requires { requires Message::kInUpgradeMode; };
    add_server(
        kind_of<Message>(), rules,
        [handler](const InstitutionId& from, BytesView bytes, bool) -> std::optional<Height> {
          if (auto message = decode<Message>(bytes)) handler(from, *std::move(message));
          return std::nullopt;
        });
  }

  std::set<InstitutionId> connected() const;
  /// For a node that has just started. Returns the connected institutions, once they are enough or
  /// at `end`.
  std::set<InstitutionId> wait_connected(
      const std::function<bool(const std::set<InstitutionId>&)>& are_enough, Deadline end) const;

  // For the runtime and tests only.
  void on_message(const InstitutionId& from, Bytes message);
  /// A connection to a node of the institution began or ended.
  void on_connection(const InstitutionId& institution);
  /// Requests wait for the first call.
  void on_certified(Height height);
  /// Ends all calls, also later ones.
  void stop();

 private:
  using AnyReply = std::shared_ptr<void>;
  using OnReply = std::function<void(const Result<AnyReply>&)>;
  using Answer =
      std::function<std::optional<Height>(const InstitutionId&, BytesView, bool is_last)>;
  /// The reply is null if the bytes are none.
  using ReadReply = std::pair<RequestId, AnyReply> (*)(BytesView);
  struct Outgoing {
    CallRules rules;
    RequestId id;
    Bytes message;
    std::uint8_t reply_kind;
    ReadReply read_reply;
  };
  struct State;

  template <typename Message>
  static constexpr std::uint8_t kind_of() {
    return decltype(Message::version)::kValue;
  }
  template <typename Request, typename Reply>
  static Outgoing outgoing(const Call<Request, Reply>& declared, Request& request,
                           std::optional<std::uint64_t> timeout_ms) {
    request.request = new_request_id();
    CallRules rules = declared;
    rules.timeout_ms = timeout_ms.value_or(declared.timeout_ms);
    return {rules, request.request, encode(request), kind_of<Reply>(),
            [](BytesView bytes) -> std::pair<RequestId, AnyReply> {
              auto reply = decode<Reply>(bytes);
              if (!reply) return {};
              const RequestId id = reply->request;
              return {id, std::make_shared<Reply>(*std::move(reply))};
            }};
  }
  static RequestId new_request_id();
  static Error no_answer() { return fail(Errc::timed_out, "its node did not answer"); }
  static std::optional<std::pair<InstitutionId, AnyReply>> take(Inbox& inbox, Deadline end);
  Result<void> check_reachable(const CallRules& rules, const InstitutionId& to) const;
  void send(const InstitutionId& to, Bytes message);
  void send_call(const Outgoing& call, const InstitutionId& to, OnReply done);
  std::shared_ptr<Inbox> send_to_each(const Outgoing& call, const std::set<InstitutionId>& to);
  void add_server(std::uint8_t kind, const CallRules& rules, Answer answer);

  std::unique_ptr<State> state_;
};

}  // namespace baolian::node
