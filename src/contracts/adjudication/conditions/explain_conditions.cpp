#include "contracts/adjudication/conditions/explain_conditions.h"

#include <algorithm>
#include <ranges>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/rules.h"

namespace baolian::contracts {
namespace {

constexpr std::size_t kItemsNamed = 3;

struct FactWords {
  Words name;
  Words if_zero;  ///< no, or none
  Words otherwise;
};

/// In the order of BillFact.
constexpr auto kFactWords = std::to_array<FactWords>({
    {{"是否经基本医保结算", "whether basic insurance made a settlement"},
     {"本次就医未经基本医保结算", "basic insurance did not settle the bill"},
     {"本次就医已经基本医保结算", "basic insurance settled the bill"}},
    {{"基本医保统筹基金是否支付", "whether the pool of basic insurance paid"},
     {"基本医保统筹基金未支付", "the pool of basic insurance paid nothing"},
     {"基本医保统筹基金已支付", "the pool of basic insurance paid a part"}},
    {{"医院等级", "the hospital's grade"},
     {"就诊医院未定级", "the hospital has no grade"},
     {"就诊医院为 {} 级医院", "the hospital is of grade {}"}},
    {{"是否异地就医", "whether the treatment was out of town"},
     {"本次为本地就医", "the treatment was local"},
     {"本次为异地就医", "the treatment was out of town"}},
    {{"是否已办理转诊或备案", "whether there was a referral"},
     {"未办理转诊或备案", "there was no referral"},
     {"已办理转诊或备案", "there was a referral"}},
    {{"是否急诊", "whether it was an emergency"},
     {"本次不属于急诊", "it was no emergency"},
     {"本次属于急诊", "it was an emergency"}},
    {{"参保类别", "the class"}, {}, {"参保类别为“{}”", "your class is \"{}\""}},
});

/// In the order of SublimitPeriod.
constexpr auto kPeriodWords = std::to_array<Words>({{"每次", "for each bill"},
                                                    {"每日", "for each day"},
                                                    {"每月", "in a calendar month"},
                                                    {"每个保单年度", "in a policy year"},
                                                    {"每床日", "for each day in hospital"}});

std::string words_in(Language language, const Words& words) {
  return std::string(language == Language::zh ? words.zh : words.en);
}

std::string joined_by(const std::vector<std::string>& texts, const std::string& between) {
  return texts | std::views::join_with(between) | std::ranges::to<std::string>();
}

std::string fact_clause(const Product& product, const FactValue& one, Language language) {
  const FactWords& words = kFactWords[std::to_underlying(one.fact) - 1U];
  std::string value = value_text(one);
  if (one.fact == BillFact::premium_class) {
    for (const ProductClass& of : product.classes()) {
      if (of.id == one.value) value = words_in(language, {of.name.zh, of.name.en});
    }
  } else if (one.value == 0) {
    return words_in(language, words.if_zero);
  }
  return filled(words_in(language, words.otherwise), {value});
}

std::string limited_items_text(const Sublimit& sublimit, const ClaimPayload& bill,
                               Language language) {
  Product probe;
  probe.sublimits = {sublimit};
  probe = probe.with_comparable_codes(kEngineVersionMax);
  std::vector<std::string> names;
  for (const BillItem& one :
       assemble({probe, {}, {}, bill, {}, {}, nullptr, {}, kEngineVersionMax}).items) {
    const std::string& name = one.item->name.empty() ? one.item->code : one.item->name;
    if (!has_code_in(probe.sublimits.front().items, one.codes) ||
        std::ranges::contains(names, name))
      continue;
    if (names.size() == kItemsNamed) {
      names.emplace_back("…");
      break;
    }
    names.push_back(name);
  }
  if (names.empty()) return words_in(language, {"约定项目", "certain items"});
  return joined_by(names, words_in(language, {"、", ", "}));
}

std::string measure_text(const Product& product, const Sublimit& one, const ClaimPayload& bill,
                         Language language) {
  const bool zh = language == Language::zh;
  const std::string per = words_in(language, kPeriodWords[std::to_underlying(one.per) - 1U]);
  if (one.measure == SublimitMeasure::bills) {
    const std::string most = std::to_string(one.most);
    if (zh) return filled("{}最多赔付 {} 次", {per, most});
    return filled("at most {} paid {}", {most + (one.most == 1 ? " bill is" : " bills are"), per});
  }
  const std::string most = money_text(product, one.most, language);
  if (one.measure == SublimitMeasure::payout) {
    return zh ? filled("{}最多赔付 {}", {per, most}) : filled("at most {} is paid {}", {most, per});
  }
  const std::string of = one.items.empty() ? words_in(language, {"费用", "the expenses"})
                                           : limited_items_text(one, bill, language);
  return zh ? filled("{}{}最多计入 {}", {of, per, most})
            : filled("of {}, at most {} counts {}", {of, most, per});
}

}  // namespace

std::string fact_name(std::uint32_t fact, Language language) {
  if (fact == 0 || fact > kFactWords.size()) return "-";
  return words_in(language, kFactWords[fact - 1].name);
}

std::string facts_text(const Product& product, const Condition& when, const FactValues& facts,
                       Language language) {
  const bool fails = truth_of(when, facts) == Truth::fails;
  std::vector<std::string> out;
  for (const FactValue& one : facts) {
    if (std::ranges::contains(when, one.fact, &FactValue::fact) &&
        std::ranges::contains(when, one) != fails) {
      out.push_back(fact_clause(product, one, language));
    }
  }
  return joined_by(out, words_in(language, {"，且", " and "}));
}

std::string sublimit_text(const Product& product, const Sublimit& sublimit,
                          const ClaimPayload& bill, const FactValues& facts, Language language) {
  std::string out = measure_text(product, sublimit, bill, language);
  if (!sublimit.when.empty()) {
    out = filled(words_in(language, {"因{}，{}", "because {}, {}"}),
                 {facts_text(product, sublimit.when, facts, language), out});
  }
  if (sublimit.liabilities.size() == product.liabilities.size()) return out;
  std::vector<std::string> names;
  for (const Liability& one : product.liabilities) {
    if (sublimit.limits(one.id)) names.push_back(words_in(language, {one.name.zh, one.name.en}));
  }
  const Words form = names.size() > 1 ? Words{"责任“{}”合计：{}", "{} together: {}"}
                                      : Words{"责任“{}”：{}", "{}: {}"};
  return filled(words_in(language, form),
                {joined_by(names, words_in(language, {"”“", " and "})), out});
}

}  // namespace baolian::contracts
