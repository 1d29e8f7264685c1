/// Enters a bill into the inbox of its stay. The functions store nothing, and return the errors of
/// the local store.
#pragma once

#include "node/claims/hospital/inbox/inbox_store.h"

namespace baolian::node {

struct EnteredBill {
  EncounterId stay = {};
  StayInbox inbox = {};
  Hash message = {};
  Hash version = {};

  const InboxEntry& entry() const { return *inbox.entry_of(message, version); }
};

/// The stay's inbox with this bill, and with the version that the chain has. A repetition changes
/// no statement. Returns: Errc::request_conflict if `bill_version` is not that of the chain.
Result<EnteredBill> enter_bill(const Services& services, const ReportedStays::Place& place,
                               const fhir::Discharge& discharge, const Hash& id,
                               const InboxMessage& message);

/// The node has reversed the stay in place of reporting this entry, which leaves the stay.
void enter_reversal(EnteredBill& entered);

/// earlier_version or order_unknown; nullopt if the entry is the newest bill.
std::optional<BillFault> order_fault(const Services& services, const EnteredBill& entered);

/// Refuses a number that is not the stay's present one; 0 stands for a stay without a report.
Result<void> check_bill_version(std::uint64_t named, std::uint32_t present);

}  // namespace baolian::node
