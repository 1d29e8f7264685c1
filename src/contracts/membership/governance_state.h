/// The state of governance: nodes, standings, proposals. These rows exist from the first block of
/// protocol version 2 on (first_block.cpp).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/membership/events.h"
#include "contracts/membership/operations.h"
#include "core/codec.h"
#include "core/ids.h"
#include "ledger/genesis.h"

namespace baolian::contracts {

enum class NodeDuty : std::uint8_t {
  observes = 1,
  syncs = 2,     ///< observes, and votes once its institution reports that it is synced
  votes = 3,     ///< a validator of the newest fixed epoch
  finishes = 4,  ///< votes until the next epoch begins, then it is no node any more
};
constexpr auto enum_names(NodeDuty) {
  return std::array<std::string_view, 5>{"", "observes", "syncs", "votes", "finishes"};
}

struct NodeState {
  Version<1> version;
  InstitutionId institution;
  ledger::Node node;  ///< `votes` is true for the duties votes and finishes
  NodeDuty duty{NodeDuty::observes};
  std::optional<PublicKey> replaces;  ///< node that ends when this one begins to vote

  FIELDS(NodeState){
      FIELD(institution, "whose node it is"),
      FIELD(node, "keys, address, whether it votes"),
      FIELD(duty, "what it does in the newest fixed epoch"),
      FIELD(replaces, "node that ends when this one begins to vote"),
  };
};

struct StandingState {
  Version<1> version;
  Standing standing{Standing::active};
  TimeMs since;

  FIELDS(StandingState){
      FIELD(standing, "what the institution may do"),
      FIELD(since, "block time, ms"),
  };
};

/// Exists since the first block of protocol version 2.
struct GovernanceState {
  Version<1> version;
  Epoch validators_since;  ///< epoch with which the set of validators last changed

  FIELDS(GovernanceState){FIELD(validators_since, "epoch with which the validators last changed")};
};

struct KeyCheckState {
  Version<1> version;
  Hash check;

  FIELDS(KeyCheckState){FIELD(check, "check value of the pseudonym key")};
};

struct ProposalState {
  Version<1> version;
  InstitutionId by;
  MemberId member;
  std::string reason;
  GovernanceChanges changes;
  TimeMs proposed_at;
  TimeMs expires_at;
  Epoch validators_since;                ///< GovernanceState::validators_since when it was proposed
  std::vector<InstitutionId> approvals;  ///< ascending
  std::vector<InstitutionId> rejections;  ///< ascending
  ProposalOutcome outcome{ProposalOutcome::open};
  PseudonymChange pseudonyms{};

  FIELDS(ProposalState){
      FIELD(by, "institution that proposes"),
      FIELD(member, "its security administrator"),
      FIELD(reason, at_most(200), "as proposed"),
      FIELD(changes, "as proposed"),
      FIELD(proposed_at, "block time, ms"),
      FIELD(expires_at, "last block time of a vote, ms"),
      FIELD(validators_since, "it ends when the validators change after this epoch"),
      FIELD(approvals, set_of(1000), "institutions for it"),
      FIELD(rejections, set_of(1000), "institutions against it"),
      FIELD(outcome, "what became of it"),
  };
  ADDED_FIELD(pseudonyms, "as proposed");
};

inline constexpr std::uint32_t kOpenProposalsMax = 8;
inline constexpr std::uint32_t kRecentProposalsMax = 32;

/// The proposals of an institution that no vote has approved. Since protocol version 3.
struct RecentProposals {
  Version<1> version;
  std::vector<ProposalId> proposals;

  FIELDS(RecentProposals){FIELD(proposals, at_most(kRecentProposalsMax), "oldest first")};
};

}  // namespace baolian::contracts
