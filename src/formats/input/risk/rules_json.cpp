#include "formats/input/risk/rules_json.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "contracts/adjudication/comparable_code.h"
#include "contracts/claims/payload.h"
#include "core/normalized_text.h"
#include "formats/fhir/strict_object.h"
#include "formats/input/json_parts.h"
#include "formats/input/risk/rules_file.h"

namespace baolian::input {
namespace {

using fhir::StrictObject;

constexpr std::size_t kRiskRulesMax = 1'000;
constexpr std::size_t kRuleWordsBytesMax = 512;
constexpr std::uint32_t kRuleDaysMax = 366;
constexpr std::uint32_t kRuleCountMax = 1'000'000;
constexpr std::uint32_t kRuleMinutesMax = 24 * 60;
constexpr std::uint32_t kRuleAgeMax = 150;
constexpr std::uint64_t kListedPriceMax = 100'000'000 * risk::kMillion;

Error rule_mistake(const StrictObject& object, std::string_view key, const std::string& what) {
  return fail(Errc::bad_argument, object.place(key) + ' ' + what);
}

Result<std::uint32_t> read_rule_number(StrictObject& object, std::string_view key,
                                       std::uint32_t min, std::uint32_t max) {
  const auto value = object.whole(key, max);
  if (value && *value >= min) return static_cast<std::uint32_t>(*value);
  if (!object.has(key)) return value.error();
  return rule_mistake(object, key, fmt::format("must be a whole number of {} to {}", min, max));
}

Result<std::string> read_rule_text(StrictObject& object, std::string_view key, std::size_t max) {
  TRY(std::string out, object.code(key));
  if (!normalized(out).empty() && out.size() <= max) return out;
  return rule_mistake(object, key, fmt::format("must be a text of 1 to {} bytes", max));
}

Result<contracts::BothLanguages> read_rule_words(StrictObject& object, std::string_view key) {
  TRY(StrictObject words, object.object(key));
  contracts::BothLanguages out;
  TRY(out.zh, read_rule_text(words, "zh", kRuleWordsBytesMax));
  TRY(out.en, read_rule_text(words, "en", kRuleWordsBytesMax));
  TRY(words.finish());
  return out;
}

/// `source` is a note for those who read the file.
Result<void> finish_with_source(StrictObject& object) {
  if (object.has("source")) TRY(object.text("source"));
  return object.finish();
}

Result<contracts::CodeRange> read_rule_range(StrictObject& object) {
  TRY(read_rule_text(object, "first", contracts::kIdentifierBytesMax));
  TRY(read_rule_text(object, "last", contracts::kIdentifierBytesMax));
  TRY(const contracts::CodeRange range, read_range(object));
  return contracts::CodeRange{normalized(range.system),
                              contracts::comparable_codes(range.first).front(),
                              contracts::comparable_codes(range.last).front()};
}

Result<std::vector<contracts::CodeRange>> read_rule_diagnoses(StrictObject& object) {
  TRY(auto out, read_list(object, "diagnoses", read_rule_range));
  if (out.empty()) return rule_mistake(object, "diagnoses", "must have at least one range");
  return out;
}

Result<risk::ItemSet> read_item_set(StrictObject& object, std::string_view key) {
  TRY(std::vector<StrictObject> list, object.objects(key));
  risk::ItemSet out;
  for (StrictObject& one : list) {
    if (const bool is_name = one.has("name"); is_name || one.has("not_name")) {
      TRY(const std::string name,
          read_rule_text(one, is_name ? "name" : "not_name", contracts::kNameBytesMax));
      (is_name ? out.names : out.not_names).push_back(normalized(name));
      TRY(one.finish());
    } else {
      TRY(out.ranges.emplace_back(), read_rule_range(one));
    }
  }
  if (out.ranges.empty() && out.names.empty() && key != "ignored") {
    return rule_mistake(object, key, "must have at least one range or name");
  }
  for (const std::string& name : out.names) {
    for (const std::string& removed : out.not_names) {
      if (!name.contains(removed)) continue;
      return rule_mistake(
          object, key,
          fmt::format(
              "has not_name '{}', which removes every item with the name '{}'; change one of them",
              removed, name));
    }
  }
  return out;
}

Result<std::uint32_t> read_rule_time(StrictObject& object, std::string_view key) {
  TRY(const std::string text, object.text(key));
  for (std::uint32_t minute = 0; minute <= kRuleMinutesMax; ++minute) {
    if (text == fmt::format("{:02}:{:02}", minute / 60, minute % 60))
      return minute % kRuleMinutesMax;
  }
  return rule_mistake(object, key, "must be a time of day, such as \"06:00\"");
}

Result<risk::PriceList> read_price_list(std::string_view text, std::uint8_t minor_digits) {
  fhir::JsonNode tree;
  TRY(StrictObject object, fhir::parse_strict(text, kRuleFileBytesMax, tree));
  TRY(const std::string kind, object.text("kind"));
  if (kind != "prices") return rule_mistake(object, "kind", "must be \"prices\"");
  TRY(read_rule_words(object, "name"));
  TRY(std::vector<StrictObject> entries, object.objects("entries"));
  if (entries.empty()) return rule_mistake(object, "entries", "must have at least one entry");
  risk::PriceList out;
  for (StrictObject& one : entries) {
    TRY(const std::string code, read_rule_text(one, "code", contracts::kIdentifierBytesMax));
    TRY(const std::string name, read_rule_text(one, "name", contracts::kNameBytesMax));
    risk::PriceList::Entry entry{.name = normalized(name)};
    if (one.has("price")) {
      // The price of one tablet can have more digits than the currency.
      TRY(std::uint64_t price, one.amount("price", fhir::kRatioDigits));
      if (price > kListedPriceMax) return rule_mistake(one, "price", "is above 100000000");
      for (unsigned i = 0; i < minor_digits; ++i) price *= 10;
      entry.price_millionths = price;
    }
    TRY(one.finish());
    out.names.insert(entry.name);
    if (!out.entries.emplace(normalized(code), std::move(entry)).second) {
      return rule_mistake(one, "code", "is that of an earlier entry; keep one of them");
    }
  }
  TRY(finish_with_source(object));
  return out;
}

/// Reads each list once, however many rules name it.
struct RuleListReader {
  const RuleListSource& source;
  std::uint8_t minor_digits = 2;
  std::map<std::string, std::shared_ptr<const risk::PriceList>> known{};

