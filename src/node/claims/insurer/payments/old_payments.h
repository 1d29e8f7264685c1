/// Books the payments of releases that had no journal. ChainBookings books their repayments.
#pragma once

#include "node/claims/insurer/payments/payment_service.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// The restores after which all posted payments were booked; zero stands for none.
inline constexpr Table<TimeMs, Mark> kPaymentsBooked{107, "payments_booked", TableClass::transient};

/// For each start, before the outbox opens. It reads the posted orders once, and again after each
/// restore. An open order that the built-in service has paid becomes paid, so that no adapter gets
/// it. Returns: the errors of LocalStore::scan().
Result<void> book_old_payments(const LocalStore& store, const EmbeddedPaymentService& built_in,
                               TimeMs last_restore);

}  // namespace baolian::node
