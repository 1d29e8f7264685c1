/// What most parts of the node use: the chain, the keys, the stores beside the chain, and the way
/// to submit operations. Each of these is here only; a part that few classes use is an argument of
/// their constructors. node.cpp and institution_parts.cpp own the objects.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "contracts/claims/decision_operations.h"
#include "contracts/rules.h"
#include "contracts/state.h"
#include "crypto/signing.h"
#include "ledger/chain/chain.h"
#include "ledger/genesis.h"
#include "ledger/members.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/member_directory.h"
#include "node/runtime/base/node_keys.h"
#include "vault/record_store.h"
#include "vault/release_gate.h"
#include "vault/subject_keys.h"

namespace baolian::node {

class AttestedConsents;
class ConsentForms;
class Flags;
class LocalStore;
class CommitmentOpenings;
class Peers;
class Pseudonyms;
class PublishedRules;
class Readiness;
class Reconciler;
class RecordAccess;
class StaffLog;
class StaffTasks;
class Submitter;

/// Sends a message to every node of an institution. Never blocks and may lose the message: the
/// caller must send it again if no reply comes.
using SendToInstitution = std::function<void(const InstitutionId&, Bytes)>;

/// What proofs of this chain are checked against: the validators of all its epochs.
vault::TrustRoot trust_root(const ledger::Chain& chain);

struct Services {
  const Config& config;
  const ledger::Genesis& genesis;
  InstitutionId self;
  MemberId vault_member;  ///< this institution's member of role vault
  const NodeKeys& keys;
  const vault::SubjectKeys& subjects;  ///< the old keys; most parts need `pseudonyms`
  const ledger::Chain& chain;
  Submitter& submitter;
  vault::RecordStore& records;
  RecordAccess& access;     ///< opens records after the access is recorded
  const LocalStore& store;  ///< the institution's own data
  StaffLog& staff_log;
  const ConsentForms& forms;
  const CommitmentOpenings& openings;  ///< of commitments on the chain
  Readiness& readiness;
  SendToInstitution send;
  std::function<TimeMs()> clock;
  MemberDirectory& directory;
  AttestedConsents& consents;  ///< of persons
  Pseudonyms& pseudonyms;
  Reconciler& reconciler;  ///< for controllers
  Peers& peers;            ///< for calls between nodes
  Flags& flags;
  PublishedRules& risk_rules;
  StaffTasks& tasks;  ///< what waits for staff, and what it holds

