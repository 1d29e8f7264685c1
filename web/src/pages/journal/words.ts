import { defineWords } from '../../core';

export const journalWords = defineWords({
  title: ['资金日记账', 'Journal'],
  note: ['只记录实际收付的款项；记错的另记一笔冲正', 'Only money that moved. A mistake is reversed by a further entry'],
  none: ['暂无收付款记录。', 'No money is recorded.'],
  whole: ['显示全部记录', 'Show the whole journal'],
  save: ['导出 CSV', 'Save as CSV'],
  time: ['时间', 'Time'],
  subject: ['住院号或理赔号', 'Stay or claim'],
  debit: ['借方', 'Debit'],
  credit: ['贷方', 'Credit'],
  amount: (unit: string) => [`金额（${unit}）`, `Amount (${unit})`],
  reference: ['凭证号', 'Reference'],
  member: ['经办人', 'Recorded by'],
  node: ['系统', 'the node'],
  reversal: ['冲正', 'reversal'],
  remark: ['说明', 'Remark'],
});

export const accountWords = defineWords({
  cash: ['窗口收款', 'Cash'],
  bank: ['银行存款', 'Bank'],
  test_bank: ['测试账户（无实际资金）', 'Test bank (no real money)'],
  patient: ['患者', 'Patient'],
  wrong_person: ['被记错的参保人', 'Wrongly named person'],
  payee: ['收款人', 'Payee'],
});
