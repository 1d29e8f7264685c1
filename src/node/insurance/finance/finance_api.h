/// The routes of an insurer's month end (docs/spec/month-end.md).
#pragma once

#include "contracts/adjudication/product.h"
#include "contracts/claims/operations.h"
#include "node/insurance/pricing/uploaded_file.h"

namespace baolian::node::v1 {

RECORD(FinanceSums,
    (std::int64_t, paid_in_month_fen, "less what came back"),
    (std::int64_t, bank_in_month_fen, "of that, by the journal"),
    (std::int64_t, accounts_in_month_fen, "of that, by settled accounts with hospitals"),
    (std::int64_t, paid_fen, "until the month's end"),
    (std::int64_t, payable_fen, "decided and not paid; a charge to a hospital is negative"),
    (std::int64_t, pending_fen, "what accepting the waiting claims would add"),
    (std::int64_t, overpaid_fen, "the part of paid and payable that persons owe"));

RECORD(InsurerPart,
    (InstitutionId, institution, "an insurer"),
    (std::string, name, "of that institution"),
    (std::uint32_t, share_ppm, "parts per million"),
    (Inline<FinanceSums>, sums, ""));

RECORD(MonthRatio,
    (std::string, month, "such as 2027-03"),
    (std::optional<std::int64_t>, loss_ratio_ppm, "at its end"));

RECORD(CoverYear,
    (std::uint32_t, year, "in which the cover began"),
    (std::optional<std::int64_t>, earned_fen, "by days of cover; null: a premium is not known"),
    (std::int64_t, opening_fen, "paid before the chain, by opening balances"),
    (std::int64_t, paid_fen, "until the month's end"),
    (std::int64_t, payable_fen, "decided and not paid"),
    (std::int64_t, pending_fen, "not decided"),
    (std::optional<std::int64_t>, loss_ratio_ppm, "these four divided by the earned premium"),
    (std::vector<MonthRatio>, months, "up to this one"));

RECORD(TriangleRow,
    (std::string, month, "of discharge"),
    (std::vector<std::int64_t>, paid_fen, "cumulative, at the end of that month and of later ones"),
    (std::vector<std::int64_t>, incurred_fen, "the same with payable and pending"));

RECORD(ProductMonth,
    (ProductId, product, "its id"),
    (contracts::BothLanguages, name, "of its first version"),
    (Inline<FinanceSums>, sums, ""),
    (std::int64_t, amount_unknown, "waiting claims that `pending_fen` lacks"),
    (std::optional<std::int64_t>, countersigned_fen,
     "what the month's decisions add; it opens the chain's commitment. Null if they do not"),
    (std::vector<std::string>, incomplete_months, "that lack a decision or a payment"),
    (std::vector<InsurerPart>, insurers, "the lead insurer first; empty unless it is shared"),
    (std::vector<CoverYear>, years, "ascending"),
    (std::vector<TriangleRow>, triangle, "ascending"));

RECORD(MonthEndReport,
    (std::string, month, "as asked"),
    (std::string, currency, "ISO 4217"),
    (bool, is_complete, "no product has `incomplete_months`"),
    (std::uint64_t, claims, "rows of the register"),
    (std::uint64_t, invoices, "handed in here and not yet reported: amount and product unknown"),
    (std::vector<ProductMonth>, products, "that have a policy or a claim"));

RECORD(MonthEndProgress,
    (OneOf<"waiting|policies|claims|register">, step, "what the node reads"),
    (std::uint64_t, done, "in this step"),
    (std::uint64_t, of, "0: not known"));

struct FinanceReport {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/finance/report",
      /// Works at an insurer, for a month that is over. While the answer has `progress`, repeat the
      /// request at once; the node stops 30 seconds after the last one. The question is recorded,
      /// and with `workbook` also an access to each claim of the register.
      .summary = "What was paid, is payable and is pending at a month's end, with loss ratios.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In,
      (std::string, month, "such as 2027-03", .is_required = true),
      (std::optional<ProductId>, product, "only this product"),
      (std::optional<OneOf<"zh|en">>, workbook, "adds the workbook in this language"));
  RECORD(Out,
      (Omitted<MonthEndProgress>, progress, "while the node works"),
      (Omitted<MonthEndReport>, report, "when it has finished"),
      (Omitted<std::string>, workbook_base64, "an .xlsx file"));
};

