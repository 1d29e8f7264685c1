#include "node/runtime/base/decision_id.h"

#include "contracts/operation_kind.h"
#include "core/codec.h"
#include "crypto/hash.h"

namespace baolian::node {

Hash decision_id(const ClaimId& claim, std::uint16_t number) {
  const auto kind = static_cast<std::uint16_t>(contracts::OperationKind::claims_decide);
  return crypto::hash_in_domain(crypto::domain::kId, {encode(kind), claim.view(), encode(number)});
}

}  // namespace baolian::node
