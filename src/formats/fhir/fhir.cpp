#include "formats/fhir/fhir.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>
#include <utility>

#include "core/normalized_text.h"
#include "core/text_file.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/fhir_death.h"
#include "formats/fhir/fhir_details.h"
#include "formats/fhir/fhir_diagnosis.h"
#include "formats/fhir/fhir_file.h"
#include "formats/fhir/fhir_invoice.h"
#include "formats/fhir/fhir_person.h"
#include "formats/fhir/fhir_stays.h"
#include "formats/fhir/national/bundle.h"
#include "formats/fhir/person_number.h"

namespace baolian::fhir {
namespace {

constexpr std::size_t kDischargesMax = 1000;
// Limit for the source records of all stays of a file together, as a multiple of bytes_max.
// Otherwise a large resource that every stay refers to would be copied up to a thousand times.
constexpr std::size_t kSourceFactorMax = 16;

Result<void> check_options(const FhirOptions& options) {
  if (!options.currency.empty() && !is_currency_code(options.currency)) {
    return fail(Errc::bad_argument, "the currency must be three capital letters, such as CNY");
  }
  if (options.minor_digits > kMinorDigitsMax) {
    return fail(Errc::bad_argument, "the currency has too many minor digits");
  }
  if (options.utc_offset_minutes < -14 * 60 || options.utc_offset_minutes > 14 * 60) {
    return fail(Errc::bad_argument, "the UTC offset must be within 14 hours");
  }
  for (const std::string& system : options.person_id_systems) {
    if (system.empty() || system.size() > kSystemBytesMax) {
      return fail(Errc::bad_argument, "a person identifier system is empty or too long");
    }
  }
  return ok();
}

// The period of an Encounter. R4 and R5 have different names for it.
Result<const JsonNode*> period_of(const BundleEntry& encounter, const std::string& place) {
  for (const char* name : {"period", "actualPeriod"}) {
    TRY(const JsonNode* period, object_member(*encounter.resource, name, place));
    if (period != nullptr) return period;
  }
  return fail(Errc::fhir_invalid, place + " is missing");
}

// Start and end as written. A stay that has not ended takes its end from its bills.
Result<void> find_period(const Stay& stay, int zone, const std::string& place, Discharge& out) {
  if (stay.kind == contracts::ReportKind::pharmacy_sale) {
    TRY(out.admitted_text, time_of_sale(stay, zone));
    out.discharged_text = out.admitted_text;
    if (!out.admitted_text.empty()) return ok();
    return invalid_at(place, "a sale needs its day; give billablePeriod.start");
  }
  TRY(const JsonNode* period, period_of(*stay.encounter, place));
  TRY(out.admitted_text, text_member(*period, "start", kTimeBytesMax, place));
  TRY(out.discharged_text, text_member(*period, "end", kTimeBytesMax, place));
  if (stay.progress == Progress::finished) return ok();
  if (stay.progress == Progress::going_on || out.discharged_text.empty()) {
    TRY(out.discharged_text, last_invoiced(stay, zone));
  }
  if (out.discharged_text.empty() && stay.is_reversed) out.discharged_text = out.admitted_text;
  if (!out.admitted_text.empty() && !out.discharged_text.empty()) return ok();
  return invalid_at(place,
                    "a stay that has not ended needs its start, and its bill billablePeriod.end "
                    "or the dates of its items");
}

Result<void> read_period(const Stay& stay, const FhirOptions& options, Discharge& discharge) {
  const std::string place = stay.encounter->place() + " period";
  ClaimPayload& payload = discharge.payload;
  TRY(find_period(stay, options.utc_offset_minutes, place, discharge));
  std::int64_t bare_dates = 0;
  const auto read = [&](const std::string& text, TimeMs& at, CivilDay& day) -> Result<void> {
    if (text.empty()) {
      return invalid_at(place, "a finished stay has a start and an end");
    }
    TRY(const FhirTime time, with_place(place, parse_fhir_time(text, options.utc_offset_minutes)));
    if (time.precision == Precision::day) ++bare_dates;
    at = time.at;
    TRY(day, civil_day(at, options.utc_offset_minutes));
    return ok();
  };
  TRY(read(discharge.admitted_text, payload.admitted, payload.admitted_day));
  TRY(read(discharge.discharged_text, payload.discharged, payload.discharged_day));
  if (options.today && payload.discharged_day > *options.today) {
    return invalid_at(
        place, stay.progress == Progress::going_on
                   ? "the last invoiced day lies in the future; correct the dates of the bill"
                   : "the discharge lies in the future; report it when it has happened");
  }
  // Sales and interim bills need days only.
  if (stay.progress != Progress::finished || stay.kind == contracts::ReportKind::pharmacy_sale) {
    if (payload.discharged_day == payload.admitted_day) {
      payload.discharged = std::max(payload.discharged, payload.admitted);
    }
    bare_dates = 0;
  }
  if (bare_dates > 0) payload.problems.push_back({ProblemCode::time_without_hours, bare_dates});
  // A date without time does not show the order of two events on the same day.
  const bool is_known_order = bare_dates == 0 || payload.discharged_day != payload.admitted_day;
  if (payload.discharged < payload.admitted && is_known_order) {
    payload.problems.push_back(
        {ProblemCode::discharged_before_admitted,
         static_cast<std::int64_t>(payload.admitted.value - payload.discharged.value)});
  }
  return ok();
}

// What an identifier of an Encounter says about the stay, by its type (HL7 v2 table 0203).
enum class NumberOf : std::uint8_t { stay, unknown, person };

Result<NumberOf> what_is_numbered(const JsonNode& identifier, const std::string& place) {
  TRY(const JsonNode* type, object_member(identifier, "type", place));
  TRY(const bool is_visit, has_code(type, {"VN"}, place));
  if (is_visit) return NumberOf::stay;
  // The number of a patient's file is the same for all stays of the patient.
  TRY(const bool is_person, has_code(type, {"MR", "PI", "PT"}, place));
  return is_person ? NumberOf::person : NumberOf::unknown;
}

// The first identifier of the stay, else the first of unknown type, else the id. The order of a
// FHIR list has no meaning, so a type comes before a position.
Result<std::string> encounter_number(const BundleEntry& encounter) {
  if (encounter.type == "Claim") return sale_number(encounter);
  const std::string place = encounter.place();
  TRY(const auto identifiers, list_member(*encounter.resource, "identifier", place));
  std::string out;
  for (const JsonNode& identifier : identifiers) {
    TRY(const bool is_valid, is_in_use(identifier, place));
    if (!is_valid) continue;
    TRY(std::string value, code_member(identifier, "value", kIdentifierBytesMax, place));
    if (normalized(value).empty()) continue;
    TRY(const NumberOf numbered, what_is_numbered(identifier, place));
    if (numbered == NumberOf::stay) return value;
    if (numbered == NumberOf::unknown && out.empty()) out = std::move(value);
  }
  if (!out.empty()) return out;
  TRY(std::string id, code_member(*encounter.resource, "id", kIdentifierBytesMax, place));
  if (!id.empty()) return id;
  return invalid_at(place, "neither an identifier nor an id names the stay");
}

bool is_only_id(const BundleEntry& encounter, const std::string& number) {
  const std::string id = text_in(encounter.resource, "id");
  const auto is_id = [&](const JsonNode& one) { return text_in(&one, "value") == id; };
  return id == normalized(number) &&
         std::ranges::none_of(encounter.resource->items_of("identifier"), is_id);
}

Result<std::vector<std::string>> identifiers_of(const BundleEntry& encounter) {
  const std::string place = encounter.place();
  TRY(const auto identifiers, shared_list(*encounter.resource, "identifier", place));
  std::vector<std::string> out;
  if (encounter.type == "Claim") return out;  // they are those of an invoice
  for (const JsonNode& identifier : identifiers) {
    TRY(std::string value, text_member(identifier, "value", kIdentifierBytesMax, place));
    if (!normalized(value).empty()) out.push_back(std::move(value));
  }
  return out;
}

Result<std::string> department_of(const BundleEntry& encounter) {
  if (encounter.type == "Claim") return std::string{};
  const std::string place = encounter.place();
  const JsonNode* service = encounter.resource->find("serviceType");
  TRY(std::string name, concept_name(service, place));
  if (!name.empty()) return name;
  TRY(const auto types, list_member(*encounter.resource, "type", place));
  if (types.empty()) return std::string{};
  return concept_name(&types.front(), place);
}

// The entries of the source record (section 6).
// Returns: Errc::fhir_invalid if one of them is about another Patient of the Bundle.
Result<std::vector<const BundleEntry*>> source_entries(const Bundle& bundle,
                                                       const BundleEntry& patient,
                                                       std::set<const BundleEntry*> entries) {
  std::set<const BundleEntry*> persons{&patient};
  for (const BundleEntry* entry : entries) {
    for (const std::string_view key : {"subject", "patient"}) {
      const BundleEntry* about = bundle.follow(*entry, key);
      if (about == nullptr || about->type != "Patient") continue;
      // Includes a Patient record that was replaced, because other entries refer to it.
      persons.insert(about);
      if (same_patient(bundle, about, &patient)) continue;
      return invalid_at(entry->place(), "it belongs to the stay but is about another Patient");
    }
  }
  entries.insert(persons.begin(), persons.end());
  // A contained resource is part of its container, which is included.
  std::erase_if(entries, [](const BundleEntry* entry) { return entry->is_contained; });
  // Entries are in one array, so pointers in a set are sorted in the order of the Bundle.
  return std::vector<const BundleEntry*>(entries.begin(), entries.end());
}

// A new issue can name the invoice that it replaces by its number, without an entry for it.
std::vector<std::string> void_invoices_of(const Stay& stay) {
  std::vector<std::string> out;
  for (const BundleEntry* bill : stay.void_bills) out.push_back(invoice_number_of(*bill));
  for (const BundleEntry* bill : stay.claims) {
    for (const JsonNode& one : bill->resource->items_of("related")) {
      const auto replaces = has_code(one.find("relationship"), {"prior", "replaces"}, "");
      std::string number = text_in(member_in(one.find("claim"), "identifier"), "value");
      if (replaces && *replaces && !number.empty()) out.push_back(std::move(number));
    }
  }
  return out;
}

// Such as 2.02604E+15. Many numbers round to the same text, so the bill would correct another stay.
bool is_rounded_number(std::string_view text) {
  const std::size_t plus = text.find_last_not_of("0123456789");
  return plus != std::string_view::npos && plus >= 2 && plus + 1 < text.size() &&
         text[plus] == '+' && (text[plus - 1] == 'E' || text[plus - 1] == 'e') &&
         text[plus - 2] >= '0' && text[plus - 2] <= '9';
}

Result<void> check_not_rounded(const BundleEntry& encounter, const ClaimPayload& bill) {
  const auto is_rounded = [](const contracts::Invoice& one) {
    return is_rounded_number(one.number) || is_rounded_number(one.code);
  };
  if (!is_rounded_number(bill.encounter_number) &&
      std::ranges::none_of(bill.invoices, is_rounded)) {
    return ok();
  }
  return invalid_at(encounter.place(),
                    "a spreadsheet has rounded the number of the stay or of an invoice (as in "
                    "2.02604E+15); export these columns as text");
}

// Hospitals register newborns under a parent's number. Smaller differences may be typing errors.
Result<void> check_own_number(const BundleEntry& patient, const ClaimPayload& bill) {
  constexpr int kParentYearsMin = 12;
  constexpr int kChildYears = 18;
  const auto year_of = [](const std::string& date) {
    int year = 0;
    std::from_chars(date.data(), date.data() + std::min<std::size_t>(date.size(), 4), year);
    return year;
  };
  const int born = year_of(text_in(patient.resource, "birthDate"));
  const auto number = read_person_number(bill.person.value, {bill.person.system});
  const bool is_child = born + kChildYears > year_of(format_civil_day(bill.admitted_day));
  if (!is_child || !number || !number->birth || number->birth->year + kParentYearsMin > born) {
    return ok();
  }
  return fail_at(Errc::fhir_no_person, patient.place(),
                 "birthDate is that of a child, but the number is that of a much older person; "
                 "report a child under its own number, or correct the date");
}

// No bill can be made of such a stay. Other defects become problems of the bill.
Result<void> check_reportable(const Stay& stay, const ClaimPayload& bill) {
  // Cancelled invoices reverse a stay. A file without any may only lack them.
  if (bill.invoices.empty() && !stay.is_reversed) {
    return fail(
        Errc::fhir_invalid,
        "the stay has no invoice: no active Claim of use claim and type institutional names "
        "it in item.encounter");
  }
  if (bill.discharged_day >= bill.admitted_day) return ok();
  return fail(Errc::fhir_invalid, "the stay ends before it begins; correct the dates");
}

Result<Discharge> read_stay(const Bundle& bundle, const Stay& stay, const FhirOptions& options,
                            std::string_view source, std::vector<std::string>& notes) {
  if (stay.refused) return *stay.refused;
  const BundleEntry& encounter = *stay.encounter;
  TRY(refuse_modifiers(*encounter.resource, encounter.place()));
  TRY(check_providers(bundle, stay, options.provider_codes));
  Discharge discharge;
  ClaimPayload& payload = discharge.payload;
  TRY(const BundleEntry* patient, patient_of(bundle, encounter));
  TRY(payload.encounter_number, encounter_number(encounter));
  // Two visits of a day share the number of the patient's file, and are no versions of one.
  if (!stay.is_ordinary_visit) {
    TRY(discharge.identifiers, identifiers_of(encounter));
  }
  discharge.is_numbered_by_id = is_only_id(encounter, payload.encounter_number);
  TRY(read_period(stay, options, discharge));
  TRY(payload.person,
      read_person(*patient, options.person_id_systems, format_civil_day(payload.admitted_day)));
  discharge.patient_name = read_patient_name(*patient);
  TRY(payload.department, department_of(encounter));

  StayContext context{bundle, stay.encounters, options.utc_offset_minutes, options.base_cost_item,
                      MoneyReader(options.currency, options.minor_digits)};
  for (const BundleEntry* claim : stay.claims) {
    TRY(check_patient(bundle, *claim, *patient));
    TRY(append_invoice(context, *claim, payload));
  }
  discharge.numbered_by_id = std::move(context.numbered_by_id);
  // A stay that was reported with such numbers can still be reversed.
  if (!stay.is_reversed) {
    TRY(check_not_rounded(encounter, payload));
    TRY(check_own_number(*patient, payload));
  }
  if (stay.is_reversed) {
    for (const BundleEntry* bill : stay.void_bills) {
      TRY(refuse_modifiers(*bill->resource, bill->place()));
      TRY(check_patient(bundle, *bill, *patient));
    }
  }
  if (context.money.without_currency() > 0) {
    payload.problems.push_back({ProblemCode::currency_absent, context.money.without_currency()});
  }
  TRY(std::set<const BundleEntry*> sources, append_diagnoses(bundle, stay, payload));
  TRY(const auto death,
      stated_death(*patient, encounter, payload.discharged_day, options.utc_offset_minutes));
  if (death && !stay.is_reversed) payload.problems.push_back(*death);
  // Problems are reported in the order of their codes, and for each code in the order of the
  // invoices.
  std::ranges::stable_sort(payload.problems, {}, &Problem::code);

  TRY(StayDetails read, read_details(bundle, stay, options.utc_offset_minutes));
  payload.details = std::move(read.details);
  TRY(payload.context, read_context(stay));
  if (read.prescription != nullptr) sources.insert(read.prescription);
  if (read.has_several_settlements) {
    notes.push_back(encounter.place() +
                    ": the stay has several settlement numbers, so no bureau confirms its bill");
  }
  sources.insert(stay.named_by.begin(), stay.named_by.end());
  sources.insert(stay.encounters.begin(), stay.encounters.end());
  TRY(const auto entries, source_entries(bundle, *patient, std::move(sources)));
  TRY(check_reportable(stay, payload));
  discharge.source_bundle = bundle.extract(entries, source);
  discharge.source_bundle.shrink_to_fit();
  discharge.has_bill = stay.has_bill;
  discharge.is_reversed = stay.is_reversed;
  discharge.void_invoices = void_invoices_of(stay);
  discharge.currency = options.currency;
  discharge.minor_digits = options.minor_digits;
  return discharge;
}

// A note about a Patient whose record is not in use. The records of the dead are not either.
std::string inactive_note(const Bundle& bundle, const Stay& stay) {
  const auto patient = patient_of(bundle, *stay.encounter);
  if (!patient.has_value()) return "";
  const JsonNode& record = *(*patient)->resource;
  const JsonNode* active = record.find("active");
  if (active == nullptr || active->text != "false" || is_deceased(record)) return "";
  return (*patient)->place() +
         ": the record is marked as not active; check that it is the person's valid record";
}

// The options, with the currency that the file states if the options have none.
Result<FhirOptions> with_currency(const FhirOptions& options, const std::vector<Stay>& stays) {
  FhirOptions out = options;
  if (!out.currency.empty()) return out;
  for (const Stay& stay : stays) {
    for (const BundleEntry* claim : stay.claims) {
      TRY(const std::string currency, stated_currency(*claim));
      if (currency.empty()) continue;
      if (!is_currency_code(currency)) {
        return fail_at(Errc::bad_amount, claim->place(), "the currency is no ISO 4217 code");
      }
      out.currency = currency;
      out.minor_digits = currency_minor_digits(currency);
      return out;
    }
  }
  return out;
}

Result<void> check_count(const FoundStays& found) {
  if (found.stays.size() > kDischargesMax) {
    return fail(Errc::limit_exceeded,
                "a bundle has at most " + std::to_string(kDischargesMax) + " discharges; split it");
  }
  if (!found.stays.empty()) return ok();
  std::string what =
      "the bundle has no Encounter of an inpatient class (IMP, ACUTE, NONAC, SS) with status "
      "finished, so no patient was discharged, and it has no special visit, sale or interim bill";
  if (!found.passed_over.empty()) what += " (" + found.passed_over.front() + ")";
  return fail(Errc::fhir_no_encounter, std::move(what));
}

/// A note would not show that insurers pay for a stay which the file takes back.
void refuse_withdrawn_stays(FoundStays& found, const FhirOptions& options) {
  if (!options.is_reported || found.other_encounters.empty()) return;
  std::set<std::string> numbers;
  for (const Stay& stay : found.stays) {
    if (const auto number = encounter_number(*stay.encounter)) numbers.insert(normalized(*number));
  }
  for (Stay& other : found.other_encounters) {
    const auto number = encounter_number(*other.encounter);
    if (!number || numbers.contains(normalized(*number))) continue;
    const bool is_cancelled =
        std::exchange(other.progress, Progress::finished) == Progress::cancelled;
    Discharge known;
    const bool has_ended = read_period(other, options, known).has_value();
    if (!(is_cancelled || has_ended) || !options.is_reported(*number, known.payload.admitted_day))
      continue;
    other.progress = Progress::cancelled;
    other.refuse(invalid_at(other.encounter->place(),
                            "this stay is reported, but now has the status or class of no stay. To "
                            "reverse it, send it with its cancelled invoices"));
    found.stays.push_back(std::move(other));
  }
}

SkippedStay unread_stay(const Stay& stay, Error error) {
  Discharge known;
  if (auto number = encounter_number(*stay.encounter))
    known.payload.encounter_number = *std::move(number);
  if (auto all = identifiers_of(*stay.encounter)) known.identifiers = *std::move(all);
  known.has_bill = stay.has_bill;
  SkippedStay out = skipped_stay(known, std::move(error));
  out.cancels = !stay.void_bills.empty() ||
                (stay.progress == Progress::cancelled && stay.claims.empty()) ||
                std::ranges::any_of(stay.claims, [](auto* bill) { return is_credit_note(*bill); });
  return out;
}

Result<DischargeFile> read_bundle(std::string_view text, const FhirOptions& options) {
  TRY(const Bundle bundle, Bundle::parse(text));
  FoundStays found = find_stays(bundle, options);
  refuse_withdrawn_stays(found, options);
  TRY(check_count(found));
  TRY(const FhirOptions effective, with_currency(options, found.stays));
  DischargeFile out;
  out.passed_over = std::move(found.passed_over);
  out.discharges.reserve(found.stays.size());
  std::size_t source_bytes = 0;
  for (const Stay& stay : found.stays) {
    Result<Discharge> discharge = read_stay(bundle, stay, effective, text, out.passed_over);
    if (!discharge.has_value()) {
      out.skipped.push_back(unread_stay(stay, discharge.error()));
      continue;
    }
    source_bytes += discharge->source_bundle.size();
    if (source_bytes / kSourceFactorMax > options.bytes_max) {
      return fail(Errc::limit_exceeded,
                  "the stays of the bundle share too much for one source record each; split it");
    }
    std::string note = inactive_note(bundle, stay);
    const auto& notes = out.passed_over;
    if (!note.empty() && !std::ranges::contains(notes, note)) {
      out.passed_over.push_back(std::move(note));
    }
    out.discharges.push_back(*std::move(discharge));
  }
  // This error is all that the sender sees of the file, and a note says why a bill did not count.
  if (out.discharges.empty() && found.stays.front().claims.empty() && !out.passed_over.empty()) {
    out.skipped.front().error.context += " (" + out.passed_over.front() + ")";
  }
  if (out.discharges.empty() && !options.may_skip_all) return out.skipped.front().error;
  return out;
}

/// None: a sale that is passed over.
Result<std::optional<Discharge>> read_national_stay(const StayCalls& calls, FhirOptions options,
                                                    std::vector<std::string>& notes) {
  options.may_skip_all = false;
  for (const NationalCall& call : calls.calls) {
    TRY(check_provider_codes({call.provider}, options.provider_codes, call.place()));
    for (const JsonNode* part : {call.input, call.output}) {
      const std::string stated = field_of(member_in(part, "setlinfo"), "fixmedins_code");
      TRY(check_provider_codes({stated}, options.provider_codes, call.place()));
    }
  }
  TRY(NationalStay stay, replay_calls(calls, options.is_draft));
  TRY(const CareKind kind, kind_of_care(stay));
  if (kind == CareKind::sale && !options.may_sell) return std::optional<Discharge>();
  TRY(const std::string bundle, national_bundle(calls.number, stay, kind, options));
  const std::string place = stay.invoices.back().call->place();
  TRY(DischargeFile file, with_place(place + ", as FHIR", read_bundle(bundle, options)));
  Discharge out = std::move(file.discharges.front());
  out.void_invoices = std::move(stay.void_numbers);
  out.calls = std::move(stay.history);
  notes.insert(notes.end(), stay.notes.begin(), stay.notes.end());
  if (out.payload.invoices.size() > 1) {
    notes.push_back(place + ": the stay has several settlements, so no bureau confirms its bill");
  }
  if (stay.unbilled_lines > 0) {
    notes.push_back(place +
                    ": open lines that are not billed yet: " + std::to_string(stay.unbilled_lines));
  }
  return std::optional(std::move(out));
}

Result<DischargeFile> read_national_calls(std::string_view text, const FhirOptions& options) {
  TRY(const JsonNode tree, parse_national_calls(text));
  DischargeFile out;
  TRY(const std::vector<StayCalls> stays, calls_by_stay(tree, options.is_draft, out.passed_over));
  if (stays.size() > kDischargesMax) {
    return fail(Errc::limit_exceeded,
                "a file has at most " + std::to_string(kDischargesMax) + " stays; split it");
  }
  out.discharges.reserve(stays.size());
  std::size_t sales = 0;
  for (const StayCalls& stay : stays) {
    if (auto discharge = read_national_stay(stay, options, out.passed_over)) {
      if (*discharge) out.discharges.push_back(**std::move(discharge));
      if (!*discharge) ++sales;
    } else {
      out.skipped.push_back({stay.number, discharge.error(), /*has_bill=*/true});
      out.skipped.back().cancels =
          std::ranges::any_of(stay.calls, [](const auto& call) { return call.infno == "2305"; });
    }
  }
  if (sales > 0) {
    out.passed_over.push_back("sales that only a pharmacy can report: " + std::to_string(sales));
  }
  if (sales == stays.size()) {
    return fail(
        Errc::fhir_no_encounter,
        "the file has no successful call of a stay (2401, 2301, 2402, 2304), and no settled "
        "visit (2207) or, at a pharmacy, sale (2102)");
  }
  if (out.discharges.empty() && !options.may_skip_all) return out.skipped.front().error;
  return out;
}

}  // namespace

std::vector<std::string> default_person_id_systems() {
  return {"urn:oid:2.16.156.10011.1.3", "http://hl7.org/fhir/sid/us-ssn",
          "https://github.com/synthetichealth/synthea"};
}

std::vector<std::string> chain_person_id_systems(const std::vector<std::string>& added) {
  std::vector<std::string> out = {"urn:oid:2.16.156.10011.1.3"};
  out.insert(out.end(), added.begin(), added.end());
  return out;
}

bool is_provider_code(std::string_view text) {
  constexpr std::size_t kLength = 12;
  return text.size() == kLength && (text[0] == 'H' || text[0] == 'P') &&
         text.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

SkippedStay skipped_stay(const Discharge& read, Error error) {
  const ClaimPayload& bill = read.payload;
  return {.encounter_number = bill.encounter_number,
          .error = std::move(error),
          .has_bill = read.has_bill,
          .identifiers = read.identifiers,
          .cancels = !read.void_invoices.empty()};
}

Result<DischargeFile> read_discharges(std::string_view file, const FhirOptions& options) {
  TRY(check_options(options));
  if (file.size() > std::min(options.bytes_max, std::size_t{UINT32_MAX})) {
    return fail(Errc::fhir_too_large, "the bundle has " + std::to_string(file.size()) +
                                          " bytes; at most " + std::to_string(options.bytes_max) +
                                          " are read; split it");
  }
  TRY(const std::string text, read_fhir_file(file));
  if (has_national_calls(text)) return read_national_calls(text, options);
  TRY(DischargeFile out, read_bundle(text, options));
  const FileEnd end = text == file ? FileEnd::whole : end_of_file(file);
  for (Discharge& one : out.discharges) one.lacks_end_mark = end != FileEnd::whole;
  if (end == FileEnd::unmarked) {
    out.passed_over.push_back(
        "no end mark counts all resources of this NDJSON export, so it may be cut off. End the "
        "whole export with one line " +
        std::string(kEndMark));
  } else if (end == FileEnd::cut) {
    out.skipped.push_back(
        {.encounter_number = "",
         .error = fail(Errc::bad_json,
                       "the file seems cut off: it has fewer resources than its end mark states, "
                       "or no stay follows its last Patient. Send the "
                       "whole file, with the line " +
                           std::string(kEndMark)),
         .is_lost_end = true});
  }
  return out;
}

Result<std::string> read_bundle_file(const std::string& path, std::size_t bytes_max) {
  auto text = read_text_file(path, bytes_max);
  if (text || text.error().code != Errc::limit_exceeded) return text;
  return fail(Errc::fhir_too_large, text.error().context + "; split it");
}

}  // namespace baolian::fhir
