/// An entry that an insurer's staff made: the policy's claims are decided by persons, or a case is
/// closed.
#pragma once

#include <string>

#include "core/codec.h"
#include "core/ids.h"

namespace baolian::node {

/// The author of an entry and the reason.
struct StaffNote {
  Version<1> version;
  std::string reason;
  MemberId by;
  TimeMs since;

  FIELDS(StaffNote){
      FIELD(reason, between(1, 1024), "in words"),
      FIELD(by, "member of the staff"),
      FIELD(since, "civil time, ms"),
  };
};

}  // namespace baolian::node
