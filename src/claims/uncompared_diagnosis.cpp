#include "claims/uncompared_diagnosis.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/adjudication/rules.h"
#include "core/normalized_text.h"

namespace baolian::claims {
namespace {

/// The diagnoses for which the engine gives this reason if the ranges are exclusions.
std::set<std::uint32_t> places_with(contracts::ReasonCode reason,
                                    const std::vector<contracts::CodeRange>& ranges,
                                    const contracts::DecisionInput& input) {
  std::set<std::uint32_t> out;
  if (ranges.empty()) return out;
  contracts::Product probe;
  probe.excluded_diagnoses = ranges;
  probe = probe.with_comparable_codes(input.engine);
  contracts::Findings found;
  contracts::check_codes({probe, {}, {}, input.payload, {}, {}, input.map, {}, input.engine}, {},
                         found);
  for (const contracts::DecisionReason& one : found.persons) {
    if (one.code == reason) out.insert(one.detail);
  }
  return out;
}

/// A range without a system is one of ICD-10 if it begins with a letter and a digit.
bool is_icd10_of_any_system(const contracts::CodeRange& range) {
  const std::string first = normalized(range.first);
  return range.system.empty() && first.size() > 1 && first[0] >= 'A' && first[0] <= 'Z' &&
         first[1] >= '0' && first[1] <= '9';
}

/// Whether the name of a code system says ICD-10, or the product's code map knows the system.
/// A bill that names no system counts as ICD-10, as for the engine.
bool is_icd10_system(const std::string& written, const contracts::CodeMap* map) {
  const std::string system = normalized(written);
  if (system.empty() || system.contains("ICD")) return true;
  // The national registry (WS 364), and that of HL7. Editions add further arcs.
  for (const char* oid : {"2.16.156.10011.2.3.3.11.", "2.16.840.1.113883.6.3."}) {
    if ((system + '.').find(oid) != std::string::npos) return true;
  }
  return map != nullptr && (same_normalized(written, map->source.system) ||
                            same_normalized(written, map->target.system));
}

bool has_icd10_system(const contracts::DecisionInput& input, std::uint32_t place) {
  return is_icd10_system(input.payload.diagnoses[place].system, input.map) ||
         std::ranges::any_of(input.payload.additions.diagnosis_codes, [&](const auto& further) {
           return further.index == place && is_icd10_system(further.system, input.map);
         });
}

/// The engine compares such a range with every code, as text. That says nothing about a code of
/// another system, whatever it looks like, or about one that is in no chapter of ICD-10.
std::set<std::uint32_t> outside_icd10(const std::vector<contracts::CodeRange>& ranges,
                                      const contracts::DecisionInput& input) {
  std::set<std::uint32_t> out;
  if (std::ranges::none_of(ranges, is_icd10_of_any_system)) return out;
  std::vector<contracts::CodeRange> all_codes;
  for (char letter = 'A'; letter <= 'Z'; ++letter) {
    all_codes.push_back({"", {letter, '0', '0'}, {letter, '9', '9'}});
  }
  auto inside = places_with(contracts::ReasonCode::diagnosis_excluded, all_codes, input);
  // The engine itself asks about these, and compares them with nothing.
  inside.merge(places_with(contracts::ReasonCode::diagnosis_ambiguous, all_codes, input));
  for (std::uint32_t place = 0; place < input.payload.diagnoses.size(); ++place) {
    if (!inside.contains(place) || !has_icd10_system(input, place)) out.insert(place);
  }
  return out;
}

std::set<std::uint32_t> uncompared_with(const std::vector<contracts::CodeRange>& ranges,
                                        const contracts::DecisionInput& input) {
  auto out = places_with(contracts::ReasonCode::diagnosis_unmapped, ranges, input);
  out.merge(outside_icd10(ranges, input));
  return out;
}

const std::vector<contracts::CodeRange>& named_diagnoses(const contracts::LiabilityTerms& terms,
                                                         const contracts::TermFacts& facts) {
  const auto used =
      std::ranges::find(facts.lists, terms.diagnosis_list, &contracts::UsedList::catalog);
  return used != facts.lists.end() && used->list ? used->list->entries : terms.diagnoses;
}

contracts::CodeRange range_of(const contracts::Diagnosis& one) {
  return {one.system, one.code, one.code};
}

bool has_same_effect(const contracts::Decision& a, const contracts::Decision& b) {
  const auto differs = [&](const contracts::AccumulatorValue& one) {
    return a.after.value(one.id) - a.before.value(one.id) !=
           b.after.value(one.id) - b.before.value(one.id);
  };
  return a.outcome == b.outcome && a.granted() == b.granted() && a.reasons == b.reasons &&
         std::ranges::none_of(a.after.values, differs) &&
         std::ranges::none_of(b.after.values, differs);
}

}  // namespace

std::optional<UncomparedDiagnosis> uncompared_diagnosis(const contracts::DecisionInput& input,
                                                        const contracts::Decision& as_sent) {
  if (as_sent.outcome != contracts::Outcome::payable) return std::nullopt;
  const contracts::Product& product = input.product;
  if (const auto places = outside_icd10(product.excluded_diagnoses, input);
      !places.empty() && (as_sent.granted() > 0 || as_sent.before != as_sent.after)) {
    contracts::Decision if_excluded;
    if_excluded.outcome = contracts::Outcome::needs_person;
    return UncomparedDiagnosis{*places.begin(), std::move(if_excluded)};
  }
  const auto exempt = uncompared_with(product.policies.waiting_not_for, input);
  const auto earlier = uncompared_with(product.policies.pre_existing, input);
  std::set<std::uint32_t> all = exempt;
  all.insert(earlier.begin(), earlier.end());
  std::vector<std::size_t> liabilities;
  for (std::size_t i = 0; i < product.liabilities.size(); ++i) {
    const auto places = uncompared_with(
        named_diagnoses(product.liabilities[i].terms, input.settlement.terms), input);
    if (!places.empty()) liabilities.push_back(i);
    all.insert(places.begin(), places.end());
  }
  if (all.empty()) return std::nullopt;

  contracts::Product naming = product;
  const auto& diagnoses = input.payload.diagnoses;
  for (const auto at : exempt) naming.policies.waiting_not_for.push_back(range_of(diagnoses[at]));
  for (const auto at : earlier) naming.policies.pre_existing.push_back(range_of(diagnoses[at]));
  for (const std::size_t i : liabilities) {
    naming.liabilities[i].terms.diagnoses.clear();
    naming.liabilities[i].terms.diagnosis_list = {};
  }
  contracts::DecisionInput named = contracts::with_product(input, naming);
  std::optional<bool>& history = named.settlement.terms.is_pre_existing;
  if (!earlier.empty()) history = history.value_or(true);
  if (!contracts::check_ruling(named)) return std::nullopt;  // its expenses leave no item for them
  contracts::Decision if_named = contracts::decide(named);
  if (has_same_effect(if_named, as_sent)) return std::nullopt;
  return UncomparedDiagnosis{*all.begin(), std::move(if_named)};
}

Result<void> check_history_counts(const contracts::DecisionInput& input,
                                  const contracts::Decision& as_sent) {
  if (!input.ruling || !input.ruling->is_pre_existing.value_or(false)) return ok();
  for (const auto place : uncompared_with(input.product.policies.pre_existing, input)) {
    const contracts::Diagnosis& diagnosis = input.payload.diagnoses[place];
    contracts::Product naming = input.product;
    naming.policies.pre_existing.push_back(range_of(diagnosis));
    if (has_same_effect(contracts::decide(contracts::with_product(input, naming)), as_sent)) {
      continue;
    }
    return fail(Errc::bad_argument,
                "the terms for a pre-existing disease cannot be applied: the diagnosis " +
                    diagnosis.code + " (" + diagnosis.system +
                    ") cannot be compared with the diseases that they name. Ask the hospital for "
                    "a bill with the code of ICD-10, or the bureau for a code map");
  }
  return ok();
}

}  // namespace baolian::claims
