#include "node/claims/common/bill_consent.h"

#include <algorithm>

#include "contracts/consent/consent.h"

namespace baolian::node {

bool covers_bills(const contracts::ConsentState& consent, const InstitutionId& hospital,
                  TimeMs block_time) {
  contracts::ConsentUse use;
  use.custodian = hospital;
  use.record_class = contracts::RecordClass::bill;
  use.purpose = contracts::Purpose::hpaymt;
  const auto& terms = consent.terms;
  return is_effective(consent, block_time) && terms.grantee == terms.subject.audience &&
         std::ranges::binary_search(terms.purposes, use.purpose) &&
         std::ranges::binary_search(terms.classes, use.record_class) &&
         terms.level_ceiling >= kPayloadLevel && !contracts::is_excepted(terms, use);
}

}  // namespace baolian::node
