import { currency, defineWords, plural } from '../../core';

export const words = defineWords({
  counter: ['窗口服务', 'Counter'],
  discharge: ['出院上报', 'Report a discharge'],
  stays: ['住院记录', 'Stays'],
  nextPerson: ['下一位患者', 'Next person'],
  personNumber: ['证件号码', "Person's number"],
  typeOrScan: ['输入或扫描，按回车', 'Type or scan it, then press Enter'],
  checkCard: ['请先核对本人身份证件。', "Check the person's identity card first."],
  begin: ['开始办理', 'Begin'],
  wrongCheckDigit: [
    '号码的校验位不符，可能输错了。请对照证件核实。',
    'The last digit does not fit the others. Compare the number with the card.',
  ],
  wrongNumber: ['证件号码有误，请对照证件更正。', 'This number is not valid. Compare it with the card.'],
  clearsItself: [
    '查询均有记录；两分钟无操作自动清屏。',
    'Questions are recorded. The page clears after two minutes without use.',
  ],
  form: ['签字单据编号', 'Number of the signed form'],
  formHint: ['本人在窗口签字的单据、扫描件或录音。', 'The paper, scan or recording that the person signed here.'],
  formMissing: ['请填写本人签字单据的编号（须含数字）。', 'Enter the number of the form that the person signed. It has a digit.'],
  done: ['已办理。', 'Done.'],
  choose: ['请选择', 'Select'],
  refresh: ['刷新', 'Refresh'],
  state: ['状态', 'State'],
  actions: ['办理', 'Actions'],
  amount: () => [`金额（${currency()}）`, `Amount (${currency()})`],
  remark: ['说明', 'Remark'],

  claims: ['理赔', 'Claims'],
  noClaims: [
    '没有可在本窗口办理的理赔。出院上报后会自动报案。',
    'This counter has no claim of this person. A reported discharge files one.',
  ],
  stayAndFiling: ['住院及报案时间', 'Stay, filed'],
  insurer: ['保险公司', 'Insurer'],
  letter: ['信函', 'Letter'],
  handOver: ['领取信函', 'Hand over the letter'],
  confirmHandOver: ['登记领取并显示信函', 'Record it and show the letter'],
  letterLanguage: ['信函语言', 'Language of the letter'],
  handedOver: (height: number, more: number) => [
    `已登记领取（区块 ${height}）。${more ? `还有 ${more} 封，请再次领取。` : ''}`,
    `Handed over, recorded in block ${height}.${more ? ` ${more} more to hand over.` : ''}`,
  ],
  review: ['申请复核', 'Ask for a review'],
  withdraw: ['撤回理赔', 'Withdraw'],
  confirmWithdraw: (name: string) => [`撤回在${name}的理赔`, `Withdraw the claim at ${name}`],
  takePaper: ['补交材料', 'Take in a paper'],
  selectPaper: ['请选择材料的扫描件或照片', 'Select a scan or photo of the paper'],
  sendToInsurer: ['提交保险公司', 'Send to the insurer'],
  enterClasses: ['补填医保类别', 'Enter the missing classes'],
  classMissing: ['请为每个项目选择类别。', 'Select a class for each item.'],
  classA: ['甲类', 'Class A'],
  classB: ['乙类', 'Class B'],
  classC: ['丙类（自费）', 'Class C, outside the catalogue'],

  whoMaySee: ['谁可以查看资料', 'Who may see the data'],
  grantee: ['机构', 'Institution'],
  scope: ['资料范围', 'May read'],
  period: ['期限', 'Period'],
  lastDay: ['有效期至', 'Last day'],
  guardian: ['监护人证件号码（未满 18 岁）', "Guardian's number (if under 18)"],
  onlyStay: ['仅限一次住院时，填住院号', 'Stay number, if it is for one stay only'],
  unknownStay: (known: string) => [
    `本院没有上报过这位患者的这个住院号。如已出院，请核对；如尚未出院，请再点一次登记。${known && `已上报：${known}`}`,
    `No stay of this person was reported with this number. Check it. If the stay has not ended, press again. ${known && `Reported: ${known}`}`,
  ],
  termsMissing: ['请选择机构和资料范围。', 'Select the institution and what it may read.'],
  equalHolds: (until: string) => [
    `对该机构已有一份涵盖此范围的有效同意书（${until}）。请确认是否需要再签。`,
    `A consent to this institution with this scope holds already, ${until}. Check that another is needed.`,
  ],
  lacksBill: ['未勾选住院账单，不能凭这份同意书自动报案。', 'Without the hospital bill, this consent files no claim.'],
  newConsent: ['新签同意书', 'New consent'],
  recordConsent: ['登记同意书', 'Record the consent'],
  confirmRevoke: (name: string) => [`撤回对${name}的同意`, `Revoke the consent to ${name}`],
  code: ['一次性授权码', 'One-time code'],
  codeFor: ['用途', 'What it is for'],
  codeFromElsewhere: [
    '本院不能为自己见证。请本人到医保局或其他医院领取。',
    'A hospital cannot attest for itself. The bureau or another hospital gives the code.',
  ],
  issueCode: ['生成授权码', 'Issue the code'],
  codeValid: (time: string) => [
    `${time} 前有效，限用一次。请只交给本人。`,
    `Valid once, until ${time}. Give it only to the person.`,
  ],

  registerPhone: ['登记手机', 'Register the phone'],
  openOnPhone: ['请本人先用手机扫码打开', 'First the person opens this on the phone'],
  localAddress: [
    '此地址只能在本机打开。请向管理员索取节点的对外地址。',
    'This address works on this computer only. Ask your administrator for the public one.',
  ],
  cardChecked: ['已核对身份证件，确为本人', 'I have checked the identity card'],
  phoneCode: ['扫描手机上的登记码', 'Scan the code on the phone'],
  replacesPhone: ['登记后，以前登记的手机随即失效。', 'A phone that was registered before stops working.'],
  wrongCode: [
    '这不是登记码。请清空后重新扫描，并关闭中文输入法。',
    'This is not the code of a phone. Empty the field and scan again.',
  ],
  confirmOnPhone: ['请本人在手机上核对号码并确认。', 'Ask the person to confirm the number on the phone.'],
  scanAgain: ['登记未完成，请重新扫描。', 'The registration was not finished. Scan the code again.'],
  hasPhone: (place: string, time: string) => [`已登记手机：${place}，${time}`, `A phone was registered at ${place}, ${time}`],
  noPhone: ['尚未登记手机。', 'No phone is registered.'],
  unprovenKeys: ['无凭据的密钥', 'Unproven keys'],
  aboutUnproven: ['参保人的这些密钥，本节点未留存登记凭据', 'This node has no evidence that persons asked for these keys'],
  keysOfAll: ['包括其他机构见证的密钥', 'Also those that others vouched for'],
  noUnproven: ['没有缺少凭据的密钥。', 'No key lacks evidence.'],
  key: ['密钥', 'Key'],
  registeredAt: ['登记时间', 'Registered'],
  vouchedBy: ['见证机构', 'Vouched for by'],
  keyFor: ['适用范围', 'Valid for'],
  forCare: ['诊疗', 'Care'],
  removeKey: ['注销', 'Remove'],
  confirmRemoveKey: ['确认注销密钥', 'Remove the key'],
  removeKeyEffect: [
    '注销后该密钥不能再签字。此前用它签署的同意仍然有效，须另行撤回。',
    'The key can then sign nothing. Consents that it signed stay valid until they are revoked.',
  ],
  removePhone: ['挂失或注销', 'Remove a phone'],
  confirmRemove: ['立即注销', 'Remove it now'],
  removeEffect: [
    '已登记或正在登记的手机立即失效。理赔和同意不受影响。',
    'A phone that is registered or was just scanned stops working at once. Claims and consents stay.',
  ],

  stayNumber: ['住院号', 'Stay'],
  reported: ['上报时间', 'Reported'],
  result: ['上报结果', 'Result'],
  waitsFor: ['等待', 'Waits for'],
  waiting: ['待报案', 'Waiting'],
  searchStays: ['住院号、证件号码、保单、理赔号或赔付金额', 'Stay, person, policy, claim or payout'],
  openingIsRecorded: ['点开查看金额，会记一次访问。', 'Opening a stay shows amounts and is recorded.'],
  noStays: ['暂无记录。出院上报后自动显示。', 'There is no such stay. Reported ones appear by themselves.'],
  noStayFound: [
    '本院没有上报过相符的住院。请核对完整号码；不能按姓名查找。',
    'This hospital has reported no such stay. Check the whole number; names find nothing.',
  ],

  checkedFirst: ['先核对账单，确认后才上报。', 'The bill is checked first. Nothing is reported until you say so.'],
  selectFiles: ['选择出院文件，或拖到这里', 'Select discharge files, or drop them here'],
  fileAdvice: [
    '医院系统导出的 FHIR 文件（JSON 或 XML），可一次选多个。更正时上报新文件即可；重复上报不会重复理赔。',
    'FHIR files of the hospital system, in JSON or XML. To correct a stay, report its new file. A file that is sent twice files no second claim.',
  ],
  otherFile: ['重新选择文件', 'Select another file'],
  hasFaults: (n: number) => [`查出 ${n} 处问题，尚未上报`, `${plural(n, 'fault')} found. Nothing is reported yet`],
  readyToReport: ['账单核对无误，可以上报', 'No fault found. Ready to report'],
  report: (n: number) => (n === 1 ? ['上报出院', 'Report the discharge'] : [`上报 ${n} 次住院`, `Report ${n} stays`]),
  numberTwice: [
    '此住院号出现多次，后面的账单可能替换前面的。',
    'This stay number occurs more than once. A later bill may replace an earlier one.',
  ],
  reportAnyway: [
    '不更正也可以上报，但保险公司可能要求补材料，赔付会推迟。',
    'You can report it as it is. Insurers may then ask for papers and pay later.',
  ],
  notReported: (what: string) => [`${what} 未上报。`, `${what} is not reported.`],
  reportedCount: (n: number) =>
    n ? [`已上报 ${n} 次住院`, `${plural(n, 'stay')} reported`] : ['未能上报', 'Nothing was reported'],
  corrected: ['已更正，原理赔作废。', 'Corrected. The earlier claims are void.'],
  claimedAnew: [
    '账单已更正，已按新账单重新理赔，原理赔作废。',
    'The bill was corrected and claimed anew. The earlier claims are void.',
  ],
  billCheck: ['账单核对', 'Bill check'],
  stepReport: ['出院上报', 'Report'],
  stepClaim: ['自动报案', 'Claims'],
  stepDecision: ['商保核定', 'Decisions'],
  stepPayment: ['理赔结算', 'Settlement'],
  notYet: ['尚未上报', 'not yet'],
  someOf: (done: number, all: number) =>
    all > 0 && done === all ? ['已完成', 'done'] : [`${all} 笔中 ${done} 笔已完成`, `${done} of ${all} done`],
  faultCount: (n: number) => (n ? [`${n} 处问题`, plural(n, 'fault')] : ['没有问题', 'no fault']),
  checkSummary: (items: number, n: number) => [
    `${items} 项费用，${n ? `${n} 处问题` : '没有问题'}`,
    `${plural(items, 'item')}, ${n ? plural(n, 'fault') : 'no fault'}`,
  ],
  noFaults: ['金额、类别和日期均未发现问题。', 'No fault was found in amounts, classes and dates.'],
  bill: ['账单', 'Bill'],
  item: (n: number, name: string) => [`第 ${n} 项 ${name}`, `Item ${n}, ${name}`],
  hasNoClass: ['没有医保类别（甲、乙、丙）', 'has no class (A, B or C)'],
  classMayBeAsked: ['保险公司可能要求补填后再核定', 'The insurer may ask for it before it decides'],
  classNotNeeded: ['理赔已核定，不必再补填', 'The claims are decided, so it need not be added'],
  hasNoSplit: ['未注明医保等基金支付了多少', 'the bill does not say what they paid'],
  mayWait: ['可能要补材料', 'Can delay claims'],
  cleared: ['无需处理', 'Nothing to do'],
  onlyNote: ['仅提示', 'Only a note'],

  needsConsent: ['已上报，患者签同意书后自动报案', "Reported. The claim waits for the patient's consent"],
  noClaimFiled: ['已上报，没有商保理赔', 'Reported. No claim was filed'],
  undecided: (n: number) => [`${n} 笔理赔尚未核定`, `${plural(n, 'claim is', 'claims are')} not decided yet`],
  sumInLetter: ['已核定，金额见理赔信函', 'Decided. The letter has the sum'],
  insurersPay: (sum: string) => [`商保赔付 ${sum}`, `Insurers pay ${sum}`],
  insurersPayNothing: ['已核定，商保无赔款', 'Decided. Insurers pay nothing'],
  withdrawn: ['理赔已撤回', 'The claim was withdrawn'],
  withdrawnFrom: (names: string) => [
    `在${names}的理赔已撤回。如需重新报案，须为这次住院另签同意书。`,
    `The claim at ${names} was withdrawn. A new one needs a consent for this stay.`,
  ],
  consentForStay: ['患者专为这次住院另签同意书', 'a new consent for this stay alone'],
  furtherConsent: ['患者为其他保单签同意书', 'a consent for a further policy'],
  filedLater: (what: string, date: string) => [
    `等待${what}。${date} 前具备条件即自动报案。`,
    `This stay waits for ${what}. Until ${date} its claim is then filed by itself.`,
  ],
  wasCorrectedLate: [
    '核定后收到过更正。这里是原账单，患者和金额都可能有误。交给患者前，请与保险公司核实。',
    'A correction came after the decision. This is the first bill: its person and amounts may be wrong. Speak with the insurer before you hand it over.',
  ],
  whoBears: (sum: string) => [`${sum}由谁承担`, `Who bears the ${sum}`],
  payer: ['付款方', 'Payer'],
  funds: ['基金支付', 'Public funds'],
  basicPool: ['医保统筹', 'Basic insurance'],
  seriousIllness: ['大病保险', 'Serious illness'],
  aid: ['救助及其他基金', 'Aid, other funds'],
  asBilled: ['各项基金均按医保结算单', 'All funds as stated on the bill'],
  settled: ['已结算', 'Settled'],
  paid: ['已赔付', 'Paid'],
  paidToPerson: ['已付给患者，计算过程见信函', 'Paid to the patient, as the letter explains'],
  noPayout: ['无赔款', 'No payout'],
  reasonInLetter: ['理由见信函', 'The letter has the reasons'],
  seeLetter: ['见信函', 'see letter'],
  notStated: ['未注明', 'not stated'],
  addSplit: ['请在医院系统中补填后重新上报', 'Add it in the hospital system and report again'],
  dueUnknown: [
    '账单未注明基金支付，无法算出应付金额。请以医保结算单为准。',
    'The amount is unknown: the bill does not say what public funds paid. Use their settlement slip.',
  ],
  patient: ['个人', 'Patient'],
  theRest: ['其余自付和自费费用', 'What nobody else pays'],
  notKnown: ['待定', 'open'],
  total: ['账单合计', 'Total of the bill'],
  patientBears: ['患者最终负担', 'The patient bears in the end'],
  patientBearsAtMost: ['患者最多负担', 'The patient bears at most'],
  afterFunds: ['患者应付（含个人账户支付）', 'Patient pays, in cash or from the account'],
  backFromInsurers: ['商保赔给患者', 'Insurers pay the patient'],
  noSettlement: ['赔款直接付给患者，收费时请勿抵扣。', 'Payouts go to the patient. Do not deduct them.'],
  updatesItself: ['一有结果，本页自动更新。', 'The page updates by itself.'],
  serve: ['为这位患者办理信函、同意书', 'Letters and consents of this patient'],
  recordedIn: (height: number) => [`本次查看已记入区块 ${height}。`, `Your access is recorded in block ${height}.`],
});

