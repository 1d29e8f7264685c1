#include "node/insurance/policies/death_records.h"

#include <algorithm>
#include <set>
#include <utility>

#include "contracts/calendar.h"
#include "node/claims/payments/payee.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/store/bill_checks.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/policy_life.h"
#include "node/runtime/store/reported_deaths.h"

namespace baolian::node {
namespace {

contracts::PolicyDeathState death_row(const Services& services, const PolicyId& id) {
  return ledger::read_as<contracts::PolicyDeathState>(services.state(),
                                                      contracts::keys::policy_death(id))
      .value_or(contracts::PolicyDeathState{});
}

/// When another insurer last took a death back. This node cannot tell whose it was.
TimeMs last_withdrawal_elsewhere(const Services& services) {
  Bytes prefix = contracts::keys::policy_death(PolicyId{});
  prefix.resize(prefix.size() - PolicyId::kSize);
  TimeMs out;
  ledger::for_each_row(services.state(), prefix, [&](const ledger::KeyValue& row) {
    const auto death = decode<contracts::PolicyDeathState>(row.value);
    if (!death || death->died_on > 0) return;
    const auto policy =
        contracts::find_policy(services.state(), contracts::keys::last_id<PolicyId>(row.key));
    if (policy && policy->insurer() != services.self) out = std::max(out, death->recorded_at);
  });
  return out;
}

/// In kSuperseded. Without facts: the line has stamps.
Salt death_stamp(const Services& services, const contracts::EndLine& line,
                 const std::string& facts) {
  return services.keys.keyed_hash("death stamp", as_bytes(line.evidence.hex() + facts));
}

Result<std::string> facts_of_life(const Services& services, const PolicyId& id) {
  TRY(const auto all, policies_of_same_person(services, id));
  TimeMs newest;
  for (const auto& [other, policy] : all)
    newest = std::max({newest, policy.life.ended_at, death_row(services, other).recorded_at});
  TRY(const auto row, services.store.get(kEnrolledPolicies, id));
  TRY(const bool is_noted, row ? is_dead(services, row->person) : Result<bool>(false));
  return (is_noted ? "dead " : "alive ") + std::to_string(newest.value);
}

std::string facts_elsewhere(const Services& services, const contracts::PoliciesEnd& end) {
  return std::to_string(end.died_on == 0U ? 0 : last_withdrawal_elsewhere(services).value);
}

void add_lost_cover(const Services& services,
                    const std::vector<std::pair<PolicyId, contracts::PolicyState>>& of_person,
                    std::vector<v1::LostCover>& out) {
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
    const auto last = std::min<std::uint32_t>({death_row(services, id).earlier_last_day,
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
  const std::string elsewhere = facts_elsewhere(services, end);
  Changes stamps;
  for (const contracts::EndLine& line : end.lines) {
    TRY(const std::string own, facts_of_life(services, line.policy));
    for (const std::string& facts : {std::string(), own, elsewhere})
      stamps.put(kSuperseded, death_stamp(services, line, facts), Mark());
  }
  services.store.commit(std::move(stamps));
  return ok();
}

Result<void> check_deaths_are_current(const Services& services, const contracts::PoliciesEnd& end) {
  const auto holds = [&](const contracts::EndLine& line, const std::string& facts) {
    return services.store.has(kSuperseded, death_stamp(services, line, facts));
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
  if (holds(end.lines.front(), facts_elsewhere(services, end))) return ok();
  return fail(Errc::request_conflict,
              "another insurer has taken a death back since this file was prepared. Prepare it "
              "again: the officer then sees whether it was the same person's");
}

std::string warning_for_officer(const Services& services, const std::string& person,
                                std::uint32_t died_on) {
  const Salt name = services.keys.keyed_hash("said to be alive", as_bytes(person));
  if (died_on == 0) services.store.put(kSuperseded, name, Mark());
  if (died_on == 0 || !services.store.has(kSuperseded, name)) return "";
  return " — 注意：曾有保险公司申请撤销此人的身故登记 / WARNING: an insurer has asked to take this "
         "person's death back";
}

Result<void> note_deaths(const Services& services, const contracts::PoliciesEnd& end,
                         bool is_posted) {
  TRY(const KeptForm kept, services.forms.find(end.lines.front().evidence));
  const bool is_death = kept.form.reference.starts_with("death ");
  Changes changes;
  for (const contracts::EndLine& line : end.lines) {
    const auto policy = contracts::find_policy(services.state(), line.policy);
    TRY(const auto row, services.store.get(kEnrolledPolicies, line.policy));
    if (!row || !policy || (!is_posted && policy->life.ended_at != TimeMs{})) continue;
    TRY(const bool is_noted, is_dead(services, row->person));
    // A policy whose death was taken back makes the note void.
    if (is_death ? !is_noted : is_posted && end.died_on == 0U)
      changes.put(kReportedDeaths, death_key(services, row->person), line.policy);
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

Result<void> note_repeated_deaths(const Services& services, contracts::PoliciesEnd end) {
  std::erase_if(end.lines, [&](const contracts::EndLine& line) {
    return !end.died_on &&
           services.store.has(kSuperseded, withdrawn_death_name(services, line.policy));
  });
  return end.lines.empty() || end.died_on == 0U ? ok()
                                                : note_deaths(services, end, /*is_posted=*/true);
}

Salt withdrawn_death_name(const Services& services, const PolicyId& policy) {
  return services.keys.keyed_hash("withdrawn death", policy.view());
}

Result<std::vector<v1::LostCover>> lost_cover(const Services& services,
                                              const contracts::PoliciesEnd& end) {
  std::vector<v1::LostCover> out;
  std::set<PolicyId> seen;
  for (const contracts::EndLine& line : end.lines) {
    if (seen.contains(line.policy)) continue;
    TRY(auto all, policies_of_same_person(services, line.policy));
    std::ranges::sort(all, {}, [](const auto& one) { return one.second.from_day; });
    for (const auto& one : all) seen.insert(one.first);
    add_lost_cover(services, all, out);
  }
  return out;
}

}  // namespace baolian::node
