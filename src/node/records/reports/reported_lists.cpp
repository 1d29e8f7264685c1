#include "node/records/reports/reported_lists.h"

#include <algorithm>
#include <set>

#include "contracts/membership/membership.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/reports/kept_logs.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using api::json;

json reader_json(const Services& services, const FoundRow& found) {
  const contracts::AccessReader& code = found.row.reader;
  const InstitutionId& reporter = found.place.reporter;
  json out = {{"reader", reporter.hex()},
              {"reader_name", institution_name(services.state(), reporter)},
              {"code", code.is_zero() ? json() : json(code.hex())},
              {"member", nullptr},
              {"roles", json::array()}};
  const ledger::Members members = services.members();
  const auto institution = members.institution(reporter);
  if (institution == nullptr || code.is_zero()) return out;
  for (const ledger::Member& member : institution->members) {
    if (!as_text(member.id.view()).starts_with(as_text(code.view()))) continue;
    out["member"] = member.id.hex();
    out["roles"] = api::enum_list(member.roles);
    const auto name = or_throw(services.store.get(kMemberNames, member.id));
    if (name && reporter == services.self) out["member_name"] = *name;
  }
  return out;
}

json with_reported_access(const Services& services, const FoundRow& found, json row) {
  row["time_ms"] = found.time.value;
  row["before_ms"] = found.end(services.genesis.utc_offset_minutes).value;
  row["read_by"] = found.row.mode == contracts::ReadMode::human ? "person" : "program";
  row["kind"] = enum_name(found.row.kind);
  row["count"] = found.row.count;
  row["pseudonym"] = found.row.person.hex();
  row["system"] = found.place.system;
  row["report"] = found.place.number;
  row["height"] = found.place.height.value;
  row["leaf"] = found.place.leaf;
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

json reported_row_json(const Services& services, const FoundRow& found) {
  return with_reported_access(services, found, reader_json(services, found));
}

json system_json(const Services& services, const contracts::AccessSourceState& source) {
  const bool has_deadline = source.due != TimeMs{};
  return {{"institution", source.institution.hex()},
          {"institution_name", institution_name(services.state(), source.institution)},
          {"system", source.system},
          {"state", source.is_ended                                 ? "ended"
                    : has_deadline && source.due < services.clock() ? "overdue"
                                                                    : "reporting"},
          {"reports", source.last_number},
          {"complete_from_ms",
           source.first_day == 0 ? 0 : api::day_start(services, source.first_day).value},
          {"complete_until_ms", source.complete_until.value},
          {"due_ms", has_deadline ? json(source.due.value) : json()},
          {"missing", source.missing},
          {"unassigned", source.unassigned}};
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

void ReportedLists::add_to(json& answer, const List& list, bool with_listed) const {
  json rows = json::array();
  std::uint64_t listed = 0;
  std::map<std::pair<InstitutionId, contracts::AccessReader>, json> readers;
  for (const FoundRow& found : list.found.rows) {
    if (found.row.kind == contracts::AccessKind::listed && !with_listed) {
      listed += found.row.count;
      continue;
    }
    json& reader = readers[{found.place.reporter, found.row.reader}];
    if (reader.is_null()) reader = reader_json(services_, found);
    rows.push_back(with_reported_access(services_, found, reader));
    if (const char* how = list.misreported.correction_of(found)) rows.back()["corrected"] = how;
  }
  answer["reported"] = std::move(rows);
  answer["reported_listed"] = listed;
  if (list.found.more_from) answer["reported_more_from_ms"] = list.found.more_from->value;
  answer["systems"] = json::array();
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
    answer["systems"].push_back(system_json(services_, source));
  }
  if (hides_other_hospitals(services_))
    std::erase_if(without_log, [&](const InstitutionId& id) { return id != services_.self; });
  answer["hospitals_without_log"] = without_log.size();
  if (list.found.lacks_blocks) {
    answer["left_out"].push_back({{"what", "reported_in_older_blocks"},
                                  {"institution", nullptr},
                                  {"institution_name", nullptr}});
  }
  for (const InstitutionId& id : list.misreported.silent) {
    const json gap = {{"what", "no_answer"},
                      {"institution", id.hex()},
                      {"institution_name", institution_name(services_.state(), id)}};
    json& gaps = answer["left_out"];
    if (!std::ranges::contains(gaps, gap)) gaps.push_back(gap);
  }
}

}  // namespace baolian::node
