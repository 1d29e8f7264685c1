#include "node/runtime/api/api.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crypto/hash.h"
#include "node/runtime/api/api_errors.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/node_api.h"
#include "node/runtime/api/served_member.h"
#include "node/runtime/base/outlet_member.h"
#include "node/runtime/base/upgrade_mode.h"
#include "node/runtime/base/version.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/submit/withdrawals.h"

namespace baolian::node {
namespace {

using api::error_response;
using api::json;

constexpr const char* kOctets = "application/octet-stream";
/// Each queued write holds a connection (HttpsServerConfig::connections_max). The limit leaves
/// connections for reads while writes wait for a quorum.
constexpr std::size_t kWritesMax = 512;
constexpr std::size_t kJobsMax = 10'000;
/// Threads that may wait for a height; fewer than there are for questions.
constexpr std::size_t kWaitingMax = 24;
constexpr auto kHeightWait = std::chrono::seconds(5);

std::vector<std::string> segments(const std::string& path) {
  std::vector<std::string> out;
  std::string part;
  for (const char c : path + "/") {
    if (c != '/') {
      part.push_back(c);
    } else if (!part.empty()) {
      out.push_back(std::move(part));
      part.clear();
    }
  }
  return out;
}

const ApiRoute* route_in(const std::vector<ApiRoute>& routes, std::string_view method,
                         const std::vector<std::string>& path) {
  const auto found = std::ranges::find_if(routes, [&](const ApiRoute& route) {
    return route.method == method && route.has_path(path);
  });
  return found == routes.end() ? nullptr : &*found;
}

/// True for a list about a person: the question is recorded, so a GET waits for a certificate.
bool is_person_list(const net::HttpRequest& request) {
  const auto kind = request.query.find("kind");
  return kind != request.query.end() && kind->second.ends_with("_of_subject");
}

bool is_transactions(const net::HttpRequest& request) {
  return request.method == "POST" && request.path == "/v1/transactions";
}

/// The method by which a route is found. HEAD is a GET whose body the server omits (RFC 9110,
/// 9.3.2); load balancers and monitors use it.
std::string_view routed_method(const net::HttpRequest& request) {
  return request.method == "HEAD" ? "GET" : std::string_view(request.method);
}

/// True for a health check. A server thread answers it directly, without a queue.
bool is_health(const net::HttpRequest& request) {
  return routed_method(request) == "GET" && request.path == "/healthz";
}

/// True for paths that need no signature.
bool is_open(const net::HttpRequest& request) {
  return request.path == "/healthz" || request.path == "/readyz" || request.path == "/version" ||
         request.path == "/openapi.json";
}

std::string lower_ascii(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c;
  return out;
}

bool only_asks(const net::HttpRequest& request) {
  return (routed_method(request) == "GET" && request.path != "/v1/status") ||
         request.path.starts_with("/v1/audit") || request.path.ends_with("/query");
}

std::optional<std::string_view> bearer_token(const net::HttpRequest& request) {
  constexpr std::string_view kBearer = "bearer ";
  const std::string_view header = net::find_header(request.headers, "authorization").value_or("");
  if (lower_ascii(header.substr(0, kBearer.size())) != kBearer) return std::nullopt;
  return header.substr(kBearer.size());
}

/// RFC 6750, 3.1.
net::HttpResponse refused_token_response(const Error& error) {
  const bool lacks_route = error.code == Errc::rejected;
  if (!lacks_route && error.code != Errc::not_authorized) return error_response(error);
  net::HttpResponse out =
      error_response(fail(Errc::not_authorized, error.context), {},
                     "ask the security administrator for a token that allows this");
  out.status = lacks_route ? 403 : 401;
  out.headers.emplace_back("WWW-Authenticate", lacks_route ? R"(Bearer error="insufficient_scope")"
                                                           : R"(Bearer error="invalid_token")");
  return out;
}

/// Answers and logs a request whose signature or token does not count. The log gets the route and
/// nothing that the sender wrote: a path can have a person's number, a header a secret.
net::HttpResponse refuse_credentials(const net::HttpRequest& request, const ApiRoute* route,
                                     const Error& error) {
  net::HttpResponse out =
      bearer_token(request) ? refused_token_response(error) : api::unsigned_response(error);
  if (out.status == 401 || out.status == 403) {
    spdlog::warn("refused the credentials of a request from {} for {}: {}", request.remote_address,
                 route != nullptr ? route_name(*route) : "an unknown path", error.context);
  }
  return out;
}

/// The chain names the member of an access, but only the institution of other writes.
Result<void> log_token_write(const ApiRoute& route, const ApiCall& call) {
  if (!call.key.is_zero() || route.records_access || only_asks(call.http)) return ok();
  // The lines of an access log are kept with their sender, and may come one by one.
  if (route.path.starts_with("/v1/accesses/*")) return ok();
  return api::log_action(call.services, call.member, "token use", route_name(route),
                         "from " + call.http.remote_address);
}

/// The lists of claims and cases have amounts only on request. Without them they need no quorum.
bool waits_for_entry(const ApiRoute& route, const net::HttpRequest& request) {
  const bool is_list = route.path == "/v1/claims" || route.path == "/v1/cases";
  return route.records_access && (!is_list || request.query.contains("amounts"));
}

/// Routes that judge a request by the state, and bind no request id. A write that binds one waits
/// in accept_work(), a reversal in its handler, and a report of stays in DischargeReporter, which
/// keeps its order of arrival.
constexpr std::string_view kPathsJudgedByState[] = {
    "/v1/claims/*/to-person",     "/v1/counter/preview",  "/v1/discharges/check",
    "/v1/policies/changes/check", "/v1/policies/confirm", "/v1/policies/import",
    "/v1/policies/past/check"};

/// Otherwise an answer could be final, and an older request could still take effect after it.
Result<void> follow_earlier_writes(Submitter& submitter, const Monitor& monitor) {
  if (!submitter.has_unanswered()) return ok();
  TRY(monitor.expect_blocks());
  return submitter.wait_for_unanswered();
}

/// Routes for signed operations take several kinds, so the operation in the body decides.
bool sends_withdrawal(const ApiRoute& route, const json& body) {
  if (!route.path.ends_with("/operations")) return route.withdraws_right;
  const auto kind = api::number_or(body, "kind", 0, 1, UINT16_MAX);
  auto content = api::hex_member(body, "content");
  if (!kind || !content) return false;
  ledger::Operation operation;
  operation.kind = static_cast<std::uint16_t>(*kind);
  operation.content = *std::move(content);
  return withdraws_right(operation);
}

/// The reversal of a bill withdraws a right too, but never the asker's.
bool may_end_own_key(const ApiRoute& route, const json& body) {
  return route.roles.is_person() || (sends_withdrawal(route, body) && !route.is_known_by_content);
}

Error unsigned_error() { return fail(Errc::not_authorized, "the request is not signed"); }

/// True for JSON and for types that HTTP clients send by default. A file may also be XML: its
/// reader recognizes the format by itself.
bool has_readable_type(const ApiRoute& route, const net::HttpRequest& request) {
  const std::string type =
      lower_ascii(net::find_header(request.headers, "content-type").value_or(""));
  if (route.takes_file && type.contains("xml")) return true;
  if (route.takes_file && route.path.starts_with("/v1/accesses/")) {
    return !type.starts_with("multipart/");
  }
  return type.empty() || type.contains("json") || type.starts_with("text/plain") ||
         type.starts_with(kOctets) || type.starts_with("application/x-www-form-urlencoded");
}

/// FHIR's answer to a create has the status 201 and the address of the new resource.
void mark_created(const net::HttpRequest& request, net::HttpResponse& response) {
  if (response.status != 200) return;
  const std::string id = json::parse(response.body).value("id", "");
  if (id.empty()) return;
  response.status = 201;
  response.headers.emplace_back("Location",
                                "/v1/accesses/" + segments(request.path)[2] + "/AuditEvent/" + id);
}

/// An exception in a handler must not end the node.
net::HttpResponse answer_safely(const net::HttpRequest& request, const auto& answer) {
  try {
    return answer();
  } catch (const UnreadableRow& row) {
    return error_response(fail(row.code, row.what()));
  } catch (const std::exception& error) {
    spdlog::error("{} {}: {}", request.method, request.path, error.what());
    return error_response(fail(Errc::internal, "this node could not handle the request"));
  }
}

}  // namespace

/// A request until its answer. If it is dropped before, its responder answers 500.
struct Api::Job : std::enable_shared_from_this<Job> {
  Job(net::HttpRequest asked, net::Responder to, RequestPool& on)
      : request(std::move(asked)), responder(std::move(to)), pool(on) {}
  ~Job() {
    end_requests();
    if (waiting_accesses != nullptr) --*waiting_accesses;
  }
  Job(const Job&) = delete;
  Job& operator=(const Job&) = delete;

