// Words for accesses, and for what a list of them lacks.

import { nameOf } from '../../../../tests/verifier/texts.mjs';
import { defineWords, language, type PostAnswer, plural, shortDay, shortId, wordFor } from '../../core';
import { rolesText } from '../../ui';
import { basisWords, inScreenTerms } from '../../verify/basis_words';

export type PersonAnswer = PostAnswer<'/v1/audit/person'>;
export type Access = PersonAnswer['accesses'][number];
export type Erasure = PersonAnswer['erasures'][number];
export type Basis = PersonAnswer['bases'][number];

const EVIDENCE_TEXTS = 4;

/** The word that evidence files have for an operation, a purpose, a deadline or the reason of a refusal. */
export const chainWord = (kind: 'operation' | 'purpose' | 'overdue' | 'reason', name: string, otherwise = name): string =>
  inScreenTerms(nameOf(EVIDENCE_TEXTS, `${kind}=${name}`)?.[language.value] ?? '') || otherwise;

export const accessWords = defineWords({
  to_other_person: ['已更正，可能属于他人', "Corrected: may be another person's"],
  in_part: ['已更正，其中部分属于他人', "Corrected: some are another person's"],
  from_other_person: ['已更正，原以他人名义上报', 'Corrected: first reported for another person'],
  readLetter: ['查看通知书（机构自述）', 'Read the letter (only stated)'],
  readDecision: ['查看理赔决定（机构自述）', 'Read the decision (only stated)'],
  billWithoutClaim: ['该账单未报案，不能凭授权调阅', 'The bill has no claim, so no consent opens it'],
  time: (zone: string) => [`时间（${zone}）`, `Time (${zone})`],
  who: ['调阅人', 'Who'],
  purpose: ['用途', 'Purpose'],
  basis: ['依据', 'Legal basis'],
  record: ['病历', 'Record'],
  custodian: ['保管机构', 'Kept by'],
  memberId: ['用户编号', 'User id'],
  role: ['角色', 'Role'],
  remark: ['备注', 'Remark'],
  outcome: ['结果', 'Outcome'],
  program: ['系统自动', 'automatic'],
  forLetter: (place: string) => [`系统自动（经${place}出示通知书）`, `automatic, for a letter at ${place}`],
  forPerson: ['系统自动（代未具名用户）', 'automatic, for an unnamed user'],
  unregistered: ['未注明就诊登记', 'no visit named'],
  unchecked: ['就诊登记未经核验', 'registration not checked'],
  noneNamed: (kind: string) => [`未提供${kind}`, `no ${kind} named`],
  revokedOn: (date: string) => [`${date} 撤回`, `revoked on ${date}`],
  consentRevoked: (time: string) => [`授权已于 ${time} 撤回`, `consent revoked on ${time}`],
  endedOn: (date: string) => [`${date} 终止`, `ended on ${date}`],
  none: ['未查到此期间的调阅记录。', 'No access was found in this period.'],
  summary: (opened: number, refused: number) => [
    `${opened} 次调阅，${refused ? `另有 ${refused} 次被拒绝` : '没有被拒绝的调阅'}。`,
    `${plural(opened, 'access', 'accesses')}, ${refused ? `${refused} more` : 'none'} refused.`,
  ],
  onlyRefused: (refused: number) => [`${refused} 次调阅被拒绝。`, `${plural(refused, 'access', 'accesses')} refused.`],
  nobodyAfter: ['授权终止后，相关机构未再调阅。', 'No institution read after its consent ended.'],
  noneListedAfter: ['已列出的调阅中，没有授权终止后的调阅。', 'No listed access follows the end of a consent.'],
  someAfter: (n: number) => [`其中 ${n} 次发生在授权终止之后。`, `${n} came after a consent had ended.`],
  emergency: ['紧急调阅', 'Emergency access'],
  erasure: ['删除病历', 'erasure'],
  signedForm: ['删除申请表', 'signed form'],
  receipt: ['机构回执（自述）', 'receipt (stated)'],
  erased: ['已删除', 'erased'],
  destroyed: ['所存资料已销毁', 'copy destroyed'],
  kept: (date: string) => [`须保存至 ${date}`, `copy kept until ${date}`],
  sentTo: (region: string) => [`已发往${region}`, `sent to ${region}`],
  afterEnd: ['发生在授权终止后', 'after a consent ended'],
});

