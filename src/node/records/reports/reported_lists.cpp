#include "node/records/reports/reported_lists.h"

#include <algorithm>
#include <set>

#include "contracts/membership/membership.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/reports/kept_logs.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

v1::ShownReportedRow row_with_reader(const Services& services, const FoundRow& found) {
  const contracts::AccessReader& code = found.row.reader;
  const InstitutionId& reporter = found.place.reporter;
  v1::ShownReportedRow out{.reader = reporter,
                           .reader_name = institution_name(services.state(), reporter)};
  if (code.is_zero()) return out;
  out.code = code;
  const ledger::Members members = services.members();
  const auto institution = members.institution(reporter);
  if (institution == nullptr) return out;
  for (const ledger::Member& member : institution->members) {
    if (!as_text(member.id.view()).starts_with(as_text(code.view()))) continue;
    out.member = member.id;
    out.roles = member.roles;
    const auto name = or_throw(services.store.get(kMemberNames, member.id));
    if (name && reporter == services.self) out.member_name = *name;
  }
  return out;
}

v1::ShownReportedRow with_reported_access(const Services& services, const FoundRow& found,
                                          v1::ShownReportedRow row) {
  row.time_ms = found.time;
  row.before_ms = found.end(services.genesis.utc_offset_minutes);
  row.read_by = found.row.mode == contracts::ReadMode::human ? "person" : "program";
  row.kind = found.row.kind;
  row.count = found.row.count;
  row.pseudonym = found.row.person;
  row.system = found.place.system;
  row.report = found.place.number;
  row.height = found.place.height;
  row.leaf = found.place.leaf;
  return row;
}

/// Those on the chain, and this node's own whose first report still waits.
Result<std::vector<contracts::AccessSourceState>> known_sources(const Services& services) {
  auto out = contracts::stored_access_sources(services.state());
  TRY(const auto own, services.store.scan(kLogSystems, std::nullopt, LocalStore::kAllRows));
  for (const auto& row : own) {
    if (contracts::find_access_source(services.state(), services.self, row.value.name)) continue;
    contracts::AccessSourceState& source = out.emplace_back();
    source.institution = services.self;
    source.system = row.value.name;
    source.is_ended = row.value.is_ended;
  }
  return out;
}

}  // namespace

v1::ShownReportedRow reported_row(const Services& services, const FoundRow& found) {
  return with_reported_access(services, found, row_with_reader(services, found));
}

v1::ShownSystem shown_system(const Services& services, const contracts::AccessSourceState& source) {
  const bool has_deadline = source.due != TimeMs{};
  return {.institution = source.institution,
          .institution_name = institution_name(services.state(), source.institution),
          .system = source.system,
          .state = source.is_ended                                 ? "ended"
                   : has_deadline && source.due < services.clock() ? "overdue"
                                                                   : "reporting",
          .reports = source.last_number,
          .complete_from_ms =
              source.first_day == 0 ? TimeMs{} : api::day_start(services, source.first_day),
          .complete_until_ms = source.complete_until,
          .due_ms = has_deadline ? std::optional(source.due) : std::nullopt,
          .missing = source.missing,
          .unassigned = source.unassigned};
}

ReportedLists::ReportedLists(const Services& services, ReportIndex& index)
    : services_(services), index_(index) {
  serve_misreported_rows(services);
}

Result<ReportedLists::List> ReportedLists::find(const std::string& person, TimeMs from, TimeMs to) {
  List out;
  TRY(out.found, index_.find(person, from, to));
  out.misreported = find_misreported(services_, out.found.rows, from, to);
  return out;
}

v1::ReportedAccesses ReportedLists::shown(const List& list, bool with_listed,
                                          std::vector<v1::LeftOutRow>& left_out) const {
  v1::ReportedAccesses out{.reported_more_from_ms = list.found.more_from};
  std::map<std::pair<InstitutionId, contracts::AccessReader>, v1::ShownReportedRow> readers;
  for (const FoundRow& found : list.found.rows) {
    if (found.row.kind == contracts::AccessKind::listed && !with_listed) {
      out.reported_listed += found.row.count;
      continue;
    }
    const auto [reader, is_new] = readers.try_emplace({found.place.reporter, found.row.reader});
    if (is_new) reader->second = row_with_reader(services_, found);
    out.reported.push_back(with_reported_access(services_, found, reader->second));
    if (const char* how = list.misreported.correction_of(found))
      out.reported.back().corrected = how;
  }
  std::set<InstitutionId> without_log;
  for (const ledger::Institution& one : services_.members().institutions()) {
    if (std::ranges::count(one.kinds, ledger::InstitutionKind::hospital) > 0)
      without_log.insert(one.id);
  }
  for (auto source : or_throw(known_sources(services_))) {
    without_log.erase(source.institution);
    if (source.institution == services_.self) {
      const auto queued =
          or_throw(services_.store.scan_of(kQueuedLogParts, system_id(source.system), 1));
      if (!queued.empty())
        source.complete_until = std::min(source.complete_until, hour_of(queued.front().key));
    }
    if (hides_other_hospitals(services_) && source.institution != services_.self) continue;
    out.systems.push_back(shown_system(services_, source));
  }
  if (hides_other_hospitals(services_))
    std::erase_if(without_log, [&](const InstitutionId& id) { return id != services_.self; });
  out.hospitals_without_log = without_log.size();
  if (list.found.lacks_blocks) left_out.push_back({.what = "reported_in_older_blocks"});
  for (const InstitutionId& id : list.misreported.silent) {
    const v1::LeftOutRow gap{"no_answer", id, institution_name(services_.state(), id)};
    if (!std::ranges::contains(left_out, api::answer_json(gap), api::answer_json<v1::LeftOutRow>))
      left_out.push_back(gap);
  }
  return out;
}

}  // namespace baolian::node
