#include "formats/fhir/national/bundle.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "contracts/claims/price_limit.h"
#include "core/decimal.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/fhir/person_number.h"
#include "formats/fhir/persons/identity_documents.h"

namespace baolian::fhir {
namespace {

constexpr const char* kOwnNames = "https://baolian.example/fhir/";
constexpr const char* kOfStay = R"(,"encounter":[{"reference":"Encounter/stay"}])";
/// Sums of all lines of a stay then fit.
constexpr std::uint64_t kCallFenMax = 100'000'000'000'000;

using JsonTexts = std::vector<std::string>;

/// Oracle writes 0.5 as .5.
std::string decimal_of(const JsonNode* owner, std::string_view key) {
  std::string out = field_of(owner, key);
  if (out.starts_with('.') || out.starts_with("-.")) out.insert(out.find('.'), 1, '0');
  return out;
}

/// The whole of a line or a settlement must be there. A part that is missing, null or empty is 0:
/// the comparisons of sums find a real gap.
Result<std::int64_t> fen_of(const JsonNode* owner, const std::string& key,
                            const std::string& place) {
  const JsonNode* node = member_in(owner, key);
  const bool is_whole = key == "det_item_fee_sumamt" || key == "medfee_sumamt";
  if (node == nullptr ? is_whole : !node->items.empty()) {
    return invalid_at(place, key + " is missing");
  }
  const std::string text = decimal_of(owner, key);
  if (text.empty()) return std::int64_t{0};
  TRY(const SignedAmount amount, with_place(place + ": " + key, parse_signed_amount(text, 2)));
  if (amount.value > kCallFenMax) return fail_at(Errc::bad_amount, place, key + " is too large");
  return static_cast<std::int64_t>(amount.value) * (amount.is_negative ? -1 : 1);
}

Result<std::int64_t> settled_fen(const NationalInvoice& invoice, const std::string& key) {
  TRY(const std::int64_t out, fen_of(invoice.settlement, key, invoice.call->place()));
  if (out >= 0) return out;
  return fail_at(Errc::bad_amount, invoice.call->place(), key + " is negative");
}

std::string money_json(std::int64_t fen) {
  return fmt::format(R"({{"value":{}{}.{:02},"currency":"CNY"}})", fen < 0 ? "-" : "",
                     std::abs(fen) / 100, std::abs(fen) % 100);
}

std::string coding_json(const std::string& system, const std::string& code) {
  return fmt::format(R"({{"system":"{}","code":{}}})", system, json_quoted(code));
}

std::string hl7_concept(const std::string& system, const std::string& code) {
  return fmt::format(R"({{"coding":[{}]}})",
                     coding_json("http://terminology.hl7.org/CodeSystem/" + system, code));
}

/// As FHIR writes it, in the chain's zone.
Result<std::string> local_time(const JsonNode* owner, const std::string& key,
                               const std::string& place, int zone) {
  std::string text = field_of(owner, key);
  std::ranges::replace(text, '/', '-');
  auto time = parse_fhir_time(text, zone);
  if (!time) {
    time = parse_fhir_time(fmt::format("{}{}{:02}:{:02}", text, zone < 0 ? '-' : '+',
                                       std::abs(zone) / 60, std::abs(zone) % 60),
                           zone);
  }
  if (!time || !civil_day(time->at, zone)) {
    return invalid_at(place, key + " is missing, or is no time such as 2026-03-05 10:30:00");
  }
  if (time->precision == Precision::day) return text;
  std::string out = format_time(time->at, zone);
  std::ranges::replace(out, ' ', 'T');
  return out;
}

/// The items and the care team of one Claim.
struct NationalItems {
  JsonTexts items;
  JsonTexts team;
  std::map<std::string, std::size_t> doctors;
  std::int64_t class_c = 0;
  bool is_of_sale = false;

