/// The keys of the state: an ASCII prefix, '/', then fixed-width binary fields. Integers in keys
/// are big-endian, so that a scan returns them in ascending order (docs/spec/formats.md, section
/// 17).
///
/// | key | value |
/// |---|---|
/// | epoch/ u64 epoch | EpochRecord |
/// | rules/ | ChainRules |
/// | institution/ institution | InstitutionState |
/// | member/ signing key | MemberState |
/// | member_id/ institution, member | the member's signing key |
/// | members_enrolled/ institution | MembersEnrolled |
/// | nonce/ signing key | NonceWindow |
/// | journal/ institution, vault member | Journal |
/// | governance/ | GovernanceState |
/// | node/ consensus key | NodeState |
/// | institution_standing/ institution | StandingState; none = active |
/// | subject_key/ audience | KeyCheckState |
/// | proposal/ proposal | ProposalState |
/// | proposal_part/ proposal, u8 number | a part of encoded GovernanceChanges |
/// | proposals_of/ institution | RecentProposals |
/// | evaluators/ | EvaluatorsState |
/// | evaluator_place/ institution, u8 place | empty; it has or had this place |
/// | pseudonym_keys/ u32 first day | PseudonymKeysState |
/// | consent/ consent | ConsentState; not for consents that came with a policy |
/// | subject_consent/ audience, subject, consent | empty; not for those that came with a policy |
/// | consent_claim/ consent, claim | empty; exists while the claim is in state filed |
/// | person_key/ audience, subject | PersonKeyState |
/// | person_key_used/ key | empty |
/// | record/ record | RecordState |
/// | record_version/ record, u32 version | RecordVersion |
/// | holder/ record, u32 version, institution | HolderState |
/// | erasure/ record, institution | ErasureState |
/// | grant/ grant | GrantState |
/// | grant_end/ u64 time, grant | empty |
/// | access_source/ institution, name of the system | AccessSourceState |
/// | product/ product, u32 version | ProductState |
/// | product_persons/ product, u32 version, u32 day | ProductPersons |
/// | product_payouts/ product, u16 month | ProductPayouts |
/// | product_entry/ product, u16 month, claim, u16 number, u8 voided | ProductEntry |
/// | catalog/ catalog, u32 version | CatalogState |
/// | catalog_content/ hash | empty |
/// | lists_of_day/ institution | ListsOfDay |
/// | policy/ policy | PolicyState, with the consent that came with the policy |
/// | policy_end/ policy, u64 block time | PolicyEndState |
/// | policy_death/ policy | PolicyDeathState |
/// | death_evidence/ policy, evidence | empty |
/// | subject_policy/ audience, subject, u32 last day of cover, policy | empty |
/// | encounter/ encounter | EncounterState |
/// | invoice/ tag | InvoiceState, reported before protocol version 3 |
/// | invoice/ tag, reporter | InvoiceState |
/// | claim/ claim | ClaimState |
/// | decision/ claim, u16 number | DecisionState |
/// | policy_total/ policy | PolicyTotal |
/// | accumulator/ policy, u16 id | AccumulatorState |
/// | encounter_claim/ encounter, policy | ClaimPointer |
/// | insurer_claim/ insurer, claim | empty |
/// | deadline/ u64 time, claim, u8 kind | empty; for a release in version 3 its GrantState |
/// | deadline/ u64 time, hash of a key access_source/, u8 14 | DueReport |
/// | question/ claim | QuestionState |
/// | missing_delivery/ claim | MissingDelivery |
/// | unopened/ claim, u16 number | UnopenedDecision |
/// | payout/ claim | PayoutState |
/// | account/ insurer, institution, u16 month | AccountState |
/// | account_entry/ insurer, institution, u16 month, claim, u16 number | empty |
/// | deadline/ u64 time, hash of a key account/, u8 11 | DueAccount |
///
/// An "empty" value is a Marker: one byte, its version 1.
#pragma once

#include <optional>

#include "contracts/types.h"
#include "core/bytes.h"
#include "core/ids.h"

namespace baolian::contracts {

/// The value of keys whose existence is the whole information.
struct Marker {
  Version<1> version;

