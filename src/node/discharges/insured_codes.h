/// The codes that matter for a person's claims. A bill of protocol version 1 has one code for each
/// line, and the product of a stranger's insurer must not decide which one.
#pragma once

#include "fhir/bill_version1.h"
#include "node/base/services.h"

namespace baolian::node {

class PublicContents;

/// The ranges of the products under which the person agreed to be insured during this stay.
fhir::ProductCodes insured_codes(const Services& services, const PublicContents& contents,
                                 const contracts::ClaimPayload& bill);

}  // namespace baolian::node
