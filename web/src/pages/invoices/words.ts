import { defineWords } from '../../core';

export const words = defineWords({
  invoices: ['票据审核', 'Invoices'],
  enter: ['录入票据', 'Enter an invoice'],
  aboutOffice: [
    '网络外医药机构的票据，受理后送达此人的全部保险公司。',
    "Bills from outside the network. An accepted one reaches all the person's insurers.",
  ],
  aboutSender: [
    '网络外医药机构的票据，由异地结算中心查验后受理。',
    'Bills from outside the network. The clearing centre checks them.',
  ],
  waiting: ['待审核', 'Waiting'],
  all: ['全部', 'All'],
  none: ['暂无票据。', 'No invoice.'],
  submitted: ['已提交的票据', 'Invoices that were handed in'],
  notCurrent: ['异地结算中心暂未应答，状态可能不是最新。', 'The clearing centre has not answered, so a state may be old.'],
  invoice: ['票据', 'Invoice'],
  person: ['证件号码', 'ID number'],
  findPerson: ['按证件号码查找', 'Find by ID number'],
  sender: ['提交机构', 'Handed in at'],
  sent: ['提交时间', 'Handed in on'],
  state: ['状态', 'State'],
  claims: ['理赔', 'Claims'],
  back: ['返回列表', 'Back to the list'],
  open: ['查看票据', 'Open the invoice'],

  addScans: ['添加照片或 PDF', 'Add photos or a PDF'],
  scan: (n: number) => [`票据影像 ${n}`, `Scan ${n}`],
  scans: ['票据影像', 'Scans'],
  noScans: ['影像已删除或尚未送达。', 'The scans are erased, or have not arrived.'],
  savePdf: ['下载 PDF', 'Save the PDF'],
  enlarge: ['放大', 'Enlarge'],
  remove: ['移除', 'Remove'],
  scansMissing: ['请先添加票据的照片或 PDF。', 'First add photos or a PDF of the invoice.'],
  noScanFile: (name: string) => [`${name} 不是 PDF、JPEG 或 PNG 文件。`, `${name} is not a PDF, JPEG or PNG file.`],
  tooLarge: ['最多 20 个文件，合计不超过 16 MiB。', 'Add at most 20 files, with 16 MiB in all.'],
  typeBill: ['同时录入账单（选填）', 'Also type the bill (optional)'],
  send: ['提交', 'Hand in'],
  wasSent: ['已提交，等待异地结算中心审核。', 'Handed in. The clearing centre will check it.'],
  wasSentBefore: ['这些文件此前已提交，未重复提交。', 'These files were handed in before, so nothing was added.'],

  kind: ['就医类型', 'Kind of bill'],
  hospital: ['医院或药店', 'Hospital or pharmacy'],
  patient: ['患者姓名', "Patient's name"],
  from: ['入院日期', 'Admitted'],
  to: ['出院日期', 'Discharged'],
  day: ['就医或购药日期', 'Day'],
  diagnoses: ['诊断编码（ICD-10）', 'Diagnoses (ICD-10)'],
  diagnosesHint: ['主要诊断在前，用空格分隔。', 'The principal one first, with spaces between them.'],
  prescription: ['处方编号', 'Number of the prescription'],
  prescriber: ['处方医院', 'Hospital that prescribed'],
  prescribedOn: ['处方日期', 'Day of the prescription'],
  registration: ['特病备案编号', 'Number of the registration'],
  disease: ['特病病种编码', 'Code of the special disease'],
  settlement: ['医保结算 ID', 'Settlement number'],
  facts: ['就医情况', 'Facts of the bill'],
  notStated: ['未注明', 'Not stated'],
  invoiceNumber: (n: number) => [`第 ${n} 张票据`, `Invoice ${n}`],
  code: ['票据代码', 'Invoice code'],
  number: ['票据号码', 'Invoice number'],
  digitalHint: ['数电票没有票据代码，只填 20 位号码。', 'A fully digital invoice has no code, and a number of 20 digits.'],
  total: ['金额合计', 'Total'],
  item: ['费用类别或项目', 'Category or item'],
  itemCode: ['项目编码（选填）', 'Code (optional)'],
  itemClass: ['目录类别', 'Class'],
  amount: ['金额', 'Amount'],
  choose: ['请选择', 'Select'],
  addLine: ['添加一行', 'Add a line'],
  addInvoice: ['添加一张票据', 'Add an invoice'],
  badAmount: (label: string) => [`${label}不是有效金额。`, `${label} is not a valid amount.`],
  classMissing: ['请为每一行选择目录类别。', 'Select the class of each line.'],
  linesDiffer: (sum: string) => [`各行合计 ${sum}，与金额合计不符。`, `The lines add up to ${sum}, which is not the total.`],
  fundsAbove: ['各项基金支付之和超过金额合计。', 'The funds have paid more than the total.'],
  typedElsewhere: [
    '已录入的账单含有本表单无法显示的内容。可下载后修改并上传，或重新填写。',
    'The typed bill has parts that this form cannot show. Save, edit and select that file, or type the bill anew.',
  ],
  saveBill: ['下载账单文件', 'Save the typed bill'],
  selectBill: ['改用账单文件', 'Use a file instead'],
  useForm: ['改用表单', 'Use the form'],

  checked: ['票据查验记录号', 'Reference of the check'],
  checkedHint: ['先在财政或税务平台查验每张票据。', 'First check each invoice at the finance authority.'],
  accept: ['受理', 'Accept'],
  correct: ['更正账单', 'Correct the bill'],
  sendBack: ['退回', 'Return'],
  reverse: ['冲红', 'Reverse'],
  confirmReturn: ['退回并通知本人', 'Return it, with a notice'],
  confirmReverse: ['冲红并通知本人', 'Reverse it, with a notice'],
  reason: ['原因（被保险人可见）', 'Reason (the person reads it)'],
  reverseEffect: ['已支付的赔款将成为多付款，由保险公司追回。', 'What insurers have paid becomes an overpayment.'],
  version: (n: number) => [`账单第 ${n} 版`, `version ${n} of the bill`],

  recordConsent: ['登记授权', 'Record the consent'],
  consentAbout: (insurer: string) => [
    `被保险人授权${insurer}为理赔调阅本次账单。`,
    `The person lets ${insurer} read this bill for a claim.`,
  ],
  consentNow: ['去授权', 'Give consent'],
  consentAtCounter: ['该授权已办理，或须到医保局窗口办理。', "This consent is given already, or needs the bureau's counter."],
  sendOwn: ['票据报销', 'Send an invoice'],
  aboutOwn: [
    '就医医院未接入网络的，请上传同一次就医的票据、费用清单和出院小结。提交一次，即送达您的全部保险公司，赔款转入银行账户。',
    'If your hospital is outside the network, add the invoices, list of charges and discharge summary of one stay or visit. They reach all your insurers, who pay by bank.',
  ],
  toClaim: ['查看理赔', 'Open the claim'],
});

