/// Money at the counter after a bill has named the wrong person.
#pragma once

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>

#include "claims/patient_account.h"

namespace baolian::claims {

/// The version that reversed the stay. A lowered receipt repeats it under a further number.
/// Requires: the newest bill reverses a stay of a wrong person.
inline std::uint32_t reversing_version(const StayMoney& money) {
  auto first = money.versions.end() - 1;
  while (first != money.versions.begin() && std::prev(first)->is_of_other_person) --first;
  return first->number;
}

/// The real patient settled the bill, but all letters since then went to the named person. So any
/// other total may include that person's money. Returns the share at the settlement if a clerk
/// must still find that out.
inline std::optional<std::int64_t> share_in_mixed_receipt(const PatientAccount& account) {
  const StayMoney& money = account.money;
  const BillVersion& bill = money.versions.back();
  if (!bill.is_of_other_person || money.is_at_counter || account.is_unconfirmed)
    return std::nullopt;
  if (account.receipt && account.receipt->wrong_person_paid) return std::nullopt;
  const Departure left = money.departure.value_or(Departure{money.versions.front().number, 0});
  const auto settled = std::ranges::find(money.versions, left.version, &BillVersion::number);
  auto share = static_cast<std::int64_t>(settled == money.versions.end() ? 0 : settled->open);
  for (std::size_t i = 0; i < left.decisions && i < money.payouts.size(); ++i) {
    if (money.payouts[i].payee == PayeeKind::institution) share -= money.payouts[i].difference;
  }
  const bool is_open = account.paid > 0 ||
                       (account.paid < 0 && account.paid != money.due_to_hospital()) ||
                       (account.receipt && account.receipt->version < reversing_version(money));
  return is_open && account.paid != share ? std::optional(share) : std::nullopt;
}

/// The wrongly named person's part of the receipt; negative: collected. nullopt: not known.
/// Requires: the newest bill reverses a stay of a wrong person.
inline std::optional<std::int64_t> paid_by_wrong_person(const PatientAccount& account) {
  if (account.is_unconfirmed || share_in_mixed_receipt(account)) return std::nullopt;
  if (account.receipt && (account.receipt->wrong_person_paid ||
                          account.receipt->version >= reversing_version(account.money)))
    return account.receipt->wrong_person_paid;
  return 0;
}

/// Whether the counter may have to settle with the wrongly named person too. The hospital keeps for
/// that person what the insurer got back beyond its bank payments, and collects from that person
/// what the insurer has charged beyond its credits.
inline bool is_of_two_persons(const PatientAccount& account) {
  const StayMoney& money = account.money;
  if (!money.versions.back().is_of_other_person || money.is_at_counter) return false;
  std::map<ClaimId, std::int64_t> by_bank;
  for (const StayPayout& one : money.payouts) {
    if (one.payee == PayeeKind::person) by_bank[one.claim] += one.difference;
    const bool is_undone = one.version >= reversing_version(money);
    if (by_bank[one.claim] < 0 ||
        (is_undone && by_bank[one.claim] > static_cast<std::int64_t>(one.payout)))
      return true;
  }
  return share_in_mixed_receipt(account) || paid_by_wrong_person(account).value_or(0) != 0;
}

}  // namespace baolian::claims
