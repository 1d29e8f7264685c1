#include "input/product_json.h"

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <set>

#include "contracts/adjudication/comparable_code.h"
#include "core/normalized_text.h"
#include "fhir/dates.h"
#include "fhir/money.h"
#include "fhir/strict_object.h"
#include "input/json_parts.h"
#include "ledger/field_limits.h"

namespace baolian::input {
namespace {

using contracts::BothLanguages;
using contracts::CodeRange;
using contracts::DeductibleGroup;
using contracts::Liability;
using contracts::Product;
using contracts::Provenance;
using contracts::Tier;
using Json = nlohmann::ordered_json;

// ---------------------------------------------------------------- reading

/// The chain also accepts a range that has codes only as an earlier engine compared them. Such an
/// exclusion would exclude nothing.
Result<void> check_has_codes(const CodeRange& range, const std::string& place) {
  const std::string first = contracts::comparable_codes(range.first).front();
  const std::string last = contracts::comparable_codes(range.last).front();
  const std::string written = normalized(range.first);
  const auto is_category = [&](std::size_t at) {  // such as O99
    return std::isupper(static_cast<unsigned char>(written[at])) != 0 &&
           written.substr(at + 1, 2).find_first_not_of("0123456789") == std::string::npos;
  };
  if (written.size() == 7 && written[3] == '-' && is_category(0) && is_category(4)) {
    return fail(Errc::bad_argument, place + " is a range; write its two ends as first and last");
  }
  if (first.substr(0, last.size()) <= last) return ok();
  return fail(Errc::bad_argument,
              place + ": the code range " + range.first + " to " + range.last + " is empty");
}

Result<CodeRange> read_range(fhir::StrictObject& object) {
  CodeRange out;
  TRY(out.system, object.code("system"));
  TRY(out.first, object.code("first"));
  TRY(out.last, object.code("last"));
  TRY(object.finish());
  TRY(check_has_codes(out, object.place("first")));
  return out;
}

Result<Tier> read_tier(fhir::StrictObject& object, unsigned minor_digits) {
  Tier out;
  TRY(out.above, object.amount("above", minor_digits));
  TRY(out.ratio, object.ratio("ratio"));
  TRY(object.finish());
  return out;
}

Result<DeductibleGroup> read_group(fhir::StrictObject& object, unsigned minor_digits) {
  DeductibleGroup out;
  TRY(out.id, read_u16(object, "id"));
  TRY(out.amount, object.amount("amount", minor_digits));
  TRY(out.scope, object.choice<contracts::DeductibleScope>("scope"));
  TRY(out.tiers, read_list(object, "tiers", read_tier, minor_digits));
  TRY(object.finish());
  return out;
}

Result<std::vector<contracts::ReportKind>> read_reports(fhir::StrictObject& object) {
  TRY(const std::vector<std::string> names, object.texts("reports"));
  std::set<contracts::ReportKind> kinds;
  for (const std::string& name : names) {
    if (const auto kind = enum_from_name<contracts::ReportKind>(name)) kinds.insert(*kind);
  }
  if (!kinds.empty() && kinds.size() == names.size()) {
    return std::vector<contracts::ReportKind>(kinds.begin(), kinds.end());
  }
  return fail(Errc::bad_argument,
              object.place("reports") +
                  " must list at least one of inpatient_discharge, special_outpatient, "
                  "pharmacy_sale and therapy_course, each once");
}

Result<Liability> read_liability(fhir::StrictObject& object, unsigned minor_digits) {
  Liability out;
  TRY(out.id, read_u16(object, "id"));
  TRY(out.name, read_name(object));
  TRY(out.decider, object.choice<contracts::Decider>("decider"));
  TRY(out.base, object.choice<contracts::ExpenseBase>("base"));
  TRY(out.group, read_u16(object, "group"));
  TRY(out.limit, object.amount("limit", minor_digits));
  if (object.has("reports")) {
    TRY(out.reports, read_reports(object));
  }
  TRY(out.covered, read_list(object, "covered", read_range));
  TRY(out.not_covered, read_list(object, "not_covered", read_range));
  TRY(object.finish());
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
    if (!known && one.path != "items_tolerance" && one.path != "public_settlement") {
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

Json group_json(const DeductibleGroup& group, unsigned minor_digits) {
  Json tiers = Json::array();
  for (const Tier& tier : group.tiers) {
    tiers.push_back(
        {{"above", fhir::decimal_text(tier.above, minor_digits, fhir::Zeros::kept)},
         {"ratio", fhir::decimal_text(tier.ratio, fhir::kRatioDigits, fhir::Zeros::trimmed)}});
  }
  return {{"id", group.id},
          {"amount", fhir::decimal_text(group.amount, minor_digits, fhir::Zeros::kept)},
          {"scope", enum_name(group.scope)},
          {"tiers", tiers}};
}

Json liability_json(const Liability& liability, unsigned minor_digits) {
  Json out = {{"id", liability.id},
              {"name", name_json(liability.name)},
              {"decider", enum_name(liability.decider)},
              {"base", enum_name(liability.base)},
              {"group", liability.group},
              {"limit", fhir::decimal_text(liability.limit, minor_digits, fhir::Zeros::kept)}};
  for (const auto kind : liability.reports) out["reports"].push_back(enum_name(kind));
  out["covered"] = ranges_json(liability.covered);
  out["not_covered"] = ranges_json(liability.not_covered);
  return out;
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

std::string tiers_text(const Product& product, const DeductibleGroup& group) {
  std::string out;
  for (const Tier& tier : group.tiers) {
    if (!out.empty()) out += ", ";
    // Parts per million are ten-thousandths of a percent.
    out += fhir::decimal_text(tier.ratio, 4, fhir::Zeros::trimmed) + "% above " +
           fhir::format_money(tier.above, product.minor_digits, product.currency);
  }
  return out;
}

template <typename Enum>
std::string names_text(const std::vector<Enum>& values) {
  std::string out;
  for (const Enum value : values) out += (out.empty() ? "" : ", ") + std::string(enum_name(value));
  return out;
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
    add(at + "base", std::string(enum_name(one.base)));
    // If a person decides, the group applies to the expense that the person enters. A file need not
    // state its source.
    const bool by_person = one.decider == contracts::Decider::person;
    if (!by_person || one.group != 0) {
      add(at + "group", std::to_string(one.group));
      if (by_person && out_.back().provenance == nullptr) out_.back().provenance = of_decider;
    }
    money(at + "limit", one.limit);
    if (!one.reports.empty()) add(at + "reports", names_text(one.reports));
    add(at + "covered", ranges_text(one.covered, "every item"));
    add(at + "not_covered", ranges_text(one.not_covered, "none"));
  }
  std::vector<ProductValue> take() { return std::move(out_); }

 private:
  const Product& product_;
  std::vector<ProductValue> out_;
};

}  // namespace

Result<Product> read_product_json(std::string_view text) {
  fhir::JsonNode node;
  TRY(fhir::StrictObject object, fhir::parse_strict(text, kProductBytesMax, node));
  Product out;
  TRY(read_frame(object, out));
  const unsigned digits = out.minor_digits;
  TRY(out.groups, read_list(object, "groups", read_group, digits));
  TRY(out.liabilities, read_list(object, "liabilities", read_liability, digits));
  TRY(out.excluded_diagnoses, read_list(object, "excluded_diagnoses", read_range));
  TRY(out.provenance, read_list(object, "provenance", read_provenance));
  TRY(object.finish());
  // This check comes first, because its errors refer to the file. check_field_limits() refers to
  // the canonical form.
  TRY(contracts::check_product(out));
  TRY(ledger::check_field_limits(out));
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
  out["total_limit"] = fhir::decimal_text(product.total_limit, digits, fhir::Zeros::kept);
  if (const auto& above = product.additions.person_above) {
    out["person_above"] = fhir::decimal_text(*above, digits, fhir::Zeros::kept);
  }
  const contracts::SettlementTerms& terms = product.settlement;
  if (terms.items_tolerance > 0) {
    out["items_tolerance"] = fhir::decimal_text(terms.items_tolerance, digits, fhir::Zeros::kept);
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
  out["excluded_diagnoses"] = ranges_json(product.excluded_diagnoses);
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
    values.add(at + "tiers", tiers_text(product, group));
  }
  for (const Liability& liability : product.liabilities) values.liability(liability);
  values.add("excluded_diagnoses", ranges_text(product.excluded_diagnoses, "none"));
  return values.take();
}

}  // namespace baolian::input