RECORD(RegisterAmounts,
    (std::optional<std::string>, discharged_on, "null if the node did not note the day"),
    (std::optional<std::uint64_t>, billed_fen, "null likewise"),
    (std::int64_t, granted_fen, "the approved benefit"),
    (std::int64_t, paid_in_month_fen, "less what came back"),
    (std::int64_t, paid_fen, "until the month's end"),
    (std::int64_t, payable_fen, "decided and not paid"),
    (std::optional<std::int64_t>, pending_fen, "null: amount unknown"),
    (std::int64_t, set_off_fen, "approved, but withheld for an overpayment of another claim"),
    (std::int64_t, overpaid_fen, "what the person owes"));

RECORD(RegisterRow,
    (ClaimId, claim, "its id"),
    (ProductId, product, "of its policy"),
    (std::uint8_t, class_, "of its policy"),
    (contracts::ReportKind, kind, "as on the chain, where each visit is special_outpatient"),
    (std::string, hospital_name, "of the reporter"),
    (OneOf<"waiting|decided|withdrawn">, state, "at the month's end"),
    (std::string, filed_on, "a day"),
    (std::optional<std::string>, decided_on, "the day of its last payable decision"),
    (std::optional<RegisterAmounts>, amounts, "null if the chain refuses the access"));

struct FinanceRegister {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/finance/register",
      /// Ask for the month's report first. The access to each claim is recorded.
      .summary = "The claims that were open or changed in a month, in the order of filing.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In,
      (std::string, month, "such as 2027-03", .is_required = true),
      (std::optional<ProductId>, product, "only this product"),
      (std::string, after, "`next` of the page before"),
      (std::optional<std::uint64_t>, limit, "rows; default 1000", .is_positive = true,
       .max = 1000));
  RECORD(Out,
      (std::vector<RegisterRow>, claims, "one page"),
      (std::optional<std::string>, next, "for `after`; null on the last page"));
};

RECORD(Booking,
    (TimeMs, at_ms, "when it was booked, or the account was settled"),
    (std::optional<std::int64_t>, amount_fen, "paid out; null if it is not known or not shown"),
    (Omitted<ClaimId>, claim, "for an entry of the journal"),
    (Omitted<std::string>, hospital_name, "for a monthly account"),
    (Omitted<std::string>, account_month, "of that account"));

RECORD(BankDifference,
    (OneOf<"other_amount|repeated|other_month|only_statement|only_books">, kind,
     "`other_month`: the books have the reference in another month"),
    (std::string, reference, "may be empty"),
    (std::vector<std::uint64_t>, lines, "of the statement"),
    (std::optional<std::int64_t>, statement_fen, "paid out in these lines, less what came in"),
    (std::optional<std::int64_t>, books_fen, "the same of `bookings`; null without an amount"),
    (std::vector<Booking>, bookings, "with this reference"));

struct FinanceReconcile {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/finance/reconcile",
      /// Matches by the bank's reference. The access to each claim of a difference is recorded.
      .summary = "Compares a bank statement with journal and monthly accounts. Books nothing.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In,
      (std::string, month, "such as 2027-03", .is_required = true),
      (UploadedFile, statement, "a table, as text or .xlsx", .is_required = true),
      (Inline<UploadedTableChoices>, table, ""));
  RECORD(Out,
      (std::string, currency, "ISO 4217"),
      (std::uint64_t, matched, "references that agree"),
      (std::int64_t, statement_fen, "paid out in the month by the statement, less what came in"),
      (std::int64_t, books_fen, "the same by journal and settled accounts"),
      (std::uint64_t, difference_count, "0: statement and books agree"),
      (std::vector<BankDifference>, differences, "the first 5,000, by kind"),
      (std::string, notes, "the columns that were used, and the lines that were left out"));
};

}  // namespace baolian::node::v1
