// Words for a claim's decisions and for its bill under an order.

import { defineWords, inLanguage, plural } from '../../core';

export const claimWords = defineWords({
  question: ['这笔理赔是如何办理的？', 'What happened to a claim, and why?'],
  headline: (id: string, state: string) => [`理赔 ${id}：${state}`, `Claim ${id}: ${state.toLowerCase()}`],
  history: ['办理经过', 'History'],
  longHistory: ['第 1,000 条之后的记录。证据文件中有完整经过。', 'Steps after the first 1,000. The evidence has all.'],
  proves: [
    '证明这笔理赔的完整经过。金额与原因在链上是加密的，拒赔与赔付看不出区别。',
    'It proves the complete history. Amounts and reasons are encrypted on the chain: a refused claim looks like a paid one.',
  ],
  sealed: [
    '金额与原因已加密。查看会以您的名义登记。',
    'Amounts and reasons are encrypted. Opening them is recorded in your name.',
  ],
  open: ['查看理赔决定', 'Open the decisions'],
  undecided: ['尚未作出赔付决定。', 'No payable decision yet.'],
  sealedToPerson: (n: number) => [
    `决定 ${n} 只能用监管查阅人本人的密钥打开，请其运行 baolian audit claim。`,
    `Decision ${n} is encrypted for one user. The escrow reader opens it with baolian audit claim.`,
  ],
  paid: (n: number, paid: string, billed: string) => [
    `决定 ${n}：账单 ${billed}，赔付 ${paid}`,
    `Decision ${n}: ${paid} of ${billed} paid`,
  ],
  replaces: (change: string, version: number) => [
    `这是按第 ${version} 版账单的赔付总额，取代此前的决定，差额 ${change}。`,
    `This is the whole payout, on version ${version} of the bill. It replaces the earlier decision; the difference is ${change}.`,
  ],
  kept: (sum: string) => [`其中 ${sum}为多付款。`, `${sum} of it is an overpayment.`],
  toHospital: ['与医院按月结算。', 'It is settled with the hospital, by the monthly account.'],
  byProgram: ['自动理算', 'automatic decision'],
  byAdjusters: (ids: string) => [`理赔员 ${ids}`, `signed by ${ids}`],
  invoice: ['票据', 'Invoice'],
  liability: ['保险责任', 'Coverage'],
  covered: ['责任内费用', 'Covered'],
  byTiers: ['按免赔额与比例', 'By deductible and tiers'],
  payout: ['赔付', 'Paid'],
  entered: (facts: string) => [`理赔员认定：${facts}`, `The adjuster entered: ${facts}`],
  because: (reason: string) => [`原因：${reason}`, `Reason: ${reason}`],
  holds: (n: number) => [`与链上一致，${n} 项核对全部通过`, `Agrees with the chain in all ${n} checks`],
  holdsInPart: (n: number, what: string) => [
    `${n} 项核对通过，“${what}”一项未经核对`,
    `${n} checks passed. Not checked: ${what}`,
  ],
  differs: ['核对未通过，请勿采信以上金额', 'A check failed. Do not rely on these amounts'],
  check: (holds: boolean, what: string) =>
    holds ? [`通过：${what}`, `Passed: ${what}`] : [`未通过：${what}`, `Failed: ${what}`],
  bill: ['账单', 'Bill'],
  whoReadBill: ['谁调阅过这份账单？', 'Who accessed this bill?'],
  billNeedsOrder: [
    '账单须凭法律文书调取，经第二人批准后方可打开。',
    'The bill opens only under an order that a second person has approved.',
  ],
  notArrived: [
    '本节点还没有这份账单。请先申请调取并由第二人批准；已批准的，请联系医院。',
    'This node does not have the bill. Request it and let a second person approve. If that is done, ask the hospital.',
  ],
  requestBill: ['申请调取账单', 'Request the bill'],
  recompute: ['打开账单并重新核算', 'Open the bill and recompute'],
  recomputed: (sum: string) => [`按账单重新核算：${sum}`, `Recomputed from the bill: ${sum}`],
  stay: ['住院', 'Stay'],
  basicInsurance: ['基本医保支付', 'Basic insurance'],
  notOpened: (why: string) => [`未能打开该材料（${why}）。`, `The document was not opened (${why}).`],
  diagnoses: ['诊断', 'Diagnoses'],
  item: ['费用项目', 'Item'],
  itemClass: ['目录类别', 'Class'],
  amount: ['金额', 'Amount'],
  noItems: ['账单没有费用明细。', 'The bill has no items.'],
  savePaper: (n: number) => [`保存补充材料 ${n}`, `Save document ${n}`],
});

export const classWords = defineWords({ A: ['甲类', 'A'], B: ['乙类', 'B'], C: ['丙类', 'C'] });

export const rulingWords = defineWords({
  accept: ['理赔员同意赔付：', 'The adjuster accepted:'],
  decline: ['理赔员不予赔付：', 'The adjuster declined:'],
  ask_paper: ['理赔员要求补充材料：', 'The adjuster asked for a document:'],
  declared: ['部分费用按产品条款不予赔付。', 'A part is withheld as the product declares.'],
  provisional: ['部分费用暂不赔付，须向被保险人说明。', 'A part is withheld provisionally, until the person had an explanation.'],
});

