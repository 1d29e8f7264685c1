import { defineWords } from '../../core';

export const correctionWords = defineWords({
  version: (n: number) => [`第 ${n} 版`, `Version ${n}`],
  billVersion: ['账单版本', 'Version of the bill'],
  whatChanged: ['医院更正了什么', 'What the hospital corrected'],
  showChanges: ['查看账单的更正（将记录调阅）', 'Show what was corrected (recorded)'],
  compareWith: ['对比版本', 'Compare with'],
  difference: ['差额', 'Difference'],
  diagnosis: ['诊断', 'Diagnosis'],
  payout: ['本公司赔付', 'Our payout'],
  payee: ['收款方', 'Payee'],
  differenceWith: ['差额结算对象', 'Difference is settled with'],
  hospital: ['医院，计入月度对账', 'the hospital, by the monthly account'],
  person: ['被保险人，银行转账', 'the person, by bank'],
  kept: ['本案多付金额', 'Overpaid on this claim'],
  change: ['较上次核定增减', 'Change from the last decision'],
  granted: ['应赔金额', 'Approved'],
  paid: ['实付金额', 'Paid'],
  setOff: ['抵扣此前多付款', 'Set off against an overpayment'],
  setOffElsewhere: ['与本年度其他账单合并计算后无需退回', 'Not owed because of other bills'],
  overpaid: ['多付金额', 'Overpaid'],
  yearOverpaid: ['本保单年度多付合计', 'Overpaid in the policy year'],
  cause: ['重新核定原因', 'Decided again because'],
  signGrant: (granted: string, paid: string) => [
    `签字：应赔 ${granted}，累计实付 ${paid}`,
    `Sign: ${granted} approved, ${paid} paid in all`,
  ],
  overpaidAdvice: ['被保险人退回的款项到账后，请在此登记。', 'When money from the person has arrived, book it here.'],
  overpayments: ['多付款', 'Overpaid years'],
  overpaymentsNote: ['尚未收回的多付款。本次查看会留痕', 'What persons still owe. Your access is recorded'],
  noOverpayments: ['没有待处理的多付款。', 'No overpayment is open.'],
  claim: ['理赔', 'Claim'],
  reporter: ['医院', 'Hospital'],
  yearPolicies: ['合并计算的保单数', 'Policies that share this year'],
  recompute: ['重新核定本年度', 'Recompute the year'],
  paidOutside: ['线下已付、尚未登记的金额（没有填 0）', 'Paid outside and not booked (0 for nothing)'],
  collectedOutside: ['线下已收、尚未登记的金额（没有填 0）', 'Collected outside and not booked (0 for nothing)'],
  outsideCorrection: ['无需登记的原因（已原路退回或申报有误）', 'Why it needs no booking (undone, or stated wrongly)'],
  staysHeld: [
    '本年度仍暂停。请登记线下款项，再将两项金额填 0 重新核定。',
    'The year stays held. Book the money, then recompute with both amounts 0.',
  ],
  recomputing: ['节点正在重新核定，请稍后查看结果。', 'The node is deciding the claims again. Look at the result in a moment.'],
  recomputeAdvice: [
    '本案按旧规则核定。重新核定本保单年度即可更正，无需线下结算。',
    'This claim was decided under older rules. Recomputing the policy year corrects it, so settle nothing outside the network.',
  ],
  replaced: ['已被取代', 'replaced'],
  itemNumber: (n: number) => [`当时的第 ${n} 项`, `Item ${n} of that version`],
  signWhole: (sum: string, change: string) => [`签字：共赔付 ${sum}（${change}）`, `Sign: ${sum} in all (${change})`],
  stays: ['复核不会减少已认定的费用', 'A review never lowers the accepted expense'],
  handedIn: ['零星报销票据', 'invoice handed in'],
  nothingStated: ['未载明', 'nothing stated'],
  interim: ['中途结算', 'interim bill'],
  registration: (number: string) => [`特病登记 ${number}`, `special disease ${number}`],
  prescription: (number: string) => [`处方 ${number}`, `prescription ${number}`],

  keptAdvice: [
    '更正后这部分已不应赔付，但无法从医院的退费中扣回。本年度其他账单已因此少赔的，两者相抵，无需退回；其余可请被保险人退回。',
    "This part is no longer due, and the hospital's refund did not cover it. What another bill of the year has paid less for this reason is not owed. Ask the person to return the rest.",
  ],
  returned: ['被保险人退回的金额', 'Amount that the person returned'],
  reference: ['银行流水号', "The bank's reference"],
  referenceMissing: ['请填写银行流水号。', "Enter the bank's reference."],
  aboveKept: (sum: string) => [`不能超过多付的 ${sum}。`, `That is more than the ${sum} that was overpaid.`],
  book: ['登记退款', 'Book the money'],
  heldAdvice: [
    '更正后这部分已不应赔付。付款已暂停，款项尚未付出，可直接从付款中扣除。',
    'This part is no longer due. The order is held. The money has not left, and can be taken off the payment.',
  ],
  bookedByMistake: ['登记有误', 'Booked by mistake'],
  cancelAdvice: [
    '多登记的部分将被冲正，不产生付款，被保险人会收到通知。记错理赔的，请填 0。',
    'The excess is cancelled. No money moves, and the person gets a letter. For a wrong claim, enter 0.',
  ],
  rightAmount: ['实际到账金额', 'Amount that did arrive'],
  whyCancelled: ['冲正原因', 'What was wrong'],
  cancelRepayment: ['冲正', 'Cancel the excess'],
  cancelled: ['已冲正', 'cancelled'],
  lowerPayment: ['扣除后付款', 'Lower the payment'],
});

export const changeWords = defineWords({
  added: ['新增', 'added'],
  removed: ['已删除', 'removed'],
  changed: ['已更改', 'changed'],
});

export const kindWords = defineWords({
  special_outpatient: ['特病门诊', 'special outpatient visit'],
  outpatient: ['普通门急诊', 'ordinary visit'],
  pharmacy_sale: ['药店购药', 'pharmacy sale'],
  therapy_course: ['治疗疗程', 'therapy course'],
});

export const causeWords = defineWords({
  payer: ['赔付顺序在前的保险公司已核定', 'an earlier payer has decided'],
  cover: ['保障期间有变化', 'the cover has changed'],
  year: ['本保单年度已重新计算', 'the policy year was recomputed'],
  money: ['款项已退回或已抵扣', 'money was returned or set off'],
  repayment_cancelled: ['冲正登记有误的退款，不产生付款', 'a wrongly booked repayment was cancelled; no money moves'],
  review: ['理赔员复核', 'adjusters reviewed the claim'],
});
