/// Engine 4, rules 13 to 15: classes, the diagnoses and lists of liabilities, and pre-existing
/// diseases.
#include <algorithm>
#include <set>

#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/terms.h"
#include "core/normalized_text.h"

namespace baolian::contracts {
namespace {

/// The codes that lie in one of the ranges. A list and a bill can each have thousands, so they are
/// not compared in pairs.
CodeKeys keys_in(const std::vector<CodeRange>& ranges, CodeKeys keys) {
  CodeKeys out;
  for (const CodeRange& written : ranges) {
    if (keys.empty()) break;
    const CodeRange range{normalized(written.system), comparable_codes(written.first).front(),
                          comparable_codes(written.last).front()};
    auto at = keys.lower_bound({range.system, range.first});
    while (at != keys.end() && at->system == range.system && range.contains(at->system, at->code)) {
      out.insert(keys.extract(at++));
    }
  }
  return out;
}

/// A list that is missing, or of another kind, is empty.
const std::vector<CodeRange>& entries_of(const TermFacts& terms, const CatalogId& id,
                                         CatalogKind kind) {
  static const std::vector<CodeRange> none;
  const auto found = std::ranges::find(terms.lists, id, &UsedList::catalog);
  const bool is_there = found != terms.lists.end() && found->list && found->list->kind == kind;
  return is_there ? found->list->entries : none;
}

bool has_diagnosis_in(const std::vector<CodeRange>& ranges, const DecisionInput& input) {
  return !ranges.empty() &&
         !keys_in(ranges, diagnosis_keys(input, /*only_principal=*/false)).empty();
}

bool needs_diagnosis(const Liability& liability) {
  return !liability.terms.diagnoses.empty() || !liability.terms.diagnosis_list.is_zero();
}

bool has_diagnosis_of(const Liability& liability, const DecisionInput& input) {
  const LiabilityTerms& terms = liability.terms;
  return has_diagnosis_in(
      terms.diagnosis_list.is_zero()
          ? terms.diagnoses
          : entries_of(input.settlement.terms, terms.diagnosis_list, CatalogKind::diagnoses),
      input);
}

bool lists_institution(const DecisionInput& input, const CatalogId& list, bool is_reporter) {
  const TermFacts& terms = input.settlement.terms;
  const auto& prescription = input.payload.details.prescription;
  std::set<std::string> names;
  if (!is_reporter && prescription && !prescription->hospital.empty()) {
    names = {normalized(prescription->hospital)};
  } else if (is_reporter || input.payload.details.kind != ReportKind::pharmacy_sale) {
    // A hospital prescribes what it bills.
    names = {normalized(terms.reporter_name), normalized(terms.reporter.hex())};
  }
  return std::ranges::any_of(
      entries_of(terms, list, CatalogKind::institutions),
      [&](const CodeRange& one) { return names.contains(normalized(one.first)); });
}

void check_listed_items(const std::vector<CodeRange>& entries, const AssembledBill& bill,
                        const std::vector<std::size_t>& charges, Findings& findings) {
  CodeKeys keys;
  for (const std::size_t i : charges) {
    for (const CodedValue& one : bill.items[i].codes) keys.insert({one, CodedValue{"", one.code}});
  }
  const CodeKeys listed = keys_in(entries, std::move(keys));
  const auto is_listed = [&](const CodedValue& one) {
    return listed.contains(one) || listed.contains({"", one.code});
  };
  for (const std::size_t i : charges) {
    if (std::ranges::none_of(bill.items[i].codes, is_listed)) {
      findings.person(ReasonCode::item_not_listed, i);
    }
  }
}

void check_lists(const DecisionInput& input, const AssembledBill& bill, std::size_t index,
                 Findings& findings) {
  const Liability& liability = input.product.liabilities[index];
  const LiabilityTerms& terms = liability.terms;
  if (terms.reporters.is_zero() && terms.prescribers.is_zero() && terms.items.is_zero()) return;
  const std::vector<std::size_t> charges = charges_under(input, bill, index);
  if (terms.benefit ? !is_benefit_open(input, bill, liability) : charges.empty()) return;
  const std::size_t doubts = findings.persons.size();
  if (!terms.reporters.is_zero() && !lists_institution(input, terms.reporters, true)) {
    findings.person(ReasonCode::reporter_not_listed, liability.id);
  }
  if (!terms.prescribers.is_zero() && !lists_institution(input, terms.prescribers, false)) {
    findings.person(ReasonCode::prescriber_not_listed, liability.id);
  }
  if (!terms.items.is_zero()) {
    check_listed_items(entries_of(input.settlement.terms, terms.items, CatalogKind::items), bill,
                       charges, findings);
  }
  const auto missing = static_cast<std::int64_t>(findings.persons.size() - doubts);
  findings.step(14, missing > 0 ? TraceResult::person : TraceResult::passed,
                {{"liability", liability.id}, {"not_listed", missing}});
}

/// Only then is the bureau asked, because its answer is about the person's health.
bool depends_on_history(const DecisionInput& input, const AssembledBill& bill) {
  if (!has_diagnosis_in(input.product.policies.pre_existing, input)) return false;
  Findings unused;
  if (check_dates(input, bill, unused).stay_excluded) return false;
  for (std::size_t l = 0; l < input.product.liabilities.size(); ++l) {
    const DeductibleGroup* const group =
        input.product.find_group(input.product.liabilities[l].group);
    if (group && !group->pre_existing_tiers.empty() && !charges_under(input, bill, l).empty()) {
      return true;
    }
  }
  return false;
}

}  // namespace

std::vector<std::size_t> charges_under(const DecisionInput& input, const AssembledBill& bill,
                                       std::size_t index) {
  const Liability& liability = input.product.liabilities[index];
  const bool is_owner = liability.decider == Decider::engine && !liability.terms.benefit;
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const BillItem& one = bill.items[i];
    if (one.is_credit || !may_take(liability, one)) continue;
    const bool is_open = one.catalogue_class == CatalogueClass::unknown;
    if (!is_owner || (one.item->amount > 0U && (is_open || liability_of(input, one) == index))) {
      out.push_back(i);
    }
  }
  return out;
}

