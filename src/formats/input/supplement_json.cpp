#include "formats/input/supplement_json.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "core/decimal.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/payload.h"
#include "formats/fhir/strict_object.h"
#include "formats/input/json_parts.h"
#include "ledger/field_limits.h"

namespace baolian::input {

using namespace fhir;
namespace {

using contracts::BillSupplement;
using contracts::ItemClass;
using Json = nlohmann::ordered_json;

Result<ItemClass> read_item_class(fhir::StrictObject& object) {
  ItemClass out;
  TRY(out.item, read_u16(object, "item"));
  TRY(out.catalogue_class, object.choice<CatalogueClass>("class"));
  TRY(object.finish());
  if (out.catalogue_class == CatalogueClass::unknown) {
    return fail(Errc::bad_argument, object.place("class") + " must be A, B or C");
  }
  return out;
}

Result<Item> read_line(fhir::StrictObject& object, unsigned minor_digits) {
  Item out;
  TRY(out.invoice, read_u16(object, "invoice"));
  TRY(out.name, object.text("name"));
  TRY(out.code, object.code("code"));
  TRY(out.amount, object.amount("amount", minor_digits));
  TRY(out.catalogue_class, object.choice<CatalogueClass>("class"));
  if (object.has("system")) {
    TRY(out.system, object.code("system"));
  }
  if (object.has("day")) {
    TRY(out.day, object.date("day"));
  }
  TRY(object.finish());
  return out;
}

}  // namespace

Result<BillSupplement> read_supplement_json(std::string_view text, unsigned minor_digits) {
  fhir::JsonNode node;
  TRY(fhir::StrictObject object, fhir::parse_strict(text, kSupplementBytesMax, node));
  BillSupplement out;
  if (object.has("items")) {
    TRY(out.item_classes, read_list(object, "items", read_item_class));
  }
  if (object.has("lines")) {
    TRY(out.items, read_list(object, "lines", read_line, minor_digits));
  }
  if (object.has("note")) {
    TRY(out.note, object.text("note"));
  }
  TRY(object.finish());
  std::sort(out.item_classes.begin(), out.item_classes.end());
  const auto same_item = [](const ItemClass& a, const ItemClass& b) { return a.item == b.item; };
  if (std::adjacent_find(out.item_classes.begin(), out.item_classes.end(), same_item) !=
      out.item_classes.end()) {
    return fail(Errc::bad_argument, "items name the same item twice");
  }
  TRY(ledger::check_field_limits(out));
  return out;
}

std::string write_supplement_json(const BillSupplement& supplement, unsigned minor_digits) {
  Json out = {{"items", Json::array()}, {"lines", Json::array()}, {"note", supplement.note}};
  for (const ItemClass& one : supplement.item_classes) {
    out["items"].push_back({{"item", one.item}, {"class", enum_name(one.catalogue_class)}});
  }
  for (const Item& line : supplement.items) {
    Json one = {{"invoice", line.invoice},
                {"name", line.name},
                {"code", line.code},
                {"amount", decimal_text(line.amount.value_or(0), minor_digits)},
                {"class", enum_name(line.catalogue_class)}};
    if (!line.system.empty()) one["system"] = line.system;
    if (line.day) one["day"] = fhir::format_civil_day(*line.day);
    out["lines"].push_back(std::move(one));
  }
  return out.dump(1) + '\n';
}

}  // namespace baolian::input
