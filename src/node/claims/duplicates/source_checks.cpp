#include "node/claims/duplicates/source_checks.h"

#include <algorithm>
#include <charconv>
#include <cstdlib>

#include "formats/fhir/dates.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/person_number.h"
#include "node/runtime/tables/correction_tables.h"

namespace baolian::node {
namespace {

std::string written_text(const fhir::JsonNode* object, std::string_view key) {
  const fhir::JsonNode* const value = fhir::member_in(object, key);
  return value == nullptr ? "" : value->text;
}

fhir::JsonNode source_tree(const fhir::Discharge& discharge) {
  auto parsed = fhir::parse_json(discharge.source_bundle);
  return parsed ? *std::move(parsed) : fhir::JsonNode{};
}

/// The times by which a file dates itself, with their keys in kSourceTimes.
std::vector<std::pair<Salt, TimeMs>> source_times(const Services& services,
                                                  const fhir::Discharge& discharge,
                                                  const fhir::JsonNode& source) {
  const auto time_at = [&](const fhir::JsonNode* object, std::string_view key,
                           fhir::Precision precision = fhir::Precision::instant) {
    const auto time =
        fhir::parse_fhir_time(written_text(object, key), services.genesis.utc_offset_minutes);
    return time && time->precision == precision ? time->at : TimeMs{};
  };
  TimeMs updated;
  TimeMs issued;
  TimeMs issue_day;
  for (const fhir::JsonNode& entry : source.items_of("entry")) {
    const fhir::JsonNode* const resource = entry.find("resource");
    const std::string type = written_text(resource, "resourceType");
    // No items, because a correction may leave out the newest one.
    if (type != "Claim" && type != "Invoice" && type != "ExplanationOfBenefit") continue;
    updated = std::max(updated, time_at(fhir::member_in(resource, "meta"), "lastUpdated"));
    const std::string_view date = type == "Invoice" ? "date" : "created";
    issued = std::max(issued, time_at(resource, date));
    issue_day = std::max(issue_day, time_at(resource, date, fhir::Precision::day));
  }
  // The date also moves back if a correction drops an invoice, or the discharge was earlier.
  std::string invoices = std::to_string(discharge.payload.discharged.value);
  for (const contracts::Invoice& one : discharge.payload.invoices) invoices += '\n' + one.number;
  std::vector<std::pair<Salt, TimeMs>> out;
  const auto add = [&](const std::string& kind, TimeMs time) {
    if (time != TimeMs{})
      out.emplace_back(name_of(services, discharge.payload.encounter_number, kind), time);
  };
  add("last update", updated);
  add("export", time_at(&source, "timestamp"));
  add("issue " + invoices, issued);
  add("day of issue " + invoices, issue_day);
  return out;
}

/// A date in the lunar calendar, or one computed from an age, can be a year off. The numbers of
/// test persons need no true date.
bool contradicts_number(const fhir::Discharge& discharge, const fhir::JsonNode& source) {
  const contracts::PersonId& person = discharge.payload.person;
  const auto number = fhir::read_person_number(person.value, {person.system});
  if (!number || !number->birth || number->number.starts_with("999999")) return false;
  return std::ranges::any_of(source.items_of("entry"), [&](const fhir::JsonNode& entry) {
    const fhir::JsonNode* const resource = entry.find("resource");
    if (written_text(resource, "resourceType") != "Patient") return false;
    const std::string date = written_text(resource, "birthDate").substr(0, 4);
    int year = 0;
    std::from_chars(date.data(), date.data() + date.size(), year);
    constexpr int kPlaceholderYearMax = 1900;
    return year > kPlaceholderYearMax && std::abs(year - number->birth->year) > 1;
  });
}

}  // namespace

Result<SourceFindings> check_source(const Services& services, const fhir::Discharge& discharge) {
  SourceFindings out;
  const fhir::JsonNode source = source_tree(discharge);
  // The reversal of a wrong person's stay must pass.
  out.contradicts_number =
      !discharge.payload.invoices.empty() && contradicts_number(discharge, source);
  for (const auto& [name, time] : source_times(services, discharge, source)) {
    TRY(const auto reported, services.store.get(kSourceTimes, name));
    if (reported && time < *reported) out.is_older = true;
    if (reported && time > *reported) out.is_newer = true;
  }
  return out;
}

void keep_source_time(const Services& services, const fhir::Discharge& discharge,
                      Changes& changes) {
  for (const auto& [name, time] : source_times(services, discharge, source_tree(discharge)))
    changes.put(kSourceTimes, name, time);
}

Result<void> raise_source_times(const Services& services, const fhir::Discharge& discharge) {
  Changes changes;
  for (const auto& [name, time] : source_times(services, discharge, source_tree(discharge))) {
    TRY(const auto reported, services.store.get(kSourceTimes, name));
    if (!reported || *reported < time) changes.put(kSourceTimes, name, time);
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

}  // namespace baolian::node
