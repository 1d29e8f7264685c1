#include "fhir/bill_version1.h"

#include <algorithm>
#include <set>

#include "contracts/adjudication/comparable_code.h"
#include "core/normalized_text.h"

namespace baolian::fhir {
namespace {

using contracts::CodeRange;

/// Whether one of the ranges contains the code. Requires: ranges in the form that is compared.
bool is_named(const std::vector<CodeRange>& named, const FurtherCode& one) {
  const std::string system = normalized(one.system);
  const std::vector<std::string> codes = contracts::comparable_codes(one.code);
  return std::any_of(named.begin(), named.end(), [&](const CodeRange& range) {
    return std::any_of(codes.begin(), codes.end(),
                       [&](const std::string& code) { return range.contains(system, code); });
  });
}

/// Sets the code of each item or diagnosis to the first of all its codes that is in the first
/// possible list of ranges. The codes are sorted, because their order in the file has no meaning.
template <typename Coded>
void choose_codes(std::vector<Coded>& list, const std::vector<FurtherCode>& further,
                  const std::vector<std::vector<CodeRange>>& by_rank) {
  for (auto first = further.begin(); first != further.end();) {
    const std::uint16_t index = first->index;
    const auto last = std::find_if(first, further.end(),
                                   [&](const FurtherCode& one) { return one.index != index; });
    Coded& coded = list[index];
    std::set<FurtherCode> codes(first, last);
    codes.insert({index, coded.system, coded.code});
    for (const std::vector<CodeRange>& ranges : by_rank) {
      const auto chosen =
          std::ranges::find_if(codes, [&](const auto& one) { return is_named(ranges, one); });
      if (chosen == codes.end()) continue;
      coded.system = chosen->system;
      coded.code = chosen->code;
      break;
    }
    first = last;
  }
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

void net(Item credit, std::vector<Item*>& charges) {
  // First the lines of its class and day, as far as it states them, then those of its class, then
  // all with its code.
  for (int differences = 0; differences <= 2; ++differences) {
    for (Item* line : charges) {
      const bool is_same = line->invoice == credit.invoice &&
                           same_normalized(line->system, credit.system) &&
                           same_normalized(line->code, credit.code) &&
                           (!credit.code.empty() || same_normalized(line->name, credit.name));
      const bool is_of_class = credit.catalogue_class == contracts::CatalogueClass::unknown ||
                               line->catalogue_class == credit.catalogue_class;
      const bool is_near = (differences > 0 || !credit.day || line->day == credit.day) &&
                           (differences > 1 || is_of_class);
      if (is_same && is_near) take_off(*line, credit);
    }
  }
  while (credit.amount.value_or(0) > 0) {
    const auto largest =
        std::max_element(charges.begin(), charges.end(), [&](const Item* a, const Item* b) {
          const auto amount = [&](const Item* line) {
            return line->invoice == credit.invoice ? line->amount.value_or(0) : 0;
          };
          return amount(a) < amount(b);
        });
    const bool is_left = largest != charges.end() && (*largest)->invoice == credit.invoice &&
                         (*largest)->amount.value_or(0) > 0;
    if (!is_left) return;
    credit.quantity_millionths.reset();
    take_off(**largest, credit);
  }
}

void net_credits(ClaimPayload& payload) {
  const auto& credits = payload.additions.credits;
  if (credits.empty()) return;
  std::vector<Item*> charges;
  for (std::size_t i = 0; i < payload.items.size(); ++i) {
    if (!std::binary_search(credits.begin(), credits.end(), i))
      charges.push_back(&payload.items[i]);
  }
  // A return may list the codes of its charge in another order.
  const auto code_of = [](const auto& one) {
    return std::pair(normalized(one.system), normalized(one.code));
  };
  std::set<std::pair<std::string, std::string>> charged;
  for (const Item* line : charges) charged.insert(code_of(*line));
  for (const FurtherCode& one : payload.additions.item_codes) {
    Item& item = payload.items[one.index];
    if (charged.contains(code_of(item)) || !charged.contains(code_of(one))) continue;
    item.system = one.system;
    item.code = one.code;
  }
  for (const std::uint16_t credit : credits) net(payload.items[credit], charges);
  std::vector<Item> left;
  for (Item* line : charges) left.push_back(std::move(*line));
  payload.items = std::move(left);
}

std::vector<CodeRange> compared(const std::vector<CodeRange>& ranges) {
  std::vector<CodeRange> out;
  for (const CodeRange& range : ranges) {
    out.push_back({normalized(range.system), contracts::comparable_codes(range.first).front(),
                   contracts::comparable_codes(range.last).front()});
  }
  return out;
}

}  // namespace

void ProductCodes::add(const contracts::Product& product) {
  const auto append = [](auto& to, const auto& more) {
    to.insert(to.end(), more.begin(), more.end());
  };
  append(excluded_diagnoses, product.excluded_diagnoses);
  for (const contracts::Liability& liability : product.liabilities) {
    append(not_covered, liability.not_covered);
    append(covered, liability.covered);
  }
}

void fit_version1(ClaimPayload& payload, const std::vector<CodeRange>& named,
                  const ProductCodes& insured) {
  const std::vector<CodeRange> others = compared(named);
  choose_codes(payload.items, payload.additions.item_codes,
               {compared(insured.not_covered), compared(insured.covered), others});
  choose_codes(payload.diagnoses, payload.additions.diagnosis_codes,
               {compared(insured.excluded_diagnoses), others});
  net_credits(payload);
  std::erase_if(payload.problems,
                [](const Problem& one) { return one.code == ProblemCode::item_date_incomplete; });
  payload.additions = {};
}

}  // namespace baolian::fhir