const outcomeWords = defineWords({
  read: ['已调阅', 'read'],
  received: ['已接收', 'received'],
  denied: ['已拒绝', 'refused'],
  granted: ['已准许，未送达', 'allowed, not delivered'],
  released: ['已发出，未接收', 'sent, not received'],
  mismatched: ['收到的病历不符', 'another record arrived'],
  exported: ['已发往其他地区', 'sent to another region'],
});

export const gapWords = defineWords({
  title: ['以下内容未列入', 'Not included'],
  silent: (n: number, asked: number) => [
    `${asked ? `${asked} 家机构中有 ${n} 家` : `${n} 家机构`}未答复，结果可能不完整。`,
    `${asked ? `${n} of ${asked}` : n} institutions did not answer, so the lists may be incomplete.`,
  ],
  no_answer: (names: string) => [
    `以下机构未答复，其更正情况、未立案账单和查询记录不详，请稍后重新查询：${names}。`,
    `Corrections, bills and questions of those who did not answer: ${names}. Ask again later.`,
  ],
  questions_lost: (names: string) => [
    `以下机构已无法查明的部分查询记录：${names}。`,
    `Questions that these institutions no longer know: ${names}.`,
  ],
  late_accesses: (names: string) => [
    `以下机构的日志中有补报或更正的调阅尚未上报，请稍后重新查询：${names}。`,
    `Late or corrected lines in the logs of ${names}. Ask again later.`,
  ],
  looks_at_log_lines: (names: string) => [
    `以下机构的工作人员查看过患者不明或已更正的日志原文，其中可能有此人：${names}。`,
    `Staff of ${names} read log lines whose patient was unknown or corrected, and may be this person.`,
  ],
  questions_cut: (names: string) => [
    `以下机构的查询记录过多，请缩短期间：${names}。`,
    `Further questions of ${names}. Ask for shorter periods.`,
  ],
  bills_without_claim: (names: string) => [
    `对未立案或已更正账单的调阅。只有上报机构知道这类账单属于谁，请向其查询：${names}。`,
    `Accesses to bills for which no claim was filed, or that were corrected. Only the institution that reported such a bill knows whose it is. Ask ${names}.`,
  ],
  reversed_bills: (records: string) => [
    `对已冲红且身份可能有误的账单的调阅。请核实其中是否有此人的账单，再按病历查询：${records}。`,
    `Accesses to reversed bills that may have named the wrong person. Find out whether one is this person's, and ask about its record: ${records}.`,
  ],
  letters_and_decisions: (names: string) => [
    `医保、监管机构的工作人员送达通知书、查看理赔决定的记录。请向${names || '该机构'}查询。`,
    `An authority's own staff who handed out letters or read decisions. Ask ${names || 'that authority'}.`,
  ],
  other_hospitals: ['其他医院的病历。本人可到医保局窗口查询。', 'Records of other hospitals. The person can ask at the bureau.'],
  denials_elsewhere: [
    '其他机构调阅非本机构登记的病历而被拒绝的记录。',
    "What was refused to others about other institutions' records.",
  ],
  visits_under_old_keys: [
    '启用去标识化计算方之前的就诊。本节点没有当时的密钥，请向医保局查询。',
    'Visits from before the pseudonym key holders. This node lacks their key; ask the bureau.',
  ],
  visits_under_destroyed_keys: ['去标识化密钥已销毁年度的就诊。', 'Visits of years whose pseudonym keys were destroyed.'],
  own_denials_of_version_1: [
    '链升级到协议版本 2 之前，机构对本机构人员的拒绝。当时链上不作登记。',
    'What an institution refused to its own users before protocol version 2. The chain did not record that.',
  ],
  reads_of_copies: [
    '其他机构此后对所收副本的调阅。请按病历查询。',
    'Later accesses to copies that other institutions received. Ask about the record.',
  ],
  mute: (name: string) => [`${name}（已暂停或退出，无法答复）`, `${name} (suspended or removed: it cannot answer)`],
  lost: (from: string, to: string) => [
    `本机构${from && ` ${from} `}至 ${to} 的工作人员日志已丢失。`,
    `This institution lost its staff log ${from && `from ${from} `}until ${to}.`,
  ],
  unnamed: (names: string) => [
    `系统自动调阅是代谁进行的。链上没有记载，请向${names}查询；送达通知书的经办人见其所在机构的工作人员日志。`,
    `For whom an automatic access was made. The chain does not name that person; ask ${names}. The clerk who handed out a letter is in the staff log of the clerk's institution.`,
  ],
  missing: (n: number) => [
    `${n} 条记录早于本节点的起始快照，请向其他节点查询。`,
    `${plural(n, 'entry', 'entries')} older than the snapshot with which this node began. Ask another node.`,
  ],
  unreadable: (n: number) => [
    `${n} 条记录所在的区块已归档，请向其他节点查询。`,
    `${plural(n, 'entry', 'entries')} in blocks that this node has archived. Ask another node.`,
  ],
  consents: (n: number) => [
    `另有 ${n} 项授权：某机构为此人提交的授权过多，请告知医保局。`,
    `${n} further consents, because an institution brought too many for this person. Tell the medical-insurance bureau.`,
  ],
  goesOn: (from: string) => [
    `记录过多，${from} 之后的未列出。请从该日起再次查询。`,
    `The list goes on after ${from}. Ask again from that day.`,
  ],
  tooLong: ['记录过多，未全部列出。请缩短期间。', 'The rest of this long list. Ask for shorter periods.'],
  behind: (since: string) => [
    `查询时本节点未与链同步，可能缺少 ${since} 之后的记录。`,
    `This node did not follow the chain when it answered. Whatever happened after ${since} may be missing.`,
  ],
});

