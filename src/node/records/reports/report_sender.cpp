#include "node/records/reports/report_sender.h"

#include <spdlog/spdlog.h>

#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "crypto/commitment.h"
#include "crypto/random.h"
#include "formats/access_log/log_time.h"
#include "node/persons/pseudonyms/access_pseudonyms.h"
#include "node/records/reports/forgotten_rows.h"
#include "node/runtime/scheduling/backoff.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

/// Between two passes. Held lines become due by time alone.
constexpr std::uint64_t kReportPassMinMs = 100;
constexpr std::uint64_t kReportPassMaxMs = 1'000;
constexpr std::size_t kReportsOfTransaction = 8;
/// A round ends with an hour, so that no row is split, unless the hour is very full.
constexpr std::size_t kRoundAccessesMin = 10'000;
constexpr std::size_t kRoundAccessesMax = 60'000;
static_assert(kRoundAccessesMax + kAccessesOfPart <= UINT16_MAX, "the count of a row");
static_assert(access_log::kDaysBack == contracts::kReportDaysMax);

}  // namespace

/// Parts of one day that become reports together.
struct ReportSender::Round {
  std::uint32_t day = 0;
  std::vector<LogPartKey> parts;
  std::vector<access_log::Row> accesses;
  Bytes line_hashes;
};

Commitment commit_lines(const Salt& salt, BytesView line_hashes) {
  return crypto::commit(crypto::domain::kSalted, salt, line_hashes);
}

contracts::AccessSourceState ReportSender::on_chain(const std::string& system) const {
  return contracts::find_access_source(services_.state(), services_.self, system)
      .value_or(contracts::AccessSourceState{});
}

Result<ReportSender::Round> ReportSender::read_round(std::span<const LogPartKey> queue) const {
  Round out;
  for (const LogPartKey& key : queue) {
    const std::uint32_t day =
        contracts::civil_day(hour_of(key), services_.genesis.utc_offset_minutes);
    if (!out.parts.empty()) {
      const bool is_same_hour = hour_of(key) == hour_of(out.parts.back());
      const std::size_t enough = is_same_hour ? kRoundAccessesMax : kRoundAccessesMin;
      if (day != out.day || out.accesses.size() >= enough) break;
    }
    TRY(const auto part, services_.store.get(kLogParts, key));
    if (!part) {
      TRY(logs_.check_queued(key));
      return fail(Errc::store_corrupt,
                  "queued lines are missing in the local store; run `baolian audit verify-node`");
    }
    out.day = day;
    out.parts.push_back(key);
    for (const std::string& line : part->lines)
      append(out.line_hashes, crypto::digest(as_bytes(line)).view());
    for (const KeptAccess& one : part->accesses) {
      out.accesses.push_back({one.time, one.person, std::string(as_text(one.reader.view())),
                              one.is_program, one.kind});
    }
  }
  return out;
}

Result<std::vector<contracts::ReportedAccess>> ReportSender::rows_of(const Round& round) const {
  constexpr std::size_t kPersonsOfQuestion = 1000;
  const std::int16_t zone = services_.genesis.utc_offset_minutes;
  std::set<std::string> distinct;
  for (const access_log::Row& one : round.accesses) distinct.insert(one.person);
  const std::vector<std::string> persons(distinct.begin(), distinct.end());
  std::map<std::string_view, std::string> pseudonyms;
  for (std::size_t at = 0; at < persons.size(); at += kPersonsOfQuestion) {
    if (services_.reconciler.stopping()) return fail(Errc::busy, "the node stops");
    const auto some =
        std::span(persons).subspan(at, std::min(kPersonsOfQuestion, persons.size() - at));
    TRY(const auto found, access_pseudonyms(services_, some, round.day));
    for (std::size_t i = 0; i < some.size(); ++i) {
      pseudonyms[some[i]] = as_text(found.at(i).view().first(contracts::AccessPseudonym::kSize));
    }
  }
  std::vector<access_log::Row> accesses = round.accesses;
  for (access_log::Row& one : accesses) one.person = pseudonyms.at(one.person);
  std::vector<contracts::ReportedAccess> out;
  for (const access_log::Row& row : join_rows(std::move(accesses), zone)) {
    const TimeMs midnight = access_log::start_of(access_log::kDayMs, row.first, zone);
    out.push_back(
        {contracts::AccessPseudonym::from(as_bytes(row.person)),
         contracts::AccessReader::from(as_bytes(row.reader)),
         static_cast<std::uint16_t>((row.first.value - midnight.value) / access_log::kMinuteMs),
         static_cast<std::uint16_t>(row.count), row.kind,
         row.is_program ? contracts::ReadMode::automatic : contracts::ReadMode::human});
  }
  std::ranges::sort(out);
  return out;
}