export const taskWords = defineWords({
  letters: ['信函与材料', 'Letters, papers'],
  consents: ['同意书', 'Consents'],
  stays: ['本院住院', 'Stays here'],
  accesses: ['访问记录', 'Accesses'],
  phone: ['手机登记', 'Phone'],
});

export const taskHints = defineWords({
  letters: ['领取信函、补交材料、申请复核、撤回理赔', 'Hand over, take in, ask for a review, withdraw'],
  consents: ['签署、撤回，领取一次性授权码', 'Give, revoke, or issue a one-time code'],
  stays: ['理赔进度，费用由谁承担', 'What came of them, and who bears the bill'],
  accesses: ['查询并打印谁看过资料', 'Show and print who saw the data'],
  phone: ['登记新手机，挂失旧手机', 'Register a new one, remove a lost one'],
});

export const codeWords = defineWords({
  consent: ['签同意书', 'Give a consent'],
  revoke: ['撤回同意', 'Revoke a consent'],
  withdraw: ['撤回理赔', 'Withdraw a claim'],
  review: ['申请复核', 'Ask for a review'],
});

export const letterWords = defineWords({
  waits: ['待领取', 'waits'],
  given: ['已送达', 'handed over'],
  on_request: ['可索取', 'on request'],
  asks_for_papers: ['补充材料通知', 'asks for papers'],
  none: ['无', 'none'],
});

