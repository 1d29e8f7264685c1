/// What a hospital's node keeps only to check later bills (discharges/bill_gate.h). The keys are
/// hashes under a key of this node.
#pragma once

#include <utility>

#include "node/store/tables.h"

namespace baolian::node {

/// The stays that have or had an invoice number, without its code and leading zeros. A row of zeros
/// says that the stays of earlier programs are entered too.
inline constexpr Table<std::pair<Salt, EncounterId>, Mark> kStaysOfInvoices{190,
                                                                            "stays_of_invoices"};
/// Bills and invoices that a newer file replaced or cancelled before they were reported, and the
/// charges of each version.
inline constexpr Table<Salt, Mark> kSuperseded{191, "superseded"};

}  // namespace baolian::node
