import { count, defineWords, plural } from '../../core';

export const words = defineWords({
  menu: ['实时动态', 'Live'],
  title: ['出院即理赔', 'A discharge becomes a payout'],
  note: [
    '无需提交申请。每一步都记录在链上，可离线验证。',
    'Nobody files a form. Each step is on the chain and can be verified offline.',
  ],
  stays: ['最近的出院和理赔', 'Recent stays and claims'],
  today: ['今天', 'Today'],
  counting: ['今天（仍在统计）', 'Today, still counting'],
  median: ['出院后用时（中位数）', 'median time since discharge'],
  noStays: ['今天还没有出院或理赔。有新记录时会自动显示。', 'No discharge or claim yet today. New ones appear by themselves.'],
  seenBy: ['以其他角色查看这笔理赔：', 'The same claim, as seen by'],
  noViews: ['您的角色无权查看理赔详情。', 'Your roles do not show the details of a claim.'],
  resume: ['继续更新', 'Resume list'],
  adjuster: ['理赔员', 'an adjuster'],
  patient: ['患者本人', 'the patient'],
  counter: ['医院窗口', 'the hospital counter'],
  auditor: ['审计人员', 'an auditor'],
  accesses: ['谁在调阅病历', 'Who accesses records'],
  accessCounts: (all: number, refused: number) => [
    `今天 ${count(all)} 次，拒绝 ${count(refused)} 次`,
    `today ${count(all)}, refused ${count(refused)}`,
  ],
  noAccesses: ['今天还没有人调阅病历。每次调阅都会显示在这里。', 'Nobody has accessed a record today. Each access appears here.'],
  program: ['系统自动', 'automatic'],
  nothingPersonal: ['链上没有姓名、诊断和金额。', 'The chain has no names, diagnoses or amounts.'],
  verify: ['验证一份证据', 'Verify evidence'],
  institutions: (n: number) => [`${n} 家机构，同一条链`, `${plural(n, 'institution')}, one chain`],
  pbft: (n: number, faulty: number) => [
    `${n} 个验证节点，可承受 ${faulty} 个作恶或停机`,
    `${plural(n, 'validator')}; tolerates ${faulty} dishonest or down`,
  ],
  raft: (n: number, faulty: number) => [
    `${n} 个验证节点，可承受 ${faulty} 个停机，不防作恶`,
    `${plural(n, 'validator')}, ${faulty} may be down, none dishonest`,
  ],
  certified: (height: number) => [`已共同确认至区块 ${count(height)}`, `Jointly certified up to block ${count(height)}`],
  answering: (n: number, all: number) => [`${all} 个节点中 ${n} 个有应答`, `${n} of ${all} nodes answer`],
  validator: ['验证节点', 'validator'],
  observer: ['观察节点', 'observer'],
  online: ['在线', 'online'],
  silent: ['无应答', 'does not answer'],
  atOnce: ['即时', 'at once'],
  seconds: (n: string) => [`${n} 秒`, `${n} s`],
  minutes: (n: number) => [`${n} 分钟`, `${n} min`],
  hours: (n: number) => [`${n} 小时`, `${n} h`],
  days: (n: number) => [`${n} 天`, plural(n, 'day')],
});

export const stepWords = defineWords({
  stays: ['出院', 'Discharge'],
  filed: ['报案', 'Claim filed'],
  received: ['账单送达', 'Bill received'],
  decided: ['核定', 'Decision'],
  paid: ['结算', 'Settled'],
});

/** Where things stand after an event of this type. */
export const eventWords = defineWords({
  'stay.reported': ['未报案。原因不上链，仅医院掌握', 'no claim. The reason is not on the chain: only the hospital knows it'],
  'claim.filed': ['等待账单', 'waits for the bill'],
  'claim.received': ['正在核定', 'deciding'],
  'claim.needs_paper': ['待补材料', 'waits for a document'],
  'claim.needs_person': ['待理赔员审核', 'an adjuster decides'],
  'claim.decided': ['正在结算', 'settling'],
  // The amount is sealed: a declined claim ends with this event too.
  'claim.paid': ['已结算', 'settled'],
  'claim.withdrawn': ['已撤回', 'withdrawn'],
  'claim.void': ['已作废', 'void'],
  'record.read': ['已调阅', 'read'],
  'record.received': ['已接收', 'received'],
  'record.denied': ['已拒绝', 'refused'],
});
