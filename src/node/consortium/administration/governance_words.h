/// Proposals in words: what they change, and how many failures the network tolerates afterwards.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "contracts/membership/operations.h"
#include "core/result.h"
#include "crypto/validator_set.h"
#include "node/consortium/administration/words.h"

namespace baolian::node {

/// The answer of GET /v1/governance.
struct GovernanceView {
  nlohmann::json answer;

  /// The row of one of them; nullptr if there is none.
  const nlohmann::json* institution(const InstitutionId& id) const;
  const nlohmann::json* node(const PublicKey& key) const;
  const nlohmann::json* proposal(const ProposalId& id) const;
  /// Name of an institution, or the first digits of its id.
  std::string institution_name(const InstitutionId& id) const;
  /// Finds an institution by its id, the beginning of its id, or its name.
  /// Returns: Errc::not_found, Errc::bad_argument if several fit.
  Result<InstitutionId> find_institution(const std::string& text) const;
  /// Finds a node by its consensus key or the beginning of it.
  Result<PublicKey> find_node(const std::string& text) const;
  /// Finds a proposal by its id or the beginning of it.
  Result<ProposalId> find_proposal(const std::string& text) const;
  /// The protocol version, and the parameters to which the next change applies: those of a pending
  /// epoch, if there is one. Nothing else is filled in.
  crypto::EpochRecord epoch() const;
  /// The evaluator of pseudonyms in each place; empty if the network has none.
  std::vector<InstitutionId> evaluators() const;
  /// Nodes that take this validator's place once they have all blocks.
  std::vector<PublicKey> successors(const PublicKey& validator) const;
};

/// One sentence for each change.
std::vector<Words> words_of(const contracts::GovernanceChanges& changes,
                            const GovernanceView& view);

std::vector<Words> words_of(const contracts::PseudonymChange& change, const GovernanceView& view);

/// Effects that are easily overlooked: what an institution that would be removed still has to do,
/// addresses that a new key of the same node would take back, and names and addresses of others.
std::vector<Words> side_effects(const contracts::GovernanceChanges& changes,
                                const GovernanceView& view);

/// Whether an institution with a validator may still act after the changes.
bool has_voter_after(const contracts::GovernanceChanges& changes, const GovernanceView& view);

/// Validators before and after the changes, and those of them that are connected.
struct Strength {
  std::size_t before = 0;
  std::size_t after = 0;
  std::size_t connected_after = 0;
  crypto::ConsensusKind kind = crypto::ConsensusKind::pbft;

  Words text() const;
  /// Whether the connected validators could not agree after the change.
  bool loses_quorum() const;
};
Strength strength_of(const contracts::GovernanceChanges& changes, const GovernanceView& view);

}  // namespace baolian::node
