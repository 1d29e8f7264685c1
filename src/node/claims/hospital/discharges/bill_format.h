/// The format in which this node writes a bill, and the facts that it adds (docs/spec/bills.md).
/// Bills are compared as their senders stated them, so neither makes a new version.
#pragma once

#include "contracts/claims/payload.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// The rows of kBills whose hashes cover the stated facts.
inline constexpr Table<Commitment, Mark> kHashesWithFacts{259, "hashes_with_facts",
                                                          TableClass::permanent};

/// Adds those of the option `bill_facts` that a bill of this hospital lacks.
void add_own_facts(const Services& services, contracts::ClaimPayload& bill);

/// Gives the bill format 4, or leaves its facts out. `is_exported`: it goes to another region,
/// whose products may need the facts.
void set_bill_format(const Services& services, contracts::ClaimPayload& bill, bool is_exported);

/// With both, for a preview.
contracts::ClaimPayload as_reported(const Services& services, contracts::ClaimPayload bill,
                                    bool is_exported);

/// For a reader that lacks format 4. An ordinary visit and a bill that was handed in keep that
/// format: without their marks they would be paid as other bills.
void lower_bill_format(contracts::ClaimPayload& bill);

/// As releases up to 0.4 read it, and so as their stored hashes have it.
contracts::ClaimPayload without_facts(contracts::ClaimPayload bill);

}  // namespace baolian::node