Result<void> ReportSender::send_open(const std::string& system) {
  while (!services_.reconciler.stopping()) {
    TRY(auto open, services_.store.scan_of(kOpenReports, system_id(system), kReportsOfTransaction));
    if (open.empty()) return ok();
    const contracts::AccessSourceState source = on_chain(system);
    const std::uint32_t today =
        contracts::civil_day(services_.chain.header(services_.chain.height())->timestamp,
                             services_.genesis.utc_offset_minutes);
    const TimeMs now = services_.clock();
    Changes sent;
    std::vector<ledger::Operation> operations;
    for (auto& [key, report] : open) {
      if (report.number <= source.last_number) {
        sent.erase(kOpenReports, key);
        continue;
      }
      if (!report.rows.empty() && report.day + contracts::kReportDaysMax < today) {
        spdlog::warn("access log of {}: rows became too old for the chain and count as missing",
                     system);
        logs_.give_up_rows(report);
      }
      // The clock may have been set back since.
      report.complete_until = std::max(source.complete_until, std::min(report.complete_until, now));
      operations.push_back(contracts::make_operation(report, crypto::random_id<RequestId>()));
    }
    if (sent.size() > 0) services_.store.commit_later(std::move(sent));
    if (operations.empty()) continue;
    TRY(const auto outcomes,
        services_.submitter.submit_and_wait(services_.agent_key(), std::move(operations)));
    // A refusal does no harm if the transaction of an earlier run brought the same report.
    if (on_chain(system).last_number == source.last_number)
      return receipt_error(outcomes.front().receipt);
  }
  return fail(Errc::busy, "the node stops");
}

Result<void> ReportSender::send_all(const std::string& system) {
  TRY(send_open(system));
  const auto [view, keys] = logs_.queue_of(system);
  if (keys.empty() && view.standing == view.reported) return ok();
  if (on_chain(system).last_number > view.reports) {
    TRY(keep_forgotten_rows(services_, system, view.reports));
  }
  std::span<const LogPartKey> queue = keys;
  do {
    TRY(const Round round, read_round(queue));
    TRY(auto rows, rows_of(round));
    Changes deducted;
    TRY(deduct_forgotten_rows(services_, system, round.day, rows, deducted));
    queue = queue.subspan(round.parts.size());
    const Salt salt = crypto::new_salt();
    const contracts::AccessSourceState source = on_chain(system);
    const LogStanding& standing = view.standing;
    contracts::RecordsReport report{{},
                                    system,
                                    source.last_number,
                                    round.day,
                                    {},
                                    source.complete_until,
                                    standing.missing,
                                    standing.unassigned,
                                    commit_lines(salt, round.line_hashes)};
    std::vector<contracts::RecordsReport> reports;
    for (std::span rest(rows); !rest.empty() || reports.empty();
         rest = rest.subspan(report.rows.size())) {
      const auto some = rest.first(std::min<std::size_t>(rest.size(), contracts::kReportRowsMax));
      ++report.number;
      report.rows.assign(some.begin(), some.end());
      reports.push_back(report);
    }
    // The log is complete only as far as all its rows are on the chain.
    reports.back().complete_until =
        queue.empty() ? standing.complete_until : hour_of(queue.front());
    reports.back().is_ended = queue.empty() && standing.is_ended;
    TRY(logs_.replace_by_reports(round.parts, salt, reports, std::move(deducted)));
    TRY(send_open(system));
  } while (!queue.empty());
  return ok();
}

Next ReportSender::send_due() {
  for (const SystemView& system : logs_.systems()) {
    Attempts before;
    {
      const MutexLock lock(mutex_);
      before = attempts_[system.name];
    }
    const bool is_urgent =
        system.fills_report ||
        (system.has_late_lines && steady_ms() >= before.last_ms + access_log::kMinuteMs);
    const bool is_due = before.wanted > before.served || steady_ms() >= before.next_ms ||
                        (is_urgent && before.failures == 0);
    if (!is_due) continue;
    const Result<void> sent = send_all(system.name);
    const MutexLock lock(mutex_);
    Attempts& attempts = attempts_[system.name];
    attempts.served = before.wanted;
    attempts.last_ms = steady_ms();
    attempts.failures = sent ? 0 : attempts.failures + 1;
    attempts.problem = sent ? std::nullopt : std::optional(sent.error());
    attempts.next_ms = steady_ms() + (sent ? services_.config.access_report_every_ms
                                           : Backoff{.max_ms = 60'000}.pause_ms(attempts.failures));
    served_.notify();
  }
  const std::uint64_t now_ms = steady_ms();
  std::uint64_t pause_ms = kReportPassMaxMs;
  std::string reason;
  const MutexLock lock(mutex_);
  for (const auto& [system, attempts] : attempts_) {
    pause_ms = std::min(pause_ms, std::max(attempts.next_ms, now_ms + kReportPassMinMs) - now_ms);
    if (attempts.problem) reason = system + ": " + attempts.problem->context;
  }
  if (reason.empty()) return Next::within(pause_ms);
  return Next::retry(std::move(reason), services_.clock() + pause_ms);
}

Result<void> ReportSender::send_now(const std::string& system) {
  std::uint64_t wanted = 0;
  {
    const MutexLock lock(mutex_);
    wanted = ++attempts_[system].wanted;
  }
  wake_();
  Attempts attempts;
  const auto is_served = [&] {
    const MutexLock lock(mutex_);
    attempts = attempts_[system];
    return attempts.served >= wanted;
  };
  served_.wait_until(is_served, std::chrono::steady_clock::now() + std::chrono::minutes(1));
  if (attempts.served >= wanted && !attempts.problem) return ok();
  return fail(Errc::busy, "the lines are stored, and the node reports them as soon as it can" +
                              (attempts.problem ? ": " + attempts.problem->context : ""));
}

std::optional<Error> ReportSender::problem(const std::string& system) const {
  const MutexLock lock(mutex_);
  const auto found = attempts_.find(system);
  return found == attempts_.end() ? std::nullopt : found->second.problem;
}

}  // namespace baolian::node
