/// What a FHIR client expects from the server to which it sends its AuditEvents.
#pragma once

#include "formats/access_log/log.h"
#include "node/records/reports/report_api.h"

namespace baolian::node {

/// Other senders of a Bundle read the counts.
bool is_fhir_client(const net::HttpRequest& request);
Result<v1::ShowAuditCapabilities::Out> audit_capabilities(const ApiCall& call,
                                                          const v1::ShowAuditCapabilities::In&);
/// An OperationOutcome. It has the event's id if the event was taken; the API then answers 201.
v1::FhirOutcome outcome_of_create(const ApiCall& call, const access_log::Log& log,
                                  const std::string& counts);
/// Returns: Errc::bad_argument for a transaction with an event that cannot be taken.
Result<std::string> response_to_batch(const ApiCall& call, const access_log::Log& log);

}  // namespace baolian::node
