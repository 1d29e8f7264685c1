/// Operations of the membership contract: votes on institutions, nodes and parameters, and the
/// members of an institution (docs/spec/contracts.md, "Membership").
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/operation_kind.h"
#include "core/codec.h"
#include "core/ids.h"
#include "ledger/genesis.h"

namespace baolian::contracts {

/// What an institution may do. Institutions without a row `institution_standing/` are active.
enum class Standing : std::uint8_t {
  active = 1,
  leaving = 2,    ///< may not sell new policies; completes its claims
  suspended = 3,  ///< its members may not sign anything
  removed = 4,    ///< the same for ever; it has no nodes
};
constexpr auto enum_names(Standing) {
  return std::array<std::string_view, 5>{"", "active", "leaving", "suspended", "removed"};
}

struct InstitutionChange {
  InstitutionId id;
  std::string name;
  std::vector<ledger::InstitutionKind> kinds;
  std::string region;

  FIELDS(InstitutionChange){
      FIELD(id, "institution"),
      FIELD(name, between(1, 128), "its new public name"),
      FIELD(kinds, Limits{.max = 6, .min = 1, .ascending = true}, "what it is from now on"),
      FIELD(region, at_most(32), "administrative region"),
  };
};

struct StandingChange {
  InstitutionId id;
  Standing standing{Standing::active};

  FIELDS(StandingChange){FIELD(id, "institution"), FIELD(standing, "what it may do from now on")};
};

/// A further node of an institution, or a new one in the place of an old one.
struct NodeAddition {
  InstitutionId institution;
  ledger::Node node;                  ///< `votes`: it shall vote as soon as it has all blocks
  std::optional<PublicKey> replaces;  ///< consensus key of the old node

  FIELDS(NodeAddition){
      FIELD(institution, "whose node it is"),
      FIELD(node, "keys and address; votes: as soon as it is synced"),
      FIELD(replaces, "consensus key of the node that it replaces"),
  };
};

/// Another address or role of a node.
struct NodeChange {
  PublicKey node;
  std::string address;
  bool votes = false;

  FIELDS(NodeChange){
      FIELD(node, "its consensus key"),
      FIELD(address, at_most(255), "host:port of the peer mesh"),
      FIELD(votes, "validator (1) or observer (0)"),
  };
};

/// New keys for a member whose key was lost. A vote is needed if no other security administrator of
/// the institution can do it.
struct MemberKeyChange {
  InstitutionId institution;
  MemberId member;
  PublicKey signing_key;
  EncryptionKey encryption_key;

  FIELDS(MemberKeyChange){
      FIELD(institution, "of the member"),
      FIELD(member, "whose keys are replaced"),
      FIELD(signing_key, "new key, of the suite"),
      FIELD(encryption_key, "new key, of the suite"),
  };
};

inline constexpr std::uint32_t kInstitutionsAddedMax = 100;

/// A set of changes that takes effect together or not at all.
struct GovernanceChanges {
  std::vector<ledger::Institution> added;  ///< with first members and nodes
  std::vector<ledger::KeyCheck> key_checks;
  std::vector<InstitutionChange> changed;
  std::vector<StandingChange> standings;
  std::vector<NodeAddition> nodes_added;
  std::vector<NodeChange> nodes_changed;
  std::vector<PublicKey> nodes_removed;
  std::vector<MemberKeyChange> member_keys;
  std::vector<crypto::Parameter> parameters;
  std::vector<ledger::InstitutionKind> attestor_kinds;  ///< empty: unchanged
  std::uint16_t protocol_version = 0;                   ///< 0: unchanged

  /// Such changes need Rules::admits_many_institutions.
  bool admits_many() const { return added.size() > 1 || key_checks.size() > 1; }

