/// No list has every word for a missing number. Such a word shows by its form among the others.
#pragma once

#include <cstdint>
#include <string_view>

#include "formats/fhir/fhir.h"
#include "formats/fhir/person_number.h"

namespace baolian::node::pricing {

/// A spreadsheet program keeps only 15 digits.
inline bool has_lost_digits(std::string_view person) {
  if (!person.ends_with("000") || !fhir::has_resident_form(person)) return false;
  const auto number = fhir::read_person_number(person, fhir::FhirOptions{}.person_id_systems);
  return !number || !number->defect.empty();
}

enum class PersonForm : std::uint8_t { word, number, resident };

inline PersonForm person_form(std::string_view person) {
  if (fhir::has_resident_form(person) && !has_lost_digits(person)) return PersonForm::resident;
  return person.find_first_of("0123456789") == person.npos ? PersonForm::word : PersonForm::number;
}

/// Counts the lines of a file.
struct PersonForms {
  std::uint64_t numbers = 0;
  std::uint64_t residents = 0;

  void add(PersonForm form) {
    if (form == PersonForm::number) ++numbers;
    if (form == PersonForm::resident) ++residents;
  }

  bool is_unusual(PersonForm form) const {
    if (form == PersonForm::word) return numbers + residents > 0;
    return form == PersonForm::number && residents > numbers;
  }
};

}  // namespace baolian::node::pricing
