import { count, defineWords, plural } from '../../core';

export const listWords = defineWords({
  agreed: ['授权名单', 'Lists of agreements'],
  received: ['缴费名单', 'Premiums received'],
  aboutAgreed: [
    '名单中的人员已授权该保险公司为理赔查阅其账单、病历摘要和文书。登记后，本局据此确认其参保时的授权；参保通常要求授权至保障期满后两年。超过 1 万行或 2 MB 的名单请交系统管理员导入。',
    'These persons agreed that the insurer reads their bills, clinical summaries and documents for claims. The bureau then confirms their enrolments, which usually ask for two years beyond the cover. Above 10,000 lines or 2 MB, ask your administrator to import it.',
  ],
  aboutReceived: [
    '按银行或单位的缴费名单，使待缴费的保单生效；已过起保日的，自明日起保障。重复提交不会重复登记。超过 1 万行或 2 MB 的名单请交系统管理员导入。',
    "A bank's or employer's list gives effect to policies that wait for their premium; after their first day, from tomorrow. Repeating is safe. Above 10,000 lines or 2 MB, ask your administrator to import it.",
  ],
  insurer: ['保险公司', 'Insurer'],
  choose: ['请选择', 'Select'],
  to: ['授权截止日', 'Last day of the consent'],
  agreedOn: ['名单日期（选填）', 'Day of the list (optional)'],
  allProducts: ['全部产品', 'All products'],
  record: (n: number) => [`登记这 ${count(n)} 行`, `Record ${plural(n, 'line')}`],
  recording: ['正在登记', 'Recording'],
  checked: (n: number, refused: number) => [
    `已读取，尚未登记：${count(n)} 行待登记，${count(refused)} 行未通过。`,
    `Read, nothing is recorded yet: ${plural(n, 'line')} to record, ${count(refused)} refused.`,
  ],
  recorded: (n: number, refused: number, open: number) => [
    `已登记 ${count(n)} 行，${count(refused)} 行未通过${open ? `，${count(open)} 行尚未完成` : ''}。`,
    `${plural(n, 'line')} recorded, ${count(refused)} refused${open ? `, ${count(open)} still open` : ''}.`,
  ],
  unchanged: (n: number) => [
    `${count(n)} 份保单此前已生效，本次未作变更。`,
    `Policies that were in force already and did not change: ${count(n)}.`,
  ],
  asked: (n: number) => [
    `其中 ${count(n)} 行与现有登记不一致，暂未更改，请在待办中核实。`,
    `Lines that differ from the register and wait under To do: ${count(n)}.`,
  ],
  laterAgreed: ['监护人信息在登记时核对。', 'Guardians are checked when the lines are recorded.'],
  laterReceived: ['保单和保费金额在登记时核对。', 'Policies and premiums are compared when the lines are recorded.'],
  fieldsMissing: ['请先选择保险公司并填写授权截止日。', 'Select the insurer and the last day of the consent.'],
  number: ['证件号码', 'ID number'],
  guardian: ['监护人证件号码', "Guardian's ID number"],
  paid: ['实缴金额', 'Paid'],
  cells: ['名单原文', 'In the list'],
});

export const lineStateWords = defineWords({
  refused: ['未通过', 'refused'],
  open: ['待登记', 'to record'],
  recorded: ['已登记', 'recorded'],
});
