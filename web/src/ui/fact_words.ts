// The names of facts (TaskFact in the node), and the names that stand as their text.

import { defineWords } from '../core/language';

export const factWords = defineWords({
  fault: ['问题', 'Validation error'],
  faults: ['问题', 'Validation errors'],
  error: ['错误', 'Error'],
  doubt: ['疑点', 'Warning'],
  cause: ['原因', 'Cause'],
  reason: ['原因', 'Reason'],
  state: ['状态', 'State'],
  person: ['证件号码', 'ID number'],

  reported_version: ['已上报版本', 'Reported version'],
  bill_version: ['账单版本', 'Version of the bill'],
  version: ['账单标识', 'Mark of the bill'],
  total: ['合计', 'Total'],
  handed_in: ['提交机构', 'Handed in at'],
  arrived: ['收到时间', 'Arrived'],
  days: ['就诊日期', 'Days'],
  invoice: ['票据', 'Invoice'],
  cancelled_invoice: ['已作废票据', 'Cancelled invoice'],
  diagnosis: ['不同的诊断', 'Diagnosis that differs'],
  bill_fact: ['不同的就医情形', 'Stated fact that differs'],
  public_funds: ['基金支付', 'Paid by public funds'],
  item: ['不同的项目', 'Item that differs'],
  stay: ['住院号', 'Stay'],
  stays: ['就诊数', 'Stays'],

  open: ['个人负担金额', "Patient's share before insurance"],
  paid: ['已付', 'Paid so far'],
  due: ['应收（负数为应退）', 'Due; minus: to pay back'],
  due_total: ['应付总额', 'Due in all'],
  collect: ['本次登记收款', 'Records as collected'],
  pay_back: ['本次登记退款', 'Records as paid back'],
  at_counter: ['尚未办理离院', 'At the counter'],
  wrong_person_paid: ['被记错的参保人已付', 'Paid by the wrongly named person'],
  wrong_person_total: ['被记错的参保人实付总额', "That person's new total"],
  region: ['参保地', 'Home region'],
  recorded: ['上次登记', 'Last recorded by'],

  claim: ['理赔号', 'Claim'],
  policy: ['保单号', 'Policy'],
  decision: ['核定序号', 'Decision'],
  decision_number: ['核定序号', 'Decision'],
  decisions: ['已核定次数', 'Decisions so far'],
  deadline: ['期限', 'Deadline'],
  corrected: ['更正时间', 'Corrected'],
  held_by: ['暂停原因', 'Held because'],
  kept: ['未退回金额', 'Not returned'],
  by_terms: ['按条款应赔', 'By the terms'],
  overpayment: ['多付金额', 'Overpaid'],
  held_because: ['详情', 'In detail'],
  amount: ['金额', 'Amount'],
  reference: ['银行流水号', "The bank's reference"],
  similar_booking: ['相似的记录', 'Similar booking'],
  stop: ['拦截原因', 'Stopped by'],
  payee: ['收款人', 'Payee'],
  lower_payment_of: ['请先扣减此理赔的付款', 'First lower the order of claim'],
  held: ['暂停原因', 'Held because'],
  orders: ['待付款笔数', 'Waiting orders'],

  died_on: ['身故日期', 'Died on'],
  died_by: ['身故日期不晚于', 'Died on or before'],
  stated_by_claim: ['载明身故的理赔', 'Stated by the bill of claim'],
  source: ['信息来源', 'Source'],
  granted: ['应赔金额', 'Approved'],
  unpaid: ['尚未支付', 'Not paid yet'],
  next: ['下一步', 'Next'],
  bureau: ['医保局', 'Bureau'],
  death_recorded: ['链上最新身故记录', 'Newest death on the chain'],
  reported: ['报送的身故日期', 'Reported date of death'],
  registered: ['现有登记', 'In the register'],
  reported_by: ['报送方', 'Reported by'],
  change: ['变更', 'Change'],

  action: ['操作', 'Action'],
  file: ['文件', 'File'],
  rows: ['行数', 'Rows'],
  columns_read: ['已读取的列', 'Columns read'],
  column_not_read: ['未读取的列', 'Column not read'],
  unknown_column: ['未识别的列', 'Unknown column'],
  unknown_row: ['未识别的行（行号及内容）', 'Unknown text in line'],
  other_total: ['合计与实际人数不符（行号及内容）', 'The total is not the number of persons in line'],
  heading_note: ['列名中的括号说明未被读取', 'The note in this heading is not read'],
  ignored_refusal: ['被忽略的列含有与本次办理相反的内容', 'An ignored column contradicts the action'],
  no_death_stated: ['该变动类型未表明是身故', 'This change states no death'],
  skipped: ['已跳过', 'Skipped'],

  backup: ['备份时间', 'Backup'],
  restored: ['恢复时间', 'Restored'],
  behind: ['节点状态', 'This node'],
  enter: ['须补录', 'Enter again'],
  owes_amounts: ['尚未补发金额的机构', 'Still owes amounts'],
  owes_deaths: ['尚未补发身故登记的机构', 'Still owes deaths'],
  erasure_requests: ['待执行的删除申请', 'Waiting erasures'],
  missing_bill: ['缺少最新账单', 'Newest bill is missing'],
  resent_bill: ['已重发的账单', 'Bill sent again'],
  queued_bill: ['备份中未上报的账单', 'Waiting bill of the backup'],
  money_due: ['未结清（负数为应退）', 'Due; minus: to pay back'],
});

