#include "formats/fhir/fhir_details.h"

#include <algorithm>
#include <vector>

#include "core/normalized_text.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/fhir_invoice.h"
#include "formats/fhir/money.h"

namespace baolian::fhir {
namespace {

using contracts::BillKind;
using contracts::FactValue;
using contracts::Prescription;
using contracts::ReportKind;

constexpr std::string_view kKindExtension =
    "https://baolian.example/fhir/StructureDefinition/report-kind";
constexpr std::string_view kSettlementExtension =
    "https://baolian.example/fhir/StructureDefinition/settlement-number";
constexpr std::string_view kDiseaseExtension =
    "https://baolian.example/fhir/StructureDefinition/special-disease";
constexpr std::string_view kFactsExtension =
    "https://baolian.example/fhir/StructureDefinition/bill-facts";
constexpr std::string_view kSaleNumberSystem =
    "https://baolian.example/fhir/NamingSystem/sale-number";

/// The code or number in the extension with this url; empty if the node lacks the extension.
Result<std::string> extension_value(const JsonNode& node, std::string_view url,
                                    const std::string& place) {
  TRY(const JsonNode* found, extension(node, url, place));
  if (found == nullptr) return std::string{};
  const std::pair<const JsonNode*, const char*> forms[] = {
      {found, "valueString"},
      {found, "valueCode"},
      {found->find("valueCoding"), "code"},
      {found->find("valueIdentifier"), "value"}};
  for (const auto& [owner, key] : forms) {
    if (owner == nullptr) continue;
    TRY(std::string value, code_member(*owner, key, kIdentifierBytesMax, place));
    if (!normalized(value).empty()) return value;
  }
  return invalid_at(place, "the extension has no valueString or valueCode");
}

// ---------------------------------------------------------------- times

struct StatedTime {
  TimeMs at;
  std::string text;
};

/// Adds the time that `owner` has under `key`, if it names a day.
Result<void> add_time(std::vector<StatedTime>& out, const JsonNode* owner, std::string_view key,
                      const BundleEntry& bill, int zone) {
  constexpr std::size_t kMonthBytes = 7;  // "2026-03"
  if (owner == nullptr) return ok();
  TRY(std::string text, text_member(*owner, key, kTimeBytesMax, bill.place()));
  if (text.size() <= kMonthBytes) return ok();
  TRY(const FhirTime time, with_place(bill.place(), parse_fhir_time(text, zone)));
  out.push_back({time.at, std::move(text)});
  return ok();
}

Result<void> add_item_times(std::vector<StatedTime>& out, const BundleEntry& bill, int zone) {
  for (const JsonNode& item : bill.resource->items_of("item")) {
    TRY(add_time(out, &item, "servicedDate", bill, zone));
    TRY(add_time(out, item.find("servicedPeriod"), "start", bill, zone));
    TRY(add_time(out, item.find("servicedPeriod"), "end", bill, zone));
  }
  return ok();
}

// ---------------------------------------------------------------- prescription

/// The name of the Organization to which a Reference leads, else its display.
Result<std::string> organization_name(const Bundle& bundle, const BundleEntry& from,
                                      const JsonNode* reference, const std::string& place) {
  if (reference == nullptr) return std::string{};
  const BundleEntry* target = bundle.resolve(from, reference);
  if (target != nullptr && target->type == "Organization") {
    TRY(std::string name, text_member(*target->resource, "name", kNameBytesMax, place));
    if (!name.empty()) return name;
  }
  return text_member(*reference, "display", kNameBytesMax, place);
}

/// Takes number and hospital from the identifier, unless an earlier one had a number.
Result<void> take_number(const Bundle& bundle, const BundleEntry& from, const JsonNode& identifier,
                         const std::string& place, Prescription& out) {
  TRY(const bool is_valid, is_in_use(identifier, place));
  TRY(std::string value, code_member(identifier, "value", kIdentifierBytesMax, place));
  if (!is_valid || !out.number.empty() || normalized(value).empty()) return ok();
  out.number = std::move(value);
  TRY(out.hospital, organization_name(bundle, from, identifier.find("assigner"), place));
  return ok();
}

Result<std::optional<std::uint16_t>> days_of_supply(const JsonNode& request,
                                                    const std::string& place) {
  const JsonNode* supply = member_in(request.find("dispenseRequest"), "expectedSupplyDuration");
  if (supply == nullptr) return std::optional<std::uint16_t>{};
  TRY(const std::string value, number_member(*supply, "value", place));
  const std::string unit = text_in(supply, supply->find("code") != nullptr ? "code" : "unit");
  const bool is_in_days = unit.empty() || unit == "D" || unit == "DAY" || unit == "DAYS" ||
                          unit == "天" || unit == "日";
  const Result<std::uint64_t> days = parse_amount(value, 0);
  if (is_in_days && days && *days <= UINT16_MAX) {
    return std::optional(static_cast<std::uint16_t>(*days));
  }
  return invalid_at(place, "give expectedSupplyDuration as a whole number of days (code d)");
}

Result<void> read_request(const Bundle& bundle, const BundleEntry& request, int zone,
                          Prescription& out) {
  const std::string place = request.place();
  TRY(refuse_modifiers(*request.resource, place));
  const std::string status = text_in(request.resource, "status");
  if (status == "CANCELLED" || status == "ENTERED-IN-ERROR") {
    return invalid_at(place, "the prescription of the sale is cancelled or entered in error");
  }
  TRY(const auto identifiers, shared_list(*request.resource, "identifier", place));
  for (const JsonNode& one : identifiers) TRY(take_number(bundle, request, one, place, out));
  std::vector<StatedTime> written;
  TRY(add_time(written, request.resource, "authoredOn", request, zone));
  if (!written.empty()) {
    TRY(out.day, civil_day(written.front().at, zone));
  }
  TRY(out.days_of_supply, days_of_supply(*request.resource, place));
  return ok();
}

/// A prescription that cannot be read refuses the sale: a second filling would not be noticed.
Result<void> add_prescription(const Bundle& bundle, const BundleEntry& claim, int zone,
                              StayDetails& out) {
  const std::string place = claim.place() + " prescription";
  TRY(const JsonNode* reference, object_member(*claim.resource, "prescription", place));
  if (reference == nullptr) return ok();
  Prescription read;
  const BundleEntry* request = bundle.resolve(claim, reference);
  if (request != nullptr && request->type == "MedicationRequest") {
    TRY(read_request(bundle, *request, zone, read));
    out.prescription = request;
  }
  TRY(const JsonNode* identifier, object_member(*reference, "identifier", place));
  if (identifier != nullptr) TRY(take_number(bundle, claim, *identifier, place, read));
  if (read.number.empty()) {
    return invalid_at(place,
                      "it has no number; refer to a MedicationRequest of the file that has an "
                      "identifier, or give the reference an identifier");
  }
  if (out.details.prescription && *out.details.prescription != read) {
    return invalid_at(place, "a sale has one prescription; give each sale a number of its own");
  }
  out.details.prescription = std::move(read);
  return ok();
}

// ---------------------------------------------------------------- extensions

Result<void> add_registration(const BundleEntry& encounter, contracts::BillDetails& out) {
  const std::string place = encounter.place() + " special-disease";
  TRY(const JsonNode* found, extension(*encounter.resource, kDiseaseExtension, place));
  if (found == nullptr) return ok();
  contracts::SpecialDisease read;
  TRY(read.number, extension_value(*found, "number", place));
  TRY(read.code, extension_value(*found, "code", place));
  if (read == contracts::SpecialDisease{}) {
    return invalid_at(place, "give it the parts number and code");
  }
  out.registration = std::move(read);
  return ok();
}

std::vector<const BundleEntry*> extension_owners(const Stay& stay) {
  std::vector<const BundleEntry*> out = stay.claims;
  if (stay.kind != ReportKind::pharmacy_sale) out.push_back(stay.encounter);
  return out;
}

/// An error repeats the text, and one that is no short word could be personal data.
std::string fact_word(const JsonNode* node) {
  const std::string text = node != nullptr ? node->text : "";
  const auto is_letter = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '-';
  };
  const bool is_digit = text.size() == 1 && text[0] >= '0' && text[0] <= '9';
  return is_digit || (text.size() <= 16 && std::ranges::all_of(text, is_letter)) ? text : "?";
}

/// Several resources of a bill may state a fact, if they agree.
Result<void> add_facts(const BundleEntry& owner, contracts::FactValues& out) {
  const std::string place = owner.place() + " bill-facts";
  TRY(const JsonNode* found, extension(*owner.resource, kFactsExtension, place));
  if (found == nullptr) return ok();
  TRY(const auto parts, shared_list(*found, "extension", place));
  if (parts.empty()) return invalid_at(place, "give it one part for each fact");
  contracts::FactValues own;
  for (const JsonNode& part : parts) {
    const JsonNode* value = part.find(part.find("valueCode") ? "valueCode" : "valueString");
    const auto read = contracts::read_stated_fact(fact_word(part.find("url")), fact_word(value));
    if (!read) return invalid_at(place, read.error().context);
    own.push_back(*read);
  }
  for (const FactValue& one : out) {
    if (!std::ranges::contains(own, one)) own.push_back(one);
  }
  if (const auto checked = contracts::check_stated_facts(own); !checked) {
    return invalid_at(place, checked.error().context);
  }
  std::ranges::sort(own);
  out = std::move(own);
  return ok();
}

Result<void> add_settlement_number(const Stay& stay, StayDetails& out) {
  std::string& number = out.details.settlement_number;
  for (const BundleEntry* owner : extension_owners(stay)) {
    TRY(std::string stated, extension_value(*owner->resource, kSettlementExtension,
                                            owner->place() + " settlement-number"));
    if (stated.empty()) continue;
    if (!number.empty() && !same_normalized(number, stated)) out.has_several_settlements = true;
    number = std::move(stated);
  }
  if (out.has_several_settlements) number.clear();
  return ok();
}

}  // namespace

