#include "risk/staff_rules.h"

#include <algorithm>
#include <span>

#include "contracts/calendar.h"
#include "core/text.h"

namespace baolian::risk {
namespace {

constexpr std::uint64_t kMsOfMinute = 60'000;
constexpr std::uint64_t kMsOfDay = 1440 * kMsOfMinute;

using StaffActs = std::vector<const StaffAct*>;

std::uint64_t minute_of_day(TimeMs time, const StaffDay& day) {
  return (time.value + kMsOfDay - day.start.value % kMsOfDay) % kMsOfDay / kMsOfMinute;
}

bool is_in_hours(const Hours& hours, std::uint64_t minute) {
  return hours.from < hours.to ? hours.from <= minute && minute < hours.to
                               : hours.from <= minute || minute < hours.to;
}

bool lacks_visit(const Rule& rule, const StaffMember& reader, const std::string& number,
                 const StaffDay& day) {
  bool has_visit = false;
  bool has_surname = false;
  if (const auto found = day.visits.find(number); found != day.visits.end()) {
    for (const Visit& visit : found->second) {
      if (visit.from > std::uint64_t{day.day} + rule.days ||
          std::uint64_t{visit.to} + rule.days < day.day)
        continue;
      // A department that is not known may be the right one.
      if (reader.departments.empty() || visit.department.empty() ||
          reader.departments.contains(visit.department))
        return false;
      has_visit = true;
      has_surname =
          has_surname || (!reader.name.empty() && visit.surname == surname_of(reader.name));
    }
  }
  if (rule.of == Whose::anyone) return !has_visit;
  if (number == reader.number) return false;
  return rule.of == Whose::colleague ? day.staff_numbers.contains(number) : has_surname;
}

bool counts_for(const Rule& rule, const StaffMember& member, const StaffAct& act,
                const StaffDay& day) {
  if (act.is_form || rule.kind == Kind::forms) return act.is_form && rule.kind == Kind::forms;
  if (rule.kind == Kind::persons_read)
    return !rule.hours || is_in_hours(*rule.hours, minute_of_day(act.time, day));
  if (act.time < day.start || act.time >= day.start + kMsOfDay) return false;
  if (rule.kind == Kind::no_visit)
    return act.is_treatment && act.has_number && lacks_visit(rule, member, act.about, day);
  return rule.kind == Kind::no_task && act.task_at &&
         act.time + rule.days * kMsOfDay < std::min(*act.task_at, day.now);
}

/// The acts that break a rule, and the period that has the most.
struct StaffExcess {
  StaffActs acts{};
  std::size_t count = 0;
  TimeMs from{};
  TimeMs to{};
};

StaffExcess excess_in_periods(const Rule& rule, const StaffActs& acts, const StaffDay& day) {
  StaffExcess out;
  std::map<std::string_view, std::size_t> within;
  std::size_t end = 0;
  std::size_t flagged = 0;  // the end of the last period with too many
  for (std::size_t first = 0; first < acts.size(); ++first) {
    const TimeMs begin = acts[first]->time;
    if (begin >= day.start + kMsOfDay) break;
    for (; end < acts.size() && acts[end]->time < begin + rule.minutes * kMsOfMinute; ++end)
      ++within[acts[end]->about];
    // The rest of a period that began yesterday belongs to yesterday's flag.
    if (within.size() > rule.most && end > flagged) {
      if (begin >= day.start) {
        const std::size_t next = out.acts.empty() ? first : std::max(first, flagged);
        const auto added = std::span(acts).subspan(next, end - next);
        out.acts.insert(out.acts.end(), added.begin(), added.end());
        if (within.size() > out.count)
          out = {std::move(out.acts), within.size(), begin, acts[end - 1]->time};
      }
      flagged = end;
    }
    if (--within[acts[first]->about] == 0) within.erase(acts[first]->about);
  }
  return out;
}

StaffExcess excess_of_day(const Rule& rule, const StaffActs& acts) {
  std::set<std::string_view> persons;
  for (const StaffAct* act : acts) persons.insert(act->about);
  if (acts.empty() || persons.size() < rule.at_least) return {};
  return {acts, persons.size(), acts.front()->time, acts.back()->time};
}

std::string counted_noun(std::size_t count, const char* noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

contracts::BothLanguages what_member_did(const Rule& rule, std::size_t count) {
  const std::string number = std::to_string(count);
  const std::string days = std::to_string(rule.days);
  const std::string persons = counted_noun(count, "person");
  const std::string within = " within " + counted_noun(rule.days, "day") + ".";
  if (rule.kind == Kind::no_task) {
    return {"调阅了" + number + "人无需人工审核的账单，且" + days + "天内未作处理。",
            "opened bills of " + persons +
                " that waited for no adjuster, and did not work on them" + within};
  }
  if (rule.kind == Kind::no_visit && rule.of == Whose::anyone) {
    return {"调阅了" + number + "人的病历，被调阅人前后" + days + "天内无就诊记录。",
            "opened records of " + persons + " who had no visit" + within};
  }
  if (rule.kind == Kind::no_visit) {
    const bool is_colleague = rule.of == Whose::colleague;
    return {
        "调阅了" + number + (is_colleague ? "名同事" : "名同姓患者") + "的病历，被调阅人前后" +
            days + "天内未在其科室就诊。",
        "opened records of " +
            (is_colleague ? counted_noun(count, "colleague") : persons + " with the same surname") +
            " who had no visit in the user's department" + within};
  }
  const std::string most = std::to_string(rule.most);
  const std::string limit_zh =
      (rule.hours ? "，超过该时段" : "，超过") + std::to_string(rule.minutes) + "分钟内" + most;
  const std::string limit_en = (rule.hours ? ". At these hours the limit is " : ". The limit is ") +
                               most + " in " + counted_noun(rule.minutes, "minute") + ".";
  if (rule.kind == Kind::forms) {
    return {"受理了" + number + "份签字表单" + limit_zh + "份的上限。",
            "took " + counted_noun(count, "signed form") + limit_en};
  }
  return {"调阅了" + number + "人的记录" + limit_zh + "人的上限。",
          "opened records of " + persons + limit_en};
}

contracts::BothLanguages staff_sentence(const Rule& rule, const StaffExcess& excess,
                                        const StaffDay& day) {
  const auto clock_text = [&](TimeMs time) {
    const std::uint64_t minute = minute_of_day(time, day);
    const auto later = static_cast<std::uint32_t>((time.value - day.start.value) / kMsOfDay);
    return (later > 0 ? contracts::civil_date_text(day.day + later) + " " : "") +
           std::to_string(100 + minute / 60).substr(1) + ":" +
           std::to_string(100 + minute % 60).substr(1);
  };
  const std::string date = contracts::civil_date_text(day.day);
  const std::string from = clock_text(excess.from);
  const std::string to = clock_text(excess.to);
  contracts::BothLanguages out = what_member_did(rule, excess.count);
  out.zh = date + " " + from + (from == to ? "" : "至" + to) + "，该人员" + out.zh;
  out.en = "On " + date + (from == to ? " at " + from : " from " + from + " to " + to) +
           " this user " + out.en;
  if (rule.because) {
    out.zh.append(rule.because->zh).append(rule.because->zh.ends_with("。") ? "" : "。");
    out.en.append(" ").append(rule.because->en);
  }
  return out;
}

}  // namespace

std::string_view surname_of(std::string_view name) { return first_character(name); }

std::optional<StaffFinding> check_staff(const Rule& rule, const StaffMember& member,
                                        const StaffDay& day) {
  StaffActs acts;
  for (const StaffAct& act : member.acts) {
    if (counts_for(rule, member, act, day)) acts.push_back(&act);
  }
  const bool has_periods = rule.kind == Kind::persons_read || rule.kind == Kind::forms;
  const StaffExcess excess =
      has_periods ? excess_in_periods(rule, acts, day) : excess_of_day(rule, acts);
  if (excess.acts.empty()) return std::nullopt;
  StaffFinding out{.count = static_cast<std::uint32_t>(excess.count),
                   .from = excess.acts.front()->time,
                   .to = excess.acts.back()->time,
                   .sentence = staff_sentence(rule, excess, day),
                   .acts = excess.acts};
  for (const StaffAct* act : excess.acts) {
    if (act->has_number) out.numbers.insert(act->about);
  }
  return out;
}

}  // namespace baolian::risk