const CHECKS_IN_CHINESE: Record<string, string> = {
  'the escrow is of the decision on the chain': '监管副本对应链上的决定',
  'the decision opens its commitment': '决定与承诺值相符',
  'the payouts open': '各项赔款相符',
  'their sum is what was decided': '赔款合计等于核定金额',
  'the balances afterwards open': '赔付后的票据余额相符',
  "the policy's total afterwards opens": '保单累计赔款相符',
  'the accumulators afterwards open': '各累计项相符',
  'the escrow is the one named': '监管副本的密文与链上登记相符',
  'cover, class, lists and history are as stated': '保障期间、参保人群、目录版本及既往症结论均属实',
  'the bill is what was reported': '账单与上报内容相符',
  'the engine decides the same to the last byte': '重新核算的结果完全相同',
  "the bill's place in the year and its balances are as stated": '账单在保单年度内的顺序及票据余额属实',
  'it builds on the decision that stood': '所依据的原决定属实',
  "the approved benefit is its step in the year's replay": '应赔金额与全年重算结果相符',
  'set-off and paid amount follow from the year': '抵扣金额和实付金额无误',
  'the overpayment follows from the year': '多付金额无误',
  'the cause is true': '核定原因属实',
  'the supplements are those on the chain': '补充材料与链上记录相符',
  'the supplements have arrived here': '补充材料已送达本节点',
  'the hospital was told no other overpayment or cause': '告知医院的多付金额和核定原因无出入',
  "the hospital's node answers": '医院节点已答复',
  'a claim whose bill is destroyed keeps its higher approved benefit': '账单已销毁的理赔维持原较高核定金额',
  'no claim whose bill is destroyed is underpaid': '账单已销毁的理赔不存在少赔',
  "the year's approved benefits are those of today's replay": '本年度各案应赔金额与当前重算结果相符',
  "today's balance justifies the set-off": '抵扣金额与本年度当前多付金额相符',
  'the protocol version of its block allows this engine': '理算引擎版本符合所在区块的协议版本',
  'the code map is the one that was due': '所用编码对照表为当时适用的版本',
  'adjusters have signed the ruling': '人工核定意见已经理赔人员签名',
  'the earlier payers are those on the chain': '先行赔付方与链上记录相符',
  'the whole policy year can be opened': '本保单年度的资料均可调阅',
};
/** A failed check can have details after a colon. */
export const checkText = (what: string) =>
  inLanguage([what.replace(/^[^:]+/, (name) => CHECKS_IN_CHINESE[name] ?? name).replace(': ', '：'), what]);

export const orderWords = defineWords({
  title: ['依法调取账单', 'Bill under an order'],
  twoPersons: [
    '依法调取人员签字申请，第二人在 24 小时内批准。',
    'An officer for legal orders signs the request. A second person approves it within 24 hours.',
  ],
  pick: ['申请调取或打开账单：请选择理赔', 'To request or open a bill, choose its claim'],
  reference: ['法律文书号', 'Order reference'],
  visible: [
    '各机构都能看到谁在何时依法调取；文书号仅本机构留存。',
    'All users see who requested a bill by law, and when. The reference stays in your institution.',
  ],
  needsReference: ['请填写法律文书号。', 'Enter the reference of the order.'],
  signRequest: (name: string) => [`签字：向${name}调取账单`, `Sign: request the bill from ${name}`],
  signed: (until: string) => [
    `申请文件已保存。请交第二人于 ${until} 前批准。`,
    `The request was saved as a file. A second person approves it by ${until}.`,
  ],
  isHere: ['这份账单已经调取，可通过下方链接打开。', 'The bill is here already. Follow the link below.'],
  toClaim: ['已获批准？查看决定与账单', 'Approved already? Go to the decisions and the bill'],
  approve: ['批准同事的申请', "Approve a colleague's request"],
  chooseRequest: ['选择申请文件', 'Choose the request'],
  fromColleague: ['即申请人签字后保存的文件。', 'The file that the first person saved when signing.'],
  until: ['批准期限', 'Valid until'],
  signApproval: (n: number) => [`签字：批准调取 ${n} 份资料`, `Sign: approve the request for ${plural(n, 'record')}`],
  received: ['已收到，申请人现在可以打开。', 'has arrived. The first person can open it now.'],
  granted: (name: string) => [`已准许，${name}尚未发出。`, `is allowed. ${name} has not sent it yet.`],
  noRequest: [
    '这不是调取申请文件，或文件已损坏。请向申请人索取 bill-request 开头的文件。',
    'This is not a request for a bill, or it is damaged. Ask the first person for the file named bill-request.',
  ],
  samePerson: ['这是您本人签字的申请，须由另一人批准。', 'You signed this request first. Another person approves it.'],
  expired: ['申请人的签字已过期，请重新申请。', 'The first signature has expired. Request the bill again.'],
});
