#include <charconv>

#include "contracts/adjudication/payout.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/discharges/discharges_api.h"
#include "node/claims/hospital/drafts/bill_file.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node {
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

Result<void> read_stated_money(const ApiCall& call, const v1::ReportDischarges::In& in,
                               MessageOptions& out) {
  for (const auto& [name, amount] : {std::pair("paid", in.paid), {"refund", in.refund}}) {
    if (!amount) continue;
    if (*amount > contracts::kExpenseMax) {
      return api::bad_body(std::string("'") + name + "' is above the highest amount of a bill");
    }
    TRY(Roles{Role::data_officer}.require(call.member));
  }
  out.paid = in.paid;
  out.refund = in.refund;
  out.is_above_bill = in.above_bill;
  out.is_refund_confirmed = in.confirm_refund;
  return ok();
}

/// Repeats the stated amounts as the node has them now, so that a sender sees a wrong unit.
Result<void> add_stay_state(const ApiCall& call, const MessageOptions& stated,
                            const DischargeOutcome& outcome, v1::ReportedDischarge& row) {
  const Services& services = call.services;
  const auto reported = contracts::find_encounter(services.state(), outcome.encounter);
  row.bill_version = reported ? reported->payload.version : 0;
  if (outcome.task) {
    TRY(v1::ShownTask task, task_for_sender(call, *outcome.task));
    row.fingerprint = task.fingerprint;
    row.task = std::move(task);
  }
  if (!reported || outcome.outcome == "rejected" || (!stated.paid && !stated.refund)) return ok();
  TRY(const auto totals, services.store.get(kBillTotals, reported->record_list));
  TRY(const auto paid, booked_total(services, outcome.encounter));
  if (stated.paid) row.paid_fen = paid;
  if (stated.refund && totals) row.refund_fen = totals->versions.back().refund;
  return ok();
}

Result<v1::ReportDischarges::Out> report_discharges(const ApiCall& call,
                                                    const v1::ReportDischarges::In& in) {
  TRY(BillFile file, bill_file_of(call, FileUse::report));
  BillRequest& request = file.request;
  TRY(read_stated_money(call, in, request.options));
  request.network = call.node.monitor.expect_blocks();
  request.wait_ms = preferred_wait_ms(call.http);
  TRY(const DischargeReport report, call.node.discharges.receive(request));
  TRY(check_message_is_taken(call, report));
  v1::ReportDischarges::Out out{.rest = {unread_stays(report.skipped), report.passed_over}};
  for (const auto& outcome : report.outcomes) {
    v1::ReportedDischarge row{.encounter = outcome.encounter_number,
                              .outcome = outcome.outcome,
                              .code = outcome.code,
                              .message = outcome.message,
                              .faults = outcome.faults,
                              .warnings = outcome.warnings,
                              .repeated = outcome.is_repeated,
                              .corrected = outcome.is_corrected,
                              .reversed = outcome.is_reversed,
                              .record = outcome.payload,
                              .problems = outcome.problems,
                              .height = outcome.height,
                              .leaf = outcome.leaf,
                              .started_ms = outcome.started,
                              .stages_ms = {outcome.sealed_ms, outcome.certified_ms}};
    for (const auto& claim : outcome.claims) {
      row.claims.push_back(
          {claim.claim, claim.insurer, institution_name(call.services.state(), claim.insurer)});
    }
    TRY(add_stay_state(call, request.options, outcome, row));
    out.discharges.push_back(std::move(row));
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> discharge_routes() {
  return {v1::route<v1::ReportDischarges>(report_discharges)};
}

}  // namespace baolian::node
