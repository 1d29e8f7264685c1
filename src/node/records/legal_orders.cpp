#include "node/records/legal_orders.h"

#include "contracts/claims/claims.h"
#include "contracts/operations.h"
#include "contracts/state_keys.h"
#include "node/records/record_access.h"
#include "node/store/audit_questions.h"
#include "node/store/tables.h"

namespace baolian::node {

Result<contracts::Basis> order_of(const Services& services, const ClaimId& id,
                                  const contracts::ClaimState& claim,
                                  const contracts::RecordRef& record) {
  TRY(const KeptOrder newest, newest_order(services.store, id));
  const auto facts = record_facts(services.state(), record);
  const bool is_own = facts && facts->record.custodian == services.self;
  const contracts::RecordRef& brought = is_own ? claim.payload : record;
  if (!services.records.contains(brought)) {
    return fail(Errc::not_found,
                "the bill has not arrived here: let a second person approve the request");
  }
  // This one stays if the node lacks the block of the request.
  contracts::Basis out{contracts::BasisKind::legal, order_id(newest.salt, newest.reference)};
  // A record's log has only the requests that were granted.
  find_entry(services.chain,
             {ledger::LogKind::reads_of_record, contracts::id_cast<Hash>(brought.record)},
             contracts::RecordsRequest::kKind,
             [&](const ledger::LogEntry&, const ledger::Operation& operation) {
               const auto request = contracts::content_of<contracts::RecordsRequest>(operation);
               if (request && request->basis.kind == contracts::BasisKind::legal &&
                   request->originator.institution == services.self) {
                 out = request->basis;
               }
               return false;
             });
  return out;
}

std::optional<contracts::Basis> find_order(const Services& services,
                                           const contracts::RecordRef& record) {
  const auto orders = services.store.scan(kBillOrders, std::nullopt, LocalStore::kAllRows);
  if (!orders) return std::nullopt;
  for (const auto& [key, order] : *orders) {
    const auto claim = ledger::read_as<contracts::ClaimState>(services.state(),
                                                              contracts::keys::claim(order.claim));
    if (!claim || !contracts::names_record(*claim, record)) continue;
    if (const auto basis = order_of(services, order.claim, *claim, record)) return *basis;
  }
  return std::nullopt;
}

}  // namespace baolian::node
