/// Keeps one bank transfer from being booked twice: under another spelling, or on the claim to
/// which the year's case has moved.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/key_locks.h"

namespace baolian::node {

struct Repayment {
  std::uint64_t amount = 0;
  std::string reference;
  /// Gets the bookings that may be the same transfer, if there are any. Its error is the result.
  std::function<Result<void>(const std::set<std::string>& similar)> confirm = {};
};

struct Cancelled {
  std::uint64_t amount = 0;
  std::uint16_t last = 0;  ///< decision; 0 if there is none
};

/// What later decisions have cancelled of the repayment of the decision `booking`.
Cancelled cancelled_of(const Services& services, const ClaimId& id, std::uint16_t booking);

/// Other bookings of the reference wait while the result exists. Requires: the policy is locked.
/// Returns: Errc::request_conflict if the reference is booked already.
Result<KeyLocks<std::string>::Locked> reserve_repayment(const Services& services,
                                                        const PolicyId& policy,
                                                        const Repayment& repayment);

}  // namespace baolian::node
