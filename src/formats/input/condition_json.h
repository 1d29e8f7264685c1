/// The `when` of a product's file: {"settled": ["no"], "class": [0]}. Internal to input.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "contracts/adjudication/product.h"
#include "formats/fhir/strict_object.h"

namespace baolian::input {

/// Reads the member "when", which must be present and name a fact.
Result<contracts::Condition> read_when(fhir::StrictObject& object);
/// Adds the member "when", unless the condition is empty.
void write_when(const contracts::Condition& when, nlohmann::ordered_json& out);
/// "settled = no; hospital_grade = 2, 3".
std::string when_text(const contracts::Condition& when);

}  // namespace baolian::input