  Result<std::shared_ptr<const risk::PriceList>> named_by(StrictObject& rule) {
    TRY(const std::string name, read_rule_text(rule, "list", 200));
    if (const auto found = known.find(name); found != known.end()) return found->second;
    if (name.find_first_of("/\\:") != std::string::npos || name.starts_with('.') ||
        !name.ends_with(".json") || same_normalized(name, kRulesFileName)) {
      return rule_mistake(rule, "list",
                          "must name a file beside the rules, such as \"prices.json\"");
    }
    if (known.size() == kRuleListsMax) {
      return rule_mistake(rule, "list",
                          fmt::format("is more than the {} lists allowed", kRuleListsMax));
    }
    TRY(const std::string text, fhir::with_place(rule.place("list"), source(name)));
    TRY(risk::PriceList list, fhir::with_place(name, read_price_list(text, minor_digits)));
    return known[name] = std::make_shared<const risk::PriceList>(std::move(list));
  }
};

Result<void> read_price_rule(StrictObject& object, RuleListReader& lists, risk::Rule& out) {
  TRY(out.list, lists.named_by(object));
  const auto has_price = [](const auto& one) { return one.second.price_millionths.has_value(); };
  if (std::ranges::none_of(out.list->entries, has_price)) {
    return rule_mistake(object, "list", "names a list without prices");
  }
  if (!object.has("tolerance")) return ok();
  TRY(out.tolerance_millionths, object.ratio("tolerance"));
  if (out.tolerance_millionths <= risk::kMillion) return ok();
  return rule_mistake(object, "tolerance", "must be at most \"1\"; write 5 % as \"0.05\"");
}

Result<void> read_person_rule(StrictObject& object, risk::Rule& out) {
  TRY(out.diagnoses, read_rule_diagnoses(object));
  if (object.has("sex")) {
    TRY(out.sex, object.choice<risk::Sex>("sex"));
  }
  if (object.has("age_from")) {
    TRY(out.age_from, read_rule_number(object, "age_from", 0, kRuleAgeMax));
  }
  if (object.has("age_to")) {
    TRY(out.age_to, read_rule_number(object, "age_to", out.age_from.value_or(0), kRuleAgeMax));
  }
  if (out.sex || out.age_from || out.age_to) return ok();
  return rule_mistake(object, "sex", "is missing; the rule needs sex, age_from or age_to");
}

/// The kinds that need only the bill.
Result<void> read_bill_rule(StrictObject& object, RuleListReader& lists, risk::Rule& out) {
  using risk::Kind;
  if (out.kind == Kind::price) return read_price_rule(object, lists, out);
  if (out.kind == Kind::person) return read_person_rule(object, out);
  if (out.kind == Kind::name) {
    TRY(out.list, lists.named_by(object));
    return ok();
  }
  TRY(out.items, read_item_set(object, out.kind == Kind::quiet_days ? "ignored" : "items"));
  if (out.kind == Kind::quantity) {
    TRY(out.per, object.choice<risk::Per>("per"));
    const auto most = object.amount("most", fhir::kRatioDigits);
    if (!most) return rule_mistake(object, "most", "must be a quantity as text, such as \"1.5\"");
    out.most_millionths = *most;
  } else if (out.kind == Kind::together) {
    TRY(out.with, read_item_set(object, "with"));
  } else if (out.kind == Kind::needs) {
    TRY(out.diagnoses, read_rule_diagnoses(object));
  } else {
    TRY(out.days, read_rule_number(object, "days", 1, kRuleDaysMax));
  }
  return ok();
}

/// The kinds that compare a stay with others, or with policies.
Result<void> read_stay_rule(StrictObject& object, risk::Rule& out) {
  if (out.kind == risk::Kind::overlap) {
    constexpr std::uint32_t kTaggedDaysMax = 64;
    TRY(out.days, read_rule_number(object, "days", 1, kTaggedDaysMax));
    if (!object.has("where")) return ok();
    TRY(const std::string where, object.text("where"));
    out.same_hospital = where == "same_hospital";
    if (out.same_hospital || where == "other_hospital") return ok();
    return rule_mistake(object, "where", "must be one of: other_hospital, same_hospital");
  }
  TRY(out.days, read_rule_number(object, "days", 0, kRuleDaysMax));
  if (out.kind == risk::Kind::policies) {
    TRY(out.count, read_rule_number(object, "count", 1, kRuleCountMax));
    return ok();
  }
  TRY(out.same_hospital, object.flag("same_hospital"));
  if (object.has("not_diagnoses")) {
    TRY(out.diagnoses, read_list(object, "not_diagnoses", read_rule_range));
  }
  return ok();
}

Result<void> read_staff_rule(StrictObject& object, risk::Rule& out) {
  using risk::Kind;
  if (out.act != risk::Act::mark) {
    return rule_mistake(object, "act", "must be \"mark\": a rule on staff stops nothing");
  }
  if (out.kind == Kind::no_visit || out.kind == Kind::no_task) {
    // The node looks back 31 days, so a longer time for a task would never end.
    TRY(out.days,
        read_rule_number(object, "days", 0, out.kind == Kind::no_task ? 29 : kRuleDaysMax));
    if (out.kind == Kind::no_task) return ok();
    if (object.has("at_least")) {
      TRY(out.at_least, read_rule_number(object, "at_least", 1, kRuleCountMax));
    }
    if (object.has("of")) {
      TRY(out.of, object.choice<risk::Whose>("of"));
    }
    return ok();
  }
  TRY(out.most, read_rule_number(object, "most", 0, kRuleCountMax));
  TRY(out.minutes, read_rule_number(object, "minutes", 1, kRuleMinutesMax));
  if (out.kind == Kind::forms || (!object.has("from") && !object.has("to"))) return ok();
  TRY(const std::uint32_t from, read_rule_time(object, "from"));
  TRY(const std::uint32_t to, read_rule_time(object, "to"));
  if (from == to) return rule_mistake(object, "to", "equals from; for the whole day, remove both");
  out.hours = risk::Hours{from, to};
  return ok();
}

Result<risk::Kind> read_rule_kind(StrictObject& object) {
  TRY(const std::string name, object.text("kind"));
  const auto kind = enum_from_name<risk::Kind>(name);
  if (kind && *kind < risk::Kind::sample) return *kind;
  const auto names = enum_names(risk::Kind{});
  const auto* const end = names.data() + static_cast<std::size_t>(risk::Kind::sample);
  return rule_mistake(object, "kind",
                      fmt::format("must be one of: {}", fmt::join(names.data() + 1, end, ", ")));
}

Result<void> read_risk_rule(StrictObject& object, RuleListReader& lists, risk::Rule& out) {
  TRY(out.kind, read_rule_kind(object));
  TRY(out.act, object.choice<risk::Act>("act"));
  TRY(out.is_public, object.flag("public"));
  if (object.has("because")) {
    TRY(out.because, read_rule_words(object, "because"));
  }
  if (risk::needs_only_bill(out.kind)) {
    TRY(read_bill_rule(object, lists, out));
  } else {
    TRY(risk::is_on_staff(out.kind) ? read_staff_rule(object, out) : read_stay_rule(object, out));
  }
  return finish_with_source(object);
}

}  // namespace

Result<risk::Rules> read_rules_json(std::string_view text, const RuleListSource& source,
                                    std::uint8_t minor_digits) {
  fhir::JsonNode tree;
  TRY(StrictObject object, fhir::parse_strict(text, kRuleFileBytesMax, tree));
  risk::Rules out{.minor_digits = minor_digits};
  TRY(std::vector<StrictObject> rules, object.objects("rules"));
  if (rules.size() > kRiskRulesMax) {
    return rule_mistake(object, "rules", fmt::format("has more than {} rules", kRiskRulesMax));
  }
  TRY(out.name, read_rule_words(object, "name"));
  if (object.has("stop_from")) {
    TRY(out.stop_from, object.amount("stop_from", minor_digits));
  }
  if (object.has("sample")) {
    TRY(out.sample_millionths, object.ratio("sample"));
  }
  if (out.sample_millionths > risk::kMillion) {
    return rule_mistake(object, "sample", "must be at most \"1\"; write 2 % as \"0.02\"");
  }
  TRY(finish_with_source(object));
  RuleListReader lists{source, minor_digits};
  for (StrictObject& one : rules) {
    risk::Rule rule;
    TRY(rule.id, read_rule_text(one, "id", risk::kRuleIdBytesMax));
    if (out.find(rule.id) != nullptr || rule.id == risk::kSampleRule ||
        rule.id == risk::kEmergencyRule) {
      return rule_mistake(one, "id", fmt::format("'{}' is taken; choose another", rule.id));
    }
    if (const auto read = read_risk_rule(one, lists, rule); !read) {
      return fail(Errc::bad_argument, fmt::format("{} (rule '{}')", read.error().context, rule.id));
    }
    out.rules.push_back(std::move(rule));
  }
  return out;
}

}  // namespace baolian::input
