#include "node/runtime/submit/used_nonces.h"

#include "contracts/state_keys.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

bool is_fresh_nonce(const ledger::StateReader& state, const PublicKey& sender, Nonce nonce) {
  using contracts::NonceWindow;
  const auto window = ledger::read_as<NonceWindow>(state, contracts::keys::nonce(sender));
  return !window || window->ask(nonce) == NonceWindow::Answer::fresh;
}

/// A snapshot may have replaced the block of a transaction. On an idle chain it never expires, and
/// it would keep its key from signing.
void Submitter::forget_hidden() {
  const MutexLock lock(mutex_);
  for (auto at = in_flight_.begin(); at != in_flight_.end();) {
    const auto one = at++;
    const OutboxRecord& record = one->second.record;
    if (one->second.parts.empty() && !is_fresh_nonce(chain_.state(), record.sender, record.nonce) &&
        !chain_.find_transaction(one->first)) {
      remove_flight(one);
    }
  }
}

}  // namespace baolian::node
