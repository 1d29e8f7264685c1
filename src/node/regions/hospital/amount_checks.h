/// Compares the amounts that an office names with what the hospital knows (docs/spec/regions.md).
/// The functions are pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "node/regions/hospital/regions_api.h"

namespace baolian::node::regions {

/// Whether sums of the split's amounts cannot overflow.
bool has_possible_amounts(const Split& split);

/// Whether the patient's amounts follow from the bill's open amount, the payers and `paid_fen`.
/// Requires: has_possible_amounts().
bool fits_bill(const Split& split, std::uint64_t open);

/// Only a patient who has left can have returned money to an insurer.
bool has_negative_bank_part(const Split& split);

/// Whether the preview is of a draft with these amounts, and the patient's share follows from it.
bool fits_draft(const Preview& preview, std::uint64_t total, std::uint64_t open);

/// Whether the rows give the sum, and no sum of some of them can overflow.
bool adds_up(const Account& account);

/// An exported stay, as its stored split has it.
struct CreditedStay {
  v1::StayDifference amounts{};
  /// Its credits are from these months.
  std::uint32_t first_month = 0;
  std::uint32_t last_month = 0;
};

/// The stays whose rows in all `accounts` differ from their credits, if `month` can be the cause.
/// A stay that is unknown, or later than `month`, has no credit for its rows of that month.
std::vector<CreditedStay> differing_stays(std::map<EncounterId, CreditedStay> stays,
                                          const std::vector<Account>& accounts,
                                          std::uint16_t month);

/// The sum that a transfer has paid. `seen`: what this member was shown last.
Result<std::int64_t> transferred_sum(const v1::NoteRegionTransfer::In& in,
                                     std::optional<std::int64_t> seen, std::int64_t present);

}  // namespace baolian::node::regions
