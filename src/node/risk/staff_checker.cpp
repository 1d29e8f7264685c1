#include "node/risk/staff_checker.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "crypto/hash.h"
#include "formats/access_log/intake.h"
#include "formats/access_log/log_time.h"
#include "node/persons/consents/consent_request.h"
#include "node/risk/flags.h"
#include "node/risk/published_rules.h"

namespace baolian::node {
namespace {

/// How far around its day a check looks. The least is for a receipt that follows its request.
std::uint64_t staff_margin_ms(const risk::Rules& rules) {
  std::uint64_t minutes = 60;
  for (const risk::Rule& rule : rules.rules)
    minutes = std::max<std::uint64_t>(minutes, rule.minutes);
  return minutes * access_log::kMinuteMs;
}

std::uint32_t days_for_tasks(const risk::Rules& rules) {
  std::uint32_t out = 0;
  for (const risk::Rule& rule : rules.rules) {
    if (rule.kind == risk::Kind::no_task) out = std::max(out, rule.days);
  }
  return out;
}

/// An open flag keeps the rule that opened it. Otherwise new rules would close it unseen.
using RulesByVersion = std::map<std::uint32_t, PublishedRules::Pointer>;

std::set<std::string> persons_found(const risk::Rule& rule, const risk::StaffMember& member,
                                    const risk::StaffDay& day) {
  auto found = risk::check_staff(rule, member, day);
  return found ? std::move(found->numbers) : std::set<std::string>();
}

/// A further visit can excuse a flagged access, or tell the surname of a person who had no visit.
AwaitedVisits awaited_by_member(const risk::Rule& rule, const risk::StaffMember& member,
                                const risk::StaffDay& day) {
  AwaitedVisits out{rule, {member.name, member.number, member.departments, {}}, {}};
  out.rule.at_least = 1;
  const bool needs_surname = rule.of == risk::Whose::same_surname;
  out.found = persons_found(needs_surname ? out.rule : rule, member, day);
  std::set<std::string> persons = out.found;
  if (needs_surname) {
    risk::Rule strangers = out.rule;
    strangers.of = risk::Whose::anyone;
    persons.merge(persons_found(strangers, member, day));
  }
  for (const risk::StaffAct& act : member.acts) {
    if (act.is_treatment && act.time >= day.start && persons.erase(act.about) > 0)
      out.member.acts.push_back(act);
  }
  return out;
}

std::optional<std::vector<AwaitedVisits>> awaited_visits(const RulesByVersion& versions,
                                                         const StaffActivity& activity,
                                                         const risk::StaffDay& day) {
  constexpr std::size_t kActsMax = 5'000;
  std::vector<AwaitedVisits> out;
  std::size_t acts = 0;
  for (const auto& [number, version] : versions) {
    for (const risk::Rule& rule : version->rules.rules) {
      if (rule.kind != risk::Kind::no_visit) continue;
      for (const auto& [reader, member] : activity.members) {
        AwaitedVisits one = awaited_by_member(rule, member.facts, day);
        acts += one.member.acts.size();
        if (acts > kActsMax) return std::nullopt;
        if (!one.member.acts.empty()) out.push_back(std::move(one));
      }
    }
  }
  return out;
}

Result<bool> has_awaited_visit(const std::optional<std::vector<AwaitedVisits>>& awaited,
                               const Visits& visits, risk::StaffDay day) {
  if (!awaited) return true;
  for (const AwaitedVisits& one : *awaited) {
    for (const risk::StaffAct& act : one.member.acts) {
      if (day.visits.contains(act.about)) continue;
      TRY(day.visits[act.about], visits.of(act.about));
    }
    day.staff_numbers = one.found;  // a rule about colleagues has found only colleagues
    if (persons_found(one.rule, one.member, day) != one.found) return true;
  }
  return false;
}

/// How long the node has all logs and visits that a check needs.
std::uint64_t staff_sources_kept_ms(const Services& services, const RulesByVersion& versions) {
  std::uint64_t days = services.config.access_keep_days;
  for (const auto& [number, version] : versions) {
    for (const risk::Rule& rule : version->rules.rules) {
      if (rule.kind == risk::Kind::no_visit)
        days = std::min(days, kVisitKeptDays - std::min<std::uint64_t>(kVisitKeptDays, rule.days));
    }
  }
  return days * access_log::kDayMs;
}

/// The flags on staff of one day, while that day is locked.
struct StaffFlagsOfDay {
  const Services& services;
  const RulesByVersion& versions;
  const RulesVersion& current;
  const risk::StaffDay& day;
  bool has_visits = false;
  bool lacks_blocks = false;
  bool is_old = false;      ///< its forms are forgotten, so only rules that can cause notices run
  bool is_expired = false;  ///< logs or visits may be gone, so no rule runs
  std::map<FlagId, Flag> stored{};  ///< those that no member has taken yet
  std::vector<Flag> changed{};

