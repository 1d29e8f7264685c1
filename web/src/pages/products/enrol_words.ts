import { count, defineWords, plural } from '../../core';
import { GRANTED_BIT, LIABILITY_BIT, PRE_EXISTING_BIT } from './data';

export const enrolWords = defineWords({
  enrolment: ['参保', 'Enrolment'],
  noProduct: ['本机构还没有产品。请先在“产品”中发布。', 'Your institution has no product yet. Publish one under Products.'],
  personNumber: ['证件号码', 'ID number'],
  from: ['起保日期', 'First day of cover'],
  to: ['终保日期', 'Last day of cover'],
  byAge: ['按年龄确定', 'by age'],
  guardian: ['监护人证件号码（未成年人）', 'Guardian (for a child)'],
  birth: ['出生日期', 'Day of birth'],
  family: ['家庭号（共用免赔额）', 'Family number (shared deductible)'],
  oldNumber: ['原证件号码', 'Is insured as'],
  relatives: ['共用免赔额的家人保单', "Relatives' policies with bills"],
  payer: ['缴费人证件号码', "Payer's ID number"],
  code: ['一次性授权码（选填）', 'One-time code (optional)'],
  consentTo: ['授权截止日（选填）', 'Consent until (optional)'],
  aboutConsent: [
    '已在医保局授权名单中的，无需授权码。授权范围：为理赔查看账单、病历摘要和相关材料，默认至保障期满后两年。',
    "A person on the bureau's list needs no code. The consent covers bills, summaries and documents for claims, by default until two years after the cover.",
  ],
  enrol: ['确认参保', 'Enrol'],
  prepare: ['生成追溯参保文件', 'Save a file for the bureau'],
  prepared: (person: string) => [
    `${person} 的文件已保存。经医保局签字并在下方提交后，才算参保。`,
    `The file for ${person} is saved. It counts once the bureau has signed it and you have sent it below.`,
  ],
  enrolledWithConsent: (person: string) => [
    `${person} 已参保，授权已生效。`,
    `${person} is enrolled, and the consent has effect.`,
  ],
  enrolledWithout: (person: string, why: string) => [
    `${person} 已参保，但授权尚未生效：${why}。`,
    `${person} is enrolled, but the consent has no effect yet. ${why}.`,
  ],
  enrolledAlready: [
    '此人在该期间已有本产品的保单，未重复参保。',
    'This person has a policy of this product for these days already. No second one was made.',
  ],
  allPolicies: ['保单数', 'Policies'],
  today: ['今日参保', 'Enrolled today'],
  withEffect: ['授权有效', 'Consent has effect'],
  withoutEffect: ['授权未生效或已失效', 'Without effect'],
  openConsents: ['待处理的授权', 'Consents without effect'],
  noOpenConsents: ['没有待处理的授权。', 'No pending consents.'],
  reason: ['原因', 'Reason'],
  whatToDo: ['处理办法', 'What to do'],
  askAgain: ['重新申请确认', 'Ask the attestor again'],
  askedAgain: ['已再次请求核验。', 'The attestor was asked again.'],
  confirmedNow: (n: number) => [
    `本公司各产品共新确认 ${count(n)} 份授权。`,
    `Confirmed now, in all your products: ${plural(n, 'consent')}.`,
  ],
  stillOpen: ['仍未获确认，原因见上。', 'Still not confirmed, for the reason above.'],
  byDay: ['每日参保', 'Enrolments by day'],
  day: ['日期', 'Day'],
  enrolled: ['参保', 'Enrolled'],
  confirmed: ['授权已确认', 'Confirmed'],
  nobody: ['还没有人参保。办理后按日列出。', 'Nobody is enrolled yet. Each day with enrolments appears here.'],
  getCode: [
    '请被保险人或监护人到窗口领取授权码，在“保单查询”中填入。',
    'The person or guardian gets a one-time code at a counter. Enter it under Policies.',
  ],
  consentAgain: ['须由被保险人到窗口重新签授权书。', 'The person can give a new consent at a counter.'],
  tryLater: ['请稍后重新申请确认。', 'Ask the attestor again later.'],

  pastCover: ['追溯参保', 'Past cover'],
  approvals: ['保单审批', 'Approvals'],
  aboutPastCover: [
    '起保日期早于今天的，先在上方生成文件，经医保局签字后在此提交。',
    'If cover starts before today, the form above saves a file. An officer of the bureau signs it, and you send it here.',
  ],
  sendSigned: ['提交已签字的文件', 'Send a signed file'],
  noCoverFile: (name: string) => [
    `${name} 不是本链待医保局签字的文件，或已损坏。请重新选择。`,
    `${name} is not a file for the bureau's signature on this chain, or it is damaged. Select another one.`,
  ],
  notSigned: [
    '该文件还没有医保局的签字。请选择医保局返回的文件。',
    'No officer has signed this file. Select the one that the bureau returned.',
  ],
  sent: (all: number, confirmed: number) => [
    `${all} 人已参保，其中 ${confirmed} 人授权已生效。`,
    `${plural(all, 'person')} enrolled; consents with effect: ${confirmed}.`,
  ],
  openCover: ['打开保险公司的文件', "Open an insurer's file"],
  noCover: [
    '追溯参保、身故或被保险人申请终止保单、期初累计金额，须经您签字。请打开保险公司送来的文件。',
    'Cover that starts in the past, the end of a policy after a death or on request, and opening balances need your signature. Open the file that the insurer sent.',
  ],
  aboutApproval: [
    '签字后，起保日以来已发生的住院也可申请理赔。',
    'With your signature, stays since the first day of cover can lead to claims.',
  ],
  signCover: (n: number) => [`签字：授权 ${n} 人追溯参保`, `Sign: allow past cover for ${plural(n, 'person')}`],
  coverSigned: (hours: number) => [
    `已签字并保存文件。请交回保险公司，在 ${hours} 小时内提交。`,
    `Signed and saved. Return the file to the insurer, who sends it within ${plural(hours, 'hour')}.`,
  ],

  policies: ['保单查询', 'Policies'],
  askForPerson: [
    '输入证件号码，查询此人在本公司的保单；输入保单号，查询该保单；输入理赔号、住院号或赔付金额，查询相关理赔。每次查询都会以您的名义留痕。',
    "Enter an ID number to see the person's policies with you. A policy's number finds the policy. A claim, stay number or payout finds claims. Each question is recorded in your name.",
  ],
  noPolicies: ['此人在本公司没有保单。可在“参保”中办理。', 'This person has no policy with you. Enrolment makes one.'],
  recordedIn: (height: number) => [`本次查询已记入区块 ${count(height)}`, `Recorded in block ${count(height)}`],
  recordedHere: ['本次查询已记入本机构的工作人员日志', "Recorded in your institution's staff log"],
  policy: ['保单号', 'Policy'],
  cover: ['保障期', 'Cover'],
  consent: ['参保时的授权', 'Consent at enrolment'],
  manualReview: ['人工审核', 'Manual review'],
  allClaims: ['全部理赔', 'of all claims'],
  showSums: ['查看金额', 'Show amounts'],
  sumsRefused: (code: string) => [
    `调阅被拒绝并已留痕（${code}）。请交由理赔员查看。`,
    `The access was refused and recorded (${code}). Ask an adjuster.`,
  ],
  paid: ['累计赔付', 'Paid so far'],
  limitLeft: ['剩余限额', 'Left of the limit'],
  paidUnder: (name: string) => [`已赔：${name}`, `Paid: ${name}`],
  grantedUnder: (name: string) => [`按比例已计赔：${name}`, `Approved by the tiers: ${name}`],
  preExistingUnder: (name: string) => [`其中既往症费用：${name}`, `Of these, pre-existing: ${name}`],
  expenseUnder: (name: string) => [`累计费用：${name}`, `Expenses: ${name}`],
});

