/// The one check of persons' numbers, for enrolments, consents, bills and questions. A claim under
/// a wrong number is never paid, and the insured person never learns of the mistake.
///
/// Known systems are resident numbers (GB 11643: 17 digits and a check character), US social
/// security numbers and Synthea ids. Genesis `person_id_systems` lists the systems of a chain. For
/// an unknown system any text of at least five letters and digits is accepted.
///
/// A resident number of 15 digits, the form until 1999, is read as the same person's number with 18
/// characters.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"

namespace baolian::fhir {

struct CivilDate {
  std::int32_t year = 0;
  std::uint32_t month = 0;
  std::uint32_t day = 0;
  friend auto operator<=>(const CivilDate&, const CivilDate&) = default;
};

struct PersonNumber {
  std::string number;              ///< normalized (vault/subject_keys.h)
  std::optional<CivilDate> birth;  ///< only from resident numbers
  /// What is wrong with the date of birth or the check character of a test person's number, which
  /// is accepted all the same. Region 999999 is not assigned; its numbers belong to test persons.
  std::string defect{};
};

/// Returns: Errc::bad_argument with the reason. The error does not contain the text.
Result<PersonNumber> read_person_number(std::string_view text,
                                        const std::vector<std::string>& systems);

/// Whether the number has 17 digits followed by a digit or X. Requires: a normalized number.
bool has_resident_form(std::string_view number);
/// Whether it is also of region 999999.
bool is_test_person(std::string_view number);

}  // namespace baolian::fhir
