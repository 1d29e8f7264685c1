/// Moves the receipts of release 0.4 and earlier into the journal. A receipt that those programs
/// only assumed becomes no entry.
#pragma once

#include "node/runtime/base/services.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

struct StatedReceipt {
  Version<1> version{};
  std::int64_t paid = 0;
  TimeMs at{};
  std::optional<claims::ReceiptMark> mark{};

  FIELDS(StatedReceipt){FIELD(paid, "as in CounterReceipt"), FIELD(at, "when the report arrived")};
  ADDED_FIELD(mark, "as in CounterReceipt");
};

struct ReceiptTime {
  Version<1> version{};
  TimeMs at{};
  std::uint32_t bill_version = 0;

  FIELDS(ReceiptTime){FIELD(at, "when a clerk recorded it"), FIELD(bill_version, "at that time")};
};

struct ReceiptAuthor {
  MemberId member{};
  TimeMs at{};
  std::int64_t paid = 0;
  Hash bill{};

  FIELDS(ReceiptAuthor){FIELD(member, "who recorded the receipt"), FIELD(at, "when"),
                        FIELD(paid, "the receipt, minor units"),
                        FIELD(bill, "hash of the bill at that time")};
};

struct ReceiptChange {
  Version<1> version{};
  std::uint64_t number = 0;
  RequestId request{};
  std::int64_t paid = 0;
  std::int64_t paid_back = 0;
  std::optional<ReceiptAuthor> author{};

  FIELDS(ReceiptChange){
      FIELD(number, "counts the changes that clerks made to the stay's receipt"),
      FIELD(request, "that made the last one; zero if it had no id"),
      FIELD(paid, "the receipt after it, minor units"),
      FIELD(paid_back, "by how much clerks have lowered the receipt since it last rose"),
  };
  ADDED_FIELD(author, "of the last change, also if it came with a report");
};

struct StatedRefund {
  Version<1> version{};
  TimeMs at{};
  std::uint64_t open_before = 0;

  FIELDS(StatedRefund){FIELD(at, "when the report arrived"),
                       FIELD(open_before, "open amount of the bill before it fell, minor units")};
};

struct ShownAmount {
  Version<1> version{};
  std::int64_t in_all = 0;

  FIELDS(ShownAmount){FIELD(in_all, "what the patient was to pay, minor units")};
};

// Beside kCounterReceipts. Of a receipt that came with a report and one that a clerk recorded, the
// later one counted.

/// By the commitment to the record list, so that a row counts only with its version of the bill.
inline constexpr Table<Commitment, StatedReceipt> kStatedReceipts{208, "stated_receipts",
                                                                  TableClass::permanent};
inline constexpr Table<EncounterId, ReceiptTime> kReceiptTimes{209, "receipt_times",
                                                               TableClass::permanent};
inline constexpr Table<EncounterId, ReceiptChange> kReceiptChanges{211, "receipt_changes",
                                                                   TableClass::permanent};
inline constexpr Table<EncounterId, TimeMs> kUnrecordedStatements{195, "unrecorded_statements",
                                                                  TableClass::work};
inline constexpr Table<EncounterId, StatedRefund> kStatedRefunds{171, "stated_refunds",
                                                                 TableClass::work};
/// Member zero: anybody.
inline constexpr Table<std::pair<EncounterId, MemberId>, ShownAmount> kShownAmounts{
    175, "shown_amounts", TableClass::work};

enum class ChainState : std::uint8_t {
  may_be_behind,  ///< rows of stays and versions that it lacks wait for the next call
  current,        ///< such rows are of reports that the chain never took, or has replaced
};

/// Returns: Errc::busy while the stay has a receipt that is not in the journal yet.
Result<void> check_receipt_is_moved(const LocalStore& store, const EncounterId& stay,
                                    const Commitment& record_list);

/// Each stay is one commit, which also erases its old rows. Does nothing if no such row is left.
/// Returns: the errors of the store.
Result<void> move_old_receipts(const Services& services, ChainState chain);

}  // namespace baolian::node
