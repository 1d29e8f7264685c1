/// Money at the counter after a bill has named the wrong person.
#pragma once

#include <algorithm>
#include <optional>

#include "claims/patient_account.h"

namespace baolian::claims {

/// The real patient settled the bill, but all letters since then went to the named person. So any
/// other total may include that person's money, and no receipt says who came to the counter.
/// Returns the share at the settlement if a clerk must find that out.
inline std::optional<std::int64_t> share_in_mixed_receipt(const PatientAccount& account) {
  const StayMoney& money = account.money;
  const BillVersion& bill = money.versions.back();
  if (!bill.is_of_other_person || money.is_at_counter || account.is_assumed) return std::nullopt;
  const Departure left = money.departure.value_or(Departure{money.versions.front().number, 0});
  const auto settled = std::ranges::find(money.versions, left.version, &BillVersion::number);
  auto share = static_cast<std::int64_t>(settled == money.versions.end() ? 0 : settled->open);
  for (std::size_t i = 0; i < left.decisions && i < money.payouts.size(); ++i) {
    if (money.payouts[i].payee == PayeeKind::institution) share -= money.payouts[i].difference;
  }
  const bool is_open = account.paid > 0 ||
                       (account.paid < 0 && account.paid != money.due_to_hospital()) ||
                       (account.receipt && account.receipt->version < bill.number);
  return is_open && account.paid != share ? std::optional(share) : std::nullopt;
}

}  // namespace baolian::claims
