/// Converts bills for chains of protocol version 1. Their insurers read only version 1 of the claim
/// payload, which has one code for each item and diagnosis and no negative amounts.
#pragma once

#include <vector>

#include "contracts/adjudication/product.h"
#include "fhir/payload.h"

namespace baolian::fhir {

/// The ranges of some products.
struct ProductCodes {
  std::vector<contracts::CodeRange> excluded_diagnoses;
  std::vector<contracts::CodeRange> not_covered;
  std::vector<contracts::CodeRange> covered;

  void add(const contracts::Product& product);
};

/// Removes the payload's additions.
/// - A return reduces the lines that charged it. A discount reduces the largest lines of its
///   invoice. The sum of the invoice stays the same.
/// - Of several codes it keeps the first one that `insured` excludes, else covers, else that is in
///   `named`, so that the terms of products and code maps apply to it; else the first one.
void fit_version1(ClaimPayload& payload, const std::vector<contracts::CodeRange>& named,
                  const ProductCodes& insured = {});

}  // namespace baolian::fhir
