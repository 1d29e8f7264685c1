/// Loads the keys of a node as it does when it starts on a new chain.
#pragma once

#include "node/runtime/base/node_keys.h"

namespace baolian::node {

inline Result<NodeKeys> load_checked(const crypto::Keystore& keystore,
                                     const ledger::Genesis& genesis,
                                     const InstitutionId& institution) {
  TRY(NodeKeys keys, NodeKeys::load(keystore));
  TRY(keys.check(ledger::first_members(genesis), institution));
  return keys;
}

}  // namespace baolian::node
