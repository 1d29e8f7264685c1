#include "node/claims/hospital/counter/bill_warnings.h"

#include "node/risk/published_rules.h"
#include "risk/bill_rules.h"
#include "risk/bill_sentences.h"

namespace baolian::node {

std::vector<BillFault> bill_warnings(const Services& services,
                                     const contracts::ClaimPayload& bill) {
  std::vector<BillFault> out;
  const auto current = services.risk_rules.current();
  if (!current) {
    out.push_back({"rules_unreadable",
                   "The node cannot read its risk rules, so they did not check this bill.",
                   "节点无法读取风控规则，本账单未经规则检查。"});
    return out;
  }
  const risk::Rules& rules = (*current)->rules;
  const risk::BillCheck checked = risk::check_bill(rules, bill);
  for (const risk::Finding& finding : checked.findings) {
    out.push_back({finding.rule, risk::bill_sentence(rules, finding, bill, contracts::Language::en),
                   risk::bill_sentence(rules, finding, bill, contracts::Language::zh)});
    if (!finding.items.empty()) out.back().item = finding.items.front();
  }
  return out;
}

}  // namespace baolian::node
