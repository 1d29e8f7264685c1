/// Rules 10 and 11, about codes. The engine does not decide on an ambiguous code, and a person must
/// confirm each exclusion.
#include <algorithm>
#include <map>

#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/rules.h"
#include "core/normalized_text.h"
#include "core/text.h"

namespace baolian::contracts {
namespace {

/// Finds codes in a map in every spelling.
class MapReader {
 public:
  MapReader(const CodeMap* map, std::uint16_t engine) : map_(map), engine_(engine) {}

  /// Requires: there is a map.
  Transcoding find(std::string_view system, std::string_view code) {
    if (engine_ < 3) return map_->lookup_normalized(system, code);
    if (same_normalized(system, map_->target.system)) {
      return {Relation::exact, {comparable_code(code)}};
    }
    if (!same_normalized(system, map_->source.system)) return {};
    Transcoding out = map_->lookup(map_->source.system, code);
    if (out.relation == Relation::none) out = map_->lookup(map_->source.system, source_of(code));
    for (std::string& one : out.codes) one = comparable_code(one);
    return out;
  }

 private:
  /// The code in the spelling of the map; empty if the map does not have it.
  std::string_view source_of(std::string_view code) {
    if (sources_.empty()) {
      for (const MapEntry& entry : map_->entries) {
        sources_.emplace(comparable_code(entry.source), entry.source);
      }
    }
    const auto found = sources_.find(comparable_code(code));
    return found == sources_.end() ? std::string_view{} : found->second;
  }

  const CodeMap* map_;
  std::uint16_t engine_;
  std::map<std::string, std::string_view, std::less<>> sources_;  ///< by comparable code
};

/// Puts a plus sign before each further diagnosis that follows a space, or a digit without any
/// separator. An X after a digit begins an extension: "K35.800x001".
std::string with_separators(std::string_view text) {
  std::string out;
  bool is_after_space = false;
  for (std::size_t at = 0, size = 0; at < text.size(); at += size) {
    size = first_character(text.substr(at)).size();
    const std::string one = normalized(text.substr(at, size));
    const bool is_letter = one.size() == 1 && one >= "A" && one <= "Z";
    const bool is_after_digit = out.size() >= 3 && out.back() >= '0' && out.back() <= '9';
    if (is_letter && !out.empty() && (is_after_space || (is_after_digit && one != "X"))) out += '+';
    is_after_space = one.empty();
    out += one;
  }
  return out;
}

/// All codes of a diagnosis. Engine 5 adds the parts of a pair that has no separator.
std::vector<CodedValue> written_codes(const DecisionInput& input, std::size_t index) {
  const Diagnosis& diagnosis = input.payload.diagnoses[index];
  const std::vector<FurtherCode>& further = input.payload.additions.diagnosis_codes;
  std::vector<CodedValue> out =
      compared_codes(input.engine, diagnosis.system, diagnosis.code, further, index);
  if (input.engine < 5) return out;
  const auto add_parts = [&](const std::string& system, const std::string& text) {
    const std::vector<std::string> parts = comparable_codes(with_separators(text));
    if (parts.size() <= comparable_codes(text).size()) return;
    for (const std::string& one : parts) out.push_back({normalized(system), one});
  };
  add_parts(diagnosis.system, diagnosis.code);
  for (const FurtherCode& one : further) {
    if (one.index == index) add_parts(one.system, one.code);
  }
  return out;
}

/// Whether the product names only some subdivisions of the code, as N33.0 of N33. An X in place of
/// the subdivision says that there is none: N33.x00.
bool is_too_general(const DecisionInput& input, const CodedValue& code) {
  constexpr std::size_t kCategorySize = 3;
  constexpr std::size_t kWholeCodeSize = 6;  // of the national code table, without an extension
  const auto is_padded = [](std::string_view one) { return one.find('X', 1) == kCategorySize; };
  const bool has_no_subdivision = is_padded(code.code);
  const std::string stem = has_no_subdivision ? code.code.substr(0, kCategorySize) : code.code;
  if (stem.size() < kCategorySize || stem.size() >= kWholeCodeSize) return false;
  const auto divides = [&](const std::vector<CodeRange>& ranges) {
    bool has_part = false;
    for (const CodeRange& written : ranges) {
      const CodeRange range{normalized(written.system), comparable_codes(written.first).front(),
                            comparable_codes(written.last).front()};
      if (range.contains(code.system, code.code)) return false;
      const bool is_sibling = code.code.size() >= kWholeCodeSize && is_padded(range.first);
      has_part |=
          range.first.starts_with(stem) && !is_sibling && range.contains(code.system, range.first);
    }
    return has_part;
  };
  const Product& product = input.product;
  const auto divides_liability = [&](const Liability& one) { return divides(one.terms.diagnoses); };
  const auto divides_list = [&](const UsedList& one) {
    return one.list && one.list->kind == CatalogKind::diagnoses && divides(one.list->entries);
  };
  return divides(product.excluded_diagnoses) || divides(product.policies.pre_existing) ||
         divides(product.policies.waiting_not_for) ||
         std::ranges::any_of(product.liabilities, divides_liability) ||
         std::ranges::any_of(input.settlement.terms.lists, divides_list);
}

bool is_like_icd10(const std::string& code) {
  return code.size() >= 3 && code[0] >= 'A' && code[0] <= 'Z' && code[1] >= '0' && code[1] <= '9';
}

/// Whether a code of ICD is malformed, as "K3" or "080.0", while the product excludes such codes.
bool is_malformed(const DecisionInput& input, const CodedValue& code) {
  const bool is_icd = code.system.empty() || code.system.contains("ICD");
  const auto expects_icd10 = [&](const CodeRange& range) {
    return is_like_icd10(range.first) && (is_icd || range.system == code.system);
  };
  return !is_like_icd10(code.code) &&
         std::ranges::any_of(input.product.excluded_diagnoses, expects_icd10);
}

/// The codes of a diagnosis, as written and as mapped.
struct ComparedDiagnosis {
  std::vector<CodedValue> written;
  std::vector<std::string> mapped;  ///< empty: only the written codes are known
  std::string map_system;           ///< code system of `mapped`

