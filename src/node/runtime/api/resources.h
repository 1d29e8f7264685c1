/// The routes of the API. Each file has those of one resource. Parameters must outlive the routes.
#pragma once

#include <functional>
#include <vector>

#include "ledger/evidence/evidence.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

class AttestationClient;
class ClaimAdjudicator;
class ClaimFiler;
class ClaimIndex;
class ConsentMatcher;
class Counter;
class DeliveryReceiver;
class DischargeReporter;
class Monitor;
class PaymentOutbox;
class PolicyIndex;
class PublicContents;
class Replica;
class ReportedLists;
class ReportedStays;
class UnfiledEncounters;

/// The parts of the node that handlers use besides Services. They must outlive the API.
struct ApiParts {
  DischargeReporter& discharges;
  DeliveryReceiver& reading;
  ConsentMatcher& matcher;
  AttestationClient& attestation;
  ClaimAdjudicator& adjudication;
  const ClaimIndex& index;
  PolicyIndex& policies;
  PaymentOutbox& payments;
  PublicContents& contents;
  const Replica& replica;
  const Monitor& monitor;
  /// Refuse lists and operations that the member may not see (node/audit/list_rights.h).
  std::function<Result<void>(const ApiCall&, const ledger::LogId&)> admit_list;
  std::function<Result<void>(const std::vector<ledger::FactGroup>&)> admit_operation;
  /// Whether a key may sign requests to the routes for kPerson. It runs on the server's threads,
  /// before a signature is verified, so it must be quick.
  std::function<bool(const PublicKey&)> is_person_key = {};
  ReportedLists* reported = nullptr;
  /// The name of a chain's region; empty if the directory of regions lacks it.
  std::function<std::string(const ChainId&)> region_name = {};
};

std::vector<ApiRoute> status_routes();
std::vector<ApiRoute> product_routes();
std::vector<ApiRoute> policy_routes();
std::vector<ApiRoute> consent_routes();
std::vector<ApiRoute> person_key_routes();
std::vector<ApiRoute> record_routes();
std::vector<ApiRoute> discharge_routes();
std::vector<ApiRoute> stay_routes(const ReportedStays& reported, const UnfiledEncounters& unfiled,
                                  const ClaimFiler& filer, Counter& counter);
std::vector<ApiRoute> claim_routes();
std::vector<ApiRoute> review_routes(ClaimAdjudicator& adjudicator);
std::vector<ApiRoute> payment_routes();
std::vector<ApiRoute> evidence_routes();

}  // namespace baolian::node