export const purposeText = (access: Access) => chainWord('purpose', access.purpose);
export function outcomeText(access: Access) {
  if (access.opened && access.outcome === 'read') return accessWords[access.opened === 'letter' ? 'readLetter' : 'readDecision'];
  return access.home_name ? accessWords.sentTo(access.home_name) : wordFor(outcomeWords, access.outcome);
}
export const erasureText = ({ step, kept_until = '' }: Erasure) =>
  step === 'kept' ? accessWords.kept(kept_until) : accessWords[step];
export const refusalText = ({ code, why, cause }: Access) =>
  cause ? accessWords.billWithoutClaim : code ? chainWord('reason', code, why || code) : '';

/** A program that reads for an auditor or clerk is not the reader: that person is. */
export function readerRole(access: Access): string {
  if (access.asked_by) return rolesText(access.asked_by_roles ?? []);
  if (access.letter_for_name) return accessWords.forLetter(access.letter_for_name);
  if (access.for_unnamed_person) return accessWords.forPerson;
  return access.read_by === 'program' ? accessWords.program : rolesText(access.roles);
}

export function basisText({ basis, basis_id: id }: Pick<Access, 'basis' | 'basis_id'>): string {
  if (basis === 'break_glass') return accessWords.emergency;
  const kind = wordFor(basisWords, basis);
  if (basis === 'care' || basis === 'legal' || basis === 'form') return kind;
  return id ? `${kind} ${shortId(id)}` : accessWords.noneNamed(kind);
}

export const endText = ({ kind, ended_ms: end }: Basis) =>
  end ? (kind === 'consent' ? accessWords.revokedOn : accessWords.endedOn)(shortDay(end)) : '';
