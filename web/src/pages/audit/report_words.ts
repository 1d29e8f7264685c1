import { count, defineWords, type GetAnswer, plural } from '../../core';
import type { PersonAnswer } from './access_words';

export type Reported = NonNullable<PersonAnswer['reported']>[number];
export type System = GetAnswer<'/v1/audit/reports'>['systems'][number];

export const kindWords = defineWords({
  opened: ['查看', 'opened'],
  listed: ['检索', 'listed'],
  copied: ['打印或导出', 'copied'],
  changed: ['修改', 'changed'],
});

export const systemStateWords = defineWords({
  reporting: ['正常上报', 'reporting'],
  overdue: ['逾期未报', 'overdue'],
  ended: ['已停用', 'ended'],
});

export const reportWords = defineWords({
  title: ['院内系统日志', 'Access logs'],
  note: ['各机构自有系统上报的调阅记录', 'What the own systems of each institution report'],
  none: ['尚无系统接入。', 'No system is connected yet.'],
  onlyReported: ['机构自行上报', 'only reported'],
  staff: ['工作人员', 'staff'],
  unnamed: ['未记录操作人', 'reader not named'],
  times: (kind: string, n: number) => [`${kind} ${n} 次`, n === 1 ? kind : `${kind}, ${n} times`],
  summary: (enforced: number, refused: number, reported: number) => [
    `经链上核验的调阅 ${enforced} 次，被拒绝 ${refused} 次；机构自行上报 ${reported} 次。`,
    `${plural(enforced, 'access', 'accesses')} checked by the chain, ${refused || 'none'} refused; ${reported} only reported.`,
  ],
  stated: [
    '“机构自行上报”的调阅发生在该机构自己的系统中，是否真实、完整由该机构负责。',
    "Reported accesses took place in an institution's own system. Only the institution states that they are true and complete.",
  ],
  notProved: [
    '机构上报的调阅是否真实、完整，以及是否属于此人。',
    "That reported accesses are true, complete, and this person's.",
  ],
  showListed: (n: number) => [`同时显示出现在检索结果中的 ${n} 次`, `Also show ${plural(n, 'result')} of searches`],
  period: (from: string, until: string) => [`已上报 ${from} 至 ${until} 的日志`, `log from ${from} until ${until}`],
  noPeriod: ['尚无完整上报的时段', 'no period is completely reported yet'],
  standing: (name: string, period: string, missing: number) => [
    `${name}：${period}，${missing ? `至少缺失 ${missing} 条` : '是否有缺失不详'}。`,
    `${name}: ${period}, ${missing ? `at least ${plural(missing, 'line')} missing` : 'not known whether lines are missing'}.`,
  ],
  notYet: (count: number, until: string) => [
    `不含尚未上报的调阅。另有 ${count} 个系统上报日志，其中进度最慢的上报至 ${until}。`,
    `Accesses that are not reported yet are not included. Of ${plural(count, 'further log')}, the earliest ends at ${until}.`,
  ],
  withoutLog: (n: number) => [
    `${n} 家医院未上报调阅日志，不含其院内系统中的调阅。`,
    `Accesses in the own systems of ${plural(n, 'hospital')} without an access log.`,
  ],
  shorter: (n: number) => [
    `${n} 个院内系统在其日志开始之前或终止之后的调阅。`,
    `The time before the start or after the end of ${plural(n, 'access log')}.`,
  ],
  behind: (n: number) => [
    `${n} 个院内系统尚未上报的最近调阅。`,
    `The newest accesses in ${plural(n, 'system')}, which are not reported yet.`,
  ],
  lostLines: (n: number) => [
    `至少 ${n} 条日志缺失或未匹配到患者，可能涉及此人。`,
    `At least ${plural(n, 'log line')} missing or without a patient, possibly about this person.`,
  ],
  reported_in_older_blocks: [
    '早期区块中上报的调阅，该节点没有这些区块。',
    'Reported accesses in older blocks, which the node does not have.',
  ],
  institution: ['机构', 'Institution'],
  system: ['系统', 'System'],
  systemHint: ['用字母或数字命名，如 his', 'Letters or digits, such as his'],
  state: ['状态', 'State'],
  completeFrom: ['起始日期', 'Log from'],
  completeUntil: ['已上报至', 'Reported until'],
  missing: ['已知缺失', 'Known missing'],
  unassigned: ['未匹配患者', 'Unassigned'],
  queued: ['待上报', 'Queued'],
  stays: (from: string, claimed: number, without: number) => [
    `${from} 以来已报案的住院 ${claimed} 次，其中 ${without} 次在入院当日没有调阅记录。`,
    `${plural(claimed, 'claimed stay')} since ${from}; ${without} without an access on the first day.`,
  ],
  evidence: ['获取证据', 'Evidence'],
  provesReports: (n: number, all: number) => [
    `证据含 ${all} 个系统中 ${n} 个的最近一次上报，其中的数字为各机构自述。`,
    `The evidence has the newest report of ${n} of ${all} systems. Its figures are only stated.`,
  ],
  connect: ['接入系统', 'Connect a system'],
  patients: ['上传患者对照表', 'Send list of patients'],
  logins: ['上传员工账号表', 'Send list of staff'],
  visits: ['上传就诊记录表', 'Send list of visits'],
  withoutNumber: (n: number) => [`另有 ${count(n)} 条因缺少证件号码未保存。`, ` Left out for lack of a number: ${count(n)}.`],
  stored: (n: number) => [`已保存 ${count(n)} 条。`, `${plural(n, 'entry', 'entries')} stored.`],
  corrected: (ids: number, moved: number, wrong: number) => [
    `已更正 ${ids} 个证件号码：近 31 天的 ${moved} 次调阅将补报至正确人员名下，已上链的 ${wrong} 次仍保留在原人员名下。`,
    ` Numbers corrected: ${ids}. Of the last 31 days' accesses, ${moved} go to the right person. In all, ${wrong} stay in the wrong person's list.`,
  ],
  send: ['上传日志', 'Send a log'],
  taken: (accesses: number, repeated: number, unassigned: number, old: number, waiting: number) => [
    `新增调阅 ${accesses} 次，重复 ${repeated} 次，未匹配患者 ${unassigned} 次，超期 ${old} 次，时间超前 ${waiting} 次。`,
    `${plural(accesses, 'new access', 'new accesses')}, ${repeated} repeated, ${unassigned} unassigned, ${old} too old, ${waiting} from the future.`,
  ],
  takenBefore: (accesses: number, old: number, waiting: number) => [
    `日志已接收：本节点现有其中的 ${accesses} 次调阅，另有超期 ${old} 次，时间超前 ${waiting} 次。首次应答丢失，新增次数无法统计。`,
    `The log is taken: the node has ${plural(accesses, 'access', 'accesses')} of it; ${old} too old, ${waiting} from the future. The first answer was lost, so the number of new ones is not known.`,
  ],
  replacedBefore: [
    '记录已更正。首次应答丢失，更正条数无法统计。',
    'The lines are replaced. The first answer was lost, so their number is not known.',
  ],
  changesUnknown: ['首次应答丢失，更正条数无法统计。', ' The first answer was lost, so the number of corrections is not known.'],
  sentBefore: (compared: number, lacking: number) => [
    `漏报记录已补传。共核对 ${count(compared)} 次调阅，仍缺 ${lacking} 次。`,
    `The lines are sent. ${plural(compared, 'access', 'accesses')} compared: ${lacking} still missing.`,
  ],
  unreadable: (n: number) => [`有 ${n} 行无法识别，未予接收。`, `Unreadable and not taken: ${plural(n, 'line')}.`],
  reason: ['原因', 'Reason'],
  saveUnreadable: ['下载无法识别的行', 'Save the unreadable lines'],
  readAgain: ['重新读取文件', 'Read the file again'],
  issuers: ['患者编号来源', 'Issuers of patient ids'],
  issuersHint: [
    '日志中的患者编号带有来源时，请填写患者对照表所用编号的来源，以空格分隔，如 HIS',
    'If the ids in the log name issuers: those whose ids the list of patients has, with spaces between them',
  ],
  saveIssuers: ['保存编号来源', 'Save the issuers'],
  assigned: (n: number) => [`已保存，${n} 次调阅已匹配到患者。`, `Saved. ${plural(n, 'access', 'accesses')} got a person.`],
  misreported: (n: number) => [
    `已上链的 ${n} 次调阅仍保留在原人员名下。`,
    ` Accesses that stay in the wrong person's list: ${n}.`,
  ],
  foundAfterReport: [
    '日志上报到链上后，才能在“审计查询”中按个人查到。',
    'Audit search finds the accesses to a person once they are reported to the chain.',
  ],
  clerkReplaces: ['如原患者有误，请由经办人更正。', 'If the first patient was wrong, ask a clerk to replace the lines.'],
  reportNow: ['立即上报', 'Report now'],
  reported: ['已上报到链上。', 'The report is on the chain.'],
  check: ['核对导出文件', 'Check an export'],
  checked: (compared: number, lacking: number, sent: number) => [
    `共核对 ${count(compared)} 次调阅，漏报 ${lacking} 次，已补传 ${sent} 次。`,
    `${plural(compared, 'access', 'accesses')} compared: ${lacking} not reported, ${sent} sent now.`,
  ],
  line: ['行号', 'Line'],
  login: ['账号', 'Login'],
  oldNumbers: [
    '部分证件号码此前已被更正，本次未导入。请核实是否误传了旧名单。',
    'Some numbers were corrected before, and are left out. Check whether this is an old list.',
  ],
  takeOldNumbers: ['此前更正有误，以本文件为准', 'The correction was wrong'],
  otherPatient: [
    '部分记录此前已按其他患者上传，目前同时计入两人名下。',
    'Some lines came before with another patient. They now count for both.',
  ],
  replace: ['原患者有误，以本文件为准', 'The first patient was wrong'],
  replaced: (lines: number) => [`已更正 ${lines} 条记录。`, `Lines replaced: ${lines}.`],
  sendLacking: ['补传这些记录', 'Send these lines'],
  end: ['停用系统', 'Disconnect the system'],
  endNote: ['停用后不再要求该系统上报，所有机构均可看到。', 'All institutions will see that this system owes no further report.'],
  confirmEnd: ['确认停用', 'Yes, end it'],
});

export const logColumnWords = defineWords({
  reader: ['操作人', 'Reader'],
  time: ['时间', 'Time'],
  date: ['日期', 'Date'],
  id: ['日志编号', 'Log number'],
  patient: ['患者编号', 'Patient id'],
  person: ['身份证号', 'ID number'],
  action: ['操作类型', 'Action'],
  outcome: ['操作结果', 'Outcome'],
});

export const patientColumnWords = defineWords({
  patient: ['患者编号', 'Patient id'],
  number: ['身份证号', 'ID number'],
  issuer: ['编号来源', 'Issuer'],
});

export const staffColumnWords = defineWords({
  login: ['登录名', 'Login'],
  name: ['姓名', 'Name'],
  department: ['科室', 'Department'],
  member: ['用户', 'User'],
  since: ['接手日期', 'Since'],
  number: ['证件号码', 'Number'],
});

export const visitColumnWords = defineWords({
  number: ['证件号码', 'Number'],
  name: ['姓名', 'Name'],
  department: ['科室', 'Department'],
  from: ['就诊或入院日期', 'From'],
  to: ['出院日期', 'To'],
});
