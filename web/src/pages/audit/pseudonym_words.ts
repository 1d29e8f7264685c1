import { defineWords } from '../../core';

export const pseudonymWords = defineWords({
  title: ['去标识化查询统计', 'Pseudonyms'],
  question: ['各机构查询了多少去标识化编号？', 'How many pseudonyms did each institution ask for?'],
  note: [
    '计算方只能看到数量，看不到证件号码和去标识化编号。',
    'A pseudonym key holder sees counts, never a number or a pseudonym.',
  ],
  month: ['月份', 'Month'],
  noEvaluators: ['本网络尚未设立去标识化计算方。', 'This network has no pseudonym key holders.'],
  elsewhere: [
    '本机构不是去标识化计算方。查询数量由各计算方的审计人员查看。',
    'This institution is not a pseudonym key holder. An auditor of a key holder sees the counts.',
  ],
  none: ['本月没有查询。', 'No questions in this month.'],
  byInstitution: ['按机构', 'By institution'],
  byDay: ['按日', 'By day'],
  institution: ['机构', 'Institution'],
  day: ['日期', 'Day'],
  persons: ['患者', 'Persons'],
  customers: ['客户', 'Customers'],
  enrolled: ['已参保', 'Enrolled'],
  accesses: ['调阅上报', 'Accesses'],
  tags: ['住院号及票据', 'Stays and invoices'],
  refused: ['被拒', 'Refused'],
  peak: ['单日限额占用峰值', 'Peak use of the daily limit'],
  uncounted: (from: string, to: string) => [
    `本节点曾从备份恢复，缺少 ${from} 至 ${to} 的计数，请向其他计算方查询。`,
    `Counts from ${from} to ${to} are missing: this node was restored from a backup. Ask another key holder.`,
  ],
  uncountedBefore: (to: string) => [
    `${to} 之前的计数可能缺失：本节点曾丢失数据，或当时尚未担任计算方。请向其他计算方查询。`,
    `Counts before ${to} may be missing: this node lost its data, or was not a key holder yet. Ask another key holder.`,
  ],
  evaluators: ['去标识化计算方', 'Pseudonym key holders'],
  anyTwo: ['任意两家即可完成计算，单独一家无法识别任何人。', 'Any two suffice. One alone can name nobody.'],
  keys: ['密钥', 'Keys'],
  limits: ['每日限额', 'Limits of a day'],
  limitsAre: (persons: string, ahead: string, tags: string) => [
    `每家机构患者、调阅上报各 ${persons} 人，住院号及票据 ${tags} 个。保险公司最多可比当日参保人数多查 ${ahead} 人。`,
    `${persons} persons, as many for reported accesses, and ${tags} tags of stays and invoices. An insurer: ${ahead} customers more than it enrols.`,
  ],
  wrong: (name: string, time: string) => [
    `${name}于 ${time} 返回了错误结果，本节点未予采用。`,
    `${name} gave a wrong answer at ${time}. This node did not use it.`,
  ],
  save: ['保存签名应答', 'Save the signed answers'],
});

export const keyStateWords = defineWords({
  incomplete: ['生成中', 'being made'],
  ready: ['待启用', 'ready'],
  in_use: ['使用中', 'in use'],
  earlier: ['往期', 'earlier'],
  retired: ['已停用', 'retired'],
  destroyed: ['已销毁', 'destroyed'],
});
