/// The arithmetic of the month end (docs/spec/month-end.md). It reads no store, chain or clock.
///
/// A claim's history gives its position at a month's end. The month's sums are those of the month
/// before, plus the changes of the positions. A report follows from the sums of all months.
#pragma once

#include <map>
#include <span>

#include "contracts/adjudication/payout.h"
#include "contracts/adjudication/policy_year.h"
#include "node/claims/common/claim_months.h"
#include "node/claims/common/co_insurers.h"
#include "node/insurance/finance/finance_api.h"

namespace baolian::node::finance {

struct Amounts {
  std::int64_t by_bank = 0;
  std::int64_t by_account = 0;
  std::int64_t payable = 0;
  std::int64_t pending = 0;
  std::int64_t overpaid = 0;
  std::int64_t unknown = 0;

  std::int64_t paid() const { return by_bank + by_account; }
  std::int64_t incurred() const { return paid() + payable + pending; }
  void add(const Amounts& other, std::int64_t sign = 1);
  FIELDS(Amounts){
      FIELD(by_bank, "paid by the journal, minor units"),
      FIELD(by_account, "paid by settled accounts"),
      FIELD(payable, "decided and not paid"),
      FIELD(pending, "what accepting the waiting claims would add"),
      FIELD(overpaid, "what persons owe"),
      FIELD(unknown, "waiting claims without an amount"),
  };
};

/// What a claim counts for.
struct Cell {
  ProductId product{};
  std::uint32_t cover_year = 0;
  std::uint32_t discharge_month = 0;

  friend auto operator<=>(const Cell&, const Cell&) = default;
  FIELDS(Cell){FIELD(product, "of the policy"), FIELD(cover_year, "in which its cover began"),
               FIELD(discharge_month, "since 1970-01")};
};

/// A payable decision.
struct Payout {
  std::uint16_t number = 0;
  TimeMs at{};
  std::uint32_t bill_version = 1;
  bool adds = false;  ///< to the earlier ones, as before protocol version 3; others replace
  std::int64_t payout = 0;
  std::int64_t granted = 0;
  std::int64_t overpaid = 0;
  std::optional<std::uint64_t> billed{};
  std::uint32_t discharged_day = 0;  ///< 0: not known
  /// If the difference goes to the hospital: when that account was settled; zero if it is not.
  std::optional<TimeMs> account_settled_at{};
};

/// An entry of the journal.
struct Transfer {
  TimeMs at{};
  std::uint16_t decision = 0;
  std::int64_t amount = 0;  ///< negative if money came back
};

/// All lists are in the order of time.
struct ClaimHistory {
  Cell cell{};  ///< with the month of discharge that the chain has
  std::vector<TimeMs> corrections{};
  std::vector<TimeMs> reviews{};  ///< requests
  std::vector<Payout> payouts{};
  std::vector<WaitingAmount> waits{};
  std::vector<Transfer> transfers{};
  std::optional<TimeMs> withdrawn_at{};
  bool lacks_payout = false;  ///< the node cannot open one, or lacks its transfer
};

struct Position {
  Cell cell{};
  Amounts amounts{};
  bool waits = false;
  bool is_open = false;
  TimeMs decided_at{};
  std::uint32_t discharged_day = 0;
  std::optional<std::uint64_t> billed{};
  std::int64_t granted = 0;
  std::int64_t set_off = 0;

