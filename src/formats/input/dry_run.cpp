#include "formats/input/dry_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>

#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/fhir/person_number.h"
#include "formats/input/table.h"

namespace baolian::input {

using namespace fhir;
namespace {

using Json = nlohmann::ordered_json;

std::optional<std::uint64_t> total_of(const ClaimPayload& payload) {
  std::uint64_t sum = 0;
  for (const Invoice& invoice : payload.invoices) {
    if (!invoice.total) return std::nullopt;
    const Result<std::uint64_t> more = add_amounts(sum, *invoice.total);
    if (!more.has_value()) return std::nullopt;
    sum = *more;
  }
  return sum;
}

Json amount_json(const std::optional<std::uint64_t>& amount) {
  return amount ? Json(*amount) : Json(nullptr);
}

std::string amount_text(const std::optional<std::uint64_t>& amount,
                        const fhir::Discharge& discharge) {
  return amount ? fhir::format_money(*amount, discharge.minor_digits, {}) : "-";
}

std::string problem_sentence(const Problem& problem, const fhir::Discharge& discharge) {
  std::string out = "  ! " + problem_text(problem);
  if (problem.code == ProblemCode::base_cost_item_added) {
    return out + fmt::format(": a line of {} that the source does not have\n",
                             fhir::format_money(static_cast<std::uint64_t>(problem.detail),
                                                discharge.minor_digits, discharge.currency));
  }
  const bool is_money = problem.code == ProblemCode::items_total_mismatch ||
                        problem.code == ProblemCode::payment_parts_mismatch;
  if (!is_money) return out + '\n';
  const bool less = problem.detail >= 0;
  const auto minor = static_cast<std::uint64_t>(less ? problem.detail : -problem.detail);
  const char* what = problem.code == ProblemCode::items_total_mismatch ? "items" : "payment parts";
  return out + fmt::format(": the {} sum to {} {} than the total\n", what,
                           fhir::format_money(minor, discharge.minor_digits, discharge.currency),
                           less ? "less" : "more");
}

/// What is wrong with the person's number; empty if nothing is.
std::string number_defect(const ClaimPayload& payload) {
  const auto number = read_person_number(payload.person.value, {payload.person.system});
  return number ? number->defect : number.error().context;
}

contracts::FactValues stated_facts(const fhir::Discharge& discharge) {
  return discharge.payload.context.value_or(contracts::BillContext{}).facts;
}

/// What bill formats 3 and 4 add, one line each.
std::string details_text(const fhir::Discharge& discharge) {
  const contracts::BillDetails& details = discharge.payload.details;
  std::string out;
  const auto add_line = [&](std::string_view what) { out += fmt::format("  {} \n", what); };
  if (details.kind != contracts::ReportKind::inpatient_discharge)
    add_line(enum_name(discharge.payload.kind()));
  for (const contracts::FactValue& one : stated_facts(discharge))
    out += fmt::format("  {}: {}\n", enum_name(one.fact), contracts::value_text(one));
  if (details.is_interim) add_line("interim bill: the stay goes on");
  if (discharge.is_reversed) add_line("reversed: all invoices are cancelled");
  if (!details.settlement_number.empty()) {
    out += "  settlement number " + printable(details.settlement_number) + '\n';
  }
  if (const auto& one = details.registration) {
    out += fmt::format("  special disease {}, registration {}\n", printable(one->code),
                       printable(one->number));
  }
  if (const auto& one = details.prescription) {
    out += "  prescription " + printable(one->number);
    if (!one->hospital.empty()) out += " of " + printable(one->hospital);
    if (one->day) out += ", written " + format_civil_day(*one->day);
    if (one->days_of_supply) out += fmt::format(", for {} days", *one->days_of_supply);
    out += '\n';
  }
  return out;
}

/// Adds the members that are not at their default.
void add_details(Json& out, const fhir::Discharge& discharge) {
  const contracts::BillDetails& details = discharge.payload.details;
  if (details.kind != contracts::ReportKind::inpatient_discharge) {
    out["kind"] = enum_name(discharge.payload.kind());
  }
  for (const contracts::FactValue& one : stated_facts(discharge))
    out["facts"][std::string(enum_name(one.fact))] = contracts::value_text(one);
  if (details.is_interim) out["interim"] = true;
  if (discharge.is_reversed) out["reversed"] = true;
  if (!details.settlement_number.empty()) out["settlement_number"] = details.settlement_number;
  if (const auto& one = details.registration) {
    out["registration"] = {{"number", one->number}, {"code", one->code}};
  }
  if (const auto& one = details.prescription) {
    out["prescription"] = {{"hospital", one->hospital}, {"number", one->number}};
    if (one->day) out["prescription"]["day"] = format_civil_day(*one->day);
    if (one->days_of_supply) out["prescription"]["days_of_supply"] = *one->days_of_supply;
  }
}

std::string item_table(const fhir::Discharge& discharge) {
  Table table({{"", Align::left},
               {"code", Align::left},
               {"name", Align::left},
               {"class", Align::left},
               {"amount", Align::right},
               {"self-pay", Align::right}});
  const auto& items = discharge.payload.items;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Item& item = items[i];
    const std::string sign = discharge.payload.additions.is_credit(i) ? "-" : "";
    table.add_row({"", item.code, item.name, std::string(enum_name(item.catalogue_class)),
                   sign + amount_text(item.amount, discharge),
                   amount_text(item.self_pay, discharge)});
  }
  return table.text();
}

}  // namespace

