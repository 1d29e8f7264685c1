/// The stay for which a bureau has confirmed each public settlement.
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct SignedSettlement {
  Version<1> version;
  EncounterId encounter;
  std::uint32_t bill_version = 0;
  TimeMs until;

  FIELDS(SignedSettlement){
      FIELD(encounter, "the stay that has the settlement"),
      FIELD(bill_version, "the highest one that was signed"),
      FIELD(until, "end of the last signature, ms"),
  };
};

/// By a hash of person and settlement number under a key of this node.
inline constexpr Table<Salt, SignedSettlement> kSignedSettlements{151, "signed_settlements",
                                                                  TableClass::permanent};

}  // namespace baolian::node
