#include "contracts/adjudication/product.h"

#include <algorithm>

#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/payout.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"

namespace baolian::contracts {
namespace {

Error bad(std::string what) { return fail(Errc::bad_argument, "product: " + std::move(what)); }

std::string group_text(const DeductibleGroup& group) {
  return "deductible group " + std::to_string(group.id);
}

Result<void> check_group(const DeductibleGroup& group) {
  if (group.amount > kExpenseMax) return bad(group_text(group) + ": the deductible is too large");
  std::uint64_t before = 0;
  for (std::size_t i = 0; i < group.tiers.size(); ++i) {
    const Tier& tier = group.tiers[i];
    if (tier.ratio == 0 || tier.ratio > kPartsPerMillion) {
      return bad(group_text(group) + ": a tier pays nothing or more than everything");
    }
    if (tier.above < group.amount) {
      return bad(group_text(group) + ": a tier begins below the deductible");
    }
    if (i > 0 && tier.above <= before) {
      return bad(group_text(group) + ": two tiers begin at the same expense");
    }
    if (tier.above > kExpenseMax) return bad(group_text(group) + ": a tier begins too high");
    before = tier.above;
  }
  return ok();
}

Result<void> check_groups(const Product& product) {
  std::uint16_t expected = 1;
  for (const auto& group : product.groups) {
    if (group.id != expected++) return bad("deductible groups are numbered 1, 2, 3 ...");
    TRY(check_group(group));
  }
  return ok();
}

Result<void> check_range(const CodeRange& range) {
  const auto is_empty = [](std::string_view first, std::string_view last) {
    return first.substr(0, last.size()) > last;
  };
  // Engine 1 compares codes as written, engine 2 normalized codes. One of the two ranges must have
  // codes.
  if (is_empty(range.first, range.last) &&
      is_empty(normalized(range.first), normalized(range.last))) {
    return bad("the code range " + range.first + " to " + range.last + " is empty");
  }
  return ok();
}

Result<void> check_liabilities(const Product& product) {
  std::uint16_t expected = 1;
  std::uint64_t limits = 0;
  std::size_t accumulators = product.groups.size();
  for (const auto& liability : product.liabilities) {
    const std::string name = "liability " + std::to_string(liability.id);
    if (liability.id != expected++) return bad("liabilities are numbered 1, 2, 3 ...");
    if (liability.limit == 0 || liability.limit > kExpenseMax) {
      return bad(name + ": the limit must be above 0");
    }
    if (liability.limit > product.total_limit) {
      return bad(name + ": its limit is above the total limit");
    }
    limits += liability.limit;
    const bool decides = liability.decider == Decider::engine;
    if (decides && product.find_group(liability.group) == nullptr) {
      return bad(name + ": there is no such deductible group");
    }
    for (const auto& range : liability.not_covered) TRY(check_range(range));
    for (const auto& range : liability.covered) TRY(check_range(range));
    if (decides) ++accumulators;
  }
  if (accumulators > kAccumulatorsMax) {
    return bad("deductible groups and liabilities of the engine are more than 16 together");
  }
  // Terms may state a total limit that no payout reaches. Older programs refuse such a product, so
  // only one that they cannot read anyway may have it.
  if (product.total_limit > limits && !product.needs_version_3()) {
    return bad("the total limit is above the sum of the limits");
  }
  return ok();
}

Result<Product> decode_version_3(BytesView bytes) {
  TRY(Product3 read, decode<Product3>(bytes));
  Product& out = read.product;
  if (read.liabilities.size() != out.liabilities.size()) {
    return bad("it names kinds of bills for another number of liabilities");
  }
  for (std::size_t i = 0; i < out.liabilities.size(); ++i) {
    out.liabilities[i].reports = std::move(read.liabilities[i].reports);
  }
  out.additions = read.additions;
  out.settlement = read.settlement;
  return std::move(out);
}

}  // namespace

bool CodeRange::contains(std::string_view code_system, std::string_view code) const {
  if (!system.empty() && system != code_system) return false;
  return code >= first && code.substr(0, last.size()) <= last;
}

bool Liability::takes_codes(const std::vector<CodedValue>& codes) const {
  const auto holds = [&](const CodeRange& range) {
    return std::ranges::any_of(
        codes, [&](const CodedValue& one) { return range.contains(one.system, one.code); });
  };
  if (takes_nothing || std::ranges::any_of(not_covered, holds)) return false;
  return covered.empty() || std::ranges::any_of(covered, holds);
}

const DeductibleGroup* Product::find_group(std::uint16_t id) const {
  const auto found = std::ranges::find(groups, id, &DeductibleGroup::id);
  return found == groups.end() ? nullptr : &*found;
}

const Liability* Product::find_liability(std::uint32_t id) const {
  const auto found = std::ranges::find(liabilities, id, &Liability::id);
  return found == liabilities.end() ? nullptr : &*found;
}

Product Product::with_comparable_codes(std::uint16_t engine) const {
  if (engine < 2) return *this;
  Product out = *this;
  const auto form = [engine](const std::string& code) {
    return engine < 3 ? normalized(code) : comparable_codes(code).front();
  };
  const auto normalize = [&](std::vector<CodeRange>& ranges) {
    for (CodeRange& range : ranges) {
      range = {normalized(range.system), form(range.first), form(range.last)};
    }
  };
  normalize(out.excluded_diagnoses);
  for (Liability& liability : out.liabilities) {
    normalize(liability.covered);
    normalize(liability.not_covered);
  }
  return out;
}

Product Product::for_kind(ReportKind kind) const {
  Product out = *this;
  for (Liability& one : out.liabilities) {
    one.takes_nothing = !one.reports.empty() && std::ranges::count(one.reports, kind) == 0;
  }
  return out;
}

bool Product::needs_version_3() const {
  const auto is_new = [](const Liability& one) {
    return !one.reports.empty() || one.base == ExpenseBase::inside_catalogue;
  };
  return settlement != SettlementTerms{} || std::ranges::any_of(liabilities, is_new);
}

Bytes encode_product(const Product& product) {
  if (product.needs_version_3()) {
    Product3 out{{}, product, product.additions, product.settlement, {}};
    for (const Liability& one : product.liabilities) out.liabilities.push_back({one.reports});
    return encode(out);
  }
  if (product.additions == ProductAdditions{}) return encode(product);
  return encode(Product2{{}, product, product.additions});
}

Result<Product> decode_product(BytesView bytes) {
  const std::uint8_t version = bytes.empty() ? 0 : bytes.front();
  if (version == Version<3>::kValue) return decode_version_3(bytes);
  Product out;
  if (version == Version<2>::kValue) {
    TRY(Product2 read, decode<Product2>(bytes));
    out = std::move(read.product);
    out.additions = read.additions;
  } else {
    TRY(out, decode<Product>(bytes));
  }
  if (out.needs_version_3()) return bad("the base inside_catalogue needs version 3");
  return out;
}

Result<void> check_product(const Product& product) {
  if (product.to_day < product.from_day) return bad("the last day is before the first");
  if (product.total_limit == 0 || product.total_limit > kExpenseMax) {
    return bad("the total limit must be above 0");
  }
  if (product.additions.person_above.value_or(0) > product.total_limit) {
    return bad("person_above is higher than the total limit, so that no payout reaches it");
  }
  if (product.settlement.items_tolerance > product.total_limit) {
    return bad("items_tolerance is higher than the total limit");
  }
  TRY(check_groups(product));
  TRY(check_liabilities(product));
  for (const auto& range : product.excluded_diagnoses) TRY(check_range(range));
  return ok();
}

Hash product_content_hash(const Product& product) {
  return crypto::hash_in_domain(crypto::domain::kPublicContent, {encode_product(product)});
}

bool is_order_free(const Product& product) {
  const bool yearly = std::ranges::all_of(product.groups, [](const DeductibleGroup& group) {
    return group.scope == DeductibleScope::policy_year || group.amount == 0;
  });
  // The payout of the first of several liabilities would depend on earlier bills, and the next one
  // gets only the remaining balance.
  return yearly && product.liabilities.size() == 1 &&
         product.liabilities.front().decider == Decider::engine &&
         product.liabilities.front().limit == product.total_limit;
}

}  // namespace baolian::contracts
