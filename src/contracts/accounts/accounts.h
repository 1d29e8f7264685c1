/// Monthly accounts between insurers and the hospitals or pharmacies that they pay.
#pragma once

#include <optional>
#include <vector>

#include "contracts/accounts/operations.h"
#include "contracts/context.h"

namespace baolian::contracts {

/// From the end of a month until a regulator may sign for the receiver.
inline constexpr std::uint64_t kReceiverTimeMs = 5ULL * 86'400'000;

/// Adds the difference of a decision to the account of the block's month.
void add_to_account(OperationContext& context, const ClaimState& claim, const DecisionRef& decision,
                    const GroupElement& difference);

Code settle_account(OperationContext& context, const AccountsSettle& content);

std::optional<AccountState> find_account(const ledger::StateReader& state, const AccountId& id);

/// The decisions that an account sums up, ascending by claim and number.
std::vector<DecisionRef> account_entries(const ledger::StateReader& state, const AccountId& id);

/// The first instant after a civil month.
TimeMs end_of_month(std::uint16_t month, std::int16_t utc_offset_minutes);

}  // namespace baolian::contracts