  FIELDS(GovernanceChanges){
      FIELD(added, at_most(kInstitutionsAddedMax), "new institutions; at most 1 before version 4"),
      FIELD(key_checks, set_of(kInstitutionsAddedMax),
            "check values of new insurers' pseudonym keys; at most 1 before version 4"),
      FIELD(changed, at_most(8), "names, kinds, regions"),
      FIELD(standings, at_most(8),
            "institutions that leave, are suspended, removed or active again"),
      FIELD(nodes_added, at_most(8), "new nodes"),
      FIELD(nodes_changed, at_most(8), "new addresses and roles"),
      FIELD(nodes_removed, set_of(8), "consensus keys"),
      FIELD(member_keys, at_most(8), "for lost keys"),
      FIELD(parameters, set_of(64), "new values"),
      FIELD(attestor_kinds, set_of(6), "institutions whose attestors count; empty = unchanged"),
      FIELD(protocol_version, "0 = unchanged"),
  };
};

/// What a proposal changes about pseudonyms, together with its other changes.
struct PseudonymChange {
  std::vector<InstitutionId> evaluators;
  bool new_keys = false;

  FIELDS(PseudonymChange){
      FIELD(evaluators, at_most(3), "the evaluator in each of the three places; empty = unchanged"),
      FIELD(new_keys, "1: new keys even if the evaluators stay"),
  };
};

/// membership.propose. A security administrator proposes and thereby approves.
struct MembershipPropose {
  static constexpr OperationKind kKind = OperationKind::membership_propose;
  Version<1> version;
  std::string reason;
  GovernanceChanges changes;
  PseudonymChange pseudonyms{};

  FIELDS(MembershipPropose){
      FIELD(reason, at_most(200), "public; nothing about persons"),
      FIELD(changes, "what is proposed"),
  };
  ADDED_FIELD(pseudonyms, "evaluators and new keys");
};

/// membership.approve: the vote of the sender's institution for a proposal.
struct MembershipApprove {
  static constexpr OperationKind kKind = OperationKind::membership_approve;
  Version<1> version;
  ProposalId proposal;

  FIELDS(MembershipApprove){FIELD(proposal, "contract id")};
};

/// membership.reject: the vote of the sender's institution against a proposal.
struct MembershipReject {
  static constexpr OperationKind kKind = OperationKind::membership_reject;
  Version<1> version;
  ProposalId proposal;

  FIELDS(MembershipReject){FIELD(proposal, "contract id")};
};

/// membership.withdraw: the proposing institution takes its proposal back.
struct MembershipWithdraw {
  static constexpr OperationKind kKind = OperationKind::membership_withdraw;
  Version<1> version;
  ProposalId proposal;

  FIELDS(MembershipWithdraw){FIELD(proposal, "contract id")};
};

/// membership.apply: carries out an approved proposal that had to wait for another change.
struct MembershipApply {
  static constexpr OperationKind kKind = OperationKind::membership_apply;
  Version<1> version;
  ProposalId proposal;

  FIELDS(MembershipApply){FIELD(proposal, "contract id")};
};

/// membership.node_synced: a node that shall vote has all blocks and begins to vote with the next
/// epoch.
struct MembershipNodeSynced {
  static constexpr OperationKind kKind = OperationKind::membership_node_synced;
  Version<1> version;
  PublicKey node;
  Height height;  ///< newest block that the node has executed

  FIELDS(MembershipNodeSynced){
      FIELD(node, "its consensus key"),
      FIELD(height, "newest block that it has executed"),
  };
};

/// membership.enrol_member: a person or program of the sender's institution.
struct MembershipEnrolMember {
  static constexpr OperationKind kKind = OperationKind::membership_enrol_member;
  Version<1> version;
  ledger::Member member;

  FIELDS(MembershipEnrolMember){FIELD(member, "keys, roles, validity")};
};

/// membership.suspend_member: the member's key is not valid from this block on.
struct MembershipSuspendMember {
  static constexpr OperationKind kKind = OperationKind::membership_suspend_member;
  Version<1> version;
  MemberId member;