  bool is_mapped() const { return !mapped.empty(); }
  bool is_written_in(std::string_view system) const {
    return std::ranges::any_of(written,
                               [&](const CodedValue& one) { return one.system == system; });
  }
};

/// Engines 1 and 2.
bool is_excluded(const CodeRange& range, const ComparedDiagnosis& diagnosis) {
  // If the hospital used a code of the range's system, that code is compared. Otherwise the code
  // from the map replaces the written one.
  if (!diagnosis.is_written_in(range.system) && diagnosis.is_mapped()) {
    return std::ranges::any_of(diagnosis.mapped, [&](const std::string& one) {
      return range.contains(diagnosis.map_system, one);
    });
  }
  return std::ranges::any_of(diagnosis.written, [&](const CodedValue& one) {
    return range.contains(one.system, one.code);
  });
}

/// Engine 3: no code hides another one. Each counts with its targets, also each half of a pair.
/// Only a range without a system does not compare a code that the map translates.
bool has_excluded_code(const std::vector<CodeRange>& ranges, const ComparedDiagnosis& diagnosis,
                       MapReader* map) {
  const auto has_target = [&](const std::string& target) {
    return std::ranges::any_of(comparable_codes(target), [&](const std::string& code) {
      return std::ranges::any_of(ranges, [&](const CodeRange& range) {
        return range.contains(diagnosis.map_system, code);
      });
    });
  };
  for (const CodedValue& one : diagnosis.written) {
    const Transcoding found = map == nullptr ? Transcoding{} : map->find(one.system, one.code);
    if (std::ranges::any_of(found.codes, has_target)) return true;
    const auto has_written = [&](const CodeRange& range) {
      return (found.codes.empty() || !range.system.empty()) && range.contains(one.system, one.code);
    };
    if (std::ranges::any_of(ranges, has_written)) return true;
  }
  return std::ranges::any_of(diagnosis.mapped, has_target);
}

bool is_comparable(const CodeRange& range, const ComparedDiagnosis& diagnosis) {
  if (range.system.empty() || diagnosis.is_written_in(range.system)) return true;
  return diagnosis.is_mapped() && range.system == diagnosis.map_system;
}

/// Looks up all codes of a diagnosis; their order does not matter. A code of the target system
/// needs no map. Codes that lead to different targets are ambiguous.
Transcoding look_up(MapReader& map, const DecisionInput& input, std::size_t index) {
  const Diagnosis& diagnosis = input.payload.diagnoses[index];
  if (input.engine < 2) return input.map->lookup(diagnosis.system, diagnosis.code);
  // A map can have an entry for a pair of codes, so pairs stay whole here.
  const auto written = compared_codes(2, diagnosis.system, diagnosis.code,
                                      input.payload.additions.diagnosis_codes, index);
  Transcoding out;
  bool has_unknown = false;  // a code of the map's source without a target
  for (const CodedValue& one : written) {
    const Transcoding found = map.find(one.system, one.code);
    if (same_normalized(one.system, input.map->target.system)) return found;
    if (found.codes.empty() && same_normalized(one.system, input.map->source.system)) {
      has_unknown = true;
    }
    if (found.relation != Relation::none) out.relation = found.relation;
    out.codes.insert(out.codes.end(), found.codes.begin(), found.codes.end());
  }
  std::sort(out.codes.begin(), out.codes.end());
  out.codes.erase(std::unique(out.codes.begin(), out.codes.end()), out.codes.end());
  const bool hides_one = input.engine >= 3 && has_unknown && !out.codes.empty();
  if (out.codes.size() > 1 || hides_one) out.relation = Relation::ambiguous;
  return out;
}

void check_diagnosis(const DecisionInput& input, std::size_t index, MapReader& map,
                     Findings& findings) {
  const auto& excluded = input.product.excluded_diagnoses;
  const auto detail = static_cast<std::int64_t>(index);
  ComparedDiagnosis compared;
  compared.written = written_codes(input, index);
  if (input.map != nullptr) {
    const Transcoding found = look_up(map, input, index);
    const std::string& target = input.map->target.system;
    compared.map_system = input.engine < 2 ? target : normalized(target);
    if (found.codes.size() == 1) {
      compared.mapped = input.engine < 3 ? found.codes : comparable_codes(found.codes.front());
    }
    const bool ambiguous = found.relation == Relation::ambiguous;
    if (ambiguous) findings.person(ReasonCode::diagnosis_ambiguous, index);
    findings.step(11, ambiguous ? TraceResult::person : TraceResult::passed,
                  {{"diagnosis", detail},
                   {"relation", static_cast<std::int64_t>(found.relation)},
                   {"targets", static_cast<std::int64_t>(found.codes.size())}});
    if (ambiguous) return;
  }
  const auto is_general = [&](const CodedValue& one) { return is_too_general(input, one); };
  const auto is_broken = [&](const CodedValue& one) { return is_malformed(input, one); };
  const bool is_imprecise = input.engine >= 5 && !compared.is_mapped() &&
                            (std::ranges::any_of(compared.written, is_general) ||
                             std::ranges::all_of(compared.written, is_broken));
  if (excluded.empty() && !is_imprecise) return;
  const bool hit = input.engine >= 3
                       ? has_excluded_code(excluded, compared, input.map ? &map : nullptr)
                       : std::ranges::any_of(excluded, [&](const CodeRange& range) {
                           return is_excluded(range, compared);
                         });
  const bool known = !is_imprecise && std::ranges::all_of(excluded, [&](const CodeRange& range) {
    return is_comparable(range, compared);
  });
  if (hit) {
    findings.person(ReasonCode::diagnosis_excluded, index);
  } else if (!known) {
    findings.person(ReasonCode::diagnosis_unmapped, index);
  }
  findings.step(10, hit || !known ? TraceResult::person : TraceResult::passed,
                {{"diagnosis", detail}, {"excluded", hit ? 1 : 0}, {"comparable", known ? 1 : 0}});
}

bool is_in_base(ExpenseBase base, CatalogueClass of_item) {
  if (base == ExpenseBase::outside_catalogue) return of_item == CatalogueClass::c;
  return base == ExpenseBase::whole_bill || of_item == CatalogueClass::a ||
         of_item == CatalogueClass::b;
}

/// Whether the item may belong to a liability that a person decides.
bool touches(const Liability& liability, const BillItem& one, std::uint16_t engine) {
  // Since engine 2 the amount does not matter: a benefit may be due for a treatment that cost
  // nothing.
  return (engine >= 2 || one.item->amount != 0U) && may_take(liability, one);
}

/// As for exclusions, a range without a system does not compare a code that the map translates.
void add_keys(const DecisionInput& input, std::size_t index, MapReader& map, CodeKeys& out) {
  const Diagnosis& diagnosis = input.payload.diagnoses[index];
  const auto add_targets = [&](const CodedValue& one) {
    const Transcoding found = input.map ? map.find(one.system, one.code) : Transcoding{};
    for (const std::string& target : found.codes) {
      for (const std::string& code : comparable_codes(target)) {
        out.insert({CodedValue{normalized(input.map->target.system), code}, CodedValue{"", code}});
      }
    }
    return !found.codes.empty();
  };
  for (const CodedValue& one : written_codes(input, index)) {
    out.insert(one);
    if (!add_targets(one)) out.insert({"", one.code});
  }
  // A map can have an entry for a pair of codes, which engine 2 leaves whole.
  if (input.map == nullptr) return;
  std::ranges::for_each(compared_codes(2, diagnosis.system, diagnosis.code,
                                       input.payload.additions.diagnosis_codes, index),
                        add_targets);
}

}  // namespace

CodeKeys diagnosis_keys(const DecisionInput& input, bool only_principal) {
  const auto& all = input.payload.diagnoses;
  const bool is_marked = std::ranges::count(all, DiagnosisRole::principal, &Diagnosis::role) > 0;
  MapReader map(input.map, input.engine);
  CodeKeys out;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const bool is_principal = is_marked ? all[i].role == DiagnosisRole::principal : i == 0;
    if (is_principal || !only_principal) add_keys(input, i, map, out);
  }
  return out;
}

