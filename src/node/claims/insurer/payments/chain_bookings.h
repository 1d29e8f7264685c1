/// Entries of the journal that follow from the insurer's own operations on the chain: repayments,
/// and the payments whose entries a loss of data has taken. The node posts claims.pay only for an
/// order that it has booked or lowered to 0, and each lowering is a decision.
#pragma once

#include "contracts/events.h"
#include "node/claims/common/journal.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// The journal's entries for money that a person repaid, and for their cancellations.
inline constexpr Table<std::pair<TimeMs, JournalKey>, Mark> kRepaymentsByTime{
    297, "repayments_by_time", TableClass::permanent};

/// Books the claim's repayments and their cancellations that the journal lacks. `member` has asked
/// for the decision `asked`. Returns: the errors of LocalStore::get().
Result<void> book_repayments(const Services& services, const ClaimId& id, std::uint16_t asked = 0,
                             const MemberId& member = {});

/// Threads: safe for concurrent use.
class ChainBookings {
 public:
  /// `services` outlives this object.
  ChainBookings(const Services& services, std::function<bool()> has_caught_up);

  void on_event(const ledger::Event& event) const;
  /// For PaymentOutbox::Config::on_rebuilt.
  void on_rebuilt(const Hash& order) const { rebuilt_.enqueue(order); }

 private:
  Result<KeyPage<ClaimId>> scan_repayments() const;
  Result<KeyPage<Hash>> scan_rebuilt(const std::optional<Hash>& after) const;
  Result<Next> book_rebuilt(const Hash& id) const;

  const Services& services_;
  const std::function<bool()> has_caught_up_;
  Controller<ClaimId> repayments_;
  Controller<Hash> rebuilt_;
};

}  // namespace baolian::node
