/// What a file says about stays and invoices, also if read_discharges() cannot use it. No defect of
/// a resource hides its numbers here.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace baolian::fhir {

/// An Encounter, a Claim or an Invoice. Elements that cannot be read are empty.
struct Mention {
  bool is_encounter = false;
  bool is_inpatient = false;
  bool is_outpatient = false;
  bool is_unlinked = false;  ///< a Claim for a stay that names no Encounter of the file
  std::string status{};
  std::vector<std::string> numbers{};  ///< its own; of a Claim also those that it replaces
  std::vector<std::string> persons{};  ///< all identifiers of its patient
  std::uint32_t first_day = 0;
  std::uint32_t last_day = 0;
};

/// Of a Bundle or of a single resource. JSON counts up to its first error.
std::vector<Mention> find_mentions(std::string_view file, int utc_offset_minutes);

/// Of a file whose structure is lost or unknown. Any word may be a number.
struct FileWords {
  std::set<std::string> words;
  bool is_bill_format = false;  ///< it has traces of FHIR or of the national interface
};
FileWords find_words(std::string_view file);

}  // namespace baolian::fhir
