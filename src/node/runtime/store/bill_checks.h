/// What a hospital's node keeps only to check later bills (claims/discharges/bill_gate.h). The keys
/// are hashes under a key of this node.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// The stays that have or had an invoice number, without its code and leading zeros. A row of zeros
/// says that the stays of earlier programs are entered too.
inline constexpr Table<std::pair<Salt, EncounterId>, Mark> kStaysOfInvoices{190,
                                                                            "stays_of_invoices"};
/// Bills and invoices that a newer file replaced or cancelled before they were reported, the
/// charges of each version, and receipts that a later one replaced.
inline constexpr Table<Salt, Mark> kSuperseded{191, "superseded"};

struct KeptCall {
  std::string name;

  FIELDS(KeptCall){FIELD(name, at_most(256), "infno, and setl_id if it has one")};
};

struct CallHistory {
  static constexpr std::uint32_t kCallsMax = 256;
  Version<1> version;
  std::vector<KeptCall> calls;

  FIELDS(CallHistory){FIELD(calls, at_most(kCallsMax), "of the national interface, sorted")};
};

/// By stay number: the calls of the newest file. By record list: those of that version.
inline constexpr Table<Salt, CallHistory> kCallHistories{189, "call_histories"};

}  // namespace baolian::node