  Result<void> add(const FeeLine& line, int zone) {
    const std::string place = line.call->place() + ": line " + std::to_string(line.position);
    if (line.result == nullptr) return invalid_at(place, "no result has its feedetl_sn");
    TRY(const std::int64_t amount, fen_of(line.request, "det_item_fee_sumamt", place));
    TRY(const std::int64_t own, fen_of(line.result, "fulamt_ownpay_amt", place));
    TRY(const std::int64_t above, fen_of(line.result, "overlmt_amt", place));
    const auto is_part = [&](std::int64_t fen) {
      return fen >= std::min<std::int64_t>(amount, 0) && fen <= std::max<std::int64_t>(amount, 0);
    };
    if (!is_part(own) || !is_part(above) || !is_part(own + above)) {
      return invalid_at(place,
                        "fulamt_ownpay_amt and overlmt_amt are no parts of det_item_fee_sumamt");
    }
    const std::string level = code_of(line.result, "chrgitm_lv");
    if (level != "1" && level != "2" && level != "3") {
      return invalid_at(place, "chrgitm_lv must be 01, 02 or 03");
    }
    TRY(const std::string time, local_time(line.charge, "fee_ocur_time", place, zone));
    const std::string day = time.substr(0, time.find('T'));
    const std::string name = field_of(line.request, "medins_list_name");
    const std::int64_t outside = level == "3" ? amount - above : own;
    const char in_catalogue = level == "1" ? 'A' : 'B';
    // The first item has the quantity.
    std::string quantity = quantity_member(*line.request);
    const auto add_part = [&](const std::string& text, char catalogue_class, std::int64_t fen) {
      add_item(shared_members(*line.request, text, day) + std::exchange(quantity, ""),
               catalogue_class, fen);
    };
    if (amount == 0 || amount != outside + above) {
      add_part(name, level == "3" ? 'C' : in_catalogue, amount - outside - above);
    }
    if (outside != 0) add_part(name, 'C', outside);
    if (above != 0) {
      add_part((name.empty() ? field_of(line.request, "med_list_codg") : name) +
                   std::string(contracts::kAbovePriceLimit),
               'C', above);
    }
    return ok();
  }

  void add_item(const std::string& members, char catalogue_class, std::int64_t fen) {
    if (catalogue_class == 'C') class_c += fen;
    items.push_back(fmt::format(
        R"({{"sequence":{},"extension":[{{"url":"{}StructureDefinition/catalogue-class",)"
        R"("valueCode":"{}"}}],{},"net":{}}})",
        items.size() + 1, kOwnNames, catalogue_class, members, money_json(fen)));
  }

  /// It changes no payout, so one that cannot be read is unknown.
  static std::string quantity_member(const JsonNode& line) {
    const auto count = parse_signed_amount(decimal_of(&line, "cnt"), 6);
    if (!count) return "";
    return fmt::format(R"(,"quantity":{{"value":{}{}.{:06}}})", count->is_negative ? "-" : "",
                       count->value / 1'000'000, count->value % 1'000'000);
  }

