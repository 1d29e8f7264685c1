/// What an insurer's journal says about a claim. The chain says only that an order is closed.
///
/// A payment has the id of its order, a repayment that of its decision.
#pragma once

#include <optional>

#include "node/claims/common/journal.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/payment_order.h"

namespace baolian::node {

/// Requires: an amount above 0. `from`: `bank` or `test_bank`.
JournalEntry payment_entry(const PaymentOrder& order, JournalAccount from, TimeMs at,
                           const MemberId& member = {});

/// What the decision has sent to the person's bank; negative if it booked a repayment. Returns: the
/// errors of LocalStore::get(), as all below.
Result<std::int64_t> moved_by_bank(const LocalStore& store, const ClaimId& claim,
                                   std::uint16_t number);

/// What the claim's decisions give the person by bank, less what the journal has paid.
Result<std::uint64_t> unpaid_amount(const Services& services, const ClaimId& id);

/// Why a claim of this insurer is not paid although the chain has closed its order: `returned` or
/// `cancelled`. nullopt: the chain's state does not mislead.
Result<std::optional<PaymentState>> unpaid_after_all(const Services& services, const ClaimId& id,
                                                     const contracts::ClaimState& claim);

/// When the decision was paid, given the chain's time; zero if it is not.
Result<TimeMs> paid_time(const Services& services, const ClaimId& id, std::uint16_t number,
                         TimeMs closed_at);

}  // namespace baolian::node
