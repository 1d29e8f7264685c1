/// The sentences for reasons, and the format of amounts.
#include <algorithm>
#include <array>

#include "contracts/adjudication/conditions/explain_conditions.h"
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/explain_words.h"
#include "core/decimal.h"

namespace baolian::contracts {
namespace {

/// What replaces `{}` in the sentence of a reason.
enum class Subject : std::uint8_t {
  nothing,
  invoice,
  item,
  diagnosis,
  liability,
  supplement,
  fact
};

struct ReasonWords {
  ReasonCode code;
  Subject subject;
  Words words;
  Words decided{};  ///< for a final decision; empty: same as `words`
};

constexpr auto kReasonWords = std::to_array<ReasonWords>({
    {ReasonCode::invoice_without_total,
     Subject::invoice,
     {"票据 {} 没有合计金额", "invoice {} has no total"},
     {"票据 {} 没有合计金额，没有计入赔付", "invoice {} has no total and was not counted"}},
    {ReasonCode::payment_parts_mismatch,
     Subject::invoice,
     {"票据 {} 的统筹、大病、救助、账户、现金等支付构成与合计金额不符",
      "the payments stated on invoice {} do not give its total"}},
    {ReasonCode::items_total_mismatch,
     Subject::invoice,
     {"票据 {} 的费用明细之和与合计金额不符，请提供完整、正确的明细",
      "the items of invoice {} do not give its total; bring the complete and correct list"},
     {"票据 {} 的费用明细之和与合计金额不符，缺少的明细没有计入赔付",
      "the items of invoice {} do not give its total; the missing ones were not counted"}},
    {ReasonCode::item_without_amount,
     Subject::item,
     {"费用明细“{}”没有金额", "the item {} has no amount"},
     {"费用明细“{}”没有金额，没有计入赔付", "the item {} has no amount and was not counted"}},
    {ReasonCode::class_unknown,
     Subject::item,
     {"费用明细“{}”未注明甲、乙、丙类", "it is not stated of which catalogue class {} is"},
     {"费用明细“{}”未注明甲、乙、丙类，没有计入赔付",
      "it is not stated of which catalogue class {} is, so it was not counted"}},
    {ReasonCode::payment_split_missing,
     Subject::invoice,
     {"票据 {} 未注明基本医保支付了多少（未支付也须注明为 0）",
      "invoice {} does not say what basic insurance paid; if that is nothing, it says 0"},
     {"票据 {} 未注明基本医保支付了多少，按票据合计金额审核",
      "invoice {} does not say what basic insurance paid; its total was looked at"}},
    {ReasonCode::asked_by_person,
     Subject::nothing,
     {"工作人员需要您补充材料，见下面的说明",
      "a member of the insurer's staff asks for a paper, see below"}},
    {ReasonCode::diagnosis_ambiguous,
     Subject::diagnosis,
     {"诊断编码 {} 对应多个可能的编码，须由人工确认",
      "the diagnosis code {} can mean several codes; a person decides which"}},
    {ReasonCode::diagnosis_excluded,
     Subject::diagnosis,
     {"诊断编码 {} 可能属于除外责任，须由人工判断",
      "the diagnosis code {} may be excluded; a person decides"}},
    {ReasonCode::diagnosis_unmapped,
     Subject::diagnosis,
     {"诊断编码 {} 没有对照编码，无法与除外责任比较，须由人工判断",
      "the diagnosis code {} has no counterpart to compare with what is excluded; a person "
      "decides"}},
    {ReasonCode::liability_by_person,
     Subject::liability,
     {"可能涉及责任“{}”，该责任由人工核定", "{} may apply, and a person decides on it"},
     {"责任“{}”由工作人员核定，本次没有按该责任赔付",
      "{}: a person decides on it, and nothing is paid under it this time"}},
    {ReasonCode::supplement_unusable,
     Subject::supplement,
     {"第 {} 份补充材料与账单对不上，须由人工查看",
      "supplement {} does not fit the bill; a person looks at it"},
     {"第 {} 份补充材料与账单对不上，没有采用",
      "supplement {} does not fit the bill and was not used"}},
    {ReasonCode::amount_too_large,
     Subject::nothing,
     {"账单金额超出程序可计算的范围", "an amount is beyond what the program computes"}},
    {ReasonCode::supplement_to_read,
     Subject::supplement,
     {"第 {} 份补充材料为纸质影像，须由人工阅读", "supplement {} is a paper that a person reads"}},
    {ReasonCode::stay_before_enrolment,
     Subject::nothing,
     {"住院开始时您尚未投保，须由人工审核",
      "the stay had begun when you were enrolled; a person decides"}},
    {ReasonCode::payout_large,
     Subject::nothing,
     {"赔付金额较大，须由两名工作人员审核", "the payout is large, so two persons decide"}},
    {ReasonCode::policy_under_review,
     Subject::nothing,
     {"本保单的理赔由人工审核", "a person decides on every claim under this policy"}},
    {ReasonCode::corrected_too_late,
     Subject::nothing,
     {"医院更正了账单，须由人工审核", "the hospital has corrected the bill; a person decides"}},
    {ReasonCode::return_unclear,
     Subject::item,
     {"退费项目“{}”无法与同一票据上的收费项目对应，须由人工核定",
      "the returned item {} does not match the charges of its invoice; a person decides"}},
    {ReasonCode::invoice_doubled,
     Subject::nothing,
     {"另一家机构也上报了同一张票据，且已有理赔决定，须由人工核对",
      "another institution reported the same invoice, and a claim on it is decided; a person "
      "compares them"}},
    {ReasonCode::report_differs,
     Subject::nothing,
     {"医院送达的账单与其上报的内容不一致，请医院更正",
      "the bill differs from what the hospital reported; the hospital corrects it"}},
    {ReasonCode::kind_by_person,
     Subject::nothing,
     {"本产品对住院以外的费用由人工审核",
      "a person decides on bills that are not for an inpatient stay"}},
    {ReasonCode::settlement_unconfirmed,
     Subject::nothing,
     {"医保部门未确认本次医保结算，须由人工审核",
      "the medical-insurance bureau has not confirmed what public funds paid; a person decides"}},
    {ReasonCode::prescription_filled,
     Subject::nothing,
     {"该处方已有一次购药理赔，须由人工审核",
      "another sale has the same prescription; a person decides"}},
    {ReasonCode::ruling_outdated,
     Subject::nothing,
     {"人工核定的依据已有变化，须重新人工审核",
      "the facts of an earlier ruling have changed; a person decides again"}},
    {ReasonCode::review_continues,
     Subject::nothing,
     {"您申请的复核按更正后的账单继续进行",
      "the review that you requested goes on with the corrected bill"}},
    {ReasonCode::history_unknown,
     Subject::nothing,
     {"本次诊断可能属于既往症，须由医保部门或工作人员确认投保前是否已就诊",
      "a diagnosis may be a pre-existing disease; the medical-insurance bureau or a person finds "
      "out whether it was treated before the cover began"}},
    {ReasonCode::reporter_not_listed,
     Subject::liability,
     {"就诊机构或药店不在责任“{}”的指定名单内，须由人工审核",
      "{}: the hospital or pharmacy is not on its list; a person decides"}},
    {ReasonCode::prescriber_not_listed,
     Subject::liability,
     {"开具处方的医院不在责任“{}”的指定名单内，须由人工审核",
      "{}: the hospital that prescribed is not on its list; a person decides"}},
    {ReasonCode::item_not_listed,
     Subject::item,
     {"费用明细“{}”不在本产品的指定目录内，须由人工审核",
      "the item {} is not on the product's list; a person decides"}},
    {ReasonCode::risk_flag,
     Subject::nothing,
     {"本账单须由理赔员核对", "an adjuster checks the bill"}},
    {ReasonCode::fact_unknown,
     Subject::fact,
     {"赔付金额取决于{}，但无法从账单确定，须由人工核实",
      "the payout depends on {}, which the bill leaves open; a person finds it out"}},
    {ReasonCode::pre_existing,
     Subject::nothing,
     {"经确认，您在连续参保开始前已因本产品约定的既往症就诊，本次费用按既往症比例赔付",
      "you were treated for one of the product's pre-existing diseases before your unbroken cover "
      "began, so the ratio for such diseases applies"}},
    {ReasonCode::kind_not_covered,
     Subject::nothing,
     {"本产品不保障此类就医或购药费用", "this product does not cover this kind of bill"}},
    {ReasonCode::outside_cover,
     Subject::nothing,
     {"就医日期全部或部分不在保障期间内", "the dates lie wholly or partly outside of the cover"}},
    {ReasonCode::in_waiting_period,
     Subject::nothing,
     {"就医日期全部或部分在等待期内", "the dates lie wholly or partly in the waiting period"}},
    {ReasonCode::dates_reversed,
     Subject::nothing,
     {"出院日期早于入院日期，请医院更正",
      "the stay ends before it begins; the hospital corrects it"}},
    {ReasonCode::declined_by_person,
     Subject::nothing,
     {"经工作人员审核决定不予赔付", "a member of the insurer's staff declined it"}},
    {ReasonCode::item_refused,
     Subject::item,
     {"费用明细“{}”经工作人员审核不予赔付",
      "a member of the insurer's staff decided that {} is not paid"}},
});

std::string subject_text(const Product& product, const ClaimPayload& payload,
                         const ReasonWords& words, std::uint32_t detail, Language language) {
  const bool zh = language == Language::zh;
  switch (words.subject) {
    case Subject::nothing:
      return "";
    case Subject::invoice:
      return detail < payload.invoices.size() ? payload.invoices[detail].number : "-";
    case Subject::item:
      if (detail >= payload.items.size()) return zh ? "补充的明细" : "a line that was added";
      return payload.items[detail].name.empty() ? payload.items[detail].code
                                                : payload.items[detail].name;
    case Subject::diagnosis:
      return detail < payload.diagnoses.size() ? payload.diagnoses[detail].code : "-";
    case Subject::liability:
      if (const Liability* found = product.find_liability(detail)) {
        return zh ? found->name.zh : found->name.en;
      }
      return "-";
    case Subject::supplement:
      return std::to_string(std::uint64_t{detail} + 1);
    case Subject::fact:
      return fact_name(detail, language);
  }
  return "-";
}

}  // namespace

std::string said_by_person(const Product& product, const ClaimPayload& payload,
                           const std::optional<Ruling>& ruling, Language language) {
  if (!ruling) return "";
  const bool is_chinese = language == Language::zh;
  std::string out = ruling->reason;
  for (const RefusedItem& refused : ruling->entries.refused_items) {
    const auto ends_with = [&](std::string_view mark) { return out.ends_with(mark); };
    if (!out.empty() &&
        std::ranges::none_of(std::array{".", "!", "?", "。", "！", "？"}, ends_with))
      out += is_chinese ? "。" : ".";
    if (!out.empty() && !is_chinese) out += ' ';
    out += filled(is_chinese ? "第 {} 项" : "Item {}", {std::to_string(refused.item + 1)});
    // The items of a supplement come after those of the bill.
    if (refused.item < payload.items.size()) {
      const Item& item = payload.items[refused.item];
      const std::string sum = item.amount ? money_text(product, *item.amount, language) : "-";
      out += filled(is_chinese ? "（{}，{}）" : " ({}, {})", {item.name, sum});
    }
    out += (is_chinese ? "：" : ": ") + refused.reason;
  }
  return out;
}

std::string money_text(const Product& product, std::uint64_t minor, Language language) {
  const bool yuan = language == Language::zh && product.currency == "CNY";
  return grouped_decimal_text(minor, product.minor_digits) + ' ' +
         (yuan ? std::string("元") : product.currency);
}

std::string outcome_text(Outcome outcome, Language language) {
  const bool zh = language == Language::zh;
  switch (outcome) {
    case Outcome::payable:
      return zh ? "审核完毕" : "decided";
    case Outcome::needs_paper:
      return zh ? "需要补充材料" : "papers are missing";
    case Outcome::needs_person:
      return zh ? "由人工审核" : "a person decides";
  }
  return "";
}

std::string reason_text(const Product& product, const ClaimPayload& payload,
                        const DecisionReason& reason, Language language, bool is_decided) {
  for (const ReasonWords& words : kReasonWords) {
    if (words.code != reason.code) continue;
    const Words& used = is_decided && !words.decided.zh.empty() ? words.decided : words.words;
    return filled(language == Language::zh ? used.zh : used.en,
                  {subject_text(product, payload, words, reason.detail, language)});
  }
  return std::string(enum_name(reason.code));
}

std::string reason_text(ReasonCode code, Language language) {
  for (const ReasonWords& words : kReasonWords) {
    if (words.code != code) continue;
    const Words& used = words.decided.zh.empty() ? words.words : words.decided;
    return filled(language == Language::zh ? used.zh : used.en, {"…"});
  }
  return std::string(enum_name(code));
}

std::string filled(std::string_view pattern, std::initializer_list<std::string> values) {
  std::string out;
  for (const std::string& value : values) {
    const std::size_t gap = pattern.find("{}");
    if (gap == std::string_view::npos) break;
    out += pattern.substr(0, gap);
    // Names come from a bill. Without line breaks they cannot imitate a line of the explanation.
    for (const char c : value) out += static_cast<unsigned char>(c) < 0x20 || c == 0x7F ? ' ' : c;
    pattern.remove_prefix(gap + 2);
    // Chinese has a space after a digit or a Latin letter, but not between two characters.
    const auto is_wide = [](char c) { return static_cast<unsigned char>(c) >= 0x80; };
    if (pattern.size() > 1 && pattern[0] == ' ' && is_wide(pattern[1]) && !out.empty() &&
        is_wide(out.back())) {
      pattern.remove_prefix(1);
    }
  }
  return out += pattern;
}

}  // namespace baolian::contracts
