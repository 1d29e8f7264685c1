/// The bills of a simulation. They are personal data and exist only in memory.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/bytes.h"
#include "core/codec.h"

namespace baolian::node::pricing {

struct Bill {
  std::string person;                   ///< normalized
  std::optional<std::int32_t> birth{};  ///< days since 1970-01-01, negative before it
  std::uint32_t discharged_day = 0;
  std::uint32_t equal_persons = 1;  ///< for how many the person stands
  std::uint64_t discharged_ms = 0;
  std::string stay{};        ///< tells copies of a FHIR bill; empty for a line of a table
  std::string class_name{};  ///< normalized; empty: the age decides
  std::optional<bool> is_pre_existing{};
  Bytes payload{};  ///< encode_bill(), which takes a fraction of the memory of a ClaimPayload
  bool is_refund = false;  ///< a line with negative amounts; `payload` has them without the sign
  bool is_visit = false;   ///< an ordinary one
  std::uint32_t position = 0;  ///< in the order of reading
  std::size_t calls = 0;       ///< of the national interface; a newer copy has more
  std::size_t family = 0;      ///< hash of its number; 0: the person has none

  bool is_from_table() const { return stay.empty(); }
};

struct UnreadableBill {
  std::string place;
  std::string message;

  FIELDS(UnreadableBill){
      FIELD(place, at_most(8192), "file, and line or stay"),
      FIELD(message, at_most(4096), "what is wrong"),
  };
};

inline constexpr std::uint32_t kUnreadableNamed = 100;

struct Bills {
  std::vector<Bill> bills;  ///< by family and person, then in order of discharge
  std::uint64_t repeated = 0;
  std::uint64_t unreadable_count = 0;
  std::vector<UnreadableBill> unreadable;  ///< the first kUnreadableNamed
  std::vector<std::string> notes;          ///< what was used and left out of the tables
  std::set<std::string> lab_answers{};     ///< the texts of the column lab_answer
};

/// The bill of a person with this number. A resident number also tells the day of birth.
Bill bill_of_person(const std::string& number, const std::vector<std::string>& id_systems);

}  // namespace baolian::node::pricing
