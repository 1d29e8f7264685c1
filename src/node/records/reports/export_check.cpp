#include "node/records/reports/export_check.h"

#include "formats/access_log/log_time.h"

namespace baolian::node {
namespace {

using Compared = std::vector<const KeptAccess*>;
using PairKey = std::function<std::string(const KeptAccess&)>;

/// By how much a system's message and its table may differ in the time of one access.
constexpr std::uint64_t kSameAccessMs = 2'000;

/// Removes the pairs with the same key and less than `within_ms` between them from both lists.
/// Requires: `exported` is in the order of time; then the earliest partner gives the most pairs.
void remove_pairs(Compared& exported, Compared& kept, std::uint64_t within_ms,
                  const PairKey& key_of) {
  if (exported.empty()) return;
  std::multimap<std::pair<std::string, TimeMs>, const KeptAccess*> open;
  for (const KeptAccess* one : std::exchange(kept, {}))
    open.emplace(std::pair(key_of(*one), one->time + within_ms), one);
  std::erase_if(exported, [&](const KeptAccess* one) {
    const std::string key = key_of(*one);
    const auto partner = open.upper_bound({key, one->time});
    if (partner == open.end() || partner->first.first != key ||
        partner->second->time >= one->time + within_ms)
      return false;
    open.erase(partner);
    return true;
  });
  for (const auto& [key, one] : open) kept.push_back(one);
}

struct Exported {
  LogMark identity;
  const access_log::Access* access = nullptr;
  bool is_kept = false;
};

/// Removes from `exported` the very lines that the node has, and returns the node's others. So the
/// usual export needs little memory.
Result<std::map<LogMark, KeptAccess>> others_on_day(const LocalStore& store, const KeptLogs& logs,
                                                    const std::string& system, TimeMs day,
                                                    std::vector<Exported>& exported) {
  std::ranges::sort(exported, {}, &Exported::identity);
  const auto mark_as_kept = [&](const LogMark& identity) {
    const auto same = std::ranges::lower_bound(exported, identity, {}, &Exported::identity);
    if (same == exported.end() || same->identity != identity) return false;
    same->is_kept = true;
    return true;
  };
  std::map<LogMark, KeptAccess> out;
  // In this order, a part that is released meanwhile is not missed.
  for (const auto* table : {&kHeldLogParts, &kLogParts}) {
    TRY(each_log_part(store, *table, system, day, day + access_log::kDayMs,
                      [&](const LogPart& part) {
                        for (const KeptAccess& one : part.accesses) {
                          if (mark_as_kept(one.identity) || logs.is_withdrawn(system, one))
                            continue;
                          if (out.try_emplace(one.identity, one).second) continue;
                          // It was reported again after a correction of the patient's number.
                          if (logs.person_of(system, one.patient) == one.person)
                            out[one.identity] = one;
                        }
                        return true;
                      }));
  }
  std::erase_if(exported, [](const Exported& one) { return one.is_kept; });
  std::ranges::sort(exported, {},
                    [](const Exported& one) { return std::pair(one.access->time, one.access); });
  return out;
}

}  // namespace

Result<void> each_log_part(const LocalStore& store, const Table<LogPartKey, LogPart>& table,
                           const std::string& system, TimeMs from, TimeMs to,
                           const std::function<bool(const LogPart&)>& visit) {
  const SystemId id = system_id(system);
  Result<void> out;
  TRY(store.find_key(table, part_key(id, from), [&](const LogPartKey& key) {
    if (key.first != id || hour_of(key) >= to) return true;
    const auto part = store.get(table, key);
    if (!part) out = part.error();
    return !part || (*part && !visit(**part));
  }));
  return out;
}

Result<ExportCheck> compare_export(const Services& services, const KeptLogs& logs,
                                   const std::string& system,
                                   const std::vector<access_log::Access>& accesses) {
  using access_log::kDayMs, access_log::kMinuteMs;
  ExportCheck out;
  if (accesses.empty()) return out;
  const auto time_of = [](const access_log::Access& one) { return one.time; };
  const auto day_of = [&](TimeMs time) {
    return access_log::start_of(kDayMs, std::max(time, TimeMs{kDayMs}),
                                services.genesis.utc_offset_minutes);
  };
  const TimeMs first = time_of(*std::ranges::min_element(accesses, {}, time_of));
  const TimeMs last = time_of(*std::ranges::max_element(accesses, {}, time_of));
  const bool has_seconds = std::ranges::any_of(
      accesses, [&](const auto& one) { return time_of(one).value % kMinuteMs != 0; });
  const TimeMs end = last + (has_seconds ? kSameAccessMs : kMinuteMs);
  std::map<TimeMs, std::vector<Exported>> days;
  for (const auto& one : accesses)
    days[day_of(time_of(one))].push_back({logs.identity_mark(system, one), &one});
  // Also days without a line, but one wrong date must not make the node read years.
  for (std::uint64_t back = 0; back <= access_log::kDaysBack && first + back * kDayMs < last;
       ++back) {
    days[day_of(TimeMs{last.value - back * kDayMs})];
  }
  std::map<std::string, KeptReader> readers;
  const auto reader = [&](const KeptAccess& one) {
    if (!readers.contains(one.login)) readers[one.login] = logs.reader_of(one.login);
    return readers[one.login].at(one.time).code.hex();
  };
  const auto who = [&](const KeptAccess& one) {
    return reader(one).append(one.person.empty() ? access_log::first_id(one.patient) : one.person);
  };
  const auto who_and_kind = [&](const KeptAccess& one) {
    return who(one).append(enum_name(one.kind));
  };
  for (auto& [day, rest] : days) {
    TRY(const auto stored, others_on_day(services.store, logs, system, day, rest));
    std::vector<KeptAccess> all;
    all.reserve(rest.size());
    Compared exported;
    access_log::LineOfAccess line_of;
    for (const Exported& one : rest)
      exported.push_back(
          &all.emplace_back(logs.kept_form(system, *one.access, line_of(*one.access))));
    const auto access_of = [&, at = rest.data()](auto* one) { return at[one - all.data()].access; };
    Compared kept;
    for (const auto& [identity, one] : stored) kept.push_back(&one);
    // What happened before or after the export cannot stand for one of its lines.
    std::erase_if(kept, [&](const KeptAccess* one) {
      const bool lacks_seconds = one->time.value % kMinuteMs == 0;
      return one->time + (lacks_seconds ? kMinuteMs : kSameAccessMs) <= first || end <= one->time;
    });
    // Closer matches go first, so that the right line remains. An export may name no actions.
    for (const std::uint64_t ms : {std::uint64_t{1}, kSameAccessMs, kMinuteMs})
      remove_pairs(exported, kept, ms, who_and_kind);
    remove_pairs(exported, kept, kMinuteMs, who);
    remove_pairs(exported, kept, access_log::kHourMs, who_and_kind);
    out.only_at_node += kept.size();
    for (const KeptAccess* one : exported) out.lacking.insert(access_of(one));
    // The node itself recognizes the same line when it gets its person.
    std::erase_if(kept, [](const KeptAccess* one) { return !one->person.empty(); });
    remove_pairs(exported, kept, kMinuteMs, [](const KeptAccess& one) { return one.event.hex(); });
    for (const KeptAccess* one : exported) out.unassigned.insert(access_of(one));
    remove_pairs(exported, kept, kMinuteMs, reader);
    for (const KeptAccess* one : exported) out.unassigned.erase(access_of(one));
  }
  return out;
}

}  // namespace baolian::node
