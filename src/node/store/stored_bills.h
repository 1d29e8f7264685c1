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
