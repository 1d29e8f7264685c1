// The kinds of tasks and of stopped requests, and their choices.

import { defineWords } from '../core/language';

export const todoWords = defineWords({
  title: ['待办', 'To do'],
  none: ['暂无待办，有新事项会自动显示。', 'Nothing waits for you. New tasks appear by themselves.'],
  select: ['请从左侧选择待办事项。', 'Select a task.'],
  holds: (what: string) => [`办结前暂停：${what}`, `Waits for this task: ${what}`],
  chooseThis: ['以这份账单为准', 'This bill is right'],
  note: ['处理结果', 'What came of it'],
  optionalNote: ['备注（选填）', 'Note (optional)'],
  noteMissing: ['请填写处理结果。', 'Write what came of it.'],
  notNow: ['暂不办理', 'Not now'],
  factsChanged: [
    '情况已有变化，本次未办理。请按现在显示的内容重新核对。',
    'The facts have changed, so nothing was done. Check them as they stand now.',
  ],
  notAccepted: ['未确认，本次未办理。', 'Not confirmed, so this was not done.'],
  answered: ['已办结。', 'The task is answered.'],
  ended: ['该待办已结束。', 'This task has ended.'],
  decision: (n: string) => [`第 ${n} 次核定`, `decision ${n}`],
  toStay: ['查看本次就诊', 'Open the stay'],
  toClaim: ['查看理赔', 'Open the claim'],
});

export const kindWords = defineWords({
  order_unknown: ['无法确定哪份账单最新', 'Which bill is the newest?'],
  bill_faults: ['账单有问题', 'The bill has validation errors'],
  check_bill: ['账单待核对', 'The bill needs a check'],
  draft_waits: ['账单超过 14 天未结算', 'A bill has waited for 14 days'],
  unreadable: ['文件无法读取', 'A file cannot be read'],
  end_mark_missing: ['文件可能不完整', 'A file may be incomplete'],
  receipt_missing: ['实收金额未登记', "The patient's payment is not recorded"],
  money_due: ['费用未结清', 'Money is due'],
  receipt: ['请核对收退款金额', 'Check this amount'],
  invoice_waits: ['票据待审核', 'An invoice was handed in'],
  export_rejected: ['参保地未受理账单', 'The home region has not taken the bill'],
  faults_at_home: ['参保地查出账单问题', 'The home region has found validation errors'],

  decision: ['待审核', 'Decide'],
  review_requested: ['被保险人申请复核', 'The person asked for a review'],
  staff_only: ['被保险人只授权人工查阅', 'Only staff may read the bill'],
  bill_doubted: ['医院正在核对账单', 'The hospital is checking its bill'],
  held_year: ['保单年度暂停自动核定', 'The policy year is held'],
  bill_corrected: ['医院更正了已核定的账单', 'A decided bill was corrected'],
  money_kept: ['多付款未退回', 'Overpayment not returned'],
  overpayment: ['本保单年度有多付款', 'The policy year is overpaid'],
  year_differs: ['年度赔款与条款不符', 'The policy year differs from the terms'],
  decided_late: ['顺序在后的公司已先赔付', 'A later payer decided first'],
  earlier_payer_late: ['顺序在前的公司核定在后', 'An earlier payer decided after us'],
  earlier_payer_kept: ['顺序在前的公司可能已抵扣多付款', 'An earlier payer may have set off an overpayment'],
  paid_without_cover: ['已赔付，但已不在保障期内', 'Paid for days without cover'],
  cover_ends_in_stay: ['住院期间保障终止', 'Cover ended during the stay'],
  gap_closed: ['补办投保后保障连续', 'A gap in the cover was closed'],
  second_policy: ['同一年度内再次投保', 'A second policy in one year'],
  paid_duplicate: ['更正后疑似重复账单', 'A probable duplicate after a correction'],
  possible_death: ['被保险人可能已身故', 'The person may have died'],
  duplicate_gone: ['因重复被拒，另一账单已撤销', 'Declined as a duplicate; the other bill is gone'],
  own_stay: ['本院住院，本机构承保', 'Own stay under own policy'],
  similar_repayment: ['这笔退款可能已登记', 'This money may be booked already'],
  recompute_held_year: ['该保单年度已暂停核定', 'This policy year is held'],
  doubted_decision: ['该理赔存在疑点', 'This claim has referral reasons'],

  payment_failing: ['多次付款未成功', 'An order keeps failing'],
  reference_booked: ['该银行流水号已登记', 'This reference is booked already'],
  payment_returned: ['汇款被退回', 'A transfer came back'],
  payment_held: ['付款已暂停', 'An order is held'],
  no_bank: ['尚未接入银行', 'No bank is connected'],

  deaths_unchecked: ['尚未取得最新的身故登记', 'The register of deaths has not arrived'],
  reported_death: ['身故信息待核实', 'A report about a death'],
  death_change: ['与身故登记不一致', 'The register of deaths says otherwise'],

  recovering: ['节点恢复后补录', 'Enter what the restore has lost'],
  lab_doubts: ['结算文件有疑点', 'The file of bills has warnings'],
  list_preview: ['名单中有未识别的内容', 'The list has something that is not known'],
});

