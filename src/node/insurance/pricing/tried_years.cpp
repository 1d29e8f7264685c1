#include "node/insurance/pricing/tried_years.h"

#include "claims/uncompared_diagnosis.h"
#include "node/insurance/pricing/bill.h"

namespace baolian::node::pricing {

void keep_sums(contracts::Accumulators& sums, const contracts::Decision& decision) {
  if (decision.outcome != contracts::Outcome::payable) return;
  sums.total_paid = decision.after.total_paid;
  for (const auto& one : decision.after.values) sums.set(one.id, one.amount);
}

void share_family_sums(const contracts::Product& product,
                       const contracts::Accumulators& of_relative, contracts::Accumulators& sums) {
  for (const contracts::DeductibleGroup& group : product.groups) {
    const std::uint16_t id = contracts::group_accumulator(group.id);
    if (group.scope == contracts::DeductibleScope::family) sums.set(id, of_relative.value(id));
  }
}

contracts::Decision TriedYears::decide(contracts::DecisionInput input) {
  const std::string person = bill_of_person(input.payload.person.value, id_systems_).person;
  contracts::Accumulators& sums = sums_.try_emplace(person, first_sums_).first->second;
  share_family_sums(input.product, last_sums_, sums);
  input.accumulators = sums;
  contracts::Decision out = contracts::decide(input);
  if (const auto found = claims::uncompared_diagnosis(input, out)) {
    contracts::Decision waiting;
    waiting.engine = out.engine;
    waiting.reasons = {{contracts::ReasonCode::diagnosis_unmapped, found->place}};
    waiting.billed = out.billed;
    waiting.invoice_payouts.resize(out.invoice_payouts.size());
    waiting.before = waiting.after = out.before;
    return waiting;
  }
  keep_sums(sums, out);
  last_sums_ = sums;
  return out;
}

}  // namespace baolian::node::pricing
