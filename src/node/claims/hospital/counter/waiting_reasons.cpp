#include "node/claims/hospital/counter/waiting_reasons.h"

#include <algorithm>
#include <set>

#include "contracts/adjudication/conditions/explain_conditions.h"
#include "contracts/adjudication/explain_words.h"
#include "contracts/calendar.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

using contracts::ReasonCode;

struct WaitingWords {
  ReasonCode code;
  contracts::Words words;
};

/// A code without an entry is not told. The sentences of letters do not fit: they address the
/// person and name items.
constexpr auto kWaitingWords = std::to_array<WaitingWords>({
    {ReasonCode::invoice_without_total, {"票据没有合计金额", "an invoice has no total"}},
    {ReasonCode::payment_parts_mismatch,
     {"票据的支付构成与合计金额不符", "the payments on an invoice do not give its total"}},
    {ReasonCode::items_total_mismatch,
     {"费用明细之和与票据合计金额不符", "the items of an invoice do not give its total"}},
    {ReasonCode::item_without_amount, {"有费用明细没有金额", "an item has no amount"}},
    {ReasonCode::class_unknown, {"有费用明细未注明甲、乙、丙类", "an item has no catalogue class"}},
    {ReasonCode::payment_split_missing,
     {"票据未注明基本医保支付金额", "an invoice does not say what basic insurance paid"}},
    {ReasonCode::asked_by_person,
     {"理赔人员要求补充材料，详见给患者的信", "an adjuster asks for a paper; the letter names it"}},
    {ReasonCode::report_differs,
     {"送达的账单与上报内容不一致（{}），请更正后重新发送",
      "the bill differs from its report ({}); send a corrected bill"}},
    {ReasonCode::diagnosis_ambiguous,
     {"诊断编码对应多个可能的编码", "a diagnosis code can mean several codes"}},
    {ReasonCode::diagnosis_excluded, {"诊断可能属于除外责任", "a diagnosis may be excluded"}},
    {ReasonCode::diagnosis_unmapped,
     {"诊断编码没有对照编码", "a diagnosis code has no counterpart in the code map"}},
    {ReasonCode::liability_by_person,
     {"涉及须由人工核定的保险责任", "a coverage may apply that needs manual review"}},
    {ReasonCode::supplement_unusable, {"补充材料与账单不符", "a supplement does not fit the bill"}},
    {ReasonCode::amount_too_large,
     {"金额超出程序可计算的范围", "an amount is beyond what the program computes"}},
    {ReasonCode::supplement_to_read, {"补充材料须由人工阅读", "a person reads a paper"}},
    {ReasonCode::stay_before_enrolment,
     {"就诊开始时患者尚未投保", "the stay began before the person was enrolled"}},
    {ReasonCode::payout_large, {"赔付金额较大", "the payout is large"}},
    {ReasonCode::corrected_too_late,
     {"账单在理赔决定作出后更正", "the bill was corrected after a decision"}},
    {ReasonCode::return_unclear,
     {"退费项目无法与收费项目对应", "a returned item does not match the charges of its invoice"}},
    {ReasonCode::invoice_doubled,
     {"另一家机构上报了同一张票据", "another institution reported the same invoice"}},
    {ReasonCode::kind_by_person,
     {"该产品对此类费用由人工审核", "under this product a person decides on this kind of bill"}},
    {ReasonCode::settlement_unconfirmed,
     {"医保部门未确认本次医保结算", "no bureau has confirmed the public settlement"}},
    {ReasonCode::ruling_outdated,
     {"更正涉及已由人工核定的内容", "the correction changes what an adjuster decided on"}},
    {ReasonCode::review_continues, {"患者申请的复核仍在进行", "the person's review goes on"}},
    {ReasonCode::history_unknown,
     {"赔付比例取决于是否属于既往症，账单上报后由医保部门核实",
      "the ratio depends on earlier treatments; a bureau is asked once the bill is reported"}},
    {ReasonCode::reporter_not_listed,
     {"本机构不在该产品的指定机构名单内", "this institution is not in the product's list"}},
    {ReasonCode::prescriber_not_listed,
     {"开方机构不在该产品的指定机构名单内", "the prescriber is not in the product's list"}},
    {ReasonCode::item_not_listed,
     {"有药品或项目不在该产品的目录内", "an item is not in the product's list"}},
    {ReasonCode::fact_unknown,
     {"赔付取决于{}，账单未载明，由理赔员核定；也可更正账单予以注明",
      "the payout depends on {}; an adjuster decides, unless a corrected bill states it"}},
});

