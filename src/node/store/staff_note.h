/// An entry that an insurer's staff made: the policy's claims are decided by persons, or a case is
/// closed.
#pragma once

#include <string>

#include "core/codec.h"
#include "core/ids.h"

namespace baolian::node {

/// The author of an entry and the reason.
struct StaffNote {
  static constexpr std::string_view kTypeName = "StaffNote";
  Version<1> version;
  std::string reason;
  MemberId by;
  TimeMs since;

  static constexpr auto fields() {
    return field_list(field("version", &StaffNote::version, "format version"),
                      field("reason", &StaffNote::reason, between(1, 1024), "in words"),
                      field("by", &StaffNote::by, "member of the staff"),
                      field("since", &StaffNote::since, "civil time, ms"));
  }
};

}  // namespace baolian::node
