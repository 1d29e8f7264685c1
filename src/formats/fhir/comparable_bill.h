/// A form of a bill that does not depend on how it is written. It shows whether a second report of
/// a stay is a correction or repeats the same bill.
#pragma once

#include <string>

#include "contracts/claims/payload.h"

namespace baolian::fhir {

/// The content of the bill, with numbers, codes and names in normalized form
/// (core/normalized_text.h) and independent of the order of codes, items, invoices and diagnoses.
/// Excludes what the reporting node adds: records, openings and problems.
std::string comparable_bill(const contracts::ClaimPayload& bill);

}  // namespace baolian::fhir
