/// The script of a history of settlements: the versions of each bill, when the patient leaves the
/// counter, and which insurer is silent or lies.
#pragma once

#include <optional>
#include <vector>

#include "sim/claims/claim_script.h"

namespace baolian::sim {

/// Bills are sent in the rounds before this one. In it, persons return money.
inline constexpr std::size_t kMoneyBackRound = 3;
/// In this round no insurer is silent any more.
inline constexpr std::size_t kLastClaimsRound = 4;

/// What an insurer proposes to the hospital first, whenever that differs from the right decision.
enum class Lie : std::uint8_t {
  none,
  takes_too_much,
  wrong_payee,
  falls_without_cause,
  charges_above_excess,
  pays_above_grant,
  overstates_overpayment,
};

/// The next version of the bill, or the departure of the patient.
struct StayAct {
  bool is_departure = false;
  std::size_t round = 0;
  std::uint64_t pause_ms = 0;  ///< after the act before it, or the start of the round
};

struct Stay {
  std::vector<Bill> versions;  ///< later ones have the first one's encounter and record
  std::vector<StayAct> acts;
  bool begins_at_counter = false;
  bool lacks_receipt = false;
  bool returns_money = false;  ///< the person pays back a part of what is kept
  struct Conduct {
    Lie lie{Lie::none};
    std::size_t silent_from = 0;   ///< round
    std::size_t silent_until = 0;  ///< the first round in which it acts again
  };
  std::array<Conduct, kInsurersMax> insurers;

  const EncounterId& encounter() const { return versions.front().encounter; }
  /// Requires: the script has this version. They count from 1.
  const Bill& version(std::uint32_t number) const { return versions.at(number - 1); }
};

/// The sum of the open amounts of a bill's invoices.
std::uint64_t open_amount(const Bill& bill);

/// Draws the stays of `persons` persons, whom it adds to `script`.
std::vector<Stay> draw_stays(const ClaimWorld& world, std::size_t persons, ClaimScript& script,
                             Prng prng);

}  // namespace baolian::sim
