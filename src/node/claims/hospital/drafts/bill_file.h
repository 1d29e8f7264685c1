/// The file that a request checks, previews or reports: its body, or the draft that it names.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "formats/fhir/fhir.h"
#include "node/claims/hospital/duplicates/bill_sender.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

class DischargeReporter;
class TagScope;

struct BillFile {
  std::string_view body{};
  fhir::BaseCostItem base_cost_item = fhir::BaseCostItem::leave_out;
  std::string draft{};
  std::optional<TimeMs> draft_arrived{};
  BillSender sender{};
  bool is_sent = false;  ///< for a report or as a draft, and not only for a check

  std::string_view content() const { return draft_arrived ? std::string_view(draft) : body; }
};

enum class FileUse : std::uint8_t {
  check,    ///< records the look at a draft
  preview,  ///< the caller records it
  report,
};

/// Reads the parameters `draft_id` and `base_cost_item`. Returns: the errors of find_draft(), also
/// for a draft that a newer bill has replaced; Errc::bad_argument.
Result<BillFile> bill_file_of(const ApiCall& call, FileUse use);

/// Returns: the errors of DischargeReporter::check(); Errc::bad_argument for several stays.
Result<fhir::Discharge> only_bill(const ApiCall& call, const BillFile& file, TagScope& tags,
                                  std::uint32_t days_ahead = 0);

/// Sees every refused request of a member. If the request has sent bills, their stays become bills
/// to check, whatever has stopped it: a wrong option, a missing right, a full disk.
void note_refused_request(const DischargeReporter& reporter, const ApiRoute& route,
                          const net::HttpRequest& request, const contracts::MemberState& member,
                          unsigned status);

}  // namespace baolian::node
