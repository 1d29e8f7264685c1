/// Reads consents and enrolments from the bodies of API requests. For api*.cpp only.
#pragma once

#include <string>
#include <vector>

#include "contracts/events.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/consents/request_api.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/consent_forms.h"

namespace baolian::node::v1 {
struct EnrolledIds;
}  // namespace baolian::node::v1

namespace baolian::node::api {

/// The audience of a consent to this grantee: an insurer has its own, all others share the care
/// audience.
InstitutionId audience_of(const ledger::StateReader& state, const InstitutionId& grantee);
/// Block time at which a civil day begins in the chain's time zone.
TimeMs day_start(const Services& services, std::uint32_t day);
std::uint32_t civil_today(const Services& services);

/// So that late bills and corrections still get a claim.
inline constexpr std::uint32_t kConsentDaysAfterCover = 730;
/// The last day of a consent to an insurer, unless the request names one.
std::uint32_t last_day_of_consent(const Services& services, std::uint32_t cover_to);
/// Of the policies under this pseudonym; nullopt if there is none.
std::optional<std::uint32_t> last_day_of_cover(const Services& services,
                                               const contracts::SubjectId& subject);

/// The input "grantee", an institution of this chain.
Result<InstitutionId> read_grantee(const Services& services,
                                   const std::optional<InstitutionId>& grantee);
/// Reads what a consent allows.
Result<void> read_limits(const v1::ScopeInput& in, std::vector<contracts::Purpose>& purposes,
                         std::vector<contracts::RecordClass>& classes, contracts::Level& level);
/// `last_day`: the input "to".
Result<AgreedScope> read_scope(const Services& services,
                               const std::optional<InstitutionId>& grantee,
                               const v1::ScopeInput& in,
                               const std::optional<std::string>& last_day);

/// The person id in the input "guardian", unless that is empty. It must belong to an adult other
/// than the person.
Result<std::optional<std::string>> read_guardian(const Services& services,
                                                 std::string_view guardian,
                                                 const std::string& person);
/// The input "code"; empty if that is. Returns: Errc::bad_argument for a typing error.
Result<std::string> read_one_time_code(std::string_view typed);

/// What the caller does, as the staff log names it.
struct StaffAction {
  const ApiCall& call;
  std::string name;  ///< the command, such as "consent revoke"
  std::string about;

  Result<void> log(std::string evidence = {}) const;
  /// The same for an action in a person's name, with the evidence that the person wants it.
  Result<void> log_form(const ShownForm& evidence, bool person_signs = false) const;
  /// Logs that the action was refused, if that is certain. Returns the error.
  Error log_refusal(const Error& error) const;
  /// Passes on the result of a step of the action, and logs its refusal.
  template <typename T>
  Result<T> step(Result<T> result) const {
    if (!result) return log_refusal(result.error());
    return result;
  }
};

/// The evidence for a request of a person about a consent or claim that exists.
struct RequestEvidence {
  KeptForms kept;    ///< exactly one
  ShownForms forms;  ///< the same with the code
  bool person_signs = false;
  contracts::Originator employee;
};
/// Stores the form and who acted. Returns: Errc::bad_argument if there is no evidence.
Result<RequestEvidence> take_evidence(const StaffAction& action, const v1::EvidenceInput& in,
                                      const Hash& about);

/// As to_sign(), with a fresh nonce of the caller's key.
v1::WrittenOrToSign for_employee(const ApiCall& call, const ledger::Operation& operation);

v1::ConsentEffects consent_effects(const Services& services, const ledger::Receipt& receipt);

/// The forms of an enrolment as they are shown to an attestor.
ShownForms shown_enrolment(const contracts::PoliciesEnrol& content, const KeptForms& forms,
                           const std::vector<std::string>& codes);

bool has_past_cover(const Services& services, const contracts::PoliciesEnrol& content);

v1::EnrolledIds enrolled_ids(const contracts::PoliciesEnrol& content);

}  // namespace baolian::node::api