const contracts::Words* waiting_words(ReasonCode code) {
  const auto found = std::ranges::find(kWaitingWords, code, &WaitingWords::code);
  return found == kWaitingWords.end() ? nullptr : &found->words;
}

std::string detail_name(const contracts::DecisionReason& reason, contracts::Language language) {
  const std::uint32_t detail = reason.detail;
  if (reason.code == ReasonCode::fact_unknown) return contracts::fact_name(detail, language);
  constexpr auto kNames = enum_names(contracts::ReportDifference{});
  return detail < kNames.size() ? std::string(kNames[detail]) : std::to_string(detail);
}

}  // namespace

std::vector<contracts::DecisionReason> reasons_for_hospital(
    const std::vector<contracts::DecisionReason>& reasons) {
  std::set<contracts::DecisionReason> out;
  for (const contracts::DecisionReason& one : reasons) {
    if (waiting_words(one.code) == nullptr || out.size() == ReasonsAnswer::kReasonsMax) continue;
    const bool has_detail =
        one.code == ReasonCode::report_differs || one.code == ReasonCode::fact_unknown;
    out.insert({one.code, has_detail ? one.detail : 0});
  }
  return {out.begin(), out.end()};
}

std::optional<CounterText> waiting_text(const std::vector<contracts::DecisionReason>& reasons) {
  CounterText out;
  for (const contracts::DecisionReason& one : reasons_for_hospital(reasons)) {
    const contracts::Words& words = *waiting_words(one.code);
    out.zh += (out.zh.empty() ? "" : "；") +
              contracts::filled(words.zh, {detail_name(one, contracts::Language::zh)});
    out.en += (out.en.empty() ? "" : "; ") +
              contracts::filled(words.en, {detail_name(one, contracts::Language::en)});
  }
  return out.en.empty() ? std::nullopt : std::optional(out);
}

std::optional<CounterText> outside_cover_text(std::uint32_t from, std::uint32_t to,
                                              std::uint32_t admitted, std::uint32_t discharged) {
  if (admitted < from) {
    const std::string day = contracts::civil_date_text(from);
    return CounterText{"该保单自 " + day + " 起生效，晚于入院日",
                       "this policy begins on " + day + ", after the admission"};
  }
  if (discharged <= to) return std::nullopt;
  const std::string day = contracts::civil_date_text(to);
  return CounterText{"该保单保障至 " + day + "，早于出院日",
                     "this policy ends on " + day + ", before the discharge"};
}

Result<ReasonsAnswer> answer_reasons(const Services& services, const InstitutionId& hospital,
                                     const ReasonsQuestion& question) {
  using contracts::ClaimPhase;
  const auto claim = contracts::find_claim(services.state(), question.claim);
  if (!claim || claim->insurer() != services.self || claim->reporter != hospital ||
      (claim->phase != ClaimPhase::waiting_paper && claim->phase != ClaimPhase::in_review)) {
    return fail(Errc::not_found, "no such claim of this hospital waits here");
  }
  TRY(const std::vector<PostedDecision> posted, decisions_of(services.chain, question.claim));
  if (posted.empty() || posted.back().content.outcome == contracts::Outcome::payable ||
      posted.back().content.payload_version != claim->payload.version) {
    return ReasonsAnswer{};
  }
  TRY(const KeptDecision kept, services.openings.find(posted.back().content.decision));
  TRY(const auto decision, decode<contracts::Decision>(kept.file.decision));
  return ReasonsAnswer{{}, reasons_for_hospital(decision.reasons)};
}

}  // namespace baolian::node
