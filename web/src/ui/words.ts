// Texts that several areas use.

import { defineWords, listed, wordFor } from '../core/language';

export const common = defineWords({
  cancel: ['取消', 'Cancel'],
  close: ['关闭', 'Close'],
  print: ['打印', 'Print'],
  search: ['搜索', 'Search'],
  all: ['全部', 'All'],
  more: ['加载更多', 'Show more'],
  incomplete: ['列表未完，其余记录尚未加载。', 'The list has more rows, which were not loaded.'],
  tryAgain: ['重试', 'Try again'],
  loading: ['正在加载…', 'Loading…'],
  slow: ['节点尚未答复，请稍候。', 'The node has not answered yet.'],
  open: ['已提交，尚未确认。', 'Sent, not confirmed yet.'],
  stillRuns: ['已提交，无法取消。正在等待结果，请勿重复办理。', 'This is sent and cannot be cancelled. Wait for its outcome.'],
  openAdvice: ['本页会自动查询结果，请勿重复办理。', 'This page keeps asking until the outcome is known. Do not enter it again.'],
});

const roleWords = defineWords({
  system_admin: ['系统管理员', 'system administrator'],
  security_admin: ['安全管理员', 'security administrator'],
  audit_admin: ['审计管理员', 'audit administrator'],
  clinician: ['医务人员', 'clinician'],
  claims_adjuster: ['理赔员', 'adjuster'],
  compliance: ['合规人员', 'compliance officer'],
  gateway: ['网关程序', 'gateway'],
  auditor: ['审计人员', 'auditor'],
  data_officer: ['经办人', 'clerk'],
  lawful_access: ['依法调取人员', 'officer for legal orders'],
  agent: ['代理程序', 'agent (service account)'],
  attestor: ['见证人员', 'attestor'],
  vault: ['病历保管库', 'vault'],
  escrow_reader: ['监管查阅', 'escrow reader'],
});

export const rolesText = (roles: string[]) => listed(roles.map((role) => wordFor(roleWords, role)));

export const institutionKindWords = defineWords({
  hospital: ['医院', 'hospital'],
  insurer: ['保险公司', 'insurer'],
  pharmacy: ['药店', 'pharmacy'],
  medical_insurance: ['医保局', 'medical-insurance bureau'],
  regulator: ['监管机构', 'regulator'],
  operator: ['运营方', 'operator'],
});

export const claimStateWords = defineWords({
  filed: ['已报案', 'Filed'],
  opened: ['已受理', 'Opened'],
  waiting_paper: ['待补材料', 'Waits for a document'],
  in_review: ['人工审核中', 'In review'],
  decided: ['已核定', 'Decided'],
  // A claim that pays nothing reaches this state too.
  paid: ['已结算', 'Settled'],
  closed: ['已结案', 'Closed'],
  withdrawn: ['已撤回', 'Withdrawn'],
  void: ['已作废', 'Void'],
  recovering: ['追回中', 'Recovering'],
});

/** Why the node cannot write: the reasons of /readyz. */
export const readinessWords = defineWords({
  offline: ['无法连接节点。', 'The node cannot be reached.'],
  no_quorum: ['在线的验证节点不足，正在等待恢复。', 'The network waits for a quorum of validators.'],
  old_releases: ['支持当前协议版本的验证节点不足。', "Too few validators run a release with the chain's protocol version."],
  stalled: ['验证节点对区块的执行结果未达成一致。', 'The validators do not agree on the result of a block.'],
  no_leader: ['验证节点正在选举主节点。', 'The validators are choosing a leader.'],
  behind: ['本节点正在同步，数据可能不是最新的。', 'This node is catching up and lacks the newest data.'],
  joining: ['本节点正在加入网络。', 'This node is joining the network.'],
  removed: ['本节点已经表决移出网络。', 'A vote has removed this node.'],
  replaced_keys: ['本节点的程序密钥已被更换。', "The keys of this node's service accounts were replaced."],
  clock: ['本节点的时钟与其他节点不一致。', "This node's clock differs from the others."],
  no_keys: ['本节点缺少去标识化密钥。', 'This node lacks the pseudonym keys.'],
  no_evaluators: [
    '可用的去标识化计算方不足，暂不能上报出院。',
    'Too few pseudonym key holders answer, so no discharge can be reported.',
  ],
  suspended: ['本机构已被暂停。', 'This institution is suspended.'],
  disk_full: ['本节点磁盘空间不足。', "This node's disk is full."],
  stopped: ['本节点已停止工作。', 'This node has stopped.'],
});
