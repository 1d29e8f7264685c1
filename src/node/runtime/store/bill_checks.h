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
inline constexpr Table<std::pair<Salt, EncounterId>, Mark> kStaysOfInvoices{
    190, "stays_of_invoices", TableClass::permanent};

/// Whose file has caused a mark. Several stays can have one number or one person.
struct MarkedFile {
  Version<1> version{};
  Salt stay{};
  std::uint32_t first_day = 0;
  std::uint32_t last_day = 0;

  FIELDS(MarkedFile){
      FIELD(stay, "keyed hash of stay number and ID number"),
      FIELD(first_day, "of the stay, civil day"),
      FIELD(last_day, "the same"),
  };
};

/// Marks (claims/duplicates/check_marks.h). A key is the owner and the hash of a fact. The owner is
/// a stay or, because a file may have no stay yet, the hash of a stay number or an ID number.
using StayMarks = Table<std::pair<EncounterId, Salt>, Mark>;
using FileMarks = Table<std::pair<Salt, Salt>, MarkedFile>;
/// Of release 0.4: what each version of a bill charges.
inline constexpr StayMarks kChargesOfBills{225, "charges_of_bills", TableClass::work};
/// The totals that a stay's receipt has had.
inline constexpr StayMarks kReceiptTotals{226, "receipt_totals", TableClass::work};
/// The versions of bill and receipt that a member has seen.
inline constexpr StayMarks kSeenByClerks{227, "seen_by_clerks", TableClass::work};
inline constexpr FileMarks kCancelledInvoices{229, "cancelled_invoices", TableClass::work};
/// The faults and warnings that a member was shown for a bill, and the confirmations.
inline constexpr FileMarks kBillConfirmations{230, "bill_confirmations", TableClass::work};
/// Why the next file needs a closer look: one has failed, is missing, was dated in the future, or
/// was paid as another person's.
inline constexpr FileMarks kFileDoubts{231, "file_doubts", TableClass::work};

/// The marks of releases up to 0.4, also those of deaths. They have no owner, so no erasure finds
/// them. Nothing adds rows.
inline constexpr Table<Salt, Mark> kSuperseded{191, "superseded", TableClass::work};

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

/// Of release 0.4, by a keyed hash of the record list: the calls of that version.
inline constexpr Table<Salt, CallHistory> kCallHistories{189, "call_histories",
                                                         TableClass::permanent};

}  // namespace baolian::node
