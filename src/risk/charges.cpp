#include "risk/charges.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/payout.h"
#include "contracts/claims/amounts.h"
#include "core/normalized_text.h"

namespace baolian::risk {
namespace {

std::uint64_t bits_of_bytes(std::string_view text) {
  std::uint64_t out = 0;
  for (const char c : text) out |= std::uint64_t{1} << (static_cast<unsigned char>(c) % 64U);
  return out;
}

std::vector<Charge> lines_of_bill(const contracts::ClaimPayload& bill) {
  std::vector<Charge> out(bill.items.size());
  for (std::size_t i = 0; i < out.size(); ++i) {
    const contracts::Item& item = bill.items[i];
    Charge& line = out[i];
    line.place = static_cast<std::uint16_t>(i);
    line.name = normalized(item.name);
    line.name_bytes = bits_of_bytes(line.name);
    if (std::string code = normalized(item.code); !code.empty()) {
      line.codes.push_back({item.system, std::move(code)});
    }
    // Money for no units says nothing about the quantity.
    if (item.quantity_millionths != 0U) line.quantity = item.quantity_millionths;
    line.amount = item.amount;
    line.day = item.day;
    line.is_returned = item.quantity_millionths == 0U && item.amount == 0U;
  }
  for (const contracts::FurtherCode& one : bill.additions.item_codes) {
    if (one.index < out.size()) out[one.index].codes.push_back({one.system, normalized(one.code)});
  }
  return out;
}

/// A return does not name its charge. The greatest of these values is the most probable one.
auto fit_of_return(const Charge& credit, const Charge& charge) {
  using contracts::WideAmount;
  const bool is_same_price = WideAmount{credit.amount.value_or(0)} * charge.quantity.value_or(0) ==
                             WideAmount{charge.amount.value_or(0)} * credit.quantity.value_or(0);
  return std::tuple(!charge.is_returned, charge.name == credit.name, is_same_price,
                    charge.day == credit.day, charge.day <= credit.day, charge.quantity.value_or(0),
                    charge.day.value_or(0));
}

/// Whole units if only rounding speaks against them. Requires: money < amount.
std::uint64_t units_for_money(std::uint64_t money, std::uint64_t units, std::uint64_t amount) {
  if (units == 0) return 0;
  const std::uint64_t exact = prorated(units, money, amount);
  const std::uint64_t whole = std::min(units, prorated(exact, 1, kMillion) * kMillion);
  const std::uint64_t cost = prorated(amount, whole, units);
  return std::max(cost, money) - std::min(cost, money) <= 1 ? whole : exact;
}

/// Takes as much of the return as the charge has.
void deduct_return(Charge& credit, Charge& charge) {
  if (credit.quantity && charge.quantity) {
    const std::uint64_t units = std::min(*credit.quantity, *charge.quantity);
    if (credit.amount) {
      const std::uint64_t money = prorated(*credit.amount, units, *credit.quantity);
      *credit.amount -= money;
      if (charge.amount) *charge.amount -= std::min(*charge.amount, money);
    } else {
      charge.amount.reset();
    }
    *credit.quantity -= units;
    *charge.quantity -= units;
    credit.is_returned = *credit.quantity == 0;
    // Units that are returned without their money remain a charge of unknown quantity.
    charge.is_returned = *charge.quantity == 0 && charge.amount.value_or(0) <= 1;
    if (*charge.quantity == 0) charge.quantity.reset();
    return;
  }
  credit.quantity.reset();
  if (!credit.amount || !charge.amount) {
    charge.quantity.reset();
    charge.amount.reset();
    credit.is_returned = true;
    return;
  }
  const std::uint64_t money = std::min(*credit.amount, *charge.amount);
  if (money < *charge.amount) {
    charge.refunded_units = charge.refunded_units.value_or(0) +
                            units_for_money(money, charge.least_quantity(), *charge.amount);
  }
  *credit.amount -= money;
  *charge.amount -= money;
  credit.is_returned = *credit.amount == 0;
  charge.is_returned = *charge.amount == 0;
}

/// A credit that shares neither a code nor its name with a charge is a discount, and changes none.
void deduct_returns(std::vector<Charge> credits, std::vector<Charge>& charges) {
  if (credits.empty()) return;
  std::map<std::string_view, std::vector<Charge*>> by_word;
  for (Charge& one : charges) {
    for (const Charge::Code& code : one.codes) by_word[code.code].push_back(&one);
    if (!one.name.empty()) by_word[one.name].push_back(&one);
  }
  for (Charge& credit : credits) {
    const auto deduct_from = [&](const std::vector<Charge*>& same) {
      while (!credit.is_returned && !same.empty()) {
        Charge* const best = *std::ranges::max_element(
            same, {}, [&](const Charge* one) { return fit_of_return(credit, *one); });
        if (best->is_returned) return;
        if ((!credit.quantity || !best->quantity) && (!credit.amount || !best->amount)) {
          // A return of unknown size may have cancelled any of these charges.
          for (Charge* one : same) {
            one->quantity.reset();
            one->amount.reset();
          }
        }
        deduct_return(credit, *best);
      }
    };
    for (const Charge::Code& code : credit.codes) deduct_from(by_word[code.code]);
    deduct_from(by_word[credit.name]);
  }
}

/// Of several listed codes, one whose name is the charge's wins.
const PriceList::Entry* listed_entry(const PriceList& list, const Charge& charge) {
  const PriceList::Entry* out = nullptr;
  for (const Charge::Code& one : charge.codes) {
    std::string_view code = one.code;
    auto found = list.entries.find(code);
    while (found == list.entries.end() && code.contains('-')) {
      code = code.substr(0, code.rfind('-'));
      found = list.entries.find(code);
    }
    if (found == list.entries.end()) continue;
    if (out == nullptr || found->second.name == charge.name) out = &found->second;
  }
  return out;
}

}  // namespace

std::uint64_t Charge::least_quantity() const {
  return quantity.value_or(0) - std::min(quantity.value_or(0), refunded_units.value_or(0));
}

std::uint64_t capped_sum(std::uint64_t a, std::uint64_t b) {
  constexpr std::uint64_t kMax = contracts::kAmountMax;
  return std::min(std::min(a, kMax) + std::min(b, kMax), kMax);
}

std::uint64_t prorated(std::uint64_t amount, std::uint64_t part, std::uint64_t whole) {
  return static_cast<std::uint64_t>((contracts::WideAmount{amount} * part + whole / 2) / whole);
}

std::uint64_t total_of(const contracts::ClaimPayload& bill) {
  std::uint64_t out = 0;
  for (const contracts::Invoice& one : bill.invoices) out = capped_sum(out, one.total.value_or(0));
  return out;
}

std::uint64_t days_of_stay(const contracts::ClaimPayload& bill) {
  const std::uint64_t nights =
      bill.discharged_day > bill.admitted_day ? bill.discharged_day - bill.admitted_day : 1;
  return nights + (bill.details.is_interim ? 1 : 0);
}

Charges::Charges(const contracts::ClaimPayload& bill) {
  std::vector<Charge> credits;
  std::uint64_t listed = bill.items.size();  // each line may be rounded by a minor unit
  std::uint64_t expected = total_of(bill);
  charges_.reserve(bill.items.size());
  for (Charge& line : lines_of_bill(bill)) {
    const bool is_credit = bill.additions.is_credit(line.place);
    std::uint64_t& sum = is_credit ? expected : listed;
    sum = capped_sum(sum, line.amount.value_or(0));
    (is_credit ? credits : charges_).push_back(std::move(line));
  }
  is_incomplete_ = bill.items.empty() || listed < expected;
  deduct_returns(std::move(credits), charges_);
  std::erase_if(charges_, [](const Charge& one) { return one.is_returned; });
  for (std::size_t i = 0; i < charges_.size(); ++i) {
    for (const Charge::Code& one : charges_[i].codes) {
      for (std::string& code : contracts::comparable_codes(one.code)) {
        by_code_.push_back({std::move(code), one.system, i});
      }
    }
  }
  std::ranges::sort(by_code_, {}, &Indexed::code);
}

Selection Charges::select(const ItemSet& set) const {
  std::vector<std::uint8_t> is_inside(charges_.size());
  bool lacks_system = false;
  for (const contracts::CodeRange& range : set.ranges) {
    const auto is_of_system = [&](const Indexed& one) {
      return same_normalized(range.system, one.system);
    };
    lacks_system =
        lacks_system || (!range.system.empty() && std::ranges::none_of(by_code_, is_of_system));
    for (auto at = std::ranges::lower_bound(by_code_, range.first, {}, &Indexed::code);
         at != by_code_.end() && range.contains(range.system, at->code); ++at) {
      if (range.system.empty() || same_normalized(range.system, at->system)) {
        is_inside[at->charge] = 1;
      }
    }
  }
  for (const std::string& name : set.names) {
    const std::uint64_t bits = bits_of_bytes(name);
    for (std::size_t i = 0; i < charges_.size(); ++i) {
      const Charge& one = charges_[i];
      if ((one.name_bytes & bits) == bits && one.name.contains(name)) {
        is_inside[i] = 1;
      }
    }
  }
  Selection out;
  for (std::size_t i = 0; i < charges_.size(); ++i) {
    const Charge& one = charges_[i];
    if (is_inside[i] != 0) {
      const auto is_in_name = [&](const std::string& text) { return one.name.contains(text); };
      if (std::ranges::none_of(set.not_names, is_in_name)) out.inside.push_back(&one);
    } else if (lacks_system ||
               (set.names.empty() ? !set.ranges.empty() && one.codes.empty() : one.name.empty())) {
      out.unknown.push_back(&one);
    }
  }
  return out;
}

const std::vector<const PriceList::Entry*>& Charges::entries_in(const PriceList& list) {
  std::vector<const PriceList::Entry*>& out = entries_[&list];
  while (out.size() < charges_.size()) out.push_back(listed_entry(list, charges_[out.size()]));
  return out;
}

}  // namespace baolian::risk
