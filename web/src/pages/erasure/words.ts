import { defineWords, plural } from '../../core';

export const words = defineWords({
  records: ['资料及删除情况', 'Records and their erasure'],
  record: ['资料', 'Record'],
  custodian: ['保管机构', 'Custodian'],
  state: ['状态', 'State'],
  answers: ['各机构答复', 'Answers of the holders'],
  source: ['上述账单的原始文件', 'source document of that bill'],
  noClaim: ['未理赔', 'no claim'],
  stay: (number: string) => [`住院号 ${number}`, `stay ${number}`],
  form: (number: string) => [`申请表 ${number}`, `Form ${number}`],
  notBefore: (time: string) => [`不早于 ${time}`, `Not before ${time}`],
  keptUntil: (day: string) => [`保存至 ${day}`, `kept until ${day}`],
  hasLeft: ['已暂停或退出', 'suspended or removed'],
  chooseAll: ['全选', 'Choose all'],
  erase: (n: number) => [`申请删除 ${n} 份资料`, `Erase ${plural(n, 'record')}`],
  drafts: (n: number) => [
    `本节点还存有收费系统发来的 ${n} 份账单。`,
    `This node also has ${plural(n, 'draft')} from the billing system.`,
  ],
  deleteDrafts: ['删除这些账单', 'Delete the drafts'],
  draftsEffect: [
    '立即删除。尚未结算的账单不会上报，保险公司也不会据此理赔。',
    'They are deleted at once. No insurer pays a bill that was not settled.',
  ],
  take: ['受理申请', 'Take the request'],
  isFinal: [
    '系统先通知当事人，最早于通知后第三天删除。删除后无法恢复；未理赔的账单删除后不能再理赔。',
    'The person gets a notice, and the erasure follows on the third day at the earliest. It is final. An erased bill without a claim can never get one.',
  ],
  confirmsPerson: [
    '所选资料中有的可能属于他人。请先查看原件，确认属于申请人后再受理。',
    "A chosen record may be another person's. Take the request only if you have checked whose it is.",
  ],
  cancel: ['撤销全部未执行的删除', 'Cancel all that wait'],
  confirmCancel: ['确认撤销', 'Cancel these erasures'],
  cancelEffect: [
    '此人在本机构提出、尚未执行的删除申请将全部撤销。如仍需删除，须重新申请。',
    'This cancels each request of this person that waits at this institution. An erasure then needs a new request.',
  ],
  cancelled: (n: number) => [`已撤销 ${n} 项。`, `${plural(n, 'erasure')} cancelled.`],
  noRequest: [
    '未撤销：本机构没有该证件号码的删除申请。请核对号码，或到通知所列机构办理。',
    'Nothing was cancelled: this institution has no request for this number. Check it, or go to the institution that the notice names.',
  ],
  noRecord: [
    '未找到资料，请核对证件号码。未理赔的账单须到就诊医院查询，其他机构的资料可到医保局查询。',
    'No record was found. Check the number. Only its hospital finds a bill without a claim, and the bureau finds the records of all institutions.',
  ],
  showAll: ['显示全部资料', 'Show all records'],
  elsewhere: ['在其他机构提出、尚未执行的申请不在此显示。', 'Requests that wait at other institutions are not shown.'],
  remains: ['删除后仍会保留的内容', 'What remains after an erasure'],
  proves: ['证明每份资料的副本去向、删除操作及各机构的答复。', 'It proves who received a copy, the erasure, and each answer.'],
  held: ['本节点待确认的销毁（不限于某一人）', 'Held destructions of this node, of all persons'],
  checked: ['已核实', 'I have checked this'],
  confirm: ['确认销毁', 'Confirm destruction'],
  late: ['删除督办', 'Late erasures'],
  noneLate: ['没有中止的申请，也没有逾期的答复。', 'No erasure has stopped, and no answer is overdue.'],
});

export const stepWords = defineWords({
  not_asked: ['未申请', 'Not asked'],
  waits: ['待删除', 'Waits'],
  stopped: ['已中止', 'Stopped'],
  sent: ['已提交，无法撤销', 'Sent: too late to cancel'],
  cancelled: ['已撤销', 'Cancelled'],
  erased: ['已删除', 'Erased'],
});

