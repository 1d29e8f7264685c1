/// What a hospital keeps to tell corrected data from the data that it replaces.
#pragma once

#include <string>
#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// Of release 0.4, by a keyed hash of the stay number and the kind of time: how the reported file
/// dates itself.
inline constexpr Table<Salt, TimeMs> kSourceTimes{157, "source_times", TableClass::permanent};
/// Of release 0.4, by a version of a bill or a draft, and a member who has sent it: the time of
/// that file's export; zero if it states none.
inline constexpr Table<std::pair<Salt, MemberId>, TimeMs> kBillSenders{169, "bill_senders",
                                                                       TableClass::permanent};
/// By the start of their day: rows on the chain with an access that was another person's
/// (records/reports/misreported_rows.h).
inline constexpr Table<std::pair<TimeMs, LogMark>, Mark> kMisreportedRows{158, "misreported_rows",
                                                                          TableClass::work};
/// At an insurer, by their commitments (claims/desk/missing_facts.h).
inline constexpr Table<Commitment, Mark> kDecisionsOnOtherFacts{251, "decisions_on_other_facts",
                                                                TableClass::permanent};

/// Why a clerk must check the reported bill of a stay (claims/hospital/inbox/bill_tasks.h).
struct BillConflict {
  Version<1> version{};
  std::string number{};
  std::string code{};
  MemberId sender{};
  TimeMs arrived{};
  TimeMs exported{};
  bool is_unread = false;
  bool is_unordered = false;
  TimeMs doubted_until{};

  FIELDS(BillConflict){
      FIELD(number, at_most(1024), "of the stay"),
      FIELD(code, at_most(64), "of the first fault, the rejection or the error"),
      FIELD(sender, "zero if it is not known"),
      FIELD(arrived, "when the file came, ms"),
      FIELD(exported, "the time that the file states, ms; zero if it states none"),
      FIELD(is_unread, "the node could not read the bill"),
      FIELD(is_unordered, "a clerk must check the bill also if it is reported"),
  };
  ADDED_FIELD(doubted_until, "without a stay: the file may correct any bill that came by then, ms");
};
/// The stay, and a keyed hash of the bill or the error.
using BillConflictKey = std::pair<EncounterId, Salt>;
inline constexpr Table<BillConflictKey, BillConflict> kBillConflicts{177, "bill_conflicts",
                                                                     TableClass::work};

}  // namespace baolian::node
