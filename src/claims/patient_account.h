/// The money of a stay together with what the counter has taken from the patient or paid out.
///
/// Only recorded money moves. An insurer can take back what it credited to the hospital, and what
/// the hospital holds for the patient by the journal.
#pragma once

#include <cstdint>

#include "claims/stay_money.h"

namespace baolian::claims {

struct PatientAccount {
  const StayMoney& money;
  std::int64_t paid = 0;        ///< by the patient in all; negative: the hospital paid out more
  bool is_unconfirmed = false;  ///< the journal has no entry, or may lack one
  /// mark_for() of the last receipt. None: it counts from the departure, or from the first report.
  std::optional<ReceiptMark> receipt{};

  /// To be kept with the receipt that replaces this account's.
  ReceiptMark mark_for(std::int64_t new_paid) const;
  /// Whether the hospital must report the same bill again, so that insurers restore its lack.
  bool needs_next_version() const;

  /// Whether a receipt of this amount may be a typing error.
  bool is_above_bill(std::int64_t amount) const;

  /// What the hospital tells this insurer before it decides.
  PayoutTerms terms_of(const ClaimId& claim) const;
  /// Whether a payout went to the hospital after the patient had left, and the
  /// patient may not have got it.
  bool has_uncollected_payout() const;
  /// What the patient still pays; negative: gets. The hospital pays out nothing that an insurer may
  /// take back with its decision on this bill. 0 while the account is unconfirmed.
  std::int64_t due_now() const;
  /// The hospital's check of a decision on the newest bill; `difference` is not read. The causes
  /// `year` and `cover` pass, because only the chain can confirm them. Returns: Errc::bad_amount;
  /// Errc::bad_argument for the wrong payee.
  Result<void> check(const StayPayout& proposed) const;
};

}  // namespace baolian::claims
