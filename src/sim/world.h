/// The simulated network: a genesis with toy keys and one institution per node.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "consensus/engine.h"
#include "core/prng.h"
#include "crypto/signing.h"
#include "ledger/genesis.h"
#include "ledger/transaction.h"
#include "replica/executor.h"

namespace baolian::sim {

/// A member that sends transactions.
struct Sender {
  std::shared_ptr<const crypto::Signer> signer;
  InstitutionId institution;
  MemberId member;  ///< a person: clinician
  MemberId vault;   ///< the institution's vault
};

/// The security administrator of a node's institution.
struct Administrator {
  std::shared_ptr<const crypto::Signer> signer;
  PublicKey node;       ///< consensus key
  std::string address;  ///< of the node
};

struct World {
  ledger::Genesis genesis;
  ChainId chain_id;
  /// By ReplicaId: validators ascending by key, then observers ascending by key.
  std::vector<std::shared_ptr<const crypto::Signer>> node_signers;
  std::size_t validator_count = 0;
  std::vector<Sender> senders;                ///< two per institution: a clinician and a gateway
  std::vector<Administrator> administrators;  ///< by ReplicaId; none under protocol version 1
  /// Simulates governance: the blocks that fix a change of validators. Empty: none.
  node::EpochChanges epoch_changes;

  std::vector<PublicKey> node_keys() const;  ///< by ReplicaId
  bool is_validator(consensus::ReplicaId id) const { return id < validator_count; }
  ledger::Transaction sign(const crypto::Signer& sender, Nonce nonce, TimeMs expires_at,
                           std::vector<ledger::Operation> operations) const;
};

/// A member that is valid for ten years; without `id` it is drawn. `responsible` is for systems.
ledger::Member make_member(Prng& prng, ledger::MemberKind kind, std::vector<ledger::Role> roles,
                           const MemberId& responsible, const crypto::Signer& signer,
                           std::optional<MemberId> id = {});
/// A world without institutions.
World begin_world(std::string name, ledger::InstitutionKind attestor);
/// Adds an institution with a node of its own. Requires: those that vote are added first.
void add_institution(Prng& prng, World& world, ledger::Institution institution, bool votes);
/// Numbers the nodes and fixes the genesis.
void finish_world(Prng& prng, World& world, bool has_administrators);

/// A change of validators, fixed by the first block at or above `height` in the previous epoch.
struct PlannedChange {
  Height height;
  std::vector<consensus::ReplicaId> validators;  ///< by their ReplicaId in the world
};
/// Plans the changes from epoch 0 to 1, from 1 to 2 and so on.
void plan_changes(World& world, const std::vector<PlannedChange>& changes);

/// Makes a world that depends only on its arguments. Under protocol version 2, institutions change
/// the validators by votes.
World make_world(std::size_t validators, std::size_t observers, std::uint64_t seed,
                 crypto::ConsensusKind consensus = crypto::ConsensusKind::pbft,
                 std::uint16_t protocol_version = 1);

}  // namespace baolian::sim