  std::string shared_members(const JsonNode& line, const std::string& name,
                             const std::string& day) {
    JsonTexts codes;
    for (const auto& [key, system] :
         {std::pair("med_list_codg", "national-item"), {"medins_list_codg", "hospital-item"}}) {
      const std::string code = field_of(&line, key);
      if (code.empty()) continue;
      codes.push_back(coding_json(fmt::format("{}CodeSystem/{}", kOwnNames, system), code));
    }
    std::string out = fmt::format(
        R"("productOrService":{{"coding":[{}]{}}},"servicedDate":"{}"{})", fmt::join(codes, ","),
        name.empty() ? "" : ",\"text\":" + json_quoted(name), day, is_of_sale ? "" : kOfStay);
    const std::string doctor = field_of(&line, "bilg_dr_codg");
    if (doctor.empty()) return out;
    const auto [found, is_new] = doctors.try_emplace(doctor, team.size() + 1);
    if (is_new) {
      team.push_back(fmt::format(R"({{"sequence":{},"provider":{{"identifier":{{"value":{}}}}}}})",
                                 found->second, json_quoted(doctor)));
    }
    return out + fmt::format(R"(,"careTeamSequence":[{}])", found->second);
  }
};

Result<std::string> payment_extensions(const NationalInvoice& invoice) {
  TRY(const std::int64_t pool, settled_fen(invoice, "hifp_pay"));
  TRY(const std::int64_t illness, settled_fen(invoice, "hifmi_pay"));
  TRY(const std::int64_t aid, settled_fen(invoice, "maf_pay"));
  TRY(const std::int64_t funds, settled_fen(invoice, "fund_pay_sumamt"));
  TRY(const std::int64_t hospital, settled_fen(invoice, "hosp_part_amt"));
  TRY(const std::int64_t account, settled_fen(invoice, "acct_pay"));
  TRY(const std::int64_t cash, settled_fen(invoice, "psn_cash_pay"));
  if (funds < pool + illness + aid) {
    return fail_at(Errc::bad_amount, invoice.call->place(),
                   "fund_pay_sumamt is less than hifp_pay, hifmi_pay and maf_pay together");
  }
  JsonTexts parts;
  for (const auto& [name, fen] : {std::pair("basic-pool", pool),
                                  {"serious-illness", illness},
                                  {"aid", aid},
                                  {"other-funds", funds - pool - illness - aid + hospital},
                                  {"account", account},
                                  {"cash", cash}}) {
    parts.push_back(fmt::format(R"({{"url":"{}","valueMoney":{}}})", name, money_json(fen)));
  }
  std::string out =
      fmt::format(R"({{"url":"{}StructureDefinition/invoice-payment","extension":[{}]}})",
                  kOwnNames, fmt::join(parts, ","));
  if (invoice.setl_id.empty()) return out;
  return out +
         fmt::format(R"(,{{"url":"{}StructureDefinition/settlement-number","valueString":{}}})",
                     kOwnNames, json_quoted(invoice.setl_id));
}

std::string settled_extension() {
  return fmt::format(R"({{"url":"{}StructureDefinition/bill-facts",)"
                     R"("extension":[{{"url":"settled","valueCode":"yes"}}]}})",
                     kOwnNames);
}

/// The members of a valid Claim that have its amounts.
Result<std::string> amount_members(const NationalInvoice& invoice, bool is_sale, int zone) {
  const NationalCall& call = *invoice.call;
  TRY(const std::int64_t total, settled_fen(invoice, "medfee_sumamt"));
  TRY(const std::int64_t own, fen_of(invoice.settlement, "fulamt_ownpay_amt", call.place()));
  TRY(const std::int64_t above, fen_of(invoice.settlement, "overlmt_selfpay", call.place()));
  TRY(std::string extensions, payment_extensions(invoice));
  if (is_sale) extensions += ',' + settled_extension();
  if (invoice.lines.empty()) {
    return call.refuse("the settlement has no line; add its calls 2301 or 2204, or its 5204");
  }
  NationalItems lines;
  lines.is_of_sale = is_sale;
  for (const FeeLine& line : invoice.lines) TRY(lines.add(line, zone));
  if (lines.class_c != own + above) {
    return call.refuse(
        "fulamt_ownpay_amt plus overlmt_selfpay differs from the lines of class C; add the 5204 "
        "for "
        "this setl_id, which has the lines as they were settled");
  }
  return fmt::format(R"("status":"active","extension":[{}],"total":{},"careTeam":[{}],"item":[{}])",
                     extensions, money_json(total), fmt::join(lines.team, ","),
                     fmt::join(lines.items, ","));
}

/// `sale`: its number; empty if the invoice is of an Encounter.
std::string claim_json(const NationalInvoice& invoice, std::size_t id, const std::string& sale,
                       const std::string& members) {
  JsonTexts numbers;
  for (const auto& [name, value] : {std::pair("invoice-code", invoice.code),
                                    {"invoice-number", invoice.number},
                                    {"sale-number", sale}}) {
    if (value.empty()) continue;
    numbers.push_back(fmt::format(R"({{"system":"{}NamingSystem/{}","value":{}}})", kOwnNames, name,
                                  json_quoted(value)));
  }
  return fmt::format(R"({{"resourceType":"Claim","id":"invoice-{}","identifier":[{}],"type":{},)"
                     R"("use":"claim","patient":{{"reference":"Patient/patient"}},{}}})",
                     id, fmt::join(numbers, ","),
                     hl7_concept("claim-type", sale.empty() ? "institutional" : "pharmacy"),
                     members);
}

Result<std::string> diagnosis_member(const NationalStay& stay) {
  JsonTexts out;
  for (const NationalDiagnosis& one : stay.diagnoses.in_order()) {
    out.push_back(fmt::format(R"({{"sequence":{},"diagnosisCodeableConcept":{{"coding":[)"
                              R"({{"system":"{}","version":"{}","code":{}}}]}},"type":[{}]}})",
                              out.size() + 1, kPlatformDiagnoses, kPlatformEdition,
                              json_quoted(one.code), hl7_concept("ex-diagnosistype", one.type)));
  }
  if (!out.empty()) return fmt::format(R"(,"diagnosis":[{}])", fmt::join(out, ","));
  // A registration fee is settled before any diagnosis.
  if (stay.series != CallSeries::stay) return std::string();
  return (stay.discharge != nullptr ? stay.discharge : stay.admission)
      ->refuse("diseinfo has no diag_code of ICD-10");
}

/// The Patient's member, with its comma, if the 2402 states a death. A `die_date` such as
/// 1900-01-01 is no time here, and states nothing.
std::string deceased_member(const NationalStay& stay, int zone) {
  if (stay.discharge == nullptr) return "";
  const JsonNode* discharge = member_in(stay.discharge->input, "dscginfo");
  if (const auto time = local_time(discharge, "die_date", "", zone))
    return R"(,"deceasedDateTime":)" + json_quoted(*time);
  return field_of(discharge, "dscg_way") == "5" ? R"(,"deceasedBoolean":true)" : "";
}

/// A resident number decides, not `psn_cert_type`: residence permits and social security cards have
/// numbers like the identity card's.
Result<std::string> patient_json(const NationalStay& stay, const FhirOptions& options) {
  std::string number;
  std::string name;
  std::string birth;
  for (const NationalInvoice& invoice : stay.invoices) {
    const auto refuse = [&](const std::string& what) {
      return fail_at(Errc::fhir_no_person, invoice.call->place(), what);
    };
    const auto read = read_document_number(
        field_of(invoice.settlement, "certno"),
        document_of_national_code(field_of(invoice.settlement, "psn_cert_type")), {},
        options.person_id_systems);
    if (!read) return refuse("certno: " + read.error().context);
    if (!number.empty() && number != read->number) {
      return refuse("certno differs from that of an earlier settlement; a stay is of one person");
    }
    number = read->number;
    const std::string written = field_of(invoice.settlement, "psn_name");
    if (!written.empty() && (name.empty() || !invoice.is_cancelled)) name = written;
    // The checks of the number need only the year.
    const std::string born = field_of(invoice.settlement, "brdy");
    const bool is_date = born.size() == 8 || born.find_first_not_of("0123456789") == 4;
    if (is_date && parse_number(born.substr(0, 4)) >= 1000U && !invoice.is_cancelled)
      birth = R"(,"birthDate":)" + json_quoted(born.substr(0, 4));
  }
  const contracts::PersonId person = identifier_of(number, options.person_id_systems);
  return fmt::format(R"({{"resourceType":"Patient","id":"patient",)"
                     R"("identifier":[{{"system":{},"value":{}}}]{}{}{}}})",
                     json_quoted(person.system), json_quoted(person.value),
                     name.empty() ? "" : R"(,"name":[{"text":)" + json_quoted(name) + "}]", birth,
                     deceased_member(stay, options.utc_offset_minutes));
}

Result<std::string> start_time(const NationalStay& stay, int zone) {
  const NationalCall& call = *stay.admission;
  const char* const of_stay = call.infno == "2401" ? "mdtrtinfo" : "adminfo";
  const char* const of_other = call.series == CallSeries::sale ? "druginfo" : "data";
  return local_time(member_in(call.input, call.series == CallSeries::stay ? of_stay : of_other),
                    "begntime", call.place(), zone);
}

/// The time of the latest line, or `start` if that is later.
std::string latest_time(const std::vector<FeeLine>& lines, std::string start, int zone) {
  for (const FeeLine& line : lines) {
    const auto time = local_time(line.charge, "fee_ocur_time", "", zone);
    if (time && *time > start) start = *time;
  }
  return start;
}

std::string encounter_extensions(const NationalStay& stay, CareKind kind) {
  std::string out = settled_extension();
  if (kind == CareKind::stay) return out;
  const bool is_special = kind == CareKind::special_visit;
  out += fmt::format(R"(,{{"url":"{}StructureDefinition/report-kind","valueCode":"{}"}})",
                     kOwnNames, is_special ? "special-outpatient" : "outpatient");
  const std::string disease = field_of(stay.consultation, "dise_codg");
  if (!is_special || disease.empty()) return out;
  return out + fmt::format(R"(,{{"url":"{}StructureDefinition/special-disease",)"
                           R"("extension":[{{"url":"code","valueString":{}}}]}})",
                           kOwnNames, json_quoted(disease));
}

/// The members of a sale's Claim that stand for an Encounter, each with its comma.
Result<std::string> sale_members(NationalStay& stay, const NationalInvoice& invoice, int zone) {
  TRY(const std::string start, start_time(stay, zone));
  const std::string out = fmt::format(R"(,"billablePeriod":{{"start":"{}"}})", start);
  const std::string prescription = prescription_of_sale(invoice, stay.notes);
  if (prescription.empty()) return out;
  return out + R"(,"prescription":{"identifier":{"value":)" + json_quoted(prescription) + "}}";
}

/// `last`: the last valid invoice, else the last one.
Result<std::string> encounter_json(const std::string& number, const NationalStay& stay,
                                   CareKind kind, const NationalInvoice& last, int zone) {
  TRY(const std::string start, start_time(stay, zone));
  const JsonNode* discharge =
      stay.discharge != nullptr ? member_in(stay.discharge->input, "dscginfo") : nullptr;
  std::string end;
  if (kind != CareKind::stay) {
    end = start;  // no call ends a visit
    for (const NationalInvoice& one : stay.invoices) end = latest_time(one.lines, end, zone);
  } else if (last.is_interim && !last.is_cancelled) {
    discharge = nullptr;
  } else if (stay.discharge != nullptr) {
    TRY(end, local_time(discharge, "endtime", stay.discharge->place(), zone));
  } else if (last.is_cancelled || last.call->infno == "2303") {
    end = latest_time(stay.uploaded, start, zone);
  } else {
    return last.call->refuse("a final bill needs its 2402 (discharge); send all calls of the stay");
  }
  const std::string department =
      kind == CareKind::stay ? field_of(discharge, "dscg_dept_name")
                             : field_of(member_in(stay.admission->input, "data"), "dept_name");
  const char* const of_visit = kind == CareKind::emergency ? "EMER" : "AMB";
  return fmt::format(
      R"({{"resourceType":"Encounter","id":"stay","identifier":[{{"type":{},"value":{}}}],)"
      R"("status":"{}","class":{},"subject":{{"reference":"Patient/patient"}},)"
      R"("period":{{"start":"{}"{}}}{},"extension":[{}]}})",
      hl7_concept("v2-0203", "VN"), json_quoted(number), end.empty() ? "in-progress" : "finished",
      coding_json("http://terminology.hl7.org/CodeSystem/v3-ActCode",
                  kind == CareKind::stay ? "IMP" : of_visit),
      start, end.empty() ? "" : ",\"end\":" + json_quoted(end),
      department.empty() ? "" : R"(,"serviceType":{"text":)" + json_quoted(department) + '}',
      encounter_extensions(stay, kind));
}

}  // namespace

Result<std::string> national_bundle(const std::string& number, NationalStay& stay, CareKind kind,
                                    const FhirOptions& options) {
  const int zone = options.utc_offset_minutes;
  std::vector<const NationalInvoice*> valid;
  std::size_t lines = 0;
  for (const NationalInvoice& one : stay.invoices) {
    if (one.is_cancelled) continue;
    valid.push_back(&one);
    lines += one.lines.size();
  }
  const NationalInvoice& last = valid.empty() ? stay.invoices.back() : *valid.back();
  if (lines > kItemsMax) {
    return fail_at(Errc::limit_exceeded, last.call->place(),
                   "a stay has at most " + std::to_string(kItemsMax) + " items");
  }
  // A final settlement without further costs only ends the stay.
  if (valid.size() > 1 && last.lines.empty()) {
    TRY(const std::int64_t total, settled_fen(last, "medfee_sumamt"));
    if (total == 0) valid.pop_back();
  }
  JsonTexts resources(1);
  TRY(resources[0], patient_json(stay, options));
  const bool is_sale = kind == CareKind::sale;
  const std::string sale = is_sale ? number : "";
  std::string of_sale;
  if (is_sale) {
    TRY(of_sale, sale_members(stay, valid.empty() ? last : *valid.front(), zone));
  } else {
    TRY(resources.emplace_back(), encounter_json(number, stay, kind, last, zone));
  }
  for (std::size_t i = 0; i < valid.size(); ++i) {
    TRY(std::string members, amount_members(*valid[i], is_sale, zone));
    if (i + 1 == valid.size()) {
      TRY(const std::string diagnoses, diagnosis_member(stay));
      members += diagnoses;
    }
    resources.push_back(claim_json(*valid[i], i + 1, sale, members + of_sale));
  }
  if (valid.empty()) {
    resources.push_back(
        claim_json(last, 1, sale,
                   fmt::format(R"("status":"cancelled","item":[{{"sequence":1{}}}]{})",
                               is_sale ? "" : kOfStay, of_sale)));
  }
  return fmt::format(
      R"({{"resourceType":"Bundle","type":"collection","entry":[{{"resource":{}}}]}})",
      fmt::join(resources, R"(},{"resource":)"));
}

}  // namespace baolian::fhir