const CLAIM_PAGE = ['请打开理赔办理。', 'Open the claim to work on it.'] as const;

/** What is the matter, and what staff do. */
export const kindAdvice = defineWords({
  order_unknown: [
    '本次就诊有多份不同的账单，文件未注明哪份替换哪份。请与收费系统核对。选定一份后，其余账单即使再次发送也不再上报。',
    'This stay has different bills, and none says that it replaces the others. Compare them with the billing system. Once you choose one, the others lapse, also if they are sent again.',
  ],
  bill_faults: [
    '该账单尚未上报。请在医院系统中更正后重新发送；核实无误的，可确认上报。',
    'This bill is not reported. Correct it in the hospital system and send it again, or confirm that it is right.',
  ],
  check_bill: [
    '已上报的账单可能不是最新的，或各保险公司认定的内容不同。请与收费系统核对，必要时重新发送。',
    'The reported bill may not be the newest, or insurers may have used different facts. Compare it with the billing system, and send the right bill if it differs.',
  ],
  draft_waits: [
    '未结算的账单不会理赔。请在出院结算页办理，或将其作废。',
    'No insurer pays a bill that is not settled. Settle it from the waiting bills, or discard it.',
  ],
  unreadable: [
    '文件中的账单未上报。请联系信息科更正后重新发送。',
    'Its bills are not reported. Have the file corrected and sent again.',
  ],
  end_mark_missing: [
    '文件没有结束标记，可能在传输中被截断，其中的账单均未上报。请核对就诊数和合计金额。',
    'The file has no end mark, so it may be cut off. None of its bills is reported. Compare the number of stays and their total.',
  ],
  receipt_missing: [
    '请按收费记录，在就诊页面登记患者实付总额。登记之前不办理退款。',
    "Take the patient's total from the cash records, and record it on the stay's page. Until then nothing is paid back.",
  ],
  money_due: ['请在就诊页面办理收款或退款。', "Collect or pay back the money on the stay's page."],
  receipt: [
    '该金额与应收应退不符，尚未登记。请与收费记录核对。',
    'This is not the amount that is due, so nothing is recorded yet. Compare it with the cash records.',
  ],
  invoice_waits: ['请查验票据，然后受理或退回。', 'Check the invoice, and accept or return it.'],
  export_rejected: ['请更正账单，或在就诊页面重新发送。', "Correct the bill, or send it again from the stay's page."],
  faults_at_home: [
    '参保地未受理该账单。请更正账单；核实无误的，可确认发送。',
    'The home region has not taken this bill. Correct it, or confirm that it is right.',
  ],

  decision: CLAIM_PAGE,
  review_requested: CLAIM_PAGE,
  bill_corrected: CLAIM_PAGE,
  staff_only: [
    '被保险人未授权程序查阅账单，须由理赔员接手审核。',
    'The consent allows no automatic access to the bill. An adjuster takes the claim over.',
  ],
  bill_doubted: [
    '医院核对完账单之前不会会签。可以等待；如在链上发起会签请求，医院逾期未答复时由监管机构代签。',
    'The hospital does not countersign until it has checked its bill. You can wait. If you ask on the chain, a regulator signs for a hospital that stays silent.',
  ],
  money_kept: [
    '收回款项或扣减付款后，本待办自动结束。如不再追回，可直接办结，以后收到退款仍可登记。',
    'This task ends when the money is back or the order is lowered. Close it if you will not ask for the money. Money that comes later can still be booked.',
  ],
  held_year: ['请先核实下列原因，再重新核定本年度。', 'Check the reasons below, then recompute the year.'],
  overpayment: [
    '本保单年度的实付金额超过应赔金额。本年度以后的赔款会自动抵扣，也可请被保险人退回；结清后本待办自动结束。如不再催收，可直接办结，以后的赔款仍会抵扣。',
    'This policy year has paid more than its approved benefits. Later bills of the year set that off, or the person returns it; the task then ends by itself. Close it if you will not ask for the money. Later bills still set it off.',
  ],
  year_differs: [
    '按本保单年度现有的全部账单重新计算，应赔金额与已赔金额不符。多付的部分会由以后的账单抵扣。办结即视为差额已线下结清，并计入已赔金额。追回多付款之前，请告知顺序在后的保险公司。',
    'The terms give another sum for the current bills of this policy year. Later bills set off an excess. The difference of a closed task counts as settled outside the network. Tell later payers before you collect an excess.',
  ],
  decided_late: [
    '赔付顺序在后的保险公司已先行核定，未扣除本公司应赔的部分。请与该公司线下结算。',
    'A later payer decided first and did not deduct our share. Settle with that insurer outside the network.',
  ],
  earlier_payer_late: [
    '赔付顺序在前的保险公司晚于本公司核定，本公司可能已代其赔付。请向该公司核实其应赔金额。',
    'An earlier payer decided after us, so we may have paid its share. Ask that insurer for the amount.',
  ],
  earlier_payer_kept: [
    '此人的另一份账单更正后有多付款未退回。赔付顺序在前的保险公司可能已用多付款抵扣本账单，本公司因此可能重复赔付。请向该公司核实其应赔金额。',
    'An overpayment remained after another bill of this person was corrected. An earlier payer may have set its part off against this bill, so we may have paid its share. Ask that insurer for the amount.',
  ],
  paid_without_cover: [
    '核定之后保障期间被缩短，这笔赔款涉及已不在保障期内的日期。请核实是否追回。',
    'Cover was shortened after the decision, and this payout rests on days that are no longer covered. Decide whether to ask for it.',
  ],
  cover_ends_in_stay: [
    '入院时仍在保障期内，出院前保障已终止，按条款未予赔付或少赔。如需通融赔付，请线下办理。',
    'The stay began under cover, and the cover ended before the discharge. The terms pay less or nothing. Any further payment is made outside the network.',
  ],
  gap_closed: [
    '补办投保后保障已连续，本案的等待期或既往症认定可能不再成立。请通知被保险人申请复核。',
    'A later enrolment made the cover unbroken, so the waiting period or the pre-existing disease may no longer apply. Tell the person to ask for a review.',
  ],
  second_policy: [
    '原保单提前终止后，同一年度内再次投保，两张保单都有理赔，免赔额和限额各算了一次。请合并核算，差额线下结清。',
    'This policy began in the year of one that ended early, and both have claims. Deductibles and limits were counted for each. Compute them together, and settle the difference outside the network.',
  ],
  paid_duplicate: [
    '账单更正后与该被保险人的另一份账单重复或时间重叠。请与医院核对；如确属重复，请医院冲红。',
    'Since its correction this bill repeats or overlaps another one of the person. Ask the hospital; if it is a copy, the hospital reverses it.',
  ],
  duplicate_gone: [
    '本案曾因账单重复被拒赔，而另一份账单现已冲红或更正。请通知被保险人申请复核。',
    'This claim was declined as a duplicate, and the other bill has since been reversed or corrected. Tell the person to ask for a review.',
  ],
  own_stay: [
    '本机构既是就诊医院又是保险人，无人会签，无法在链上理赔。请线下办理。',
    'This institution is both the hospital and the insurer, so nobody can countersign a decision. Settle the stay outside the network.',
  ],
  possible_death: [
    '身故登记或账单显示被保险人已身故。请核实；属实的，请在保单页面指定继承人为收款人。身故已撤销的，请重新指定收款人。',
    "The register or a bill says that the insured person has died. Check that. If it is true, name the heir as payee on the policy's page. If the death was taken back, name the payee again.",
  ],
  similar_repayment: [
    '已有相似的退款记录，本次尚未登记。请与银行流水核对。',
    "A similar repayment is booked, so this one is not. Compare them with the bank's statement.",
  ],
  recompute_held_year: [
    '重新核定可能导致重复收付。请先核实下列原因。',
    'A recomputation could pay or collect money twice. Check the reasons first.',
  ],
  doubted_decision: ['签字前请核实下列疑点。', 'Check these referral reasons before you sign.'],

  payment_failing: [
    '银行多次拒付或未答复，节点会继续重试。请向银行核实并登记结果，必要时变更收款人。改为线下支付前，须请银行撤销原指令。',
    'The bank refuses or does not answer, and the node keeps trying. Ask the bank and record the outcome, or name another payee. Have the bank stop the order before you pay by hand.',
  ],
  reference_booked: [
    '已有其他款项使用该流水号，本次尚未登记。请与银行流水核对。',
    "Another entry has this reference, so nothing is booked. Compare them with the bank's statement.",
  ],
  payment_returned: [
    '收款人尚未收到赔款。请核实账户后重新付款；已线下支付的，请登记凭证号。',
    'The payee has not got the money. Check the account and send it again. If you have paid by hand, record the reference.',
  ],
  payment_held: ['原因消除后，节点会自动付款。', 'The node sends the order once the cause of the hold is gone.'],
  no_bank: [
    '付款指令均未发出。请系统管理员配置 payment_program；已线下支付的，请在“赔付”页面逐笔登记凭证号。',
    'No order is sent. An administrator sets payment_program. For orders that you pay by hand, record each reference under Payments.',
  ],

  deaths_unchecked: [
    '链上有新的身故记录，但医保局的节点尚未答复，银行付款已暂停。如不等待，赔款可能付给已身故的人。',
    "The chain has a new death, and the bureau's node has not answered, so bank orders wait. If you do not wait, money can go to a person who has died.",
  ],
  reported_death: [
    '该信息与身故登记不一致。请核实后决定是否登记；登记后，保险公司会据此暂停或恢复赔付。',
    'This report differs from the register. Check it. Insurers stop or resume payouts by what you enter.',
  ],
  death_change: [
    '确认后将更改已有的登记，保险公司会据此暂停或恢复赔付。',
    'This changes an entry. Insurers stop or resume payouts by it.',
  ],

  recovering: [
    '节点缺少备份之后录入的信息。请先补录下列各项，再确认恢复。',
    'The node lacks what staff entered since the backup. Enter these things again, then resume.',
  ],
  lab_doubts: [
    '这些疑点可能使统计结果有误，答复发出后不能撤回。请逐项核实。',
    'The causes of these warnings can make the table wrong, and an answer cannot be taken back. Check each.',
  ],
  list_preview: [
    '未读取的列可能改变名单的含义。请核对其内容。',
    'A column that is not read may change what the list means. Check its values.',
  ],
});

