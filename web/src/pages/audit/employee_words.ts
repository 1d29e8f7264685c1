// Words for the questions about employees.

import { defineWords, plural } from '../../core';

export const employeeWords = defineWords({
  question: [
    '这名工作人员调阅了什么，为哪些授权作了见证？',
    'What did this employee access, and which consents did they attest?',
  ],
  employee: ['姓名或用户编号', 'Name or user id'],
  accesses: ['全部调阅', 'All accesses'],
  attested: ['经其见证的授权', 'Attested consents'],
  unknown: [
    '未找到该人员。请输入编号的前 8 位；本机构人员也可输入姓名。',
    'No employee was found. Enter the first 8 digits of the id, or the name of your own staff.',
  ],
  several: ['符合条件的人员不止一名，请输入编号。', 'Several employees match. Enter the id.'],
  askEmployer: ['无权查询，请向该人员所在机构查询。', 'You may not ask this here. Ask the employer.'],
  consents: (n: number, revoked: number) => [
    `经其见证的授权共 ${n} 项，其中 ${revoked} 项已撤回。`,
    `${plural(n, 'consent')} attested, ${revoked || 'none'} revoked since.`,
  ],
  staffLog: ['工作人员日志（本机构自述，不在证据中）', 'Staff log (only stated, not in the evidence)'],
  provesLists: [
    '证据不限于此人：它是其所在机构此期间的完整清单，也含其他人员的调阅。只有完整的清单才能证明没有遗漏。',
    "The evidence is not only about this employee. It has the employer's whole lists of the period, with the colleagues' accesses, because only a whole list proves that none is missing.",
  ],
  provesActs: [
    '证据证明每项操作及其时间和签名方，不证明没有其他操作。',
    'The evidence proves each operation, its time and its signers, but not that there are no others.',
  ],
  actedQuestion: ['授权由谁见证、由谁撤回？理赔由谁撤回？', 'Who attested or revoked a consent, or withdrew a claim?'],
  id: ['授权号或理赔号', 'Consent or claim'],
  unknownId: [
    '未找到该授权或理赔。请输入编号的前 8 位或更多位。',
    'No such consent or claim was found. Enter 8 or more digits of its id.',
  ],
  noPart: ['本机构未参与该授权或理赔，请向医保局查询。', 'Your institution takes no part in it. Ask the bureau.'],
  acts: (n: number) => [`查到 ${n} 项授权或撤回操作。`, `${plural(n, 'operation')} for the person.`],
  sender: ['提交机构', 'Sender'],
  who: ['经办人', 'Who'],
  ownKey: ['本人登记的密钥', "the person's registered key"],
  notKnown: ['本节点不掌握', 'not known here'],
  stated: [
    '* 仅为本机构自述，不在证据中。提交机构和见证机构各自只掌握本机构人员的这类情况。',
    '* Only stated by your institution, and not in the evidence. Sender and attestor each know these only of their own staff.',
  ],
  onlyRefused: ['仅看被拒绝的', 'Only refused'],
  unattributed: (n: number) => [
    `该机构另有 ${n} 条记录，本节点无法确定其经办人。`,
    `${plural(n, 'row')} of this institution for which the node knows no employee.`,
  ],
});

export const involvementWords = defineWords({
  form: ['受理登记*', 'recorded the form*'],
  code: ['发放一次性授权码*', 'gave the one-time code*'],
  list: ['登记授权名单*', 'entered an agreed list*'],
  signature: ['签名', 'signed'],
  named: ['由提交机构注明', 'named by the sender'],
});

export const employeeGapWords = defineWords({
  older_blocks: ['本节点未保存的早期区块中的记录。', 'What is in older blocks than this node has.'],
  unlinked_logins: [
    '院内系统中尚未上报的调阅，以及人员名单未归到此人名下的账号所作的调阅。',
    "Accesses in the employer's own systems that it has not reported, or under a login that its list of staff did not give to this employee.",
  ],
  no_member: [
    '经本平台的调阅。没有此编号的用户，因此按院内系统的调阅人代码查询。',
    'Accesses to vaults. No user has this id, so it was read as a reader code.',
  ],
  staff_log_elsewhere: [
    '工作人员日志，其中有未上链的通知书送达和拒绝记录。请向其所在机构查询。',
    'The staff log, with letters and refusals that are not on the chain. Ask the employer.',
  ],
  earlier_questions: [
    '0.4 版之前经办人员和审计人员的查询。这些查询记录在链上的本机构调阅清单中。',
    "Questions of officers and auditors from before release 0.4. The chain has them in the institution's list of reads.",
  ],
  acts_of_others: ['本机构未参与的操作，请向医保局查询。', 'Operations in which your institution takes no part. Ask the bureau.'],
});
