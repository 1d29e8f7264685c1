#include "node/insurance/deaths/old_deaths.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "node/claims/insurer/cases/death_task.h"
#include "node/claims/years/held_years.h"
#include "node/runtime/store/case_answers.h"

namespace baolian::node {
namespace {

constexpr std::size_t kOldDeathRowsOfCommit = 1'000;

struct OldEndedCovers {
  Salt tag{};
  std::uint16_t all = 0;
  std::uint16_t backdated = 0;
  std::uint16_t later = 0;

  FIELDS(OldEndedCovers){
      FIELD(tag, "names the case"), FIELD(all, "other insurers' ends before the discharge"),
      FIELD(backdated, "the deaths among them"), FIELD(later, "deaths from the discharge on")};
};

struct OldDeathWarning {
  Version<1> version{};
  OldEndedCovers ended{};
  TimeMs at{};
  std::uint8_t changes = 0;
  std::optional<TimeMs> withdrawn_at{};

  FIELDS(OldDeathWarning){FIELD(ended, "as the hospital last stated them"), FIELD(at, "block time"),
                          FIELD(changes, "of this row")};
  ADDED_FIELD(withdrawn_at, "block time");
};

/// By death_key(). Zeros: the death shortened no cover.
inline constexpr Table<Salt, PolicyId> kReportedDeaths{165, "reported_deaths", TableClass::work};
inline constexpr Table<ClaimId, OldDeathWarning> kDeathWarnings{153, "death_warnings",
                                                                TableClass::permanent};
inline constexpr Table<ClaimId, TimeMs> kUnconfirmedWarnings{159, "unconfirmed_warnings",
                                                             TableClass::index};
inline constexpr Table<InstitutionId, TimeMs> kLastPolicyEnds{176, "last_policy_ends",
                                                              TableClass::index};
inline constexpr Table<Salt, Mark> kDeathRecorders{233, "death_recorders", TableClass::index};
inline constexpr Table<Salt, Mark> kDeathWithdrawals{234, "death_withdrawals", TableClass::index};

/// `convert` adds the changes for one key. A page is one commit, so a kill loses nothing.
template <typename Key, typename Value, typename Convert>
Result<void> convert_death_rows(const LocalStore& store, const Table<Key, Value>& table,
                                const Convert& convert) {
  for (std::optional<Key> after;;) {
    TRY(const std::vector<Key> keys, store.keys(table, after, kOldDeathRowsOfCommit));
    if (keys.empty()) return ok();
    Changes changes;
    for (const Key& key : keys) convert(key, changes);
    if (changes.size() > 0) store.commit(std::move(changes));
    after = keys.back();
  }
}

template <typename Key, typename Value>
Result<void> drop_death_rows(const LocalStore& store, const Table<Key, Value>& table) {
  return convert_death_rows(store, table,
                            [&](const Key& key, Changes& changes) { changes.erase(table, key); });
}

/// A row that cannot be read stays a death: the payee must not count as alive.
void convert_death_note(const Services& services, bool is_state_current, const Salt& key,
                        Changes& changes) {
  const auto row = services.store.get(kReportedDeaths, key);
  const PolicyId id = row && *row ? **row : PolicyId{};
  const auto policy = contracts::find_policy(services.state(), id);
  if (!id.is_zero() && !policy) return;
  if (policy && policy->life.ended_at == TimeMs{} && !is_state_current) return;
  changes.erase(kReportedDeaths, key);
  DeathEntry note{.died_on = kDayNotStated};
  if (policy) {
    // The chain says more than the note. Without an end, the officer's file was never sent.
    if (contracts::find_death(services.state(), id) || policy->life.ended_at == TimeMs{}) return;
    note.died_on =
        std::min(policy->last_covered_day(),
                 contracts::civil_day(policy->life.ended_at, services.genesis.utc_offset_minutes));
    note.policy = id;
    note.known_at = policy->life.ended_at;
  }
  changes.put(kDeaths, {DeathList::noted, key}, note);
}

void keep_as_warning(const Services& services, const ClaimId& id, const PolicyId& policy,
                     std::uint32_t day, TimeMs known_at, Changes& changes) {
  if (services.store.has(kStatedDeaths, {policy, id})) return;
  changes.put(kStatedDeaths, {policy, id},
              {.source = DeathSource::warning, .day = day, .known_at = known_at});
}

/// A hospital's rows only say what it has sent.
void convert_death_warning(const Services& services, const ClaimId& id, Changes& changes) {
  const auto claim = contracts::find_claim(services.state(), id);
  const auto row = services.store.get(kDeathWarnings, id);
  if (!claim || !row || !*row) return;
  changes.erase(kDeathWarnings, id);
  const OldEndedCovers& ended = (*row)->ended;
  if (claim->insurer() != services.self || (ended.backdated == 0 && ended.later == 0)) return;
  const auto closed =
      last_answer_to(services.store, cause_of(PayoutCaseKind::possible_death, id, ended.tag));
  if (!closed || !*closed) {
    return keep_as_warning(services, id, claim->policy, ended.backdated > 0 ? 0 : kDayNotStated,
                           (*row)->at, changes);
  }
  TaskAnswer stands = **closed;
  stands.choice = kGrantStands;
  auto answer = services.tasks.answer_row(
      {.kind = std::string(kPossibleDeath), .subject = as_subject(id)}, stands);
  if (answer) changes.add(*std::move(answer));
}

/// The cases of release 0.4 have other causes than today's task.
void convert_death_case(const Services& services, const ClaimId& id, Changes& changes) {
  constexpr auto kKind = PayoutCaseKind::possible_death;
  const auto row = services.store.get(kPayoutCases, id);
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim || !row || !*row) return;
  const auto is_open = [&](const PayoutCase& one) {
    return one.kind == kKind && one.cause != cause_of(kKind, id) &&
           !is_answered(services.store, one.cause);
  };
  if (std::ranges::any_of((*row)->cases, is_open))
    keep_as_warning(services, id, claim->policy, 0, newest_block_time(services), changes);
}

}  // namespace

Result<void> convert_old_deaths(const Services& services, bool is_state_current) {
  const LocalStore& store = services.store;
  const auto with = [&](auto convert) { return std::bind_front(convert, std::cref(services)); };
  TRY(convert_death_rows(store, kReportedDeaths,
                         std::bind_front(with(convert_death_note), is_state_current)));
  TRY(convert_death_rows(store, kDeathWarnings, with(convert_death_warning)));
  TRY(convert_death_rows(store, kPayoutCases, with(convert_death_case)));
  TRY(drop_death_rows(store, kUnconfirmedWarnings));
  TRY(drop_death_rows(store, kLastPolicyEnds));
  TRY(drop_death_rows(store, kDeathRecorders));
  return drop_death_rows(store, kDeathWithdrawals);
}

}  // namespace baolian::node
