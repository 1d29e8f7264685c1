#include "formats/fhir/national/bundle.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <map>

#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/fhir/person_number.h"

namespace baolian::fhir {
namespace {

constexpr const char* kOwnNames = "https://baolian.example/fhir/";
constexpr const char* kResidentNumbers = "urn:oid:2.16.156.10011.1.3";
constexpr const char* kNationalDiagnoses = "urn:oid:2.16.156.10011.2.3.3.11";
constexpr const char* kOfStay = R"("encounter":[{"reference":"Encounter/stay"}])";
/// Sums of all lines of a stay then fit.
constexpr std::uint64_t kCallFenMax = 100'000'000'000'000;

using JsonTexts = std::vector<std::string>;

/// Oracle writes 0.5 as .5.
std::string decimal_of(const JsonNode* owner, std::string_view key) {
  std::string out = field_of(owner, key);
  if (out.starts_with('.') || out.starts_with("-.")) out.insert(out.find('.'), 1, '0');
  return out;
}

Result<std::int64_t> fen_of(const JsonNode* owner, const std::string& key,
                            const std::string& place) {
  const JsonNode* node = member_in(owner, key);
  if (node == nullptr || !node->items.empty()) return invalid_at(place, key + " is missing");
  const std::string text = decimal_of(owner, key);
  if (text.empty()) return std::int64_t{0};
  TRY(const SignedAmount amount, with_place(place + ": " + key, parse_signed_amount(text, 2)));
  if (amount.value > kCallFenMax) return fail_at(Errc::bad_amount, place, key + " is too large");
  return static_cast<std::int64_t>(amount.value) * (amount.is_negative ? -1 : 1);
}

Result<std::int64_t> settled_fen(const NationalInvoice& invoice, const std::string& key) {
  if (key == "hosp_part_amt" && member_in(invoice.settlement, key) == nullptr) {
    return std::int64_t{0};
  }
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

  Result<void> add(const FeeLine& line, int zone) {
    const std::string place = line.call->place() + ": line " + std::to_string(line.position);
    if (line.result == nullptr) return invalid_at(place, "no result has its feedetl_sn");
    TRY(const std::int64_t amount, fen_of(line.request, "det_item_fee_sumamt", place));
    TRY(const std::int64_t own, fen_of(line.result, "fulamt_ownpay_amt", place));
    if (own < std::min<std::int64_t>(amount, 0) || own > std::max<std::int64_t>(amount, 0)) {
      return invalid_at(place, "fulamt_ownpay_amt is no part of det_item_fee_sumamt");
    }
    const std::string level = code_of(line.result, "chrgitm_lv");
    if (level != "1" && level != "2" && level != "3") {
      return invalid_at(place, "chrgitm_lv must be 01, 02 or 03");
    }
    TRY(const std::string time, local_time(line.charge, "fee_ocur_time", place, zone));
    const std::string shared = shared_members(*line.request, time.substr(0, time.find('T')));
    const bool is_class_c = level == "3" || (own != 0 && own == amount);
    const char in_catalogue = level == "1" ? 'A' : 'B';
    add_item(shared + quantity_member(*line.request), is_class_c ? 'C' : in_catalogue,
             is_class_c ? amount : amount - own);
    if (!is_class_c && own != 0) add_item(shared, 'C', own);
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

  std::string shared_members(const JsonNode& line, const std::string& day) {
    JsonTexts codes;
    for (const auto& [key, system] :
         {std::pair("med_list_codg", "national-item"), {"medins_list_codg", "hospital-item"}}) {
      const std::string code = field_of(&line, key);
      if (code.empty()) continue;
      codes.push_back(coding_json(fmt::format("{}CodeSystem/{}", kOwnNames, system), code));
    }
    const std::string name = field_of(&line, "medins_list_name");
    std::string out = fmt::format(
        R"("productOrService":{{"coding":[{}]{}}},"servicedDate":"{}",{})", fmt::join(codes, ","),
        name.empty() ? "" : ",\"text\":" + json_quoted(name), day, kOfStay);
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

/// The members of a valid Claim that have its amounts.
Result<std::string> amount_members(const NationalInvoice& invoice, int zone) {
  const NationalCall& call = *invoice.call;
  const std::string kind = code_of(invoice.settlement, "med_type");
  if (!kind.starts_with("21") && kind != "22" && kind != "28" && kind != "52") {
    return call.refuse("med_type is not that of a stay (21..., 22, 28, 52); send the bill as FHIR");
  }
  TRY(const std::int64_t total, settled_fen(invoice, "medfee_sumamt"));
  TRY(const std::int64_t own, fen_of(invoice.settlement, "fulamt_ownpay_amt", call.place()));
  TRY(const std::string extensions, payment_extensions(invoice));
  if (invoice.lines.empty()) {
    return call.refuse("the settlement has no line; add its calls 2301, or its 5204");
  }
  NationalItems lines;
  for (const FeeLine& line : invoice.lines) TRY(lines.add(line, zone));
  if (lines.class_c != own) {
    return call.refuse(
        "fulamt_ownpay_amt differs from the lines of class C; add the 5204 for this setl_id, which "
        "has the lines as they were settled");
  }
  return fmt::format(R"("status":"active","extension":[{}],"total":{},"careTeam":[{}],"item":[{}])",
                     extensions, money_json(total), fmt::join(lines.team, ","),
                     fmt::join(lines.items, ","));
}

std::string claim_json(const NationalInvoice& invoice, std::size_t id, const std::string& members) {
  JsonTexts numbers;
  for (const auto& [name, value] : {std::pair("code", invoice.code), {"number", invoice.number}}) {
    if (value.empty()) continue;
    numbers.push_back(fmt::format(R"({{"system":"{}NamingSystem/invoice-{}","value":{}}})",
                                  kOwnNames, name, json_quoted(value)));
  }
  return fmt::format(R"({{"resourceType":"Claim","id":"invoice-{}","identifier":[{}],"type":{},)"
                     R"("use":"claim","patient":{{"reference":"Patient/patient"}},{}}})",
                     id, fmt::join(numbers, ","), hl7_concept("claim-type", "institutional"),
                     members);
}

Result<std::string> diagnosis_member(const NationalStay& stay) {
  JsonTexts out;
  for (const NationalCall* call : {stay.discharge, stay.admission_diagnoses}) {
    if (call == nullptr) continue;
    std::multimap<std::pair<bool, std::uint64_t>, std::string> ranked;
    for (const JsonNode& row : rows_of(member_in(call->input, "diseinfo"))) {
      const std::string type = code_of(&row, "diag_type");
      if (type == "2" || type == "3" || code_of(&row, "vali_flag") == "0") continue;
      if (type != "1" || field_of(&row, "diag_code").empty()) {
        return call->refuse("each diagnosis needs diag_code, and diag_type 1, 2 or 3");
      }
      const auto rank = parse_amount(code_of(&row, "diag_srt_no"), 0);
      ranked.emplace(std::pair(code_of(&row, "maindiag_flag") != "1", rank ? *rank : UINT64_MAX),
                     field_of(&row, "diag_code"));
    }
    for (const auto& [rank, code] : ranked) {
      const char* at_discharge = rank.first ? "discharge" : "principal";
      out.push_back(fmt::format(
          R"({{"sequence":{},"diagnosisCodeableConcept":{{"coding":[{}]}},"type":[{}]}})",
          out.size() + 1, coding_json(kNationalDiagnoses, code),
          hl7_concept("ex-diagnosistype", call == stay.discharge ? at_discharge : "admitting")));
    }
  }
  if (!out.empty()) return fmt::format(R"(,"diagnosis":[{}])", fmt::join(out, ","));
  return (stay.discharge != nullptr ? stay.discharge : stay.admission_diagnoses)
      ->refuse("diseinfo has no diagnosis with diag_type 1");
}

Result<std::string> patient_json(const NationalStay& stay) {
  std::string number;
  std::string name;
  for (const NationalInvoice& invoice : stay.invoices) {
    const auto refuse = [&](const std::string& what) {
      return fail_at(Errc::fhir_no_person, invoice.call->place(), what);
    };
    if (code_of(invoice.settlement, "psn_cert_type") != "1") {
      return refuse("psn_cert_type is not 01 (resident identity card); send the bill as FHIR");
    }
    const auto read =
        read_person_number(field_of(invoice.settlement, "certno"), {kResidentNumbers});
    if (!read) return refuse("certno: " + read.error().context);
    if (!number.empty() && number != read->number) {
      return refuse("certno differs from that of an earlier 2304; a stay is of one person");
    }
    number = read->number;
    const std::string written = field_of(invoice.settlement, "psn_name");
    if (!written.empty() && (name.empty() || !invoice.is_cancelled)) name = written;
  }
  return fmt::format(R"({{"resourceType":"Patient","id":"patient",)"
                     R"("identifier":[{{"system":"{}","value":{}}}]{}}})",
                     kResidentNumbers, json_quoted(number),
                     name.empty() ? "" : R"(,"name":[{"text":)" + json_quoted(name) + "}]");
}

/// `last`: the last valid invoice, else the last one.
Result<std::string> encounter_json(const std::string& number, const NationalStay& stay,
                                   const NationalInvoice& last, int zone) {
  const NationalCall& admission = *stay.admission;
  TRY(const std::string start,
      local_time(member_in(admission.input, admission.infno == "2401" ? "mdtrtinfo" : "adminfo"),
                 "begntime", admission.place(), zone));
  const JsonNode* discharge =
      stay.discharge != nullptr ? member_in(stay.discharge->input, "dscginfo") : nullptr;
  std::string end;
  if (last.is_interim && !last.is_cancelled) {
    discharge = nullptr;
  } else if (stay.discharge != nullptr) {
    TRY(end, local_time(discharge, "endtime", stay.discharge->place(), zone));
  } else if (last.is_cancelled || last.call->infno == "2303") {
    TRY(end, local_time(last.settlement, "setl_time", last.call->place(), zone));
  } else {
    return last.call->refuse("a final bill needs its 2402 (discharge); send all calls of the stay");
  }
  const std::string department = field_of(discharge, "dscg_dept_name");
  return fmt::format(
      R"({{"resourceType":"Encounter","id":"stay","identifier":[{{"type":{},"value":{}}}],)"
      R"("status":"{}","class":{},"subject":{{"reference":"Patient/patient"}},)"
      R"("period":{{"start":"{}"{}}}{}}})",
      hl7_concept("v2-0203", "VN"), json_quoted(number), end.empty() ? "in-progress" : "finished",
      coding_json("http://terminology.hl7.org/CodeSystem/v3-ActCode", "IMP"), start,
      end.empty() ? "" : ",\"end\":" + json_quoted(end),
      department.empty() ? "" : R"(,"serviceType":{"text":)" + json_quoted(department) + '}');
}

}  // namespace

Result<std::string> national_bundle(const std::string& number, const NationalStay& stay,
                                    const FhirOptions& options) {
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
  if (!options.has_settlement && (last.is_cancelled || last.is_interim)) {
    return last.call->refuse("interim bills and reversals need protocol version 3");
  }
  // A final settlement without further costs only ends the stay.
  if (valid.size() > 1 && last.lines.empty()) {
    TRY(const std::int64_t total, settled_fen(last, "medfee_sumamt"));
    if (total == 0) valid.pop_back();
  }
  JsonTexts resources(2);
  TRY(resources[0], patient_json(stay));
  TRY(resources[1], encounter_json(number, stay, last, options.utc_offset_minutes));
  for (std::size_t i = 0; i < valid.size(); ++i) {
    TRY(std::string members, amount_members(*valid[i], options.utc_offset_minutes));
    if (i + 1 == valid.size()) {
      TRY(const std::string diagnoses, diagnosis_member(stay));
      members += diagnoses;
    }
    resources.push_back(claim_json(*valid[i], i + 1, members));
  }
  if (valid.empty()) {
    resources.push_back(claim_json(
        last, 1, fmt::format(R"("status":"cancelled","item":[{{"sequence":1,{}}}])", kOfStay)));
  }
  return fmt::format(
      R"({{"resourceType":"Bundle","type":"collection","entry":[{{"resource":{}}}]}})",
      fmt::join(resources, R"(},{"resource":)"));
}

}  // namespace baolian::fhir
