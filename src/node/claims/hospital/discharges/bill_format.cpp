#include "node/claims/hospital/discharges/bill_format.h"

#include "node/runtime/mesh/known_formats.h"

namespace baolian::node {

void add_own_facts(const Services& services, contracts::ClaimPayload& bill) {
  if (services.config.region_office || bill.is_handed_in() || bill.invoices.empty()) return;
  for (const contracts::FactValue& one : services.config.bill_facts) {
    contracts::FactValues& facts = (bill.context ? *bill.context : bill.context.emplace()).facts;
    if (!contracts::find_fact(facts, one.fact)) contracts::set_fact(facts, one);
  }
}

void set_bill_format(const Services& services, contracts::ClaimPayload& bill, bool is_exported) {
  if (writes_format_4(services)) {
    if (!bill.context) bill.context.emplace();
  } else if (!is_exported || !institutions_without_format_4(services).empty()) {
    lower_bill_format(bill);
  }
}

contracts::ClaimPayload as_reported(const Services& services, contracts::ClaimPayload bill,
                                    bool is_exported) {
  add_own_facts(services, bill);
  set_bill_format(services, bill, is_exported);
  return bill;
}

void lower_bill_format(contracts::ClaimPayload& bill) {
  if (bill.kind() != contracts::BillKind::outpatient && !bill.is_handed_in()) bill.context.reset();
}

contracts::ClaimPayload without_facts(contracts::ClaimPayload bill) {
  if (bill.context) bill.context->facts.clear();
  return bill;
}

}  // namespace baolian::node
