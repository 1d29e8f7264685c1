import { count, defineWords, plural } from '../../core';

const policies = (n: number) => plural(n, 'policy', 'policies');

export const policyWords = defineWords({
  holder: ['投保单位', 'Employer or school'],
  state: ['状态', 'State'],
  endsOn: (day: string) => [`将于 ${day} 提前终止`, `ends early on ${day}`],
  filter: ['筛选', 'Filter'],
  noPolicies: [
    '没有符合条件的保单。单位名称须与导入名单时填写的一致。',
    'No policy matches. Enter the full name of the employer or school, as at the import.',
  ],
  changeClass: ['变更类别', 'Change class'],
  classFrom: ['新类别生效日期', 'First day of the new class'],
  consentCode: ['新保单的一次性授权码', 'One-time code for the consent of the new policy'],
  withoutConsentCode: [
    '参保人已在医保局授权名单中，或稍后补办授权',
    'The person is on the list of the bureau, or will consent later',
  ],
  aboutClass: [
    '免赔额和限额连续计算。系统不扣费、不退费，保费差额请与投保人另行结算。',
    'Deductibles and limits continue. No premium is debited or refunded: settle any difference with the policyholder.',
  ],
  addNumberAgain: [
    '新保单只登记了一个证件号码，请再次添加证件号码。',
    " It has only one of the person's numbers. Add the number again.",
  ],
  classChanged: (id: string) => [`已变更，新保单为 ${id}。`, `The class is changed. The new policy is ${id}.`],
  classNeedsConsent: (id: string) => [
    `新保单 ${id} 的授权尚未生效，补办授权后方可理赔。`,
    `The new policy ${id} has no effective consent yet. Its claims wait until the person consents.`,
  ],
  since: (day: string) => [`自 ${day}`, `since ${day}`],
  payBy: (day: string) => [`可在 ${day} 前另行缴费`, `can pay otherwise until ${day}`],

  received: ['保费到账', 'Premium received'],
  recordPremium: ['确认保费已到账', 'Record the premium'],
  coverFrom: (day: string) => [
    `保费已通过其他方式缴纳。保障自 ${day} 起。`,
    `The premium was paid in another way. Cover begins on ${day}.`,
  ],
  coverFromTomorrow: [
    '保费已通过其他方式缴纳。原起保日已过，保障自明天起。',
    'The premium was paid in another way. The first day has passed, so cover begins tomorrow.',
  ],
  premiumRecorded: ['保费已登记，保单已生效。', 'The premium is recorded, and the policy has effect.'],

  end: ['终止保单', 'End'],
  why: ['终止原因', 'Why it ends'],
  lastDay: ['保障截止日', 'Last day of cover'],
  dayOfDeath: ['身故日期', 'Day of death'],
  certificate: ['死亡证明编号', 'Number of the certificate'],
  form: ['申请书编号', 'Number of the signed form'],
  endCode: ['一次性授权码', "The person's one-time code"],
  aboutEndCode: [
    '被保险人可在窗口领取。没有授权码的，须经医保局签字。',
    'The person gets it at a counter. Without it, an officer of the bureau signs.',
  ],
  aboutEnding: [
    '此前的住院仍可理赔。除误登记的身故外，终止后不能恢复。',
    'Claims for earlier stays go on. Only a mistaken death can be taken back.',
  ],
  aboutCancelling: [
    '保单自始无效，已从个人账户扣除的保费由医保局退回。此操作不能撤销。',
    'The policy never begins, and the bureau returns a premium that it debited. This cannot be taken back.',
  ],
  endOn: (day: string) => [`确认终止，保障至 ${day}`, `End the cover on ${day}`],
  cancelPolicy: ['确认撤销保单', 'Cancel the policy'],
  ended: ['保单已终止。', 'The policy is ended.'],
  aboutAlive: ['撤销后恢复向本人付款，原保单随之恢复。', 'Payouts reach the person again, and the policies come back.'],
  noDeath: ['此人现无身故登记。', 'No death is recorded for this person now.'],
  endedBefore: ['该保单此前已终止，本次未作变更。', 'The policy was ended before. Nothing has changed.'],
  claimsAfterEnd: (claims: string) => [
    `请复查截止日之后的理赔：${claims}。`,
    ` Review the claims after the last day: ${claims}.`,
  ],
  restoredCover: (days: string) => [`以下保障已恢复：${days}。`, `This cover is restored: ${days}.`],
  premiumsReturned: (policies: string) => [
    `以下保单的保费已因身故登记退回个人账户，请重新收取：${policies}。`,
    `Collect these policies' premiums again, because the death returned them to the account: ${policies}.`,
  ],
  lostCover: (days: string) => [
    `尚未办结：以下保单因误登记身故而缺少保障，请补办参保：${days}。`,
    `Not done yet: a mistaken death has taken this cover, so enrol the person again: ${days}.`,
  ],
  remaining: (policies: string) => [
    `同一被保险人的以下保单未终止，仍然有效：${policies}。`,
    ` These policies of the same person go on: ${policies}.`,
  ],
  endUnpaid: ['撤销逾期未缴费的保单', 'Cancel unpaid policies'],
  aboutUnpaid: [
    '撤销所选产品中扣款失败已满 7 天、仍未缴费的全部保单，不限投保单位。此操作不能撤销。',
    'This cancels every policy of the selected products whose premium was refused 7 or more days ago, whoever its holder is. It cannot be taken back.',
  ],
  cancelThese: ['确认撤销', 'Cancel these policies'],
  cancelled: (n: number) => [`已撤销 ${count(n)} 份保单。`, `${policies(n)} cancelled.`],

  payee: ['变更领款人', 'Change the payee'],
  payeeNumber: ['新领款人的证件号码', "The new payee's ID number"],
  formOfFirst: ['复核人无需填写。', 'The second user leaves it empty.'],
  aboutPayee: [
    '须两人办理：经办人提出，另一位同事对同一保单输入同一号码后生效。变更适用于该被保险人在本公司的全部保单，续保后仍然有效。',
    "This needs two users. A clerk enters the number, then a colleague enters the same one for this policy. It counts for all of the person's policies here, also for renewals.",
  ],
  setPayee: ['提交', 'Enter the payee'],
  payeeProposed: (payee: string) => [
    `已提出变更为 ${payee}，尚未生效。请另一位同事输入同一号码复核。`,
    `${payee} is proposed. It counts when a second user enters the same number.`,
  ],
  payeeSet: (payee: string) => [`领款人已变更为 ${payee}。`, `The payee is now ${payee}.`],

  balances: ['期初累计', 'Opening balances'],
  aboutBalances: (unit: string) => [
    `本保单年度在上链之前已发生的费用和赔付（${unit}）。须在首次理赔决定之前录入，并经医保局签字。`,
    `What this policy year used up before it came to the chain, in ${unit}. This is possible until the first decision, and the bureau signs it.`,
  ],
  expenseSoFar: ['累计费用', 'Expenses so far'],
  preExistingSoFar: ['其中既往症', 'Of these, pre-existing'],
  paidSoFar: ['累计已赔', 'Paid so far'],
  balancesExist: ['该保单已有期初累计金额。', 'The policy has its opening balances already.'],
  liability: (n: number) => [`第 ${n} 项责任`, `coverage ${n}`],
  group: (n: number) => [`第 ${n} 组免赔额`, `deductible group ${n}`],
  openingPaid: (sum: string) => [`期初已赔 ${sum}`, `Paid before: ${sum}`],

  saveForBureau: ['生成文件，送医保局签字', 'Save a file for the bureau'],
  savedForBureau: [
    '文件已保存，尚未生效。经医保局签字后，在保单列表上方“提交已签字的文件”。',
    'The file is saved. It counts once the bureau has signed it and you have sent it with "Send a signed file" under Policies.',
  ],
  change: ['变更内容', 'Change'],
  aboutApproval: [
    '请先与医保局的记录核对。您的签字将记入链上。',
    "Compare this with the bureau's records first. The chain keeps your signature.",
  ],
  signChanges: (n: number) => [`签字：授权变更 ${count(n)} 份保单`, `Sign: allow the change of ${policies(n)}`],
  changed: (n: number) => [`${count(n)} 份保单已变更。`, `${policies(n)} changed.`],
});

