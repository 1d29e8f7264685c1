#include "formats/input/list_json.h"

#include <algorithm>

#include "contracts/adjudication/terms.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/json_parts.h"
#include "ledger/field_limits.h"

namespace baolian::input {
namespace {

using contracts::CatalogKind;

Result<std::vector<contracts::CodeRange>> read_institutions(fhir::StrictObject& object) {
  TRY(const std::vector<std::string> names, object.texts("entries"));
  std::vector<contracts::CodeRange> out;
  for (const std::string& name : names) {
    TRY(fhir::check_visible(name, "entries[" + std::to_string(out.size()) + ']'));
    out.push_back({"", name, name});
  }
  return out;
}

Result<CatalogId> read_list_id(fhir::StrictObject& object, const contracts::CodeList& list) {
  std::string publisher;
  if (object.has("publisher")) {
    TRY(publisher, object.text("publisher"));
  }
  if (object.has("id")) {
    TRY(const std::string text, object.text("id"));
    const auto id = CatalogId::from_hex_text(text);
    if (id && !id->is_zero()) return *id;
    return fail(Errc::bad_argument, "id must be 64 hexadecimal digits, not all of them 0");
  }
  return contracts::derived_list_id(list, publisher);
}

}  // namespace

bool is_list_json(std::string_view text) {
  fhir::JsonNode node;
  const auto object = fhir::parse_strict(text, kListBytesMax, node);
  return object && object->has("kind");
}

Result<ListFile> read_list_json(std::string_view text) {
  fhir::JsonNode node;
  TRY(fhir::StrictObject object, fhir::parse_strict(text, kListBytesMax, node));
  ListFile out;
  contracts::CodeList& list = out.list;
  TRY(const std::string kind, object.text("kind"));
  list.kind = enum_from_name<CatalogKind>(kind).value_or(CatalogKind::code_map);
  if (!contracts::is_list_kind(list.kind)) {
    return fail(Errc::bad_argument, "kind must be one of: institutions, items, diagnoses");
  }
  TRY(list.name, read_name(object));
  TRY(list.entries, list.kind == CatalogKind::institutions
                        ? read_institutions(object)
                        : read_list(object, "entries", read_range));
  std::ranges::sort(list.entries);
  list.entries.erase(std::unique(list.entries.begin(), list.entries.end()), list.entries.end());
  TRY(contracts::check_list(list));
  TRY(ledger::check_field_limits(list));
  TRY(out.id, read_list_id(object, list));
  TRY(object.finish());
  return out;
}

}  // namespace baolian::input