/** What `accept` does for a kind. */
export const acceptWords = defineWords({
  order_unknown: ['以所选账单为准', 'The selected bill is right'],
  bill_faults: ['已核实，上报账单', 'I have checked it: report the bill'],
  check_bill: ['已核对，账单无误', 'The reported bill is right'],
  unreadable: ['已处理，无需上报', 'It needs no report'],
  end_mark_missing: ['文件完整，上报账单', 'The file is complete: report its bills'],
  receipt: ['已核对，登记该金额', 'I have checked it: record the amount'],
  faults_at_home: ['已核实，发送账单', 'I have checked it: send the bill'],
  reference_booked: ['该笔汇款含本笔赔款，登记', 'That transfer paid this order too'],
  similar_repayment: ['确为另一笔，登记', 'It is another transfer'],
  recompute_held_year: ['已核实，重新核定', 'I have checked it: recompute'],
  deaths_unchecked: ['不再等待，继续付款', 'Pay without the register'],
  death_change: ['更改登记', 'Change the register'],
  recovering: ['已补录，恢复办理', 'All is entered: resume'],
  lab_doubts: ['已核实，批准', 'I have checked them: approve'],
});

export const choiceWords = defineWords({
  accept: ['已核实，继续办理', 'I have checked it: go on'],
  discard: ['作废未上报的账单', 'Discard what is not reported'],
  ask: ['在链上请求会签', 'Ask on the chain'],
  close: ['办结', 'Close the task'],
  pay_in_full: ['办结，暂停的付款照付', 'Close, and pay held orders in full'],
  same_person: ['确为同一人', 'It is the same person'],
  send_again: ['重新付款', 'Send it again'],
  grant_stands: ['维持赔付决定', 'The approved benefit stands'],
  alive: ['被保险人健在，照常付款', 'The person is alive: pay as usual'],
  enter: ['按此登记', 'Enter it'],
  reject: ['不予登记', 'Keep the register as it is'],
});

export const heldWords = defineWords({
  report: ['账单上报', 'the report'],
  split: ['最终结算金额', 'the final amounts'],
  countersignature: ['增加赔款的会签', 'the countersignature of a higher payout'],
  refund: ['窗口退款', 'refunds'],
  decision: ['自动核定', 'automatic decisions'],
  bank_order: ['银行付款', 'bank orders'],
  erasure: ['资料删除', 'erasures'],
  destruction: ['资料销毁', 'the destruction of records'],
  region_account: ['异地对账', 'accounts with other regions'],
});
