/// Pseudonyms in reports of accesses: one for each person, reporting institution and day.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "node/runtime/base/services.h"

namespace baolian::node {

/// For this institution's own report, in the order of `persons`. May ask the evaluators.
/// Returns: an error while they cannot or will not answer; the caller tries again later.
Result<std::vector<Pseudonym>> access_pseudonyms(const Services& services,
                                                 std::span<const std::string> persons,
                                                 std::uint32_t day);

/// Days, both included, in the reports of one institution.
struct ReportedDays {
  InstitutionId reporter;
  std::uint32_t first_day = 0;
  std::uint32_t last_day = 0;
};
/// A person's pseudonyms: a list for each of `wanted`, with one for each day. Only a bureau or a
/// regulator gets those of other institutions. Returns: as above.
Result<std::vector<std::vector<Pseudonym>>> access_pseudonyms_of(
    const Services& services, std::string_view person, std::span<const ReportedDays> wanted);

}  // namespace baolian::node
