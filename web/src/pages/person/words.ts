import { defineWords, plural } from '../../core';

export const words = defineWords({
  title: ['我的资料', 'My data'],
  demonstration: ['演示', 'Demonstration'],
  lock: ['锁定', 'Lock'],
  phoneOf: (person: string) => [`已登记证件号码 ${person}`, `Registered to ID ${person}`],
  welcome: ['查理赔，看看谁看过您的资料', 'See your claims, and who saw your data'],
  howToBegin: (place: string) => [
    `先设一个至少 8 位的密码，再带身份证到${place}的窗口登记。密钥只保存在这部手机上。`,
    `Choose a passphrase of at least 8 characters. Then take your identity card to a counter of ${place}. The key never leaves this phone.`,
  ],
  howToBeginAtPortal: [
    '请设置至少 8 位的密码。门户核验身份后，再输入一次密码并确认证件号码即可。密钥只保存在这部手机上。',
    'Choose a passphrase of at least 8 characters. After the portal has checked your login, enter it once more and confirm your ID number. The key never leaves this phone.',
  ],
  toPortal: ['正在前往门户核验身份…', 'The portal is checking your login…'],
  registerAtPortal: ['也可通过门户在线登记', 'Or register at the portal'],
  insureOrRenew: ['投保或续保', 'Insure or renew'],
  enterPassphrase: ['请输入密码', 'Enter your passphrase'],
  passphrase: ['密码', 'Passphrase'],
  repeat: ['再输一遍', 'Type it again'],
  tooShort: ['密码至少要 8 位。', 'The passphrase needs at least 8 characters.'],
  differs: ['两次输入不一致，请重新输入。', 'The two passphrases differ. Type them again.'],
  noStorage: [
    '浏览器不允许保存密钥。请退出无痕模式后重试。',
    'This browser cannot keep the key. Leave private browsing and try again.',
  ],
  open: ['进入', 'Open'],
  next: ['下一步', 'Continue'],
  startAgain: ['重新设置', 'Start again'],
  startAgainEffect: [
    '本机密钥将被删除，需要再到窗口登记。您的理赔和授权不受影响。',
    'This deletes the key of this phone, and you register at a counter again. Your claims and consents stay.',
  ],
  deleteKey: ['删除密钥', 'Delete the key'],
  removed: ['这部手机的登记已失效', 'This phone is no longer registered'],
  removedAdvice: [
    '登记已在窗口注销，或已换成另一部手机。如非本人办理，请尽快带身份证到窗口核实。',
    'It was removed at a counter, or another phone replaced it. If you did not ask for that, take your identity card to a counter soon.',
  ],
  showCode: ['请向窗口出示此码', 'Show this code at the counter'],
  showCodeAdvice: (place: string) => [
    `${place}的工作人员核对身份证并扫码后，本页自动继续。`,
    `A clerk of ${place} checks your identity card and scans the code. This page then goes on by itself.`,
  ],
  code: ['登记码', 'Code of this phone'],
  isItYou: ['这是您的证件号码吗？', 'Is this your number?'],
  notMe: ['不是我', 'Not me'],
  notMeEffect: [
    '点“不是我”会作废这个登记码。请告诉工作人员，重设密码后出示新码。',
    '"Not me" discards this code. Tell the clerk, choose a passphrase again and show the new code.',
  ],
  register: ['是我，登记这部手机', 'Yes, register this phone'],

  summary: (days: number, read: number, refused: number) => [
    `最近 ${days} 天：${read ? `${read} 家机构看过` : '未查到有机构看过'}${refused ? `，${refused} 家被拒绝` : '您的资料'}`,
    `Last ${days} days: ${read ? `${plural(read, 'institution')} read your data` : 'no access to your data was found'}${refused ? `, ${plural(refused, 'was', 'were')} refused` : ''}`,
  ],
  complete: ['记录是完整的，任何人都无法删改。', 'The list is complete. Nobody can change it.'],
  unchangeable: ['链上的记录，任何人都无法删改。', 'Nobody can change what the chain recorded.'],
  incomplete: [
    '这里的记录不全。其余记录请到医保局窗口查询。',
    'This list is not complete. Ask for the rest at a counter of the bureau.',
  ],
  noneListed: (days: number) => [`最近 ${days} 天：这里没有列出调阅记录`, `Last ${days} days: no access is listed here`],
  withheld: (names: string) => [
    `医院更正过一次住院的资料，其记录和理赔可能不在这里显示。完整记录请到${names}的窗口查询。`,
    `The hospital corrected a stay. Its entries and its claim may not be shown here. Ask for the whole list at ${names}.`,
  ],
  askElsewhere: (names: string) => [
    `${names}可能另有记录，可向其查询。`,
    `Further entries may be at ${names}. You can ask there.`,
  ],
  phonesAndKeys: ['手机与密钥', 'Phones and keys'],
  keyRegistered: (place: string) => [`${place}以您的名义登记了手机或密钥`, `${place} registered a phone or key for you`],
  keyRemoved: (place: string) => [`${place}注销了您的手机或密钥`, `${place} removed a phone or key of yours`],
  notYourKey: [
    '如非本人办理，请带身份证到医保局窗口核实。',
    "If you did not ask for one of these, take your identity card to the bureau's counter.",
  ],
  onlyThisHospital: [
    '这里只显示本院报案的理赔。其他理赔请到医保局窗口查询。',
    "Only this hospital's claims are shown. Ask at the bureau's counter for others.",
  ],
  oneStay: ['仅限一次住院', 'for one stay only'],
  today: ['今天', 'Today'],
  read: ['已调阅', 'read'],
  allowed: ['已获准', 'allowed'],
  refused: ['已拒绝', 'refused'],
  inOwnSystem: (who: string, did: string) => [
    `${who}在该机构的系统中${did}了您的资料`,
    `${who} ${did} your data in the institution's own system`,
  ],
  reported: ['机构上报', 'Reported'],
  onlyReported: ['来自该机构自己的日志', "From the institution's own log"],
  inSearches: (n: number) => [`另有 ${n} 次，您出现在检索结果中。`, `Searches that had you among their results: ${n}.`],
  withoutLog: (n: number) => [
    `${n} 家医院未上报院内系统的调阅记录，此处无法显示。`,
    `Hospitals that do not report who reads data in their own systems: ${n}.`,
  ],
  emergency: ['紧急调阅', 'emergency access'],
  erased: ['已删除', 'erased'],
  destroyed: ['已销毁', 'destroyed'],
  kept: ['继续保存', 'kept'],
  didErase: (what: string) => [
    `已按申请删除您的${what}，除理赔和依法调取外不得再调阅`,
    `Your ${what} was erased on request. Only a claim or a legal order still opens it`,
  ],
  didDestroy: (what: string) => [`该机构答复：所存的${what}已销毁`, `It says that it destroyed its copy of your ${what}`],
  mustKeep: (what: string, date: string) => [
    `该机构答复：您的${what}须保存至 ${date}`,
    `It says that it must keep your ${what} until ${date}`,
  ],
  didRead: (who: string, what: string, why: string) => [
    `${who}调阅了您的${what}，用于${why}`,
    `${who} read your ${what} for ${why}`,
  ],
  sentAway: ['您的账单已发往参保地，用于理赔', 'Your bill was sent to the region of your insurance'],
  openedLetter: (place: string) => [
    `程序调出了您的理赔通知书，供${place}的窗口或您的手机显示`,
    `Your letter was opened automatically, for the counter of ${place} or for your phone`,
  ],
  askedFor: (who: string, what: string, why: string) => [
    `${who}想看您的${what}，用于${why}`,
    `${who} asked to see your ${what} for ${why}`,
  ],
  youRevoked: ['您已撤回授权', 'You had revoked your consent'],
  youRevokedOn: (date: string) => [`您已于 ${date} 撤回授权`, `You revoked your consent on ${date}`],
  youRevokedToday: ['您已于今天撤回授权', 'You revoked your consent today'],
  noBasis: ['没有查看的依据', 'There was no legal basis'],
  times: (n: number) => [`共 ${n} 次`, `${n} times`],
  disagree: ['我不认可其中一项', 'I disagree with an access'],
  whichAccess: ['哪一项', 'Which access'],
  whoAnswers: (name: string) => [
    `这次调阅应由${name}向您说明。请带上这条记录和身份证，找其合规部门；没有答复可向医保局反映。`,
    `${name} must answer for this access. Take this entry and your identity card to its compliance officer. If you get no answer, tell the bureau.`,
  ],
  place: (chain: string, height: number, leaf: number) => [
    `${chain} 区块 ${height}，序号 ${leaf}`,
    `${chain}, block ${height}, entry ${leaf}`,
  ],
  inStaffLog: ['记在该机构的工作人员日志中', "in the institution's staff log"],
  printEntry: ['打印或保存这条记录', 'Print or save this entry'],

  aboutClaims: ['理赔进度和结果', 'Where your claims stand'],
  noClaims: [
    '这里没有您的理赔。出院后会自动报案；如已出院仍看不到，请向医院窗口查询。',
    "No claim is listed. A discharge files one by itself; if yours is missing, ask at the hospital's counter.",
  ],
  paid: ['已赔付，您无需再办任何手续', 'Paid. There is nothing you have to do'],
  paidToHospital: ['已与医院或药店直接结算，详见通知书', 'Settled with the hospital or pharmacy. The letter has the amounts'],
  corrected: [
    '医院更正了账单，保险公司正在重新核定。此前的赔付暂时不变。',
    'The hospital corrected the bill, and the insurer decides again. An earlier payout stands until then.',
  ],
  computation: ['赔付计算明细', 'How it was computed'],
  bill: ['住院账单', 'Hospital bill'],
  payout: ['赔付', 'Payout'],
  payment: ['付款', 'Payment'],
  granted: ['应赔金额', 'Approved'],
  setOff: ['抵扣此前多付给您的赔款', 'Set off: you got too much for another bill'],
  paidAbove: ['此前另已赔付', 'Paid above that'],
  allSetOff: ['赔款已全部用于抵扣此前的多付款', 'All of it was set off against an overpayment'],
  overpaid: (sum: string) => [
    `多付的 ${sum} 尚待退回，退回方式见通知书。`,
    `You still owe ${sum}. The letter says how to return it.`,
  ],
  noPayout: ['没有赔款，理由见通知书', 'No payout. The letter has the reasons'],
  toAdjuster: ['转理赔员审核', 'It went to an adjuster'],
  askedForPaper: ['保险公司要求补材料', 'The insurer asked for a document'],
  whatHappened: ['办理经过', 'What happened'],
  filedBy: (hospital: string) => [`${hospital}为您报案`, `${hospital} filed your claim`],
  letter: ['查看或保存理赔通知书', 'Read or save the letter'],
  saveLetter: ['保存通知书', 'Save the letter'],
  nthLetter: (n: number) => [`第 ${n} 份通知书`, `Letter ${n}`],
  unreadLetter: ['还有通知书未查看，请在上方选择。', 'Another letter is unread. Select it above.'],
  letterElsewhere: [
    '这次住院不在本院。金额和通知书请到就医医院、医保局或保险公司查询。',
    'This stay was at another hospital. Ask there, at the bureau or at the insurer for sum and letter.',
  ],
  inDoubt: [
    '医院更正过这次住院的资料。保险公司核实是您本人后，才能查看通知书；如已核实，点开即可查看。',
    'The hospital corrected this stay. The letter opens once the insurer has confirmed that it is yours. If it has, open the claim.',
  ],
  reviewQuestion: ['申请复核？', 'Ask for a review?'],
  reviewEffect: [
    '保险公司的两位理赔员将重新审核。赔付可能增加，不会减少。',
    'Two adjusters of the insurer decide again. A review can pay more, and takes nothing back.',
  ],
  withdrawQuestion: ['撤回这笔理赔？', 'Withdraw this claim?'],
  withdrawEffect: [
    '保险公司将停止办理，不予赔付。如需重新报案，须到医院为这次住院另签授权书。',
    'The insurer stops and pays nothing. A new claim needs a consent for this stay, given at its hospital.',
  ],

  aboutPolicies: ['您名下的保单', 'Your policies'],
  noPolicies: ['未查到您名下的保单。', 'No policy of yours was found.'],
  coverDays: (from: string, to: string) => [`${from} 至 ${to}`, `${from} to ${to}`],
  liability: (name: string, limit: string) => [`${name}：年度限额 ${limit}`, `${name}: up to ${limit} a year`],
  deductible: (sum: string) => [`，免赔额 ${sum}`, `, deductible ${sum}`],
  hasConsent: ['已授权理赔。', 'You have consented to claims.'],
  noConsent: ['没有有效授权，出院后不会自动报案。', 'Without your consent, hospitals file no claim.'],
  consentPerStay: [
    '本产品每次住院须单独授权，请到就医医院的窗口办理。',
    "This product needs a consent for each stay. Give it at the hospital's counter.",
  ],
  consent: ['授权', 'Consent'],
  signConsent: ['确认授权', 'Yes, I consent'],
  consentQuestion: (name: string) => [`向${name}授权？`, `Give a consent to ${name}?`],
  consentText: (name: string, scope: string, last: string) => [
    `本人同意${name}的工作人员和程序调阅本人的${scope}。此前尚未报案的住院也包括在内。授权有效期至 ${last}，可随时撤回。`,
    `Staff and programs of ${name} may read this data of mine: ${scope}. This includes earlier stays that wait for a claim. The consent lasts until ${last}, and I can revoke it at any time.`,
  ],
  onlyThisBill: ['本授权仅限您提交的这份账单。', 'This consent is only for the bill that you handed in.'],
  servedPolicies: ['适用保单', 'It serves these policies'],
  allowsDebit: ['授权后，待缴保费可从医保个人账户扣缴。', 'The unpaid premium can then be debited from the personal account.'],

  whoMaySee: ['谁可以看您的资料', 'Who may see your data'],
  noConsents: ['还没有签过授权书。需要时可在窗口办理。', 'No consent was given yet. It can be given at a counter.'],
  scope: (what: string, why: string) => [`${what}，用于${why}`, `${what.charAt(0).toUpperCase()}${what.slice(1)}, for ${why}`],
  insurerLearns: [
    '预结算时，保险公司会得知就诊机构和金额；赔付后账单如有更正，保险公司有权取得新账单。',
    'A preview of a bill shows the insurer the hospital and the amount. After a payout it gets newer versions of that bill.',
  ],
  until: (date: string) => [`至 ${date}`, `until ${date}`],
  revokedOn: (date: string) => [`${date} 撤回`, `revoked on ${date}`],
  endsToo: (purposes: string) => [
    `同一份授权书中用于${purposes}的授权一并撤回。`,
    `What the same form allows for ${purposes} ends too.`,
  ],
  keep: ['保留', 'Keep'],
  revokeQuestion: (name: string) => [`撤回对${name}的授权？`, `Revoke the consent to ${name}?`],
  revokeEffectOnClaims: [
    '以后出院不再向该公司报案，续保后也须重新授权。保险公司已收到账单的理赔继续办理。已赔付的账单如有更正，保险公司仍可调阅。',
    'Later discharges will not file claims with this insurer, even after a renewal, until a new consent is given. Claims whose bill has arrived go on. An insurer that has paid still gets newer versions of that bill.',
  ],
  revokeEffect: [
    '从现在起，该机构不能再凭授权为此用途查看资料。',
    'From now on, no consent lets this institution read for this purpose.',
  ],

  aboutReminders: ['近期事项', 'What is new or due'],
  noReminders: [
    '暂无待办事项。保障或授权到期前 30 天会在这里提醒。',
    'Nothing waits. You see it here 30 days before cover or a consent ends.',
  ],
  show: ['查看', 'Show'],
});

