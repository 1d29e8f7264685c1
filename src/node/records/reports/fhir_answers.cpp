#include "node/records/reports/fhir_answers.h"

#include "contracts/calendar.h"
#include "formats/access_log/intake.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/base/services.h"
#include "node/runtime/base/version.h"

namespace baolian::node {
namespace {

using api::json;

v1::FhirOutcome outcome_with_issue(const char* severity, const char* code,
                                   const std::string& text) {
  return {.resourceType = "OperationOutcome", .issue = {{severity, code, text}}};
}

/// Empty if the event is taken.
std::string refusal_of_event(const Services& services, const access_log::Line& line) {
  if (!line.defect.empty() || line.patients.empty()) return line.defect;
  const std::uint32_t day = contracts::civil_day(*line.time, services.genesis.utc_offset_minutes);
  return day + access_log::kDaysBack < api::civil_today(services) ? "it is older than 31 days" : "";
}

}  // namespace

bool is_fhir_client(const net::HttpRequest& request) {
  const auto names_fhir = [&](const char* header) {
    return net::find_header(request.headers, header).value_or("").find("fhir") !=
           std::string_view::npos;
  };
  return names_fhir("accept") || names_fhir("content-type") || request.query.contains("_format");
}

Result<v1::ShowAuditCapabilities::Out> audit_capabilities(const ApiCall& call,
                                                          const v1::ShowAuditCapabilities::In&) {
  v1::ShowAuditCapabilities::Out out{
      .resourceType = "CapabilityStatement",
      .status = "active",
      .kind = "instance",
      .date = contracts::civil_date_text(api::civil_today(call.services)),
      .fhirVersion = "4.0.1",
      .format = {"json"}};
  out.software = {{"name", "baolian"}, {"version", version_number()}};
  out.implementation = {{"description", "Takes the AuditEvents of one system"}};
  out.rest.push_back(json::parse(R"({
    "mode": "server", "interaction": [{"code": "batch"}, {"code": "transaction"}],
    "resource": [{"type": "AuditEvent", "interaction": [{"code": "create"}]}]})"));
  return out;
}

v1::FhirOutcome outcome_of_create(const ApiCall& call, const access_log::Log& log,
                                  const std::string& counts) {
  v1::FhirOutcome out = outcome_with_issue("information", "informational", counts);
  if (log.lines.size() == 1 && refusal_of_event(call.services, log.lines.at(0)).empty())
    out.id = log.lines.at(0).event;
  return out;
}

Result<std::string> response_to_batch(const ApiCall& call, const access_log::Log& log) {
  std::string out = R"({"resourceType":"Bundle","type":")" + log.batch + R"(-response")";
  const std::size_t count = log.lines.size() + log.remarks;
  auto line = log.lines.begin();
  for (std::size_t place = 1; place <= count; ++place) {
    json response = {{"status", "200 OK"}};
    if (line != log.lines.end() && line->place == place) {
      const std::string refusal = refusal_of_event(call.services, *line);
      if (refusal.empty()) {
        response = {{"status", "201 Created"}, {"location", "AuditEvent/" + line->event.hex()}};
      } else if (log.batch == "batch") {
        response = {{"status", "400 Bad Request"},
                    {"outcome", api::answer_json(outcome_with_issue("error", "invalid", refusal))}};
      } else {
        return api::bad_body(std::string("entry ")
                                 .append(std::to_string(place))
                                 .append(": ")
                                 .append(refusal)
                                 .append("; nothing was taken. Correct it, or send a batch"));
      }
      ++line;
    }
    out.append(place == 1 ? R"(,"entry":[)" : ",").append(json{{"response", response}}.dump());
  }
  return out + (count > 0 ? "]}" : "}");
}

}  // namespace baolian::node
