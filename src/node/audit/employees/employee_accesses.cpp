// The accesses of one employee, selected from the complete lists of the employer.
#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "formats/access_log/log_time.h"
#include "node/audit/access_rows.h"
#include "node/audit/audit_routes.h"
#include "node/audit/employees/employees.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/reports/export_check.h"
#include "node/records/reports/kept_logs.h"
#include "node/records/reports/reported_lists.h"

namespace baolian::node {
namespace {

class EmployeeSearch {
 public:
  EmployeeSearch(const Services& services, const KeptLogs& kept, const audit::Window& window,
                 v1::EmployeeAccesses::Out& out)
      : services_(services),
        kept_(kept),
        window_(window),
        who_(out.page.employee),
        logs_{audit::log_of(ledger::LogKind::reads_by_institution, who_.institution),
              audit::log_of(ledger::LogKind::denials_by_institution, who_.institution)},
        out_(out) {}

  /// Reads the lists day by day from the block time `after`. A report can follow its accesses by
  /// a month, so the search goes on behind the period.
  void run(TimeMs after) {
    using access_log::kDayMs;
    const Stopwatch watch;
    for (const auto& log : logs_) out_.lists.push_back(audit::list_answer(services_.chain, log));
    const TimeMs last =
        window_.to + std::min<std::uint64_t>(UINT64_MAX - window_.to.value,
                                             (contracts::kReportDaysMax + 2) * kDayMs);
    const TimeMs first{window_.from.value - std::min<std::uint64_t>(window_.from.value, kDayMs)};
    for (TimeMs at = next_entry(std::max(first, after), last); at < last;) {
      const TimeMs end = add_accesses(at, std::min(last, at + kDayMs));
      add_reports(at, end);
      at = next_entry(end, last);
      const bool is_full = out_.accesses.size() + out_.reported.size() >= audit::kEmployeePageRows;
      if (at < last && (is_full || watch.ms() >= audit::kEmployeePageMs)) {
        out_.page.next = at.value;
        break;
      }
    }
    mark_corrected();
  }

 private:
  /// Whether a reported code stands for the employee in a minute.
  using Readers = std::map<std::pair<contracts::AccessReader, std::uint64_t>, bool>;

  TimeMs next_entry(TimeMs from, TimeMs last) const {
    for (const ledger::LogId& log : logs_) {
      if (from >= last) break;
      const auto next = services_.chain.log_entries(log, from, last, 0, 1);
      if (!next.empty()) last = next.front().entry.time;
    }
    return last;
  }

  template <typename Row>
  void add_named(std::vector<Row>& rows, Row row) const {
    if (who_.member_name) row.member_name = who_.member_name;
    rows.push_back(std::move(row));
  }

  /// Returns how far it came.
  TimeMs add_accesses(TimeMs begin, TimeMs end) {
    constexpr std::size_t kEntriesMax = 500'000;
    const TimeMs from = std::max(begin, window_.from);
    const TimeMs to = std::min(end, window_.to);
    if (!who_.member || from >= to) return end;
    AccessList list{.rows = {}, .more_from = from};
    // One moment can have more entries than a page.
    for (std::size_t limit = audit::kEmployeePageRows; list.more_from == from; limit *= 2)
      list = accesses_of(services_.chain, logs_, from, to, limit);
    // A request comes again with each day that has one of its steps. It counts on the first such
    // day of the period, which may be on another page.
    std::optional<AccessList> earlier;
    const auto was_listed = [&](const AccessRow& row) {
      if (row.time >= window_.from) return row.time < from;
      if (!earlier) earlier = accesses_of(services_.chain, logs_, window_.from, from, kEntriesMax);
      return std::ranges::count(earlier->rows, row.grant, &AccessRow::grant) > 0;
    };
    for (const AccessRow& row : list.rows) {
      if (was_listed(row)) continue;
      if (row.originator.institution != who_.institution) continue;
      if ((row.asked_by.is_zero() ? row.originator.member : row.asked_by) == *who_.member) {
        add_named(out_.accesses, access_answer(services_.state(), row));
      } else if (row.originator.member == *who_.member) {
        // The question is about the program, but the row shows the person for whom it read.
        out_.accesses.push_back(access_answer(services_.state(), row));
      } else if (row.for_unnamed || row.originator.member.is_zero()) {
        ++out_.page.unattributed;
      }
    }
    return list.more_from.value_or(end);
  }

  bool is_own_code(const contracts::AccessReader& code) const {
    return !code.is_zero() && code.hex().starts_with(who_.code);
  }