Result<std::optional<BillKind>> stated_kind(const BundleEntry& encounter) {
  const std::string place = encounter.place() + " report-kind";
  TRY(const std::string code, extension_value(*encounter.resource, kKindExtension, place));
  if (code.empty()) return std::optional<BillKind>{};
  if (same_normalized(code, "outpatient")) return std::optional(BillKind::outpatient);
  if (same_normalized(code, "special-outpatient")) {
    return std::optional(BillKind::special_outpatient);
  }
  if (same_normalized(code, "therapy-course")) return std::optional(BillKind::therapy_course);
  return invalid_at(place,
                    "the kind is not known; use special-outpatient, outpatient or therapy-course");
}

bool is_sale(const BundleEntry& entry) {
  if (entry.type != "Claim" || text_in(entry.resource, "use") != "CLAIM") return false;
  const auto has_encounter = [](const JsonNode& owner) {
    const JsonNode* named = owner.find("encounter");
    return named != nullptr && (!named->items.empty() || !named->text.empty());
  };
  const auto is_pharmacy = has_code(entry.resource->find("type"), {"pharmacy"}, entry.place());
  return is_pharmacy && *is_pharmacy && !has_encounter(*entry.resource) &&
         std::ranges::none_of(entry.resource->items_of("item"), has_encounter);
}

