#include "node/claims/hospital/duplicates/source_checks.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>

#include "core/normalized_text.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/money.h"
#include "formats/fhir/person_number.h"

namespace baolian::node {
namespace {

using fhir::written_text;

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

struct InvoiceCharges {
  std::vector<const contracts::Item*> items;
  std::uint64_t sum = 0;
  bool has_days = true;
  std::string first_day;  ///< of its `billablePeriod`, as YYYY-MM-DD; empty if it has none
  std::string last_day;

  bool ends_before(const InvoiceCharges& other) const {
    return !last_day.empty() && last_day <= other.first_day && first_day < other.last_day &&
           (first_day < other.first_day || last_day < other.last_day);
  }
};

std::vector<InvoiceCharges> charges_of(const contracts::ClaimPayload& bill,
                                       const fhir::JsonNode& source) {
  std::vector<InvoiceCharges> out(bill.invoices.size());
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    if (bill.additions.is_credit(i)) continue;
    InvoiceCharges& invoice = out.at(bill.items[i].invoice);
    invoice.items.push_back(&bill.items[i]);
    invoice.sum += bill.items[i].amount.value_or(0);
    invoice.has_days = invoice.has_days && bill.items[i].day.has_value();
  }
  for (const fhir::JsonNode& entry : source.items_of("entry")) {
    const fhir::JsonNode* const resource = entry.find("resource");
    const fhir::JsonNode* const period = fhir::member_in(resource, "billablePeriod");
    if (period == nullptr) continue;
    for (const fhir::JsonNode& identifier : resource->items_of("identifier")) {
      const auto found = std::ranges::find(bill.invoices, written_text(&identifier, "value"),
                                           &contracts::Invoice::number);
      if (found == bill.invoices.end()) continue;
      InvoiceCharges& invoice = out[static_cast<std::size_t>(found - bill.invoices.begin())];
      invoice.first_day = written_text(period, "start").substr(0, 10);
      invoice.last_day = written_text(period, "end").substr(0, 10);
    }
  }
  return out;
}

/// What two invoices both charge for items with the same key and day. An empty key matches none.
std::uint64_t charged_by_both(const InvoiceCharges& a, const InvoiceCharges& b, bool by_day,
                              auto key_of) {
  std::map<std::pair<std::string, std::uint32_t>, std::array<std::uint64_t, 2>> sums;
  for (const std::size_t side : {0U, 1U}) {
    for (const contracts::Item* one : (side == 0 ? a : b).items) {
      const std::uint32_t day = by_day ? one->day.value_or(0) : 0;
      sums[{key_of(*one), day}].at(side) += one->amount.value_or(0);
    }
  }
  std::uint64_t out = 0;
  for (const auto& [key, both] : sums) out += key.first.empty() ? 0 : std::min(both[0], both[1]);
  return out;
}

struct SharedCharges {
  std::uint64_t by_item = 0;
  std::uint64_t by_amount = 0;
};

SharedCharges shared_charges(const InvoiceCharges& a, const InvoiceCharges& b, bool by_day) {
  const auto by_text = [&](std::string contracts::Item::*text) {
    return charged_by_both(a, b, by_day, [text](const contracts::Item& one) {
      const std::string key = normalized(one.*text);
      return key.empty() ? key : key + std::string(enum_name(one.catalogue_class));
    });
  };
  return {std::max(by_text(&contracts::Item::code), by_text(&contracts::Item::name)),
          charged_by_both(a, b, by_day, [](const contracts::Item& one) {
            return std::to_string(one.amount.value_or(0));
          })};
}

/// An invoice is issued again to correct some of its codes, names, classes or amounts, so each of
/// these counts alone. A small invoice that only adds to a large one must agree in two of them.
bool bill_same_items(const InvoiceCharges& a, const InvoiceCharges& b) {
  const auto [by_item, by_amount] = shared_charges(a, b, a.has_days && b.has_days);
  return std::max(by_item, by_amount) > std::max(a.sum, b.sum) / 2 ||
         std::min(by_item, by_amount) > std::min(a.sum, b.sum) / 2;
}

/// An invoice that is issued again can have its own day for all its items.
bool may_be_dated_anew(const InvoiceCharges& a, const InvoiceCharges& b) {
  const auto has_one_day = [](const InvoiceCharges& one) {
    return std::ranges::adjacent_find(one.items, std::ranges::not_equal_to(),
                                      &contracts::Item::day) == one.items.end();
  };
  return (has_one_day(a) || has_one_day(b)) &&
         shared_charges(a, b, /*by_day=*/false).by_item > std::max(a.sum, b.sum) / 2;
}

std::optional<std::pair<std::string, std::string>> find_overlap(const contracts::ClaimPayload& bill,
                                                                const fhir::JsonNode& source) {
  if (bill.invoices.size() < 2) return std::nullopt;
  const bool is_inpatient = bill.details.kind == contracts::ReportKind::inpatient_discharge;
  const std::vector<InvoiceCharges> all = charges_of(bill, source);
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (std::size_t k = i + 1; k < all.size(); ++k) {
      const InvoiceCharges &a = all[i], &b = all[k];
      // An outpatient can get the same treatment at each visit.
      const bool may_share_days = is_inpatient && !a.ends_before(b) && !b.ends_before(a);
      if (((may_share_days || (a.has_days && b.has_days)) && bill_same_items(a, b)) ||
          (may_share_days && may_be_dated_anew(a, b)))
        return std::pair(bill.invoices[i].number, bill.invoices[k].number);
    }
  }
  return std::nullopt;
}

}  // namespace

