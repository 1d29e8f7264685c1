// Words for deadlines, payouts, members, the staff log and checkpoints.

import { count, defineWords, plural } from '../../core';

export const overdueWords = defineWords({
  title: ['逾期与警示', 'Overdue and flags'],
  none: ['没有逾期事项。', 'No deadline was missed.'],
  empty: ['出现逾期时会自动显示在这里。', 'A missed deadline appears here by itself.'],
  missed: (n: number, open: number) => [
    `${count(n)} 项逾期，其中 ${count(open)} 项仍未办理。`,
    `${plural(n, 'deadline')} missed, ${count(open)} still owed.`,
  ],
  notListed: [
    '链约每半分钟检查一次。逾期后在检查前已办结的，以及最近一次检查之后到期的，不在其中。',
    'The chain looks about twice a minute. It misses deadlines that were met late but before that, and those that passed since.',
  ],
  due: ['应办时间', 'Due'],
  debtor: ['责任方', 'Who'],
  person: ['被保险人', 'the insured person'],
  owed: ['应办事项', 'What was due'],
  open: ['仍未办理', 'still owed'],
  done: ['已办或已转办', 'done or passed on'],
  flags: ['警示', 'Flags'],
  flag: ['情形', 'Flag'],
  raised: ['时间', 'Raised'],
  noFlag: ['此期间没有警示。', 'No flag was raised in this period.'],
});

export const flagWords = defineWords({
  receive_mismatch: ['收到的病历与登记不符', 'The received record differs from the registered one'],
  invoice_doubled: ['两家机构上报了同一张票据', 'Two institutions reported the same invoice'],
  silent_countersigner: ['医院未按时会签', 'The hospital did not countersign in time'],
  corrected_too_late: ['医院在理赔决定之后更正账单', 'The hospital corrected the bill after a decision'],
});

export const payoutWords = defineWords({
  title: ['赔付核对', 'Check payouts'],
  question: ['保险公司结算了哪些理赔？', 'What did an insurer settle?'],
  willRecord: ['每显示一笔金额，都会登记一次对账单的调阅。', 'Each amount that is shown is recorded as an access to its bill.'],
  settled: (name: string, n: number, total: string) => [
    `${name}结算了 ${count(n)} 笔${total && `，合计 ${total}`}。`,
    `${name} settled ${plural(n, 'decision')}${total && `, ${total} in all`}.`,
  ],
  cancelsRepayment: ['退款冲正', 'cancels a repayment'],
  onlyBank: [
    '这里是与被保险人之间的银行收付。付给医院和药店的赔款见月度对账。',
    'These are payments by bank, to and from persons. Payouts to hospitals and pharmacies are in the monthly accounts.',
  ],
  decision: ['决定序号', 'Decision'],
  amount: ['金额', 'Amount'],
  sealed: ['已加密', 'encrypted'],
  hidden: [
    '金额仅向该保险公司的人员显示。已结算的决定也可能赔付 0 元。',
    "Amounts are for the insurer's own staff. A settled decision may pay 0.",
  ],
  shown: (zeros: number) => [
    `其中 ${zeros} 笔赔付为零。对每份账单的调阅均已登记；证据中不含金额。`,
    `${zeros} of them pay nothing. The access to each bill was recorded. The evidence has no amounts.`,
  ],
  unknown: (n: number) => [
    `合计中缺少本节点无法显示的 ${n} 笔金额，请联系管理员。`,
    `The total lacks ${plural(n, 'amount')} that this node cannot show. Ask its administrator.`,
  ],
});

