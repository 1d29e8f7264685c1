#include "formats/input/product_json.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <set>

#include "core/decimal.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "formats/fhir/strict_object.h"
#include "formats/input/condition_json.h"
#include "formats/input/json_parts.h"
#include "ledger/field_limits.h"

namespace baolian::input {
namespace {

using contracts::BothLanguages;
using contracts::CatalogKind;
using contracts::ClassAmount;
using contracts::CodeRange;
using contracts::DeductibleGroup;
using contracts::GroupCase;
using contracts::Liability;
using contracts::Product;
using contracts::ProductClass;
using contracts::Provenance;
using contracts::Sublimit;
using contracts::SublimitMeasure;
using contracts::Tier;
using Json = nlohmann::ordered_json;

/// A member of a liability's "lists".
struct ListMember {
  const char* key;
  CatalogId contracts::LiabilityTerms::*id;
  CatalogKind kind;
};
constexpr std::array<ListMember, 3> kListMembers{{
    {"reporters", &contracts::LiabilityTerms::reporters, CatalogKind::institutions},
    {"prescribers", &contracts::LiabilityTerms::prescribers, CatalogKind::institutions},
    {"items", &contracts::LiabilityTerms::items, CatalogKind::items},
}};

// ---------------------------------------------------------------- reading

Result<Tier> read_tier(fhir::StrictObject& object, unsigned minor_digits) {
  Tier out;
  TRY(out.above, object.amount("above", minor_digits));
  TRY(out.ratio, object.ratio("ratio"));
  TRY(object.finish());
  return out;
}

Result<GroupCase> read_case(fhir::StrictObject& object, unsigned minor_digits) {
  GroupCase out;
  TRY(out.when, read_when(object));
  TRY(out.ratios, object.ratios("ratios"));
  if (object.has("pre_existing_ratios")) {
    TRY(out.pre_existing_ratios, object.ratios("pre_existing_ratios"));
  }
  if (object.has("deductible")) {
    TRY(out.deductible, object.amount("deductible", minor_digits));
  }
  TRY(object.finish());
  return out;
}

Result<DeductibleGroup> read_group(fhir::StrictObject& object, unsigned minor_digits) {
  DeductibleGroup out;
  TRY(out.id, read_u16(object, "id"));
  TRY(out.amount, object.amount("amount", minor_digits));
  TRY(out.scope, object.choice<contracts::DeductibleScope>("scope"));
  TRY(out.tiers, read_list(object, "tiers", read_tier, minor_digits));
  if (object.has("pre_existing_tiers")) {
    TRY(out.pre_existing_tiers, read_list(object, "pre_existing_tiers", read_tier, minor_digits));
  }
  if (object.has("cases")) {
    TRY(out.cases, read_list(object, "cases", read_case, minor_digits));
    // Before check_product(), which compares each case with all earlier ones.
    TRY(fhir::with_place(object.place("cases"),
                         ledger::check_field_limits(contracts::DeductibleGroup4{out.cases})));
  }
  TRY(object.finish());
  return out;
}

Result<std::vector<contracts::BillKind>> read_reports(fhir::StrictObject& object) {
  TRY(const std::vector<std::string> names, object.texts("reports"));
  std::set<contracts::BillKind> kinds;
  for (const std::string& name : names) {
    if (const auto kind = enum_from_name<contracts::BillKind>(name)) kinds.insert(*kind);
  }
  if (!kinds.empty() && kinds.size() == names.size()) {
    return std::vector<contracts::BillKind>(kinds.begin(), kinds.end());
  }
  return fail(Errc::bad_argument,
              object.place("reports") +
                  " must list at least one of inpatient_discharge, special_outpatient, "
                  "pharmacy_sale, therapy_course and outpatient, each once");
}

Result<CatalogId> read_named_list(fhir::StrictObject& object, std::string_view key,
                                  CatalogKind kind, const ListFinder& find_list) {
  TRY(const std::string name, object.code(key));
  const auto id = CatalogId::from_hex_text(name);
  if (id && !id->is_zero()) return *id;
  if (!name.empty() && find_list) return fhir::with_place(object.place(key), find_list(name, kind));
  return fail(Errc::bad_argument,
              object.place(key) + (find_list ? " must be the id or the file of a list"
                                             : " must be the id of a published list; only the "
                                               "command line reads a list's file"));
}

Result<contracts::Benefit> read_benefit(fhir::StrictObject& liability, unsigned minor_digits) {
  TRY(fhir::StrictObject object, liability.object("benefit"));
  contracts::Benefit out;
  TRY(out.per, object.choice<contracts::BenefitUnit>("per"));
  TRY(out.amount, object.amount("amount", minor_digits));
  if (object.has("days_of_stay")) {
    TRY(out.days_of_stay, read_u16(object, "days_of_stay"));
    if (out.days_of_stay == 0) {
      return fail(Errc::bad_argument,
                  object.place("days_of_stay") + " must be at least 1; without it all days count");
    }
  }
  TRY(object.finish());
  return out;
}

Result<contracts::LiabilityTerms> read_liability_terms(fhir::StrictObject& object,
                                                       unsigned minor_digits,
                                                       const ListFinder& find_list) {
  contracts::LiabilityTerms out;
  if (object.text("diagnoses")) {
    TRY(out.diagnosis_list,
        read_named_list(object, "diagnoses", CatalogKind::diagnoses, find_list));
  } else if (object.has("diagnoses")) {
    TRY(out.diagnoses, read_list(object, "diagnoses", read_range));
    if (out.diagnoses.empty()) {
      return fail(Errc::bad_argument,
                  object.place("diagnoses") + " is empty; without it all diagnoses count");
    }
  }
  if (object.has("lists")) {
    TRY(fhir::StrictObject lists, object.object("lists"));
    for (const ListMember& one : kListMembers) {
      if (!lists.has(one.key)) continue;
      TRY(out.*one.id, read_named_list(lists, one.key, one.kind, find_list));
    }
    TRY(lists.finish());
  }
  if (object.has("benefit")) {
    TRY(out.benefit, read_benefit(object, minor_digits));
  }
  return out;
}

Result<Liability> read_liability(fhir::StrictObject& object, unsigned minor_digits,
                                 const ListFinder* find_list) {
  Liability out;
  TRY(out.id, read_u16(object, "id"));
  TRY(out.name, read_name(object));
  TRY(out.decider, object.choice<contracts::Decider>("decider"));
  TRY(out.terms, read_liability_terms(object, minor_digits, *find_list));
  if (!out.terms.benefit || object.has("base")) {
    TRY(out.base, object.choice<contracts::ExpenseBase>("base"));
  }
  if (!out.terms.benefit || object.has("group")) {
    TRY(out.group, read_u16(object, "group"));
  }
  TRY(out.limit, object.amount("limit", minor_digits));
  if (object.has("reports")) {
    TRY(out.reports, read_reports(object));
  }
  if (object.has("when")) {
    TRY(out.when, read_when(object));
  }
  TRY(out.covered, read_list(object, "covered", read_range));
  TRY(out.not_covered, read_list(object, "not_covered", read_range));
  TRY(object.finish());
  return out;
}

Result<SublimitMeasure> read_measure(const fhir::StrictObject& object) {
  std::vector<SublimitMeasure> found;
  for (const std::string& key : object.keys()) {
    if (const auto measure = enum_from_name<SublimitMeasure>(key)) found.push_back(*measure);
  }
  if (found.size() == 1) return found.front();
  std::string place = object.place("");
  place.pop_back();
  return fail(Errc::bad_argument, place + " must have exactly one of payout, bills and expense");
}

Result<Sublimit> read_sublimit(fhir::StrictObject& object, unsigned minor_digits) {
  Sublimit out;
  TRY(const std::vector<std::uint64_t> ids, object.wholes("liabilities", UINT16_MAX));
  for (const std::uint64_t id : std::set(ids.begin(), ids.end())) {
    out.liabilities.push_back(static_cast<std::uint16_t>(id));
  }
  TRY(out.per, object.choice<contracts::SublimitPeriod>("per"));
  TRY(out.measure, read_measure(object));
  const std::string_view key = enum_name(out.measure);
  TRY(out.most, out.measure == SublimitMeasure::bills ? object.whole(key, UINT16_MAX)
                                                      : object.amount(key, minor_digits));
  if (object.has("items")) {
    TRY(out.items, read_list(object, "items", read_range));
    if (out.items.empty()) {
      return fail(Errc::bad_argument,
                  object.place("items") + " is empty; without it all items count");
    }
  }
  if (object.has("when")) {
    TRY(out.when, read_when(object));
  }
  TRY(object.finish());
  return out;
}

Result<ClassAmount> read_class_amount(fhir::StrictObject& object, const char* of,
                                      unsigned minor_digits) {
  ClassAmount out;
  TRY(out.id, read_u16(object, of));
  TRY(out.amount, object.amount("amount", minor_digits));
  TRY(object.finish());
  return out;
}

Result<std::vector<ClassAmount>> read_class_amounts(fhir::StrictObject& object, const char* key,
                                                    const char* of, unsigned minor_digits) {
  std::vector<ClassAmount> out;
  if (!object.has(key)) return out;
  TRY(out, read_list(object, key, read_class_amount, of, minor_digits));
  std::ranges::sort(out);
  return out;
}

Result<std::uint8_t> read_u8(fhir::StrictObject& object, std::string_view key) {
  TRY(const std::uint64_t value, object.whole(key, UINT8_MAX));
  return static_cast<std::uint8_t>(value);
}

Result<ProductClass> read_product_class(fhir::StrictObject& object, unsigned minor_digits) {
  ProductClass out;
  TRY(out.id, read_u8(object, "id"));
  TRY(out.name, read_name(object));
  if (object.has("age_from")) {
    TRY(out.age_from, read_u8(object, "age_from"));
  }
  if (object.has("age_to")) {
    TRY(out.age_to, read_u8(object, "age_to"));
  }
  if (object.has("premium")) {
    TRY(out.premium, object.amount("premium", minor_digits));
  }
  TRY(out.deductibles, read_class_amounts(object, "deductibles", "group", minor_digits));
  TRY(out.limits, read_class_amounts(object, "limits", "liability", minor_digits));
  TRY(object.finish());
  return out;
}

Result<contracts::ProductSharer> read_sharer(fhir::StrictObject& object) {
  contracts::ProductSharer out;
  TRY(out.institution, object.code("institution"));
  TRY(out.share, object.ratio("share"));
  TRY(object.finish());
  return out;
}

Result<contracts::PolicyTerms> read_policy_terms(fhir::StrictObject& object,
                                                 unsigned minor_digits) {
  contracts::PolicyTerms out;
  if (object.has("classes")) {
    TRY(out.classes, read_list(object, "classes", read_product_class, minor_digits));
  }
  if (object.has("pre_existing")) {
    TRY(out.pre_existing, read_list(object, "pre_existing", read_range));
  }
  if (object.has("waiting_not_for")) {
    TRY(out.waiting_not_for, read_list(object, "waiting_not_for", read_range));
  }
  if (object.has("renewal_gap_days")) {
    TRY(out.renewal_gap_days, read_u16(object, "renewal_gap_days"));
  }
  if (object.has("sharers")) {
    TRY(out.sharers, read_list(object, "sharers", read_sharer));
  }
  return out;
}

Result<std::vector<contracts::PremiumSource>> read_premium_sources(fhir::StrictObject& object) {
  TRY(const std::vector<std::string> names, object.texts("premium_sources"));
  std::vector<contracts::PremiumSource> out;
  for (const std::string& name : names) {
    const auto source = enum_from_name<contracts::PremiumSource>(name);
    if (!source) {
      return fail(Errc::bad_argument,
                  object.place("premium_sources") + " has a source that is not known");
    }
    out.push_back(*source);
  }
  return out;
}

Result<Provenance> read_provenance(fhir::StrictObject& object) {
  Provenance out;
  TRY(out.path, object.text("path"));
  TRY(out.kind, object.choice<contracts::ProvenanceKind>("kind"));
  TRY(out.source, object.text("source"));
  TRY(object.finish());
  return out;
}

Result<void> read_frame(fhir::StrictObject& object, Product& out) {
  TRY(out.name, read_name(object));
  TRY(out.currency, object.text("currency"));
  if (!fhir::is_currency_code(out.currency)) {
    return fail(Errc::bad_argument, "currency must be three capital letters (ISO 4217)");
  }
  if (out.currency == "RMB") {
    return fail(Errc::bad_argument, "currency must be the ISO 4217 code: CNY for the yuan");
  }
  TRY(const std::uint64_t digits, object.whole("minor_digits", 4));
  if (digits != fhir::currency_minor_digits(out.currency)) {
    return fail(Errc::bad_argument, "minor_digits must be " +
                                        std::to_string(fhir::currency_minor_digits(out.currency)) +
                                        ", as amounts in " + out.currency + " have");
  }
  out.minor_digits = static_cast<std::uint8_t>(digits);
  TRY(out.cover_basis, object.choice<contracts::CoverBasis>("cover_basis"));
  TRY(out.authorization, object.choice<contracts::ClaimAuthorization>("authorization"));
  TRY(out.payer_rank, read_u16(object, "payer_rank"));
  TRY(out.premium_sources, read_premium_sources(object));
  TRY(out.from_day, object.date("from"));
  TRY(out.to_day, object.date("to"));
  TRY(out.waiting_days, read_u16(object, "waiting_days"));
  TRY(out.rounding, object.choice<contracts::Rounding>("rounding"));
  TRY(out.total_limit, object.amount("total_limit", out.minor_digits));
  if (object.has("run_off_days")) {
    TRY(out.run_off_days, read_u16(object, "run_off_days"));
  }
  if (object.has("person_above")) {
    TRY(out.additions.person_above, object.amount("person_above", out.minor_digits));
  }
  if (object.has("items_tolerance")) {
    TRY(out.settlement.items_tolerance, object.amount("items_tolerance", out.minor_digits));
  }
  if (object.has("public_settlement")) {
    TRY(out.settlement.public_settlement,
        object.choice<contracts::PublicSettlementRule>("public_settlement"));
  }
  return ok();
}

/// A renewal without a gap continues the cover. Stored products without the value begin anew with
/// each policy, so the reader states it. It leaves it out where no term depends on unbroken cover,
/// so that such a file keeps its hash.
void add_default_renewal_gap(Product& product) {
  contracts::PolicyTerms& terms = product.policies;
  const bool matters =
      product.waiting_days > 0 || !terms.pre_existing.empty() || product.run_off_days;
  if (terms.renewal_gap_days || !matters) return;
  terms.renewal_gap_days = 0;
  std::erase_if(product.provenance,
                [](const Provenance& one) { return one.path == "renewal_gap_days"; });
  product.provenance.push_back(
      {"renewal_gap_days", contracts::ProvenanceKind::assumed, "the default"});
}

/// The later formats encode members that are not among the fields of Product.
Result<void> check_encoded_limits(const Product& product) {
  contracts::Product4 later{
      {}, {{}, product, {}, {}, {}, {}, product.policies}, {}, {}, product.sublimits};
  for (const Liability& one : product.liabilities) {
    later.product.liabilities.push_back({one.reports, one.terms});
  }
  for (const DeductibleGroup& one : product.groups) {
    later.product.groups.push_back({one.pre_existing_tiers});
  }
  return ledger::check_field_limits(later);
}

/// Whether `path` equals `above` or is below it.
bool lies_under(std::string_view path, std::string_view above) {
  return path.starts_with(above) && (path.size() == above.size() || path[above.size()] == '/');
}

Result<void> check_provenance(const Product& product) {
  const std::vector<ProductValue> values = product_values(product);
  std::string missing;
  for (const ProductValue& one : values) {
    if (one.provenance == nullptr) missing += (missing.empty() ? "" : ", ") + one.path;
  }
  if (!missing.empty()) {
    return fail(Errc::bad_argument,
                "provenance: the source of these values is missing: " + missing);
  }
  for (const Provenance& one : product.provenance) {
    const bool known = std::any_of(values.begin(), values.end(), [&](const ProductValue& value) {
      return lies_under(value.path, one.path);
    });
    // A file may state the default of these, which is not among the values.
    constexpr std::array<std::string_view, 7> kOptional{
        "items_tolerance", "public_settlement", "classes",  "pre_existing",
        "waiting_not_for", "sharers",           "sublimits"};
    if (!known && std::ranges::count(kOptional, one.path) == 0) {
      return fail(Errc::bad_argument, "provenance: the product has no value " + one.path);
    }
  }
  return ok();
}

// ---------------------------------------------------------------- writing

Json name_json(const BothLanguages& name) { return {{"zh", name.zh}, {"en", name.en}}; }

Json ranges_json(const std::vector<CodeRange>& ranges) {
  Json out = Json::array();
  for (const CodeRange& range : ranges) {
    out.push_back({{"system", range.system}, {"first", range.first}, {"last", range.last}});
  }
  return out;
}

std::string written_amount(std::uint64_t minor, unsigned minor_digits) {
  return decimal_text(minor, minor_digits);
}

std::string written_ratio(std::uint32_t ratio) {
  return decimal_text(ratio, fhir::kRatioDigits, Zeros::trimmed);
}

Json tiers_json(const std::vector<Tier>& tiers, unsigned minor_digits) {
  Json out = Json::array();
  for (const Tier& tier : tiers) {
    out.push_back({{"above", written_amount(tier.above, minor_digits)},
                   {"ratio", written_ratio(tier.ratio)}});
  }
  return out;
}

Json case_json(const GroupCase& one, unsigned minor_digits) {
  Json out;
  write_when(one.when, out);
  for (const std::uint32_t ratio : one.ratios) out["ratios"].push_back(written_ratio(ratio));
  for (const std::uint32_t ratio : one.pre_existing_ratios) {
    out["pre_existing_ratios"].push_back(written_ratio(ratio));
  }
  if (one.deductible) out["deductible"] = written_amount(*one.deductible, minor_digits);
  return out;
}

Json sublimit_json(const Sublimit& one, unsigned minor_digits) {
  Json out = {{"liabilities", one.liabilities}, {"per", enum_name(one.per)}};
  out[std::string(enum_name(one.measure))] = one.measure == SublimitMeasure::bills
                                                 ? Json(one.most)
                                                 : Json(written_amount(one.most, minor_digits));
  if (!one.items.empty()) out["items"] = ranges_json(one.items);
  write_when(one.when, out);
  return out;
}

Json group_json(const DeductibleGroup& group, unsigned minor_digits) {
  Json out = {{"id", group.id},
              {"amount", written_amount(group.amount, minor_digits)},
              {"scope", enum_name(group.scope)},
              {"tiers", tiers_json(group.tiers, minor_digits)}};
  if (!group.pre_existing_tiers.empty()) {
    out["pre_existing_tiers"] = tiers_json(group.pre_existing_tiers, minor_digits);
  }
  for (const GroupCase& one : group.cases) out["cases"].push_back(case_json(one, minor_digits));
  return out;
}

Json liability_json(const Liability& liability, unsigned minor_digits) {
  Json out = {{"id", liability.id},
              {"name", name_json(liability.name)},
              {"decider", enum_name(liability.decider)},
              {"base", enum_name(liability.base)},
              {"group", liability.group},
              {"limit", written_amount(liability.limit, minor_digits)}};
  for (const auto kind : liability.reports) out["reports"].push_back(enum_name(kind));
  write_when(liability.when, out);
  out["covered"] = ranges_json(liability.covered);
  out["not_covered"] = ranges_json(liability.not_covered);
  const contracts::LiabilityTerms& terms = liability.terms;
  if (!terms.diagnoses.empty()) out["diagnoses"] = ranges_json(terms.diagnoses);
  if (!terms.diagnosis_list.is_zero()) out["diagnoses"] = terms.diagnosis_list.hex();
  for (const ListMember& one : kListMembers) {
    if (!(terms.*one.id).is_zero()) out["lists"][one.key] = (terms.*one.id).hex();
  }
  if (const auto& benefit = terms.benefit) {
    out["benefit"] = {{"per", enum_name(benefit->per)},
                      {"amount", written_amount(benefit->amount, minor_digits)}};
    if (benefit->days_of_stay > 0) out["benefit"]["days_of_stay"] = benefit->days_of_stay;
  }
  return out;
}

Json class_json(const ProductClass& one, unsigned minor_digits) {
  Json out = {{"id", one.id}, {"name", name_json(one.name)}};
  if (one.age_from > 0) out["age_from"] = one.age_from;
  if (one.age_to < UINT8_MAX) out["age_to"] = one.age_to;
  if (one.premium) out["premium"] = written_amount(*one.premium, minor_digits);
  for (const ClassAmount& other : one.deductibles) {
    out["deductibles"].push_back(
        {{"group", other.id}, {"amount", written_amount(other.amount, minor_digits)}});
  }
  for (const ClassAmount& other : one.limits) {
    out["limits"].push_back(
        {{"liability", other.id}, {"amount", written_amount(other.amount, minor_digits)}});
  }
  return out;
}

void write_policy_terms(const contracts::PolicyTerms& terms, unsigned minor_digits, Json& out) {
  if (!terms.pre_existing.empty()) out["pre_existing"] = ranges_json(terms.pre_existing);
  if (!terms.waiting_not_for.empty()) out["waiting_not_for"] = ranges_json(terms.waiting_not_for);
  if (terms.renewal_gap_days) out["renewal_gap_days"] = *terms.renewal_gap_days;
  for (const ProductClass& one : terms.classes) {
    out["classes"].push_back(class_json(one, minor_digits));
  }
  for (const contracts::ProductSharer& one : terms.sharers) {
    out["sharers"].push_back(
        {{"institution", one.institution}, {"share", written_ratio(one.share)}});
  }
}

// ---------------------------------------------------------------- values for people

std::string ranges_text(const std::vector<CodeRange>& ranges, const char* if_none) {
  std::string out;
  for (const CodeRange& range : ranges) {
    if (!out.empty()) out += ", ";
    out += range.first == range.last ? range.first : range.first + " to " + range.last;
    if (!range.system.empty()) out += " of " + range.system;
  }
  return out.empty() ? if_none : out;
}

/// Parts per million are ten-thousandths of a percent.
std::string percent_text(std::uint32_t ratio) {
  return decimal_text(ratio, 4, Zeros::trimmed) + '%';
}

std::string class_text(const ProductClass& one) {
  const std::string ages = one.age_to < UINT8_MAX ? "ages " + std::to_string(one.age_from) +
                                                        " to " + std::to_string(one.age_to)
                           : one.age_from > 0 ? "from age " + std::to_string(one.age_from)
                                              : "all ages";
  return one.name.zh + " (" + one.name.en + "), " + ages;
}

std::string tiers_text(const Product& product, const std::vector<Tier>& tiers) {
  std::string out;
  for (const Tier& tier : tiers) {
    if (!out.empty()) out += ", ";
    out += percent_text(tier.ratio) + " above " +
           fhir::format_money(tier.above, product.minor_digits, product.currency);
  }
  return out;
}

template <typename Value>
std::string listed_text(const std::vector<Value>& values, auto text_of) {
  std::string out;
  for (const Value value : values) out += (out.empty() ? "" : ", ") + std::string(text_of(value));
  return out;
}

template <typename Enum>
std::string names_text(const std::vector<Enum>& values) {
  return listed_text(values, enum_name<Enum>);
}

/// Collects values, each with its most specific provenance.
class Values {
 public:
  explicit Values(const Product& product) : product_(product) {}