export const titleWords = defineWords({
  accesses: ['谁看过我的资料', 'Who saw my data'],
  claims: ['我的理赔', 'My claims'],
  claim: ['我的理赔', 'My claim'],
  policies: ['我的保险', 'My insurance'],
  consents: ['我的授权', 'My consents'],
  reminders: ['我的提醒', 'My reminders'],
});

export const tabWords = defineWords({
  accesses: ['调阅记录', 'Accesses'],
  claims: ['理赔', 'Claims'],
  policies: ['我的保险', 'My insurance'],
  consents: ['我的授权', 'Consents'],
  reminders: ['提醒', 'Reminders'],
});

export const requestWords = defineWords({
  revoke: ['撤回', 'Revoke'],
  review: ['有异议？请两位理赔员复核', 'Disagree? Ask two adjusters for a review'],
  withdraw: ['撤回理赔', 'Withdraw the claim'],
});

export const signWords = defineWords({
  revoke: ['确认撤回', 'Yes, revoke'],
  review: ['确认申请', 'Yes, ask for it'],
  withdraw: ['确认撤回', 'Yes, withdraw'],
});

export const didWords = defineWords({
  opened: ['查看', 'opened'],
  copied: ['打印或导出', 'printed or exported'],
  changed: ['修改', 'changed'],
});

