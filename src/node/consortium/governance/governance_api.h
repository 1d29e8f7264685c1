/// The routes about members, nodes and votes.
#pragma once

#include "contracts/membership/operations.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(GovernedNode,
    (PublicKey, node, "its consensus key"),
    (InstitutionId, institution, "that runs it"),
    (std::string, institution_name, "its name"),
    (std::string, address, "at which other nodes reach it"),
    (std::string, duty, "observes, syncs, votes or finishes"),
    (std::string, replaces, "the key of the node whose place it takes; or empty"),
    (bool, connected, "it is this node, or its institution is connected to it"),
    (std::uint64_t, protocol_version_max,
     "the newest that its software has, as far as this node knows"));

RECORD(GovernedInstitution,
    (InstitutionId, institution, "its id"),
    (std::string, name, "for people"),
    (std::vector<std::string>, kinds, "such as hospital or insurer"),
    (std::string, region, "as it was admitted"),
    (std::string, standing, "active, leaving, suspended or removed"),
    (std::uint64_t, open_claims, "to decide, pay or explain; 0 unless it is leaving or suspended"),
    (std::uint64_t, waiting_letters, "that it owes; 0 in the same case"),
    (std::uint64_t, policies_in_force, "with cover today or later; 0 in the same case"));

RECORD(EpochParameter,
    (std::uint64_t, id, "its number"),
    (std::string, name, "empty for the weight of an operation"),
    (std::uint64_t, value, "in this epoch"),
    (std::uint64_t, default_, "of the protocol version"));
using NamedParameter = Named<"Parameter", EpochParameter>;

RECORD(ListedEvaluator,
    (InstitutionId, institution, "its id"),
    (std::string, name, "its name"));

RECORD(ListedProposal,
    (ProposalId, proposal, "its id"),
    (InstitutionId, by, "who proposed it"),
    (std::string, by_name, "its name"),
    (std::string, reason, "that it gave"),
    (std::string, outcome, "such as open, approved or expired"),
    (std::string, expired_because, "why it gets no more votes although none decided it; or empty"),
    (TimeMs, proposed_ms, "block time"),
    (TimeMs, expires_ms, "the end of the vote"),
    (std::vector<std::string>, approvals, "names of institutions"),
    (std::vector<std::string>, rejections, "names of institutions"),
    (AnyObject, changes, "the JSON form of its GovernanceChanges"),
    (contracts::PseudonymChange, pseudonyms, "its change of pseudonym key holders or keys"));

struct ShowGovernance {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/governance",
      /// `proposals` has the 50 newest of each institution, and all that this institution's vote
      /// can still pass. `open_claims`, `waiting_letters` and `policies_in_force` are given for an
      /// insurer that is leaving or suspended.
      .summary = "Proposals, votes and the nodes of the network.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Out,
      (std::uint64_t, protocol_version, "of the chain"),
      (Epoch, epoch, "the present one"),
      (Height, first_height, "of that epoch"),
      (std::string, consensus, "its kind: pbft or raft"),
      (std::uint64_t, validators, "of the epoch"),
      (std::vector<GovernedNode>, nodes, "of the network"),
      (std::vector<GovernedInstitution>, institutions, "of the network"),
      (std::vector<NamedParameter>, parameters, "of the epoch"),
      (std::vector<ListedEvaluator>, evaluators, "of pseudonyms, by place"),
      (std::vector<std::string>, attestor_kinds, "of institutions that may attest"),
      (std::vector<ListedProposal>, proposals,
       "the newest 50 of each institution, approved ones, and open ones that this one approves"),
      (std::uint64_t, proposals_left_out, "how many others there are"),
      (std::vector<std::string>, voters, "names of the institutions that may vote"),
      (std::uint64_t, approvals_needed, "for a proposal to pass"),
      (Omitted<Height>, next_epoch_height, "the first block of a pending epoch"),
      (Omitted<std::vector<NamedParameter>>, next_parameters, "of that epoch"));
};

RECORD(OwnMember,
    (MemberId, member, "its id"),
    (std::string, kind, "person or system"),
    (PublicKey, key, "with which it signs"),
    (std::vector<NamedRole>, roles, "on the chain"),
    (std::string, software, "as it was registered"),
    (std::string, name, "that this node keeps; or empty"),
    (TimeMs, valid_from_ms, "the start of its validity"),
    (TimeMs, valid_to_ms, "its end"),
    (bool, valid, "it may act now"),
    (std::string, program, "its name in the node's keystore; or empty"));
using NamedMember = Named<"Member", OwnMember>;

struct ListMembers {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/members",
      /// `program` is the user's name in the node's keystore, or empty. `name` is empty if none
      /// was given.
      .summary = "The users of this institution.",
      .roles = {Role::system_admin, Role::security_admin, Role::audit_admin, Role::compliance,
                Role::auditor},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Out, (std::vector<NamedMember>, members, "also those that have ended"));
};

struct ShowNetworkCard {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/network/card",
      .summary = "The present nodes with proofs, for a node that joins.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  using Out = AnyObject;  ///< the file of network_card.h
};

}  // namespace baolian::node::v1
