/// Decides whether an attestor may sign for a person. Nodes and the simulator call the same
/// function. It is pure: it uses no clock, file, socket or key.
///
/// The rule: an attestor confirms an agreement only if its evidence does not come from the
/// institution that benefits, and only within the scope of that evidence.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "attestation/person_number.h"
#include "contracts/consent/operations.h"
#include "ledger/storage/state_view.h"
#include "ledger/transaction.h"

namespace baolian::node {

enum class EvidenceKind : std::uint8_t {
  code = 1,         ///< a one-time code that the attestor gave to the person
  form = 2,         ///< a form signed at a counter of a bureau or hospital
  agreed_list = 3,  ///< the bureau's own list of persons who agreed
};
constexpr auto enum_names(EvidenceKind) {
  return std::array<std::string_view, 4>{"", "code", "form", "agreed_list"};
}

/// The act of a person that the attestor is asked to confirm.
enum class AttestedAct : std::uint8_t {
  consent = 1,       ///< gave a consent, separately or with an enrolment
  register_key = 2,  ///< has a key for his signatures
  revoke = 3,        ///< ends a consent
  withdraw = 4,      ///< withdraws a claim
  review = 5,        ///< wants a decision to be reviewed
  end = 6,           ///< ends a policy early
};
constexpr auto enum_names(AttestedAct) {
  return std::array<std::string_view, 7>{"",         "consent", "register_key", "revoke",
                                         "withdraw", "review",  "end"};
}

/// The scope of an agreement.
struct AgreedScope {
  InstitutionId grantee;  ///< who may read; for a key: who requests its registration
  std::vector<contracts::Purpose> purposes;
  std::vector<contracts::RecordClass> classes;
  contracts::Level level{contracts::Level::one};
  TimeMs to;  ///< block time at which it ends

  FIELDS(AgreedScope){
      FIELD(grantee, "who may read; of a key: who asks"),
      FIELD(purposes, Limits{.max = 8, .min = 1, .ascending = true}, "for what"),
      FIELD(classes, Limits{.max = 5, .min = 1, .ascending = true}, "which classes of records"),
      FIELD(level, "highest level included"),
      FIELD(to, "block time from which it no longer holds, ms"),
  };
};
AgreedScope scope_of(const contracts::ConsentTerms& terms);

/// One piece of evidence that the attestor has.
struct PersonEvidence {
  EvidenceKind kind{EvidenceKind::code};
  AttestedAct act{AttestedAct::consent};
  contracts::SubjectId subject;  ///< the person, for the audience of the consent or key
  contracts::Giver giver{contracts::Giver::self};
  InstitutionId taken_by;  ///< the institution that took it: the attestor or a hospital
  AgreedScope scope;
  /// Time of the newest block when the evidence was taken. A later revocation makes the evidence
  /// invalid. No list, however new, undoes the revocation of the person's last consent.
  TimeMs agreed_at;
};

/// The attestation that is requested.
struct AttestationQuestion {
  AttestedAct act{AttestedAct::consent};
  contracts::SubjectId subject;
  contracts::Giver giver{contracts::Giver::self};
  AgreedScope scope;                     ///< for a key only `grantee` is used
  const PersonNumber* person = nullptr;  ///< from the form; null if it has no valid number
  InstitutionId attestor;                ///< the institution that would sign
  /// The same person in other years or visits. A revocation there counts too.
  std::vector<contracts::SubjectId> other_subjects{};
};

/// The result for one person, as nodes exchange and display it.
enum class AttestationState : std::uint8_t {
  confirmed = 1,
  no_evidence = 2,
  beyond_evidence = 3,
  revoked_since = 4,
  needs_guardian = 5,
  no_person_number = 6,
  form_differs = 7,
  consent_unknown = 8,
  consent_over = 9,
  code_wrong = 10,
  code_used = 11,
  code_expired = 12,
  codes_blocked = 13,
  not_answered = 14,
  not_written = 15,
};
constexpr auto enum_names(AttestationState) {
  return std::array<std::string_view, 16>{"",
                                          "confirmed",
                                          "no_evidence",
                                          "beyond_evidence",
                                          "revoked_since",
                                          "needs_guardian",
                                          "no_person_number",
                                          "form_differs",
                                          "consent_unknown",
                                          "consent_over",
                                          "code_wrong",
                                          "code_used",
                                          "code_expired",
                                          "codes_blocked",
                                          "not_answered",
                                          "not_written"};
}
/// What the state means and what to do, as a sentence without personal data.
std::string_view attestation_sentence(AttestationState state);

struct AttestationDecision {
  AttestationState state{AttestationState::no_evidence};
  std::size_t evidence = 0;  ///< index of the evidence that was sufficient, if confirmed
};

/// Decides on one attestation. `state` is searched for consents that the person revoked.
/// `block_time` and `utc_offset_minutes` (genesis) determine the current day, to recognize persons
/// under 18.
AttestationDecision decide_attestation(const AttestationQuestion& question,
                                       std::span<const PersonEvidence> evidence,
                                       const ledger::StateReader& state, TimeMs block_time,
                                       std::int16_t utc_offset_minutes);

/// A request of a person about something that exists: AttestedAct::revoke and later ones.
struct PersonRequest {
  AttestedAct act{AttestedAct::revoke};
  Hash about;                    ///< the consent, claim or policy
  contracts::SubjectId subject;  ///< its person
  InstitutionId affected;        ///< grantee of the consent or insurer of the claim
  InstitutionId reporter;        ///< of the claim; zeros for a consent
  Commitment evidence;           ///< to the form
  std::uint16_t earlier = 0;     ///< changes with each such request on the chain: they repeat
};
/// The request in an operation. Returns: Errc::bad_argument for another kind of operation;
/// Errc::not_found if the chain has no such consent or claim.
Result<PersonRequest> request_in(const ledger::Operation& operation,
                                 const ledger::StateReader& state);

/// A hospital, or a pharmacy that is no insurer: that one would vouch for its own customers.
bool has_patients(const ledger::StateReader& state, const InstitutionId& institution);

/// Whether a form that the person signed at the counter of this institution is evidence for the
/// request. The bureau serves everybody. A hospital or pharmacy serves persons about consents, and
/// about claims that it reported. The word of the affected institution does not count.
bool is_served_at(const PersonRequest& request, const InstitutionId& counter,
                  const ledger::StateReader& state);

/// Whether a person's key that this institution registered is evidence for the request. The
/// affected institution could have made the key itself. It gains nothing only by revoking a consent
/// under a care pseudonym: no claim rests on that.
bool key_counts_for(const PersonRequest& request, const InstitutionId& registered_by);

}  // namespace baolian::node
