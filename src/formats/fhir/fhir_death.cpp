#include "formats/fhir/fhir_death.h"

#include <algorithm>
#include <string>

namespace baolian::fhir {
namespace {

/// R4 and R5 have different names for the part with the disposition.
Result<bool> has_expired(const BundleEntry& encounter) {
  const std::string place = encounter.place();
  for (const char* name : {"hospitalization", "admission"}) {
    TRY(const JsonNode* part, object_member(*encounter.resource, name, place));
    if (part == nullptr) continue;
    TRY(const JsonNode* disposition, object_member(*part, "dischargeDisposition", place));
    return has_code(disposition, {"exp"}, place);
  }
  return false;
}

/// -1 for any day before the discharge.
std::int64_t days_after_discharge(const std::string& died, CivilDay discharged, int zone) {
  if (const auto time = parse_fhir_time(died, zone)) {
    const auto day = civil_day(time->at, zone);
    return day ? std::max<std::int64_t>(std::int64_t{*day} - discharged, -1) : 0;
  }
  // A year, a month, or a time without its offset. Dates in this form sort as texts.
  const std::string date = died.substr(0, 10);
  const bool is_iso = date.size() == 4 || (date.size() > 4 && date[4] == '-');
  return is_iso && date < format_civil_day(discharged).substr(0, date.size()) ? -1 : 0;
}

}  // namespace

bool is_deceased(const JsonNode& patient) {
  const JsonNode* flag = patient.find("deceasedBoolean");
  const JsonNode* time = patient.find("deceasedDateTime");
  return (time != nullptr && !time->text.empty()) || (flag != nullptr && flag->text == "true");
}

Result<std::optional<contracts::Problem>> stated_death(const BundleEntry& patient,
                                                       const BundleEntry& encounter,
                                                       CivilDay discharged,
                                                       int utc_offset_minutes) {
  TRY(const bool is_expired, has_expired(encounter));
  if (!is_expired && !is_deceased(*patient.resource)) return std::optional<contracts::Problem>();
  const JsonNode* time = patient.resource->find("deceasedDateTime");
  std::int64_t days =
      time != nullptr ? days_after_discharge(time->text, discharged, utc_offset_minutes) : 0;
  if (is_expired) days = std::min<std::int64_t>(days, 0);
  return std::optional(contracts::Problem{contracts::ProblemCode::possible_death, 2 + days});
}

}  // namespace baolian::fhir
