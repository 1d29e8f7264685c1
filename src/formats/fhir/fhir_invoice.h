/// Converts one institutional Claim to an invoice with its items (docs/spec/bills.md, section 3).
/// Internal to fhir/.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/fhir_bundle.h"
#include "formats/fhir/money.h"
#include "formats/fhir/payload.h"

namespace baolian::fhir {

inline constexpr std::string_view kInvoiceNumberSystem =
    "https://baolian.example/fhir/NamingSystem/invoice-number";

/// Reads Money elements. All must have the same currency.
class MoneyReader {
 public:
  MoneyReader(std::string currency, unsigned minor_digits)
      : currency_(std::move(currency)), minor_digits_(minor_digits) {}

  /// Returns: the amount, or nullopt if `money` is null or has no value; Errc::bad_amount if the
  /// number cannot be read exactly or has another currency; Errc::fhir_invalid for another
  /// structure.
  Result<std::optional<std::uint64_t>> read(const JsonNode* money, std::string_view place);
  /// As read(), for the amount of a line, which may be negative.
  Result<std::optional<SignedAmount>> read_signed(const JsonNode* money, std::string_view place);

  /// Number of amounts without a currency. They were read as amounts in the expected one.
  std::int64_t without_currency() const { return without_currency_; }

 private:
  std::string currency_;
  unsigned minor_digits_;
  std::int64_t without_currency_ = 0;
};

/// The values that all invoices of one stay share.
struct StayContext {
  const Bundle& bundle;
  const std::set<const BundleEntry*>& encounters;  ///< the stay and its transfers between wards
  int utc_offset_minutes;
  BaseCostItem base_cost_item;
  MoneyReader money;
  std::vector<std::size_t> numbered_by_id = {};           ///< see Discharge::numbered_by_id
  std::vector<std::set<std::string>> other_numbers = {};  ///< of each invoice, in other systems
};

/// The first currency that the Claim states, in its total or else in an item; empty if none.
Result<std::string> stated_currency(const BundleEntry& claim);

/// Empty if it cannot be read.
std::string invoice_number_of(const BundleEntry& claim);

/// Appends the Claim's invoice, items and problems to the payload.
/// Returns: Errc::fhir_invalid, bad_amount, limit_exceeded (kInvoicesMax, kItemsMax, text lengths).
Result<void> append_invoice(StayContext& stay, const BundleEntry& claim, ClaimPayload& payload);

}  // namespace baolian::fhir