  FlagId id_of(const std::string& rule, const contracts::AccessReader& reader,
               unsigned number) const {
    return crypto::digest(
        {as_bytes("staff flag"), encode(day.day), reader.view(), encode(number), as_bytes(rule)});
  }

  /// For a flag that cannot be made anew: a list may have corrected its patients or its reader.
  void keep_proven_persons(Flag flag, const std::vector<risk::StaffAct>& acts) {
    if (!flag.staff || flag.staff->login.empty()) return;
    std::set<std::string_view> read;
    for (const risk::StaffAct& act : acts) {
      if (flag.staff->from <= act.time && act.time <= flag.staff->to) read.insert(act.about);
    }
    if (std::erase_if(flag.staff->persons, [&](const auto& one) { return !read.contains(one); }) >
        0)
      changed.push_back(std::move(flag));
  }

  void close(Flag flag) {
    if (flag.state != FlagState::open) return;
    if (lacks_blocks || is_expired) return keep_proven_persons(std::move(flag), {});
    flag.state = FlagState::unfounded;
    flag.closed_at = day.now;
    flag.closing_reason =
        "按最新的日志和名单，不再触发该规则。 With the newest logs and lists, the rule finds "
        "nothing.";
    changed.push_back(std::move(flag));
  }

  void update(Flag flag, const ActiveMember& member, const risk::StaffFinding& found) {
    FlaggedStaff staff{.member = member.id,
                       .login = member.login,
                       .name = member.name,
                       .day = day.day,
                       .from = found.from,
                       .to = found.to,
                       .count = found.count,
                       .persons = {found.numbers.begin(), found.numbers.end()},
                       .sentence_zh = found.sentence.zh,
                       .sentence_en = found.sentence.en};
    for (const risk::StaffAct* act : found.acts) {
      if (staff.acts.size() == kFlaggedActsMax) break;
      staff.acts.push_back({act->time, act->has_number ? act->about : ""});
    }
    if (flag.staff == staff) return;
    if (lacks_blocks && flag.staff && flag.staff->count > staff.count)
      return keep_proven_persons(std::move(flag), member.facts.acts);
    flag.staff = staff;
    changed.push_back(std::move(flag));
  }

