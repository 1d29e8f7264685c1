#include "node/insurance/pricing/warnings.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/rules.h"
#include "node/insurance/pricing/person_forms.h"
#include "node/insurance/pricing/texts.h"

namespace baolian::node::pricing {
namespace {

void warn_of_equal_lines(const contracts::Product& product, const std::vector<Bill>& bills,
                         std::vector<std::string>& out) {
  std::uint64_t lines = 0;
  std::uint64_t sum = 0;
  std::set<std::string_view> of_day;
  for (std::size_t i = 1; i < bills.size(); ++i) {
    const Bill& before = bills[i - 1];
    const Bill& bill = bills[i];
    if (bill.discharged_day != before.discharged_day || bill.person != before.person) {
      of_day.clear();
      continue;
    }
    of_day.insert(as_text(before.payload));
    if (!bill.is_from_table() || !of_day.contains(as_text(bill.payload))) continue;
    ++lines;
    if (const auto stay = contracts::decode_bill(bill.payload)) {
      sum = contracts::add_limited(sum,
                                   scaled(contracts::billed_total(*stay), bill.equal_persons, 1));
    }
  }
  if (lines == 0) return;
  out.push_back(
      fmt::format("WARNING: Lines that repeat another line: {}, with a total of {}. Each counts as "
                  "a further bill. Remove them if they are copies.",
                  lines, contracts::money_text(product, sum, contracts::Language::en)));
}

void warn_of_merged_persons(const std::vector<Bill>& bills, std::vector<std::string>& out) {
  PersonForms forms;
  for (const Bill& bill : bills) forms.add(person_form(bill.person));
  std::uint64_t lines = 0;
  for (std::size_t i = 0; i < bills.size(); ++i) {
    const std::string& person = bills[i].person;
    const bool is_shared = (i > 0 && bills[i - 1].person == person) ||
                           (i + 1 < bills.size() && bills[i + 1].person == person);
    if (is_shared && bills[i].is_from_table() && forms.is_unusual(person_form(person))) ++lines;
  }
  if (lines == 0) return;
  out.push_back(
      fmt::format("WARNING: Lines that share a person that may be a placeholder: {}. They share "
                  "one deductible. Give each patient a number.",
                  lines));
}

/// Whether a person's yearly sum of this amount determines the payout.
bool follows_from_sum(const contracts::Product& product, const contracts::Liability& one,
                      std::string_view amount) {
  const contracts::DeductibleGroup* const group = product.find_group(one.group);
  const contracts::LiabilityTerms& terms = one.terms;
  const auto needs_bills = [&](const contracts::Sublimit& sublimit) {
    return sublimit.limits(one.id) && !sublimit.follows_from_payouts();
  };
  if (!one.when.empty() || (group != nullptr && !group->cases.empty()) ||
      std::ranges::any_of(product.sublimits, needs_bills)) {
    return false;
  }
  return enum_name(one.base) == (amount == "open" ? "whole_bill" : amount) && group != nullptr &&
         group->scope == contracts::DeductibleScope::policy_year && one.covered.empty() &&
         terms.diagnoses.empty() && terms.diagnosis_list == CatalogId{} &&
         terms.items == CatalogId{} && !terms.benefit &&
         (one.reports.empty() ||
          std::ranges::count(one.reports, contracts::BillKind::inpatient_discharge) > 0);
}

/// Terms of the product that these bills say nothing about.
void warn_of_unused_terms(const contracts::Product& product, const std::vector<Bill>& bills,
                          const auto& warn) {
  if (product.covers_visits() && std::ranges::none_of(bills, &Bill::is_visit)) {
    warn(
        "The product covers ordinary visits, but no bill is one. A table tells them by its column "
        "kind.");
  }
  const auto names_items = [](const contracts::Sublimit& one) { return !one.items.empty(); };
  if (std::ranges::any_of(product.sublimits, names_items) &&
      std::ranges::any_of(bills, &Bill::is_from_table)) {
    warn(
        "A table has no item codes, so sublimits of certain items cut nothing and the payouts may "
        "be too high.");
  }
}

}  // namespace

std::string missing_fact_warning(contracts::BillFact fact) {
  return fmt::format(
      "WARNING: Some bills do not state the fact {0}. They count as waiting, and all accepted "
      "takes the value that pays most. Give the table a column {0}.",
      enum_name(fact));
}

std::vector<std::string> simulation_warnings(const Plan& plan, const Bills& read) {
  std::vector<std::string> out;
  warn_of_equal_lines(plan.designs.front().product, read.bills, out);
  warn_of_merged_persons(read.bills, out);
  const auto warn = [&](const std::string& text) {
    if (std::ranges::count(out, "WARNING: " + text) == 0) out.push_back("WARNING: " + text);
  };
  for (const Design& design : plan.designs) warn_of_unused_terms(design.product, read.bills, warn);
  for (const std::string& answer : read.lab_answers) {
    const std::vector<std::string> parts = parts_of(answer, "/");
    warn(fmt::format("The laboratory's bills hold only each person's yearly sum of {}.", parts[0]));
    for (std::size_t i = 1; i < parts.size(); ++i) {
      warn(parts[i] == "noisy"
               ? "The laboratory's bills have too much noise for pricing."
               : fmt::format("The laboratory's bills hold only the diagnoses {}.", parts[i]));
    }
    for (const Design& design : plan.designs) {
      for (const contracts::Liability& one : design.product.liabilities) {
        if (follows_from_sum(design.product, one, parts[0])) continue;
        warn(fmt::format("These bills cannot price liability {} ({} | {}). Do not use its payout.",
                         one.id, one.name.zh, one.name.en));
      }
    }
  }
  return out;
}

}  // namespace baolian::node::pricing
