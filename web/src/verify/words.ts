// Words of the page that verifies evidence. In the full wording, each sentence of `baolian verify` is the same.
import { plural } from '../core/language';
import type { Texts } from './verifier.mjs';

const both = (zh: string, en: string): Texts => ({ zh, en });

export const words = {
  title: both('验证证据', 'Verify evidence'),
  offline: both('离线可用。文件不会离开本机。', 'Works offline. Files stay on this computer.'),
  evidence: both('证据文件', 'Evidence'),
  genesis: both('创世文件', 'Genesis'),
  missing: both('尚未选择', 'not chosen yet'),
  files: (count: number) => both(`${count} 个文件`, `${count} files`),
  drop: both('拖入文件，或点击选择', 'Drop files here, or choose'),
  dropOthers: both('拖入其他文件，或点击选择', 'Drop other files here, or choose'),
  start: both('验证收到的证据是否真实、完整', 'Check whether evidence is genuine and complete'),
  needsEvidence: both(
    '请选择证据文件：对方交给您的 JSON 文件或 ZIP 压缩包，可一次选择多个。',
    'Choose the evidence: the JSON files or the ZIP archive that you received.',
  ),
  needsGenesis: both(
    '请选择创世文件 genesis.json。请向网络中的另一家机构索取，不要使用证据提供方给的。',
    'Choose the genesis file, genesis.json. Get it from another institution of the network, not from the sender of the evidence.',
  ),
  checking: both('正在验证……', 'Checking…'),
  tooLarge: (name: string) =>
    both(`${name} 超过 256 MB，不是证据文件。`, `${name} has more than 256 MB: it is no evidence file.`),
  unreadable: (name: string) =>
    both(
      `无法读取 ${name}。请重新复制或先解压，再选择其中的 JSON 文件。`,
      `${name} cannot be read. Copy it again or unpack it, then choose the JSON files.`,
    ),
  badGenesis: (name: string, why: string) =>
    both(`${name} 不是有效的创世文件，请重新索取。`, `${name} is no valid genesis file; ask for it again. (${why})`),
  twoGenesis: both('一次只能使用一个创世文件，请重新选择。', 'Choose only one genesis file.'),
  verified: both('验证通过', 'Verified'),
  notVerified: both('验证未通过', 'Not verified'),
  allHold: (count: number) => both(`${count} 个文件全部验证通过。`, `All ${count} files are verified.`),
  someFail: (bad: number, count: number) =>
    both(`${count} 个文件中有 ${bad} 个验证未通过。`, `Not verified: ${bad} of ${count} files.`),
  failedCheck: both('未通过的检查', 'The check that failed'),
  print: both('打印或存为 PDF', 'Print or save as PDF'),
  details: both('查看详情', 'Show details'),
  entriesInChinese: (list: string, count: number) => `证明内容：${count > 0 ? `${list}，共 ${count} 条` : `此期间没有${list}`}。`,
  person: (number: string) => both(`涉及对象：证件号码 ${number}`, `About: the person with the number ${number}`),
  complete: (exceptions: number) =>
    exceptions > 0
      ? both(
          `是否完整：是，无遗漏、无增改；有 ${exceptions} 类例外（见下方）`,
          `Complete: yes, nothing is missing or changed, with ${plural(exceptions, 'kind')} of exception (below)`,
        )
      : both('是否完整：是，无遗漏、增加、移动或改动', 'Complete: yes. No entry is missing, added, moved or changed.'),
  exceptions: both('例外（另有记录）', 'Exceptions: listed elsewhere'),
  time: both('时间', 'Time'),
  timeIn: (zone: string) => both(`时间（${zone}）`, `Time (${zone})`),
  who: both('操作方', 'Who'),
  reader: both('调阅人', 'Who'),
  record: both('病历', 'Record'),
  what: both('事项', 'What'),
  purpose: both('用途', 'Purpose'),
  basis: both('依据', 'Legal basis'),
  outcome: both('结果', 'Outcome'),
  more: (count: number) => both(`还有 ${count} 项未显示。`, `${count} more are not shown.`),
  showAll: both('全部显示', 'Show all'),
  checked: both('已核对', 'Checked'),
  signatures: (signers: number, all: number, needed: number) =>
    both(
      `${all} 个验证节点中 ${signers} 个已签名（至少需 ${needed} 个）`,
      `Signed by ${signers} of ${plural(all, 'validator')}; ${needed} needed`,
    ),
  homes: (known: number, homes: number) =>
    both(
      `其中 ${known} 个分属创世文件所列的 ${homes} 家机构`,
      `${known} of them belong to ${plural(homes, 'institution')} of the genesis file`,
    ),
  inChain: both('文件内容与链上证明一致', 'The file’s content matches the proofs'),
  noGap: both('此期间的链上记录连续、无缺漏', "The chain's list has no gap in this period"),
  notProved: both('不能证明', 'Not proved'),
  allLimits: both('全部限制说明、区块与文件指纹', "All limits, the block and the file's fingerprint"),
  facts: both('逐项事实及其可信程度', 'Every fact, and how certain it is'),
  resaved: both(
    '该文件曾被其他程序另存，所示内容与证明一致。',
    'Another program has saved this file again. What it shows matches its proofs.',
  ),
  telephone: both('最后一步：电话核对链号', 'Last step: compare the chain id by telephone'),
  telephoneWhy: both(
    '结果以创世文件属实为前提，请向第三家机构核对。',
    'The result is only as reliable as the genesis file. Ask a third institution.',
  ),
  telephoneHow: both(
    '请逐组读出：16 组（64 位）必须全部一致。',
    'Read it out group by group. All 16 groups (64 digits) must match.',
  ),
  oldDenials: both(
    '本链升级到协议版本 2 之前，不登记机构对本机构人员的拒绝调阅。',
    'Before this chain changed to protocol version 2, it did not record what an institution refused to its own members.',
  ),
  lateDeadlines: both(
    '本链约每半分钟检查一次逾期事项；逾期后在检查之前已办结的，不在本清单中。',
    'The chain looks for missed deadlines about twice a minute. One that was met late, but before that, is not in the list.',
  ),
  decision: (number: number) => both(`决定 ${number}`, `Decision ${number}`),
  paid: (paid: string, billed: string) => both(`账单 ${billed}，赔付 ${paid}。`, `${paid} of ${billed} paid.`),
  replaces: both(
    '这是赔付总额，取代此前的决定，不与其相加。',
    'This is the whole payout. It replaces the earlier decisions and does not add to them.',
  ),
  reason: both('原因：', 'Reason: '),
  sealed: both(
    '本文件缺少该决定：链上有该决定，其金额可能不同。',
    'It is missing in this file: the chain has it, and its amount may differ.',
  ),
  unprovedTexts: both(
    '文件中另有无法证明的文字，未经验证，不予显示。',
    'The file also has texts that nothing proves. They are not verified, and not shown.',
  ),
  /** Without an invoice, it is a fixed benefit. */
  calculation: (liability: number, invoice: number | null, [covered, byTiers, paid]: string[]) =>
    both(
      `保险责任 ${liability}，${invoice ? `票据 ${invoice}` : '定额给付'}：责任内费用 ${covered}，按免赔额与比例 ${byTiers}，限额内 ${paid}。`,
      `Coverage ${liability}, ${invoice ? `invoice ${invoice}` : 'fixed benefit'}: ${covered} covered, ${byTiers} by deductible and tiers, ${paid} after limits.`,
    ),
};