  /// Members as of the next block.
  ledger::Members members() const { return directory.members(); }
  const ledger::StateReader& state() const { return chain.state(); }
  vault::TrustRoot trust() const { return trust_root(chain); }
  /// Those of the next block.
  const crypto::EpochRecord& epoch() const { return chain.epoch_at(chain.height().next()); }
  const crypto::Signer& gateway_key() const { return keys.member(key_name::kGateway); }
  const crypto::Signer& agent_key() const { return keys.member(key_name::kAgent); }
};

bool is_regulator(const ledger::Institution& institution);

/// The program of the institution's node that has all these roles and a key to which others can
/// seal; nullptr if there is none.
const ledger::Member* program_of_node(const ledger::Institution& institution,
                                      const std::vector<ledger::Role>& roles);

/// The member with this signing key; nullopt if the chain has none.
std::optional<contracts::MemberState> member_of_key(const ledger::StateReader& state,
                                                    const PublicKey& key);
/// The member with its present key; nullopt if the chain has none.
std::optional<contracts::MemberState> member_by_id(const ledger::StateReader& state,
                                                   const InstitutionId& institution,
                                                   const MemberId& member);
/// The key to which records for an institution's vault are sealed; nullopt if it has no vault.
std::optional<EncryptionKey> vault_key_of(const ledger::Members& members, const InstitutionId& id);
/// Returns: Errc::not_found if that institution has no vault.
Result<Bytes> seal_to_vault(const Services& services, const InstitutionId& to, BytesView plain);
/// The regulator's key to which escrows are sealed. A key of a regulator's node takes precedence
/// over one of a person. nullopt if no member has the role escrow_reader.
std::optional<EncryptionKey> escrow_key_of(const ledger::Members& members);
/// The regulator whose node opens escrows automatically; nullopt if only persons can open them.
std::optional<InstitutionId> escrow_institution_of(const ledger::Members& members);
/// Every institution of the chain.
std::vector<InstitutionId> all_institutions(const ledger::StateReader& state);
/// The registered name of an institution; if it has none, the first 12 digits of its id.
std::string institution_name(const ledger::StateReader& state, const InstitutionId& id);
/// Whether an institution is a bureau or regulator; without `id`, this one.
bool is_authority(const Services& services, const InstitutionId& id);
bool is_authority(const Services& services);
/// Whether answers about a person leave out what concerns only other hospitals. Staff can invent a
/// form, a record or a key, so nothing shows a hospital's node that the person has asked.
bool hides_other_hospitals(const Services& services);
/// Refuses a step after which a removed insurer would have to act.
Result<void> check_insurer_stays(const ledger::StateReader& state, const InstitutionId& insurer);

/// State of a record and of one of its versions.
struct RecordFacts {
  contracts::RecordState record;
  contracts::RecordVersion version;
};
std::optional<RecordFacts> record_facts(const ledger::StateReader& state,
                                        const contracts::RecordRef& record);

/// A grant with the facts that the release gate needs.
struct GrantView {
  contracts::GrantState grant;
  vault::GrantFacts facts;
};
/// nullopt if the state has no such grant; ended grants are removed from it.
std::optional<GrantView> grant_view(const ledger::StateReader& state, const GrantId& id);

/// Each consent of a subject, also those of its policies, in no particular order.
void for_each_consent(const ledger::StateReader& state, const contracts::SubjectId& subject,
                      const std::function<void(contracts::ConsentState)>& visit);
/// Who can bring any number of consents: the institution that submitted them, with their attestor.
using ConsentSource = std::pair<InstitutionId, InstitutionId>;
inline ConsentSource source_of(const contracts::ConsentState& consent) {
  return {consent.submitted_by, consent.attested_by};
}
struct ConsentsLeftOut {
  std::size_t unattested = 0;
  std::size_t attested = 0;
};
/// Consents of a subject for a list, in the order in which they were given: the first 1,000 of
/// each source. The others are added to `left_out`. Decisions need all: attested_consents.h.
std::vector<contracts::ConsentState> consents_of(const ledger::StateReader& state,
                                                 const contracts::SubjectId& subject,
                                                 ConsentsLeftOut* left_out = nullptr);
/// Whether the hospital corrected this stay after an insurer had decided. The chain flags only the
/// claims that exist then, but a later one has the same wrong bill.
bool is_corrected_too_late(const ledger::StateReader& state, const EncounterId& encounter);

/// A decision in the log of its claim.
struct PostedDecision {
  contracts::ClaimsDecide content;
  TimeMs at;
  std::vector<MemberId> adjusters;  ///< persons who signed it; empty: the program decided
};
/// Whether the chain has this decision and no payment of it. False also after it was voided.
bool is_unpaid(const ledger::StateReader& state, const ClaimId& claim, std::uint16_t number);
/// All decisions of a claim in order. Returns: Errc::pruned if this chain began after the claim.
Result<std::vector<PostedDecision>> decisions_of(const ledger::Chain& chain, const ClaimId& id);
/// Calls `visit` with each entry of a log that may be of this kind of operation, in order, until it
/// returns true. Other institutions can make a log as long as they want, so no number of entries is
/// enough.
void find_entry(const ledger::Chain& chain, const ledger::LogId& log, contracts::OperationKind kind,
                const std::function<bool(const ledger::LogEntry&, const ledger::Operation&)>& visit,
                TimeMs from = {}, TimeMs to = TimeMs{UINT64_MAX});
/// Whether the consent is attested, not revoked, and within its period at `block_time`.
bool is_effective(const contracts::ConsentState& consent, TimeMs block_time);
/// An operation with the proof that it is in a certified block. If the certificate of `height` is
/// not stored, the proof uses the next stored one, at most vault::kLaterHeadersMax blocks later.
/// Returns: Errc::not_certified if none is stored, Errc::not_found for an unknown leaf.
Result<vault::CertifiedOperation> certified_operation(const ledger::Chain& chain, Height height,
                                                      std::uint32_t leaf);

/// Errc::rejected with the text "consent_revoked: sentence advice" for the code of the receipt.
Error receipt_error(const ledger::Receipt& receipt);

}  // namespace baolian::node
