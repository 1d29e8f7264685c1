// Requests by law: the first person signs what this node prepares; the second approves and sends
// it.
#include <algorithm>
#include <set>

#include "contracts/events.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"
#include "node/audit/api/claim_api.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/audit/escrow_exchange.h"
#include "node/records/access/delivery_receiver.h"
#include "node/records/access/legal_orders.h"
#include "node/records/access/record_access.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::RecordsRequest;

constexpr std::uint64_t kArrivalTimeoutMs = 30'000;
constexpr std::size_t kRequestsMax = 65;  ///< the bill and its supplementary records

/// The bill and its supplementary records; after a correction also those of earlier decisions.
std::vector<contracts::RecordRef> records_of_claim(const Services& services, const ClaimId& id,
                                                   const contracts::ClaimState& claim) {
  std::vector<contracts::RecordRef> out = {claim.payload};
  out.insert(out.end(), claim.supplements.begin(), claim.supplements.end());
  if (claim.payload.version == 1) return out;
  std::set<contracts::RecordRef> known(out.begin(), out.end());
  const auto add = [&](const contracts::RecordRef& record) {
    if (known.insert(record).second) out.push_back(record);
  };
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto decision = contracts::find_decision(services.state(), id, number);
    if (decision) add({claim.payload.record, decision->payload_version});
  }
  find_entry(services.chain, audit::log_of(ledger::LogKind::claim, id),
             contracts::ClaimsSupplement::kKind,
             [&](const ledger::LogEntry&, const ledger::Operation& operation) {
               const auto brought = contracts::content_of<contracts::ClaimsSupplement>(operation);
               if (brought) std::ranges::for_each(brought->records, add);
               return false;
             });
  return out;
}

/// Those that are not here, as many as one order takes. A bill that came for another insurer's
/// claim is requested again, so that the chain shows this claim's order.
std::vector<contracts::RecordRef> wanted_records(const Services& services, const ClaimId& id,
                                                 const contracts::ClaimState& claim) {
  std::vector<contracts::RecordRef> out = records_of_claim(services, id, claim);
  std::erase_if(out, [&](const contracts::RecordRef& record) {
    // Nobody can send a destroyed paper. For a destroyed bill the caller has the refusal.
    if (record != claim.payload && !services.access.check_original_exists(record.record))
      return true;
    return services.records.contains(record) &&
           (record != claim.payload || order_of(services, id, claim, record).has_value());
  });
  out.resize(std::min(out.size(), kRequestsMax));
  return out;
}

/// Derives a request id for each operation of one call. The same call always gives the same ids.
RequestId id_of_part(const RequestId& id, std::size_t part) {
  if (part == 0) return id;
  Bytes text = to_bytes(id.view());
  append(text, as_bytes(std::to_string(part)));
  return RequestId::from_prefix(crypto::digest(text));
}

Result<ledger::Operation> read_request(const v1::LegalRequestInput& one, const RequestId& id) {
  ledger::Operation out;
  out.kind = static_cast<std::uint16_t>(RecordsRequest::kKind);
  out.request_id = id;
  TRY(out.content, v1::bytes_of_hex(one.content, "content"));
  TRY(const RecordsRequest request, decode<RecordsRequest>(out.content));
  if (request.basis.kind != contracts::BasisKind::legal) {
    return api::bad_body("only requests by law are approved here");
  }
  if (one.cosignatures.size() != 2) {
    return api::bad_body("'cosignatures' must be those of two persons");
  }
  TRY(out.cosignatures, api::read_cosignatures(one.cosignatures));
  return out;
}

/// The second person signs for the claim that is named to him.
Result<void> check_record(const Services& services, const ledger::Operation& operation,
                          const ClaimId& id, const contracts::ClaimState& claim) {
  TRY(const RecordsRequest request, decode<RecordsRequest>(operation.content));
  const RecordId& wanted = request.record.record;
  const bool is_named = std::ranges::count(records_of_claim(services, id, claim), wanted,
                                           &contracts::RecordRef::record) > 0;
  // Claims at several insurers share a bill.
  const bool is_for_claim = claim_of_order(services, request.basis.id).value_or(id) == id;
  if (is_for_claim && is_named) return ok();
  return fail(Errc::bad_argument,
              "the request is for a record of another claim than the file names; nothing was sent");
}

/// Sends a request, or returns its earlier outcome.
Result<OperationOutcome> send_request(const Services& services, ledger::Operation operation) {
  TRY(const auto earlier, api::find_earlier(services, operation.request_id));
  if (!earlier) return api::send(services, std::move(operation));
  if (earlier->operation.content != operation.content) {
    return fail(Errc::request_conflict, "this request id was used for another request");
  }
  return earlier->outcome;
}

