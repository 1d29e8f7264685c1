/// Receives records for this institution: stores deliveries in its vault and confirms them on the
/// chain. A bill that does not arrive comes through a keeper (records/access/bill_deposits.h).
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "contracts/events.h"
#include "contracts/operations.h"
#include "node/records/access/delivery_parts.h"
#include "node/records/access/storage_shares.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/scheduling/progress.h"
#include "vault/release_gate.h"

namespace baolian::node {

class DeliveryReceiver {
 public:
  /// `vault_directory` is on the disk that the records fill.
  DeliveryReceiver(const Services& services, vault::ReleaseGate& gate, std::string vault_directory);

  // Events of certified blocks, on the event loop.
  void on_released(const contracts::Released& event);
  void on_received(const contracts::Received& event);

  /// Blocks until the chain has the receipt of a delivery. Returns false if its content did not
  /// match the record, after the time limit, or after end_waiting().
  bool wait_received(const GrantId& grant, std::uint64_t timeout_ms);
  /// How much of a delivery has arrived.
  IncomingDeliveries::Progress progress(const GrantId& grant) const;
  /// Ends all calls of wait_received().
  void end_waiting() { receipts_.close(); }

 private:
  static constexpr std::size_t kFinishedMax = 10'000;

  void on_part(const InstitutionId& from, DeliveryPart part);
  void take_early_parts();
  Next reconcile();
  bool is_expected(const GrantId& grant, const InstitutionId& from) const;
  bool is_early(const GrantId& grant, const InstitutionId& from) const;
  bool lacks_new_key() const;
  bool has_room(const InstitutionId& from);
  void accept(const InstitutionId& from, const GrantId& grant, const Bytes& delivery);
  Next store_arrived();
  void confirm(contracts::RecordsReceive content);

  const Services& services_;
  vault::ReleaseGate& gate_;
  const std::string vault_directory_;
  // Only for the event loop.
  StorageShares shares_;
  std::map<InstitutionId, std::vector<DeliveryPart>> early_;  ///< came before their release
  std::uint64_t warned_at_ms_ = 0;
  /// Checked deliveries that wait to be stored together.
  std::map<GrantId, std::pair<vault::SealedRecord, contracts::RecordsReceive>> arrived_;
  /// Stored deliveries whose confirmation is not on the chain yet.
  std::map<GrantId, contracts::RecordsReceive> accepted_;
  mutable std::mutex mutex_;  // guards the next two members
  IncomingDeliveries incoming_;
  std::map<GrantId, contracts::ReceiveResult> finished_;
  Progress receipts_;
  Task task_;
  Task storing_;
};

}  // namespace baolian::node
