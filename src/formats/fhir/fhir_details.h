/// What bill formats 3 and 4 add: kinds, sales, the end of an interim bill, the settlement number,
/// registration, prescription and facts (docs/spec/bills.md, section 8). Internal to fhir/.
#pragma once

#include <optional>
#include <string>

#include "core/result.h"
#include "formats/fhir/fhir_stays.h"

namespace baolian::fhir {

inline constexpr std::size_t kTimeBytesMax = 64;  ///< of the text of a time

/// The kind that the Encounter's extension report-kind names; none without the extension.
Result<std::optional<contracts::BillKind>> stated_kind(const BundleEntry& encounter);

/// Whether this is a Claim of type pharmacy and use claim in which nothing refers to an Encounter.
bool is_sale(const BundleEntry& entry);

/// The sale number of the Claim, else its invoice number, else its id.
Result<std::string> sale_number(const BundleEntry& claim);

/// The earliest time that the Claims of a sale state, as written; empty if none does. Cancelled
/// ones count too, so that a new invoice does not move the sale.
Result<std::string> time_of_sale(const Stay& stay, int utc_offset_minutes);

/// The latest time that the stay's bills cover, as written; empty if none states one.
Result<std::string> last_invoiced(const Stay& stay, int utc_offset_minutes);

struct StayDetails {
  contracts::BillDetails details;
  const BundleEntry* prescription = nullptr;  ///< if the file has it as a resource
  bool has_several_settlements = false;       ///< details.settlement_number is then empty
};
Result<StayDetails> read_details(const Bundle& bundle, const Stay& stay, int utc_offset_minutes);

/// None for a bill that is no ordinary visit and states no fact.
Result<std::optional<contracts::BillContext>> read_context(const Stay& stay);

}  // namespace baolian::fhir
