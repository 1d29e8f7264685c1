/// The difference between two versions of a bill. It may be shown only after a recorded access to
/// both.
#pragma once

#include "contracts/claims/payload.h"
#include "node/claims/insurer/desk/desk_answers.h"

namespace baolian::node::desk {

/// An item that only moved to another invoice is no change, so an invoice that was issued again
/// lists none.
v1::BillChanges bill_changes(const contracts::ClaimPayload& before,
                             const contracts::ClaimPayload& after);

}  // namespace baolian::node::desk