/** Facts whose name says all. */
export const sentenceWords = defineWords({
  enter_bills: ['重新发送备份之后有变动的最新账单。', 'Send the newest bill of each stay that changed since the backup.'],
  enter_cash_book: ['按收费记录补录收款和退款。', 'Payments and refunds, from the cash book.'],
  enter_outlet_bills: [
    '把备份时间告知各网点，请其重新发送此后的账单、重新登记收款。',
    'Tell all outlets the time of the backup. They send their later files and payments again.',
  ],
  enter_transfers: ['已登记的结算中心往来转账。', "The transfers of a clearing centre's accounts that you noted."],
  enter_payees: ['指定的收款人。', 'The payees that you named.'],
  enter_deaths: ['身故登记及其撤销。', 'Deaths, and persons who were found alive.'],
  enter_returned_transfers: [
    '被银行退回的汇款、重新汇出的款项和线下支付的款项。',
    'Transfers that came back, those that replaced them, and payments by hand.',
  ],
  may_be_paid: [
    '备份之后可能已经支付（含线下支付）。请核对银行流水并登记结果。',
    "It may have been paid since the backup, also by hand. Check the bank's statement, and record the outcome.",
  ],
  enter_review_marks: ['人工审核名单。', 'The policies that you listed for manual review.'],
  enter_erasures: ['资料删除申请及其撤销。', 'Requests for erasure, and their cancellations.'],
  enter_tokens: [
    '重新签发系统令牌和一次性授权码，原有的均已失效。',
    'New tokens and one-time codes, because no restore has the old ones.',
  ],
  behind: [
    '尚未同步完毕，暂不能列出全部缺失内容。请稍后重新打开。',
    'It is catching up, and cannot yet list all that it lacks. Open this task again later.',
  ],
  facts_differ: [
    '各保险公司认定的医保类别或明细可能不同。请更正账单，或向保险公司核实。',
    'The insurers may have used different classes or items. Correct the bill, or ask them.',
  ],
});

export const valueWords = defineWords({
  yes: ['是', 'yes'],
  reported: ['已上报', 'reported'],
  draft: ['待结算', 'waits for a clerk'],
  waiting: ['未上报', 'not reported'],

  no_entry: ['患者已离院或账单已减少，但未登记收款', 'The patient checked out or the bill fell, and no payment is recorded'],
  not_booked: ['患者可能已经付款，但金额未登记', 'The patient may have paid, and the amount is not recorded'],
  not_answered: ['结算时未能给出应收金额', 'The settlement did not answer what is due'],
  cancelled_settlement: [
    '医院系统撤销了结算（可能已经退款），或结算的支付金额不平',
    "The hospital's system cancelled a settlement, and may have paid back; or its payments do not add up",
  ],
  office: ['参保地需要患者实付金额', 'The home region needs what the patient has paid'],

  'none is known': ['不详', 'none is known'],
  'no entry': ['未登记', 'no entry'],
  'not stated': ['未注明', 'not stated'],
  'death import': ['导入的名单', 'an imported list'],
  alive: ['健在', 'alive'],
  register: ['医保局身故登记', "the bureau's register"],
  policy: ['本公司保单', 'one of our policies'],
  bill: ['医院账单', 'a bill'],
  lost_bill: [
    '账单在节点恢复时丢失，请向医院核实患者是否身故',
    'a restore has lost the bill; ask the hospital whether the patient died',
  ],
  warning: ['医院此前的提醒', 'an earlier warning of a hospital'],
});

