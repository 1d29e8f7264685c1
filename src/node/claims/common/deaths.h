/// What an insurer knows about the death of a person: from the bureau's register, from its own
/// records on the chain, and from the person's bills. An end of cover is never a death.
///
/// The functions never wait. They return the errors of LocalStore::get().
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "contracts/claims/payload.h"
#include "node/runtime/base/services.h"
#include "node/runtime/tables/death_tables.h"

namespace baolian::node {

/// The kind of task, and the answer with which an adjuster denies what a bill has stated.
inline constexpr std::string_view kPossibleDeath = "possible_death";
inline constexpr std::string_view kPersonIsAlive = "alive";

/// Of several sources, the one with the earliest day.
struct Death {
  std::uint32_t day = kDayNotStated;
  DeathSource source = DeathSource::bill;
  TimeMs known_at = {};       ///< block time
  bool is_confirmed = false;  ///< by an officer, in any of the sources
  ClaimId stated_by = {};     ///< the claim of the bill; zeros for other sources

  bool is_before(std::uint32_t other) const { return day < other; }
};

struct Life {
  std::optional<Death> death = {};
  TimeMs alive_at = {};  ///< when a death was last taken back, or left its bill; 0: never
  /// No confirmed death stands, and nobody has named a payee since `alive_at`: it may be an heir.
  bool is_payee_in_doubt = false;
};

/// Of the policy's person. `claim` adds what concerns only that claim.
Result<Life> life_of(const Services& services, const PolicyId& policy, const ClaimId& claim = {});
/// Only adjusters make or raise the claim's grant then.
Result<bool> died_before(const Services& services, const ClaimId& claim,
                         std::uint32_t discharged_day);
/// Whether an officer has confirmed the death of the person with this normalized number.
Result<bool> is_dead(const Services& services, const std::string& person, bool or_by_bill = false);

/// Remembers what the claim's present bill says, because reading a bill is a recorded access. A
/// statement stands until a person says `alive`: a silent correction only puts the payee in doubt.
Result<void> note_stated_death(const Services& services, const ClaimId& claim,
                               const contracts::ClaimPayload& bill, bool is_wrong_person = false);
/// The node cannot read the bill again, so a person must say whether it states a death.
Result<void> note_lost_bill(const Services& services, const PolicyId& id, const ClaimId& claim);
/// The rows of an adjuster's `alive`, which ends all statements that count for the claim.
Result<Changes> deny_stated_deaths(const Services& services, const ClaimId& claim, TimeMs at);
/// The latest day on which the patient can have died, by the bill; nullopt if it states no death.
std::optional<std::uint32_t> stated_day_of_death(const contracts::ClaimPayload& bill);

/// The block time at which the register last changed for the claim's person; 0: never.
Result<TimeMs> death_changed_at(const Services& services, const ClaimId& claim);
/// Whether adjusters last ruled on the claim while the register had a death before the discharge,
/// which it no longer has.
Result<bool> is_death_withdrawn(const Services& services, const ClaimId& claim,
                                std::uint32_t discharged_day);
/// A program repeats a standing grant without asking, so only adjusters end a doubt.
bool have_adjusters_decided_after(const Services& services, const ClaimId& claim, TimeMs time);

/// The key of a normalized number in kDeaths.
Salt death_key(const Services& services, std::string_view person);
/// The day that an officer has confirmed for this policy; kNoDeath if none stands.
std::uint32_t recorded_death(const ledger::StateReader& state, const PolicyId& policy);
/// A date, or "alive".
std::string death_day_text(std::uint32_t died_on);
TimeMs newest_block_time(const Services& services);

}  // namespace baolian::node
