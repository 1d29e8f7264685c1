/// What a hospital's node keeps of the bills that it reported (discharges/reported_stays.h).
#pragma once

#include <string>

#include "contracts/claims/payload.h"
#include "core/codec.h"

namespace baolian::node {

/// SHA-256 of fhir::comparable_bill().
struct BillHashes {
  static constexpr std::string_view kTypeName = "BillHashes";
  Version<1> version;
  Hash bill;
  /// Of the same without what export programs drop: the stay's number or its prefix, times of day,
  /// invoice codes and leading zeros of invoice numbers. Zeros: not known.
  Hash stripped;

  static constexpr auto fields() {
    return field_list(
        field("version", &BillHashes::version, "format version"),
        field("bill", &BillHashes::bill, "of the comparable bill"),
        field("stripped", &BillHashes::stripped, "of the same without codes and zeros"));
  }
};

struct StayTimes {
  static constexpr std::string_view kTypeName = "StayTimes";
  Version<1> version;
  TimeMs admitted;
  TimeMs discharged;

  static constexpr auto fields() {
    return field_list(field("version", &StayTimes::version, "format version"),
                      field("admitted", &StayTimes::admitted, "as in the bill"),
                      field("discharged", &StayTimes::discharged, "as in the bill"));
  }
};

/// A version of a stay that the chain does not have: it came too late, or a newer one overtook it.
struct OtherVersion {
  static constexpr std::string_view kTypeName = "OtherVersion";
  Version<1> version;
  TimeMs until;
  std::string person;
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;
  StayTimes times;
  std::vector<InvoiceTag> invoices;
  Hash stripped;

  static constexpr auto fields() {
    return field_list(
        field("version", &OtherVersion::version, "format version"),
        field("until", &OtherVersion::until, "it counts for files that arrived before"),
        field("person", &OtherVersion::person, at_most(128), "normalized person id"),
        field("admitted_day", &OtherVersion::admitted_day, "civil day"),
        field("discharged_day", &OtherVersion::discharged_day, "civil day"),
        field("times", &OtherVersion::times, "as in the bill"),
        field("invoices", &OtherVersion::invoices, at_most(contracts::kInvoicesMax),
              "one spelling of each that has a code"),
        field("stripped", &OtherVersion::stripped, "as in BillHashes"));
  }
};

/// The stay as which a bill was reported last.
struct KeptStay {
  static constexpr std::string_view kTypeName = "KeptStay";
  Version<1> version;
  EncounterId encounter;
  std::string number;

  static constexpr auto fields() {
    return field_list(field("version", &KeptStay::version, "format version"),
                      field("encounter", &KeptStay::encounter, "id of the encounter"),
                      field("number", &KeptStay::number, at_most(contracts::kIdentifierBytesMax),
                            "of the stay, as written"));
  }
};

}  // namespace baolian::node
