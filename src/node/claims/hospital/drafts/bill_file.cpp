#include "node/claims/hospital/drafts/bill_file.h"

#include <utility>

#include "formats/fhir/fhir_file.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/senders/senders.h"
#include "node/runtime/tasks/task_routes.h"

namespace baolian::node {
namespace {

Error ended_draft_error() {
  return refuse(ApiCode::draft_outdated,
                "this draft was replaced, reported or discarded; nothing was done");
}

Result<std::optional<Hash>> accepted_fingerprint(const ApiCall& call) {
  const auto given = call.http.query.find("accept");
  if (given == call.http.query.end()) return std::optional<Hash>();
  TRY(const Hash out, api::id_from<Hash>(given->second, "'accept'"));
  return std::optional(out);
}

}  // namespace

Result<FoundDraft> find_draft(const Services& services, const DraftId& id) {
  Bytes lowest(Hash::kSize);
  std::ranges::copy(id.view(), lowest.begin());
  TRY(auto rows, services.store.scan(kInboxMessages, Hash::from(lowest), 1));
  if (rows.empty() || draft_id_of(rows[0].key) != id ||
      rows[0].value.options.route != BillRoute::draft || rows[0].value.stays.size() != 1) {
    return fail(Errc::not_found, "no draft has this id");
  }
  FoundDraft out{rows[0].key, std::move(rows[0].value)};
  const MessageStay& own = out.message.stays.front();
  if (own.code == contracts::code_name(contracts::Code::record_erased)) {
    return refuse(Errc::rejected, contracts::Code::record_erased,
                  "the stay of this draft was erased at the person's request");
  }
  if (own.stay.is_zero() && !own.error.empty()) return fail(Errc::rejected, own.error);
  TRY(const StayInbox inbox, stay_inbox(services, own.stay));
  const InboxEntry* const entry = inbox.entry_of(out.id, own.version);
  if (entry == nullptr) return ended_draft_error();
  out.entry = *entry;
  out.state = inbox.state_of(*entry, inbox.order());
  if (out.state == InboxState::outdated) return ended_draft_error();
  return out;
}

Result<BillFile> bill_file_of(const ApiCall& call, FileUse use) {
  const Services& services = call.services;
  const ledger::Member& member = call.member.member;
  TRY(const std::uint64_t adds_item, api::query_number(call.http, "base_cost_item", 0));
  BillFile out{.request = {.file = call.http.body,
                           .options = {.sender = member.id, .adds_base_cost = adds_item == 1},
                           .member = member.id,
                           .is_program = member.kind == ledger::MemberKind::system ||
                                         call.key == PublicKey{}},
               .is_sent = use == FileUse::report};
  BillRequest& request = out.request;
  TRY(request.accept, accepted_fingerprint(call));
  if (call.http.query.contains("bill_version")) {
    TRY(request.options.bill_version, api::query_number(call.http, "bill_version", 0));
  }
  const auto named = call.http.query.find("draft_id");
  if (named == call.http.query.end()) {
    auto read = api::converted_body(call);
    if (!read && out.is_sent && read.error().code == Errc::bad_json)
      TRY(call.node.discharges.keep_unreadable(request, read.error()));
    TRY(std::optional<std::string> converted, std::move(read));
    if (!converted) return out;
    out.text = std::make_shared<const std::string>(*std::move(converted));
    request.file = *out.text;
    return out;
  }
  if (adds_item == 1 || (!request.file.empty() && request.file != "{}")) {
    return api::bad_body("a draft is used as it was sent: give no file and no 'base_cost_item'");
  }
  TRY(const DraftId id, api::id_from<DraftId>(named->second, "'draft_id'"));
  TRY(const FoundDraft draft, find_draft(services, id));
  if (use == FileUse::report && draft.message.options.is_estimate) {
    return api::bad_body("this draft serves only for a preview; send the final bill");
  }
  if (use == FileUse::check) {
    TRY(call.node.monitor.expect_blocks());
    TRY(services.access.record_question(call.member, "counter drafts", draft.entry.outline.person));
  }
  TRY(auto content, services.store.get(kInboxFiles, draft.id));
  if (!content || content->empty()) return ended_draft_error();
  out.text = std::make_shared<const std::string>(*std::move(content));
  request.file = *out.text;
  request.drafted = draft.message.arrived;
  request.options.sender = draft.message.options.sender;
  request.options.adds_base_cost = draft.message.options.adds_base_cost;
  return out;
}

Result<fhir::Discharge> only_bill(const ApiCall& call, const BillFile& file, TagScope& tags,
                                  std::uint32_t days_ahead) {
  TRY(fhir::DischargeFile read,
      call.node.discharges.check(file.request, tags, days_ahead, file.is_sent));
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

std::vector<v1::UnreadStay> unread_stays(const std::vector<fhir::SkippedStay>& skipped) {
  std::vector<v1::UnreadStay> out;
  out.reserve(skipped.size());
  for (const fhir::SkippedStay& one : skipped) {
    out.push_back(
        {one.encounter_number, std::string(errc_name(one.error.code)), one.error.context});
  }
  return out;
}

Result<v1::ShownTask> task_for_sender(const ApiCall& call, const StaffTask& task) {
  TRY(log_task_look(call.services, call.member, task));
  return shown_task(call.services.tasks, task);
}

Error stop_request(const ApiCall& call, const StaffTask& task, Error stop) {
  const auto shown = task_for_sender(call, task);
  if (!shown) return shown.error();
  call.task = std::make_shared<const nlohmann::json>(api::answer_json(*shown));
  const auto accept = accepted_fingerprint(call);
  if (!accept || !*accept) return stop;
  // The fingerprint may have answered the question before this one.
  const auto answers = call.services.tasks.answers(task.subject);
  if (answers && !answers->empty() && answers->back().fingerprint == **accept) return stop;
  return fail(Errc::request_conflict,
              "the facts are not those that were accepted, so nothing was done");
}

Result<void> check_message_is_taken(const ApiCall& call, const DischargeReport& report) {
  if (!report.task) return ok();
  return stop_request(call, *report.task,
                      refuse(ApiCode::confirmation_needed,
                             "this NDJSON export has no end mark, so it may be cut off. End the "
                             "whole export with one line " +
                                 std::string(fhir::kEndMark)));
}

}  // namespace baolian::node