export const orderHoldWords = defineWords({
  bill_corrected: ['账单已更正，等待重新核定', 'The bill was corrected and is not decided again yet'],
  money_kept: ['账单更正后付款金额过高，请在待办中处理', 'The order is too high after a correction; see the task'],
  payee_dead: ['收款人已身故，请指定继承人为收款人', 'The payee has died; name the heir as payee'],
  payee_minor: ['收款人未满 18 岁，请指定监护人为收款人', 'The payee is under 18; name the guardian as payee'],
  payee_changed: ['收款人已变更', 'Another payee was named'],
  paused: ['节点数据恢复后赔付已暂停', 'Payouts wait after a restore'],
  returned: ['汇款被退回，确认后重新付款', 'The transfer came back; staff decide when to send it again'],
  no_bank: ['尚未接入银行', 'No bank is connected'],
  task: ['有待办尚未办结', 'A task is open'],
  overpayment: ['本案可能多付，请在待办中处理', 'The claim may pay too much; see the task'],
  possible_death: ['被保险人可能已身故，请在待办中核实', 'The insured person may have died; see the task'],
  unreadable: ['节点无法读取收款人或赔付金额，请联系运维人员', 'The node cannot read payee or payout; tell its operator'],
});

export const yearHoldWords = defineWords({
  settled_outside: [
    '本年度有差额已线下结清，重新核定可能重复收付，自动核定已暂停。核实后重新核定本年度即可恢复。',
    'A difference of this year was settled outside the network, and could be paid or collected twice. Automatic decisions have stopped until you recompute the year.',
  ],
  paid_outside: [
    '有线下已付款项尚未登记。请在暂停的付款上登记流水号，无法登记的须线下收回，然后将两项金额填 0 重新核定。',
    'Money that you paid outside is not booked. Record its reference on the held order, or get it back if there is no order. Then recompute with both amounts 0.',
  ],
  collected_outside: [
    '有线下已收款项尚未登记。请在多付的理赔上登记退款，无法登记的须线下退还，然后将两项金额填 0 重新核定。',
    'Money that you collected outside is not booked. Book it on the overpaid claim, and return any rest. Then recompute with both amounts 0.',
  ],
  new_policy_year: [
    '再次投保时约定免赔额和限额重新计算，重新核定会将两张保单合并累计，自动核定已暂停。核实后重新核定本年度即可恢复。',
    'A second policy began with new deductibles and limits, but new decisions count both as one year. Automatic decisions have stopped until you recompute the year.',
  ],
  destroyed_bill_underpaid: [
    '有一笔账单已销毁的理赔存在少赔，自动核定已暂停。重新核定不会补付差额：请先复核该案；医院也已销毁账单的，请线下补付。之后再重新核定本年度。',
    'A claim whose bill is destroyed is underpaid, and no recomputation pays it. Have it reviewed, or pay outside the network if its hospital has no bill either. Then recompute the year to resume automatic decisions.',
  ],
  bill_destroyed: [
    '有一笔理赔的账单已销毁，其核定金额与本年度重算结果不符，差额可能在其他理赔中抵扣，自动核定已暂停。核实后重新核定本年度即可恢复。',
    'The year gives another approved benefit to a claim whose bill is destroyed, and other claims could set off the difference. Automatic decisions have stopped until you recompute the year.',
  ],
  links_lost: [
    '节点从备份恢复后，缺少本年度的家庭号或已添加的证件号码，自动核定已暂停。请重新导入名单或重新添加证件号码。',
    'A restore has lost a family number or an added number of this year. Automatic decisions have stopped. Import the list or add the number again.',
  ],
  sums_carried_over: [
    '后一张保单录有期初累计，重新核定只计入超出原保单当前累计的部分，自动核定已暂停。核实后重新核定本年度即可恢复。',
    'A second policy has opening balances, which count only above the current sums of the first. Automatic decisions have stopped until you recompute the year.',
  ],
});
