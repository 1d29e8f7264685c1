/// The attestor of a bureau or hospital. It stores evidence of what persons agreed to, decides by
/// it (attestation_decision.h) and signs. docs/spec/node.md describes its files.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "attestation/attestation_decision.h"
#include "contracts/operations.h"
#include "node/persons/attestation/agreed_lists.h"
#include "node/persons/attestation/authorization_codes.h"
#include "node/persons/attestation/enrolled_persons.h"
#include "node/persons/attestation/key_evidence.h"
#include "node/persons/attestation/key_notices.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/consent_forms.h"

namespace baolian::node {

struct SignedByPerson;

inline constexpr Call<AttestRequest, AttestReply> kAttestCall{
    {.callers = active_institution, .timeout_ms = 10'000, .needs_only_connection = true}};
/// A confirmation takes a block.
inline constexpr Call<ConfirmRequest, ConfirmReply> kConfirmCall{
    {.callers = active_institution, .timeout_ms = 20'000, .needs_only_connection = true}};

/// An AttestRequest of this kind has a person's key as its content. The node that has registered
/// the key refuses with kKeyIsStopped if it is stopped, and with another reason if it is not.
inline constexpr std::uint16_t kAsksAboutKey = 0;
inline constexpr const char* kKeyIsStopped =
    "this key is stopped: the employee who registered it is not, or no longer, a data officer. "
    "Register a new key at the counter";

class Attestor {
 public:
  /// Services and notices must outlive the attestor. A node without an attestor key has an attestor
  /// too, which refuses all requests. Returns: Errc::io_failed, Errc::cannot_open.
  static Result<std::unique_ptr<Attestor>> open(const Services& services,
                                                NotificationOutbox& notices);

  bool can_attest() const;
  /// Whether this institution may attest consents to `grantee` that were given at its own counter.
  bool may_attest_for(const InstitutionId& grantee) const {
    return can_attest() && grantee != services_.self;
  }
  /// Returns: Errc::not_authorized with the remedy if this node has no attestor key.
  Result<void> require_key() const;

  /// Signs a consent, the registration of a key or a request (PersonRequest) of a person at this
  /// institution's own counter, or one for which the person shows a one-time code of this attestor.
  /// Returns: Errc::not_authorized or Errc::bad_argument with the reason; Errc::io_failed.
  Result<ledger::Cosignature> sign_own(const ledger::Operation& operation, const ShownForms& forms);

  /// Checks and keeps the person's signature on a consent or request which `from` will send.
  /// Returns: Errc::not_authorized; the errors of Pseudonyms::find().
  Result<void> check_signed(const InstitutionId& from, const ledger::Operation& operation,
                            const SignedByPerson& shown);
  /// Issues a one-time code and sets the times of `authorization`. Requires: can_attest(). Returns:
  /// Errc::not_authorized if this institution itself would benefit; Errc::io_failed.
  Result<std::string> give_code(Authorization authorization);
  AgreedLists& lists() { return *lists_; }
  /// Whether this attestor has signed for a person's key and has evidence for it.
  bool has_evidence_of(const PublicKey& key) const;
  /// The number on the form of that evidence, if it was signed at this institution's counter.
  std::optional<std::string> person_of(const PublicKey& key) const;
  /// The member of this institution who took the form for the key, or issued the code for it.
  Result<std::optional<MemberId>> registrar_of(const PublicKey& key) const;
  /// Returns: Errc::not_authorized if no data officer answers for the key any more (key_history.h).
  Result<void> check_not_stopped(const PublicKey& key) const;
  TimeMs newest_block() const;

  /// An enrolment whose cover starts in the past, to be checked before an officer signs it. The
  /// forms must belong to its lines.
  struct PastCover {
    contracts::PoliciesEnrol content;
    ShownForms forms;
  };
  Result<PastCover> check_past_cover(const InstitutionId& insurer, BytesView content,
                                     BytesView sealed_forms);

 private:
  struct Line;
  struct Judgement {
    AttestationState state{AttestationState::no_evidence};
    std::optional<CodeText> code{};  ///< mark as used before signing
    MemberId issuer{};               ///< of that code
  };
  struct Confirmation;

  explicit Attestor(const Services& services);
  AttestReply answer_request(const InstitutionId& from, const AttestRequest& request);
  Served<ConfirmReply> answer_confirm(const InstitutionId& from, const ConfirmRequest& request,
                                      bool is_last);
  Confirmation judge_consents(const InstitutionId& from, const ShownForms& forms) const;
  bool write_confirmation(Confirmation& confirmation);

  Result<ShownForms> open_forms(BytesView sealed) const;
  /// Checks that an operation has evidence, and marks its code as used.
  Result<void> check_operation(const InstitutionId& from, const ledger::Operation& operation,
                               const ShownForms& forms) const;
  Result<void> check_request(const InstitutionId& from, const PersonRequest& request,
                             const ShownForms& forms) const;
  AuthorizationCodes::Found find_code(const AuthorizationCodes::Shown& shown) const;
  Judgement judge(const InstitutionId& from, const Line& line, const ShownForm& shown) const;
  Judgement judge_person(const InstitutionId& from, const Line& line, const ShownForm& shown) const;
  std::vector<AgreedListHead> lists_of(const Line& line, const ShownForm& shown) const;
  void remember_consent(const contracts::SubjectId& subject, const std::string& number) const;
  Result<void> count_signature(const InstitutionId& from);
  bool has_counter(const InstitutionId& institution) const;
  std::vector<PersonEvidence> evidence_without_code(const InstitutionId& from, const Line& line,
                                                    const ShownForm& shown) const;
  Judgement judge_code(const InstitutionId& from, const Line& line, const ShownForm& shown,
                       const AttestationQuestion& question) const;
  AttestationDecision decide(const AttestationQuestion& question,
                             const std::vector<PersonEvidence>& evidence) const;
  Result<void> remember_enrolled(const ShownForms& forms) const;

  const Services& services_;
  std::optional<AuthorizationCodes> codes_;
  std::unique_ptr<AgreedLists> lists_;
  std::unique_ptr<KeyEvidence> key_evidence_;
  std::unique_ptr<KeyNotices> key_notices_;
  std::unique_ptr<EnrolledPersons> enrolled_;
  std::mutex mutex_;  // guards `signatures_`
  std::map<InstitutionId, std::pair<std::uint32_t, std::uint32_t>> signatures_;  ///< day, count
};

}  // namespace baolian::node