export const outcomeWords = defineWords({
  filed: ['已报案', 'filed'],
  invited: ['待签同意书', 'needs consent'],
  unfiled: ['未报案', 'no claim'],
  rejected: ['未受理', 'refused'],
});

export const waitWords = defineWords({
  consent: ['患者同意', "the patient's consent"],
  policy: ['有效保单', 'a policy that covers it'],
  insurer: ['保险公司恢复业务', 'a suspended insurer'],
});

export const reportWords = defineWords({
  new: ['首次上报', 'New'],
  repeated: ['相同内容已上报过，不会重复理赔。', 'The same bill was reported before. No second claim is filed.'],
  correction: [
    '这是更正：上报后原理赔作废，按新账单重新报案。请核对患者：如与原账单不同，这次住院将改记在新患者名下。',
    'This is a correction: earlier claims become void, and new ones are filed. Check the patient: if the first bill names another one, the stay moves to this one.',
  ],
  too_late: [
    '原账单已不能替换。上报后信函暂缓发出，请与保险公司联系处理。如选错了文件或患者，请不要上报。',
    'The earlier bill can no longer be replaced. If you report this one, the letter is held: speak with the insurer. Do not report it if file or patient is wrong.',
  ],
});

export const refusalWords = defineWords({
  fhir_no_person: [
    '患者的证件号码缺失或有误。请在医院系统中更正后重新导出。',
    "The patient's number is missing or wrong. Correct it and export again.",
  ],
  fhir_no_encounter: [
    '文件里没有已出院的住院记录。请办完出院后重新导出。',
    'The file has no finished inpatient stay. Export it after the discharge.',
  ],
  payable_already_decided: [
    '保险公司已按原账单核定，并已得知有更正。其工作人员会与本院联系。',
    'The correction came after a decision.',
  ],
  encounter_already_reported: [
    '这次住院或同一张账单已经上报过。请核对住院号。',
    'This stay or bill was reported before. Check its number.',
  ],
  invoice_already_reported: ['这张票据已用于另一次住院。请核对票据号码。', 'Another stay has this invoice. Check its number.'],
});

