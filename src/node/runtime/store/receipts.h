/// What a hospital's node keeps beside kCounterReceipts. Of a receipt that came with a report and
/// one that a clerk recorded, the later one counts (claims/decisions/stay_ledger.h).
#pragma once

#include <optional>

#include "claims/stay_money.h"
#include "core/ids.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

struct StatedReceipt {
  Version<1> version;
  std::int64_t paid = 0;
  TimeMs at;
  std::optional<claims::ReceiptMark> mark{};

  FIELDS(StatedReceipt){FIELD(paid, "as in CounterReceipt"), FIELD(at, "when the report arrived")};
  ADDED_FIELD(mark, "as in CounterReceipt");
};

struct ReceiptTime {
  Version<1> version;
  TimeMs at;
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
  Version<1> version;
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
  Version<1> version;
  TimeMs at;
  std::uint64_t open_before = 0;  ///< the maximum: only a receipt ends the question

  FIELDS(StatedRefund){FIELD(at, "when the report arrived"),
                       FIELD(open_before, "open amount of the bill before it fell, minor units")};
};

struct ShownAmount {
  Version<1> version;
  std::int64_t in_all = 0;

  FIELDS(ShownAmount){FIELD(in_all, "what the patient was to pay, minor units")};
};

/// What a hospital's system says about the patient's money when it reports a stay.
struct PaymentStatement {
  Version<1> version;
  std::optional<std::uint64_t> paid{};
  std::optional<std::uint64_t> refund{};
  bool is_above_bill = false;
  TimeMs at{};

  bool is_empty() const { return !paid && !refund; }

  FIELDS(PaymentStatement){
      FIELD(paid, "by the patient in all, less refunds that were handed out, minor units"),
      FIELD(refund, "what the hospital pays back for this correction"),
      FIELD(is_above_bill, "the system confirms a receipt above the bill"),
      FIELD(at, "when the report arrived"),
  };
};

/// By the commitment to the record list, so that a row counts only with its version of the bill.
inline constexpr Table<Commitment, StatedReceipt> kStatedReceipts{208, "stated_receipts",
                                                                  TableClass::permanent};
inline constexpr Table<EncounterId, ReceiptTime> kReceiptTimes{209, "receipt_times",
                                                               TableClass::permanent};
inline constexpr Table<EncounterId, ReceiptChange> kReceiptChanges{211, "receipt_changes",
                                                                   TableClass::permanent};
/// Of files that wait for the network, by a hash of the file under a key of this node.
inline constexpr Table<Salt, PaymentStatement> kUnsentStatements{210, "unsent_statements",
                                                                 TableClass::work};
/// When such a file arrived, if its receipt or refund was left out. The receipt is then missing.
inline constexpr Table<EncounterId, TimeMs> kUnrecordedStatements{195, "unrecorded_statements",
                                                                  TableClass::work};
/// Cancelled settlements of the national interface, until a clerk records what was paid.
inline constexpr Table<EncounterId, StatedRefund> kStatedRefunds{171, "stated_refunds",
                                                                 TableClass::work};
/// From the last split that a member saw, if money was still open. Member zero: anybody.
inline constexpr Table<std::pair<EncounterId, MemberId>, ShownAmount> kShownAmounts{
    175, "shown_amounts", TableClass::work};

}  // namespace baolian::node
