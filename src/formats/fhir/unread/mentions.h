/// What a file says about stays and invoices, also if read_discharges() cannot use it. No defect of
/// a resource hides its numbers here.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace baolian::fhir {

/// An Encounter, a Claim or an Invoice. Elements that cannot be read are empty.
struct Mention {
  bool is_encounter = false;
  bool is_inpatient = false;
  bool is_unlinked = false;  ///< a Claim for a stay that names no Encounter of the file
  std::string status{};
  std::vector<std::string> numbers{};  ///< its own; of a Claim also those that it replaces
  std::vector<std::string> persons{};  ///< all identifiers of its patient
  std::uint32_t first_day = 0;
  std::uint32_t last_day = 0;
};

/// Empty if the file is no FHIR Bundle.
std::vector<Mention> find_mentions(std::string_view file, int utc_offset_minutes);

}  // namespace baolian::fhir
