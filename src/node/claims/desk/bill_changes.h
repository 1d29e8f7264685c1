/// The difference between two versions of a bill. It may be shown only after a recorded access to
/// both.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "contracts/claims/payload.h"

namespace baolian::node::desk {

/// An object with `before`, `after`, `invoices`, `items` and `diagnoses` (docs/api.md). An item
/// that only moved to another invoice is no change, so an invoice that was issued again lists none.
nlohmann::json changes_json(const contracts::ClaimPayload& before,
                            const contracts::ClaimPayload& after);

}  // namespace baolian::node::desk
