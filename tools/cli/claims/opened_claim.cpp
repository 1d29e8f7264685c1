#include "cli/claims/opened_claim.h"

#include <algorithm>

#include "cli/runtime/output.h"
#include "contracts/operations.h"
#include "node/runtime/base/decision_file.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr const char* kFormat = "baolian-opened-claim";

Result<OpenedDecision> read_decision(const json& one) {
  OpenedDecision out;
  if (!one.is_object() || !one.contains("number") || !one["number"].is_number_unsigned() ||
      one["number"] > UINT16_MAX) {
    return fail(Errc::bad_json, "decisions: each has a number");
  }
  out.number = one["number"].get<std::uint16_t>();
  TRY(out.decision, from_hex(exact_text_at(one, "decision")));
  TRY(out.salt, Salt::from_hex_text(exact_text_at(one, "salt")));
  return out;
}

std::vector<contracts::ClaimsDecide> payable_decisions(const ledger::Evidence& proved) {
  std::vector<contracts::ClaimsDecide> out;
  const auto* const window = std::get_if<ledger::LogWindowProofs>(&proved.proofs);
  if (window == nullptr) return out;
  for (const ledger::OperationLeaf& leaf : window->leaves) {
    const auto receipt = decode<ledger::Receipt>(leaf.receipt);
    const auto operation = decode<ledger::Operation>(leaf.operation);
    if (!receipt || !operation || receipt->status != ledger::ReceiptStatus::applied) continue;
    auto content = contracts::content_of<contracts::ClaimsDecide>(*operation);
    if (content && content->outcome == contracts::Outcome::payable) {
      out.push_back(*std::move(content));
    }
  }
  return out;
}

}  // namespace

std::string opened_claim_text(const json& answer, const std::string& evidence) {
  json decisions = json::array();
  for (const json& one : answer["decisions"]) {
    const json opening = one.value("opening", json::object());
    decisions.push_back({{"number", one["number"]},
                         {"decision", exact_text_at(opening, "decision")},
                         {"salt", exact_text_at(opening, "salt")}});
  }
  return json{{"format", kFormat},
              {"version", 1},
              {"evidence", evidence},
              {"decisions", std::move(decisions)}}
             .dump(1) +
         "\n";
}

Result<std::optional<OpenedClaim>> read_opened_claim(const std::string& text) {
  if (!text.contains(kFormat)) return std::optional<OpenedClaim>();
  const json file = json::parse(text, nullptr, false);
  if (!file.is_object() || exact_text_at(file, "format") != kFormat) {
    return std::optional<OpenedClaim>();
  }
  if (number_at(file, "version") != 1) {
    return fail(Errc::unknown_version, "this program knows version 1 of opened claims");
  }
  OpenedClaim out;
  out.evidence = exact_text_at(file, "evidence");
  for (const json& one : file.value("decisions", json::array())) {
    TRY(out.decisions.emplace_back(), read_decision(one));
    for (const char* name : {"reason", "calculation_en", "calculation_zh"})
      out.has_texts = out.has_texts || !exact_text_at(one, name).empty();
  }
  return std::optional(std::move(out));
}

Result<contracts::Decision> check_opened(const ledger::Evidence& proved,
                                         const OpenedDecision& opened) {
  const Commitment commitment = node::decision_commitment(opened.salt, opened.decision);
  const auto decisions = payable_decisions(proved);
  const bool is_there = std::any_of(decisions.begin(), decisions.end(), [&](const auto& content) {
    return content.number == opened.number && content.decision == commitment;
  });
  if (!is_there) {
    return fail(Errc::evidence_invalid,
                "decision " + std::to_string(opened.number) + " is not the one on the chain");
  }
  return decode<contracts::Decision>(opened.decision);
}

std::vector<std::uint16_t> sealed_decisions(const ledger::Evidence& proved,
                                            const std::vector<OpenedDecision>& opened) {
  std::vector<std::uint16_t> out;
  for (const auto& content : payable_decisions(proved)) {
    const bool is_open = std::any_of(opened.begin(), opened.end(),
                                     [&](const auto& one) { return one.number == content.number; });
    if (!is_open) out.push_back(content.number);
  }
  return out;
}

}  // namespace baolian::cli
