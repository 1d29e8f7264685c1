/// The codes that matter for a person's claims. A bill of protocol version 1 has one code for each
/// line, and the product of a stranger's insurer must not decide which one.
#pragma once

#include <string>
#include <vector>

#include "contracts/adjudication/product.h"
#include "node/base/services.h"

namespace baolian::node {

class PublicContents;

/// Adds the ranges of the product's exclusions and liabilities.
void add_ranges(const contracts::Product& product, std::vector<contracts::CodeRange>& out);

/// The ranges of the products under which this person agreed to be insured.
std::vector<contracts::CodeRange> insured_codes(const Services& services,
                                                const PublicContents& contents,
                                                const std::string& person);

}  // namespace baolian::node