/// A bill is shown together with the decisions, which only a regulator can open.
Result<void> require_regulator(const Services& services) {
  const ledger::Members members = services.members();
  if (reads_escrows(members, services.self)) return ok();
  std::string names;
  for (const ledger::Institution& one : members.institutions()) {
    if (reads_escrows(members, one.id)) names += (names.empty() ? "" : " or ") + one.name;
  }
  return fail(Errc::not_authorized,
              "only a regulator can show a bill with its decisions: ask a member of role "
              "lawful_access of " +
                  names);
}

v1::OrderedClaim ordered_claim(const Services& services, const ClaimId& id,
                               const contracts::ClaimState& claim) {
  return {.claim = id,
          .insurer_name = institution_name(services.state(), claim.insurer()),
          .reporter_name = institution_name(services.state(), claim.reporter)};
}

/// Prepares the request that the first person signs. The order's reference stays on this node; the
/// chain gets a salted commitment.
Result<v1::PrepareBillOrder::Out> prepare_order(const ApiCall& call,
                                                const v1::PrepareBillOrder::In& in) {
  const Services& services = call.services;
  TRY(require_regulator(services));
  const std::string& reference = in.order;
  if (reference.empty() || reference.size() > KeptOrder::kReferenceBytesMax) {
    return api::bad_body("'order' must be the reference of the order, 1 to 128 bytes");
  }
  TRY(const ClaimId id, audit::find_claim_id(services.state(), in.id));
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return fail(Errc::not_found, "the claim is not on this chain");
  const std::vector<contracts::RecordRef> records = wanted_records(services, id, *claim);
  if (records.empty()) {
    return fail(Errc::already_exists,
                "the bill is here already: `baolian audit claim --recompute`");
  }
  if (std::ranges::count(records, claim->payload) > 0)
    TRY(services.access.check_original_exists(claim->payload.record));
  const KeptOrder order{{}, id, reference, crypto::new_salt(), services.clock()};
  services.store.put(kBillOrders, {order.claim, order.prepared}, order);
  RecordsRequest content;
  content.purpose = contracts::Purpose::hlegal;
  content.basis = {contracts::BasisKind::legal, order_id(order.salt, order.reference)};
  content.trigger = contracts::Trigger::audit;
  content.recipient = services.vault_member;
  content.originator = {services.self, call.member.member.id, contracts::SignedBy::member};
  v1::PrepareBillOrder::Out out{ordered_claim(services, id, *claim), reference, order.salt};
  for (const auto& record : records) {
    content.record = record;
    out.requests.push_back({record.record, to_hex(encode(content))});
  }
  const auto nonces = ledger::read_as<contracts::NonceWindow>(
      services.state(), contracts::keys::nonce(call.member.member.signing_key));
  if (nonces) out.highest_nonce = nonces->highest.value;
  return out;
}

Result<v1::SendBillOrder::Out> approve_order(DeliveryReceiver& reading, const ApiCall& call,
                                             const v1::SendBillOrder::In& in) {
  const Services& services = call.services;
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  const auto& list = in.requests;
  if (list.empty() || list.size() > kRequestsMax) {
    return api::bad_body("'requests' must be those that the first person signed");
  }
  v1::SendBillOrder::Out out;
  ClaimId about;
  std::optional<contracts::ClaimState> claim;
  if (in.claim) {
    TRY(about, audit::find_claim_id(services.state(), *in.claim));
    claim = contracts::find_claim(services.state(), about);
    if (!claim) return fail(Errc::not_found, "the claim is not on this chain");
    out.claim = ordered_claim(services, about, *claim);
  }
  std::vector<ledger::Operation> operations;
  for (std::size_t i = 0; i < list.size(); ++i) {
    TRY(ledger::Operation operation, read_request(list[i], id_of_part(id, i)));
    if (claim) TRY(check_record(services, operation, about, *claim));
    operations.push_back(std::move(operation));
  }
  for (ledger::Operation& operation : operations) {
    TRY(const OperationOutcome outcome, send_request(services, std::move(operation)));
    v1::SentLegalRequest one{.receipt = v1::receipt_of(outcome, watch.ms()), .code = "ok"};
    if (const auto granted = contracts::find_event<contracts::Granted>(outcome.receipt)) {
      one.record = granted->record.record;
      one.outcome = "granted";
      one.grant = granted->grant;
      if (const auto facts = record_facts(services.state(), granted->record)) {
        one.custodian_name = institution_name(services.state(), facts->record.custodian);
      }
    } else if (const auto denied = contracts::find_event<contracts::Denied>(outcome.receipt)) {
      one.record = denied->record.record;
      one.outcome = "denied";
      one.code = api::denial_of(denied->code).code;
    }
    out.requests.push_back(std::move(one));
  }
  for (v1::SentLegalRequest& one : out.requests) {
    if (one.grant && reading.wait_received(*one.grant, kArrivalTimeoutMs)) one.outcome = "received";
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> bill_order_routes(DeliveryReceiver& reading) {
  return {v1::route<v1::PrepareBillOrder>(prepare_order),
          v1::route<v1::SendBillOrder>(std::bind_front(approve_order, std::ref(reading)))};
}

}  // namespace baolian::node
