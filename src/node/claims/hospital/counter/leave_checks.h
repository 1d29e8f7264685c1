/// What the split of a stay must show before `counter leave` records a receipt.
#pragma once

#include "node/claims/hospital/counter/counter_api.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"

namespace baolian::node {

/// Checks the request against the split, and returns what StayLedger::leave() takes. Requires:
/// `before` was read under `held`. Returns: Errc::rejected with the code payout_in_doubt,
/// receipt_missing or refund_differs; the errors of wrong_persons_part().
Result<StatedPayment> check_leave(const StayLedger::Held& held, const ApiCall& call,
                                  const v1::Leave::In& in, const Split& before);

}  // namespace baolian::node
