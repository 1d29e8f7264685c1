/// Carries out a request of a person about a consent or claim that exists.
#pragma once

#include "node/persons/consents/consent_request.h"
#include "node/persons/consents/request_api.h"

namespace baolian::node::api {

struct WriteOptions {
  bool needs_attestor = true;         ///< false if the chain lets this institution decide alone
  std::optional<RequestId> own_id{};  ///< of an operation that is one of several for this call
};

/// Writes the request with the signature of an attestor, or returns it for the person's or the
/// employee's own. `about`: the consent or claim. `content`: everything but the evidence.
template <typename Content>
Result<v1::WrittenOrToSign> write_request(const ApiCall& call, const v1::EvidenceInput& in,
                                          Content content, const Hash& about,
                                          const std::string& command,
                                          const WriteOptions& options = {}) {
  const auto& [needs_attestor, own_id] = options;
  const Services& services = call.services;
  const Stopwatch watch;
  TRY(const RequestId id, own_id ? Result<RequestId>(*own_id) : request_id(call, call.body));
  TRY(std::optional<Written<Content>> written, written_before<Content>(services, id));
  if (!written) {
    const StaffAction action{call, command, about.hex()};
    TRY(const RequestEvidence evidence, take_evidence(action, in, about));
    content.evidence = commitment_of(evidence.kept.forms.front());
    content.employee = evidence.employee;
    ledger::Operation operation = contracts::make_operation(content, id);
    if (evidence.person_signs) return to_sign(call, operation);
    const bool has_code = !evidence.forms.forms.front().code.empty();
    if (needs_attestor || has_code) {
      TRY(const auto cosignature,
          action.step(call.node.attestation.attest(operation, evidence.forms)));
      operation.cosignatures.push_back(cosignature);
    }
    if (evidence.employee.signed_by == contracts::SignedBy::member) {
      return for_employee(call, operation);
    }
    TRY(auto outcome, action.step(send(services, std::move(operation))));
    written = {std::move(outcome), std::move(content), /*repeated=*/false};
  }
  v1::WrittenOrToSign out{.written = receipt_of(*written, watch.ms()), .request_id = id};
  const auto asked = contracts::find_event<contracts::ReviewRequested>(written->outcome.receipt);
  if (asked) out.due_ms = asked->due;
  out.other_consents = consent_effects(services, written->outcome.receipt).other_consents;
  return out;
}

}  // namespace baolian::node::api
