/// The names on bills (node/persons/correspondence/patient_names.h).
#pragma once

#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct NamedPatient;

/// By the bill and the commitment to its version, so a report that the chain refused names nobody.
inline constexpr Table<std::pair<RecordId, Commitment>, NamedPatient> kPatientNames{
    173, "patient_names", TableClass::work};
/// At the hospital. Both halves are keyed hashes: of the name, and of the version's commitment.
inline constexpr Table<std::pair<Salt, Salt>, EncounterId> kStaysOfNames{174, "stays_of_names",
                                                                         TableClass::work};

}  // namespace baolian::node
