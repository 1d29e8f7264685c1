// Section 11: the tables "Texts, version 3" and "Names, version 3", word by word.

export const TEMPLATES_3 = new Map([
  [135, {
    en: 'Complete: yes, with two exceptions. An access to a bill is in this list only if a claim had been filed for it in this person\'s name: the institution that reported the bill knows the others. Staff of the medical-insurance bureau or of the regulator who handed out a letter or read a decision are in a list of that institution. Apart from that, no entry is missing, added, moved or changed.',
    zh: '是否完整：除以下两类外，是。对账单的访问，仅在该账单已以本人名义立案之后才列入本列表，其余由上报该账单的机构掌握；医保经办机构或监管机构的工作人员送达通知书、查阅理赔决定的，列入该机构自己的名单。除此之外，没有缺失、增加、移动或更改任何条目。',
  }],
  [136, {
    en: 'Complete: yes, except for bills for which no claim had been filed in this person\'s name: the institution that reported them knows who accessed them. A mistyped id gives the same answer: compare the id with the one that you mean.',
    zh: '是否完整：除未以本人名义立案的账单外，是；对此类账单的访问由上报机构掌握。编号输错时结果相同：请将编号与您所指的编号比对。',
  }],
  [137, {
    en: 'Complete: yes, with one exception. Staff of the medical-insurance bureau or of the regulator who handed out a letter or read a decision about this record are in a list of that institution. Apart from that, no entry is missing, added, moved or changed.',
    zh: '是否完整：除以下一类外，是。医保经办机构或监管机构的工作人员送达与本病历有关的通知书、查阅有关理赔决定的，列入该机构自己的名单。除此之外，没有缺失、增加、移动或更改任何条目。',
  }],
  [138, {
    en: 'Complete: yes, with two exceptions. If another institution opens a copy that it has received, that access is in the list of that institution and in the list of the record. Staff of the medical-insurance bureau or of the regulator who handed out a letter or read a decision are in a list of that institution. Apart from that, no entry is missing, added, moved or changed.',
    zh: '是否完整：除以下两类外，是。其他机构调阅其已收到的副本的，列入该机构和该病历各自的列表；医保经办机构或监管机构的工作人员送达通知书、查阅理赔决定的，列入该机构自己的名单。除此之外，没有缺失、增加、移动或更改任何条目。',
  }],
]);

export const NAMES_3 = new Map([
  ['log=consents_of_subject', { en: 'consents of a person, for care or to one insurer', zh: '个人授权（用于诊疗，或对一家保险公司）' }],
  ['log=payouts_of_insurer', { en: 'settled decisions of an insurer', zh: '一家保险公司已结算的理赔决定' }],
  ['operation=claims.pay', { en: 'decision settled', zh: '理赔决定已结算' }],
  ['operation=claims.amend_discharge', { en: 'correction reported; after a decision it changes nothing', zh: '上报更正（已作出理赔决定的，更正不生效）' }],
  ['claim_outcome=payable', { en: 'decided; the amount is sealed', zh: '已作决定，金额已密封' }],
]);
