/// What an insurer's node notes for the month end (insurance/finance) while it handles claims.
#pragma once

#include <optional>
#include <set>

#include "claims/claim_rows.h"
#include "contracts/adjudication/decision.h"
#include "contracts/event_kind.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

using CivilMonth = Number<struct CivilMonthTag>;  ///< since 1970-01
using WaitNumber = Number<struct WaitNumberTag>;  ///< of a decision in its claim

/// What the replay of the policy year needs of a waiting bill.
struct AcceptedBill {
  contracts::BillOrder order{};
  contracts::Decision decision{};
  std::vector<contracts::InvoiceBalance> invoices{};
  contracts::Accumulators stay_expenses{};

  FIELDS(AcceptedBill){
      FIELD(order, "of the bill in its year"),
      FIELD(decision, "with the facts and answers that approve most"),
      FIELD(invoices, at_most(contracts::kInvoicesMax), "as that decision got them"),
      FIELD(stay_expenses, "what earlier policies counted for this stay"),
  };
};

/// Of a decision that passes a claim to an adjuster, or asks for a document.
struct WaitingAmount {
  Version<1> version{};
  TimeMs at{};
  std::uint16_t number = 0;
  std::uint32_t bill_version = 0;
  std::uint32_t discharged_day = 0;
  std::uint64_t billed = 0;
  std::optional<std::uint64_t> highest{};
  std::optional<AcceptedBill> accepted{};

  FIELDS(WaitingAmount){
      FIELD(at, "by the node's clock, ms"),
      FIELD(number, "of the decision"),
      FIELD(bill_version, "on which it was made"),
      FIELD(discharged_day, "civil day"),
      FIELD(billed, "sum of the invoices, minor units"),
      FIELD(highest, "the most that accepting the bill could approve; none = not computable"),
      FIELD(accepted, "none without `highest`, and before engine 5"),
  };
};

/// The row is written before its decision is posted, so another decision may have that number.
inline constexpr Table<std::pair<ClaimId, WaitNumber>, WaitingAmount> kWaitingAmounts{
    276, "waiting_amounts", TableClass::permanent};
/// The claims of this insurer, by each of months_of_claim().
inline constexpr Table<std::pair<CivilMonth, ClaimId>, Mark> kClaimsOfMonths{
    277, "claims_of_months", TableClass::index};

CivilMonth month_at(const Services& services, TimeMs time);

/// Of the waiting decisions that the chain has, ascending. Returns: the errors of the store.
Result<std::vector<WaitingAmount>> waiting_amounts(const Services& services, const ClaimId& id,
                                                   const contracts::ClaimState& claim);
/// When the versions of the claim's bill were reported, from the second one on.
std::vector<TimeMs> correction_times(const Services& services, const contracts::ClaimState& claim);

/// When the claim's log had one of these events. A snapshot may have skipped some.
std::vector<TimeMs> event_times(const Services& services, const ClaimId& id,
                                std::initializer_list<contracts::EventKind> kinds);
/// When the person requested reviews.
std::vector<TimeMs> review_times(const Services& services, const ClaimId& id,
                                 const contracts::ClaimState& claim);

/// Those in which the claim was filed, corrected or decided, or began to wait.
std::set<CivilMonth> months_of_claim(const Services& services, const claims::ClaimRows& rows);

}  // namespace baolian::node