  FIELDS(Marker){};
};

/// The step that a claim or a reporting system waits for.
enum class DeadlineKind : std::uint8_t {
  none = 0,
  insurer_request = 1,   ///< from filing: the insurer requests the bill
  hospital_release = 2,  ///< from the grant: the reporter releases the bill
  insurer_decide = 3,    ///< from opening: the insurer decides
  person_paper = 4,      ///< in waiting_paper: the person brings the missing paper
  insurer_review = 5,    ///< in in_review: a person of the insurer decides
  insurer_pay = 6,       ///< of a decision: the insurer pays
  insurer_explain = 7,   ///< of a decision: the insurer explains what it withholds
  // Since protocol version 2:
  insurer_receive = 8,   ///< from the release: the insurer receives the bill or reports it missing
  hospital_deposit = 9,  ///< bill reported missing: the reporter deposits it
  insurer_open = 10,     ///< of a challenge: the decision is opened
  // Since protocol version 3:
  account_settle = 11,        ///< of a monthly account, not of a claim: both sides settle it
  access_report = 14,         ///< of a system, not of a claim: its institution reports accesses
  hospital_countersign = 15,  ///< from claims.ask: the reporter countersigns a replacement
};
constexpr auto enum_names(DeadlineKind) {
  return std::array<std::string_view, 16>{"none",
                                          "insurer_request",
                                          "hospital_release",
                                          "insurer_decide",
                                          "person_paper",
                                          "insurer_review",
                                          "insurer_pay",
                                          "insurer_explain",
                                          "insurer_receive",
                                          "hospital_deposit",
                                          "insurer_open",
                                          "account_settle",
                                          "",
                                          "",
                                          "access_report",
                                          "hospital_countersign"};
}

namespace keys {

Bytes epoch(Epoch epoch);
Bytes rules();
Bytes institution(const InstitutionId& id);
Bytes members();  ///< prefix of the keys member/, member_id/ and members_enrolled/
Bytes member(const PublicKey& signing_key);
Bytes member_id(const InstitutionId& institution, const MemberId& member);
Bytes nonce(const PublicKey& signing_key);
Bytes journal(const InstitutionId& institution, const MemberId& vault);

/// The rows of governance_state.h.
Bytes governance();
Bytes nodes();  ///< prefix of all nodes
Bytes node(const PublicKey& consensus_key);
Bytes institutions();  ///< prefix of all institutions
Bytes institution_standing(const InstitutionId& id);
Bytes subject_key(const InstitutionId& audience);
Bytes proposals();  ///< prefix of all proposals
Bytes proposal(const ProposalId& id);
Bytes proposal_part(const ProposalId& id, std::uint8_t number);
Bytes proposals_of(const InstitutionId& institution);
Bytes evaluators();
Bytes evaluator_place(const InstitutionId& institution, std::uint8_t place);
Bytes pseudonym_keys();  ///< prefix of all keys
Bytes pseudonym_keys(std::uint32_t first_day);
/// Prefix of the ids of an institution's members.
Bytes member_ids(const InstitutionId& institution);
Bytes members_enrolled(const InstitutionId& institution);

Bytes consent(const ConsentId& id);
/// Prefix of a subject's consents, without those that came with a policy.
Bytes subject_consents(const SubjectId& subject);
Bytes subject_consent(const SubjectId& subject, const ConsentId& consent);
/// Prefix of the claims in state filed that depend on a consent.
Bytes consent_claims(const ConsentId& consent);
Bytes consent_claim(const ConsentId& consent, const ClaimId& claim);

Bytes person_key(const SubjectId& subject);
Bytes person_key_used(const PublicKey& key);

Bytes record(const RecordId& id);
Bytes record_version(const RecordRef& record);
Bytes holder(const RecordRef& record, const InstitutionId& institution);
/// Prefix of the holders of all versions.
Bytes holders_of_record(const RecordId& record);
Bytes erasure(const RecordId& record, const InstitutionId& institution);
Bytes grant(const GrantId& id);
/// Prefix of the ends of all grants, ascending by time.
Bytes grant_ends();
/// Bound in grant_ends(): grants that end at this time or later have greater keys, earlier ones
/// have smaller keys.
Bytes grant_ends_from(TimeMs end);
Bytes grant_end(TimeMs end, const GrantId& id);
Bytes access_sources();  ///< prefix of all systems that report accesses
Bytes access_sources(const InstitutionId& institution);
Bytes access_source(const InstitutionId& institution, std::string_view system);

/// Prefix of all versions of all products.
Bytes products();
Bytes product(const ProductId& id, std::uint32_t version);
Bytes product_persons(const ProductId& id);  ///< prefix of all its days
Bytes product_persons(const ProductId& id, std::uint32_t version, std::uint32_t day);
Bytes product_payouts(const ProductId& id);  ///< prefix of all its months
Bytes product_payouts(const ProductId& id, std::uint16_t month);
/// Prefix of the terms of a month's sum.
Bytes product_entries(const ProductId& id, std::uint16_t month);
Bytes product_entry(const ProductId& id, std::uint16_t month, const ClaimId& claim,
                    std::uint16_t number, bool is_voided);
Bytes catalog(const CatalogId& id, std::uint32_t version);
/// Exists if any version of any code map has this content.
Bytes catalog_content(const Hash& content);
Bytes lists_of_day(const InstitutionId& publisher);
Bytes policy(const PolicyId& id);
/// Prefix of the changes of a policy's last day, the oldest first.
Bytes policy_ends(const PolicyId& id);
Bytes policy_end(const PolicyId& id, TimeMs time);
Bytes policy_death(const PolicyId& id);
/// Exists once a line about a death with this evidence was applied.
Bytes death_evidence(const PolicyId& id, const Commitment& evidence);
/// Prefix of all policies of an insurer, as keys of subject_policy().
Bytes insurer_policies(const InstitutionId& insurer);
/// Prefix of all policies of a subject, ascending by last day of cover.
Bytes subject_policies(const SubjectId& subject);
/// The first key of policies whose cover ends on `last_day` or later.
Bytes subject_policies_from(const SubjectId& subject, std::uint32_t last_day);
Bytes subject_policy(const SubjectId& subject, std::uint32_t last_day, const PolicyId& policy);

Bytes encounter(const EncounterId& tag);
/// The key before protocol version 3, and the prefix of all rows of a tag. See find_invoice().
Bytes invoice(const InvoiceTag& tag);
Bytes invoice(const InvoiceTag& tag, const InstitutionId& reporter);
/// Prefix of all claims, ascending by id.
Bytes claims();
Bytes claim(const ClaimId& id);
/// Prefix of all claims of an encounter.
Bytes encounter_claims(const EncounterId& encounter);
Bytes encounter_claim(const EncounterId& encounter, const PolicyId& policy);
/// Prefix of all claims of an insurer.
Bytes insurer_claims(const InstitutionId& insurer);
Bytes insurer_claim(const InstitutionId& insurer, const ClaimId& claim);
/// Prefix of all deadlines, ascending by time.
Bytes deadlines();
/// Bound in deadlines(): deadlines at this time or later have greater keys, earlier ones have
/// smaller keys.
Bytes deadlines_from(TimeMs due);
Bytes deadline(TimeMs due, const ClaimId& claim, DeadlineKind kind);
/// The fields of a key below deadlines(); nullopt for another key.
struct Deadline {
  TimeMs time;
  ClaimId claim;
  DeadlineKind kind{DeadlineKind::none};
};
std::optional<Deadline> read_deadline(BytesView key);

Bytes decision(const ClaimId& claim, std::uint16_t number);
Bytes question(const ClaimId& claim);
Bytes missing_delivery(const ClaimId& claim);
Bytes unopened(const ClaimId& claim, std::uint16_t number);
Bytes payout(const ClaimId& claim);
Bytes accounts();  ///< prefix of all monthly accounts
Bytes account(const AccountId& id);
/// Prefix of the decisions that an account sums up.
Bytes account_entries(const AccountId& id);
Bytes account_entry(const AccountId& id, const ClaimId& claim, std::uint16_t number);
Bytes policy_total(const PolicyId& policy);
/// Prefix of all accumulators of a policy.
Bytes accumulators(const PolicyId& policy);
Bytes accumulator(const PolicyId& policy, std::uint16_t id);

/// The last 32 bytes of a key as an id, for keys that end with an id. Requires: 32 bytes or more.
template <typename Id>
Id last_id(BytesView key) {
  ASSERT(key.size() >= Id::kSize);
  return Id::from(key.subspan(key.size() - Id::kSize));
}

}  // namespace keys
}  // namespace baolian::contracts
