#include "contracts/adjudication/product.h"

#include <algorithm>
#include <set>

#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/payout.h"
#include "contracts/adjudication/terms.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"

namespace baolian::contracts {
namespace {

Error bad(std::string what) { return fail(Errc::bad_argument, "product: " + std::move(what)); }

std::string group_text(const DeductibleGroup& group) {
  return "deductible group " + std::to_string(group.id);
}

Result<void> check_tiers(const DeductibleGroup& group, const std::vector<Tier>& tiers,
                         const std::string& name, std::uint32_t lowest_ratio) {
  std::uint64_t before = 0;
  for (std::size_t i = 0; i < tiers.size(); ++i) {
    const Tier& tier = tiers[i];
    if (tier.ratio < lowest_ratio || tier.ratio > kPartsPerMillion) {
      return bad(name + ": a tier pays nothing or more than everything");
    }
    if (tier.above < group.amount) return bad(name + ": a tier begins below the deductible");
    if (i > 0 && tier.above <= before) return bad(name + ": two tiers begin at the same expense");
    if (tier.above > kExpenseMax) return bad(name + ": a tier begins too high");
    before = tier.above;
  }
  return ok();
}

Result<void> check_group(const DeductibleGroup& group) {
  const std::string name = group_text(group);
  if (group.amount > kExpenseMax) return bad(name + ": the deductible is too large");
  if (group.tiers.empty()) return bad(name + ": it has no tiers");
  TRY(check_tiers(group, group.tiers, name, 1));
  // Many products pay nothing for pre-existing diseases.
  return check_tiers(group, group.pre_existing_tiers, name + ", pre_existing_tiers", 0);
}

Result<void> check_groups(const Product& product) {
  std::uint16_t expected = 1;
  for (const auto& group : product.groups) {
    if (group.id != expected++) return bad("deductible groups are numbered 1, 2, 3 ...");
    TRY(check_group(group));
    if (!group.pre_existing_tiers.empty() && product.policies.pre_existing.empty()) {
      return bad(group_text(group) + " has pre_existing_tiers, but pre_existing names no disease");
    }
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

Result<void> check_liability_terms(const Liability& liability, const std::string& name) {
  const LiabilityTerms& terms = liability.terms;
  for (const auto& range : terms.diagnoses) TRY(check_range(range));
  if (!terms.diagnoses.empty() && !terms.diagnosis_list.is_zero()) {
    return bad(name + ": its diagnoses are both code ranges and a list");
  }
  if (!terms.benefit) return ok();
  if (liability.group != 0) return bad(name + ": a benefit has no deductible group; write 0");
  if (terms.benefit->amount == 0 || terms.benefit->amount > liability.limit) {
    return bad(name + ": the benefit must be above 0 and at most the limit");
  }
  if (terms.benefit->per == BenefitUnit::year && terms.benefit->days_of_stay > 0) {
    return bad(name + ": days_of_stay goes only with a benefit per day");
  }
  return ok();
}

Result<void> check_liabilities(const Product& product) {
  std::uint16_t expected = 1;
  std::uint64_t limits = 0;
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
    TRY(check_liability_terms(liability, name));
    if (decides && !liability.terms.benefit && product.find_group(liability.group) == nullptr) {
      return bad(name + ": there is no such deductible group");
    }
    for (const auto& range : liability.not_covered) TRY(check_range(range));
    for (const auto& range : liability.covered) TRY(check_range(range));
  }
  // Terms may state a total limit that no payout reaches. Older programs refuse such a product, so
  // only one that they cannot read anyway may have it.
  if (product.total_limit > limits && !product.needs_version_3()) {
    return bad("the total limit is above the sum of the limits");
  }
  return ok();
}

/// Requires: the product without classes is right.
Result<void> check_product_class(const Product& product, const ProductClass& one) {
  const std::string name = "class " + std::to_string(one.id) + ": ";
  if (one.age_to < one.age_from) return bad(name + "age_to is below age_from");
  if (one.premium.value_or(0) > kExpenseMax) return bad(name + "the premium is too large");
  for (const auto* amounts : {&one.deductibles, &one.limits}) {
    if (std::ranges::adjacent_find(*amounts, {}, &ClassAmount::id) != amounts->end()) {
      return bad(name + "a deductible or a limit is stated twice");
    }
  }
  const Product of_class = product.for_class(one.id);
  for (const ClassAmount& other : one.deductibles) {
    const DeductibleGroup* const group = of_class.find_group(other.id);
    if (group == nullptr) {
      return bad(name + "there is no deductible group " + std::to_string(other.id));
    }
    if (!check_group(*group)) {
      return bad(name + "its deductible of group " + std::to_string(other.id) +
                 " must be below the expense at which the second tier begins");
    }
  }
  for (const ClassAmount& other : one.limits) {
    const std::string liability = "liability " + std::to_string(other.id);
    if (product.find_liability(other.id) == nullptr) return bad(name + "there is no " + liability);
    if (other.amount > product.total_limit) {
      return bad(name + "the limit of " + liability + " is above the total limit");
    }
  }
  if (std::ranges::all_of(of_class.liabilities, &Liability::takes_nothing)) {
    return bad(name + "its limits remove every liability");
  }
  return ok();
}

Result<void> check_policy_members(const Product& product) {
  const PolicyTerms& terms = product.policies;
  for (const auto& range : terms.pre_existing) TRY(check_range(range));
  for (const auto& range : terms.waiting_not_for) TRY(check_range(range));
  std::set<std::uint8_t> ids;
  for (const ProductClass& one : terms.classes) {
    if (!ids.insert(one.id).second) return bad("two classes have the id " + std::to_string(one.id));
    TRY(check_product_class(product, one));
  }
  if (terms.sharers.size() > kProductSharersMax) {
    return bad("sharers: at most 31 other insurers can share a product");
  }
  std::set<std::string> sharers;
  std::uint64_t shared = 0;
  for (const ProductSharer& one : terms.sharers) {
    if (one.share == 0) return bad("sharers: a share must be above 0");
    if (!sharers.insert(normalized(one.institution)).second) {
      return bad("sharers: an insurer is named twice");
    }
    shared += one.share;
  }
  if (shared < kPartsPerMillion) return ok();
  return bad("sharers: the shares must be below 1 together; the lead insurer bears the rest");
}

std::int64_t ratio_at(const std::vector<Tier>& tiers, std::uint64_t expense) {
  std::int64_t out = 0;
  for (const Tier& tier : tiers) out = tier.above <= expense ? tier.ratio : out;
  return out;
}

/// An ordinary expense moves the year's pre-existing ones up the tiers. If that can lower the
/// year's payout, or raise it by more than the expense, a bill cannot pay the difference.
bool are_ratios_order_free(const DeductibleGroup& group) {
  const std::vector<Tier>& lower = group.pre_existing_tiers;
  std::set<std::uint64_t> steps{0};
  for (const Tier& tier : group.tiers) steps.insert(tier.above);
  for (const Tier& tier : lower) steps.insert(tier.above);
  for (auto from = steps.begin(); from != steps.end(); ++from) {
    for (auto to = from; to != steps.end(); ++to) {
      const std::int64_t ratio =
          ratio_at(group.tiers, *from) + ratio_at(lower, *to) - ratio_at(lower, *from);
      if (ratio < 0 || ratio > kPartsPerMillion) return false;
    }
  }
  return true;
}

/// Earlier engines commit to each sum of a policy year on the chain, which takes only so many.
bool has_many_sums(const Product& product) {
  const std::size_t groups = product.groups.size();
  const auto of_engine =
      std::ranges::count(product.liabilities, Decider::engine, &Liability::decider);
  const auto two_ratios = static_cast<std::size_t>(std::ranges::count_if(
      product.groups, [](const DeductibleGroup& one) { return !one.pre_existing_tiers.empty(); }));
  return groups + static_cast<std::size_t>(of_engine) > kAccumulatorsMax ||
         (two_ratios > 0 &&
          two_ratios + 2 * groups + product.liabilities.size() > kSettledAccumulatorsMax);
}

Product3 version_3_of(const Product& product) {
  Product3 out{{}, product, product.additions, product.settlement, {}, {}, product.policies};
  out.run_off_days = product.run_off_days;
  for (const Liability& one : product.liabilities)
    out.liabilities.push_back({one.reports, one.terms});
  for (const DeductibleGroup& one : product.groups) out.groups.push_back({one.pre_existing_tiers});
  return out;
}

Result<Product> from_version_3(Product3 read) {
  Product& out = read.product;
  if (read.liabilities.size() != out.liabilities.size() ||
      read.groups.size() != out.groups.size()) {
    return bad("its version 3 has another number of liabilities or groups");
  }
  for (std::size_t i = 0; i < out.groups.size(); ++i) {
    out.groups[i].pre_existing_tiers = std::move(read.groups[i].pre_existing_tiers);
  }
  out.policies = std::move(read.policies);
  for (std::size_t i = 0; i < out.liabilities.size(); ++i) {
    out.liabilities[i].reports = std::move(read.liabilities[i].reports);
    out.liabilities[i].terms = std::move(read.liabilities[i].terms);
  }
  out.additions = read.additions;
  out.settlement = read.settlement;
  out.run_off_days = read.run_off_days;
  return std::move(out);
}

Result<Product> from_format_4(Product4 read) {
  TRY(Product out, from_version_3(std::move(read.product)));
  if (read.liabilities.size() != out.liabilities.size() ||
      read.groups.size() != out.groups.size()) {
    return bad("its format 4 has another number of liabilities or groups");
  }
  for (std::size_t i = 0; i < out.groups.size(); ++i)
    out.groups[i].cases = std::move(read.groups[i].cases);
  for (std::size_t i = 0; i < out.liabilities.size(); ++i) {
    out.liabilities[i].when = std::move(read.liabilities[i].when);
  }
  out.sublimits = std::move(read.sublimits);
  return out;
}

}  // namespace

bool CodeRange::contains(std::string_view code_system, std::string_view code) const {
  if (!system.empty() && system != code_system) return false;
  return code >= first && code.substr(0, last.size()) <= last;
}

bool has_code_in(const std::vector<CodeRange>& ranges, const std::vector<CodedValue>& codes) {
  return std::ranges::any_of(ranges, [&](const CodeRange& range) {
    return std::ranges::any_of(
        codes, [&](const CodedValue& one) { return range.contains(one.system, one.code); });
  });
}

void DeductibleGroup::set_deductible(std::uint64_t deductible) {
  amount = tiers.front().above = deductible;
  if (!pre_existing_tiers.empty()) pre_existing_tiers.front().above = deductible;
}

bool Liability::takes_codes(const std::vector<CodedValue>& codes) const {
  if (takes_nothing || has_code_in(not_covered, codes)) return false;
  return covered.empty() || has_code_in(covered, codes);
}

bool Liability::may_cover(BillKind kind) const {
  return reports.empty() ? kind != BillKind::outpatient : std::ranges::contains(reports, kind);
}

bool Sublimit::limits(std::uint16_t liability) const {
  return std::ranges::binary_search(liabilities, liability);
}

bool Sublimit::follows_from_payouts() const {
  return per == SublimitPeriod::year && measure == SublimitMeasure::payout && when.empty();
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
  for (Sublimit& one : out.sublimits) normalize(one.items);
  return out;
}

std::vector<ProductClass> Product::classes() const {
  if (!policies.classes.empty()) return policies.classes;
  return {{0, {"成人", "adult"}, 18}, {1, {"未成年人", "minor"}, 0, 17}};
}

Product Product::for_class(std::uint8_t premium_class) const {
  Product out = *this;
  const auto found = std::ranges::find(policies.classes, premium_class, &ProductClass::id);
  if (found == policies.classes.end()) return out;
  for (DeductibleGroup& group : out.groups) {
    const auto other = std::ranges::find(found->deductibles, group.id, &ClassAmount::id);
    if (other == found->deductibles.end()) continue;
    group.set_deductible(other->amount);
  }
  for (Liability& liability : out.liabilities) {
    const auto other = std::ranges::find(found->limits, liability.id, &ClassAmount::id);
    if (other == found->limits.end()) continue;
    liability.limit = other->amount;
    liability.takes_nothing |= other->amount == 0;
  }
  return out;
}

std::vector<CatalogId> Product::lists() const {
  std::set<CatalogId> out;
  for (const Liability& one : liabilities) {
    out.insert(
        {one.terms.diagnosis_list, one.terms.reporters, one.terms.prescribers, one.terms.items});
  }
  out.erase(CatalogId());
  return {out.begin(), out.end()};
}

bool Product::has_benefit() const {
  return std::ranges::any_of(liabilities,
                             [](const Liability& one) { return one.terms.benefit.has_value(); });
}

Product Product::for_kind(BillKind kind) const {
  Product out = *this;
  for (Liability& one : out.liabilities) one.takes_nothing |= !one.may_cover(kind);
  return out;
}

bool Product::has_terms_by_bill() const {
  return !sublimits.empty() ||
         std::ranges::any_of(groups, [](const auto& one) { return !one.cases.empty(); }) ||
         std::ranges::any_of(liabilities, [](const auto& one) { return !one.when.empty(); });
}

bool Product::has_family_deductible() const {
  return std::ranges::contains(groups, DeductibleScope::family, &DeductibleGroup::scope);
}

bool Product::covers_visits() const {
  return std::ranges::any_of(liabilities, [](const Liability& one) {
    return one.limit > 0 && one.may_cover(BillKind::outpatient);
  });
}

bool Product::needs_format_4() const {
  return has_terms_by_bill() || has_family_deductible() || covers_visits() ||
         policies.sharers.size() > kSharersMax || has_many_sums(*this);
}

bool Product::needs_version_3() const {
  const auto is_new = [](const Liability& one) {
    return !one.reports.empty() || one.base == ExpenseBase::inside_catalogue ||
           one.terms != LiabilityTerms{};
  };
  const auto has_two_ratios = [](const DeductibleGroup& one) {
    return !one.pre_existing_tiers.empty();
  };
  return needs_format_4() || settlement != SettlementTerms{} || policies != PolicyTerms{} ||
         run_off_days.has_value() ||
         std::ranges::count(premium_sources, PremiumSource::policyholder) > 0 ||
         std::ranges::any_of(groups, has_two_ratios) || std::ranges::any_of(liabilities, is_new);
}

Bytes encode_product(const Product& product) {
  if (product.needs_format_4()) {
    Product4 out{{}, version_3_of(product), {}, {}, product.sublimits};
    for (const Liability& one : product.liabilities) out.liabilities.push_back({one.when});
    for (const DeductibleGroup& one : product.groups) out.groups.push_back({one.cases});
    return encode(out);
  }
  if (product.needs_version_3()) return encode(version_3_of(product));
  if (product.additions == ProductAdditions{}) return encode(product);
  return encode(Product2{{}, product, product.additions});
}

Result<Product> decode_product(BytesView bytes) {
  const std::uint8_t version = bytes.empty() ? 0 : bytes.front();
  if (version >= Version<5>::kValue) {
    TRY(Product4 read, decode<Product4>(bytes));
    return from_format_4(std::move(read));
  }
  Product out;
  if (version >= Version<3>::kValue) {
    TRY(Product3 read, decode<Product3>(bytes));
    TRY(out, from_version_3(std::move(read)));
  } else if (version == Version<2>::kValue) {
    TRY(Product2 read, decode<Product2>(bytes));
    out = std::move(read.product);
    out.additions = read.additions;
  } else {
    TRY(out, decode<Product>(bytes));
  }
  if (out.needs_format_4()) return bad("it has a value that needs format 4");
  if (version < Version<3>::kValue && out.needs_version_3()) {
    return bad("it has a value that needs version 3");
  }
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
  if (const auto& days = product.run_off_days) {
    if (*days == 0 || *days > 366) return bad("run_off_days must be 1 to 366, or be left out");
    if (product.cover_basis != CoverBasis::discharge) {
      return bad("run_off_days goes only with the cover_basis discharge");
    }
  }
  TRY(check_groups(product));
  TRY(check_liabilities(product));
  for (const auto& range : product.excluded_diagnoses) TRY(check_range(range));
  for (const Sublimit& one : product.sublimits) {
    for (const auto& range : one.items) TRY(check_range(range));
  }
  TRY(check_policy_members(product));
  return check_conditional_terms(product);
}

Result<void> check_list(const CodeList& list) {
  if (!is_list_kind(list.kind)) {
    return fail(Errc::bad_argument, "list: its kind is that of a code map or a file");
  }
  for (const CodeRange& one : list.entries) {
    const bool is_name = one.system.empty() && one.first == one.last;
    if (normalized(one.first).empty() || normalized(one.last).empty() || !check_range(one) ||
        (list.kind == CatalogKind::institutions && !is_name)) {
      return fail(Errc::bad_argument, "list: an entry is empty, or does not fit the list's kind");
    }
  }
  return ok();
}

Hash product_content_hash(const Product& product) {
  return crypto::hash_in_domain(crypto::domain::kPublicContent, {encode_product(product)});
}

Hash list_content_hash(const CodeList& list) {
  return crypto::hash_in_domain(crypto::domain::kPublicContent, {encode(list)});
}

CatalogId derived_list_id(const CodeList& list, std::string_view publisher) {
  const Bytes named = encode(CodeList{{}, list.kind, list.name, {}});
  return CatalogId::from(
      crypto::hash_in_domain(crypto::domain::kId, {as_bytes("list"), named, as_bytes(publisher)})
          .view());
}

bool is_order_free(const Product& product) {
  const bool yearly = std::ranges::all_of(product.groups, [](const DeductibleGroup& group) {
    return (group.scope == DeductibleScope::policy_year || group.amount == 0) &&
           are_ratios_order_free(group);
  });
  // The payout of the first of several liabilities would depend on earlier bills, and the next one
  // gets only the remaining balance.
  return yearly && !product.has_terms_by_bill() && product.liabilities.size() == 1 &&
         product.liabilities.front().decider == Decider::engine &&
         product.liabilities.front().limit == product.total_limit;
}

}  // namespace baolian::contracts
