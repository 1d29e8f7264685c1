#include "node/records/reports/reported_lists.h"

#include <algorithm>
#include <set>

#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/reports/kept_logs.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

using api::json;

Result<contracts::RecordsList> question_in(const ledger::OperationLeaf& leaf) {
  TRY(const auto operation, decode<ledger::Operation>(leaf.operation));
  return contracts::content_of<contracts::RecordsList>(operation);
}

bool acts_as(const Services& services, const InstitutionId& id, ledger::InstitutionKind kind) {
  const auto found = contracts::find_institution(services.state(), id);
  return found && found->is(kind) &&
         contracts::may_act(contracts::standing_of(services.state(), id));
}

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

bool is_question_at_counter(const ledger::OperationLeaf& leaf, const InstitutionId& from,
                            const KeptQuestion& question) {
  const auto content = question_in(leaf);
  const auto receipt = decode<ledger::Receipt>(leaf.receipt);
  return content && receipt && receipt->status == ledger::ReceiptStatus::applied &&
         content->originator.institution == from &&
         content->purpose == contracts::Purpose::patrqt &&
         content->query == commitment_of(question) &&
         (question.question.question == "person" ||
          question.question.question == "after-revocation");
}

bool may_ask_for_accesses(const Services& services, const InstitutionId& id) {
  return acts_as(services, id, ledger::InstitutionKind::hospital);
}

ReportedLists::ReportedLists(const Services& services, ReportIndex& index)
    : services_(services), index_(index) {
  services.peers.serve(kReportedAccessesCall, std::bind_front(&ReportedLists::answer, this));
  serve_misreported_rows(services);
}

Served<ReportedAccessesReply> ReportedLists::answer(const InstitutionId& from,
                                                    const ReportedAccessesRequest& request,
                                                    bool is_last) {
  if (!index_.has_all_reporters() || services_.rules().replays_years) return {};
  const bool is_certified = request.height <= services_.chain.certified_height();
  if (!is_certified && !is_last) return request.height;
  ReportedAccessesReply reply;
  const auto leaves = is_certified ? services_.chain.shared_leaves(request.height) : nullptr;
  if (leaves && request.leaf < leaves->size() &&
      is_question_at_counter((*leaves)[request.leaf], from, request.question)) {
    // An old question does not show what happened after it.
    const TimeMs to = std::min(request.to, services_.chain.header(request.height)->timestamp);
    auto found = index_.find(from, request.question.question.about, request.from, to);
    if (found) reply.found = *std::move(found);
  }
  return reply;
}

std::optional<FoundRows> ReportedLists::ask_bureaus(const OperationOutcome& question, TimeMs from,
                                                    TimeMs to) {
  const auto leaves = services_.chain.shared_leaves(question.height);
  if (!leaves) return std::nullopt;
  const auto content = question_in(leaves->at(question.leaf));
  const auto kept =
      content ? or_throw(services_.store.get(kAuditQuestions, content->query)) : std::nullopt;
  if (!kept) return std::nullopt;
  const ledger::Members members = services_.members();
  for (const ledger::Institution& one : members.institutions()) {
    if (!acts_as(services_, one.id, ledger::InstitutionKind::medical_insurance)) continue;
    auto reply = services_.peers.call(kReportedAccessesCall, one.id,
                                      {{}, {}, question.height, question.leaf, *kept, from, to});
    if (reply && reply->found) return std::move(reply->found);
  }
  return std::nullopt;
}

Result<ReportedLists::List> ReportedLists::find(const std::string& person, TimeMs from, TimeMs to,
                                                const OperationOutcome* question) {
  const auto is_other = [&](const auto& one) { return one.institution != services_.self; };
  const bool has_all =
      index_.has_all_reporters() || hides_other_hospitals(services_) ||
      std::ranges::none_of(contracts::stored_access_sources(services_.state()), is_other);
  auto of_bureau =
      !has_all && question != nullptr ? ask_bureaus(*question, from, to) : std::nullopt;
  List out{{}, has_all || of_bureau.has_value()};
  TRY(out.found, of_bureau ? Result<FoundRows>(*std::move(of_bureau))
                           : index_.find(services_.self, person, from, to));
  out.misreported = find_misreported(services_, out.found.rows, from, to);
  return out;
}

void ReportedLists::add_to(json& answer, const List& list, bool with_listed) const {
  if (!services_.rules().has_access_reports) return;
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
    const bool has_others = list.has_all_reporters && !hides_other_hospitals(services_);
    if (!has_others && source.institution != services_.self) continue;
    answer["systems"].push_back(system_json(services_, source));
  }
  if (hides_other_hospitals(services_))
    std::erase_if(without_log, [&](const InstitutionId& id) { return id != services_.self; });
  answer["hospitals_without_log"] = without_log.size();
  const auto lacks = [&](const char* what) {
    answer["left_out"].push_back(
        {{"what", what}, {"institution", nullptr}, {"institution_name", nullptr}});
  };
  if (!list.has_all_reporters) lacks("reported_elsewhere");
  if (list.found.lacks_blocks) lacks("reported_in_older_blocks");
  for (const InstitutionId& id : list.misreported.silent) {
    const json gap = {{"what", "no_answer"},
                      {"institution", id.hex()},
                      {"institution_name", institution_name(services_.state(), id)}};
    json& gaps = answer["left_out"];
    if (std::find(gaps.begin(), gaps.end(), gap) == gaps.end()) gaps.push_back(gap);
  }
}

}  // namespace baolian::node
