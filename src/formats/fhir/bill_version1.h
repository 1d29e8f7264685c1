/// Converts bills for chains of protocol version 1. Their insurers read only version 1 of the claim
/// payload, which has one code for each item and diagnosis and no negative amounts.
#pragma once

#include <vector>

#include "contracts/adjudication/product.h"
#include "core/result.h"
#include "formats/fhir/payload.h"

namespace baolian::fhir {

/// The codes that any insurer may compare.
struct NamedCodes {
  std::vector<contracts::CodeRange> of_maps;
  std::vector<contracts::CodeRange> of_products;
};

/// The product of a policy that covers the stay.
struct InsuredProduct {
  contracts::Product product;
  /// An insurer can enrol anybody. Its product may stop a report only if the person consented.
  bool has_consent = false;
};

/// Removes the payload's additions.
/// - A return reduces the lines that charged it. A discount reduces the largest lines of its
///   invoice. The sum of the invoice stays the same.
/// - An item keeps a code with which it belongs to the same liabilities as with all its codes.
/// - A diagnosis becomes one diagnosis for each of its codes that an insurer compares.
/// Returns: Errc::fhir_invalid if an item has no such code, or the invoice of a return
/// lacks its charge; Errc::limit_exceeded for too many diagnoses.
Result<void> fit_version1(ClaimPayload& payload, const NamedCodes& named,
                          const std::vector<InsuredProduct>& insured = {});

}  // namespace baolian::fhir
