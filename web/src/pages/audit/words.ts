// Words of the questions and of taking evidence.

import { count, defineWords, plural } from '../../core';

export const topicWords = defineWords({
  person: ['按个人', 'Person'],
  record: ['按病历', 'Record'],
  institution: ['按机构', 'Institution'],
  claim: ['按理赔', 'Claim'],
  invoice: ['按票据', 'Invoice'],
  employee: ['按工作人员', 'Employee'],
  acted: ['查经办人', 'Who acted'],
});

export const listWords = defineWords({
  reads_by_institution: ['该机构所作的调阅', 'Steps of its accesses'],
  reads_at_institution: ['对该机构病历的调阅', 'Steps of accesses to its records'],
  denials_by_institution: ['被拒绝的调阅', 'Refused accesses'],
  claims_of_insurer: ['收到的理赔', 'Claims that it received'],
  reports_of_institution: ['上报的出院', 'Stays that it reported'],
});

export const periodWords = defineWords({
  all: ['全部时间', 'Since the chain began'],
  thisMonth: ['本月', 'This month'],
  lastMonth: ['上月', 'Last month'],
  thisYear: ['今年', 'This year'],
  other: ['自选日期…', 'Other days…'],
});

export const words = defineWords({
  title: ['审计查询', 'Audit search'],
  ask: ['查询', 'Search'],
  number: ['证件号码', 'ID number'],
  reason: ['查询事由（仅本机构留存）', 'Reason (stays in your institution)'],
  statedReason: ['事由', 'Reason'],
  periodField: ['期间', 'Period'],
  from: ['起始日期', 'First day'],
  to: ['截止日期', 'Last day'],
  reversed: ['截止日期早于起始日期，请修改。', 'The last day is before the first day. Correct one of them.'],
  notBegun: ['起始日期晚于今天，请修改。', 'The period has not begun. Choose an earlier first day.'],
  period: (from: string, to: string) => (from ? [`${from} 至 ${to}`, `${from} to ${to}`] : [`截至 ${to}`, `until ${to}`]),
  personQuestion: ['谁调阅过此人的数据？', "Who accessed a person's data?"],
  unknownPerson: [
    '链上没有与该号码关联的保单、授权或病历，所选期间内也没有调阅记录，请核对号码和期间。医院查不到其他医院未立案的账单，医保局可以查到。',
    'The chain connects no policy, consent or record with this number, and no access in this period; check both. Only a bureau or regulator also finds the unclaimed bills of all hospitals.',
  ],
  willBeRecorded: [
    '查询会先登记再答复，其他机构看不到您查询的对象。',
    'Your question is recorded first. Other institutions do not see what it is about.',
  ],
  recordQuestion: ['谁调阅过这份病历？', 'Who accessed a record?'],
  recordId: ['病历编号（前 8 位即可）', 'Record (the first 8 digits are enough)'],
  findRecord: [
    '可在下方选择一笔理赔查看其账单，或在个人的调阅记录中点击病历。',
    "Choose a claim below for its bill, or click on a record in a person's accesses.",
  ],
  institutionQuestion: ['一家机构调阅了什么，哪些被拒绝？', 'What did an institution access, and what was refused?'],
  institution: ['机构', 'Institution'],
  list: ['查询内容', 'List'],
  member: ['用户', 'User'],
  about: ['对象', 'About'],
  step: ['事项', 'Step'],
  block: ['区块', 'Block'],
  claim: ['理赔', 'Claim'],
  filed: ['报案时间', 'Filed'],
  hospital: ['医院', 'Hospital'],
  insurer: ['保险公司', 'Insurer'],
  state: ['状态', 'State'],
  entries: (list: string, n: number, hasMore: boolean) => [
    `${list}：${hasMore ? '至少' : '共'} ${count(n)} 条。`,
    `${list}: ${hasMore ? 'at least ' : ''}${plural(n, 'entry', 'entries')}.`,
  ],
  noEntry: ['此期间没有记录，可换一个期间再查。', 'No entry in this period. Try another one.'],
  noneRefused: ['未查到此期间被拒绝的调阅。', 'No refused access was found in this period.'],
  openQuestion: ['查看查询内容', 'What was asked'],
  searchClaims: ['证件号码、住院号、保单号、理赔号或金额', 'ID number, stay number, policy, claim or amount'],
  filterAccesses: ['机构、用户、用途、病历、理赔号或结果', 'Institution, user, purpose, record, claim or outcome'],
  filtered: (text: string) => [`仅列出符合“${text}”的记录。`, `Only rows that match "${text}" are listed.`],
  noMatch: ['没有符合条件的记录，请核对搜索内容。', 'Nothing matches. Check what you typed.'],
  tooManyClaims: ['符合条件的理赔过多，请改用证件号码或理赔号搜索。', 'Too many claims match. Search for a person or a claim.'],
  noClaims: ['还没有理赔。医院上报出院后会显示在这里。', 'No claim yet. One appears when a hospital reports an insured stay.'],
  chart: ['调阅与依据', 'Accesses and legal basis'],
  inForce: ['依据有效期', 'basis in force'],
  access: ['调阅', 'access'],
  refused: ['已拒绝', 'refused'],
  moreLanes: (n: number) => [`另有 ${n} 项依据未画出，全部调阅见下表。`, `${n} more are not drawn. The table has all accesses.`],
  recorded: ['本次查询已留痕', 'Your question is recorded too'],
  recordedAt: (height: number) => [
    `区块 ${count(height)} 记有机构、人员和时间，不含查询对象。`,
    `Block ${count(height)}: which institution, which user, when. Not about whom you asked.`,
  ],
  notProved: ['不能证明的事项', 'What it does not prove'],
  outside: [
    '系统之外的调阅（如拍摄屏幕），以及所填用途是否属实。',
    'Accesses outside the system, such as a photo of a screen, and whether a stated purpose is true.',
  ],
  refusedElsewhere: [
    '以下两类被拒的请求只记在各机构的工作人员日志中：领取通知书；填错就诊登记的调阅。',
    "Two kinds of refusal appear only in staff logs: of a letter, and of a read under another patient's visit.",
  ],
  asTable: ['导出表格', 'For a spreadsheet'],
  aboutCsv: ['仅含本页列出的调阅，不能作为证据。', 'It has only the accesses that this page lists. It is not evidence.'],
  saveCsv: ['保存为 CSV', 'Save as CSV'],
  notInList: (what: string) => [`未列入：${what}`, `Not included: ${what}`],
  takeEvidence: ['导出证据', 'Take evidence'],
  provesList: [
    '可证明此期间的链上记录无遗漏、无增改。任何人均可离线验证，不依赖出具方或任何节点。',
    'It proves that no entry on the chain is missing, added or changed. Anyone can check it offline, without trusting you or a node.',
  ],
  nothingToProve: ['没有可以出具证据的记录。', 'There is no entry to prove.'],
  namePerson: ['注明证件号码（医保局签名）', 'Name the person (signed by the bureau)'],
  withAmounts: ['注明金额与原因（供法院使用）', 'With amounts and reasons, for a court'],
  saveEvidence: ['保存证据文件', 'Save the evidence'],
  saved: (n: number) => [
    `已保存 ${n} 个证据文件和验证页面。创世文件请收件人另向其他机构索取。`,
    `Saved: ${plural(n, 'evidence file')} and the verify page. The recipient gets the genesis file from another institution.`,
  ],
  asRecipient: ['以收件人身份验证', 'Verify it as a recipient'],
  ownGenesis: [
    '此处使用本节点的创世文件；收件人应使用其他机构提供的。',
    "This uses your node's genesis file. A recipient uses that of another institution.",
  ],
  notInEvidence: (what: string) => [`证据中不含：${what}`, `Not in the evidence: ${what}`],
  lacksRefused: (n: number) => [
    `${n} 次被拒绝的调阅。医保局可按机构查询并导出。`,
    `${plural(n, 'refused access', 'refused accesses')}. The bureau can prove them by institution.`,
  ],
  lacksCorrections: (n: number) => [
    `医院事后对其中 ${n} 条记录所作的更正。`,
    `that hospitals have corrected ${n} of these rows.`,
  ],
  lacksStaff: (n: number) => [`来自本机构工作人员日志的 ${n} 条记录。`, `${plural(n, 'row')} of this institution's staff log.`],
  lacksPersons: (n: number) => [
    `程序是代谁调阅的（${n} 条）。`,
    `the persons for whom an automatic access was made, ${plural(n, 'row')}.`,
  ],
  lacksBill: (name: string) => [
    `对${name}一份账单的调阅，可由其经办人出具证据。`,
    `accesses to a bill of ${name}. Its clerk can prove them.`,
  ],
});

