/// What a hospital's node keeps of the bills that it reported (discharges/reported_stays.h).
#pragma once

#include <string>

#include "contracts/claims/payload.h"
#include "core/codec.h"

namespace baolian::node {

/// SHA-256 of fhir::comparable_bill().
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

}  // namespace baolian::node