void apply_diagnoses(const DecisionInput& input, Product& product) {
  for (Liability& one : product.liabilities) {
    if (needs_diagnosis(one) && !has_diagnosis_of(one, input)) one.takes_nothing = true;
  }
  const auto& exempt = product.policies.waiting_not_for;
  if (!exempt.empty() && !keys_in(exempt, diagnosis_keys(input, /*only_principal=*/true)).empty()) {
    product.waiting_days = 0;
  }
}

bool is_for_pre_existing(const DecisionInput& input) {
  return input.engine >= 4 && input.settlement.terms.is_pre_existing.value_or(false) &&
         has_diagnosis_in(input.product.policies.pre_existing, input);
}

void check_policy_terms(const DecisionInput& input, const AssembledBill& bill, Findings& findings) {
  const TermFacts& terms = input.settlement.terms;
  if (!input.product.policies.classes.empty()) {
    findings.step(13, TraceResult::applied, {{"class", terms.premium_class}});
  }
  for (std::size_t l = 0; l < input.product.liabilities.size(); ++l) {
    const Liability& one = input.product.liabilities[l];
    if (needs_diagnosis(one) && one.limit > 0 && !has_diagnosis_of(one, input)) {
      findings.step(13, TraceResult::withheld, {{"without_diagnosis", one.id}});
    }
    check_lists(input, bill, l, findings);
  }
  if (!depends_on_history(input, bill)) return;
  if (terms.is_pre_existing) {
    findings.step(15, TraceResult::applied, {{"pre_existing", *terms.is_pre_existing ? 1 : 0}});
  } else {
    findings.person(ReasonCode::history_unknown, 0);
    findings.step(15, TraceResult::person, {});
  }
}

bool needs_history(const DecisionInput& input) {
  if (input.engine < 4 || input.product.policies.pre_existing.empty()) return false;
  const Product product = compared_product(input);
  const DecisionInput compared = with_product(input, product);
  return depends_on_history(compared, assemble(compared));
}

std::optional<std::uint64_t> traced(const TraceStep& step, std::string_view name) {
  const auto found = std::ranges::find(step.inputs, name, &TraceInput::name);
  if (found == step.inputs.end()) return std::nullopt;
  return static_cast<std::uint64_t>(found->value);
}

std::optional<std::uint8_t> class_of(const Decision& decision) {
  for (const TraceStep& step : decision.trace) {
    const auto id = step.rule == 13 ? traced(step, "class") : std::nullopt;
    if (id) return static_cast<std::uint8_t>(*id);
  }
  return std::nullopt;
}

std::vector<PreExistingPart> pre_existing_parts(const Decision& decision) {
  std::vector<PreExistingPart> out;
  for (const TraceStep& step : decision.trace) {
    if (step.rule != 4) continue;
    out.push_back({traced(step, "pre_existing_before").value_or(0),
                   traced(step, "pre_existing_after").value_or(0)});
  }
  out.resize(decision.lines.size());
  return out;
}

}  // namespace baolian::contracts