export const consentWords = defineWords({
  confirmed: ['已生效', 'Has effect'],
  revoked: ['被保险人已撤回', 'Revoked'],
  not_asked: ['尚未确认', 'Not confirmed yet'],
  no_evidence: ['没有被保险人授权的凭证', 'No evidence that the person agreed'],
  beyond_evidence: ['超出被保险人授权的范围或期限', 'The person agreed to less, or for a shorter time'],
  revoked_since: ['被保险人授权后又已撤回', 'The person has revoked since agreeing'],
  needs_guardian: ['未满 18 周岁，须监护人授权', 'A guardian must agree'],
  no_person_number: ['证件号码无效', 'The ID number is not valid'],
  form_differs: ['授权书与授权内容不符', 'Form and consent differ'],
  consent_unknown: ['见证机构未查到该授权', 'The attestor does not know the consent'],
  consent_over: ['授权已到期', 'The consent has ended'],
  code_wrong: ['授权码不正确', 'The code is wrong'],
  code_used: ['授权码已使用', 'The code was used before'],
  code_expired: ['授权码已过期，或发放人已离岗', 'The code has expired, or its issuer has left'],
  codes_blocked: ['输错次数过多，暂时锁定', 'Too many wrong codes'],
  not_answered: ['见证机构未答复', 'The attestor did not answer'],
  not_written: ['确认结果未能上链', 'The confirmation did not reach the chain'],
});

/** Asking the attestor again changes nothing. */
export const isFinal = (state: string) =>
  ['confirmed', 'revoked', 'consent_over', 'form_differs', 'no_person_number'].includes(state);

export function consentAdvice(state: string) {
  if (isFinal(state)) return enrolWords.consentAgain;
  const passes = ['not_asked', 'not_answered', 'not_written', 'consent_unknown', 'codes_blocked'].includes(state);
  return passes ? enrolWords.tryLater : enrolWords.getCode;
}

/** What the sum with this id is, for the liabilities or the group that `name` names. */
export function sumTitle(id: number, name: string) {
  if (id & LIABILITY_BIT) return enrolWords.paidUnder(name);
  if (id & GRANTED_BIT) return enrolWords.grantedUnder(name);
  return (id & PRE_EXISTING_BIT ? enrolWords.preExistingUnder : enrolWords.expenseUnder)(name);
}
