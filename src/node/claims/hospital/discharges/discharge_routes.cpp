
#include <algorithm>
#include <charconv>

#include "contracts/adjudication/payout.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/discharges/stated_receipts.h"
#include "node/claims/hospital/drafts/bill_file.h"
#include "node/claims/hospital/duplicates/late_files.h"
#include "node/claims/hospital/duplicates/rejected_files.h"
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

Result<PaymentStatement> read_payment_statement(const ApiCall& call) {
  PaymentStatement out;
  for (const auto& [name, amount] : {std::pair("paid", &out.paid), {"refund", &out.refund}}) {
    if (!call.http.query.contains(name)) continue;
    TRY(*amount, api::query_number(call.http, name, 0));
    if (*amount > contracts::kExpenseMax) {
      return api::bad_body(std::string("'") + name + "' is above the highest amount of a bill");
    }
  }
  TRY(const std::uint64_t is_above_bill, api::query_number(call.http, "above_bill", 0));
  out.is_above_bill = is_above_bill == 1;
  out.at = call.services.clock();
  if (!out.is_empty()) TRY(Roles{Role::data_officer}.require(call.member));
  return out;
}

/// The receipt of a file that waited has no author, and two clerks may share a login.
Result<void> note_older_receipt(const Services& services, const PaymentStatement& statement,
                                DischargeOutcome& outcome) {
  const auto reported = contracts::find_encounter(services.state(), outcome.encounter);
  if (!reported || !outcome.is_repeated) return ok();
  TRY(const auto stated, services.store.get(kStatedReceipts, reported->record_list));
  if (stated && stated->at < statement.at) {
    add_to_message(outcome.message,
                   "this receipt is recorded already; do not hand out or collect the money again");
  }
  return ok();
}

/// If another member has recorded the receipt, a person is refused. A program only gets a note,
/// because it would send a refused bill again and again.
Result<void> check_second_receipt(const ApiCall& call, const PaymentStatement& statement,
                                  DischargeOutcome& outcome) {
  if (!statement.paid || outcome.outcome == "rejected") return ok();
  const ledger::Member& member = call.member.member;
  const Result<void> noted =
      note_receipt_author(call.services, outcome.encounter, member.id,
                          static_cast<std::int64_t>(*statement.paid), statement.at);
  // The report counts also if the amounts of a decision have not arrived.
  if (noted || noted.error().code != Errc::request_conflict)
    return note_older_receipt(call.services, statement, outcome);
  const bool is_program = member.kind == ledger::MemberKind::system || call.key == PublicKey{};
  if (outcome.is_repeated && !is_program) return noted.error();
  add_to_message(outcome.message, noted.error().context);
  return ok();
}

void note_own_correction(const ApiCall& call, const DischargeOutcome& outcome) {
  if (!outcome.is_corrected || outcome.is_repeated) return;
  if (const auto stay = contracts::find_encounter(call.services.state(), outcome.encounter))
    note_known_version(call.services, outcome.encounter, stay->payload.version,
                       call.member.member.id);
}

/// Repeats the stated amounts as the node has them now, so that a sender sees a wrong unit.
Result<void> add_recorded_amounts(const Services& services, const PaymentStatement& statement,
                                  const DischargeOutcome& outcome, json& row) {
  if (statement.is_empty() || outcome.outcome == "rejected") return ok();
  const auto reported = contracts::find_encounter(services.state(), outcome.encounter);
  if (!reported) return ok();
  TRY(const auto totals, services.store.get(kBillTotals, reported->record_list));
  TRY(const auto receipt, find_receipt(services, outcome.encounter));
  if (statement.paid && receipt && !receipt->is_assumed)
    row["paid_fen"] = receipt->paid - (totals ? totals->never_paid : 0);
  const auto refund = totals ? totals->versions.back().refund : std::nullopt;
  if (statement.refund && refund) row["refund_fen"] = *refund;
  return ok();
}