export const consentWords = defineWords({
  grantee: ['获授权的机构', 'Given to'],
  attestor: ['见证机构', 'Confirmed by'],
  revoked: ['撤回时间', 'Revoked'],
  showForm: ['查看授权书与经办人', 'Show the form, and who recorded it'],
  form: ['授权书编号', 'Form'],
  clerk: ['经办人', 'Taken down by'],
  lists: ['名单登记', 'By agreed list'],
  recordedIn: ['本次查看登记于区块', 'Your access is in block'],
  noForm: [
    '本机构没有这份授权书。请向见证机构查询；凭一次性授权码办理的，见其工作人员日志。',
    'No form of this consent is kept here. Ask the institution that confirmed it. For a one-time code, see its staff log.',
  ],
});

export const invoiceWords = defineWords({
  question: ['这张票据是否重复报销？', 'Was an invoice submitted twice?'],
  doubled: ['多家机构上报了同一张票据。', 'Several institutions reported this invoice.'],
  kind: ['票据种类', 'Kind of invoice'],
  tax: ['财政或税务票据', 'Tax invoice'],
  own: (name: string) => [`${name}自编号`, `Own number of ${name}`],
  code: ['票据代码', 'Invoice code'],
  number: ['票据号码', 'Invoice number'],
  unknown: ['未查到该票据的上报记录。请核对代码和号码。', 'No report of this invoice was found. Check code and number.'],
  once: ['该票据已受理一次，未发现重复提交。', 'Submitted once. No other attempt was found.'],
  noneStands: ['该票据的上报均已撤回。', 'Each report of this invoice was taken back.'],
  oneStands: ['该票据现有一次有效上报，另有上报已撤回。', 'One report stands. Another was taken back.'],
  takenBack: ['曾受理，后撤回', 'accepted, later taken back'],
  several: ['该票据号码用于多次住院。', 'Accepted for several stays.'],
  again: (n: number) => [`该票据又被提交 ${n} 次，均被拒绝。`, `Submitted again and refused: ${plural(n, 'attempt')}.`],
  accepted: (n: number) => [`已受理，${n} 笔理赔`, `accepted, ${plural(n, 'claim')}`],
  duplicate: ['已拒绝：票据此前已上报', 'refused: it was reported before'],
  proves: [
    '证明查到的每一次被拒提交和重复上报，但不证明此外没有其他提交。',
    'It proves each refused or doubled report that was found, but not that there were no others.',
  ],
  older: [
    '本节点缺少早期区块，可能缺少部分提交记录。请向其他节点查询。',
    'Attempts and reports in older blocks, which this node lacks. Ask another node.',
  ],
  withoutCode: [
    '该号码没有票据代码，链上无法判断是否为同一张票据，请比对账单。',
    'The number has no code, so the chain cannot tell whether this is one invoice. Compare the bills.',
  ],
  searched: (from: number, to: number) => [
    `已检索区块 ${from} 至 ${to}。现行有效的上报均已列出，这一点是确定的。被拒绝或已撤回的提交没有完整清单，以上仅为本节点查到的。`,
    `Blocks ${from} to ${to} were searched. The reports that stand are all that the chain has; this is certain. The other rows are in no complete list: they are what this node found.`,
  ],
});