/** The English names of `baolian verify` need no second form. */
export const listNames: Record<string, string> = {
  reads_of_record: '该病历的调阅记录',
  reads_of_subject: '此人数据的调阅记录',
  reads_by_institution: '该机构发起的调阅',
  reads_at_institution: '该机构所存数据的调阅记录',
  denials_of_subject: '涉及此人的被拒调阅',
  denials_by_institution: '该机构被拒绝的调阅',
  claim: '该笔理赔的办理记录',
  claims_of_insurer: '该保险公司的理赔办理记录',
  reports_of_institution: '该机构的报案记录',
  payouts_of_insurer: '该保险公司已结算的理赔决定',
};

/** By the number of the sentence. */
export const briefLimits: Record<number, Texts[]> = {
  70: [
    both('这些记录属于何人：本文件不含身份信息，请向医保局核实', 'Whose list this is: the file names no person. Ask the bureau'),
  ],
  74: [both('记录是否属于此人：以医保局签名为据', "That the list is this person's: it rests on the bureau's signature")],
  141: [
    both('系统之外的调阅，如拍摄屏幕', 'Accesses outside the system, such as a photo of a screen'),
    both('所填用途是否属实', 'Whether a stated purpose is true'),
  ],
};

export const exceptionWords = {
  bills: both('未以此人名义立案的账单', 'Bills with no claim for this person'),
  authorities: both('医保、监管人员送达通知书或查看理赔决定', 'Letters and decisions that staff of an authority opened'),
  copies: both('其他机构调阅已收到的副本', 'Copies opened by institutions that received them'),
};

