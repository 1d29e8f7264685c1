#include "node/api/decision_json.h"

#include <nlohmann/json.hpp>

namespace baolian::node {

using nlohmann::json;

json claim_json(const ledger::StateReader& state, const ClaimId& id,
                const contracts::ClaimState& claim) {
  return {{"claim", id.hex()},
          {"state", std::string(enum_name(claim.phase))},
          {"insurer", claim.insurer().hex()},
          {"insurer_name", institution_name(state, claim.insurer())},
          {"reporter", claim.reporter.hex()},
          {"reporter_name", institution_name(state, claim.reporter)},
          {"policy", claim.policy.hex()},
          {"product", claim.product.hex()},
          {"consent", claim.consent.hex()},
          {"encounter", claim.encounter.hex()},
          {"filed_ms", claim.filed_at.value},
          {"due", std::string(enum_name(claim.due_kind))},
          {"due_ms", claim.due.value},
          {"record", claim.payload.record.hex()},
          {"version", claim.payload.version}};
}

json decision_json(const contracts::Decision& decision) {
  json reasons = json::array();
  for (const auto& reason : decision.reasons) {
    reasons.push_back({{"code", std::string(enum_name(reason.code))}, {"detail", reason.detail}});
  }
  return {{"outcome", std::string(enum_name(decision.outcome))},
          {"billed_fen", decision.billed},
          {"payable_fen", decision.payable},
          {"withheld", std::string(enum_name(decision.withheld))},
          {"reasons", reasons}};
}

void add_deciders(json& decision, const PostedDecision& posted) {
  decision["decided_ms"] = posted.at.value;
  decision["adjusters"] = json::array();
  for (const MemberId& one : posted.adjusters) decision["adjusters"].push_back(one.hex());
}

json payment_json(const PaymentOrder& order, bool with_amount) {
  json out = {{"claim", order.claim.hex()},
              {"decision", order.number},
              {"currency", order.instruction.currency},
              {"state", std::string(enum_name(order.state))},
              {"attempts", order.attempts},
              {"reason", order.last_reason},
              {"reference", order.answer ? order.answer->reference : std::string()},
              {"ordered_ms", order.ordered_at.value},
              {"next_attempt_ms", order.next_attempt.value}};
  if (with_amount) out["amount_fen"] = order.instruction.amount;
  return out;
}

}  // namespace baolian::node
