#include "node/claims/hospital/drafts/draft_bills.h"

#include <algorithm>
#include <string>

#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "formats/fhir/person_number.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/drafts/bill_file.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node {
namespace {

/// Whether a report of the file would send another bill, as it ignores a pre-settlement.
Result<bool> is_estimate(const ApiCall& call, BillFile file) {
  TagScope tags(call.services);
  TRY(const fhir::Discharge read, only_bill(call, file, tags, kDraftDaysAhead));
  TagScope final_tags(call.services);
  file.is_sent = false;
  const Result<fhir::Discharge> as_report = only_bill(call, file, final_tags);
  return !as_report || hashes_of(as_report->payload).bill != hashes_of(read.payload).bill;
}

/// Other parts of the ID number would let a search undo the mask.
bool draft_has_text(const std::string& number, const InboxEntry& draft, const std::string& text) {
  const std::string& person = draft.outline.person;
  return normalized(draft.patient_name).find(text) != std::string::npos ||
         normalized(number).find(text) != std::string::npos ||
         person == vault::normalize_person_id(text) || (text.size() == 4 && person.ends_with(text));
}

v1::ListedDraft listed_draft(const StayInbox& inbox, const InboxEntry& draft, bool conflicts) {
  return {.id = draft_id_of(draft.message),
          .patient_name = draft.patient_name,
          .person = masked_recipient(draft.outline.person),
          .number = inbox.number,
          .admitted = contracts::civil_date_text(draft.outline.admitted_day),
          .discharged = contracts::civil_date_text(draft.outline.discharged_day),
          .total_fen = draft.total(),
          .arrived_ms = draft.arrived,
          .preview_only = draft.kind == EntryKind::estimate,
          .reversed = draft.says.is_cancellation(),
          .replaces = draft.replaces_draft,
          .conflicts = conflicts && draft.takes_part()};
}

Result<v1::SendDraft::Out> send_draft(const ApiCall& call, const v1::SendDraft::In&) {
  const Services& services = call.services;
  TRY(BillFile file, bill_file_of(call, FileUse::report));
  MessageOptions& options = file.request.options;
  options.route = BillRoute::draft;
  TRY(options.is_estimate, is_estimate(call, file));
  file.request.network = call.node.monitor.expect_blocks();
  TRY(const DischargeReport report, call.node.discharges.receive(file.request));
  TRY(check_message_is_taken(call, report));
  if (std::ranges::contains(report.outcomes, kNotCovered, &DischargeOutcome::outcome))
    return refuse_not_covered(VisitCover::none);
  const auto draft = find_draft(services, draft_id_of(report.message));
  if (!draft && is_refusal(draft.error(), ApiCode::draft_outdated)) {
    return refuse(ApiCode::draft_outdated,
                  "this file was replaced by a newer bill, or discarded. If it is the right one, "
                  "send it with --bill-version (bill_version; 0 if the stay has no report)");
  }
  if (!draft) return draft.error();
  const EncounterId stay = draft->message.stays.front().stay;
  TRY(const StayInbox inbox, stay_inbox(services, stay));
  const auto reported = contracts::find_encounter(services.state(), stay);
  const char* const ended = reported ? "reported" : "cancelled";
  return v1::SendDraft::Out{.id = draft_id_of(report.message),
                            .number = inbox.number,
                            .state = draft->state == InboxState::draft ? "waiting" : ended,
                            .preview_only = options.is_estimate,
                            .replaces = draft->entry.replaces_draft,
                            .conflicts = !options.is_estimate && !inbox.order().is_known,
                            .bill_version = reported ? reported->payload.version : 0};
}

Result<v1::FindDrafts::Out> find_drafts(const ApiCall& call, const v1::FindDrafts::In& in) {
  const Services& services = call.services;
  v1::FindDrafts::Out out{.currency = services.genesis.currency};
  const std::string text = normalized(in.text);
  std::vector<std::pair<v1::ListedDraft, std::string>> found;
  bool has_any = false;
  TRY(const auto stays, services.store.keys(kOpenInboxes, std::nullopt, LocalStore::kAllRows));
  for (const EncounterId& stay : stays) {
    TRY(const StayInbox inbox, stay_inbox(services, stay));
    const VersionOrder order = inbox.order();
    for (const InboxEntry& one : inbox.entries) {
      if (inbox.state_of(one, order) != InboxState::draft) continue;
      has_any = true;
      if (draft_has_text(inbox.number, one, text))
        found.emplace_back(listed_draft(inbox, one, !order.is_known), one.outline.person);
    }
  }
  // A search for a person is a question about that person, also if it finds nothing.
  const std::string number = vault::normalize_person_id(in.text);
  const bool names_person = fhir::has_resident_form(number);
  if (!has_any && !names_person) return out;
  TRY(call.node.monitor.expect_blocks());
  TRY(services.access.record_question(call.member, "counter drafts", names_person ? number : ""));
  std::ranges::sort(found, std::greater(), [](const auto& one) { return one.first.arrived_ms; });
  out.found = found.size();
  found.resize(std::min(out.found, in.limit));
  std::set<std::string> persons;
  for (auto& [draft, person] : found) {
    persons.insert(person);
    out.drafts.push_back(std::move(draft));
  }
  if (!names_person) TRY(api::log_looks(services, call.member, "counter drafts", persons));
  return out;
}

Result<v1::DiscardDraft::Out> discard_found_draft(const ApiCall& call,
                                                  const v1::DiscardDraft::In& in) {
  TRY(const FoundDraft draft, find_draft(call.services, in.draft));
  const MessageStay& own = draft.message.stays.front();
  // The sender must not believe that it has taken the bill back.
  if (draft.state == InboxState::reported &&
      contracts::find_encounter(call.services.state(), own.stay)) {
    return refuse(ApiCode::draft_outdated, "this draft is reported already; open its stay");
  }
  TRY(api::log_action(call.services, call.member, "counter discard", own.number, ""));
  TRY(call.node.discharges.discard_draft(draft.id, own.stay));
  return v1::DiscardDraft::Out{in.draft};
}

}  // namespace

std::vector<ApiRoute> draft_routes() {
  return {v1::route<v1::SendDraft>(send_draft), v1::route<v1::FindDrafts>(find_drafts),
          v1::route<v1::DiscardDraft>(discard_found_draft)};
}

}  // namespace baolian::node
