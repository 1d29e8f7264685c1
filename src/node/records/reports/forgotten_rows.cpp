#include "node/records/reports/forgotten_rows.h"

#include "contracts/operations.h"
#include "formats/access_log/log_time.h"
#include "node/persons/consents/consent_request.h"

namespace baolian::node {

Result<void> keep_forgotten_rows(const Services& services, const std::string& system,
                                 std::uint64_t known) {
  // The node takes no older lines.
  constexpr std::uint64_t kBackMs = (access_log::kDaysBack + 2) * access_log::kDayMs;
  const TimeMs now = services.chain.header(services.chain.height())->timestamp;
  std::map<std::uint32_t, std::vector<contracts::RecordsReport>> days;
  const auto add = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    auto report = contracts::content_of<contracts::RecordsReport>(operation);
    if (report && report->system == system && report->number > known && !report->rows.empty()) {
      auto& of_day = days[report->day];
      of_day.push_back(*std::move(report));
    }
    return false;
  };
  find_entry(services.chain,
             {ledger::LogKind::reads_by_institution, contracts::id_cast<Hash>(services.self)},
             contracts::RecordsReport::kKind, add, TimeMs{std::max(now.value, kBackMs) - kBackMs});
  for (const auto& [day, reports] : days) {
    const std::pair key(system_id(system), api::day_start(services, day));
    TRY(auto stored, services.store.get(kForgottenRows, key));
    ForgottenRows forgotten = stored ? *std::move(stored) : ForgottenRows{};
    for (const contracts::RecordsReport& report : reports) {
      if (report.number <= forgotten.last_report) continue;
      forgotten.last_report = report.number;
      forgotten.rows.insert(forgotten.rows.end(), report.rows.begin(), report.rows.end());
    }
    std::ranges::sort(forgotten.rows);
    services.store.put(kForgottenRows, key, forgotten);
  }
  return ok();
}

Result<void> deduct_forgotten_rows(const Services& services, const std::string& system,
                                   std::uint32_t day, std::vector<contracts::ReportedAccess>& rows,
                                   Changes& changes) {
  using Row = contracts::ReportedAccess;
  const std::pair key(system_id(system), api::day_start(services, day));
  TRY(auto forgotten, services.store.get(kForgottenRows, key));
  if (!forgotten || forgotten->rows.empty()) return ok();
  for (Row& row : rows) {
    const std::span same(std::ranges::lower_bound(forgotten->rows, row.person, {}, &Row::person),
                         std::ranges::upper_bound(forgotten->rows, row.person, {}, &Row::person));
    const auto is_alike = [&](const Row& old) {
      return old.count > 0 && old.reader == row.reader && old.kind == row.kind &&
             old.mode == row.mode && old.minute / 60 == row.minute / 60;
    };
    // A row that begins in another minute has other lines, which must not be lost.
    const auto begins_alike = [&](const Row& old) {
      return is_alike(old) && old.minute == row.minute;
    };
    if (std::ranges::none_of(same, begins_alike)) continue;
    for (Row& old : same) {
      if (!is_alike(old) || old.minute < row.minute) continue;
      const std::uint16_t both = std::min(old.count, row.count);
      old.count = static_cast<std::uint16_t>(old.count - both);
      row.count = static_cast<std::uint16_t>(row.count - both);
    }
  }
  for (auto* list : {&rows, &forgotten->rows}) {
    std::erase_if(*list, [](const Row& row) { return row.count == 0; });
  }
  std::ranges::sort(rows);
  changes.put(kForgottenRows, key, *forgotten);
  return ok();
}

}  // namespace baolian::node
