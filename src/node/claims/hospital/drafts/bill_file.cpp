#include "node/claims/hospital/drafts/bill_file.h"

#include <spdlog/spdlog.h>

#include <utility>

#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/drafts/draft_state.h"
#include "node/claims/hospital/duplicates/bill_order.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/tables/correction_tables.h"

namespace baolian::node {
namespace {

BillSender bill_sender_of(const ledger::Member& member) {
  return {member.id, member.kind != ledger::MemberKind::system};
}

}  // namespace

Result<BillFile> bill_file_of(const ApiCall& call, FileUse use) {
  const Services& services = call.services;
  TRY(const std::uint64_t adds_item, api::query_number(call.http, "base_cost_item", 0));
  BillFile out{.body = call.http.body, .sender = bill_sender_of(call.member.member)};
  out.is_sent = use == FileUse::report;
  if (adds_item == 1) out.base_cost_item = fhir::BaseCostItem::add;
  const auto named = call.http.query.find("draft_id");
  if (named == call.http.query.end()) return out;
  if (adds_item == 1 || (!out.body.empty() && out.body != "{}")) {
    return api::bad_body("a draft is used as it was sent: give no file and no 'base_cost_item'");
  }
  TRY(const DraftId id, api::id_from<DraftId>(named->second, "'draft_id'"));
  TRY(const DraftRow row, find_draft(services, id));
  const KeptDraft& draft = row.value;
  TRY(const DraftState state, state_of_draft(services, call.node.discharges.reported(), draft));
  if (state == DraftState::outdated || state == DraftState::erased) return ended_draft_error(state);
  if (use == FileUse::report && !draft.is_final) {
    return api::bad_body("this draft serves only for a preview; send the final bill");
  }
  if (use == FileUse::check) {
    TRY(call.node.monitor.expect_blocks());
    TRY(services.access.record_question(call.member, "counter drafts", draft.person));
  }
  TRY(auto content, services.store.get(kDraftFiles, id));
  if (!content) return ended_draft_error(DraftState::outdated);
  out.draft = *std::move(content);
  TRY(const auto senders,
      services.store.scan_of(kBillSenders, draft_senders_key(services, id.hex()), 1));
  out.sender = {senders.empty() ? MemberId{} : senders.front().key.second};
  // A repeated request must not undo a bill that came since. The gate judges a waiting draft.
  out.sender.drafted_at = draft.arrived;
  out.draft_arrived = state == DraftState::waiting ? services.clock() : draft.arrived;
  if (draft.adds_base_cost) out.base_cost_item = fhir::BaseCostItem::add;
  return out;
}

Result<fhir::Discharge> only_bill(const ApiCall& call, const BillFile& file, TagScope& tags,
                                  std::uint32_t days_ahead) {
  TRY(fhir::DischargeFile read,
      call.node.discharges.check(file.content(), file.base_cost_item, tags, days_ahead,
                                 file.is_sent ? &file.sender : nullptr));
  for (const fhir::SkippedStay& one : read.skipped) {
    if (one.is_lost_end) return one.error;
  }
  if (read.discharges.size() + read.skipped.size() > 1) {
    return api::bad_body("the counter settles one stay at a time, and this file has " +
                         std::to_string(read.discharges.size() + read.skipped.size()));
  }
  if (read.discharges.empty()) return read.skipped.front().error;
  return std::move(read.discharges.front());
}

void note_refused_request(const DischargeReporter& reporter, const ApiRoute& route,
                          const net::HttpRequest& request, const contracts::MemberState& member,
                          unsigned status) {
  const bool sends_bills =
      route.method == "POST" && (route.path == "/v1/discharges" ||
                                 route.path == "/v1/counter/settle" || route.path == "/v1/drafts");
  // The gate has compared these files, and knows which of them are only old.
  const bool is_judged = status == errc_entry(Errc::rejected).http_status;
  const bool has_file =
      !request.body.empty() && (request.body != "{}" || !request.query.contains("draft_id"));
  if (!sends_bills || is_judged || !has_file || !route.roles.require(member)) return;
  const auto option = request.query.find("base_cost_item");
  const bool adds_item = option != request.query.end() && option->second != "0";
  const auto noted = reporter.note_refused(
      request.body, adds_item ? fhir::BaseCostItem::add : fhir::BaseCostItem::leave_out,
      bill_sender_of(member.member));
  if (!noted)
    spdlog::error("the stays of a refused file are not listed: {}", noted.error().context);
}

}  // namespace baolian::node