export const memberWords = defineWords({
  title: ['机构与成员', 'Participants'],
  day: ['日期', 'Day'],
  headline: (n: number, date: string) => [`${date} 共有 ${n} 家机构。`, `${plural(n, 'institution')} on ${date}.`],
  noNames: [
    '链上只有成员的编号和角色，姓名由所在机构掌握。',
    'The chain knows the roles of members; their institutions know the names.',
  ],
  search: ['成员编号、角色或机构', 'Member, role or institution'],
  none: ['当日没有有效成员。', 'No member was valid on that day.'],
  kind: ['类型', 'Kind'],
  person: ['人员', 'person'],
  roles: ['角色', 'Roles'],
  from: ['生效日期', 'Valid from'],
  to: ['失效日期', 'Until'],
  noMatch: ['该机构没有符合条件的成员。', 'None of its members matches.'],
  noEnd: ['长期', 'no end'],
  beginning: ['建链时', 'the beginning'],
});

export const standingWords = defineWords({
  leaving: ['正在退出', 'now leaving'],
  suspended: ['现已暂停', 'now suspended'],
  removed: ['现已移除', 'now removed'],
});

export const staffWords = defineWords({
  title: ['工作人员日志', 'Staff log'],
  question: ['本机构人员为谁办理、查询了什么？', 'What did our staff do for persons, and ask about them?'],
  search: ['证件号码、理赔号、成员、事项或表单号', 'ID number, claim, member, action or form'],
  form: ['表单 $1', 'form $1'],
  agreedList: ['$1 人的名单', 'list of $1'],
  action: ['办理事项', 'Action'],
  evidence: ['凭据', 'Evidence'],
});

export const actionWords = defineWords({
  'audit attested': ['查询工作人员见证的授权', 'asked what an employee attested'],
  'audit employee': ['查询工作人员的调阅', 'asked what an employee accessed'],
  'audit claim': ['查看理赔决定', 'opened decisions'],
  'audit log': ['查询调阅记录', 'asked for a list'],
  'audit question': ['查看查询内容', 'opened a question'],
  'audit staff': ['查看工作人员日志', 'read the staff log'],
  'claim close-case': ['办结更正事项', 'closed a case'],
  'claim request-review': ['申请复核', 'asked for a review'],
  'claim review': ['审核理赔', 'decided on a claim'],
  'claim search': ['搜索理赔', 'searched for claims'],
  'claim supplement': ['接收补充材料', 'took in a document'],
  'claim to-person': ['转人工审核', 'passed a claim to an adjuster'],
  'claim withdraw': ['撤回理赔', 'withdrew a claim'],
  'consent agreed': ['登记授权名单', 'entered an agreed list'],
  'consent authorize': ['发放一次性授权码', 'gave a one-time code'],
  'consent confirm': ['确认授权', 'confirmed a consent'],
  'consent form': ['查看授权书', 'opened a consent form'],
  'consent give': ['登记授权', 'took down a consent'],
  'consent list': ['查询授权', 'asked for consents'],
  'consent register-key': ['登记被保险人密钥', "registered a person's key"],
  'consent remove-key': ['注销被保险人密钥', "removed a person's key"],
  'consent revoke': ['撤回授权', 'revoked a consent'],
  'consent take-over-keys': ['接管他人登记的密钥', 'took over the keys that a member registered'],
  'my letter': ['凭被保险人密钥查看通知书', "a letter was opened with the person's key"],
  'my lists': ['凭被保险人密钥查询', "lists were opened with the person's key"],
  'my review': ['凭被保险人密钥申请复核', "a review was requested with the person's key"],
  'my revoke': ['凭被保险人密钥撤回授权', "a consent was revoked with the person's key"],
  'my withdraw': ['凭被保险人密钥撤回理赔', "a claim was withdrawn with the person's key"],
  'claim read': ['调阅理赔资料', 'read a claim'],
  'letter deliver': ['送达通知书', 'handed out a letter'],
  'letter list': ['查询通知书', 'asked for letters'],
  'notice deliver': ['送达通知', 'delivered a notice'],
  'notice list': ['查询待送达通知', 'read waiting notices'],
  'payment list': ['查询收款人', 'read payees'],
  'policy approve': ['批准追溯参保', 'approved past cover'],
  'policy enrol-past': ['申请追溯参保', 'requested past cover'],
  'policy recompute': ['重新核定保单年度', 'recomputed a policy year'],
  'policy manual-review': ['设置保单人工审核', 'set manual review'],
  'policy list': ['查询保单', 'asked for policies'],
  'phone list': ['查询已登记手机', 'asked for phones'],
  'stay list': ['查询住院', 'asked for stays'],
  'token new': ['签发令牌', 'made a token'],
  'token end': ['吊销令牌', 'ended a token'],
  'token use': ['使用令牌', 'used a token'],
  'record read': ['调阅病历', 'read a record'],
});

