
#include <charconv>

#include "node/api/api.h"
#include "node/api/api_json.h"

namespace baolian::node {

using api::json;

namespace {

/// From the header `Prefer: wait=SECONDS` of RFC 7240, by which unknown preferences are ignored.
std::uint64_t preferred_wait_ms(const net::HttpRequest& request) {
  constexpr std::string_view kName = "wait=";
  const std::string_view text = net::find_header(request.headers, "prefer").value_or("");
  std::uint32_t seconds = 0;
  if (const std::size_t at = text.find(kName); at != std::string_view::npos) {
    std::from_chars(text.data() + at + kName.size(), text.data() + text.size(), seconds);
  }
  return seconds * std::uint64_t{1000};
}

}  // namespace

Result<std::string> Api::report_discharges(const ApiCall& call) {
  TRY(api::require_role(call.member, {ledger::Role::clinician, ledger::Role::data_officer}));
  TRY(const std::uint64_t adds_item, api::query_number(call.http, "base_cost_item", 0));
  TRY(const DischargeReport report,
      discharges_.report(call.http.body,
                         adds_item == 1 ? fhir::BaseCostItem::add : fhir::BaseCostItem::leave_out,
                         monitor_.expect_blocks(), preferred_wait_ms(call.http)));
  json discharges = json::array();
  for (const auto& outcome : report.outcomes) {
    json claims = json::array();
    for (const auto& claim : outcome.claims) {
      claims.push_back({{"claim", claim.claim.hex()},
                        {"insurer", claim.insurer.hex()},
                        {"insurer_name", institution_name(services_.state(), claim.insurer)}});
    }
    discharges.push_back(
        {{"encounter", outcome.encounter_number},
         {"outcome", outcome.outcome},
         {"code", outcome.code},
         {"message", outcome.message},
         {"repeated", outcome.is_repeated},
         {"corrected", outcome.is_corrected},
         {"record", outcome.payload.hex()},
         {"claims", claims},
         {"problems", outcome.problems},
         {"height", outcome.height.value},
         {"leaf", outcome.leaf},
         {"started_ms", outcome.started.value},
         {"stages_ms", {{"sealed", outcome.sealed_ms}, {"certified", outcome.certified_ms}}}});
  }
  json skipped = json::array();
  for (const auto& stay : report.skipped) {
    skipped.push_back({{"encounter", stay.encounter_number},
                       {"error", std::string(errc_name(stay.error.code))},
                       {"message", stay.error.context}});
  }
  return json{{"discharges", discharges},
              {"skipped", std::move(skipped)},
              {"passed_over", report.passed_over}}
      .dump();
}

}  // namespace baolian::node
