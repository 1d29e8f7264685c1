#include "formats/fhir/bill_version1.h"

#include <algorithm>
#include <map>
#include <set>

#include "contracts/adjudication/bill.h"
#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/decision.h"
#include "core/normalized_text.h"

namespace baolian::fhir {
namespace {

using contracts::CodedValue;
using contracts::CodeRange;
using Codes = std::vector<CodedValue>;
using Ranges = std::vector<CodeRange>;

/// The codes in the form that the engine compares. A pair gives two codes.
Codes compared(const Codes& codes) {
  Codes out;
  for (const CodedValue& one : codes) {
    for (std::string& code : contracts::comparable_codes(one.code)) {
      out.push_back({normalized(one.system), std::move(code)});
    }
  }
  return out;
}

Ranges compared(const Ranges& ranges) {
  Ranges out;
  for (const CodeRange& range : ranges) {
    out.push_back({normalized(range.system), contracts::comparable_codes(range.first).front(),
                   contracts::comparable_codes(range.last).front()});
  }
  return out;
}

/// Those of the codes that one of the ranges contains. Requires: ranges from compared().
Codes named_in(const Ranges& ranges, Codes codes) {
  std::erase_if(codes, [&](const CodedValue& written) {
    return std::ranges::none_of(compared(Codes{written}), [&](const CodedValue& one) {
      return std::ranges::any_of(
          ranges, [&](const CodeRange& range) { return range.contains(one.system, one.code); });
    });
  });
  return codes;
}

/// All codes of each item or diagnosis that has several, by its index. They are sorted, because
/// their order in the file has no meaning.
template <typename Coded>
std::map<std::size_t, Codes> several_codes(const std::vector<Coded>& list,
                                           const std::vector<FurtherCode>& further) {
  std::map<std::size_t, Codes> out;
  for (const FurtherCode& one : further) out[one.index].push_back({one.system, one.code});
  for (auto& [index, codes] : out) {
    codes.push_back({list[index].system, list[index].code});
    std::ranges::sort(codes);
    codes.erase(std::unique(codes.begin(), codes.end()), codes.end());
  }
  return out;
}

/// Those candidates with which an item belongs to the same liabilities as with all its codes.
Codes equivalent_codes(const contracts::Product& product, const Codes& all, Codes candidates) {
  const Codes whole = compared(all);
  std::erase_if(candidates, [&](const CodedValue& written) {
    const Codes alone = compared(Codes{written});
    return std::ranges::any_of(product.liabilities, [&](const contracts::Liability& liability) {
      return liability.takes_codes(alone) != liability.takes_codes(whole);
    });
  });
  return candidates;
}

/// Requires: products with consent come first.
Result<void> choose_item_codes(ClaimPayload& payload, const NamedCodes& named,
                               const std::vector<InsuredProduct>& insured) {
  for (const auto& [index, all] : several_codes(payload.items, payload.additions.item_codes)) {
    if (std::ranges::binary_search(payload.additions.credits, index)) continue;
    Item& item = payload.items[index];
    Codes left = all;
    for (const InsuredProduct& one : insured) {
      if (Codes fitting = equivalent_codes(one.product, all, left); !fitting.empty()) {
        left = std::move(fitting);
      } else if (one.has_consent) {
        return fail(Errc::fhir_invalid,
                    "item " + std::to_string(index) +
                        " of the stay has several codes, and each one alone would change the "
                        "payout; a chain of protocol version 1 stores only one. Send the item with "
                        "one code, or report the stay after the upgrade to version 2");
      }
    }
    // A policy may be enrolled after the report.
    const Codes known = named_in(named.of_products, left);
    if (known.empty() && std::ranges::count(left, CodedValue{item.system, item.code}) > 0) continue;
    const CodedValue& chosen = known.empty() ? left.front() : known.front();
    item.system = chosen.system;
    item.code = chosen.code;
  }
  return ok();
}

/// A code that no insurer can compare would send the claim to a person, so not all codes are kept.
Result<void> split_diagnoses(ClaimPayload& payload, const NamedCodes& named,
                             const std::vector<InsuredProduct>& insured) {
  Ranges excluded;
  Ranges systems;  // all codes of the systems in which exclusions are written
  for (const InsuredProduct& one : insured) {
    for (const CodeRange& range : one.product.excluded_diagnoses) {
      excluded.push_back(range);
      if (!range.system.empty()) systems.push_back({range.system, "!", "~"});
    }
  }
  auto& diagnoses = payload.diagnoses;
  for (const auto& [index, all] : several_codes(diagnoses, payload.additions.diagnosis_codes)) {
    std::set<CodedValue> kept;
    const auto keep = [&kept](const Codes& codes) { kept.insert(codes.begin(), codes.end()); };
    keep(named_in(systems, all));
    if (kept.empty()) keep(named_in(named.of_maps, all));
    keep(named_in(excluded, all));
    if (kept.empty()) keep(named_in(named.of_products, all));
    const Diagnosis written = diagnoses[index];
    for (const CodedValue& one : kept) {
      const bool is_written = one == CodedValue{written.system, written.code};
      const Diagnosis added{one.system, one.code, is_written ? written.version : "", written.role};
      if (one == *kept.begin()) {
        diagnoses[index] = added;
      } else {
        diagnoses.push_back(added);
      }
    }
  }
  if (diagnoses.size() <= kDiagnosesMax) return ok();
  return fail(Errc::limit_exceeded,
              "on a chain of protocol version 1 each code counts as a diagnosis; a stay has at "
              "most " +
                  std::to_string(kDiagnosesMax));
}

/// Reduces the line and the credit by the same amount, as far as both allow.
void take_off(Item& line, Item& credit) {
  const std::uint64_t part = std::min(line.amount.value_or(0), credit.amount.value_or(0));
  if (part == 0) return;
  *line.amount -= part;
  *credit.amount -= part;
  if (line.self_pay) line.self_pay = std::min(*line.self_pay, *line.amount);
  if (!line.quantity_millionths || !credit.quantity_millionths) return;
  const std::uint64_t count = std::min(*line.quantity_millionths, *credit.quantity_millionths);
  *line.quantity_millionths -= count;
  *credit.quantity_millionths -= count;
}

/// An item with all its codes, as they are compared.
struct Line {
  Item* item = nullptr;
  Codes codes;
};

/// Takes the credit off the lines of its invoice that have its codes: first those of its class and
/// day, as far as it states them, then those of its class, then the others.
void take_off_same(Line& credit, const std::vector<Line>& charges) {
  Item& returned = *credit.item;
  for (int differences = 0; differences <= 2; ++differences) {
    for (const Line& line : charges) {
      Item& item = *line.item;
      const bool is_same = item.invoice == returned.invoice && line.codes == credit.codes &&
                           (!returned.code.empty() || same_normalized(item.name, returned.name));
      const bool is_of_class = returned.catalogue_class == CatalogueClass::unknown ||
                               item.catalogue_class == returned.catalogue_class;
      const bool is_near = (differences > 0 || !returned.day || item.day == returned.day) &&
                           (differences > 1 || is_of_class);
      if (is_same && is_near) take_off(item, returned);
    }
  }
}

/// Takes what is left of a discount off the largest lines of its invoice. Returns: false for a
/// return, since other lines may be paid otherwise than its charge.
bool take_off_largest(Line& credit, const std::vector<Line>& charges,
                      const std::set<std::string>& charged) {
  Item& discount = *credit.item;
  if (discount.amount.value_or(0) == 0) return true;
  for (const std::string& one : contracts::codes_and_name(discount, credit.codes)) {
    if (charged.contains(one)) return false;
  }
  std::vector<Item*> lines;
  for (const Line& line : charges) {
    if (line.item->invoice == discount.invoice) lines.push_back(line.item);
  }
  std::ranges::stable_sort(lines, std::greater(), &Item::amount);
  discount.quantity_millionths.reset();
  for (Item* line : lines) take_off(*line, discount);
  return true;
}

/// Sets the amounts of the credits to 0 as far as the charges allow.
Result<void> net_credits(ClaimPayload& payload) {
  const auto several = several_codes(payload.items, payload.additions.item_codes);
  std::vector<Line> charges;
  std::vector<Line> credits;
  for (std::size_t i = 0; i < payload.items.size(); ++i) {
    Item& item = payload.items[i];
    Codes codes = compared(several.contains(i) ? several.at(i) : Codes{{item.system, item.code}});
    std::ranges::sort(codes);
    const bool is_credit = std::ranges::binary_search(payload.additions.credits, i);
    (is_credit ? credits : charges).push_back({&item, std::move(codes)});
  }
  std::set<std::string> charged;
  for (const Line& one : charges) charged.merge(contracts::codes_and_name(*one.item, one.codes));
  for (Line& credit : credits) take_off_same(credit, charges);
  for (Line& credit : credits) {
    if (take_off_largest(credit, charges, charged)) continue;
    return fail(Errc::fhir_invalid,
                "item " + std::to_string(credit.item - payload.items.data()) +
                    " of the stay is a return that does not match the charges of its invoice; a "
                    "chain of protocol version 1 has no negative items. Send it with the invoice "
                    "and codes of its charge, or report the stay after the upgrade to version 2");
  }
  return ok();
}

}  // namespace

Result<void> fit_version1(ClaimPayload& payload, const NamedCodes& named,
                          const std::vector<InsuredProduct>& insured) {
  const NamedCodes ranges{compared(named.of_maps), compared(named.of_products)};
  std::vector<InsuredProduct> products;
  for (const auto& [product, has_consent] : insured) {
    products.push_back({product.with_comparable_codes(contracts::kEngineVersion), has_consent});
  }
  std::stable_partition(products.begin(), products.end(),
                        [](const InsuredProduct& one) { return one.has_consent; });
  TRY(net_credits(payload));
  TRY(choose_item_codes(payload, ranges, products));
  TRY(split_diagnoses(payload, ranges, products));
  for (auto& credits = payload.additions.credits; !credits.empty(); credits.pop_back()) {
    payload.items.erase(payload.items.begin() + credits.back());
  }
  std::erase_if(payload.problems,
                [](const Problem& one) { return one.code == ProblemCode::item_date_incomplete; });
  payload.additions = {};
  return ok();
}

}  // namespace baolian::fhir
