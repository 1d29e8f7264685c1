
#include <charconv>

#include "contracts/adjudication/payout.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/drafts/bill_file.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"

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

Field amount_in_fen(std::string_view name, std::string_view meaning) {
  return {.name = name, .kind = Field::number, .meaning = meaning};
}

Result<void> read_stated_money(const ApiCall& call, MessageOptions& out) {
  for (const auto& [name, amount] : {std::pair("paid", &out.paid), {"refund", &out.refund}}) {
    if (!call.http.query.contains(name)) continue;
    TRY(*amount, api::query_number(call.http, name, 0));
    if (*amount > contracts::kExpenseMax) {
      return api::bad_body(std::string("'") + name + "' is above the highest amount of a bill");
    }
    TRY(Roles{Role::data_officer}.require(call.member));
  }
  TRY(const std::uint64_t is_above_bill, api::query_number(call.http, "above_bill", 0));
  TRY(const std::uint64_t is_confirmed, api::query_number(call.http, "confirm_refund", 0));
  out.is_above_bill = is_above_bill == 1;
  out.is_refund_confirmed = is_confirmed == 1;
  return ok();
}

/// Repeats the stated amounts as the node has them now, so that a sender sees a wrong unit.
Result<void> add_stay_state(const ApiCall& call, const MessageOptions& stated,
                            const DischargeOutcome& outcome, json& row) {
  const Services& services = call.services;
  const auto reported = contracts::find_encounter(services.state(), outcome.encounter);
  row["bill_version"] = reported ? reported->payload.version : 0;
  if (outcome.task) {
    TRY(row["task"], task_for_sender(call, *outcome.task));
    row["fingerprint"] = row["task"]["fingerprint"];
  }
  if (!reported || outcome.outcome == "rejected" || (!stated.paid && !stated.refund)) return ok();
  TRY(const auto totals, services.store.get(kBillTotals, reported->record_list));
  TRY(const auto paid, booked_total(services, outcome.encounter));
  if (stated.paid && paid) row["paid_fen"] = *paid;
  const auto refund = totals ? totals->versions.back().refund : std::nullopt;
  if (stated.refund && refund) row["refund_fen"] = *refund;
  return ok();
}

Result<std::string> report_discharges(const ApiCall& call) {
  TRY(BillFile file, bill_file_of(call, FileUse::report));
  BillRequest& request = file.request;
  TRY(read_stated_money(call, request.options));
  request.network = call.node.monitor.expect_blocks();
  request.wait_ms = preferred_wait_ms(call.http);
  TRY(const DischargeReport report, call.node.discharges.receive(request));
  TRY(check_message_is_taken(call, report));
  json discharges = json::array();
  for (const auto& outcome : report.outcomes) {
    json claims = json::array();
    for (const auto& claim : outcome.claims) {
      claims.push_back({{"claim", claim.claim.hex()},
                        {"insurer", claim.insurer.hex()},
                        {"insurer_name", institution_name(call.services.state(), claim.insurer)}});
    }
    discharges.push_back(
        {{"encounter", outcome.encounter_number},
         {"outcome", outcome.outcome},
         {"code", outcome.code},
         {"message", outcome.message},
         {"faults", api::answer_json(outcome.faults)},
         {"warnings", api::answer_json(outcome.warnings)},
         {"repeated", outcome.is_repeated},
         {"corrected", outcome.is_corrected},
         {"reversed", outcome.is_reversed},
         {"record", outcome.payload.hex()},
         {"claims", claims},
         {"problems", outcome.problems},
         {"height", outcome.height.value},
         {"leaf", outcome.leaf},
         {"started_ms", outcome.started.value},
         {"stages_ms", {{"sealed", outcome.sealed_ms}, {"certified", outcome.certified_ms}}}});
    TRY(add_stay_state(call, request.options, outcome, discharges.back()));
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

}  // namespace

std::vector<ApiRoute> discharge_routes() {
  return {
      {.method = "POST",
       .path = "/v1/discharges",
       .summary = "Reports the stays of a file (FHIR, or calls of the national interface) and "
                  "files their claims.",
       .roles = {Role::clinician, Role::data_officer},
       .retry = Retry::runs_again,
       .parameters = {{"base_cost_item", Field::flag},
                      {"encoding"},
                      {"sender"},
                      amount_in_fen("paid", "in fen: what the patient has paid in all"),
                      amount_in_fen("refund", "in fen: what goes back to patient and insurers"),
                      {"above_bill", Field::flag},
                      {"confirm_refund", Field::flag},
                      {.name = "bill_version",
                       .kind = Field::number,
                       .meaning = "the reported version that it replaces"},
                      {.name = "accept",
                       .meaning = "the `fingerprint` of one rejected stay, or of the error"},
                      {"draft_id"}},
       .takes_file = true,
       .is_known_by_content = true,
       .allows_token = true,
       .answer = "discharges:[Discharge={encounter outcome code message faults:[" +
                 api::shape_of<BillFault>() + "] warnings:[" + api::shape_of<BillFault>() +
                 "] repeated:bool "
                 "corrected:bool reversed:bool paid_fen?:int refund_fen?:int "
                 "bill_version:int task?:Task fingerprint? "
                 "record claims:[{claim insurer insurer_name}] "
                 "problems:[text] "
                 "height:int leaf:int started_ms:int stages_ms:{sealed:int certified:int}}] "
                 "skipped:[{encounter error message}] passed_over:[text]",
       .handler = report_discharges},
  };
}

}  // namespace baolian::node
