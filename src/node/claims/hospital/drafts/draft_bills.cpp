#include "node/claims/hospital/drafts/draft_bills.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "formats/fhir/person_number.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/drafts/bill_file.h"
#include "node/claims/hospital/drafts/draft_conflicts.h"
#include "node/claims/hospital/duplicates/bill_conflicts.h"
#include "node/claims/hospital/duplicates/bill_order.h"
#include "node/claims/hospital/duplicates/unreported_files.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/tables/correction_tables.h"

namespace baolian::node {
namespace {

/// The list reads all of them.
constexpr std::size_t kDraftsMax = 5'000;
constexpr std::uint64_t kDraftsCleanedEveryMs = 600'000;
/// A clerk who got no answer settles the same draft again.
constexpr std::uint64_t kReportedDraftStaysMs = 3'600'000;

Result<KeptDraft> read_sent_draft(const ApiCall& call, const ReportedStays& reported,
                                  BillFile file) {
  const Services& services = call.services;
  TagScope tags(services);
  file.is_sent = true;
  TRY(const fhir::Discharge read, only_bill(call, file, tags, kDraftDaysAhead));
  TRY(note_cancellation(services, read, file.sender));
  KeptDraft out = as_draft(services, read);
  out.adds_base_cost = file.base_cost_item == fhir::BaseCostItem::add;
  // A report ignores a pre-settlement, and would send an earlier bill of the same file.
  TagScope final_tags(services);
  file.is_sent = false;
  const Result<fhir::Discharge> as_report = only_bill(call, file, final_tags);
  out.is_final = as_report && hashes_of(as_report->payload).bill == out.bill;
  if (out.is_final)
    TRY(UnreportedFile(services, reported, file.content(), file.sender).note_draft(read));
  return out;
}

DraftKey key_of_draft(const Services& services, const BillFile& file, const KeptDraft& draft) {
  // The same file is another draft once its day of discharge has come.
  const std::string content = crypto::sha256(as_bytes(file.content())).hex() + draft.bill.hex() +
                              (draft.is_final ? " final draft" : " draft");
  const Salt hidden = name_of(services, "", content);
  return {name_of(services, draft.number, "drafts"),
          DraftId::from(hidden.view().first(DraftId::kSize))};
}

/// Other parts of the ID number would let a search undo the mask.
bool draft_has_text(const KeptDraft& draft, const std::string& text) {
  return normalized(draft.name).find(text) != std::string::npos ||
         normalized(draft.number).find(text) != std::string::npos ||
         draft.person == vault::normalize_person_id(text) ||
         (text.size() == 4 && draft.person.ends_with(text));
}

v1::ListedDraft listed_draft(const DraftId& id, const KeptDraft& draft) {
  return {.id = id,
          .patient_name = draft.name,
          .person = masked_recipient(draft.person),
          .number = draft.number,
          .admitted = contracts::civil_date_text(draft.admitted_day),
          .discharged = contracts::civil_date_text(draft.discharged_day),
          .total_fen = draft.total,
          .arrived_ms = draft.arrived,
          .preview_only = !draft.is_final,
          .reversed = draft.is_reversal,
          .replaces = draft.replaces};
}

Error resent_draft_error() {
  return refuse(ApiCode::draft_outdated,
                "this file was replaced by a newer bill, or discarded. If it is the right one, "
                "send it with --anyway (anyway=1)");
}

/// Without an entry, the stay would be complete again on its old bill.
Result<void> list_expired_draft(const Services& services, const ReportedStays& reported,
                                const DraftRow& row, Changes& changes) {
  TRY(const auto corrected, reports_of_draft(services, reported, row.value));
  const FileOrigin file{
      draft_senders_key(services, row.key.second.hex()), {}, row.value.source.exported};
  for (const EarlierReport& one : corrected)
    list_unread_file(services, one, file, Errc::timed_out, changes);
  return ok();
}

}  // namespace

void DraftBills::end(const DraftKey& key, DraftState state, Changes& changes) const {
  erase_draft(key, changes);
  changes.put(kEndedDrafts, key.second, {{}, state, services_.clock()});
}

Result<bool> DraftBills::replace_others(const DraftKey& key, const KeptDraft& draft,
                                        Changes& changes) const {
  TRY(const auto rows, services_.store.scan_of(kDrafts, key.first));
  bool has_waited = false;
  for (const DraftRow& row : rows) {
    if (row.key == key || !are_of_one_stay(services_, draft, row.value)) continue;
    TRY(const DraftState state, state_of_draft(services_, reported_, row.value));
    if (!succeeds(draft, row.value) && !has_same_content(draft, row.value)) continue;
    has_waited = has_waited || state == DraftState::waiting;
    end(row.key, state == DraftState::reported ? state : DraftState::outdated, changes);
  }
  return has_waited;
}

Result<v1::SendDraft::Out> DraftBills::send(const ApiCall& call, const v1::SendDraft::In& in) {
  const LocalStore& store = services_.store;
  TRY(const BillFile file, bill_file_of(call, FileUse::preview));
  TRY(KeptDraft draft, read_sent_draft(call, reported_, file));
  const DraftKey key = key_of_draft(services_, file, draft);
  const MutexLock hold(writing_);
  TRY(const auto first, store.get(kDrafts, key));
  // A retry keeps its first arrival, so that it overtakes no bill that was reported since.
  if (first && !in.anyway && !has_expired(services_, *first)) draft = *first;
  TRY(const DraftState state, state_of_draft(services_, reported_, draft));
  if (state == DraftState::erased) return ended_draft_error(state);
  Changes changes;
  TRY(const bool replaces, replace_others(key, draft, changes));
  const bool comes_back = store.has(kEndedDrafts, key.second) && !in.anyway &&
                          (replaces || state != DraftState::reported);
  TRY(const auto rivals, conflicting_drafts(services_, reported_, draft));
  const bool is_succeeded = !in.anyway && std::ranges::any_of(rivals, [&](const KeptDraft& one) {
    return succeeds(one, draft);
  });
  if (comes_back || is_succeeded || state == DraftState::outdated) return resent_draft_error();
  TRY(const auto keys, store.keys(kDrafts, std::nullopt, kDraftsMax));
  if (keys.size() == kDraftsMax && !first && changes.size() == 0) {
    return fail(Errc::limit_exceeded, "this node keeps " + std::to_string(kDraftsMax) +
                                          " drafts already; settle or discard some");
  }
  draft.replaces = draft.replaces || replaces;
  changes.put(kDrafts, key, draft);
  changes.put(kDraftFiles, key.second, call.http.body);
  changes.put(kBillSenders, {draft_senders_key(services_, key.second.hex()), file.sender.member},
              TimeMs{});
  changes.erase(kEndedDrafts, key.second);
  TRY(const auto corrected, reports_of_draft(services_, reported_, draft));
  for (const EarlierReport& one : corrected) changes.put(kCounterStays, one.encounter, Mark());
  store.commit(std::move(changes));
  return v1::SendDraft::Out{.id = key.second,
                            .number = draft.number,
                            .state = std::string(enum_name(state)),
                            .preview_only = !draft.is_final,
                            .replaces = draft.replaces,
                            .conflicts = !rivals.empty()};
}

Result<v1::FindDrafts::Out> DraftBills::find(const ApiCall& call, const v1::FindDrafts::In& in) {
  v1::FindDrafts::Out out{.currency = services_.genesis.currency};
  // A search for a person is a question about that person, also if it finds nothing.
  const std::string number = vault::normalize_person_id(in.text);
  const bool names_person = fhir::has_resident_form(number);
  TRY(const auto any, services_.store.keys(kDrafts, std::nullopt, 1));
  if (any.empty() && !names_person) return out;
  TRY(call.node.monitor.expect_blocks());
  TRY(services_.access.record_question(call.member, "counter drafts", names_person ? number : ""));
  TRY(const auto rows, services_.store.scan(kDrafts, std::nullopt, LocalStore::kAllRows));
  const std::string text = normalized(in.text);
  std::vector<const DraftRow*> found;
  for (const DraftRow& row : rows) {
    if (has_expired(services_, row.value) || !draft_has_text(row.value, text)) continue;
    TRY(const DraftState state, state_of_draft(services_, reported_, row.value));
    if (state == DraftState::waiting) found.push_back(&row);
  }
  std::ranges::sort(found, std::greater(), [](const DraftRow* row) { return row->value.arrived; });
  out.found = found.size();
  found.resize(std::min(out.found, in.limit));
  std::set<std::string> persons;
  for (const DraftRow* row : found) {
    persons.insert(row->value.person);
    out.drafts.push_back(listed_draft(row->key.second, row->value));
    TRY(const auto rivals, conflicting_drafts(services_, reported_, row->value));
    out.drafts.back().conflicts = !rivals.empty();
  }
  if (!names_person) TRY(api::log_looks(services_, call.member, "counter drafts", persons));
  return out;
}

Result<v1::DiscardDraft::Out> DraftBills::discard(const ApiCall& call,
                                                  const v1::DiscardDraft::In& in) {
  const MutexLock hold(writing_);
  TRY(const DraftRow row, find_draft(services_, in.draft));
  TRY(const DraftState state, state_of_draft(services_, reported_, row.value));
  // The sender must not believe that it has taken the bill back.
  if (state == DraftState::reported) return ended_draft_error(state);
  TRY(api::log_action(services_, call.member, "counter discard", row.value.number, ""));
  Changes changes;
  end(row.key, DraftState::discarded, changes);
  services_.store.commit(std::move(changes));
  return v1::DiscardDraft::Out{in.draft};
}

Result<Next> DraftBills::remove_ended() {
  const LocalStore& store = services_.store;
  const TimeMs now = services_.clock();
  const MutexLock hold(writing_);
  Changes changes;
  TRY(const auto marks, store.scan(kEndedDrafts, std::nullopt, LocalStore::kAllRows));
  for (const auto& mark : marks) {
    if (mark.value.at + kDraftLifeMs < now) changes.erase(kEndedDrafts, mark.key);
  }
  TRY(const auto rows, store.scan(kDrafts, std::nullopt, LocalStore::kAllRows));
  for (const DraftRow& row : rows) {
    TRY(const DraftState state, state_of_draft(services_, reported_, row.value));
    TRY(const auto noticed, store.get(kEndedDrafts, row.key.second));
    const bool is_settled = noticed && noticed->at + kReportedDraftStaysMs < now;
    if (has_expired(services_, row.value) || is_settled) {
      erase_draft(row.key, changes);
      if (state == DraftState::waiting && !noticed)
        TRY(list_expired_draft(services_, reported_, row, changes));
    } else if (state == DraftState::outdated || state == DraftState::erased) {
      end(row.key, state, changes);
    } else if (state == DraftState::reported && !noticed) {
      changes.put(kEndedDrafts, row.key.second, {{}, state, now});
    }
  }
  if (changes.size() > 0) store.commit(std::move(changes));
  return Next::within(kDraftsCleanedEveryMs);
}

std::vector<ApiRoute> DraftBills::routes() {
  return {
      v1::route<v1::SendDraft>(std::bind_front(&DraftBills::send, this)),
      v1::route<v1::FindDrafts>(std::bind_front(&DraftBills::find, this)),
      v1::route<v1::DiscardDraft>(std::bind_front(&DraftBills::discard, this)),
  };
}

}  // namespace baolian::node
