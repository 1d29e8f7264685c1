#include "node/claims/common/deaths.h"

#include <algorithm>
#include <vector>

#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "node/claims/common/term_facts.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/enrolled_policies.h"

namespace baolian::node {
namespace {

/// The number of problem 15 for a death on the day of discharge. Each day later adds 1.
constexpr std::int64_t kDiedAtDischarge = 2;

/// The bureau's entry, else this insurer's old note. Of several numbers, the newest one.
Result<std::optional<DeathEntry>> known_entry(const Services& services, const std::string& person) {
  std::optional<DeathEntry> out;
  TRY(const auto numbers, numbers_of_person(services, person));
  for (const DeathList list : {DeathList::fetched, DeathList::noted}) {
    for (const std::string& number : numbers) {
      TRY(auto entry, services.store.get(kDeaths, {list, death_key(services, number)}));
      if (entry && (!out || entry->entered_at > out->entered_at)) out = std::move(entry);
    }
    if (out) break;
  }
  return out;
}

/// Policies of early releases have no row with their person. Their claims have one.
Result<std::optional<DeathEntry>> entry_of_insured(const Services& services, const PolicyId& policy,
                                                   const ClaimId& claim) {
  TRY(const auto enrolled, services.store.get(kEnrolledPolicies, policy));
  if (enrolled) return known_entry(services, enrolled->person);
  const Result<std::string> claimant = ClaimantIndex(services.store).get(claim);
  if (claimant) return known_entry(services, vault::normalize_person_id(*claimant));
  if (claimant.error().code != Errc::not_found) return claimant.error();
  return std::optional<DeathEntry>();
}

Result<std::optional<DeathEntry>> entry_of_claim(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return std::optional<DeathEntry>();
  return entry_of_insured(services, claim->policy, id);
}

/// A lost bill holds the orders of all the person's claims, and nothing else.
bool counts_for(const ClaimId& claim, const ClaimId& stated_by, const StatedDeath& stated) {
  if (stated.denied_at != TimeMs{}) return false;
  if (stated.source == DeathSource::lost_bill) return claim != ClaimId{};
  return stated.source == DeathSource::bill || stated_by == claim;
}

/// A denied row without a claim: it ends no statement, and staff name the payee again.
Result<void> doubt_payee(const Services& services, const PolicyId& policy, TimeMs since) {
  TRY(const auto row, services.store.get(kStatedDeaths, {policy, ClaimId{}}));
  if (!row || row->denied_at < since)
    services.store.put(kStatedDeaths, {policy, ClaimId{}}, {.denied_at = since});
  return ok();
}

}  // namespace

Result<Life> life_of(const Services& services, const PolicyId& policy, const ClaimId& claim) {
  Life out;
  std::vector<Death> all;
  TRY(const auto entry, entry_of_insured(services, policy, claim));
  if (entry && entry->died_on == kNoDeath) out.alive_at = entry->entered_at;
  const TimeMs registered_alive = out.alive_at;
  if (entry && entry->died_on != kNoDeath) {
    const DeathSource source = entry->policy ? DeathSource::policy : DeathSource::of_register;
    all.push_back({entry->died_on, source, entry->known_at, true});
  }
  TRY(const auto policies, policies_of_same_person(services, policy));
  for (const auto& one : policies) {
    const auto own = contracts::find_death(services.state(), one.first);
    if (own && own->died_on != kNoDeath)
      all.push_back({own->died_on, DeathSource::policy, own->recorded_at, true});
    if (own && own->died_on == kNoDeath) out.alive_at = std::max(out.alive_at, own->recorded_at);
    TRY(const auto statements, services.store.scan_of(kStatedDeaths, one.first));
    for (const auto& [key, stated] : statements) {
      out.alive_at = std::max(out.alive_at, stated.denied_at);
      if (counts_for(claim, key.second, stated) && registered_alive <= stated.known_at)
        all.push_back({stated.day, stated.source, stated.known_at, false, key.second});
    }
  }
  const auto order = [](const Death& one) { return std::pair(one.day, one.known_at); };
  if (!all.empty()) out.death = std::ranges::min(all, {}, order);
  if (out.death) out.death->is_confirmed = std::ranges::any_of(all, &Death::is_confirmed);
  if ((out.death && out.death->is_confirmed) || out.alive_at == TimeMs{}) return out;
  for (const auto& one : policies) {
    TRY(const auto named_at, services.store.get(kPayeeTimes, one.first));
    if (named_at && *named_at > out.alive_at) return out;
  }
  out.is_payee_in_doubt = true;
  return out;
}

Result<bool> died_before(const Services& services, const ClaimId& claim,
                         std::uint32_t discharged_day) {
  const auto row = contracts::find_claim(services.state(), claim);
  if (!row) return false;
  TRY(const Life life, life_of(services, row->policy, claim));
  return life.death && life.death->is_before(discharged_day);
}

Result<bool> is_dead(const Services& services, const std::string& person, bool or_by_bill) {
  TRY(const auto entry, known_entry(services, person));
  if (entry && entry->died_on != kNoDeath) return true;
  const ledger::StateReader& state = services.state();
  const auto has_record = [&](const ledger::KeyValue& row) {
    const auto policy = contracts::keys::last_id<PolicyId>(row.key);
    if (!or_by_bill) return recorded_death(state, policy) != kNoDeath;
    const Result<Life> life = life_of(services, policy);
    return !life || life->death.has_value();
  };
  return std::ranges::any_of(subjects_of_insured(services, person), [&](const auto& subject) {
    return ledger::find_row(state, contracts::keys::subject_policies(subject), has_record);
  });
}

Result<void> note_stated_death(const Services& services, const ClaimId& claim,
                               const contracts::ClaimPayload& bill, bool is_wrong_person) {
  const auto row = contracts::find_claim(services.state(), claim);
  if (!row || row->insurer() != services.self) return ok();
  const std::pair key{row->policy, claim};
  TRY(const auto noted, services.store.get(kStatedDeaths, key));
  const auto day = is_wrong_person ? std::nullopt : stated_day_of_death(bill);
  if (!day && !noted) return ok();
  const auto facts = record_facts(services.state(), row->payload);
  const TimeMs since = std::max(row->filed_at, facts ? facts->version.registered_at : TimeMs{});
  const bool was_stated = noted && noted->source == DeathSource::bill;
  if (day && !(was_stated && noted->day == *day && noted->known_at >= since))
    services.store.put(kStatedDeaths, key, {.day = *day, .known_at = since});
  if (day || !(was_stated || is_wrong_person)) return ok();
  TRY(doubt_payee(services, row->policy, std::max(since, noted->denied_at)));
  if (is_wrong_person) services.store.erase(kStatedDeaths, key);
  return ok();
}

Result<void> note_lost_bill(const Services& services, const PolicyId& id, const ClaimId& claim) {
  const TimeMs now = newest_block_time(services);
  TRY(const auto noted, services.store.get(kStatedDeaths, {id, claim}));
  if (noted && noted->source == DeathSource::bill) TRY(doubt_payee(services, id, now));
  if (!noted || noted->denied_at != TimeMs{})
    services.store.put(kStatedDeaths, {id, claim},
                       {.source = DeathSource::lost_bill, .known_at = now});
  return ok();
}

Result<Changes> deny_stated_deaths(const Services& services, const ClaimId& claim, TimeMs at) {
  Changes out;
  const auto row = contracts::find_claim(services.state(), claim);
  if (!row) return out;
  TRY(const auto policies, policies_of_same_person(services, row->policy));
  for (const auto& one : policies) {
    TRY(auto statements, services.store.scan_of(kStatedDeaths, one.first));
    for (auto& [key, stated] : statements) {
      if (!counts_for(claim, key.second, stated)) continue;
      stated.denied_at = at;
      out.put(kStatedDeaths, key, stated);
    }
  }
  return out;
}

std::optional<std::uint32_t> stated_day_of_death(const contracts::ClaimPayload& bill) {
  const auto stated = std::ranges::find(bill.problems, contracts::ProblemCode::possible_death,
                                        &contracts::Problem::code);
  if (stated == bill.problems.end()) return std::nullopt;
  const std::int64_t days =
      std::clamp<std::int64_t>(stated->detail, 1, INT32_MAX) - kDiedAtDischarge;
  return static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(bill.discharged_day + days, 1, kDayNotStated));
}