bool may_take(const Liability& liability, const BillItem& one) {
  const bool in_base = liability.terms.benefit || is_in_base(liability.base, one.catalogue_class) ||
                       one.catalogue_class == CatalogueClass::unknown;
  return in_base && liability.takes_codes(one.codes);
}

bool is_eligible(const Liability& liability, const BillItem& one) {
  return !liability.terms.benefit && is_in_base(liability.base, one.catalogue_class) &&
         liability.takes_codes(one.codes);
}

void check_codes(const DecisionInput& input, const AssembledBill& bill, Findings& findings) {
  MapReader map(input.map, input.engine);
  for (std::size_t i = 0; i < input.payload.diagnoses.size(); ++i) {
    check_diagnosis(input, i, map, findings);
  }
  for (const Liability& liability : input.product.liabilities) {
    if (liability.decider != Decider::person) continue;
    if (liability.terms.benefit) {
      const bool is_open = is_benefit_open(input, bill, liability);
      if (is_open) findings.person(ReasonCode::liability_by_person, liability.id);
      findings.step(10, is_open ? TraceResult::person : TraceResult::passed,
                    {{"liability", liability.id}});
      continue;
    }
    const auto items = std::ranges::count_if(
        bill.items, [&](const BillItem& one) { return touches(liability, one, input.engine); });
    if (items > 0) findings.person(ReasonCode::liability_by_person, liability.id);
    findings.step(10, items > 0 ? TraceResult::person : TraceResult::passed,
                  {{"liability", liability.id}, {"items", items}});
  }
}

}  // namespace baolian::contracts
