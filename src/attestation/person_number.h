/// The check of persons' numbers, as attestors use it, and the age of a person.
#pragma once

#include <cstdint>

#include "formats/fhir/person_number.h"

namespace baolian::node {

using fhir::CivilDate;
using fhir::PersonNumber;
using fhir::read_person_number;

/// The date of a day since 1970-01-01.
CivilDate civil_date(std::uint32_t day);

/// Whether the person is under 18 on this day. A person whose date of birth is unknown counts as an
/// adult.
bool is_minor(const PersonNumber& person, const CivilDate& today);

}  // namespace baolian::node
