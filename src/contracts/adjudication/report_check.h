/// Rule 0: compares the report on the chain with values computed from the opened payload. Any
/// difference is a dispute, and the claim is not decided.
#pragma once

#include <optional>
#include <vector>

#include "contracts/adjudication/bill.h"
#include "contracts/claims/operations.h"

namespace baolian::contracts {

/// The data of one report on the chain, and the person for whom its claim was filed.
struct ReportOnChain {
  Commitment subject_commitment;
  Commitment record_list;
  std::uint16_t first_month = 0;
  std::uint16_t last_month = 0;
  std::optional<SubjectId> care_subject;   ///< from the filing's disclosure; none without a filing
  SubjectId insured;                       ///< subject of the claim
  SubjectId insured_derived;               ///< computed by the insurer from the payload's person
  std::vector<InvoiceLine> invoices;       ///< with the balances as reported, not the current ones
  std::optional<ReportKind> kind{};        ///< compared since protocol version 3
  std::optional<Commitment> settlement{};  ///< that a bureau confirmed
};

/// Returns: all differences, ascending; empty if report and payload agree. Accepts every payload
/// that decodes.
std::vector<ReportDifference> compare_report(const ReportOnChain& report,
                                             const ClaimPayload& payload);

/// The tag of each invoice, in the order of the payload. An insurer cannot compute the keyed tags.
/// It finds each tag by the invoice's balance, because the payload opens that commitment.
/// Returns: Errc::bad_commitment if an invoice of either side has no counterpart of its own.
Result<std::vector<InvoiceTag>> match_invoices(const ClaimPayload& payload,
                                               const std::vector<InvoiceLine>& invoices);

}  // namespace baolian::contracts
