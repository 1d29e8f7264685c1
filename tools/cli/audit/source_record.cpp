#include "cli/audit/source_record.h"

#include <fmt/format.h>

#include "cli/runtime/output.h"
#include "contracts/calendar.h"
#include "node/regions/protocol/proved_message.h"
#include "node/runtime/api/api_answer.h"

namespace baolian::cli {
namespace {

Result<nlohmann::json> sent_bill_json(std::string_view file, const ledger::Evidence& evidence) {
  TRY(const auto body, node::regions::read_request_body(file));
  TRY(const auto proved, node::regions::prove_message(body.request, evidence));
  if (proved.message.kind != node::regions::MessageKind::bill) {
    return ledger::invalid_evidence("the message is no bill");
  }
  TRY(const contracts::ClaimPayload bill, contracts::decode_bill(proved.message.bill));
  const contracts::PublicSettlement sums = contracts::public_settlement(bill);
  return nlohmann::json{
      {"home", proved.operation.home.hex()},
      {"bill_version", proved.message.bill_version},
      {"person", bill.person.value},
      {"number", bill.encounter_number},
      {"admitted", contracts::civil_date_text(bill.admitted_day)},
      {"discharged", contracts::civil_date_text(bill.discharged_day)},
      {"total_fen", sums.total},
      {"public_fen", sums.basic_pool + sums.serious_illness + sums.aid + sums.other_funds},
      {"class_c_fen", sums.class_c},
      {"diagnoses", node::api::answer_json(bill.diagnoses)},
      {"invoices", node::api::answer_json(bill.invoices)},
      {"items", node::api::answer_json(bill.items)},
      {"credits", bill.additions.credits}};
}

}  // namespace

std::optional<std::string> evidence_of_source(std::string_view file) {
  const auto body = node::regions::read_request_body(file);
  return body ? std::optional(body->request.evidence) : std::nullopt;
}

nlohmann::json open_source(std::string_view file, ledger::Verification& verification) {
  if (!verification.ok) return nullptr;
  auto out = sent_bill_json(file, verification.shown);
  verification.steps.push_back({"the bill is the one that the hospital has exported",
                                out.has_value(), out ? "" : out.error().context});
  if (out) return *std::move(out);
  verification.ok = false;
  verification.verdict = ledger::Verdict::changed;
  return nullptr;
}

std::vector<std::string> source_lines(const nlohmann::json& sent, const std::string& currency,
                                      bool is_english) {
  if (sent.is_null()) return {};
  const auto text = [&](const char* name) { return sent.at(name).get<std::string>(); };
  const auto amount = [&](const char* name) {
    return money(sent.at(name).get<std::uint64_t>(), currency);
  };
  return {fmt::format(fmt::runtime(is_english ? "The hospital sent stay {} of {}, {} to {}."
                                              : "医院发送的就诊 {}，患者 {}，{} 至 {}。"),
                      text("number"), text("person"), text("admitted"), text("discharged")),
          fmt::format(fmt::runtime(is_english ? "Total {}, public funds {}, class C {}."
                                              : "费用总额 {}，医保基金支付 {}，丙类 {}。"),
                      amount("total_fen"), amount("public_fen"), amount("class_c_fen")),
          is_english
              ? "This does not check the claim's bill: compare the two. --json has all items."
              : "本验证不涉及理赔中的账单，请自行核对两者；全部明细见 --json。"};
}

}  // namespace baolian::cli
