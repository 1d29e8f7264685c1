#include "node/api/decision_json.h"

#include <nlohmann/json.hpp>

namespace baolian::node {

using nlohmann::json;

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