SourceFindings check_source(const fhir::Discharge& discharge) {
  SourceFindings out;
  const fhir::JsonNode source = fhir::parse_json_start(discharge.source_bundle);
  // The reversal of a wrong person's stay must pass.
  out.contradicts_number =
      !discharge.payload.invoices.empty() && contradicts_number(discharge, source);
  out.overlap = find_overlap(discharge.payload, source);
  return out;
}

std::map<std::string, std::uint64_t> cancelled_totals(const fhir::Discharge& discharge) {
  std::map<std::string, std::uint64_t> out;
  if (discharge.void_invoices.empty()) return out;
  const fhir::JsonNode source = fhir::parse_json_start(discharge.source_bundle);
  for (const fhir::JsonNode& entry : source.items_of("entry")) {
    const fhir::JsonNode* const resource = entry.find("resource");
    const std::string status = written_text(resource, "status");
    if (status != "cancelled" && status != "entered-in-error") continue;
    const char* const key =
        written_text(resource, "resourceType") == "Invoice" ? "totalGross" : "total";
    const auto total = fhir::parse_amount(written_text(fhir::member_in(resource, key), "value"),
                                          discharge.minor_digits);
    if (!total || *total == 0) continue;
    for (const fhir::JsonNode& identifier : resource->items_of("identifier")) {
      const std::string number = written_text(&identifier, "value");
      if (std::ranges::count(discharge.void_invoices, number) > 0) out[number] = *total;
    }
  }
  return out;
}

TimeMs update_time(const Services& services, std::string_view bundle, TimeMs arrived) {
  constexpr std::uint64_t kSendersClockLeadMs = 60'000;
  const fhir::JsonNode source = fhir::parse_json_start(bundle);
  TimeMs out;
  const auto add = [&](const fhir::JsonNode* object, std::string_view key) {
    const auto time =
        fhir::parse_fhir_time(written_text(object, key), services.genesis.utc_offset_minutes);
    if (time && time->precision == fhir::Precision::instant) out = std::max(out, time->at);
  };
  if (services.config.trust_bill_times) {
    add(&source, "timestamp");
    add(source.find("meta"), "lastUpdated");
  }
  for (const fhir::JsonNode& entry : source.items_of("entry")) {
    const fhir::JsonNode* const resource = entry.find("resource");
    const std::string type = written_text(resource, "resourceType");
    // No items, because a correction may leave out the newest one.
    if (type == "Claim" || type == "Invoice") add(fhir::member_in(resource, "meta"), "lastUpdated");
  }
  return out <= arrived + kSendersClockLeadMs ? out : TimeMs{};
}

}  // namespace baolian::node
