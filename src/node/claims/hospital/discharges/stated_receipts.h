/// Receipts and refunds that a hospital's system states with its report. The functions return the
/// errors of LocalStore::get().
#pragma once

#include <optional>
#include <string_view>

#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/runtime/store/receipts.h"

namespace baolian::node {

CounterOptions options_of(const PaymentStatement& statement);

/// Returns: Errc::bad_argument if the options state an amount, and the file has several stays.
Result<void> check_one_stay(const CounterOptions& counter, const fhir::DischargeFile& file);

/// The row of kStatedReceipts for the next version of a bill, which has these totals. Returns: as
/// check_receipt(); Errc::bad_argument for a patient at the counter. A file that `was_kept` has no
/// client to ask, so it is reported without such a receipt.
Result<std::optional<StatedReceipt>> next_receipt(const Services& services,
                                                  const std::optional<EarlierReport>& earlier,
                                                  const BillTotals& totals,
                                                  const CounterOptions& counter, bool was_kept);

struct ReceiptOfCalls {
  std::optional<std::uint64_t> paid{};       ///< none: the earlier receipt stands
  bool is_in_doubt = false;                  ///< the counter must ask for it
  std::optional<std::uint64_t> fell_from{};  ///< the highest open amount, if the bill fell
};
/// For calls of the national interface that do not come from the counter: what their settlements
/// left to the patient. A bill that fell keeps its receipt, because insurers take their part of
/// the refund first. The calls do not show which money moved if this node has missed a higher
/// settlement, or if the bill rose after a clerk or --paid stated another receipt.
Result<ReceiptOfCalls> receipt_of_calls(const Services& services,
                                        const std::optional<EarlierReport>& earlier,
                                        const BillTotals& totals, const fhir::Discharge& discharge);
/// For calls from the counter: if a settlement was cancelled after the patient left, the hospital's
/// cashier may have paid it back.
ReceiptOfCalls refund_at_counter(const Services& services, const EncounterId& stay,
                                 const BillTotals& totals, const fhir::Discharge& discharge);

/// Records the receipt that came with a bill which is reported already. Returns: as next_receipt().
Result<void> restate_receipt(const Services& services, const EarlierReport& report,
                             const CounterOptions& counter, bool was_kept);

/// For a patient who comes to the counter after this report. If nobody has recorded a receipt for a
/// bill that came without the patient, it stays assumed as paid: insurers have paid it by bank.
Result<void> keep_assumed_receipt(const Services& services, const EarlierReport& report,
                                  Changes& changes);

/// Whether the stay has this receipt, or a newer one. Requires: counter.paid.
Result<bool> has_receipt(const Services& services, const EncounterId& stay,
                         const CounterOptions& counter);

/// For a file that waits for the network. Durable when it returns.
void keep_statement(const Services& services, std::string_view file, const CounterOptions& counter);
Result<CounterOptions> kept_statement(const Services& services, std::string_view file);
void forget_statement(const Services& services, std::string_view file);

}  // namespace baolian::node