  void respond(net::HttpResponse response) {
    end_requests();
    responder.respond(std::move(response));
  }

  void end_requests() {
    for (const RequestId& id : std::exchange(begun, {}))
      call->services.submitter.end_request(id, call->waits_for_person);
  }

  net::HttpRequest request;
  net::Responder responder;
  RequestPool& pool;
  json body;
  std::optional<ApiCall> call;
  std::vector<RequestId> begun;  ///< by api::request_id()
  /// The first thread must then leave `call` and `begun` alone.
  bool is_answered_later = false;
  std::atomic<std::size_t>* waiting_accesses = nullptr;  ///< that count this one
};

std::string route_name(const ApiRoute& route) {
  return std::string(route.method).append(" ").append(route.path);
}

std::vector<ApiRoute> resource_routes() {
  return joined({status_routes(), product_routes(), policy_routes(), consent_routes(),
                 person_key_routes(), record_routes(), discharge_routes(), claim_routes(),
                 payment_routes(), evidence_routes()});
}

std::vector<ApiRoute> with_list_of_routes(const std::vector<ApiRoute>& routes) {
  std::vector<ApiRoute> out = joined({{v1::described_route<v1::ListRoutes>()}, routes});
  v1::ListRoutes::Out list;
  for (const ApiRoute& route : out) {
    list.routes.emplace_back(std::string(route.method), std::string(route.path),
                             std::string(route.summary), route.records_access, route.allows_token,
                             route.roles.list());
  }
  out.front().handler = [text = api::answer_json(list).dump()](const ApiCall&) { return text; };
  return out;
}

Api::Api(const Services& services, ApiParts parts, SubmissionQueue& transactions,
         Height recovered_at, const Hash& certificate_fingerprint, std::vector<ApiRoute> routes,
         ApiDescription description, TokenCheck check_token, OpenRoute open_route)
    : services_(services),
      parts_(std::move(parts)),
      transactions_(transactions),
      recovered_at_(recovered_at),
      authenticator_(
          services.chain.chain_id(), crypto::verifier(),
          {.server = certificate_fingerprint,
           .started = services.clock(),
           .may_ask =
               [this](const PublicKey& key) { return member_with(key) || is_person_key(key); }}),
      routes_(std::move(routes)),
      description_(std::move(description)),
      check_token_(std::move(check_token)),
      open_route_(std::move(open_route)) {}

Api::~Api() { stop(); }

void Api::stop() {
  for (RequestPool* pool : {&writes_, &accesses_, &questions_, &strangers_}) pool->stop();
}

RequestPool& Api::pool_of(const net::HttpRequest& request) {
  if (is_of_stranger(request) || is_of_outlet(request)) return strangers_;
  if (is_transactions(request) || is_open(request)) return questions_;
  const ApiRoute* const route = find_route(routed_method(request), segments(request.path));
  if (route != nullptr && route->is_frequent) return accesses_;
  if (routed_method(request) != "GET") return writes_;
  const bool waits =
      route != nullptr && (waits_for_entry(*route, request) || is_person_list(request));
  return waits ? writes_ : questions_;
}

net::HttpHandler Api::handler() {
  return [this](net::HttpRequest request, net::Responder responder) {
    if (is_health(request)) {
      net::HttpResponse running;
      running.body = "{\"ok\":true}";
      responder.respond(std::move(running));
      return;
    }
    RequestPool& pool = pool_of(request);
    const bool is_full =
        &pool == &questions_ || &pool == &strangers_
            ? pool.waiting() >= kJobsMax
            : writes_.waiting() + accesses_.waiting() + waiting_accesses_ >= kWritesMax;
    auto job = std::make_shared<Job>(std::move(request), responder, pool);
    if (is_full || !pool.add([this, job = std::move(job)] { run(*job); }))
      responder.respond(error_response(fail(Errc::busy, "too many requests wait")));
  };
}

void Api::run(Job& job) {
  if (is_transactions(job.request)) return take_transactions(job);
  net::HttpResponse out = answer_safely(job.request, [&] { return answer(job); });
  if (!job.is_answered_later) job.respond(std::move(out));
}

/// Each transaction has its own signature, so the request needs none. The response is sent when the
/// last transaction is certified; no thread waits for it.
void Api::take_transactions(Job& job) {
  auto message = decode<SignedTransactions>(as_bytes(job.request.body));
  if (message && message->transactions.empty()) {
    message = fail(Errc::bad_argument, "the call holds no transaction");
  }
  if (!message) {
    job.responder.respond(error_response(message.error()));
    return;
  }
  if (const auto allowed = allow_business();
      !allowed && std::ranges::any_of(message->transactions, is_business)) {
    job.responder.respond(error_response(allowed.error()));
    return;
  }
  auto accepted = parts_.monitor.accept_work();
  if (!accepted && std::ranges::all_of(message->transactions, only_withdraws_rights))
    accepted = ok();
  if (accepted) accepted = parts_.monitor.expect_blocks();
  if (!accepted) {
    job.responder.respond(error_response(accepted.error()));
    return;
  }
  transactions_.submit(std::move(message->transactions),
                       [responder = std::move(job.responder)](const TransactionOutcomes& outcomes) {
                         net::HttpResponse out;
                         out.content_type = kOctets;
                         out.body = std::string(as_text(encode(outcomes)));
                         responder.respond(std::move(out));
                       });
}

/// Returns the key that signed the request or its connection, if the signature is valid.
Result<PublicKey> Api::authenticate(const net::HttpRequest& request) {
  const auto header = net::find_header(request.headers, "authorization");
  if (!header) return unsigned_error();
  if (is_connection_signature(*header))
    return authenticator_.check_connection(*header, request.connection.get());
  const auto* const admission =
      static_cast<const ApiAuthenticator::Admission*>(request.admission.get());
  return authenticator_.check(*header, request.method, request.target, request.body,
                              services_.clock(), admission);
}

std::optional<contracts::MemberState> Api::member_with(const PublicKey& key) const {
  auto out = member_of_key(services_.state(), key);
  if (out || !services_.config.region_office) return out;
  out = member_by_id(services_.state(), services_.self, outlet_member_id(key));
  return out && is_outlet(*out) ? out : std::nullopt;
}

bool Api::is_outlet(const contracts::MemberState& member) const {
  return services_.config.region_office && !outlet_code(member.member.software).empty();
}

/// Knows the sender only of a request with a body.
bool Api::is_of_outlet(const net::HttpRequest& request) const {
  if (!services_.config.region_office) return false;
  const auto key = PublicKey::from_hex_text(request.client);
  const auto member = key ? member_with(*key) : std::nullopt;
  return member && is_outlet(*member);
}

/// Returns the member with this key, if the member belongs to this node's institution.
Result<contracts::MemberState> Api::admit(const PublicKey& key) const {
  const auto member = member_with(key);
  const auto block_time = services_.chain.header(services_.chain.height())->timestamp;
  const TimeMs now = std::max(block_time, services_.clock());
  // A replaced key works for some more minutes, but not after the member was locked out.
  const auto present =
      member ? member_by_id(services_.state(), member->institution, member->member.id) : member;
  if (!member || !member->is_valid_at(now) || !present || !present->is_valid_at(now)) {
    return fail(Errc::not_authorized, "this key is no valid member of the chain");
  }
  if (member->institution != services_.self) {
    return fail(Errc::not_authorized, "this node serves the members of another institution");
  }
  return *member;
}

bool Api::is_person_key(const PublicKey& key) const {
  return parts_.is_person_key && parts_.is_person_key(key);
}

Result<contracts::MemberState> Api::admit_person(const PublicKey& key) const {
  if (is_person_key(key)) return contracts::MemberState{};
  return fail(Errc::not_authorized, "this path is for a person's key that is registered here");
}

/// Requires the signature header or token of a valid member before the server reads a body, because
/// bodies use memory.
net::HttpHeaderCheck Api::header_check() {
  return [this](net::HttpRequest& request) -> std::optional<net::HttpResponse> {
    if (is_of_stranger(request)) return open_route_.check_header(request);
    if (is_transactions(request) || is_open(request)) return std::nullopt;
    const auto route = [&] { return find_route(routed_method(request), segments(request.path)); };
    const auto take_sender = [&](const PublicKey& key) -> std::optional<net::HttpResponse> {
      request.client = key.hex();
      const auto member = admit(key);
      if (member || is_person_key(key)) return std::nullopt;
      return error_response(member.error());
    };
    const auto header = net::find_header(request.headers, "authorization");
    if (!header) return refuse_credentials(request, route(), unsigned_error());
    if (const auto token = bearer_token(request); token || is_connection_signature(*header)) {
      const auto key = token ? check_token_(*token, request, route()) : authenticate(request);
      if (!key) return refuse_credentials(request, route(), key.error());
      return take_sender(*key);
    }
    auto admitted = authenticator_.admit(*header, services_.clock());
    if (!admitted) return refuse_credentials(request, route(), admitted.error());
    request.admission = *admitted;
    return take_sender((*admitted)->key);
  };
}

Result<void> Api::reach_certified(Height height, std::chrono::milliseconds patience) {
  const ledger::Chain& chain = services_.chain;
  const auto behind = [&] {
    return "this node is at certified height " + std::to_string(chain.certified_height().value) +
           ", the answer needs " + std::to_string(height.value);
  };
  if (chain.certified_height() >= height) return ok();
  if (waiting_.fetch_add(1) >= kWaitingMax) {
    --waiting_;
    return fail(Errc::busy, behind() + ", and others wait already");
  }
  services_.submitter.wait_until([&] { return chain.certified_height() >= height; },
                                 std::chrono::steady_clock::now() + patience);
  --waiting_;
  if (chain.certified_height() < height) return fail(Errc::timed_out, behind());
  return ok();
}

/// After a crash the store lacks the newest blocks, and the node executes them again from its log.
/// The older state would refuse a write for what the chain already has, and would show a paid claim
/// as open again.
Result<void> Api::reach_recovered() {
  if (reach_certified(recovered_at_, kHeightWait)) return ok();
  return fail(Errc::busy, "this node has just started and is at certified height " +
                              std::to_string(services_.chain.certified_height().value) +
                              " of at least " + std::to_string(recovered_at_.value) +
                              "; ask again shortly");
}

/// A node that lacks blocks cannot tell which protocol version the network has.
Result<void> Api::allow_business() const {
  auto allowed = check_business_allowed(services_.epoch().protocol_version);
  if (allowed) return allowed;
  if (services_.chain.certified_height() < recovered_at_) {
    return fail(Errc::busy, "this node has just started; ask again shortly");
  }
  const Health health = judge(parts_.monitor.facts());
  if (health.reason != "behind" && health.reason != "joining") return allowed;
  return fail(Errc::busy, health.message + ". Nothing was done");
}

/// Waits for the height in `min_height`. A client whose write was acknowledged at a height on any
/// node can thereby see it on this node too (RULES.md X5).
Result<void> Api::reach_min_height(const net::HttpRequest& request) {
  TRY(const std::uint64_t wanted, api::query_number(request, "min_height", 0));
  return reach_certified(Height{wanted}, kHeightWait);
}

const std::string& Api::openapi() const {
  std::call_once(openapi_made_, [this] { openapi_ = description_.openapi(); });
  return openapi_;
}

/// Answers requests that need no signature.
net::HttpResponse Api::answer_open(const net::HttpRequest& request) const {
  if (routed_method(request) != "GET") return api::method_response("GET, HEAD");
  if (request.path == "/openapi.json") return {.body = openapi()};
  net::HttpResponse out;
  if (request.path == "/version") {
    out.body = api::answer_json(
                   v1::ShowVersion::Out{std::string(version_number()), std::string(commit_id())})
                   .dump();
    return out;
  }
  const Health health = judge(parts_.monitor.facts());
  out.status = health.is_ready ? 200 : 503;
  out.body = api::answer_json(v1::CheckReady::Out{health.is_ready, std::string(health.reason),
                                                  health.message, std::string(health.what_to_do)})
                 .dump();
  return out;
}

bool Api::is_of_stranger(const net::HttpRequest& request) const {
  return request.method == "POST" && request.path == open_route_.path;
}

net::HttpResponse Api::answer_stranger(const net::HttpRequest& request) {
  const ledger::Chain& chain = services_.chain;
  const auto gateway = member_of_key(services_.state(), services_.gateway_key().public_key());
  if (!gateway || chain.certified_height() < recovered_at_) {
    return error_response(fail(Errc::busy, "this node has just started"));
  }
  if (const auto allowed = allow_business(); !allowed) return error_response(allowed.error());
  const json body = json::object();
  ApiCall call{services_, parts_, request, body, *gateway, segments(request.path)};
  call.begin_change = [](std::uint32_t) { return ok(); };
  // The places of reach_certified() are those of the members.
  call.reach_certified = [&](Height height, std::chrono::milliseconds patience) -> Result<void> {
    const auto is_certified = [&] { return chain.certified_height() >= height; };
    services_.submitter.wait_until(is_certified, std::chrono::steady_clock::now() + patience);
    if (is_certified()) return ok();
    return fail(Errc::timed_out, "the newest block is not certified yet");
  };
  return open_route_.handler(call);
}

net::HttpResponse Api::answer(Job& job) {
  if (is_of_stranger(job.request)) return answer_stranger(job.request);
  if (is_open(job.request)) return answer_open(job.request);
  net::HttpResponse out = answer_signed(job);
  return job.is_answered_later ? out : with_chain_headers(std::move(out), only_asks(job.request));
}

LaterAnswer Api::answer_later(const ApiRoute& route, Job& job) {
  job.is_answered_later = true;
  if (route.is_frequent) {
    job.waiting_accesses = &waiting_accesses_;
    ++waiting_accesses_;
  }
  const auto finish = [this, &route](const ApiCall& call, const auto& rest) {
    const ServedMember served(call.member.member.id);
    return with_chain_headers(route_response(route, rest(), call), only_asks(call.http));
  };
  return [finish, kept = job.shared_from_this()](std::function<Result<std::string>()> rest) {
    kept->pool.add([finish, kept, rest = std::move(rest)] {
      kept->respond(answer_safely(kept->request, [&] { return finish(*kept->call, rest); }));
    });
  };
}

/// The newest block time goes with each answer: clients that sign with an expiry count from it if
/// it is ahead of their clock (expiry_base).
net::HttpResponse Api::with_chain_headers(net::HttpResponse out, bool is_question) const {
  const auto newest = services_.chain.header(services_.chain.certified_height());
  if (newest) {
    out.headers.emplace_back(api::kBlockTimeHeader, std::to_string(newest->timestamp.value));
  }
  if (is_question && out.status == 200) {
    const Health health = judge(parts_.monitor.facts());
    if (!follows_chain(health)) out.headers.emplace_back(api::kBehindHeader, health.message);
  }
  return out;
}

net::HttpResponse Api::answer_signed(Job& job) {
  const net::HttpRequest& request = job.request;
  const std::vector<std::string> path = segments(request.path);
  const ApiRoute* const route = find_route(routed_method(request), path);
  const auto token = bearer_token(request);
  const auto key = token ? check_token_(*token, request, route) : authenticate(request);
  if (!key) return refuse_credentials(request, route, key.error());
  const auto member =
      route != nullptr && route->roles.is_person() ? admit_person(*key) : admit(*key);
  if (!member) return error_response(member.error());
  if (route == nullptr) return no_route(path);
  if (!route->in_upgrade_mode) {
    if (const auto allowed = allow_business(); !allowed) return error_response(allowed.error());
  }
  const PublicKey signer = token ? PublicKey{} : *key;
  if (is_outlet(*member)) return answer_outlet(*member, signer, job);
  return answer_member(*route, *member, signer, job);
}

/// In its routes, an outlet may do what a clerk does. The chain still judges it as a gateway.
net::HttpResponse Api::answer_outlet(contracts::MemberState outlet, const PublicKey& key,
                                     Job& job) {
  const ApiRoute* const route =
      route_in(outlet_routes_, routed_method(job.request), segments(job.request.path));
  if (route == nullptr) {
    return error_response(
        fail(Errc::not_authorized, "an outlet may only settle its own bills and read its account"),
        {}, "docs/guides/outlets.md lists its commands");
  }
  outlet.member.roles.push_back(Role::data_officer);
  return answer_member(*route, outlet, key, job);
}

/// `key`: zero for a token.
net::HttpResponse Api::answer_member(const ApiRoute& route, const contracts::MemberState& member,
                                     const PublicKey& key, Job& job) {
  const net::HttpRequest& request = job.request;
  Result<json> body = api::check_fields(route, request);
  if (!body) return error_response(body.error());
  if (route.method == "GET") {
    if (auto reached = reach_min_height(request); !reached) {
      return error_response(reached.error());
    }
  } else if (!request.body.empty() && !has_readable_type(route, request)) {
    net::HttpResponse out =
        error_response(fail(Errc::bad_argument, "the body's Content-Type is not JSON"), {},
                       "send JSON, with Content-Type: application/json");
    out.status = 415;
    return out;
  }
  if (route.method != "GET") {
    if (auto known = parts_.monitor.await_directory(); !known) return error_response(known.error());
  }
  if (!route.names_its_height) {
    if (auto recovered = reach_recovered(); !recovered) return error_response(recovered.error());
  }
  job.body = *std::move(body);
  job.call.emplace(
      ApiCall{services_, parts_, request, job.body, member, segments(request.path), key});
  return answer_route(route, job);
}

/// Refuses new work while the disk is almost full, or while no block can be made. With a full disk,
/// a read of a record goes on, because it may be urgent and writes little. So does whatever
/// withdraws a right. A repeated request whose operation was sent before always goes on.
Result<void> Api::accept_work(const ApiRoute& route, const ApiCall& call,
                              const RequestId& id) const {
  auto accepted = route.records_access ? ok() : parts_.monitor.accept_work();
  if (!accepted && sends_withdrawal(route, call.body)) accepted = ok();
  if (accepted) accepted = parts_.monitor.expect_blocks();
  if (accepted && !services_.submitter.has_unanswered()) return ok();
  const auto earlier = services_.submitter.outcome_of(id);
  if (earlier || earlier.error().code != Errc::not_found) return ok();
  if (!accepted) return accepted;
  return follow_earlier_writes(services_.submitter, parts_.monitor);
}

/// Runs the handler. While it works, request ids are bound to the content of the request.
net::HttpResponse Api::answer_route(const ApiRoute& route, Job& job) {
  ApiCall& call = *job.call;
  if (const auto checked = kept_.check_id(route, call); !checked) {
    return error_response(checked.error(), call.request_id);
  }
  auto allowed = route.roles.is_person() ? ok() : route.roles.require(call.member);
  if (allowed) allowed = api::check_required(route, call.body);
  if (!allowed) return error_response(allowed.error(), {});
  call.answer_later = [&] { return answer_later(route, job); };
  call.reach_certified = std::bind_front(&Api::reach_certified, this);
  call.begin_change = [](std::uint32_t) -> Result<void> { return ok(); };
  call.bind = [&](const RequestId& id, const Hash& asked) -> Result<void> {
    TRY(accept_work(route, call, id));
    const Hash keyed =
        crypto::hmac(services_.keys.salt_of("request-content", id).view(), {asked.view()});
    const auto content = RequestContent::from(keyed.view().first(RequestContent::kSize));
    if (call.is_signed_by_person) {
      services_.submitter.begin_signed_request(id, content);
    } else {
      TRY(services_.submitter.begin_request(id, content));
    }
    job.begun.push_back(id);
    return ok();
  };
  auto accepted = route.is_known_by_content ? parts_.monitor.accept_work() : ok();
  // An answer that waits for its entry on the chain would wait in vain.
  if (accepted && route.method == "GET" && waits_for_entry(route, call.http)) {
    accepted = parts_.monitor.expect_blocks();
  }
  if (accepted && std::ranges::count(kPathsJudgedByState, route.path) > 0) {
    accepted = follow_earlier_writes(services_.submitter, parts_.monitor);
  }
  if (accepted) accepted = log_token_write(route, call);
  const ServedMember served(call.member.member.id);
  auto body = accepted ? kept_.answer(route, call) : Result<std::string>(accepted.error());
  if (job.is_answered_later) return {};
  net::HttpResponse out = route_response(route, std::move(body), call);
  if (route.path == "/v1/accesses/*/AuditEvent") mark_created(call.http, out);
  return out;
}

/// A request can wait for long, so its answer needs the asker's rights once more.
std::optional<net::HttpResponse> Api::refuse_late(const ApiRoute& route,
                                                  const ApiCall& call) const {
  const bool is_question = only_asks(call.http);
  // The chain has just judged the member of a frequent access.
  if (!is_question && (route.is_frequent || may_end_own_key(route, call.body))) return std::nullopt;
  const auto token = bearer_token(call.http);
  const Result<PublicKey> key = token ? check_token_(*token, call.http, &route) : call.key;
  if (!key) return refuse_credentials(call.http, &route, key.error());
  const auto member = route.roles.is_person() ? admit_person(*key) : admit(*key);
  if (member) return std::nullopt;
  return error_response(member.error(), call.request_id,
                        is_question ? "" : "the request may have taken effect; ask a colleague");
}

net::HttpResponse Api::route_response(const ApiRoute& route, Result<std::string> body,
                                      const ApiCall& call) const {
  if (auto refusal = refuse_late(route, call)) return *std::move(refusal);
  if (!body) {
    return error_response(body.error(), call.request_id, {}, call.faults.get(), call.task.get());
  }
  if (route.path == "/v1/accesses/*" && body->starts_with(R"({"resourceType":"Bundle")"))
    return {.content_type = "application/fhir+json", .body = *std::move(body)};
  if (description_.check_answer) description_.check_answer(route, *body);
  return {.content_type = std::string(route.content_type), .body = *std::move(body)};
}

/// 405 if the path supports other methods.
net::HttpResponse Api::no_route(const std::vector<std::string>& path) const {
  std::string methods = path == std::vector<std::string>{"v1", "transactions"} ? "POST" : "";
  for (const ApiRoute& route : routes_) {
    if (!route.has_path(path) || methods.contains(route.method)) {
      continue;
    }
    methods += (methods.empty() ? "" : ", ") + std::string(route.method);
    if (route.method == "GET") methods += ", HEAD";
  }
  if (!methods.empty()) return api::method_response(methods);
  return error_response(fail(Errc::not_found, "the API has no such path"), {},
                        "GET /v1/routes lists all; docs/integrate/api.md describes them");
}

const ApiRoute* Api::find_route(std::string_view method,
                                const std::vector<std::string>& path) const {
  return route_in(routes_, method, path);
}

}  // namespace baolian::node