  /// What a person has judged is not flagged again. The rest of the day can get a further flag.
  void check(const std::string& name, const contracts::AccessReader& reader, ActiveMember member) {
    unsigned number = 0;
    for (; auto taken = stored.extract(id_of(name, reader, number)); ++number) {
      const Flag& flag = taken.mapped();
      if (flag.state == FlagState::open) {
        const risk::Rule* own = versions.at(flag.rules_version)->rules.find(name);
        if (own == nullptr || is_expired) return keep_proven_persons(flag, member.facts.acts);
        if (const auto found = risk::check_staff(*own, member.facts, day))
          return update(flag, member, *found);
        if (lacks_blocks) return keep_proven_persons(flag, member.facts.acts);
        close(flag);
      } else if (flag.closed_by && flag.staff) {
        std::erase_if(member.facts.acts, [&, &judged = *flag.staff](const risk::StaffAct& act) {
          return act.has_number ? act.time >= day.start &&
                                      std::ranges::binary_search(judged.persons, act.about)
                                : judged.from <= act.time && act.time <= judged.to;
        });
      }
    }
    const risk::Rule* rule = current.rules.find(name);
    if (is_expired || rule == nullptr || (rule->kind == risk::Kind::no_visit && !has_visits))
      return;
    if (const auto found = risk::check_staff(*rule, member.facts, day)) {
      update({.id = id_of(name, reader, number),
              .topic = FlagTopic::staff,
              .rule = name,
              .rules_version = current.number,
              .opened_at = day.now,
              .due_at = day.now + kFlagDueMs},
             member, *found);
    }
  }