  FIELDS(MembershipSuspendMember){FIELD(member, "of the sender's institution")};
};

/// membership.rotate_key: new keys of a member. The old signing key stays valid for ten minutes, so
/// that work in progress is completed, unless it was stolen.
struct MembershipRotateKey {
  static constexpr OperationKind kKind = OperationKind::membership_rotate_key;
  Version<1> version;
  MemberId member;
  PublicKey signing_key;
  EncryptionKey encryption_key;
  bool stolen = false;

  FIELDS(MembershipRotateKey){
      FIELD(member, "of the sender's institution"),
      FIELD(signing_key, "new key, of the suite"),
      FIELD(encryption_key, "new key, of the suite"),
      FIELD(stolen, "1: the old key ends with this block"),
  };
};

/// membership.pseudonym_keys: an evaluator gives the check values of its two parts of some keys, or
/// states that it destroyed them. Since protocol version 3.
struct MembershipPseudonymKeys {
  static constexpr OperationKind kKind = OperationKind::membership_pseudonym_keys;
  Version<1> version;
  std::uint32_t first_day = 0;
  std::uint32_t round = 0;
  std::uint8_t place = 0;
  GroupElement own;
  GroupElement next;
  bool is_destroyed = false;

  FIELDS(MembershipPseudonymKeys){
      FIELD(first_day, "of the keys, as in their row"),
      FIELD(round, "as in EvaluatorsState"),
      FIELD(place, "of the sender's institution, 0 to 2"),
      FIELD(own, "check value of the part with the number of the place"),
      FIELD(next, "check value of the part (place + 1) % 3"),
      FIELD(is_destroyed, "1: both parts are destroyed; the check values are ignored"),
  };
};

struct AdministratorSignature {
  PublicKey key;
  Signature signature;

  friend auto operator<=>(const AdministratorSignature& a, const AdministratorSignature& b) {
    return a.key <=> b.key;
  }
  FIELDS(AdministratorSignature){
      FIELD(key, "of a security administrator"),
      FIELD(signature, "over the hash that the operation defines"),
  };
};

/// How the chain goes on after more validators were lost than it tolerates.
struct EmergencyPlan {
  Version<1> version;
  Epoch epoch;                        ///< that the plan ends
  Height height;                      ///< of its block, one above the highest executed one
  Hash parent_hash;                   ///< header hash of the highest executed block
  std::vector<PublicKey> validators;  ///< of the next epoch, ascending

  FIELDS(EmergencyPlan){
      FIELD(epoch, "epoch that the plan ends"),
      FIELD(height, "height of the block with the plan"),
      FIELD(parent_hash, "header hash of the block before"),
      FIELD(validators, set_of(1000), "survivors that vote on"),
  };
};

/// membership.emergency: the only operation of a block that no consensus ordered.
struct MembershipEmergency {
  static constexpr OperationKind kKind = OperationKind::membership_emergency;
  Version<1> version;
  EmergencyPlan plan;
  std::vector<AdministratorSignature> signatures;  ///< ascending by key

  FIELDS(MembershipEmergency){
      FIELD(plan, "what is signed"),
      FIELD(signatures, set_of(127), "one of each approving institution"),
  };
};

// ------------------------------------------------------------ from protocol version 1 to 2

/// What security administrators sign to raise the protocol version of a chain of version 1, under
/// ObjectType::governance and the epoch that is in force.
struct VersionSwitchBody {
  Version<1> version;
  std::uint16_t protocol_version = 0;
  TimeMs not_after;

  FIELDS(VersionSwitchBody){
      FIELD(protocol_version, "2"),
      FIELD(not_after, "last block time at which it counts"),
  };
};

/// The only content of membership.propose that a chain of version 1 carries out.
struct VersionSwitch {
  static constexpr OperationKind kKind = OperationKind::membership_propose;
  Version<1> version;
  std::uint16_t protocol_version = 0;
  TimeMs not_after;
  std::vector<AdministratorSignature> signatures;  ///< ascending by key

  FIELDS(VersionSwitch){
      FIELD(protocol_version, "2"),
      FIELD(not_after, "last block time at which the signatures count"),
      FIELD(signatures, set_of(127), "one of each approving institution"),
  };
};

}  // namespace baolian::contracts
