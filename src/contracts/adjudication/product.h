/// Insurance products as data: the terms by which a product pays, in exact integers of the chain's
/// minor units. The chain has the hash of the content (product.register); the content is public.
///
/// Each value has a Provenance, because the published terms of a product rarely state all values
/// (examples/products/).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/catalog/operations.h"
#include "contracts/claims/decision_operations.h"
#include "contracts/claims/operations.h"
#include "contracts/claims/payload.h"
#include "contracts/products/operations.h"
#include "contracts/types.h"

namespace baolian::contracts {

/// How the payout accumulated in a policy year is rounded to a minor unit.
enum class Rounding : std::uint8_t { half_up = 1, down = 2, half_even = 3 };
constexpr auto enum_names(Rounding) {
  return std::array<std::string_view, 4>{"", "half_up", "down", "half_even"};
}

/// The part of a bill that a liability covers.
enum class ExpenseBase : std::uint8_t {
  whole_bill = 1,         ///< every item
  outside_catalogue = 2,  ///< items of catalogue class C (丙, 自费)
  inside_catalogue = 3,   ///< items of classes A and B; only in version 3 of a product
};
constexpr auto enum_names(ExpenseBase) {
  return std::array<std::string_view, 4>{"", "whole_bill", "outside_catalogue", "inside_catalogue"};
}

/// Who decides on claims under a liability: the engine, or always a person, for terms that cannot
/// be expressed as data.
enum class Decider : std::uint8_t { engine = 1, person = 2 };
constexpr auto enum_names(Decider) {
  return std::array<std::string_view, 3>{"", "engine", "person"};
}

enum class DeductibleScope : std::uint8_t {
  claim = 1,
  policy_year = 2,
  family = 3,  ///< the policy years of a family; only in format 4 of a product
};
constexpr auto enum_names(DeductibleScope) {
  return std::array<std::string_view, 4>{"", "claim", "policy_year", "family"};
}

enum class ProvenanceKind : std::uint8_t { given = 1, assumed = 2, third_party = 3 };
constexpr auto enum_names(ProvenanceKind) {
  return std::array<std::string_view, 4>{"", "given", "assumed", "third_party"};
}

/// A text in Chinese and English.
struct BothLanguages {
  std::string zh;
  std::string en;

  FIELDS(BothLanguages){
      FIELD(zh, between(1, 512), "Chinese"),
      FIELD(en, between(1, 512), "English"),
  };
};

/// Codes of one system from `first` to `last`, both included. Only the first characters of a code,
/// as many as `last` has, are compared with `last`: "O99" includes O99.8.
struct CodeRange {
  std::string system;  ///< empty: any system
  std::string first;
  std::string last;

  friend auto operator<=>(const CodeRange&, const CodeRange&) = default;
  FIELDS(CodeRange){
      FIELD(system, at_most(256), "code system; empty = any"),
      FIELD(first, between(1, 128), "lowest code"),
      FIELD(last, between(1, 128), "highest code, by its own length"),
  };
  bool contains(std::string_view code_system, std::string_view code) const;
};

/// A code and its system.
struct CodedValue {
  std::string system;
  std::string code;

  friend auto operator<=>(const CodedValue&, const CodedValue&) = default;
};

/// Whether one of the codes lies in one of the ranges.
bool has_code_in(const std::vector<CodeRange>& ranges, const std::vector<CodedValue>& codes);

/// A `when`, ascending. It holds if each fact that it names has one of the values that it lists.
using Condition = std::vector<FactValue>;
inline constexpr std::uint32_t kConditionValuesMax = 64;

/// Replaces the ratios of a deductible group for some bills.
struct GroupCase {
  Condition when;
  std::vector<std::uint32_t> ratios;
  std::vector<std::uint32_t> pre_existing_ratios{};
  std::optional<std::uint64_t> deductible{};

  friend auto operator<=>(const GroupCase&, const GroupCase&) = default;
  FIELDS(GroupCase){
      FIELD(when, set_of(kConditionValuesMax), "for which bills"),
      FIELD(ratios, at_most(16), "one for each tier, parts per million"),
      FIELD(pre_existing_ratios, at_most(16), "the same for pre-existing diseases"),
      FIELD(deductible, "instead of that of the group or class"),
  };
};

/// The share that is paid of expenses above this amount, up to the next tier. Expenses are those of
/// the policy year, or of the claim if the group has that scope.
struct Tier {
  std::uint64_t above = 0;
  std::uint32_t ratio = 0;  ///< parts per million

