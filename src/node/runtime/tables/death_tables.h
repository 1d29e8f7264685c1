/// A bureau's register of deaths, and what an insurer knows of it (docs/spec/policies.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/types.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// In place of a civil day.
inline constexpr std::uint32_t kNoDeath = 0;
inline constexpr std::uint32_t kDayNotStated = UINT32_MAX;

/// One institution can be both a bureau and an insurer.
enum class DeathList : std::uint8_t {
  registered = 1,  ///< at a bureau
  reported,        ///< at a bureau: an officer must enter or reject it
  fetched,         ///< at an insurer: the latest entry of any bureau
  noted,  ///< at an insurer: from release 0.4 or before, and neither on the chain nor fetched
};

struct ReplacedDeath {
  std::uint32_t died_on = 0;
  TimeMs known_at = {};

  FIELDS(ReplacedDeath){FIELD(died_on, "the earliest day"), FIELD(known_at, "of the first")};
};

struct DeathEntry {
  Version<1> version{};
  std::string person = {};
  std::uint32_t died_on = kNoDeath;
  TimeMs entered_at = {};
  std::optional<MemberId> member = {};
  std::optional<PolicyId> policy = {};
  std::vector<contracts::SubjectId> subjects = {};
  Hash subjects_for = {};
  TimeMs known_at = {};
  std::optional<ReplacedDeath> replaced = {};

  FIELDS(DeathEntry){
      FIELD(person, at_most(128), "normalized number"),
      FIELD(died_on, "civil day; 0: alive"),
      FIELD(entered_at, "of two entries the later one counts"),
      FIELD(member, "the officer who entered or imported it"),
      FIELD(policy, "whose insurer reported it"),
      FIELD(subjects, at_most(65'535), "registered: the person's pseudonyms at all insurers"),
      FIELD(subjects_for, "registered: hash of the insurers and keys that `subjects` covers"),
      FIELD(known_at, "fetched: block time at which the insurer learned of it"),
      FIELD(replaced, "fetched: the deaths that earlier entries stated"),
  };
};

/// By death_key().
inline constexpr Table<std::pair<DeathList, Salt>, DeathEntry> kDeaths{126, "deaths",
                                                                       TableClass::work};
/// At an insurer, by bureau: the block time up to which its register is fetched.
inline constexpr Table<InstitutionId, TimeMs> kDeathFetches{139, "death_fetches",
                                                            TableClass::transient};

enum class DeathSource : std::uint8_t {
  of_register = 1,
  policy,     ///< this insurer's own record
  bill,       ///< problem 15
  warning,    ///< a warning or an open case of release 0.4, which concerns one claim
  lost_bill,  ///< a restore has lost the bill of one unpaid claim
};
constexpr auto enum_names(DeathSource) {
  return std::to_array<std::string_view>(
      {"", "register", "policy", "bill", "warning", "lost_bill"});
}

struct StatedDeath {
  Version<1> version{};
  DeathSource source = DeathSource::bill;
  std::uint32_t day = kDayNotStated;
  TimeMs known_at = {};
  TimeMs denied_at = {};

  FIELDS(StatedDeath){
      FIELD(source, "bill, warning or lost_bill"),
      FIELD(day, "the person died on this civil day at the latest"),
      FIELD(known_at, "block time"),
      FIELD(denied_at, "when an adjuster answered `alive`; 0: never"),
  };
};

/// At an insurer: deaths that no officer has confirmed.
inline constexpr Table<std::pair<PolicyId, ClaimId>, StatedDeath> kStatedDeaths{
    154, "stated_deaths", TableClass::work};
/// When two members last named the policy's payee. Release 0.4 wrote no rows.
inline constexpr Table<PolicyId, TimeMs> kPayeeTimes{245, "payee_times", TableClass::permanent};

}  // namespace baolian::node
