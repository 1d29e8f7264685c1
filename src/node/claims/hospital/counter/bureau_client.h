/// A hospital's side of the confirmation: asks the bureaus of the network, one after the other,
/// until one knows the bill's public settlement.
///
/// Threads: safe for concurrent use.
#pragma once

#include <chrono>
#include <map>
#include <mutex>

#include "node/claims/common/counter_exchange.h"
#include "node/claims/hospital/counter/bill_faults.h"

namespace baolian::node {

class BureauClient {
 public:
  /// All arguments outlive this object.
  BureauClient(const Services& services, CounterExchange& exchange)
      : services_(services), exchange_(exchange) {}

  /// What differs in the bureau's settlement; nullopt if no bureau has compared the bill.
  std::optional<std::vector<BillFault>> compare(const contracts::ClaimPayload& bill);

  /// For DischargeReporter::Confirm. The chain takes the signature: a faulty bureau cannot make it
  /// refuse the report.
  Result<ledger::Cosignature> confirm(const ledger::Operation& operation,
                                      const contracts::PublicSettlement& settlement,
                                      const Salt& salt);

 private:
  Result<SettlementAnswer> ask_all(const SettlementQuestion& question);
  Result<SettlementAnswer> ask_one(const InstitutionId& bureau, const SettlementQuestion& question);

  const Services& services_;
  CounterExchange& exchange_;
  std::mutex mutex_;  // guards silent_until_
  /// A bureau that let a question time out is not asked for a while, or each bill would wait.
  std::map<InstitutionId, std::chrono::steady_clock::time_point> silent_until_;
};

}  // namespace baolian::node