  void add(std::string path, std::string value) {
    const Provenance* closest = nullptr;
    for (const Provenance& one : product_.provenance) {
      if (!lies_under(path, one.path)) continue;
      if (closest == nullptr || closest->path.size() < one.path.size()) closest = &one;
    }
    out_.push_back({std::move(path), std::move(value), closest});
  }
  void money(std::string path, std::uint64_t minor) {
    add(std::move(path), fhir::format_money(minor, product_.minor_digits, product_.currency));
  }
  void liability(const Liability& one) {
    const std::string at = "liabilities/" + std::to_string(one.id) + '/';
    add(at + "decider", std::string(enum_name(one.decider)));
    const Provenance* of_decider = out_.back().provenance;
    if (!one.terms.benefit) add(at + "base", std::string(enum_name(one.base)));
    // If a person decides, the group applies to the expense that the person enters. A file need not
    // state its source.
    const bool by_person = one.decider == contracts::Decider::person;
    if (!one.terms.benefit && (!by_person || one.group != 0)) {
      add(at + "group", std::to_string(one.group));
      if (by_person && out_.back().provenance == nullptr) out_.back().provenance = of_decider;
    }
    money(at + "limit", one.limit);
    if (!one.reports.empty()) add(at + "reports", names_text(one.reports));
    if (!one.when.empty()) add(at + "when", when_text(one.when));
    add(at + "covered", ranges_text(one.covered, "every item"));
    add(at + "not_covered", ranges_text(one.not_covered, "none"));
    liability_terms(at, one.terms);
  }
  void group_case(const std::string& at, const GroupCase& one) {
    add(at + "when", when_text(one.when));
    add(at + "ratios", listed_text(one.ratios, percent_text));
    if (!one.pre_existing_ratios.empty()) {
      add(at + "pre_existing_ratios", listed_text(one.pre_existing_ratios, percent_text));
    }
    if (one.deductible) money(at + "deductible", *one.deductible);
  }
  void sublimit(const std::string& at, const Sublimit& one) {
    add(at + "liabilities",
        listed_text(one.liabilities, [](int id) { return std::to_string(id); }));
    add(at + "per", std::string(enum_name(one.per)));
    if (one.measure == SublimitMeasure::bills) {
      add(at + "bills", std::to_string(one.most));
    } else {
      money(at + std::string(enum_name(one.measure)), one.most);
    }
    if (!one.items.empty()) add(at + "items", ranges_text(one.items, ""));
    if (!one.when.empty()) add(at + "when", when_text(one.when));
  }
  void policies(const contracts::PolicyTerms& terms) {
    if (!terms.pre_existing.empty()) add("pre_existing", ranges_text(terms.pre_existing, ""));
    if (!terms.waiting_not_for.empty()) {
      add("waiting_not_for", ranges_text(terms.waiting_not_for, ""));
    }
    if (terms.renewal_gap_days) add("renewal_gap_days", std::to_string(*terms.renewal_gap_days));
    for (const ProductClass& one : terms.classes) {
      const std::string at = "classes/" + std::to_string(one.id);
      add(at, class_text(one));
      if (one.premium) money(at + "/premium", *one.premium);
      for (const ClassAmount& other : one.deductibles) {
        money(at + "/deductibles/" + std::to_string(other.id), other.amount);
      }
      for (const ClassAmount& other : one.limits) {
        money(at + "/limits/" + std::to_string(other.id), other.amount);
      }
    }
    std::string shares;
    for (const contracts::ProductSharer& one : terms.sharers) {
      shares += (shares.empty() ? "" : ", ") + one.institution + ' ' + percent_text(one.share);
    }
    if (!shares.empty()) add("sharers", shares);
  }
  std::vector<ProductValue> take() { return std::move(out_); }

