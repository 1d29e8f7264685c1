/// The bureau's attestor. It confirms the consents of enrolled persons, as a node does.
#pragma once

#include <vector>

#include "contracts/consent/state.h"
#include "sim/claims/claim_wire.h"

namespace baolian::sim {

class Attestor {
 public:
  Attestor(ClaimScene& scene, Prng prng)
      : scene_(scene), prng_(prng), wire_(scene, scene.world.bureau.attestor, prng_.fork(1)) {}
  void step();
  bool idle() const { return wire_.idle() && waiting_.empty(); }

 private:
  /// Returns true if the state of a running node already has these consents.
  bool confirm(const contracts::PoliciesEnrol& enrolment);
  bool may_confirm(const contracts::ConsentState& consent, const ledger::StateReader& state) const;

  ClaimScene& scene_;
  Prng prng_;
  ClaimWire wire_;
  std::size_t read_ = 0;
  std::vector<contracts::PoliciesEnrol> waiting_;
};

}  // namespace baolian::sim