export const classWords = defineWords({
  administrative: ['登记信息', 'registration data'],
  bill: ['住院账单', 'hospital bill'],
  clinical_summary: ['出院小结', 'discharge summary'],
  document: ['病历', 'medical record'],
  image: ['影像资料', 'images'],
});

export const purposeWords = defineWords({
  TREAT: ['诊疗', 'treatment'],
  HPAYMT: ['理赔', 'claims'],
  HOPERAT: ['管理和核查', 'administration'],
  PATRQT: ['窗口服务', 'service at a counter'],
  HRESCH: ['科研', 'research'],
  PUBHLTH: ['公共卫生', 'public health'],
  HLEGAL: ['依法调查', 'a legal inquiry'],
  ETREAT: ['急救', 'emergency care'],
});

export const readerWords = defineWords({
  program: ['自动处理系统', 'An automatic system'],
  clinician: ['一位医务人员', 'A clinician'],
  claims_adjuster: ['一位理赔员', 'An adjuster'],
  auditor: ['一位审计人员', 'An auditor'],
  staff: ['一位工作人员', 'An employee'],
});

export const basisWords = defineWords({
  claim: ['依据：您的理赔', 'Because of your claim'],
  consent: ['依据：您的授权', 'With your consent'],
  care: ['依据：该机构自有病历，就诊登记未经核验', 'Its own record; registration not checked'],
  legal: ['依据：法定调取手续', 'Under a legal order'],
  break_glass: ['依据：紧急救治', 'In an emergency'],
  form: ['依据：该机构称您已签署同意书', 'It states that you signed a form'],
});

