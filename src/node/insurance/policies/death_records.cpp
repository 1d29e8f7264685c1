#include "node/insurance/policies/death_records.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "claims/cover_years.h"
#include "contracts/calendar.h"
#include "contracts/parameters.h"
#include "node/claims/common/deaths.h"
#include "node/insurance/policies/policy_forms.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/bill_checks.h"

namespace baolian::node {
namespace {

constexpr Call<DeathFileQuestion, DeathFileAnswer> kDeathFileCall{
    {.callers = active_institution, .timeout_ms = 3'000, .needs_only_connection = true}};

/// What was known of a person's life when a file was prepared, by a hash under a key of this node.
inline constexpr Table<Salt, Mark> kDeathStamps{232, "death_stamps", TableClass::permanent};
/// At a bureau: the death_key() of the person, by a hash of a line that an officer has seen.
inline constexpr Table<Salt, Salt> kShownDeaths{250, "shown_deaths", TableClass::permanent};

contracts::PolicyDeathState death_row(const Services& services, const PolicyId& id) {
  return contracts::find_death(services.state(), id).value_or(contracts::PolicyDeathState{});
}

/// In kDeathStamps. Without facts: the line has stamps.
Salt death_stamp(const Services& services, const contracts::EndLine& line,
                 const std::string& facts) {
  return services.keys.keyed_hash("death stamp", as_bytes(line.evidence.hex() + facts));
}

Result<std::string> facts_of_life(const Services& services, const PolicyId& id) {
  TRY(const auto all, policies_of_same_person(services, id));
  TimeMs newest;
  bool is_recorded = false;
  for (const auto& [other, policy] : all) {
    const contracts::PolicyDeathState row = death_row(services, other);
    newest = std::max({newest, policy.life.ended_at, row.recorded_at});
    is_recorded = is_recorded || row.died_on != kNoDeath;
  }
  return (is_recorded ? "dead " : "alive ") + std::to_string(newest.value);
}

/// In kShownDeaths. Evidence is public, so only the file's own insurer must get an answer.
Salt shown_line(const Services& services, const InstitutionId& insurer,
                const Commitment& evidence) {
  return services.keys.keyed_hash("shown death", as_bytes(insurer.hex() + evidence.hex()));
}

/// The names of the other insurers whose record of this death stands.
std::string other_recorders(const Services& services, const DeathEntry& entry,
                            const InstitutionId& insurer) {
  const ledger::StateReader& state = services.state();
  const auto has_record = [&](const ledger::KeyValue& row) {
    return recorded_death(state, contracts::keys::last_id<PolicyId>(row.key)) != kNoDeath;
  };
  std::set<std::string> names;
  for (const contracts::SubjectId& subject : entry.subjects) {
    if (subject.audience != insurer &&
        ledger::find_row(state, contracts::keys::subject_policies(subject), has_record))
      names.insert(institution_name(state, subject.audience));
  }
  return fmt::format("{}", fmt::join(names, ", "));
}

bool is_registered_alive(const Services& services, const Salt& person) {
  const auto entry = services.store.get(kDeaths, {DeathList::registered, person});
  return entry && *entry && (*entry)->died_on == kNoDeath;
}

/// A silent bureau stops nothing: while a death is not recorded, the dead person is paid, and a
/// wrong record can be taken back without a loss.
Result<void> check_nobody_took_it_back(const Services& services,
                                       const contracts::PoliciesEnd& end) {
  const auto bureaus = bureaus_for(services, PolicyId{});
  if (end.died_on.value_or(0) == 0 || bureaus.empty()) return ok();
  DeathFileQuestion question;
  for (const contracts::EndLine& line : end.lines) question.lines.push_back(line.evidence);
  const auto answer = services.peers.call(kDeathFileCall, bureaus.front(), std::move(question));
  if (!answer || answer->outdated.value_or(UINT32_MAX) >= end.lines.size()) return ok();
  return fail(Errc::request_conflict,
              "policy " + end.lines[answer->outdated.value_or(0)].policy.hex() +
                  ": an officer has taken this person's death back since the file was "
                  "signed. Check which record is right, and prepare the file again");
}

/// The last day before a death ended the policy; 0 if none did. Protocol version 3 left no row, but
/// only a death ended cover on a past day.
std::uint32_t last_day_before_death(const Services& services, const PolicyId& id,
                                    const contracts::PolicyState& policy) {
  if (const auto end = death_row(services, id).end) return end->earlier_last_day;
  const auto first = claims::policy_as_of(services.state(), id, policy, TimeMs{});
  const auto ended = contracts::civil_day(first.life.ended_at, services.genesis.utc_offset_minutes);
  return first.life.ended_at != TimeMs{} && first.holds_its_days() && first.to_day < ended
             ? claims::cover_period(services.state(), id, policy).agreed_last_day
             : 0;
}

void add_lost_cover(const Services& services, const Policies& of_person,
                    std::vector<v1::CoverDays>& out) {
  std::set<std::pair<ProductId, std::uint32_t>> covered;
  std::uint32_t died_on = 0;
  for (const auto& [id, policy] : of_person) {
    died_on = std::max(died_on, death_row(services, id).died_on);
    const std::uint32_t last =
        std::min<std::uint32_t>(policy.to_day, policy.from_day + contracts::kCoverDaysMax);
    for (auto day = policy.from_day; policy.holds_its_days() && day <= last; ++day)
      covered.emplace(policy.product, day);
  }
  for (const auto& [id, policy] : of_person) {
    const auto last = std::min<std::uint32_t>({last_day_before_death(services, id, policy),
                                               died_on > 0 ? died_on : UINT32_MAX,
                                               policy.from_day + contracts::kCoverDaysMax});
    bool was_lost = false;
    for (auto day = policy.from_day; day <= last; ++day) {
      const bool is_lost = covered.emplace(policy.product, day).second;
      if (is_lost && !was_lost)
        out.push_back({id, policy.product, contracts::civil_date_text(day)});
      if (is_lost) out.back().to = contracts::civil_date_text(day);
      was_lost = is_lost;
    }
  }
}

}  // namespace

Result<void> stamp_deaths(const Services& services, const contracts::PoliciesEnd& end) {
  Changes stamps;
  for (const contracts::EndLine& line : end.lines) {
    TRY(const std::string own, facts_of_life(services, line.policy));
    for (const std::string& facts : {std::string(), own})
      stamps.put(kDeathStamps, death_stamp(services, line, facts), Mark());
  }
  services.store.commit(std::move(stamps));
  return ok();
}

Result<void> check_deaths_are_current(const Services& services, const contracts::PoliciesEnd& end) {
  const auto holds = [&](const contracts::EndLine& line, const std::string& facts) {
    const Salt stamp = death_stamp(services, line, facts);
    return services.store.has(kDeathStamps, stamp) || services.store.has(kSuperseded, stamp);
  };
  if (!end.died_on && !holds(end.lines.front(), "")) return ok();
  for (const contracts::EndLine& line : end.lines) {
    TRY(const std::string own, facts_of_life(services, line.policy));
    if (holds(line, own)) continue;
    return fail(
        Errc::request_conflict,
        "policy " + line.policy.hex() +
            ": this person's death was recorded or taken back after the file was prepared, or a "
            "policy was ended. Check which record is right, and prepare the file again");
  }
  return check_nobody_took_it_back(services, end);
}

void serve_death_files(const Services& services) {
  services.peers.serve(
      kDeathFileCall, [&services](const InstitutionId& from, const DeathFileQuestion& question) {
        DeathFileAnswer out;
        for (std::uint32_t i = 0; !out.outdated && i < question.lines.size(); ++i) {
          const auto person =
              services.store.get(kShownDeaths, shown_line(services, from, question.lines[i]));
          if (person && *person && is_registered_alive(services, **person)) out.outdated = i;
        }
        return out;
      });
}

Result<std::string> note_for_officer(const Services& services, const std::string& person,
                                     const contracts::EndLine& line, std::uint32_t died_on,
                                     Changes& changes) {
  const auto policy = contracts::find_policy(services.state(), line.policy);
  const InstitutionId insurer = policy ? policy->insurer() : InstitutionId{};
  const Salt key = death_key(services, person);
  changes.put(kShownDeaths, shown_line(services, insurer, line.evidence), key);
  TRY(const auto entry, services.store.get(kDeaths, {DeathList::registered, key}));
  if (!entry) return std::string();
  const std::string others = died_on == kNoDeath ? other_recorders(services, *entry, insurer) : "";
  if (!others.empty()) {
    return " — 注意：" + others + " 也申请登记过此人身故，须由其自行撤销 / WARNING: " + others +
           " has also asked to record this death, and must take it back itself";
  }
  if (entry->died_on == died_on || died_on == kNoDeath) return std::string();
  return " — 注意：与身故登记簿不一致 / WARNING: the register of deaths says " +
         death_day_text(entry->died_on);
}

Result<std::uint32_t> restored_last_day(const Services& services, const PolicyId& id,
                                        const contracts::PolicyState& policy,
                                        std::optional<std::uint32_t> died_on) {
  const std::uint32_t covered = policy.last_covered_day();
  const auto end = death_row(services, id).end;
  if (!end) return covered;
  std::uint32_t out = std::min(end->earlier_last_day, died_on.value_or(UINT32_MAX));
  TRY(const auto all, policies_of_same_person(services, id));
  for (const auto& [other_id, other] : all) {
    if (other.from_day == policy.from_day && other.subject != policy.subject)
      continue;  // the same policy under another number
    // The same operation restores a newer policy too.
    const auto its_end =
        other.enrolled_at > policy.enrolled_at ? death_row(services, other_id).end : std::nullopt;
    const bool holds_later_day = its_end ? its_end->earlier_last_day > covered
                                         : other.holds_its_days() && other.to_day > covered;
    if (other.product == policy.product && holds_later_day) out = std::min(out, other.from_day - 1);
  }
  const bool is_pending = end->earlier_phase == contracts::PolicyPhase::pending;
  return is_pending && out < end->earlier_last_day ? covered : std::max(out, covered);
}

Result<void> add_corrected_cover(const Services& services, const contracts::PoliciesEnd& end,
                                 TimeMs posted_at, v1::Changed& out) {
  auto& restored = out.restored_cover.emplace();
  auto& lost = out.lost_cover.emplace();
  auto& unpaid = out.premiums_returned.emplace();
  std::set<PolicyId> seen;
  for (const contracts::EndLine& line : end.lines) {
    const auto now = contracts::find_policy(services.state(), line.policy);
    if (!now) continue;
    const auto before =
        claims::policy_as_of(services.state(), line.policy, *now, TimeMs{posted_at.value - 1});
    // A repeated request answers after later changes.
    if (line.last_day > before.last_covered_day() && line.last_day == now->last_covered_day()) {
      restored.push_back({line.policy, now->product,
                          contracts::civil_date_text(before.last_covered_day() + 1),
                          contracts::civil_date_text(line.last_day)});
      if (!before.holds_its_days() && before.phase != contracts::PolicyPhase::lapsed)
        unpaid.push_back(line.policy);
    }
    if (seen.contains(line.policy)) continue;
    TRY(auto all, policies_of_same_person(services, line.policy));
    std::ranges::sort(all, {}, [](const auto& one) { return one.second.from_day; });
    for (const auto& one : all) seen.insert(one.first);
    add_lost_cover(services, all, lost);
  }
  return ok();
}

}  // namespace baolian::node