  Result<void> store(const StaffActivity& activity, v1::RunRiskRules::Out& out) {
    const auto locked = services.flags.lock_day(day.day);
    std::set<std::string> names;
    for (const risk::Rule& rule : current.rules.rules) {
      if (!is_old && risk::is_on_staff(rule.kind)) names.insert(rule.id);
    }
    TRY(const std::vector<Flag> flags, services.flags.of_day(day.day));
    std::set<FlagId> known;
    for (const Flag& flag : flags) {
      if (flag.topic != FlagTopic::staff) continue;
      if (!is_old || (flag.state == FlagState::open && flag.staff && !flag.staff->persons.empty()))
        names.insert(flag.rule);
      known.insert(flag.id);
      stored.emplace(flag.id, flag);
    }
    for (const auto& [reader, member] : activity.members) {
      for (const std::string& name : names) check(name, reader, member);
    }
    // A list has given their accesses to another reader.
    for (const auto& [id, flag] : stored) {
      if (names.contains(flag.rule)) close(flag);
    }
    for (const Flag& flag : changed) {
      ++(flag.state != FlagState::open ? out.closed
         : known.contains(flag.id)     ? out.changed
                                       : out.opened);
    }
    return changed.empty() ? ok() : services.flags.put(locked, changed);
  }
};

Result<RulesByVersion> rules_of_open_flags(const Services& services, std::uint32_t day,
                                           const PublishedRules::Pointer& current) {
  RulesByVersion out = {{current->number, current}};
  TRY(const std::vector<Flag> flags, services.flags.of_day(day));
  for (const Flag& flag : flags) {
    if (flag.topic != FlagTopic::staff || flag.state != FlagState::open ||
        out.contains(flag.rules_version))
      continue;
    TRY(out[flag.rules_version], services.risk_rules.version(flag.rules_version));
  }
  return out;
}

}  // namespace

StaffChecker::StaffChecker(const Services& services, const KeptLogs& logs)
    : services_(services),
      sources_(services, logs),
      days_(
          services.reconciler, {.name = "staff_rules", .rescan_ms = access_log::kHourMs},
          [this](const auto&) { return recent_days(); },
          std::bind_front(&StaffChecker::reconcile, this)) {}

Result<KeyPage<std::uint32_t>> StaffChecker::recent_days() {
  KeyPage<std::uint32_t> out;
  TRY(const PublishedRules::Pointer current, services_.risk_rules.current());
  const std::uint32_t today =
      contracts::civil_day(services_.clock(), services_.genesis.utc_offset_minutes);
  const std::uint32_t first = today - access_log::kDaysBack;
  for (std::uint32_t day = today; day >= first; --day) out.keys.push_back(day);
  const MutexLock lock(mutex_);
  checked_.erase(checked_.begin(), checked_.lower_bound(first));
  TRY(sources_.follow_forms(
      TimeMs{api::day_start(services_, first - 1).value - staff_margin_ms(current->rules)}));
  return out;
}

Result<void> StaffChecker::check(std::uint32_t day, bool waits_for_visits,
                                 v1::RunRiskRules::Out& out) {
  const MutexLock lock(mutex_);
  TRY(const PublishedRules::Pointer current, services_.risk_rules.current());
  TRY(const RulesByVersion versions, rules_of_open_flags(services_, day, current));
  std::uint64_t margin = 0;
  for (const auto& [number, one] : versions) margin = std::max(margin, staff_margin_ms(one->rules));
  risk::StaffDay facts{day, api::day_start(services_, day), services_.clock()};
  const TimeMs from{facts.start.value - margin};
  const TimeMs end = facts.start + access_log::kDayMs;
  TRY(const Hash digest, sources_.digest(from, end + margin));
  TRY(const std::optional<TimeMs> arrival, visits_.arrival());
  out.has_visits = arrival && (!waits_for_visits || *arrival >= end);
  const std::uint64_t visit_changes = visits_.changes();
  const Inputs inputs{digest, current->number, visits_.corrections_before(day), out.has_visits};
  const bool is_old = end + access_log::kDaysBack * access_log::kDayMs <= facts.now;
  if (!is_old && checked_.contains(day) && checked_.at(day).inputs == inputs) {
    Checked& last = checked_.at(day);
    if (last.visit_changes == visit_changes) return ok();
    TRY(const bool has_news, has_awaited_visit(last.awaited, visits_, facts));
    if (!has_news) {
      last.visit_changes = visit_changes;
      return ok();
    }
  }

  TRY(StaffActivity activity, sources_.read(from, end + margin));
  facts.staff_numbers = std::move(activity.staff_numbers);
  const std::uint64_t task_ms = days_for_tasks(current->rules) * access_log::kDayMs;
  bool is_final = !is_old && !activity.lacks_blocks;
  for (const auto& [reader, member] : activity.members) {
    for (const risk::StaffAct& act : member.facts.acts) {
      if (act.time < facts.start || act.time >= end) continue;
      ++(act.is_form ? out.forms : out.accesses);
      if (act.task_at && facts.now <= act.time + task_ms) is_final = false;
      if (!arrival || !act.is_treatment || !act.has_number || facts.visits.contains(act.about))
        continue;
      TRY(facts.visits[act.about], visits_.of(act.about));
    }
  }
  StaffFlagsOfDay flags{services_, versions,          *current,
                        facts,     inputs.has_visits, activity.lacks_blocks};
  flags.is_old = is_old;
  flags.is_expired =
      is_old && from + staff_sources_kept_ms(services_, versions) < facts.now + access_log::kHourMs;
  TRY(flags.store(activity, out));
  if (!is_old) services_.flags.note_day(day, activity.lacks_blocks);
  if (activity.lacks_blocks) out.days_without_blocks.push_back(contracts::civil_date_text(day));
  checked_.erase(day);
  if (is_final)
    checked_.emplace(day,
                     Checked{inputs, visit_changes, awaited_visits(versions, activity, facts)});
  return ok();
}

Result<Next> StaffChecker::reconcile(std::uint32_t day) {
  v1::RunRiskRules::Out counts;
  TRY(check(day, /*waits_for_visits=*/true, counts));
  return Next::done();
}

Result<void> StaffChecker::refresh(std::uint32_t day) {
  TRY(const KeyPage<std::uint32_t> days, recent_days());
  if (days.keys.empty() || day > days.keys.front()) return ok();
  v1::RunRiskRules::Out counts;
  return check(day, /*waits_for_visits=*/true, counts);
}

Result<v1::RunRiskRules::Out> StaffChecker::run_now() {
  TRY(const KeyPage<std::uint32_t> days, recent_days());
  v1::RunRiskRules::Out out;
  for (const std::uint32_t day : days.keys) TRY(check(day, /*waits_for_visits=*/false, out));
  return out;
}

}  // namespace baolian::node
