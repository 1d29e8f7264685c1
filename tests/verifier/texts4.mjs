// Section 11: the tables "Texts, version 4" and "Names, version 4", word by word.

export const TEMPLATES_4 = new Map([
  [75, {
    en: 'The chain keeps amounts sealed. Where this file shows no amount, a payout of 0.00 looks like any other.',
    zh: '链上金额均已密封。本文件未列出金额的，0.00 元的赔付与其他赔付看不出区别。',
  }],
  [143, {
    en: 'Not proved: whether what was reported is true, and any amount that this file does not show.',
    zh: '未证明事项：所上报内容是否属实，以及本文件未列出的金额。',
  }],
]);

export const NAMES_4 = new Map([
  ['basis=care', { en: 'own record', zh: '本机构病历' }],
  ['registration', { en: 'stay or visit', zh: '就诊' }],
  ['registration=not_checked', { en: 'registration not checked', zh: '就诊登记未经核验' }],
  ['registration=none', { en: 'no registration named', zh: '未注明就诊登记' }],
  ['asked_by', { en: 'member for whom the program read', zh: '要求程序调阅的人员' }],
  ['adjuster', { en: 'adjuster who decided', zh: '作出决定的理赔人员' }],
  ['acting_program', { en: 'program that sent the request', zh: '提交请求的程序' }],
  ['acting_member', { en: 'person or program that sent the request', zh: '提交请求的人员或程序' }],
  ['countersigning=by_the_insurer', { en: 'countersigned only by the insurer itself', zh: '仅由承保机构自行会签' }],
  ['claim_outcome=payable', { en: 'decided; the chain keeps the amount sealed', zh: '已作决定，链上金额已密封' }],
  ['attestation=person_key', { en: 'a key registered for the person', zh: '以本人名义登记的密钥' }],
  ['person_key', { en: 'key registered for the person', zh: '以本人名义登记的密钥' }],
  ['by=person key', { en: 'a key registered for the person', zh: '以本人名义登记的密钥' }],
  ['by=unknown signers', { en: 'signers whose institutions this file does not show', zh: '本文件未载明所属机构的签名方' }],
]);
