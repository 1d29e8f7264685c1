#include "node/claims/hospital/counter/bill_warnings.h"

#include "node/claims/common/deaths.h"
#include "node/risk/published_rules.h"
#include "risk/bill_rules.h"
#include "risk/bill_sentences.h"

namespace baolian::node {

std::vector<BillFault> bill_warnings(const Services& services,
                                     const contracts::ClaimPayload& bill) {
  std::vector<BillFault> out;
  if (const auto died = stated_day_of_death(bill); died && *died < bill.discharged_day) {
    out.push_back({"possible_death",
                   "The bill says that the patient died before the day of discharge. Check the "
                   "patient's card and the date: an adjuster decides such a bill.",
                   "账单显示患者在出院日前已身故，须由保险公司人工核定。请核对患者证件和日期。"});
  } else if (died) {
    out.push_back({"possible_death",
                   "The bill says that the patient has died. Tell the family that a payout by bank "
                   "waits until they name the heir to the insurer.",
                   "账单显示患者已身故。请告知家属：向保险公司登记继承人后，赔款才会转账。"});
  }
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