export const consentStateWords = defineWords({
  effective: ['有效', 'in effect'],
  not_yet_valid: ['尚未生效', 'not yet valid'],
  revoked: ['已撤回', 'revoked'],
  expired: ['已到期', 'expired'],
  not_confirmed: ['未经确认', 'not confirmed'],
});

export const lineWords = defineWords({
  paid_by_others: ['医保和其他保险已付', 'Paid by other insurance'],
  not_covered: ['不在保障范围', 'Items that are not covered'],
  own_share: ['免赔额和自付比例', 'Deductible and your share'],
  not_paid: ['未赔付，原因见通知书', 'Not paid: the letter says why'],
});

export const progressWords = defineWords({
  filed: ['已报案，等待保险公司受理', 'Filed. The insurer has not opened it yet'],
  opened: ['保险公司正在核算', 'The insurer is computing the payout'],
  waiting_paper: ['需要补充材料，详见通知书', 'A document is missing. The letter names it'],
  in_review: ['理赔员正在审核', 'Adjusters are reviewing the claim'],
  decided: ['已核定，等待结算', 'Decided, not settled yet'],
  paid: ['已结算，结果见通知书', 'Settled. The letter has the result'],
  closed: ['已结案，结果见通知书', 'Closed. The letter has the result'],
  withdrawn: ['理赔已撤回', 'The claim was withdrawn'],
  void: ['这笔理赔已作废', 'This claim is void'],
  recovering: ['保险公司正在追回赔款', 'The insurer asks for the payout back'],
});

export const stepWords = defineWords({
  'claims.report': ['医院上报出院', 'The hospital reported the discharge'],
  'claims.file': ['医院报案', 'The hospital filed the claim'],
  'records.receive': ['保险公司收到账单', 'The insurer received the bill'],
  'claims.decide': ['保险公司作出审核意见', 'The insurer assessed the claim'],
  'claims.supplement': ['补交材料', 'A document was brought'],
  'claims.pay': ['结算', 'Settled'],
  'claims.explained': ['通知书送达', 'You got the letter'],
  'claims.request_review': ['申请复核', 'You asked for a review'],
  'claims.withdraw': ['撤回理赔', 'You withdrew the claim'],
  'claims.amend': ['医院更正账单', 'The hospital corrected the bill'],
  'claims.amend_discharge': ['医院更正账单', 'The hospital corrected the bill'],
});

export const reminderWords = defineWords({
  paper_due: ['请补交理赔材料', 'A document is due'],
  letter_waits: ['有一份理赔通知书待查看', 'A letter waits for you'],
  paid: ['理赔已结算', 'A claim was settled'],
  consent_ends: ['授权即将到期', 'A consent ends soon'],
  cover_ends: ['保障即将到期', 'Your cover ends soon'],
});
