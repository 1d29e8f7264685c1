#include "node/risk/visits.h"

#include <set>

#include "contracts/calendar.h"
#include "crypto/hash.h"
#include "formats/access_log/log_time.h"
#include "node/runtime/store/deletion_time.h"

namespace baolian::node {
namespace {

constexpr std::size_t kVisitsAtOnce = 5'000;
constexpr std::size_t kFrequentVisits = 8;
constexpr std::size_t kFrequentRowsMax = 300'000;
constexpr std::uint32_t kEndOfRegistration = 0;
/// Such a row excuses nothing. It stays, so that the return of its visit is noticed.
constexpr std::uint32_t kEndOfCancelledVisit = 1;
constexpr std::uint32_t kEndOfRunningStay = UINT32_MAX;

std::uint32_t last_day_of_visit(const KeptVisit& visit) {
  if (visit.to == kEndOfRunningStay) return visit.from + access_log::kRunningStayDays;
  return std::max(visit.from, visit.to);
}

/// A registration can become a stay, and a stay ends. Files can come in any order.
bool is_earlier_stage_of_visit(const KeptVisit& line, const KeptVisit& known, std::uint32_t today) {
  if (line.to == known.to || known.to <= kEndOfCancelledVisit) return false;
  return line.to == kEndOfRegistration || line.to == kEndOfRunningStay ||
         (line.to > today && known.to <= today);
}

/// An end in the future is a plan or a placeholder, and covers no more than a running stay.
std::uint32_t kept_end_of_visit(const access_log::ListedVisit& line, bool has_ends,
                                std::uint32_t today) {
  if (!line.to) return has_ends ? kEndOfRunningStay : kEndOfRegistration;
  return *line.to > std::max(today, line.from + access_log::kRunningStayDays) ? kEndOfRunningStay
                                                                              : *line.to;
}

}  // namespace

Visits::Visits(const Services& services)
    : services_(services),
      key_(services.keys.salt_of("visits", {})),
      dropping_(services.reconciler, {.name = "old_visits", .has_low_priority = true},
                [this] { return drop_old(); }) {}

LogMark Visits::mark_of(std::string_view text) const {
  const Hash hash = crypto::hmac(key_.view(), {as_bytes(text)});
  return LogMark::from(hash.view().first(LogMark::kSize));
}

VisitKey Visits::key_of(const access_log::ListedVisit& visit) const {
  return {mark_of(visit.number),
          mark_of(visit.number + "\n" + visit.department + "\n" + std::to_string(visit.from))};
}

Result<std::size_t> Visits::withdraw(const access_log::VisitList& list) {
  const MutexLock lock(mutex_);
  Changes rows;
  std::set<VisitKey> withdrawn;
  for (const access_log::ListedVisit& one : list.cancelled) {
    const VisitKey key = key_of(one);
    TRY(const auto known, services_.store.get(kVisits, key));
    if (known && known->to == kEndOfCancelledVisit) continue;
    // A visit also excuses accesses before its first day.
    if (known && withdrawn.insert(key).second) ++corrections_[0];
    frequent_.erase(key.first);
    rows.put(kVisits, key, KeptVisit{{}, "", "", one.from, kEndOfCancelledVisit});
    if (rows.size() >= kVisitsAtOnce) services_.store.commit(std::exchange(rows, {}));
  }
  if (rows.size() > 0) services_.store.commit(std::move(rows));
  if (!withdrawn.empty()) ++changes_;
  return withdrawn.size();
}

Result<VisitConflicts> Visits::add(const access_log::VisitList& list, bool is_last) {
  const std::uint32_t today =
      contracts::civil_day(services_.clock(), services_.genesis.utc_offset_minutes);
  VisitConflicts conflicts;
  TRY(conflicts.withdrawn, withdraw(list));
  const MutexLock lock(mutex_);
  Changes rows;
  std::map<VisitKey, KeptVisit> uncommitted;
  bool has_news = false;
  for (const access_log::ListedVisit& one : list.visits) {
    const VisitKey key = key_of(one);
    const KeptVisit visit{{},
                          std::string(risk::surname_of(one.name)),
                          one.department,
                          one.from,
                          kept_end_of_visit(one, list.has_ends, today)};
    TRY(auto before, services_.store.get(kVisits, key));
    if (uncommitted.contains(key)) before = uncommitted.at(key);
    if (before == visit) continue;
    if (before && is_earlier_stage_of_visit(visit, *before, today)) {
      conflicts.without_end.push_back(&one);
      continue;
    }
    has_news = true;
    if (before && before->to != visit.to && !is_earlier_stage_of_visit(*before, visit, today))
      conflicts.other_end.push_back(&one);
    const std::uint32_t end = last_day_of_visit(visit);
    if (before && before->surname != visit.surname) ++corrections_[0];
    if (before && last_day_of_visit(*before) > end) ++corrections_[end];
    frequent_.erase(key.first);
    rows.put(kVisits, key, visit);
    uncommitted.insert_or_assign(key, visit);
    if (rows.size() < kVisitsAtOnce) continue;
    services_.store.commit(std::exchange(rows, {}));
    uncommitted.clear();
  }
  // A failed export leaves an empty list, after which nobody would seem to be a patient.
  if (is_last && !list.visits.empty()) rows.put(kVisitsArrived, Height{}, services_.clock());
  if (rows.size() > 0) services_.store.commit(std::move(rows));
  if (has_news) ++changes_;
  return conflicts;
}

std::uint64_t Visits::corrections_before(std::uint32_t day) {
  const MutexLock lock(mutex_);
  std::uint64_t out = 0;
  for (const auto& [end, count] : corrections_) {
    if (end < day) out += count;
  }
  return out;
}

Result<std::vector<risk::Visit>> Visits::of(const std::string& number) const {
  const LogMark mark = mark_of(number);
  const MutexLock lock(mutex_);
  if (const auto known = frequent_.find(mark); known != frequent_.end()) return known->second;
  TRY(const auto rows, services_.store.scan_of(kVisits, mark));
  std::vector<risk::Visit> out;
  out.reserve(rows.size());
  for (const auto& [key, one] : rows) {
    if (one.to == kEndOfCancelledVisit) continue;
    out.push_back({one.surname, one.department, one.from, last_day_of_visit(one)});
  }
  if (out.size() < kFrequentVisits) return out;
  if (frequent_rows_ > kFrequentRowsMax) {
    frequent_.clear();
    frequent_rows_ = 0;
  }
  frequent_rows_ += out.size();
  frequent_.emplace(mark, out);
  return out;
}

Result<std::optional<TimeMs>> Visits::arrival() const {
  return services_.store.get(kVisitsArrived, Height{});
}

Result<Next> Visits::drop_old() {
  const std::uint32_t today = contracts::civil_day(
      deletion_time(services_.chain, services_.clock()), services_.genesis.utc_offset_minutes);
  const MutexLock lock(mutex_);
  TRY(const auto rows, services_.store.scan(kVisits, swept_, kVisitsAtOnce));
  Changes old;
  for (const auto& [key, visit] : rows) {
    if (last_day_of_visit(visit) + kVisitKeptDays >= today) continue;
    old.erase(kVisits, key);
    frequent_.erase(key.first);
  }
  if (old.size() > 0) services_.store.commit_later(std::move(old));
  swept_ = rows.size() < kVisitsAtOnce ? std::nullopt : std::optional(rows.back().key);
  return Next::within(swept_ ? 1'000 : access_log::kDayMs);
}

}  // namespace baolian::node
