/// The node's HTTPS API (docs/api.md): routes, authentication and responses. Handlers may wait for
/// certificates, so they run on the API's own threads and not on the server's.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "consensus/engine.h"
#include "ledger/evidence/evidence.h"
#include "net/https_server.h"
#include "node/api/api_auth.h"
#include "node/api/api_route.h"
#include "node/attestation/attestation_client.h"
#include "node/base/services.h"
#include "node/claims/claim_agent.h"
#include "node/discharges/discharge_reporter.h"
#include "node/monitoring/monitor.h"
#include "node/records/delivery_receiver.h"
#include "node/submit/submission_queue.h"
#include "replica/replica.h"

namespace baolian::node {

/// Threads: two pools. One is for writes, which wait until they are certified: up to a minute if
/// the network has no quorum. The other is for reads and pre-signed transactions, which therefore
/// never queue behind writes.
class Api {
 public:
  static constexpr std::size_t kNeverWaiting = 8;
  struct Threads {
    std::size_t writes = 24;
    std::size_t questions = 32;  ///< all except kNeverWaiting may wait for a height
  };
  /// Parts of claims processing. They must outlive the API.
  struct ClaimParts {
    ClaimAdjudicator& adjudication;
    PaymentOutbox& payments;
    PublicContents& contents;
  };
  /// Refuses lists and operations that the member may not see (node/audit/list_rights.h).
  struct ListGuard {
    std::function<Result<void>(const ApiCall&, const ledger::LogId&)> admit;
    std::function<Result<void>(const std::vector<ledger::FactGroup>&)> check_operation;
  };
  Api(const Services& services, DischargeReporter& discharges, DeliveryReceiver& reading,
      AttestationClient& attestation, SubmissionQueue& transactions, const ClaimParts& claims,
      ListGuard lists, const Replica& replica, const Monitor& monitor, Height recovered_at,
      const Hash& certificate_fingerprint, Threads threads, std::vector<ApiRoute> more_routes = {});
  ~Api();

  /// All routes that require a signed request.
  const std::vector<ApiRoute>& routes() const { return routes_; }

  /// The handler for net::HttpsServer. Stop the server before destroying this object.
  net::HttpHandler handler();
  /// For HttpsServerConfig: refuses a request before its body is read if its header cannot have a
  /// valid signature.
  net::HttpHeaderCheck header_check();
  void stop();

 private:
  struct Job {
    net::HttpRequest request;
    net::Responder responder;
  };
  struct Queue {
    std::deque<Job> jobs;
    std::condition_variable wake;
  };
  Queue& queue_of(const net::HttpRequest& request);
  void run(Queue& queue);
  net::HttpResponse answer_safely(const net::HttpRequest& request);
  net::HttpResponse answer(const net::HttpRequest& request);
  net::HttpResponse answer_open(const net::HttpRequest& request) const;
  net::HttpResponse answer_signed(const net::HttpRequest& request);
  Result<void> accept_work(const ApiRoute& route, const RequestId& id) const;
  net::HttpResponse answer_route(const ApiRoute& route, ApiCall call);
  net::HttpResponse no_route(const std::vector<std::string>& path) const;
  /// Waits up to `patience` for a height to be certified here. Returns: Errc::timed_out; Errc::busy
  /// if too many threads wait already, because the others must stay free for requests that do not
  /// wait.
  Result<void> reach_certified(Height height, std::chrono::milliseconds patience);
  Result<void> reach_recovered();
  Result<void> reach_min_height(const net::HttpRequest& request);
  void take_transactions(Job job);
  std::vector<ApiRoute> own_routes();
  /// Returns nullptr if no route matches.
  const ApiRoute* find_route(const std::string& method, const std::vector<std::string>& path) const;
  Result<std::string> list_routes(const ApiCall& call);
  Result<PublicKey> authenticate(const net::HttpRequest& request);
  Result<contracts::MemberState> admit(const PublicKey& key) const;

  // discharges.cpp
  Result<std::string> report_discharges(const ApiCall& call);
  // records.cpp
  Result<std::string> put_record(const ApiCall& call);
  Result<std::string> read_record(const ApiCall& call);
  Result<std::string> request_record(const ApiCall& call);
  bool begin_opening(const RequestId& id);
  Error still_arrives(const RequestId& id, const GrantId& grant);
  Result<std::string> list_records(const ApiCall& call);
  // claims.cpp
  Result<std::string> list_claims(const ApiCall& call);
  Result<std::string> show_claim(const ApiCall& call);
  Result<std::string> claim_timeline(const ApiCall& call);
  Result<std::string> explain_claim(const ApiCall& call);
  Result<std::string> supplement_claim(const ApiCall& call);
  Result<std::string> withdraw_claim(const ApiCall& call);
  Result<std::string> request_review(const ApiCall& call);
  Result<std::string> recompute_payout(const ApiCall& call);
  // policies.cpp
  Result<std::string> enrol(const ApiCall& call);
  Result<std::string> show_policy(const ApiCall& call);
  // products.cpp
  Result<std::string> publish_product(const ApiCall& call, const nlohmann::json& body);
  Result<std::string> register_product(const ApiCall& call);
  Result<std::string> publish_catalog(const ApiCall& call);
  // consents.cpp
  Result<std::string> give_consent(const ApiCall& call);
  Result<std::string> revoke_consent(const ApiCall& call);
  Result<std::string> consent_form(const ApiCall& call);
  Result<std::string> agreed_lists_of(const contracts::ConsentState& consent) const;
  Result<std::string> query_consents(const ApiCall& call);
  // person_keys.cpp
  Result<std::string> register_person_key(const ApiCall& call);
  Result<std::string> send_cosigned(const ApiCall& call);
  // payments.cpp
  Result<std::string> list_payments(const ApiCall& call);
  // evidence.cpp
  Result<std::string> audit_log(const ApiCall& call);
  Result<std::string> person_evidence(const ApiCall& call);
  /// Evidence of a list for this window, or for its part up to the newest block.
  Result<ledger::EvidenceDraft> draft_list(const ledger::LogId& log, TimeMs from, TimeMs to,
                                           std::uint16_t version);
  /// Waits until the draft's height is certified here, then returns the evidence.
  Result<std::string> finish_when_certified(const ledger::EvidenceDraft& draft);
  Result<std::string> audit_evidence(const ApiCall& call);
  // status.cpp
  Result<std::string> status(const ApiCall& call);
  Result<std::string> header(const ApiCall& call);
  Result<std::string> contradictions(const ApiCall& call);
  Result<std::string> checkpoint(const ApiCall& call);

  const Services& services_;
  DischargeReporter& discharges_;
  DeliveryReceiver& reading_;
  AttestationClient& attestation_;
  SubmissionQueue& transactions_;
  ClaimParts claims_;
  const ListGuard lists_;
  const Replica& replica_;
  const Monitor& monitor_;
  const Height recovered_at_;  ///< newest certified height of the last run
  ApiAuthenticator authenticator_;
  const std::vector<ApiRoute> routes_;
  const std::size_t waiting_max_;  ///< threads that may wait for a height
  std::atomic<std::size_t> waiting_{0};
  std::mutex mutex_;  // guards both queues and stopping_
  Queue writes_;
  Queue questions_;
  bool stopping_ = false;
  std::mutex publishing_mutex_;  ///< from the check of a product until the chain has it
  std::mutex arriving_mutex_;
  std::set<RequestId> arriving_;  ///< granted requests whose record was not returned yet
  std::vector<std::thread> threads_;
};

}  // namespace baolian::node