export const advice = {
  changed: both(
    '该文件在生成后被更改过，请勿采信。请向链上的节点重新索取证据。',
    'This file was changed after it was made. Do not rely on it. Ask a node of the chain for the evidence again.',
  ),
  other_genesis: both(
    '该文件不属于此创世文件的链。请使用该证据所属链的创世文件。',
    'This file does not belong to the chain of this genesis file. Use the genesis file of the chain from which the evidence comes.',
  ),
  newer_version: both(
    '该文件的版本比本页面所知的更新。请用最新版页面重新验证，在此之前请勿采信。',
    'This file is of a newer version than this page knows. Verify it again with the newest page. Do not rely on it before.',
  ),
  no_evidence: both(
    '这不是证据文件。请选择审计人员保存的证据文件。',
    'This is not an evidence file. Choose the file that the auditor saved as evidence.',
  ),
  incomplete: both(
    '该文件不完整，缺少结尾部分。请重新复制或重新索取该文件。',
    'This file is incomplete: its end is missing. Copy it again, or ask for it again.',
  ),
  unchecked: both(
    '此浏览器未能完成验证。请换用新版浏览器或 baolian verify，在此之前请勿采信。',
    'This browser could not finish the check. Use a newer browser or `baolian verify`. Do not rely on the file before.',
  ),
};

export const rowWords = {
  and: both('与', ' and '),
  insured: both('被保险人', 'the insured person'),
  forPerson: both('，应本机构人员的查询', ' for a person who asked'),
  forMember: both('，查询人：', ' for '),
  comma: both('，', ', '),
  stated: both('（自述）', ' (stated)'),
  missed: both('逾期：', 'missed: '),
  noRequest: both('申请不在本文件中', 'the request is not in this file'),
  refused: both('被拒绝：', 'refused: '),
  mismatch: both('已接收，但与登记病历不符，来自', 'received, but not the registered record, from '),
  program: both('系统自动', 'automatic'),
  denied: both('已拒绝', 'refused'),
  local: both('已调阅', 'read'),
  granted: both('已准许；本文件中无后续步骤', 'granted; no later step in this file'),
  released: both('密钥已释放；本文件中无接收登记', 'key released; no receipt in this file'),
};

export const roleWords: Record<string, Texts> = {
  system_admin: both('系统管理员', 'system administrator'),
  security_admin: both('安全管理员', 'security administrator'),
  audit_admin: both('审计管理员', 'audit administrator'),
  clinician: both('临床医务人员', 'clinician'),
  claims_adjuster: both('理赔人员', 'claims adjuster'),
  compliance: both('合规人员', 'compliance officer'),
  gateway: both('网关程序', 'gateway'),
  auditor: both('审计人员', 'auditor'),
  data_officer: both('经办人', 'data officer'),
  lawful_access: both('依法调取人员', 'officer for legal orders'),
  agent: both('代理程序', 'agent program'),
  attestor: both('见证人员', 'attestor'),
  vault: both('病历保管程序', 'vault'),
  escrow_reader: both('监管查阅', 'escrow reader'),
};
