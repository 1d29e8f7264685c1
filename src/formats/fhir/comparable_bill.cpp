#include "formats/fhir/comparable_bill.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "core/normalized_text.h"
#include "formats/fhir/national/diagnoses.h"
#include "vault/subject_keys.h"

namespace baolian::fhir {
namespace {

using contracts::ClaimPayload;
using contracts::FurtherCode;

/// Adds the length in front, so that different lists of texts never give the same result.
std::string part(const std::string& text) { return std::to_string(text.size()) + ':' + text; }

template <typename Number>
std::string part(const std::optional<Number>& number) {
  return part(number ? std::to_string(*number) : std::string());
}

std::string sorted(std::vector<std::string> parts) {
  std::sort(parts.begin(), parts.end());
  std::string out;
  for (const std::string& one : parts) out += part(one);
  return out;
}

std::string codes(const std::string& system, const std::string& code,
                  const std::vector<FurtherCode>& further, std::size_t index) {
  std::vector<std::string> out{part(normalized(system)) + part(normalized(code))};
  for (const FurtherCode& one : further) {
    if (one.index != index) continue;
    out.push_back(part(normalized(one.system)) + part(normalized(one.code)));
  }
  return sorted(std::move(out));
}

std::string item_text(const ClaimPayload& bill, std::size_t index) {
  const contracts::Item& item = bill.items[index];
  const bool is_credit = bill.additions.is_credit(index);
  return part(codes(item.system, item.code, bill.additions.item_codes, index)) +
         part(normalized(item.name)) + part(std::string(enum_name(item.catalogue_class))) +
         part(item.quantity_millionths) + part(item.amount) + part(item.self_pay) + part(item.day) +
         part(normalized(item.prescriber)) + (is_credit ? "-" : "+");
}

std::string invoice_text(const ClaimPayload& bill, std::size_t index) {
  const contracts::Invoice& invoice = bill.invoices[index];
  std::string out = part(normalized(invoice.code)) + part(normalized(invoice.number));
  for (const auto& amount : {invoice.total, invoice.basic_pool, invoice.serious_illness,
                             invoice.aid, invoice.account, invoice.cash, invoice.rest}) {
    out += part(amount);
  }
  std::vector<std::string> items;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    if (bill.items[i].invoice == index) items.push_back(item_text(bill, i));
  }
  out += sorted(std::move(items));
  return invoice.other_funds ? out + "other funds" + part(invoice.other_funds) : out;
}

/// Those that come from the file. Empty for a bill without any, whose hash a node may have stored.
std::string details_text(const contracts::BillDetails& details) {
  std::string out;
  if (details.kind != contracts::BillDetails{}.kind) out += enum_name(details.kind);
  if (details.is_interim) out += "interim";
  if (!details.settlement_number.empty()) {
    out += "settlement" + part(normalized(details.settlement_number));
  }
  if (const auto& one = details.registration) {
    out += "registration" + part(normalized(one->number)) + part(normalized(one->code));
  }
  if (const auto& one = details.prescription) {
    out += "prescription" + part(normalized(one->hospital)) + part(normalized(one->number)) +
           part(one->day) + part(one->days_of_supply);
  }
  return out;
}

/// Empty for a bill that states no death, as details_text().
std::string death_text(const ClaimPayload& bill) {
  const auto death = std::ranges::find(bill.problems, contracts::ProblemCode::possible_death,
                                       &contracts::Problem::code);
  return death == bill.problems.end() ? "" : "death" + std::to_string(death->detail);
}

/// Empty for a bill without facts and marks, so its format alone makes no difference.
std::string context_text(const ClaimPayload& bill) {
  if (!bill.context) return "";
  std::string out = bill.context->is_ordinary_visit ? "ordinary" : "";
  if (bill.context->is_handed_in) out += "handed in";
  if (bill.invoices.empty()) return out;
  for (const contracts::FactValue& one : bill.context->facts)
    out += std::string(enum_name(one.fact)) + part(contracts::value_text(one));
  return out;
}

}  // namespace

std::string comparable_bill(const ClaimPayload& bill) {
  std::vector<std::string> diagnoses;
  for (std::size_t i = 0; i < bill.diagnoses.size(); ++i) {
    const contracts::Diagnosis& one = bill.diagnoses[i];
    // Releases up to 0.4 took the codes of calls for clinical ones, and their hashes are stored.
    const bool is_of_calls = one.system == kPlatformDiagnoses && one.version == kPlatformEdition;
    const std::string system = is_of_calls ? "urn:oid:2.16.156.10011.2.3.3.11" : one.system;
    diagnoses.push_back(part(std::string(enum_name(one.role))) +
                        part(codes(system, one.code, bill.additions.diagnosis_codes, i)));
  }
  std::vector<std::string> invoices;
  for (std::size_t i = 0; i < bill.invoices.size(); ++i) invoices.push_back(invoice_text(bill, i));
  return part(vault::normalize_person_id(bill.person.value)) +
         part(normalized(bill.encounter_number)) + part(std::to_string(bill.admitted.value)) +
         part(std::to_string(bill.discharged.value)) + part(normalized(bill.department)) +
         part(sorted(std::move(diagnoses))) + part(sorted(std::move(invoices))) +
         details_text(bill.details) + death_text(bill) + context_text(bill);
}

}  // namespace baolian::fhir