  FIELDS(Position){
      FIELD(cell, "what it counts for"),
      FIELD(amounts, "at the month's end"),
      FIELD(waits, "its bill had no payable decision, or was under review"),
      FIELD(is_open, "it belongs in the next month's register"),
      FIELD(decided_at, "of the last payable decision, ms; 0 = none"),
      FIELD(discharged_day, "civil day; 0 = not known"),
      FIELD(billed, "minor units"),
      FIELD(granted, "minor units"),
      FIELD(set_off, "granted and withheld, minor units"),
  };
};

/// By what happened before `end`.
Position position_at(const ClaimHistory& claim, TimeMs end);
/// The row with which the claim waits at that time; null if there is none.
const WaitingAmount* wait_at(const ClaimHistory& claim, TimeMs end);

/// What the year grants more if this claim is accepted after the waiting bills before it. A waiting
/// bill replaces its claim's standing one. Returns: Errc::busy if `waiting` lacks the claim; the
/// errors of contracts::replay().
Result<std::int64_t> rise_of_year(contracts::PolicyYear year,
                                  std::vector<contracts::YearBill> waiting, const ClaimId& claim);

std::uint32_t year_of_day(std::uint32_t day);

/// Policies with equal terms.
struct Cover {
  ProductId product{};
  std::optional<std::uint64_t> premium{};  ///< of one, for all agreed days
  std::uint32_t from_day = 0;
  std::uint32_t agreed_last_day = 0;
  std::uint32_t last_day = 0;  ///< after an early end
  std::uint64_t policies = 1;
  std::uint64_t opening = 0;  ///< what they had paid before the chain
};

struct YearPremium {
  ProductId product{};
  std::uint32_t cover_year = 0;
  std::optional<std::int64_t> earned{};
  std::int64_t opening = 0;

  FIELDS(YearPremium){
      FIELD(product, "of the policies"),
      FIELD(cover_year, "in which their cover began"),
      FIELD(earned, "until the month's end, minor units; none = a premium is not known"),
      FIELD(opening, "paid before the chain, minor units"),
  };
};

/// The premium that is earned until the end of a month.
class EarnedPremiums {
 public:
  explicit EarnedPremiums(std::uint32_t month) : month_(month) {}
  void add(const Cover& cover);
  /// Policies with the same number of agreed days are rounded together.
  std::vector<YearPremium> sums() const;

 private:
  struct Year {
    std::map<std::uint32_t, contracts::WideAmount> premium_days{};  ///< by the agreed days
    bool is_known = true;
    std::uint64_t opening = 0;
  };
  std::uint32_t month_;
  std::map<std::pair<ProductId, std::uint32_t>, Year> years_;
};

struct CellAmounts {
  Cell cell{};
  Amounts amounts{};

  FIELDS(CellAmounts){FIELD(cell, "which claims"), FIELD(amounts, "their sum")};
};

struct ProductCheck {
  ProductId product{};
  std::uint64_t claims = 0;
  std::optional<std::int64_t> countersigned{};

  FIELDS(ProductCheck){
      FIELD(product, "that has a cell"),
      FIELD(claims, "in the month's register"),
      FIELD(countersigned, "opens the month's commitment; none = a decision does not open"),
  };
};

struct MonthSums {
  Version<1> version{};
  std::uint32_t month = 0;
  bool is_final = false;
  std::vector<CellAmounts> cells{};
  std::vector<YearPremium> premiums{};
  std::vector<ProductCheck> checks{};
  std::uint64_t invoices = 0;

  FIELDS(MonthSums){
      FIELD(month, "since 1970-01"),
      FIELD(is_final, "all decisions of this month and the earlier ones have opened"),
      FIELD(cells, at_most(UINT32_MAX), "of all claims until the month's end, ascending"),
      FIELD(premiums, at_most(UINT32_MAX), "ascending"),
      FIELD(checks, at_most(UINT32_MAX), "ascending"),
      FIELD(invoices, "that this insurer had handed in, and that the office had not decided"),
  };
};

/// For the last of these months, without the product's name and insurers. Requires: at least one
/// month, and no gap between them.
v1::ProductMonth product_month(std::span<const MonthSums> months, const ProductId& product);

/// The lead insurer first. Each part of the others is rounded towards 0, and it has the rest.
std::vector<v1::InsurerPart> insurers_parts(const v1::FinanceSums& sums, const CoInsurer& lead,
                                            const std::vector<CoInsurer>& others);

}  // namespace baolian::node::finance
