/// The tables of emergency accesses (docs/spec/erasure.md).
#pragma once

#include <cstdint>
#include <string>

#include "ledger/log.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// What a doctor entered for one access. The chain has only a commitment to the reason.
struct StatedEmergency {
  static constexpr std::uint32_t kReasonBytesMax = 192;  ///< it must fit into a StaffEntry

  Version<1> version{};
  MemberId doctor{};
  RecordId record{};
  std::string person{};
  std::string reason{};
  Salt salt{};

  FIELDS(StatedEmergency){
      FIELD(doctor, "who stated it"),
      FIELD(record, "for which"),
      FIELD(person, at_most(128), "the number; empty if the record had no person to compare"),
      FIELD(reason, at_most(kReasonBytesMax), "as entered"),
      FIELD(salt, "of the commitment"),
  };
};

/// How far the node has made notices and flags from one log of its institution.
struct EmergencyCursor {
  Version<1> version{};
  std::uint64_t next = 0;
  TimeMs lacked_blocks_at{};
  TimeMs lacked_number_at{};
  RecordId without_number{};

  FIELDS(EmergencyCursor){
      FIELD(next, "index in the log"),
      FIELD(lacked_blocks_at, "when it last had to skip entries; 0: never"),
      FIELD(lacked_number_at, "when it last could not tell a person; 0: never"),
      FIELD(without_number, "the record of that access"),
  };
};

/// By the commitment.
inline constexpr Table<Hash, StatedEmergency> kStatedEmergencies{101, "stated_emergencies",
                                                                 TableClass::permanent};
inline constexpr Table<ledger::LogKind, EmergencyCursor> kEmergencyCursors{102, "emergency_cursors",
                                                                           TableClass::permanent};
using PersonsAsked = Number<struct PersonsAskedTag>;
/// For how many persons a hospital's node has asked the evaluators.
inline constexpr Table<CivilDay, PersonsAsked> kPersonsAsked{103, "persons_asked",
                                                             TableClass::permanent};

}  // namespace baolian::node
