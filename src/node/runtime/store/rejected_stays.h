/// Queued stays that release 0.4 rejected. The node makes them tasks when it starts.
#pragma once

#include <string>

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct RejectedStay {
  Version<1> version;
  std::string number;
  std::string code;
  Salt file;
  TimeMs arrived;

  FIELDS(RejectedStay){
      FIELD(number, at_most(1024), "of the stay; empty if the file gives none"),
      FIELD(code, at_most(64), "of the first fault, the rejection or the error"),
      FIELD(file, "keyed hash of the file"),
      FIELD(arrived, "when the file came, ms"),
  };
};

/// By a keyed hash of file and number.
inline constexpr Table<Salt, RejectedStay> kRejectedStays{192, "rejected_stays", TableClass::work};

}  // namespace baolian::node
