/// Closes months, and keeps their sums and registers. A month reads only the claims that it changed
/// and those that were open before it. What the node learns about a closed month, such as a voided
/// decision, counts in a later one.
///
/// Threads:     one thread closes at a time; any may read.
/// Persistence: a month's sums are written after its register. A month that is not final is closed
///              again with each report, and keeps its premiums.
#pragma once

#include "node/insurance/finance/gathering.h"

namespace baolian::node::finance {

struct RegisteredClaim {
  Version<1> version{};
  InstitutionId hospital{};
  std::uint8_t premium_class = 0;
  contracts::ReportKind kind{contracts::ReportKind::inpatient_discharge};
  Position position{};
  std::int64_t paid_in_month = 0;

  FIELDS(RegisteredClaim){
      FIELD(hospital, "its reporter"),     FIELD(premium_class, "of its policy"),
      FIELD(kind, "of its stay"),          FIELD(position, "at the month's end"),
      FIELD(paid_in_month, "minor units"),
  };
};

using FiledClaim = std::pair<TimeMs, ClaimId>;
inline constexpr Table<CivilMonth, MonthSums> kClosedMonths{278, "closed_months", TableClass::work};
inline constexpr Table<std::pair<CivilMonth, FiledClaim>, RegisteredClaim> kRegisters{
    279, "registers", TableClass::work};
inline constexpr Table<std::pair<ClaimId, CivilMonth>, Mark> kRegistersOfClaims{
    280, "registers_of_claims", TableClass::work};

/// The sums of all months up to `last`. Requires: the node has handled a block of a later month.
/// Returns: the errors of `step` and of gathering.h.
Result<std::vector<MonthSums>> close_months(const Services& services,
                                            const PublicContents& contents, std::uint32_t last,
                                            const Step& step);

/// Calls `visit` with the rows after `after`, in the order of filing, until it returns true.
Result<void> find_registered(
    const LocalStore& store, std::uint32_t month, FiledClaim after,
    const std::function<bool(const FiledClaim&, const RegisteredClaim&)>& visit);

}  // namespace baolian::node::finance