Result<std::string> report_discharges(const ApiCall& call) {
  TRY(const PaymentStatement statement, read_payment_statement(call));
  CounterOptions counter = options_of(statement);
  TRY(const std::uint64_t is_confirmed, api::query_number(call.http, "confirm_refund", 0));
  counter.is_refund_confirmed = is_confirmed == 1;
  TRY(const BillFile file, bill_file_of(call, FileUse::report));
  GateOptions gate{
      .draft_arrived = file.draft_arrived, .member = call.member.member.id, .sender = file.sender};
  TRY(const std::uint64_t anyway, api::query_number(call.http, "anyway", 0));
  gate.anyway = anyway == 1;
  if (const auto one = call.http.query.find("anyway_for"); one != call.http.query.end()) {
    gate.anyway_for = one->second;
  }
  TRY(DischargeReport report,
      call.node.discharges.report(file.content(), file.base_cost_item,
                                  call.node.monitor.expect_blocks(), preferred_wait_ms(call.http),
                                  counter, gate));
  json discharges = json::array();
  for (auto& outcome : report.outcomes) {
    TRY(check_second_receipt(call, statement, outcome));
    note_own_correction(call, outcome);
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
    TRY(add_recorded_amounts(call.services, statement, outcome, discharges.back()));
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

Result<std::string> list_rejected_stays(const ApiCall& call) {
  TRY(const auto rows, listed_stays(call.services));
  json stays = json::array();
  for (const auto& [key, stay] : rows) {
    stays.push_back({{"id", key.hex()},
                     {"number", stay.number},
                     {"code", stay.code},
                     {"arrived_ms", stay.arrived.value}});
  }
  return json{{"stays", stays}}.dump();
}

Result<std::string> close_rejected_stay(const ApiCall& call) {
  TRY(const Salt id, api::id_from<Salt>(call.path[2], "the rejected stay"));
  TRY(const auto rows, listed_stays(call.services));
  const auto stay = std::ranges::find(rows, id, &ListedStay::key);
  if (stay == rows.end())
    return fail(Errc::not_found, "no such stay is listed; see 'baolian stay rejected'");
  TRY(api::log_action(call.services, call.member, "stay rejected --close", stay->value.number, ""));
  TRY(close_listed(call.services.store, *stay));
  return json{{"number", stay->value.number}}.dump();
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
                      amount_in_fen("paid", "in fen: what the patient has paid in all"),
                      amount_in_fen("refund", "in fen: what goes back to patient and insurers"),
                      {"above_bill", Field::flag},
                      {"confirm_refund", Field::flag},
                      {"anyway", Field::flag},
                      {"anyway_for"},
                      {"draft_id"}},
       .takes_file = true,
       .is_known_by_content = true,
       .allows_token = true,
       .answer = "discharges:[Discharge={encounter outcome code message faults:[" +
                 api::shape_of<BillFault>() + "] warnings:[" + api::shape_of<BillFault>() +
                 "] repeated:bool "
                 "corrected:bool reversed:bool paid_fen?:int refund_fen?:int "
                 "record claims:[{claim insurer insurer_name}] "
                 "problems:[text] "
                 "height:int leaf:int started_ms:int stages_ms:{sealed:int certified:int}}] "
                 "skipped:[{encounter error message}] passed_over:[text]",
       .handler = report_discharges},
      {.method = "GET",
       .path = "/v1/rejected-stays",
       .summary = "Stays that a clerk must check, because their newest file may not be reported.",
       .roles = {Role::clinician, Role::data_officer},
       .retry = Retry::runs_again,
       .allows_token = true,
       .in_upgrade_mode = true,
       .answer = "stays:[{id number code arrived_ms:int}]",
       .handler = list_rejected_stays},
      {.method = "POST",
       .path = "/v1/rejected-stays/*/close",
       .summary = "Takes a stay off that list: its reported bill is right, or it needs none.",
       .roles = {Role::data_officer},
       .retry = Retry::kept_answer,
       .answer = "number",
       .handler = close_rejected_stay},
  };
}

}  // namespace baolian::node
