/// What a hospital's node keeps of the bills that it reported (claims/discharges/reported_stays.h).
#pragma once

#include <string>

#include "claims/stay_money.h"
#include "contracts/claims/payload.h"
#include "contracts/operations.h"
#include "core/codec.h"

namespace baolian::node {

/// Hash of fhir::comparable_bill().
struct BillHashes {
  Version<1> version;
  Hash bill;
  /// Of the same without what export programs drop: the stay's number or its prefix, times of day,
  /// invoice codes and leading zeros of invoice numbers. Zeros: not known.
  Hash stripped;

  FIELDS(BillHashes){
      FIELD(bill, "of the comparable bill"),
      FIELD(stripped, "of the same without codes and zeros"),
  };
};

struct StayTimes {
  Version<1> version;
  TimeMs admitted;
  TimeMs discharged;

  FIELDS(StayTimes){FIELD(admitted, "as in the bill"), FIELD(discharged, "as in the bill")};
};

/// A version of a stay that the chain does not have: it came too late, or a newer one overtook it.
struct OtherVersion {
  Version<1> version;
  TimeMs until;
  std::string person;
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;
  StayTimes times;
  std::vector<InvoiceTag> invoices;
  Hash stripped;

  FIELDS(OtherVersion){
      FIELD(until, "it counts for files that arrived before"),
      FIELD(person, at_most(128), "normalized person id"),
      FIELD(admitted_day, "civil day"),
      FIELD(discharged_day, "civil day"),
      FIELD(times, "as in the bill"),
      FIELD(invoices, at_most(contracts::kInvoicesMax), "one spelling of each that has a code"),
      FIELD(stripped, "as in BillHashes"),
  };
};

/// The stay as which a bill was reported last.
struct KeptStay {
  Version<1> version;
  EncounterId encounter;
  std::string number;

  FIELDS(KeptStay){
      FIELD(encounter, "id of the encounter"),
      FIELD(number, at_most(contracts::kIdentifierBytesMax), "of the stay, as written"),
  };
};

struct BillTotals {
  Version<1> version;
  std::vector<claims::BillVersion> versions;
  std::string number;
  bool is_interim = false;
  bool was_at_counter = false;
  std::int64_t never_paid = 0;
  std::vector<Hash> bills;
  std::vector<std::string> invoices;

  FIELDS(BillTotals){
      FIELD(versions, between(1, 1U << 16U), "this one last"),
      FIELD(number, at_most(contracts::kIdentifierBytesMax), "of the stay, as written"),
      FIELD(is_interim, "the stay goes on"),
      FIELD(was_at_counter, "the patient waited for this version or an earlier one"),
      FIELD(never_paid, "of what the receipt has, the part that stated refunds deny, minor units"),
      FIELD(bills, at_most(1U << 16U), "BillHashes::bill of all versions"),
      FIELD(invoices, list_of_bytes(contracts::kInvoicesMax, contracts::kIdentifierBytesMax),
            "numbers, as written"),
  };
};

struct CounterReceipt {
  Version<1> version;
  std::optional<claims::Departure> departure;
  std::int64_t paid = 0;
  Salt unanswered_in{};
  bool is_assumed = false;
  std::optional<claims::ReceiptMark> mark{};

  FIELDS(CounterReceipt){
      FIELD(departure, "none: the patient never waited at the counter"),
      FIELD(paid, "by the patient in all, less what the hospital paid back, minor units"),
      FIELD(unanswered_in,
            "the run of the node in which the clerk waits; it counts after that run"),
      FIELD(is_assumed, "no clerk has recorded the payment"),
  };
  ADDED_FIELD(mark, "where the stay stood; since protocol version 4");
};

/// A sealed bill outside of the vault.
struct UnplacedBill {
  Version<1> version;
  std::uint32_t number = 0;
  Bytes ciphertext;
  Bytes wrap_content;

  FIELDS(UnplacedBill){
      FIELD(number, "version of the record"),
      FIELD(ciphertext, at_most(128U << 20U), "as in the vault"),
      FIELD(wrap_content, at_most(1024), "its key and salt"),
  };
};

/// A stay that was reported twice has two entries. Only the one whose report the chain accepted has
/// a salt that opens the commitments.
struct UnfiledEncounter {
  Version<1> version;
  EncounterId encounter;
  std::string person;  ///< normalized id
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;
  Salt list_salt;
  std::vector<contracts::RecordRef> records;
  /// Commitments that register the records of the list, in the same order.
  std::vector<Commitment> record_commitments;

  /// Commitment to the record list, as in the report. Identifies the entry.
  Commitment list() const { return contracts::commit_record_list(list_salt, records); }

  NAMED_FIELDS(UnfiledEncounter, "PendingStay"){
      FIELD(encounter, "id of the encounter"),
      FIELD(person, at_most(128), "normalized person id"),
      FIELD(admitted_day, "civil day"),
      FIELD(discharged_day, "civil day"),
      FIELD(list_salt, "opens the record list"),
      FIELD(records, set_of(64), "the record list"),
      FIELD(record_commitments, at_most(64), "of those records, same order"),
  };
};

}  // namespace baolian::node