  friend auto operator<=>(const Tier&, const Tier&) = default;
  FIELDS(Tier){FIELD(above, "expense, minor units"), FIELD(ratio, "share paid, parts per million")};
};

/// Expenses that share one deductible and one set of tiers.
struct DeductibleGroup {
  std::uint16_t id = 0;
  std::uint64_t amount = 0;
  DeductibleScope scope{DeductibleScope::policy_year};
  std::vector<Tier> tiers;
  std::vector<Tier> pre_existing_tiers{};  ///< empty: as `tiers`. Not encoded here: see Product3
  std::vector<GroupCase> cases{};  ///< the first that holds applies. Not encoded here: see Product4
  std::uint8_t applied_case = 0;   ///< from 1; set by Product::for_bill()

  /// The first tiers move with it.
  void set_deductible(std::uint64_t deductible);

  friend auto operator<=>(const DeductibleGroup&, const DeductibleGroup&) = default;
  FIELDS(DeductibleGroup){
      FIELD(id, "number of the group"),
      FIELD(amount, "deductible, minor units; 0 = none"),
      FIELD(scope, "per claim, policy year or family"),
      FIELD(tiers, Limits{.max = 16, .min = 1, .ascending = true}, "what is paid of the expense"),
  };
};

/// The public content of a list. An entry of a list of institutions has a name or an id as `first`
/// and `last`.
struct CodeList {
  Version<1> version;
  CatalogKind kind{CatalogKind::diagnoses};
  BothLanguages name;
  std::vector<CodeRange> entries;

