// The part of KeptLogs that counts gaps in the numbers of the senders of syslog.
#include "contracts/calendar.h"
#include "node/records/reports/kept_logs.h"

namespace baolian::node {

Result<void> KeptLogs::load_senders() {
  std::map<SystemId, System*> by_id;
  for (auto& [name, system] : systems_) by_id[system_id(name)] = &system;
  TRY(const auto rows, store_.scan(kLogSenders, std::nullopt, LocalStore::kAllRows));
  for (const auto& row : rows) {
    senders_[row.key] = row.value;
    for (const SystemId& id : row.value.systems) {
      if (by_id.contains(id)) by_id[id]->senders.insert(row.key);
    }
  }
  return ok();
}

Result<void> KeptLogs::check_senders(const access_log::SenderNumbers& numbers) const {
  constexpr std::size_t kSendersMax = 20'000;
  std::size_t count = senders_.size();
  for (const auto& [name, runs] : numbers) {
    if (!senders_.contains(mark_of("#sender", as_bytes(name))) && ++count > kSendersMax) {
      return fail(Errc::limit_exceeded,
                  "a node counts the messages of at most 20,000 senders; give each a fixed name of "
                  "host and program");
    }
  }
  return ok();
}

void KeptLogs::count_senders(System* system, const access_log::SenderNumbers& numbers,
                             Changes& changes) {
  for (const auto& [name, runs] : numbers) {
    const LogMark mark = mark_of("#sender", as_bytes(name));
    KeptSender& sender = senders_[mark];
    sender.numbers.add(runs);
    sender.missing = sender.numbers.missing().value_or(0);
    if (system != nullptr && system->senders.insert(mark).second &&
        sender.systems.size() < contracts::kSystemsMax)
      sender.systems.push_back(system_id(system->kept.name));
    changes.put(kLogSenders, mark, sender);
    // The system's table may have the same numbers, and older nodes kept those of syslog there.
    if (system != nullptr && system->senders.size() == 1) system->kept.numbers.fill(runs);
  }
}

void KeptLogs::fill_sender(const LogMark& mark, const std::vector<access_log::NumberRun>& numbers,
                           Changes& changes) {
  const auto found = senders_.find(mark);
  if (found == senders_.end() || !found->second.numbers.fill(numbers)) return;
  found->second.missing = found->second.numbers.missing().value_or(0);
  changes.put(kLogSenders, mark, found->second);
}

void KeptLogs::fill_gaps(const std::string& name, const access_log::Log& log,
                         const std::vector<access_log::NumberRun>& numbers) {
  const MutexLock lock(mutex_);
  System& system = systems_.at(name);
  Changes changes;
  for (const auto& [sender, runs] :
       numbers_of_senders(log, surroundings(system.issuers, services_.clock()))) {
    fill_sender(mark_of("#sender", as_bytes(sender)), runs, changes);
    system.kept.numbers.fill(runs);
  }
  // A table does not say whose numbers it has.
  if (system.senders.size() == 1) fill_sender(*system.senders.begin(), numbers, changes);
  access_log::LogNumbers both = system.kept.numbers;
  both.add(numbers);
  if (both.missing() <= system.kept.numbers.missing()) system.kept.numbers = std::move(both);
  changes.put(kLogSystems, system_id(name), system.kept);
  store_.commit(std::move(changes));
}

std::optional<std::uint64_t> KeptLogs::gaps_of(const System& system) const {
  const auto own = system.kept.numbers.missing();
  std::optional<std::uint64_t> of_senders;
  for (const LogMark& mark : system.senders) {
    const KeptSender& sender = senders_.at(mark);
    if (!sender.numbers.runs.empty()) of_senders = of_senders.value_or(0) + sender.missing;
  }
  return std::max(own, of_senders);
}

/// Containers get a new name of their host at each start.
void KeptLogs::forget_silent_senders(TimeMs now) {
  const MutexLock lock(mutex_);
  const std::uint32_t today = contracts::civil_day(now, zone_);
  Changes changes;
  for (auto at = senders_.begin(); at != senders_.end();) {
    const auto& runs = at->second.numbers.runs;
    if (at->second.missing > 0 || (!runs.empty() && runs.back().day + 365 >= today)) {
      ++at;
      continue;
    }
    for (auto& [name, system] : systems_) system.senders.erase(at->first);
    changes.erase(kLogSenders, at->first);
    at = senders_.erase(at);
  }
  if (changes.size() > 0) store_.commit_later(std::move(changes));
}

}  // namespace baolian::node
