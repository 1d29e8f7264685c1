// The reasons of a final decision, as in src/contracts/adjudication/explain_reasons.cpp. A unit test compares them.
import type { Texts } from './verifier.mjs';

export const REASONS: [code: number, name: string, zh: string, en: string][] = [
  [1, 'invoice_without_total', '票据 … 没有合计金额，没有计入赔付', 'invoice … has no total and was not counted'],
  [
    2,
    'payment_parts_mismatch',
    '票据 … 的统筹、大病、救助、账户、现金等支付构成与合计金额不符',
    'the payments stated on invoice … do not give its total',
  ],
  [
    3,
    'items_total_mismatch',
    '票据 … 的费用明细之和与合计金额不符，缺少的明细没有计入赔付',
    'the items of invoice … do not give its total; the missing ones were not counted',
  ],
  [4, 'item_without_amount', '费用明细“…”没有金额，没有计入赔付', 'the item … has no amount and was not counted'],
  [
    5,
    'class_unknown',
    '费用明细“…”未注明甲、乙、丙类，没有计入赔付',
    'it is not stated of which catalogue class … is, so it was not counted',
  ],
  [
    6,
    'payment_split_missing',
    '票据 … 未注明基本医保支付了多少，按票据合计金额审核',
    'invoice … does not say what basic insurance paid; its total was looked at',
  ],
  [7, 'asked_by_person', '工作人员需要您补充材料，见下面的说明', "a member of the insurer's staff asks for a paper, see below"],
  [
    101,
    'diagnosis_ambiguous',
    '诊断编码 … 对应多个可能的编码，须由人工确认',
    'the diagnosis code … can mean several codes; a person decides which',
  ],
  [
    102,
    'diagnosis_excluded',
    '诊断编码 … 可能属于除外责任，须由人工判断',
    'the diagnosis code … may be excluded; a person decides',
  ],
  [
    103,
    'diagnosis_unmapped',
    '诊断编码 … 没有对照编码，无法与除外责任比较，须由人工判断',
    'the diagnosis code … has no counterpart to compare with what is excluded; a person decides',
  ],
  [
    104,
    'liability_by_person',
    '责任“…”由工作人员核定，本次没有按该责任赔付',
    '…: a person decides on it, and nothing is paid under it this time',
  ],
  [105, 'supplement_unusable', '第 … 份补充材料与账单对不上，没有采用', 'supplement … does not fit the bill and was not used'],
  [106, 'amount_too_large', '账单金额超出程序可计算的范围', 'an amount is beyond what the program computes'],
  [107, 'supplement_to_read', '第 … 份补充材料为纸质影像，须由人工阅读', 'supplement … is a paper that a person reads'],
  [
    108,
    'stay_before_enrolment',
    '住院开始时您尚未投保，须由人工审核',
    'the stay had begun when you were enrolled; a person decides',
  ],
  [109, 'payout_large', '赔付金额较大，须由两名工作人员审核', 'the payout is large, so two persons decide'],
  [110, 'policy_under_review', '本保单的理赔由人工审核', 'a person decides on every claim under this policy'],
  [111, 'corrected_too_late', '医院更正了账单，须由人工审核', 'the hospital has corrected the bill; a person decides'],
  [
    112,
    'return_unclear',
    '退费项目“…”无法与同一票据上的收费项目对应，须由人工核定',
    'the returned item … does not match the charges of its invoice; a person decides',
  ],
  [
    113,
    'invoice_doubled',
    '另一家机构也上报了同一张票据，且已有理赔决定，须由人工核对',
    'another institution reported the same invoice, and a claim on it is decided; a person compares them',
  ],
  [
    8,
    'report_differs',
    '医院送达的账单与其上报的内容不一致，请医院更正',
    'the bill differs from what the hospital reported; the hospital corrects it',
  ],
  [114, 'kind_by_person', '本产品对住院以外的费用由人工审核', 'a person decides on bills that are not for an inpatient stay'],
  [
    115,
    'settlement_unconfirmed',
    '医保部门未确认本次医保结算，须由人工审核',
    'the medical-insurance bureau has not confirmed what public funds paid; a person decides',
  ],
  [
    116,
    'prescription_filled',
    '该处方已有一次购药理赔，须由人工审核',
    'another sale has the same prescription; a person decides',
  ],
  [
    117,
    'ruling_outdated',
    '人工核定的依据已有变化，须重新人工审核',
    'the facts of an earlier ruling have changed; a person decides again',
  ],
  [
    118,
    'review_continues',
    '您申请的复核按更正后的账单继续进行',
    'the review that you requested goes on with the corrected bill',
  ],
  [
    119,
    'history_unknown',
    '本次诊断可能属于既往症，须由医保部门或工作人员确认投保前是否已就诊',
    'a diagnosis may be a pre-existing disease; the medical-insurance bureau or a person finds out whether it was treated before the cover began',
  ],
  [
    120,
    'reporter_not_listed',
    '就诊机构或药店不在责任“…”的指定名单内，须由人工审核',
    '…: the hospital or pharmacy is not on its list; a person decides',
  ],
  [
    121,
    'prescriber_not_listed',
    '开具处方的医院不在责任“…”的指定名单内，须由人工审核',
    '…: the hospital that prescribed is not on its list; a person decides',
  ],
  [
    122,
    'item_not_listed',
    '费用明细“…”不在本产品的指定目录内，须由人工审核',
    "the item … is not on the product's list; a person decides",
  ],
  [123, 'risk_flag', '本账单须由理赔员核对', 'an adjuster checks the bill'],
  [
    124,
    'fact_unknown',
    '赔付金额取决于…，但无法从账单确定，须由人工核实',
    'the payout depends on …, which the bill leaves open; a person finds it out',
  ],
  [
    207,
    'pre_existing',
    '经确认，您在连续参保开始前已因本产品约定的既往症就诊，本次费用按既往症比例赔付',
    "you were treated for one of the product's pre-existing diseases before your unbroken cover began, so the ratio for such diseases applies",
  ],
  [206, 'kind_not_covered', '本产品不保障此类就医或购药费用', 'this product does not cover this kind of bill'],
  [201, 'outside_cover', '就医日期全部或部分不在保障期间内', 'the dates lie wholly or partly outside of the cover'],
  [202, 'in_waiting_period', '就医日期全部或部分在等待期内', 'the dates lie wholly or partly in the waiting period'],
  [203, 'dates_reversed', '出院日期早于入院日期，请医院更正', 'the stay ends before it begins; the hospital corrects it'],
  [204, 'declined_by_person', '经工作人员审核决定不予赔付', "a member of the insurer's staff declined it"],
  [205, 'item_refused', '费用明细“…”经工作人员审核不予赔付', "a member of the insurer's staff decided that … is not paid"],
];

/** Evidence has the code of a reason, and the API has its name. */
export function reasonTexts(reason: number | string): Texts {
  const found = REASONS.find(([code, name]) => reason === code || reason === name);
  return { zh: found?.[2] ?? `${reason}`, en: found?.[3] ?? `${reason}` };
}