 private:
  void liability_terms(const std::string& at, const contracts::LiabilityTerms& terms) {
    if (!terms.diagnoses.empty()) add(at + "diagnoses", ranges_text(terms.diagnoses, ""));
    if (!terms.diagnosis_list.is_zero())
      add(at + "diagnoses", "list " + terms.diagnosis_list.hex());
    for (const ListMember& one : kListMembers) {
      if (!(terms.*one.id).is_zero()) add(at + "lists/" + one.key, "list " + (terms.*one.id).hex());
    }
    if (!terms.benefit) return;
    const contracts::Benefit& benefit = *terms.benefit;
    std::string text = fhir::format_money(benefit.amount, product_.minor_digits, product_.currency);
    text += benefit.per == contracts::BenefitUnit::day ? " a day" : " once a year";
    if (benefit.days_of_stay > 0) {
      text += ", at most " + std::to_string(benefit.days_of_stay) + " days of a stay";
    }
    add(at + "benefit", text);
  }

  const Product& product_;
  std::vector<ProductValue> out_;
};

}  // namespace

Result<Product> read_product_json(std::string_view text, const ListFinder& find_list) {
  fhir::JsonNode node;
  TRY(fhir::StrictObject object, fhir::parse_strict(text, kProductBytesMax, node));
  Product out;
  TRY(read_frame(object, out));
  const unsigned digits = out.minor_digits;
  TRY(out.groups, read_list(object, "groups", read_group, digits));
  TRY(out.liabilities, read_list(object, "liabilities", read_liability, digits, &find_list));
  if (object.has("sublimits")) {
    TRY(out.sublimits, read_list(object, "sublimits", read_sublimit, digits));
  }
  TRY(out.excluded_diagnoses, read_list(object, "excluded_diagnoses", read_range));
  TRY(out.policies, read_policy_terms(object, digits));
  TRY(out.provenance, read_list(object, "provenance", read_provenance));
  TRY(object.finish());
  add_default_renewal_gap(out);
  // This check comes first, because its errors refer to the file. check_encoded_limits() refers to
  // the canonical form.
  TRY(contracts::check_product(out));
  TRY(check_encoded_limits(out));
  TRY(check_provenance(out));
  return out;
}

std::string write_product_json(const Product& product) {
  const unsigned digits = product.minor_digits;
  Json out = {{"name", name_json(product.name)},
              {"currency", product.currency},
              {"minor_digits", product.minor_digits},
              {"cover_basis", enum_name(product.cover_basis)},
              {"authorization", enum_name(product.authorization)},
              {"payer_rank", product.payer_rank}};
  out["premium_sources"] = Json::array();
  for (const auto source : product.premium_sources) {
    out["premium_sources"].push_back(enum_name(source));
  }
  out["from"] = fhir::format_civil_day(product.from_day);
  out["to"] = fhir::format_civil_day(product.to_day);
  out["waiting_days"] = product.waiting_days;
  out["rounding"] = enum_name(product.rounding);
  out["total_limit"] = written_amount(product.total_limit, digits);
  if (product.run_off_days) out["run_off_days"] = *product.run_off_days;
  if (const auto& above = product.additions.person_above) {
    out["person_above"] = written_amount(*above, digits);
  }
  const contracts::SettlementTerms& terms = product.settlement;
  if (terms.items_tolerance > 0) {
    out["items_tolerance"] = written_amount(terms.items_tolerance, digits);
  }
  if (terms.public_settlement != contracts::PublicSettlementRule::stated) {
    out["public_settlement"] = enum_name(terms.public_settlement);
  }
  out["groups"] = Json::array();
  for (const auto& group : product.groups) out["groups"].push_back(group_json(group, digits));
  out["liabilities"] = Json::array();
  for (const auto& liability : product.liabilities) {
    out["liabilities"].push_back(liability_json(liability, digits));
  }
  for (const auto& one : product.sublimits) out["sublimits"].push_back(sublimit_json(one, digits));
  out["excluded_diagnoses"] = ranges_json(product.excluded_diagnoses);
  write_policy_terms(product.policies, digits, out);
  out["provenance"] = Json::array();
  for (const auto& one : product.provenance) {
    out["provenance"].push_back(
        {{"path", one.path}, {"kind", enum_name(one.kind)}, {"source", one.source}});
  }
  return out.dump(1) + '\n';
}

std::vector<ProductValue> product_values(const Product& product) {
  Values values(product);
  values.add("currency", product.currency);
  values.add("cover_basis", std::string(enum_name(product.cover_basis)));
  values.add("authorization", std::string(enum_name(product.authorization)));
  values.add("payer_rank", std::to_string(product.payer_rank));
  values.add("premium_sources", names_text(product.premium_sources));
  values.add("from", fhir::format_civil_day(product.from_day));
  values.add("to", fhir::format_civil_day(product.to_day));
  values.add("waiting_days", std::to_string(product.waiting_days));
  values.add("rounding", std::string(enum_name(product.rounding)));
  values.money("total_limit", product.total_limit);
  if (product.run_off_days) values.add("run_off_days", std::to_string(*product.run_off_days));
  if (product.additions.person_above) {
    values.money("person_above", *product.additions.person_above);
  }
  const contracts::SettlementTerms& terms = product.settlement;
  if (terms.items_tolerance > 0) values.money("items_tolerance", terms.items_tolerance);
  if (terms.public_settlement != contracts::PublicSettlementRule::stated) {
    values.add("public_settlement", std::string(enum_name(terms.public_settlement)));
  }
  for (const DeductibleGroup& group : product.groups) {
    const std::string at = "groups/" + std::to_string(group.id) + '/';
    values.money(at + "amount", group.amount);
    values.add(at + "scope", std::string(enum_name(group.scope)));
    values.add(at + "tiers", tiers_text(product, group.tiers));
    if (!group.pre_existing_tiers.empty()) {
      values.add(at + "pre_existing_tiers", tiers_text(product, group.pre_existing_tiers));
    }
    for (std::size_t i = 0; i < group.cases.size(); ++i) {
      values.group_case(at + "cases/" + std::to_string(i + 1) + '/', group.cases[i]);
    }
  }
  for (const Liability& liability : product.liabilities) values.liability(liability);
  for (std::size_t i = 0; i < product.sublimits.size(); ++i) {
    values.sublimit("sublimits/" + std::to_string(i + 1) + '/', product.sublimits[i]);
  }
  values.add("excluded_diagnoses", ranges_text(product.excluded_diagnoses, "none"));
  values.policies(product.policies);
  return values.take();
}

}  // namespace baolian::input