Result<std::string> sale_number(const BundleEntry& claim) {
  const std::string place = claim.place();
  TRY(const auto identifiers, list_member(*claim.resource, "identifier", place));
  for (const std::string_view wanted : {kSaleNumberSystem, kInvoiceNumberSystem}) {
    for (const JsonNode& identifier : identifiers) {
      TRY(const bool is_valid, is_in_use(identifier, place));
      TRY(const std::string system, code_member(identifier, "system", kSystemBytesMax, place));
      if (!is_valid || !same_normalized(system, wanted)) continue;
      TRY(std::string value, code_member(identifier, "value", kIdentifierBytesMax, place));
      if (!normalized(value).empty()) return value;
    }
  }
  TRY(std::string id, code_member(*claim.resource, "id", kIdentifierBytesMax, place));
  if (!id.empty()) return id;
  return invalid_at(place, "neither a sale number, an invoice number nor an id names the sale");
}

Result<std::string> time_of_sale(const Stay& stay, int utc_offset_minutes) {
  std::vector<const BundleEntry*> bills = stay.claims;
  bills.insert(bills.end(), stay.void_bills.begin(), stay.void_bills.end());
  std::vector<StatedTime> times;
  for (const BundleEntry* bill : bills) {
    const std::size_t before = times.size();
    const JsonNode* period = bill->resource->find("billablePeriod");
    TRY(add_time(times, period, "start", *bill, utc_offset_minutes));
    if (times.size() == before) TRY(add_item_times(times, *bill, utc_offset_minutes));
    if (times.size() == before) {
      TRY(add_time(times, bill->resource, "created", *bill, utc_offset_minutes));
    }
  }
  return times.empty() ? std::string{} : std::ranges::min(times, {}, &StatedTime::at).text;
}

Result<std::string> last_invoiced(const Stay& stay, int utc_offset_minutes) {
  std::vector<StatedTime> times;
  for (const BundleEntry* bill : stay.is_reversed ? stay.void_bills : stay.claims) {
    TRY(add_time(times, bill->resource->find("billablePeriod"), "end", *bill, utc_offset_minutes));
    TRY(add_item_times(times, *bill, utc_offset_minutes));
  }
  return times.empty() ? std::string{} : std::ranges::max(times, {}, &StatedTime::at).text;
}

Result<StayDetails> read_details(const Bundle& bundle, const Stay& stay, int utc_offset_minutes) {
  StayDetails out;
  out.details.kind = stay.kind;
  if (stay.is_reversed) return out;
  out.details.is_interim = stay.progress == Progress::going_on;
  TRY(add_settlement_number(stay, out));
  if (stay.kind != ReportKind::pharmacy_sale) {
    TRY(add_registration(*stay.encounter, out.details));
    return out;
  }
  for (const BundleEntry* claim : stay.claims) {
    TRY(add_prescription(bundle, *claim, utc_offset_minutes, out));
  }
  return out;
}

Result<std::optional<contracts::BillContext>> read_context(const Stay& stay) {
  contracts::BillContext out{.is_ordinary_visit = stay.is_ordinary_visit};
  if (!stay.is_reversed) {
    for (const BundleEntry* owner : extension_owners(stay)) TRY(add_facts(*owner, out.facts));
  }
  constexpr auto kEmergency = contracts::BillFact::emergency;
  if (stay.is_ordinary_visit && !contracts::find_fact(out.facts, kEmergency)) {
    contracts::set_fact(out.facts,
                        {kEmergency, stay.is_emergency ? FactValue::kYes : FactValue::kNo});
  }
  return out.facts.empty() ? std::nullopt : std::optional(std::move(out));
}

}  // namespace baolian::fhir