std::string dry_run_json(const fhir::DischargeFile& file) {
  Json list = Json::array();
  for (const fhir::Discharge& discharge : file.discharges) {
    Json items = Json::array();
    const auto& payload = discharge.payload;
    for (std::size_t i = 0; i < payload.items.size(); ++i) {
      Json amount = amount_json(payload.items[i].amount);
      if (payload.additions.is_credit(i))
        amount = -static_cast<std::int64_t>(*payload.items[i].amount);
      items.push_back(Json{{"code", payload.items[i].code}, {"amount_minor", std::move(amount)}});
    }
    Json problems = Json::array();
    for (const Problem& problem : discharge.payload.problems) {
      problems.push_back(problem_text(problem));
    }
    list.push_back(Json{{"encounter", discharge.payload.encounter_number},
                        {"person_number_fits", number_defect(discharge.payload).empty()},
                        {"admitted", discharge.admitted_text},
                        {"discharged", discharge.discharged_text},
                        {"currency", discharge.currency},
                        {"total_minor", amount_json(total_of(discharge.payload))},
                        {"items", std::move(items)},
                        {"problems", std::move(problems)}});
    add_details(list.back(), discharge);
  }
  Json skipped = Json::array();
  for (const fhir::SkippedStay& stay : file.skipped) {
    skipped.push_back(Json{{"encounter", stay.encounter_number},
                           {"error", errc_name(stay.error.code)},
                           {"message", stay.error.context}});
  }
  return Json{{"discharges", std::move(list)},
              {"skipped", std::move(skipped)},
              {"passed_over", file.passed_over}}
             .dump(2) +
         '\n';
}

std::string dry_run_text(const fhir::DischargeFile& file, int utc_offset_minutes) {
  const std::vector<fhir::Discharge>& discharges = file.discharges;
  std::string out = fmt::format("{} discharge{} (dry run: nothing was sent)\n", discharges.size(),
                                discharges.size() == 1 ? "" : "s");
  for (const fhir::Discharge& discharge : discharges) {
    const ClaimPayload& payload = discharge.payload;
    const auto total = total_of(payload);
    out +=
        fmt::format("\n{}  {} to {}  {}\n", printable(payload.encounter_number),
                    fhir::format_time(payload.admitted, utc_offset_minutes),
                    fhir::format_time(payload.discharged, utc_offset_minutes),
                    total ? fhir::format_money(*total, discharge.minor_digits, discharge.currency)
                          : "total unknown");
    if (!payload.department.empty()) out += "  " + printable(payload.department) + '\n';
    out += details_text(discharge);
    if (!payload.items.empty()) out += item_table(discharge);
    for (const Problem& problem : payload.problems) out += problem_sentence(problem, discharge);
    if (const std::string defect = number_defect(payload); !defect.empty()) {
      out += "  ! the person's resident number: " + defect +
             "; the stay is reported only if an insurer knows that very number\n";
    }
  }
  if (!file.skipped.empty()) out += "\nThese stays cannot be reported as they are:\n";
  for (const fhir::SkippedStay& stay : file.skipped) {
    out += fmt::format("  {}: {}\n", printable(stay.encounter_number), stay.error.context);
  }
  for (const std::string& what : file.passed_over) out += "note: " + what + '\n';
  return out;
}

}  // namespace baolian::input
