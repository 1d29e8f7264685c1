#include "risk/bill_sentences.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/decimal.h"
#include "risk/charges.h"
#include "risk/resident.h"

namespace baolian::risk {
namespace {

std::string units_in_words(std::uint64_t millionths) {
  return decimal_text(millionths, 6, Zeros::trimmed);
}

struct BillWording {
  const Rule& rule;
  const Finding& finding;
  const contracts::ClaimPayload& bill;
  std::uint8_t minor_digits = 2;
  bool is_zh = false;

  std::string money(std::uint64_t minor) const { return decimal_text(minor, minor_digits); }

  std::string days(std::uint64_t count) const {
    if (is_zh) return std::to_string(count) + " 天";
    return std::to_string(count) + (count == 1 ? " day" : " days");
  }

  /// The first three different words.
  std::string listed(const std::vector<std::string>& words) const {
    std::string out;
    std::size_t count = 0;
    for (auto at = words.begin(); at != words.end(); ++at) {
      if (std::find(words.begin(), at, *at) != at) continue;
      if (++count > 3) return out + (is_zh ? "等" : " and others");
      if (count > 1) out += is_zh ? "、" : ", ";
      out += *at;
    }
    return out.empty() ? "…" : out;
  }

  /// With the colon after them.
  std::string items() const {
    std::vector<std::string> words;
    for (const std::uint16_t place : finding.items) {
      if (place >= bill.items.size()) continue;
      const contracts::Item& item = bill.items[place];
      words.push_back(item.name.empty() ? item.code : item.name);
      if (finding.kind == Kind::name) {
        words.back() += is_zh ? "（" + item.code + "）" : " (" + item.code + ")";
      }
    }
    return listed(words) + (is_zh ? "：" : ": ");
  }

  std::string diagnoses() const {
    std::vector<std::string> words;
    for (const std::uint16_t place : finding.diagnoses) {
      if (place < bill.diagnoses.size()) words.push_back(bill.diagnoses[place].code);
    }
    return listed(words);
  }

  std::string excess() const {
    return is_zh ? "收费 " + money(finding.charged) + "，多收 " + money(finding.in_doubt) + "。"
                 : money(finding.in_doubt) + " of " + money(finding.charged) + " is too much.";
  }

  std::string doubt() const {
    return is_zh ? "疑点金额 " + money(finding.in_doubt) + "。"
                 : money(finding.in_doubt) + " is in doubt.";
  }

  std::string quantity() const {
    const std::string count = units_in_words(finding.count);
    const std::string units = count + (count == "1" ? " unit" : " units");
    const std::string most = units_in_words(finding.allowed);
    if (rule.per == Per::day) {
      return is_zh ? "单日数量 " + count + "，超过上限 " + most + "。"
                   : units + " on one day, but the limit is " + most + ". ";
    }
    if (rule.per == Per::stay) {
      return is_zh ? "数量 " + count + "，超过上限 " + most + "。"
                   : units + ", but the limit is " + most + ". ";
    }
    const std::string stay = days(days_of_stay(bill));
    if (rule.most_millionths == kMillion) {
      return is_zh ? "数量 " + count + "，但住院仅 " + stay + "。"
                   : units + ", but the stay had " + stay + ". ";
    }
    return is_zh ? "数量 " + count + "，住院 " + stay + "的上限为 " + most + "。"
                 : units + ", but the limit for " + stay + " is " + most + ". ";
  }

  std::string person() const {
    const Resident patient = resident_of(bill);
    std::string who = is_zh ? "患者" : "the patient";
    if (rule.sex && patient.sex != rule.sex && patient.sex == Sex::male) {
      who = is_zh ? "患者性别（男）" : "a male patient";
    } else if (rule.sex && patient.sex != rule.sex && patient.sex == Sex::female) {
      who = is_zh ? "患者性别（女）" : "a female patient";
    } else if (patient.age && (rule.age_from || rule.age_to)) {
      const std::string age = std::to_string(*patient.age);
      who = is_zh ? "患者年龄（" + age + " 周岁）" : "a patient aged " + age;
    }
    return is_zh ? "诊断 " + diagnoses() + " 与" + who + "不符。"
                 : "The diagnosis " + diagnoses() + " does not fit " + who + ".";
  }

  std::string overlap() const {
    const std::string common = days(finding.count);
    if (is_zh) {
      return (rule.same_hospital ? "与同一医院的另一次住院重叠 " : "与其他医院的一次住院重叠 ") +
             common + "。";
    }
    return "The stay has " + common + " in common with " +
           (rule.same_hospital ? "another stay at the same hospital."
                               : "a stay at another hospital.");
  }

  std::string sentence() const {
    const std::string count = std::to_string(finding.count);
    const std::string found_days = days(finding.count);
    switch (finding.kind) {
      case Kind::quantity:
        return items() + quantity() + excess();
      case Kind::price:
        return items() + (is_zh ? "单价高于目录价格。" : "charged above the listed price. ") +
               excess();
      case Kind::together:
        return items() +
               (is_zh ? "有 " + found_days + "与不得同时收费的项目同日收费。"
                      : "charged on " + found_days + " together with an item that excludes it. ") +
               doubt();
      case Kind::needs:
        return items() + (is_zh ? "账单中没有相应的诊断。" : "the bill has no diagnosis for it. ") +
               doubt();
      case Kind::name:
        return items() + (is_zh ? "该名称在目录中对应其他编码。"
                                : "the list has this name under another code.");
      case Kind::person:
        return person();
      case Kind::quiet_days:
        return is_zh ? "住院期间有 " + found_days + "没有检查、治疗或用药费用。"
                     : "On " + found_days + " no examination, treatment or drug was charged.";
      case Kind::readmission:
        return is_zh ? "与另一次住院间隔 " + found_days + "，主要诊断（" + diagnoses() +
                           "）属同一类目。"
                     : "This stay and another one for the same disease (" + diagnoses() + ") are " +
                           found_days + " apart.";
      case Kind::overlap:
        return overlap();
      case Kind::policies:
        return is_zh ? "入院前 " + days(rule.days) + "内投保 " + count + " 份保单。"
                     : count + (finding.count == 1 ? " policy was" : " policies were") +
                           " enrolled within " + days(rule.days) + " before the admission.";
      default:
        return is_zh ? "该账单被随机抽中复核。" : "The bill was chosen at random for a review.";
    }
  }
};

}  // namespace

std::string bill_sentence(const Rules& rules, const Finding& finding,
                          const contracts::ClaimPayload& bill, contracts::Language language) {
  const Rule none;
  const Rule* const found = rules.find(finding.rule);
  const Rule& rule = found == nullptr ? none : *found;
  const bool is_zh = language == contracts::Language::zh;
  std::string out = BillWording{rule, finding, bill, rules.minor_digits, is_zh}.sentence();
  if (!rule.because) return out;
  if (!is_zh) return out + ' ' + rule.because->en;
  out += rule.because->zh;
  return out.ends_with("。") ? out : out + "。";
}

}  // namespace baolian::risk
