#include "formats/input/code_map_json.h"

#include <algorithm>

#include "formats/fhir/strict_object.h"
#include "formats/input/json_parts.h"
#include "ledger/field_limits.h"

namespace baolian::input {
namespace {

using contracts::CodeMap;
using contracts::MapEntry;
using contracts::MapTarget;
using contracts::SystemVersion;

Result<SystemVersion> read_system(fhir::StrictObject& map, std::string_view key) {
  TRY(fhir::StrictObject object, map.object(key));
  SystemVersion out;
  TRY(out.system, object.code("system"));
  TRY(out.version, object.text("version"));
  TRY(object.finish());
  return out;
}

Result<MapTarget> read_target(fhir::StrictObject& object) {
  MapTarget out;
  TRY(out.code, object.code("code"));
  TRY(out.name, object.text("name"));
  TRY(object.finish());
  return out;
}

Result<MapEntry> read_entry(fhir::StrictObject& object) {
  MapEntry out;
  TRY(out.source, object.code("source"));
  TRY(out.relation, object.choice<contracts::Relation>("relation"));
  TRY(out.targets, read_list(object, "targets", read_target));
  std::sort(out.targets.begin(), out.targets.end());
  TRY(object.finish());
  return out;
}

}  // namespace

Result<CodeMap> read_code_map_json(std::string_view text) {
  fhir::JsonNode node;
  TRY(fhir::StrictObject object, fhir::parse_strict(text, kCodeMapBytesMax, node));
  CodeMap out;
  TRY(out.name, read_name(object));
  TRY(out.source, read_system(object, "source"));
  TRY(out.target, read_system(object, "target"));
  TRY(out.provenance, object.text("provenance"));
  TRY(out.entries, read_list(object, "entries", read_entry));
  TRY(object.finish());
  std::sort(out.entries.begin(), out.entries.end());
  // This check comes first, because its errors name the entry.
  TRY(contracts::check_code_map(out));
  TRY(ledger::check_field_limits(out));
  return out;
}

}  // namespace baolian::input