export const stateWords = defineWords({
  active: ['有效', 'active'],
  inForce: ['保障中', 'in force'],
  notBegun: ['待起保', 'not begun'],
  over: ['已到期', 'expired'],
  pending: ['待缴费', 'waits for the premium'],
  ended: ['提前终止', 'ended early'],
  lapsed: ['已撤销', 'never began'],
  refund_due: ['待退保费', 'refund due'],
  refunded: ['已退保费', 'refunded'],
});

export const endWords = defineWords({
  left: ['离职或离校', 'Left the employer or school'],
  request: ['被保险人申请', 'The person asks for it'],
  death: ['身故', 'Death'],
  alive: ['撤销误登记的身故', 'Take a mistaken death back'],
  unpaid: ['未缴保费', 'The premium was not paid'],
  no_consent: ['30 天内授权未生效', 'No consent within 30 days'],
});

export const refusalWords = defineWords({
  balance: ['账户余额不足', 'balance too low'],
  kinship: ['缴费人不是近亲属', 'the payer is no relative'],
  not_agreed: ['账户本人未授权', "the account's holder has not agreed"],
  account: ['没有可用的个人账户', 'no such account'],
  incomplete: ['扣款信息不全', 'data for the debit is missing'],
  late: ['已过扣款期限', 'the time for a debit is over'],
});
