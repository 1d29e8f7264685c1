/// Reads consents and enrolments from the bodies of API requests. For api*.cpp only.
#pragma once

#include <string>
#include <vector>

#include "contracts/events.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/consent_forms.h"

namespace baolian::node::v1 {
struct AttestedPolicy;
struct Attestations;
struct EnrolledIds;
}  // namespace baolian::node::v1

namespace baolian::node::api {

/// The audience of a consent to this grantee: an insurer has its own, all others share the care
/// audience.
InstitutionId audience_of(const ledger::StateReader& state, const InstitutionId& grantee);
/// Block time at which a civil day begins in the chain's time zone.
TimeMs day_start(const Services& services, std::uint32_t day);
std::uint32_t civil_today(const Services& services);

/// Reads "grantee", an institution of this chain.
Result<InstitutionId> read_grantee(const Services& services, const json& body);
/// Reads what a consent allows.
Result<void> read_limits(const json& body, std::vector<contracts::Purpose>& purposes,
                         std::vector<contracts::RecordClass>& classes, contracts::Level& level);
/// Reads "grantee", "purposes", "classes", "level_max" and "to", the last civil day.
Result<AgreedScope> read_scope(const Services& services, const json& body);

/// The person id in "guardian", if present. It must belong to an adult other than the person.
Result<std::optional<std::string>> read_guardian(const Services& services, const json& body,
                                                 const std::string& person);
/// The one-time code in "code"; empty if missing. Returns: Errc::bad_argument for a typing error.
Result<std::string> read_one_time_code(const json& object);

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
  std::optional<contracts::Originator> employee;  ///< since protocol version 3
};
/// Reads the evidence_fields(), and stores the form and who acted. Returns:
/// Errc::bad_argument if there is no evidence.
Result<RequestEvidence> take_evidence(const StaffAction& action, const Hash& about);

/// As to_sign(), with a fresh nonce of the caller's key.
json for_employee(const ApiCall& call, const ledger::Operation& operation);

/// Adds what a person would not expect after the operation: "note" if a consent to an insurer
/// serves no policy or ends too early, "other_consents" if other consents outlast a revocation.
void add_consent_effects(const Services& services, const ledger::Receipt& receipt, json& out);

/// Writes such a request with the signature of an attestor, or returns it for the person's or the
/// employee's own. `about`: the consent or claim. `content`: everything but the evidence.
/// `needs_attestor` is false if the chain lets this institution decide alone.
template <typename Content>
Result<std::string> write_request(const ApiCall& call, Content content, const Hash& about,
                                  const std::string& command, bool needs_attestor = true) {
  const Services& services = call.services;
  const Stopwatch watch;
  TRY(const RequestId id, request_id(call, call.body));
  TRY(std::optional<Written<Content>> written, written_before<Content>(services, id));
  if (!written) {
    const StaffAction action{call, command, about.hex()};
    TRY(const RequestEvidence evidence, take_evidence(action, about));
    content.evidence = commitment_of(evidence.kept.forms.front());
    content.employee = evidence.employee;
    ledger::Operation operation = contracts::make_operation(content, id);
    if (evidence.person_signs) return to_sign(call, operation).dump();
    const bool has_code = !evidence.forms.forms.front().code.empty();
    if (needs_attestor || has_code) {
      TRY(const auto cosignature,
          action.step(call.node.attestation.attest(operation, evidence.forms)));
      operation.cosignatures.push_back(cosignature);
    }
    if (content.employee && content.employee->signed_by == contracts::SignedBy::member) {
      return for_employee(call, operation).dump();
    }
    TRY(auto outcome, action.step(send(services, std::move(operation))));
    written = {std::move(outcome), std::move(content), /*repeated=*/false};
  }
  json out = write_fields(*written, watch.ms());
  const auto asked = contracts::find_event<contracts::ReviewRequested>(written->outcome.receipt);
  if (asked) out["due_ms"] = asked->due.value;
  add_consent_effects(services, written->outcome.receipt, out);
  return out.dump();
}

/// The one-time code of each line; empty for lines without one.
Result<std::vector<std::string>> read_line_codes(const json& body);
/// The forms of an enrolment as they are shown to an attestor.
ShownForms shown_enrolment(const contracts::PoliciesEnrol& content, const KeptForms& forms,
                           const std::vector<std::string>& codes);

bool has_past_cover(const Services& services, const contracts::PoliciesEnrol& content);

v1::EnrolledIds enrolled_ids(const contracts::PoliciesEnrol& content);
/// Calls note_state() for each policy.
v1::Attestations note_states(const Services& services, const contracts::PoliciesEnrol& content,
                             const std::vector<AttestationState>& states);
/// Also keeps the reason of a refusal, for the overview of a product's enrolment.
v1::AttestedPolicy note_state(const Services& services, const PolicyId& policy,
                              AttestationState state);

}  // namespace baolian::node::api
