/// Openings that the parties to a claim keep outside of the chain, found by their commitments.
/// Therefore a lost answer or a failed attempt needs no repair.
#pragma once

#include <map>
#include <optional>

#include "contracts/adjudication/decision.h"
#include "contracts/claims/payload.h"
#include "core/prng.h"
#include "crypto/pedersen.h"

namespace baolian::sim {

/// An amount with its blinding factor.
using Opening = contracts::BalanceOpening;
Opening operator+(const Opening& a, const Opening& b);
/// Requires: a.amount >= b.amount.
Opening operator-(const Opening& a, const Opening& b);

/// The Pedersen commitment of an opening; the identity for a zero opening.
GroupElement committed(const Opening& opening);

/// A nonzero scalar below the order of the group, derived from the seed. Production code uses
/// crypto::new_blinding.
crypto::Scalar draw_blinding(Prng& prng);

/// Openings of Pedersen commitments, by commitment. Entries are never removed.
class CommitmentOpenings {
 public:
  /// Stores an opening. Returns: its commitment.
  GroupElement keep(const Opening& opening);
  /// The identity opens to zero.
  std::optional<Opening> find(const GroupElement& commitment) const;

 private:
  std::map<GroupElement, Opening> openings_;
};

}  // namespace baolian::sim