Result<TimeMs> death_changed_at(const Services& services, const ClaimId& claim) {
  TRY(const auto entry, entry_of_claim(services, claim));
  return entry ? entry->known_at : TimeMs{};
}

Result<bool> is_death_withdrawn(const Services& services, const ClaimId& claim,
                                std::uint32_t discharged_day) {
  TRY(const auto entry, entry_of_claim(services, claim));
  if (!entry || !entry->replaced || entry->replaced->died_on >= discharged_day) return false;
  TRY(const bool is_still_dead, died_before(services, claim, discharged_day));
  return !is_still_dead &&
         have_adjusters_decided_after(services, claim, entry->replaced->known_at) &&
         !have_adjusters_decided_after(services, claim, entry->known_at);
}

bool have_adjusters_decided_after(const Services& services, const ClaimId& claim, TimeMs time) {
  // Not decisions_of(), which fails for a claim that is older than this node's first block.
  bool out = false;
  const auto is_ruling = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    const auto content = contracts::content_of<contracts::ClaimsDecide>(operation);
    if (!content || std::ranges::count(operation.cosignatures, ledger::Capacity::second_approver,
                                       &ledger::Cosignature::capacity) == 0)
      return false;
    // A decision that only moves money does not judge the cover.
    const auto amounts = services.openings.amounts(services.state(), claim, content->number);
    out = !amounts || amounts->cause != contracts::CauseKind::money;
    return out;
  };
  find_entry(services.chain, {ledger::LogKind::claim, contracts::id_cast<Hash>(claim)},
             contracts::ClaimsDecide::kKind, is_ruling, time + 1);
  return out;
}

Salt death_key(const Services& services, std::string_view person) {
  return services.keys.keyed_hash("death", as_bytes(person));
}

std::uint32_t recorded_death(const ledger::StateReader& state, const PolicyId& policy) {
  const auto row = contracts::find_death(state, policy);
  return row ? row->died_on : kNoDeath;
}

std::string death_day_text(std::uint32_t died_on) {
  return died_on == kNoDeath ? std::string(kPersonIsAlive) : contracts::civil_date_text(died_on);
}

TimeMs newest_block_time(const Services& services) {
  const auto header = services.chain.header(services.chain.height());
  return header ? header->timestamp : TimeMs{};
}

}  // namespace baolian::node
