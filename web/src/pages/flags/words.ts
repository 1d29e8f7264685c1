import { defineWords, plural, shortId, wordFor } from '../../core';

export const stateWords = defineWords({
  open: ['待核查', 'Open'],
  confirmed: ['违规', 'Violation'],
  unfounded: ['未违规', 'No violation'],
});

export const actWords = defineWords({
  stop: ['拦截', 'Stop'],
  mark: ['标记', 'Mark'],
  emergency: ['紧急调阅', 'Emergency'],
});

/** By the ids of examples/risk/default.json, and of the flags that need no rule. */
export const ruleWords = defineWords({
  'empty-bed': ['疑似挂床住院', 'Days without treatment'],
  'split-stay': ['疑似分解住院', 'Readmission soon after a discharge'],
  'bed-days': ['床位费超住院天数', 'More bed fees than days'],
  'ward-round-days': ['诊查费超住院天数', 'More ward round fees than days'],
  'nursing-twice': ['护理费重复收费', 'Nursing charged twice'],
  'only-women': ['限女性的诊断', 'Diagnosis only for women'],
  'only-men': ['限男性的诊断', 'Diagnosis only for men'],
  'only-newborns': ['限新生儿的诊断', 'Diagnosis only for newborns'],
  albumin: ['白蛋白无适应症', 'Albumin without an indication'],
  'swapped-bed': ['疑似串换床位项目', 'Bed billed under another code'],
  'two-hospitals': ['同期两院住院', 'Stays at two hospitals at once'],
  'many-persons': ['短时调阅多人病历', 'Records of many persons opened'],
  'at-night': ['夜间调阅多人病历', 'Many records opened at night'],
  'no-visit': ['无就诊关系调阅', 'Access without a visit'],
  colleague: ['无就诊关系调阅同事病历', "Access to a colleague's record"],
  'same-surname': ['无就诊关系调阅同姓人员病历', 'Access to a person of the same surname'],
  'no-task': ['无业务关联调阅', 'Access without a task'],
  'many-forms': ['短时登记大量表单', 'Many forms in a short time'],
  sample: ['随机抽检', 'Random sample'],
  emergency: ['紧急调阅', 'Emergency'],
});

/** A rule that the institution has written has no other name than its id. */
export const ruleName = (id = '') => (id in ruleWords ? wordFor(ruleWords, id) : words.ownRule(id));

export const barWords = defineWords({
  stop: [
    '理赔员作出决定或医院更正账单后，拦截自动解除。',
    'A stop closes when an adjuster decides the claim, or when the hospital corrects the bill.',
  ],
  role: [
    '账单疑点由理赔员办结，其他疑点由合规人员办结。',
    'An adjuster closes a flag on a bill. A compliance officer closes the others.',
  ],
  own: ['此疑点涉及您本人，须由其他合规人员办结。', 'This flag is about you, so another officer closes it.'],
  enrolled: ['该被保险人由您办理参保，须由其他理赔员办结。', 'You enrolled this person, so another adjuster closes the flag.'],
});

