#include "node/runtime/mesh/vote_permission.h"

#include "consensus/engine.h"
#include "crypto/signing.h"
#include "node/runtime/mesh/received_votes.h"

namespace baolian::node {

/// The signature counts, not the peer: otherwise one dishonest peer could end this node's votes.
bool VotePermission::is_missing(const Bytes& vote, const ledger::Chain& chain) const {
  const auto position = vote_position(vote);
  if (!position || !lacks_vote(*position, at_start_)) return false;
  const auto epoch = chain.epoch(position->epoch);
  if (!epoch) return false;
  const auto self = crypto::validator_index(*epoch, own_);
  return self && consensus::verify_envelope(*self, std::make_shared<const Bytes>(vote),
                                            chain.chain_id(), *epoch, crypto::verifier());
}

void VotePermission::on_told(ReplicaId by, const Bytes& vote) {
  const std::lock_guard lock(mutex_);
  told_by_[by] = vote;
}

/// While blocks are missing, a vote can be of an epoch that this node does not know yet. Such an
/// answer counts later.
void VotePermission::update(const std::set<ReplicaId>& validators, const ledger::Chain& chain) {
  if (is_given_ || is_refused_) return;
  const crypto::EpochRecord& epoch = chain.epoch_at(chain.height().next());
  const std::lock_guard lock(mutex_);
  std::size_t count = 0;
  for (const auto& [by, vote] : told_by_) {
    if (is_missing(vote, chain)) is_refused_ = true;
    const auto position = vote_position(vote);
    const bool is_judged = !position || chain.epoch(position->epoch).has_value();
    count += is_judged && validators.contains(by) ? 1U : 0U;
  }
  if (is_refused_) return;
  const std::size_t quorum = crypto::Quorum{epoch.validators.size()}.quorum(epoch.consensus_kind);
  is_given_ = count + 1 >= quorum;
}

}  // namespace baolian::node
