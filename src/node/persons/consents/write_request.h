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
  v1::WrittenOrToSign out{.request_id = id};
  if (!written) {
    const StaffAction action{call, command, about.hex()};
    TRY(const RequestEvidence evidence, take_evidence(action, in, about));
    content.evidence = commitment_of(evidence.kept.forms.front());
    content.employee = evidence.employee;
    ledger::Operation operation = contracts::make_operation(content, id);
    if (evidence.person_signs) {
      out.to_sign = to_sign(call, operation).at("to_sign");
      return out;
    }
    const bool has_code = !evidence.forms.forms.front().code.empty();
    if (needs_attestor || has_code) {
      TRY(const auto cosignature,
          action.step(call.node.attestation.attest(operation, evidence.forms)));
      operation.cosignatures.push_back(cosignature);
    }
    if (evidence.employee.signed_by == contracts::SignedBy::member) {
      const json prepared = for_employee(call, operation);
      out.to_sign = prepared.at("to_sign");
      out.nonce = text_or(prepared, "nonce", "");
      return out;
    }
    TRY(auto outcome, action.step(send(services, std::move(operation))));
    written = {std::move(outcome), std::move(content), /*repeated=*/false};
  }
  out.written = v1::receipt_of(written->outcome, watch.ms());
  if (written->repeated) out.written->repeated = true;
  const auto asked = contracts::find_event<contracts::ReviewRequested>(written->outcome.receipt);
  if (asked) out.due_ms = asked->due;
  json effects = json::object();
  add_consent_effects(services, written->outcome.receipt, effects);
  read_member(effects, "other_consents", out.other_consents);
  return out;
}

}  // namespace baolian::node::api
