/// What the office of a region keeps (node/regions/office).
#pragma once

#include <cstdint>
#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace regions {
struct OfficeStay;
}

/// By the stay's id on this chain. The row is written before the report.
inline constexpr Table<EncounterId, regions::OfficeStay> kOfficeStays{71, "office_stays",
                                                                      TableClass::permanent};
/// That id, by keyed hashes of the hospital and of its own id of the stay.
inline constexpr Table<std::pair<Salt, Salt>, EncounterId> kStaysOfHospitals{
    72, "stays_of_hospitals", TableClass::permanent};
/// The hospital's number of a version of a bill. By the commitment to the record list, so that a
/// row counts exactly while the chain has that version, also after a crash or a restore.
inline constexpr Table<Commitment, std::uint32_t> kRelayedVersions{73, "relayed_versions",
                                                                   TableClass::permanent};
/// Messages of the last days, by a keyed hash of what is counted.
inline constexpr Table<std::pair<CivilDay, Salt>, std::uint64_t> kOfficeCounts{74, "office_counts",
                                                                               TableClass::work};

}  // namespace baolian::node
