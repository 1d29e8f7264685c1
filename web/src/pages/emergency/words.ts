import { count, defineWords, plural } from '../../core';

export const words = defineWords({
  title: ['紧急调阅', 'Emergency'],
  told: [
    '仅限患者无法授权的紧急救治。调阅外院资料后，系统将通知患者，并由本院合规人员复核。',
    "Only for a patient who cannot consent. If you open another hospital's record, the patient is told, and your compliance officer reviews it.",
  ],
  number: ['证件号码', 'ID number'],
  reason: ['紧急事由', 'Reason'],
  find: ['查找资料', 'Find records'],
  noNetwork: [
    '网络暂不可用，无法调阅资料。请电话联系相关医院。',
    'No record opens while the network is down. Telephone the other hospital.',
  ],
  failed: [
    '查询未成功，不代表患者没有就诊资料。请重试，或电话联系相关医院。',
    'The search failed, so the patient may have records. Try again, or telephone the other hospitals.',
  ],
  recordsOf: (person: string) => [`${person} 的就诊资料`, `Records of ${person}`],
  none: ['未查到资料。请对照证件核对号码。', 'No record was found. Compare the number with the card.'],
  noHistory: [
    '本清单不是完整病史：外院未报案理赔的账单、仅存于各院自有系统的病历，均查不到。',
    'This is not a full medical history. A bill without a claim at another hospital is not found, nor what a hospital keeps only in its own system.',
  ],
  lacksEvaluators: [
    '清单不完整：去标识化计算方无应答，部分年份未能查询。',
    'Incomplete: the pseudonym key holders do not answer, so some years were not searched.',
  ],
  lacksOldKey: [
    '清单不完整：本节点没有旧密钥，早期资料未能查询。',
    'Incomplete: this node has no key for records from before the pseudonym key holders.',
  ],
  corrected: (n: number) => [
    `另有 ${n} 份资料已冲红或更正，可能不属于该患者，未列出。`,
    `Left out: ${n} of reversed or corrected reports, which may be another person's.`,
  ],
  erased: (n: number) => [`另有 ${n} 份资料已依申请删除。`, `Left out: ${n} erased at the person's request.`],
  atOthers: (n: number) => [
    `另有 ${n} 份资料由保险公司或主管部门保管，未列出。`,
    `Left out: ${n} kept by insurers or authorities.`,
  ],
  otherClasses: (n: number) => [
    `另有 ${n} 份资料的类型不在患者授权范围内，未列出。`,
    `Left out: ${n} of kinds that the patient's consent does not include.`,
  ],
  noneConsented: ['没有可供调阅的资料。', 'No record is open to you.'],
  registered: ['登记日期', 'Registered'],
  custodian: ['保管机构', 'Kept by'],
  kind: ['资料类型', 'Kind'],
  level: ['敏感级别', 'Level'],
  action: ['操作', 'Action'],
  source: ['账单原始单据', 'Source of a bill'],
  open: ['查看', 'Open'],
  save: ['下载', 'Save'],
  saved: ['已下载。用后请从本机删除该文件。', 'Saved. Delete the file from this computer after use.'],
  tooSecret: ['须经授权，请电话联系', 'Needs a consent. Call that hospital.'],
  notOpened: (name: string) => [
    `资料未能打开。请重试，或电话联系${name}。`,
    `The record did not open. Try again, or telephone ${name}.`,
  ],
  diagnosis: ['诊断', 'Diagnosis'],
  principal: ['主要诊断', 'principal'],
  diagnosisName: ['诊断名称', 'Name'],
  noName: ['见账单原始单据', 'see the source of the bill'],
  withoutName: [
    '账单不含患者姓名，系统已核对其证件号码。姓名见账单原始单据。',
    "A bill has no patient's name. The node has checked its ID number, and the source of the bill has the name.",
  ],
  noDiagnoses: ['账单未载明诊断编码。', 'The bill has no coded diagnosis.'],
  lacksDiagnoses: [
    '原始单据中另有未编码的诊断，请下载查看。',
    'The source document has further diagnoses, without a code. Save it to read them.',
  ],
  day: ['日期', 'Day'],
  item: ['药品及诊疗项目', 'Drug or service'],
  units: ['计费数量（非剂量）', 'Billed units (not a dose)'],
  returned: ['已退', 'returned'],
  noItems: ['账单未载明项目明细。', 'The bill lists no items.'],

  counts: ['紧急调阅统计', 'Emergency accesses'],
  month: ['月份', 'Month'],
  lacksBlocks: [
    '统计不完整：本节点缺少该月的部分区块。',
    'Incomplete: this node lacks blocks of the month, so there may be more.',
  ],
  noAccesses: ['未查到该月的紧急调阅。', 'No emergency access was found in this month.'],
  doctor: ['医生（用户编号）', 'Doctor (user id)'],
  accesses: ['调阅次数', 'Accesses'],
  records: ['资料份数', 'Records'],
  list: ['查看明细', 'List'],
  listAll: (n: number) => [`查看全部 ${count(n)} 次`, `List all ${count(n)}`],
  listIsRecorded: ['查看明细会登记为对相关医生的查询。', 'A list is recorded as a question about each of its doctors.'],
  listed: (n: number) => [`${count(n)} 次紧急调阅。`, `${plural(n, 'emergency access', 'emergency accesses')}.`],
  backToCounts: ['返回统计', 'Back to the counts'],
  provesAll: [
    '证据不限于紧急调阅：它是该医院此期间全部获准调阅的完整清单。只有完整的清单才能证明没有遗漏。',
    "The evidence is not only about emergencies. It has all of the hospital's accesses in the period, because only a whole list proves that none is missing.",
  ],
});

export const kindWords = defineWords({
  administrative: ['登记信息', 'Administrative data'],
  bill: ['账单（诊断与用药）', 'Bill (diagnoses and drugs)'],
  clinical_summary: ['出院小结', 'Discharge summary'],
  document: ['病历文书', 'Document'],
  image: ['影像', 'Image'],
});

export const recordWords = defineWords({
  title: ['病历调阅', 'Patient records'],
  recorded: ['查询和调阅均有记录。', 'Each search and each access is recorded.'],
  consented: [
    '清单含本院资料，以及患者授权范围内的外院资料。',
    "The list has this hospital's records, and those of others that the patient's consent covers.",
  ],
  noConsent: [
    '未查到患者对本院的诊疗授权，仅列出本院资料。患者可到医保局或保管资料的医院办理授权。',
    "No consent for treatment here was found, so the list has only this hospital's records. The patient can consent at the bureau, or at the hospital that keeps the records.",
  ],
  ofOthers: ['凭资料编号调阅（须有患者授权）', "A record by its id, with the patient's consent"],
  id: ['资料编号', 'Record id'],
  aboutId: [
    '由保管资料的医院提供。打开文件后，请核对患者身份。',
    'The hospital that keeps the record gives it to you. Check in the file that it is about your patient.',
  ],
  badId: ['资料编号共 64 位，请完整粘贴。', 'A record id has 64 characters. Paste all of them.'],
  request: ['申请调阅', 'Request the record'],
  refused: (why: string) => [`调阅被拒绝：${why}。`, `The access was refused: ${why}.`],
  notArrived: [
    '资料未能取得。请重试，或电话联系保管医院。',
    'The record did not arrive. Try again, or telephone the hospital that keeps it.',
  ],
});
