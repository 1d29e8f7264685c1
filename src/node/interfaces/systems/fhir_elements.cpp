#include "node/interfaces/systems/fhir_elements.h"

#include <fmt/format.h>

#include <cmath>

#include "crypto/random.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/fhir/person_number.h"
#include "formats/fhir/persons/identity_documents.h"

namespace baolian::node::r4 {
namespace {

void drop_empty(json& value) {
  if (!value.is_structured()) return;
  for (auto one = value.begin(); one != value.end();) {
    drop_empty(*one);
    one = one->empty() || *one == "" ? value.erase(one) : std::next(one);
  }
}

json entry(json resource, const char* mode) {
  const std::string hex = crypto::random_id<RequestId>().hex();
  return {{"fullUrl", fmt::format("urn:uuid:{:.8}-{:.4}-4{:.3}-8{:.3}-{:.12}", hex, hex.substr(8),
                                  hex.substr(12), hex.substr(15), hex.substr(18))},
          {"resource", std::move(resource)},
          {"search", {{"mode", mode}}}};
}

}  // namespace

std::string hl7_system(std::string_view name) {
  return fmt::format("http://terminology.hl7.org/CodeSystem/{}", name);
}

std::string own_system(std::string_view name) {
  return fmt::format("https://baolian.example/fhir/CodeSystem/{}", name);
}

json coding(const std::string& system, std::string_view code) {
  return code.empty() ? json() : json{{"system", system}, {"code", code}};
}

json coded(const std::string& system, std::string_view code) {
  return {{"coding", json::array({coding(system, code)})}};
}

json identifier(std::string_view kind, const std::string& value) {
  return {{"system", fmt::format("https://baolian.example/fhir/NamingSystem/{}", kind)},
          {"value", value}};
}

json reference(std::string_view type, std::string_view kind, const std::string& value) {
  return {{"type", type}, {"identifier", identifier(kind, value)}};
}

json organization(const Services& services, const InstitutionId& id) {
  json out = reference("Organization", "institution", id.hex());
  out["display"] = institution_name(services.state(), id);
  return out;
}

json patient(const contracts::SubjectId& subject) {
  const std::string audience = subject.is_care() ? "care" : subject.audience.hex();
  return reference("Patient", "pseudonym", audience + "/" + subject.value.hex());
}

json patient(const Services& services, const std::string& number) {
  const auto person = fhir::identifier_of(number, services.genesis.person_id_systems);
  json out = {{"type", "Patient"}, {"identifier", {{"value", person.value}}}};
  if (!person.system.empty()) out["identifier"]["system"] = person.system;
  return out;
}

json money(const Services& services, std::uint64_t minor, bool is_negative) {
  const std::string& currency = services.genesis.currency;
  // The quotient is the double next to the decimal number, so it is printed as that number.
  const double value =
      static_cast<double>(minor) / std::pow(10.0, fhir::currency_minor_digits(currency));
  return {{"value", is_negative ? -value : value}, {"currency", currency}};
}

std::string instant(const Services& services, TimeMs at) {
  const std::string text = fhir::format_time(at, services.genesis.utc_offset_minutes);
  return fmt::format("{:.10}T{:.8}.{:03}{}", text, text.substr(11), at.value % 1000,
                     text.substr(19));
}

void SearchSet::add(json resource) { entries_.push_back(entry(std::move(resource), "match")); }

void SearchSet::warn(std::string_view type, const std::string& text) {
  issues_.push_back({{"severity", "warning"}, {"code", type}, {"diagnostics", text}});
}

std::string SearchSet::text(const std::string& next) && {
  if (!issues_.empty()) {
    entries_.push_back(
        entry({{"resourceType", "OperationOutcome"}, {"issue", issues_}}, "outcome"));
  }
  json out = {{"resourceType", "Bundle"}, {"type", "searchset"}, {"entry", std::move(entries_)}};
  if (!next.empty()) out["link"].push_back({{"relation", "next"}, {"url", next}});
  drop_empty(out);
  return out.dump();
}

}  // namespace baolian::node::r4
