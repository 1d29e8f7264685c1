/// The node's HTTPS API (docs/integrate/api.md): routes, authentication and responses. Handlers may
/// wait for certificates, so they run on the API's own threads and not on the server's.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "net/https_server.h"
#include "node/runtime/api/api_auth.h"
#include "node/runtime/api/kept_requests.h"
#include "node/runtime/api/open_route.h"
#include "node/runtime/api/request_pool.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/services.h"
#include "node/runtime/submit/submission_queue.h"

namespace baolian::node {

/// "GET /v1/claims"
std::string route_name(const ApiRoute& route);
/// The routes of resources.h that need no arguments.
std::vector<ApiRoute> resource_routes();
/// Puts GET /v1/routes before them.
std::vector<ApiRoute> with_list_of_routes(const std::vector<ApiRoute>& routes);

struct ApiDescription {
  /// Makes the document, which is slow.
  std::function<std::string()> openapi;
  /// Sees each answer of a handler. Empty outside of tests.
  std::function<void(const ApiRoute&, const std::string& answer)> check_answer;
};

/// Returns the present key of the member for which a token stands. Returns: Errc::not_authorized;
/// Errc::rejected for a valid token that does not list the route. The route is null for an unknown
/// path.
using TokenCheck = std::function<Result<PublicKey>(std::string_view token, const net::HttpRequest&,
                                                   const ApiRoute*)>;

/// Threads: four pools, which grow as needed. Writes wait until they are certified: up to a minute
/// if the network has no quorum. The second pool is for accesses, which wait for their block
/// without a thread. The third is for questions and pre-signed transactions, which never queue
/// behind the others. The fourth is for the OpenRoute.
class Api {
 public:
  Api(const Services& services, ApiParts parts, SubmissionQueue& transactions, Height recovered_at,
      const Hash& certificate_fingerprint, std::vector<ApiRoute> routes, ApiDescription description,
      TokenCheck check_token, OpenRoute open_route);
  ~Api();

  /// The handler for net::HttpsServer. Stop the server before destroying this object.
  net::HttpHandler handler();
  /// For HttpsServerConfig: refuses a request before its body is read if its header cannot have a
  /// valid signature.
  net::HttpHeaderCheck header_check();
  void stop();
  const std::string& openapi() const;

 private:
  struct Job;
  RequestPool& pool_of(const net::HttpRequest& request);
  void run(Job& job);
  net::HttpResponse answer(Job& job);
  net::HttpResponse with_chain_headers(net::HttpResponse out, bool is_question) const;
  LaterAnswer answer_later(const ApiRoute& route, Job& job);
  net::HttpResponse answer_open(const net::HttpRequest& request) const;
  bool is_of_stranger(const net::HttpRequest& request) const;
  net::HttpResponse answer_stranger(const net::HttpRequest& request);
  net::HttpResponse answer_signed(Job& job);
  net::HttpResponse answer_member(const ApiRoute& route, const contracts::MemberState& member,
                                  const PublicKey& key, Job& job);
  Result<void> accept_work(const ApiRoute& route, const ApiCall& call, const RequestId& id) const;
  net::HttpResponse answer_route(const ApiRoute& route, Job& job);
  std::optional<net::HttpResponse> refuse_late(const ApiRoute& route, const ApiCall& call) const;
  net::HttpResponse route_response(const ApiRoute& route, Result<std::string> body,
                                   const ApiCall& call) const;
  net::HttpResponse no_route(const std::vector<std::string>& path) const;
  /// Waits up to `patience` for a height to be certified here. Returns: Errc::timed_out; Errc::busy
  /// if too many threads wait already, because the others must stay free for requests that do not
  /// wait.
  Result<void> reach_certified(Height height, std::chrono::milliseconds patience);
  Result<void> reach_recovered();
  Result<void> allow_business() const;
  Result<void> reach_min_height(const net::HttpRequest& request);
  void take_transactions(Job& job);
  /// Returns nullptr if no route matches.
  const ApiRoute* find_route(std::string_view method, const std::vector<std::string>& path) const;
  Result<PublicKey> authenticate(const net::HttpRequest& request);
  /// Also finds an outlet, whose key the chain does not have.
  std::optional<contracts::MemberState> member_with(const PublicKey& key) const;
  bool is_outlet(const contracts::MemberState& member) const;
  bool is_of_outlet(const net::HttpRequest& request) const;
  net::HttpResponse answer_outlet(contracts::MemberState outlet, const PublicKey& key, Job& job);
  Result<contracts::MemberState> admit(const PublicKey& key) const;
  bool is_person_key(const PublicKey& key) const;
  Result<contracts::MemberState> admit_person(const PublicKey& key) const;

  const Services& services_;
  const ApiParts parts_;
  SubmissionQueue& transactions_;
  const Height recovered_at_;  ///< newest certified height of the last run
  ApiAuthenticator authenticator_;
  const std::vector<ApiRoute> routes_;
  const ApiDescription description_;
  mutable std::once_flag openapi_made_;
  mutable std::string openapi_;
  const TokenCheck check_token_;
  const OpenRoute open_route_;
  const std::vector<ApiRoute> outlet_routes_ = open_route_.outlet_routes(routes_);
  KeptRequests kept_{services_};
  std::atomic<std::size_t> waiting_{0};
  std::atomic<std::size_t> waiting_accesses_{0};  ///< for their block, without a thread
  RequestPool writes_{24};
  RequestPool accesses_{192, /*for_throughput=*/true};
  RequestPool questions_{32};
  RequestPool strangers_{OpenRoute::kThreads};
};

}  // namespace baolian::node
