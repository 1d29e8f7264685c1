/// What claims.report and claims.amend share: both bring a version of a bill. `Report` is the
/// content of one of the two. Internal to claims/.
#pragma once

#include "contracts/context.h"
#include "contracts/operations.h"

namespace baolian::contracts {

/// Checks sender, form, vault and a bureau's signature.
template <typename Report>
Code check_bill(const OperationContext& context, const Report& content);

/// Makes this version the encounter's bill, writes its invoices and the encounter, and files the
/// claims that it asks for.
template <typename Report>
Code store_bill(OperationContext& context, const EncounterId& id, const Report& content,
                EncounterState& encounter);

}  // namespace baolian::contracts
