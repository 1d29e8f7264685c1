/// Data types of FHIR R4 as JSON. FHIR allows no null, empty text or empty list.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "node/runtime/base/services.h"

namespace baolian::node::r4 {

using nlohmann::json;

/// The address of a code system of HL7, or of one of this program.
std::string hl7_system(std::string_view name);
std::string own_system(std::string_view name);

json coding(const std::string& system, std::string_view code);
/// A CodeableConcept.
json coded(const std::string& system, std::string_view code);
/// `kind`: of an id of the chain, such as "claim".
json identifier(std::string_view kind, const std::string& value);
/// By identifier, because the node serves no resources of that type.
json reference(std::string_view type, std::string_view kind, const std::string& value);
json organization(const Services& services, const InstitutionId& id);
/// Under the pseudonym that the chain has.
json patient(const contracts::SubjectId& subject);
/// Under the person's number.
json patient(const Services& services, const std::string& number);
json money(const Services& services, std::uint64_t minor, bool is_negative = false);
std::string instant(const Services& services, TimeMs at);

inline constexpr const char* kContentType = "application/fhir+json";

/// The Bundle that answers a search.
class SearchSet {
 public:
  /// Leaves out the resource's empty elements.
  void add(json resource);
  /// Says that something is missing. `type`: an IssueType.
  void warn(std::string_view type, const std::string& text);
  /// The JSON text of a v1::FhirBundle, without a copy of its entries. `next`: the target of the
  /// next page, or empty.
  std::string text(const std::string& next) &&;

 private:
  json entries_ = json::array();
  json issues_ = json::array();
};

}  // namespace baolian::node::r4