  /// A report has the code that a login had then. A later list of staff can name another holder.
  const Readers& readers_of(const std::string& system, TimeMs hour) {
    const auto [place, is_new] = readers_.try_emplace({system, hour});
    Readers& out = place->second;
    if (!is_new || who_.institution != services_.self) return out;
    const auto read =
        each_log_part(services_.store, kLogParts, system, hour, hour + 1, [&](const LogPart& part) {
          for (const KeptAccess& one : part.accesses) {
            if (!logins_.contains(one.login)) logins_[one.login] = kept_.reader_of(one.login);
            const bool is_own = is_own_code(logins_[one.login].at(one.time).code);
            if (is_own || is_own_code(one.reader))
              out[{one.reader, one.time.value / access_log::kMinuteMs}] |= is_own;
          }
          return true;
        });
    if (!read) throw UnreadableRow(read.error());
    return out;
  }

  void add_reported(const FoundRow& found) {
    const std::int16_t zone = services_.genesis.utc_offset_minutes;
    if (found.time >= window_.to || found.end(zone) <= window_.from) return;
    const contracts::ReportedAccess& row = found.row;
    if (row.reader.is_zero() && row.mode == contracts::ReadMode::human) ++out_.page.unattributed;
    const TimeMs hour = access_log::start_of(access_log::kHourMs, found.time, zone);
    const Readers& readers = readers_of(found.place.system, hour);
    const auto known = readers.find({row.reader, found.time.value / access_log::kMinuteMs});
    if (known == readers.end() ? !is_own_code(row.reader) : !known->second) return;
    v1::ShownReportedRow one = reported_row(services_, found);
    if (one.member != who_.member) {
      one.member = who_.member;
      one.roles.clear();
      one.member_name.reset();
    }
    add_named(out_.reported, std::move(one));
    reported_.push_back(found);
  }

  void mark_corrected() {
    const MisreportedRows wrong = find_misreported(services_, reported_, window_.from, window_.to);
    for (std::size_t i = 0; i < reported_.size(); ++i) {
      if (const char* how = wrong.correction_of(reported_[i])) out_.reported[i].corrected = how;
    }
    for (const InstitutionId& id : wrong.silent)
      out_.page.left_out.push_back(audit::left_out_row(services_, "no_answer", id));
  }

  void add_reports(TimeMs from, TimeMs to) {
    if (out_.systems.empty()) return;
    const auto take = [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
      const auto report = contracts::content_of<contracts::RecordsReport>(operation);
      if (!report) return false;
      const ReportPlace place{who_.institution, report->system, report->number, entry.height,
                              entry.operation};
      for (const contracts::ReportedAccess& row : report->rows) {
        const TimeMs day = api::day_start(services_, report->day);
        add_reported({day + row.minute * access_log::kMinuteMs, row, place});
      }
      return false;
    };
    find_entry(services_.chain, logs_.front(), contracts::RecordsReport::kKind, take, from, to);
  }

  const Services& services_;
  const KeptLogs& kept_;
  const audit::Window window_;
  const v1::Employee& who_;
  const std::vector<ledger::LogId> logs_;
  v1::EmployeeAccesses::Out& out_;
  std::vector<FoundRow> reported_;  ///< as in `out_`
  std::map<std::pair<std::string, TimeMs>, Readers> readers_;
  std::map<std::string, KeptReader> logins_;
};

Result<v1::EmployeeAccesses::Out> list_employee_accesses(const KeptLogs& kept, const ApiCall& call,
                                                         const v1::EmployeeInput& in) {
  const Services& services = call.services;
  const audit::Window window = audit::window_of(in);
  TRY(const v1::Employee who, audit::find_employee(services, in.employee, in.institution));
  v1::EmployeeAccesses::Out out;
  TRY(out.page, audit::begin_page(call, "audit employee", who, window));
  for (const auto& source : contracts::stored_access_sources(services.state())) {
    if (source.institution == who.institution)
      out.systems.push_back(shown_system(services, source));
  }
  EmployeeSearch(services, kept, window, out).run(TimeMs{in.after});
  auto& left_out = out.page.left_out;
  audit::add_unrecorded_denials(services.chain, window, left_out);
  const auto employer = contracts::find_institution(services.state(), who.institution);
  if (!out.systems.empty() || (employer && employer->is(ledger::InstitutionKind::hospital)))
    left_out.push_back(audit::left_out_row("unlinked_logins"));
  if (!who.member) {
    left_out.push_back(audit::left_out_row("no_member"));
  } else if (who.institution != services.self) {
    left_out.push_back(audit::left_out_row(services, "staff_log_elsewhere", who.institution));
  } else {
    audit::add_unlogged_questions(services.chain, window, left_out);
    const TimeMs end = std::min(window.to, TimeMs{out.page.next.value_or(UINT64_MAX)});
    TRY(const StaffLog::Page page,
        services.staff_log.read(0, std::max(window.from, TimeMs{in.after}), end, SIZE_MAX,
                                [&](const StaffEntry& one) { return one.member == who.member; }));
    TRY(out.entries, audit::show_staff_entries(services, call.member, page));
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> employee_access_routes(const KeptLogs& logs) {
  return {
      v1::route<v1::EmployeeAccesses>(std::bind_front(list_employee_accesses, std::cref(logs)))};
}

}  // namespace baolian::node