export const problemWords = defineWords({
  items_total_mismatch: ['费用明细之和与票据总额不符', 'the items do not add up to the total'],
  invoice_without_total: ['票据缺少总额', 'an invoice has no total'],
  no_invoice: ['缺少票据', 'there is no invoice'],
  payment_parts_mismatch: [
    '各方支付之和与总额不符，可能漏填了基金',
    'the payments do not add up to the total; a fund may be missing',
  ],
  self_pay_exceeds_amount: ['自付金额大于项目金额', 'a self-paid part exceeds its item'],
  discharged_before_admitted: ['出院时间早于入院时间', 'the discharge is before the admission'],
  time_without_hours: ['入院或出院时间只有日期', 'admission or discharge has no time of day'],
  diagnosis_without_code: ['诊断缺少编码', 'a diagnosis has no code'],
  quantity_unreadable: ['项目数量无法识别', 'a quantity cannot be read'],
  other_encounters_named: ['有项目属于另一次就诊', 'items name another stay'],
  currency_absent: ['金额未注明币种', 'amounts have no currency'],
  catalogue_class_unreadable: ['医保类别无法识别', 'a class cannot be read'],
  base_cost_item_added: ['差额已补记为基础费用', 'the difference was added as base cost'],
  item_date_incomplete: ['项目日期不完整', 'the date of an item has no day'],
});
