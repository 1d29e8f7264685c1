#include <algorithm>

#include "contracts/parameters.h"
#include "contracts/records/operations.h"
#include "ledger/transaction.h"
#include "replica/ports.h"

namespace baolian::node {

void CheckedTransaction::set_weight(const crypto::EpochRecord& epoch, std::uint64_t weight) {
  weighed_in_ = epoch.epoch;
  weight_ = weight;
  is_too_heavy_ =
      weight > contracts::parameter(epoch, contracts::ParameterId::transaction_weight_max);
}

void CheckedTransaction::weigh_again(const crypto::EpochRecord& epoch) {
  if (epoch.epoch == weighed_in_) return;
  const auto transaction = decode<ledger::Transaction>(*bytes_);
  ASSERT(transaction.has_value());  // check_body() decoded these bytes
  set_weight(epoch, contracts::declared_weight(epoch, transaction->body));
}

Result<CheckedTransaction> check_body(SharedBytes bytes, const ChainId& chain,
                                      const crypto::EpochRecord& epoch,
                                      const crypto::Verifier& verifier) {
  ASSERT(bytes != nullptr);
  const TxHash hash = ledger::tx_hash(*bytes);
  return check_body(hash, std::move(bytes), chain, epoch, verifier);
}

Result<CheckedTransaction> check_body(const TxHash& hash, SharedBytes bytes, const ChainId& chain,
                                      const crypto::EpochRecord& epoch,
                                      const crypto::Verifier& verifier) {
  ASSERT(bytes != nullptr);
  CheckedTransaction out;
  TRY(const ledger::Transaction transaction,
      ledger::check_transaction(*bytes, chain, verifier, out.id_));
  out.set_weight(epoch, contracts::declared_weight(epoch, transaction.body));
  out.hash_ = hash;
  out.operation_count_ = transaction.body.operations.size();
  out.only_reads_ = std::ranges::all_of(transaction.body.operations, [](const auto& one) {
    return one.kind == std::to_underlying(contracts::RecordsRead::kKind);
  });
  out.bytes_ = std::move(bytes);
  return out;
}

}  // namespace baolian::node
