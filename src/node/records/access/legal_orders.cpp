#include "node/records/access/legal_orders.h"

#include <set>

#include "contracts/claims/claims.h"
#include "contracts/operations.h"
#include "contracts/state_keys.h"
#include "node/runtime/store/audit_questions.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

Result<contracts::Basis> order_of(const Services& services, const ClaimId& id,
                                  const contracts::ClaimState& claim,
                                  const contracts::RecordRef& record) {
  TRY(const auto orders, services.store.scan_of(kBillOrders, id));
  if (orders.empty()) {
    return fail(Errc::not_found,
                "no order for the bill of this claim is kept here; request the bill first");
  }
  std::set<Hash> prepared;
  for (const auto& [key, order] : orders) prepared.insert(order_id(order.salt, order.reference));
  std::optional<contracts::Basis> out;
  const auto take = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    const auto request = contracts::content_of<contracts::RecordsRequest>(operation);
    if (request && request->basis.kind == contracts::BasisKind::legal &&
        request->originator.institution == services.self && prepared.contains(request->basis.id)) {
      out = request->basis;
    }
    return false;
  };
  // A record's log has only the requests that were granted.
  for (const RecordId& requested : {record.record, claim.payload.record}) {
    find_entry(services.chain,
               {ledger::LogKind::reads_of_record, contracts::id_cast<Hash>(requested)},
               contracts::RecordsRequest::kKind, take);
    if (out) return *out;
  }
  return fail(Errc::not_found,
              "this node sees no approved order for the claim: let a second person approve the "
              "request, or request the bill again");
}

std::optional<contracts::Basis> find_order(const Services& services,
                                           const contracts::RecordRef& record) {
  const auto orders =
      or_throw(services.store.scan(kBillOrders, std::nullopt, LocalStore::kAllRows));
  for (const auto& [key, order] : orders) {
    const auto claim = contracts::find_claim(services.state(), order.claim);
    if (!claim) continue;
    if (record.record != claim->payload.record && !contracts::names_record(*claim, record))
      continue;
    if (const auto basis = order_of(services, order.claim, *claim, record)) return *basis;
  }
  return std::nullopt;
}

std::optional<ClaimId> claim_of_order(const Services& services, const Hash& order) {
  const auto orders =
      or_throw(services.store.scan(kBillOrders, std::nullopt, LocalStore::kAllRows));
  for (const auto& [key, one] : orders) {
    if (order_id(one.salt, one.reference) == order) return one.claim;
  }
  return std::nullopt;
}

}  // namespace baolian::node
