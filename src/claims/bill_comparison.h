/// Whether two bills of one person are probably for the same care (docs/spec/claims.md).
#pragma once

#include <array>
#include <string_view>
#include <vector>

#include "contracts/claims/payload.h"
#include "contracts/claims/state.h"

namespace baolian::claims {

/// What is compared of a bill. An insurer keeps it, so that it need not open the bill again.
struct BillOutline {
  InstitutionId reporter;
  contracts::BillKind kind{contracts::BillKind::inpatient_discharge};
  std::uint32_t first_day = 0;
  std::uint32_t last_day = 0;
  TimeMs from;
  TimeMs to;
  bool has_times = false;
  Hash stay_number;
  std::vector<Hash> invoice_numbers;
  Hash items;

  FIELDS(BillOutline){
      FIELD(reporter, "hospital or pharmacy"),
      FIELD(kind, "of the bill"),
      FIELD(first_day, "civil day of the admission"),
      FIELD(last_day, "civil day of the discharge"),
      FIELD(from, "the admission; for a date, the beginning of that day"),
      FIELD(to, "the discharge; for a date, the end of that day"),
      FIELD(has_times, "neither of the two is only a date"),
      FIELD(stay_number, "hash"),
      FIELD(invoice_numbers, set_of(contracts::kInvoicesMax), "hashes, without code and zeros"),
      FIELD(items, "hash of the sum of each item, in any order"),
  };
};

BillOutline outline_of(const contracts::ClaimPayload& bill, const InstitutionId& reporter,
                       int utc_offset_minutes);

/// What is compared besides, because a clerk types a handed-in bill with other items and times.
struct BillSum {
  std::vector<std::uint64_t> totals{};
  bool is_handed_in = false;
  bool is_relayed = false;

  FIELDS(BillSum){FIELD(totals, at_most(contracts::kInvoicesMax + 1),
                        "of each invoice, then of all; minor units"),
                  FIELD(is_handed_in, "as the bill states"),
                  FIELD(is_relayed, "of an outlet, or of another region's hospital")};
};
BillSum sum_of(const contracts::ClaimPayload& bill);

enum class CopySign : std::uint8_t {
  overlap = 1,       ///< the two may be one stay or visit
  invoice_number,    ///< an invoice of each has the same number
  items_and_time,    ///< the same items at the same time
  items_and_number,  ///< the same items under one stay number of one hospital
  total_and_day      ///< an equal total and a common day, and no hospital compared them
};
constexpr auto enum_names(CopySign) {
  return std::array<std::string_view, 6>{
      "", "overlap", "invoice_number", "items_and_time", "items_and_number", "total_and_day"};
}

/// Ascending; empty if nothing speaks against paying both. The order of the two does not matter.
/// Requires: they are of one person and of different stays.
std::vector<CopySign> signs_of_copy(const BillOutline& a, const BillOutline& b);
/// The sign total_and_day. A total that an earlier release has not kept may be the same.
/// `numbers_differ`: the bills name the person by different ID numbers.
bool share_total_and_day(const BillOutline& a, const BillSum& of_a, const BillOutline& b,
                         const std::optional<BillSum>& of_b, bool numbers_differ);

/// First and last days count.
std::uint32_t common_days(const BillOutline& a, const BillOutline& b);
/// By the day tags of the chain, which has the first and the last 32 days of a stay.
std::uint32_t common_days(const contracts::EncounterState& a, const contracts::EncounterState& b);
/// For stays of which only the chain's facts are known. One common day may be a transfer.
bool stays_overlap(const contracts::EncounterState& a, const contracts::EncounterState& b);

}  // namespace baolian::claims