export const stateWords = defineWords({
  sending: ['正在送达', 'On its way'],
  waiting: ['待审核', 'Waits for its check'],
  accepted: ['已受理', 'Accepted'],
  returned: ['已退回', 'Returned'],
  reversed: ['已冲红', 'Reversed'],
  erased: ['已删除', 'Erased'],
});

export const lackWords = defineWords({
  consent: (insurer: string) => [`${insurer}：尚未授权`, `${insurer} needs a consent`],
  stay_consent: (insurer: string) => [`${insurer}：须对本次账单单独授权`, `${insurer} needs a consent for this bill`],
  premium: (insurer: string) => [`${insurer}：保费尚未扣缴`, `${insurer} waits for the premium`],
});

export const kindWords = defineWords({
  stay: ['住院', 'Inpatient stay'],
  outpatient: ['普通门急诊', 'Ordinary visit'],
  'special-outpatient': ['特病门诊', 'Special outpatient visit'],
  sale: ['药店购药', 'Pharmacy sale'],
});

export const fundWords = defineWords({
  'basic-pool': ['医保统筹基金支付', 'Basic insurance paid'],
  'serious-illness': ['大病保险支付', 'Serious-illness insurance paid'],
  aid: ['医疗救助支付', 'Medical aid paid'],
  'other-funds': ['其他基金或保险支付', 'Other funds or insurers paid'],
});

export const classWords = defineWords({ A: ['甲类', 'A'], B: ['乙类', 'B'], C: ['丙类（自费）', 'C'] });

export const valueWords = defineWords({
  yes: ['是', 'Yes'],
  no: ['否', 'No'],
  3: ['三级', 'Grade 3'],
  2: ['二级', 'Grade 2'],
  1: ['一级', 'Grade 1'],
  none: ['未定级', 'No grade'],
});

export const statedWords = defineWords({
  settled: ['已经医保结算', 'Settled by basic insurance'],
  hospital_grade: ['医院等级', 'Hospital grade'],
  away: ['异地就医', 'Out of town'],
  referral: ['已转诊或备案', 'Referred'],
  emergency: ['急诊', 'Emergency'],
});