export const checkpointWords = defineWords({
  title: ['检查点', 'Checkpoints'],
  question: ['上次查看之后，历史是否被改动？', 'Was history changed since I last looked?'],
  now: ['现在保存', 'Today'],
  why: [
    '检查点是一个小文件，可固定截至此刻的全部历史。每出一份报告，请保存一个。',
    'A checkpoint is a small file that fixes the whole history up to now. Save one with each report.',
  ],
  save: ['保存检查点', 'Save a checkpoint'],
  saved: [
    '已保存。请存放在网络内任何机构都无法改动的地方。',
    'Saved. Keep it where no institution of the network can change it.',
  ],
  later: ['日后比对', 'Later'],
  how: [
    '选择以前保存的检查点或证据文件。签名由浏览器自行核验，文件不会上传。',
    'Choose a saved checkpoint or an old evidence file. The browser checks the signatures itself; the file is not sent.',
  ],
  choose: ['选择文件比对', 'Compare a file'],
  blocks: (saved: bigint, savedAt: string, newest: bigint, newestAt: string) => [
    `检查点：区块 ${count(saved)}（${savedAt}）。本节点最新：区块 ${count(newest)}（${newestAt}）。`,
    `Saved: block ${count(saved)} of ${savedAt}. Newest at this node: block ${count(newest)} of ${newestAt}.`,
  ],
  keepFile: [
    '请保管好该文件，其中记有已消失区块的签名者。请向其他机构索取检查点，并请节点管理员运行 baolian audit verify-node。',
    "Keep the file: it shows who signed the block that is gone. Ask the other institutions for their checkpoints, and a node's operator for baolian audit verify-node.",
  ],
  chainId: ['链号', 'Chain id'],
  forRecipients: [
    '他人收到其他机构出具的证据后，可能向您核对链号或索取以下文件。',
    'Who received evidence from another institution may ask you for these digits or files.',
  ],
  saveGenesis: ['保存创世文件', 'Save the genesis file'],
  savePage: ['保存验证页面', 'Save the verify page'],
});

export const findingWords = defineWords({
  same: ['一致：保存的区块仍在链上。', 'Same: the saved block is still part of the chain.'],
  other_block: [
    '历史已被改写：同一高度现在是另一个经过认证的区块。',
    'Rewritten: at that height the chain has another certified block today.',
  ],
  cut_off: [
    '历史已被改写：链比检查点短，已认证的区块不见了。',
    'Rewritten: the chain is shorter than the checkpoint. Certified blocks are gone.',
  ],
  shorter: [
    '暂时无法判断：本节点尚未同步到该区块。请稍后再试，或向其他节点查询。',
    'Not known: this node has not come as far. Try again later, or ask another node.',
  ],
  no_checkpoint: [
    '这不是检查点或证据文件，或文件已损坏。请选择当时保存的 JSON 文件。',
    'This is no checkpoint or evidence file, or it is damaged. Choose the JSON file that you saved.',
  ],
  other_chain: ['该文件属于另一条链，请核对链号。', 'This file is of another chain. Compare the chain ids.'],
  later_validators: [
    '该文件中的验证节点比本节点所知的更新，请向已同步的节点查询。',
    'The file names later validators than this node knows. Ask a node that is up to date.',
  ],
  changed: ['该文件被改动过，签名无效。请使用原件。', 'This file was changed: its signatures do not hold. Use the original.'],
  unproved: [
    '节点的答复未通过核验，请向其他节点查询。',
    "The node's answer does not prove what its chain holds. Ask another node.",
  ],
});
