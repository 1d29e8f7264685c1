import { defineWords, plural } from '../../core';

export const words = defineWords({
  title: ['待送达通知', 'Undelivered notices'],
  kind: ['通知事项', 'About'],
  person: ['证件号码', 'ID number'],
  since: ['生成时间', 'Waits since'],
  none: ['没有待送达的通知。', 'No notice is waiting.'],
  ofPerson: ['当面送达', 'Hand over'],
  forPost: (n: number) => [`邮寄前 ${n} 份`, `Post the first ${n}`],
  advice: [
    '请先打印，交给本人或寄出后再登记。当面送达须核对身份证件。删除申请的两日异议期自登记时起算。',
    'Print first. Record the delivery once you have posted the notices, or handed them over after checking the identity card. The two days to object to an erasure begin then.',
  ],
  to: (number: string) => [`致：${number}`, `To: ${number}`],
  form: ['签收单或邮寄清单编号', 'Number of the receipt or posting list'],
  record: ['登记为已送达', 'Record as delivered'],
  recorded: (n: number) => [`已登记 ${n} 份通知。`, `${plural(n, 'notice')} recorded as delivered.`],
  haveRead: ['我已知悉', 'I have read this'],
});

export const kindWords = defineWords({
  erasure: ['资料删除申请', 'Request for erasure'],
  emergency_access: ['紧急调阅', 'Emergency access'],
  improper_access: ['违规调阅', 'Improper access'],
  invoice_returned: ['票据已退回', 'Invoice returned'],
  key_registered: ['登记手机或密钥', 'Phone or key registered'],
  key_removed: ['注销手机或密钥', 'Phone or key removed'],
  revoked: ['授权已撤回', 'Consent revoked'],
  enrolled: ['已登记参保', 'Enrolled'],
  premium_refused: ['保费扣缴失败', 'Premium not debited'],
  policy_ended: ['保单提前终止', 'Policy ended'],
  invited: ['可申请理赔', 'Invitation to claim'],
  filed: ['已提交理赔', 'Claim filed'],
  released: ['账单已提供给保险公司', 'Bill sent to the insurer'],
  needs_paper: ['需补交材料', 'Document needed'],
  in_review: ['转人工审核', 'With an adjuster'],
  decided: ['已作出赔付决定', 'Decided'],
  decided_in_letter: ['已作出决定，本次无付款', 'Decided, with no payment'],
  paid: ['已安排支付', 'Paid'],
  settled: ['已与医院结算', 'Settled with the hospital'],
  withdrawn: ['理赔已撤回', 'Claim withdrawn'],
});
