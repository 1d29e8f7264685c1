/// Running totals of the dashboard (node/interfaces/dashboard). They follow from the chain.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "node/runtime/store/tables.h"

namespace baolian::node::dashboard {

using Month = Number<struct MonthTag>;  ///< since 1970-01

struct Counts {
  Version<1> version{};
  std::uint64_t stays = 0;
  std::uint64_t claims = 0;
  std::uint64_t automatic = 0;
  std::uint64_t at_counter = 0;
  std::uint64_t paid = 0;
  std::uint64_t payment_ms = 0;
  std::uint64_t overdue = 0;
  std::uint64_t refused = 0;

  FIELDS(Counts){
      FIELD(stays, "without an insurer: all; otherwise those with a claim there"),
      FIELD(claims, "neither withdrawn nor void"),
      FIELD(automatic, "of them, decided without a person"),
      FIELD(at_counter, "settled at the counter"),
      FIELD(paid, "with a payment"),
      FIELD(payment_ms, "sum of their times from filing to payment"),
      FIELD(overdue, "claims for which an institution is late"),
      FIELD(refused, "accesses"),
  };
};

/// Month, hospital and insurer. Zeros stand for no institution.
using Cell = std::pair<Month, std::pair<InstitutionId, InstitutionId>>;

struct StayPart {
  Month month;
  InstitutionId insurer;
  Counts counts;

  FIELDS(StayPart){FIELD(month, "of the cell"), FIELD(insurer, "of the cell"),
                   FIELD(counts, "what the stay adds to it")};
};

/// What the totals contain of a stay, so that counting it again does no harm.
struct CountedStay {
  Version<1> version{};
  InstitutionId hospital{};
  std::vector<StayPart> parts{};

  FIELDS(CountedStay){FIELD(hospital, "its reporter"),
                      FIELD(parts, at_most(UINT32_MAX), "the stay and its claims")};
};

struct UnreadBlocks {
  Height first;
  Height last;
  TimeMs until;

  FIELDS(UnreadBlocks){FIELD(first, "height"), FIELD(last, "height"),
                       FIELD(until, "none of them is later")};
};

struct Position {
  Version<1> version{};
  Height height{};
  TimeMs time{};
  Height policies_changed{};
  bool scans = false;
  std::optional<EncounterId> scanned{};
  std::vector<UnreadBlocks> unread{};

  FIELDS(Position){
      FIELD(height, "the totals cover the blocks up to this one"),
      FIELD(time, "of that block"),
      FIELD(policies_changed, "the last block that may have changed a policy"),
      FIELD(scans, "all stays of the state are being counted"),
      FIELD(scanned, "up to this one"),
      FIELD(unread, at_most(UINT32_MAX), "for which the state was counted instead; ascending"),
  };
};

struct CoverChange {
  InstitutionId insurer;
  std::uint64_t day = 0;
  std::int64_t policies = 0;

  FIELDS(CoverChange){FIELD(insurer, "whose policies"), FIELD(day, "civil day"),
                      FIELD(policies, "more in force than on the day before")};
};

struct CountedPolicies {
  Version<1> version{};
  Height height{};
  TimeMs time{};
  std::vector<CoverChange> changes{};

  FIELDS(CountedPolicies){FIELD(height, "the count covers the blocks up to this one"),
                          FIELD(time, "of that block"),
                          FIELD(changes, at_most(UINT32_MAX), "by insurer and day")};
};

inline constexpr Table<Cell, Counts> kTotals{65, "dashboard_totals", TableClass::index};
inline constexpr Table<EncounterId, CountedStay> kCountedStays{66, "dashboard_stays",
                                                               TableClass::index};
/// Claims that went to a person. The state does not say that.
inline constexpr Table<ClaimId, Mark> kManualClaims{67, "dashboard_manual_claims",
                                                    TableClass::index};
/// Each has one row, with the key 0.
inline constexpr Table<Height, Position> kPosition{68, "dashboard_position", TableClass::index};
inline constexpr Table<Height, CountedPolicies> kCountedPolicies{69, "dashboard_policies",
                                                                 TableClass::index};

}  // namespace baolian::node::dashboard
