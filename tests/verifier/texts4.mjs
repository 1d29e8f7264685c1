// Section 11: the tables "Texts, version 4" and "Names, version 4", word by word.

export const TEMPLATES_4 = new Map([
  [75, {
    en: 'The chain keeps amounts sealed. Where this file shows no amount, a payout of 0.00 looks like any other.',
    zh: '链上金额均已密封。本文件未列出金额的，0.00 元的赔付与其他赔付看不出区别。',
  }],
  [79, {
    en: 'An erasure closes all versions of a record, except to claims and legal orders. That the person asked for it, and that a copy was destroyed or must be kept, is what the institutions stated and signed. The chain does not prove it.',
    zh: '病历删除后，其全部版本除理赔和依法调取外均不得调阅。删除系本人申请、副本已销毁或须继续保存，均为有关机构所作并签名的陈述，链上不予证明。',
  }],
  [109, {
    en: 'Proved: {log}, {rows} in all; erasures and their receipts, {erasures} in all.',
    zh: '证明内容：{log}，共 {rows} 项；删除及其回执，共 {erasures} 项。',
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
  ['list_kind=file', { en: 'public file', zh: '公开文件' }],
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
  ['attestation=emergency', { en: 'no consent: the reader stated an emergency', zh: '未经授权，调阅机构自述为紧急救治' }],
  ['operation=records.erase', { en: 'record erased', zh: '删除病历' }],
  ['operation=records.erase_receipt', { en: 'receipt of an erasure', zh: '删除回执' }],
  ['erasure', { en: 'erasure', zh: '删除情况' }],
  ['erasure=erased', { en: 'all versions closed', zh: '全部版本已停止使用' }],
  ['erasure=destroyed', { en: 'copy destroyed', zh: '所存资料已销毁' }],
  ['erasure=kept', { en: 'copy must be kept', zh: '所存资料须继续保存' }],
  ['erased_by', { en: 'erased by', zh: '办理删除的机构' }],
  ['erasure_form', { en: 'commitment to the signed form', zh: '删除申请表承诺值' }],
  ['holder', { en: 'institution that answers', zh: '出具回执的机构' }],
  ['kept_until', { en: 'kept until', zh: '保存至' }],
  ['reason=record_erased', { en: 'the record was erased', zh: '病历已删除' }],
  ['reason=record_in_use', { en: 'the bill can still be corrected', zh: '账单仍在可更正期限内' }],
  ['reason=record_without_person', { en: 'the bill has no claim and names no person', zh: '账单未立案，未关联到个人' }],
  ['reason=emergency_reason_missing', { en: 'no reason for the emergency was given', zh: '未说明紧急调阅理由' }],
  ['reason=not_for_emergencies', { en: 'no emergency opens this record', zh: '该病历不在紧急调阅范围内' }],
  ['reason=institution_kind_not_allowed', { en: 'this kind of institution may not do it', zh: '此类机构无此权限' }],
]);
