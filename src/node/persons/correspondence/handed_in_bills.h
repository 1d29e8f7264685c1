/// Notices and letters about a bill that was handed in name no hospital's counter. Its hospital is
/// outside the network, and the clearing centre that reports it has none.
#pragma once

#include <utility>

#include "contracts/claims/payload.h"
#include "node/persons/correspondence/service_counters.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/tables/invoice_tables.h"

namespace baolian::node {

/// For an insurer that has read the bill. The next sync makes it durable.
inline void note_handed_in(const Services& services, const EncounterId& stay,
                           const contracts::ClaimPayload& bill) {
  if (!bill.is_handed_in()) return;
  Changes changes;
  changes.put(kHandedInStays, stay, Mark());
  services.store.commit_later(std::move(changes));
}

inline ServiceCounters counters_of_stay(const Services& services, const EncounterId& stay,
                                        const InstitutionId& reporter,
                                        const InstitutionId& insurer) {
  return service_counters(
      services, services.store.has(kHandedInStays, stay) ? InstitutionId{} : reporter, insurer);
}

}  // namespace baolian::node