  FIELDS(CodeList){
      FIELD(kind, "what it lists"),
      FIELD(name, "for people"),
      FIELD(entries, set_of(65'536), "ascending"),
  };
};

enum class BenefitUnit : std::uint8_t { day = 1, year = 2 };
constexpr auto enum_names(BenefitUnit) {
  return std::array<std::string_view, 3>{"", "day", "year"};
}

/// A fixed sum that a liability pays instead of expenses.
struct Benefit {
  BenefitUnit per{BenefitUnit::day};
  std::uint64_t amount = 0;
  std::uint16_t days_of_stay = 0;

  FIELDS(Benefit){
      FIELD(per, "each day in hospital, or once a year"),
      FIELD(amount, "minor units"),
      FIELD(days_of_stay, "the most days of one stay; 0 = no limit"),
  };
};

/// What version 3 adds to a liability, besides its kinds of bills. An id of zeros names no list.
struct LiabilityTerms {
  std::vector<CodeRange> diagnoses{};
  CatalogId diagnosis_list{};
  CatalogId reporters{};
  CatalogId prescribers{};
  CatalogId items{};
  std::optional<Benefit> benefit{};

  FIELDS(LiabilityTerms){
      FIELD(diagnoses, at_most(256), "it takes only bills with one of these; none = all"),
      FIELD(diagnosis_list, "the same as a list; zeros = none"),
      FIELD(reporters, "list that must contain the reporter; zeros = none"),
      FIELD(prescribers, "list that must contain the prescriber; zeros = none"),
      FIELD(items, "list that must contain its items; zeros = none"),
      FIELD(benefit, "it pays a fixed sum"),
  };
};

struct Liability {
  std::uint16_t id = 0;
  BothLanguages name;
  Decider decider{Decider::engine};
  ExpenseBase base{ExpenseBase::whole_bill};
  std::uint16_t group = 0;             ///< its DeductibleGroup; unused if a person decides
  std::uint64_t limit = 0;             ///< per policy year, minor units
  std::vector<CodeRange> not_covered;  ///< item codes that it excludes
  std::vector<CodeRange> covered;      ///< the only item codes that it includes; empty = all
  /// The kinds of bills that it covers, ascending. Empty: stays by the program, no ordinary
  /// visits, other kinds by a person. Not encoded here: see Product3.
  std::vector<BillKind> reports{};
  LiabilityTerms terms{};      ///< not encoded here
  bool takes_nothing = false;  ///< set by Product::for_kind()
  Condition when{};            ///< empty: all bills. Not encoded here: see Product4

  FIELDS(Liability){
      FIELD(id, "number of the liability"),
      FIELD(name, "for people"),
      FIELD(decider, "engine or person"),
      FIELD(base, "which part of a bill"),
      FIELD(group, "its deductible group"),
      FIELD(limit, "of a policy year, minor units"),
      FIELD(not_covered, at_most(256), "items outside of it"),
      FIELD(covered, at_most(256), "the only items in it; none = all"),
  };

  /// Whether the liability includes an item with these codes, regardless of the item's catalogue
  /// class. One code in `not_covered` excludes the item.
  bool takes_codes(const std::vector<CodedValue>& codes) const;
  /// Whether it covers such bills, or a person decides on that.
  bool may_cover(BillKind kind) const;
};

enum class SublimitMeasure : std::uint8_t { payout = 1, bills = 2, expense = 3 };
constexpr auto enum_names(SublimitMeasure) {
  return std::to_array<std::string_view>({"", "payout", "bills", "expense"});
}

enum class SublimitPeriod : std::uint8_t { bill = 1, day = 2, month = 3, year = 4, bed_day = 5 };
constexpr auto enum_names(SublimitPeriod) {
  return std::to_array<std::string_view>({"", "bill", "day", "month", "year", "bed_day"});
}

inline constexpr std::uint32_t kSublimitsMax = 32;

/// A limit for some liabilities together. Its number is its place in the product, from 1.
struct Sublimit {
  std::vector<std::uint16_t> liabilities;
  SublimitPeriod per{SublimitPeriod::year};
  SublimitMeasure measure{SublimitMeasure::payout};
  std::uint64_t most = 0;
  std::vector<CodeRange> items{};
  Condition when{};
  bool applies = false;      ///< set by Product::for_bill(), like `period`
  std::uint32_t period = 0;  ///< the bill's civil day or month, if `per` is one of these

  FIELDS(Sublimit){
      FIELD(liabilities, set_of(32), "their numbers"),
      FIELD(per, "for what the limit holds"),
      FIELD(measure, "what it limits"),
      FIELD(most, "minor units, or a number of bills"),
      FIELD(items, at_most(256), "the only items whose expense it limits; none = all"),
      FIELD(when, set_of(kConditionValuesMax), "for which bills; none = all"),
  };

  bool limits(std::uint16_t liability) const;
  /// Whether the year's payouts of its liabilities tell how much of it is used.
  bool follows_from_payouts() const;
};

/// The source of one value of the product.
struct Provenance {
  std::string path;  ///< path of the value, such as "groups/1/amount"
  ProvenanceKind kind{ProvenanceKind::assumed};
  std::string source;

  FIELDS(Provenance){
      FIELD(path, between(1, 128), "which value"),
      FIELD(kind, "given, assumed or third party"),
      FIELD(source, at_most(512), "in words"),
  };
};

/// Data that version 1 of a product cannot contain.
struct ProductAdditions {
  std::optional<std::uint64_t> person_above;

  FIELDS(ProductAdditions){
      FIELD(person_above, "two persons decide on a payout above it, minor units"),
  };
};

/// Whether the hospital's word is enough for the payments of public funds and catalogue classes.
enum class PublicSettlementRule : std::uint8_t { stated = 1, confirmed = 2 };
constexpr auto enum_names(PublicSettlementRule) {
  return std::array<std::string_view, 3>{"", "stated", "confirmed"};
}

/// Data that versions 1 and 2 of a product cannot contain.
struct SettlementTerms {
  std::uint64_t items_tolerance = 0;
  PublicSettlementRule public_settlement{PublicSettlementRule::stated};

  FIELDS(SettlementTerms){
      FIELD(items_tolerance, "by how much items and total of an invoice may differ, minor units"),
      FIELD(public_settlement, "confirmed: a person decides unless a bureau signed the bill"),
  };
};

/// The deductible of a group, or the limit of a liability, in one class.
struct ClassAmount {
  std::uint16_t id = 0;
  std::uint64_t amount = 0;

  friend auto operator<=>(const ClassAmount&, const ClassAmount&) = default;
  FIELDS(ClassAmount){FIELD(id, "number of the group or liability"), FIELD(amount, "minor units")};
};

/// A version of a product for some persons.
struct ProductClass {
  std::uint8_t id = 0;
  BothLanguages name;
  std::uint8_t age_from = 0;
  std::uint8_t age_to = 255;
  std::optional<std::uint64_t> premium{};
  std::vector<ClassAmount> deductibles{};
  std::vector<ClassAmount> limits{};

  FIELDS(ProductClass){
      FIELD(id, "the premium class of its policies"),
      FIELD(name, "for people"),
      FIELD(age_from, "lowest age on the first day of cover"),
      FIELD(age_to, "highest one; 255 = none"),
      FIELD(premium, "of a policy, minor units"),
      FIELD(deductibles, set_of(16), "instead of those of the groups"),
      FIELD(limits, set_of(32), "instead of those of the liabilities; 0 removes one"),
  };
};

struct ProductSharer {
  std::string institution;
  std::uint32_t share = 0;

  FIELDS(ProductSharer){
      FIELD(institution, between(1, 256), "name or id of an insurer"),
      FIELD(share, "parts per million"),
  };
};

/// More than kSharersMax need format 4.
inline constexpr std::uint32_t kProductSharersMax = 31;

/// What version 3 says about policies.
struct PolicyTerms {
  std::vector<ProductClass> classes{};
  std::vector<CodeRange> pre_existing{};
  std::vector<CodeRange> waiting_not_for{};
  std::optional<std::uint16_t> renewal_gap_days{};
  std::vector<ProductSharer> sharers{};

  FIELDS(PolicyTerms){
      FIELD(classes, at_most(32), "none = adult (0) and minor (1), without a known premium"),
      FIELD(pre_existing, at_most(256), "diseases that may be pre-existing"),
      FIELD(waiting_not_for, at_most(256), "principal diagnoses without a waiting period"),
      FIELD(renewal_gap_days, "the longest gap that begins no new waiting period"),
      FIELD(sharers, at_most(kProductSharersMax), "insurers that share the product"),
  };
};

struct Product {
  Version<1> version;
  BothLanguages name;
  std::string currency;
  std::uint8_t minor_digits = 2;
  CoverBasis cover_basis{CoverBasis::discharge};
  ClaimAuthorization authorization{ClaimAuthorization::standing};
  std::uint16_t payer_rank = 10;
  std::vector<PremiumSource> premium_sources;
  std::uint32_t from_day = 0;
  std::uint32_t to_day = 0;
  std::uint16_t waiting_days = 0;  ///< counted from the first day of a policy
  Rounding rounding{Rounding::half_up};
  std::uint64_t total_limit = 0;  ///< per policy year over all liabilities, minor units
  std::vector<DeductibleGroup> groups;
  std::vector<Liability> liabilities;
  std::vector<CodeRange> excluded_diagnoses;  ///< a person decides on a bill with one of these
  std::vector<Provenance> provenance;
  ProductAdditions additions;    ///< not encoded in version 1: see encode_product()
  SettlementTerms settlement{};  ///< not encoded in versions 1 and 2
  PolicyTerms policies{};        ///< the same
  /// A stay that began under cover may end so many days after it. Needs protocol version 4.
  std::optional<std::uint16_t> run_off_days{};
  std::vector<Sublimit> sublimits{};  ///< not encoded here: see Product4

  FIELDS(Product){
      FIELD(name, "for people"),
      FIELD(currency, between(3, 3), "ISO 4217"),
      FIELD(minor_digits, "of the currency"),
      FIELD(cover_basis, "which date must be covered"),
      FIELD(authorization, "consent per claim or standing"),
      FIELD(payer_rank, "order among payers"),
      FIELD(premium_sources, Limits{.max = 4, .min = 1, .ascending = true}, "allowed sources"),
      FIELD(from_day, "first civil day of a cover"),
      FIELD(to_day, "last one"),
      FIELD(waiting_days, "from the first day of a policy"),
      FIELD(rounding, "of the payout of the year so far"),
      FIELD(total_limit, "of a policy year, minor units"),
      FIELD(groups, Limits{.max = 16, .min = 1, .ascending = true}, "deductible groups, by number"),
      FIELD(liabilities, Limits{.max = 32, .min = 1}, "by number"),
      FIELD(excluded_diagnoses, at_most(256), "a person decides on a bill with one of these"),
      FIELD(provenance, at_most(512), "of each value"),
  };

  const DeductibleGroup* find_group(std::uint16_t id) const;
  const Liability* find_liability(std::uint32_t id) const;
  /// The product's classes, or else adult (0) and minor (1).
  std::vector<ProductClass> classes() const;
  /// A copy with the deductibles and limits of a class. Another class changes nothing.
  Product for_class(std::uint8_t premium_class) const;
  /// The ids of all lists that it names, ascending.
  std::vector<CatalogId> lists() const;
  bool has_benefit() const;
  /// A copy in which all code ranges have the form that this version of the engine compares.
  Product with_comparable_codes(std::uint16_t engine) const;
  /// A copy in which the liabilities that do not cover this kind of bill take no item.
  Product for_kind(BillKind kind) const;
  /// A copy with the liabilities, cases and sublimits that these facts select, for a bill with this
  /// day of discharge. An open liability stays. Call it after for_class().
  Product for_bill(const FactValues& facts, std::uint32_t day) const;
  /// Whether for_bill() can change it.
  bool has_terms_by_bill() const;
  bool has_family_deductible() const;
  bool covers_visits() const;
  /// Whether versions 1 and 2 cannot express it. It then needs protocol version 3 and engine 4.
  bool needs_version_3() const;
  /// Whether only Product4 can express it. It then needs engine 6.
  bool needs_format_4() const;
};

/// Version 2 of a product: version 1 plus the additions.
struct Product2 {
  Version<2> version;
  Product product;
  ProductAdditions additions;

  FIELDS(Product2){FIELD(product, "as in version 1"), FIELD(additions, "what it cannot express")};
};

struct Liability3 {
  std::vector<BillKind> reports;
  LiabilityTerms terms{};

  FIELDS(Liability3){
      FIELD(reports, set_of(5), "kinds of bills; none = stays, and other kinds by a person"),
      FIELD(terms, "diagnoses, lists and benefit"),
  };
};

struct DeductibleGroup3 {
  std::vector<Tier> pre_existing_tiers;

  FIELDS(DeductibleGroup3){FIELD(pre_existing_tiers, set_of(16), "none = as its tiers")};
};

/// Version 3 of a product.
struct Product3 {
  Version<3> version;
  Product product;
  ProductAdditions additions;
  SettlementTerms settlement;
  std::vector<Liability3> liabilities;
  std::vector<DeductibleGroup3> groups{};
  PolicyTerms policies{};
  std::optional<std::uint16_t> run_off_days{};

  FIELDS(Product3){
      FIELD(product, "as in version 1"),
      FIELD(additions, "as in version 2"),
      FIELD(settlement, "what these cannot express"),
      FIELD(liabilities, at_most(32), "more about each liability"),
      FIELD(groups, at_most(16), "more about each group"),
      FIELD(policies, "classes, waiting period and sharers"),
  };
  ADDED_FIELD(run_off_days, "a stay may end so many days after its cover; protocol version 4");
};

struct Liability4 {
  Condition when;

  FIELDS(Liability4){FIELD(when, set_of(kConditionValuesMax), "for which bills; none = all")};
};

struct DeductibleGroup4 {
  std::vector<GroupCase> cases;

  FIELDS(DeductibleGroup4){FIELD(cases, at_most(32), "the first that holds applies")};
};

/// Format 4 of a product. Its first byte is 5, because Product3 uses 3 and 4.
struct Product4 {
  Version<5> version;
  Product3 product;
  std::vector<Liability4> liabilities{};
  std::vector<DeductibleGroup4> groups{};
  std::vector<Sublimit> sublimits{};

  FIELDS(Product4){
      FIELD(product, "as in version 3"),
      FIELD(liabilities, at_most(32), "more about each liability"),
      FIELD(groups, at_most(16), "more about each group"),
      FIELD(sublimits, at_most(kSublimitsMax), "limits besides those of the year"),
  };
};

/// Encodes the public content in the lowest version that can express it.
Bytes encode_product(const Product& product);
/// Decodes all versions. Returns: errors of decode().
Result<Product> decode_product(BytesView bytes);

/// Checks the rules that the encoding does not enforce: numbers ascend from 1, groups exist, tiers
/// start at the deductible or above and pay at most the whole expense, and limits are consistent.
/// Returns: Errc::bad_argument, naming the value and the reason.
Result<void> check_product(const Product& product);

/// H("public" || encode_product()), the value of ProductRegister::content. Requires:
/// decode_product() accepts the encoded product.
Hash product_content_hash(const Product& product);

/// Whether the sum paid for the bills of a policy year is independent of their order. This needs
/// deductibles per policy year, and a single liability: with several, one could use up an invoice's
/// balance or the total limit before another.
bool is_order_free(const Product& product);

/// H("public" || canonical bytes), the value of CatalogPublish::content.
Hash list_content_hash(const CodeList& list);

}  // namespace baolian::contracts
