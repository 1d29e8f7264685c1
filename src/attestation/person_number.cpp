#include "attestation/person_number.h"

#include <chrono>

#include "formats/fhir/persons/identity_documents.h"

namespace baolian::node {
namespace {

constexpr std::int32_t kAdultYears = 18;

}  // namespace

CivilDate civil_date(std::uint32_t day) {
  const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{day}}};
  return {static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
          static_cast<unsigned>(date.day())};
}

bool is_minor(const PersonNumber& person, const CivilDate& today) {
  if (!person.birth)
    return fhir::document_of_number(person.number) == fhir::Document::birth_certificate;
  const CivilDate adult_from{person.birth->year + kAdultYears, person.birth->month,
                             person.birth->day};
  return today < adult_from;
}

}  // namespace baolian::node
