/// What the state says about a transaction whose block this node may lack.
#pragma once

#include "contracts/state.h"

namespace baolian::node {

/// False if the sender has used the nonce, or if the chain refuses it as too old.
bool is_fresh_nonce(const ledger::StateReader& state, const PublicKey& sender, Nonce nonce);

}  // namespace baolian::node
