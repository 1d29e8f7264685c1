/// The file that a request checks, previews or reports: its body, or the draft that it names.
#pragma once

#include <memory>
#include <string>

#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/discharges/discharges_api.h"
#include "node/claims/hospital/drafts/drafts_api.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

struct BillFile {
  BillRequest request{};
  std::shared_ptr<const std::string> text{};  ///< the bytes of a draft, or the converted body
  bool is_sent = false;  ///< for a report or as a draft, and not only for a check
};

enum class FileUse : std::uint8_t {
  check,    ///< records the look at a draft
  preview,  ///< the caller records it
  report,
};

/// Reads the parameters `draft_id`, `base_cost_item`, `bill_version`, `accept`, `encoding` and
/// `sender`. Returns: the errors of find_draft(); Errc::bad_argument.
Result<BillFile> bill_file_of(const ApiCall& call, FileUse use);

/// Returns: the errors of DischargeReporter::check(); Errc::bad_argument for several stays.
Result<fhir::Discharge> only_bill(const ApiCall& call, const BillFile& file, TagScope& tags,
                                  std::uint32_t days_ahead = 0);

std::vector<v1::UnreadStay> unread_stays(const std::vector<fhir::SkippedStay>& skipped);

struct FoundDraft {
  Hash id{};
  InboxMessage message{};
  InboxEntry entry{};
  InboxState state = InboxState::draft;
};
/// Returns: ApiCode::draft_outdated if it was replaced or discarded; Errc::not_found.
Result<FoundDraft> find_draft(const Services& services, const DraftId& id);
inline DraftId draft_id_of(const Hash& message) {
  return DraftId::from(message.view().first(DraftId::kSize));
}

/// The facts for the sender of a bill. Its look is recorded.
Result<v1::ShownTask> task_for_sender(const ApiCall& call, const StaffTask& task);
/// The error `stop` with these facts. Errc::request_conflict if the request has accepted others.
Error stop_request(const ApiCall& call, const StaffTask& task, Error stop);
/// Stops a request whose message waits as a whole.
Result<void> check_message_is_taken(const ApiCall& call, const DischargeReport& report);

}  // namespace baolian::node