export const words = defineWords({
  title: ['风控疑点', 'Flags'],
  note: ['拦截须先审后付，标记不影响赔付。', 'A stop holds the payment until an adjuster decides. A mark holds nothing.'],
  waiting: ['待处理', 'Waiting'],
  noneWaits: ['没有待处理的疑点。', 'No flag is waiting.'],
  none: ['没有此类疑点。', 'No flag has this result.'],
  flag: ['疑点', 'Flag'],
  kind: ['类型', 'Kind'],
  about: ['对象', 'About'],
  claim: ['理赔', 'Claim'],
  opened: ['发现时间', 'Found'],
  due: ['办理期限', 'Due'],
  state: ['状态', 'State'],
  dueOn: (day: string) => [`${day} 到期`, `due ${day}`],
  overdue: (day: string) => [`已于 ${day} 逾期`, `overdue since ${day}`],
  awaitsCorrection: ['违规，待医院更正', 'Violation, awaits a corrected bill'],
  confirm: ['确认违规', 'Confirm violation'],
  details: ['详情', 'Details'],
  openClaim: ['打开理赔', 'Open the claim'],
  otherClaim: ['关联理赔', 'Other claim'],
  rule: ['规则', 'Rule'],
  ownRule: (id: string) => [`自定规则“${id}”`, `Own rule “${id}”`],
  atRisk: ['风险金额', 'Amount at risk'],
  statedReason: ['医生填写的理由', "The doctor's reason"],
  records: ['调阅的病历', 'Opened records'],
  accesses: (n: number) => [`操作明细（${n} 条）`, `What this user did (${plural(n, 'entry', 'entries')})`],
  began: ['开始时间', 'Began'],
  onlySearched: ['该医生只查找了资料，未调阅。', 'The doctor searched, and opened no record.'],
  unnamed: (id: string) => [`未登记姓名的用户（${id}）`, `User without a name (${id})`],
  whoNames: ['安全管理员可在“用户”页面补录姓名。', 'A security administrator enters names on the page Users.'],
  onlyFirst: ['仅列出前 1,000 条。', 'The list has only the first 1,000.'],
  time: ['时间', 'Time'],
  person: ['证件号码', 'Person'],
  closedBy: ['办结人', 'Closed by'],
  program: ['系统自动', 'automatic'],
  reason: ['核查意见', 'Reason'],
  reasonMissing: ['请填写核查意见。', 'Enter a reason.'],
  closeAs: (result: string) => [`按“${result}”办结`, `Close as ${result.toLowerCase()}`],
  movesNoMoney: ['办结不改变赔款，请通知医院更正账单。', 'Closing moves no money. Ask the hospital to correct the bill.'],
  willBeTold: (n: number) => [
    `确认违规后，将向 ${n} 人发送违规调阅通知，且无法撤回。`,
    `You confirm that this was improper. ${plural(n, 'person')} will get a notice, which cannot be taken back.`,
  ],
  nobodyIsTold: ['确认违规后，本次不发送通知。', 'You confirm that this was improper. Nobody gets a notice.'],

  report: ['月度概览', 'The month'],
  month: ['月份', 'Month'],
  flags: ['疑点数', 'Flags'],
  stops: ['拦截数', 'Stops'],
  ofThem: (stops: number, open: number) => [
    `拦截 ${stops} 个，待核查 ${open} 个`,
    `${plural(stops, 'stop')}, ${open} still open`,
  ],
  share: ['违规率', 'Share of violations'],
  ofClosed: (confirmed: number, closed: number) => [
    `已办结 ${closed} 个，违规 ${confirmed} 个`,
    `${closed} closed, ${plural(confirmed, 'violation')}`,
  ],
  saved: ['拦截减损金额', 'Saved by stops'],
  savedNote: ['每次就诊只计一次', 'each stay counts once'],
  savedByRule: ['各规则减损金额', 'Saved by rule'],
  savedTwice: ['多条规则拦截同一账单时分别计入。', 'A bill that several rules stopped counts for each.'],
  bills: ['筛查账单数', 'Bills screened'],
  billsNote: (unchecked: number, duplicates: number) => [
    `信息不全 ${unchecked} 份，疑似重复 ${duplicates} 份`,
    `${unchecked} not fully checked, ${plural(duplicates, 'probable duplicate')}`,
  ],
  notChecked: ['未能检查', 'Not checked'],
  byRule: ['按规则', 'By rule'],
  byHospital: ['按医院', 'By hospital'],
  byMember: ['按办结人', 'By closing user'],
  hospital: ['医院', 'Hospital'],
  charts: ['图表', 'Charts'],
  tables: ['表格', 'Tables'],
  moreRows: (n: number) => [`另有 ${n} 项，见表格。`, `The table has ${n} more.`],
  quietMonth: ['该月没有疑点。', 'This month has no flag.'],
  lacksBlocks: (days: string) => [
    `本节点缺少以下日期的区块，人员检查不完整：${days}`,
    `The check of staff is incomplete, because this node lacks blocks of: ${days}`,
  ],

  rules: ['风控规则', 'Rules'],
  version: (n: number) => (n ? [`第 ${n} 版`, `version ${n}`] : ['默认规则', 'default rules']),
  ruleCount: (n: number) => [`${n} 条规则`, plural(n, 'rule')],
  defaultRuns: [
    '当前使用默认规则。核对价格及其他适应症，需要本市的目录。',
    "The default rules are running. Prices and other indications need the city's lists.",
  ],
  chooseRules: ['选择规则文件', 'Choose a rules file'],
  addList: ['添加目录文件', 'Add a list'],
  publish: ['发布规则', 'Publish the rules'],
  published: ['新规则已生效。', 'The new rules are in force.'],
  download: ['下载现行规则', 'Download the rules'],
  downloadPublic: ['下载公开规则', 'Download the public rules'],
  run: ['立即检查人员', 'Check the staff now'],
  ran: (n: number) => [`检查完毕，新增疑点 ${n} 个。`, `The check found ${plural(n, 'new flag')}.`],
  noVisits: ['尚未导入就诊记录，相关规则未运行。', 'The node has no visits, so the rules that need them did not run.'],
});

/** The node gives the first digits of the id for a member whose name nobody has entered. */
export const isUnnamed = (name?: string, member?: string | null) => Boolean(member) && name === shortId(member ?? '');

/** Without a name, the program acted. */
export const staffName = (name?: string, member?: string | null) =>
  name && isUnnamed(name, member) ? words.unnamed(name) : name || words.program;
