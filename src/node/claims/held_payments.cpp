#include "node/claims/held_payments.h"

#include "claims/claim_rows.h"
#include "node/claims/claim_adjudicator.h"

namespace baolian::node {

bool is_held(const Services& services, const PaymentOrder& order) {
  if (order.state != PaymentState::refused || !services.rules().has_settlement) return false;
  const auto rows = claims::read_claim(services.state(), services.epoch(), order.claim);
  if (!rows || !rows->payout) return false;
  // Until the corrected bill is decided, nobody knows what is due.
  const bool is_undecided = rows->payout->payload_version != rows->claim.payload.version &&
                            !contracts::is_over(rows->claim.phase);
  return is_undecided || open_kept_money(services, *rows) > 0;
}

}  // namespace baolian::node
