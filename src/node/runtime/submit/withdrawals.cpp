#include "node/runtime/submit/withdrawals.h"

#include <algorithm>

#include "contracts/operations.h"

namespace baolian::node {

bool withdraws_right(const ledger::Operation& operation) {
  using Kind = contracts::OperationKind;
  switch (static_cast<Kind>(operation.kind)) {
    case Kind::membership_suspend_member:
    case Kind::membership_rotate_key:
    case Kind::consent_revoke:
    case Kind::claims_withdraw:
    case Kind::policies_end:
    // Only a vote suspends an institution, or replaces the stolen keys of a node or an evaluator.
    case Kind::membership_propose:
    case Kind::membership_approve:
    case Kind::membership_reject:
    case Kind::membership_withdraw:
      return true;
    case Kind::consent_register_key: {
      const auto content = contracts::content_of<contracts::ConsentRegisterKey>(operation);
      return content && !content->key;
    }
    default:
      return false;
  }
}

bool only_withdraws_rights(BytesView transaction) {
  const auto decoded = decode<ledger::Transaction>(transaction);
  return decoded && std::ranges::all_of(decoded->body.operations, withdraws_right);
}

}  // namespace baolian::node
