/// The person of a stay (docs/spec/bills.md, section 2). Internal to fhir/.
#pragma once

#include <string>
#include <vector>

#include "core/result.h"
#include "formats/fhir/fhir_bundle.h"
#include "formats/fhir/payload.h"

namespace baolian::fhir {

/// The member in which an Encounter, or the Claim of a sale, refers to its Patient.
inline const char* subject_key(const BundleEntry& entry) {
  return entry.type == "Claim" ? "patient" : "subject";
}

/// The Patient of an Encounter or sale. If another record has replaced it, returns that record.
/// Returns: Errc::fhir_no_person.
Result<const BundleEntry*> patient_of(const Bundle& bundle, const BundleEntry& encounter);

/// Whether both are the same Patient: the same record, copies of it, or one that replaced the
/// other. False if one is null.
bool same_patient(const Bundle& bundle, const BundleEntry* a, const BundleEntry* b);

/// Checks that the bill is for this Patient. A bill that refers to no Patient of the Bundle is
/// accepted if the Bundle has no other Patient. Returns: Errc::fhir_invalid.
Result<void> check_patient(const Bundle& bundle, const BundleEntry& claim,
                           const BundleEntry& patient);

/// The first identifier of the person whose system is one of `systems` and that was valid on the
/// civil date `day`, such as "2026-03-08".
/// Returns: Errc::fhir_no_person if there is none that read_person_number() accepts. Only a wrong
/// date of birth or check character of a resident number is no error here.
Result<PersonId> read_person(const BundleEntry& patient, const std::vector<std::string>& systems,
                             std::string_view day);

/// The official name, else the first usual one. No bill is refused for its name: it is then empty.
std::string read_patient_name(const BundleEntry& patient);

}  // namespace baolian::fhir
