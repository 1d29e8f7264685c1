/// Deaths that an insurer records, corrects or takes back (docs/spec/policies.md, Ending a policy).
///
/// A file for the officer can wait for days. It holds only while the facts on which it was prepared
/// hold, so it never undoes a newer record.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "contracts/policies/life.h"
#include "node/insurance/policies/life_api.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Keeps the present facts of each line, for check_deaths_are_current().
Result<void> stamp_deaths(const Services& services, const contracts::PoliciesEnd& end);
/// Passes other ends, and files of older programs.
Result<void> check_deaths_are_current(const Services& services, const contracts::PoliciesEnd& end);
/// Only the bureau can link a person's files of two insurers. Remembers this one; may be empty.
std::string warning_for_officer(const Services& services, const std::string& person,
                                std::uint32_t died_on);

/// A death holds the person's bank orders, and keeps the person out of the lists of later years.
/// A note counts once its policy has an end. So it precedes a first end, and follows any other.
Result<void> note_deaths(const Services& services, const contracts::PoliciesEnd& end,
                         bool is_posted);
/// The first attempt may have stopped between the end and its note.
Result<void> note_repeated_deaths(const Services& services, contracts::PoliciesEnd end);
/// In kSuperseded once this node alone has taken a death back.
Salt withdrawn_death_name(const Services& services, const PolicyId& policy);

/// The days that the persons lived, that a recorded death has taken, and that no policy covers.
Result<std::vector<v1::LostCover>> lost_cover(const Services& services,
                                              const contracts::PoliciesEnd& end);

}  // namespace baolian::node