export const reasonWords = defineWords({
  notice: ['两日异议期自通知送达起算', 'Two days to object begin when the notice is delivered'],
  objection: ['当事人仍可提出异议', 'The person can still object'],
  in_use: [
    '账单仍可更正；此前凭授权或紧急调阅仍可查看',
    'The bill can still be corrected. Consents and emergencies open it until then',
  ],
  restore: ['节点已从备份恢复，请在此前补录撤销', 'The node was restored. Repeat lost cancellations before then'],
  doubtful: [
    '就诊已冲红或更正，可能属于他人，须由保管机构核实',
    "The stay was reversed or corrected, so it may be another person's. Its custodian checks that",
  ],
  custodian: [
    '保管机构的节点未确认记录归属，请联系该机构',
    "The custodian's node has not said whose record it is. Call that institution",
  ],
  counter: ['本次就诊费用尚未结清，窗口结清后方可删除', 'Money is open for this stay. The counter must settle it first'],
  officer: [
    '原经办人已无权限，请凭申请表重新受理',
    'The employee who took it is no longer a clerk. Repeat the request from the form',
  ],
});

export const doubtWords = defineWords({
  other_person: [
    '更正后的账单属于他人。确认后，本节点将销毁副本。',
    'A correction names another person. If you confirm, this node destroys its copy.',
  ],
  still_needed: [
    '本机构已答复销毁，但理赔未结或保存期未满。确认后，本节点将销毁副本。',
    'Your institution has answered "destroyed", but a claim or a keep_* option still holds the copy. If you confirm, this node destroys it.',
  ],
  other_reports: [
    '本次就诊未能上链的申报可能留有文件。请核实没有遗留后再确认。',
    'Reports of this stay that the chain never accepted may have left files. Confirm only if there are none.',
  ],
  other_nodes: [
    '本节点已销毁副本。请核实本机构其他节点（含已停机的）均无副本后再确认。',
    'This node has destroyed its copy. Confirm only if no other node of your institution has one, running or not.',
  ],
});

export const copyWords = defineWords({
  destroyed: ['已销毁', 'destroyed'],
  kept: ['依法保存', 'must keep it'],
  waits: ['待答复', 'no answer yet'],
  overdue: ['逾期未答复', 'overdue'],
  unconfirmed: ['副本未签收，请向其核实', 'unconfirmed copy: ask there'],
});

export const gapWords = defineWords({
  other_custodians: [
    '未列出其他机构的资料，请到该机构或医保局办理。',
    'Records of other institutions are not listed. Ask there, or at the bureau.',
  ],
  bills_without_claim: [
    '未列出未理赔的账单和错报在他人名下的账单，请到就诊医院办理。',
    'Bills without a claim, or reported under a wrong number, are not listed. Ask their hospital.',
  ],
  lost_keys: [
    '本节点缺少部分年份的去标识化密钥，相应就诊未列出。',
    'Visits of years for which this node has no pseudonym keys are not listed.',
  ],
  lost_rows: [
    '本节点曾丢失数据，当时的申请、撤销和未理赔账单可能缺失。',
    'This node has lost data once. Requests, cancellations and bills without a claim of that time may be missing.',
  ],
  lost_blocks: [
    '本节点缺少早期区块，未签收的副本可能未列出。',
    'This node lacks old blocks, so it may not see copies that nobody confirmed.',
  ],
});

export const remainWords = defineWords({
  kept: [
    '依法须保存的副本，仅可因理赔或依法调取而查看。',
    'Copies that a law tells their holder to keep. A claim or a legal order opens them.',
  ],
  backups: ['早先的备份，直至所在机构清除。', 'Older backups, until the institution removes them.'],
  unaccepted: [
    '整次就诊均未上链时，申报在医院节点留下的加密文件。',
    'Encrypted files of reports that the chain never accepted, if it lacks their stay.',
  ],
  hashes: [
    '用于防止就诊或票据重复赔付的哈希值，以及 0.4 及更早版本保存的费用明细和收款哈希值。持有节点密钥者可据此验证猜测的内容。',
    "Keyed hashes that keep a stay or invoice from being paid twice, and those of charges and payments that releases up to 0.4 stored. With the node's key, they confirm a guess.",
  ],
  disk: [
    '磁盘上的文件残留，直至所在机构更换存储密钥。',
    'Traces of deleted files on a disk, until the institution replaces its storage key.',
  ],
  books: [
    '理赔决定、付款、申请表和调阅记录，作为账簿和审计记录保留。',
    'Decisions, payments, forms and access logs. They are books and audit records.',
  ],
  outside: [
    '此后产生的资料、医院自有系统、纸质材料、医保结算数据和异地副本，须另行申请。',
    "Later records, the hospital's own system, paper, the bureau's settlements and copies in other regions. The person asks there.",
  ],
  chain: [
    '链上的编号、时间、机构和承诺值。可将其关联到当事人的密钥于 31 年后销毁。',
    'Ids, times, institutions and commitments on the chain. The keys that link them to a person are destroyed after 31 years.',
  ],
});
