/// The tables of flags and of published risk rules. src/node/risk defines their values.
#pragma once

#include <cstdint>
#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct Flag;
struct CheckedStay;
struct StoredRules;

inline constexpr Table<Hash, Flag> kFlags{235, "flags", TableClass::permanent};
/// The parts of the list of flags, in its order.
enum class FlagQueue : std::uint8_t { stops = 1, emergencies = 2, marks = 3, confirmed_marks = 4 };
/// With Flag::due_at and the id.
using FlagPlace = std::pair<FlagQueue, std::pair<TimeMs, Hash>>;
inline constexpr Table<FlagPlace, Mark> kListedFlags{236, "listed_flags", TableClass::work};
/// By Flag::opened_at.
inline constexpr Table<std::pair<TimeMs, Hash>, Mark> kFlagsByTime{237, "flags_by_time",
                                                                   TableClass::permanent};
/// By a stay, or by a day of accesses.
inline constexpr Table<std::pair<Hash, Hash>, Mark> kFlagsByGroup{238, "flags_by_group",
                                                                  TableClass::permanent};
using RulesNumber = Number<struct RulesNumberTag>;
inline constexpr Table<RulesNumber, StoredRules> kRiskRules{239, "risk_rules",
                                                            TableClass::permanent};
using CheckMonth = Number<struct CheckMonthTag>;
inline constexpr Table<std::pair<CheckMonth, EncounterId>, CheckedStay> kCheckedStays{
    240, "checked_stays", TableClass::permanent};
using LackingDay = Number<struct LackingDayTag>;
inline constexpr Table<LackingDay, Mark> kDaysWithoutBlocks{241, "days_without_blocks",
                                                            TableClass::work};

}  // namespace baolian::node
