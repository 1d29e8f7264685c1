/// Which elements of FHIR R4 are lists, numbers or booleans. JSON distinguishes them, XML does not.
/// Covers the resources that a hospital exports with a stay. Internal to fhir/.
#pragma once

#include <string_view>

namespace baolian::fhir {

/// `parent`: name of the element that contains `name`, or the type of the resource.
bool is_fhir_list(std::string_view parent, std::string_view name);
bool is_fhir_number(std::string_view parent, std::string_view name);
bool is_fhir_boolean(std::string_view name);

/// Whether the element has a single value that this folder reads. Without the attribute `value`
/// such an element counts as absent, even if an extension gives a reason.
bool is_fhir_value(std::string_view name);

}  // namespace baolian::fhir
